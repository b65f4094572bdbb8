//! Reasons that come from the cluster: orders for a role, decisions about it, and the state of the cluster itself.

use lab_cluster::{ClusterEvent, Decision, Group, GroupState, Order, StopReason, VmFailure, Wait};
use lab_kernel::EventId;
use lab_units::{ClusterId, GroupId, HostId, VmId};

use super::{Cause, Change, Entry, Reason, newest};
use crate::state::VmHome;
use crate::world::{Cx, World};

impl World {
    /// The cluster service stops a role in the same way for an administrator as with its node, so the order is kept.
    pub(crate) fn record_order(&mut self, order: &Order) {
        let is_maintained =
            |home| matches!(home, VmHome::Csv(csv) if self.csvs.get(csv).is_some_and(|it| it.maintenance));
        match *order {
            Order::Offline(role) if self.vms_of(role).any(|vm| self.vm_homes(vm).any(is_maintained)) => {
                self.current().stop_orders.entry(role).or_insert(Reason::VolumeMaintained);
            }
            Order::Offline(role) => _ = self.current().stop_orders.insert(role, Reason::Ordered),
            // A stop that has begun is finished first.
            Order::Online(role) | Order::OnlineAlone(role)
                if self.group(role).is_none_or(|it| it.state != GroupState::OfflinePending) =>
            {
                self.current().stop_orders.remove(&role);
            }
            _ => (),
        }
    }

    /// Follows what the cluster service of `host` logs as `event`.
    pub(crate) fn record_cluster_event(&mut self, host: HostId, what: &ClusterEvent, event: EventId) {
        let (role, reason) = match *what {
            ClusterEvent::ViewInstalled { .. } => return self.record_view(host, event),
            ClusterEvent::NodeRemoved(node) if let Some(lost) = self.host_of(node) => {
                return self.revise_reasons(event, &|world, vm, reason| {
                    let waits = matches!(reason, Reason::Unnoticed | Reason::QuorumLost);
                    (waits && world.serving_host(vm) == Some(lost)).then_some(Reason::NodeLost)
                });
            }
            ClusterEvent::AwaitsNode { group, .. } => {
                self.current().verdicts.insert(group, Reason::NotPlaced);
                return;
            }
            ClusterEvent::GroupState { group, state } => return self.record_role_state(group, state, event),
            ClusterEvent::Role(role, Decision::PreemptedBy(_)) => {
                return self
                    .for_vms_of(role, &|world, vm| world.set_reason(vm, Some(Reason::NoMemory), event));
            }
            ClusterEvent::Role(role, Decision::Waits(Wait::Memory, _)) => (role, Reason::NoMemory),
            ClusterEvent::Role(role, Decision::Waits(Wait::Provider, _)) => (role, Reason::Provider),
            ClusterEvent::Role(role, Decision::Waits(Wait::Retry, _)) | ClusterEvent::LeftFailed(role) => {
                (role, Reason::Failed)
            }
            ClusterEvent::Role(group, Decision::Waits(Wait::Affinity, _))
            | ClusterEvent::NoNodeLeft(group)
            | ClusterEvent::AntiAffinityConflict(group)
            | ClusterEvent::GroupFailed { group, failure: None | Some(VmFailure::NoPossibleOwner) } => {
                (group, Reason::NoNode)
            }
            _ => return,
        };
        self.for_vms_of(role, &|world, vm| world.record_start_blocked(vm, reason, event));
    }

    /// The cluster cannot start a VM that is down. A missing disk stays the reason, because the rest follows from it.
    pub(super) fn record_start_blocked(&mut self, vm: VmId, reason: Reason, event: EventId) {
        if let Some(role) = self.vms[vm].group.filter(|role| self.downtime.verdicts.contains_key(role)) {
            self.current().verdicts.insert(role, reason);
        }
        let lacks_disk = self.downtime_reason(vm).is_some_and(|it| it.cause() == Cause::Storage);
        let follows = lacks_disk && matches!(reason, Reason::Failed | Reason::NoNode);
        if !self.counts_as_running(vm) && !follows {
            self.set_reason(vm, Some(reason), event);
        }
    }

    fn record_role_state(&mut self, role: GroupId, state: GroupState, event: EventId) {
        let awaits_node = self.current().verdicts.remove(&role) == Some(Reason::NotPlaced);
        let order =
            if state == GroupState::Offline { self.current().stop_orders.remove(&role) } else { None };
        match state {
            GroupState::Offline if awaits_node && order.is_none() => return,
            GroupState::Offline => {
                _ = self.current().verdicts.insert(role, order.unwrap_or(Reason::LeftOffline))
            }
            GroupState::Failed => _ = self.current().verdicts.insert(role, Reason::Failed),
            _ => (),
        }
        self.for_vms_of(role, &|world, vm| match order {
            Some(order) => world.record_stop_on_order(vm, order, event),
            None => world.follow_role_state(vm, state, event),
        });
    }

    /// The cluster has changed the state of a VM's role by itself.
    fn follow_role_state(&mut self, vm: VmId, state: GroupState, event: EventId) {
        use Cause::{Detection, NoCluster, QuorumLost, Waiting};
        use Reason::{Failed, Isolated, NodeLost, NotPlaced, SavedToMove, StoppedToMove, Unnoticed};
        let Some(reason) = self.downtime_reason(vm) else { return };
        let next = match (state, reason) {
            (GroupState::OnlinePending, _)
                if matches!(reason.cause(), Detection | Waiting | QuorumLost | NoCluster) =>
            {
                Reason::Restart
            }
            (GroupState::Failed, SavedToMove | StoppedToMove) if self.has_ended(vm) => Failed,
            (GroupState::Failed, Unnoticed) => Failed,
            (GroupState::Offline, SavedToMove | StoppedToMove) => {
                return self.correct_reason(vm, Reason::NodeStopped, event);
            }
            (GroupState::Offline, NodeLost | Isolated | Unnoticed | NotPlaced | Failed) => {
                Reason::LeftOffline
            }
            _ => return,
        };
        self.set_reason(vm, Some(next), event);
    }

    /// The order covers a move that had begun. If the VM was down already, nobody waits for it any longer, but missing
    /// storage stays the reason while it lasts.
    fn record_stop_on_order(&mut self, vm: VmId, order: Reason, event: EventId) {
        match self.downtime_reason(vm) {
            Some(Reason::SavedToMove | Reason::StoppedToMove) => self.correct_reason(vm, order, event),
            Some(Reason::Ordered | Reason::NoDisk) => (),
            _ if self.counts_as_running(vm) => (),
            _ => self.set_reason(vm, Some(order), event),
        }
    }

    /// A VM runs again. An order to stop a role that was offline already has never been answered.
    pub(super) fn forget_stop_of_role(&mut self, vm: VmId, host: HostId) {
        let Some(role) = self.vms[vm].group else { return };
        if self.role_on(vm, host).is_none_or(|it| it.state != GroupState::OfflinePending) {
            self.current().stop_orders.remove(&role);
        }
        self.current().verdicts.remove(&role);
    }

    pub(crate) fn record_role_added(&mut self, vm: VmId, cx: &Cx<'_>) {
        if self.downtime_reason(vm) == Some(Reason::NoRole) {
            self.set_reason(vm, Some(Reason::LeftOffline), newest(cx));
        }
    }

    /// Call it while the VM still has its role.
    pub(crate) fn record_role_removed(&mut self, vm: VmId, cx: &Cx<'_>) {
        if let Some(order) = self.stop_order_for(vm) {
            self.record_stop_on_order(vm, order, newest(cx));
        }
        let cause = self.downtime_reason(vm).map(Reason::cause);
        if self.has_ended(vm) && cause.is_some_and(|it| it.is_lost() && it != Cause::Storage) {
            self.set_reason(vm, Some(Reason::NoRole), newest(cx));
        }
    }

    fn record_view(&mut self, host: HostId, event: EventId) {
        let Some(cluster) = self.cluster_of(host) else { return };
        let was_down = self.downtime.clusters.get(&cluster) != Some(&None);
        if was_down {
            self.set_cluster_reason(cluster, None, event);
        }
        let is_served = |world: &Self, home| matches!(home, VmHome::Csv(csv) if world.csvs.get(csv).is_some_and(|it| it.coordinator.is_some()));
        self.revise_reasons(event, &|world, vm, reason| match reason {
            Reason::NoService | Reason::QuorumLost if was_down => {
                (world.cluster_of_vm(vm) == Some(cluster)).then_some(Reason::NotPlaced)
            }
            // Hyper-V tries to start a VM without a role before its host reaches the shared volumes, and never again.
            Reason::NoDisk if world.vms[vm].group.is_none() && world.serving_host(vm) == Some(host) => {
                (world.has_ended(vm) && world.vm_homes(vm).all(|it| is_served(world, it)))
                    .then_some(Reason::NoRole)
            }
            _ => None,
        });
    }

    /// The last member to leave determines why the cluster is down.
    pub(crate) fn record_service_stop(&mut self, host: HostId, why: StopReason, cx: &Cx<'_>) {
        let event = newest(cx);
        self.record_abandoned_moves(host, why, event);
        let Some(cluster) = self.cluster_of(host) else { return };
        if self.downtime.clusters.get(&cluster) == Some(&None) && self.views_in(cluster).next().is_none() {
            let reason = match why {
                StopReason::QuorumLost => Reason::QuorumLost,
                StopReason::Ordered | StopReason::Evicted => Reason::Ordered,
                StopReason::Removed
                | StopReason::ReservationLost
                | StopReason::Killed
                | StopReason::NoNetwork
                | StopReason::Quarantined
                | StopReason::ForcedElsewhere => Reason::NoService,
            };
            self.set_cluster_reason(cluster, Some(reason), event);
        }
        let Some(outage) = self.outage_of_cluster(cluster) else { return };
        // No member is left to detect a failure or to restart a VM.
        self.revise_reasons(event, &|world, vm, reason| {
            let waits = matches!(reason.cause(), Cause::Detection | Cause::Waiting) && reason != Reason::Hung;
            (waits && world.cluster_of_vm(vm) == Some(cluster)).then_some(outage)
        });
    }

    /// A node has left after it stopped a VM, and before another node took that over.
    fn record_abandoned_moves(&mut self, host: HostId, why: StopReason, event: EventId) {
        let moving = self
            .downtime
            .reasons
            .iter()
            .filter(|it| matches!(it.1, Reason::SavedToMove | Reason::StoppedToMove));
        let left =
            moving.map(|it| *it.0).filter(|vm| self.serving_host(*vm) == Some(host) && self.has_ended(*vm));
        for vm in left.collect::<Vec<_>>() {
            match why {
                StopReason::Ordered => self.correct_reason(vm, Reason::NodeStopped, event),
                _ => self.set_reason(vm, Some(Reason::Unnoticed), event),
            }
        }
    }

    fn set_cluster_reason(&mut self, cluster: ClusterId, reason: Option<Reason>, event: EventId) {
        self.current().clusters.insert(cluster, reason);
        self.downtime_part().downtime_log.push(Entry { event, change: Change::Cluster(cluster, reason) });
    }

    /// The reason for a VM that waits for this cluster, if that is down.
    fn outage_of_cluster(&self, cluster: ClusterId) -> Option<Reason> {
        let reason = (*self.downtime.clusters.get(&cluster)?)?;
        Some(if reason == Reason::QuorumLost { reason } else { Reason::NoService })
    }

    /// The members as each node with a view knows them.
    fn views_in(&self, cluster: ClusterId) -> impl Iterator<Item = lab_units::NodeSet> {
        let hosts = self.clusters.get(cluster).into_iter().flat_map(|it| it.nodes.values());
        hosts.filter_map(|host| Some(self.hosts[*host].service()?.members())).filter(|it| !it.is_empty())
    }

    /// `reason` if a cluster monitors the VM, and otherwise why none does.
    pub(super) fn unless_unmonitored(&self, vm: VmId, host: HostId, reason: Reason) -> Reason {
        match self.vms[vm].group.and(self.cluster_of(host)) {
            Some(cluster) => self.outage_of_cluster(cluster).unwrap_or(reason),
            None => Reason::NoRole,
        }
    }

    /// What a VM waits for, if the cluster that goes on has already counted it or its host as lost.
    pub(super) fn reason_after_known_loss(&self, vm: VmId, host: HostId) -> Option<Reason> {
        let member = self.hosts[host].membership.as_ref()?;
        let is_removed =
            || !member.left_gracefully && self.views_in(member.cluster).any(|it| !it.contains(member.node));
        let reason = self.verdict_on(vm).or_else(|| is_removed().then_some(Reason::NodeLost))?;
        Some(reason).filter(|it| self.unless_unmonitored(vm, host, reason) == *it)
    }

    /// A VM's role as the cluster service of `host` knows it.
    pub(super) fn role_on(&self, vm: VmId, host: HostId) -> Option<&Group> {
        self.hosts[host].stored_database()?.groups.get(&self.vms[vm].group?)
    }

    pub(super) fn verdict_on(&self, vm: VmId) -> Option<Reason> {
        self.downtime.verdicts.get(&self.vms[vm].group?).copied()
    }

    pub(super) fn stop_order_for(&self, vm: VmId) -> Option<Reason> {
        self.downtime.stop_orders.get(&self.vms[vm].group?).copied()
    }

    fn for_vms_of(&mut self, role: GroupId, change: &dyn Fn(&mut Self, VmId)) {
        for vm in self.vms_of(role).collect::<Vec<_>>() {
            change(self, vm);
        }
    }
}
