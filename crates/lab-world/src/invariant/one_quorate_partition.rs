//! Split brain is possible in the physics, and prevented by the rules.

use lab_cluster::ClusterService;
use lab_units::HostId;

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "OneQuoratePartition",
    about: "A cluster never has two separate partitions with quorum, unless quorum was forced or a leader's service hangs.",
    rule: "facts: quorum §3",
    check,
    touched,
};

/// Only responsive leaders count. A member may not have noticed yet that its leader died, and a hung or slow
/// leader may be out of date.
fn is_quorate_leader(world: &World, host: HostId, service: &ClusterService) -> bool {
    service.is_quorate()
        && !super::runs_by_force(world, host, service)
        && service.leader() == Some(service.me())
        && !world.is_behind(host)
}

fn leaders(world: &World) -> impl Iterator<Item = (HostId, &ClusterService)> {
    let services = world.hosts.with_guests().iter().filter_map(|(id, host)| Some((id, host.service()?)));
    services.filter(|(host, service)| is_quorate_leader(world, *host, service))
}

fn check(world: &World) -> Result<(), String> {
    leaders(world).try_for_each(|(host, service)| check_no_rival_leader(world, host, service))
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    let Some(host) = touched.view else { return Ok(()) };
    match world.hosts.get(host).and_then(|machine| machine.service()) {
        Some(service) if is_quorate_leader(world, host, service) => {
            check_no_rival_leader(world, host, service)
        }
        Some(_) | None => Ok(()),
    }
}

/// Compares one leader with all the others.
fn check_no_rival_leader(world: &World, host: HostId, service: &ClusterService) -> Result<(), String> {
    for (other_host, other) in
        leaders(world).filter(|(other, _)| world.cluster_of(*other) == world.cluster_of(host))
    {
        if service.members().and(other.members()).is_empty() {
            let (a, b) = (world.host_name(host), world.host_name(other_host));
            return Err(format!("{a} leads {:?} and {b} leads {:?}", service.members(), other.members()));
        }
    }
    Ok(())
}
