//! Graceful leave: the leader moves the node's groups off, removes its vote, then allows it to leave (facts: quorum R3,
//! membership §6).

mod quarantine;
mod stop_cluster;

use lab_units::{GroupId, NodeId, NodeSet};

use crate::database::{Change, Database, Drain, Group, GroupKind, GroupState, Wanted};
use crate::io::{ClusterEvent, MoveKind, Output, StopReason};
use crate::message::{Message, Request};
use crate::policy::DrainPlan;
use crate::property::Property;
use crate::quorum::{Verdict, tally};
use crate::roles::motive::{Motive, state_motive};
use crate::roles::placement::{Occasion, may_own};
use crate::running::{Running, log_event};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EvacuationCause {
    /// The node is paused and stays a member.
    Drain,
    Leave,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Departures {
    /// Nodes that want to leave, or are in quarantine and have to.
    leaving: NodeSet,
    /// Leaving nodes that own no running group any more.
    emptied: NodeSet,
    /// Nodes that have been allowed to leave.
    released: NodeSet,
    /// Nodes to evict as soon as their votes are gone.
    evicting: NodeSet,
}

impl Departures {
    pub(crate) fn evicting(&self) -> NodeSet {
        self.evicting
    }

    /// The members that keep their votes. A leaving node votes until its groups are gone.
    pub(crate) fn staying(&self, members: NodeSet) -> NodeSet {
        members.minus(self.emptied).minus(self.evicting)
    }
}

impl Database {
    /// Whether a node that shuts down may move its VMs live.
    pub fn drains_on_shutdown(&self) -> bool {
        crate::rules(self.version).drain_on_shutdown && self.properties.get(Property::DrainOnShutdown) == 1
    }

    /// The kind of move that a role's settings and priority ask of a drain (facts: maintenance D3).
    pub fn drain_move_kind(&self, group: &Group) -> MoveKind {
        let is_low = crate::rules(self.version).priorities
            && group.priority < self.properties.get(Property::MoveTypeThreshold);
        group.policy.default_move().unwrap_or(if is_low { MoveKind::Quick } else { MoveKind::Live })
    }
}

impl Running {
    pub(crate) fn on_stop(&mut self, out: &mut Vec<Output>) {
        if self.membership.view().is_none() {
            return self.stop(StopReason::Ordered, out);
        }
        if !self.leaving {
            self.leaving = true;
            if !self.membership.is_regrouping() {
                self.send_request(Request::Leave, out);
            }
        }
    }

    pub(crate) fn on_leave_request(&mut self, from: NodeId) {
        let members = self.members();
        if let Some(leader) = self.leader.as_mut().filter(|_| members.contains(from)) {
            if !leader.departures.leaving.contains(from) {
                leader.moves.on_drain();
            }
            leader.departures.leaving = leader.departures.leaving.with(from);
        }
    }

    /// Leader: moves the groups of leaving nodes off, as far as they can be moved now.
    pub(crate) fn evacuate_leaving(&mut self, out: &mut Vec<Output>) {
        if self.stops_cluster {
            return self.take_all_offline(out);
        }
        self.expel_quarantined();
        let leaving = match &self.leader {
            Some(leader) => leader.departures.leaving.minus(leader.departures.emptied),
            None => return,
        };
        for node in leaving.iter() {
            let left = self.evacuate_node(node, EvacuationCause::Leave, out);
            if let Some(leader) = self.leader.as_mut().filter(|_| !left) {
                leader.departures.emptied = leader.departures.emptied.with(node);
            }
        }
    }

    /// Moves one group off its node; true while it is still there.
    fn evacuate_group(&mut self, id: GroupId, why: EvacuationCause, out: &mut Vec<Output>) -> bool {
        if why == EvacuationCause::Drain {
            self.note_drained(id);
        }
        let Some(group) = self.db.groups.get(&id) else { return false };
        if self.plans_move(id) {
            return true;
        }
        let plan = self.drain_plan(group, why);
        let (state, wanted) = (group.state, group.wanted);
        let motive = match why {
            EvacuationCause::Drain => Motive::Drain(group.owner),
            EvacuationCause::Leave => Motive::Leave(group.owner),
        };
        let to = match plan.to {
            Some(to) => Some(to).filter(|to| {
                self.candidates().minus(self.forbidden_nodes(id)).contains(*to) && may_own(group, *to)
            }),
            None => self.choose_node(id, Occasion::Leave),
        };
        match (state, to) {
            (GroupState::OnlinePending | GroupState::OfflinePending | GroupState::Moving, _) => true,
            // An isolated node can move nothing, and a move that is planned holds memory on its destination.
            (GroupState::Online, Some(_)) if self.is_unmonitored(id) => true,
            (GroupState::Online, Some(to)) => {
                // A forced drain turns off a VM whose live migration has failed.
                let by_force = plan.force && self.has_failed_move(id);
                let kind = if by_force { MoveKind::TurnOff } else { self.evacuation_move_kind(id, why) };
                state_motive(id, motive, out);
                self.order_move(id, to, kind, out);
                true
            }
            (GroupState::Online, None) if self.awaits_anti_affinity_move(id) => true,
            (GroupState::Online, None) if why == EvacuationCause::Drain => false,
            // No node can take it, so it goes offline here.
            (GroupState::Online, None) => {
                state_motive(id, motive, out);
                self.change(Change::State(id, GroupState::OfflinePending), out);
                true
            }
            (GroupState::Failed, Some(to)) if self.may_hold_disk(id) => {
                state_motive(id, motive, out);
                self.order_move(id, to, MoveKind::Quick, out);
                true
            }
            (GroupState::Offline | GroupState::Failed, Some(to)) => {
                state_motive(id, motive, out);
                if state == GroupState::Failed && wanted == Wanted::Online {
                    self.start_on(id, to, out);
                } else {
                    self.change(Change::Owner { group: id, to, state: GroupState::Offline }, out);
                }
                false
            }
            (GroupState::Offline | GroupState::Failed, None) => false,
        }
    }

    fn drain_plan(&self, group: &Group, why: EvacuationCause) -> DrainPlan {
        let entry = self.db.nodes.get(&group.owner).filter(|_| why == EvacuationCause::Drain);
        entry.map_or_else(DrainPlan::default, |entry| entry.plan)
    }

    /// How a VM is moved off a node that is emptied (facts: maintenance D3).
    pub(crate) fn evacuation_move_kind(&self, id: GroupId, why: EvacuationCause) -> MoveKind {
        let Some(group) = self.db.groups.get(&id) else { return MoveKind::Quick };
        let rules = self.rules();
        let possible = match why {
            EvacuationCause::Drain => rules.live_migration,
            EvacuationCause::Leave => {
                rules.live_migration && self.db.drains_on_shutdown() && !self.has_failed_move(id)
            }
        };
        match self.db.drain_move_kind(group) {
            MoveKind::Live if !possible => MoveKind::Quick,
            kind => kind,
        }
    }

    /// Moves all groups off a node, the VMs before the disks that they need. Returns true while a move is unfinished.
    fn evacuate_node(&mut self, node: NodeId, why: EvacuationCause, out: &mut Vec<Output>) -> bool {
        let force = self.db.nodes.get(&node).is_some_and(|entry| entry.plan.force);
        let groups = self
            .groups_of(node)
            .into_iter()
            .filter(|id| why != EvacuationCause::Drain || force || !self.has_failed_move(*id));
        let (vms, disks): (Vec<GroupId>, Vec<GroupId>) = groups.partition(|id| self.has_vms(*id));
        let mut push = |groups: Vec<GroupId>| {
            groups.into_iter().filter(|id| self.evacuate_group(*id, why, out)).count() > 0
        };
        push(vms) || push(disks)
    }

    fn groups_of(&self, node: NodeId) -> Vec<GroupId> {
        let owned =
            self.db.groups.iter().filter(|(_, group)| group.owner == node && group.kind != GroupKind::Core);
        owned.map(|(id, _)| *id).collect()
    }

    /// Leader: moves groups off draining nodes. Groups that cannot move stay (1137). The core group goes last.
    pub(crate) fn run_drains(&mut self, out: &mut Vec<Output>) {
        let draining: Vec<NodeId> = self
            .db
            .nodes
            .iter()
            .filter(|(_, entry)| entry.drain == Drain::InProgress)
            .map(|(node, _)| *node)
            .collect();
        for node in draining {
            // The end of its own drain has handed the lead on. The next leader goes on with the others.
            let Some(leader) = &self.leader else { return };
            // A role that is on its way there has to leave again.
            let is_awaited = leader.moves.bound_for(node).next().is_some();
            if !self.evacuate_node(node, EvacuationCause::Drain, out)
                && !self.is_starting_drained(node)
                && !is_awaited
            {
                self.end_drain(node, out);
            }
        }
    }

    /// True while a group that was drained off this node is still coming online, which is the last step of its move.
    fn is_starting_drained(&self, node: NodeId) -> bool {
        self.db
            .groups
            .values()
            .any(|it| it.drained_from == Some(node) && it.state == GroupState::OnlinePending)
    }

    pub(crate) fn is_draining(&self, node: NodeId) -> bool {
        self.db.nodes.get(&node).is_some_and(|entry| entry.drain == Drain::InProgress)
    }

    /// Ends a drain. It has failed if a group is still online on the node, or has failed on its destination
    /// (facts: membership §6).
    fn end_drain(&mut self, node: NodeId, out: &mut Vec<Output>) {
        let mut left = self.groups_of(node);
        left.retain(|id| self.state_of(*id) == Some(GroupState::Online));
        left.extend(self.failed_arrivals(node));
        for group in left.iter().copied().filter(|id| !self.has_failed_move(*id)) {
            log_event(ClusterEvent::DrainMoveFailed { group, node }, out);
        }
        // Stop-Cluster saves the VMs where they are, which empties no node.
        let drain = if left.is_empty() && !self.stops_cluster { Drain::Completed } else { Drain::Failed };
        self.drain_built_ins(node, out);
        self.change(Change::Drain(node, drain), out);
        // Nobody ordered this move, so without a destination it is not an ignored order.
        if node == self.me && !self.candidates().without(node).is_empty() {
            self.move_core(None, out);
        }
    }

    /// Leader: lets nodes leave once their groups and votes are gone.
    pub(crate) fn release_leaving(&mut self, out: &mut Vec<Output>) {
        let Some(leader) = &self.leader else { return };
        let ready = leader.departures.emptied.minus(leader.departures.released);
        if ready.is_empty() || !self.are_votes_settled() {
            return;
        }
        for node in ready.iter() {
            if let Some(leader) = &mut self.leader {
                leader.departures.released = leader.departures.released.with(node);
            }
            self.flush(out);
            self.send(node, Message::LeaveGranted, out);
        }
    }

    /// Leader: evicts the marked nodes once their votes are no longer needed, itself last. Their groups fail over as
    /// after a crash (facts: membership §6).
    pub(crate) fn finish_evictions(&mut self, out: &mut Vec<Output>) {
        let settled = self.are_votes_settled();
        let Some(leader) =
            self.leader.as_mut().filter(|leader| settled && !leader.departures.evicting.is_empty())
        else {
            return;
        };
        let evicted = std::mem::take(&mut leader.departures.evicting);
        let was_awaited = !self.db.awaited().and(evicted).is_empty();
        evicted.iter().for_each(|node| self.change(Change::RemoveNode(node), out));
        // Groups whose only possible owner was evicted may now run elsewhere.
        self.retry_all_failed(out);
        // Groups no longer wait for an evicted node that was isolated or awaited.
        evicted.minus(self.members()).iter().for_each(|node| self.fail_over_roles_of(node, out));
        if was_awaited {
            self.start_awaiting_roles(out);
        }
        // After the eviction of a member, the next view places its groups.
        if evicted.and(self.members()).is_empty() {
            self.adopt_orphans(out);
        }
        self.flush(out);
        let others = evicted.without(self.me);
        self.notify_evicted(others, out);
        // The rest may now be a majority, and then votes count again (facts: quorum §6).
        let ends_force =
            self.membership.is_view_forced() && tally(&self.db, self.members()).verdict == Verdict::Nodes;
        if evicted.contains(self.me) {
            self.on_evicted(out);
        } else if ends_force || !others.and(self.members()).is_empty() {
            self.next_regroup(out);
        }
    }

    /// The leader has allowed this node to leave.
    pub(crate) fn on_leave_granted(&mut self, out: &mut Vec<Output>) {
        let reason = if self.leaving {
            StopReason::Ordered
        } else if self.db.quarantined().contains(self.me) {
            StopReason::Quarantined
        } else {
            return;
        };
        log_event(ClusterEvent::Leaving(self.me), out);
        self.announce_leave(out);
        self.stop(reason, out);
    }

    pub(crate) fn on_evicted(&mut self, out: &mut Vec<Output>) {
        self.announce_leave(out);
        self.stop(StopReason::Evicted, out);
    }

    /// Announces the leave, so that the members need not wait for missed heartbeats. Reservations and keys on data
    /// disks stay until the next owner preempts them, and keep isolated nodes out until then.
    fn announce_leave(&mut self, out: &mut Vec<Output>) {
        self.release_witness(out);
        self.send_to_members(Message::Goodbye, out);
    }

    /// Marks a node for eviction; its vote is removed first. The last member cannot be evicted: nobody would
    /// be left to tell the nodes that are down, and they would wait for its vote for ever.
    pub(crate) fn evict(&mut self, node: NodeId, out: &mut Vec<Output>) {
        let members = self.members();
        match &mut self.leader {
            Some(leader) if !members.minus(leader.departures.evicting).without(node).is_empty() => {
                leader.departures.evicting = leader.departures.evicting.with(node);
            }
            Some(_) | None => log_event(ClusterEvent::OrderIgnored, out),
        }
    }

    /// Members that may take groups.
    pub(crate) fn candidates(&self) -> NodeSet {
        self.members().minus(self.db.paused_nodes()).minus(self.leaving_nodes())
    }

    pub(crate) fn is_leaving(&self, node: NodeId) -> bool {
        self.leaving_nodes().contains(node)
    }

    fn leaving_nodes(&self) -> NodeSet {
        match &self.leader {
            Some(_) if self.stops_cluster => self.members(),
            Some(leader) => leader.departures.leaving,
            None => NodeSet::EMPTY,
        }
    }

    /// Leader: repeats the permission to leave, in case it was lost.
    pub(crate) fn repeat_releases(&self, out: &mut Vec<Output>) {
        let Some(leader) = &self.leader else { return };
        for to in leader.departures.released.and(self.members()).without(self.me).iter() {
            out.push(Output::Send { to, message: Message::LeaveGranted });
        }
    }
}
