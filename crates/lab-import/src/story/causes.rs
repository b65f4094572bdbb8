//! Separates causes from consequences, layer by layer: nodes, networks, storage, witness, moves, roles. A fact that a
//! lower layer explains is not a cause itself.

use super::consequences::{explains, has_started_again, is_consequence, is_pause_for_quorum};
use super::layers::{self, Burst, MOVES, NETWORK, ROLES, STORAGE};
use super::quorum::Loss;
use super::targets::Stranding;
use super::timeline::{DETECTION, EPISODE, Entry, QUIET, Timeline, WITNESS_AWAY, distinct, is_within};
use super::{
    Absence, Cause, Confidence, Exit, RootCause, STATEMENTS_MAX, copies, lost_volume, node_causes, order,
    pauses, reasons, repeats, roles, targets, unseen,
};
use crate::events::FactKind::{self, *};
use crate::inventory::Inventory;

pub(super) fn all(timeline: &Timeline<'_>, left: &[Absence], losses: &[Loss]) -> Vec<Cause> {
    let pauses = pauses::all(&timeline.all);
    let mut causes = node_causes::all(timeline, left, losses, &pauses);
    add_networks(timeline, left, &mut causes);
    causes.sort_by_key(|cause| cause.from);
    let mut causes = repeats::fold_simultaneous(timeline, &causes);
    for cause in causes.clone() {
        repeats::fold_flapping(timeline, &mut causes, &cause.on, left);
    }
    let strandings = Stranding::all(timeline, left);
    add_upper_layers(timeline, left, losses, &strandings, &mut causes);
    causes.retain(|cause| !is_move_of_crashed_role(timeline, cause));
    causes.extend(layers::earlier_error(timeline, &causes));
    if let Some(first) = causes.iter_mut().find(|it| it.root_cause == RootCause::MoveFailed) {
        reasons::add_earlier_move(timeline, first);
    }
    if causes.is_empty() {
        causes.extend(layers::stated(timeline).or_else(|| layers::lost_heartbeats(timeline)));
    } else if let Some(drive) = unseen::lost_drive(timeline, left) {
        blame_drive(timeline, drive, left, &mut causes);
    }
    if causes.is_empty() && left.is_empty() {
        causes.extend(pauses.iter().filter_map(|pause| pause.drain(timeline)));
    }
    if causes.is_empty() {
        causes.extend(layers::routine(timeline));
    }
    causes.iter_mut().for_each(|cause| reasons::add_of_hosts(timeline, cause));
    unseen::add_doubt(timeline, left, &mut causes);
    causes.iter_mut().for_each(|cause| targets::add_lack_of_nodes(timeline, left, cause));
    let drains =
        pauses.iter().filter_map(|it| it.cause(left).or_else(|| it.cause_of_lost_volume(timeline, left)));
    causes.extend(drains);
    causes.extend(lost_volume::stopped_before_move(timeline, &causes));
    order::arrange(timeline, left, losses, &pauses, strandings.first().map(|it| it.exit.at), &mut causes);
    for stranding in &strandings {
        if let Some(own) = copies::cause_of(stranding.exit, &causes) {
            causes[own].claim.sentence += &stranding.sentence(false);
        }
    }
    causes
}

/// Adds a cause for each burst of errors that nothing below its layer explains.
fn add_upper_layers(
    timeline: &Timeline<'_>,
    left: &[Absence],
    losses: &[Loss],
    strandings: &[Stranding<'_>],
    causes: &mut Vec<Cause>,
) {
    type Diagnose = fn(&Timeline<'_>, &Burst<'_>) -> Cause;
    let layers: [(&[FactKind], Diagnose); 4] = [
        (STORAGE, layers::diagnose_storage),
        (WITNESS_AWAY, layers::diagnose_witness),
        (MOVES, layers::diagnose_move),
        (ROLES, layers::diagnose_role),
    ];
    for (kinds, diagnose) in layers {
        let is_explained = |entry: &Entry<'_>| {
            is_pause_for_quorum(entry, losses)
                || strandings.iter().any(|it| it.explains(entry))
                || [ROLES, STORAGE].contains(&kinds) && copies::fails_with_exit(timeline, left, entry)
                || is_consequence(timeline, left, causes, entry)
        };
        let open = Vec::from_iter(timeline.of_kinds(kinds).filter(|it| !is_explained(it)));
        let split =
            |it| if kinds == ROLES { roles::independent(timeline, it) } else { layers::split_at_outage(it) };
        let bursts = open.chunk_by(|a, b| is_within(a.at, b.at, QUIET));
        for burst in
            bursts.flat_map(|it| layers::split_at_repairs(timeline, it)).flat_map(split).take(STATEMENTS_MAX)
        {
            let is_retry = roles::is_retry(timeline, &burst)
                || layers::is_retry_of_volume(timeline, &burst)
                || !causes.is_empty() && lost_volume::behind(timeline, &burst).is_some()
                || layers::is_retry_of_witness(timeline, &open, &burst);
            let cause = (!is_retry).then(|| diagnose(timeline, &burst));
            let news =
                cause.filter(|it| !is_known_path(causes, it) && !ends_detour(timeline, left, causes, it));
            causes.extend(news);
        }
    }
}

/// A role that crashes during its move breaks the move off, and that may be logged first.
fn is_move_of_crashed_role(timeline: &Timeline<'_>, cause: &Cause) -> bool {
    let has_crashed = |failure: &Entry<'_>| {
        timeline.around(failure.at, 2, 2).take(500).any(|it| {
            reasons::is_own_fault(timeline, it)
                && roles::role_of(timeline, it) == roles::role_of(timeline, failure)
        })
    };
    let mut moves = timeline.cited(&cause.claim).filter(|it| it.says != DrainFailed).peekable();
    cause.root_cause == RootCause::MoveFailed && moves.peek().is_some() && moves.all(has_crashed)
}

/// A host that lacks its path complains again when it is handed a disk.
fn is_known_path(causes: &[Cause], new: &Cause) -> bool {
    let is_same = |old: &&Cause| old.root_cause == new.root_cause && old.on == new.on;
    new.root_cause == RootCause::StoragePath
        && causes.iter().filter(is_same).any(|old| old.until.is_some_and(|until| new.from < until))
}

/// Hosts that lack their paths lose the volumes when the node that carried their I/O leaves. The storage itself works.
fn ends_detour(timeline: &Timeline<'_>, left: &[Absence], causes: &[Cause], new: &Cause) -> bool {
    let is_redirected = |host: &String| {
        let mut paths =
            causes.iter().filter(|it| it.root_cause == RootCause::StoragePath && it.on.contains(host));
        paths.any(|it| it.until.is_none_or(|until| new.from < until))
    };
    new.root_cause.is_of_storage()
        && timeline.cited(&new.claim).all(|it| is_redirected(it.host()))
        && left.iter().any(|it| is_within(it.at, new.from, DETECTION) && !is_redirected(&it.node))
}

/// A lost drive is a cause of its own, and a volume that fails with it, or with a later drive or exit, is none.
fn blame_drive(timeline: &Timeline<'_>, drive: Cause, left: &[Absence], causes: &mut Vec<Cause>) {
    // A fault of the network cuts drives off too, and is noticed within a minute (assumed).
    let covers_it = |it: &Cause| {
        it.root_cause.is_of_network()
            && it.from <= drive.from.plus(60)
            && (it.root_cause == RootCause::Flapping
                || drive.from <= it.from.plus(EPISODE)
                || !left.is_empty())
            || it.root_cause.is_of_storage() && it.from <= drive.from
    };
    if causes.iter().any(covers_it) {
        return;
    }
    let exits = left.iter().map(|it| it.at).filter(|at| drive.from < *at);
    let blows = Vec::from_iter(exits.chain(timeline.cited(&drive.claim).map(|it| it.at)));
    causes.retain(|it| {
        let is_of_volume =
            it.root_cause.is_of_storage() || it.on.iter().any(|name| Inventory::is_disk_name(name));
        // Neither a drive nor an exit makes a volume need a scan of its data (facts: s2d T3).
        let needs_scan = timeline.around(it.from, 5, 5).take(500).any(|it| it.id == Some(311));
        !is_of_volume || needs_scan || !blows.iter().any(|at| is_within(*at, it.from, EPISODE))
    });
    causes.push(drive);
}

/// A network is down once no member has a working interface on it. That must not read as a failed switch.
fn doubt_network(timeline: &Timeline<'_>, left: &[Absence], burst: &Burst<'_>, cause: &mut Cause) {
    let Some(report) = burst.iter().find(|it| it.says == NetworkDown && it.at.is_known()) else { return };
    let exit = left.iter().find(|it| it.exit == Exit::InOrder && is_within(it.at, report.at, 10));
    let is_member = |node: &&String| !left.iter().any(|it| it.node == **node && it.covers(report.at));
    if let Some(exit) =
        exit.filter(|_| burst[0].index == report.index && layers::has_failed_interface(timeline, report))
    {
        cause.claim.sentence += &format!(
            " That is probably not a separate fault: {} had just left, and an interface had already failed.",
            exit.node
        );
        cause.until = cause.until.or(exit.back);
    } else if let [only] = &distinct(timeline.nodes().filter(is_member))[..]
        && timeline.findings.inventory.lists_all_nodes()
    {
        cause.claim.sentence +=
            &format!(" {only} was the only member, so its own interface may be all that failed.");
    }
}

/// A node that joins while a network is down reports its own interface as failed.
fn is_on_dead_network(causes: &[Cause], complaint: &Entry<'_>) -> bool {
    let lasts = |it: &&Cause| {
        it.root_cause == RootCause::NetworkDown && it.until.is_none_or(|until| complaint.at < until)
    };
    let mut outages = causes.iter().filter(lasts).filter(|it| it.from.plus(45) < complaint.at);
    complaint.says == InterfaceFailed
        && outages.any(|it| complaint.detail.iter().any(|name| it.on.contains(name)))
}

fn add_networks(timeline: &Timeline<'_>, left: &[Absence], causes: &mut Vec<Cause>) {
    let complaints: Vec<_> = timeline.of_kinds(NETWORK).collect();
    for burst in complaints.chunk_by(|a, b| is_within(a.at, b.at, 30)).take(STATEMENTS_MAX) {
        let has_just_joined = |entry: &Entry<'_>| {
            left.iter().any(|it| {
                entry.is_about(&it.node) && it.back.is_some_and(|back| is_within(back, entry.at, 60))
            })
        };
        if burst.iter().all(|it| has_just_joined(it) && is_on_dead_network(causes, it)) {
            continue;
        }
        let mut cause = layers::diagnose_network(timeline, burst);
        doubt_network(timeline, left, burst, &mut cause);
        // A node that has stopped does not break the network between two others.
        let is_apart = |old: &Cause| {
            let failed = burst.iter().filter(|it| it.says == InterfaceFailed).flat_map(|it| &it.about);
            matches!(old.root_cause, RootCause::PowerLost | RootCause::ServiceEnded | RootCause::Planned)
                && distinct(failed.filter(|node| !old.on.contains(node))).len() > 1
        };
        // Work begins with a drain, which takes no interface down.
        let is_only_drain = |old: &Cause| {
            let mut own = left.iter().filter(|it| old.on.contains(&it.node));
            old.root_cause == RootCause::Planned && own.all(|it| it.misses(cause.from))
        };
        // The far end of a direct cable fails with a restart, but neither before it nor for longer.
        let is_outside_work = |old: &Cause| {
            let outlasts = old.until.zip(cause.until).is_some_and(|(back, end)| back.plus(EPISODE) < end);
            old.root_cause == RootCause::Planned && (cause.from.plus(1) < old.from || outlasts)
        };
        let is_over = |old: &Cause| {
            cause.root_cause == RootCause::NetworkDown && has_started_again(timeline, old, burst[0])
        };
        let is_near = |old: &Cause| {
            is_within(old.from, cause.from, 45)
                && !(is_apart(old) || is_only_drain(old) || is_outside_work(old) || is_over(old))
        };
        let is_guess = |old: &Cause| {
            old.claim.confidence == Confidence::Likely
                && matches!(
                    old.root_cause,
                    RootCause::NodeLost | RootCause::NodeCutOff | RootCause::NetworkDown
                )
        };
        // One lost link of a node does not explain another.
        let is_other_link = |old: &Cause| {
            old.root_cause == RootCause::NodeCutOff
                && timeline.cited(&old.claim).all(|it| it.is(NETWORK))
                && timeline.cites(old, burst[0].says)
                && old.claim.sentence != cause.claim.sentence
        };
        if cause.root_cause == RootCause::NetworkDown
            && !causes.iter().any(|old| is_near(old) && !is_guess(old))
        {
            causes.retain(|old| !is_near(old));
            causes.push(cause);
        } else if !causes.iter().any(|old| {
            is_near(old)
                || old.on == cause.on
                    && !is_other_link(old)
                    && !is_only_drain(old)
                    && explains(timeline, old, burst[0])
        }) {
            causes.push(cause);
        }
    }
}
