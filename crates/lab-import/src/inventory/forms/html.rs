//! `ConvertTo-Html`, as tables and `-As List`.

use super::tags::tags;
use super::{ENDS_EARLY, ParsedFile};
use crate::inventory::record::{Cell, Record, key};

#[derive(Default)]
struct Table {
    heading: String,
    titles: Vec<Cell>,
    row: Vec<(String, usize)>,
    listed: Vec<Cell>,
}

pub(super) fn read(text: &str, parsed: &mut ParsedFile) {
    let (mut table, mut is_in_cell) = (Table::default(), false);
    for tag in tags(text) {
        match tag.name.as_str() {
            "h1" | "h2" | "h3" | "h4" | "caption" => {
                let heading = tag.text;
                table.heading = key(&heading);
                if tag.name == "h1" && table.heading.contains("cluster") {
                    parsed
                        .follows
                        .push(format!("The headline may name the cluster: {:.80}.", heading.trim()));
                }
            }
            "td" | "th" => {
                table.row.push((tag.text, tag.at));
                is_in_cell = true;
            }
            "/td" | "/th" => is_in_cell = false,
            "tr" | "/tr" => table.end_row(parsed),
            "/table" => {
                table.end_row(parsed);
                table.end_list(parsed);
                table = Table::default();
            }
            _ => {
                if let Some((cell, _)) = table.row.last_mut().filter(|_| is_in_cell) {
                    cell.push_str(&tag.text);
                }
            }
        }
    }
    if !table.titles.is_empty() || !table.listed.is_empty() {
        parsed.leave_out(text.trim_end().len(), ENDS_EARLY);
    }
}

impl Table {
    fn end_row(&mut self, parsed: &mut ParsedFile) {
        match &std::mem::take(&mut self.row)[..] {
            [] => {}
            [(title, at), (value, _)] if title.trim_end().ends_with(':') => {
                self.listed.push(Cell::titled(title).with(value, *at))
            }
            [_] if !self.listed.is_empty() => self.end_list(parsed),
            row if self.titles.len() < row.len().min(2) => {
                self.titles = row.iter().map(|cell| Cell::titled(&cell.0)).collect()
            }
            // A list of tests, whose heading may well be "Network".
            _ if self.titles.iter().map(|cell| &*cell.title).eq(["name", "result", "description"]) => {}
            row => {
                let cells =
                    self.titles.iter().zip(row).map(|(title, (text, at))| title.with(text, *at)).collect();
                parsed.add("html", Record { hint: self.heading.clone(), cells });
            }
        }
    }

    fn end_list(&mut self, parsed: &mut ParsedFile) {
        parsed.add("html", Record { hint: self.heading.clone(), cells: std::mem::take(&mut self.listed) });
    }
}
