//! Events as people quote them in a mail or a ticket: a line with the id, and the message beside or below it.

use super::record::{EventField, EventRecord};
use crate::escapes::without_colours;

const ID_TITLES: [&str; 6] = ["event id", "eventid", "event", "ereignis-id", "イベント id", "イベントid"];
const LEVELS: [&str; 6] = ["Critical", "Error", "Warning", "重大", "エラー", "警告"];
/// Event Viewer's titles. Each comes before any that it ends with.
const TITLES: &str = "Log Name|Event Type|Event Source|Event Category|Task Category|Event ID|EventID|Source|Date|Time|Logged|Level|Keywords|User|Computer|OpCode";

pub(super) fn records(text: &str) -> Vec<EventRecord> {
    let mut records: Vec<EventRecord> = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let line = &*without_colours(line);
        let (title, value) = line.split_once([':', '：']).unwrap_or_default();
        match (
            on_one_line(line).or_else(|| parse_event_heading(line)),
            records.last_mut(),
            EventField::titled(title),
        ) {
            _ if number as usize > super::PASTE_LINES_MAX => return Vec::new(),
            (Some(record), ..) => records.push(EventRecord { line: number, ..record }),
            (None, Some(last), Some(EventField::Message)) => value.clone_into(&mut last.message),
            (None, Some(last), None) => last.message.extend([" ", line]),
            _ => (),
        }
    }
    records.retain(|record| !record.message.trim().is_empty());
    records
}

/// An event that lost its line breaks: `Event ID: 1001 Source: BugCheck Description: …`.
fn on_one_line(line: &str) -> Option<EventRecord> {
    let (mut head, message) = line.split_once("Description:").or_else(|| line.split_once("Message:"))?;
    let mut record = EventRecord { message: message.trim().into(), ..EventRecord::default() };
    for (colon, _) in head.rmatch_indices(':').take(30) {
        let Some(title) = TITLES.split('|').find(|title| head[..colon].ends_with(title)) else { continue };
        // Up to 2003, the time follows the date under a title of its own.
        let time = if title == "Date" { record.time.as_str() } else { "" };
        let value = format!("{} {time}", head[colon + 1..].trim());
        record.set(EventField::titled(title), &value);
        head = &head[..colon - title.len()];
    }
    record.id.parse::<u32>().is_ok().then_some(record)
}

/// `Error Event ID 1069: …`, or a row that has a provider, a level and an id.
fn parse_event_heading(line: &str) -> Option<EventRecord> {
    let words =
        || line.split(|c: char| c.is_whitespace() || c == ',').filter(|word| !word.is_empty()).take(10);
    let level = words().find(|word| LEVELS.contains(word)).unwrap_or_default();
    let provider = words().find(|word| word.starts_with("Microsoft-Windows-")).unwrap_or_default();
    let start = line
        .trim_start_matches(|c: char| !c.is_alphanumeric())
        .trim_start_matches(provider)
        .trim_start_matches("FailoverClustering")
        .trim_start_matches(level)
        .trim_start();
    let titled = ID_TITLES.iter().find_map(|title| {
        start
            .split_at_checked(title.len())
            .filter(|parts| parts.0.eq_ignore_ascii_case(title))
            .map(|parts| parts.1)
    });
    let in_row = || {
        let id = words().skip_while(|word| *word != level).find(|word| word.parse::<u16>().is_ok())?;
        line.split_once(level)
            .and_then(|(_, rest)| rest.get(rest.find(id)?..))
            .filter(|_| !provider.is_empty())
    };
    let rest = titled.or_else(in_row)?.trim_start_matches([' ', '\t', ':', '：', '=', '*', '#']);
    let (id, message) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len()));
    // A sentence about an event goes on in lower case.
    let is_prose = titled.is_some() && message.trim_start().starts_with(char::is_lowercase);
    (!id.is_empty() && !is_prose).then(|| EventRecord {
        id: id.into(),
        level: level.into(),
        provider: provider.into(),
        message: message.trim_start_matches([' ', ':', '-', ',']).into(),
        ..EventRecord::default()
    })
}
