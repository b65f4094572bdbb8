//! The count of votes in sentences, and the reason for each vote.

use lab_cluster::{ClusterService, Database, Reason, WitnessHealth};
use lab_units::{NodeId, NodeSet};
use lab_world::World;

use super::{ClusterView, Standing, Standstill, Vote, VoteCount, WitnessRow};
use crate::mark::Mark;
use crate::text::listed;

/// Up to this many nodes, the sentence lists each node's vote.
const MAX_NAMED: usize = 8;

/// Why a node or the witness has the vote that it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteReason {
    Rule(Reason),
    /// The cluster still takes the node for a member.
    Unnoticed,
    /// The cluster is down or runs by force, so no rule applies.
    Frozen,
}

impl VoteReason {
    /// `the node is in the cluster`.
    pub const fn words(self) -> &'static str {
        let rule = match self {
            Self::Rule(rule) => rule,
            Self::Unnoticed => return "the cluster has not noticed the loss yet",
            Self::Frozen => {
                return "unchanged: votes are adjusted only while the cluster runs with a majority";
            }
        };
        match rule {
            Reason::DiskOnly => "only the witness disk has a vote",
            Reason::Fixed => "fixed: the vote does not change when nodes leave",
            Reason::NoWeight => "no vote assigned",
            Reason::Member => "the node is in the cluster",
            Reason::Left => "no vote while the node is out of the cluster",
            Reason::KeptForThree => "kept, so that the total stays at three",
            Reason::TieChosen => "removed to make the total odd; LowerQuorumPriorityNodeID chose this node",
            Reason::Tie => "removed to make the total odd",
            Reason::WitnessEven => "counts, because the number of node votes is even",
            Reason::WitnessOdd => "does not count, because the number of node votes is odd",
            Reason::WitnessFailed => "the witness is not online",
            Reason::Unadjusted => "not adjusted yet",
        }
    }
}

/// Finds the reasons for the votes of one count.
pub(super) struct Reasons<'a> {
    count: VoteCount,
    database: &'a Database,
    members: NodeSet,
    health: WitnessHealth,
    /// The votes are those that the rules call for.
    is_settled: bool,
}

impl<'a> Reasons<'a> {
    pub(super) fn new(world: &'a World, known: &'a Database, count: VoteCount) -> Self {
        let service = count.speaker.and_then(|node| world.hosts[world.host_of(node)?].service());
        let database = service.and_then(ClusterService::database).unwrap_or(known);
        let members = service.map_or(count.present, ClusterService::members);
        let health = world.witness_health(database);
        let is_settled =
            count.table == database.votes && count.table == database.wanted_votes(members, health);
        Self { count, database, members, health, is_settled }
    }

    pub(super) fn of_node(&self, node: NodeId) -> VoteReason {
        if self.count.unnoticed.contains(node) && self.count.vote_of(node) == Vote::Missing {
            return VoteReason::Unnoticed;
        }
        let rule = self.database.node_reason(node, self.members, self.health);
        let counts = self.count.table.nodes.contains(node);
        let is_outdated = counts != self.database.votes.nodes.contains(node)
            || rule == Reason::Member && !self.count.present.contains(node)
            || rule == Reason::NoWeight && counts;
        self.in_force(if is_outdated { Reason::Unadjusted } else { rule })
    }

    pub(super) fn of_witness(&self) -> Option<VoteReason> {
        Some(self.in_force(self.database.witness_reason(self.members, self.health)?))
    }

    /// A rule about the total explains a vote only once all votes follow the rules.
    fn in_force(&self, rule: Reason) -> VoteReason {
        match rule {
            Reason::DiskOnly | Reason::Fixed | Reason::NoWeight => VoteReason::Rule(rule),
            _ if matches!(self.count.standing, Standing::Forced | Standing::Down(_)) => VoteReason::Frozen,
            Reason::Member | Reason::Left => VoteReason::Rule(rule),
            _ if self.is_settled => VoteReason::Rule(rule),
            _ => VoteReason::Rule(Reason::Unadjusted),
        }
    }
}

impl ClusterView {
    /// `2 of 3 votes are present, 2 are needed. Voting: HV1, the witness. Missing: HV2.`, and what the cluster makes of it.
    pub fn vote_sentence(&self) -> String {
        let count = self.votes();
        let mut sentences = vec![describe_vote_count(count)];
        if count.table.disk_only {
            sentences
                .push("Only the witness disk has a vote: the node that holds it runs the cluster.".into());
        } else {
            sentences.extend(self.describe_voters());
        }
        if self.sides.len() > 1 {
            let side = self.names(count.nodes);
            sentences.push(format!("The cluster is split. These are the votes on the side of {side}."));
        }
        if !count.unnoticed.is_empty() {
            let gone = self.names(count.unnoticed);
            sentences.push(format!("The cluster has not noticed yet that it has lost {gone}."));
        }
        sentences.extend(describe_standing(count).map(str::to_owned));
        sentences.join(" ")
    }

    fn names(&self, nodes: NodeSet) -> String {
        match nodes.len() as usize {
            many if many > MAX_NAMED => format!("{many} nodes"),
            _ => listed(
                self.nodes
                    .iter()
                    .filter(|it| nodes.contains(it.node))
                    .map(|it| it.name.to_string())
                    .collect(),
            ),
        }
    }

    /// Who votes, whose vote is missing, and who has none.
    fn describe_voters(&self) -> Vec<String> {
        let nodes = self.nodes.iter().map(|row| {
            let is_out = row.vote == Vote::Withdrawn && !self.votes().present.contains(row.node);
            (row.vote, format!("{}{}", row.name, if is_out { "\u{a0}(down)" } else { "" }))
        });
        let voters = Vec::from_iter(nodes.chain(self.witness.iter().map(|it| (it.vote, witness_name(it)))));
        let lists = [(Vote::Present, "Voting"), (Vote::Missing, "Missing"), (Vote::Withdrawn, "No vote")];
        // In a large cluster, only the exceptions are named.
        let lists = lists.into_iter().skip(usize::from(self.nodes.len() > MAX_NAMED));
        let sentence = |(vote, head)| {
            let names = Vec::from_iter(voters.iter().filter(|it| it.0 == vote).map(|it| it.1.as_str()));
            (!names.is_empty()).then(|| format!("{head}: {}.", names.join(", ")))
        };
        lists.filter_map(sentence).collect()
    }
}

fn witness_name(witness: &WitnessRow) -> String {
    match (witness.state, witness.vote) {
        ((Mark::Ok, _), Vote::Missing) => "the witness (held by another node)".to_owned(),
        ((Mark::Ok, _), _) => "the witness".to_owned(),
        ((_, state), _) => format!("the witness ({state})"),
    }
}

fn describe_vote_count(count: &VoteCount) -> String {
    match (count.held().0, count.total().0) {
        (_, 0) => "There are no votes.".to_owned(),
        (0, 1) => "The only vote is missing.".to_owned(),
        (_, 1) => "The only vote is present.".to_owned(),
        (1, _) => format!("{} is present, and {} are needed.", count.fraction(), count.needed()),
        _ => format!("{} are present, and {} are needed.", count.fraction(), count.needed()),
    }
}

/// Explains a cluster that runs without a majority, or does not run with one.
fn describe_standing(count: &VoteCount) -> Option<&'static str> {
    Some(match count.standing {
        Standing::Forced if count.has_majority() => "The cluster was started with forced quorum.",
        Standing::Forced => "The cluster runs with forced quorum until enough votes are back.",
        Standing::Unaware if count.unnoticed.is_empty() => "The cluster has not noticed the loss yet.",
        Standing::Down(Standstill::NotFormed) => {
            "There are enough votes, but the nodes are still starting, or none has the latest configuration."
        }
        Standing::Quorate | Standing::Unaware | Standing::Regrouping | Standing::Down(_) => return None,
    })
}
