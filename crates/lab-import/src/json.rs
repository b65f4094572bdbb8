//! Findings as JSON.

use serde_json::{Map, Value, json};

use crate::events::Fact;
use crate::events::FactKind::{self, *};
use crate::inventory::{Datum, Kind, Row};
use crate::story::{self, Incident, Story};
use crate::{FileReport, Findings, Source};

/// Facts that only announce or repeat what another one says.
const ECHOES: [FactKind; 4] = [Connected, AllRoutesDown, VoteMissing, StopAsked];

impl Kind {
    /// The kinds of every cluster, each with the name of its rows.
    pub(crate) const NAMED: [(Kind, &str); 10] = [
        (Kind::Cluster, "cluster"),
        (Kind::Quorum, "quorum"),
        (Kind::Node, "nodes"),
        (Kind::Host, "hosts"),
        (Kind::Group, "groups"),
        (Kind::Resource, "resources"),
        (Kind::Volume, "volumes"),
        (Kind::Network, "networks"),
        (Kind::Interface, "interfaces"),
        (Kind::Vm, "vms"),
    ];
}

impl Findings {
    /// `files`, `reads`, `inventory`, `cut`, `follows`, `events`, `truth` and `notSaid`; then `details` (quorum,
    /// hosts, interfaces, preferred owners, paths), `contradictions`, `unread`, `problems`, `wrongNow` and `incidents`.
    /// Empty parts are left out. `truth` is the story of the worst incident.
    pub fn json(&self) -> Value {
        self.json_with(&story::explain(self))
    }

    /// The same, with another story as `truth`.
    pub fn json_with(&self, story: &Story) -> Value {
        let problem =
            |file: &FileReport| Some(json!({ "file": file.name, "problem": file.problem.as_ref()? }));
        let mut root = json!({
            "files": self.files.iter().map(|file| file.name.as_str()).collect::<Value>(),
            "reads": file_reads_json(&self.files),
            "follows": self.inventory.follows,
            "notSaid": self.inventory.not_said,
            "wrongNow": self.wrong_now().iter().map(|it| json!({ "what": it.sentence, "advice": it.advice })).collect::<Value>(),
            "unread": self.inventory.unread,
            "problems": self.files.iter().filter_map(problem).collect::<Value>(),
        });
        for (kind, key) in Kind::all() {
            for (index, row) in self.inventory.of(kind).enumerate() {
                put_row(&mut root, key, row);
                self.put_conflicts(&mut root, key, index, row);
            }
        }
        if !self.events.is_empty() {
            root["incidents"] = story::incidents(self).iter().map(incident_json).collect();
            root["events"] = events_json(&self.events);
            root["truth"] = story.json();
            story.missing.iter().for_each(|what| push(&mut root["notSaid"], json!(what)));
        }
        if let Value::Object(parts) = &mut root {
            parts.retain(|_, part| !part.as_array().is_some_and(Vec::is_empty));
        }
        root
    }

    fn put_conflicts(&self, root: &mut Value, key: &str, index: usize, row: &Row) {
        let reading = |datum: &Datum, source: &Source| {
            let file = self.files.get(source.file).map(|file| &file.name);
            json!({ "value": datum_json(datum), "file": file, "line": source.line })
        };
        for field in &row.fields {
            let place = || json!([key, index, field.name]);
            if field.is_cut && !row.kind.is_detail(&field.name) {
                push(&mut root["cut"], place());
            }
            for (other, source) in &field.others {
                let (taken, other) = (reading(&field.value, &field.source), reading(other, source));
                push(
                    &mut root["contradictions"],
                    json!({ "field": place(), "taken": taken, "other": other }),
                );
            }
        }
    }
}

fn incident_json(it: &Incident) -> Value {
    json!({ "what": it.title, "harm": it.harm.words(), "from": it.from.json(), "until": it.until.json() })
}

/// The writer is named only where there are several.
fn events_json(facts: &[Fact]) -> Value {
    let has_one_writer = facts.windows(2).all(|pair| pair[0].on == pair[1].on);
    let event = |fact: &Fact| Fact { on: fact.on.clone().filter(|_| !has_one_writer), ..fact.clone() }.json();
    facts.iter().filter(|fact| !ECHOES.contains(&fact.says)).map(event).collect()
}

fn put_row(root: &mut Value, key: &str, row: &Row) {
    let (mut main, mut details) = (Value::Null, Value::Null);
    for field in &row.fields {
        let place = match field.name.as_str() {
            name if row.kind.is_detail(name) => &mut details[name],
            name if name.starts_with(char::is_uppercase) => &mut main["properties"][name],
            "failback" => &mut main["failback"]["allowed"],
            "failbackFrom" => &mut main["failback"]["fromHour"],
            "failbackTo" => &mut main["failback"]["toHour"],
            name => &mut main[name],
        };
        *place = datum_json(&field.value);
    }
    if let Some(name) = main.get("name").filter(|_| !details.is_null()) {
        details["name"] = name.clone();
    }
    for (part, object) in [("inventory", main), ("details", details)] {
        match row.kind {
            _ if object.is_null() => {}
            Kind::Cluster | Kind::Quorum => root[part][key] = object,
            _ => push(&mut root[part][key], object),
        }
    }
}

/// Values that all files share appear once. The others appear under each file's writer, or else its name.
fn file_reads_json(files: &[FileReport]) -> Value {
    let read = |file: &FileReport, key: &str| {
        file.reads.iter().find(|read| read.0 == key).map(|read| read.1.clone())
    };
    let mut writers = std::collections::BTreeMap::new();
    files.iter().filter_map(|file| read(file, "writer")).for_each(|it| *writers.entry(it).or_insert(0) += 1);
    let mut by_file = Map::new();
    for file in files {
        let is_only = |writer: &String| writers.get(writer) == Some(&1);
        let label = read(file, "writer").filter(is_only).unwrap_or_else(|| file.name.clone());
        for (key, text) in &file.reads {
            let number = text.parse::<i64>().ok().filter(|_| *key != "writer");
            by_file.entry(*key).or_insert(Value::Null)[&label] =
                number.map_or_else(|| json!(text), Value::from);
        }
    }
    for reading in by_file.values_mut() {
        let mut values = reading.as_object().into_iter().flat_map(Map::values);
        if let Some(agreed) = values.next().filter(|first| values.all(|other| other == *first)).cloned() {
            *reading = agreed;
        }
    }
    if by_file.contains_key("clock") {
        by_file.entry("writer").or_insert(Value::Null);
    }
    by_file.into()
}

fn push(list: &mut Value, item: Value) {
    match list {
        Value::Array(items) => items.push(item),
        _ => *list = Value::Array(vec![item]),
    }
}

fn datum_json(datum: &Datum) -> Value {
    match datum {
        Datum::Text(text) => json!(text),
        Datum::Number(number) => json!(number),
        Datum::Truth(truth) => json!(truth),
        Datum::List(names) => json!(names),
    }
}
