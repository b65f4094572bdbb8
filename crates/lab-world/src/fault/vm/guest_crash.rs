//! A guest operating system crashes: its VM stops, its host goes on.

use crate::event::VmStop;
use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "GuestCrash",
    title: "Crash the guest",
    happened: "The guest of {it} crashed.",
    about: "The cluster restarts a VM whose guest crashed. Only a guest cluster keeps its service up in the meantime.", // S0-06
    strikes: FaultTargetKind::Vm,
    momentary: true,
    admit,
    inject,
    clear: nothing_to_do,
};

pub(crate) fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Vm(vm) = target else { return Err(Refusal::Gone) };
    let name = world.vms.get(vm).ok_or(Refusal::Gone)?.name.clone();
    if world.running_on(vm).is_empty() { Err(Refusal::VmNotRunning(name)) } else { Ok(()) }
}

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    if let FaultTarget::Vm(vm) = target {
        for host in world.running_on(vm) {
            world.stop_instance(vm, host, VmStop::GuestCrashed, cx);
        }
    }
}
