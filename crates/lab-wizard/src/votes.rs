//! What a choice of witness means: the votes that it gives, and whether the cluster survives the loss of a host.

use lab_cluster::{Database, Witness, WitnessHealth};
use lab_text::{counted, listed};
use lab_units::{NodeId, NodeSet};
use lab_view::cluster::{Vote, VoteCount};
use lab_view::mark::Mark;

use super::quorum::model;

#[derive(Clone, Debug, PartialEq)]
pub struct Outlook {
    /// Whether each node has a vote.
    pub nodes: Vec<bool>,
    /// Whether the witness has one, if there is a witness.
    pub witness: Option<bool>,
    pub count: String,
    pub mark: Mark,
    pub verdict: String,
    /// What sets this type of witness apart, since all types give the same votes.
    pub description: Option<&'static str>,
}

impl Outlook {
    /// For a cluster whose `members` are up, with the quorum that the option `value` stands for.
    pub(super) fn of(
        now: &Database,
        members: NodeSet,
        value: &str,
        name: &dyn Fn(NodeId) -> String,
    ) -> Outlook {
        let (witness, disk_only) = model(value);
        let planned = Database { witness, disk_only, ..now.clone() };
        let votes = VoteCount::planned(planned.wanted_votes(members, WitnessHealth::Online), members);
        Self::of_count(&planned, &votes, name)
    }

    /// For a cluster with this configuration and these votes.
    pub(super) fn of_count(
        database: &Database,
        votes: &VoteCount,
        name: &dyn Fn(NodeId) -> String,
    ) -> Outlook {
        let is_fatal = |node: &NodeId| !votes.survives(NodeSet::of(*node));
        let fatal: Vec<String> = votes.present.iter().filter(is_fatal).map(name).collect();
        let (mark, verdict) = match fatal.len() {
            _ if !votes.has_majority() => (Mark::Bad, "Has no majority now".to_owned()),
            0 if database.disk_only => {
                (Mark::Warn, "Survives the loss of a host, but not of the disk".to_owned())
            }
            0 => (Mark::Ok, "Survives the loss of any host".to_owned()),
            count if count > 1 && count == votes.present.len() as usize => {
                (Mark::Bad, "Stops if any host fails".to_owned())
            }
            1 => (Mark::Bad, format!("Stops if {} fails", fatal[0])),
            _ => (Mark::Bad, format!("Stops if one of {} fails", listed(&fatal, ""))),
        };
        let witness = database.witness.map(|_| votes.witness_vote());
        let is_in_reserve = witness == Some(Vote::Withdrawn) && votes.has_witness;
        let idle = if is_in_reserve { "; the witness is in reserve" } else { "" };
        let count = if votes.held() < votes.total() {
            votes.brief()
        } else {
            format!("{}, {} needed", counted(votes.total().0 as usize, "vote"), votes.needed())
        };
        Outlook {
            nodes: database.all_nodes().iter().map(|node| votes.vote_of(node) == Vote::Present).collect(),
            witness: witness.map(|vote| vote == Vote::Present),
            count: count + idle,
            mark,
            verdict,
            description: database.witness.filter(|_| !database.disk_only).map(describe_witness),
        }
    }
}

fn describe_witness(witness: Witness) -> &'static str {
    match witness {
        Witness::Disk(_) => "Takes this whole shared disk, which then cannot hold VMs.",
        Witness::FileShare => "Needs a file server outside the cluster, but no shared disk.",
        Witness::Cloud => "Needs an Azure storage account and internet access, but no extra server.",
    }
}
