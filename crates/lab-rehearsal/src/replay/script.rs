//! The commands of a replay, timed by the clock of the evidence.

use std::collections::BTreeSet;

use lab_cluster::{CORE_GROUP, MoveKind, Order, Witness};
use lab_design::{Step, revive};
use lab_import::events::FactKind::{self, *};
use lab_import::events::{Fact, Time};
use lab_import::story::{Cause, Exit, RootCause, Story};
use lab_world::{Command, World};

use super::{MINUTE, Window, drives, planned};
use crate::injected_cause::{InjectedCause, connect_adapters, hosts_named, vm_name};
use crate::plan::is_same_host;

/// These are written only once the heartbeats have run out.
const NOTICED: [FactKind; 6] =
    [NodeRemoved, ConnectionLost, RouteDown, NodeIsolated, NetworkDown, NetworkPartitioned];
/// Enough to show what repeated outages lead to.
const MOST_FLAPS: usize = 20;
/// The files say when a host ran again, not when it was switched on.
pub(super) const BOOT: i64 = lab_world::rates::Rates::DEFAULT.host_boot.as_millis() as i64;

/// A node reports what it lacks within this time after its start.
const FOUND: i64 = 10_000;

pub(super) type TimedCommands = Vec<(i64, Command)>;

fn schedule_at(millis: i64, commands: &[Command]) -> TimedCommands {
    commands.iter().map(|command| (millis, command.clone())).collect()
}

/// What broke in the incident or after it may still be broken in the inventory, but it worked before.
pub(super) fn repairs(world: &World, story: &Story, facts: &[Fact], window: Window) -> Vec<Step> {
    let clear = |(root_cause, on): (RootCause, &[String])| match root_cause {
        RootCause::WitnessLost | RootCause::NetworkDown => InjectedCause::of(world, root_cause, on).clear,
        // Assumed: none of the node's adapters had failed earlier.
        RootCause::NodeCutOff => connect_adapters(world, on),
        // A witness disk fails with its array.
        RootCause::StorageDown if matches!(world.configured_witness(), Some(Witness::Disk { .. })) => {
            InjectedCause::of(world, RootCause::WitnessLost, &[]).clear
        }
        _ => Vec::new(),
    };
    let mut seen = BTreeSet::new();
    let later = facts.iter().filter_map(|fact| {
        let fault = match fact.says {
            NetworkDown => (RootCause::NetworkDown, std::slice::from_ref(fact.about.as_ref()?)),
            WitnessUnhealthy => (RootCause::WitnessLost, &[][..]),
            _ => return None,
        };
        (seen.insert(fault) && window.until < fact.at.millis).then_some(fault)
    });
    story
        .causes
        .iter()
        .map(|it| (it.root_cause, &it.on[..]))
        .chain(later)
        .flat_map(clear)
        .map(Step::May)
        .collect()
}

/// An inventory is usually taken afterwards. So the nodes that took part and the VMs that failed run again, and
/// roles go to where they came from.
pub(super) fn preparation(facts: &[Fact], window: Window) -> Vec<Step> {
    let facts = || facts.iter().filter(|fact| window.contains(fact.at.millis));
    let present: Vec<String> =
        facts().flat_map(|fact| [&fact.on, &fact.about, &fact.from]).flatten().cloned().collect();
    let origins: Vec<(String, String)> = facts().filter_map(origin).collect();
    let failed = facts().filter(|fact| fact.is([ResourceFailed, RoleGivenUp]));
    let failed: BTreeSet<String> =
        failed.flat_map(|fact| [&fact.about, &fact.detail]).flatten().map(|it| it.to_lowercase()).collect();
    let restart = move |world: &World| {
        let roles = world.vms.values().filter_map(|vm| vm.group);
        let roles =
            roles.filter(|group| failed.contains(&world.group_name(*group).to_string().to_lowercase()));
        roles.map(|group| Step::May(Command::Cluster(Order::Online(group)))).collect()
    };
    vec![
        Step::then(move |world| revive(world, &hosts_named(world, &present))),
        Step::then(restart),
        Step::wait(30),
        Step::then(move |world| moves_to_origins(world, &origins)),
    ]
}

/// A role and the node that had it. The node that cannot move a role off is the one that reports it.
fn origin(fact: &Fact) -> Option<(String, String)> {
    let owner = fact
        .from
        .as_ref()
        .or(fact.on.as_ref().filter(|_| planned::is_failed_move(fact) && fact.says != DrainMoveFailed));
    Some((vm_name(fact.about.as_ref()?).to_owned(), owner?.clone()))
}

/// A DVD holds its VM where the inventory found it, so it is taken out for the move.
fn moves_to_origins(world: &World, origins: &[(String, String)]) -> Vec<Step> {
    let mut seen = BTreeSet::new();
    let first = origins.iter().filter(|(role, _)| seen.insert(role.to_lowercase()));
    // A change of coordinator would break a live migration off.
    let (volumes, roles): (Vec<_>, Vec<_>) = first.partition(|it| is_volume(world, &it.0));
    let moves = |all: Vec<&(String, String)>, seconds| {
        let commands = all.into_iter().filter_map(|(role, origin)| move_to(world, role, Some(origin)));
        Vec::from_iter(
            commands.map(|it| Step::May(adapt_to_vm_state(world, it))).chain([Step::wait(seconds)]),
        )
    };
    let held =
        world.vms.iter().filter(|(_, vm)| vm.dvd && seen.contains(&vm.name.to_string().to_lowercase()));
    let held = Vec::from_iter(held.map(|it| it.0));
    let dvds = |attached| held.iter().map(move |&vm| Step::May(Command::SetDvd { vm, attached }));
    dvds(false).chain(moves(volumes, 30)).chain(moves(roles, 540)).chain(dvds(true)).collect()
}

pub(super) fn is_volume(world: &World, name: &str) -> bool {
    world.csvs.values().any(|it| world.group_name(it.group).is(name))
}

/// Without a node, the cluster chooses one.
pub(super) fn move_to(world: &World, role: &str, node: Option<&String>) -> Option<Command> {
    let vms = world.vms.values().filter_map(|vm| Some((vm.group?, MoveKind::Live)));
    let others = world.csvs.values().map(|it| it.group).chain([CORE_GROUP]).map(|it| (it, MoveKind::Quick));
    let (group, kind) = vms.chain(others).find(|(group, _)| world.group_name(*group).is(role))?;
    let to = match node {
        Some(node) => world.node_of(*hosts_named(world, std::slice::from_ref(node)).first()?),
        None => None,
    };
    Some(Command::Cluster(Order::Move { group, to, kind }))
}

/// A VM that is off cannot move live.
fn adapt_to_vm_state(world: &World, command: Command) -> Command {
    match command {
        Command::Cluster(Order::Move { group, to, .. })
            if world.vms_of(group).all(|vm| world.running_on(vm).is_empty()) =>
        {
            Command::Cluster(Order::Move { group, to, kind: MoveKind::Quick })
        }
        other => other,
    }
}

/// A VM that is off in the inventory may run by the time of its move.
pub(super) fn step(world: &World, command: Command) -> Step {
    if adapt_to_vm_state(world, command.clone()) == command {
        Step::Try(command)
    } else {
        Step::then(|world| vec![Step::Try(adapt_to_vm_state(world, command))])
    }
}

/// Whether [`play`] has to bring it about. A node that lacks votes, and a move that fails, need no fault of their own.
pub(super) fn is_fault(cause: &Cause, facts: &[Fact]) -> bool {
    !matches!(cause.root_cause, RootCause::Planned | RootCause::MoveFailed)
        && (cause.root_cause != RootCause::ServiceEnded
            || !cited(cause, facts).all(|it| it.says == FormFailed))
}

/// The commands for a cause, and a note if they are not quite what the files say.
pub(super) fn play(
    world: &World,
    cause: &Cause,
    story: &Story,
    facts: &[Fact],
) -> (TimedCommands, Option<String>) {
    let (node, mut note) = stand_in(world, cause, facts).unzip();
    let cause = Cause { on: node.map_or_else(|| cause.on.clone(), |it| vec![it]), ..cause.clone() };
    let commands = timed_commands(world, &cause, story, facts);
    if needs_scan(&cause, facts) {
        note = Some(
            "The lab fills the dirty region log of its oldest volume; in reality it may have been another."
                .into(),
        );
    }
    if let Some(millis) = unseen_crash(&cause, story, facts) {
        let at = Time { millis, ..cause.from }.spoken();
        note = Some(format!(
            "The only sign of the crash in the files is the next start. The lab cuts the power at {at}; the real outage may have begun much earlier."
        ));
    }
    if commands.is_empty() {
        let what = cause.claim.sentence;
        note = Some(format!(
            "Not replayed, because the lab lacks the part or cannot fail it in this way: {what}"
        ));
    }
    (commands, note)
}

/// The node on which a fault of storage is played if the files leave room for doubt, and a note that says so.
fn stand_in(world: &World, cause: &Cause, facts: &[Fact]) -> Option<(String, String)> {
    let nodes = Vec::from_iter(world.node_hosts().map(|host| world.host_name(host).to_string()));
    let named = nodes.iter().find(|node| is_target(cause, node));
    if is_about_drives(world, cause, facts) {
        // The node that reports a drive need not hold it.
        let holds = |node: &&String| cited(cause, facts).any(|it| it.names_drive_of(node));
        let node = nodes.iter().find(holds).or(named).or(nodes.first())?;
        return Some((
            node.clone(),
            format!(
                "The lab pulls one drive of {node}; others may have failed in reality. If the inventory no longer lists the drive, add it to the plan."
            ),
        ));
    }
    let node = nodes.first().filter(|_| cause.root_cause == RootCause::StoragePath && named.is_none())?;
    Some((node.clone(), format!("The files do not say which node lost its storage; the lab uses {node}.")))
}

pub(super) fn cited<'a>(cause: &Cause, facts: &'a [Fact]) -> impl Iterator<Item = &'a Fact> {
    cause.claim.facts.iter().map(|index| &facts[*index])
}

fn is_about_drives(world: &World, cause: &Cause, facts: &[Fact]) -> bool {
    world.spaces().is_some() && drives::is_about_drives(cause, facts)
}

/// Facts: s2d T3.
pub(super) fn needs_scan(cause: &Cause, facts: &[Fact]) -> bool {
    matches!(cause.root_cause, RootCause::StoragePath | RootCause::StorageDown)
        && cited(cause, facts).any(|it| it.says == StorageError && it.id == Some(311))
}

/// The networks and adapters that failed for a node that stayed in the cluster.
fn failed_links<'a>(cause: &Cause, story: &Story, facts: &'a [Fact]) -> Option<Vec<&'a String>> {
    let has_left = story.left.iter().any(|it| {
        it.exit != Exit::InOrder
            && is_target(cause, &it.node)
            && (it.at.millis - cause.from.millis).abs() < 2 * MINUTE
    });
    let links = Vec::from_iter(cited(cause, facts).filter_map(|fact| match fact.says {
        InterfaceFailed => Some(&fact.detail),
        LinkDown => Some(&fact.about),
        _ => None,
    }));
    (!has_left && !links.is_empty()).then(|| links.into_iter().flatten().collect())
}

pub(super) fn is_target(cause: &Cause, node: &str) -> bool {
    cause.on.iter().any(|on| is_same_host(on, node))
}

/// When a role failed: at first, and again after each restart that worked, as far as the cause cites it.
fn crash_times(cause: &Cause, facts: &[Fact]) -> Vec<i64> {
    let from = cause.from.millis;
    let span = from..=cited(cause, facts).map(|it| it.at.millis).max().unwrap_or(from);
    let is_own = |name: &str| cause.on.iter().any(|it| it == name || it == vm_name(name));
    let own =
        facts.iter().filter(|it| span.contains(&it.at.millis) && it.about.as_deref().is_some_and(is_own));
    let mut changes = Vec::from_iter(own.filter(|it| it.is([ResourceOnline, ResourceFailed])));
    changes.dedup_by_key(|it| it.says);
    let again = changes.iter().skip(1).filter(|it| it.says == ResourceFailed && it.at.millis > from);
    [from].into_iter().chain(again.map(|it| it.at.millis)).take(MOST_FLAPS).collect()
}

/// When a node's service ran again. It may then have waited for long to join.
pub(super) fn next_start(facts: &[Fact], node: &str, left: Time, back: Option<Time>) -> Option<i64> {
    let later = facts[facts.partition_point(|it| it.at < left)..].iter();
    let mut out = later.take_while(|it| back.is_none_or(|back| it.at <= back));
    out.find(|it| it.says == ServiceRunning && is_from(it, node)).map(|it| it.at).or(back).map(|it| it.millis)
}

pub(super) fn is_from(fact: &Fact, node: &str) -> bool {
    fact.on.as_ref().is_some_and(|on| is_same_host(on, node))
}

/// A time for a crash that only the next start shows. It came before any other node of the incident started, or that
/// one would have seen it.
fn unseen_crash(cause: &Cause, story: &Story, facts: &[Fact]) -> Option<i64> {
    let is_start = |it: &Fact| it.is([ServiceRunning, RestartedUnexpectedly, StopError]);
    let node = cause.on.first().filter(|_| cause.root_cause == RootCause::PowerLost)?;
    cited(cause, facts).find(|it| is_start(it) && it.at == cause.from)?;
    let earlier = &facts[..facts.partition_point(|it| it.at.millis < cause.from.millis - BOOT / 2)];
    let last_line = earlier.iter().rfind(|it| is_from(it, node)).map_or(i64::MIN, |it| it.at.millis);
    let faults = story.causes.iter().filter(|it| it.root_cause != RootCause::Planned && it.from.is_known());
    let first_fault = faults.map(|it| it.from.millis).min()?;
    let since = (last_line + FOUND).max(first_fault - MINUTE);
    let first_start = earlier.iter().find(|it| is_start(it) && since < it.at.millis);
    Some((first_start.map_or(cause.from, |it| it.at).millis - BOOT - MINUTE).max(last_line + 1_000))
}

/// Whether a node that had just started found the fault already there. Any other node would have reported it earlier, and
/// a node that it has met since was not lost yet.
fn is_found_at_start(cause: &Cause, facts: &[Fact]) -> bool {
    let span = cause.from.millis - FOUND..=cause.from.millis;
    let recent = || facts.iter().filter(|it| span.contains(&it.at.millis));
    let starters = || recent().filter(|it| it.says == ServiceRunning).flat_map(|it| &it.on);
    let is_of_starter =
        |sign: &Fact| starters().any(|node| is_from(sign, node) || sign.about.as_ref() == Some(node));
    let signs = Vec::from_iter(cited(cause, facts).filter(|it| it.at == cause.from));
    let has_met = || recent().any(|it| it.is([Connected, JoinedHere, NodeJoined]) || it.members.len() > 1);
    match cause.root_cause {
        RootCause::ServiceEnded => false,
        RootCause::NodeLost | RootCause::PowerLost if has_met() => false,
        _ => !signs.is_empty() && signs.into_iter().all(is_of_starter),
    }
}

/// Empty if the lab has nothing that the cause could affect.
fn timed_commands(world: &World, cause: &Cause, story: &Story, facts: &[Fact]) -> TimedCommands {
    let (from, until) = (cause.from.millis, cause.until.map(|time| time.millis));
    let during = || facts.iter().filter(|fact| (from..=until.unwrap_or(i64::MAX)).contains(&fact.at.millis));
    let detection = world.detection_time().as_millis() as i64;
    // 1553 and 1554: the node knew that it had no network left, and did not wait for votes.
    let has_no_link =
        during().any(|fact| matches!(fact.id, Some(1553 | 1554)) && fact.at.millis < from + MINUTE);
    let InjectedCause { inject, clear } = match (cause.root_cause, failed_links(cause, story, facts)) {
        (RootCause::NodeCutOff, _) if has_no_link => InjectedCause::disable_adapters(world, &cause.on),
        (RootCause::NodeCutOff, Some(links)) => InjectedCause::disable_named(world, &cause.on, &links),
        _ if needs_scan(cause, facts) => InjectedCause::fill_dirty_region_log(world),
        _ if is_about_drives(world, cause, facts) => InjectedCause::pull_drives(world, &cause.on),
        (other, _) => InjectedCause::of(world, other, &cause.on),
    };
    match cause.root_cause {
        RootCause::Flapping => {
            let mut losses: Vec<i64> =
                during().filter(|fact| NOTICED.contains(&fact.says)).map(|fact| fact.at.millis).collect();
            losses.dedup_by(|next, kept| *next - *kept < MINUTE);
            losses
                .into_iter()
                .take(MOST_FLAPS)
                .flat_map(|loss| {
                    [schedule_at(loss - detection, &inject), schedule_at(loss + MINUTE / 3, &clear)].concat()
                })
                .collect()
        }
        RootCause::RoleFailed => {
            crash_times(cause, facts).into_iter().flat_map(|time| schedule_at(time, &inject)).collect()
        }
        _ => {
            let is_late = during().any(|fact| fact.at.millis == from && NOTICED.contains(&fact.says));
            let start = match unseen_crash(cause, story, facts) {
                Some(time) => time,
                None if is_late => from - detection,
                None if is_found_at_start(cause, facts) => from - FOUND,
                None => from,
            };
            let end = match (&cause.on[..], clear.first()) {
                ([node], Some(Command::PowerOn(_))) => {
                    next_start(facts, node, cause.from, cause.until).map(|it| it - BOOT)
                }
                (_, Some(Command::PowerOn(_))) => until.map(|it| it - BOOT),
                _ => until,
            };
            [
                schedule_at(start, &inject),
                end.map(|end| schedule_at(end.max(start), &clear)).unwrap_or_default(),
            ]
            .concat()
        }
    }
}
