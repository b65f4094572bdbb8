//! A Windows event from any form, and the summary of one file's events.

use std::collections::BTreeSet;

use super::{
    Evidence, FACTS_MAX, Fact, LINE_BYTES_MAX, LogLine, Time, has_any, interpret, short_name, source, time,
};
use crate::events::FactKind::*;
use crate::log::{FileLog, Level, NewLine};

#[derive(Clone, Debug, Default)]
pub(super) struct EventRecord {
    pub(super) line: u32,
    pub(super) time: String,
    pub(super) id: String,
    /// A word or a number.
    pub(super) level: String,
    pub(super) provider: String,
    pub(super) computer: String,
    pub(super) message: String,
    /// The values that Windows fills into the message.
    pub(super) data: Vec<String>,
}

pub(super) const PASTED: &str = "event text";

/// The name of a form, and the events found in it.
pub(super) type ParsedEvents = (&'static str, Vec<EventRecord>);

#[derive(Clone, Copy, PartialEq)]
pub(super) enum EventField {
    Time,
    UtcTime,
    Id,
    Level,
    Provider,
    Computer,
    Message,
}

impl EventField {
    pub(super) fn titled(title: &str) -> Option<EventField> {
        let title = title.trim().trim_matches(['*', '>', ' ']).to_lowercase();
        EventField::exactly(&title).or_else(|| EventField::exactly(&title.replace([' ', '_'], "")))
    }

    pub(super) fn is_time(self) -> bool {
        matches!(self, EventField::Time | EventField::UtcTime)
    }

    fn exactly(title: &str) -> Option<EventField> {
        Some(match title {
            "timecreated" | "timegenerated" | "time" | "date" => EventField::Time,
            "timecreatedutc" | "timeutc" | "utc" => EventField::UtcTime,
            "date and time" | "datum" | "datum und uhrzeit" | "date et heure" | "fecha" | "logged" => {
                EventField::Time
            }
            "id" | "eventid" | "event id" | "ereignis-id" | "id. del evento" => EventField::Id,
            "id de l'événement" | "id de l’événement" => EventField::Id,
            "providername" | "provider" | "source" | "quelle" | "origen" => EventField::Provider,
            "machinename" | "computer" | "computername" | "ordinateur" | "equipo" => EventField::Computer,
            "message" | "description" | "beschreibung" | "descripción" => EventField::Message,
            "level" | "leveldisplayname" | "entrytype" | "event type" | "ebene" | "niveau" | "nivel"
            | "レベル" => EventField::Level,
            "日付" | "日付と時刻" => EventField::Time,
            "イベント id" | "イベントid" => EventField::Id,
            "ソース" | "event source" => EventField::Provider,
            "コンピューター" => EventField::Computer,
            "説明" | "メッセージ" => EventField::Message,
            _ => return None,
        })
    }
}

impl EventRecord {
    pub(super) fn at_line(line: u32) -> EventRecord {
        EventRecord { line, ..EventRecord::default() }
    }

    pub(super) fn part(&mut self, part: EventField) -> &mut String {
        match part {
            EventField::Time | EventField::UtcTime => &mut self.time,
            EventField::Id => &mut self.id,
            EventField::Level => &mut self.level,
            EventField::Provider => &mut self.provider,
            EventField::Computer => &mut self.computer,
            EventField::Message => &mut self.message,
        }
    }

    pub(super) fn set(&mut self, part: Option<EventField>, value: &str) {
        if let Some(part) = part {
            let value = value.trim_start_matches("** ").trim();
            // Some tools write every number with decimals, as in 1135.0.
            let whole = value.trim_end_matches('0').strip_suffix(['.', ',']);
            let is_number = matches!(part, EventField::Id | EventField::Level) && value.ends_with('0');
            whole.filter(|_| is_number).unwrap_or(value).clone_into(self.part(part));
            let lacks_zone = |order| Time::parse(value, order).is_some_and(|it| !it.is_utc);
            if part == EventField::UtcTime && (lacks_zone(true) || lacks_zone(false)) {
                self.time.push_str(" UTC");
            }
        }
    }

    pub(super) fn is_event(&self) -> bool {
        !self.time.is_empty() && self.id.parse::<u32>().is_ok()
    }

    /// A paste may lack the time, and the message then shows that this is an event.
    pub(super) fn is_timeless_event(&self) -> bool {
        let is_significant = !self.provider.is_empty() || interpret::event(self, Time::UNKNOWN).is_some();
        self.id.parse::<u32>().is_ok() && !self.message.is_empty() && is_significant
    }

    /// The message on one line, or else the values.
    pub(super) fn words(&self) -> String {
        let text = if self.message.is_empty() { &self.data.join(", ") } else { &self.message };
        text[..text.floor_char_boundary(LINE_BYTES_MAX)].split_whitespace().collect::<Vec<_>>().join(" ")
    }

    fn level(&self) -> Level {
        let word = self.level.to_lowercase();
        match word.as_str() {
            "1" | "2" => Level::Error,
            "3" => Level::Warning,
            "0" | "4" => Level::Info,
            "5" | "verbose" => Level::Debug,
            _ if has_any(&word, &["err", "crit", "crít", "krit", "fehler", "エラー", "重大"]) => {
                Level::Error
            }
            _ if has_any(&word, &["warn", "avert", "advert", "avviso", "警告"]) => Level::Warning,
            _ if has_any(&word, &["inform", "情報"]) => Level::Info,
            // Nobody quotes an event that does not worry them.
            "" if self.time.is_empty() => Level::Warning,
            _ => interpret::level_by_words(&self.message),
        }
    }

    /// Adds its line, and gives its fact.
    fn read(&self, file: usize, at: Time, lines: &mut FileLog) -> Option<Fact> {
        let fact = interpret::event(self, at);
        let is_whole = !short_name(&self.computer.replace("...", "…")).contains('…');
        let writer = Some(short_name(&self.computer)).filter(|name| is_whole && !name.is_empty());
        let provider = self.provider.trim_start_matches("Microsoft-Windows-").replace('\n', " ");
        let text = &format!("Event {}: {}", format!("{} {provider}", self.id).trim_end(), self.words());
        lines.push(NewLine {
            number: self.line,
            at,
            level: self.level(),
            writer,
            is_understood: fact.is_some(),
            text,
        });
        Some(Fact { on: writer.map(str::to_owned), source: source(file, self.line, text), ..fact? })
    }
}

pub(super) fn evidence(file: usize, form: &str, records: &[EventRecord], damaged: usize) -> Evidence {
    let mut reads = vec![("form", form.to_owned())];
    let is_day_first = date_order(records, &mut reads);
    // In an export, a row without a time is damaged. In a paste, its author has left the time out.
    let is_pasted = form == PASTED;
    let time =
        |record: &EventRecord| Time::parse(&record.time, is_day_first).or(is_pasted.then_some(Time::UNKNOWN));
    let whole = records.iter().filter(|record| is_pasted || record.is_event());
    let mut timed: Vec<_> = whole.filter_map(|record| Some((time(record)?, record))).collect();
    // Windows lists the newest first, also within one second.
    let is_newest_first = timed.first().zip(timed.last()).is_some_and(|(a, z)| a.0 >= z.0 && z.0.is_known());
    if form != "evtx" && is_newest_first {
        timed.reverse();
    }
    let mut lines = FileLog::default();
    let mut facts: Vec<Fact> =
        timed.iter().filter_map(|(at, record)| record.read(file, *at, &mut lines)).collect();
    facts.sort_by_key(|fact| fact.at);
    let dropped = super::thin_out(&mut facts, super::FACTS_MAX);
    reads.extend(super::left_out(&[
        (
            damaged + records.len() - timed.len(),
            "events that are damaged, missing, or without a readable time or id",
        ),
        (dropped, &format!("facts beyond the limit of {FACTS_MAX}")),
    ]));
    if timed.iter().any(|(_, record)| record.level.is_empty()) {
        reads.push(("levels", "guessed where an event has none".to_owned()));
    }
    let is_utc = timed.iter().all(|(at, _)| at.is_utc);
    reads.push(("clock", if is_utc { "UTC" } else { "local time, zone not stated" }.to_owned()));
    name_writer(&mut facts, &mut lines, &mut reads);
    let problem = (facts.is_empty() && !lines.has_unknown()).then(|| match timed.len() {
        0 => "It holds no event with a readable time and id; save the log again from Event Viewer, as XML.".to_owned(),
        count => format!("None of its events ({count} read) is about a cluster problem; export the System log of a node for the time of the incident."),
    });
    Evidence { facts, lines, reads, problem, dates: SlashDates::of(records), ..Evidence::default() }
}

/// Adds the events that were pasted among the lines of a cluster.log.
pub(super) fn add_to_log(file: usize, records: &[EventRecord], log: &mut Evidence) {
    let is_day_first = date_order(records, &mut log.reads);
    let ends = records.iter().skip(1).map(|next| next.line).chain([u32::MAX]);
    for (record, end) in records.iter().zip(ends) {
        let at = Time::parse(&record.time, is_day_first).unwrap_or(Time::UNKNOWN);
        let Some(event) = record.read(file, at, &mut log.lines) else { continue };
        // The log has read a message on a line of its own too, but without its time.
        let is_copy = |it: &Fact| {
            (record.line..end).contains(&it.source.line)
                && it.says == event.says
                && !LogLine::of(&it.source.text).is_of_log()
        };
        if let Some(copy) = log.facts.iter().position(is_copy) {
            log.facts.remove(copy);
        }
        log.facts.push(event);
    }
}

/// What a file shows about its dates of the form 4/3/2026.
#[derive(Clone, Copy)]
pub(crate) struct SlashDates {
    /// The month is then assumed to come first.
    pub(crate) has_am_pm: bool,
    /// `None` if day and month can be swapped in all its times.
    pub(crate) is_day_first: Option<bool>,
}

impl SlashDates {
    fn of(records: &[EventRecord]) -> Option<SlashDates> {
        let mut times = records.iter().map(|record| record.time.as_str());
        let is_day_first = match times.clone().find_map(|it| Some((it, time::is_day_first(it)?))) {
            Some((proof, order))
                if proof.contains('/') && Time::parse(proof, order) != Time::parse(proof, !order) =>
            {
                Some(order)
            }
            // An offset from UTC may have moved a time to another day.
            None if !times.any(|it| it.contains(['+', '-'])) => None,
            _ => return None,
        };
        Some(SlashDates { has_am_pm: has_am_pm(records), is_day_first })
    }
}

fn has_am_pm(records: &[EventRecord]) -> bool {
    records.iter().any(|record| has_any(&record.time, &["AM", "PM"]))
}

/// People paste in more layouts than any reader knows, so an error that is in none of the events is kept as a line.
pub(super) fn pasted(file: usize, records: &[EventRecord], text: &str) -> Evidence {
    let mut evidence = evidence(file, PASTED, records, 0);
    if text.lines().count() > 3 * super::PASTE_LINES_MAX {
        return evidence;
    }
    let read: String = records.iter().map(EventRecord::words).collect();
    for (number, line) in (1..).zip(text.lines()) {
        let words: Vec<_> = line[..line.floor_char_boundary(LINE_BYTES_MAX)].split_whitespace().collect();
        let is_read = records.iter().any(|record| record.line == number)
            || words.last_chunk::<4>().is_none_or(|end| read.contains(&end[1..].join(" ")));
        let text = &words.join(" ");
        if !is_read && !has_any(text, &["<Data", "<Event", "<Provider"]) && super::alarm::is_complaint(text) {
            let (at, level) = (Time::UNKNOWN, Level::Warning);
            evidence.lines.push(NewLine { number, at, level, writer: None, is_understood: false, text });
            evidence.problem = None;
        }
    }
    evidence
}

fn date_order(records: &[EventRecord], reads: &mut Vec<(&'static str, String)>) -> bool {
    records.iter().find_map(|record| time::is_day_first(&record.time)).unwrap_or_else(|| {
        let is_american = has_am_pm(records);
        let order = if is_american { "month first, assumed from AM and PM" } else { "day first, assumed" };
        let has_dates = records.iter().any(|record| Time::parse(&record.time, true).is_some());
        reads.extend(has_dates.then(|| ("dates", order.to_owned())));
        !is_american
    })
}

fn name_writer(facts: &mut [Fact], lines: &mut FileLog, reads: &mut Vec<(&'static str, String)>) {
    let only = |mut names: BTreeSet<String>| names.pop_first().filter(|_| names.is_empty());
    let joiners = || facts.iter().filter(|fact| fact.says == JoinFailed && fact.about.is_some());
    if facts.iter().all(|fact| fact.on.is_none())
        && let Some(id) = joiners().find_map(|fact| fact.id)
        && let Some(writer) = only(joiners().filter_map(|fact| fact.about.clone()).collect())
    {
        reads.push((super::WRITER_FROM, format!("from event {id}, in which a node names itself")));
        facts.iter_mut().for_each(|fact| fact.on = Some(writer.clone()));
        lines.rename_writers(|_| Some(writer.clone()));
    }
    reads
        .extend(only(facts.iter().filter_map(|fact| fact.on.clone()).collect()).map(|name| ("writer", name)));
}
