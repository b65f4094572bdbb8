//! The main cause of an event, looked up in the log.
//!
//! The log stores with each event the event that was being handled at the time. For physics that is the cause: a cut
//! takes a route down, and a stop ends a VM. A cluster service, however, draws many conclusions from one message or at
//! one instant, and one conclusion does not cause the next. So this module looks the reason up. A removal follows from
//! a lost route, a new owner from the removal, new votes from the change in membership, and a failed disk from the
//! cable. Only events without such a reason use the stored cause.

use lab_cluster::{ClusterEvent, InterfaceState, VmFailure};
use lab_kernel::{EventId, Log, Record, SimDuration, SimTime};
use lab_units::{HostId, NodeId};
use lab_view::events::kind::Kind;
use lab_view::events::{cluster_event_of, cluster_of};
use lab_view::record::host_of_or_former;
use lab_world::service::ServiceEvent;
use lab_world::{Event, World};

use super::membership::has_challenged;

/// An event and the log before it.
pub(crate) struct Lookback<'a> {
    pub(super) world: &'a World,
    pub(super) log: &'a Log<Record<Event>>,
    pub(super) record: &'a Record<Event>,
}

pub(super) type MaybeRecord<'a> = Option<&'a Record<Event>>;

/// The event that this one follows from.
pub(super) fn main_cause(world: &World, log: &Log<Record<Event>>, record: &Record<Event>) -> Option<EventId> {
    let world = &world.about(cluster_of(world, &record.event));
    let past = Lookback { world, log, record };
    if let Some(cause) = crate::late::for_drives(world).and_then(|it| (it.main_cause)(&past)) {
        return Some(cause);
    }
    let found = match Kind::of(&record.event) {
        Kind::Cluster(_, ClusterEvent::NodePaused { .. }) if past.follows_cluster_event() => return None,
        Kind::Cluster(host, event) => past.of_cluster_event(host, event),
        Kind::RouteUp(..) if world.is_converged() && past.follows_repair() => None,
        Kind::RouteUp(host, peer, network) => past.of_route_up(host, peer, network),
        Kind::VmStarts(vm) => past.of_start(vm),
        Kind::MigrationStarts(vm, ..) => {
            past.of_motive_for_vm(vm).or_else(|| (crate::sites::of(world)?.reversal_before)(world, log, record))
        }
        Kind::Vm(vm) if matches!(record.event, Event::VmSaving(_)) => past.of_motive_for_vm(vm),
        Kind::Service(id, ServiceEvent::Starting(_)) => {
            // A new service takes over the group of its disk, which was assigned long before.
            let added = past.newest(&|event| *event == Event::Service(id, ServiceEvent::Added));
            let assigned = world.services[id].group.and_then(|group| past.last_assignment(group));
            assigned.map(|assigned| added.filter(|it| it.id > assigned.id).unwrap_or(assigned))
        }
        // A change to any network reschedules the copy, so the stored cause may have nothing to do with it.
        Kind::Migration(id) if matches!(record.event, Event::PassEnded { .. } | Event::SwitchDecided { .. }) => {
            past.newest(&|event| {
                matches!(event, Event::MigrationStarted { migration, .. } | Event::PassEnded { migration, .. } if *migration == id)
            })
        }
        Kind::Mounted(lun) => past.group_of(lun).and_then(|group| past.last_assignment(group)),
        Kind::CsvResumed(csv) => world.csvs.get(csv).and_then(|volume| past.last_assignment(volume.group)),
        Kind::Lifecycle(_)
        | Kind::RouteDown(..)
        | Kind::VmStalled(_)
        | Kind::Vm(_)
        | Kind::Migration(_)
        | Kind::Service(..) => None,
        Kind::Other => match &record.event {
            Event::Cloud(event) => past.of_cloud(event),
            Event::Upkeep(event) => past.of_upkeep(event),
            _ => None,
        },
    };
    found.map(|found| found.id).or_else(|| past.stored_cause())
}

/// All nodes report the effects of one message within this time (assumed).
const SAME_MESSAGE: SimDuration = SimDuration::from_secs(1);

impl<'a> Lookback<'a> {
    /// As [`Self::before`], but with the events of other clusters. That is quicker for a search that ignores them anyway.
    pub(super) fn all_before(&self) -> impl Iterator<Item = &'a Record<Event>> {
        let log = self.log;
        (0..self.record.id.0).rev().filter_map(move |id| log.get(id as usize))
    }

    pub(super) fn before(&self) -> impl Iterator<Item = &'a Record<Event>> {
        let world = self.world;
        // Node numbers are per cluster, so skip the events of other clusters.
        let is_foreign = move |event| {
            cluster_event_of(event).is_some()
                && cluster_of(world, event).is_some_and(|its| its != world.cluster_id())
        };
        self.all_before().filter(move |record| !is_foreign(&record.event))
    }

    pub(super) fn newest(&self, fits: &dyn Fn(&Event) -> bool) -> MaybeRecord<'a> {
        self.before().find(|record| fits(&record.event))
    }

    pub(super) fn newest_cluster_event(&self, fits: &dyn Fn(&ClusterEvent) -> bool) -> MaybeRecord<'a> {
        self.newest(&|event| cluster_event_of(event).is_some_and(fits))
    }

    pub(super) fn is_host(&self, host: HostId, node: NodeId) -> bool {
        host_of_or_former(self.world, node) == Some(host)
    }

    fn of_cluster_event(&self, host: HostId, event: &ClusterEvent) -> MaybeRecord<'a> {
        match event {
            ClusterEvent::NodeRemoved(node) => self.route_loss(host, *node),
            ClusterEvent::NodeIsolated(node) | ClusterEvent::NodeQuarantined(node) | ClusterEvent::NotQuarantined { node, .. } => {
                self.removal(*node)
            }
            ClusterEvent::JoinRefused(node) | ClusterEvent::Barred(node) => {
                self.newest_cluster_event(&|event| matches!(event, ClusterEvent::NodeQuarantined(id) if id == node))
            }
            ClusterEvent::NodeReturned(node) => {
                self.newest_cluster_event(&|event| matches!(event, ClusterEvent::NodeJoined(id) if id == node))
            }
            ClusterEvent::NodeJoined(node) => self.of_join(host, *node),
            ClusterEvent::Leaving(node) => self.shutdown_of(*node),
            ClusterEvent::ViewInstalled { members, .. } => self.of_view(host, *members),
            ClusterEvent::QuorumLost { .. } => self.of_quorum(host),
            ClusterEvent::CannotForm { .. } | ClusterEvent::WitnessNeeded => {
                self.newest(&|event| matches!(event, Event::ServiceStarted(other) if *other == host))
            }
            ClusterEvent::VotesAdjusted { nodes, .. } => self.of_votes(host, *nodes),
            ClusterEvent::Interface { network, node, state, .. } => self.of_interface(*network, *node, *state),
            ClusterEvent::Network { network, .. } => self
                .newest_cluster_event(&|event| matches!(event, ClusterEvent::Interface { network: net, .. } if net == network)),
            ClusterEvent::WitnessChallenged => self.newest(&|event| self.starts_regroup(event, host)),
            ClusterEvent::WitnessWon => self.of_witness(host),
            ClusterEvent::WitnessLost(_) => self.newest(&|event| has_challenged(event, host)),
            ClusterEvent::WitnessFailed(witness) => {
                let lun = if let lab_cluster::Witness::Disk(lun) = witness { Some(*lun) } else { None };
                let share = matches!(witness, lab_cluster::Witness::FileShare).then(|| self.stop_of_witness_vm());
                share.flatten().or_else(|| self.storage_failure(host, lun))
            }
            ClusterEvent::WitnessOffline => self.newest_cluster_event(&|event| matches!(event, ClusterEvent::WitnessFailed(_))),
            ClusterEvent::WitnessStopped => None,
            ClusterEvent::AddressOffline => self.newest_cluster_event(&|event| {
                matches!(event, ClusterEvent::Interface { node, state: InterfaceState::Failed, .. } if self.is_host(host, *node))
            }),
            ClusterEvent::Unheard => self.storage_failure(host, None),
            ClusterEvent::AwaitsNode { group, node } => self.loss_of_owner(*group, *node),
            ClusterEvent::ReservationLost(lun) => self.of_reservation(host, *lun),
            ClusterEvent::GroupOwner { group, from, .. } => self.of_new_owner(host, *group, *from),
            ClusterEvent::GroupState { group, state } => self.of_state(*group, *state),
            ClusterEvent::AntiAffinityConflict(group) | ClusterEvent::GroupFailed { group, failure: None | Some(VmFailure::NoPossibleOwner) } => {
                self.owner(*group).and_then(|owner| self.loss_of_owner(*group, owner))
            }
            ClusterEvent::GroupFailed { group, failure: Some(_) } => self.of_failure(*group),
            ClusterEvent::LeftFailed(group) | ClusterEvent::NoNodeLeft(group) => {
                self.newest_cluster_event(&|event| matches!(event, ClusterEvent::GroupFailed { group: id, .. } if id == group))
            }
            ClusterEvent::VmsUnmonitored { node, .. } => {
                self.newest_cluster_event(&|event| matches!(event, ClusterEvent::NodeIsolated(id) if id == node))
            }
            ClusterEvent::VmMonitored(group) => self.of_monitoring(*group),
            ClusterEvent::MoveFailed { group, failure, .. } => self.of_failed_move(*group).or_else(|| self.of_obstacle(self.world.vms_of(*group).next(), *failure)),
            ClusterEvent::Role(group, decision) => self.of_decision(*group, decision),
            ClusterEvent::NodeDrain { node, drain } => self.of_drain(*node, *drain),
            ClusterEvent::DrainMoveFailed { group, node } => self.of_failed_drain_move(*group, *node),
            _ => None,
        }
    }

    /// An order that had to wait is stored with the event that ended the wait, which is not its cause.
    fn follows_cluster_event(&self) -> bool {
        let cause = self.record.cause.and_then(|id| self.log.get(id.0 as usize));
        cause.is_some_and(|it| cluster_event_of(&it.event).is_some())
    }

    /// On a team, a route can come up through a change to a port, a member or a switch that is not on its network.
    fn follows_repair(&self) -> bool {
        let cause = self.record.cause.and_then(|id| self.log.get(id.0 as usize)).map(|it| &it.event);
        matches!(
            cause,
            Some(
                Event::Upkeep(_)
                    | Event::NicEnabled { .. }
                    | Event::NicAdminStatus { .. }
                    | Event::NetworkMended(_)
                    | Event::NetworkCut { .. }
            )
        )
    }

    /// True if the record is under a second old, so the same message can have caused both events.
    pub(super) fn is_recent(&self, record: &Record<Event>) -> bool {
        self.record.time.since(record.time) <= SAME_MESSAGE
    }

    /// True if the record is at most a second later than the event.
    pub(super) fn is_soon(&self, record: &Record<Event>) -> bool {
        record.time.since(self.record.time) <= SAME_MESSAGE
    }

    /// The cause that the log stores, skipping over events that concern another group.
    fn stored_cause(&self) -> Option<EventId> {
        let own = self.subject(&self.record.event);
        let decided = cluster_event_of(&self.record.event).is_some();
        let mut next = self.record.cause.filter(|cause| *cause < self.record.id);
        while let Some(record) = next.and_then(|id| self.log.get(id.0 as usize)) {
            let theirs = self.subject(&record.event);
            let other = match (own, theirs) {
                (_, None) => false,
                // An event of a VM can cause events in the guest cluster inside it.
                (_, Some(theirs))
                    if self
                        .world
                        .cluster_of_group(theirs)
                        .is_some_and(|its| its != self.world.cluster_id()) =>
                {
                    false
                }
                (None, Some(_)) => decided,
                // A role can wait for its disk, but not for another role.
                (Some(own), Some(theirs)) => {
                    own != theirs && (self.world.has_vms(theirs) || !self.world.has_vms(own))
                }
            };
            if !other {
                return Some(record.id);
            }
            next = record.cause.filter(|cause| *cause < record.id);
        }
        None
    }

    pub(super) fn now(&self) -> SimTime {
        self.record.time
    }
}
