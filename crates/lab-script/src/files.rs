//! The console's drive C:, in memory.

use std::rc::Rc;

use crate::error::ErrorRecord;

/// Folders and text files. Cloning is cheap.
#[derive(Clone, Default)]
pub struct Files {}

/// Something that a script has made for the user to look at or save.
#[derive(Clone, Debug, PartialEq)]
pub enum Offer {
    /// A file that was written.
    File {
        /** Its full path. */
        path: String,
        /** Its content. */
        text: Rc<str>,
    },
    /// The table of Out-GridView.
    Grid {
        /** Its title. */
        title: String,
        /** Its headings. */
        columns: Vec<String>,
        /** Its cells. */
        rows: Vec<Vec<String>>,
    },
}

impl Files {
    /// The current folder.
    pub fn location(&self) -> String {
        todo!()
    }
    /// The text of a file.
    pub fn read(&self, path: &str) -> Result<Rc<str>, ErrorRecord> {
        todo!()
    }
    /// Writes a file, or appends to it.
    pub fn write(&mut self, path: &str, text: &str, appends: bool) -> Result<(), ErrorRecord> {
        todo!()
    }
    /// What was written or shown since the last call, and still exists.
    pub fn take_offers(&mut self) -> Vec<Offer> {
        todo!()
    }
}
