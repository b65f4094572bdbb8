//! A backup holds a VM and does not end (facts: space §1).

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_ask};
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "BackupRunning",
    title: "Hold it with a backup",
    happened: "A stuck backup has locked {it}.",
    about: "The VM runs but cannot be moved. Its checkpoint grows until the backup ends.",
    strikes: FaultTargetKind::Vm,
    momentary: false,
    admit: nothing_to_ask,
    inject,
    clear,
};

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    world.take_checkpoint(vm, "Backup".into(), cx);
    world.report_locks_to_all(cx);
}

fn clear(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    world.merge_checkpoint(vm, &"Backup".into());
    world.watch_growth(vm, cx);
    world.report_locks_to_all(cx);
}
