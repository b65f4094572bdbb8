//! Pruning: chooses the nodes that continue when connectivity is partial. A view needs full connectivity, so it is a
//! clique of the graph of mutual visibility (facts: membership §1, ClusSvcRegroupPruningTimeout).

use std::cmp::Reverse;

use lab_units::{NodeId, NodeSet};

use crate::database::Database;
use crate::quorum::{Verdict, tally};

/// After this many steps, the search returns the best clique found so far. A graph of 64 nodes with a few broken links
/// takes a few hundred steps; only contrived graphs reach the limit.
const MAX_STEPS: u32 = 50_000;

/// The rank of a clique. In order of importance: quorum, continuing members, votes, nodes, the current leader, low ids.
pub(crate) type CliqueRank = (Reverse<Verdict>, u32, u32, u32, bool, Reverse<u64>);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Ranking<'a> {
    pub(crate) db: &'a Database,
    /// Members of the last view that are still in it.
    pub(crate) members: NodeSet,
    pub(crate) leader: Option<NodeId>,
}

impl Ranking<'_> {
    pub(crate) fn rank(&self, nodes: NodeSet) -> CliqueRank {
        let leads = self.leader.is_some_and(|leader| nodes.contains(leader));
        (
            Reverse(tally(self.db, nodes).verdict),
            nodes.and(self.members).len(),
            nodes.and(self.db.votes.nodes).len(),
            nodes.len(),
            leads,
            // Between sets of equal size, prefer the one with the lowest differing node: node 1 is the highest bit.
            Reverse(!nodes.bits().reverse_bits()),
        )
    }
}

/// The best clique. `sees(n)` is what `n` sees; an edge needs both ends.
pub(crate) fn best_clique(nodes: NodeSet, sees: impl Fn(NodeId) -> NodeSet, ranking: Ranking<'_>) -> NodeSet {
    let mut search = Search { near: [NodeSet::EMPTY; 64], ranking, best: None, steps: 0 };
    for node in nodes.iter() {
        search.near[node_index(node)] = nodes.without(node);
    }
    // Start from the complete graph, because usually few links are broken.
    for node in nodes.iter() {
        let hidden = nodes.without(node).minus(sees(node));
        search.near[node_index(node)] = search.near[node_index(node)].minus(hidden);
        for peer in hidden.iter() {
            search.near[node_index(peer)] = search.near[node_index(peer)].without(node);
        }
    }
    search.extend(NodeSet::EMPTY, nodes, NodeSet::EMPTY);
    search.best.map_or(NodeSet::EMPTY, |(_, clique)| clique)
}

struct Search<'a> {
    near: [NodeSet; 64],
    ranking: Ranking<'a>,
    best: Option<(CliqueRank, NodeSet)>,
    steps: u32,
}

impl Search<'_> {
    fn consider(&mut self, clique: NodeSet) {
        let found = (self.ranking.rank(clique), clique);
        self.best = Some(self.best.map_or(found, |best| best.max(found)));
    }

    fn is_clique(&self, nodes: NodeSet) -> bool {
        nodes.iter().all(|node| nodes.without(node).is_subset(self.near[node_index(node)]))
    }

    /// Bron-Kerbosch with a pivot; visits every maximal clique once.
    fn extend(&mut self, clique: NodeSet, mut candidates: NodeSet, mut excluded: NodeSet) {
        self.steps += 1;
        let ahead = candidates.len();
        let enough = self.steps + ahead > MAX_STEPS && self.best.is_some();
        if excluded.is_empty() && self.is_clique(candidates) && (ahead == 0 || !enough) {
            // The recursion would add one candidate per step, so count those steps.
            self.steps += ahead;
            return self.consider(clique.or(candidates));
        }
        let pivot = candidates
            .or(excluded)
            .iter()
            .max_by_key(|node| self.near[node_index(*node)].and(candidates).len());
        let Some(pivot) = pivot else { return };
        for node in candidates.minus(self.near[node_index(pivot)]).iter() {
            if self.steps > MAX_STEPS && self.best.is_some() {
                return;
            }
            let near = self.near[node_index(node)];
            self.extend(clique.with(node), candidates.and(near), excluded.and(near));
            candidates = candidates.without(node);
            excluded = excluded.with(node);
        }
    }
}

fn node_index(node: NodeId) -> usize {
    node.0 as usize - 1
}

#[cfg(test)]
mod tests {
    use lab_units::WindowsVersion;

    use super::*;

    fn set(ids: &[u32]) -> NodeSet {
        ids.iter().map(|id| NodeId(*id)).collect()
    }

    fn best(size: u32, broken: &[(u32, u32)], voters: &[u32], leader: u32) -> NodeSet {
        let nodes: NodeSet = (1..=size).map(NodeId).collect();
        let sees = |node: NodeId| {
            let hidden = broken.iter().filter_map(|(a, b)| match node.0 {
                n if n == *a => Some(NodeId(*b)),
                n if n == *b => Some(NodeId(*a)),
                _ => None,
            });
            nodes.minus(hidden.collect())
        };
        let mut db = Database::new(WindowsVersion::Ws2012R2, &nodes.iter().collect::<Vec<_>>(), None, false);
        db.votes.nodes = set(voters);
        best_clique(nodes, sees, Ranking { db: &db, members: nodes, leader: Some(NodeId(leader)) })
    }

    #[test]
    fn fully_connected_nodes_form_one_clique() {
        assert_eq!(best(64, &[], &[1], 1).len(), 64);
    }

    #[test]
    fn broken_link_removes_the_node_that_is_not_the_leader() {
        assert_eq!(best(3, &[(1, 3)], &[1, 2, 3], 3), set(&[2, 3]));
        assert_eq!(best(3, &[(1, 3)], &[1, 2, 3], 2), set(&[1, 2]));
    }

    #[test]
    fn clique_with_quorum_is_preferred_to_a_larger_one() {
        assert_eq!(best(4, &[(1, 2), (1, 3), (1, 4)], &[1], 2), set(&[1]));
    }

    #[test]
    fn one_way_link_does_not_form_a_clique() {
        let sees = |node: NodeId| if node == NodeId(1) { set(&[1, 2]) } else { set(&[2]) };
        let db = Database::new(WindowsVersion::Ws2012R2, &[NodeId(1), NodeId(2)], None, false);
        let ranking = Ranking { db: &db, members: NodeSet::EMPTY, leader: None };
        assert_eq!(best_clique(set(&[1, 2]), sees, ranking), set(&[1]));
    }

    #[test]
    fn worst_case_graph_of_64_nodes_yields_a_clique() {
        // The complement of triangles: 3^21 maximal cliques.
        let triangles: Vec<(u32, u32)> = (0..21)
            .flat_map(|t| [(3 * t + 1, 3 * t + 2), (3 * t + 1, 3 * t + 3), (3 * t + 2, 3 * t + 3)])
            .collect();
        assert_eq!(best(63, &triangles, &[], 1).len(), 21);
    }
}
