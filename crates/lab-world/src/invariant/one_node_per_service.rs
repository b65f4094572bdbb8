//! A clustered service is active on one node and passive on all others.
//!
//! A node that is cut off runs on until its regroup has ended. Only a disk's reservation shuts it out sooner.

use lab_units::HostId;

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "OneNodePerService",
    about: "A clustered service is online on at most one node that can write to its disk (or, without a disk, that has quorum), unless quorum was forced.",
    rule: "facts: quorum §5",
    check,
    touched,
};

fn check(world: &World) -> Result<(), String> {
    for service in
        world.services.values().filter(|service| service.group.is_some() && service.processes.len() > 1)
    {
        let has_disk = service.spec.storage.iter().any(|lun| !world.is_share(*lun));
        let is_quorate = |host: HostId| {
            world.hosts[host].service().is_some_and(|node| node.is_quorate()) && !world.is_behind(host)
        };
        let mut online = world.serving(service);
        online.retain(|host| has_disk || is_quorate(*host));
        if let [a, b, ..] = online[..]
            && !super::is_forced(world)
        {
            return Err(format!(
                "{} is online on {} and {}",
                service.spec.name,
                world.host_name(a),
                world.host_name(b)
            ));
        }
    }
    Ok(())
}

fn touched(world: &World, _: &Touched) -> Result<(), String> {
    check(world)
}
