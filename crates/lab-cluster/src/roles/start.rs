//! How the leader starts a group, and what it does with one that cannot start yet (facts: roles §4, §6, §10).

use std::cmp::Reverse;

use lab_units::{Bytes, GroupId, NodeId, OrderBy};

use crate::database::{Change, Group, GroupState, Wanted};
use crate::io::{ClusterEvent, MoveKind, Output, VmFailure};
use crate::roles::motive::log_decision;
use crate::roles::placement::{Criterion, Occasion, Placement, may_own};
use crate::running::{Running, log_event};

/// Why the cluster holds back a role that should be online.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Wait {
    /// No node has enough free memory.
    Memory,
    /// The group gave its memory to a role of higher priority.
    Preempted,
    /// Every node runs a role that this one must avoid.
    Affinity,
    /// A set that it depends on is not ready.
    Provider,
    /// The group does not start with the cluster.
    Administrator,
    /// The group's restart policy is used up.
    Retry,
}

/// The leader's decision about a role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    /// The group has to wait. If no node fits, the placement says why.
    Waits(Wait, Option<Box<Placement>>),
    /// The group is saved to make room for this role (1251).
    PreemptedBy(GroupId),
    /// The reason for its wait is gone.
    WaitedEnough(Wait),
    /// GroupDependencyTimeout has passed.
    ProviderOverdue,
    /// The group goes back to this node (1154).
    FailsBack(NodeId),
    /// The group moves to balance the load.
    Balanced(crate::roles::balance::Step),
    /// The group moves to this node because its network is lost (1255).
    NetworkCritical(NodeId),
    /// The group's network is back, so its queued move is cancelled.
    NetworkBack,
}

impl Running {
    /// Leader: starts a group on its owner if it can run there, else on another node. Nothing starts on a paused node
    /// (facts: membership §3).
    pub(crate) fn start_group(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id) else { return };
        let owner = group.owner;
        let open = self.members().minus(self.db.paused_nodes());
        // A failed role may still hold its disks.
        if group.state == GroupState::Failed && self.may_hold_disk(id) {
            if open.contains(owner) {
                self.change(Change::State(id, GroupState::OnlinePending), out);
            } else if !self.plans_move(id)
                && let Some(to) = self.choose_node(id, Occasion::Leave)
            {
                self.order_move(id, to, MoveKind::Quick, out);
            }
            return;
        }
        let expelled = self.db.quarantined().iter().filter(|node| self.is_leaving(*node)).collect();
        let nodes = self.nodes_with_companions(id, open.minus(expelled).minus(self.forbidden_nodes(id)));
        let fits = |node| may_own(group, node) && self.shortfall(group, node) == Bytes::ZERO;
        let must_preempt =
            || !nodes.and(self.candidates()).iter().any(fits) && self.can_make_room(group, owner);
        if nodes.contains(owner) && may_own(group, owner) && (fits(owner) || must_preempt()) {
            self.start_on(id, owner, out);
        } else if let Some(to) = self.choose_node_or_fail(id, out) {
            self.start_on(id, to, out);
        }
    }

    /// Leader: finds a new owner for a group whose owner is gone.
    pub(crate) fn place(&mut self, id: GroupId, out: &mut Vec<Output>) {
        self.state_membership_motive(id, out);
        match self.choose_node_or_fail(id, out) {
            Some(to) if self.starts_by_itself(id) => self.start_on(id, to, out),
            Some(to) => self.change(Change::Owner { group: id, to, state: GroupState::Offline }, out),
            None => (),
        }
    }

    /// False for a group that was stopped or that only an administrator starts, and while the cluster stops.
    pub(crate) fn starts_by_itself(&self, id: GroupId) -> bool {
        self.db.groups.get(&id).is_some_and(|group| {
            let is_manual =
                self.rules().priorities && group.priority == 0 || group.waits == Some(Wait::Administrator);
            group.wanted == Wanted::Online && !is_manual && !self.stops_cluster
        })
    }

    fn choose_node_or_fail(&mut self, id: GroupId, out: &mut Vec<Output>) -> Option<NodeId> {
        let to = self.choose_node(id, Occasion::Start);
        if to.is_some() {
            return to;
        }
        let is_conflict = self.take_placement(id, None)?.decided_by() == Some(Criterion::Allowed);
        let group = self.db.groups.get(&id)?;
        if is_conflict {
            self.keep_offline(id, out);
        } else if group.wanted == Wanted::Offline {
            // A group that was stopped needs no node, so nothing has failed.
            self.set_state(id, GroupState::Offline, out);
        } else if group.state != GroupState::Failed {
            let possible = self.members().iter().any(|node| may_own(group, node));
            log_event(
                ClusterEvent::GroupFailed {
                    group: id,
                    failure: (!possible).then_some(VmFailure::NoPossibleOwner),
                },
                out,
            );
            self.change(Change::State(id, GroupState::Failed), out);
        }
        None
    }

    /// Every node that could take the group runs a role that it must avoid (1639).
    fn keep_offline(&mut self, id: GroupId, out: &mut Vec<Output>) {
        log_event(ClusterEvent::AntiAffinityConflict(id), out);
        self.change(Change::State(id, GroupState::Offline), out);
        if self.starts_by_itself(id) {
            self.change(Change::Wait(id, Some(Wait::Affinity)), out);
        }
    }

    /// Leader: assigns a group to a node, where it starts now or waits.
    pub(crate) fn start_on(&mut self, id: GroupId, to: NodeId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id) else { return };
        let Some(wait) = self.obstacle(id, group, to) else {
            return self.change(Change::Owner { group: id, to, state: GroupState::OnlinePending }, out);
        };
        let is_news = group.waits != Some(wait);
        let reasons =
            (wait == Wait::Memory).then(|| Box::new(self.placement(id, Occasion::Start, self.db.node_set())));
        self.change(Change::Owner { group: id, to, state: GroupState::Offline }, out);
        if is_news {
            log_event(ClusterEvent::Role(id, Decision::Waits(wait, reasons)), out);
            self.change(Change::Wait(id, Some(wait)), out);
        }
        if wait == Wait::Memory {
            self.preempt_for(id, to, out);
        }
    }

    fn obstacle(&self, id: GroupId, group: &Group, node: NodeId) -> Option<Wait> {
        if self.awaits_provider(id) {
            return Some(Wait::Provider);
        }
        (self.shortfall(group, node) > Bytes::ZERO).then_some(Wait::Memory)
    }

    /// Leader: after a change that may help them, tries the waiting roles again, by priority.
    pub(crate) fn start_waiting(&mut self, out: &mut Vec<Output>) {
        let Some(leader) = self.leader.as_mut().filter(|leader| leader.may_help.0) else { return };
        leader.may_help.0 = false;
        let mut waiting: Vec<(Reverse<u32>, GroupId)> =
            leader.load.0.waiting.iter().map(|id| (Reverse(self.db.groups[id].priority), *id)).collect();
        waiting.order_by(|it| *it);
        for (_, id) in waiting {
            self.try_waiting(id, out);
        }
    }

    fn try_waiting(&mut self, id: GroupId, out: &mut Vec<Output>) -> Option<()> {
        let wait = self.db.groups.get(&id).filter(|group| group.state == GroupState::Offline)?.waits?;
        if matches!(wait, Wait::Administrator | Wait::Retry) {
            return None;
        }
        if self.awaits_provider(id) {
            self.limit_wait(id, out);
            return None;
        }
        // Or it would preempt on the next node too.
        if wait == Wait::Memory && self.is_making_room(self.db.groups[&id].owner) {
            return None;
        }
        let to = self.choose_node(id, Occasion::Start)?;
        let group = &self.db.groups[&id];
        // Memory that is being freed belongs to the role that asked for it.
        if wait != Wait::Provider && !self.can_make_room(group, to) || self.is_making_room(to) {
            return None;
        }
        if self.obstacle(id, group, to).is_none() {
            log_decision(id, Decision::WaitedEnough(wait), out);
        }
        self.start_on(id, to, out);
        Some(())
    }
}
