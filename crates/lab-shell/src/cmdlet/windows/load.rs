//! Processor load, as a view of the guests' memory writes. Nothing in the simulator reads it (facts: hyper-v §5).
//!
//! All loads are in percent.

use lab_cluster::Property;
use lab_cluster::settings::table::PROCESSOR_MAXIMUM;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::upkeep::edit::Owner;

use crate::cmdlet::prelude::*;
use crate::host::Lab;

/// The page writes per second that take 1 % of a processor. Assumed: those of an idle guest.
const WRITES_PER_PERCENT: f64 = 500.0;
/// What the Windows of a physical host takes of each processor. Assumed.
const OWN_LOAD: f64 = 1.0;
/// Above this load, Windows balances at AutoBalancerLevel 2.
const BUSY: f64 = 70.0;
/// At level 3, it balances a node that is this far above the average.
const ABOVE_AVERAGE: f64 = 5.0;

/// The logical processors of a machine. A guest has those of its VM.
pub(crate) fn processors(world: &World, machine: HostId) -> u32 {
    world.vm_of(machine).map_or(world.hosts[machine].cores, |vm| world.vm_processors(vm))
}

/// The load on each virtual processor of a VM.
pub(super) fn in_vm(world: &World, vm: VmId, host: HostId) -> f64 {
    let runs = world.hosts[host].instances.get(&vm).is_some_and(|it| it.state.runs());
    if !runs || stands_still(world, vm) {
        return 0.0;
    }
    (world.vms[vm].work.per_second as f64 / WRITES_PER_PERCENT / f64::from(world.vm_processors(vm)))
        .min(100.0)
}

/// A VM's share of all the processors of its host.
pub(super) fn share_of_host(world: &World, vm: VmId, host: HostId) -> f64 {
    in_vm(world, vm, host) * f64::from(world.vm_processors(vm)) / f64::from(world.hosts[host].cores)
}

/// What a machine's Windows sees. On a host, that leaves out the guests.
pub(super) fn in_windows(world: &World, machine: HostId) -> f64 {
    world.vm_of(machine).map_or(OWN_LOAD, |vm| in_vm(world, vm, world.vm_place(vm)))
}

/// What the hypervisor sees: the host's Windows and all guests.
pub(super) fn in_hypervisor(world: &World, host: HostId) -> f64 {
    let guests: f64 = world.hosts[host].instances.keys().map(|vm| share_of_host(world, *vm, host)).sum();
    (OWN_LOAD + guests).min(100.0)
}

/// The gap and its hint, where the load on a machine would have a cause or an effect that the lab lacks.
pub(super) fn gap(world: &World, machine: HostId) -> Option<(&'static str, &'static str)> {
    let host = world.vm_of(machine).map_or(machine, |vm| world.vm_place(vm));
    let found = if is_loaded(world, host) {
        HIGH_LOAD
    } else {
        is_migrating(world, host).then_some(MIGRATION_LOAD)?
    };
    Some((found.what, found.hint))
}

fn is_loaded(world: &World, host: HostId) -> bool {
    let exceeds_maximum = |vm: &VmId| {
        let maximum = world.setting(Owner::Vm(*vm), "", &PROCESSOR_MAXIMUM).number();
        maximum.is_some_and(|maximum| in_vm(world, *vm, host) > f64::from(maximum))
    };
    in_hypervisor(world, host) > highest_quiet_load(world, host)
        || world.hosts[host].instances.keys().any(exceeds_maximum)
}

fn is_migrating(world: &World, host: HostId) -> bool {
    world.migrations.values().any(|it| it.ended.is_none() && [it.from, it.to].contains(&host))
}

fn highest_quiet_load(world: &World, host: HostId) -> f64 {
    let level = world.cluster_of(host).and_then(|cluster| {
        world.about(Some(cluster)).database().map(|it| it.properties.get(Property::AutoBalancerLevel))
    });
    if level == Some(3) { OWN_LOAD + ABOVE_AVERAGE } else { BUSY }
}

const LOADS: &[&str] =
    &["CPUUsage", "LoadPercentage", "ProcessorLoad", "PercentProcessorTime", "PercentTotalRunTime"];

pub(crate) const HIGH_LOAD: Difference = Difference::new(
    LOADS,
    "Nothing in the lab reacts to processor load.",
    "At this load, Windows may slow guests down or move them.",
)
.when(|lab, object, _| is_on_its_host(Lab::of(lab).session.world(), object, is_loaded));

pub(crate) const MIGRATION_LOAD: Difference = Difference::new(
    LOADS,
    "The lab does not model the processor load of a live migration.",
    "Measure the load after the migration.",
)
.when(|lab, object, _| is_on_its_host(Lab::of(lab).session.world(), object, is_migrating));

/// An object of WMI does not always name its host, and then every host counts.
fn is_on_its_host(world: &World, object: &Object, holds: fn(&World, HostId) -> bool) -> bool {
    let named = object.get("ComputerName").and_then(Value::as_str);
    world.hosts.iter().any(|(id, host)| named.is_none_or(|it| host.name.is(it)) && holds(world, id))
}

fn stands_still(world: &World, vm: VmId) -> bool {
    world.is_hung(vm) || world.faults.contains(&Fault { name: "VmPaused", target: FaultTarget::Vm(vm) })
}
