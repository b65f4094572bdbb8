//! A VM on an ordinary disk of the cluster runs where its disk is.

use lab_units::VmId;

use super::{Invariant, Touched};
use crate::state::VmHome;
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "VmWithItsDisk",
    about: "A VM on a single-owner disk runs where that disk is mounted, or waits for it.",
    rule: "facts: storage §5",
    check,
    touched,
};

fn check(world: &World) -> Result<(), String> {
    world.vms.stored_on(|home| matches!(home, VmHome::Lun(_))).try_for_each(|(vm, _)| check_one(world, vm))
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    touched.vm.map_or(Ok(()), |vm| check_one(world, vm))
}

fn check_one(world: &World, id: VmId) -> Result<(), String> {
    let Some(lun) = world.disk_under(id) else { return Ok(()) };
    let waits =
        |host| world.hosts[host].instances.get(&id).is_some_and(|instance| instance.waiting.is_some());
    let apart = |host: &lab_units::HostId| !world.luns[lun].mounted.contains(host) && !waits(*host);
    match world.running_on(id).into_iter().find(apart) {
        Some(host) => {
            Err(format!("{} runs on {} without its disk", world.vms[id].name, world.hosts[host].name))
        }
        None => Ok(()),
    }
}
