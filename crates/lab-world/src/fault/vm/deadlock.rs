//! A call into the resource of a VM never returns (facts: roles §2).

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do, running_role};
use crate::upkeep::Check;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "ResourceDeadlock",
    title: "Deadlock its resource",
    happened: "The cluster resource of {it} deadlocked.",
    about: "The next health check never returns. After DeadlockTimeout the cluster ends the hosting process, and the role fails.",
    strikes: FaultTargetKind::Vm,
    momentary: false,
    admit: running_role,
    inject,
    clear: nothing_to_do,
};

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    world.plan_check(vm, Check::LooksAlive, cx);
}
