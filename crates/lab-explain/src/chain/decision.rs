//! Causes of the leader's decisions about a role.

use lab_cluster::{ClusterEvent, Decision, GroupState};
use lab_units::GroupId;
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

    /// The last decision about a role, unless a later event about the role supersedes it.
    pub(super) fn last_decision(&self, group: GroupId) -> MaybeRecord<'a> {
        let last = self.newest_cluster_event(&|event| {
            lab_view::events::group_in(event) == Some(group)
                && !matches!(event, ClusterEvent::GroupState { state: GroupState::Moving, .. })
        });
        last.filter(|record| matches!(&record.event, Event::Cluster { note: ClusterEvent::Role(_, decision), .. } if !matches!(decision, Decision::Waits(..))))
    }
}
