//! The oldest promise of clustering: no VM runs twice.
//!
//! A node that is cut off keeps running its VMs until it notices, as in Windows. This is harmless, because
//! its key on the volume is preempted before they start elsewhere (facts: quorum §5).

use lab_units::VmId;

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "OneHostPerVm",
    about: "A VM runs on at most one host that can write to its files, unless quorum was forced.",
    rule: "facts: quorum §5",
    check,
    touched,
};

/// Iterates over hosts, because hosts list their VMs but VMs do not list their hosts.
fn check(world: &World) -> Result<(), String> {
    let mut seen = vec![false; world.vms.next_id().0 as usize];
    for host in world.hosts.values() {
        for (vm, _) in host.instances.iter().filter(|(_, instance)| instance.state.runs()) {
            if std::mem::replace(&mut seen[vm.0 as usize], true) {
                check_one(world, *vm)?;
            }
        }
    }
    Ok(())
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    touched.vm.map_or(Ok(()), |vm| check_one(world, vm))
}

fn check_one(world: &World, vm: VmId) -> Result<(), String> {
    let hosts = world.running_on(vm);
    if hosts.len() < 2 || super::is_forced(world) {
        return Ok(());
    }
    let names: Vec<String> = hosts.iter().map(|host| world.host_name(*host).to_string()).collect();
    let name = world.vms.get(vm).map_or_else(|| vm.to_string(), |vm| vm.name.to_string());
    Err(format!("{name} runs on {}", names.join(" and ")))
}
