//! The trials that stand for others, because their failures are [alike](super::likeness).
//!
//! Placement breaks ties by id, so failures that are alike can still cause different downtimes. A trial therefore stands
//! for others in three cases only:
//!
//! * A VM has failed, and no other VM was affected. VMs of its kind on its host have the same outcome.
//! * A part of a host has failed, and nothing was affected. That part is harmless in all hosts of the kind.
//! * A pair has added nothing to its single failures. Neither does a pair like it, unless its hosts have ids low enough
//!   to receive a group that went to a healthy host in the trial.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use lab_cluster::ClusterEvent;
use lab_kernel::Engine;
use lab_units::{HostId, VmId};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::Power;
use lab_world::{Event, World};

use super::affected_vms;
use super::likeness::{Kinds, Likeness};
use super::spare::is_copy;

pub(super) struct Precedents {
    /// In the order of the search's failures.
    failures: Vec<Likeness>,
    has_room: bool,
    /// The index of the failure that was tried for each likeness.
    singles: BTreeMap<u64, usize>,
    /// Each holds for the hosts of a kind only if their ids are above this one.
    harmless_pairs: BTreeMap<PairKey, Option<HostId>>,
}

/// Two likenesses, and the order of the two hosts' ids.
type PairKey = (u64, u64, Ordering);

/// What the cluster did during a trial.
#[derive(Default)]
struct Reaction {
    /// The highest id among the hosts that have received a VM.
    last_with_vm: Option<HostId>,
    /// The same for disks and the core group.
    last_with_other_group: Option<HostId>,
    /// It has copied memory or files, which takes a different time for each VM.
    has_copied: bool,
}

impl Precedents {
    /// `root` must be a lab in which nothing happens without a failure. For `watched`, see [`Kinds::of`].
    pub(super) fn new(root: &Engine<World>, failures: &[Fault], watched: &BTreeMap<VmId, u64>) -> Self {
        let kinds = Kinds::of(root, watched);
        Self {
            failures: failures.iter().map(|fault| kinds.likeness(root.model(), *fault)).collect(),
            has_room: kinds.has_room,
            singles: BTreeMap::new(),
            harmless_pairs: BTreeMap::new(),
        }
    }

    /// The index of an earlier failure whose trial stands for this one.
    pub(super) fn for_single(&self, index: usize) -> Option<usize> {
        let Likeness { on_host, in_cluster, .. } = self.failures[index];
        self.singles.get(&on_host).or(self.singles.get(&in_cluster)).copied()
    }

    /// Notes the trial of a single failure that took no cluster or clustered service down.
    pub(super) fn add_single(
        &mut self,
        index: usize,
        fault: Fault,
        root: &Engine<World>,
        copy: &Engine<World>,
    ) {
        let (likeness, reaction) = (self.failures[index], Reaction::of(root, copy));
        let affected = affected_vms(root.model(), copy.model());
        if reaction.has_copied || reaction.last_with_other_group.is_some() {
            return;
        }
        match fault.target {
            FaultTarget::Vm(vm) if affected.iter().all(|it| *it == vm) => {
                self.singles.insert(likeness.on_host, index);
            }
            FaultTarget::Host(_) | FaultTarget::Nic(_)
                if affected.is_empty() && reaction.last_with_vm.is_none() =>
            {
                self.singles.insert(likeness.in_cluster, index);
            }
            _ => (),
        }
    }

    /// True if a pair like this one has added nothing to its single failures.
    pub(super) fn is_harmless(&self, pair: [usize; 2]) -> bool {
        let [one, other] = pair.map(|index| self.failures[index]);
        [(true, true), (true, false), (false, true), (false, false)].into_iter().any(
            |(any_one, any_other)| {
                let key = (one.digest(any_one), other.digest(any_other), one.host.cmp(&other.host));
                self.harmless_pairs.get(&key).is_some_and(|last_receiver| {
                    (!any_one || one.host > *last_receiver) && (!any_other || other.host > *last_receiver)
                })
            },
        )
    }

    /// Notes the trial of a pair that has added nothing to its single failures. Placement is irrelevant if one of
    /// those keeps every VM down.
    pub(super) fn add_harmless(
        &mut self,
        pair: [usize; 2],
        is_placement_irrelevant: bool,
        root: &Engine<World>,
        copy: &Engine<World>,
    ) {
        let ([one, other], reaction) = (pair.map(|index| self.failures[index]), Reaction::of(root, copy));
        let last_receiver = if is_placement_irrelevant {
            None
        } else if reaction.has_copied || reaction.last_with_vm.is_some() && !self.has_room {
            return;
        } else {
            // A host that has recovered runs VMs as well as any other.
            reaction
                .last_with_other_group
                .max(reaction.last_with_vm.filter(|_| has_impaired_host(copy.model())))
        };
        let digest = |it: Likeness| it.digest(it.host > last_receiver);
        self.harmless_pairs.insert((digest(one), digest(other), one.host.cmp(&other.host)), last_receiver);
    }
}

impl Reaction {
    fn of(root: &Engine<World>, copy: &Engine<World>) -> Self {
        let mut reaction = Self::default();
        for record in copy.log().iter_from(root.log().len()) {
            reaction.has_copied |= is_copy(&record.event);
            if let Event::Cluster { note: ClusterEvent::GroupOwner { group, to, .. }, host } = record.event {
                let world = copy.model();
                let cluster = world.cluster_of(host).and_then(|it| world.clusters.get(it));
                let receiver = cluster.and_then(|it| it.nodes.get(&to)).copied().unwrap_or(host);
                let last = if world.has_vms(group) {
                    &mut reaction.last_with_vm
                } else {
                    &mut reaction.last_with_other_group
                };
                *last = Some(receiver).max(*last);
            }
        }
        reaction
    }
}

/// True if a host that has power still suffers from a failure.
fn has_impaired_host(world: &World) -> bool {
    world.faults.iter().any(|fault| match fault.target {
        FaultTarget::Host(host) => world.hosts[host].power != Power::Off,
        FaultTarget::Nic(nic) => world.hosts[world.nics[nic].host].power != Power::Off,
        _ => false,
    })
}
