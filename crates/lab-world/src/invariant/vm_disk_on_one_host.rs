//! A disk passed through to a VM is that VM's alone.

use lab_units::LunId;

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "VmDiskOnOneHost",
    about: "A running VM's pass-through disk is open on one host, for one VM, and is not mounted.",
    rule: "facts: storage §7",
    check,
    touched,
};

fn check(world: &World) -> Result<(), String> {
    world.luns.ids().try_for_each(|lun| check_one(world, lun))
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    if let Some(lun) = touched.lun {
        check_one(world, lun)?;
    }
    let Some(vm) = touched.vm.and_then(|vm| world.vms.get(vm)) else { return Ok(()) };
    vm.pass_through.iter().try_for_each(|disk| check_one(world, disk.lun))
}

fn check_one(world: &World, id: LunId) -> Result<(), String> {
    let Some(lun) = world.luns.get(id) else { return Ok(()) };
    let users: Vec<_> = world.vms.users_of(id).flat_map(|vm| world.running_on(vm)).collect();
    if users.is_empty() {
        return Ok(());
    }
    let online = world.hosts.values().flat_map(|host| host.disks.values());
    let mounted = !lun.mounted.is_empty() || online.into_iter().any(|disk| disk.lun == id && disk.online);
    if users.len() > 1 || mounted {
        return Err(format!("{} is open {} times and mounted: {mounted}", lun.name, users.len()));
    }
    Ok(())
}
