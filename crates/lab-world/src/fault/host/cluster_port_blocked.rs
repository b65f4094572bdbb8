//! The firewall of a node drops port 3343, which carries all traffic of the cluster service (facts: changes §1).

use crate::fault::{FaultTarget, FaultTargetKind, Kind};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "ClusterPortBlocked",
    title: "Block the cluster's port",
    happened: "The firewall of {it} began to drop port 3343.",
    about: "The host still answers pings, but it misses every heartbeat and drops out of the cluster.",
    strikes: FaultTargetKind::Host,
    momentary: false,
    admit,
    inject: update_routes,
    clear: update_routes,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Host(host) = target else { return Err(Refusal::Gone) };
    world.cluster_of(host).map(drop).ok_or_else(|| Refusal::NotANode(world.host_name(host)))
}

fn update_routes(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Host(host) = target else { return };
    world.on_paths_of_hosts_changed(&[host], cx);
}
