//! Why a cluster runs or stops, in sentences.

use lab_text::{counted, listed};
use lab_units::{NodeSet, Votes};
use lab_view::cluster::{Vote, VoteCount};

use super::{Disruption, Round, is_running};

pub(super) fn names(nodes: NodeSet) -> Vec<String> {
    nodes.iter().map(|node| format!("N{}", node.0)).collect()
}

fn format_votes(count: Votes) -> String {
    counted(count.0 as usize, "vote")
}

/// A vote in words, long and short.
pub(crate) const fn vote_words(vote: Vote) -> (&'static str, &'static str) {
    match vote {
        Vote::Present => ("1 vote", "1"),
        Vote::Missing => ("vote lost", "lost"),
        Vote::Withdrawn => ("no vote", "0"),
    }
}

pub(super) fn label(blow: Disruption) -> String {
    match blow {
        Disruption::Loss(lost) if lost.len() > 1 => format!("{} lost", lost.len()),
        Disruption::Loss(lost) if lost.witness => "Witness lost".to_owned(),
        Disruption::Loss(lost) => format!("{} off", names(lost.nodes).join("")),
        Disruption::Cut(_) => "Cut".to_owned(),
    }
}

pub(super) fn opening_sentence(all: &VoteCount, nodes: u32) -> String {
    let has_witness_vote = all.witness_vote() != Vote::Withdrawn;
    let why = match (all.total().0.cmp(&nodes), has_witness_vote) {
        (std::cmp::Ordering::Less, _) => " One node has no vote, so that a split cannot end in a tie.",
        (_, true) if all.total().0 % 2 == 1 => " The witness votes too, so that a split cannot end in a tie.",
        _ => "",
    };
    format!(
        "The cluster runs while it has a majority: {} of its {}.{why}",
        all.needed(),
        format_votes(all.total())
    )
}

pub(super) fn outcome(round: &Round) -> String {
    let (at_failure, settled) = (&round.at_failure[0], &round.settled[0]);
    match (round.settled.len(), is_running(&round.settled)) {
        (2.., true) => describe_split(round),
        (2.., false) => {
            format!(
                "Both sides stop, because neither has more than half of the {}.",
                format_votes(settled.total())
            )
        }
        _ if settled.nodes.is_empty() => "The cluster stops, because no node is left.".to_owned(),
        (_, false) => format!(
            "The cluster stops, because it has only {} of its {}, which is not a majority.",
            settled.held(),
            format_votes(settled.total())
        ),
        (_, true) if at_failure.held() == at_failure.total() => {
            "The cluster keeps running, because it has not lost a vote.".to_owned()
        }
        (_, true) => {
            let recount = if settled.total() < at_failure.total() {
                format!(" Dynamic quorum then lowers the total to {}, which avoids a tie.", settled.total())
            } else {
                String::new()
            };
            format!(
                "The cluster keeps running, because it still had {} of its {}.{recount}",
                at_failure.held(),
                format_votes(at_failure.total())
            )
        }
    }
}

fn describe_split(round: &Round) -> String {
    let winners = round.settled[0].nodes;
    let side = round.at_failure.iter().find(|side| side.nodes == winners).unwrap_or(&round.at_failure[0]);
    let own = Votes(winners.iter().filter(|node| side.vote_of(*node) == Vote::Present).count() as u32);
    let (who, keep, have) = match names(winners) {
        one if one.len() == 1 => (one.join(""), "keeps", "it has"),
        several => (listed(&several, ""), "keep", "they have"),
    };
    if own < side.needed() {
        return format!(
            "{who} {keep} running, because {have} the witness, whose vote breaks the tie. The other side stops."
        );
    }
    format!(
        "{who} {keep} running, because {have} {own} of the {}. The other side stops.",
        format_votes(side.total())
    )
}
