//! The run behind a time or a finding.

use std::fmt;
use std::rc::Rc;

use lab_design::{Building, Step};
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_world::Command;

/// A lab, the commands that it gets at one instant, and a time after them. The run itself is not stored, because a
/// replay gives the same one.
#[derive(Clone)]
pub struct Moment {
    pub(crate) lab: Rc<Session>,
    pub(crate) commands: Vec<Command>,
    pub(crate) after: SimDuration,
}

impl Moment {
    /// Starts to replay the run up to this moment.
    pub fn open(&self) -> Building {
        let commands = self.commands.iter().cloned().map(Step::Must);
        Building::new((*self.lab).clone(), commands.chain([Step::Wait(self.after)]).collect())
    }
}

impl PartialEq for Moment {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.lab, &other.lab) && self.commands == other.commands && self.after == other.after
    }
}

impl fmt::Debug for Moment {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} after {:?}", self.after, self.commands)
    }
}
