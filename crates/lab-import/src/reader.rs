//! Files in, findings out.

use crate::events::Fact;
use crate::inventory::Inventory;

/// Where something was read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Source {
    /// Index into [`Findings::files`].
    pub file: usize,
    /// From 1; in a binary file, the number of the record.
    pub line: u32,
    /// The line, shortened.
    pub text: String,
}

/// How a file was read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FileReport {
    /// As given.
    pub name: String,
    /// Form, encoding, separator, language, clock, writer.
    pub reads: Vec<(&'static str, String)>,
    /// Why it is of no use, and what to do, in one sentence.
    pub problem: Option<String>,
}

/// All that the files say.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Findings {
    /// In the order given.
    pub files: Vec<FileReport>,
    /// The cluster.
    pub inventory: Inventory,
    /// In order of time.
    pub events: Vec<Fact>,
}

/// Reads files piece by piece, so that a large log need not fit into memory.
#[derive(Default)]
pub struct Reader {}

impl Reader {
    /// Ends the current file and begins another.
    pub fn open(&mut self, name: &str) {
        todo!()
    }
    /// The next bytes of the current file.
    pub fn feed(&mut self, bytes: &[u8]) {
        todo!()
    }
    /// What all files say together.
    pub fn finish(self) -> Findings {
        todo!()
    }
}
