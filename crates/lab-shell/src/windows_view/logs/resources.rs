//! The resource that Windows names where the lab's log names a group or a witness.

use lab_cluster::{VmFailure, Witness};
use lab_units::{GroupId, HostId, VmId};
use lab_world::Event;
use lab_world::World;
use lab_world::fault::{FaultTarget, NAME_DELETED, WITNESS_ACCESS_DENIED};

use crate::cmdlet::windows::cluster::common::service_types;
use crate::cmdlet::windows::hyper_v::disks::vm_drives::{Medium, slots};
use crate::find;
use crate::windows_view::status::{ACCESS_DENIED, LOGON_FAILED, NO_NETWORK_PATH, Status, reason};

pub(super) const VIRTUAL_MACHINE: &str = "Virtual Machine";
pub(super) const PHYSICAL_DISK: &str = "Physical Disk";

/// A name and a type.
pub(super) type Resource = (String, &'static str);

pub(super) fn of_vm(name: &str) -> Resource {
    ([VIRTUAL_MACHINE, name].join(" "), VIRTUAL_MACHINE)
}

pub(super) fn of_witness(world: &World, witness: Witness) -> Resource {
    match witness {
        Witness::Disk(lun) => (find::disk_name(world, lun).to_string(), PHYSICAL_DISK),
        Witness::FileShare => ("File Share Witness".into(), "File Share Witness"),
        Witness::Cloud => ("Cloud Witness".into(), "Cloud Witness"),
    }
}

/// The resource for which a group exists.
pub(super) fn of_group(world: &World, group: GroupId) -> Resource {
    let name = world.group_name(group).to_string();
    match world.vms_of(group).next() {
        Some(vm) => of_vm(world.vms[vm].name.as_str()),
        None if world.service_of(group).is_some() => (name, service_types(world, group).1),
        None if find::cluster_disk(world, &name).is_ok() => (name, PHYSICAL_DISK),
        // The role has been removed since.
        None => of_vm(&name),
    }
}

/// Why a VM did not start on a host or move there, with the name of the switch or file that Windows adds.
pub(super) fn reason_of_vm(
    world: &World,
    vm: Option<VmId>,
    host: Option<HostId>,
    failure: VmFailure,
) -> String {
    use VmFailure::{DiskAccessDenied, NoSwitch};
    let vm = vm.filter(|it| world.vms.contains(*it));
    let host = host.filter(|it| world.hosts.contains(*it));
    let missing = |vm| host.and_then(|host| world.missing_switch(vm, host)).or(world.vms[vm].switch.as_ref());
    let file = |vm| {
        slots(world, vm).into_iter().find_map(|slot| match slot.medium {
            Medium::File(path) => Some(path),
            _ => None,
        })
    };
    match failure {
        NoSwitch if let Some(name) = vm.and_then(missing) => {
            format!("Could not find Ethernet switch '{name}'.")
        }
        DiskAccessDenied if let Some(path) = vm.and_then(file) => format!(
            "Account does not have sufficient privilege to open attachment '{path}'. {}",
            reason(failure)
        ),
        _ => reason(failure),
    }
}

/// The answer that a node gets from a witness share that it cannot use. It reads the lab's log in order.
#[derive(Default)]
pub(super) struct ShareAnswer {
    is_denied: bool,
    lacks_account: bool,
}

impl ShareAnswer {
    pub(super) fn read(&mut self, world: &World, event: &Event) {
        let (Event::FaultInjected(fault) | Event::FaultCleared(fault)) = event else { return };
        let is_active = matches!(event, Event::FaultInjected(_));
        match fault.name {
            _ if fault.target != FaultTarget::Cluster(world.cluster_id()) => (),
            WITNESS_ACCESS_DENIED => self.is_denied = is_active,
            NAME_DELETED => self.lacks_account = is_active,
            _ => (),
        }
    }

    pub(super) fn status(&self) -> Status {
        match self {
            Self { lacks_account: true, .. } => LOGON_FAILED,
            Self { is_denied: true, .. } => ACCESS_DENIED,
            Self { .. } => NO_NETWORK_PATH,
        }
    }
}
