//! A VM stands still for some seconds, as it may while a snapshot is taken (facts: guest-clusters §5).

use lab_kernel::{SimDuration, SimTime};
use lab_units::VmId;

use crate::due::Due;
use crate::fault::{Fault, FaultTarget, FaultTargetKind, Kind};
use crate::upkeep::UpkeepDue;
use crate::world::{Cx, World};

/// Assumed: longer than a threshold of 5 or 10 heartbeats, and shorter than one of 20.
const PAUSE: SimDuration = SimDuration::from_secs(15);

pub(crate) const KIND: Kind = Kind {
    name: "VmPaused",
    title: "Pause it for 15 seconds",
    happened: "{it} was paused for 15 seconds.",
    about: "A snapshot or a backup can pause a VM like this. The hosts notice nothing, but a guest cluster may remove the member (1135).",
    strikes: FaultTargetKind::Vm,
    momentary: false,
    admit: super::guest_crash::admit,
    inject,
    clear,
};

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    world.fault_part().pauses.insert(vm, cx.now());
    cx.after(PAUSE, Due::Upkeep(UpkeepDue::PauseEnds(vm, cx.now())));
    world.record_standstill(vm, cx);
    world.follow_vm(vm, cx);
}

fn clear(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    world.fault_part().pauses.remove(&vm);
    world.record_standstill(vm, cx);
    world.follow_vm(vm, cx);
}

impl World {
    /// True while the processors of a running VM do no work, because it hangs or is paused.
    pub(crate) fn stands_still(&self, vm: VmId) -> bool {
        self.is_hung(vm) || self.has_fault(KIND.name, FaultTarget::Vm(vm))
    }

    /// Ends the pause that began at `since`, unless it has ended already.
    pub(crate) fn end_vm_pause(&mut self, vm: VmId, since: SimTime, cx: &mut Cx<'_>) {
        if self.pauses.get(&vm) == Some(&since) {
            self.fault_part().pauses.remove(&vm);
            self.clear(Fault { name: KIND.name, target: FaultTarget::Vm(vm) }, cx);
        }
    }
}
