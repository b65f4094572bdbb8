//! Why a cluster runs or stops, in sentences. Each has only the numbers of the moment that its chapter shows.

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
    if all.total() == Votes(1) {
        return "Only one node has a vote, so that a split cannot end in a tie. The cluster runs while that node does.".to_owned();
    }
    let has_witness_vote = all.witness_vote() != Vote::Withdrawn;
    let why = match (all.total().0.cmp(&nodes), has_witness_vote) {
        (std::cmp::Ordering::Less, _) => " One node has no vote, so that a split cannot end in a tie.",
        (_, true) if all.total().0 % 2 == 1 => " The witness votes too, so that a split cannot end in a tie.",
        _ => "",
    };
    format!(
        "The cluster has {}, and runs while it keeps more than half of them.{why}",
        format_votes(all.total())
    )
}

/// `2 of 3 votes`.
fn share(side: &VoteCount) -> String {
    match (side.held().0, side.total().0) {
        (0, _) => "no vote".to_owned(),
        (1, 1) => "the only vote".to_owned(),
        _ => side.fraction(),
    }
}

/// `side of N1 and N2`.
fn side_of(side: &VoteCount) -> String {
    format!("side of {}", listed(&names(side.nodes), ""))
}

/// The nodes of these sides that have no vote.
fn without_vote(sides: &[VoteCount]) -> Vec<String> {
    let voteless = |side: &VoteCount| {
        names(side.nodes.iter().filter(|node| side.vote_of(*node) == Vote::Withdrawn).collect())
    };
    sides.iter().flat_map(voteless).collect()
}

/// The instant of the blow, which the cluster has yet to notice.
pub(super) fn at_the_blow(round: &Round) -> String {
    let sides = &round.at_failure;
    let blow = match round.blow {
        Disruption::Cut(_) => "The network is cut.".to_owned(),
        Disruption::Loss(lost) => match (&names(lost.nodes)[..], lost.witness) {
            ([], _) => "The witness is lost.".to_owned(),
            ([one], false) => format!("{one} loses power."),
            ([one], true) => format!("{one} loses power, and the witness is lost."),
            (several, false) => format!("{} lose power.", listed(several, "")),
            (several, true) => format!("{} lose power, and the witness is lost.", listed(several, "")),
        },
    };
    match &sides[..] {
        [one, other] => {
            let note = match (&without_vote(sides)[..], sides.iter().find(|it| it.has_witness)) {
                ([node], _) => {
                    format!(" {node} had no vote before the cut, so that a split could not end in a tie.")
                }
                (_, Some(side)) if side.witness_vote() == Vote::Present => {
                    format!(" The witness counts for the {}.", side_of(side))
                }
                _ => String::new(),
            };
            format!(
                "{blow} The {} has {}, and the other side has {}.{note}",
                side_of(one),
                share(one),
                share(other)
            )
        }
        _ if sides[0].has_majority() => format!("{blow} The cluster still has {}.", share(&sides[0])),
        _ => format!("{blow} The cluster is left with {}.", share(&sides[0])),
    }
}

/// Once the cluster has reacted.
pub(super) fn outcome(round: &Round) -> String {
    let (at_failure, settled) = (&round.at_failure[0], &round.settled[0]);
    match (&round.settled[..], is_running(&round.settled)) {
        ([winner, loser, ..], true) => describe_split(round, winner, loser),
        ([one, other, ..], false) => format!(
            "Both sides stop, because neither has a majority. The {} has {}, and the other side has {}.",
            side_of(one),
            share(one),
            share(other)
        ),
        _ if settled.nodes.is_empty() => "The cluster stops, because no node is left.".to_owned(),
        (_, false) => format!("The cluster stops, because it has {}, and needs a majority.", share(settled)),
        (_, true) if at_failure.held() == at_failure.total() && at_failure.total() == settled.total() => {
            "The cluster keeps running, because it has not lost a vote.".to_owned()
        }
        (_, true) if settled.held() == settled.total() => format!(
            "The cluster keeps running, because it kept a majority. Dynamic quorum has counted again, and it now has {}.{}",
            share(settled),
            match (at_failure.witness_vote(), settled.witness_vote()) {
                (Vote::Withdrawn, Vote::Present) => " The witness votes again.",
                (Vote::Present, Vote::Withdrawn) => " The witness no longer votes.",
                _ => "",
            }
        ),
        (_, true) => {
            format!("The cluster keeps running, because it has {}, which is a majority.", share(settled))
        }
    }
}

fn describe_split(round: &Round, winner: &VoteCount, loser: &VoteCount) -> String {
    let at_the_cut = round.survivors_at_failure();
    let own = winner.nodes.iter().filter(|node| at_the_cut.vote_of(*node) == Vote::Present).count() as u32;
    let side = side_of(winner);
    let reason = match &without_vote(&round.at_failure)[..] {
        _ if Votes(own) < at_the_cut.needed() => {
            format!("The {side} keeps running, because the witness's vote gave it the majority.")
        }
        [node] if winner.nodes.len() <= loser.nodes.len() => {
            format!(
                "The {side} keeps running: it had the majority, because {node} had no vote before the cut."
            )
        }
        _ => format!("The {side} keeps running, because it had the majority at the cut."),
    };
    let (own, other) = (share(winner), share(loser));
    if winner.total() == loser.total() && winner.held().0 + loser.held().0 <= loser.total().0 {
        format!("{reason} It has {own}, and the other side stops with {other}.")
    } else {
        format!(
            "{reason} After its recount it has {own}. The other side stops with {other}, by the old count."
        )
    }
}

/// For a blow that strikes a cluster which has already stopped.
pub(super) fn after_the_stop(round: &Round) -> String {
    match &round.settled[0] {
        side if side.nodes.is_empty() => "The cluster stays down, because no node is left.".to_owned(),
        side if round.settled.len() > 1 => {
            format!(
                "The cluster stays down, because neither side has a majority. The {} has {}.",
                side_of(side),
                share(side)
            )
        }
        side => format!("The cluster stays down, because it has {}, and needs a majority.", share(side)),
    }
}
