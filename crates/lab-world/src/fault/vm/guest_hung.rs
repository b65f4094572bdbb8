//! The operating system in a VM stops answering (facts: roles §8).

use crate::fault::{FaultTarget, FaultTargetKind, Kind};
use crate::upkeep::Check;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "GuestHung",
    title: "Hang the guest",
    happened: "The guest of {it} stopped answering.",
    about: "The VM still counts as running. The cluster restarts the VM at the next thorough check, unless heartbeat monitoring or the Heartbeat integration service is off.",
    strikes: FaultTargetKind::Vm,
    momentary: false,
    admit: super::guest_crash::admit,
    inject,
    clear,
};

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    world.record_standstill(vm, cx);
    world.follow_vm(vm, cx);
    world.plan_check(vm, Check::IsAlive, cx);
}

fn clear(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    world.record_standstill(vm, cx);
    world.follow_vm(vm, cx);
}
