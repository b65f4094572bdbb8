//! The services in a guest crash; Windows and the VM go on.

use lab_cluster::{ServiceReport, VmFailure};
use lab_units::{HostId, ServiceId, VmId};

use super::{Kind, Struck, StruckKind, nothing_to_clear};
use crate::refusal::{GuestRefusal, Refusal};
use crate::service::ProcessState;
use crate::world::{Cx, World};

pub(super) const KIND: Kind = Kind {
    name: "ServiceCrash",
    title: "Crash its service",
    about: "A guest cluster restarts the service, and moves it the second time. The host cluster and load balancing do not notice.",
    strikes: StruckKind::Vm,
    momentary: true,
    admit,
    inject,
    clear: nothing_to_clear,
};

/// The services that run in the VM, each with its guest.
fn running(world: &World, vm: VmId) -> Vec<(ServiceId, HostId)> {
    let Some(guest) = world.vms[vm].guest.filter(|guest| !world.is_paused(*guest)) else { return Vec::new() };
    let here = world
        .services
        .iter()
        .filter(|(_, service)| service.processes.get(&guest) == Some(&ProcessState::Running));
    here.map(|(id, _)| (id, guest)).collect()
}

fn admit(world: &World, struck: Struck) -> Result<(), Refusal> {
    let Struck::Vm(vm) = struck else { return Err(Refusal::Gone) };
    if running(world, vm).is_empty() {
        Err(GuestRefusal::NoService(world.vms[vm].name.clone()).into())
    } else {
        Ok(())
    }
}

fn inject(world: &mut World, struck: Struck, cx: &mut Cx<'_>) {
    let Struck::Vm(vm) = struck else { return };
    for (service, guest) in running(world, vm) {
        world.report_process(service, guest, ServiceReport::Failed(VmFailure::ServiceCrashed), cx);
    }
}
