//! Finds out that a drain or a failover failed because no node could take a role.

use super::*;

/// Says so if a move or a role failed while no node could take it.
pub(super) fn add_lack_of_nodes(timeline: &Timeline<'_>, cause: &mut Cause) {
    let (start, reason) = match cause.root_cause {
        RootCause::MoveFailed => ("There was no target", why_no_target_node(timeline, cause)),
        RootCause::RoleFailed => {
            ("No node could take a role then", unavailable_node_states(timeline, cause.from, None))
        }
        _ => return,
    };
    cause.claim.sentence.extend(reason.map(|it| format!(" {start}: {it}.")));
}

pub(super) fn why_no_target_node(timeline: &Timeline<'_>, cause: &Cause) -> Option<String> {
    // A migration that was tried had a target.
    if timeline.cites(cause, [MigrationFailed, SwitchMissing]) {
        return None;
    }
    let source = own_drain(timeline, cause)?.about.as_deref()?;
    only_owner(timeline, cause, source)
        .or_else(|| unavailable_node_states(timeline, cause.from, Some(source)))
}

/// The failure of the drain that was under way when the move failed.
fn own_drain<'a>(timeline: &'a Timeline<'_>, cause: &Cause) -> Option<&'a Entry<'a>> {
    let is_next_drain = |it: &Entry<'_>| cause.from < it.at && it.is([NodePaused, NodeDraining]);
    let mut later = timeline.since(cause.from).take_while(|it| !is_next_drain(it));
    let drain = later.first_of(DrainFailed)?;
    let node = drain.about.as_ref()?;
    let was_paused = timeline.pause_of(node, cause.from).is_some();
    (was_paused || is_within(cause.from, drain.at, EPISODE)).then_some(drain)
}

fn only_owner(timeline: &Timeline<'_>, cause: &Cause, source: &str) -> Option<String> {
    let mut bound = timeline.findings.inventory.workloads();
    bound.retain(|it| it.possible_owners.as_ref().is_some_and(|owners| owners.0 == [source]));
    cause.on.iter().all(|role| bound.iter().any(|it| it.name() == role)).then(|| {
        format!("in the inventory, {source} is the only possible owner of {}", listed(&cause.on, "its roles"))
    })
}

/// The state of the nodes, if none of them takes roles. `source` is the node that a role has to leave.
fn unavailable_node_states(timeline: &Timeline<'_>, at: Time, source: Option<&str>) -> Option<String> {
    let nodes = distinct(timeline.nodes());
    let others = nodes.iter().filter(|it| source.is_none_or(|source| !it.eq_ignore_ascii_case(source)));
    let (paused, out): (Vec<_>, Vec<_>) = others.partition(|node| timeline.pause_of(node, at).is_some());
    out.iter().all(|node| timeline.is_out(node, at)).then_some(())?;
    let states = Vec::from_iter(in_state(paused, "paused").into_iter().chain(in_state(out, "out")));
    let limit = if timeline.are_all_nodes(&nodes) { "" } else { ", and the files name no other node" };
    let doubt =
        if are_pauses_certain(timeline, at) { "" } else { ", but a resume may be in a log that is missing" };
    (!states.is_empty()).then(|| states.join("; ") + limit + doubt)
}

fn are_pauses_certain(timeline: &Timeline<'_>, at: Time) -> bool {
    timeline.pauses.iter().filter(|it| it.lasts_at(at)).all(|it| it.is_certain(timeline))
}

/// An orderly exit at which roles failed, because no other node could take them.
pub(super) struct Stranding<'a> {
    pub(super) exit: &'a Absence,
    /// Such as `N1 was paused`.
    others: String,
}

impl<'a> Stranding<'a> {
    pub(super) fn all(timeline: &'a Timeline<'a>) -> Vec<Self> {
        let exits = timeline.orderly().filter(|it| it.at.is_known());
        exits
            .filter(|exit| has_failure_at(timeline, exit) && are_pauses_certain(timeline, exit.at))
            .filter_map(|exit| {
                Some(Self { exit, others: unavailable_node_states(timeline, exit.at, Some(&exit.node))? })
            })
            .collect()
    }

    pub(super) fn explains(&self, entry: &Entry<'_>) -> bool {
        fails_at(self.exit, entry)
    }

    pub(super) fn sentence(&self, is_earlier: bool) -> String {
        let start = if is_earlier { "Earlier, no" } else { "No" };
        format!("{start} node could take the roles of {}: {}.", self.exit.node, self.others)
    }
}

/// Whether a role failed just as the node left.
pub(super) fn has_failure_at(timeline: &Timeline<'_>, exit: &Absence) -> bool {
    timeline.around(exit.at, 5, 5).any(|it| fails_at(exit, it) && !reasons::is_own_fault(timeline, it))
}

fn fails_at(exit: &Absence, entry: &Entry<'_>) -> bool {
    entry.is(ROLES) && !is_of_witness(entry) && is_within(exit.at, entry.at, 5)
}

/// Whether the roles that fail in these lines may have needed a paused node, although others were up.
pub(super) fn may_need(timeline: &Timeline<'_>, node: &str, failures: &[&Entry<'_>]) -> bool {
    let roles = timeline.findings.inventory.workloads();
    let bound =
        roles.iter().filter(|it| it.possible_owners.as_ref().is_some_and(|owners| owners.0.contains(&node)));
    let names = Vec::from_iter(bound.map(|it| it.name()));
    failures.iter().any(|it| {
        it.source.text.contains("memory")
            || roles::role_of(timeline, it).is_some_and(|role| names.contains(&&*role))
    })
}
