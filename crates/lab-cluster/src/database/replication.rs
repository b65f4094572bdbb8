//! Changes of the database: made by the leader, applied by every member in the same order.

use std::sync::Arc;

use lab_units::{GroupId, NodeId, NodeSet};

use crate::database::batch::Batch;
use crate::database::index::{Owned, Pending};
use crate::database::{Change, Database, Drain, GroupState, Tag};
use crate::io::{ClusterEvent, Output, VmOrder};
use crate::message::Message;
use crate::running::{Derived, Running, log_event};

/// This node's copy of the database, with its summaries. Other modules read it, and write through [`Running::change`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Replica {
    current: Arc<Database>,
    pending: Pending,
    owned: Owned,
    node_set: Derived<NodeSet>,
    /// Changes made here as leader in this step and not sent yet.
    batch: Vec<Change>,

    /// The database before them; `None` between two steps.
    unchanged: Derived<Option<Arc<Database>>>,
}

impl Replica {
    pub(crate) fn new(current: Arc<Database>, me: NodeId) -> Self {
        Self {
            pending: Pending::of(&current),
            owned: Owned::of(&current, me),
            node_set: Derived(current.all_nodes()),
            batch: Vec::new(),
            unchanged: Derived(None),
            current,
        }
    }

    pub(crate) fn pending(&self) -> Pending {
        self.pending
    }

    pub(crate) fn owned(&self) -> &Owned {
        &self.owned
    }

    pub(crate) fn node_set(&self) -> NodeSet {
        self.node_set.0
    }

    /// True if all changes made here have been sent to the members.
    pub(crate) fn is_flushed(&self) -> bool {
        self.batch.is_empty()
    }

    /// Stores the promise for a regroup and returns its epoch. A promise is never lowered.
    pub(crate) fn promise(&mut self, epoch: u64) -> u64 {
        let database = Arc::make_mut(&mut self.current);
        database.promised = database.promised.max(epoch);
        database.promised
    }
}

impl std::ops::Deref for Replica {
    type Target = Arc<Database>;

    fn deref(&self) -> &Arc<Database> {
        &self.current
    }
}

impl Running {
    /// Leader: logs and applies a change, and acts on it locally.
    pub(crate) fn change(&mut self, change: Change, out: &mut Vec<Output>) {
        debug_assert!(self.leader.is_some(), "only a leader changes the database: {change:?}");
        if self.db.batch.is_empty() {
            self.db.unchanged = Derived(Some(Arc::clone(&self.db)));
        }
        self.log_change(&change, out);
        self.apply(&change);
        self.db.batch.push(change.clone());
        self.act_on_change(&change, out);
    }

    /// Acts on a database change on this node.
    fn act_on_change(&mut self, change: &Change, out: &mut Vec<Output>) {
        if matches!(change, Change::Kind(..)) {
            self.release_unknown_disks(out);
        }
        // The VM may have stopped while the change was on its way, when no role was here to take the report.
        if let Some((_, vm)) = self.vm_adopted_by(change) {
            out.push(Output::Vm { vm, order: VmOrder::Resume });
        }
        if let Some(group) = change.group() {
            self.drive(group, out);
        }
    }

    fn apply(&mut self, change: &Change) {
        let group = change.group();
        if let Some(group) = group {
            self.db.pending.remove(&self.db.current, group);
            self.count_load(group, -1);
        }
        Arc::make_mut(&mut self.db.current).apply(change);
        if let Some(group) = group {
            self.db.pending.add(&self.db.current, group);
            self.count_load(group, 1);
        }
        if let Some(leader) = &mut self.leader {
            // While hundreds of roles come online, recheck the waiting roles only after the last.
            leader.may_help.0 |=
                !matches!(change, Change::State(_, GroupState::Online)) || self.db.pending.is_empty();
        }
        self.update_local_state(change);
    }

    fn count_load(&mut self, id: GroupId, sign: i32) {
        if let Some((leader, group)) = self.leader.as_mut().zip(self.db.groups.get(&id)) {
            leader.load.0.count(id, group, sign);
        }
    }

    /// Updates the node's own state after a database change.
    fn update_local_state(&mut self, change: &Change) {
        if matches!(change, Change::Quorum { .. }) {
            self.witness.start_round();
        }
        if matches!(change, Change::AddNode(_) | Change::RemoveNode(_)) {
            self.db.node_set = Derived(self.db.all_nodes());
        }
        self.adopt_running_vm(change);
        let keeps_owner_and_disks = matches!(change, Change::State(..) | Change::Wanted(..));
        if let Some(group) = change.group().filter(|_| !keeps_owner_and_disks) {
            self.db.owned.update(&self.db.current, self.me, group);
        }
    }

    fn apply_all(&mut self, changes: &Batch) {
        match changes.known_result(&self.db) {
            Some((database, pending)) => {
                self.db.current = Arc::clone(database);
                self.db.pending = pending;
                changes.iter().for_each(|change| self.update_local_state(change));
            }
            None => changes.iter().for_each(|change| self.apply(change)),
        }
    }

    /// Only the leader logs a change, so that it appears once.
    fn log_change(&mut self, change: &Change, out: &mut Vec<Output>) {
        let reasons = if let Change::Owner { group, to, .. } = change {
            self.take_placement(*group, Some(*to))
        } else {
            None
        };
        // The move of an isolated node's VM is over, but nobody knows whether that VM runs.
        if matches!(change, Change::State(id, GroupState::Online) if self.is_unmonitored(*id)) {
            return;
        }
        let group = change.group().and_then(|id| self.db.groups.get(&id));
        let mut log_state = |group, before: Option<GroupState>, state| {
            if before != Some(state) {
                log_event(ClusterEvent::GroupState { group, state }, out);
            }
        };
        match change {
            Change::Owner { group: id, to, state } => {
                log_state(*id, group.map(|group| group.state), *state);
                if let Some(from) = group.map(|group| group.owner).filter(|from| from != to) {
                    log_event(ClusterEvent::GroupOwner { group: *id, from, to: *to, reasons }, out);
                }
            }
            Change::State(id, state) => log_state(*id, group.map(|group| group.state), *state),
            Change::PutGroup(id, new) => log_state(*id, group.map(|group| group.state), new.state),
            Change::Paused(node, paused) => {
                log_event(ClusterEvent::NodePaused { node: *node, paused: *paused }, out)
            }
            Change::ProposeVotes(votes) => {
                log_event(ClusterEvent::VotesAdjusted { nodes: votes.nodes, witness: votes.witness.0 }, out);
            }
            Change::Drain(node, drain) if *drain != Drain::NotInitiated => {
                log_event(ClusterEvent::NodeDrain { node: *node, drain: *drain }, out);
            }
            Change::Level(version) => log_event(ClusterEvent::LevelRaised(*version), out),
            Change::RemoveNode(node) => log_event(ClusterEvent::NodeEvicted(*node), out),
            Change::Interface(network, node, state) => {
                log_event(ClusterEvent::Interface { network: *network, node: *node, state: *state }, out);
            }
            Change::Network(network, state) => {
                log_event(ClusterEvent::Network { network: *network, state: *state }, out);
            }
            Change::RemoveGroup(_)
            | Change::Kind(..)
            | Change::Wanted(..)
            | Change::Priority(..)
            | Change::Preferred(..)
            | Change::Possible(..)
            | Change::Quorum { .. }
            | Change::Weight(..)
            | Change::DynamicQuorum(_)
            | Change::LowerPriority(_)
            | Change::Property(..)
            | Change::Begin(..)
            | Change::End(_)
            | Change::AddNode(_)
            | Change::Drain(..)
            | Change::DrainPlan(..)
            | Change::Classes(..)
            | Change::Rule(..)
            | Change::Wait(..)
            | Change::Set(..)
            | Change::SetReady(..)
            | Change::Domain(_)
            | Change::Setting(..)
            | Change::Migrations(..)
            | Change::Tasks(_)
            | Change::ShareFailed(_)
            | Change::BuiltIn(..)
            | Change::CommitVotes => (),
        }
    }

    /// Leader: sends this step's changes to the members, and updates the witness.
    pub(crate) fn flush(&mut self, out: &mut Vec<Output>) {
        if self.db.batch.is_empty() {
            return;
        }
        let Some(before) = std::mem::take(&mut self.db.unchanged).0 else { return };
        let after = before.tag;
        let changes = Batch::new(std::mem::take(&mut self.db.batch), before, &self.db, self.db.pending);
        self.send_to_members(Message::Update { after, changes: Arc::new(changes) }, out);
        self.write_witness(out);
    }

    pub(crate) fn on_update(&mut self, from: NodeId, after: Tag, changes: &Batch, out: &mut Vec<Output>) {
        // A node in a regroup has promised to take no more updates.
        if self.current_leader() != Some(from) || self.leads() {
            return;
        }
        if self.db.tag != after {
            let known = Tag { change: after.change + changes.len() as u64, ..after };
            if self.db.tag < known {
                self.send(from, Message::NeedDatabase, out);
            }
            return;
        }
        self.apply_all(changes);
        if changes.iter().any(|change| matches!(change, Change::ProposeVotes(_))) {
            self.send(from, Message::Stored(self.db.tag), out);
        }
        changes.iter().for_each(|change| self.act_on_change(change, out));
        self.drive_queued(out);
    }

    /// Stores an update that is only about other nodes' VMs, and returns true. Otherwise it changes nothing.
    pub(crate) fn overhear(&mut self, from: NodeId, changes: &Batch) -> bool {
        let Some((database, pending)) = changes.known_result(&self.db) else { return false };
        let is_bystander = !changes.concerns(self.me)
            && self.is_idle()
            && self.current_leader() == Some(from)
            && self.db.node_set().contains(from)
            && self.hosting.ignores(changes);
        if is_bystander {
            (self.db.current, self.db.pending) = (Arc::clone(database), pending);
            self.deadlines.mark_current(&self.db);
        }
        is_bystander
    }

    pub(crate) fn on_need_database(&mut self, from: NodeId, out: &mut Vec<Output>) {
        if self.leads() && self.members().contains(from) {
            self.flush(out);
            out.push(Output::Send { to: from, message: Message::Snapshot(Arc::clone(&self.db)) });
        }
    }

    pub(crate) fn on_snapshot(&mut self, from: NodeId, database: Arc<Database>, out: &mut Vec<Output>) {
        if self.current_leader() != Some(from) || database.tag <= self.db.tag {
            return;
        }
        self.adopt_database(&database);
        self.send(from, Message::Stored(self.db.tag), out);
        self.drive_all(out);
    }

    /// Replaces the whole database, but keeps this node's own promise.
    pub(crate) fn adopt_database(&mut self, database: &Arc<Database>) {
        let promised = self.db.promised.max(database.tag.epoch);
        self.db.current = Arc::clone(database);
        if self.db.promised != promised {
            Arc::make_mut(&mut self.db.current).promised = promised;
        }
        self.db.pending = Pending::of(&self.db);
        self.db.owned = Owned::of(&self.db, self.me);
        self.db.node_set = Derived(self.db.all_nodes());
    }
}
