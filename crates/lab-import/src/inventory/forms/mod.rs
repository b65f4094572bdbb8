//! The forms in which PowerShell and spreadsheets write objects.

mod clixml;
pub(super) mod console;
mod html;
mod inline;
mod json;
mod loose_table;
pub(super) mod mht;
mod nested;
mod separated;
mod table;
mod tags;
#[cfg(test)]
mod tests;
mod tree;
pub(super) mod validation;

use std::collections::BTreeSet;

use super::record::{Cell, Record};

/// The form of `@{Name=HV1; State=Up}`.
pub(super) const INLINE: &str = "objects as text";
pub(super) const SHEET: &str = "sheet";
/// The largest cluster has 8,000 VMs, each with about 100 properties.
pub(crate) const CELLS_MAX: usize = 1_000_000;
pub(crate) const COLUMNS_MAX: usize = 400;
const TOO_MANY: &str = "reading stops after a million values; export fewer properties";
const TOO_WIDE: &str = "only the first 400 columns are read; export fewer properties";
const TOO_DEEP: &str = "only the first 12 levels of nesting are read; export with a smaller -Depth";
const ENDS_EARLY: &str = "the file ends in the middle of its data; copy or export it again";

#[derive(Default)]
pub(super) struct ParsedFile {
    pub(super) form: &'static str,
    /// The text holds nothing but JSON.
    pub(super) is_json: bool,
    /// Reading stopped at an error in the JSON.
    pub(super) is_broken: bool,
    pub(super) separator: Option<char>,
    pub(super) records: Vec<Record>,
    /// Objects that were found inside the records, such as their owners.
    pub(super) nested: Vec<Record>,
    /// The hint, name and number of cells of each nested object.
    seen: BTreeSet<(String, String, usize)>,
    /// Empty cells with their titles as written, which thousands of objects repeat.
    titles: Vec<(String, Cell)>,
    pub(super) follows: Vec<String>,
    /// Offsets in the text, and why something there was left out.
    pub(super) unread: Vec<(usize, String)>,
    cells: usize,
}

impl ParsedFile {
    fn titled(&mut self, title: &str) -> &Cell {
        if self.titles.len() > COLUMNS_MAX {
            self.titles.clear();
        }
        let place = self.titles.iter().rposition(|known| known.0 == title).unwrap_or_else(|| {
            self.titles.push((title.to_owned(), Cell::titled(title)));
            self.titles.len() - 1
        });
        &self.titles[place].1
    }

    fn add(&mut self, form: &'static str, mut record: Record) {
        // Events have their own reader, and there may be very many.
        let Some(first) = record.cells.first().filter(|_| !self.is_full() && !record.has("timecreated"))
        else {
            return;
        };
        if record.cells.len() == COLUMNS_MAX {
            self.report_limit(first.at, TOO_WIDE);
        }
        self.cells += record.cells.len();
        if self.is_full() {
            return self.leave_out(first.at, TOO_MANY);
        }
        let objects = self.name_inline_objects(&mut record);
        if !objects.is_empty() && super::kinds::kind(&record).is_some() {
            objects.into_iter().for_each(|object| self.add_nested(object));
        }
        if (self.form.is_empty() || form == "console")
            && (super::kinds::kind(&record).is_some() || record.has("parametertype"))
        {
            self.form = form;
        }
        self.records.push(record);
    }

    fn is_full(&self) -> bool {
        self.cells > CELLS_MAX
    }

    /// Once for the whole file.
    fn report_limit(&mut self, at: usize, limit: &str) {
        if self.unread.iter().all(|known| known.1 != limit) {
            self.leave_out(at, limit);
        }
    }

    fn leave_out(&mut self, at: usize, why: &str) {
        if self.unread.len() < 1000 {
            self.unread.push((at, why.to_owned()));
        }
    }
}

pub(super) fn read(text: &str) -> ParsedFile {
    let mut parsed = ParsedFile::default();
    let is_clixml = text.contains("<Objs");
    if is_clixml {
        clixml::read(text, &mut parsed);
    }
    if let Some(at) = text.find("ClassId2e4f51ef").filter(|_| parsed.form.is_empty()) {
        parsed.leave_out(at, "this is the layout of Format-Table instead of data; export again without Format-Table or Format-List");
        return parsed;
    }
    if !is_clixml && validation::is_report(text) {
        validation::read(text, &mut parsed);
    } else if !is_clixml && (text.contains("<table") || text.contains("<TABLE")) {
        html::read(text, &mut parsed);
    }
    if !parsed.form.is_empty() || text.trim_start().starts_with('<') {
        return parsed;
    }
    // Any markup was only inside a value, such as the notes of a VM.
    let plain = read_plain(text);
    if plain.form.is_empty() && !parsed.unread.is_empty() { parsed } else { plain }
}

/// A sheet of a workbook, written as CSV. Text in its cells is never taken for another form.
pub(super) fn read_sheet(text: &str) -> ParsedFile {
    let mut parsed = ParsedFile::default();
    separated::read(text, &mut parsed);
    ParsedFile { form: SHEET, separator: None, ..parsed }
}

fn read_plain(text: &str) -> ParsedFile {
    let mut parsed = ParsedFile::default();
    parsed.is_json = json::read(text, &mut parsed);
    if !parsed.is_json {
        separated::read(text, &mut parsed);
        console::read(text, &mut parsed);
    }
    parsed
}

/// The offset of a slice within its text.
fn offset(text: &str, slice: &str) -> usize {
    slice.as_ptr().addr().saturating_sub(text.as_ptr().addr())
}

/// `ClusterNode` of `Selected.Microsoft.FailoverClusters.PowerShell.ClusterNode`.
fn type_hint(name: &str) -> String {
    super::record::key(name.rsplit('.').next().unwrap_or(name))
}
