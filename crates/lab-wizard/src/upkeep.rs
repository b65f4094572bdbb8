//! Upkeep of a running cluster: the balancer, and the upgrade of a node.

use lab_cluster::{Drain, Failback, Order, Properties, Property};
use lab_units::{HostId, WindowsVersion};
use lab_world::upkeep::Upkeep;
use lab_world::{Command, Refusal, World};

use super::entries::numeric_choice;
use super::{Entries, Field, Next, Problem, Step, Todo, Wizard};
use crate::offer::{BALANCER_LEVELS, BALANCER_MODES};

/// When the cluster balances its nodes.
pub(super) static BALANCER: Wizard =
    Wizard { name: "balancer", verb: "Apply", steps: balancer_steps, next: balancer_next, reports: false };

/// One step of a rolling upgrade.
pub(super) static UPGRADE: Wizard =
    Wizard { name: "upgrade", verb: "Upgrade", steps: upgrade_steps, next: upgrade_next, reports: false };

fn balancer_steps(world: &World, _: &Entries) -> Vec<Step> {
    let defaults = Properties::of(Property::AutoBalancerMode.since());
    let set = world.database().map_or(&defaults, |it| &it.properties);
    let fields = vec![
        Field::numbered("mode", "Mode", &BALANCER_MODES, set.get(Property::AutoBalancerMode)),
        Field::numbered("level", "Level", &BALANCER_LEVELS, set.get(Property::AutoBalancerLevel)),
    ];
    vec![Step::new(
        "The balancer",
        "The balancer live-migrates VMs away from nodes that are low on memory.",
        fields,
    )]
}

fn balancer_next(world: &World, entries: &Entries, done: &[Command]) -> Next {
    let mut changes = Vec::new();
    for (field, property) in [("mode", Property::AutoBalancerMode), ("level", Property::AutoBalancerLevel)] {
        let value = entries.whole_number(field)?;
        if world.database().is_none_or(|it| it.properties.get(property) != value) {
            changes.push((field, Order::SetProperty(property, value)));
        }
    }
    Ok(apply(changes, done))
}

/// Orders each change once, and waits until the cluster has stored them all.
pub(super) fn apply(changes: Vec<(&'static str, Order)>, done: &[Command]) -> Todo {
    if changes.is_empty() {
        return if done.is_empty() { Todo::Wrong("", (&Refusal::AlreadySo).into()) } else { Todo::Done };
    }
    let mut commands = changes.into_iter().map(|(field, order)| (field, Command::Cluster(order)));
    let next = commands.find(|(_, command)| done.iter().all(|it| it.inner() != command));
    next.map_or(Todo::Wait("the cluster has stored the settings"), |(field, command)| {
        Todo::Do(field, command)
    })
}

fn upgrade_steps(world: &World, entries: &Entries) -> Vec<Step> {
    let version_of = |host: HostId| world.hosts[host].version;
    let nodes = world
        .node_hosts()
        .map(|host| numeric_choice(host, format!("{} ({})", world.host_name(host), version_of(host))));
    let oldest = world.node_hosts().min_by_key(|host| version_of(*host));
    let proposed = entries.subject_id("host").parse().ok().or(oldest.map(|host| host.0)).unwrap_or_default();
    let newer = WindowsVersion::ALL
        .into_iter()
        .filter(|version| oldest.is_some_and(|host| *version > version_of(host)));
    let versions = newer.map(|version| (version.short().to_owned(), version.to_string())).collect();
    let fields = vec![
        Field::choice("host", "Node", nodes.collect(), proposed.to_string()),
        Field::choice("era", "New version", versions, String::new()),
    ];
    let words = "The wizard drains the node, installs the new version and resumes the node. After the last node, raise the functional level.";
    vec![Step::new("The node", words, fields)]
}

fn upgrade_next(world: &World, entries: &Entries, done: &[Command]) -> Next {
    let found = entries.number("host").map(HostId).and_then(|host| Some((host, world.node_of(host)?)));
    let (host, node) = found.ok_or_else(|| Todo::Wrong("host", (&Refusal::NoCluster).into()))?;
    let version = WindowsVersion::from_short(entries.text("era"))
        .ok_or_else(|| Todo::Wrong("era", Problem::new("The nodes already run the newest version.", "")))?;
    let upgrade = Command::Upkeep(Upkeep::Upgrade(host, version));
    let resume = Command::Cluster(Order::ResumeAnd { node, failback: Failback::Immediate });
    let is_paused = world.database().is_some_and(|it| it.paused_nodes().contains(node));
    let drain = world.database().and_then(|it| it.nodes.get(&node)).map(|it| it.drain);
    let is_draining = drain == Some(Drain::InProgress);
    let has_roles = world.hosts[host].instances.keys().any(|vm| world.vms[*vm].group.is_some());
    Ok(match done.last().map(Command::inner) {
        Some(last) if *last == resume && is_paused => Todo::Wait("the node has resumed"),
        Some(last) if *last == resume => Todo::Done,
        Some(last) if *last == upgrade && has_rejoined(world, host) => Todo::Do("host", resume),
        Some(last) if *last == upgrade => Todo::Wait("the node has rejoined"),
        // If the version does not fit, this refusal says so before anything is drained.
        None if !lab_cluster::may_be_mixed(world.level_of(host), version) => Todo::Do("era", upgrade),
        None if is_paused && !is_draining && has_roles => {
            Todo::Wrong("host", Problem::new("This node is paused, but not drained.", "Drain it first."))
        }
        None if !is_paused => Todo::Do("host", Command::Cluster(Order::Pause { node, drain: true })),
        _ if !is_paused || is_draining => Todo::Wait("the node is drained"),
        Some(_) if drain == Some(Drain::Failed) => Todo::Wrong(
            "host",
            Problem::new("Not every role can leave this node.", "Drain the node manually to see why."),
        ),
        _ => Todo::Do("host", upgrade),
    })
}

/// Whether a node that was restarted is a member again.
fn has_rejoined(world: &World, host: HostId) -> bool {
    let machine = &world.hosts[host];
    !machine.restarting
        && machine.service().is_some_and(|it| it.is_quorate())
        && world.about(world.cluster_of(host)).is_stored_everywhere()
}
