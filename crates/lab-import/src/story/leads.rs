//! The few errors to read first. No table knows every wording, so they are chosen by their form and their place.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::timeline::is_within;
use super::{Exit, Harm, Incident, Story, stamp};
use crate::events::ERRORS;
use crate::events::{Fact, LogLine, Time, alarm, quote, status};
use crate::log::{Level, Line, Log};
use crate::{Findings, Source};

const LEADS_MAX: usize = 3;
/// Somebody has picked the lines of so short a log, so each may matter.
const EXCERPT_LINES: usize = 200;
/// Seconds. The lines of an excerpt may be in different time zones.
const EXCERPT_REACH: i64 = 14 * 3600;
/// The seconds around a failure that are searched in a whole log.
const BEFORE: i64 = 120;
const AFTER: i64 = 5;
/// An error that also came this many seconds before the failure is routine.
const ROUTINE_AGE: i64 = 3600;
/// A wrapped message takes no further line beyond this length.
const PASSAGE_BYTES: usize = 300;
/// Messages that begin with this many equal bytes count as the same.
const SAME_BYTES: usize = 200;

/// A line that may state the cause. Nothing proves that it does.
#[derive(Clone, Debug, PartialEq)]
pub struct Lead {
    pub sentence: String,
    pub source: Source,
}

impl Lead {
    /// Goes with every list of leads.
    pub const CAUTION: &str =
        "These lines may state the cause. They were picked by their wording and time, and may be unrelated.";
}

/// The first sign of the cause, or else the start of the incident.
struct Failure<'a> {
    at: Time,
    thread: Option<&'a str>,
    names: &'a [String],
}

impl Story {
    /// The most telling errors that the story does not quote, the best first. `incident` is the one that it tells.
    pub fn leads(&self, findings: &Findings, log: &Log, incident: Option<&Incident>) -> Vec<Lead> {
        let failure = self.failure(findings, incident);
        let indices = match incident {
            _ if log.len() <= EXCERPT_LINES => failure.in_excerpt(log),
            Some(incident) if incident.harm > Harm::Planned => failure.in_whole_log(log),
            _ => Vec::new(),
        };
        let claims = self.causes.iter().map(|cause| &cause.claim).chain(&self.claims);
        let quotes =
            Vec::from_iter(claims.clone().flat_map(|claim| &claim.told).map(|it| collapse_whitespace(it)));
        let codes =
            claims.flat_map(|claim| &claim.facts).filter_map(|it| findings.events[*it].code.as_deref());
        let in_quotes = quotes.iter().filter_map(|it| Some(status::find(it)?.1));
        let meanings = BTreeSet::from_iter(codes.filter_map(status::meaning).chain(in_quotes));
        let reasons = findings.events.iter().filter(|it| it.is(ERRORS) || it.id == Some(21502));
        // Only times in UTC prove that an error belongs to another incident.
        let is_foreign = |at: Time| {
            incident.is_some_and(|it| at.is_utc && it.from.is_utc && !(it.first..=it.until).contains(&at))
        };
        let reasons = reasons.filter(|it| !self.is_expected(it) && !is_foreign(it.at));
        let reasons: BTreeSet<_> = reasons.map(|fact| (fact.source.file, fact.source.line)).collect();
        let mut lines = join_wrapped_lines(indices.into_iter().map(|index| log.line(index)));
        lines.retain(|line| adds_to(&quotes, &meanings, line, reasons.contains(&(line.file, line.number))));
        // Of equals, the first tends to be the cause and the others its results.
        lines.sort_by_cached_key(|line| Reverse(failure.weight(line)));
        let mut seen = BTreeSet::new();
        lines.retain(|line| seen.insert(repeat_key(line)));
        lines.into_iter().take(LEADS_MAX).map(lead).collect()
    }

    /// A node that leaves in order takes its drives with it.
    fn is_expected(&self, fact: &Fact) -> bool {
        fact.is_of_drive()
            && self.left.iter().any(|it| it.exit == Exit::InOrder && is_within(it.at, fact.at, 2))
    }

    fn failure<'a>(&'a self, findings: &'a Findings, incident: Option<&Incident>) -> Failure<'a> {
        let cause = self.causes.first();
        let fact = cause.and_then(|cause| findings.events.get(*cause.claim.facts.first()?));
        Failure {
            at: fact.map(|it| it.at).or(incident.map(|it| it.from)).unwrap_or(Time::UNKNOWN),
            thread: fact.and_then(|fact| LogLine::thread(&fact.source.text)),
            names: cause.map_or(&[], |cause| &cause.on),
        }
    }
}

impl Failure<'_> {
    fn in_excerpt(&self, log: &Log) -> Vec<usize> {
        let may_belong = |at: Time| {
            !at.has_date() || !self.at.has_date() || self.is_near(at, EXCERPT_REACH, EXCERPT_REACH)
        };
        let old = log.unknown(0..log.len()).into_iter().filter(|it| !may_belong(log.mark(it.first).at));
        let routine: BTreeSet<_> = old.map(|group| group.id).collect();
        let is_new = |index| log.group(index).is_none_or(|id| !routine.contains(&id));
        (0..log.len()).filter(|index| may_belong(log.mark(*index).at) && is_new(*index)).collect()
    }

    /// The first of each new kind of error, and the last other lines before the failure.
    fn in_whole_log(&self, log: &Log) -> Vec<usize> {
        let [old, start, at, end] = if self.at.is_known() {
            [-ROUTINE_AGE, -BEFORE, 1, AFTER].map(|seconds| log.index_at(self.at.plus(seconds)))
        } else {
            [0, 0, log.len(), log.len()]
        };
        let mut seen: BTreeSet<_> = (0..old).filter_map(|index| log.group(index)).collect();
        let is_wanted = |index: &usize| match log.group(*index) {
            Some(id) => seen.insert(id),
            None => (at.saturating_sub(EXCERPT_LINES)..at).contains(index),
        };
        (start..end).filter(is_wanted).collect()
    }

    fn is_near(&self, at: Time, before: i64, after: i64) -> bool {
        (-before * 1000..=after * 1000).contains(&(at.millis - self.at.millis))
    }

    /// The points are assumed.
    fn weight(&self, line: &Line) -> u8 {
        let (words, at) = (quote(&line.text), line.mark.at);
        let signs = [
            (2, line.mark.level >= Level::Warning),
            (1, line.mark.level == Level::Error),
            (1, alarm::is_complaint(&words)),
            (2, status::has_code(&words)),
            (2, alarm::names_fault(&words)),
            (2, self.thread.is_some() && self.thread == LogLine::thread(&line.text)),
            (1, self.names.iter().any(|name| line.message().contains(name))),
            (2, !at.is_known() || !self.at.is_known() || self.is_near(at, BEFORE, 0)),
        ];
        signs.iter().filter(|sign| sign.1).map(|sign| sign.0).sum()
    }
}

/// Joins the lines of a wrapped message.
fn join_wrapped_lines(lines: impl Iterator<Item = Line>) -> Vec<Line> {
    let (mut passages, mut next) = (Vec::<Line>::new(), None);
    for line in lines {
        let goes_on = next.replace((line.file, line.number.saturating_add(1)))
            == Some((line.file, line.number))
            && !line.mark.is_understood
            && LogLine::of(&line.text).is_continuation()
            && !line.text.starts_with("Event ")
            && !line.text.starts_with(|c: char| c.is_ascii_digit());
        match passages.last_mut() {
            Some(last)
                if goes_on
                    && !last.mark.is_understood
                    && last.text.len() < PASSAGE_BYTES
                    && is_alarm(last) =>
            {
                last.text.extend([" ", &line.text]);
            }
            _ => passages.push(line),
        }
    }
    passages
}

fn is_alarm(line: &Line) -> bool {
    line.mark.level >= Level::Warning || alarm::is_significant(line.message())
}

/// A line that was understood is told in other words, which may leave out its reason or its code.
fn adds_to(quotes: &[String], meanings: &BTreeSet<&str>, line: &Line, is_reason: bool) -> bool {
    let words = collapse_whitespace(&quote(&line.text));
    let has_new_code = status::find(&words).is_some_and(|(_, meaning)| !meanings.contains(meaning));
    (if line.mark.is_understood { is_reason || has_new_code } else { is_alarm(line) })
        && !alarm::is_aside(&words)
        && !quotes.iter().any(|it| it.contains(&words[..words.floor_char_boundary(SAME_BYTES)]))
}

/// Repeats differ only in numbers other than their code.
fn repeat_key(line: &Line) -> (String, Option<&'static str>) {
    let words = quote(&line.text);
    (words.replace(|c: char| !c.is_alphabetic(), ""), status::find(&words).map(|code| code.1))
}

fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn lead(line: Line) -> Lead {
    let (words, time) = (quote(&line.text), stamp(line.mark.at));
    let speaker = LogLine::of(&line.text)
        .speaker()
        .map(|name| format!("{}: ", name.trim_end_matches(':')))
        .unwrap_or_default();
    let code = status::find(&words).map(|(code, meaning)| format!(" (code {code}: {meaning})"));
    Lead {
        sentence: format!("{time}{speaker}“{}”{}.", collapse_whitespace(&words), code.unwrap_or_default()),
        source: Source { file: line.file, line: line.number, text: line.text },
    }
}
