//! What the facts say about an incident: what they prove, what they only suggest, and what is missing.

use crate::Findings;
use crate::events::Time;

/// How well the evidence supports something.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sure {
    /// It proves it.
    Shown,
    /// It suggests it.
    Likely,
}

/// A kind of first cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trouble {
    /// A node fell silent, and the evidence does not say why.
    NodeLost,
    /// A node crashed or lost power.
    PowerLost,
    /// A node ran, but lost its network.
    NodeCutOff,
    /// A cluster service ended suddenly.
    ServiceEnded,
    /// A drain or an orderly restart.
    Planned,
    /// A whole network failed or was split.
    NetworkDown,
    /// A connection failed repeatedly.
    Flapping,
    /// The witness could not be reached.
    WitnessLost,
    /// One host lost its storage.
    StoragePath,
    /// All hosts lost their storage.
    StorageDown,
    /// A role failed by itself.
    RoleFailed,
    /// A role could not be moved.
    MoveFailed,
}

/// A statement and its evidence.
#[derive(Clone, Debug, PartialEq)]
pub struct Claim {
    /// In plain words.
    pub sentence: String,
    /// Proved or suggested.
    pub sure: Sure,
    /// Indices into [`Findings::events`].
    pub facts: Vec<usize>,
}

/// Something that happened to the cluster from outside.
#[derive(Clone, Debug, PartialEq)]
pub struct Cause {
    /// Its kind.
    pub trouble: Trouble,
    /// The nodes, network or role that it struck, where they are known.
    pub on: Vec<String>,
    /// Its first trace.
    pub from: Time,
    /// When it was over.
    pub until: Option<Time>,
    /// Why we think so.
    pub claim: Claim,
}

/// An incident.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Story {
    /// The first cause comes first.
    pub causes: Vec<Cause>,
    /// `None`: the evidence does not say.
    pub quorum_kept: Option<bool>,
    /// What followed, in order: who left, the arithmetic of the votes, the roles.
    pub claims: Vec<Claim>,
    /// What the files do not say, and which file would.
    pub missing: Vec<String>,
}

/// Explains the events.
pub fn explain(findings: &Findings) -> Story {
    Story::default()
}

impl Story {
    /// For other programs.
    pub fn json(&self) -> serde_json::Value {
        serde_json::Value::Null
    }
}
