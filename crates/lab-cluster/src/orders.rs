//! Administrators' orders, and how the leader carries them out.

use lab_units::{GroupId, Name, NodeId, NodeSet, VmId, WindowsVersion};

use crate::database::{CORE_GROUP, Change, Drain, Group, GroupKind, GroupState, Wanted, Witness};
use crate::io::{ClusterEvent, MoveKind, Output};
use crate::message::Message;
use crate::policy::{DrainPlan, Failback, Setting};
use crate::property::Property;
use crate::roles::affinity::RuleChange;
use crate::roles::built_in::{BuiltIn, BuiltInAction};
use crate::roles::fault_domains::DomainChange;
use crate::roles::group_sets::SetChange;
use crate::roles::motive::{Motive, state_motive};
use crate::roles::placement::possible_among;
use crate::running::{Running, log_event};

/// An administrator's order to a running cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Order {
    /// Put a new group into the database.
    AddGroup(GroupId, Box<Group>),
    /// Take a group out of the database.
    RemoveGroup(GroupId),
    /// Change a group's kind, for example from disk to CSV.
    ChangeKind(GroupId, GroupKind),
    /// Bring a group online.
    Online(GroupId),
    /// Take a group offline; a VM is saved.
    Offline(GroupId),
    /// Move a group to a node.
    Move {
        group: GroupId,
        /// Where to; `None`: the cluster chooses.
        to: Option<NodeId>,
        kind: MoveKind,
    },
    /// Cancel the live migration of a group.
    CancelMove(GroupId),
    /// Set the priority of a group.
    SetPriority(GroupId, u32),
    /// Set the nodes a group prefers, in order.
    SetPreferred(GroupId, Vec<NodeId>),
    /// Set the nodes that may own a group; empty means all.
    SetPossible(GroupId, NodeSet),
    /// Configure the witness and model.
    SetQuorum { witness: Option<Witness>, disk_only: bool },
    /// Configure a node's vote, 0 or 1.
    SetNodeWeight(NodeId, u32),
    /// Switch dynamic quorum on or off.
    SetDynamicQuorum(bool),
    /// Choose the node that loses its vote first in a tie.
    SetLowerPriority(Option<NodeId>),
    /// Set a common property.
    SetProperty(Property, u32),
    /// Add a node to the cluster.
    AddNode(NodeId),
    /// Take a node out of the cluster for good.
    Evict(NodeId),
    /// Pause a node; with `drain` its groups are moved off.
    Pause { node: NodeId, drain: bool },
    /// Let a paused node take groups again.
    Resume(NodeId),
    /// Set a node's limit on simultaneous live migrations (2012 and later).
    SetMigrationLimit(NodeId, u32),
    /// Let a quarantined node join again.
    ClearQuarantine(NodeId),
    /// Resume a node and move its drained groups back.
    ResumeAnd { node: NodeId, failback: Failback },
    /// Pause a node and move its groups off according to a plan.
    Drain { node: NodeId, plan: DrainPlan },
    /// Set a setting of a group.
    SetGroup(GroupId, Setting, u32),
    /// Make a resource of a group fail once.
    Fail {
        group: GroupId,
        /// The VM to fail; `None` for the disk or service.
        vm: Option<VmId>,
    },
    /// Set the anti-affinity class names of a group.
    SetClasses(GroupId, Vec<Name>),
    /// Change an affinity rule.
    SetRule(Name, RuleChange),
    /// Move a group whatever the affinity rules say.
    MoveAlone { group: GroupId, to: NodeId, kind: MoveKind },
    /// Starts a group on its owner even against an affinity rule.
    OnlineAlone(GroupId),
    /// Changes a group set.
    ChangeSet(Name, SetChange),
    /// Changes the fault domains.
    ChangeDomain(DomainChange),
    /// Raises the functional level to this version.
    RaiseLevel(WindowsVersion),
    /// Takes the witness offline. [`Order::Online`] for the core group brings it online again.
    StopWitness,
    /// Starts, stops or moves a group in which the lab runs nothing.
    BuiltIn(BuiltIn, BuiltInAction),
}

/// What an order concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderSubject {
    /// What a group consists of, and whether and where it runs.
    Group(GroupId),
    GroupSetting(GroupId),
    /// Whether a node is a member, and whether it takes groups.
    Node(NodeId),
    /// The witness, or which nodes have a vote.
    Votes,
    /// Any other setting of the cluster or of a node.
    OtherSetting,
}

impl Order {
    pub fn subject(&self) -> OrderSubject {
        match self {
            Self::AddGroup(group, _)
            | Self::RemoveGroup(group)
            | Self::ChangeKind(group, _)
            | Self::Online(group)
            | Self::OnlineAlone(group)
            | Self::Offline(group)
            | Self::Move { group, .. }
            | Self::MoveAlone { group, .. }
            | Self::CancelMove(group)
            | Self::Fail { group, .. } => OrderSubject::Group(*group),
            Self::StopWitness => OrderSubject::Group(CORE_GROUP),
            Self::SetPriority(group, _)
            | Self::SetPreferred(group, _)
            | Self::SetPossible(group, _)
            | Self::SetGroup(group, ..)
            | Self::SetClasses(group, _) => OrderSubject::GroupSetting(*group),
            Self::AddNode(node)
            | Self::Evict(node)
            | Self::Pause { node, .. }
            | Self::Drain { node, .. }
            | Self::Resume(node)
            | Self::ResumeAnd { node, .. }
            | Self::ClearQuarantine(node) => OrderSubject::Node(*node),
            Self::SetQuorum { .. } | Self::SetNodeWeight(..) | Self::SetDynamicQuorum(_) => {
                OrderSubject::Votes
            }
            Self::SetLowerPriority(_)
            | Self::SetProperty(..)
            | Self::SetRule(..)
            | Self::ChangeSet(..)
            | Self::ChangeDomain(_)
            | Self::RaiseLevel(_)
            | Self::BuiltIn(..)
            | Self::SetMigrationLimit(..) => OrderSubject::OtherSetting,
        }
    }

    pub fn group(&self) -> Option<GroupId> {
        match self.subject() {
            OrderSubject::Group(group) | OrderSubject::GroupSetting(group) => Some(group),
            OrderSubject::Node(_) | OrderSubject::Votes | OrderSubject::OtherSetting => None,
        }
    }
}

impl Running {
    pub(crate) fn on_order(&mut self, order: Order, out: &mut Vec<Output>) {
        if !self.is_applicable(&order) {
            return log_event(ClusterEvent::OrderIgnored, out);
        }
        match order {
            Order::AddGroup(id, group) if self.is_still_witness(&group.kind) => {
                self.defer_former_witness(id, group)
            }
            Order::AddGroup(id, group) => self.add_group(id, *group, out),
            Order::RemoveGroup(id) => {
                self.change(Change::RemoveGroup(id), out);
                self.end_move(id, out);
            }
            Order::ChangeKind(id, kind) => self.change_kind(id, kind, out),
            Order::Online(id) => self.bring_online(id, out),
            Order::Offline(id) => {
                state_motive(id, Motive::Order, out);
                self.bring_offline(id, out)
            }
            Order::Move { group, to, kind } => {
                self.move_group(group, to, kind, Motive::Order, out);
                self.move_companions(group, kind, out);
            }
            Order::OnlineAlone(id) => self.start_in_place(id, out),
            Order::ChangeSet(name, change) => self.change(Change::Set(name, change), out),
            Order::ChangeDomain(change) => self.change(Change::Domain(change), out),
            Order::RaiseLevel(version) => self.change(Change::Level(version), out),
            Order::MoveAlone { group, to, kind } => {
                self.move_group(group, Some(to), kind, Motive::Order, out)
            }
            Order::SetClasses(id, names) => self.change(Change::Classes(id, names), out),
            Order::SetRule(name, change) => self.change(Change::Rule(name, change), out),
            Order::CancelMove(id) => self.cancel_move(id, out),
            Order::SetPriority(id, priority) => self.change(Change::Priority(id, priority), out),
            Order::SetPreferred(id, preferred) => self.change(Change::Preferred(id, preferred), out),
            Order::SetPossible(id, possible) => {
                self.change(Change::Possible(id, possible), out);
                // A role that had no node has no timer running.
                if self.state_of(id) == Some(GroupState::Failed) {
                    self.retry_later(id, out);
                }
            }
            Order::SetQuorum { witness, disk_only } => self.set_quorum(witness, disk_only, out),
            Order::BuiltIn(group, action) => self.change(Change::BuiltIn(group, action), out),
            Order::StopWitness => self.stop_witness(out),
            Order::SetNodeWeight(node, weight) => self.set_weight(node, weight.min(1), out),
            Order::SetDynamicQuorum(dynamic) => self.change(Change::DynamicQuorum(dynamic), out),
            Order::SetLowerPriority(node) => self.change(Change::LowerPriority(node), out),
            Order::SetProperty(property, value) => self.change(Change::Property(property, value), out),
            Order::AddNode(node) => self.add_node(node, out),
            Order::Evict(node) => self.evict(node, out),
            Order::Pause { node, drain } => {
                self.forget_drain_plan(node, out);
                self.pause(node, drain, out);
            }
            Order::Resume(node) => self.resume(node, out),
            Order::ResumeAnd { node, failback } => {
                self.plan_return_of_drained(node, failback);
                self.resume(node, out);
            }
            Order::Drain { node, plan } => {
                self.change(Change::DrainPlan(node, plan), out);
                self.pause(node, true, out);
            }
            Order::SetGroup(id, setting, value) => self.change(Change::Setting(id, setting, value), out),
            Order::Fail { group, vm } => self.order_failure(group, vm, out),
            Order::SetMigrationLimit(node, limit) => {
                self.change(Change::Migrations(node, limit), out);
                self.run_moves(out);
            }
            Order::ClearQuarantine(node) => self.clear_quarantine(node, out),
        }
    }

    /// False if the order names a group or node that does not exist, needs a feature that this version lacks, or
    /// would stop a witness that is needed or drain the last node that is up.
    fn is_applicable(&self, order: &Order) -> bool {
        match order {
            Order::ChangeKind(id, kind) => {
                let is_free =
                    |lun| self.group_of_lun(lun).is_none_or(|other| other == *id || self.is_disk(other));
                self.db.groups.contains_key(id) && self.supports_kind(kind) && kind.luns().all(is_free)
            }
            Order::RemoveGroup(id)
            | Order::Online(id)
            | Order::OnlineAlone(id)
            | Order::Offline(id)
            | Order::Move { group: id, .. }
            | Order::CancelMove(id)
            | Order::SetPriority(id, _)
            | Order::SetPreferred(id, _)
            | Order::SetPossible(id, _)
            | Order::SetClasses(id, _)
            | Order::MoveAlone { group: id, .. }
            | Order::Fail { group: id, .. } => self.db.groups.contains_key(id),
            Order::SetGroup(id, setting, value) => setting.takes(*value) && self.db.groups.contains_key(id),
            Order::Pause { node, drain: true } | Order::Drain { node, .. } => {
                self.db.nodes.contains_key(node) && self.db.has_other_node_up(self.members(), *node)
            }
            Order::SetNodeWeight(node, _)
            | Order::SetLowerPriority(Some(node))
            | Order::Evict(node)
            | Order::Pause { node, drain: false }
            | Order::Resume(node)
            | Order::ResumeAnd { node, .. }
            | Order::ClearQuarantine(node) => self.db.nodes.contains_key(node),
            Order::AddGroup(id, group) => {
                let waits = self.leader.as_ref().is_some_and(|leader| leader.votes.defers_quorum());
                !self.db.groups.contains_key(id)
                    && group.kind != GroupKind::Core
                    && self.supports_kind(&group.kind)
                    && (waits || !self.is_still_witness(&group.kind))
                    && group.kind.luns().all(|lun| self.group_of_lun(lun).is_none())
            }
            Order::AddNode(node) => {
                !self.db.nodes.contains_key(node) && (self.db.nodes.len() as u32) < self.rules().max_nodes
            }
            Order::SetMigrationLimit(node, limit) => {
                self.rules().queues_migrations && *limit > 0 && self.db.nodes.contains_key(node)
            }
            Order::ChangeSet(name, change) => {
                let mut sets = self.db.sets.clone();
                sets.change(name, change);
                self.rules().group_sets && !sets.has_cycle()
            }
            Order::ChangeDomain(_) => self.rules().fault_domains,
            Order::RaiseLevel(version) => *version > self.db.version,
            Order::SetRule(..) => self.rules().affinity_rules,
            Order::SetDynamicQuorum(_) => self.rules().dynamic_quorum,
            Order::SetQuorum { witness, disk_only } => match witness {
                Some(Witness::Cloud) => self.rules().cloud_witness && !disk_only,
                Some(Witness::FileShare) | None => !disk_only,
                Some(Witness::Disk(_)) => true,
            },
            Order::StopWitness => self.db.can_spare_witness(self.members()),
            Order::SetProperty(property, value) => property.takes(self.db.version, *value),
            Order::BuiltIn(_, BuiltInAction::Move(to)) => self.candidates().contains(*to),
            Order::BuiltIn(..) | Order::SetLowerPriority(None) => true,
        }
    }

    fn is_disk(&self, id: GroupId) -> bool {
        matches!(self.db.groups.get(&id), Some(group) if matches!(group.kind, GroupKind::Disk(_)))
    }

    /// Shared volumes came with 2008 R2.
    fn supports_kind(&self, kind: &GroupKind) -> bool {
        self.rules().csv || !matches!(kind, GroupKind::Csv(..))
    }

    pub(crate) fn add_group(&mut self, id: GroupId, mut group: Group, out: &mut Vec<Output>) {
        // A clustered VM does not outlast the membership of its node.
        if !self.members().contains(group.owner) {
            (group.owner, group.state) = (self.me, GroupState::Offline);
        }
        group.policy.version = self.db.version;
        self.raise_thresholds_for_vms(&group.kind, out);
        let runs = group.state == GroupState::Online && matches!(group.kind, GroupKind::Vm(..));
        if !runs {
            let online = group.wanted == Wanted::Online;
            group.state = if online { GroupState::OnlinePending } else { GroupState::Offline };
        }
        self.change(Change::PutGroup(id, Box::new(group)), out);
    }

    /// Changes a group's kind. A disk that joins a role loses its own group; a disk that leaves a role is released. If
    /// a stopped VM gains disks, they come online with its configuration, but the VM stays off.
    fn change_kind(&mut self, id: GroupId, kind: GroupKind, out: &mut Vec<Output>) {
        self.raise_thresholds_for_vms(&kind, out);
        let Some(before) = self.db.groups.get(&id) else { return };
        let is_taken = |(other, group): &(GroupId, &Group)| {
            *other != id && matches!(group.kind, GroupKind::Disk(lun) if kind.holds(lun))
        };
        let taken: Vec<GroupId> =
            self.db.owned().disks(&self.db).filter(is_taken).map(|(group, _)| group).collect();
        let was_off = before.state == GroupState::Offline;
        let gains_disks = matches!(before.kind, GroupKind::Vm(..)) && kind.lun().is_some();
        let goes_off = before.is_partly_off() && matches!(kind, GroupKind::Vm(..));
        taken.into_iter().for_each(|disk| self.change(Change::RemoveGroup(disk), out));
        self.change(Change::Kind(id, kind), out);
        if gains_disks && was_off {
            self.change(Change::Wanted(id, Wanted::Online), out);
            self.change(Change::State(id, GroupState::OnlinePending), out);
        } else if goes_off {
            self.change(Change::Wanted(id, Wanted::Offline), out);
            self.change(Change::State(id, GroupState::OfflinePending), out);
        }
    }

    /// Raises the heartbeat thresholds if this is the cluster's first VM and its version requires that.
    fn raise_thresholds_for_vms(&mut self, kind: &GroupKind, out: &mut Vec<Output>) {
        let changes = if kind.has_vms() { self.db.thresholds_for_vms() } else { Vec::new() };
        for (property, value) in changes {
            self.change(Change::Property(property, value), out);
        }
    }

    /// Starts a group on its owner, or else on any possible owner, whatever the affinity rules say.
    fn start_in_place(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id) else { return };
        if id == CORE_GROUP || !group.is_down() {
            return self.bring_online(id, out);
        }
        let to = Some(group.owner)
            .filter(|owner| possible_among(group, self.candidates()).contains(*owner))
            .or(possible_among(group, self.candidates()).lowest());
        let Some(to) = to else { return log_event(ClusterEvent::OrderIgnored, out) };
        self.change(Change::Wanted(id, Wanted::Online), out);
        self.want_all_vms(id, out);
        self.start_providers(id, out);
        state_motive(id, Motive::Order, out);
        self.start_on(id, to, out);
    }

    pub(crate) fn bring_online(&mut self, id: GroupId, out: &mut Vec<Output>) {
        if id == CORE_GROUP {
            return self.restart_witness(out);
        }
        self.change(Change::Wanted(id, Wanted::Online), out);
        self.want_all_vms(id, out);
        self.start_providers(id, out);
        let Some(group) = self.db.groups.get(&id) else { return };
        match group.state {
            GroupState::Offline | GroupState::Failed => {
                state_motive(id, Motive::Order, out);
                self.start_group(id, out)
            }
            GroupState::Online
            | GroupState::OnlinePending
            | GroupState::OfflinePending
            | GroupState::Moving => (),
        }
    }

    fn bring_offline(&mut self, id: GroupId, out: &mut Vec<Output>) {
        if self.leader.as_ref().is_some_and(|leader| leader.moves.is_queued(id)) {
            self.end_move(id, out);
        }
        let Some(group) = self.db.groups.get(&id) else { return };
        match group.state {
            GroupState::Online | GroupState::OnlinePending if group.kind != GroupKind::Core => {
                self.change(Change::Wanted(id, Wanted::Offline), out);
                self.change(Change::State(id, GroupState::OfflinePending), out);
            }
            GroupState::Failed => {
                let holds = self.may_hold_disk(id);
                let state = if holds { GroupState::OfflinePending } else { GroupState::Offline };
                self.change(Change::Wanted(id, Wanted::Offline), out);
                self.change(Change::State(id, state), out);
            }
            GroupState::Offline | GroupState::OfflinePending => {
                self.change(Change::Wanted(id, Wanted::Offline), out);
            }
            // The core group cannot go offline, and a migrating VM stays online until it has arrived.
            GroupState::Online | GroupState::OnlinePending | GroupState::Moving => {
                log_event(ClusterEvent::OrderIgnored, out)
            }
        }
    }

    fn add_node(&mut self, node: NodeId, out: &mut Vec<Output>) {
        self.change(Change::AddNode(node), out);
        self.flush(out);
        out.push(Output::Send { to: node, message: Message::Welcome(std::sync::Arc::clone(&self.db)) });
    }

    /// Leader: takes the stopped groups of evicted nodes that no other node could take, so that every owner is a node.
    pub(crate) fn adopt_orphans(&mut self, out: &mut Vec<Output>) {
        let is_orphan = |group: &Group| group.is_down() && !self.db.node_set().contains(group.owner);
        let orphans = self.db.groups.iter().filter(|(_, group)| is_orphan(group));
        let orphans: Vec<(GroupId, GroupState)> = orphans.map(|(id, group)| (*id, group.state)).collect();
        for (group, state) in orphans {
            self.change(Change::Owner { group, to: self.me, state }, out);
        }
    }

    fn pause(&mut self, node: NodeId, drain: bool, out: &mut Vec<Output>) {
        // Logged even if the node is paused already, because the explanation of a drain begins at this event.
        self.change(Change::Paused(node, true), out);
        if drain && self.rules().drain {
            if let Some(leader) = &mut self.leader {
                leader.moves.on_drain();
            }
            self.change(Change::Drain(node, Drain::InProgress), out);
        }
    }

    fn resume(&mut self, node: NodeId, out: &mut Vec<Output>) {
        self.change(Change::Paused(node, false), out);
        self.change(Change::Drain(node, Drain::NotInitiated), out);
        self.forget_drain_plan(node, out);
        self.retry_all_failed(out);
    }

    /// The target and the force of one drain do not hold for the next.
    fn forget_drain_plan(&mut self, node: NodeId, out: &mut Vec<Output>) {
        if self.db.nodes.get(&node).is_some_and(|entry| entry.plan != DrainPlan::default()) {
            self.change(Change::DrainPlan(node, DrainPlan::default()), out);
        }
    }

    /// Leader: retries the failed groups, because a node may be available for them now.
    pub(crate) fn retry_all_failed(&mut self, out: &mut Vec<Output>) {
        let failed: Vec<GroupId> = self
            .db
            .groups
            .iter()
            .filter(|(_, group)| group.state == GroupState::Failed && group.waits.is_none())
            .map(|(id, _)| *id)
            .collect();
        failed.into_iter().for_each(|id| self.retry_failed(id, out));
    }
}
