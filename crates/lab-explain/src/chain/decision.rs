//! Causes of the leader's decisions about a role.

use lab_cluster::{CORE_GROUP, ClusterEvent, Decision, Drain, GroupState, Motive};
use lab_units::{GroupId, HostId, NodeId, VmId};
use lab_world::Event;

use super::main_cause::{Lookback, MaybeRecord};

impl<'a> Lookback<'a> {
    pub(super) fn of_decision(&self, group: GroupId, decision: &Decision) -> MaybeRecord<'a> {
        let waited = |role| {
            self.newest_cluster_event(&|event| matches!(event, ClusterEvent::Role(id, Decision::Waits(..) | Decision::PreemptedBy(_) | Decision::ProviderOverdue) | ClusterEvent::AntiAffinityConflict(id) if *id == role))
        };
        match decision {
            Decision::PreemptedBy(other) => waited(*other),
            Decision::WaitedEnough(_) | Decision::ProviderOverdue => waited(group),
            Decision::FailsBack(to) => self.newest_cluster_event(&|event| matches!(event, ClusterEvent::NodeJoined(node) | ClusterEvent::NodePaused { node, paused: false } if node == to)),
            Decision::Waits(..) | Decision::Balanced(_) | Decision::NetworkCritical(_) | Decision::NetworkBack => None,
        }
    }

    /// The event behind the leader's motive, if this event is the first step that it took for it. Each later step follows
    /// from the one before.
    pub(super) fn of_motive(&self, group: GroupId) -> MaybeRecord<'a> {
        let (since, motive) = self.world.motive_for(group, self.record.id)?;
        let is_step = |event: &Event| match event {
            // This state only announces a live migration.
            Event::Cluster { note: ClusterEvent::GroupState { state: GroupState::Moving, .. }, .. } => false,
            Event::Cluster { note: ClusterEvent::GroupState { .. }, .. }
            | Event::VmSaving(_)
            | Event::MigrationStarted { .. } => self.subject(event) == Some(group),
            _ => false,
        };
        if self.all_before().take_while(|it| it.id >= since).any(|it| is_step(&it.event)) {
            return None;
        }
        let then = Lookback { record: self.log.get(since.0 as usize)?, ..*self };
        let find = |fits: &dyn Fn(&ClusterEvent) -> bool| then.newest_cluster_event(fits);
        match motive {
            Motive::OwnerLost(node) => then.loss_of_owner(group, node),
            Motive::Drain(node) => {
                find(&|event| *event == ClusterEvent::NodeDrain { node, drain: Drain::InProgress })
            }
            Motive::Leave(node) => then.shutdown_of(node),
            Motive::Failure => {
                find(&|event| matches!(event, ClusterEvent::GroupFailed { group: id, .. } if *id == group))
            }
            Motive::Decision => find(&|event| matches!(event, ClusterEvent::Role(id, _) if *id == group)),
            // The log stores the cause of these.
            Motive::Order | Motive::Companion(_) | Motive::NewView | Motive::Spread => None,
        }
    }

    pub(super) fn of_motive_for_vm(&self, vm: VmId) -> MaybeRecord<'a> {
        self.of_motive(self.world.vms.get(vm)?.group?)
    }

    /// A group has a new owner because the old one was lost, or else as the last step of a move.
    pub(super) fn of_new_owner(&self, host: HostId, group: GroupId, from: NodeId) -> MaybeRecord<'a> {
        let motive = self.world.motive_for(group, self.record.id).map(|(_, motive)| motive);
        // The core group goes to whichever node leads the new view.
        let is_lost = group == CORE_GROUP || motive == Some(Motive::OwnerLost(from));
        is_lost.then(|| self.loss_of_owner(group, from).or_else(|| self.open_route_loss(host, from)))?
    }
}
