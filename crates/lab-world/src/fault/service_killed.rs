//! The cluster service process of a host dies; Windows and its service manager go on.

use lab_cluster::StopReason;

use super::{Kind, Struck, StruckKind, nothing_to_do};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

pub(super) const KIND: Kind = Kind {
    name: "ClusterServiceKilled",
    title: "Kill the cluster service",
    about: "Windows restarts the service. Its VMs stop and restart on other nodes; from 2016 on they stay with it for a while.",
    strikes: StruckKind::Host,
    momentary: true,
    admit,
    inject,
    clear: nothing_to_do,
};

fn admit(world: &World, struck: Struck) -> Result<(), Refusal> {
    let Struck::Host(host) = struck else { return Err(Refusal::Gone) };
    world.admit_service(host).map(|_| ())
}

fn inject(world: &mut World, struck: Struck, cx: &mut Cx<'_>) {
    if let Struck::Host(host) = struck {
        world.service_ended(host, StopReason::Killed, cx);
    }
}
