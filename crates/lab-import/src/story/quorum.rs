//! Finds which nodes lost quorum, with which votes, and whether others kept it.

use super::*;
use crate::events::OF_WITNESS;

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
    for lost in timeline.of_kinds(QuorumLostHere) {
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
    let losers = distinct(near().of(QuorumLostHere).map(|entry| &entry.writer));
    let conclude = |kept, confidence, proof: &Entry<'_>, why: String| {
        Some((kept, Claim::new(confidence, why, [lost.index, proof.index])))
    };
    let back =
        timeline.all[lost.index..].iter().find(|entry| entry.is(ClusterFormed) || entry.is_from(node, BACK));
    if let Some(formed) = back.filter(|it| it.is(ClusterFormed)) {
        let why = format!(
            "The whole cluster stopped: {} had to form it again{}.",
            formed.writer,
            formed.at.clause()
        );
        return conclude(false, Shown, formed, why);
    }
    // A service that stops soon after it removed the node did not go on.
    let stop = |other: &Entry<'_>| {
        timeline.around(other.at, 0, 30).find(|entry| entry.is_from(&other.writer, ServiceStopped))
    };
    // A removal from before the node's last join says nothing about this loss.
    let is_join = |it: &&Entry<'_>| it.is_from(node, BACK) || it.is(NodeJoined) && it.present.contains(node);
    let joined = near().filter(|it| it.at < lost.at).rfind(is_join).map(|it| it.at);
    let removals = || near().filter(|it| it.gone.contains(node) && joined.is_none_or(|at| at <= it.at));
    let others = || removals().filter(|entry| !losers.contains(&entry.writer));
    if let Some(other) = others().find(|other| stop(other).is_none()) {
        let sentence = format!("{} continued without {node} and reports no loss of quorum.", other.writer);
        return conclude(true, Likely, other, sentence);
    }
    if let Some(stop) = others().find_map(stop).filter(|_| unheard.len() < 2) {
        let sentence =
            format!("The cluster service of {} stopped too, so no node ran the cluster.", stop.writer);
        return conclude(false, Likely, stop, sentence);
    }
    if !unheard.is_empty() && unheard.iter().all(|other| losers.contains(other)) {
        let sentence = format!("No side had a majority: {} lost the quorum.", listed(&losers, ""));
        return conclude(false, Shown, lost, sentence);
    }
    if let Some(locked) = near().find(|entry| entry.writer == *node && entry.is_witness_locked()) {
        let why =
            "Another node held the lock on the witness file, so it was alive and had the witness's vote.";
        return conclude(true, Likely, locked, why.into());
    }
    if let Some(proof) = all_stopped(timeline, lost, unheard, &losers) {
        let sentence = "The whole cluster stopped: every node had lost the quorum or was not running.";
        return conclude(false, Likely, proof, sentence.into());
    }
    let is_unplugged = timeline.around(lost.at, EPISODE, 0).any(|entry| entry.is_from(node, LinkDown));
    let earlier = timeline.all[..lost.index]
        .iter()
        .rev()
        .take_while(|entry| !entry.is_from(node, BACK) && entry.says != WitnessWon);
    let is_vote_gone = |entry: &&Entry<'_>| {
        entry.is(WITNESS_AWAY) && !is_within(entry.at, lost.at, EPISODE)
            || entry.is(ShutdownInOrder)
                && unheard.iter().any(|other| entry.is_about(other))
                && is_within(entry.at, lost.at, EPISODE)
    };
    if let Some(gone) = earlier.filter(|_| !is_unplugged && unheard.len() < 2).find(is_vote_gone) {
        let why = "A vote was missing before, so probably no side had a majority and every role stopped.";
        return conclude(false, Likely, gone, why.into());
    }
    let why = format!(
        "{node} later joined a running cluster and did not have to form it, so others probably kept the quorum."
    );
    conclude(true, Likely, back?, why)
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

pub(super) fn assess(timeline: &Timeline<'_>) -> (Option<bool>, Quorum, Vec<Claim>) {
    let losses = &timeline.losses;
    let votes = |loss| {
        stated_votes(timeline, loss)
            .or_else(|| logged_votes(timeline, loss))
            .unwrap_or_else(|| vote_count_claim(timeline, loss))
    };
    let mut claims: Vec<_> = losses.iter().flat_map(|loss| [loss_claim(loss), votes(loss)]).collect();
    let verdict =
        match losses.iter().min_by_key(|loss| (loss.others_kept() != Some(false), loss.others_kept())) {
            Some(worst) => worst.verdict.clone(),
            None => verdict_without_loss(timeline),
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
        by.retain(|node| timeline.left.iter().all(|absence| absence.node != *node));
    }
    let locker = by.first().filter(|_| by.len() == 1 && timeline.all.iter().any(Entry::is_witness_locked));
    let is_late_enough =
        |won: &&Entry<'_>| timeline.left.first().is_none_or(|it| it.at <= won.at.plus(EPISODE));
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
    Claim::new(Shown, sentence, [loss.fact])
}

/// The lab's "It has 1 of 3 votes (none from the witness) and needs 2".
fn stated_votes(timeline: &Timeline<'_>, loss: &Loss) -> Option<Claim> {
    let (_, rest) = timeline.all[loss.fact].source.text.split_once(" has ")?;
    let (had, total) = rest.split_once(" votes")?.0.split_once(" of ")?;
    let (had, total) = (had.parse::<u8>().ok()?, total.parse::<u8>().ok()?);
    let sentence = format!("{} had {had} of {total} votes and needed {}.", loss.node, total / 2 + 1);
    Some(Claim::new(Shown, sentence, [loss.fact]))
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
    (!side.is_empty() && had < needed).then(|| Claim::new(Likely, sentence, [loss.fact, logged.index]))
}

/// The result is at most "likely": dynamic quorum moves votes, and no event records who had them at that moment.
fn vote_count_claim(timeline: &Timeline<'_>, loss: &Loss) -> Claim {
    let inventory = &timeline.findings.inventory;
    let vote = |node: &str| inventory.named(Kind::Node, node)?.number("vote");
    let was_out = |node: &String| {
        timeline.left.iter().any(|absence| {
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
    let has_witness = timeline.has(OF_WITNESS)
        || inventory.of(Kind::Quorum).any(|row| text(row, "resource").is_some_and(|name| !name.is_empty()))
        || inventory.missing_witness().is_none() && inventory.witness_resource().is_some();
    // A witness votes only if the nodes' votes are even.
    voters.extend((has_witness && voters.len() % 2 == 0).then(|| "the witness".to_owned()));
    let (had, total) = (voting(&side).len(), voters.len());
    let (needed, voters) = (total / 2 + 1, listed(&voters, "nobody"));
    let basis = if nodes.iter().all(|node| vote(node).is_some()) {
        "These votes come from the inventory; dynamic quorum may have changed them."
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
    Claim::new(Likely, sentence, [loss.fact])
}

/// Whether the cluster kept running, if no node reports a loss of quorum. The last node to go reports none.
/// `None` if the files leave that open.
fn verdict_without_loss(timeline: &Timeline<'_>) -> Option<(bool, Claim)> {
    let first = timeline.left.first().map_or(timeline.all.last()?.at, |absence| absence.at);
    if let Some(formed) = timeline.since(first).first_of(ClusterFormed) {
        let why =
            format!("No node was running the cluster: {} formed it{}.", formed.writer, formed.at.clause());
        return Some((false, Claim::new(Shown, why, [formed.index])));
    }
    if let Some([start, waking]) = timeline.left.iter().find_map(|it| takeover(timeline, it)) {
        let (first, last, at) = (&start.writer, &waking.writer, start.at.clause());
        let why =
            format!("The whole cluster had been down: {last} was silent when {first} started it again{at}.");
        return Some((false, Claim::new(Likely, why, [start.index, waking.index])));
    }
    if let Some(last) = last_to_leave(timeline) {
        let why = format!(
            "The whole cluster was stopped{}: every node that the files name had left.",
            last.at.clause()
        );
        return Some((false, Claim::new(Likely, why, [last.facts[0]])));
    }
    let unnoticed = timeline.left.iter().filter(|it| it.is_unnoticed(timeline));
    let nodes = distinct(unnoticed.clone().map(|it| &it.node));
    // Without a list of nodes, the joins name them.
    let mut named = timeline.nodes().chain(timeline.all.iter().flat_map(|it| &it.present));
    let is_sudden = unnoticed.clone().any(|it| timeline.all[it.facts[0]].is_sudden_start);
    if nodes.len() > 1 && (timeline.are_all_nodes(&nodes) || is_sudden && named.all(|it| nodes.contains(it)))
    {
        let why =
            "The whole cluster had been down: every node had stopped, and none logged the loss of another.";
        return Some((false, Claim::new(Likely, why.to_owned(), unnoticed.map(|it| it.facts[0]))));
    }
    // If any other node had been a member, it would have reported the crash.
    if let Some(crash) = unnoticed.clone().next()
        && timeline.are_all_nodes(timeline.writers)
        && may_all_be_out(timeline)
    {
        let why = format!(
            "The whole cluster had been down: {} had stopped while the other nodes were out.",
            crash.node
        );
        return Some((false, Claim::new(Likely, why, [crash.facts[0]])));
    }
    let proof = timeline.since(first).filter(|entry| !entry.gone.is_empty() || entry.is(JoinedHere));
    // A node that was off cannot tell what the others did meanwhile.
    let is_unproved = proof.clone().next().is_none();
    let is_out = |node: &String| {
        is_unproved && nodes.contains(node)
            || timeline.left.iter().any(|it| it.node == *node && it.back.is_none())
    };
    let is_doubtful = timeline.of_kinds(FormFailed).any(|it| !was_cluster_running_throughout(timeline, it))
        && !has_steady_half(timeline)
        || !timeline.findings.describes_cluster();
    if is_doubtful || is_sudden || timeline.writers.iter().all(is_out) || may_all_be_out(timeline) {
        return None;
    }
    let why = if timeline.left.is_empty() {
        "No event says that a node left or that the quorum was lost."
    } else if timeline.left.iter().all(|absence| absence.exit == Exit::InOrder) {
        "The cluster kept its quorum: a node that leaves gracefully gives up its vote first."
    } else {
        "The cluster kept its quorum: no node reports losing it in these files."
    };
    Some((true, Claim::new(Likely, why.to_owned(), proof.take(3).map(|entry| entry.index))))
}

/// Whether another node was a member all the while, and then admitted or removed a node. One that starts while the others
/// wait for a silent member cannot join, and tries in vain to form a cluster of its own.
fn was_cluster_running_throughout(timeline: &Timeline<'_>, failure: &Entry<'_>) -> bool {
    let near = || timeline.around(failure.at, EPISODE, EPISODE);
    let has_stayed = |change: &Entry<'_>| {
        let mut exits =
            timeline.left.iter().filter(|it| it.node == change.writer && it.at <= change.at.plus(30));
        exits.all(|it| it.back.is_some_and(|back| back < failure.at))
            && near().all(|it| !it.is_from(&change.writer, ServiceRunning))
    };
    let mut changes = near().filter(|it| it.index > failure.index && it.is([NodeJoined, NodeRemoved]));
    changes.any(has_stayed)
}

/// Whether the logs of half the nodes show no exit, and the inventory has them up. A node that is cut off from those then tries
/// in vain to form a cluster of its own.
fn has_steady_half(timeline: &Timeline<'_>) -> bool {
    let has_stayed = |node: &&String| {
        timeline.is_listed_as(node, "Up")
            && timeline.left.iter().all(|it| it.node != **node)
            && !timeline.all.iter().any(|it| it.is_from(node, ServiceRunning))
    };
    timeline.are_all_nodes(timeline.writers)
        && timeline.writers.iter().filter(has_stayed).count() * 2 >= timeline.writers.len()
}

/// Nobody removes the last node. If it is frozen, one that starts takes its core group, and it stops only when it wakes.
/// Returns that move and that stop.
pub(super) fn takeover<'a>(timeline: &'a Timeline<'a>, exit: &Absence) -> Option<[&'a Entry<'a>; 2]> {
    let waking = exit.cited(timeline).next().filter(|it| it.writer == exit.node)?;
    let takes_core = |it: &&Entry<'_>| it.writer != exit.node && it.moves_core_from(&exit.node);
    let taken = timeline.around(waking.at, QUIET, 0).rev().find(takes_core)?;
    let next = timeline.since(taken.at.plus(-30)).find(|it| it.writer == exit.node)?;
    let has_just_started =
        timeline.around(taken.at, 60, 0).any(|it| it.is_from(&taken.writer, ServiceRunning));
    let was_silent = taken.at.plus(3) < next.at
        && waking.at <= next.at.plus(2)
        && timeline.around(next.at, 0, 2).any(|it| it.writer == exit.node && it.id == Some(1006));
    (has_just_started && was_silent).then_some([taken, next])
}

/// The exit after which no node was left.
pub(super) fn last_to_leave<'a>(timeline: &'a Timeline<'a>) -> Option<&'a Absence> {
    // For a node without a log, only the cluster.log of another would show a return.
    let shows_joins = timeline.findings.files.iter().any(|it| it.is_cluster_log());
    // A System log may not show that a lost node is back, but it shows that it runs.
    let is_silent = |lost: &Absence, at| {
        timeline.since(lost.at.plus(2)).take_while(|it| it.at <= at).all(|it| it.writer != lost.node)
    };
    let is_out = |node: &String, at| {
        let exit = timeline.left.iter().rfind(|it| it.node == *node && it.at <= at);
        exit.is_some_and(|it| {
            it.covers(at)
                && (it.exit == Exit::InOrder
                    || it.exit == Exit::ServiceEnded && it.back.is_some()
                    || is_silent(it, at))
        })
    };
    let knows_all = timeline.nodes().count() > 1
        && timeline
            .nodes()
            .all(|it| timeline.writers.contains(it) || shows_joins && timeline.is_listed_as(it, "Down"));
    let mut dated =
        timeline.left.iter().filter(|it| knows_all && it.exit >= Exit::ServiceEnded && it.at.is_known());
    dated.find(|last| timeline.nodes().all(|node| is_out(node, last.at)))
}

/// Whether there is a moment at which no line shows that any node ran.
fn may_all_be_out(timeline: &Timeline<'_>) -> bool {
    // A crash that nobody saw came at any time after the node's last line.
    let earliest = |exit: &Absence| {
        let mut earlier = timeline.all[..exit.facts[0]].iter().rev();
        match exit.is_unnoticed(timeline) {
            true => {
                earlier
                    .find(|it| it.writer == exit.node && it.at.plus(30) < exit.at)
                    .unwrap_or(&timeline.all[0])
                    .at
            }
            false => exit.at,
        }
    };
    let (starts, unseen) = (Vec::from_iter(timeline.left.iter().map(earliest)), absence::unseen(timeline));
    // A node that joins has found others running.
    let has_rejoined = timeline.has(JoinedHere);
    let may_be_out = |node: &String, at: Time| {
        let mut own = timeline.left.iter().zip(&starts).filter(|(exit, _)| exit.node == *node);
        let is_unknown = !has_rejoined && !timeline.writers.contains(node);
        is_unknown
            || unseen.contains(node)
            || own.any(|(exit, from)| *from <= at && exit.back.is_none_or(|back| at < back))
    };
    let nodes = distinct(
        timeline
            .nodes()
            .chain(timeline.left.iter().map(|it| &it.node))
            .chain(timeline.all.iter().flat_map(|it| &it.present)),
    );
    nodes.len() > 1 && starts.iter().any(|at| at.is_known() && nodes.iter().all(|node| may_be_out(node, *at)))
}
