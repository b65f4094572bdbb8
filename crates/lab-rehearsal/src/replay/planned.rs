//! The commands that repeat planned work: moves, drains, restarts and a stop of the whole cluster.

use lab_cluster::{Order, StartMode};
use lab_import::events::{Fact, Time};
use lab_import::story::{Absence, Cause, Exit, Outcome, Story};
use lab_world::{Command, World};

use super::MINUTE;
use super::script::{BOOT, TimedCommands, is_target, move_to};
use crate::injected_cause::hosts_named;

/// The time that a node gets to join after its start, and a role to finish its move.
const SETTLE: i64 = 10_000;

/// Roles go where the files say, because that decides which of them a later failure hits. A drain takes the rest.
pub(super) fn work(world: &World, cause: &Cause, story: &Story, facts: &[Fact]) -> TimedCommands {
    let is_during = |time: &Time| cause.from <= *time && cause.until.is_none_or(|until| *time <= until);
    let is_own = |node: &Option<String>| node.as_ref().is_some_and(|it| is_target(cause, it));
    let absence = story.left.iter().find(|it| is_target(cause, &it.node) && is_during(&it.at));
    if let Some(absence) = absence.filter(|it| all_leave_with(it, world, story)) {
        return stop_of_cluster(world, cause, absence);
    }
    let moves = |end: fn(&Outcome) -> &Option<String>| -> TimedCommands {
        let own = story.roles.iter().filter(|it| !it.is_failover() && is_own(end(it)));
        own.filter_map(|it| {
            let start = start_of_move(&it.role, it.at.filter(is_during)?, facts);
            Some((start, move_to(world, &it.role, it.to.as_ref()?)?))
        })
        .collect()
    };
    let time_of = |kinds: &[&str]| {
        let mut own = facts.iter().filter(|it| is_during(&it.at) && kinds.contains(&it.says));
        own.rfind(|it| is_own(&it.about)).map(|it| it.at.millis)
    };
    let (mut commands, returns) = (moves(|it| &it.from), moves(|it| &it.to));
    let is_paused = time_of(&["node-paused", "node-draining", "node-drained"]).is_some();
    if absence.is_none() && !is_paused {
        return [commands, returns].concat();
    }
    let left = absence.map_or(i64::MAX, |it| it.at.millis);
    let back = match absence {
        Some(absence) => absence.back.map(|it| it.millis),
        None => time_of(&["node-resumed"]).or(cause.until.map(|it| it.millis)).map(|it| it - SETTLE),
    };
    let resume = logged_resume(cause, facts).unwrap_or(i64::MIN);
    let drain = commands.last().map_or(cause.from.millis, |(time, _)| left.min(time + SETTLE));
    for host in hosts_named(world, &cause.on) {
        let Some(node) = world.node_of(host) else { continue };
        commands.push((drain, Command::Cluster(Order::Pause { node, drain: true })));
        commands.extend(absence.map(|_| (left, Command::ShutDown(vec![host]))));
        // The later tries are for a host that took longer to shut down than the real one.
        for back in back.into_iter().flat_map(|back| [1_000, MINUTE / 2, 2 * MINUTE].map(|late| back + late))
        {
            commands.extend(absence.map(|_| (back - BOOT, Command::PowerOn(vec![host]))));
            commands.push((resume.max(back + SETTLE), Command::Cluster(Order::Resume(node))));
        }
    }
    let resumed = back.map_or(i64::MIN, |back| back + 2 * SETTLE);
    commands.extend(returns.into_iter().map(|(time, it)| (time.max(resumed), it)));
    commands
}

/// The end of the pause with which this work began. It may come long after the node is back, or never.
pub(super) fn logged_resume(cause: &Cause, facts: &[Fact]) -> Option<i64> {
    let mut changes = facts.iter().filter(|it| {
        cause.from <= it.at
            && matches!(it.says, "node-paused" | "node-resumed")
            && it.about.as_ref().is_some_and(|node| is_target(cause, node))
    });
    let is_own_pause = |it: &Fact| it.says == "node-paused" && cause.until.is_none_or(|until| it.at <= until);
    changes.next().filter(|it| is_own_pause(it))?;
    match changes.find(|it| !is_own_pause(it)) {
        Some(next) => (next.says == "node-resumed").then_some(next.at.millis),
        // Only the story knows whether a log that would hold the resume is missing.
        None => cause.claim.sentence.contains("but still paused").then_some(i64::MAX),
    }
}

/// A move is logged when it ends. The start of a live migration may be in the files too.
fn start_of_move(role: &str, end: Time, facts: &[Fact]) -> i64 {
    let earlier = facts[..facts.partition_point(|it| it.at.millis < end.millis)].iter().rev();
    let own = earlier.take_while(|it| it.at.millis > end.millis - MINUTE);
    let mut starts = own.filter(|it| it.says == "migration-started");
    starts.find(|it| it.about.as_deref() == Some(role)).map_or(end, |it| it.at).millis
}

fn all_leave_with(absence: &Absence, world: &World, story: &Story) -> bool {
    let is_with =
        |it: &&Absence| it.exit == Exit::InOrder && (it.at.millis - absence.at.millis).abs() < SETTLE;
    story.left.iter().filter(is_with).count() >= world.node_hosts().count()
}

/// No node is left to drain to.
fn stop_of_cluster(world: &World, cause: &Cause, absence: &Absence) -> TimedCommands {
    let start = |host| Some((absence.back?.millis, Command::StartService { host, mode: StartMode::Normal }));
    let starts = hosts_named(world, &cause.on).into_iter().filter_map(start);
    // The VMs are saved before the nodes leave.
    starts.chain([(absence.at.millis - MINUTE, Command::StopCluster)]).collect()
}
