//! The heartbeats that a node sends, and those that the others miss.

use lab_cluster::Heartbeat;
use lab_units::{HostId, NetworkId, NodeId};
use lab_world::World;
use lab_world::route::Loss;
use lab_world::state::Power;

use super::Lab;
use super::votes::Quorum;
use crate::scene::Layer;

pub(super) fn is_odd_beat(lab: &Lab<'_>) -> bool {
    let beating = lab.world.hosts.iter().find(|(id, _)| is_beating(lab, *id));
    let delay =
        beating.and_then(|(_, host)| host.membership.as_ref()).map(|member| member.heartbeats[0].delay);
    delay.is_some_and(|delay| lab.now.as_nanos() / delay.as_nanos() % 2 == 1)
}

pub(super) fn sends_heartbeats_on(lab: &Lab<'_>, host: HostId, network: NetworkId) -> bool {
    let nics = &lab.world.nics;
    let is_peer = |other| {
        other != host && nics.ids_of(other).any(|id| nics[id].network == network && nics[id].has_address())
    };
    is_beating(lab, host)
        && lab.quorum_of(host).is_some_and(|Quorum { world, .. }| {
            world.cluster_networks().any(|used| used == network) && world.node_hosts().any(is_peer)
        })
}

fn is_beating(lab: &Lab<'_>, host: HostId) -> bool {
    lab.shows(Layer::Heartbeats)
        && lab.world.hosts[host].service().is_some()
        && lab.quorum_of(host).is_some_and(|quorum| quorum.view.nodes.len() > 1)
}

/// The beats in a row that the strongest partition has missed from a host, if any, and the threshold.
pub(super) fn missed_beats(lab: &Lab<'_>, host: HostId) -> Option<(u32, u32)> {
    let quorum = lab.quorum_of(host).filter(|_| lab.shows(Layer::Heartbeats))?;
    let (world, node) = (&*quorum.world, quorum.world.node_of(host)?);
    let others = || quorum.strongest().nodes.without(node).iter().filter_map(|other| world.host_of(other));
    let listener =
        others().find(|other| world.hosts[*other].service().is_some()).or_else(|| others().next())?;
    let is_missed = world.database().is_some_and(|it| it.isolated().contains(node))
        || world.hosts[listener].service().is_some_and(|it| it.members().contains(node));
    if lab_view::hosts::has_left_gracefully(&world.hosts[host]) && !is_missed {
        return None;
    }
    let (missed, threshold) = match heartbeat_silence(lab, quorum, listener, (node, host)) {
        Some(counted) => counted,
        None => {
            let is_out = world.hosts[host].power == Power::Off || !quorum.strongest().nodes.contains(node);
            let threshold = heartbeat_setting(world, listener, node, None)?.threshold;
            (if is_out { threshold } else { 0 }, threshold)
        }
    };
    (missed > 0).then_some((missed, threshold))
}

/// `None` if the listener is not listening, or has heard nothing since its service started.
fn heartbeat_silence(
    lab: &Lab<'_>,
    quorum: &Quorum<'_>,
    listener: HostId,
    (node, host): (NodeId, HostId),
) -> Option<(u32, u32)> {
    let world = &*quorum.world;
    world.hosts[listener].service()?;
    let last_beat = |network| {
        // The World brings a route up to date only when it changes.
        let mut route = world.routes.get(&(listener, host, network))?.clone();
        route.settle(
            lab.now,
            Loss::new(world.seed, network, host, listener, world.networks[network].loss_permille),
        );
        Some((route.heard?, route.window()))
    };
    let (heard, window) = world.cluster_networks().filter_map(last_beat).max()?;
    let Heartbeat { delay, threshold } = heartbeat_setting(world, listener, node, Some(window))?;
    let missed = lab.now.since(heard).as_nanos() / delay.as_nanos();
    Some((missed.min(threshold.into()) as u32, threshold))
}

/// The listener's setting for a node. A route knows only its window, which tells the settings for subnets apart.
fn heartbeat_setting(
    world: &World,
    listener: HostId,
    node: NodeId,
    window: Option<lab_kernel::SimDuration>,
) -> Option<Heartbeat> {
    let member = world.hosts[listener].membership.as_ref()?;
    let [near, routed, remote] = member.heartbeats;
    Some(if member.remote.contains(node) {
        remote
    } else if window.is_some_and(|window| window != near.window()) {
        routed
    } else {
        near
    })
}
