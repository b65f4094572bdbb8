//! All ways into the words about teams and VLANs, so that a page can fetch them later.

use std::sync::OnceLock;

use lab_world::World;
use lab_world::converged::{NetworkEdit, TeamEvent};

use crate::describe::{Description, networks};

pub(crate) struct Hooks {
    pub(crate) team_event: for<'a> fn(&'a World, &TeamEvent) -> Description<'a>,
    pub(crate) predicate: fn(&World, &NetworkEdit) -> String,
}

static HOOKS: OnceLock<Hooks> = OnceLock::new();

/// With the feature `late`, this must be called before a lab that [`World::is_converged`] is shown.
pub fn install() {
    HOOKS.get_or_init(|| Hooks { team_event: networks::team_event, predicate: networks::predicate });
}

pub(crate) fn hooks() -> &'static Hooks {
    #[cfg(not(feature = "late"))]
    install();
    HOOKS.get().expect("whatever can make a command about teams calls `install`")
}
