//! Finds which nodes lost quorum, with which votes, and whether others kept it.

use lab_text::listed;

use super::timeline::{BACK, EPISODE, Entry, Timeline, WITNESS_AWAY, distinct, is_within, text};
use super::{Absence, Claim, Confidence, Exit, STATEMENTS_MAX, Story};
use crate::events::FactKind::*;
use crate::events::OF_WITNESS;
use crate::events::Time;
use crate::inventory::Kind;

/// The sides of an incident. An empty list means that the evidence does not say.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Quorum {
    /// The nodes that kept it.
    pub by: Vec<String>,
    /// The nodes that lost it.
    pub lost_by: Vec<String>,
    /// The node that got the vote of the witness.
    pub witness: Option<String>,
    pub why: String,
}

impl Story {
    /// Whether the cluster kept running. It can also end without a loss of quorum, as when all its nodes are stopped.
    pub fn quorum_sentence(&self) -> &'static str {
        match self.quorum_kept {
            Some(true) => "The files do not show that the whole cluster lost its quorum.",
            Some(false) if self.quorum.lost_by.is_empty() => {
                "The whole cluster was down, but no node reports a loss of quorum."
            }
            Some(false) => "The cluster lost its quorum.",
            None => "The files do not say whether the cluster kept its quorum.",
        }
    }
}

/// One node lost the quorum.
pub(super) struct Loss {
    pub(super) node: String,
    pub(super) at: Time,
    pub(super) fact: usize,
    /// The nodes with which it had just lost contact.
    pub(super) unheard: Vec<String>,
    /// The nodes that were left with it, if it names them.
    side: Vec<String>,
    /// Whether others kept the quorum, and how we know.
    verdict: Option<(bool, Claim)>,
}

impl Loss {
    pub(super) fn others_kept(&self) -> Option<bool> {
        self.verdict.as_ref().map(|verdict| verdict.0)
    }
}

pub(super) fn losses(timeline: &Timeline<'_>) -> Vec<Loss> {
    let mut losses: Vec<Loss> = Vec::new();
    for lost in timeline.of_kinds(QuorumLostHere).take(STATEMENTS_MAX) {
        let last = losses.iter().rfind(|loss| loss.node == lost.writer);
        let is_news = |entry: &Entry<'_>| {
            entry.writer == lost.writer && (entry.is_own_return() || !entry.gone.is_empty())
        };
        if last.is_some_and(|last| {
            is_within(last.at, lost.at, 5) || !timeline.all[last.fact + 1..=lost.index].iter().any(is_news)
        }) {
            continue;
        }
        let own = timeline.around(lost.at, EPISODE, 2).filter(|entry| entry.writer == lost.writer);
        let unheard = distinct(own.flat_map(|entry| &entry.gone));
        let verdict = verdict(timeline, lost, &unheard);
        let reports = timeline.around(lost.at, 0, 2).filter(|entry| entry.is_from(&lost.writer, lost.says));
        let ids = reports.map(|report| &report.members).find(|ids| !ids.is_empty());
        let side =
            ids.into_iter().flatten().filter(|id| **id > 0).map(|id| timeline.name_of_id(*id)).collect();
        losses.push(Loss {
            node: lost.writer.clone(),
            at: lost.at,
            fact: lost.index,
            unheard,
            side,
            verdict,
        });
    }
    losses
}

/// The strongest evidence comes first.
fn verdict(timeline: &Timeline<'_>, lost: &Entry<'_>, unheard: &[String]) -> Option<(bool, Claim)> {
    let node = &lost.writer;
    let near = || timeline.around(lost.at, EPISODE, EPISODE);
    let losers = distinct(near().filter(|entry| entry.says == QuorumLostHere).map(|entry| &entry.writer));
    let conclude = |kept, confidence, proof: &Entry<'_>, why: String| {
        Some((kept, Claim::new(confidence, why, [lost.index, proof.index])))
    };
    let back = timeline.all[lost.index..]
        .iter()
        .find(|entry| entry.says == ClusterFormed || entry.is_from(node, BACK));
    if let Some(formed) = back.filter(|back| back.says == ClusterFormed) {
        let why = format!(
            "The whole cluster stopped: {} had to form it again{}.",
            formed.writer,
            formed.at.clause()
        );
        return conclude(false, Confidence::Shown, formed, why);
    }
    // A service that stops soon after it removed the node did not go on.
    let stop = |other: &Entry<'_>| {
        timeline.around(other.at, 0, 30).find(|entry| entry.is_from(&other.writer, ServiceStopped))
    };
    // A removal from before the node's last join says nothing about this loss.
    let is_join =
        |it: &&Entry<'_>| it.is_from(node, BACK) || it.says == NodeJoined && it.present.contains(node);
    let joined = near().filter(|it| it.at < lost.at).rfind(is_join).map(|it| it.at);
    let removals = || near().filter(|it| it.gone.contains(node) && joined.is_none_or(|at| at <= it.at));
    let others = || removals().filter(|entry| !losers.contains(&entry.writer));
    if let Some(other) = others().find(|other| stop(other).is_none()) {
        let sentence = format!("{} went on without {node} and reports no loss of quorum.", other.writer);
        return conclude(true, Confidence::Likely, other, sentence);
    }
    if let Some(stop) = others().find_map(stop).filter(|_| unheard.len() < 2) {
        let sentence =
            format!("The cluster service of {} stopped too, so no node ran the cluster.", stop.writer);
        return conclude(false, Confidence::Likely, stop, sentence);
    }
    if !unheard.is_empty() && unheard.iter().all(|other| losers.contains(other)) {
        let sentence = format!("No side had a majority: {} lost the quorum.", listed(&losers, ""));
        return conclude(false, Confidence::Shown, lost, sentence);
    }
    if let Some(locked) = near().find(|entry| entry.writer == *node && entry.is_witness_locked()) {
        let why =
            "Another node held the lock on the witness file, so it was alive and had the witness's vote.";
        return conclude(true, Confidence::Likely, locked, why.into());
    }
    if let Some(proof) = all_stopped(timeline, lost, unheard, &losers) {
        let sentence = "The whole cluster stopped: every node had lost the quorum or was not running.";
        return conclude(false, Confidence::Likely, proof, sentence.into());
    }
    let is_unplugged = timeline.around(lost.at, EPISODE, 0).any(|entry| entry.is_from(node, LinkDown));
    let earlier = timeline.all[..lost.index]
        .iter()
        .rev()
        .take_while(|entry| !entry.is_from(node, BACK) && entry.says != WitnessWon);
    let is_vote_gone = |entry: &&Entry<'_>| {
        entry.is(WITNESS_AWAY) && !is_within(entry.at, lost.at, EPISODE)
            || entry.says == ShutdownInOrder
                && unheard.iter().any(|other| entry.is_about(other))
                && is_within(entry.at, lost.at, EPISODE)
    };
    if let Some(gone) = earlier.filter(|_| !is_unplugged && unheard.len() < 2).find(is_vote_gone) {
        let why = "A vote was missing before, so probably no side had a majority and every role stopped.";
        return conclude(false, Confidence::Likely, gone, why.into());
    }
    let why = format!(
        "{node} later joined a running cluster and did not have to form it, so others probably kept the quorum."
    );
    conclude(true, Confidence::Likely, back?, why)
}

/// A fact to cite, if the log of each node shows that it did not run the cluster.
fn all_stopped<'a>(
    timeline: &'a Timeline<'a>,
    lost: &'a Entry<'a>,
    unheard: &[String],
    losers: &[String],
) -> Option<&'a Entry<'a>> {
    let nodes = distinct(timeline.nodes().chain(unheard));
    if unheard.is_empty() && !timeline.are_all_nodes(&nodes) {
        return None;
    }
    let mut others = nodes.iter().filter(|node| !losers.contains(node));
    // A node that joins while the cluster is being stopped ends up as its only member.
    let stop = |node| timeline.around(lost.at, 5, 0).find(|it| it.is_from(node, StopAsked));
    others.try_fold(lost, |_, node| timeline.start_after_silence(node, lost.at).or_else(|| stop(node)))
}

pub(super) fn assess(
    timeline: &Timeline<'_>,
    losses: &[Loss],
    left: &[Absence],
) -> (Option<bool>, Quorum, Vec<Claim>) {
    let votes = |loss| {
        stated_votes(timeline, loss)
            .or_else(|| logged_votes(timeline, loss))
            .unwrap_or_else(|| vote_count_claim(timeline, loss, left))
    };
    let mut claims: Vec<_> = losses.iter().flat_map(|loss| [loss_claim(loss), votes(loss)]).collect();
    let verdict =
        match losses.iter().min_by_key(|loss| (loss.others_kept() != Some(false), loss.others_kept())) {
            Some(worst) => worst.verdict.clone(),
            None => super::standstill::verdict(timeline, left),
        };
    let kept = verdict.as_ref().map(|verdict| verdict.0);
    let mut by = Vec::new();
    if kept == Some(true) {
        let writers = timeline
            .all
            .iter()
            .filter(|entry| entry.on.is_some() || !entry.gone.is_empty())
            .map(|entry| &entry.writer);
        let members = timeline.of_kinds(View).filter(|_| losses.is_empty()).flat_map(|view| &view.present);
        by = distinct(writers.chain(members).chain(losses.iter().flat_map(|loss| &loss.unheard)));
        by.retain(|node| left.iter().all(|absence| absence.node != *node));
    }
    let locker = by.first().filter(|_| by.len() == 1 && timeline.all.iter().any(Entry::is_witness_locked));
    let is_late_enough = |won: &&Entry<'_>| left.first().is_none_or(|it| it.at <= won.at.plus(EPISODE));
    let mut wins = timeline.of_kinds(WitnessWon).filter(is_late_enough);
    let witness = wins.find_map(|won| won.about.as_ref()).or(locker).cloned();
    let why = verdict
        .as_ref()
        .map_or("The files do not say whether any node kept the quorum.", |verdict| &verdict.1.sentence)
        .to_owned();
    claims.extend(verdict.map(|verdict| verdict.1).filter(|claim| !claim.facts.is_empty()));
    (kept, Quorum { by, lost_by: distinct(losses.iter().map(|loss| &loss.node)), witness, why }, claims)
}

fn loss_claim(loss: &Loss) -> Claim {
    let mut sentence =
        format!("{} lost the quorum{}, which stops its cluster service.", loss.node, loss.at.clause());
    if !loss.side.is_empty() {
        sentence += &format!(" Its side had only {}.", listed(&loss.side, ""));
    }
    Claim::new(Confidence::Shown, sentence, [loss.fact])
}

/// The lab's "N2 has 1 of 3 votes, none from a witness, and needs 2".
fn stated_votes(timeline: &Timeline<'_>, loss: &Loss) -> Option<Claim> {
    let (_, rest) = timeline.all[loss.fact].source.text.split_once(" has ")?;
    let (had, total) = rest.split_once(" votes")?.0.split_once(" of ")?;
    let (had, total) = (had.parse::<u8>().ok()?, total.parse::<u8>().ok()?);
    let sentence = format!("{} had {had} of {total} votes and needed {}.", loss.node, total / 2 + 1);
    Some(Claim::new(Confidence::Shown, sentence, [loss.fact]))
}

/// The votes, if the node has logged who holds them. The id 0 is the witness.
fn logged_votes(timeline: &Timeline<'_>, loss: &Loss) -> Option<Claim> {
    let logged = timeline.all[..loss.fact].iter().rfind(|entry| entry.is_from(&loss.node, Voters))?;
    let name = |id: &u32| if *id == 0 { "the witness".to_owned() } else { timeline.name_of_id(*id) };
    let voters: Vec<_> = logged.members.iter().map(name).collect();
    let (had, total) = (loss.side.iter().filter(|node| voters.contains(node)).count(), voters.len());
    let (side, needed) = (listed(&loss.side, ""), total / 2 + 1);
    let sentence =
        format!("{side} had {had} of {total} votes ({}) and needed {needed}.", listed(&voters, "nobody"));
    (!side.is_empty() && had < needed)
        .then(|| Claim::new(Confidence::Likely, sentence, [loss.fact, logged.index]))
}

/// The result is at most "likely": dynamic quorum moves votes, and no event records who had them at that moment.
fn vote_count_claim(timeline: &Timeline<'_>, loss: &Loss, left: &[Absence]) -> Claim {
    let inventory = &timeline.findings.inventory;
    let vote = |node: &str| inventory.named(Kind::Node, node)?.number("vote");
    let was_out = |node: &String| {
        left.iter().any(|absence| {
            // Nodes that lose the quorum in turn may be one side.
            let margin = if absence.exit >= Exit::QuorumLost { EPISODE } else { 5 };
            absence.node == *node && absence.at.plus(margin) < loss.at && absence.covers(loss.at)
        })
    };
    let nodes =
        distinct(timeline.nodes().chain(&loss.unheard).chain(&loss.side).chain(
            [&loss.node].into_iter().filter(|_| inventory.of(Kind::Node).count() <= loss.unheard.len()),
        ));
    let side = distinct(
        nodes.iter().filter(|node| **node == loss.node || !loss.unheard.contains(node) && !was_out(node)),
    );
    let voting = |nodes: &[String]| Vec::from_iter(nodes.iter().filter(|it| vote(it) != Some(0)).cloned());
    let mut voters = voting(&nodes);
    let has_witness = timeline.all.iter().any(|entry| entry.is(OF_WITNESS))
        || inventory.of(Kind::Quorum).any(|row| text(row, "resource").is_some_and(|name| !name.is_empty()))
        || inventory.missing_witness().is_none() && inventory.witness_resource().is_some();
    // A witness votes only if the nodes' votes are even.
    voters.extend((has_witness && voters.len() % 2 == 0).then(|| "the witness".to_owned()));
    let (had, total) = (voting(&side).len(), voters.len());
    let (needed, voters) = (total / 2 + 1, listed(&voters, "nobody"));
    let basis = if nodes.iter().all(|node| vote(node).is_some()) {
        "These are the votes of the inventory; dynamic quorum may have moved them."
    } else {
        "The votes are unknown: this counts one for each node that the files name."
    };
    let sentence = if had < needed {
        format!(
            "{} had {had} of {total} votes ({voters}) and needed {needed}. {basis}",
            listed(&side, &loss.node)
        )
    } else {
        format!(
            "The votes are unknown: the files do not name enough lost voters to explain why {} had no majority.",
            loss.node
        )
    };
    Claim::new(Confidence::Likely, sentence, [loss.fact])
}
