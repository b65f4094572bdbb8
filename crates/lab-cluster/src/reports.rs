use std::hash::{Hash, Hasher};
use std::ops::Deref;

use lab_units::map::Map;
use lab_units::{NodeId, NodeSet};

use crate::message::Report;

/// The last report of each node. The senders are also kept as a set, because every outgoing report lists them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Reports {
    by_node: Map<NodeId, Report>,
    senders: NodeSet,
}

impl Reports {
    pub(crate) fn insert(&mut self, from: NodeId, report: Report) {
        self.by_node.insert(from, report);
        self.senders = self.senders.with(from);
    }

    pub(crate) fn remove(&mut self, from: NodeId) {
        self.by_node.remove(&from);
        self.senders = self.senders.without(from);
    }

    /// The senders give the position of a report, so no search is needed where a node is missing.
    pub(crate) fn get(&self, node: &NodeId) -> Option<&Report> {
        let position = || (self.senders.bits() & (NodeSet::of(*node).bits() - 1)).count_ones() as usize;
        Some(self.by_node.get_indexed(self.senders.contains(*node).then(position)?)?.1)
    }

    pub(crate) fn senders(&self) -> NodeSet {
        self.senders
    }
}

impl Deref for Reports {
    type Target = Map<NodeId, Report>;

    fn deref(&self) -> &Self::Target {
        &self.by_node
    }
}

/// The senders follow from the reports, so they are not hashed.
impl Hash for Reports {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.by_node.hash(state);
    }
}
