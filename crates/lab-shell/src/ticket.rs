//! The ticket of an incident, as the console sees it: what it says, and what the learner has noted in it.

use std::cell::RefCell;
use std::rc::Rc;

use lab_kernel::SimTime;

/// The console and the incident share one ticket.
pub type SharedTicket = Rc<RefCell<Ticket>>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ticket {
    /// As `Get-LabTicket` prints it.
    pub text: String,
    /// The causes that a diagnosis can name.
    pub causes: Vec<NamedCause>,
    /// The places that a diagnosis can name.
    pub targets: Vec<String>,
    pub hints: Vec<String>,
    pub hints_shown: usize,
    pub requests: Vec<Request>,
    pub diagnosis: Option<Diagnosis>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedCause {
    pub name: String,
    pub title: String,
}

/// A request that another team has answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// When it was sent. The reply came [`crate::teams::REQUEST_TIME`] later.
    pub sent: SimTime,
    pub team: String,
    pub reply: String,
    pub has_found_fault: bool,
}

/// A part that the learner has not chosen yet is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosis {
    /// The name of a cause.
    pub cause: String,
    pub target: String,
}

impl Ticket {
    /// Reveals the next hint, if one is left.
    pub fn show_hint(&mut self) {
        self.hints_shown = self.hints.len().min(self.hints_shown + 1);
    }

    pub fn shown_hints(&self) -> &[String] {
        &self.hints[..self.hints_shown]
    }
}
