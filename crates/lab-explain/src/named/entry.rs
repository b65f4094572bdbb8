//! One entry of a timeline, and its words.

use lab_kernel::{EventId, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_world::Event;

use super::faults::repair_of;
use super::is_warning;
use super::news::News;
use super::outages::Outages;
use crate::action::ends_pause;
use crate::cause::are_at_once;
use crate::render::{Caused, cause_sentence, has_several, joined, obstacle_sentences};
use crate::why::subject;
use crate::{Cause, Impact, Obstacle, Part, State};

/// An outage, a failure, or a time in which a node or a volume was away.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// When it began, such as `01:07:00`.
    pub clock: String,
    /// What happened, and why.
    pub text: String,
    /// The event to give to [`why`](crate::why) for its steps.
    pub event: EventId,
    /// True for the line whose steps come with the timeline.
    pub is_explained: bool,
}

pub(super) enum What<'a> {
    Outages(Outages),
    /// A period that gets a line only if no other line has its causes.
    Symptom,
    ForcedStart,
    /// A failure that a command brought about. It is its own cause.
    Fault {
        /// The text says until when it lasted, or that it still does.
        has_length: bool,
        /// The fault hit a network or an array that the subject only uses.
        is_shared: bool,
    },
    Period {
        end: Option<SimTime>,
    },
    Event {
        repeats: Vec<&'a Record<Event>>,
    },
}

/// How much an entry matters, from least to most.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Unfelt { is_own: bool },
    PlannedWork { lasts: bool },
    Trouble { lasts: bool },
    Outage { is_own: bool, lasts: bool },
}

pub(super) struct Entry<'a> {
    pub(super) record: &'a Record<Event>,
    pub(super) time: SimTime,
    pub(super) what: What<'a>,
    /// Empty for outages, which may still be joined.
    pub(super) words: String,
    pub(super) causes: Vec<Cause>,
    pub(super) obstacles: Vec<Obstacle>,
    /// What the answer adds, if this is what it explains.
    pub(super) answer: Option<String>,
}

impl<'a> Entry<'a> {
    pub(super) fn new(record: &'a Record<Event>, what: What<'a>, words: String) -> Self {
        Self {
            record,
            time: record.time,
            what,
            words,
            causes: Vec::new(),
            obstacles: Vec::new(),
            answer: None,
        }
    }

    pub(super) fn of_outages(session: &'a Session, outages: Outages) -> Option<Self> {
        let (worst, time) = (outages.worst(), outages.iter().map(Impact::from).min()?);
        let mut events = worst.phases.iter().filter_map(|it| session.event(it.event));
        let first = events.clone().next()?;
        let record =
            events.find(|it| subject(session.world(), &it.event) == Some(worst.who)).unwrap_or(first);
        Some(Self { time, ..Self::new(record, What::Outages(outages), String::new()) })
    }

    pub(super) fn outages(&self) -> Option<&Outages> {
        if let What::Outages(outages) = &self.what { Some(outages) } else { None }
    }

    pub(super) fn gravity(&self) -> (Rank, SimDuration, SimTime) {
        let rank = match &self.what {
            What::Outages(it) if !it.are_felt() => Rank::Unfelt { is_own: it.are_own },
            What::Outages(it) => {
                Rank::Outage { is_own: it.are_own, lasts: it.worst().state.is_some_and(State::is_lost) }
            }
            What::Period { end } if is_warning(&self.record.event) => Rank::Trouble { lasts: end.is_none() },
            What::Period { end } => Rank::PlannedWork { lasts: end.is_none() },
            What::Symptom => Rank::Unfelt { is_own: true },
            What::Fault { .. } | What::Event { .. } | What::ForcedStart => Rank::Trouble { lasts: false },
        };
        (rank, self.outages().map_or(SimDuration::ZERO, |it| it.worst().lost()), self.time)
    }

    pub(super) fn tells(&self, news: &News<'_>) -> bool {
        match (self.outages(), &news.outage) {
            (Some(own), Some(told)) => own.iter().any(|it| (it.who, it.from()) == (told.who, told.from())),
            (None, None) => {
                self.record.id == news.record.id
                    || matches!(&self.what, What::Event { repeats } if repeats.iter().any(|it| it.id == news.record.id))
                    || self.begins_with(news.record)
            }
            _ => false,
        }
    }

    /// Whether this event is a cause that took effect at once, so that it needs no line of its own.
    fn begins_with(&self, cause: &Record<Event>) -> bool {
        are_at_once(self.time, cause.time) && self.causes.iter().any(|it| it.event == Some(cause.id))
    }

    pub(super) fn ends_with(&self, record: &Record<Event>) -> bool {
        matches!(self.what, What::Period { end: Some(end) } if are_at_once(end, record.time))
            && !is_warning(&record.event)
    }

    /// Empty if its own words say it all.
    fn cause_sentence(&self, session: &Session) -> String {
        if self.causes.is_empty() {
            let obstacles =
                obstacle_sentences(session.world(), &self.obstacles).filter(|_| self.answer.is_none());
            return obstacles.map(|it| format!("The cause: {it}")).unwrap_or_default();
        }
        let is_said = matches!(self.what, What::Fault { .. } | What::ForcedStart)
            || matches!(self.what, What::Event { .. })
                && self.causes.iter().all(|it| it.is_described_by(session, self.record.id));
        let start = self.outages().map_or(self.time, |it| it.worst().from());
        if is_said { String::new() } else { cause_sentence(session, &self.causes, start, Caused::It) }
    }

    fn has_causes_of(&self, session: &Session, other: &Self) -> bool {
        self.causes == other.causes && self.cause_sentence(session) == other.cause_sentence(session)
    }

    /// Takes in a later entry that says the same. Returns false if it does not.
    pub(super) fn join(&mut self, session: &Session, later: &Self) -> bool {
        let is_same = self.words == later.words && self.has_causes_of(session, later);
        match (&mut self.what, &later.what) {
            (What::Outages(own), What::Outages(its)) if is_same && own.is_like(its) => own.join(its),
            (What::Event { repeats }, What::Event { .. }) if is_same => repeats.push(later.record),
            // A fault that cuts the power is logged as both.
            (What::Fault { .. }, What::Fault { .. })
                if self.words == later.words && self.time == later.time => {}
            _ => return false,
        }
        true
    }

    /// A failure that is long over can be a cause, such as by the copies that it left stale. That must not read as a double failure.
    fn aftermath_sentence(&self, session: &Session) -> Option<String> {
        let [first, second, ..] = &self.causes[..] else { return None };
        let end = end_of(session, first)
            .filter(|_| self.causes.iter().all(|it| it.part == Part::Direct))
            .filter(|end| *end < second.time.min(self.time) && has_several(session, &[*first, *second]))?;
        Some(format!("The first cause ended at {}, but its effects remained.", clock(end)))
    }

    pub(super) fn line(&self, session: &Session, previous: Option<&Self>, in_full: bool) -> Line {
        let is_explained = self.answer.is_some();
        let words = match &self.what {
            What::Outages(outages) => {
                outages.sentence(session.world(), is_explained || in_full && outages.are_felt())
            }
            What::Event { repeats } if let Some(last) = repeats.last() => {
                format!(
                    "{} This happened {} times, most recently at {}.",
                    self.words,
                    repeats.len() + 1,
                    clock(last.time)
                )
            }
            _ => self.words.clone(),
        };
        let is_as_before =
            self.causes.len() > 1 && previous.is_some_and(|it| it.has_causes_of(session, self));
        let cause = if is_as_before {
            "The causes are the same.".to_owned()
        } else {
            joined([self.cause_sentence(session), self.aftermath_sentence(session).unwrap_or_default()])
        };
        let text = joined([words, cause, self.answer.clone().unwrap_or_default()]);
        Line { clock: clock(self.time), text, event: self.record.id, is_explained }
    }
}

/// A time in whole seconds, with days as the console's tables write them.
pub(crate) fn clock(time: SimTime) -> String {
    let seconds = time.as_nanos() / 1_000_000_000;
    let day = if seconds < 86_400 { String::new() } else { format!("{}.", seconds / 86_400) };
    format!("{day}{:02}:{:02}:{:02}", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60)
}

/// The repair of a failure, or the resume after a drain.
fn end_of(session: &Session, cause: &Cause) -> Option<SimTime> {
    let resume = || {
        let (pause, later) = session.journal()[..session.played()].get(cause.command?..)?.split_first()?;
        let cluster = |command| session.world().about(session.world().cluster_named_by(command)).cluster_id();
        let mut resumes = later.iter().filter(|it| ends_pause(&pause.command, &it.command));
        resumes.find(|it| cluster(&it.command) == cluster(&pause.command)).map(|it| it.time)
    };
    repair_of(session, session.event(cause.event?)?).map(|it| it.time).or_else(resume)
}
