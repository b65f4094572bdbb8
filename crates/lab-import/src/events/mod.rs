//! Events and log lines as facts.

use crate::Source;
use crate::inventory::Row;

/// A time as a file gives it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time {
    /// Since 1970.
    pub millis: i64,
    /// Otherwise the zone is not known.
    pub is_utc: bool,
}

/// ISO 8601.
impl std::fmt::Display for Time {
    fn fmt(&self, _: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        todo!()
    }
}

/// What one event or line says.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fact {
    /// When.
    pub at: Time,
    /// The node that wrote it, if the file says.
    pub on: Option<String>,
    /// The id of the event.
    pub id: Option<u32>,
    /// A word such as `node-removed`.
    pub says: &'static str,
    /// The node, role, volume or network that it names.
    pub about: Option<String>,
    /// Where a role came from.
    pub from: Option<String>,
    /// Where it went.
    pub to: Option<String>,
    /// The node ids of a view.
    pub members: Vec<u32>,
    /// The end of a quarantine.
    pub until: Option<Time>,
    /// A status code.
    pub code: Option<String>,
    /// Where it was read.
    pub source: Source,
}

impl Fact {
    /// In plain words.
    pub fn sentence(&self) -> String {
        todo!()
    }
}

/// What one file of events holds.
#[derive(Default)]
pub(crate) struct Evidence {
    pub(crate) facts: Vec<Fact>,
    pub(crate) rows: Vec<Row>,
    pub(crate) reads: Vec<(&'static str, String)>,
    pub(crate) problem: Option<String>,
}

/// The events in a decoded text, if it has any. It may hold an inventory as well.
pub(crate) fn from_text(file: usize, name: &str, text: &str) -> Option<Evidence> {
    None
}
/// For a file that begins with `ElfFile`.
pub(crate) fn from_evtx(file: usize, bytes: &[u8]) -> Evidence {
    todo!()
}

/// Reads a cluster.log line by line.
pub(crate) struct ClusterLog {}

impl ClusterLog {
    /// From the first 64 kB.
    pub(crate) fn recognise(file: usize, name: &str, head: &str) -> Option<ClusterLog> {
        None
    }
    pub(crate) fn line(&mut self, number: u32, text: &str) {
        todo!()
    }
    pub(crate) fn finish(self) -> Evidence {
        todo!()
    }
}

/// The facts of all files in order of time, without repeats.
pub(crate) fn merged(facts: Vec<Fact>) -> Vec<Fact> {
    facts
}
