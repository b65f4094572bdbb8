//! The services in a guest crash; Windows and the VM go on.

use lab_cluster::{ServiceReport, VmFailure};
use lab_units::{HostId, ServiceId, VmId};

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do};
use crate::refusal::{GuestRefusal, Refusal};
use crate::service::ProcessState;
use crate::upkeep::Check;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "ServiceCrash",
    title: "Crash its service",
    happened: "The service on {it} crashed.",
    about: "A guest cluster restarts the service, and moves it after a second crash. The host cluster notices only if it monitors the service.",
    strikes: FaultTargetKind::Vm,
    momentary: true,
    admit,
    inject,
    clear: nothing_to_do,
};

/// The services that run in the VM, each with its guest.
fn running_services(world: &World, vm: VmId) -> Vec<(ServiceId, HostId)> {
    let Some(guest) = world.vms[vm].guest.filter(|guest| !world.is_paused(*guest)) else { return Vec::new() };
    let here = world
        .services
        .iter()
        .filter(|(_, service)| service.processes.get(&guest) == Some(&ProcessState::Running));
    here.map(|(id, _)| (id, guest)).collect()
}

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Vm(vm) = target else { return Err(Refusal::Gone) };
    if running_services(world, vm).is_empty() && !is_monitored(world, vm) {
        Err(GuestRefusal::NoService(world.vms[vm].name.clone()).into())
    } else {
        Ok(())
    }
}

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Vm(vm) = target else { return };
    if is_monitored(world, vm) {
        world.plan_check(vm, Check::Application, cx);
    }
    for (service, guest) in running_services(world, vm) {
        world.report_process(service, guest, ServiceReport::Failed(VmFailure::ServiceCrashed), cx);
    }
}

fn is_monitored(world: &World, vm: VmId) -> bool {
    !world.vms[vm].config.monitored.is_empty() && !world.running_on(vm).is_empty()
}
