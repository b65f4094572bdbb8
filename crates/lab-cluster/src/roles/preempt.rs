//! A role that finds no memory takes it from roles of lower priority (facts: roles §4; 2012 and later).

use std::cmp::Reverse;

use lab_units::{Bytes, GroupId, NodeId};

use crate::database::{Change, Group, GroupState};
use crate::io::Output;
use crate::property::Property;
use crate::roles::motive::log_decision;
use crate::roles::start::{Decision, Wait};
use crate::running::Running;

impl Running {
    /// The group may preempt roles below this priority.
    fn preemption_limit(&self, group: &Group) -> u32 {
        let may = group.priority >= self.db.properties.get(Property::MinimumPreemptorPriority);
        if may {
            group.priority.min(self.db.properties.get(Property::MinimumNeverPreemptPriority))
        } else {
            0
        }
    }

    /// Leader: true if the group fits on the node, if need be after preemption.
    pub(crate) fn can_make_room(&self, group: &Group, node: NodeId) -> bool {
        let lacks = self.shortfall(group, node);
        lacks == Bytes::ZERO
            || self.leader.as_ref().is_some_and(|leader| {
                leader.load.0.memory_below_priority(node, self.preemption_limit(group)) >= lacks
            })
    }

    /// Leader: true while a preempted role is being saved on the node.
    pub(crate) fn is_making_room(&self, node: NodeId) -> bool {
        let mut waiting =
            self.leader.iter().flat_map(|leader| &leader.load.0.waiting).map(|id| &self.db.groups[id]);
        waiting.any(|group| group.owner == node && group.state == GroupState::OfflinePending)
    }

    /// Leader: saves roles until the group fits or none is left, even if that is not enough. The lowest priority goes
    /// first, and among equals the largest (assumed).
    pub(crate) fn preempt_for(&mut self, id: GroupId, node: NodeId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id).filter(|_| !self.is_making_room(node)) else { return };
        let (mut lacks, limit) = (self.shortfall(group, node), self.preemption_limit(group));
        while lacks > Bytes::ZERO
            && let Some(victim) = self.next_victim(node, limit)
        {
            lacks = lacks.saturating_sub(self.db.groups[&victim].kind.memory());
            log_decision(victim, Decision::PreemptedBy(id), out);
            self.change(Change::Wait(victim, Some(Wait::Preempted)), out);
            self.change(Change::State(victim, GroupState::OfflinePending), out);
        }
    }

    fn next_victim(&self, node: NodeId, limit: u32) -> Option<GroupId> {
        self.leader
            .as_ref()
            .filter(|leader| leader.load.0.memory_below_priority(node, limit) > Bytes::ZERO)?;
        let lower = self.settled_roles(node).filter(|(_, group)| group.priority < limit);
        lower.min_by_key(|(_, group)| (group.priority, Reverse(group.kind.memory()))).map(|(id, _)| *id)
    }

    /// Leader: the roles that are online on a node and not about to move.
    pub(crate) fn settled_roles(&self, node: NodeId) -> impl Iterator<Item = (&GroupId, &Group)> {
        self.db.groups.iter().filter(move |(id, group)| {
            group.owner == node
                && group.kind.has_vms()
                && group.state == GroupState::Online
                && !self.plans_move(**id)
        })
    }
}
