//! Reads `Export-Csv`, also after a spreadsheet has changed the separator or added headings, empty rows and sums.

use super::{COLUMNS_MAX, ParsedFile, TOO_WIDE, console, offset, table, type_hint};
use crate::inventory::kinds::{self, NAMES};
use crate::inventory::record::{Cell, Record, is_one_of, key};
use crate::inventory::{networking, spaces};

/// The titles must be within this many lines.
const HEAD_LINES: usize = 60;
const SEPARATORS: &[u8] = b",;\t|";

pub(super) fn read(text: &str, parsed: &mut ParsedFile) {
    let mut hint = String::new();
    for line in text.lines().take(HEAD_LINES).filter(|line| !line.starts_with("@{")) {
        if let Some(new) =
            line.split_once("#TYPE").map(|(_, name)| type_hint(name)).or_else(|| console::command(line))
        {
            hint = new;
            continue;
        }
        let start = offset(text, line);
        let has_titles = |separator: &u8| {
            line.as_bytes().contains(separator)
                && rows(line, *separator).next().and_then(|row| titles(&row)).is_some()
        };
        let is_table = text[start..]
            .lines()
            .nth(1)
            .is_some_and(|next| table::is_rule(next.trim_start_matches(['#', '>'])));
        if SEPARATORS.iter().any(|it| {
            memchr::memchr_iter(*it, line.as_bytes()).count() >= COLUMNS_MAX && !line.starts_with(['[', '{'])
        }) {
            parsed.report_limit(start, TOO_WIDE);
        }
        if let Some(separator) = SEPARATORS.iter().copied().find(has_titles).filter(|_| !is_table) {
            parsed.separator = Some(separator.into());
            if text[start + line.len()..].trim().is_empty() {
                parsed.leave_out(start, "there are headings but no rows; export again");
            }
            return read_rows(text, start, separator, hint, parsed);
        }
    }
}

fn read_rows(text: &str, start: usize, separator: u8, mut hint: String, parsed: &mut ParsedFile) {
    let mut columns: Vec<Cell> = Vec::new();
    for row in rows(&text[start..], separator) {
        let at = start + row.position().and_then(|place| usize::try_from(place.byte()).ok()).unwrap_or(0);
        let at = offset(text, text[text.floor_char_boundary(at)..].trim_start_matches('\n'));
        let filled: Vec<&str> =
            row.iter().map(str::trim).filter(|cell| cell.contains(char::is_alphanumeric)).collect();
        let Some(first) = filled.first() else { continue };
        if first.starts_with("#TYPE") {
            (hint, columns) = (type_hint(first), Vec::new());
        } else if let Some(command) = console::command(first) {
            (hint, columns) = (command, Vec::new());
        } else if let Some(titles) = titles(&row).filter(|new| !are_values(new, &columns)) {
            columns = titles;
        } else if columns.is_empty() || first.starts_with("# ") {
            continue;
        } else if filled.len() == 1 && (columns.len() > 2 || row.len() == 1) || is_sum(&filled) {
            let why =
                format!("'{first:.60}' looks like a comment or a total; if it is a row, fill in its columns");
            parsed.leave_out(at, &why);
        } else if columns.len() < COLUMNS_MAX
            && row.iter().skip(columns.len()).any(|cell| !cell.trim().is_empty())
        {
            let why = "the row has more values than there are headings; put values that contain the separator in quotes";
            parsed.leave_out(at, why);
        } else {
            let cells = columns
                .iter()
                .zip(row.iter().chain(std::iter::repeat("")))
                .map(|(title, text)| title.with(strip_quotes(text), at));
            parsed.add("csv", Record { hint: hint.clone(), cells: cells.collect() });
        }
        if parsed.is_full() {
            return;
        }
    }
}

/// `Domain,Cluster` could be titles, but below `Name,Role` it is a network.
fn are_values(row: &[Cell], columns: &[Cell]) -> bool {
    let fits = |(cell, column): (&Cell, &Cell)| {
        is_one_of(&column.title, "role type grouptype resourcetype")
            && is_one_of(&cell.title, "cluster node vmname")
    };
    row.len() == columns.len()
        && row.iter().all(|it| &*it.title != "name")
        && row.iter().zip(columns).any(fits)
}

/// A VM may have such a name too, but a sum has no state.
fn is_sum(cells: &[&str]) -> bool {
    is_one_of(&key(cells[0]), "total totals sum summe gesamt")
        && !cells
            .iter()
            .any(|cell| cell.starts_with(char::is_alphabetic) && super::loose_table::is_state(cell))
}

/// Quotes remain after a space, and in `="007"`, which stops a spreadsheet from reading a number.
fn strip_quotes(text: &str) -> &str {
    text.strip_prefix([' ', '='])
        .and_then(|text| text.trim().strip_prefix('"')?.strip_suffix('"'))
        .unwrap_or(text)
}

fn rows(text: &str, separator: u8) -> impl Iterator<Item = csv::StringRecord> {
    let reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(separator)
        .from_reader(text.as_bytes());
    reader.into_records().map_while(Result::ok)
}

pub(super) fn titles(row: &csv::StringRecord) -> Option<Vec<Cell>> {
    let titles =
        Record { cells: row.iter().take(COLUMNS_MAX).map(Cell::titled).collect(), ..Record::default() };
    let is_known = || {
        titles.has("state status ownernode processorcount memory role domain size value samesubnetdelay")
            // Only its values show a row of Win32_Processor.
            || titles.has("name") && titles.has("deviceid systemname pscomputername")
            || kinds::kind(&titles).is_some()
    };
    // Node, Cluster and VirtualMachine are values as well as titles, but a row of values has a state or a number.
    let has_values = || {
        !titles.has("name")
            && (titles.has("up down online offline running off")
                || row.iter().any(|cell| cell.parse::<u64>().is_ok()))
    };
    (row.len() > 1
        && (titles.has(NAMES) || spaces::kind(&titles).or(networking::kind(&titles)).is_some())
        && is_known()
        && !has_values())
    .then_some(titles.cells)
}
