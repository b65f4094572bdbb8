//! Causes of vote adjustments: nodes that left or are leaving, and the tie-breaker.

use lab_cluster::rules::rules;
use lab_cluster::{ClusterEvent, Database};
use lab_units::{HostId, NodeId, NodeSet};
use lab_view::cluster::known;
use lab_view::events::cluster_event_of;
use lab_view::record::node_names;
use lab_world::Event;

use super::main_cause::{Lookback, MaybeRecord};

impl<'a> Lookback<'a> {
    /// The cause of a vote adjustment. A node that leaves cleanly loses its vote first (facts: quorum R3), so this also
    /// looks for an exit that follows the adjustment.
    pub(super) fn of_votes(&self, host: HostId, voters: NodeSet) -> MaybeRecord<'a> {
        let members = self.members(host).unwrap_or_default();
        let mut gone = self.leaving_nodes().and(members).minus(voters).iter();
        gone.find_map(|node| self.shutdown_of(node)).or_else(|| self.membership_change(host))
    }

    /// The members of the view that `host` was in.
    fn members(&self, host: HostId) -> Option<NodeSet> {
        let of_host = |event: &Event| matches!(event, Event::Cluster { host: reporter, note: ClusterEvent::ViewInstalled { .. } } if *reporter == host);
        match cluster_event_of(&self.newest(&of_host)?.event) {
            Some(ClusterEvent::ViewInstalled { members, .. }) => Some(*members),
            _ => None,
        }
    }

    fn membership_change(&self, host: HostId) -> MaybeRecord<'a> {
        let changed = self.newest(&|event| match event {
            Event::Cluster {
                host: reporter,
                note:
                    ClusterEvent::NodeRemoved(_)
                    | ClusterEvent::NodeJoined(_)
                    | ClusterEvent::NodeEvicted(_)
                    | ClusterEvent::WitnessFailed(_)
                    | ClusterEvent::WitnessOffline
                    | ClusterEvent::WitnessStopped
                    | ClusterEvent::WitnessWon
                    | ClusterEvent::VotesAdjusted { .. },
            } => *reporter == host,
            _ => false,
        });
        changed.filter(|record| {
            self.is_recent(record)
                && !matches!(cluster_event_of(&record.event), Some(ClusterEvent::VotesAdjusted { .. }))
        })
    }

    /// The host shutdown that makes a node leave.
    pub(super) fn shutdown_of(&self, node: NodeId) -> MaybeRecord<'a> {
        let life = self.newest(&|event| match event {
            Event::HostShuttingDown(id) | Event::HostStarted(id) => self.is_host(*id, node),
            _ => false,
        });
        life.filter(|record| matches!(record.event, Event::HostShuttingDown(_)))
    }

    /// The nodes that leave cleanly, or are evicted, once these votes are stored.
    fn leaving_nodes(&self) -> NodeSet {
        let next = self.log.iter_from(self.record.id.0 as usize + 1);
        let soon = next.take_while(|record| self.is_soon(record));
        soon.filter_map(|record| cluster_event_of(&record.event))
            .take_while(|event| !matches!(event, ClusterEvent::VotesAdjusted { .. }))
            .filter_map(|event| {
                if let ClusterEvent::Leaving(node) | ClusterEvent::NodeEvicted(node) = event {
                    Some(*node)
                } else {
                    None
                }
            })
            .collect()
    }

    /// Explains the tie-breaker if it applies: one member has an assigned vote but no current one, it is not leaving,
    /// and no witness counts (facts: quorum R7, R10).
    pub(super) fn tie_sentence(&self, host: HostId, voters: NodeSet) -> Option<String> {
        let database = known(self.world)?;
        let weighted = |node: &NodeId| database.nodes.get(node).is_some_and(|entry| entry.weight > 0);
        let staying: NodeSet =
            self.members(host)?.minus(self.leaving_nodes()).iter().filter(weighted).collect();
        let without = staying.minus(voters);
        let is_tie = (rules(database.version).tie_breaker
            || database.witness.is_none() && staying.len() == 2)
            && staying.len().is_multiple_of(2)
            && without.len() == 1;
        is_tie.then(|| {
            let node = node_names(self.world, without);
            let (why, back) = self.missing_witness_words(database);
            format!("{node} is in the cluster but has no vote. With one vote per node the total would be even, and {why}. The cluster therefore removed one vote. {back} would restore that vote.")
        })
    }

    /// Why no witness makes the total odd, and which witness would.
    fn missing_witness_words(&self, database: &Database) -> (&'static str, &'static str) {
        let last = self.newest_cluster_event(&|event| {
            matches!(
                event,
                ClusterEvent::WitnessFailed(_) | ClusterEvent::WitnessOffline | ClusterEvent::WitnessWon
            )
        });
        let lost = last
            .is_some_and(|record| !matches!(cluster_event_of(&record.event), Some(ClusterEvent::WitnessWon)));
        match (database.witness, lost) {
            (None, _) => ("there is no witness to make it odd", "A witness"),
            (Some(_), _) if database.witness_stopped => {
                ("the witness that would make it odd is offline", "The witness, once it is online again,")
            }
            (Some(_), true) => {
                ("the witness that would make it odd does not answer", "The witness, once it answers again,")
            }
            (Some(_), false) => ("no witness made it odd at that time", "A witness that answers"),
        }
    }
}
