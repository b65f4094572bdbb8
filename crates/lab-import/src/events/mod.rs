//! Turns events and log lines into facts. Each form becomes `EventRecord`s, and only `patterns.txt` knows what they mean.
//!
//! To support a new wording or event id, add a row to `patterns.txt`. A new kind of fact also needs a variant in `kind.rs`
//! and a sentence in `sentence.rs`.

pub(crate) mod alarm;
mod cluster_log;
mod departures;
mod evtx;
mod fact;
mod interpret;
mod kind;
mod log_line;
mod log_tables;
mod pattern;
mod quoted;
mod record;
mod sentence;
pub(crate) mod status;
mod structured;
#[cfg(test)]
mod tests;
mod text;
mod time;

use std::collections::BTreeMap;

pub(crate) use cluster_log::ClusterLog;
pub use fact::Fact;
pub(crate) use fact::without_nulls;
pub use kind::{ABOUT_NODE, FactKind, Kinds, OF_WITNESS};
pub(crate) use kind::{ERRORS, OF_LINK, OF_SERVICE, OF_STORAGE_PATH, Search, Stated};
pub(crate) use log_line::LogLine;
use record::EventRecord;
pub(crate) use record::SlashDates;
pub(crate) use sentence::quote;
pub use time::Time;

use crate::Source;
use crate::clocks::FileClock;
use crate::inventory::Row;
use crate::log::FileLog;

/// The limit on facts per file. A fact takes about 600 bytes.
const FACTS_MAX: usize = 20_000;
/// The key in `reads` that lists the parts of a file that were skipped or dropped.
pub(crate) const LEFT_OUT: &str = "leftOut";
/// The key in `reads` that says how the writer of a file was inferred.
pub(crate) const WRITER_FROM: &str = "writerFrom";
/// The key in `reads` for the time zone of a cluster.log.
pub(crate) const ZONE: &str = "zoneMinutes";
/// A line or message is cut after this many bytes.
const LINE_BYTES_MAX: usize = 4000;
/// A longer text in no known form is a document about events.
const PASTE_LINES_MAX: usize = 80;
const SOURCE_CHARS_MAX: usize = 800;

/// The contents of one file of events.
#[derive(Default)]
pub(crate) struct Evidence {
    pub(crate) facts: Vec<Fact>,
    pub(crate) lines: FileLog,
    pub(crate) rows: Vec<Row>,
    pub(crate) reads: Vec<(&'static str, String)>,
    pub(crate) problem: Option<String>,
    pub(crate) dates: Option<SlashDates>,
    pub(crate) clock: FileClock,
}

/// The events in a decoded text, if it has any. It may hold an inventory as well.
pub(crate) fn from_text(file: usize, text: &str, is_json: bool) -> Option<Evidence> {
    let text = text.trim_start_matches('\u{feff}');
    let forms = [structured::json, structured::clixml, text::separated, text::pasted];
    // JSON has no tables or lists, but its strings may hold the XML of events.
    let forms = if is_json && !text.contains("<System>") { &forms[..1] } else { &forms[..] };
    let (form, records) = forms.iter().map(|read| read(text)).find(|(_, records)| !records.is_empty())?;
    let mut evidence = if form == record::PASTED {
        record::pasted(file, &records, text)
    } else {
        record::evidence(file, form, &records, 0)
    };
    evidence.reads.extend(text::language(text).map(|language| ("language", language.to_owned())));
    Some(evidence)
}

/// Whether a file that begins like this was exported from an event log.
fn is_export(head: &str) -> bool {
    let readers = [structured::clixml, text::separated, text::pasted];
    readers.iter().map(|read| read(head)).any(|(form, records)| form != record::PASTED && !records.is_empty())
}

/// A short text in no known form: bare messages, or events with little more than their ids.
pub(crate) fn from_paste(file: usize, name: &str, text: &str) -> Option<Evidence> {
    let records = quoted::records(text);
    let quoted = (!records.is_empty()).then(|| record::pasted(file, &records, text));
    ClusterLog::of_loose_lines(file, name, text)
        .into_iter()
        .chain(quoted)
        .max_by_key(|evidence| evidence.facts.len())
}

/// Reads a file that begins with `ElfFile`.
pub(crate) fn from_evtx(file: usize, bytes: &[u8]) -> Evidence {
    let (records, lost) = evtx::records(bytes);
    record::evidence(file, "evtx", &records, lost)
}

/// Sorts the facts of all files by time.
pub(crate) fn sort(facts: &mut [Fact]) {
    // Lines without a time keep their order. An eviction may follow the drain of its node in the same instant.
    fn rank(fact: &Fact) -> Option<(bool, &Option<String>)> {
        fact.at.is_known().then(|| (fact.is(FactKind::NodeEvicted), &fact.on))
    }
    facts.sort_by(|a, b| a.at.cmp(&b.at).then_with(|| rank(a).cmp(&rank(b))));
}

/// Drops what another file has already reported for the same `writer`. Repeats within one file are real.
pub(crate) fn drop_copies(facts: &mut Vec<Fact>, writer: impl Fn(&Fact) -> String) {
    let mut first_file = BTreeMap::new();
    facts.retain(|fact| {
        let key = (fact.at.millis / 1000, writer(fact), fact.id, fact.says, fact.about.clone());
        *first_file.entry(key).or_insert(fact.source.file) == fact.source.file
    });
}

/// Drops the middle of the most frequent kinds, so that a flood cannot push out the one line that matters. Gives the
/// number of facts dropped.
pub(crate) fn thin_out<T: Stated>(facts: &mut Vec<T>, limit: usize) -> usize {
    let before = facts.len();
    while facts.len() > limit {
        let mut counts = BTreeMap::new();
        facts.iter().for_each(|fact| *counts.entry(fact.kind()).or_insert(0) += 1);
        let Some((says, count)) = counts.into_iter().max_by_key(|(_, count)| *count) else { break };
        let mut seen = 0;
        facts.retain(|fact| {
            seen += usize::from(fact.kind() == says);
            fact.kind() != says || !(count / 4..count * 3 / 4).contains(&seen)
        });
    }
    before - facts.len()
}

fn left_out(counts: &[(usize, &str)]) -> Option<(&'static str, String)> {
    let losses: Vec<_> =
        counts.iter().filter(|it| it.0 > 0).map(|(count, what)| format!("{what}: {count}")).collect();
    (!losses.is_empty()).then(|| (LEFT_OUT, losses.join("; ")))
}

fn source(file: usize, line: u32, text: &str) -> Source {
    let text =
        text.trim().chars().take(SOURCE_CHARS_MAX).map(|c| if c.is_control() { ' ' } else { c }).collect();
    Source { file, line, text }
}

fn after<'a>(text: &'a str, start: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1)
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(after(text, start)?.split_once(end)?.0)
}

fn has_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}

/// A host without its domain.
pub(crate) fn short_name(host: &str) -> &str {
    if host.parse::<std::net::Ipv4Addr>().is_ok() { host } else { host.split('.').next().unwrap_or(host) }
}

/// A node of which only the id is known.
pub(crate) fn node_with_id(id: impl std::fmt::Display) -> String {
    format!("node {id}")
}
