//! Whether the cluster kept running, if no node reports a loss of quorum. The last node to go reports none.

use super::timeline::{EPISODE, Entry, QUIET, Timeline, distinct};
use super::{Absence, Claim, Confidence, Exit, STATEMENTS_MAX, unseen};
use crate::events::FactKind::*;
use crate::events::Time;

/// True if it kept running, and `None` if the files leave that open.
pub(super) fn verdict(timeline: &Timeline<'_>, left: &[Absence]) -> Option<(bool, Claim)> {
    let first = left.first().map_or(timeline.all.last()?.at, |absence| absence.at);
    if let Some(formed) = timeline.since(first).find(|entry| entry.says == ClusterFormed) {
        let why =
            format!("No node was running the cluster: {} formed it{}.", formed.writer, formed.at.clause());
        return Some((false, Claim::new(Confidence::Shown, why, [formed.index])));
    }
    if let Some([start, waking]) = left.iter().find_map(|it| takeover(timeline, it)) {
        let (first, last, at) = (&start.writer, &waking.writer, start.at.clause());
        let why =
            format!("The whole cluster had been down: {last} was silent when {first} started it again{at}.");
        return Some((false, Claim::new(Confidence::Likely, why, [start.index, waking.index])));
    }
    if let Some(last) = last_to_leave(timeline, left) {
        let why = format!(
            "The whole cluster was stopped{}: every node that the files name had left.",
            last.at.clause()
        );
        return Some((false, Claim::new(Confidence::Likely, why, [last.facts[0]])));
    }
    let unnoticed = left.iter().filter(|it| it.is_unnoticed(timeline));
    let nodes = distinct(unnoticed.clone().map(|it| &it.node));
    // Without a list of nodes, the joins name them.
    let mut named = timeline.nodes().chain(timeline.all.iter().flat_map(|it| &it.present));
    let is_sudden = unnoticed.clone().any(|it| timeline.all[it.facts[0]].is_sudden_start);
    if nodes.len() > 1 && (timeline.are_all_nodes(&nodes) || is_sudden && named.all(|it| nodes.contains(it)))
    {
        let why = "The whole cluster had been down: every node had stopped, and none saw another go.";
        return Some((
            false,
            Claim::new(Confidence::Likely, why.to_owned(), unnoticed.map(|it| it.facts[0])),
        ));
    }
    // If any other node had been a member, it would have reported the crash.
    if let Some(crash) = unnoticed.clone().next()
        && timeline.are_all_nodes(timeline.writers)
        && may_all_be_out(timeline, left)
    {
        let why = format!(
            "The whole cluster had been down: {} had stopped while the other nodes were out.",
            crash.node
        );
        return Some((false, Claim::new(Confidence::Likely, why, [crash.facts[0]])));
    }
    let proof = timeline.since(first).filter(|entry| !entry.gone.is_empty() || entry.says == JoinedHere);
    // A node that was off cannot tell what the others did meanwhile.
    let is_unproved = proof.clone().next().is_none();
    let is_out = |node: &String| {
        is_unproved && nodes.contains(node) || left.iter().any(|it| it.node == *node && it.back.is_none())
    };
    let is_doubtful = timeline.of_kinds(FormFailed).any(|it| !has_run_through(timeline, left, it))
        && !has_steady_half(timeline, left)
        || !timeline.findings.describes_cluster();
    if is_doubtful || is_sudden || timeline.writers.iter().all(is_out) || may_all_be_out(timeline, left) {
        return None;
    }
    let why = if left.is_empty() {
        "No event says that a node left or that the quorum was lost."
    } else if left.iter().all(|absence| absence.exit == Exit::InOrder) {
        "The cluster kept its quorum: a node that leaves gracefully gives its vote back first."
    } else {
        "The cluster kept its quorum: no node reports losing it in these files."
    };
    Some((true, Claim::new(Confidence::Likely, why.to_owned(), proof.take(3).map(|entry| entry.index))))
}

/// Whether another node was a member all the while, and then admitted or removed a node. One that starts while the others
/// wait for a silent member cannot join, and tries in vain to form a cluster of its own.
fn has_run_through(timeline: &Timeline<'_>, left: &[Absence], failure: &Entry<'_>) -> bool {
    let near = || timeline.around(failure.at, EPISODE, EPISODE).take(5000);
    let has_stayed = |change: &Entry<'_>| {
        let mut exits = left.iter().filter(|it| it.node == change.writer && it.at <= change.at.plus(30));
        exits.all(|it| it.back.is_some_and(|back| back < failure.at))
            && near().all(|it| !it.is_from(&change.writer, ServiceRunning))
    };
    let changes = near().filter(|it| it.index > failure.index && it.is([NodeJoined, NodeRemoved]));
    changes.take(STATEMENTS_MAX).any(has_stayed)
}

/// Whether the logs of half the nodes show no exit, and the inventory has them up. A node that is cut off from those then tries
/// in vain to form a cluster of its own.
fn has_steady_half(timeline: &Timeline<'_>, left: &[Absence]) -> bool {
    let has_stayed = |node: &&String| {
        timeline.is_listed_as(node, "Up")
            && left.iter().all(|it| it.node != **node)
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
    let taken = timeline.around(waking.at, QUIET, 0).rev().take(5000).find(takes_core)?;
    let next = timeline.since(taken.at.plus(-30)).take(5000).find(|it| it.writer == exit.node)?;
    let has_just_started =
        timeline.around(taken.at, 60, 0).any(|it| it.is_from(&taken.writer, ServiceRunning));
    let was_silent = taken.at.plus(3) < next.at
        && waking.at <= next.at.plus(2)
        && timeline.around(next.at, 0, 2).take(200).any(|it| it.writer == exit.node && it.id == Some(1006));
    (has_just_started && was_silent).then_some([taken, next])
}

/// The exit after which no node was left.
pub(super) fn last_to_leave<'a>(timeline: &Timeline<'_>, left: &'a [Absence]) -> Option<&'a Absence> {
    // For a node without a log, only the cluster.log of another would show a return.
    let shows_joins = timeline.findings.files.iter().any(|it| it.is_cluster_log());
    // A System log may not show that a lost node is back, but it shows that it runs.
    let is_silent = |lost: &Absence, at| {
        timeline
            .since(lost.at.plus(2))
            .take_while(|it| it.at <= at)
            .take(5000)
            .all(|it| it.writer != lost.node)
    };
    let is_out = |node: &String, at| {
        let exit = left.iter().rfind(|it| it.node == *node && it.at <= at);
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
    let mut dated = left.iter().filter(|it| knows_all && it.exit >= Exit::ServiceEnded && it.at.is_known());
    dated.find(|last| timeline.nodes().all(|node| is_out(node, last.at)))
}

/// Whether there is a moment at which no line shows that any node ran.
fn may_all_be_out(timeline: &Timeline<'_>, left: &[Absence]) -> bool {
    // A crash that nobody saw came at any time after the node's last line.
    let earliest = |exit: &Absence| {
        let mut earlier = timeline.all[..exit.facts[0]].iter().rev().take(5000);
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
    let (starts, unseen) = (Vec::from_iter(left.iter().map(earliest)), unseen::nodes(timeline, left));
    // A node that joins has found others running.
    let has_rejoined = timeline.has(JoinedHere);
    let may_be_out = |node: &String, at: Time| {
        let mut own = left.iter().zip(&starts).filter(|(exit, _)| exit.node == *node);
        let is_unknown = !has_rejoined && !timeline.writers.contains(node);
        is_unknown
            || unseen.contains(node)
            || own.any(|(exit, from)| *from <= at && exit.back.is_none_or(|back| at < back))
    };
    let nodes = distinct(
        timeline
            .nodes()
            .chain(left.iter().map(|it| &it.node))
            .chain(timeline.all.iter().flat_map(|it| &it.present)),
    );
    nodes.len() > 1 && starts.iter().any(|at| at.is_known() && nodes.iter().all(|node| may_be_out(node, *at)))
}
