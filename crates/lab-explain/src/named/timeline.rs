//! Everything that happened to a thing, each with its own time and causes. One answer for all would blame the wrong one.

use std::cmp::Reverse;

use lab_cluster::ClusterEvent;
use lab_session::Session;
use lab_view::events::{cluster_event_of, sentence};
use lab_world::spaces::{Event as Spaces, VolumeState};

use super::entry::{Entry, Line, What};
use super::happenings::{events_of, periods_of};
use super::news::News;
use super::outages::Outages;
use super::{Thing, unharmed};
use crate::action::leads_to_updating_run;
use crate::cause::are_at_once;
use crate::chain::copies::spaces_event;
use crate::disk_io::stall_sentence;
use crate::render::joined;
use crate::replay::Trials;
use crate::sentences::{Subject, total_sentence};
use crate::why::causes_of;
use crate::{Answer, Cause, Impact, Part, State, Words, obstacle};

/// Only this many groups of outages are examined, and as many other entries, because each costs replays.
const MAX_ENTRIES: usize = 24;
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
        let mut outages = Vec::from_iter(outages.filter_map(|it| Entry::of_outages(session, it)));
        let left_out = keep_most_severe(&mut outages) + keep_most_severe(&mut all);
        all.splice(..0, outages);
        let mut trials = Trials::for_several(session, BUDGETS);
        for entry in &mut all {
            entry.causes = causes_of(session, &mut trials, entry.record, entry.outages().map(Outages::worst));
            if matches!(entry.what, What::Event { .. }) {
                entry.obstacles = obstacle::behind(session, entry.record, []);
                obstacle::drop_failed_orders(session, entry.record, &entry.obstacles, &mut entry.causes);
            }
        }
        // These replays come last, so that they cannot spend the budget of another entry's start.
        for entry in &mut all {
            let later = prolonging_lack_of_copies(session, &mut trials, entry);
            entry.causes.extend(later.unwrap_or_default());
        }
        drop_described_symptoms(&mut all);
        drop_unrelated_outages(session, &mut all);
        drop_described_faults(&mut all);
        all.sort_by_key(|it| (it.time, it.record.id, it.outages().is_some()));
        Self { all: join_alike(session, all), left_out }
    }

    /// Those of its own that users felt, one for each line.
    pub(super) fn own_outages(&self) -> impl Iterator<Item = &Impact> {
        self.all
            .iter()
            .filter_map(Entry::outages)
            .filter(|it| it.are_own && it.are_felt())
            .map(Outages::worst)
    }

    /// A VM that moves to a node is no news of that node.
    pub(super) fn most_severe(&self) -> Option<&Entry<'a>> {
        self.all
            .iter()
            .filter(|it| it.outages().is_none_or(|it| !it.are_blackouts))
            .max_by_key(|it| it.gravity())
    }

    pub(super) fn adds_detail_to(&self, news: &News<'_>) -> bool {
        self.all.iter().any(|it| {
            let is_plain = it
                .outages()
                .map_or(matches!(&it.what, What::Event { repeats } if repeats.is_empty()), |it| {
                    it.iter().count() == 1
                });
            // The answer alone would not say that the move failed.
            let is_failed_move =
                matches!(cluster_event_of(&it.record.event), Some(ClusterEvent::MoveFailed { .. }));
            !is_plain || is_failed_move || !it.tells(news)
        })
    }

    /// Puts the answer into the line of its news, or into a new one.
    pub(super) fn explain(&mut self, session: &Session, news: &News<'a>, answer: &Answer, words: &Words) {
        let same = self.all.iter().position(|it| it.record.id == news.record.id && it.tells(news));
        let is_return = |it: &Entry<'_>| {
            let has_its_causes = answer.causes.iter().all(|cause| it.causes.contains(cause));
            it.ends_with(news.record) && has_its_causes && it.causes.is_empty() == answer.causes.is_empty()
        };
        let at = same
            .or_else(|| self.all.iter().position(|it| it.tells(news) || is_return(it)))
            .unwrap_or_else(|| {
                let (time, text) = match &news.outage {
                    Some(outage) => (outage.from(), words.felt.clone()),
                    None => (
                        news.record.time,
                        format!("The log says: “{}”", sentence(session.world(), &news.record.event)),
                    ),
                };
                let at = self.all.partition_point(|it| (it.time, it.record.id) <= (time, news.record.id));
                self.all.insert(
                    at,
                    Entry { time, ..Entry::new(news.record, What::Event { repeats: Vec::new() }, text) },
                );
                at
            });
        let entry = &mut self.all[at];
        // A new line has no causes yet. An answer without any says in its own words what was wrong.
        if entry.causes.is_empty() || answer.causes.is_empty() {
            entry.causes.clone_from(&answer.causes);
        }
        entry.answer = Some(words.cause.clone());
    }

    pub(super) fn into_timeline(
        self,
        session: &Session,
        thing: &Thing<'_>,
        impacts: &[Impact],
        words: &Words,
    ) -> Timeline {
        let own = impacts
            .iter()
            .find(|it| it.name.is(thing.name) && it.outages().filter(|it| !it.lost().is_zero()).count() > 1);
        let is_unfelt = self.left_out == 0 && self.all.iter().all(|it| it.outages().is_none());
        let verdict = own
            .and_then(|it| total_sentence(std::slice::from_ref(it)))
            .or_else(|| {
                let fits = |vm, stall: &lab_view::availability::Span| {
                    thing.vm.is_none_or(|it| it == vm) && stall.until > session.origin()
                };
                (is_unfelt && impacts.is_empty()).then(|| stall_sentence(session, fits))?
            })
            .or_else(|| {
                Some(words.felt.clone()).filter(|it| is_unfelt && impacts.is_empty() && !it.is_empty())
            })
            .or_else(|| unharmed(session.world(), thing.name, impacts))
            .or_else(|| (is_unfelt && impacts.is_empty()).then(|| "Users had no downtime.".to_owned()));
        let left_out = (self.left_out > 0).then(|| left_out_sentence(self.left_out, thing, impacts));
        let summary = joined([verdict, left_out].map(Option::unwrap_or_default));
        let in_full = self.all.iter().filter_map(Entry::outages).filter(|it| it.are_felt()).count() == 1;
        let lines = self
            .all
            .iter()
            .enumerate()
            .map(|(at, it)| it.line(session, self.all[..at].last(), in_full))
            .collect();
        Timeline { lines, summary }
    }
}

/// A volume that lacks copies logs nothing when it loses more, so its first loss alone would stand for the whole time.
fn prolonging_lack_of_copies(
    session: &Session,
    trials: &mut Trials<'_>,
    entry: &Entry<'_>,
) -> Option<Vec<Cause>> {
    let (What::Period { end }, Spaces::Volume(name, _)) = (&entry.what, spaces_event(&entry.record.event)?)
    else {
        return None;
    };
    trials.prolonging(
        entry.time,
        end.unwrap_or(session.now()),
        &entry.causes,
        |event| matches!(spaces_event(event), Some(Spaces::Volume(its, VolumeState::Ok)) if its == name),
    )
}

/// Returns how many it has dropped.
fn keep_most_severe(entries: &mut Vec<Entry<'_>>) -> usize {
    entries.sort_by_key(|it| Reverse(it.gravity()));
    entries.split_off(MAX_ENTRIES.min(entries.len())).len()
}

/// The counts in the lines may be too low then, so this gives the true ones.
fn left_out_sentence(count: usize, thing: &Thing<'_>, impacts: &[Impact]) -> String {
    let names = |fits: fn(&&Impact) -> bool| match Subject::of(impacts.iter().filter(fits)).names {
        names if impacts.iter().any(|it| fits(&it)) => names,
        _ => "nothing".to_owned(),
    };
    let advice =
        if thing.cluster.is_some() { "ask about a single node or VM" } else { "Get-LabEvent lists them all" };
    format!(
        "This list omits {} ({advice}). In the whole lab, {} had downtime. Currently down: {}.",
        lab_text::counted(count, "event"),
        names(|it| !it.lost().is_zero()),
        names(|it| it.state.is_some_and(State::is_lost))
    )
}

/// Keeps another's outage if it has a cause in common with what the thing went through. An updating run alone proves
/// nothing, because it takes every node in turn.
fn drop_unrelated_outages(session: &Session, entries: &mut Vec<Entry<'_>>) {
    let own = entries
        .iter()
        .filter(|it| !matches!(it.what, What::Outages(_) | What::Fault { is_shared: true, .. }))
        .flat_map(|it| &it.causes);
    let own = Vec::from_iter(own.flat_map(Cause::commands));
    entries.retain(|entry| {
        let mut commands =
            entry.causes.iter().filter(|it| it.part != Part::PlacedRoles).flat_map(Cause::commands);
        let is_by_update = commands.clone().all(|at| leads_to_updating_run(&session.journal()[at].command));
        entry.outages().is_none_or(|it| it.are_own) || !is_by_update && commands.any(|at| own.contains(&at))
    });
}

fn drop_described_symptoms(entries: &mut Vec<Entry<'_>>) {
    let others = entries.iter().filter(|it| !matches!(it.what, What::Symptom | What::Outages(_)));
    let told = Vec::from_iter(others.flat_map(|it| it.causes.clone()));
    entries.retain(|it| !matches!(it.what, What::Symptom) || !it.causes.iter().any(|it| told.contains(it)));
}

/// A fault without a length needs no line if another line of that moment gives it as its cause.
fn drop_described_faults(entries: &mut Vec<Entry<'_>>) {
    let effects = entries.iter().filter(|it| !matches!(it.what, What::Fault { .. }));
    let told = effects.flat_map(|it| it.causes.iter().filter(|cause| are_at_once(it.time, cause.time)));
    let told = Vec::from_iter(told.cloned());
    entries.retain(|it| {
        !matches!(it.what, What::Fault { has_length: false, .. })
            || !it.causes.iter().any(|it| told.contains(it))
    });
}

fn join_alike<'a>(session: &Session, entries: Vec<Entry<'a>>) -> Vec<Entry<'a>> {
    let mut kept: Vec<Entry<'_>> = Vec::new();
    for entry in entries {
        if !kept.iter_mut().any(|it| it.join(session, &entry)) {
            kept.push(entry);
        }
    }
    kept
}
