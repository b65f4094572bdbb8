//! The commands that repeat planned work: moves, pauses, drains, restarts and a stop of the whole cluster. Each follows its own
//! lines, whether or not the story counts it among the causes.

use std::collections::BTreeSet;

use lab_cluster::{CORE_GROUP, Order, StartMode};
use lab_import::events::FactKind::{self, *};
use lab_import::events::{Fact, Time};
use lab_import::inventory::Inventory;
use lab_import::story::{Absence, Cause, Exit, Outcome, RootCause, Story};
use lab_text::abridged_list;
use lab_units::{HostId, NodeId};
use lab_world::{Command, World};

use super::MINUTE;
use super::script::{BOOT, TimedCommands, cited, is_from, is_target, is_volume, move_to, next_start};
use crate::injected_cause::{hosts_named, vm_name};
use crate::plan::is_same_host;

/// Lines that are this close tell of the same step. A host of the lab also takes this long to shut down.
const SETTLE: i64 = 10_000;
/// The time that the lab gets for a join or a resume.
const MOMENT: i64 = 2_000;
/// A drain or a failback is assumed to end within this time.
pub(super) const LONGEST_DRAIN: i64 = 10 * MINUTE;
/// The later tries are for a host that takes longer to shut down or to start than the real one.
const TRIES: [i64; 5] = [0, MINUTE / 4, MINUTE / 2, MINUTE, LAST_TRY];
pub(super) const LAST_TRY: i64 = 2 * MINUTE;
pub(super) const PAUSES: [FactKind; 4] = [NodePaused, NodeDraining, NodeDrained, DrainFailed];

fn starts_pause(fact: &Fact) -> bool {
    fact.is([NodePaused, NodeDraining])
}

fn ends_drain(fact: &Fact) -> bool {
    fact.is([NodeDrained, DrainFailed])
}

/// Roles go where the files say, because that decides which of them a later failure hits. A drain takes the rest.
/// `faults` are the times at which the replay begins or ends a fault. The notes name what cannot be played as it happened.
pub(super) fn work(
    world: &World,
    story: &Story,
    facts: &[Fact],
    faults: &[i64],
) -> (TimedCommands, Vec<String>) {
    let shows_pauses = shows_pauses(world, facts);
    let node =
        |host| Some(Node { world, story, facts, faults, host, id: world.node_of(host)?, shows_pauses });
    let nodes = Vec::from_iter(world.node_hosts().filter_map(node));
    let first_fault =
        story.causes.iter().filter(|it| it.root_cause != RootCause::Planned).map(|it| it.from).min();
    let (mut commands, mut unplayed) = (Vec::new(), BTreeSet::new());
    // A drain takes the volumes along.
    for outcome in story.roles.iter().filter(|it| !it.is_failover() && !is_volume(world, &it.role)) {
        let Outcome { role, at: Some(at), to, .. } = outcome else { continue };
        let start = start_of_move(role, *at, facts);
        // After a fault the cluster moves roles by itself, and so should the lab. It cannot before it has the fault.
        let may_follow_fault = first_fault.is_some_and(|fault| fault.millis <= at.millis + MINUTE)
            && faults.iter().min().is_none_or(|first| *first <= start);
        if may_follow_fault && !nodes.iter().any(|node| node.explains(outcome)) {
            continue;
        }
        match nodes.iter().find(|node| node.is(to)).zip(move_to(world, role, to.as_ref())) {
            Some((target, command)) => commands.push((target.ready_at(start), command)),
            // No plan has these, and no user waits for them.
            None if Inventory::is_built_in_name(role) || Inventory::is_disk_name(role) => (),
            None => _ = unplayed.insert(role),
        }
    }
    commands.extend(nodes.iter().flat_map(|it| [it.pauses(), it.exits()].concat()));
    commands.extend(failed_moves(world, facts));
    let note = (!unplayed.is_empty()).then(|| {
        format!(
            "Not replayed, because the lab lacks the role or its new node: the move of {}.",
            abridged_list(unplayed)
        )
    });
    let notes = nodes.iter().filter_map(Node::undated_drain).chain(note);
    (commands, notes.chain(unfinished_migrations(&nodes, story, facts)).collect())
}

/// A migration whose source is lost leaves no line with its target. The lab repeats it only as a part of a drain.
fn unfinished_migrations(nodes: &[Node<'_>], story: &Story, facts: &[Fact]) -> Option<String> {
    let is_in_drain = |at: Time| {
        let mut last_changes = nodes.iter().filter_map(|node| node.changes().rfind(|it| it.at <= at));
        last_changes.any(|it| it.says == NodeDraining)
    };
    let starts = facts.iter().filter(|it| it.says == MigrationStarted && !is_in_drain(it.at));
    let roles = BTreeSet::from_iter(starts.filter_map(|start| {
        let role = start.about.as_ref()?;
        let next =
            story.roles.iter().find(|it| it.role == *role && it.at.is_some_and(|at| start.at <= at))?;
        let has_failed = || facts.iter().any(|it| is_failed_move(it) && it.about == start.about);
        (next.is_failover() && !has_failed()).then_some(role)
    }));
    (!roles.is_empty()).then(|| {
        format!(
            "Not replayed, because the files do not show its end: the live migration of {}.",
            abridged_list(roles)
        )
    })
}

/// Says so if a cause is work that is not played, or only in part.
pub(super) fn left_out(world: &World, cause: &Cause, facts: &[Fact]) -> Option<String> {
    let is_known = |name: &&String| {
        !hosts_named(world, std::slice::from_ref(name)).is_empty()
            || move_to(world, vm_name(name), None).is_some()
    };
    let unknown = Vec::from_iter(cause.on.iter().filter(|it| !is_known(it)));
    let is_stop = |it: &Fact| it.is([ResourceStopping, ResourceOffline]);
    let why = match cause.root_cause {
        RootCause::Planned | RootCause::MoveFailed if !unknown.is_empty() => {
            format!("the lab lacks {}", abridged_list(unknown))
        }
        RootCause::Planned if cited(cause, facts).all(is_stop) => "a replay takes nothing offline".to_owned(),
        _ => return None,
    };
    Some(format!("Not replayed, because {why}: {}", cause.claim.sentence))
}

/// The lab tries each once. If it succeeds, that difference is reported.
fn failed_moves(world: &World, facts: &[Fact]) -> TimedCommands {
    let is_in_drain = |failure: &Fact| {
        let later = facts[facts.partition_point(|it| it.at < failure.at)..].iter();
        later
            .take_while(|it| it.at.millis < failure.at.millis + LONGEST_DRAIN)
            .any(|it| it.says == DrainFailed)
    };
    let mut seen = BTreeSet::new();
    let failures =
        facts.iter().filter(|it| is_failed_move(it)).filter_map(|it| Some((vm_name(it.about.as_ref()?), it)));
    failures
        .filter(|(role, it)| seen.insert(*role) && !is_in_drain(it))
        .filter_map(|(role, it)| {
            Some((start_of_move(role, it.at, facts), move_to(world, role, it.to.as_ref())?))
        })
        .collect()
}

pub(super) fn is_failed_move(fact: &Fact) -> bool {
    fact.is([DrainMoveFailed, MoveFailed, MigrationFailed, SwitchMissing])
}

/// Whether the files would show a pause. Only logs that the lab wrote do, and any node may have logged it.
pub(super) fn shows_pauses(world: &World, facts: &[Fact]) -> bool {
    let lines = || facts.iter().filter(|it| it.is_from_lab());
    let has_log = |host| lines().any(|it| is_from(it, world.host_name(host).as_str()));
    // Logs that begin after a restart cannot tell whether a pause came before it.
    let restart = facts.iter().find(|it| it.says == RestartAsked);
    let is_in_time = |it: &Fact| restart.is_none_or(|restart| it.at.millis <= restart.at.millis + MINUTE);
    world.node_hosts().all(has_log) && lines().any(|it| it.says == NodePaused || is_in_time(it))
}

struct Node<'a> {
    world: &'a World,
    story: &'a Story,
    facts: &'a [Fact],
    faults: &'a [i64],
    host: HostId,
    id: NodeId,
    shows_pauses: bool,
}

impl Node<'_> {
    fn is(&self, name: &Option<String>) -> bool {
        name.as_ref().is_some_and(|it| self.is_named(it))
    }

    fn is_named(&self, name: &str) -> bool {
        is_same_host(name, self.world.host_name(self.host).as_str())
    }

    fn absences(&self) -> impl Iterator<Item = &Absence> {
        self.story.left.iter().filter(|it| self.is_named(&it.node))
    }

    fn exit_after(&self, exit: &Absence) -> Option<i64> {
        self.absences().find(|it| exit.at < it.at).map(|it| it.at.millis)
    }

    /// Its pauses, drains and resumes.
    fn changes(&self) -> impl DoubleEndedIterator<Item = &Fact> {
        self.facts
            .iter()
            .filter(|it| (PAUSES.contains(&it.says) || it.says == NodeResumed) && self.is(&it.about))
    }

    /// Whether a move belongs to work on this node: to its drain, its restart or its failback.
    fn explains(&self, role: &Outcome) -> bool {
        let Some(at) = role.at.filter(|_| self.is(&role.from) || self.is(&role.to)) else { return false };
        let follows_change = self.changes().rfind(|it| it.at <= at).is_some_and(|change| match change.says {
            NodeResumed => self.is(&role.to) && at.millis < change.at.millis + LONGEST_DRAIN,
            _ => true,
        });
        let is_in_work =
            |at: Time| self.work().any(|it| it.from <= at && it.until.is_none_or(|until| at <= until));
        let mut departures = self.story.roles.iter().filter(|it| it.role == role.role && self.is(&it.from));
        let is_failback = self.is(&role.to)
            && self.changes().next().is_none()
            && departures.any(|it| it.at.is_some_and(|left| left < at && is_in_work(left)));
        follows_change || is_in_work(at) || is_failback
    }

    fn work(&self) -> impl Iterator<Item = &Cause> {
        let name = self.world.host_name(self.host);
        self.story
            .causes
            .iter()
            .filter(move |it| it.root_cause == RootCause::Planned && is_target(it, name.as_str()))
    }

    fn pause(&self, drain: bool) -> Command {
        Command::Cluster(Order::Pause { node: self.id, drain })
    }

    /// A time, or a little later if the node has only just returned.
    fn joined_at(&self, time: i64) -> i64 {
        self.absences().filter_map(|it| return_in_lab(it, time + SETTLE)).fold(time, i64::max)
    }

    /// When it can take a role that really came at this time.
    fn ready_at(&self, time: i64) -> i64 {
        let resume = self.changes().rfind(|it| it.says == NodeResumed && it.at.millis <= time + MOMENT);
        let wait = self.joined_at(time) > time || resume.is_some_and(|it| time < it.at.millis + MOMENT);
        if wait { self.joined_at(time) + MOMENT } else { time }
    }

    /// Whether a fault began or ended during some work, or so shortly before it that the cluster had not yet noticed.
    fn overlaps_fault(&self, start: i64, end: i64) -> bool {
        let unnoticed = self.world.detection_time().as_millis() as i64 + SETTLE;
        self.faults.iter().any(|at| (start - unnoticed..=end).contains(at))
    }

    /// A drain is ordered at its end, so that the moves of the files come first and choose the nodes. But one that met a
    /// fault has to be under way by then.
    fn time_of_drain(&self, previous: Option<&Fact>, end: i64) -> i64 {
        let start = previous.filter(|it| starts_pause(it)).map(|it| it.at.millis);
        start.filter(|start| self.overlaps_fault(*start, end)).unwrap_or(end)
    }

    /// Says so if a drain may have met a fault, and the files show only its end.
    fn undated_drain(&self) -> Option<String> {
        let has_start = |end: i64| self.changes().any(|it| starts_pause(it) && it.at.millis <= end + MOMENT);
        let mut ends = self.changes().filter(|it| ends_drain(it)).map(|it| it.at);
        let end = ends
            .find(|it| !has_start(it.millis) && self.overlaps_fault(it.millis - LONGEST_DRAIN, it.millis))?;
        Some(format!(
            "Not replayed, because the files do not show it: the start of the drain of {}. The lab drains the node only at {}; the real drain may have begun before the fault.",
            self.world.host_name(self.host),
            end.spoken()
        ))
    }

    fn pauses(&self) -> TimedCommands {
        let mut changes = Vec::from_iter(self.changes());
        // Every node logs them.
        changes.dedup_by(|next, kept| next.says == kept.says && next.at.millis < kept.at.millis + MOMENT);
        let mut commands = Vec::new();
        for (index, change) in changes.iter().enumerate() {
            let (at, next) = (change.at.millis, changes.get(index + 1));
            let is_drain = next.is_some_and(|it| it.says == NodeDraining || ends_drain(it));
            match change.says {
                NodeResumed => commands.extend(self.resume(at, next.map(|it| it.at.millis))),
                _ if ends_drain(change) => commands
                    .push((self.time_of_drain(changes[..index].last().copied(), at), self.pause(true))),
                _ if is_drain => continue,
                says => commands.push((at, self.pause(says == NodeDraining))),
            }
            if change.says != NodeResumed && next.is_none_or(|it| it.says != NodeResumed) {
                let resume = self.unlogged_resume(change.at, next.is_none());
                commands
                    .extend(resume.into_iter().flat_map(|at| self.resume(at, next.map(|it| it.at.millis))));
            }
        }
        commands
    }

    fn resume(&self, at: i64, next_pause: Option<i64>) -> impl Iterator<Item = (i64, Command)> {
        let tries = TRIES.map(|late| self.joined_at(at) + late).into_iter();
        tries
            .filter(move |it| next_pause.is_none_or(|next| *it < next))
            .map(|it| (it, Command::Cluster(Order::Resume(self.id))))
    }

    /// A node that takes a role other than the core group was resumed. So was one that has returned, unless the files would show that.
    fn unlogged_resume(&self, pause: Time, is_last: bool) -> Option<i64> {
        let arrival = self
            .story
            .roles
            .iter()
            .filter(|it| self.is(&it.to) && !self.world.group_name(CORE_GROUP).is(&it.role))
            .find_map(|it| {
                Some(start_of_move(&it.role, it.at.filter(|at| pause < *at)?, self.facts) - SETTLE)
            });
        let is_still_paused =
            is_last && self.world.database().is_some_and(|it| it.paused_nodes().contains(self.id));
        let back = self.absences().find(|it| pause <= it.at).and_then(|it| it.back);
        back.filter(|_| !is_still_paused && !self.shows_pauses).map(|it| it.millis).or(arrival)
    }

    fn exits(&self) -> TimedCommands {
        let is_work = |exit: &&Absence| {
            exit.exit == Exit::InOrder
                && exit.quarantine.is_none()
                && self.work().any(|it| it.from <= exit.at)
        };
        self.absences().filter(is_work).flat_map(|it| self.exit(it)).collect()
    }

    fn exit(&self, exit: &Absence) -> TimedCommands {
        let (left, host) = (exit.at.millis, self.host);
        let start = next_start(self.facts, &exit.node, exit.at, exit.back);
        if all_leave_with(exit, self.world, self.story) {
            let start = start.map(|at| (at, Command::StartService { host, mode: StartMode::Normal }));
            // The VMs are saved before the nodes leave.
            return start.into_iter().chain([(left - MINUTE, Command::StopCluster)]).collect();
        }
        let mut commands = self.assumed_drain(exit);
        let stop = self.start_of_shutdown(exit).unwrap_or(left);
        let stop = stop.max(self.joined_at(stop - 2 * SETTLE));
        commands.push((stop, Command::ShutDown(vec![host])));
        let next_exit = self.exit_after(exit).unwrap_or(i64::MAX);
        let first_try = start.map(|at| (at - BOOT).max(stop + SETTLE) + MOMENT / 2);
        let tries =
            first_try.into_iter().flat_map(|at| TRIES.map(|late| at + late)).filter(|at| *at < next_exit);
        commands.extend(tries.map(|at| (at, Command::PowerOn(vec![host]))));
        commands
    }

    /// When the node began to stop the roles that nobody took. The lab needs time for that too.
    /// A shutdown that met a fault while it drained the node begins with its request.
    fn start_of_shutdown(&self, exit: &Absence) -> Option<i64> {
        let since = |millis| self.facts.partition_point(|it| it.at.millis < millis);
        let before = &self.facts[since(exit.at.millis - LONGEST_DRAIN)..since(exit.at.millis)];
        let request = before.iter().rfind(|it| it.says == RestartAsked && self.is(&it.on))?.at;
        let mut moves = self.story.roles.iter().filter(|it| self.is(&it.from)).filter_map(|it| it.at);
        if self.overlaps_fault(request.millis, exit.at.millis)
            && moves.clone().any(|at| request < at && at <= exit.at)
        {
            return Some(request.millis);
        }
        let stop = before.iter().find(|it| it.says == ResourceStopping && request <= it.at)?;
        (!moves.any(|at| (stop.at.millis + MOMENT..exit.at.millis - MOMENT).contains(&at.millis)))
            .then_some(stop.at.millis + MOMENT)
    }

    /// If the files would not show a pause, the node is drained after the last move that they show.
    fn assumed_drain(&self, exit: &Absence) -> TimedCommands {
        let start = self.work().map(|it| it.from).filter(|it| *it <= exit.at).max().unwrap_or(exit.at);
        let moves = self.story.roles.iter().filter(|it| self.is(&it.from)).filter_map(|it| it.at);
        let is_its_pause = |it: &Fact| {
            it.says != DrainFailed || (start.millis - LONGEST_DRAIN..=exit.at.millis).contains(&it.at.millis)
        };
        let start = moves.filter(|it| *it <= exit.at).fold(start, Time::max);
        if self.shows_pauses || self.changes().any(is_its_pause) || self.start_of_shutdown(exit).is_some() {
            return Vec::new();
        }
        let resumes = exit.back.into_iter().flat_map(|back| self.resume(back.millis, self.exit_after(exit)));
        resumes.chain([(start.millis, self.pause(true))]).collect()
    }
}

/// When the lab has surely finished a return, if the files show it by that time.
fn return_in_lab(absence: &Absence, by: i64) -> Option<i64> {
    let back = Some(absence.back?.millis).filter(|back| *back <= by)?;
    let earliest = if absence.exit == Exit::InOrder { absence.at.millis + SETTLE + BOOT } else { back };
    Some(back.max(earliest) + MOMENT)
}

/// A time, or a little later: what came after a restart in the files must not overtake it in the lab.
pub(super) fn after_restarts(story: &Story, time: i64) -> i64 {
    let restarts = story.left.iter().filter(|it| it.exit == Exit::InOrder);
    restarts.filter_map(|it| return_in_lab(it, time)).fold(time, i64::max)
}

/// A move is logged when it ends. The start of a live migration may be in the files too.
fn start_of_move(role: &str, end: Time, facts: &[Fact]) -> i64 {
    let earlier = facts[..facts.partition_point(|it| it.at.millis < end.millis)].iter().rev();
    let own = earlier.take_while(|it| it.at.millis > end.millis - MINUTE);
    let mut starts = own.filter(|it| it.says == MigrationStarted);
    starts.find(|it| it.about.as_deref() == Some(role)).map_or(end, |it| it.at).millis
}

fn all_leave_with(absence: &Absence, world: &World, story: &Story) -> bool {
    let is_with =
        |it: &&Absence| it.exit == Exit::InOrder && (it.at.millis - absence.at.millis).abs() < SETTLE;
    story.left.iter().filter(is_with).count() >= world.node_hosts().count()
}
