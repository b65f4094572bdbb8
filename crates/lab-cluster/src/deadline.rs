//! Compute resiliency: deadlines for isolated, quarantined and awaited nodes (facts: membership §5; 2016 and later).
//!
//! ```text
//!            leaves ungracefully                        back in the view
//!   member ------------------------> Isolated ------------------------------> its VMs are monitored again
//!      ^                                |  the period ends: its VMs go elsewhere
//!      |                                v
//!      +--- joins ---  out  <--- Quarantined (third such leave within an hour; it may join only to be drained)
//! ```
//! An unreachable node may be dead, or cut off with its VMs still running. The cluster cannot tell which, so it waits
//! in both cases. Deadlines are stored in the database with the time at which they end. Each member runs a timer for
//! that time, and the leader ends the deadline. So neither a change of leader nor a restart alters the wait.
//! The isolated node stops its VMs by its own clock, and is fenced off its disks long before that, so a VM never
//! runs twice.

use lab_kernel::{SimDuration, SimTime};
use lab_units::map::{Map, Set};
use lab_units::{GroupId, NodeId, NodeSet, OrderBy};

use crate::database::{CORE_GROUP, Change, Database, Group, GroupKind, GroupState, Tag};
use crate::io::{ClusterEvent, Output, Timer};
use crate::message::Message;
use crate::property::{FOR_EVER, Property};
use crate::rules::timing;
use crate::running::{Derived, Running, log_event, set_timer};

/// Something about a node that holds for a set time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Deadline {
    /// The node is unreachable and may still run its VMs, so they are not failed over yet.
    Isolated(NodeId),
    /// The node is refused when it wants to join.
    Quarantined(NodeId),
    /// The cluster has just started and the node has not joined, so its roles wait (facts: roles §5,
    /// ClusterGroupWaitDelay).
    Awaited(NodeId),
    /// The node left ungracefully. The cluster remembers that for an hour.
    Left {
        node: NodeId,
        /// The regroup that removed it.
        epoch: u64,
    },
    /// The core group failed over from the node. That counts against its FailoverThreshold for one FailoverPeriod.
    /// The count is in the database because the lead moves with that group.
    CoreFailover {
        node: NodeId,
        /// The view that ended with the failover.
        epoch: u64,
    },
}

impl Deadline {
    pub fn node(self) -> NodeId {
        match self {
            Self::Isolated(node)
            | Self::Quarantined(node)
            | Self::Awaited(node)
            | Self::Left { node, .. }
            | Self::CoreFailover { node, .. } => node,
        }
    }
}

/// A struct, because the model check finds tokens by the name of their field (`tests/all/bench/canon.rs`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct DeadlineTimer {
    token: u64,
    ends: Option<SimTime>,
}

/// At most 25 % of the nodes are in quarantine at once (facts: membership §5). With two or three nodes, one may be
/// (urtech.ca 2018-03, techdirectarchive.com 2021-07-15).
const NODES_PER_QUARANTINE: u32 = 4;

impl Database {
    /// Unreachable nodes whose VMs are not failed over yet.
    pub fn isolated(&self) -> NodeSet {
        self.nodes_with(Deadline::Isolated)
    }

    pub fn quarantined(&self) -> NodeSet {
        self.nodes_with(Deadline::Quarantined)
    }

    /// The quarantined nodes whose request to join is refused. One that still holds VMs may join, so that they can be
    /// moved off (facts: maintenance D4).
    pub(crate) fn barred_nodes(&self) -> NodeSet {
        let quarantined = self.quarantined();
        let holds_vms = |node: &NodeId| {
            self.groups.values().any(|group| group.owner == *node && group.outlives_membership())
        };
        quarantined.minus(quarantined.and(self.isolated()).iter().filter(holds_vms).collect())
    }

    /// Nodes for which roles wait, because the cluster has just started.
    pub fn awaited(&self) -> NodeSet {
        self.nodes_with(Deadline::Awaited)
    }

    /// True if an isolated node keeps its VMs for the [`Database::resiliency_period`].
    pub fn isolates(&self) -> bool {
        self.version >= Property::ResiliencyLevel.since()
            && self.properties.get(Property::ResiliencyLevel) == 2
            && !self.resiliency_period().is_zero()
    }

    /// Only a node that holds VMs is isolated. Any other is down at once (facts: membership §5).
    pub fn isolates_node(&self, node: NodeId) -> bool {
        self.isolates() && self.groups.values().any(|group| group.owner == node && group.kind.has_vms())
    }

    /// How long an isolated node keeps its VMs.
    pub fn resiliency_period(&self) -> SimDuration {
        SimDuration::from_secs(self.properties.get(Property::ResiliencyDefaultPeriod).into())
    }

    fn nodes_with(&self, kind: fn(NodeId) -> Deadline) -> NodeSet {
        self.deadlines.keys().filter(|it| **it == kind(it.node())).map(|it| it.node()).collect()
    }

    fn recent_leaves(&self, node: NodeId) -> u32 {
        let is_leave =
            |deadline: &&Deadline| matches!(deadline, Deadline::Left { node: who, .. } if *who == node);
        u32::try_from(self.deadlines.keys().filter(is_leave).count()).unwrap_or(u32::MAX)
    }

    /// True while the core group has failovers left in its period (facts: roles §2).
    pub(crate) fn may_core_fail_over(&self) -> bool {
        let failovers = self.deadlines.keys().filter(|it| matches!(it, Deadline::CoreFailover { .. }));
        self.core().is_some_and(|(_, core)| failovers.count() < self.failover_threshold(core) as usize)
    }

    /// The length of a deadline; `None` if only an administrator can end it.
    fn duration_of(&self, deadline: Deadline) -> Option<SimDuration> {
        match deadline {
            Deadline::Isolated(_) => Some(self.resiliency_period()),
            Deadline::Awaited(_) => {
                Some(SimDuration::from_secs(self.properties.get(Property::ClusterGroupWaitDelay).into()))
            }
            Deadline::Left { .. } => Some(timing::LEAVES_REMEMBERED),
            Deadline::CoreFailover { .. } => Some(self.groups.get(&CORE_GROUP)?.policy.failover_period()),
            Deadline::Quarantined(_) => {
                let seconds = self.properties.get(Property::QuarantineDuration);
                (seconds < FOR_EVER).then(|| SimDuration::from_secs(seconds.into()))
            }
        }
    }
}

impl Group {
    /// True for a running VM without disks of its own, which an isolated node keeps.
    fn outlives_membership(&self) -> bool {
        matches!(self.kind, GroupKind::Vm(..))
            && matches!(self.state, GroupState::Online | GroupState::Moving)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct DeadlineTimers {
    timers: Map<Deadline, DeadlineTimer>,
    /// The database version that the timers were last compared with.
    version: Derived<Option<Tag>>,
    expired: Set<Deadline>,
    /// The time on this node's clock at the present input.
    pub(crate) now: Derived<SimTime>,
}

impl DeadlineTimers {
    pub(crate) fn are_current(&self, db: &Database) -> bool {
        self.version.0 == Some(db.tag)
    }

    /// The database has a new version with the same deadlines.
    pub(crate) fn mark_current(&mut self, db: &Database) {
        self.version.0 = Some(db.tag);
    }
}

impl Running {
    /// Starts timers for new deadlines, and drops the timers of those that have ended.
    pub(crate) fn sync_deadline_timers(&mut self, out: &mut Vec<Output>) {
        if self.deadlines.version.0.replace(self.db.tag) == Some(self.db.tag) {
            return;
        }
        let deadlines = self.db.deadlines.clone();
        let DeadlineTimers { timers, expired, .. } = &mut self.deadlines;
        timers.retain(|deadline, timer| deadlines.get(deadline) == Some(&timer.ends));
        expired.retain(|deadline| timers.contains_key(deadline));
        for (deadline, &ends) in &deadlines {
            if !self.deadlines.timers.contains_key(deadline) {
                let (token, now) = (self.next_token(), self.deadlines.now.0);
                self.deadlines.timers.insert(*deadline, DeadlineTimer { token, ends });
                if let Some(ends) = ends {
                    set_timer(ends.max(now).since(now), Timer::Deadline(token), out);
                }
            }
        }
    }

    /// Leader: records a deadline that begins now.
    pub(crate) fn begin_deadline(&mut self, deadline: Deadline, out: &mut Vec<Output>) {
        let ends = self.db.duration_of(deadline).map(|length| self.deadlines.now.0 + length);
        self.change(Change::Begin(deadline, ends), out);
    }

    pub(crate) fn on_deadline(&mut self, token: u64) {
        let ended =
            self.deadlines.timers.iter().find(|(_, its)| its.token == token).map(|(deadline, _)| *deadline);
        self.deadlines.expired.extend(ended);
    }

    pub(crate) fn end_deadlines(&mut self, out: &mut Vec<Output>) {
        for deadline in std::mem::take(&mut self.deadlines.expired) {
            self.change(Change::End(deadline), out);
            match deadline {
                Deadline::Isolated(node) => self.fail_over_roles_of(node, out),
                Deadline::Awaited(_) => self.start_awaiting_roles(out),
                Deadline::Quarantined(node) => self.stop_expelling(node),
                Deadline::Left { .. } | Deadline::CoreFailover { .. } => (),
            }
        }
    }

    /// Leader: starts the deadlines for nodes that left ungracefully.
    pub(crate) fn begin_deadlines(&mut self, gone: NodeSet, restarted: NodeSet, out: &mut Vec<Output>) {
        if self.rules().resiliency_period.is_zero() {
            return;
        }
        let epoch = self.db.tag.epoch;
        let (gone, restarted) = (gone.and(self.db.all_nodes()), restarted.and(self.db.all_nodes()));
        for node in gone.or(restarted).iter() {
            // Leaves beyond the threshold make no difference.
            if self.db.recent_leaves(node) < self.db.properties.get(Property::QuarantineThreshold) {
                self.begin_deadline(Deadline::Left { node, epoch }, out);
            }
        }
        for node in gone.iter() {
            if self.db.isolates_node(node) {
                self.isolate(node, out);
            }
            self.quarantine_if_due(node, out);
        }
    }

    fn isolate(&mut self, node: NodeId, out: &mut Vec<Output>) {
        self.begin_deadline(Deadline::Isolated(node), out);
        log_event(ClusterEvent::NodeIsolated(node), out);
        let groups = self.unmonitored_roles(node);
        if !groups.is_empty() {
            log_event(ClusterEvent::VmsUnmonitored { node, groups }, out);
        }
    }

    fn quarantine_if_due(&mut self, node: NodeId, out: &mut Vec<Output>) {
        let enough = self.db.recent_leaves(node) >= self.db.properties.get(Property::QuarantineThreshold);
        let quarantined = self.db.quarantined();
        if !enough || quarantined.contains(node) {
            return;
        }
        let nodes = self.db.nodes.len() as u32;
        let most = (nodes / NODES_PER_QUARANTINE).max(1);
        if quarantined.len() < most {
            self.begin_deadline(Deadline::Quarantined(node), out);
            log_event(ClusterEvent::NodeQuarantined(node), out);
        } else {
            log_event(ClusterEvent::NotQuarantined { node, most, nodes }, out);
        }
    }

    /// Leader: ends a node's quarantine and forgets its ungraceful leaves.
    pub(crate) fn clear_quarantine(&mut self, node: NodeId, out: &mut Vec<Output>) {
        let held = |deadline: &&Deadline| {
            deadline.node() == node && matches!(deadline, Deadline::Quarantined(_) | Deadline::Left { .. })
        };
        let deadlines: Vec<Deadline> = self.db.deadlines.keys().filter(held).copied().collect();
        deadlines.into_iter().for_each(|deadline| self.change(Change::End(deadline), out));
        self.stop_expelling(node);
    }

    /// Leader: ends the isolation of nodes that are members again.
    pub(crate) fn end_isolation_of_members(&mut self, out: &mut Vec<Output>) {
        self.expel_quarantined();
        for node in self.db.isolated().and(self.members()).iter() {
            self.change(Change::End(Deadline::Isolated(node)), out);
            log_event(ClusterEvent::NodeReturned(node), out);
            for group in self.vm_groups_of(node) {
                log_event(ClusterEvent::VmMonitored(group), out);
            }
        }
    }

    /// True for a VM that stays assigned to an isolated node.
    pub(crate) fn is_unmonitored(&self, id: GroupId) -> bool {
        self.db
            .groups
            .get(&id)
            .is_some_and(|group| group.outlives_membership() && self.db.isolated().contains(group.owner))
    }

    /// Leader: fails over the roles of an isolated node.
    pub(crate) fn fail_over_roles_of(&mut self, node: NodeId, out: &mut Vec<Output>) {
        // The first to be placed get the memory that is left (facts: roles §4).
        let by_priority = |id: GroupId| (std::cmp::Reverse(self.db.groups[&id].priority), id);
        let mut roles: Vec<_> = self.vm_groups_of(node).into_iter().map(by_priority).collect();
        roles.order_by(|it| *it);
        for (_, id) in roles {
            self.place(id, out);
            log_event(ClusterEvent::VmMonitored(id), out);
        }
    }

    fn unmonitored_roles(&self, node: NodeId) -> Vec<GroupId> {
        self.vm_groups_of(node).into_iter().filter(|id| self.is_unmonitored(*id)).collect()
    }

    fn vm_groups_of(&self, node: NodeId) -> Vec<GroupId> {
        let vms = self.db.groups.iter().filter(|(_, group)| group.owner == node && group.kind.has_vms());
        vms.map(|(id, _)| *id).collect()
    }

    /// Leader: a quarantined node wants to join (1675).
    pub(crate) fn refuse_join(&mut self, node: NodeId, out: &mut Vec<Output>) {
        if let Some(leader) = self.leader.as_mut().filter(|leader| !leader.refused.contains(node)) {
            leader.refused = leader.refused.with(node);
            log_event(ClusterEvent::JoinRefused(node), out);
        }
        out.push(Output::Send { to: node, message: Message::Quarantined });
    }
}
