//! An incident played again in the lab, beside its evidence.

use lab_import::Findings;
use lab_import::events::Time;
use lab_import::story::Story;
use lab_session::Session;

/// One row of the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct Pair {
    /// On the clock of the evidence.
    pub at: Time,
    /// Index into [`Findings::events`].
    pub fact: Option<usize>,
    /// What happened in the lab.
    pub lab: Option<String>,
}

/// The comparison.
pub struct Replay {
    /// The lab's run, from a minute before the first cause.
    pub session: Session,
    /// In order of time.
    pub pairs: Vec<Pair>,
    /// Where the lab went another way, and what that may mean.
    pub differences: Vec<String>,
}

/// A replay under way.
pub struct Replaying {}

impl Replaying {
    /// Starts, or says why the causes cannot be played.
    pub fn new(lab: Session, findings: &Findings, story: &Story) -> Result<Replaying, String> {
        todo!()
    }
    /// Works for a few milliseconds.
    pub fn go_on(&mut self) -> Option<Replay> {
        todo!()
    }
    /// How far it has come.
    pub fn permille(&self) -> u32 {
        todo!()
    }
}
