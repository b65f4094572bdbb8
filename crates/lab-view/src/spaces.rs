//! All ways into the words about Storage Spaces Direct, so that a page can fetch them later.

use std::sync::OnceLock;

use lab_units::LunId;
use lab_world::World;
use lab_world::spaces::Event;

use crate::describe::{self, Description};

pub(crate) struct Hooks {
    pub(crate) describe: for<'a> fn(&'a World, &Event) -> Description<'a>,
    pub(crate) is_only_stopped: fn(&World, LunId) -> bool,
    pub(crate) trouble: fn(&World) -> Option<&'static str>,
}

static HOOKS: OnceLock<Hooks> = OnceLock::new();

/// With the feature `late`, this must be called before a lab with drives is shown.
pub fn install() {
    HOOKS.get_or_init(|| Hooks {
        describe: describe::spaces::describe,
        is_only_stopped: crate::mark::pool::is_only_stopped,
        trouble: crate::mark::pool::trouble,
    });
}

pub(crate) fn hooks() -> &'static Hooks {
    #[cfg(not(feature = "late"))]
    install();
    HOOKS.get().expect("whatever can make a command about drives calls `install`")
}

/// `None` for a lab without drives.
pub(crate) fn hooks_for(world: &World) -> Option<&'static Hooks> {
    world.spaces().map(|_| hooks())
}
