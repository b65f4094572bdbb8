//! Everything that happened to a thing, each with its own time and causes. One answer for all would blame the wrong one.

use std::cmp::Reverse;

use lab_kernel::Record;
use lab_session::Session;
use lab_world::Event;

use super::entry::{Entry, Line, What, are_at_once, joined};
use super::happenings::{events_of, periods_of};
use super::news::News;
use super::outages::Outages;
use super::{Thing, unharmed};
use crate::explain::sentence;
use crate::story::Impact;
use crate::story::cause::leads_to_updating_run;
use crate::story::replay::Trials;
use crate::story::sentences::total_sentence;
use crate::story::why::{Explanation, causes_of};

/// Only the gravest entries are examined, because each costs replays.
const MAX_ENTRIES: usize = 40;
/// Together, their replays may cost as much as those of this many explanations.
const BUDGETS: u64 = 6;

/// What happened to a thing since the lab was set up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    /// In time order.
    pub lines: Vec<Line>,
    /// The total downtime, and how much is left out. It may be empty.
    pub summary: String,
}

/// A timeline in the making.
pub(super) struct Entries<'a> {
    all: Vec<Entry<'a>>,
    left_out: usize,
}

impl<'a> Entries<'a> {
    pub(super) fn of(session: &'a Session, thing: &Thing<'_>, impacts: &[Impact]) -> Self {
        let mut all = periods_of(session, thing, impacts);
        all.extend(events_of(session, thing));
        let first = all.iter().map(|it| it.time).min();
        let outages = Outages::of(session, thing, impacts).into_iter();
        let outages =
            outages.filter(|it| it.are_own || first.is_some_and(|first| first <= it.worst().until()));
        all.extend(outages.filter_map(|it| Entry::of_outages(session, it)));
        all.sort_by_key(|it| Reverse(it.gravity()));
        let left_out = all.split_off(MAX_ENTRIES.min(all.len())).len();
        let mut trials = Trials::for_several(session, BUDGETS);
        for entry in &mut all {
            entry.causes = causes_of(session, &mut trials, entry.record, entry.outages().map(Outages::worst));
        }
        drop_unrelated_outages(session, &mut all);
        drop_faults_that_are_told(&mut all);
        all.sort_by_key(|it| (it.time, it.outages().is_some(), it.record.id));
        Self { all: join_alike(all), left_out }
    }

    /// The newest one of its own that users felt.
    pub(super) fn newest_outage(&self) -> Option<&Impact> {
        let real = self.all.iter().filter_map(Entry::outages).filter(|it| it.are_own && !it.are_blackouts);
        real.map(Outages::worst).filter(|it| !it.lost().is_zero()).max_by_key(|it| (it.until(), it.lost()))
    }

    /// A VM that moves to a node is no news of that node.
    pub(super) fn newest_event(&self) -> Option<&'a Record<Event>> {
        self.all.iter().rfind(|it| it.outages().is_none_or(|it| !it.are_blackouts)).map(|it| it.record)
    }

    pub(super) fn tell_more_than(&self, news: &News<'_>) -> bool {
        self.all.iter().any(|it| {
            let is_plain = it
                .outages()
                .map_or(matches!(&it.what, What::Event { repeats } if repeats.is_empty()), |it| {
                    it.iter().count() == 1
                });
            !is_plain || !it.tells(news)
        })
    }

    /// Puts the answer into the line of its news, or into a new one.
    pub(super) fn explain(&mut self, session: &Session, news: &News<'a>, answer: &Explanation) {
        let same = self.all.iter().position(|it| it.record.id == news.record.id && it.tells(news));
        let is_return = |it: &Entry<'_>| it.ends_with(news.record) && it.causes == answer.causes;
        let at = same
            .or_else(|| self.all.iter().position(|it| it.tells(news) || is_return(it)))
            .unwrap_or_else(|| {
                let (time, words) = match &news.outage {
                    Some(outage) => (outage.from(), answer.felt.clone()),
                    None => (
                        news.record.time,
                        format!("The log says: “{}”", sentence(session.world(), &news.record.event)),
                    ),
                };
                let at = self.all.partition_point(|it| it.time <= time);
                self.all.insert(
                    at,
                    Entry { time, ..Entry::new(news.record, What::Event { repeats: Vec::new() }, words) },
                );
                at
            });
        let entry = &mut self.all[at];
        // A new line has no causes yet. An answer without any says in its own words what was wrong.
        if entry.causes.is_empty() || answer.causes.is_empty() {
            entry.causes.clone_from(&answer.causes);
        }
        entry.answer = Some(answer.cause.clone());
    }

    pub(super) fn into_timeline(
        self,
        session: &Session,
        thing: &Thing<'_>,
        impacts: &[Impact],
        answer: &Explanation,
    ) -> Timeline {
        let own = impacts
            .iter()
            .find(|it| it.name.is(thing.name) && it.outages().filter(|it| !it.lost().is_zero()).count() > 1);
        let is_unfelt = self.left_out == 0 && self.all.iter().all(|it| it.outages().is_none());
        let verdict = own
            .and_then(|it| total_sentence(std::slice::from_ref(it)))
            .or_else(|| {
                Some(answer.felt.clone()).filter(|it| is_unfelt && impacts.is_empty() && !it.is_empty())
            })
            .or_else(|| unharmed(session.world(), thing.name, impacts))
            .or_else(|| (is_unfelt && impacts.is_empty()).then(|| "Users had no downtime.".to_owned()));
        let left_out = (self.left_out > 0).then(|| {
            format!(
                "This list leaves out {} of less weight. Ask about a single node or VM, or use Get-LabEvent.",
                lab_text::counted(self.left_out, "event")
            )
        });
        let summary = joined([verdict, left_out].map(Option::unwrap_or_default));
        let lines =
            self.all.iter().enumerate().map(|(at, it)| it.line(session, self.all[..at].last())).collect();
        Timeline { lines, summary }
    }
}

/// Keeps another's outage if it has a cause in common with what the thing went through. An updating run alone proves
/// nothing, because it takes every node in turn.
fn drop_unrelated_outages(session: &Session, entries: &mut Vec<Entry<'_>>) {
    let own = entries.iter().filter(|it| it.outages().is_none()).flat_map(|it| &it.causes);
    let own = Vec::from_iter(own.filter_map(|it| it.command));
    entries.retain(|entry| {
        let mut commands = entry.causes.iter().filter_map(|it| it.command);
        let is_by_update = commands.clone().all(|at| leads_to_updating_run(&session.journal()[at].command));
        entry.outages().is_none_or(|it| it.are_own) || !is_by_update && commands.any(|at| own.contains(&at))
    });
}

/// A fault without an end needs no line if another line of that moment gives it as its cause.
fn drop_faults_that_are_told(entries: &mut Vec<Entry<'_>>) {
    let effects = entries.iter().filter(|it| !matches!(it.what, What::Fault { .. }));
    let told = effects.flat_map(|it| it.causes.iter().filter(|cause| are_at_once(it.time, cause.time)));
    let told = Vec::from_iter(told.cloned());
    entries.retain(|it| {
        !matches!(it.what, What::Fault { is_repaired: false })
            || !it.causes.iter().any(|it| told.contains(it))
    });
}

fn join_alike(entries: Vec<Entry<'_>>) -> Vec<Entry<'_>> {
    let mut joined: Vec<Entry<'_>> = Vec::new();
    for entry in entries {
        if !joined.iter_mut().any(|it| it.join(&entry)) {
            joined.push(entry);
        }
    }
    joined
}
