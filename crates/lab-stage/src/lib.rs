//! The picture of a lab: a session becomes a [`scene::Scene`], and a scene and a size become shapes. It knows no browser.
//!
//! | Step | Where | Decides |
//! |---|---|---|
//! | session to `Scene` | [`build`] | what is worth showing, and all its text; no coordinates |
//! | scene and size to `Drawing` | [`layout`] | where each item goes, and how much of it fits |
//! | drawing to SVG | `lab-web`, `features/datacenter/stage/` | colours, animation, selection and keys |
//!
//! The status mark and word of an object come from `lab_view::mark`, which the tree and the details also use. A flow is
//! a list of stops, so a new kind of traffic needs only a colour. The layout measures text with fixed metrics, which lets
//! its tests check that no labels or boxes overlap. A test also generates the front page's picture.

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

/// All ways into the code for teams and VLANs, which the first lesson does not download either.
struct ConvergedHooks {
    build: build::converged::Hooks,
    layout: layout::converged::Hooks,
}

static CONVERGED_HOOKS: OnceLock<ConvergedHooks> = OnceLock::new();

/// With the feature `late`, this must be called before a lab with teams, virtual adapters or VLANs is drawn.
pub fn install_converged() {
    CONVERGED_HOOKS.get_or_init(|| ConvergedHooks {
        build: build::converged::hooks(),
        layout: layout::converged::hooks(),
    });
}

fn converged_hooks() -> Option<&'static ConvergedHooks> {
    #[cfg(not(feature = "late"))]
    install_converged();
    CONVERGED_HOOKS.get()
}
