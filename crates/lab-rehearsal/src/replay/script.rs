//! The commands of a replay, timed by the clock of the evidence.

use lab_cluster::{CORE_GROUP, MoveKind, Order};
use lab_import::events::Fact;
use lab_import::story::{Cause, RootCause, Story};
use lab_world::{Command, World};

use super::{MINUTE, Window};
use crate::injected_cause::{InjectedCause, hosts_named};
use crate::plan::{Step, is_same_host};

/// These are written only once the heartbeats have run out.
const NOTICED: [&str; 6] =
    ["node-removed", "connection-lost", "route-down", "node-isolated", "network-down", "network-partitioned"];
/// Enough to show what repeated outages lead to.
const MOST_FLAPS: usize = 20;

type TimedCommands = Vec<(i64, Command)>;

fn at(millis: i64, commands: &[Command]) -> TimedCommands {
    commands.iter().map(|command| (millis, command.clone())).collect()
}

/// A witness or network that the incident broke may still be broken in the inventory, but it worked before.
pub(super) fn repairs(world: &World, story: &Story) -> Vec<Step> {
    let broken = story
        .causes
        .iter()
        .filter(|it| matches!(it.trouble, RootCause::WitnessLost | RootCause::NetworkDown));
    broken.flat_map(|cause| InjectedCause::of(world, cause.trouble, &cause.on).clear).map(Step::May).collect()
}

/// An inventory is usually taken afterwards. So the nodes that took part run again, and roles go to where they came from.
pub(super) fn preparation(facts: &[Fact], window: Window) -> Vec<Step> {
    let facts = || facts.iter().filter(|fact| window.contains(fact.at.millis));
    let present: Vec<String> =
        facts().flat_map(|fact| [&fact.on, &fact.about, &fact.from]).flatten().cloned().collect();
    let origins: Vec<(String, String)> =
        facts().filter_map(|fact| fact.about.clone().zip(fact.from.clone())).collect();
    let revive = move |world: &World| {
        let hosts = hosts_named(world, &present);
        let starts = hosts.iter().map(|host| Step::May(Command::PowerOn(vec![*host])));
        let resumes = hosts
            .iter()
            .filter_map(|host| Some(Step::May(Command::Cluster(Order::Resume(world.node_of(*host)?)))));
        let drives = hosts
            .iter()
            .filter(|host| world.drives().any(|it| it.host == **host && it.is_in_maintenance))
            .map(|host| {
                Step::May(Command::Spaces(Box::new(lab_world::spaces::Order::Maintain(*host, false))))
            });
        starts.chain(drives).chain([Step::wait(240)]).chain(resumes).collect()
    };
    vec![Step::then(revive), Step::wait(30), Step::then(move |world| moves_to_origins(world, &origins))]
}

fn moves_to_origins(world: &World, origins: &[(String, String)]) -> Vec<Step> {
    let roles = world.vms.values().filter_map(|vm| Some((vm.group?, MoveKind::Live)));
    let moves = roles.chain([(CORE_GROUP, MoveKind::Quick)]).filter_map(|(group, kind)| {
        let name = world.group_name(group);
        let (_, origin) = origins.iter().find(|(role, _)| name.is(role))?;
        let to = world.node_of(*hosts_named(world, std::slice::from_ref(origin)).first()?);
        Some(Step::May(Command::Cluster(Order::Move { group, to, kind })))
    });
    moves.collect()
}

/// Empty if the lab has nothing that the cause could affect.
pub(super) fn timed_commands(world: &World, cause: &Cause, facts: &[Fact]) -> TimedCommands {
    let (from, until) = (cause.from.millis, cause.until.map(|time| time.millis));
    let during = || facts.iter().filter(|fact| (from..=until.unwrap_or(i64::MAX)).contains(&fact.at.millis));
    let detection = world.detection_time().as_millis() as i64;
    // 1554: the node knew that it had no network left, and did not wait for votes.
    let has_no_link = during().any(|fact| fact.id == Some(1554) && fact.at.millis < from + MINUTE);
    let InjectedCause { inject, clear } = match cause.trouble {
        RootCause::NodeCutOff if has_no_link => InjectedCause::disable_adapters(world, &cause.on),
        other => InjectedCause::of(world, other, &cause.on),
    };
    let ending = until.map(|until| at(until, &clear)).unwrap_or_default();
    match cause.trouble {
        RootCause::Flapping => {
            let mut losses: Vec<i64> =
                during().filter(|fact| NOTICED.contains(&fact.says)).map(|fact| fact.at.millis).collect();
            losses.dedup_by(|next, kept| *next - *kept < MINUTE);
            losses
                .into_iter()
                .take(MOST_FLAPS)
                .flat_map(|loss| [at(loss - detection, &inject), at(loss + MINUTE / 3, &clear)].concat())
                .collect()
        }
        RootCause::Planned => {
            let is_target = |name: &Option<String>| {
                name.as_ref().is_some_and(|name| cause.on.iter().any(|on| is_same_host(on, name)))
            };
            let left = during().find(|fact| {
                (fact.says == "shutdown-in-order" && is_target(&fact.about))
                    || (fact.says == "service-stopped" && is_target(&fact.on))
            });
            let nodes = hosts_named(world, &cause.on).into_iter().filter_map(|host| world.node_of(host));
            let drains = nodes.flat_map(|node| {
                [(Some(from), Order::Pause { node, drain: true }), (until, Order::Resume(node))]
            });
            let drains = drains.filter_map(|(time, order)| Some((time?, Command::Cluster(order)))).collect();
            [drains, left.map(|fact| at(fact.at.millis, &inject)).unwrap_or_default(), ending].concat()
        }
        _ => {
            let is_late = during().next().is_some_and(|fact| NOTICED.contains(&fact.says));
            [at(if is_late { from - detection } else { from }, &inject), ending].concat()
        }
    }
}
