//! All ways into the words about teams, VLANs and edits to hardware, so that a page can fetch them later.
//!
//! Windows logs nothing about a missing VLAN, a frame that is too large or a full port. So these stories are read from
//! the state of the lab: the present one for the row, and a replayed one for "Why?".

mod adapters;
mod finding;
mod migrations;
mod row;
mod teams;
mod users;
mod why;

use std::sync::OnceLock;

use lab_kernel::Record;
use lab_session::Session;
use lab_units::Name;
use lab_world::converged::{NetworkEdit, TeamEvent};
use lab_world::hardware::HardwareEdit;
use lab_world::upkeep::edit::Edit;
use lab_world::{Event, World};

use crate::describe::{Description, hardware, networks};
use crate::story::{Explanation, Impact, Summary, Suspect};

pub(crate) struct Hooks {
    pub(crate) team_event: for<'a> fn(&'a World, &TeamEvent) -> Description<'a>,
    pub(crate) hardware_event: for<'a> fn(&'a World, &Name, &HardwareEdit) -> Description<'a>,
    pub(crate) predicate: fn(&World, &NetworkEdit) -> String,
    pub(crate) reword: for<'a> fn(Description<'a>, &Event) -> Description<'a>,
    pub(crate) why_cut_off: fn(&Session, &Impact) -> Option<String>,
    pub(crate) suspect: fn(&Edit) -> Option<Suspect>,
    pub(crate) explain: fn(&Session, &Record<Event>, &mut Explanation),
    obstacle: fn(&Session, &Record<Event>) -> Option<String>,
    row: fn(&Session, Summary) -> Summary,
}

static HOOKS: OnceLock<Hooks> = OnceLock::new();

/// With the feature `late`, this must be called before a lab that has had an edit that [`Edit::is_late`] is shown.
pub fn install() {
    HOOKS.get_or_init(|| Hooks {
        team_event: networks::team_event,
        hardware_event: hardware::describe,
        predicate: networks::predicate,
        reword: networks::reword,
        why_cut_off: users::why_cut_off,
        suspect: why::suspect,
        explain: why::explain,
        obstacle: why::obstacle,
        row: row::complete,
    });
}

/// What in the network has kept the migration of this event from getting anything through. No event tells that.
pub(crate) fn obstacle(session: &Session, record: &Record<Event>) -> Option<String> {
    (hooks_for(session.world())?.obstacle)(session, record)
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

impl Summary {
    /// Adds what is wrong with teams, VLANs and shared ports. That takes the lead if it is the bigger news.
    #[must_use]
    pub(crate) fn with_networks(self, session: &Session) -> Self {
        match hooks_for(session.world()) {
            Some(hooks) => (hooks.row)(session, self),
            None => self,
        }
    }
}

#[cfg(test)]
mod tests;
