//! The account of a VM loses its permission on the VM's virtual disk (facts: changes §5).

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do};
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::world::World;

pub(crate) const KIND: Kind = Kind {
    name: "DiskAccessDenied",
    title: "Take away its right to its disk file",
    happened: "{it} lost its permission on its virtual disk.",
    about: "The VM keeps running, because its file is open. Once it stops, no host can start it.",
    strikes: FaultTargetKind::Vm,
    momentary: false,
    admit,
    inject: nothing_to_do,
    clear: nothing_to_do,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Vm(vm) = target else { return Err(Refusal::Gone) };
    let vm = &world.vms[vm];
    vm.vhd.map(drop).ok_or_else(|| UpkeepRefusal::NoOwnDisk(vm.name.clone()).into())
}
