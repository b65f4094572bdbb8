//! Nodes that may have left without a line about it. Their drives and volumes go with them, which looks like a fault of
//! the storage (facts: s2d L2).

use lab_text::listed;

use super::layers::new_cause;
use super::timeline::{EPISODE, Entry, SHUTDOWN, Timeline, distinct, is_within, text};
use super::{Absence, Cause, Confidence, RootCause};
use crate::events::FactKind::*;
use crate::inventory::Kind;

/// Those that gave no events, and are down in the list of nodes, or had roles and are no longer on it.
pub(super) fn nodes(timeline: &Timeline<'_>, left: &[Absence]) -> Vec<String> {
    let rows = || timeline.findings.inventory.of(Kind::Node);
    let down = rows().filter(|row| text(row, "state") == Some("Down")).map(|row| row.text("name"));
    let has_all_logs = timeline.are_all_nodes(timeline.writers);
    let owners = timeline.all.iter().filter(|_| has_all_logs).filter_map(|it| it.from.as_deref());
    let names = Vec::from_iter(down.chain(owners).map(|node| timeline.canonical_name(node)));
    let mut nodes = distinct(&names);
    nodes.retain(|node| !timeline.writers.contains(node) && left.iter().all(|it| it.node != *node));
    nodes
}

/// Takes the confidence from each cause that such an exit would explain as well.
pub(super) fn add_doubt(timeline: &Timeline<'_>, left: &[Absence], causes: &mut [Cause]) {
    let unseen = nodes(timeline, left);
    let may_have_left = !unseen.is_empty() || !timeline.are_all_nodes(timeline.writers);
    let has_pool = timeline.findings.inventory.storage_spaces_direct().is_some();
    for claim in causes.iter_mut().filter(|it| it.root_cause.is_of_storage()).map(|cause| &mut cause.claim) {
        let mut cited = claim.facts.iter().map(|fact| &timeline.all[*fact]);
        if cited.clone().any(|it| owner_of_drive(timeline, it).is_some()) {
            continue;
        }
        if may_have_left && cited.clone().all(|it| it.is_of_drive()) {
            let node = listed(&unseen, "a node");
            claim.sentence = format!("Either {node} left the cluster, or a drive failed. {}", claim.sentence);
            claim.confidence = Confidence::Likely;
        } else if !unseen.is_empty() && (has_pool || cited.all(|it| it.says == CsvPaused)) {
            claim.sentence +=
                &format!(" The storage may be sound: {} may have left then.", listed(&unseen, ""));
            claim.confidence = Confidence::Likely;
        }
    }
}

/// A node that was told to restart just before a failure belongs to its story, even if no line shows it leaving.
pub(super) fn add_restarts(timeline: &Timeline<'_>, left: &[Absence], causes: &mut [Cause]) {
    let faults = causes.iter_mut().filter(|it| it.root_cause != RootCause::Planned && it.from.is_known());
    let mut told = Vec::from_iter(left.iter().map(|it| &it.node));
    for cause in faults {
        for request in timeline.around(cause.from, SHUTDOWN, 0).rev().filter(|it| it.says == RestartAsked) {
            let mut between = timeline.since(request.at).take(5000).take_while(|it| it.at < cause.from);
            if !told.contains(&&request.writer)
                && !between.any(|it| it.is_from(&request.writer, [ServiceRunning, JoinedHere]))
            {
                told.push(&request.writer);
                cause.claim.facts.push(request.index);
                cause.claim.sentence += &format!(
                    " {} had been asked to shut down or restart{}, shortly before.",
                    request.writer,
                    request.at.clause()
                );
            }
        }
    }
}

/// The lab names the node of a drive. If its log is here, that would show an exit.
fn owner_of_drive<'a>(timeline: &Timeline<'a>, entry: &Entry<'_>) -> Option<&'a String> {
    timeline.writers.iter().find(|node| entry.names_drive_of(node))
}

/// A drive that was lost while its node stayed, or is missing when that is back. Planned work must not hide it.
pub(super) fn lost_drive(timeline: &Timeline<'_>, left: &[Absence]) -> Option<Cause> {
    let mut lost = timeline.all.iter().filter_map(|entry| {
        let node = owner_of_drive(timeline, entry)?;
        let is_out = |it: &Absence| {
            it.node == *node
                && it.back.is_none_or(|back| entry.at < back)
                && (it.covers(entry.at)
                    || is_within(it.at, entry.at, EPISODE)
                    || had_crashed(timeline, it, entry))
        };
        // A drive that reports on its media is still reached.
        (entry.source.text.contains("failed media") || !left.iter().any(is_out)).then_some((entry, node))
    });
    let (first, node) = lost.next()?;
    let mut cause = new_cause(&[first], RootCause::StoragePath, true, vec![node.clone()], first.sentence());
    let (together, later): (Vec<_>, Vec<_>) =
        lost.take(5000).filter(|it| it.1 != node).partition(|it| is_within(first.at, it.0.at, 5));
    let mut others = distinct(together.iter().map(|it| it.1));
    if !others.is_empty() {
        cause.claim.sentence += &format!(" {} lost drives then too.", listed(&others, ""));
    }
    for (entry, node) in later {
        if !others.contains(node) {
            others.push(node.clone());
            cause.claim.add(&format!("A drive of {node} followed{}.", entry.at.clause()), entry.index);
        }
    }
    Some(cause)
}

/// Whether the node's next line after an entry is its start after a crash that nobody saw.
fn had_crashed(timeline: &Timeline<'_>, absence: &Absence, entry: &Entry<'_>) -> bool {
    let mut later = timeline.since(entry.at).take(5000);
    absence.is_unnoticed(timeline)
        && later.find(|it| it.writer == absence.node).is_some_and(|it| is_within(it.at, absence.at, 30))
}
