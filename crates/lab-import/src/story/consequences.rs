//! Whether an error follows from a cause that is known. If not, it is a cause itself.

use super::layers::{MOVES, ROLES, STORAGE, is_of_witness};
use super::quorum::Loss;
use super::timeline::{
    DETECTION, EPISODE, Entry, KEPT_OUT, QUIET, Timeline, UNHEARD, WITNESS_AWAY, is_within, text,
};
use super::{Absence, Cause, RootCause, lost_volume, reasons};
use crate::events::FactKind::*;
use crate::events::{ABOUT_NODE, OF_SERVICE};
use crate::inventory::Kind;

pub(super) fn is_consequence(
    timeline: &Timeline<'_>,
    left: &[Absence],
    causes: &[Cause],
    entry: &Entry<'_>,
) -> bool {
    let fits = |it: &&Cause| explains(timeline, it, entry) && !is_beside_work(timeline, left, it, entry);
    let mut known = causes.iter().filter(fits).peekable();
    known.peek().is_some()
        && (!reasons::is_own_fault(timeline, entry) || known.any(|it| may_crash_role(timeline, it, entry)))
}

/// Of all that befalls a cluster, only the loss of its disks or a stall of its own host makes a role fail from within.
fn may_crash_role(timeline: &Timeline<'_>, cause: &Cause, failure: &Entry<'_>) -> bool {
    let mut before = timeline.around(failure.at, EPISODE, 0).take(5000);
    !cause.root_cause.is_of_work() && before.any(|it| it.is(STORAGE) && it.says != CsvRedirected)
        || cause.root_cause == RootCause::StorageDown
        || cause.root_cause == RootCause::NodeLost
            && cause.on.contains(failure.host())
            && is_within(cause.from, failure.at, EPISODE)
}

pub(super) fn explains(timeline: &Timeline<'_>, cause: &Cause, entry: &Entry<'_>) -> bool {
    let is_during =
        cause.from.plus(-5) <= entry.at && cause.until.is_none_or(|until| entry.at <= until.plus(60));
    let is_soon = cause.from.plus(-DETECTION) <= entry.at && entry.at <= cause.from.plus(3 * EPISODE);
    let is_victim = || is_during && cause.on.contains(entry.host());
    match cause.root_cause {
        RootCause::Planned | RootCause::PowerLost
            if (is_during || is_soon) && is_found_on_return(timeline, cause, entry) =>
        {
            false
        }
        RootCause::NetworkDown | RootCause::StoragePath if fails_by_itself(timeline, cause, entry) => false,
        RootCause::NetworkDown | RootCause::StoragePath if is_later_witness_fault(timeline, cause, entry) => {
            false
        }
        RootCause::NodeCutOff if is_later_path_fault(timeline, cause, entry) => false,
        // A move that begins after the repair has a reason of its own.
        RootCause::NetworkDown if entry.is(MOVES) && cause.from < entry.at && !is_during => false,
        RootCause::NetworkDown | RootCause::Flapping if has_other_reason(timeline, entry) => false,
        RootCause::StoragePath if is_held_by_other(timeline, cause, entry) => false,
        RootCause::Planned => is_during && (entry.says == CsvPaused || is_victim() && !entry.is(MOVES)),
        RootCause::WitnessLost => is_during && (entry.is(WITNESS_AWAY) || is_of_witness(entry)),
        // A move or the witness may run into a dead array before the volumes' requests time out.
        RootCause::StorageDown if is_soon && needs_array(entry) => true,
        RootCause::StoragePath | RootCause::StorageDown => is_during && !is_of_share(entry),
        RootCause::MoveFailed | RootCause::RoleFailed => is_soon,
        RootCause::NetworkDown if entry.is(STORAGE) && spares_storage(timeline, cause, entry) => false,
        RootCause::NetworkDown | RootCause::Flapping => is_soon || is_during,
        RootCause::NodeLost | RootCause::PowerLost | RootCause::NodeCutOff | RootCause::ServiceEnded => {
            let is_over = entry.is(STORAGE) && cause.until.is_some_and(|back| back.plus(EPISODE) < entry.at);
            is_victim() || is_soon && !is_over && !is_second_fault(timeline, cause, entry)
        }
    }
}

/// Whether the storage failed by itself while a network was down. Disks that need a network complain within two minutes, and
/// an array is seldom on one that the cluster uses, unless its name says so.
fn spares_storage(timeline: &Timeline<'_>, outage: &Cause, error: &Entry<'_>) -> bool {
    let inventory = &timeline.findings.inventory;
    let is_of_cluster =
        |name: &String| match inventory.named(Kind::Network, name).and_then(|row| text(row, "role")) {
            Some(role) => role != "None",
            // Without an inventory, only the names tell what the network is for, and that the disks are on an array.
            None => {
                name.to_lowercase().contains("heartbeat")
                    && timeline.around(error.at, EPISODE, EPISODE).take(500).any(is_of_array)
            }
        };
    let carries_no_storage =
        || outage.on.iter().any(is_of_cluster) && !outage.on.iter().any(|it| is_named_for_storage(it));
    let at_once = || timeline.around(outage.from, DETECTION, EPISODE).take(5000);
    let is_apart = at_once().all(|it| !it.is(STORAGE))
        || inventory.storage_spaces_direct().is_none() && carries_no_storage();
    is_apart && !is_near_lost_node(timeline, error)
}

fn is_named_for_storage(network: &str) -> bool {
    let is_telling = |word: &str| word == "san" || word.starts_with("stor") || word.contains("iscsi");
    network.to_lowercase().split(|c: char| !c.is_alphabetic()).any(is_telling)
}

/// Whether a role failed that had run on without a network or a path. One that needs it fails within minutes, or when it moves.
fn fails_by_itself(timeline: &Timeline<'_>, fault: &Cause, failure: &Entry<'_>) -> bool {
    let settled = fault.from.plus(3 * EPISODE / 2);
    let has_failed_at_once = || {
        let mut early =
            timeline.since(fault.from.plus(-DETECTION)).take_while(|it| it.at <= settled).take(5000);
        early.any(|it| it.is(ROLES) && (it.about == failure.about || failure.says != ResourceFailed))
    };
    // A VM waits half an hour for its disks.
    let lacks_storage = || {
        let mut before = timeline.around(failure.at, QUIET + EPISODE, 5).rev().take(5000);
        before.any(|it| it.says == CsvLost || it.is(STORAGE) && is_within(it.at, failure.at, EPISODE))
    };
    let has_moved = || {
        timeline
            .around(failure.at, EPISODE, 0)
            .take(5000)
            .any(|it| it.to.is_some() && it.index < failure.index)
    };
    let is_of_network = || {
        let mut near = timeline.around(failure.at, 5, 0).take(500).filter(|it| it.says == ResourceFailed);
        fault.root_cause == RootCause::NetworkDown
            && near.any(|it| ["IP Address", "Network Name"].iter().any(|kind| it.source.text.contains(kind)))
    };
    failure.is(ROLES)
        && settled < failure.at
        && !(is_of_witness(failure)
            || is_of_network()
            || has_failed_at_once()
            || lacks_storage()
            || has_moved()
            || is_near_lost_node(timeline, failure))
}

/// Whether nothing has moved, and no node has come or gone, that could uncover an old fault at this entry. The stop of
/// its own writer does not count: that follows from the fault.
fn is_calm(timeline: &Timeline<'_>, entry: &Entry<'_>) -> bool {
    let is_change = |it: &Entry<'_>| {
        (it.is_move() || it.is(ABOUT_NODE) || it.is(OF_SERVICE)) && !it.is_from(&entry.writer, ServiceStopped)
    };
    let mut near = timeline.around(entry.at, EPISODE, DETECTION).take(5000);
    !near.any(|it| is_change(it) && it.index < entry.index || it.is(UNHEARD) || !it.gone.is_empty())
}

/// Whether the witness kept working for minutes after the network or path failed. It then failed by itself.
fn is_later_witness_fault(timeline: &Timeline<'_>, fault: &Cause, entry: &Entry<'_>) -> bool {
    entry.is(WITNESS_AWAY)
        && fault.from.plus(3 * EPISODE) < entry.at
        && !fault.on.contains(entry.host())
        && timeline
            .since(fault.from.plus(-DETECTION))
            .take(5000)
            .find(|it| it.is(WITNESS_AWAY))
            .is_some_and(|first| is_within(first.at, entry.at, 5) && is_calm(timeline, first))
}

/// Whether a node lost the disks that it had reached for minutes without one of its interfaces.
fn is_later_path_fault(timeline: &Timeline<'_>, fault: &Cause, entry: &Entry<'_>) -> bool {
    entry.is(STORAGE)
        && timeline.cited(&fault.claim).all(|it| it.is([InterfaceFailed, NetworkBack]))
        && timeline.around(fault.from, DETECTION, EPISODE).take(5000).all(|it| !it.is(STORAGE))
        && is_calm(timeline, entry)
}

/// A VM moves to a node with redirected access like to any other. Only a disk cannot.
fn is_held_by_other(timeline: &Timeline<'_>, path: &Cause, failure: &Entry<'_>) -> bool {
    let needs_path = |it: &Entry<'_>| {
        lost_volume::blames_storage(it)
            || it.is(MOVES) && (it.about.iter().any(|name| timeline.is_disk(name)) || is_of_witness(it))
    };
    failure.is(MOVES)
        && timeline.cited(&path.claim).all(|it| it.says == CsvRedirected)
        && !timeline.around(failure.at, 5, 5).take(500).any(needs_path)
}

/// Whether a move failed for a stated reason in which no network figures. A lost node may be behind any reason.
fn has_other_reason(timeline: &Timeline<'_>, failure: &Entry<'_>) -> bool {
    failure.is(MOVES)
        && reasons::is_move_held_by_network(timeline, failure) == Some(false)
        && !is_near_lost_node(timeline, failure)
}

fn is_near_lost_node(timeline: &Timeline<'_>, error: &Entry<'_>) -> bool {
    timeline
        .around(error.at, EPISODE, DETECTION)
        .take(5000)
        .any(|it| !it.gone.is_empty() || it.says == QuorumLostHere)
}

/// Planned work lasts until the roles are back, but its node reaches the disks whenever it is a member.
fn is_beside_work(timeline: &Timeline<'_>, left: &[Absence], work: &Cause, entry: &Entry<'_>) -> bool {
    let exit = || left.iter().find(|it| work.on.contains(&it.node) && work.from <= it.at);
    let comes_after =
        |seconds| exit().and_then(|it| it.back).is_some_and(|back| back.plus(seconds) < entry.at);
    let is_before_exit = || exit().is_some_and(|it| entry.at.plus(30) < it.at);
    work.root_cause == RootCause::Planned
        && (entry.is([CsvLost, DiskMissing])
            && (is_before_exit() || comes_after(5) || comes_after(-5) && is_of_array(entry))
            || (is_before_exit() || comes_after(-5)) && stays_redirected(timeline, entry))
}

fn stays_redirected(timeline: &Timeline<'_>, entry: &Entry<'_>) -> bool {
    let mut soon = timeline.around(entry.at, 0, EPISODE).take(5000);
    entry.id == Some(5121) && !soon.any(|it| it.is_from(&entry.writer, CsvNormal))
}

/// A pool needs the drives of the nodes that are still starting. An array does not.
pub(super) fn is_of_array(entry: &Entry<'_>) -> bool {
    entry.source.text.contains("Cluster Disk ")
}

/// A node that starts again should find its array and the witness. If it does not, they have a fault of their own.
fn is_found_on_return(timeline: &Timeline<'_>, exit: &Cause, entry: &Entry<'_>) -> bool {
    let near = |before| timeline.around(entry.at, before, EPISODE).take(500);
    let is_fault = match entry.says {
        CsvLost | DiskMissing => timeline.around(entry.at, 5, 5).take(500).any(is_of_array),
        CsvRedirected => stays_redirected(timeline, entry),
        WitnessUnhealthy => near(0).all(|it| it.says != WitnessWon),
        _ => false,
    };
    is_fault
        && has_started_again(timeline, exit, entry)
        && !near(EPISODE).any(|it| it.is_from(&entry.writer, KEPT_OUT))
}

/// Whether this cause stopped a node, and by the time of the entry that node runs again and no other has just gone.
pub(super) fn has_started_again(timeline: &Timeline<'_>, exit: &Cause, entry: &Entry<'_>) -> bool {
    let mut since =
        timeline.since(exit.from.plus(-5)).take(5000).take_while(|it| it.at <= entry.at.plus(DETECTION));
    matches!(exit.root_cause, RootCause::Planned | RootCause::PowerLost)
        && entry.at.is_known()
        && since.any(|it| it.says == ServiceRunning && exit.on.contains(&it.writer))
        && !is_near_lost_node(timeline, entry)
}

/// A volume pauses when its coordinator goes, which is up to a heartbeat limit before the quorum does.
pub(super) fn is_pause_for_quorum(entry: &Entry<'_>, losses: &[Loss]) -> bool {
    entry.says == CsvPaused && losses.iter().any(|loss| is_within(loss.at, entry.at, DETECTION))
}

/// The loss of one node takes neither the witness nor the path to an array from another (facts: storage, on 5121).
fn is_second_fault(timeline: &Timeline<'_>, lost: &Cause, entry: &Entry<'_>) -> bool {
    let is_handed_over = || timeline.around(entry.at, 0, 30).take(500).any(|it| it.says == WitnessWon);
    // A node that still runs may have won the witness.
    let is_dead = lost.root_cause == RootCause::PowerLost;
    match entry.says {
        StorageConnectionLost => true,
        _ if lost.on.contains(entry.host()) => false,
        CsvRedirected
            if timeline
                .around(entry.at, 0, 1)
                .take(500)
                .any(|it| it.is_from(&entry.writer, CsvNormal) && it.index > entry.index) =>
        {
            false
        }
        CsvLost if !timeline.is_disk_given_up(entry) => false,
        CsvRedirected | DiskMissing | CsvLost => {
            timeline.findings.inventory.storage_spaces_direct().is_none()
        }
        WitnessUnhealthy => !is_handed_over(),
        WitnessNotWon => is_dead && !entry.is_witness_locked() && !is_handed_over(),
        _ => false,
    }
}

pub(super) fn needs_array(entry: &Entry<'_>) -> bool {
    match entry.says {
        MigrationFailed => lost_volume::blames_storage(entry),
        SwitchMissing => false,
        _ => entry.is(MOVES) || (entry.is(WITNESS_AWAY) || is_of_witness(entry)) && !is_of_share(entry),
    }
}

/// A witness on a file share or in the cloud does not need the cluster's storage.
fn is_of_share(entry: &Entry<'_>) -> bool {
    let has_path = entry.detail.as_ref().is_some_and(|share| share.starts_with('\\'));
    entry.is(WITNESS_AWAY) && (has_path || matches!(entry.id, Some(1562..=1564 | 1658 | 1659)))
}
