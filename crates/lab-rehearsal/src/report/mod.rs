//! The short report for a meeting.

use lab_session::Session;

/// A heading, sentences and perhaps a table.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Section {
    /// The heading.
    pub title: String,
    /// Above the table.
    pub sentences: Vec<String>,
    /// Its headings.
    pub columns: Vec<&'static str>,
    /// Its cells.
    pub rows: Vec<Vec<String>>,
}

/// Which failures take a service down, and which change would help most.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    /// With the cluster's name.
    pub title: String,
    /// The summary comes first.
    pub sections: Vec<Section>,
}

impl Report {
    /// As Markdown.
    pub fn markdown(&self) -> String {
        todo!()
    }
    /// As a page to print.
    pub fn html(&self) -> String {
        todo!()
    }
}

/// A report being worked out on copies of any lab.
pub struct Reporting {}

impl Reporting {
    /// Starts, or says why not.
    pub fn new(session: &Session) -> Result<Reporting, String> {
        todo!()
    }
    /// Works for a few milliseconds.
    pub fn go_on(&mut self) -> Option<Report> {
        todo!()
    }
    /// How far it has come.
    pub fn permille(&self) -> u32 {
        todo!()
    }
}
