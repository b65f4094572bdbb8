//! Events in JSON and XML.

use std::collections::{BTreeMap, BTreeSet};

use lab_text::powershell::unescape_clixml;
use serde_json::Value;
use serde_json::value::RawValue;

use super::record::{EventField, EventRecord, ParsedEvents};
use crate::xml::{Tag, tags};

pub(super) fn json(text: &str) -> ParsedEvents {
    let mut records = Vec::new();
    if !has_time_title(text) {
        return ("json", records);
    }
    // A prompt or a warning may precede it.
    let before = text.split_inclusive('\n').take_while(|line| !line.trim_start().starts_with(['[', '{']));
    let start: usize = before.map(str::len).sum();
    for value in serde_json::Deserializer::from_str(&text[start..]).into_iter().map_while(Result::ok) {
        parts_with_events(value).for_each(|part| collect_events(&part, &mut records));
    }
    for (record, (line, ..)) in records.iter_mut().zip(split_numbered(text, "\"TimeCreated\"")) {
        record.line = line;
    }
    ("json", records)
}

/// A `Value` takes several times the memory of its text, and most of a collector's file is inventory.
fn parts_with_events(whole: &RawValue) -> impl Iterator<Item = Value> {
    let mut parts = match serde_json::from_str::<BTreeMap<String, &RawValue>>(whole.get()) {
        Ok(parts) if !parts.keys().any(|title| is_time_title(title)) => parts.into_values().collect(),
        _ => vec![whole],
    };
    // Events are given their lines in the order of the file.
    parts.sort_by_key(|part| part.get().as_ptr());
    parts
        .into_iter()
        .filter(|part| has_time_title(part.get()))
        .filter_map(|part| serde_json::from_str(part.get()).ok())
}

/// A title with an escape could be any.
fn has_time_title(json: &str) -> bool {
    let mut seen = BTreeSet::new();
    memchr::memchr_iter(b':', json.as_bytes())
        .filter_map(|colon| json[..colon].trim_ascii_end().strip_suffix('"'))
        .filter_map(|before| Some(&before[memchr::memrchr(b'"', before.as_bytes())? + 1..]))
        .any(|title| seen.insert((title.len(), title)) && (title.contains('\\') || is_time_title(title)))
}

fn is_time_title(title: &str) -> bool {
    EventField::titled(title).is_some_and(EventField::is_time)
}

fn collect_events(value: &Value, records: &mut Vec<EventRecord>) {
    value.as_array().into_iter().flatten().for_each(|item| collect_events(item, records));
    let Some(fields) = value.as_object() else { return };
    let mut record = EventRecord::at_line(1);
    for (title, value) in fields {
        record.set(EventField::titled(title), &value_text(value));
    }
    // An event with an unreadable id is kept, so that it is counted as damaged.
    if record.is_event() || fields.contains_key("TimeCreated") && !record.provider.is_empty() {
        // ConvertTo-Json writes only the type name of a property that is nested too deeply.
        let data = value["Properties"].as_array().into_iter().flatten().map(value_text);
        record.data = data.filter(|value| !value.ends_with(".EventProperty")).collect();
        records.push(record);
    } else {
        fields.values().for_each(|inner| collect_events(inner, records));
    }
}

fn value_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Number(number) => number.to_string(),
        _ => value.get("value").or(value.get("Value")).map(value_text).unwrap_or_default(),
    }
}

pub(super) fn clixml(text: &str) -> ParsedEvents {
    let mut records = Vec::new();
    // A prompt or `#< CLIXML` may precede it.
    let Some(start) = text.find("<Obj").filter(|_| text.contains("N=\"TimeCreated\"")) else {
        return ("clixml", records);
    };
    let (mut record, mut depth) = (EventRecord::default(), 0);
    let (mut line, mut counted) = (1, 0);
    for tag in tags(&text[start..]) {
        if tag.name() == "Obj" && !tag.is_end() {
            depth += 1;
        } else if tag.name() == "Obj" {
            depth -= 1;
            if depth == 0 || record.is_event() && !record.message.is_empty() && !record.computer.is_empty() {
                records.push(std::mem::take(&mut record));
            }
        } else if let Some(part) = EventField::titled(&tag.attribute("N")) {
            record.set(Some(part), &unescape_clixml(&tag.text).replace('\r', ""));
            line += memchr::memchr_iter(b'\n', &text.as_bytes()[counted..start + tag.at]).count() as u32;
            (record.line, counted) = (line, start + tag.at);
        }
    }
    records.retain(EventRecord::is_event);
    ("clixml", records)
}

/// Each event is parsed alone, because events can lack a root or sit inside prose.
pub(super) fn xml(text: &str) -> Vec<EventRecord> {
    let events = split_numbered(text, "<System>").map(|(line, event)| xml_event(line, event));
    events.filter(EventRecord::is_event).collect()
}

fn xml_event(line: u32, xml: &str) -> EventRecord {
    let mut record = EventRecord::at_line(line);
    for tag in tags(xml).filter(|tag| !tag.is_end()) {
        if tag.name() == "Data" {
            record.data.push(tag.text.trim().to_owned());
        } else if let Some((field, value)) = xml_field(&tag)
            // RenderingInfo repeats some fields in words.
            && record.part(field).is_empty()
        {
            value.trim().clone_into(record.part(field));
        }
    }
    record
}

fn xml_field(tag: &Tag<'_>) -> Option<(EventField, String)> {
    Some(match tag.name() {
        "TimeCreated" => (EventField::Time, tag.attribute("SystemTime")),
        "Provider" => (EventField::Provider, tag.attribute("Name")),
        "EventID" => (EventField::Id, tag.text.clone()),
        "Level" => (EventField::Level, tag.text.clone()),
        "Computer" => (EventField::Computer, tag.text.clone()),
        "Message" => (EventField::Message, tag.text.clone()),
        _ => return None,
    })
}

/// Splits the text at each `mark`, and gives each piece the number of its first line.
fn split_numbered<'a>(text: &'a str, mark: &'a str) -> impl Iterator<Item = (u32, &'a str)> {
    let numbered = text.split(mark).scan(1, |line, piece| {
        let first = *line;
        *line += piece.matches('\n').count() as u32;
        Some((first, piece))
    });
    numbered.skip(1)
}
