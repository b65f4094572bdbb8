//! Orders to nodes, and to their votes.

use lab_cluster::{Database, Drain, DrainPlan, NodeEntry};
use lab_units::{NodeId, NodeSet};

use crate::limits::admit_range;
use crate::refusal::{ClusterRefusal, Quantity, Refusal};
use crate::version_checks::admit_in_cluster;
use crate::world::World;

impl World {
    pub(super) fn admit_pause(&self, database: &Database, node: NodeId, drain: bool) -> Result<(), Refusal> {
        if drain {
            admit_in_cluster(database.version, |rules| rules.drain)?;
        }
        let entry = database.nodes.get(&node).ok_or(Refusal::Gone)?;
        let host = self.host_of(node).ok_or(Refusal::Gone)?;
        self.admit_service(host)?;
        match (entry.paused, drain) {
            (true, false) => Err(Refusal::NodePaused(self.host_name(host))),
            // A paused node can be drained, unless it is being drained already (facts: membership §6).
            _ if entry.drain == Drain::InProgress => {
                Err(ClusterRefusal::Draining(self.host_name(host)).into())
            }
            (_, true) if self.is_last_node_up(node) => {
                Err(ClusterRefusal::NoOtherNodeUp(self.host_name(host)).into())
            }
            _ => Ok(()),
        }
    }

    /// True if every other node is paused or down.
    pub(crate) fn is_last_node_up(&self, node: NodeId) -> bool {
        self.answering_service().is_some_and(|service| {
            service.database().is_some_and(|it| !it.has_other_node_up(service.members(), node))
        })
    }

    pub(super) fn admit_drain(
        &self,
        database: &Database,
        node: NodeId,
        plan: DrainPlan,
    ) -> Result<(), Refusal> {
        self.admit_pause(database, node, true)?;
        match plan.to {
            Some(to) if to == node => {
                let name = self.host_name(self.host_of(node).ok_or(Refusal::Gone)?);
                Err(ClusterRefusal::DrainOntoItself(name).into())
            }
            Some(to) => self.admit_takes_roles(database, to),
            None => Ok(()),
        }
    }

    pub(super) fn admit_evict(&self, database: &Database, node: NodeId) -> Result<(), Refusal> {
        if !database.nodes.contains_key(&node) {
            return Err(Refusal::Gone);
        }
        self.host_of(node).ok_or(Refusal::Gone)?;
        let service = self.answering_service();
        let evicted = NodeSet::of(node);
        self.admit_without(service.ok_or(Refusal::ClusterNotAnswering)?, evicted, evicted)
    }

    pub(super) fn admit_weight(&self, database: &Database, node: NodeId, weight: u32) -> Result<(), Refusal> {
        admit_range(weight, 0, 1, Quantity::Votes)?;
        let entry = database.nodes.get(&node).ok_or(Refusal::Gone)?;
        let mut next = database.clone();
        next.nodes.insert(node, NodeEntry { weight, ..*entry });
        self.admit_votes(&next)
    }
}
