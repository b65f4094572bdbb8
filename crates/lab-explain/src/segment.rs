//! The phases of a story as the segments of a bar: those that are over, the one that runs, and those known to come.

use lab_kernel::{SimDuration, SimTime};
use lab_view::mark::Mark;
use lab_view::service::MIN_REPORTED;

/// A longer story merges its oldest segments into one.
const MAX_SEGMENTS: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    /// A word or three, such as `count votes`.
    pub label: String,
    /// How users fare meanwhile.
    pub mark: Mark,
    pub timing: Timing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timing {
    /// The phase is over, and took this long.
    Past(SimDuration),
    Running {
        from: SimTime,
        end: End,
    },
    /// The phase will come unless somebody intervenes. Its length is known only if a setting fixes it.
    Coming(Option<SimDuration>),
}

/// What is known about the end of a running phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    At(SimTime),
    /// This share of a copy is done. Its time depends on other traffic.
    Percent(u32),
    Unknown,
}

impl End {
    pub(super) fn share(done: u128, total: u128) -> Self {
        let percent = (done * 100).checked_div(total).and_then(|it| u32::try_from(it.min(100)).ok());
        percent.map_or(Self::Unknown, Self::Percent)
    }
}

impl Segment {
    pub(super) fn coming(label: &str, mark: Mark, length: Option<SimDuration>) -> Self {
        Self { label: label.to_owned(), mark, timing: Timing::Coming(length) }
    }
}

/// Collects phases in time order. Each lasts until the next begins.
#[derive(Default)]
pub(super) struct Bar(Vec<(SimTime, String, Mark)>);

impl Bar {
    /// The phase before is dropped if it was too short to report.
    pub(super) fn begin(&mut self, from: SimTime, label: impl Into<String>, mark: Mark) {
        let label = label.into();
        let too_short = self.0.pop_if(|(began, ..)| from.since(*began) < MIN_REPORTED);
        if self.0.last().is_none_or(|(_, last, _)| *last != label) {
            self.0.push((too_short.map_or(from, |(began, ..)| began), label, mark));
        }
    }

    /// The segments of a story that is over.
    pub(super) fn ended(self, until: SimTime) -> Vec<Segment> {
        self.segments(|from| Timing::Past(until.since(from)))
    }

    /// The segments of a story whose last phase still runs.
    pub(super) fn running(self, end: End, coming: Vec<Segment>) -> Vec<Segment> {
        let mut segments = self.segments(|from| Timing::Running { from, end });
        segments.extend(coming);
        segments
    }

    fn segments(mut self, last: impl Fn(SimTime) -> Timing) -> Vec<Segment> {
        if self.0.len() > MAX_SEGMENTS {
            let earlier = (self.0[0].0, "earlier".to_owned(), Mark::Off);
            self.0.splice(..=self.0.len() - MAX_SEGMENTS, [earlier]);
        }
        let segment = |(at, (from, label, mark)): (usize, &(SimTime, String, Mark))| {
            let past = self.0.get(at + 1).map(|(until, ..)| Timing::Past(until.since(*from)));
            Segment { label: label.clone(), mark: *mark, timing: past.unwrap_or_else(|| last(*from)) }
        };
        self.0.iter().enumerate().map(segment).collect()
    }
}
