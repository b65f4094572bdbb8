//! The forms of words that every part of the scene shares.

use lab_kernel::{SimDuration, SimTime};
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use crate::scene::{Label, Vote};

pub(super) const SECOND: SimDuration = SimDuration::from_secs(1);

/// A label that is spoken as its name and then each of `spoken` that is not empty.
pub(super) fn label(object: ObjectRef, name: &str, mark: Mark, note: &str, spoken: &[&str]) -> Label {
    Label { object, name: name.to_owned(), mark, note: note.to_owned(), spoken: joined(name, spoken) }
}

pub(super) fn joined(first: &str, others: &[&str]) -> String {
    let mut all = first.to_owned();
    for other in others.iter().filter(|other| !other.is_empty()) {
        all.extend([", ", other]);
    }
    all
}

pub(super) fn vote_words(vote: Option<Vote>) -> &'static str {
    match vote {
        Some(Vote::Present) => "has a vote",
        Some(Vote::Missing) => "its vote is missing",
        Some(Vote::Withdrawn) => "has no vote now",
        None => "",
    }
}

pub(super) fn whole_seconds(time: SimTime) -> u64 {
    time.as_nanos() / SECOND.as_nanos()
}

/// `1:38`, `2:00:00`; rounded down.
pub(super) fn elapsed(span: SimDuration) -> String {
    format_stopwatch(span.as_nanos() / SECOND.as_nanos())
}

/// Rounded up, so that it reaches `0:00` when the time is over.
pub(super) fn countdown(span: SimDuration) -> String {
    format_stopwatch(span.as_nanos().div_ceil(SECOND.as_nanos()))
}

fn format_stopwatch(seconds: u64) -> String {
    match (seconds / 3_600, seconds / 60 % 60, seconds % 60) {
        (0, minutes, seconds) => format!("{minutes}:{seconds:02}"),
        (hours, minutes, seconds) => format!("{hours}:{minutes:02}:{seconds:02}"),
    }
}
