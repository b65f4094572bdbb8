//! Causes of a role's moves and states.

use lab_cluster::{ClusterEvent, Drain, GroupState};
use lab_units::{GroupId, NodeId, VmId};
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

    pub(super) fn of_state(&self, group: GroupId, state: GroupState) -> MaybeRecord<'a> {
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
            GroupState::Failed => self.newest_cluster_event(
                &|event| matches!(event, ClusterEvent::GroupFailed { group: id, .. } if *id == group),
            ),
            GroupState::OnlinePending
            | GroupState::OfflinePending
            | GroupState::Moving
            | GroupState::Offline => self.of_motive(group),
        }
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
}
