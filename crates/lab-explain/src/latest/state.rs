//! How the VMs, the hosts and the cluster stand now.

use std::mem::discriminant;

use lab_cluster::{ClusterEvent, Drain, Order};
use lab_kernel::{EventId, Record};
use lab_session::Session;
use lab_units::{HostId, VmId};
use lab_view::cluster::{self, Standstill};
use lab_view::events::sentence;
use lab_view::hosts::{NodeStatus, shown_state};
use lab_view::mark::Mark;
use lab_world::state::{Csv, Power};
use lab_world::upkeep::Upkeep;
use lab_world::{Command, Event, World};

use super::events_since_command;
use crate::Summary;
use crate::sentences::Subject;

pub(super) fn present_state(session: &Session) -> Summary {
    let world = session.world();
    let counts = |vm: VmId| crate::sites::of(world).is_none_or(|sites| !(sites.is_spare_copy)(world, vm));
    let instances = world.hosts.values().flat_map(|host| host.instances.iter());
    let running = instances.filter(|(vm, instance)| instance.state.runs() && counts(**vm)).count();
    let headline = match (world.vms.values().next(), world.vms.ids().filter(|vm| counts(*vm)).count()) {
        (None, _) => {
            return Summary::new(
                Mark::Off,
                "There is no VM yet.",
                "The result of each command appears here.",
            );
        }
        (Some(only), 1) => format!("{} is {}running.", only.name, if running == 0 { "not " } else { "" }),
        (_, _) if running == 0 => "No VM is running.".to_owned(),
        (_, all) => {
            let [running, all] = [running, all].map(|count| lab_text::grouped(count as u64));
            format!("{running} of {all} VMs {} running.", if running == "1" { "is" } else { "are" })
        }
    };
    let mut event = None;
    let trouble = world.clusters.ids().find_map(|id| {
        let world = world.about(Some(id));
        if world.answering().is_some() {
            return cluster::trouble(&world);
        }
        event = quorum_loss(session, &world);
        Some(if event.is_some() { "A cluster has lost quorum." } else { "A cluster is not running." })
    });
    let mark = match (trouble.is_some(), running) {
        (true, _) => Mark::Warn,
        (false, 0) => Mark::Off,
        (false, _) => Mark::Ok,
    };
    let detail =
        trouble.unwrap_or("Select a host or a VM to act on it. The result of each command appears here.");
    Summary { event, ..Summary::new(mark, headline, detail) }
}

/// The loss of quorum of the cluster in focus, unless it has formed again since.
fn quorum_loss(session: &Session, world: &World) -> Option<EventId> {
    session.log().iter().rev().find_map(|record| match &record.event {
        Event::Cluster { host, .. } if world.cluster_of(*host) != Some(world.cluster_id()) => None,
        Event::Cluster { note: ClusterEvent::QuorumLost { .. }, .. } => Some(Some(record.id)),
        Event::Cluster { note: ClusterEvent::ViewInstalled { .. }, .. } => Some(None),
        _ => None,
    })?
}

/// The nodes that have quorum, and all nodes.
pub(super) fn count_nodes(world: &World) -> (usize, usize) {
    let up = world.cluster_services().filter(|its| its.is_quorate()).count();
    (up, world.cluster().map_or(0, |cluster| cluster.nodes.len()))
}

/// The nodes and votes of the cluster that a command was about.
pub(super) fn cluster_state(session: &Session, command: &Command) -> Vec<String> {
    let world = &*session.world().about(session.world().cluster_named_by(command));
    let Some(view) = cluster::cluster(world) else { return Vec::new() };
    let (up, nodes) = count_nodes(world);
    let name = if world.clusters.len() > 1 { view.name.as_str() } else { "The cluster" };
    if up == 0 && world.cluster_services().any(|its| !its.members().is_empty()) {
        return vec![format!("{name} is counting its votes.")];
    }
    if let Some(standstill) = standstill_sentence(session, world) {
        return vec![standstill];
    }
    let mut sentences = vec![format!("{name} is running on {up} of {}.", lab_text::counted(nodes, "node"))];
    // A node that has restarted was silent too, but its routes are up again.
    let is_still_down = |it: &Record<Event>| match it.event {
        Event::RouteDown { host, peer, network, .. } => {
            world.routes.get(&(host, peer, network)).is_some_and(|route| !route.up)
        }
        _ => false,
    };
    if up == nodes
        && cluster::unheard_nodes(world).is_none()
        && events_since_command(session).any(is_still_down)
    {
        sentences.push("Heartbeats use every cluster network, so one working network is enough.".to_owned());
    }
    let votes = view.votes();
    if votes.held() < votes.total() || up < nodes || view.witness.is_some() && !votes.has_witness {
        sentences.push(format!("It has {} and needs {}.", votes.fraction(), votes.needed()));
    }
    if matches!(command.inner(), Command::Cluster(Order::Pause { drain: false, .. })) {
        sentences.push("A paused node keeps its roles until it is drained.".to_owned());
    }
    sentences
}

/// Why the cluster in focus does not run.
pub(super) fn standstill_sentence(session: &Session, world: &World) -> Option<String> {
    let (standstill, view) = (cluster::standstill(world)?, cluster::cluster(world)?);
    let name = &view.name;
    Some(match standstill {
        Standstill::Stopped => format!("{name} is stopped."),
        Standstill::Silent => format!("No node of {name} is responding."),
        Standstill::NoQuorum => format!("{name} has no quorum: {}.", view.votes().brief()),
        Standstill::NotFormed => {
            describe_outdated_node(session, world).unwrap_or_else(|| format!("{name} has not formed yet."))
        }
    })
}

/// The newest attempt to form the cluster, if it failed for an old configuration.
fn describe_outdated_node(session: &Session, world: &World) -> Option<String> {
    session.log().iter().rev().find_map(|record| match &record.event {
        Event::Cluster { host, .. } | Event::ServiceStarted(host)
            if world.cluster_of(*host) != Some(world.cluster_id()) =>
        {
            None
        }
        Event::Cluster { note: ClusterEvent::CannotForm { outdated, .. }, .. } => {
            Some(outdated.then(|| sentence(world, &record.event)))
        }
        Event::ServiceStarted(_) => Some(None),
        _ => None,
    })?
}

/// How far a command to hosts, a volume or a role has got.
pub(super) fn result(session: &Session, command: &Command) -> Option<String> {
    let world = &*session.world().about(session.world().cluster_named_by(command));
    let of_volume = |it: &Csv| {
        Some(format!("{} is the coordinator node of {}.", world.host_name(it.coordinator?), it.folder))
    };
    match command.inner() {
        Command::MoveCsv { csv, .. } => of_volume(world.csvs.get(*csv)?),
        Command::Cluster(Order::Move { group, .. }) => {
            of_volume(world.csvs.values().find(|it| it.group == *group)?)
        }
        Command::Upkeep(Upkeep::RemoveRole(role))
            if world.database().is_some() && world.group(*role).is_none() =>
        {
            Some(format!("{} is no longer a clustered role.", world.group_name(*role)))
        }
        _ => of_hosts(world, &last_hosts(session)),
    }
}

/// The hosts of the last command. One cmdlet may give a command for each.
fn last_hosts(session: &Session) -> Vec<HostId> {
    let played = &session.journal()[..session.played()];
    let mut at_once = played.chunk_by(|a, b| {
        a.time == b.time && discriminant(a.command.inner()) == discriminant(b.command.inner())
    });
    let newest_first = at_once.next_back().unwrap_or_default().iter().rev();
    let mut hosts = Vec::from_iter(newest_first.map_while(|it| hosts_of(session.world(), &it.command)));
    hosts.reverse();
    hosts.dedup();
    hosts.concat()
}

fn hosts_of(world: &World, command: &Command) -> Option<Vec<HostId>> {
    Some(match command.inner() {
        Command::CutPower(hosts) | Command::ShutDown(hosts) | Command::PowerOn(hosts) => hosts.clone(),
        Command::Restart(host)
        | Command::StartService { host, .. }
        | Command::StopService(host)
        | Command::AddNode(host) => vec![*host],
        Command::Cluster(
            Order::Pause { node, .. }
            | Order::Drain { node, .. }
            | Order::Resume(node)
            | Order::ResumeAnd { node, .. }
            | Order::ClearQuarantine(node),
        ) => {
            vec![world.about(world.cluster_named_by(command)).host_of(*node)?]
        }
        _ => return None,
    })
}

/// The state of the last host, and of those that share it.
fn of_hosts(world: &World, hosts: &[HostId]) -> Option<String> {
    let state = host_state(world, *hosts.last()?)?;
    let alike = Vec::from_iter(hosts.iter().copied().filter(|it| host_state(world, *it) == Some(state)));
    let subject = hosts_named(world, &alike);
    Some(format!("{} {} {state}.", subject.names, subject.either("is", "are")))
}

pub(super) fn hosts_named(world: &World, hosts: &[HostId]) -> Subject {
    Subject::named(hosts.iter().map(|it| &world.hosts[*it].name).collect(), "computers")
}

fn host_state(world: &World, id: HostId) -> Option<&'static str> {
    let host = world.hosts.get(id)?;
    let drain = |node| Some(world.database_of(world.cluster_of(id)?)?.nodes.get(&node)?.drain);
    Some(match (host.power, shown_state(world, host)) {
        (Power::Off, _) => "off",
        (Power::Starting, _) => "starting",
        (Power::ShuttingDown, _) => "shutting down",
        (Power::On, None) => "on",
        (Power::On, Some(state)) => match (state.status, drain(state.node)) {
            (NodeStatus::Up, _) => "up",
            (NodeStatus::Paused, Some(Drain::Completed)) => "paused and drained",
            (NodeStatus::Paused, Some(Drain::InProgress)) => "being drained",
            (NodeStatus::Paused, _) => "paused",
            (NodeStatus::Joining, _) => "trying to join",
            (NodeStatus::Isolated, _) => "isolated",
            (NodeStatus::Quarantined, _) => "quarantined",
            (NodeStatus::Down, _) => "on, but the cluster service is not running there",
        },
    })
}
