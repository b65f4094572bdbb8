//! The failures that a plan tries: hosts alone, in pairs and during patching, and the other parts of the cluster.

use std::slice;

use lab_cluster::{Drain, Order};
use lab_design::{Building, SPACES_STAND_IN, Step};
use lab_kernel::SimDuration;
use lab_session::explore::possible_failures_where;
use lab_units::HostId;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::Power;
use lab_world::{Command, World};

use crate::host_kinds::{Breadth, host_kinds};
use crate::trial::{Lab, Outcome, host_loss};
use crate::work::finish_build;

const PART_LOSSES: [&str; 5] = ["WitnessLost", "NetworkDown", "ArrayDown", "DriveFailed", "RackPowerLost"];
const LONGEST_DRAIN: SimDuration = SimDuration::from_secs(24 * 3_600);
/// Seconds in which the votes settle, and the VMs that a shutdown has moved start.
const SETTLE: u64 = 120;

/// One trial.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Case {
    pub(crate) faults: Vec<Fault>,
    /// The host that is down for patching meanwhile.
    pub(crate) patched: Option<HostId>,
    /// That host could not hand over all its VMs or its vote, and was switched off all the same.
    pub(crate) is_forced: bool,
    /// For each lost host, all hosts of its kind.
    pub(crate) kinds: Vec<Vec<HostId>>,
    /// The number of cases that it stands for.
    pub(crate) weight: u64,
    pub(crate) outcome: Outcome,
}

#[derive(Clone, Default)]
pub(crate) struct Losses {
    pub(crate) hosts: Vec<Case>,
    pub(crate) while_patching: Vec<Case>,
    /// Two hosts at once.
    pub(crate) pairs: Vec<Case>,
    /// The witness, a network or a part of the storage.
    pub(crate) parts: Vec<Case>,
}

/// The case with the most VMs off, or else with the longest outage.
pub(crate) fn worst<'a>(cases: impl IntoIterator<Item = &'a Case>) -> Option<&'a Case> {
    cases.into_iter().min_by_key(|Case { outcome, .. }| {
        std::cmp::Reverse((outcome.vms_off.len(), outcome.stops_cluster, outcome.longest_outage))
    })
}

pub(crate) fn are_survived(cases: &[Case]) -> bool {
    cases.iter().all(|case| case.outcome.cause.is_none())
}

/// Pairs grow with the square, so only this many kinds of host take part in them.
pub(crate) fn paired_kinds(lab: &Lab) -> usize {
    if lab.vms.len() <= 1_000 { 8 } else { 4 }
}

/// The loss of one host, or of two at once.
pub(crate) struct HostLoss {
    pub(crate) faults: Vec<Fault>,
    kinds: Vec<Vec<HostId>>,
    weight: u64,
}

impl HostLoss {
    async fn try_in(self, lab: &Lab) -> Option<Case> {
        let Self { faults, kinds, weight } = self;
        Some(Case {
            outcome: lab.try_failures(&faults).await?,
            faults,
            patched: None,
            is_forced: false,
            kinds,
            weight,
        })
    }
}

/// `count` is 1 or 2.
pub(crate) fn host_losses(lab: &Lab, count: usize, breadth: Breadth) -> Vec<HostLoss> {
    let mut kinds = host_kinds(lab.world(), breadth);
    if count == 1 {
        let alone = |kind: Vec<HostId>| HostLoss {
            faults: vec![host_loss(kind[0])],
            weight: kind.len() as u64,
            kinds: vec![kind],
        };
        return kinds.into_iter().map(alone).collect();
    }
    kinds.truncate(paired_kinds(lab));
    let mut pairs = Vec::new();
    for (index, one) in kinds.iter().enumerate() {
        for other in &kinds[index..] {
            let Some(second) = other.iter().find(|host| **host != one[0]) else { continue };
            let weight = if one == other { one.len() * (one.len() - 1) / 2 } else { one.len() * other.len() };
            let (faults, kinds) =
                (vec![host_loss(one[0]), host_loss(*second)], vec![one.clone(), other.clone()]);
            pairs.push(HostLoss { faults, kinds, weight: weight as u64 });
        }
    }
    pairs
}

pub(crate) async fn lose_hosts(lab: &Lab, count: usize, breadth: Breadth) -> Vec<Case> {
    let mut cases = Vec::new();
    for loss in host_losses(lab, count, breadth) {
        cases.extend(loss.try_in(lab).await);
    }
    cases
}

/// One host is drained and shut down, as for its restart, and stays down. Then another fails.
pub(crate) async fn lose_host_while_patching(lab: &Lab, breadth: Breadth) -> Vec<Case> {
    let mut cases = Vec::new();
    for kind in host_kinds(lab.world(), breadth).into_iter().take(paired_kinds(lab)) {
        let mut building = Building::new((*lab.session).clone(), take_out_of_service(lab.world(), kind[0]));
        let Ok(session) = finish_build(&mut building).await else { continue };
        let is_forced =
            session.journal().last().is_some_and(|it| *it.command == Command::Inject(host_loss(kind[0])));
        let drained = lab.continued_as(session);
        for loss in host_losses(&drained, 1, breadth).into_iter().take(paired_kinds(lab)) {
            let case = loss.try_in(&drained).await;
            cases.extend(case.map(|it| Case {
                patched: Some(kind[0]),
                is_forced,
                weight: it.weight * kind.len() as u64,
                ..it
            }));
        }
    }
    cases
}

/// A host whose drain fails, or whose vote the cluster needs, is switched off. If it stayed up, a cluster that cannot be
/// patched would look safer than one that can. In a version without drains, the shutdown moves the VMs.
fn take_out_of_service(world: &World, host: HostId) -> Vec<Step> {
    let node = world.node_of(host).expect("it is a node");
    let is_done = |world: &World| {
        world.database().is_some_and(|it| it.nodes.values().all(|node| node.drain != Drain::InProgress))
    };
    let shut_down = move |world: &World| {
        let is_paused = world.database().is_some_and(|database| database.paused_nodes().contains(node));
        let has_failed = is_paused && !world.hosts[host].instances.is_empty();
        let may_stop = !has_failed && world.admit_stop_services(&[host]).is_ok();
        vec![Step::May(if may_stop {
            Command::ShutDown(vec![host])
        } else {
            Command::Inject(host_loss(host))
        })]
    };
    vec![
        Step::May(Command::Cluster(Order::Pause { node, drain: true })),
        Step::wait(5),
        Step::Await(is_done, LONGEST_DRAIN),
        Step::then(shut_down),
        Step::Await(
            |world| world.hosts.values().all(|host| host.power != Power::ShuttingDown),
            LONGEST_DRAIN,
        ),
        Step::wait(SETTLE),
    ]
}

/// The losses of the witness, the networks and the storage, except for the parts that the lab made up.
pub(crate) fn part_losses(lab: &Lab, assumed_network: Option<&str>) -> Vec<Fault> {
    let world = lab.world();
    let firsts = Vec::from_iter(host_kinds(world, Breadth::OneOfEachKind).into_iter().map(|kind| kind[0]));
    let is_worth_trying = |fault: &Fault| match fault.target {
        FaultTarget::Array(id) => !world.arrays[id].name.is(SPACES_STAND_IN),
        FaultTarget::Network(id) => assumed_network.is_none_or(|name| !world.networks[id].name.is(name)),
        FaultTarget::Drive(id) => world.drives().any(|drive| drive.id == id && firsts.contains(&drive.host)),
        _ => true,
    };
    let all = possible_failures_where(&lab.session.fork(), |name| PART_LOSSES.contains(&name));
    all.into_iter().filter(is_worth_trying).collect()
}

pub(crate) async fn lose_parts(lab: &Lab, faults: &[Fault]) -> Vec<Case> {
    let mut cases = Vec::new();
    for fault in faults {
        let outcome = lab.try_failures(slice::from_ref(fault)).await;
        let case = |outcome| Case {
            faults: vec![*fault],
            patched: None,
            is_forced: false,
            kinds: Vec::new(),
            weight: 1,
            outcome,
        };
        cases.extend(outcome.map(case));
    }
    cases
}

/// Pairs each host whose loss is survived with the witness, and with a drive of another host.
pub(crate) async fn lose_host_and_part(lab: &Lab, hosts: &[Case], parts: &[Case]) -> Vec<Case> {
    let is_survived = |case: &&Case| case.outcome.cause.is_none();
    let mut cases = Vec::new();
    for host in hosts.iter().filter(is_survived).take(paired_kinds(lab)) {
        let parts = || parts.iter().filter(is_survived).map(|part| part.faults[0]);
        let witness = parts().find(|part| matches!(part.target, FaultTarget::Witness(_)));
        let drive = parts().find(|part| {
            lab.world()
                .drives()
                .any(|it| part.target == FaultTarget::Drive(it.id) && it.host != host.kinds[0][0])
        });
        for faults in witness.into_iter().chain(drive).map(|part| vec![host.faults[0], part]) {
            let outcome = lab.try_failures(&faults).await;
            cases.extend(outcome.map(|outcome| Case { faults, outcome, ..host.clone() }));
        }
    }
    cases
}

#[cfg(test)]
mod tests;
