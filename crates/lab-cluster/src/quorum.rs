//! Vote arithmetic and dynamic quorum, as pure functions. Rules such as R1 are the rows of facts: quorum §3.

use lab_units::map::Map;

use lab_units::{NodeId, NodeSet, Votes};

use crate::database::{CORE_GROUP, Database, NodeEntry, VoteConfig};
use crate::rules::{Rules, rules};

/// The state of the witness, as far as the leader knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WitnessHealth {
    Absent,
    /// The leader holds it.
    Online,
    /// The witness is configured, but does not answer or was taken offline.
    Failed,
}

/// The inputs that determine a cluster's votes.
#[derive(Clone, Copy, Debug)]
pub struct Electorate<'a> {
    pub rules: &'a Rules,
    /// All nodes with their configured votes.
    pub nodes: &'a Map<NodeId, NodeEntry>,
    /// Nodes that are being evicted and get no vote.
    pub evicted: NodeSet,
    /// The cluster manages votes.
    pub dynamic: bool,
    pub disk_only: bool,
    /// The node that loses its vote first in a tie.
    pub lower_priority: Option<NodeId>,
    pub witness: WitnessHealth,
    pub now: VoteConfig,
}

impl Electorate<'_> {
    /// True if votes follow membership; otherwise they stay as assigned.
    const fn is_dynamic(&self) -> bool {
        !self.disk_only && self.dynamic && self.rules.dynamic_quorum
    }
}

/// The votes of one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// Votes of the partition's nodes.
    pub nodes: u32,
    /// The witness's vote.
    pub witness: u32,
    pub total: u32,
    pub verdict: Verdict,
}

/// Whether a partition may run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// The partition's nodes hold a majority.
    Nodes,
    /// The partition's nodes hold a majority together with the witness.
    WithWitness,
    /// The partition cannot have a majority.
    Never,
}

/// True if `votes` is more than half of `total` (facts: quorum §1).
pub(crate) const fn is_majority(votes: u32, total: u32) -> bool {
    votes >= Votes(total).majority().0
}

/// Counts the votes of a partition. While a change of votes is under way, it needs a majority in both tables.
pub fn tally(database: &Database, members: NodeSet) -> Tally {
    let now = count(&database.votes, members);
    let prior = database.prior_votes.map(|prior| count(&prior, members));
    prior.filter(|prior| prior.verdict > now.verdict).unwrap_or(now)
}

/// True if `nodes`, and the witness if `witness`, are a majority of one table.
pub fn carries(table: &VoteConfig, nodes: NodeSet, witness: bool) -> bool {
    match count(table, nodes).verdict {
        Verdict::Nodes => true,
        Verdict::WithWitness => witness,
        Verdict::Never => false,
    }
}

fn count(table: &VoteConfig, members: NodeSet) -> Tally {
    let nodes = members.and(table.nodes).len();
    let witness = table.witness.0;
    let total = table.nodes.len() + witness;
    if table.disk_only {
        return Tally { nodes: 0, witness: 1, total: 1, verdict: Verdict::WithWitness };
    }
    let verdict = match () {
        () if is_majority(nodes, total) => Verdict::Nodes,
        () if is_majority(nodes + witness, total) => Verdict::WithWitness,
        () => Verdict::Never,
    };
    Tally { nodes, witness, total, verdict }
}

/// The votes a quorate partition of `present` nodes should have.
pub fn wanted_votes(who: &Electorate<'_>, present: NodeSet) -> VoteConfig {
    let weighted: NodeSet =
        who.nodes.iter().filter(|(_, entry)| entry.weight > 0).map(|(id, _)| *id).collect();
    let weighted = weighted.minus(who.evicted);
    let configured = Votes(u32::from(who.witness != WitnessHealth::Absent));
    if !who.is_dynamic() {
        return VoteConfig { nodes: weighted, witness: configured, disk_only: who.disk_only }; // R1
    }
    let nodes = weighted.and(present); // R2, R3, R4, R10
    if nodes.is_empty() {
        return who.now;
    }
    if !who.rules.dynamic_witness {
        let are_last_two = nodes.len() == 2 && who.witness == WitnessHealth::Absent;
        let nodes = if are_last_two { break_tie(nodes, nodes.lowest()) } else { nodes }; // R7
        return VoteConfig { nodes, witness: configured, disk_only: false };
    }
    if who.witness == WitnessHealth::Online {
        return with_witness(nodes, weighted, who.now);
    }
    let even = nodes.len().is_multiple_of(2);
    let nodes = if even && who.rules.tie_breaker { break_tie(nodes, who.lower_priority) } else { nodes };
    VoteConfig { nodes, witness: Votes(0), disk_only: false }
}

/// R5 and R6: the witness makes the total odd, and the total of a cluster with more than one node stays at three.
fn with_witness(nodes: NodeSet, weighted: NodeSet, now: VoteConfig) -> VoteConfig {
    let absent = weighted.minus(nodes);
    let kept = now.nodes.and(absent).lowest().or(absent.lowest());
    let nodes = match kept {
        Some(kept) if nodes.len() == 1 => nodes.with(kept),
        Some(_) | None => nodes,
    };
    let even = nodes.len().is_multiple_of(2);
    VoteConfig { nodes, witness: Votes(u32::from(even)), disk_only: false }
}

/// R7: one node loses its vote. If none is configured, Windows picks at random; the lab takes the highest id, to be
/// repeatable (assumed).
fn break_tie(nodes: NodeSet, lower_priority: Option<NodeId>) -> NodeSet {
    let loser = lower_priority.filter(|node| nodes.contains(*node)).or_else(|| nodes.iter().last());
    loser.map_or(nodes, |loser| nodes.without(loser))
}

impl Database {
    /// The votes a quorate partition of `present` nodes should have, with the witness in this state.
    pub fn wanted_votes(&self, present: NodeSet, witness: WitnessHealth) -> VoteConfig {
        self.wanted_votes_without(NodeSet::EMPTY, present, witness)
    }

    /// Like [`Self::wanted_votes`], as if the `evicted` nodes were already gone.
    pub(crate) fn wanted_votes_without(
        &self,
        evicted: NodeSet,
        present: NodeSet,
        witness: WitnessHealth,
    ) -> VoteConfig {
        let lower_priority = self.outside_preferred_site(present.minus(evicted)).or(self.lower_priority);
        wanted_votes(&Electorate { evicted, lower_priority, ..self.electorate(witness) }, present)
    }

    /// R12: the preferred site wins a tie, because a voter elsewhere loses its vote: the one of lower priority,
    /// if it is among them.
    fn outside_preferred_site(&self, present: NodeSet) -> Option<NodeId> {
        let outside = present.minus(self.domains.nodes_in(self.domains.preferred(CORE_GROUP)?));
        let voters = outside.iter().filter(|node| self.nodes.get(node).is_some_and(|entry| entry.weight > 0));
        voters.max_by_key(|node| (Some(*node) == self.lower_priority, *node))
    }

    fn electorate(&self, witness: WitnessHealth) -> Electorate<'_> {
        let witness = if self.witness.is_none() { WitnessHealth::Absent } else { witness };
        Electorate {
            rules: rules(self.version),
            nodes: &self.nodes,
            evicted: NodeSet::EMPTY,
            dynamic: self.dynamic_quorum,
            disk_only: self.disk_only && witness != WitnessHealth::Absent,
            lower_priority: self.lower_priority,
            witness,
            now: self.votes,
        }
    }

    /// True if `members` lack a majority of the current votes without the witness.
    pub fn needs_witness(&self, members: NodeSet) -> bool {
        !carries(&self.votes, members, false)
    }

    /// True if there is a witness, and `members` have a majority without it, also during a change of votes.
    pub fn can_spare_witness(&self, members: NodeSet) -> bool {
        self.witness.is_some() && tally(self, members).verdict == Verdict::Nodes
    }

    /// True if no node outside `members` has a vote, also during a change of votes.
    pub(crate) fn has_all_voters(&self, members: NodeSet) -> bool {
        self.prior_votes.iter().chain([&self.votes]).all(|table| table.nodes.is_subset(members))
    }

    /// The votes that `staying` will hold and need after all other nodes have left gracefully or been `evicted`. Votes
    /// are adjusted before a node goes (facts: quorum R1, R3).
    pub fn votes_left(&self, staying: NodeSet, evicted: NodeSet, witness: WitnessHealth) -> (u32, u32) {
        let rest = count(&self.wanted_votes_without(evicted, staying, witness), staying);
        let witness = if witness == WitnessHealth::Online { rest.witness } else { 0 };
        let held = if staying.is_empty() { 0 } else { rest.nodes + witness };
        (held, Votes(rest.total).majority().0)
    }
}

mod reason;

pub use reason::{Reason, deciding_rule};

#[cfg(test)]
mod tests;
