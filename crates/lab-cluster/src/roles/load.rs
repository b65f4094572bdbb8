//! The load of each node. The leader updates it with every change, so that placing a role never walks over all groups.

use lab_units::map::{Map, Set};
use lab_units::{Bytes, GroupId, NodeId};

use crate::database::{Database, Group, GroupState};
use crate::running::Running;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Load {
    nodes: Map<NodeId, NodeLoad>,
    /// The memory of the roles that are online, by node and priority.
    online: Map<(NodeId, u32), u64>,
    /// Roles that the cluster holds back.
    pub(crate) waiting: Set<GroupId>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct NodeLoad {
    /// Groups with VMs.
    pub(crate) roles: u32,
    /// Other groups.
    pub(crate) others: u32,
    pub(crate) memory: Bytes,
}

impl NodeLoad {
    fn count(&mut self, group: &Group, sign: i32) {
        let count = if group.kind.has_vms() { &mut self.roles } else { &mut self.others };
        *count = count.wrapping_add_signed(sign);
        if !group.is_down() {
            self.memory.0 = with_memory(self.memory.0, group, sign);
        }
    }
}

fn with_memory(sum: u64, group: &Group, sign: i32) -> u64 {
    sum.wrapping_add_signed(group.kind.memory().0.cast_signed() * i64::from(sign))
}

impl Load {
    pub(crate) fn of(database: &Database) -> Self {
        let mut load = Self::default();
        database.groups.iter().for_each(|(id, group)| load.count(*id, group, 1));
        load
    }

    /// Adds (`sign` 1) or subtracts (-1) a group.
    pub(crate) fn count(&mut self, id: GroupId, group: &Group, sign: i32) {
        self.nodes.entry(group.owner).or_default().count(group, sign);
        if group.state == GroupState::Online {
            let sum = self.online.entry((group.owner, group.priority)).or_default();
            *sum = with_memory(*sum, group, sign);
        }
        match group.waits {
            Some(_) if sign > 0 => _ = self.waiting.insert(id),
            Some(_) => _ = self.waiting.remove(&id),
            None => (),
        }
    }

    /// The memory of the roles on a node that are online with a lower priority than this.
    pub(crate) fn memory_below_priority(&self, node: NodeId, priority: u32) -> Bytes {
        let lower = self.online.iter().filter(|((on, its), _)| *on == node && *its < priority);
        Bytes(lower.map(|(_, memory)| *memory).sum())
    }
}

impl Running {
    /// Leader: the load of a node, including the groups on their way to it.
    pub(crate) fn node_load(&self, node: NodeId) -> NodeLoad {
        let Some(leader) = &self.leader else { return NodeLoad::default() };
        let mut carried = leader.load.0.nodes.get(&node).copied().unwrap_or_default();
        let coming = leader.moves.bound_for(node);
        for group in coming.filter_map(|id| self.db.groups.get(id)).filter(|group| group.owner != node) {
            carried.count(group, 1);
        }
        carried
    }

    /// Leader: the memory that a node has for clustered VMs. It counts from 2012 on (facts: roles §5).
    pub(crate) fn capacity(&self, node: NodeId) -> Option<Bytes> {
        self.leader.as_ref().filter(|_| self.rules().placed_by_memory)?.memory.get(&node).copied()
    }

    /// Leader: the memory that a node has left for this role, if memory counts.
    pub(crate) fn free_memory(&self, group: &Group, node: NodeId) -> Option<Bytes> {
        let capacity = self.capacity(node).filter(|_| group.kind.has_vms())?;
        let own = if group.owner == node && !group.is_down() { group.kind.memory() } else { Bytes::ZERO };
        Some(capacity.saturating_sub(self.node_load(node).memory.saturating_sub(own)))
    }

    /// Leader: the memory that the role would lack on this node.
    pub(crate) fn shortfall(&self, group: &Group, node: NodeId) -> Bytes {
        self.free_memory(group, node).map_or(Bytes::ZERO, |room| group.kind.memory().saturating_sub(room))
    }
}
