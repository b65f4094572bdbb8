//! Hyper-V never gives out memory it does not have.

use lab_units::HostId;

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "MemoryFits",
    about: "The VMs on a host, including incoming ones, use no more memory than the host has.",
    rule: "facts: migration §1",
    check,
    touched,
};

fn check(world: &World) -> Result<(), String> {
    world.hosts.ids().try_for_each(|host| check_one(world, host))
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    touched.host.map_or(Ok(()), |host| check_one(world, host))
}

fn check_one(world: &World, host: HostId) -> Result<(), String> {
    let Some(host) = world.hosts.get(host) else { return Ok(()) };
    // A guest may have been given less memory than its reserve. That leaves none for VMs.
    let taken = host.memory_of_vms() + host.memory_reserve().min(host.memory);
    if taken > host.memory {
        return Err(format!("{} gives out {taken} of {}", host.name, host.memory));
    }
    Ok(())
}
