//! `Format-Table` and cluster.exe: titles, a line of dashes, rows.

use std::ops::Range;

use super::console::{Line, command};
use super::{COLUMNS_MAX, ParsedFile, loose_table};
use crate::inventory::record::{Cell, Record, is_cut, is_one_of};
use crate::inventory::{Kind, enums, kinds};

/// Fills the second column that a Chinese, Japanese or Korean character takes on screen.
const SECOND_HALF: char = '\0';

pub(super) fn is_rule(line: &str) -> bool {
    line.bytes().all(|byte| b"- \t".contains(&byte)) && line.contains("--")
}

pub(super) fn is_table_start(lines: &[Line<'_>]) -> bool {
    matches!(lines, [titles, rule, ..] if is_rule(&rule.text) && titles.text.contains(char::is_alphabetic))
}

/// Reads the table that begins here and returns the number of its lines.
pub(super) fn read(
    above: Option<&Line<'_>>,
    lines: &[Line<'_>],
    hint: &str,
    parsed: &mut ParsedFile,
) -> usize {
    let count = (2..lines.len()).find(|index| is_table_end(&lines[*index..])).unwrap_or(lines.len());
    let grid: Vec<Vec<char>> = lines[..count].iter().map(|line| screen_cells(&line.text)).collect();
    let dashes = runs(&grid[1]);
    let columns = columns(&grid, &dashes);
    let split = |index: usize| match &columns {
        Some(columns) => Some(split_at_borders(&grid[index], columns)),
        None => split_unaligned(&lines[index].text, dashes.len()),
    };
    let mut titles = split(0).unwrap_or_default();
    if let Some((above, columns)) =
        above.zip(columns.as_ref()).filter(|_| titles.iter().any(|title| title.trim().is_empty()))
    {
        // A long title continues on a second line, where the other titles are blank.
        titles = split_at_borders(&screen_cells(&above.text), columns)
            .iter()
            .zip(&titles)
            .map(|(one, two)| [one.trim(), two.trim()].concat())
            .collect();
    }
    let titles: Vec<Cell> = titles.iter().map(|title| Cell::titled(title)).collect();
    let mut records = Vec::new();
    for (index, line) in
        lines[..count].iter().enumerate().skip(2).take(super::CELLS_MAX / dashes.len().max(1) + 1)
    {
        let Some(values) = split(index).or_else(|| split_after_name(&line.text, &titles)) else {
            let why = "the row does not line up with the headings; copy the table again as plain text";
            parsed.leave_out(line.at, why);
            continue;
        };
        let cells = titles.iter().zip(&values).map(|(title, value)| title.with(value, line.at)).collect();
        records.push(Record { hint: hint.to_owned(), cells });
    }
    add_records(records, parsed);
    count
}

/// A script's later objects appear under the titles of its first ones, and must not be mistaken for that kind.
fn add_records(records: Vec<Record>, parsed: &mut ParsedFile) {
    let Some(first) = records.first().cloned() else { return };
    let kind = kinds::kind(&first);
    let mut is_foreign = false;
    for record in records {
        let lacks = |title| first.get(title).is_some() && record.get(title).is_none();
        let state = record.text("state");
        let is_odd = !state.is_empty() && !is_cut(state) && enums::canonical(enums::NODE, state).is_none();
        let is_certain = first.cells.len() > 2 || first.hint.contains("node");
        is_foreign |=
            kind == Some(Kind::Node) && (lacks("state") || lacks("nodeweight") || is_odd && is_certain);
        match record.cells.iter().find(|cell| !cell.text.is_empty()) {
            Some(cell) if is_foreign || kind.is_some() && lacks("state") => {
                let why = "is under another table's headings, or continues the line above; export each command with Format-List";
                parsed.leave_out(cell.at, &format!("'{:.60}' {why}", cell.text));
            }
            _ => parsed.add("console", record),
        }
    }
}

pub(super) fn is_table_end(lines: &[Line<'_>]) -> bool {
    let text = lines[0].text.trim();
    let is_message = ["WARNING:", "WARNUNG:", "VERBOSE:", "Get-", "*****", "```", ">>"]
        .iter()
        .any(|start| text.starts_with(start));
    text.is_empty() || is_message || command(text).is_some() || is_table_start(lines)
}

fn screen_cells(line: &str) -> Vec<char> {
    let mut screen_cells = Vec::new();
    for letter in line.chars() {
        match u32::from(letter) {
            9 => screen_cells.resize((screen_cells.len() / 8 + 1) * 8, ' '),
            0x1100..=0x115f
            | 0x2e80..=0xa4cf
            | 0xac00..=0xd7a3
            | 0xf900..=0xfaff
            | 0xff00..=0xff60
            | 0x1_0000.. => screen_cells.extend([letter, SECOND_HALF]),
            _ => screen_cells.push(letter),
        }
    }
    screen_cells
}

fn runs(rule: &[char]) -> Vec<Range<usize>> {
    let mut end = 0;
    let runs = rule.chunk_by(char::eq).filter_map(|run| {
        end += run.len();
        (run[0] == '-').then(|| end - run.len()..end)
    });
    runs.take(COLUMNS_MAX).collect()
}

/// Values are aligned left or right, so a column ends at the last position that is blank in every line.
fn columns(grid: &[Vec<char>], dashes: &[Range<usize>]) -> Option<Vec<usize>> {
    let mut is_blank = vec![true; grid[1].len()];
    for line in grid {
        is_blank.iter_mut().zip(line).for_each(|(is_blank, letter)| *is_blank &= *letter == ' ');
    }
    let borders =
        dashes.windows(2).map(|pair| (pair[0].end..pair[1].start).rfind(|position| is_blank[*position]));
    [Some(0)].into_iter().chain(borders).chain([Some(usize::MAX)]).collect()
}

fn split_at_borders(line: &[char], borders: &[usize]) -> Vec<String> {
    let value = |pair: &[usize]| {
        line.iter().take(pair[1]).skip(pair[0]).filter(|letter| **letter != SECOND_HALF).collect()
    };
    borders.windows(2).map(value).collect()
}

/// Reads a row whose spacing a mail or chat has changed, if the number of values is unambiguous.
fn split_unaligned(line: &str, count: usize) -> Option<Vec<String>> {
    let values = |gap: &str| {
        line.split(gap).filter(|value| !value.trim().is_empty()).map(str::to_owned).collect::<Vec<_>>()
    };
    ["\t", "  ", " "].into_iter().map(values).find(|values| values.len() == count)
}

/// Reads a row with single spaces, if only its first value can have several words.
fn split_after_name(line: &str, titles: &[Cell]) -> Option<Vec<String>> {
    let others = titles.get(1..)?;
    let words: Vec<&str> = line.split_whitespace().collect();
    let (name, values) = words.split_at(words.len().checked_sub(titles.len())? + 1);
    let state = others.iter().position(|cell| &*cell.title == "state")?;
    let is_clear =
        others.iter().all(|cell| is_one_of(&cell.title, "state ownernode node priority metric role"))
            && others.len() > 1
            && values[state].starts_with(char::is_uppercase)
            && loose_table::is_state(values[state]);
    is_clear
        .then(|| [name.join(" ")].into_iter().chain(values.iter().map(|value| (*value).to_owned())).collect())
}
