//! The sentences of an incident's title. It begins with the first cause, and the others add what that would hide.

use std::collections::BTreeSet;

use lab_text::listed;

use super::incident::returners;
use super::node_causes::{GRACEFULLY, ON_PURPOSE};
use super::pauses::{self, Pause};
use super::roles::Stop;
use super::targets::Stranding;
use super::timeline::{EPISODE, Entry, Timeline, distinct, is_within};
use super::{Absence, Cause, Exit, Nodes, RootCause, STATEMENTS_MAX, Story, copies, missing};

/// The shutdown or stop of a node that this cause stands for.
pub(super) fn orderly_exit<'a>(
    timeline: &Timeline<'_>,
    left: &'a [Absence],
    pauses: &[Pause<'_>],
    cause: &Cause,
) -> Option<&'a Absence> {
    let next = left.iter().find(|it| cause.on.contains(&it.node) && cause.from <= it.at)?;
    let is_stop = next.exit == Exit::InOrder && timeline.all[next.facts[0]].says != "node-evicted";
    let is_during = cause.until.is_none_or(|until| next.at <= until);
    // An exit that took a volume down, or a drain that overlaps another exit, has a headline of its own.
    let is_blamed = timeline.cited(&cause.claim).any(copies::is_loss)
        || pauses.iter().any(|it| it.before(next, left).is_some());
    (cause.trouble == RootCause::Planned && is_stop && is_during && !is_blamed).then_some(next)
}

/// One title for the orderly exits with which a story begins, if they are of several nodes.
pub(super) fn work_on_several(
    timeline: &Timeline<'_>,
    story: &Story,
    pauses: &[Pause<'_>],
) -> Option<String> {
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
            let mut hosts = during.filter(|it| it.says == "restart-asked").flat_map(|it| &it.on);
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
pub(super) fn lost_together(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let is_stop = |it: &&Cause| {
        matches!(it.trouble, RootCause::NodeLost | RootCause::PowerLost | RootCause::ServiceEnded)
    };
    let first = story.causes.first().filter(|it| is_stop(it) && it.from.is_known())?;
    let is_start = |cause: &Cause| {
        story.left.iter().any(|it| it.is_unnoticed(timeline) && cause.claim.facts.contains(&it.facts[0]))
    };
    let near = story
        .causes
        .iter()
        .filter(|it| is_stop(it) && (is_start(first) || is_within(it.from, first.from, 5)));
    let together = near.filter(|it| is_start(it) == is_start(first));
    let others = distinct(together.flat_map(|it| &it.on).filter(|node| !first.on.contains(node)));
    if is_start(first) {
        let also = (!others.is_empty()).then(|| format!(" So did {}.", listed(&others, "")));
        return Some(also.unwrap_or_default() + " The outage began some time before that start.");
    }
    (!others.is_empty()).then(|| format!(" The cluster lost {} at the same time.", listed(&others, "")))
}

/// "Planned work" must not reassure anybody about a node that stayed out for no known reason.
pub(super) fn unexplained_stop(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    // The pause or the return may belong to another incident.
    let explains = |stop: &Cause, it: &Entry<'_>| match it.says {
        "node-paused" | "node-draining" => stop.on.iter().any(|node| it.is_about(node)),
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
    let doubt = " The files show neither a return nor that anybody intended the stop.";
    story.causes.iter().any(is_open).then(|| doubt.to_owned())
}

/// The nodes that did not come back from work from which others did.
pub(super) fn left_behind(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let last_return = story.left.iter().filter_map(|it| it.back).max()?;
    let is_gone = |exit: &&Absence| {
        let mut later = timeline.since(exit.at.plus(30));
        exit.back.is_none()
            && !timeline.of_kinds(&["node-evicted"]).any(|it| it.is_about(&exit.node))
            && exit.at < last_return
            && !later.any(|it| it.writer == exit.node || it.present.contains(&exit.node))
    };
    few(story.left.iter().filter(is_gone).map(|it| &it.node))
        .map(|who| format!(" The files do not show the return of {who}."))
}

/// A node that fails while the others are out leaves no line.
pub(super) fn unseen_exit(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let mut nodes = super::unseen::nodes(timeline, &story.left);
    nodes.retain(|node| story.quorum_kept.is_none() && timeline.all.iter().all(|it| !it.gone.contains(node)));
    few(nodes.iter()).map(|who| format!(" The files do not show when {who} left."))
}

/// Two restarts in turn look harmless, unless the first node was left paused.
pub(super) fn stranded_roles(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let Stranding { exit, sentence } = Stranding::all(timeline, &story.left).into_iter().next()?;
    let is_earlier = story.causes.first().is_some_and(|it| exit.at < it.from);
    Some(if is_earlier { sentence.replacen("No node", "Earlier, no node", 1) } else { sentence })
}

/// A title that names only planned work would hide the failure.
pub(super) fn failure_after_work(story: &Story) -> Option<String> {
    let work = story.causes.first().filter(|it| it.trouble == RootCause::Planned)?;
    let failure = story.causes.iter().find(|it| it.trouble != RootCause::Planned && work.from <= it.from)?;
    Some(format!(" {}", headline(&failure.claim.sentence)))
}

/// The exit of the last node does more harm than the failure before it.
pub(super) fn stop_after_loss(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let failure = story
        .causes
        .first()
        .filter(|it| it.trouble != RootCause::Planned && story.quorum_kept == Some(false))?;
    let last = super::standstill::last_to_leave(timeline, &story.left)?;
    if last.exit != Exit::InOrder {
        let is_news = last.exit == Exit::ServiceEnded && !failure.on.contains(&last.node);
        return is_news.then(|| format!(" The cluster stopped when the service of {} ended.", last.node));
    }
    let work =
        story.left.iter().filter(|it| it.exit == Exit::InOrder && failure.from < it.at && it.covers(last.at));
    few(work.map(|it| &it.node)).map(|who| format!(" Then {who} left, and the cluster stopped."))
}

/// Otherwise the roles that stop with the cluster would read as victims of the restarts before.
pub(super) fn stop_after_work(timeline: &Timeline<'_>, story: &Story) -> Option<String> {
    let last = super::standstill::last_to_leave(timeline, &story.left)?;
    let is_apart = story.left.iter().any(|it| it.at < last.at && it.misses(last.at));
    is_apart.then(|| format!(" The whole cluster was stopped{}.", last.at.clause()))
}

/// Redirection hides a lost path, until the node that carries the I/O leaves.
pub(super) fn end_of_detour(
    timeline: &Timeline<'_>,
    story: &Story,
    entries: &[&Entry<'_>],
) -> Option<String> {
    let path = story.causes.iter().find(|it| it.trouble != RootCause::Planned)?;
    let is_bridged = timeline.cited(&path.claim).any(|it| it.says == "csv-redirected");
    let loss = entries.iter().find(|it| it.is(&["csv-lost", "quorum-lost-here"])).filter(|_| is_bridged)?;
    let is_carrier = |it: &&Absence| it.exit == Exit::InOrder && !path.on.contains(&it.node);
    let exit =
        story.left.iter().filter(is_carrier).find(|it| path.from < it.at && is_within(it.at, loss.at, 30))?;
    Some(format!(" All access was lost when {} left.", exit.node))
}

/// The roles that failed by themselves after the first failure.
pub(super) fn later_roles(story: &Story) -> Option<String> {
    let first = story.causes.first().filter(|it| {
        it.trouble != RootCause::Planned
            && (story.left.iter().all(|it| it.exit == Exit::InOrder) || it.trouble == RootCause::RoleFailed)
    })?;
    let later = story.causes.iter().filter(|it| it.trouble == RootCause::RoleFailed && first.from < it.from);
    few(later.flat_map(|it| &it.on).filter(|it| !first.on.contains(it)))
        .map(|who| format!(" Later {who} failed."))
}

/// A network that cost no node may still have cut the users off, and a lost path may still need repair.
pub(super) fn other_fault(story: &Story) -> Option<String> {
    let first = story.causes.first().filter(|it| it.trouble != RootCause::Planned)?;
    let other = |kind| {
        story.causes.iter().find(|it| it.trouble == kind && it.on != first.on && story.left.is_empty())
    };
    let outage = [RootCause::NetworkDown, RootCause::NodeCutOff, RootCause::StoragePath]
        .into_iter()
        .find_map(other)?;
    let when = match () {
        () if is_within(outage.from, first.from, 5) => "Also,",
        () if outage.from < first.from => "Earlier",
        () => "Later",
    };
    Some(format!(" {when} {}", headline(&outage.claim.sentence).replacen("The ", "the ", 1)))
}

/// The roles that went offline. Those that did so before the work must not read as its result.
pub(super) fn stopped_roles(story: &Story, stops: &[Stop<'_>]) -> String {
    let work = story.causes.iter().map(|it| it.from).min();
    let is_earlier = |it: &Stop<'_>| work.is_some_and(|from| it.start.at.plus(EPISODE) < from);
    let later = BTreeSet::from_iter(stops.iter().filter(|it| !is_earlier(it)).map(|it| it.name));
    let names = |earlier| few(stops.iter().map(|it| it.name).filter(|it| later.contains(it) != earlier));
    let earlier = names(true).map(|who| format!(" {who} had gone offline before."));
    earlier.into_iter().chain(names(false).map(|who| format!(" {who} went offline."))).collect()
}

pub(super) fn quarantined(story: &Story) -> Option<String> {
    let nodes = story.left.iter().filter(|it| it.quarantine.is_some()).map(|it| &it.node);
    few(nodes).map(|who| format!(" The cluster quarantined {who}."))
}

/// As many names as fit into a title.
pub(super) fn few<'a>(names: impl Iterator<Item = &'a String>) -> Option<String> {
    let names = distinct(names);
    match names.len() {
        0 => None,
        1..=5 => Some(listed(&names, "")),
        count => Some(format!("{} and {} more", names[..3].join(", "), count - 3)),
    }
}

/// It tells why the loss of a node cost the quorum.
pub(super) fn lost_witness(story: &Story) -> Option<String> {
    let place = story.causes.iter().position(|it| it.trouble == RootCause::WitnessLost)?;
    (place > 0 && story.quorum_kept == Some(false))
        .then(|| format!(" {}", headline(&story.causes[place].claim.sentence)))
}

/// The loss of the storage or of a node, unless the title has it. An earlier, lesser cause would read as its reason.
pub(super) fn worst_loss(timeline: &Timeline<'_>, story: &Story, title: &str) -> String {
    let takes_node = |cause: &&Cause| {
        let mut lost = story.left.iter().filter(|it| it.exit != Exit::InOrder);
        cause.trouble != RootCause::Planned && lost.any(|it| cause.claim.facts.contains(&it.facts[0]))
    };
    let takes_storage = |cause: &&Cause| {
        cause.trouble == RootCause::StorageDown
            || cause.trouble == RootCause::StoragePath
                && timeline.cited(&cause.claim).any(|it| it.is(&["csv-lost", "disk-missing"]))
            || (cause.trouble.is_of_storage()
                || cause.trouble == RootCause::Planned && story.quorum_kept != Some(false))
                && timeline.cited(&cause.claim).any(copies::is_loss)
    };
    let losses = [story.causes.iter().find(takes_node), story.causes.iter().find(takes_storage)];
    let headlines = losses.into_iter().flatten().map(|it| headline(&it.claim.sentence));
    let added = String::from_iter(headlines.filter(|it| !title.contains(it)).map(|it| format!(" {it}")));
    let told = format!("{title}{added}");
    let stops = story.causes.iter().filter(|it| {
        matches!(it.trouble, RootCause::NodeLost | RootCause::PowerLost | RootCause::ServiceEnded)
    });
    let others = few(stops
        .filter(takes_node)
        .flat_map(|it| &it.on)
        .filter(|it| Nodes::is_name(it) && !has_name(&told, it)));
    added + &others.map(|who| format!(" The cluster also lost {who}.")).unwrap_or_default()
}

/// The nodes that could not step in at the first failure, unless the title names them.
pub(super) fn missing_spares(
    timeline: &Timeline<'_>,
    story: &Story,
    pauses: &[Pause<'_>],
    title: &str,
) -> Option<String> {
    let is_fault = |it: &&Cause| !matches!(it.trouble, RootCause::Planned | RootCause::MoveFailed);
    let failure = story.causes.first().filter(|it| is_fault(it) && it.from.is_known())?;
    let is_out = |node: &String| {
        story.left.iter().any(|it| it.node == *node && it.exit == Exit::InOrder && it.covers(failure.from))
    };
    let is_paused = |node: &String| !is_out(node) && pauses::is_paused(timeline, pauses, node, failure.from);
    let sentence = |state: &str, applies: &dyn Fn(&String) -> bool| {
        let nodes = distinct(timeline.nodes().filter(|it| !has_name(title, it) && applies(it)));
        let verb = if nodes.len() > 1 { "were" } else { "was" };
        few(nodes.iter()).map(|who| format!(" {who} {verb} {state} at the time.")).unwrap_or_default()
    };
    Some(sentence("out of the cluster", &is_out) + &sentence("paused", &is_paused))
}

/// A fault that did no other harm may have stopped the night's work.
pub(super) fn failed_drains(story: &Story, pauses: &[Pause<'_>], lead: &str) -> Option<String> {
    let is_news =
        story.causes.first()?.trouble != RootCause::MoveFailed && !lead.contains("could not be drained");
    few(pauses.iter().filter(|it| is_news && it.has_failed_drain()).flat_map(|it| &it.start.about))
        .map(|who| format!(" Also, {who} could not be drained."))
}

/// The volumes that were lost, unless the title names them.
pub(super) fn lost_volumes(timeline: &Timeline<'_>, entries: &[&Entry<'_>], title: &str) -> String {
    let lost =
        entries.iter().filter(|it| it.says == "csv-lost").take(STATEMENTS_MAX).flat_map(|it| &it.about);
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
pub(super) fn headline(sentences: &str) -> String {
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
