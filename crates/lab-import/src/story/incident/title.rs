//! The sentences of an incident's title. It begins with the first cause, and the others add what that would hide.

use std::collections::BTreeSet;

use lab_text::listed;

use super::grouping::returners;
use super::{Group, Harm, harm_of};
use crate::events::FactKind::*;
use crate::events::Time;
use crate::story::node_causes::{GRACEFULLY, NOT_DRAINED, ON_PURPOSE};
use crate::story::nodes::short_file_name;
use crate::story::order::orderly_exit;
use crate::story::pauses::{self, Pause};
use crate::story::roles::Stop;
use crate::story::standstill::last_to_leave;
use crate::story::targets::Stranding;
use crate::story::timeline::{EPISODE, Entry, Timeline, distinct, is_within};
use crate::story::{Absence, Cause, Exit, Nodes, RootCause, STATEMENTS_MAX, Story};
use crate::story::{copies, few, in_state, missing, unseen};

const DETOUR_ENDED: &str = "All access was lost";

/// `stops` are the roles and disks that planned work must not hide.
pub(super) fn of(
    timeline: &Timeline<'_>,
    group: &Group<'_>,
    story: &Story,
    stops: &[Stop<'_>],
    harm: Harm,
) -> String {
    let entries = &group.entries;
    let pauses = &pauses::all(entries.iter().copied());
    let mut title = work_on_several(timeline, story, pauses).unwrap_or_else(|| first_cause(story, entries));
    title.extend(lost_together(timeline, story));
    let parts = [
        stranded_roles(timeline, story).or_else(|| missing_spares(timeline, story, pauses, &title)),
        failure_after_work(story).or_else(|| lost_witness(story)),
        stop_after_loss(timeline, story).or_else(|| end_of_detour(timeline, story, entries)),
        Some(in_time_order([later_roles(story), other_fault(story)])),
        failed_drains(story, pauses, harm, &title),
        quarantined(story),
        stop_after_work(timeline, story).filter(|_| harm == Harm::Planned),
        Some(stopped_roles(story, stops)),
        unexplained_stop(timeline, story)
            .or_else(|| left_behind(timeline, story))
            .or_else(|| unseen_exit(timeline, story))
            .filter(|_| harm == Harm::Planned),
        group
            .recurrence
            .as_ref()
            .map(|it| format!(" It was logged {} times, {}.", it.count, it.first.period(it.last))),
    ];
    title.extend(parts.into_iter().flatten());
    title += &worst_loss(timeline, story, &title);
    title.extend(paused_at_loss(timeline, story, pauses, &title));
    title += &lost_volumes(timeline, entries, &title);
    if group.is_open(story, harm) {
        let is_one_thing = story.causes.len() == 1 && !pauses.iter().any(Pause::has_failed_drain);
        title += if is_one_thing { " It" } else { " The incident" };
        title += " may have lasted longer.";
    }
    title.extend(own_clock(timeline, group));
    title
}

/// The list must not suggest an order among incidents on different clocks.
fn own_clock(timeline: &Timeline<'_>, group: &Group<'_>) -> Option<String> {
    let (first, last) = (group.first(), group.last());
    let is_one_of_several = !timeline.files_on_other_clocks(first, last).is_empty();
    let file = short_file_name(timeline.findings, last.source.file);
    (is_one_of_several && !last.at.is_utc).then(|| format!(" Times are by the clock of {file}."))
}

/// Without a cause, the gravest fact stands in.
fn first_cause(story: &Story, entries: &[&Entry<'_>]) -> String {
    let gravest = || entries.iter().rev().max_by_key(|it| (harm_of(it), it.says != View));
    let cause = story.causes.first().map(|it| it.claim.sentence.clone());
    headline(&cause.or_else(|| gravest().map(|it| it.sentence())).unwrap_or_default())
}

/// One title for the orderly exits with which a story begins, if they are of several nodes.
fn work_on_several(timeline: &Timeline<'_>, story: &Story, pauses: &[Pause<'_>]) -> Option<String> {
    let stops =
        Vec::from_iter(story.causes.iter().map_while(|it| orderly_exit(timeline, &story.left, pauses, it)));
    let mut work = story.causes[..stops.len()].to_vec();
    work.sort_by_key(|cause| cause.from);
    let mut seen = BTreeSet::new();
    let nodes = Vec::from_iter(work.iter().flat_map(|it| &it.on).filter(|it| seen.insert(*it)).cloned());
    let exits =
        Vec::from_iter(story.left.iter().filter(|it| it.exit == Exit::InOrder && nodes.contains(&it.node)));
    let is_in_turn = exits.windows(2).all(|pair| !pair[0].covers(pair[1].at));
    // A cluster.log shows only the service, not the host.
    let is_restart = |cause: &Cause| {
        cause.until.is_some_and(|until| {
            let during = timeline.since(cause.from).take_while(|it| it.at <= until);
            let mut hosts = during.filter(|it| it.says == RestartAsked).flat_map(|it| &it.on);
            hosts.any(|host| cause.on.iter().any(|node| node.eq_ignore_ascii_case(host)))
        })
    };
    let how = if stops.iter().any(|it| it.is_order_concluded(timeline)) { ON_PURPOSE } else { GRACEFULLY };
    let who = listed(&nodes, "");
    (nodes.len() > 1).then(|| match is_in_turn {
        true if work.iter().all(is_restart) => format!("{who} were restarted in turn."),
        true => format!("{who} {how}, one at a time."),
        false => format!("{who} {how}."),
    })
}

/// The other nodes that stopped with the first, or that nobody saw stop either.
fn lost_together(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let first = story.causes.first().filter(|it| it.root_cause.stops_node() && it.from.is_known())?;
    let is_start = |cause: &Cause| {
        story.left.iter().any(|it| it.is_unnoticed(timeline) && cause.claim.facts.contains(&it.facts[0]))
    };
    let stops = story.causes.iter().filter(|it| it.root_cause.stops_node());
    let near = stops.filter(|it| is_start(first) || is_within(it.from, first.from, 5));
    let together = near.filter(|it| is_start(it) == is_start(first));
    let others = distinct(together.flat_map(|it| &it.on).filter(|node| !first.on.contains(node)));
    if is_start(first) {
        let also = (!others.is_empty()).then(|| format!(" So did {}.", listed(&others, "")));
        return Some(also.unwrap_or_default() + " The outage began some time before that start.");
    }
    (!others.is_empty()).then(|| format!(" The cluster lost {} at the same time.", listed(&others, "")))
}

/// "Planned work" must not reassure anybody about a node that stayed out for no known reason.
fn unexplained_stop(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    // The pause or the return may belong to another incident.
    let explains = |stop: &Cause, it: &Entry<'_>| match it.says {
        NodePaused | NodeDraining => stop.on.iter().any(|node| it.is_about(node)),
        _ => {
            stop.from.plus(EPISODE) < it.at
                && stop.on.iter().any(|node| returners(it).contains(&node.as_str()))
        }
    };
    let is_open = |stop: &Cause| {
        stop.until.is_none()
            && missing::is_bare_stop(timeline, stop)
            && !timeline.all.iter().any(|it| explains(stop, it))
    };
    few(story.causes.iter().filter(|it| is_open(it)).flat_map(|it| &it.on))
        .map(|who| format!(" The files show neither the return of {who} nor that anybody intended the stop."))
}

/// The nodes that did not come back from work from which others did.
fn left_behind(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let last_return = story.left.iter().filter_map(|it| it.back).max()?;
    let is_gone = |exit: &&Absence| {
        let mut later = timeline.since(exit.at.plus(30));
        exit.back.is_none()
            && !timeline.of_kinds(NodeEvicted).any(|it| it.is_about(&exit.node))
            && exit.at < last_return
            && !later.any(|it| it.writer == exit.node || it.present.contains(&exit.node))
    };
    few(story.left.iter().filter(is_gone).map(|it| &it.node))
        .map(|who| format!(" The files do not show the return of {who}."))
}

/// A node that fails while the others are out leaves no line.
fn unseen_exit(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let mut nodes = unseen::nodes(timeline, &story.left);
    nodes.retain(|node| story.quorum_kept.is_none() && timeline.all.iter().all(|it| !it.gone.contains(node)));
    few(nodes.iter()).map(|who| format!(" The files do not show when {who} left."))
}

/// Two restarts in turn look harmless, unless the first node was left paused.
fn stranded_roles(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let first = Stranding::all(timeline, &story.left).into_iter().next()?;
    Some(first.sentence(story.causes.first().is_some_and(|it| first.exit.at < it.from)))
}

/// A title that names only planned work would hide the failure.
fn failure_after_work(story: &Story) -> Option<String> {
    let work = story.causes.first().filter(|it| it.root_cause == RootCause::Planned)?;
    let failure =
        story.causes.iter().find(|it| it.root_cause != RootCause::Planned && work.from <= it.from)?;
    Some(format!(" {}", headline(&failure.claim.sentence)))
}

/// The exit of the last node does more harm than the failure before it.
fn stop_after_loss(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let failure = story
        .causes
        .first()
        .filter(|it| it.root_cause != RootCause::Planned && story.quorum_kept == Some(false))?;
    let last = last_to_leave(timeline, &story.left)?;
    // The last node may have lost the quorum only because the others were stopped.
    let is_stop = |it: &Absence| it.exit == Exit::InOrder && is_within(it.at, last.at, 5);
    if last.exit == Exit::ServiceEnded || !story.left.iter().any(is_stop) {
        let is_news = last.exit == Exit::ServiceEnded && !failure.on.contains(&last.node);
        return is_news.then(|| format!(" The cluster stopped when the service of {} ended.", last.node));
    }
    let work =
        story.left.iter().filter(|it| it.exit == Exit::InOrder && failure.from < it.at && it.covers(last.at));
    few(work.map(|it| &it.node)).map(|who| format!(" Then {who} left, and the cluster stopped."))
}

/// Otherwise the roles that stop with the cluster would read as victims of the restarts before.
fn stop_after_work(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let last = last_to_leave(timeline, &story.left)?;
    let is_apart = story.left.iter().any(|it| it.at < last.at && it.misses(last.at));
    is_apart.then(|| format!(" The whole cluster was stopped{}.", last.at.clause()))
}

/// Redirection hides a lost path, until the node that carries the I/O leaves.
fn end_of_detour(timeline: &Timeline<'_>, story: &Story, entries: &[&Entry<'_>]) -> Option<String> {
    let path = story.causes.iter().find(|it| it.root_cause != RootCause::Planned)?;
    let is_bridged = timeline.cites(path, CsvRedirected);
    let loss = entries.iter().find(|it| it.is([CsvLost, QuorumLostHere])).filter(|_| is_bridged)?;
    let is_carrier = |it: &&Absence| it.exit == Exit::InOrder && !path.on.contains(&it.node);
    let exit =
        story.left.iter().filter(is_carrier).find(|it| path.from < it.at && is_within(it.at, loss.at, 30))?;
    Some(format!(" {DETOUR_ENDED} when {} left.", exit.node))
}

fn in_time_order(mut sentences: [Option<(Time, String)>; 2]) -> String {
    sentences.sort();
    sentences.into_iter().flatten().map(|it| it.1).collect()
}

/// The roles that failed by themselves after the first failure.
fn later_roles(story: &Story) -> Option<(Time, String)> {
    let first = story.causes.first().filter(|it| {
        it.root_cause != RootCause::Planned
            && (story.left.iter().all(|it| it.exit == Exit::InOrder)
                || it.root_cause == RootCause::RoleFailed)
    })?;
    let later =
        story.causes.iter().filter(|it| it.root_cause == RootCause::RoleFailed && first.from < it.from);
    let who = few(later.clone().flat_map(|it| &it.on).filter(|it| !first.on.contains(it)))?;
    Some((later.map(|it| it.from).min()?, format!(" Later {who} failed.")))
}

/// A network that cost no node may still have cut the users off, and a lost path may still need repair.
fn other_fault(story: &Story) -> Option<(Time, String)> {
    let first = story.causes.first().filter(|it| it.root_cause != RootCause::Planned)?;
    let other = |kind| {
        story.causes.iter().find(|it| it.root_cause == kind && it.on != first.on && story.left.is_empty())
    };
    let outage = [RootCause::NetworkDown, RootCause::NodeCutOff, RootCause::StoragePath]
        .into_iter()
        .find_map(other)?;
    let order = if outage.from < first.from { "Earlier" } else { "Later" };
    let when = if is_within(outage.from, first.from, 5) { "Also," } else { order };
    Some((outage.from, format!(" {when} {}", headline(&outage.claim.sentence).replacen("The ", "the ", 1))))
}

/// The roles that went offline. Those that did so before the work must not read as its result.
fn stopped_roles(story: &Story, stops: &[Stop<'_>]) -> String {
    let work = story.causes.iter().map(|it| it.from).min();
    let is_earlier = |it: &Stop<'_>| work.is_some_and(|from| it.start.at.plus(EPISODE) < from);
    let later = BTreeSet::from_iter(stops.iter().filter(|it| !is_earlier(it)).map(|it| it.name));
    let names = |earlier| few(stops.iter().map(|it| it.name).filter(|it| later.contains(it) != earlier));
    let earlier = names(true).map(|who| format!(" {who} had gone offline before."));
    earlier.into_iter().chain(names(false).map(|who| format!(" {who} went offline."))).collect()
}

fn quarantined(story: &Story) -> Option<String> {
    let nodes = story.left.iter().filter(|it| it.quarantine.is_some()).map(|it| &it.node);
    few(nodes).map(|who| format!(" The cluster quarantined {who}."))
}

/// It tells why the loss of a node cost the quorum.
fn lost_witness(story: &Story) -> Option<String> {
    let place = story.causes.iter().position(|it| it.root_cause == RootCause::WitnessLost)?;
    (place > 0 && story.quorum_kept == Some(false))
        .then(|| format!(" {}", headline(&story.causes[place].claim.sentence)))
}

/// The loss of the storage or of a node, unless the title has it. An earlier, lesser cause would read as its reason.
fn worst_loss(timeline: &Timeline<'_>, story: &Story, title: &str) -> String {
    let takes_node = |cause: &&Cause| {
        let mut lost = story.left.iter().filter(|it| it.exit != Exit::InOrder);
        cause.root_cause != RootCause::Planned && lost.any(|it| cause.claim.facts.contains(&it.facts[0]))
    };
    let takes_storage = |cause: &&Cause| {
        cause.root_cause == RootCause::StorageDown
            || cause.root_cause == RootCause::StoragePath
                && timeline.cites(cause, [CsvLost, DiskMissing])
                && !title.contains(DETOUR_ENDED)
            || (cause.root_cause.is_of_storage()
                || cause.root_cause == RootCause::Planned && story.quorum_kept != Some(false))
                && timeline.cited(&cause.claim).any(copies::is_loss)
    };
    let losses = [story.causes.iter().find(takes_node), story.causes.iter().find(takes_storage)];
    let headlines = losses.into_iter().flatten().map(|it| headline(&it.claim.sentence));
    let added = String::from_iter(headlines.filter(|it| !title.contains(it)).map(|it| format!(" {it}")));
    let told = format!("{title}{added}");
    let stops = story.causes.iter().filter(|it| it.root_cause.stops_node()).filter(takes_node);
    let others = few(stops.flat_map(|it| &it.on).filter(|it| Nodes::is_name(it) && !has_name(&told, it)));
    added + &others.map(|who| format!(" The cluster also lost {who}.")).unwrap_or_default()
}

/// The nodes that could not step in at the first failure, unless the title names them.
fn missing_spares(
    timeline: &Timeline<'_>,
    story: &Story,
    pauses: &[Pause<'_>],
    title: &str,
) -> Option<String> {
    let failure = story.causes.first().filter(|it| !it.root_cause.is_of_work() && it.from.is_known())?;
    let is_out = |node: &String| {
        story.left.iter().any(|it| it.node == *node && it.exit == Exit::InOrder && it.covers(failure.from))
    };
    let is_paused = |node: &String| !is_out(node) && pauses::is_paused(timeline, pauses, node, failure.from);
    let unnamed = || timeline.nodes().filter(|it| !has_name(title, it));
    let states = [
        in_state(unnamed().filter(|it| is_out(it)), "out of the cluster"),
        in_state(unnamed().filter(|it| is_paused(it)), "paused"),
    ];
    Some(states.into_iter().flatten().map(|it| format!(" {it} at the time.")).collect())
}

/// The same for the loss of a node that came after another failure.
fn paused_at_loss(
    timeline: &Timeline<'_>,
    story: &Story,
    pauses: &[Pause<'_>],
    title: &str,
) -> Option<String> {
    let lost = story.left.iter().find(|it| it.exit != Exit::InOrder && has_name(title, &it.node))?;
    let paused = timeline
        .nodes()
        .filter(|it| !has_name(title, it) && pauses::is_paused(timeline, pauses, it, lost.at));
    in_state(paused, "paused").map(|state| format!(" {state} when {} was lost.", lost.node))
}

/// A fault may have stopped the night's work. Beside worse harm, only a drain during which a node was lost is named.
fn failed_drains(story: &Story, pauses: &[Pause<'_>], harm: Harm, lead: &str) -> Option<String> {
    let is_news = story.causes.first()?.root_cause != RootCause::MoveFailed && !lead.contains(NOT_DRAINED);
    let failed = pauses.iter().filter(|it| is_news && it.has_failed_drain());
    let named = failed.filter(|it| harm < Harm::NodeLost || it.loss_in_failed_drain(&story.left).is_some());
    few(named.flat_map(|it| &it.start.about)).map(|who| format!(" Also, {who} {NOT_DRAINED}."))
}

/// The volumes that were lost, unless the title names them.
fn lost_volumes(timeline: &Timeline<'_>, entries: &[&Entry<'_>], title: &str) -> String {
    let lost = entries.iter().filter(|it| it.says == CsvLost).take(STATEMENTS_MAX).flat_map(|it| &it.about);
    let volumes = lost.filter(|it| !has_name(title, it)).map(|it| timeline.folder_of(it).to_owned());
    let unnamed = Vec::from_iter(volumes.filter(|it| !has_name(title, it)));
    few(unnamed.iter()).map(|which| format!(" Access to {which} was lost.")).unwrap_or_default()
}

/// Neither Volume10 nor SQL-Volume1 names Volume1.
fn has_name(title: &str, name: &str) -> bool {
    let is_in_name = |it: char| it.is_alphanumeric() || "-_".contains(it);
    let mut places = title.match_indices(name);
    places.any(|(at, _)| {
        !title[..at].ends_with(is_in_name) && !title[at + name.len()..].starts_with(is_in_name)
    })
}

/// The first sentence, without its quotation, unless that is short and all that it has to say.
fn headline(sentences: &str) -> String {
    if let Some((quoted, _)) = sentences.split_once('”').filter(|it| it.0.len() < 120)
        && quoted.starts_with("A resource reported: “")
    {
        return format!("{quoted}”.");
    }
    let first = sentences.split(": “").next().and_then(|it| it.split(". ").next()).unwrap_or_default();
    let error = if first.ends_with(" reported") { " an error" } else { "" };
    format!("{}{error}.", first.trim_end_matches('.'))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_longer_name_is_another_name() {
        let titles = ["N1 lost Volume1.", "N1 lost Volume10.", "N1 lost SQL-Volume1.", "Volume1_B failed."];
        assert_eq!(titles.map(|it| super::has_name(it, "Volume1")), [true, false, false, false]);
    }
}
