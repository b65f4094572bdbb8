//! Incidents that the lab makes, with the files that an administrator would have afterwards.

use lab_import::story::Trouble;
use lab_session::Session;

/// An exercise.
pub struct Incident {
    /// What was noticed, without the cause.
    pub complaint: String,
    /// Names and texts: console output, event exports and cluster logs.
    pub files: Vec<(String, String)>,
    /// The possible answers to "What happened first?".
    pub troubles: Vec<(Trouble, &'static str)>,
    /// The possible answers to "Where?".
    pub suspects: Vec<String>,
    /// The true first cause.
    pub trouble: Trouble,
    /// What it struck; one of the suspects.
    pub on: String,
    /// What really happened, in sentences.
    pub truth: Vec<String>,
    /// The run itself.
    pub session: Session,
}

impl Incident {
    /// The same seed gives the same incident. The lab is small, so this is quick.
    pub fn new(seed: u64) -> Incident {
        todo!()
    }
}
