//! Which fault explains which symptom, and within what time. A symptom that no rule explains is a cause itself.

use super::RootCause::{
    Flapping, MoveFailed, NodeCutOff, NodeLost, Planned, PowerLost, RoleFailed, ServiceEnded, StorageDown,
    StoragePath, WitnessLost,
};
use super::*;
use crate::events::{ABOUT_NODE, OF_SERVICE};
use Window::*;

/// When a symptom must come.
#[derive(Clone, Copy)]
enum Window {
    /// In the seconds before the fault was noticed.
    Ahead,
    /// From then until six minutes after it began.
    Soon,
    /// Until a minute after its end.
    During,
    /// The same, and on a host that the fault has struck.
    OnItsHost,
}

type Exception = fn(&Case<'_>) -> bool;

/// The faults, the symptoms that they explain, when, and the exceptions.
struct Rule(&'static [RootCause], &'static [&'static [FactKind]], &'static [Window], &'static [Exception]);

const ANY: &[&[FactKind]] = &[NETWORK, STORAGE, WITNESS_AWAY, MOVES, ROLES];
const ALL_BUT_MOVES: &[&[FactKind]] = &[NETWORK, STORAGE, WITNESS_AWAY, ROLES];
const NETWORK_DOWN: &[RootCause] = &[RootCause::NetworkDown];

const RULES: &[Rule] = &[
    Rule(&[PowerLost], ANY, &[OnItsHost], &[found_on_return]),
    Rule(&[PowerLost], ANY, &[Soon], &[found_on_return, second_fault]),
    Rule(&[NodeCutOff], ANY, &[OnItsHost], &[later_path_fault]),
    Rule(&[NodeCutOff], ANY, &[Soon], &[later_path_fault, second_fault]),
    Rule(&[NodeLost, ServiceEnded], ANY, &[OnItsHost], &[]),
    Rule(&[NodeLost, ServiceEnded], ANY, &[Soon], &[second_fault]),
    Rule(&[Planned], &[&[CsvPaused]], &[During], &[]),
    Rule(&[Planned], ALL_BUT_MOVES, &[OnItsHost], &[found_on_return, while_member]),
    Rule(NETWORK_DOWN, &[NETWORK], &[Soon, During], &[]),
    Rule(NETWORK_DOWN, &[STORAGE], &[Soon, During], &[not_for_storage]),
    Rule(NETWORK_DOWN, &[WITNESS_AWAY], &[Soon, During], &[later_witness_fault]),
    Rule(NETWORK_DOWN, &[MOVES], &[Ahead, During], &[other_reason]),
    Rule(NETWORK_DOWN, &[ROLES], &[Soon, During], &[kept_running_after_fault]),
    Rule(&[Flapping], ALL_BUT_MOVES, &[Soon, During], &[]),
    Rule(&[Flapping], &[MOVES], &[Soon, During], &[other_reason]),
    Rule(&[StoragePath, StorageDown], &[NETWORK, STORAGE], &[During], &[]),
    Rule(&[StoragePath], &[WITNESS_AWAY], &[During], &[on_share, later_witness_fault]),
    Rule(&[StoragePath], &[MOVES], &[During], &[needs_no_path]),
    Rule(&[StoragePath], &[ROLES], &[During], &[kept_running_after_fault]),
    Rule(&[StorageDown], &[WITNESS_AWAY, MOVES, ROLES], &[During], &[on_share]),
    // A move or the witness may run into a dead array before the volumes' requests time out.
    Rule(&[StorageDown], ANY, &[Soon], &[needs_no_array]),
    Rule(&[WitnessLost], &[WITNESS_AWAY], &[During], &[]),
    Rule(&[WitnessLost], ANY, &[During], &[|it| !is_of_witness(it.symptom)]),
    Rule(&[MoveFailed, RoleFailed], ANY, &[Soon], &[]),
];

/// A fault, and a symptom that it may explain.
struct Case<'a> {
    timeline: &'a Timeline<'a>,
    fault: &'a Cause,
    symptom: &'a Entry<'a>,
}

impl Case<'_> {
    fn fits(&self, window: Window) -> bool {
        let (Cause { from, until, on, .. }, at) = (self.fault, self.symptom.at);
        match window {
            Ahead => (from.plus(-DETECTION)..=*from).contains(&at),
            Soon => (from.plus(-DETECTION)..=from.plus(3 * EPISODE)).contains(&at),
            During => from.plus(-5) <= at && until.is_none_or(|until| at <= until.plus(60)),
            OnItsHost => self.fits(During) && on.contains(self.symptom.host()),
        }
    }
}

pub(super) fn explains(timeline: &Timeline<'_>, fault: &Cause, symptom: &Entry<'_>) -> bool {
    let case = Case { timeline, fault, symptom };
    RULES.iter().any(|Rule(faults, symptoms, windows, exceptions)| {
        faults.contains(&fault.root_cause)
            && windows.iter().any(|it| case.fits(*it))
            && symptoms.iter().any(|it| symptom.is(*it))
            && !exceptions.iter().any(|applies| applies(&case))
    })
}

/// Whether it follows from one of these faults, from the loss of the quorum, or from an exit that took the storage along.
pub(super) fn is_consequence(timeline: &Timeline<'_>, faults: &[Cause], symptom: &Entry<'_>) -> bool {
    let is_own_fault = std::cell::LazyCell::new(|| reasons::is_own_fault(timeline, symptom));
    // A volume pauses when its coordinator goes, which is up to a heartbeat limit before the quorum does.
    symptom.is(CsvPaused) && timeline.losses.iter().any(|it| is_within(it.at, symptom.at, DETECTION))
        || symptom.is((ROLES, STORAGE))
            && timeline.left.iter().any(|it| it.at.is_known() && is_within(it.at, symptom.at, 5))
            && timeline.around(symptom.at, 5, 5).any(copies::is_loss)
        || faults.iter().any(|fault| {
            explains(timeline, fault, symptom) && (!*is_own_fault || may_crash_role(timeline, fault, symptom))
        })
}

/// Only the loss of its disks or a stall of its own host makes a role fail from within.
fn may_crash_role(timeline: &Timeline<'_>, fault: &Cause, failure: &Entry<'_>) -> bool {
    match fault.root_cause {
        StorageDown => true,
        Planned | MoveFailed => false,
        NodeLost if fault.on.contains(failure.host()) && is_within(fault.from, failure.at, EPISODE) => true,
        _ => timeline.around(failure.at, EPISODE, 0).of(STORAGE).any(|it| !it.is(CsvRedirected)),
    }
}

/// A node that starts again should find its array and the witness. If it does not, they have a fault of their own.
fn found_on_return(&Case { timeline, fault, symptom }: &Case<'_>) -> bool {
    let is_fault = match symptom.says {
        CsvLost | DiskMissing => timeline.around(symptom.at, 5, 5).any(is_of_array),
        CsvRedirected => stays_redirected(timeline, symptom),
        WitnessUnhealthy => !timeline.around(symptom.at, 0, EPISODE).has(WitnessWon),
        _ => false,
    };
    is_fault
        && has_started_again(timeline, fault, symptom)
        && !timeline.around(symptom.at, EPISODE, EPISODE).any(|it| it.is_from(&symptom.writer, KEPT_OUT))
}

/// The loss of one node takes neither the witness nor the path to an array from another (facts: storage, on 5121).
fn second_fault(&Case { timeline, fault, symptom }: &Case<'_>) -> bool {
    let next = |seconds| timeline.around(symptom.at, 0, seconds);
    let is_end = |it: &Entry<'_>| it.is_from(&symptom.writer, CsvNormal) && it.index > symptom.index;
    match symptom.says {
        StorageConnectionLost => true,
        _ if symptom.is(STORAGE) && fault.until.is_some_and(|back| back.plus(EPISODE) < symptom.at) => true,
        _ if fault.on.contains(symptom.host()) => false,
        CsvRedirected if next(1).any(is_end) => false,
        CsvLost if !timeline.is_disk_given_up(symptom) => false,
        CsvRedirected | DiskMissing | CsvLost => {
            timeline.findings.inventory.storage_spaces_direct().is_none()
        }
        // A node that still runs may have won the witness.
        WitnessNotWon if fault.root_cause != PowerLost || symptom.is_witness_locked() => false,
        WitnessUnhealthy | WitnessNotWon => !next(30).has(WitnessWon),
        _ => false,
    }
}

/// A node lost the disks that it had reached for minutes without one of its interfaces.
fn later_path_fault(&Case { timeline, fault, symptom }: &Case<'_>) -> bool {
    symptom.is(STORAGE)
        && timeline.cited(&fault.claim).all(|it| it.is([InterfaceFailed, NetworkBack, LinkDown]))
        && !timeline.around(fault.from, DETECTION, EPISODE).has(STORAGE)
        && is_cluster_unchanged(timeline, symptom)
}

/// Planned work lasts until the roles are back, but its node reaches the disks whenever it is a member.
fn while_member(&Case { timeline, fault, symptom }: &Case<'_>) -> bool {
    let Some(exit) = timeline.exit_after(fault) else { return false };
    let is_member = |margin| {
        symptom.at.plus(30) < exit.at || exit.back.is_some_and(|back| back.plus(margin) < symptom.at)
    };
    match symptom.says {
        CsvLost | DiskMissing => is_member(if is_of_array(symptom) { -5 } else { 5 }),
        _ => is_member(-5) && stays_redirected(timeline, symptom),
    }
}

/// Disks that need a network complain within two minutes. An array is seldom on one that the cluster uses, unless its name
/// says so.
fn not_for_storage(&Case { timeline, fault, symptom }: &Case<'_>) -> bool {
    let inventory = &timeline.findings.inventory;
    let is_of_cluster =
        |name: &String| match inventory.named(Kind::Network, name).and_then(|row| text(row, "role")) {
            Some(role) => role != "None",
            // Without an inventory, only the names tell what the network is for, and that the disks are on an array.
            None => {
                name.to_lowercase().contains("heartbeat")
                    && timeline.around(symptom.at, EPISODE, EPISODE).any(is_of_array)
            }
        };
    let is_apart = !timeline.around(fault.from, DETECTION, EPISODE).has(STORAGE)
        || inventory.storage_spaces_direct().is_none()
            && fault.on.iter().any(is_of_cluster)
            && !fault.on.iter().any(|it| is_named_for_storage(it));
    is_apart && (symptom.is(StorageConnectionLost) || !is_near_lost_node(timeline, symptom))
}

/// The witness kept working for minutes after the network or path had failed.
fn later_witness_fault(&Case { timeline, fault, symptom }: &Case<'_>) -> bool {
    let first = timeline.since(fault.from.plus(-DETECTION)).first_of(WITNESS_AWAY);
    fault.from.plus(3 * EPISODE) < symptom.at
        && !fault.on.contains(symptom.host())
        && first
            .is_some_and(|first| is_within(first.at, symptom.at, 5) && is_cluster_unchanged(timeline, first))
}

/// A move failed for a stated reason in which no network figures. A lost node may be behind any reason.
fn other_reason(&Case { timeline, symptom, .. }: &Case<'_>) -> bool {
    reasons::is_move_held_by_network(timeline, symptom) == Some(false)
        && !is_near_lost_node(timeline, symptom)
}

/// A role had run on without the network or path. One that needs it fails within minutes, or when it moves.
fn kept_running_after_fault(&Case { timeline, fault, symptom }: &Case<'_>) -> bool {
    const SETTLED: i64 = 3 * EPISODE / 2;
    let before = |seconds| timeline.around(symptom.at, seconds, 0);
    let mut at_once = timeline.around(fault.from, DETECTION, SETTLED).of(ROLES);
    let is_address =
        |it: &Entry<'_>| ["IP Address", "Network Name"].iter().any(|kind| it.source.text.contains(kind));
    fault.from.plus(SETTLED) < symptom.at
        && !(is_of_witness(symptom)
            || is_near_lost_node(timeline, symptom)
            || fault.root_cause == RootCause::NetworkDown && before(5).of(ResourceFailed).any(is_address)
            || at_once.any(|it| it.about == symptom.about || !symptom.is(ResourceFailed))
            || before(EPISODE).any(|it| it.to.is_some() && it.index < symptom.index)
            || timeline.around(symptom.at, EPISODE, 5).has(STORAGE)
            // A VM waits half an hour for its disks.
            || before(QUIET + EPISODE).has(CsvLost))
}

/// A VM moves to a node with redirected access like to any other. Only a disk cannot.
fn needs_no_path(&Case { timeline, fault, symptom }: &Case<'_>) -> bool {
    let needs_path = |it: &Entry<'_>| {
        reasons::blames_storage(it)
            || it.is(MOVES) && (it.about.iter().any(|name| timeline.is_disk(name)) || is_of_witness(it))
    };
    timeline.cited(&fault.claim).all(|it| it.is(CsvRedirected))
        && !timeline.around(symptom.at, 5, 5).any(needs_path)
}

/// A failed migration is logged twice, and only one of the events gives the reason.
fn needs_no_array(&Case { timeline, symptom, .. }: &Case<'_>) -> bool {
    !timeline.around(symptom.at, 1, 1).any(|it| it.is_like(symptom) && needs_array(it))
}

fn on_share(case: &Case<'_>) -> bool {
    is_of_share(case.symptom)
}

fn is_named_for_storage(network: &str) -> bool {
    let is_significant = |word: &str| word == "san" || word.starts_with("stor") || word.contains("iscsi");
    network.to_lowercase().split(|c: char| !c.is_alphabetic()).any(is_significant)
}

/// Whether nothing has moved, and no node has come or gone, that could uncover an old fault at this entry. The stop of
/// its own writer does not count: that follows from the fault.
fn is_cluster_unchanged(timeline: &Timeline<'_>, entry: &Entry<'_>) -> bool {
    let is_change = |it: &Entry<'_>| {
        (it.is_move() || it.is(ABOUT_NODE) || it.is(OF_SERVICE))
            && !it.is_from(&entry.writer, [ServiceStopped, ServiceCrashed])
    };
    let mut near = timeline.around(entry.at, EPISODE, DETECTION);
    !near.any(|it| is_change(it) && it.index < entry.index || it.is(UNHEARD) || !it.gone.is_empty())
}

fn is_near_lost_node(timeline: &Timeline<'_>, error: &Entry<'_>) -> bool {
    // A new view also names a node that has left in order.
    let is_orderly =
        |node: &String, at| timeline.orderly().any(|it| it.node == *node && is_within(it.at, at, 5));
    let is_loss =
        |it: &Entry<'_>| it.is(QuorumLostHere) || it.gone.iter().any(|node| !is_orderly(node, it.at));
    timeline.around(error.at, EPISODE, DETECTION).any(is_loss)
}

fn stays_redirected(timeline: &Timeline<'_>, entry: &Entry<'_>) -> bool {
    let mut soon = timeline.around(entry.at, 0, EPISODE);
    entry.id == Some(5121) && !soon.any(|it| it.is_from(&entry.writer, CsvNormal))
}

/// A pool needs the drives of the nodes that are still starting. An array does not.
pub(super) fn is_of_array(entry: &Entry<'_>) -> bool {
    entry.source.text.contains("Cluster Disk ")
}

/// Whether this cause stopped a node, and by the time of the entry that node runs again and no other has just gone.
pub(super) fn has_started_again(timeline: &Timeline<'_>, exit: &Cause, entry: &Entry<'_>) -> bool {
    let mut since = timeline.since(exit.from.plus(-5)).take_while(|it| it.at <= entry.at.plus(DETECTION));
    matches!(exit.root_cause, RootCause::Planned | RootCause::PowerLost)
        && entry.at.is_known()
        && since.any(|it| it.is(ServiceRunning) && exit.on.contains(&it.writer))
        && !is_near_lost_node(timeline, entry)
}

pub(super) fn needs_array(entry: &Entry<'_>) -> bool {
    match entry.says {
        MigrationFailed => reasons::blames_storage(entry),
        SwitchMissing => false,
        _ => entry.is(MOVES) || (entry.is(WITNESS_AWAY) || is_of_witness(entry)) && !is_of_share(entry),
    }
}

/// A witness on a file share or in the cloud does not need the cluster's storage.
fn is_of_share(entry: &Entry<'_>) -> bool {
    let has_path = entry.detail.as_ref().is_some_and(|share| share.starts_with('\\'));
    entry.is(WITNESS_AWAY) && (has_path || matches!(entry.id, Some(1562..=1564 | 1658 | 1659)))
}
