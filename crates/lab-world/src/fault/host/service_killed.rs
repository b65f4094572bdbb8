//! The cluster service process of a host dies; Windows and its service manager go on.

use lab_cluster::StopReason;

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "ClusterServiceKilled",
    title: "Kill the cluster service",
    happened: "The cluster service on {it} was killed.",
    about: "Windows restarts the service. The node's VMs restart elsewhere. From 2016, the VMs first stay on the node for a while.",
    strikes: FaultTargetKind::Host,
    momentary: true,
    admit,
    inject,
    clear: nothing_to_do,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Host(host) = target else { return Err(Refusal::Gone) };
    world.admit_service(host).map(|_| ())
}

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    if let FaultTarget::Host(host) = target {
        world.on_service_ended(host, StopReason::Killed, cx);
    }
}
