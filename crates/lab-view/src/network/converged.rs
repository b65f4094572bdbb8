//! All ways into the words about teams, VLANs and edits to hardware, so that a page can fetch them later.

use std::sync::OnceLock;

use lab_units::Name;
use lab_world::converged::{NetworkEdit, TeamEvent};
use lab_world::hardware::HardwareEdit;
use lab_world::{Event, World};

use crate::describe::{Description, hardware, networks};

pub(crate) struct Hooks {
    pub(crate) team_event: for<'a> fn(&'a World, &TeamEvent) -> Description<'a>,
    pub(crate) hardware_event: for<'a> fn(&'a World, &Name, &HardwareEdit) -> Description<'a>,
    pub(crate) predicate: fn(&World, &NetworkEdit) -> String,
    pub(crate) reword: for<'a> fn(Description<'a>, &Event) -> Description<'a>,
}

static HOOKS: OnceLock<Hooks> = OnceLock::new();

/// With the feature `late`, this must be called before a lab that has had an edit that [is late](lab_world::upkeep::edit::Edit::is_late) is shown.
pub fn install() {
    HOOKS.get_or_init(|| Hooks {
        team_event: networks::team_event,
        hardware_event: hardware::describe,
        predicate: networks::predicate,
        reword: networks::reword,
    });
}

pub(crate) fn hooks() -> &'static Hooks {
    #[cfg(not(feature = "late"))]
    install();
    HOOKS.get().expect("whatever can make a command about teams calls `install`")
}

/// `None` for a lab without teams, VLANs or limits.
pub(crate) fn hooks_for(world: &World) -> Option<&'static Hooks> {
    world.is_converged().then(hooks)
}
