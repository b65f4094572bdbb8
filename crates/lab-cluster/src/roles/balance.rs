//! Live-migrates VMs off nodes whose memory is too full (facts: roles §9; 2016 and later).
//!
//! A move never takes its destination over the threshold, so no VM has a reason to move back. Processors are not
//! modelled, and the load is the share of a node's memory that its VMs use, clustered or not.

use lab_units::map::Map;
use lab_units::{Bytes, GroupId, NodeId, NodeSet, VmId};

use crate::database::Group;
use crate::io::{MoveKind, Output};
use crate::message::Request;
use crate::property::Property;
use crate::roles::motive::log_decision;
use crate::roles::placement::Occasion;
use crate::roles::start::Decision;
use crate::running::Running;

/// One move of the balancer's plan. Loads are in percent, before the move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Step {
    /// The overloaded node and its load.
    pub from: (NodeId, u32),
    /// The destination and its load.
    pub to: (NodeId, u32),
    /// The load above which the balancer acts.
    pub threshold: u32,
}

/// How the memory in use on a node differs from the startup memory of its roles.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct MemoryUse {
    /// The memory of the VMs that are not clustered, and the host's own reserve.
    pub unclustered: Bytes,
    /// The bytes that dynamic memory has added to a clustered VM; negative if it has taken some away.
    pub growth: Vec<(VmId, i64)>,
}

impl MemoryUse {
    fn extra(&self) -> i64 {
        self.unclustered.0.cast_signed() + self.growth.iter().map(|(_, bytes)| bytes).sum::<i64>()
    }
}

/// At this AutoBalancerMode or higher, the cluster balances when a node joins.
pub(crate) const ON_JOIN: u32 = 1;
/// At this mode, it also balances every half hour.
pub(crate) const ALWAYS: u32 = 2;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Balancer {
    is_due: bool,
    /// The nodes that the balancer has moved each role off, since a node last joined.
    relieved: Map<GroupId, NodeSet>,
    /// As the nodes last reported it.
    pub(crate) memory_use: Map<NodeId, MemoryUse>,
}

impl Running {
    /// Reports to the leader now, or with the next report of hosted groups.
    pub(crate) fn on_memory_use(&mut self, memory_use: MemoryUse, out: &mut Vec<Output>) {
        if self.memory_use.as_ref() != Some(&memory_use) {
            self.memory_use = Some(memory_use);
            if self.current_leader().is_some() {
                self.report_memory_use(out);
            }
        }
    }

    pub(crate) fn report_memory_use(&mut self, out: &mut Vec<Output>) {
        if let Some(memory_use) = self.memory_use.clone() {
            self.send_request(Request::MemoryUse(Box::new(memory_use)), out);
        }
    }

    /// Leader: balances soon, if AutoBalancerMode is at least `mode`.
    pub(crate) fn request_balancing(&mut self, mode: u32) {
        let is_on = self.db.version >= Property::AutoBalancerMode.since()
            && self.db.properties.get(Property::AutoBalancerMode) >= mode;
        if let Some(leader) = &mut self.leader {
            leader.balancer.is_due |= is_on && !leader.memory.is_empty();
            if mode == ON_JOIN {
                leader.balancer.relieved = Map::new();
            }
        }
    }

    /// Leader: plans the moves once nothing else starts or moves, the fullest node first.
    pub(crate) fn balance_load(&mut self, out: &mut Vec<Output>) {
        let is_quiet = self.db.pending().is_empty();
        let Some(leader) = self
            .leader
            .as_mut()
            .filter(|leader| leader.balancer.is_due && is_quiet && leader.moves.is_empty())
        else {
            return;
        };
        leader.balancer.is_due = false;
        let (threshold, mut left) = (self.load_threshold(), self.candidates());
        while let Some(node) =
            left.iter().max_by_key(|node| self.load_percent(*node, self.used_memory(*node)))
        {
            left = left.without(node);
            self.unload_node(node, threshold, out);
        }
    }

    /// Level 3 follows the newer documentation: 5 % above the average.
    fn load_threshold(&self) -> u32 {
        let loads = self.candidates().iter().map(|node| self.load_percent(node, self.used_memory(node)));
        match self.db.properties.get(Property::AutoBalancerLevel) {
            1 => 80,
            2 => 70,
            _ => (loads.sum::<u32>() / self.candidates().len().max(1) + 5).min(100),
        }
    }

    fn load_percent(&self, node: NodeId, used: Bytes) -> u32 {
        let total =
            self.capacity(node).unwrap_or_default().0.saturating_add_signed(self.extra_memory_on(node));
        (used.0 * 100).div_ceil(total.max(1)).min(1_000) as u32
    }

    /// The memory in use on a node, once the roles on their way to it have arrived.
    fn used_memory(&self, node: NodeId) -> Bytes {
        let coming = self.leader.iter().flat_map(|leader| leader.moves.bound_for(node));
        let growth: i64 = coming.map(|id| self.growth_of(*id)).sum();
        Bytes(self.node_load(node).memory.0.saturating_add_signed(self.extra_memory_on(node) + growth))
    }

    /// The memory that a role uses now.
    fn current_memory(&self, id: GroupId) -> Bytes {
        Bytes(self.db.groups[&id].kind.memory().0.saturating_add_signed(self.growth_of(id)))
    }

    fn growth_of(&self, id: GroupId) -> i64 {
        let on_owner = self.db.groups.get(&id).and_then(|group| self.memory_use_of(group.owner));
        let all = on_owner.into_iter().flat_map(|memory_use| &memory_use.growth);
        all.filter(|(vm, _)| self.vm_of(id) == Some(*vm)).map(|(_, bytes)| bytes).sum()
    }

    fn extra_memory_on(&self, node: NodeId) -> i64 {
        self.memory_use_of(node).map_or(0, MemoryUse::extra)
    }

    fn memory_use_of(&self, node: NodeId) -> Option<&MemoryUse> {
        self.leader.as_ref()?.balancer.memory_use.get(&node)
    }

    fn unload_node(&mut self, node: NodeId, threshold: u32, out: &mut Vec<Output>) -> Option<()> {
        let mut used = self.used_memory(node);
        while self.load_percent(node, used) > threshold {
            let id = self.next_to_move(node, used, threshold)?;
            let group = &self.db.groups[&id];
            let (memory, helpful) =
                (self.current_memory(id), self.nodes_below_threshold(id, group, threshold));
            let to = self.choose_among(id, Occasion::Leave, helpful)?;
            let step = Step {
                from: (node, self.load_percent(node, used)),
                to: (to, self.load_percent(to, self.used_memory(to))),
                threshold,
            };
            log_decision(id, Decision::Balanced(step), out);
            self.order_move(id, to, MoveKind::Live, out);
            let left = self.leader.as_mut()?.balancer.relieved.entry(id).or_default();
            *left = left.with(node);
            used = used.saturating_sub(memory);
        }
        Some(())
    }

    /// The smallest VM that brings the node within the threshold, or else the largest (assumed). A VM with failback is
    /// skipped, because it would return.
    fn next_to_move(&self, node: NodeId, used: Bytes, threshold: u32) -> Option<GroupId> {
        // In a full cluster, this saves a search of all nodes for each VM.
        self.candidates().iter().find(|it| self.load_percent(*it, self.used_memory(*it)) <= threshold)?;
        let movable = self.settled_roles(node).filter(|(id, group)| {
            let is_free = self.vm_of(**id).is_some()
                && !group.is_partly_off()
                && !group.fails_back()
                && self.db.affinity.companions(**id).is_empty();
            is_free && !self.nodes_below_threshold(**id, group, threshold).is_empty()
        });
        let best = movable.min_by_key(|(id, _)| {
            let memory = self.current_memory(**id);
            if self.load_percent(node, used.saturating_sub(memory)) <= threshold {
                memory.0
            } else {
                u64::MAX - memory.0
            }
        });
        best.map(|(id, _)| *id)
    }

    /// The nodes of the role's site that may take it and stay within the threshold.
    fn nodes_below_threshold(&self, id: GroupId, group: &Group, threshold: u32) -> NodeSet {
        let excluded = self
            .forbidden_nodes(id)
            .or(self.nodes_with_same_class(id))
            .or(self.db.domains.in_other_sites(group.owner));
        // A VM whose demand keeps changing would be moved back and forth.
        let left = self.leader.as_ref().and_then(|leader| leader.balancer.relieved.get(&id).copied());
        let excluded = excluded.or(left.unwrap_or_default());
        let nodes = crate::roles::placement::possible_among(group, self.candidates())
            .minus(excluded)
            .without(group.owner);
        nodes
            .iter()
            .filter(|node| {
                self.load_percent(*node, Bytes(self.used_memory(*node).0 + self.current_memory(id).0))
                    <= threshold
            })
            .collect()
    }
}
