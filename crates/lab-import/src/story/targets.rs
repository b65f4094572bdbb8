//! Finds out that a drain or a failover failed because no node could take a role.

use lab_text::listed;

use super::layers::{ROLES, is_of_witness};
use super::timeline::{EPISODE, Entry, Timeline, distinct, is_within};
use super::title::few;
use super::{Absence, Cause, Exit, pauses};
use crate::events::Time;

pub(super) fn why_none(timeline: &Timeline<'_>, left: &[Absence], cause: &Cause) -> Option<String> {
    // A migration that was tried had a target.
    if timeline.cited(&cause.claim).any(|it| it.is(&["migration-failed", "switch-missing"])) {
        return None;
    }
    let source = own_drain(timeline, cause)?.about.as_deref()?;
    only_owner(timeline, cause, source).or_else(|| others_away(timeline, left, cause.from, source))
}

/// The failure of the drain that was under way when the move failed.
fn own_drain<'a>(timeline: &'a Timeline<'_>, cause: &Cause) -> Option<&'a Entry<'a>> {
    let is_next_drain = |it: &Entry<'_>| cause.from < it.at && it.is(&["node-paused", "node-draining"]);
    let mut later = timeline.since(cause.from).take(5000).take_while(|it| !is_next_drain(it));
    let drain = later.find(|it| it.says == "drain-failed")?;
    let node = drain.about.as_ref()?;
    let was_paused = pauses::of(&pauses::all(&timeline.all), node, cause.from).is_some();
    (was_paused || is_within(cause.from, drain.at, EPISODE)).then_some(drain)
}

fn only_owner(timeline: &Timeline<'_>, cause: &Cause, source: &str) -> Option<String> {
    let mut bound = timeline.findings.inventory.workloads();
    bound.retain(|it| it.possible_owners.as_ref().is_some_and(|owners| owners.0 == [source]));
    cause.on.iter().all(|role| bound.iter().any(|it| it.name() == role)).then(|| {
        format!("in the inventory, {source} is the only possible owner of {}", listed(&cause.on, "its roles"))
    })
}

/// The state of each node but `source`, if none of them takes roles.
pub(super) fn others_away(
    timeline: &Timeline<'_>,
    left: &[Absence],
    at: Time,
    source: &str,
) -> Option<String> {
    let pauses = pauses::all(&timeline.all);
    let nodes = distinct(timeline.nodes());
    let others = nodes.iter().filter(|it| !it.eq_ignore_ascii_case(source)).cloned();
    let (paused, out): (Vec<_>, Vec<_>) = others.partition(|node| pauses::of(&pauses, node, at).is_some());
    out.iter().all(|node| left.iter().any(|it| it.node == *node && it.covers(at))).then_some(())?;
    let clause = |nodes: &[String], state: &str| {
        few(nodes.iter()).map(|who| format!("{who} {} {state}", if nodes.len() > 1 { "were" } else { "was" }))
    };
    let states = Vec::from_iter(clause(&paused, "paused").into_iter().chain(clause(&out, "out")));
    let limit = if timeline.are_all_nodes(&nodes) { "" } else { ", and the files name no other node" };
    let doubt =
        if are_pauses_sure(timeline, at) { "" } else { ", but a resume may be in a log that is missing" };
    (!states.is_empty()).then(|| states.join("; ") + limit + doubt)
}

fn are_pauses_sure(timeline: &Timeline<'_>, at: Time) -> bool {
    let pauses = pauses::all(&timeline.all);
    let mut paused = pauses.iter().filter(|it| it.lasts_at(at)).flat_map(|it| &it.start.about);
    paused.all(|node| pauses::is_paused(timeline, &pauses, node, at))
}

/// An orderly exit at which roles failed, because no other node could take them.
pub(super) struct Stranding<'a> {
    pub(super) exit: &'a Absence,
    pub(super) sentence: String,
}

impl<'a> Stranding<'a> {
    pub(super) fn all(timeline: &Timeline<'_>, left: &'a [Absence]) -> Vec<Self> {
        let stranding = |exit: &'a Absence| {
            timeline.around(exit.at, 5, 5).take(500).find(|it| fails_at(exit, it))?;
            let others = others_away(timeline, left, exit.at, &exit.node)
                .filter(|_| are_pauses_sure(timeline, exit.at))?;
            Some(Self {
                exit,
                sentence: format!(" No node could take the roles of {}: {others}.", exit.node),
            })
        };
        left.iter().filter(|it| it.exit == Exit::InOrder && it.at.is_known()).filter_map(stranding).collect()
    }

    pub(super) fn explains(&self, entry: &Entry<'_>) -> bool {
        fails_at(self.exit, entry)
    }
}

pub(super) fn fails_at(exit: &Absence, entry: &Entry<'_>) -> bool {
    entry.is(ROLES) && !is_of_witness(entry) && is_within(exit.at, entry.at, 5)
}

/// Whether the roles that fail in these lines may have needed a paused node, although others were up.
pub(super) fn may_need(timeline: &Timeline<'_>, node: &str, failures: &[&Entry<'_>]) -> bool {
    let roles = timeline.findings.inventory.workloads();
    let bound =
        roles.iter().filter(|it| it.possible_owners.as_ref().is_some_and(|owners| owners.0.contains(&node)));
    let names = Vec::from_iter(bound.map(|it| it.name()));
    failures.iter().take(500).any(|it| {
        it.source.text.contains("memory")
            || super::roles::role_of(timeline, it).is_some_and(|role| names.contains(&&*role))
    })
}
