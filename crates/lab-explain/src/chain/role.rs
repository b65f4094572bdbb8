//! Causes of a role's moves and states.

use lab_cluster::{ClusterEvent, Drain, GroupState};
use lab_units::{GroupId, HostId, NodeId, VmId};
use lab_view::events::cluster_event_of;
use lab_view::record::host_of_or_former;
use lab_world::Event;
use lab_world::event::VmStop;
use lab_world::service::ServiceEvent;

use super::main_cause::{Lookback, MaybeRecord};

impl<'a> Lookback<'a> {
    pub(super) fn of_monitoring(&self, group: GroupId) -> MaybeRecord<'a> {
        self.newest_cluster_event(&|event| match event {
            ClusterEvent::GroupOwner { group: id, .. } | ClusterEvent::GroupFailed { group: id, .. } => {
                *id == group
            }
            ClusterEvent::NodeReturned(_) => true,
            _ => false,
        })
    }

    pub(super) fn of_failed_move(&self, group: GroupId) -> MaybeRecord<'a> {
        let failed = self.newest(&|event| {
            matches!(event, Event::MigrationFailed { .. }) && self.subject(event) == Some(group)
        });
        failed.filter(|record| self.is_recent(record))
    }

    pub(super) fn of_failed_drain_move(&self, group: GroupId, node: NodeId) -> MaybeRecord<'a> {
        self.newest_cluster_event(&|event| match event {
            ClusterEvent::MoveFailed { group: id, .. } => *id == group,
            ClusterEvent::NodeDrain { node: id, drain: Drain::InProgress } => *id == node,
            _ => false,
        })
    }

    /// Why a node lost a group; `None` if the node is still a member. An isolated node keeps its VMs.
    pub(super) fn loss_of_owner(&self, group: GroupId, node: NodeId) -> MaybeRecord<'a> {
        let role = self.world.has_vms(group);
        let fate = self.newest_cluster_event(&|event| match event {
            ClusterEvent::NodeRemoved(id) | ClusterEvent::NodeJoined(id) => *id == node,
            ClusterEvent::NodeIsolated(id) => *id == node && role,
            _ => false,
        });
        fate.filter(|record| !matches!(cluster_event_of(&record.event), Some(ClusterEvent::NodeJoined(_))))
    }

    pub(super) fn of_state(&self, host: HostId, group: GroupId, state: GroupState) -> MaybeRecord<'a> {
        match state {
            GroupState::Online => {
                let lun = self.lun_of(group);
                let done = self.newest(&|event| match event {
                    Event::VmStarted { .. }
                    | Event::Service(_, ServiceEvent::Started(_))
                    | Event::MigrationCompleted { .. }
                    | Event::MigrationFailed { .. } => self.subject(event) == Some(group),
                    Event::DiskMounted { lun: mounted, .. } => Some(*mounted) == lun,
                    Event::Cluster { note: ClusterEvent::GroupState { group: id, .. }, .. } => *id == group,
                    _ => false,
                });
                done.filter(|record| cluster_event_of(&record.event).is_none())
            }
            GroupState::OnlinePending => {
                self.last_decision(group).or_else(|| self.new_owner(group)).or_else(|| {
                    let failed = self.newest_cluster_event(&|event| match event {
                        ClusterEvent::GroupFailed { group: id, .. }
                        | ClusterEvent::GroupState { group: id, state: GroupState::Online } => *id == group,
                        _ => false,
                    });
                    failed.filter(|record| {
                        matches!(cluster_event_of(&record.event), Some(ClusterEvent::GroupFailed { .. }))
                    })
                })
            }
            GroupState::Failed => self.newest_cluster_event(
                &|event| matches!(event, ClusterEvent::GroupFailed { group: id, .. } if *id == group),
            ),
            GroupState::Offline => self.new_owner(group),
            GroupState::OfflinePending | GroupState::Moving => self.of_move(group, host),
        }
    }

    /// A state that was written together with a new owner shares the reason for that owner.
    pub(super) fn new_owner(&self, group: GroupId) -> MaybeRecord<'a> {
        let next = self.log.get(self.record.id.0 as usize + 1)?;
        match cluster_event_of(&next.event)? {
            ClusterEvent::GroupOwner { group: id, from, .. }
                if *id == group && next.time == self.record.time =>
            {
                self.loss_of_owner(group, *from)
            }
            _ => None,
        }
    }

    /// The cause of a move that no command asked for directly, such as a drain or the exit of its node.
    pub(super) fn of_move(&self, group: GroupId, from: HostId) -> MaybeRecord<'a> {
        let handled = self.record.cause.and_then(|id| self.log.get(id.0 as usize));
        // A second attempt has the same reason as the first.
        let has_failed = |event| matches!(cluster_event_of(event), Some(ClusterEvent::MoveFailed { .. }));
        if handled.is_some_and(|it| self.subject(&it.event) == Some(group) && !has_failed(&it.event)) {
            return None;
        }
        if let Some(decided) = self.last_decision(group) {
            return Some(decided);
        }
        let owner = self.owner(group);
        let leaves = |id: NodeId| owner == Some(id) || (owner.is_none() && self.is_host(from, id));
        let last = self.newest_cluster_event(&|event| match event {
            ClusterEvent::NodeDrain { node, .. }
            | ClusterEvent::Leaving(node)
            | ClusterEvent::NodeJoined(node) => leaves(*node),
            ClusterEvent::NodePaused { node, paused: false } => leaves(*node),
            _ => false,
        });
        last.filter(|record| {
            matches!(
                cluster_event_of(&record.event),
                Some(ClusterEvent::NodeDrain { drain: Drain::InProgress, .. } | ClusterEvent::Leaving(_))
            )
        })
        // If the move had to wait for a change of membership, the log gives that change as its cause.
        .or_else(|| self.shutdown_of(owner.or(self.world.node_of(from))?))
    }

    /// The cluster's last decision about a group.
    pub(super) fn last_assignment(&self, group: GroupId) -> MaybeRecord<'a> {
        self.newest_cluster_event(&|event| match event {
            ClusterEvent::GroupOwner { group: id, .. } => *id == group,
            ClusterEvent::GroupState { group: id, state } => {
                *id == group && *state == GroupState::OnlinePending
            }
            _ => false,
        })
    }

    /// A VM starts because its role was assigned to its host, or was ordered online again.
    pub(super) fn of_start(&self, vm: VmId) -> MaybeRecord<'a> {
        let group = self.world.vms.get(vm)?.group?;
        let last = self.newest(&|event| match event {
            Event::VmStopped { vm: id, .. } => *id == vm,
            Event::Cluster { note: ClusterEvent::GroupOwner { group: id, .. }, .. } => *id == group,
            Event::Cluster { note: ClusterEvent::GroupState { group: id, state }, .. } => {
                *id == group && *state == GroupState::OnlinePending
            }
            _ => false,
        });
        last.filter(|record| cluster_event_of(&record.event).is_some())
    }

    /// The cause of a group's failure: a VM that ended or did not start, or an unreachable disk.
    pub(super) fn of_failure(&self, group: GroupId) -> MaybeRecord<'a> {
        let vm = self.newest(&|event| match event {
            Event::VmStartFailed { .. } | Event::VmStopped { .. } => self.subject(event) == Some(group),
            _ => false,
        });
        let disk = || {
            let lun = self.lun_of(group)?;
            let owner = host_of_or_former(self.world, self.owner(group)?)?;
            self.storage_failure(owner, Some(lun))
        };
        let failed = |event: &Event| {
            matches!(event, Event::Service(_, ServiceEvent::Failed(..))) && self.subject(event) == Some(group)
        };
        let service = || self.newest(&failed).filter(|record| self.is_recent(record));
        if self.world.has_vms(group) { vm } else { service() }.or_else(disk)
    }

    pub(super) fn of_drain(&self, node: NodeId, drain: Drain) -> MaybeRecord<'a> {
        self.newest_cluster_event(&|event| match (drain, event) {
            (Drain::InProgress, ClusterEvent::NodePaused { node: id, .. })
            | (Drain::Failed, ClusterEvent::DrainMoveFailed { node: id, .. })
            | (Drain::Completed, ClusterEvent::GroupOwner { from: id, .. }) => *id == node,
            (Drain::Completed | Drain::Failed, ClusterEvent::NodeDrain { node: id, .. }) => *id == node,
            _ => false,
        })
    }

    /// True if the VM is restarting after a failure.
    pub(super) fn starts_after_a_failure(&self, vm: VmId) -> bool {
        let last = self.newest(&|event| matches!(event, Event::VmStopped { vm: id, .. } if *id == vm));
        last.is_some_and(|record| match record.event {
            Event::VmStopped { why, .. } => match why {
                VmStop::HostLost
                | VmStop::ServiceEnded
                | VmStop::GuestCrashed
                | VmStop::IsolationOver
                | VmStop::StorageLost
                | VmStop::MadeToFail
                | VmStop::Terminated => true,
                VmStop::TurnedOff | VmStop::ShutDown | VmStop::Saved | VmStop::MovedAway => false,
            },
            _ => false,
        })
    }

    /// True if the live migration of this role has just completed.
    pub(super) fn has_arrived(&self, group: GroupId) -> bool {
        self.before().take_while(|record| self.is_recent(record)).any(|record| {
            matches!(record.event, Event::MigrationCompleted { .. })
                && self.subject(&record.event) == Some(group)
        })
    }
}
