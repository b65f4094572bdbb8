//! The leader's side of a move: it queues moves, starts them within the limits and records their results.

use lab_units::map::{Map, Set};
use lab_units::{GroupId, NodeId, NodeSet};

use crate::database::{CORE_GROUP, Change, Database, GroupKind, GroupState, Wanted};
use crate::deadline::Deadline;
use crate::io::{ClusterEvent, MoveKind, Output, VmFailure};
use crate::message::Message;
use crate::roles::motive::{Motive, state_motive};
use crate::roles::placement::{Occasion, may_own};
use crate::running::{Running, log_event};
use crate::tasks::Task;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Moves {
    planned: Map<GroupId, Move>,
    /// Groups whose live migration failed. A drain under way leaves them, and a shutdown under way saves them.
    failed: Set<GroupId>,
    /// Groups that had already failed when a drain came to move them.
    failed_before_drain: Set<GroupId>,
}

impl Moves {
    pub(crate) fn is_empty(&self) -> bool {
        self.planned.is_empty()
    }

    /// The destination of a group whose move is queued or under way.
    pub(crate) fn destination(&self, id: GroupId) -> Option<NodeId> {
        self.planned.get(&id).map(|planned| planned.to)
    }

    /// The groups that are moving to a node, or queued to.
    pub(crate) fn bound_for(&self, node: NodeId) -> impl Iterator<Item = &GroupId> {
        self.planned.iter().filter(move |(_, planned)| planned.to == node).map(|(id, _)| id)
    }

    pub(crate) fn tasks(&self) -> impl Iterator<Item = Task> {
        self.planned.iter().map(|(id, it)| Task::Move { group: *id, from: it.from, to: it.to, kind: it.kind })
    }

    pub(crate) fn note_failed_before_drain(&mut self, id: GroupId) {
        self.failed_before_drain.insert(id);
    }

    pub(crate) fn mark_network_critical(&mut self, id: GroupId) {
        if let Some(planned) = self.planned.get_mut(&id) {
            planned.is_network_critical = true;
        }
    }

    pub(crate) fn is_queued(&self, id: GroupId) -> bool {
        self.planned.get(&id).is_some_and(|planned| !planned.started)
    }

    pub(crate) fn is_queued_for_network(&self, id: GroupId) -> bool {
        self.planned.get(&id).is_some_and(|planned| planned.is_network_critical && !planned.started)
    }

    /// A new drain or shutdown tries every group again.
    pub(crate) fn on_drain(&mut self) {
        self.failed.clear();
    }

    /// Live migrations under way at each node, as source or destination, indexed by node id.
    fn live_by_node(&self) -> [u32; NodeSet::MAX_ID as usize + 1] {
        let mut busy = [0; _];
        for planned in
            self.planned.values().filter(|planned| planned.started && planned.kind == MoveKind::Live)
        {
            for node in [planned.from, planned.to] {
                busy[node.0 as usize] += 1;
            }
        }
        busy
    }

    /// Marks the first queued move whose nodes are free as started, and returns it.
    fn start_next(&mut self, db: &Database) -> Option<(GroupId, Move)> {
        if self.planned.values().all(|planned| planned.started) {
            return None;
        }
        let busy = self.live_by_node();
        let has_room = |node: NodeId| {
            let count = busy[node.0 as usize];
            count == 0 || count < db.migration_limit(node)
        };
        let free = |m: &Move| m.kind != MoveKind::Live || (has_room(m.from) && has_room(m.to));
        let (id, next) = self.planned.iter_mut().find(|(_, m)| !m.started && free(m))?;
        next.started = true;
        Some((*id, *next))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Move {
    from: NodeId,
    to: NodeId,
    kind: MoveKind,
    started: bool,
    /// The move was ordered because the VM's protected network is lost.
    is_network_critical: bool,
}

/// The state of a VM after a live migration, successful or not. It may have been ordered offline as the move began.
fn state_after_migration(wanted: Wanted) -> GroupState {
    match wanted {
        Wanted::Online => GroupState::Online,
        Wanted::Offline => GroupState::OfflinePending,
    }
}

impl Running {
    /// True if the leader has ordered a move of this group, or has it queued.
    pub(crate) fn plans_move(&self, id: GroupId) -> bool {
        self.leader.as_ref().is_some_and(|leader| leader.moves.planned.contains_key(&id))
    }

    pub(crate) fn has_failed_move(&self, id: GroupId) -> bool {
        self.leader.as_ref().is_some_and(|leader| leader.moves.failed.contains(&id))
    }

    /// Leader: records the state in which a drain finds a group.
    pub(crate) fn note_drained(&mut self, id: GroupId) {
        match (self.state_of(id), &mut self.leader) {
            (Some(GroupState::Failed), Some(leader)) => leader.moves.note_failed_before_drain(id),
            (Some(GroupState::Online), Some(leader)) => _ = leader.moves.failed_before_drain.remove(&id),
            _ => (),
        }
    }

    /// What the next leader needs for [`Self::failed_arrivals`].
    pub(crate) fn drain_tasks(&self) -> impl Iterator<Item = Task> {
        let is_drained = |id: &&GroupId| {
            self.db.groups.get(id).is_some_and(|it| {
                self.is_draining(it.owner) || it.drained_from.is_some_and(|from| self.is_draining(from))
            })
        };
        let failed = self.leader.iter().flat_map(|leader| leader.moves.failed_before_drain.iter());
        failed.filter(is_drained).map(|id| Task::DrainFailedGroup(*id))
    }

    /// The groups that were drained off this node and have failed on their destination. A group that was broken
    /// anyway is not among them, or it would stop every updating run.
    pub(crate) fn failed_arrivals(&self, node: NodeId) -> impl Iterator<Item = GroupId> {
        let failed = self.db.groups.iter().filter(move |(_, it)| {
            it.drained_from == Some(node) && it.state == GroupState::Failed && it.wanted == Wanted::Online
        });
        failed.map(|(id, _)| *id).filter(|id| {
            self.leader.as_ref().is_none_or(|leader| !leader.moves.failed_before_drain.contains(id))
        })
    }

    /// Leader: an administrator moves a group.
    pub(crate) fn move_group(
        &mut self,
        id: GroupId,
        to: Option<NodeId>,
        kind: MoveKind,
        motive: Motive,
        out: &mut Vec<Output>,
    ) {
        let Some(group) = self.db.groups.get(&id) else { return log_event(ClusterEvent::OrderIgnored, out) };
        if group.kind == GroupKind::Core {
            return self.move_core(to, out);
        }
        if let Some((to, failure)) = to.and_then(|to| Some((to, self.move_obstacle(id, to)?))) {
            return log_event(ClusterEvent::MoveFailed { group: id, to, failure }, out);
        }
        let candidates = self.candidates();
        let able =
            |node: &NodeId| candidates.contains(*node) && may_own(group, *node) && *node != group.owner;
        let (state, wanted) = (group.state, group.wanted);
        let to = match to {
            Some(to) => Some(to).filter(able),
            None => self.choose_node(id, Occasion::Best),
        };
        let Some(to) = to else { return log_event(ClusterEvent::OrderIgnored, out) };
        let moving = self.plans_move(id);
        if !moving {
            state_motive(id, motive, out);
        }
        match state {
            GroupState::Online if !moving => self.order_move(id, to, kind, out),
            GroupState::Offline => {
                self.change(Change::Owner { group: id, to, state: GroupState::Offline }, out)
            }
            GroupState::Failed if !moving && self.may_hold_disk(id) => self.order_move(id, to, kind, out),
            GroupState::Failed if wanted == Wanted::Online => self.start_on(id, to, out),
            GroupState::Failed => self.change(Change::Owner { group: id, to, state }, out),
            GroupState::Online
            | GroupState::OnlinePending
            | GroupState::OfflinePending
            | GroupState::Moving => {
                log_event(ClusterEvent::OrderIgnored, out);
            }
        }
    }

    /// Why a move cannot begin, although it looked possible to the administrator.
    fn move_obstacle(&self, id: GroupId, to: NodeId) -> Option<VmFailure> {
        let group = self.db.groups.get(&id).filter(|group| group.owner != to)?;
        match group.state {
            _ if !self.members().contains(to) => Some(VmFailure::DestinationLeft),
            GroupState::Online if !self.members().contains(group.owner) => Some(VmFailure::SourceLeft),
            GroupState::OnlinePending | GroupState::OfflinePending if !self.plans_move(id) => {
                Some(VmFailure::NotRunning)
            }
            _ => None,
        }
    }

    /// Leader: gives the core group to another node and starts a regroup, which makes that node the leader.
    pub(crate) fn move_core(&mut self, to: Option<NodeId>, out: &mut Vec<Output>) {
        let Some((id, _)) = self.db.core() else { return };
        let candidates = self.candidates().without(self.me);
        let to = match to {
            Some(to) => Some(to).filter(|to| candidates.contains(*to)),
            None => self.choose_among(id, Occasion::Best, candidates),
        };
        let Some(to) = to else { return log_event(ClusterEvent::OrderIgnored, out) };
        self.change(Change::Owner { group: id, to, state: GroupState::Online }, out);
        self.next_regroup(out);
    }

    /// Leader: moves the core group because one of its resources has failed.
    pub(crate) fn fail_over_core(&mut self, to: NodeId, out: &mut Vec<Output>) {
        self.begin_deadline(Deadline::CoreFailover { node: self.me, epoch: self.db.tag.epoch }, out);
        self.move_core(Some(to), out);
    }

    /// Leader: moves the core group to a node that has not yet failed to reach the witness. Returns false if there is
    /// none, or the group has used up its failovers.
    pub(crate) fn move_core_for_witness(&mut self, out: &mut Vec<Output>) -> bool {
        if !self.db.may_core_fail_over() {
            return false;
        }
        // The cluster does not give up a working address for a witness that it can do without.
        let keeps_address = |node: &NodeId| !self.address_fails_on(*node) || self.address_fails_on(self.me);
        let untried = self.candidates().minus(self.witness.unreachable_from());
        let candidates = untried.iter().filter(keeps_address).collect();
        let to = self.choose_among(CORE_GROUP, Occasion::Leave, candidates);
        to.inspect(|to| self.fail_over_core(*to, out)).is_some()
    }

    pub(crate) fn order_move(&mut self, id: GroupId, to: NodeId, kind: MoveKind, out: &mut Vec<Output>) {
        let Some(from) = self.owner_of(id) else { return };
        let runs = self.db.groups.get(&id).is_some_and(|group| !group.is_partly_off());
        let can_live = self.rules().live_migration && runs && self.vm_of(id).is_some();
        let kind = if kind == MoveKind::Live && !can_live { MoveKind::Quick } else { kind };
        // A live migration finds the lock by itself.
        if kind != MoveKind::Live && self.is_held_by_backup(id) {
            return self.on_move_failed(from, id, to, VmFailure::Locked, out);
        }
        if let Some(leader) = &mut self.leader {
            leader
                .moves
                .planned
                .insert(id, Move { from, to, kind, started: false, is_network_critical: false });
        }
        self.run_moves(out);
    }

    /// A backup keeps a running VM on its node (facts: space §1), unless that node leaves or is drained by force.
    fn is_held_by_backup(&self, id: GroupId) -> bool {
        self.db.groups.get(&id).is_some_and(|group| {
            let is_forced = self.db.nodes.get(&group.owner).is_some_and(|entry| entry.plan.force);
            group.state == GroupState::Online
                && group.kind.vms().any(|vm| self.locked_vms.contains(&vm))
                && !self.is_leaving(group.owner)
                && !(is_forced && self.is_draining(group.owner))
        })
    }

    /// Leader: takes over a move from the previous view.
    pub(crate) fn resume_move(&mut self, id: GroupId, to: NodeId, kind: MoveKind, started: bool) {
        if let Some((from, leader)) = self.owner_of(id).zip(self.leader.as_mut()) {
            leader.moves.planned.insert(id, Move { from, to, kind, started, is_network_critical: false });
        }
    }

    /// Leader: starts the moves whose nodes are free. A node takes part in as many live migrations as the version
    /// allows (facts: migration §3); saving and restoring is not limited.
    pub(crate) fn run_moves(&mut self, out: &mut Vec<Output>) {
        while let Some((id, next)) = self.leader.as_mut().and_then(|leader| leader.moves.start_next(&self.db))
        {
            self.flush(out);
            self.send(next.from, Message::Move { group: id, to: next.to, kind: next.kind }, out);
        }
    }

    /// Leader: a move is over, however it ended.
    pub(crate) fn end_move(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let ended = self.leader.as_mut().is_some_and(|leader| leader.moves.planned.remove(&id).is_some());
        if ended {
            self.take_placement(id, None);
            self.run_moves(out);
        }
    }

    /// Leader: an administrator cancels a live migration.
    pub(crate) fn cancel_move(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let planned = self.leader.as_ref().and_then(|leader| leader.moves.planned.get(&id)).copied();
        match planned {
            Some(planned) if !planned.started => {
                self.on_move_failed(planned.from, id, planned.to, VmFailure::Cancelled, out)
            }
            _ => match self.owner_of(id) {
                Some(owner) => self.send(owner, Message::CancelMove(id), out),
                None => log_event(ClusterEvent::OrderIgnored, out),
            },
        }
    }

    /// Leader: drops the queued moves, and cancels the live migrations under way.
    pub(crate) fn cancel_all_moves(&mut self, out: &mut Vec<Output>) {
        let Some(leader) = &mut self.leader else { return };
        leader.moves.planned.retain(|_, planned| planned.started);
        let live = leader.moves.planned.iter().filter(|(_, planned)| planned.kind == MoveKind::Live);
        let live: Vec<GroupId> = live.map(|(id, _)| *id).collect();
        live.into_iter().for_each(|id| self.cancel_move(id, out));
    }

    /// Leader: the owner has taken a group offline so that it can start elsewhere.
    pub(crate) fn on_hand_over(&mut self, from: NodeId, id: GroupId, to: NodeId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id).filter(|group| group.owner == from) else { return };
        if group.state != GroupState::OfflinePending {
            return;
        }
        let candidates = self.candidates();
        let leaving = self.is_leaving(from);
        let wanted = group.wanted;
        let to = if candidates.contains(to) { Some(to) } else { self.choose_node(id, Occasion::Leave) };
        let online = wanted == Wanted::Online && (to.is_some() || !leaving);
        let state = if online { GroupState::OnlinePending } else { GroupState::Offline };
        self.change(Change::Owner { group: id, to: to.unwrap_or(from), state }, out);
        self.end_move(id, out);
    }

    /// Leader: a VM runs on its destination.
    pub(crate) fn on_moved(&mut self, from: NodeId, id: GroupId, to: NodeId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id) else { return };
        let running = matches!(group.state, GroupState::Online | GroupState::Moving);
        if running && (from == group.owner || from == to) && self.members().contains(to) {
            let state = state_after_migration(group.wanted);
            self.change(Change::Owner { group: id, to, state }, out);
        }
        self.end_move(id, out);
    }

    /// Leader: a move has failed, and the group stays on its owner.
    pub(crate) fn on_move_failed(
        &mut self,
        from: NodeId,
        id: GroupId,
        to: NodeId,
        failure: VmFailure,
        out: &mut Vec<Output>,
    ) {
        if self.owner_of(id) != Some(from) {
            return;
        }
        log_event(ClusterEvent::MoveFailed { group: id, to, failure }, out);
        if self.is_draining(from) {
            log_event(ClusterEvent::DrainMoveFailed { group: id, node: from }, out);
        }
        if let Some(group) = self.db.groups.get(&id).filter(|group| group.state == GroupState::Moving) {
            self.change(Change::State(id, state_after_migration(group.wanted)), out);
        }
        if let Some(leader) = &mut self.leader {
            leader.moves.failed.insert(id);
        }
        self.end_move(id, out);
    }

    /// Leader: repeats the moves under way, in case a message was lost.
    pub(crate) fn repeat_moves(&mut self, out: &mut Vec<Output>) {
        let Some(leader) = &self.leader else { return };
        let started: Vec<GroupId> =
            leader.moves.planned.iter().filter(|(_, planned)| planned.started).map(|(id, _)| *id).collect();
        started.into_iter().for_each(|id| self.repeat_move(id, out));
    }

    /// Leader: repeats a move that its owner seems to have missed, or drops one that is obsolete.
    fn repeat_move(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let state = self.state_of(id);
        let Some(planned) = self.leader.as_ref().and_then(|leader| leader.moves.planned.get(&id)).copied()
        else {
            return;
        };
        let gone = !self.members().contains(planned.from) || self.owner_of(id) != Some(planned.from);
        match state {
            Some(GroupState::Online | GroupState::Failed) if !gone => {
                let message = Message::Move { group: id, to: planned.to, kind: planned.kind };
                self.send(planned.from, message, out);
            }
            Some(GroupState::Moving | GroupState::OfflinePending) if !gone => (),
            Some(_) | None => self.end_move(id, out),
        }
    }
}
