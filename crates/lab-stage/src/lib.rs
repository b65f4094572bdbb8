//! The picture of a lab: a session becomes a [`scene::Scene`], and a scene and a size become shapes. It knows no browser.

pub mod build;
pub mod drawing;
pub mod layout;
pub mod scene;

use std::sync::OnceLock;

/// All ways into the code for Storage Spaces Direct, which the first lesson does not download.
struct SpacesHooks {
    build: build::spaces::Hooks,
    layout: layout::spaces::Hooks,
}

static SPACES_HOOKS: OnceLock<SpacesHooks> = OnceLock::new();

/// With the feature `late`, drives, pool and volumes are drawn only after this call.
pub fn install_spaces() {
    SPACES_HOOKS
        .get_or_init(|| SpacesHooks { build: build::spaces::hooks(), layout: layout::spaces::hooks() });
}

fn spaces_hooks() -> Option<&'static SpacesHooks> {
    #[cfg(not(feature = "late"))]
    install_spaces();
    SPACES_HOOKS.get()
}
