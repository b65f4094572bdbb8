//! The worker process of a VM hangs (facts: roles §2).

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_ask, nothing_to_do};
use crate::state::InstanceState;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "VmStuck",
    title: "Hang its worker process",
    happened: "The worker process of {it} hung.",
    about: "The VM cannot be moved, and its next start or stop never finishes. The cluster terminates it after PendingTimeout.",
    strikes: FaultTargetKind::Vm,
    momentary: false,
    admit: nothing_to_ask,
    inject: nothing_to_do,
    clear,
};

fn clear(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    if let Some((host, InstanceState::Starting)) = world.vm_instance(vm) {
        world.boot_guest(vm, host, cx);
    }
}
