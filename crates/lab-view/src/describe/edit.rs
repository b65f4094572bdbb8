//! The sentences for changes of devices and settings.

use lab_world::World;
use lab_world::converged::NetworkEdit;
use lab_world::fault::FaultTarget;
use lab_world::upkeep::edit::{Edit, FileEdit, HostEdit, Stored, TargetEdit, VmEdit};

use crate::record::target_name;

/// The kind and the name of the machine that was changed.
pub(super) fn subject(world: &World, edit: &Edit) -> (&'static str, String) {
    match edit {
        Edit::Vm(vm, _) => ("vm", target_name(world, FaultTarget::Vm(*vm))),
        Edit::Host(host, _) | Edit::File(host, _) => ("host", world.host_name(*host).to_string()),
        Edit::Network(edit) => match (&**edit, edit.host()) {
            (NetworkEdit::VmBandwidth(vm, ..), _) => ("vm", target_name(world, FaultTarget::Vm(*vm))),
            (_, Some(host)) => ("host", world.host_name(host).to_string()),
            (_, None) => ("lab", "The lab".to_owned()),
        },
        Edit::Domain(_) => ("domain", "The domain".to_owned()),
        Edit::Array(array, _) => ("array", world.array_name(*array).to_string()),
        Edit::Hardware(_) => unreachable!("it has an event of its own"),
    }
}

/// The rest of the sentence, after the machine's name.
pub(super) fn predicate(world: &World, edit: &Edit) -> String {
    match edit {
        Edit::Vm(_, edit) => of_vm(edit),
        Edit::Host(_, edit) => of_host(edit),
        Edit::File(_, FileEdit::Create(path, ..)) => format!("created {path}"),
        Edit::File(_, FileEdit::Copy(from, to)) => format!("copied {from} to {to}"),
        Edit::File(_, FileEdit::Move(from, to)) => format!("moved {from} to {to}"),
        Edit::File(_, FileEdit::Delete(path)) => format!("deleted {path}"),
        Edit::Array(_, TargetEdit::Create(name)) => format!("now has the target {name}"),
        Edit::Network(edit) => (crate::converged::hooks().predicate)(world, edit),
        Edit::Hardware(_) => unreachable!("it has an event of its own"),
        Edit::Domain(name) => format!("was renamed to {name}"),
        Edit::Array(_, TargetEdit::Initiators(id, _) | TargetEdit::InitiatorIds(id, _)) => {
            format!("changed the initiators of {}", world.target_name(*id))
        }
        Edit::Array(_, TargetEdit::Map(id, ..)) => format!("changed the disks of {}", world.target_name(*id)),
    }
}

fn of_setting(stored: &Stored) -> String {
    match stored.key.as_str() {
        Stored::FEATURE => format!("now has the feature {}", stored.part),
        Stored::PLACE => "assigned a drive to a controller location".to_owned(),
        key => format!("changed its setting {key}"),
    }
}

fn of_vm(edit: &VmEdit) -> String {
    match edit {
        VmEdit::Store(stored) => of_setting(stored),
        VmEdit::Rename(name) => format!("was renamed to {name}"),
        VmEdit::AddAdapter(name, _) => format!("now has the adapter {name}"),
        VmEdit::Connect(name, Some(switch)) => format!("connected {name} to {switch}"),
        VmEdit::Connect(name, None) => format!("disconnected {name}"),
        VmEdit::RenameAdapter(name, to) => format!("renamed {name} to {to}"),
        VmEdit::RemoveAdapter(name) | VmEdit::Detach(name) => format!("no longer has {name}"),
        VmEdit::Attach(path, _) => format!("now has the disk {path}"),
        VmEdit::Export(folder) => format!("was exported to {folder}"),
        VmEdit::Resize(path, size) => format!("enlarged {path} to {size}"),
    }
}

fn of_host(edit: &HostEdit) -> String {
    match edit {
        HostEdit::Store(stored) => of_setting(stored),
        HostEdit::RenameSwitch(name, to) => format!("renamed {name} to {to}"),
        HostEdit::RemoveSwitch(name) => format!("no longer has {name}"),
        HostEdit::RenameNic(_, name) | HostEdit::RenameAdapter(_, name) => {
            format!("renamed an adapter to {name}")
        }
        HostEdit::Address(_, address) | HostEdit::AddressInSubnet(_, address, _) => {
            format!("now has the address {address}")
        }
        HostEdit::RemovePortal(_) => "removed a target portal".to_owned(),
        HostEdit::Label(disk, label) => format!("labelled disk {disk} '{label}'"),
        HostEdit::Wipe(disk, _) => format!("erased disk {disk}"),
        HostEdit::Format { disk, unit, .. } => {
            format!("formats disk {disk} with an allocation unit of {unit} bytes")
        }
        HostEdit::Partition { disk, size, .. } | HostEdit::ResizePartition(disk, size) => {
            format!("resized the partition on disk {disk} to {size}")
        }
        HostEdit::AddDrive(size) => format!("has a new {size} drive"),
        HostEdit::Memory(size) => format!("now has {size} of memory"),
        HostEdit::MemoryReserve(size) => format!("reserves {size} of memory for itself"),
        HostEdit::InstallTargetServer => "installed the iSCSI Target Server".to_owned(),
        HostEdit::Persist(.., true) => "made an iSCSI session persistent".to_owned(),
        HostEdit::Persist(.., false) => "will not restore an iSCSI session after a restart".to_owned(),
        HostEdit::MpioClaim(bus, true) => format!("lets MPIO claim its {} disks", bus.name()),
        HostEdit::MpioClaim(bus, false) => format!("does not let MPIO claim its {} disks", bus.name()),
        HostEdit::MigrationLimit(limit) => format!("set its live migration limit to {limit}"),
        HostEdit::AddSwitch { name, .. } => format!("assigned adapters to the virtual switch {name}"),
        HostEdit::AddAdapter(name, switch) => format!("now has the virtual adapter {name} on {switch}"),
        HostEdit::RemoveAdapter(_) => "removed a virtual adapter".to_owned(),
    }
}
