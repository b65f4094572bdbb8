//! What a choice of witness means: the votes that it gives, and whether the cluster survives the loss of a host.

use lab_cluster::{Database, Witness, WitnessHealth};
use lab_text::{counted, listed};
use lab_units::{NodeId, NodeSet};
use lab_view::cluster::{Vote, VoteCount};
use yew::prelude::*;

use super::quorum::model;
use crate::widget::status::{Mark, dot};

/// More nodes than this are only counted.
const MOST_DRAWN: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Outlook {
    /// Whether each node has a vote.
    nodes: Vec<bool>,
    /// Whether the witness has one, if there is a witness.
    witness: Option<bool>,
    pub(super) count: String,
    pub(super) mark: Mark,
    pub(super) verdict: String,
    /// What sets this type of witness apart, since all types give the same votes.
    description: Option<&'static str>,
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

    /// A square for each node and a circle for the witness, filled if it has a vote.
    pub(super) fn html(&self, id: String) -> Html {
        let voter = |kind: &'static str, has_vote: bool| html! { <i class={classes!(kind, has_vote.then_some("has-vote"))}></i> };
        html! {
            <span {id} class="outlook">
                <span class="outlook-count">
                    if self.nodes.len() <= MOST_DRAWN {
                        <span class="outlook-voters" aria-hidden="true">
                            { for self.nodes.iter().map(|has_vote| voter("is-node", *has_vote)) }
                            { for self.witness.map(|has_vote| voter("is-witness", has_vote)) }
                        </span>
                    }
                    <span>{ &self.count }<span class="unseen">{ ". " }</span></span>
                </span>
                <span class="outlook-verdict">{ dot(self.mark) }<span>{ &self.verdict }</span></span>
                if let Some(description) = self.description {
                    <span class="outlook-description"><span class="unseen">{ ". " }</span>{ description }</span>
                }
            </span>
        }
    }
}

fn describe_witness(witness: Witness) -> &'static str {
    match witness {
        Witness::Disk(_) => "Uses a small shared disk, which cannot also hold VMs.",
        Witness::FileShare => "Needs a file server outside the cluster, but no shared disk.",
        Witness::Cloud => "Needs an Azure storage account and internet access, but no extra server.",
    }
}
