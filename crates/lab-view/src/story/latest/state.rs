//! How the VMs and the cluster stand, for a row that has no outage to tell of.

use lab_cluster::{ClusterEvent, Order};
use lab_kernel::{EventId, Record};
use lab_session::Session;
use lab_world::{Command, Event, World};

use super::events_since_command;
use crate::cluster;
use crate::mark::Mark;
use crate::story::Summary;

pub(super) fn present_state(session: &Session) -> Summary {
    let world = session.world();
    let instances = world.hosts.values().flat_map(|host| host.instances.values());
    let running = instances.filter(|instance| instance.state.runs()).count();
    let headline = match (world.vms.values().next(), world.vms.len()) {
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
    let detail = trouble.unwrap_or("After your next command, you read here what users notice, and why.");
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
    if view.votes.is_none() && up == 0 {
        return vec![format!("{name} is not running.")];
    }
    let mut sentences = vec![format!("{name} is running on {up} of {}.", lab_text::counted(nodes, "node"))];
    // A node that has restarted was silent too, but its routes are up again.
    let is_still_down = |it: &Record<Event>| match it.event {
        Event::RouteDown { host, peer, network, .. } => {
            world.routes.get(&(host, peer, network)).is_some_and(|route| !route.up)
        }
        _ => false,
    };
    if up == nodes && events_since_command(session).any(is_still_down) {
        sentences.push("Heartbeats use every cluster network, and one is enough.".to_owned());
    }
    let votes = view.votes.filter(|votes| votes.held < votes.total || matches!(command, Command::Inject(_)));
    sentences.extend(votes.map(|it| {
        let total = lab_text::counted(it.total.0 as usize, "vote");
        format!("It has {} of {total} and needs {}.", it.held, it.needed)
    }));
    if matches!(command.inner(), Command::Cluster(Order::Pause { drain: false, .. })) {
        sentences.push("A paused node keeps its roles until it is drained.".to_owned());
    }
    sentences
}
