//! What happens in each design, in clauses that follow its name.

use lab_kernel::SimDuration;
use lab_units::Votes;
use lab_view::availability::{Cause, Reason};
use lab_view::cluster::{Standing, VoteCount};
use lab_view::mark::Mark;
use lab_view::service::cause_clause;
use lab_world::service::{Outage, OutageCause};

use super::lane::{Lane, total};
use crate::sheet::span;

/// The most important change in one design.
pub(super) struct News {
    /// For the player's track.
    pub(super) label: &'static str,
    pub(super) clause: String,
}

/// A sentence for each design that has a clause, or one for all if they have the same.
pub(super) fn for_each_design(lanes: &[Lane], clauses: impl Iterator<Item = Option<String>>) -> Vec<String> {
    let clauses: Vec<Option<String>> = clauses.collect();
    match &clauses[..] {
        [Some(first), others @ ..] if others.iter().all(|it| it.as_ref() == Some(first)) => {
            vec![format!("In each design, {first}.")]
        }
        _ => lanes
            .iter()
            .zip(clauses)
            .filter_map(|(lane, it)| Some(format!("{}, {}.", lane.name, it?)))
            .collect(),
    }
}

fn users(lane: &Lane) -> &'static str {
    if lane.waits.iter().all(|wait| wait.percent < 100) { "some users" } else { "users" }
}

/// What has changed between two times: for users, or else for a VM, a host or the votes.
pub(super) fn news(lane: &Lane, before: SimDuration, now: SimDuration) -> Option<News> {
    let news = |label, clause| Some(News { label, clause });
    if lane.changes_for_users().any(|time| before < time && time <= now) {
        return match lane.wait_at(now) {
            Some(wait) => news(wait.word, format!("{} wait because {}", users(lane), wait.clause)),
            None => news("Served", "users are served again".to_owned()),
        };
    }
    let (old, new) = (lane.snapshot_at(before), lane.snapshot_at(now));
    if let Some((vm, host)) = new.vms.iter().find(|it| !old.vms.contains(it)) {
        return news("VM", format!("{} on {host} is {}", vm.name, vm.word));
    }
    let votes = new.sides.first().filter(|_| !new.has_same_votes(old));
    match (votes, new.hosts.iter().find(|it| !old.hosts.contains(it))) {
        (Some(side), _) => news("Votes", describe_votes(side)),
        (None, Some(host)) => news("Host", format!("{} is {}", host.name, host.word)),
        (None, None) => None,
    }
}

fn describe_votes(side: &VoteCount) -> String {
    match side.standing {
        Standing::Unaware => "the cluster has not noticed the failure yet".to_owned(),
        Standing::Quorate if !side.unnoticed.is_empty() => {
            "the cluster has not noticed the failure yet".to_owned()
        }
        Standing::Quorate => format!("the cluster runs with {}", side.fraction()),
        Standing::Forced => "the cluster runs because quorum was forced".to_owned(),
        Standing::Regrouping => "the nodes count their votes".to_owned(),
        Standing::Down(_) => "the cluster is down".to_owned(),
    }
}

/// `outage` is how long the network was out, if that was the failure.
pub(super) fn result(lane: &Lane, outage: Option<SimDuration>) -> String {
    let (users, downtime) = (users(lane), span(total(&lane.waits, SimDuration::MAX)));
    let longest = lane.waits.iter().max_by_key(|wait| wait.until.saturating_sub(wait.from));
    let result = match (lane.waits.last(), outage) {
        (None, Some(outage)) if outage < lane.detection_time => format!(
            "users never waited, because this version removes a silent host only after {}",
            span(lane.detection_time)
        ),
        (None, _) if lane.has_isolated => {
            "users never waited, because this version lets the VMs of a silent host run on".to_owned()
        }
        (None, Some(_)) => "users never waited, because their host stayed in the cluster".to_owned(),
        (None, None) => "users never waited".to_owned(),
        (Some(last), _) if lane.is_endless => format!("{users} are still waiting, because {}", last.clause),
        _ if longest.is_some_and(|wait| wait.is_grace_period) => format!(
            "{users} waited {downtime}, mostly because this version gives a lost host time to come back before restarting its VMs"
        ),
        (_, Some(outage)) if outage >= lane.detection_time => format!(
            "{users} waited {downtime}, because this version removes a silent host after {}",
            span(lane.detection_time)
        ),
        _ => format!("{users} waited {downtime}"),
    };
    match lane.refused {
        0 => result,
        count => format!("{result} ({} could not be repeated)", lab_text::counted(count, "command")),
    }
}

/// A cluster with one vote survives the loss of a node only by luck.
pub(super) fn sole_voter_note(lane: &Lane) -> Option<String> {
    let sides = || lane.snapshots.iter().filter_map(|it| it.sides.first());
    let has_lost_a_node = lane
        .snapshots
        .iter()
        .any(|it| it.hosts.iter().any(|host| host.mark == Mark::Bad || host.mark == Mark::Off));
    let has_survived = sides().all(|side| !matches!(side.standing, Standing::Down(_)));
    (sides().next()?.total() == Votes(1) && has_lost_a_node && has_survived).then(|| {
        format!(
            "{}, the cluster survived only because the remaining host happened to hold its only vote.",
            lane.name
        )
    })
}

/// Why users wait, worded to follow "because".
pub(super) fn describe_reason(vm: &str, reason: Reason) -> String {
    match (reason, reason.cause()) {
        (Reason::NodeLost | Reason::Isolated, _) => {
            "the cluster is waiting for the host to come back".to_owned()
        }
        (Reason::Failed | Reason::NotPlaced, _) => format!("the cluster has yet to restart {vm}"),
        (Reason::NoMemory, _) => format!("no host has enough memory for {vm}"),
        (Reason::Provider, _) => format!("{vm} depends on a role that is not running yet"),
        (Reason::LeftOffline, _) => format!("{vm} stays off until somebody starts it"),
        (_, Cause::Detection) => "the cluster has not noticed the failure yet".to_owned(),
        (_, Cause::Waiting) => format!("no host is allowed to start {vm}"),
        (_, Cause::Restart) => format!("{vm} is starting"),
        (_, Cause::Boot) => format!("Windows is booting in {vm}"),
        (_, Cause::QuorumLost) => "the cluster has lost quorum".to_owned(),
        (_, Cause::NoCluster) => format!("there is no cluster to restart {vm}"),
        (_, Cause::Storage | Cause::Stalled) => format!("the disk of {vm} is not responding"),
        (_, Cause::Unreachable) => format!("{vm} has lost its network"),
        (_, Cause::Blackout | Cause::Brownout) => format!("{vm} is paused"),
        (_, Cause::Planned | Cause::Ordered) => format!("{vm} has been stopped"),
    }
}

/// Why the users of a service wait, worded to follow "because".
pub(super) fn describe_outage(service: &str, outage: Outage) -> String {
    match outage.cause {
        OutageCause::Detection if outage.percent < 100 => {
            "the balancer still sends them to a lost member".to_owned()
        }
        OutageCause::Detection => "the other members have not noticed the failure yet".to_owned(),
        OutageCause::MachineOff => format!("the VM of {service} is down"),
        OutageCause::Reboot => format!("Windows is booting in the VM of {service}"),
        OutageCause::Starting => format!("{service} is starting"),
        cause => format!("{service} is down: {}", cause_clause(cause)),
    }
}
