//! Each regroup produces one view.

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "OneViewPerRegroup",
    about: "After a regroup, the nodes agree on the members and the leader, and are members themselves.",
    rule: "facts: membership §4",
    check,
    touched,
};

fn check(world: &World) -> Result<(), String> {
    // One node of each view is enough: the others are compared with it.
    let mut seen = Vec::new();
    for (host, machine) in world.hosts.with_guests().iter() {
        let Some(epoch) = machine.service().and_then(|service| service.view_epoch()) else { continue };
        let view = (world.cluster_of(host), epoch);
        if !seen.contains(&view) {
            seen.push(view);
            check_one(world, host)?;
        }
    }
    Ok(())
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    touched.view.map_or(Ok(()), |host| check_one(world, host))
}

fn check_one(world: &World, host: lab_units::HostId) -> Result<(), String> {
    let Some(service) = world.hosts.get(host).and_then(|machine| machine.service()) else { return Ok(()) };
    let Some(epoch) = service.view_epoch() else { return Ok(()) };
    if !service.members().contains(service.me()) {
        return Err(format!("{} is not among {:?}", world.host_name(host), service.members()));
    }
    for (other_host, machine) in world
        .hosts
        .with_guests()
        .iter()
        .filter(|(other, _)| world.cluster_of(*other) == world.cluster_of(host))
    {
        let Some(other) = machine.service().filter(|other| other.view_epoch() == Some(epoch)) else {
            continue;
        };
        if (other.members(), other.leader()) != (service.members(), service.leader()) {
            let (a, b) = (world.host_name(host), world.host_name(other_host));
            return Err(format!("{a} has {:?}, {b} {:?}", service.members(), other.members()));
        }
    }
    Ok(())
}
