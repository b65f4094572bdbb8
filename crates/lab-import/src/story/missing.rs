//! The questions that the files leave open, and the file that would answer each.

use super::copies::{Overlap, undated_maintenance};
use super::nodes::{UNNAMED, short_file_name};
use super::rules::is_of_array;
use super::*;
use crate::events::LEFT_OUT;
use crate::events::OF_SERVICE;

pub(super) fn all(timeline: &Timeline<'_>, story: &Story) -> Vec<String> {
    if timeline.all.is_empty() {
        return vec![
            "The files hold no known events. Add the System log or the cluster.log of a node.".to_owned(),
        ];
    }
    let mut missing = Vec::from_iter(unlinked_clocks(timeline));
    missing.extend(distinct(&Vec::from_iter(
        story.causes.iter().filter_map(|it| open_question(timeline, story, it)),
    )));
    missing.extend(pauses::unseen_resume(timeline));
    missing.extend(undated_maintenance(timeline));
    missing.extend(Overlap::find(timeline, &story.causes).and_then(|it| it.open_question()));
    missing.extend(timeline.writers.iter().filter_map(|it| unknown_stop(timeline, it)));
    let unseen = absence::unseen(timeline);
    if !unseen.is_empty() {
        missing.push(format!(
            "When and why {} left the cluster. No log entry for this incident shows that.",
            listed(&unseen, "")
        ));
    }
    let unheard = distinct(timeline.nodes().filter(|node| !timeline.writers.contains(node)));
    if !unheard.is_empty() {
        missing.push(format!(
            "What {} saw. Add the System log and cluster.log of each node.",
            listed(&unheard, "")
        ));
    }
    for writer in distinct(timeline.all.iter().filter(|entry| entry.on.is_none()).map(|entry| &entry.writer))
    {
        missing.push(if writer.starts_with(UNNAMED) {
            format!("The name of {writer}. A complete cluster.log contains it, and so do events saved as XML.")
        } else {
            format!("A file does not say which node wrote it; {writer} is a guess, from the file's name or from the nodes that it reports as lost.")
        });
    }
    missing.extend(gaps(timeline, story).map(str::to_owned));
    for file in &timeline.findings.files {
        missing.extend(file.reads.iter().filter_map(|(key, what)| match *key {
            LEFT_OUT => Some(format!("Left out of {}: {what}.", file.name)),
            "dates" => Some(format!("The dates in {} can be read two ways: {what}.", file.name)),
            _ => None,
        }));
    }
    missing
}

/// `unread` lines were not used at all, and `untold` ones only to find the causes.
pub(super) fn left_out(unread: usize, untold: usize) -> impl Iterator<Item = String> {
    let gaps = [
        (
            unread,
            "Lines of the most frequent kinds that this story did not use",
            "Export only the hours of the incident.",
        ),
        (untold, "Further events that this story does not list", "They are in the log."),
    ];
    gaps.into_iter().filter(|it| it.0 > 0).map(|(count, what, advice)| format!("{what}: {count}. {advice}"))
}

fn unlinked_clocks(timeline: &Timeline<'_>) -> Option<String> {
    let files = timeline.files_on_other_clocks(timeline.all.first()?, timeline.all.last()?).into_iter();
    let names = Vec::from_iter(files.map(|file| short_file_name(timeline.findings, file).to_owned()));
    few(names.iter()).map(|files| format!(
        "What {files} recorded at this time. No shared event links the clocks, so those incidents are listed separately. Save the events as XML, and add each cluster.log with its header."
    ))
}

/// A node that starts again, though no line shows it going.
fn unknown_stop(timeline: &Timeline<'_>, node: &str) -> Option<String> {
    if let Some(absence) = timeline.left.iter().find(|it| it.node == node) {
        return gap_before(timeline, node, absence.at, true).filter(|_| absence.is_unnoticed(timeline));
    }
    timeline
        .all
        .iter()
        .filter(|it| it.is_from(node, ServiceRunning))
        .find_map(|start| gap_before(timeline, node, start.at, false))
}

/// A cluster.log shows no crash, only two starts without a stop between them.
fn gap_before(timeline: &Timeline<'_>, node: &str, start: Time, is_crash: bool) -> Option<String> {
    let events = &timeline.findings.events;
    let earlier = events[..events.partition_point(|it| it.at < start.plus(-30))].iter().rev();
    let mut own = earlier
        .filter(|it| it.at.has_date() && it.on.as_ref().is_some_and(|on| on.eq_ignore_ascii_case(node)));
    let last = own.clone().next()?.at;
    let state = own.find(|it| it.is(OF_SERVICE) || it.is([StopAsked, ShutdownInOrder, QuorumLostHere]));
    (is_crash || state?.says == ServiceRunning).then(|| {
        format!(
            "When {node} stopped: after its last known line{}, and before its start{}.",
            last.clause(),
            start.clause()
        )
    })
}

/// The nodes that lost the quorum were back well before any line shows the return of another node or of the witness.
fn may_be_forced(timeline: &Timeline<'_>, story: &Story) -> bool {
    let (losers, lost): (Vec<_>, Vec<_>) = timeline.left.iter().partition(|it| it.exit == Exit::QuorumLost);
    let was_away = timeline.has(WITNESS_AWAY);
    let is_return = |says| says == JoinedHere || was_away && says == WitnessWon;
    let is_back_alone = |loser: &&Absence| {
        loser.back.map(|it| it.plus(EPISODE)).is_some_and(|soon| {
            let mut meanwhile = timeline.since(loser.at).take_while(|it| it.at <= soon);
            lost.iter().all(|it| it.back.is_none_or(|back| soon < back))
                && meanwhile.all(|it| !is_return(it.says))
        })
    };
    story.quorum_kept != Some(true)
        && (!lost.is_empty() && losers.iter().any(is_back_alone) || formed_cluster_alone(timeline))
}

/// A node that could not form the cluster was stopped, and then formed it before any other node or the witness was back.
fn formed_cluster_alone(timeline: &Timeline<'_>) -> bool {
    timeline.of_kinds(FormFailed).last().is_some_and(|failure| {
        let later = || timeline.all[failure.index..].iter();
        let Some(formed) = later().find(|it| it.is(BACK) || it.is(NodeJoined)) else { return false };
        let is_other = |it: &Entry<'_>| {
            it.is(WitnessWon) && it.index < formed.index
                || it.is(ServiceRunning) && it.writer != failure.writer
                || it.is(NodeJoined) && !it.is_about(&failure.writer)
        };
        let mut meanwhile = later().take_while(|it| it.at <= formed.at.plus(EPISODE));
        later().take_while(|it| it.index < formed.index).any(|it| it.is_from(&failure.writer, StopAsked))
            && !meanwhile.any(is_other)
    })
}

fn gaps(timeline: &Timeline<'_>, story: &Story) -> impl Iterator<Item = &'static str> {
    let has_votes = timeline.findings.inventory.of(Kind::Node).any(|row| row.number("vote").is_some());
    let is_cluster = timeline.findings.describes_cluster();
    let is_quorum_open = is_cluster && story.quorum_kept.is_none();
    let has_all_logs = timeline.writers.len() > 1 && timeline.has_all_logs();
    let has_left = is_cluster && !timeline.left.is_empty();
    let longest = timeline.left.len().max(story.roles.len()).max(story.causes.len());
    let has_stops = story.left.iter().any(|it| timeline.around(it.at, EPISODE, 0).has(ResourceOffline));
    let gaps = [
        (!is_cluster, "No file mentions a cluster. If this host is a node, add its cluster.log."),
        (
            !timeline.all[0].at.is_known(),
            "Times are missing, so lines without a time are read in file order.",
        ),
        (
            story.causes.is_empty(),
            "No recognised log entry points to a cause. If something failed, add the logs for the preceding hours.",
        ),
        (
            is_cluster,
            "Whether the VMs and their applications worked. One that is slow, suspended, turned off, unreachable or waiting for lost or full storage may leave no trace in these logs. Check the logs of Hyper-V, the guests and the array.",
        ),
        (
            timeline.left.len() == 1 && story.causes.len() == 1 && timeline.all.iter().any(copies::is_loss),
            "Why a virtual disk failed with only one node out. A mirror survives that unless other copies were missing. Look for lost drives in the log Microsoft-Windows-StorageSpaces-Driver/Operational.",
        ),
        (
            may_be_forced(timeline, story),
            "Whether somebody forced the quorum. The cluster ran again, but no line shows that a lost vote had returned by then.",
        ),
        (
            is_quorum_open && has_all_logs,
            "Whether any node kept the quorum. Read what each node logged at that time.",
        ),
        (
            is_quorum_open && !has_all_logs,
            "Whether any node kept the quorum. Add the logs of the other nodes.",
        ),
        (
            has_left && !has_votes,
            "How many nodes there are, their votes and the witness. Add the collector's file.",
        ),
        (
            has_left && !has_stops && story.roles.iter().all(|outcome| outcome.at.is_none()),
            "Which roles ran on the nodes that left, and where they went. A move is logged in the cluster.log of the node that took the role.",
        ),
        (
            longest >= STATEMENTS_MAX,
            "The incident has too many events, so the story stops early. Export only the hours of the incident.",
        ),
    ];
    gaps.into_iter().filter(|gap| gap.0).map(|gap| gap.1)
}

/// A graceful stop without a sign of maintenance. Nobody may have meant it: a group policy stops a service in the same way.
pub(super) fn is_unexplained_stop(timeline: &Timeline<'_>, cause: &Cause) -> bool {
    let cites = |kinds: &[FactKind]| timeline.cites(cause, kinds);
    cause.is_work()
        && cites(&[StopAsked, ShutdownInOrder])
        && !cites(&[RestartAsked, RoleTaken, RoleMoving, NodePaused, NodeDraining])
}

/// An array that was lost soon after a network is taken for its consequence, but only the times speak for that.
fn is_blamed_for_storage(timeline: &Timeline<'_>, story: &Story, outage: &Cause) -> bool {
    let has_own_cause = story
        .causes
        .iter()
        .any(|it| matches!(it.root_cause, RootCause::StorageDown | RootCause::StoragePath));
    let mut soon = timeline.around(outage.from, DETECTION, 3 * EPISODE);
    !has_own_cause && soon.any(|it| it.is([CsvLost, DiskMissing]) && is_of_array(it))
}

fn open_question(timeline: &Timeline<'_>, story: &Story, cause: &Cause) -> Option<String> {
    let on = listed(&cause.on, "it");
    let cites = |kinds: &[FactKind]| timeline.cites(cause, kinds);
    let may_have_stopped = !cause.on.is_empty()
        && !cause.on.iter().any(|it| timeline.writers.contains(it))
        && !cites(NETWORK)
        && !cites(&[QuorumLostHere, ConnectionDropped, InterfaceUnreachable]);
    Some(match cause.root_cause {
        RootCause::Planned if is_unexplained_stop(timeline, cause) => format!("Who stopped the cluster service of {on}: a person, a script or a group policy. Look in its System log for events 1074, 7036 and 7040."),
        RootCause::Planned if cites(&[NodeLeft]) => format!("Whether {on} was shut down, stopped or evicted: to the other nodes these can look alike. Look in its System log for events 1074, 7036 and 4621."),
        RootCause::Planned => return None,
        _ if cause.claim.has_quote => return None,
        RootCause::PowerLost if cites(&[StopError]) => format!("What caused the stop error of {on}. Check its memory dump."),
        RootCause::NodeCutOff if cites(&[AddressLost]) => format!("What removed the adapter of {on}. Look in its System log for drivers and updates."),
        RootCause::PowerLost if cites(&[ServiceRunning]) && !cites(BOOT) => format!("Why {on} stopped. Look in its own System log for events 41, 6008 and 7031."),
        RootCause::NodeLost if timeline.cited(&cause.claim).any(|it| it.id == Some(1006)) => format!("Why {on} was silent. If it is a VM, look in the logs of its host for a pause, a save, a backup or a migration."),
        RootCause::NodeLost => format!("Why {on} was lost. Look in its own System log for events 41, 6008 and 1074, and for lost links."),
        RootCause::PowerLost => format!("Whether {on} crashed or lost power. Look for a memory dump and check its hardware log."),
        RootCause::ServiceEnded if cites(KEPT_OUT) => return None,
        RootCause::ServiceEnded if cites(&[ServiceDisabled]) => format!("Who disabled the cluster service of {on}: an eviction, a script or a group policy. Look for event 7040."),
        RootCause::ServiceEnded => format!("Why the cluster service of {on} ended. Read the last lines before that in its cluster.log."),
        RootCause::Flapping if timeline.cited(&cause.claim).any(|it| it.id == Some(1006)) => format!("Why {on} was silent. If it is a VM, look in the logs of its host for pauses, saves, backups and migrations; otherwise in the switches' logs."),
        RootCause::NetworkDown | RootCause::Flapping if may_have_stopped => format!("Whether {on} kept running. Look in the System log there for events 41, 1074 and 7031; if there are none, in the switches' logs."),
        RootCause::NetworkDown if is_blamed_for_storage(timeline, story, cause) => "What broke in the network, and whether the storage uses it. If it does not, the storage failed by itself at about the same time. Check the logs of the switches and the array.".into(),
        RootCause::NodeCutOff | RootCause::NetworkDown | RootCause::Flapping => "What broke in the network: card, cable, switch or firewall. Check the switches' logs.".into(),
        RootCause::WitnessLost => "Why the witness could not be used. Look at the server or storage that holds it.".into(),
        RootCause::StoragePath | RootCause::StorageDown if timeline.findings.inventory.storage_spaces_direct().is_some() => "Whether drives, a virtual disk or the network between the nodes failed. Look in the log Microsoft-Windows-StorageSpaces-Driver/Operational of each node.".into(),
        RootCause::StoragePath | RootCause::StorageDown => "What failed on the path to the disks, and which VMs had to wait. Check the storage, its paths, and the network to the volume's owner.".into(),
        RootCause::RoleFailed => format!("Why {on} failed. Look in the cluster.log and the Application log of its node, and for a VM in the logs of Hyper-V."),
        RootCause::MoveFailed if targets::why_no_target_node(timeline, cause).is_some() => return None,
        RootCause::MoveFailed if timeline.cited(&cause.claim).all(|it| it.is(DrainFailed)) => format!("Which roles stayed on {on}, and why. Look in its own logs for events 1137 and 21502."),
        RootCause::MoveFailed if !cites(&[MigrationFailed, SwitchMissing]) => format!("Whether any node could take {on}. Check the possible owners, anti-affinity, paused nodes and free memory."),
        RootCause::MoveFailed => "How the target differs from the source. Compare Get-VMSwitch and Get-VMHost of both.".into(),
    })
}
