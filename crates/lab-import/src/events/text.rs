//! Events in CSV, in tables and lists of the console, and copied from Event Viewer.

use super::record::{EventField, EventRecord, ParsedEvents};
use super::{Time, structured};
use crate::escapes::{without_colours, without_margin};

/// Event Viewer's columns in every language. The message has no title.
const VIEWER: [Option<EventField>; 6] = [
    Some(EventField::Level),
    Some(EventField::Time),
    Some(EventField::Provider),
    Some(EventField::Id),
    None,
    Some(EventField::Message),
];
/// The limit on rows above the titles.
const HEAD_ROWS_MAX: usize = 10;

/// By Event Viewer's first title.
pub(super) fn language(text: &str) -> Option<&'static str> {
    let titles = [
        ("Ebene", "de"),
        ("Protokollname", "de"),
        ("Niveau,Date", "fr"),
        ("Niveau\tDate", "fr"),
        ("Nom du journal", "fr"),
        ("Nivel", "es"),
        ("Livello", "it"),
    ];
    titles.iter().find(|(title, _)| text.starts_with(title)).map(|found| found.1)
}

pub(super) fn separated(text: &str) -> ParsedEvents {
    b",\t;".iter().find_map(|separator| separated_by(text, *separator)).unwrap_or_default()
}

fn separated_by(text: &str, separator: u8) -> Option<ParsedEvents> {
    let reader = csv::ReaderBuilder::new()
        .delimiter(separator)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let mut rows = reader.into_records().map_while(Result::ok);
    let (first, (is_viewer, columns)) =
        rows.by_ref().take(HEAD_ROWS_MAX).find_map(|row| columns(&row).map(|found| (row, found)))?;
    let mut records: Vec<EventRecord> = Vec::new();
    for row in std::iter::once(first).chain(rows) {
        // The reader's position is before the line feed of a CR LF.
        let start = row.position()?;
        let breaks =
            text.as_bytes().get(start.byte() as usize..)?.iter().take_while(|byte| b"\r\n".contains(byte));
        let mut record =
            EventRecord::at_line(start.line() as u32 + breaks.filter(|byte| **byte == b'\n').count() as u32);
        columns.iter().zip(&row).for_each(|(part, value)| record.set(*part, value));
        record.id = plain_number(&record.id);
        // Keep a partial event, so that it is counted as damaged.
        if record.id.parse::<u32>().is_ok() || is_time(&record.time) {
            records.push(record);
        } else if let Some(last) = records.last_mut() {
            last.message.extend(["\n", row.as_slice()]);
        }
    }
    let viewer = if separator == b'\t' { "event viewer text" } else { "event viewer csv" };
    Some((if is_viewer { viewer } else { "csv" }, records))
}

/// Finds the columns from known titles, or else from a row in Event Viewer's shape.
fn columns(row: &csv::StringRecord) -> Option<(bool, Vec<Option<EventField>>)> {
    let mut parts: Vec<_> = row.iter().map(EventField::titled).collect();
    if has_event_titles(&parts) {
        let is_viewer = !parts.contains(&Some(EventField::Message));
        if is_viewer {
            parts.truncate(row.iter().take_while(|title| !title.is_empty()).count());
            parts.push(Some(EventField::Message));
        }
        return Some((is_viewer, parts));
    }
    let is_provider = |text: &str| text.contains(char::is_alphabetic);
    let fits = row.len() == 6
        && is_time(&row[1])
        && is_provider(&row[2])
        && row[3].parse::<u16>().is_ok()
        && row[5].len() > 20;
    fits.then(|| (true, VIEWER.to_vec()))
}

pub(super) fn is_time(text: &str) -> bool {
    Time::parse(text, true).or(Time::parse(text, false)).is_some()
}

/// A spreadsheet may have turned an id into 1,135 or 1135.0.
fn plain_number(id: &str) -> String {
    let whole = [".0", ",0", ".00", ",00"].iter().find_map(|zeros| id.strip_suffix(zeros)).unwrap_or(id);
    match whole.split_once([',', '.', '\'', ' ', '\u{a0}', '\u{202f}']) {
        Some((thousands, rest)) if rest.len() == 3 => format!("{thousands}{rest}"),
        _ => whole.to_owned(),
    }
}

fn has_event_titles(parts: &[Option<EventField>]) -> bool {
    parts.iter().flatten().any(|it| it.is_time()) && parts.contains(&Some(EventField::Id))
}

/// One text can mix tables, lists and XML.
pub(super) fn pasted(text: &str) -> ParsedEvents {
    let text = &*without_colours(text);
    let (tables, lists, xml) = (parse_tables(text), parse_lists(text), structured::xml(text));
    let form = match (tables.is_empty(), lists.is_empty()) {
        (false, _) => "table",
        (true, false) if xml.is_empty() && text.contains("TimeCreated") => "list",
        (true, false) => super::record::PASTED,
        (true, true) => "event xml",
    };
    let mut all: Vec<_> = tables.into_iter().chain(lists).map(|record| (false, record)).collect();
    all.extend(xml.into_iter().map(|record| (true, record)));
    all.sort_by_key(|(_, record)| record.line);
    // A copied event comes twice: the text has the message, its XML the time in UTC.
    all.dedup_by(|(is_xml, second), (was_xml, first)| {
        let is_same = *is_xml && !*was_xml && first.id == second.id;
        if is_same {
            *first = EventRecord { line: first.line, message: first.message.clone(), ..second.clone() };
            *was_xml = true;
        }
        is_same
    });
    (form, all.into_iter().map(|(_, record)| record).collect())
}

fn parse_lists(text: &str) -> Vec<EventRecord> {
    let mut records = Vec::new();
    let mut record = EventRecord::default();
    // Inside a message: the indent that Format-List gives it, or 0 below "Description:".
    let mut indent = None;
    let mut has_plain_id = false;
    for (number, line) in (1..).zip(text.lines().map(|line| without_margin(line, &['>']))) {
        let (title, value) = line.split_once([':', '：']).unwrap_or_default();
        let part = EventField::titled(title);
        match indent {
            Some(0)
                if part.is_none()
                    && !["Log Name", "ログの名前"].contains(&title)
                    && !title.to_lowercase().contains("xml")
                    && !line.starts_with('<') =>
            {
                record.message.extend([
                    line.trim(),
                    if record.message.is_empty() && line.is_empty() { "" } else { "\n" },
                ]);
                continue;
            }
            Some(width @ 1..) if line.bytes().take(width).all(|byte| byte == b' ') => {
                record.message.push_str(line.get(width..).filter(|rest| !rest.is_empty()).unwrap_or("\n"));
                continue;
            }
            _ => indent = None,
        }
        // Other objects have an `Id` too.
        if line.is_empty() && record.time.is_empty() && has_plain_id {
            records.push(std::mem::take(&mut record));
        }
        // People leave out the title of the message. Other titles are short.
        let is_prose = line.split(':').next().is_some_and(|start| start.trim().len() > 30)
            && !line.starts_with([' ', '<']);
        if is_prose
            && !has_plain_id
            && !record.id.is_empty()
            && !record.provider.is_empty()
            && record.message.is_empty()
        {
            (record.message, indent) = (format!("{line}\n"), Some(0));
        }
        let Some(part) = part.filter(|_| title != "   ProviderName") else { continue };
        // Up to 2003, Event Viewer gives the date and the time a line each.
        if title == "Time"
            && !record.time.is_empty()
            && !record.time.contains(':')
            && record.message.is_empty()
        {
            record.time.extend([" ", value.trim()]);
            continue;
        }
        // Format-List gives the level twice, as a number and as a word.
        let is_next =
            !record.part(part).is_empty() && (part != EventField::Level || !title.starts_with("LevelD"));
        if record.line == 0 || is_next {
            has_plain_id = false;
            records.push(std::mem::replace(&mut record, EventRecord::at_line(number)));
        }
        has_plain_id |= title.trim() == "Id";
        record.set(Some(part), value);
        if part == EventField::Message {
            value.trim_start().clone_into(&mut record.message);
            indent = Some(if title.starts_with("Message") { title.len() + 2 } else { 0 });
            // Only Format-List wraps within words.
            if indent == Some(0) && !record.message.is_empty() {
                record.message.push('\n');
            }
        }
    }
    records.push(record);
    records.retain(|record| record.is_event() || record.is_timeless_event());
    records
}

fn parse_tables(text: &str) -> Vec<EventRecord> {
    let mut records = Vec::new();
    let (mut provider, mut above) = ("", "");
    let mut lines = (1..).zip(text.lines().map(|line| without_margin(line, &['#', '>'])));
    while let Some((_, line)) = lines.next() {
        if let Some(name) =
            line.trim().strip_prefix("ProviderName").and_then(|rest| rest.trim().strip_prefix(':'))
        {
            provider = name.trim();
        } else if line.contains("--") && line.trim_matches([' ', '-']).is_empty() {
            let parts: Vec<_> = above.split_whitespace().map(EventField::titled).collect();
            if has_event_titles(&parts) {
                let rows = lines.by_ref().take_while(|(_, row)| !row.is_empty() && !row.starts_with("PS "));
                let rows: Vec<_> = rows.map(|(number, row)| (number, row.chars().collect())).collect();
                records.extend(parse_table(line, &parts, &rows, std::mem::take(&mut provider)));
            }
        }
        above = line;
    }
    records
}

fn parse_table(
    dashes: &str,
    parts: &[Option<EventField>],
    rows: &[(u32, Vec<char>)],
    provider: &str,
) -> Vec<EventRecord> {
    let is_blank = |at: &usize| rows.iter().all(|(_, row)| row.get(*at).is_none_or(|c| *c == ' '));
    let gaps = dashes.match_indices(" -").filter_map(|(end, _)| Some((dashes[..end].rfind('-')? + 1, end)));
    let cuts = gaps.map(|(start, end)| (start..=end).rev().find(is_blank).unwrap_or(end) + 1);
    let cuts: Vec<usize> = std::iter::once(0).chain(cuts).chain([usize::MAX]).collect();
    let mut records: Vec<EventRecord> = Vec::new();
    for (number, row) in rows {
        let mut record = EventRecord { provider: provider.to_owned(), ..EventRecord::at_line(*number) };
        for (part, cut) in parts.iter().zip(cuts.windows(2)) {
            record.set(*part, &row.iter().take(cut[1]).skip(cut[0]).collect::<String>());
        }
        if record.is_event() {
            records.push(record);
        } else if let Some(last) = records.last_mut() {
            last.message.extend([" ", &record.message]);
        }
    }
    records
}
