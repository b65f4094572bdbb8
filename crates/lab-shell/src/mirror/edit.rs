//! The console lines of changes to devices and stored settings.

use lab_units::{HostId, Name, NicId, VmId};
use lab_world::World;
use lab_world::command::VmSpec;
use lab_world::upkeep::edit::{Edit, HostEdit, Stored, TargetEdit, VmEdit};

use super::hardware::{array, lun, vm};
use super::host;
use super::upkeep::{on_its_host, truth};
use super::words::{Line, size};
use crate::bind::signature::Kind;
use crate::cmdlet::windows::host::{HOST_SETTERS, Setter, VM_SETTERS};

pub(super) fn edit(world: &World, edit: &Edit) -> Line {
    match edit {
        Edit::Vm(vm, edit) => of_vm(world, *vm, edit),
        Edit::Host(host, edit) => of_host(world, *host, edit),
        Edit::Array(id, edit) => of_target(world, edit).name("ComputerName", array(world, *id).as_str()),
    }
}

pub(super) fn new_vm(
    world: &World,
    spec: &VmSpec,
    generation: u32,
    version: Option<u32>,
    disk: &Name,
) -> Line {
    let line = Line::new("New-VM")
        .arg(spec.name.as_str())
        .raw("MemoryStartupBytes", size(spec.memory))
        .raw("Generation", generation)
        .name("NewVHDPath", disk.as_str())
        .raw("NewVHDSizeBytes", size(spec.vhd.unwrap_or_default()));
    let line = optional(optional(line, "Path", spec.path.as_ref()), "SwitchName", spec.switch.as_ref());
    version
        .iter()
        .fold(line, |line, version| line.name("Version", format!("{version}.0")))
        .name("ComputerName", world.host_name(spec.host).as_str())
}

fn optional(line: Line, param: &str, name: Option<&Name>) -> Line {
    name.iter().fold(line, |line, name| line.name(param, name.as_str()))
}

fn of_vm(world: &World, id: VmId, edit: &VmEdit) -> Line {
    let line = |cmdlet| on_its_host(world, cmdlet, id);
    let adapter = |cmdlet, name: &Name| line(cmdlet).name("Name", name.as_str());
    match edit {
        VmEdit::Store(stored) => vm_setting(stored)
            .name("VMName", vm(world, id).as_str())
            .name("ComputerName", host::host_of(world, id)),
        VmEdit::Rename(name) => line("Rename-VM").name("NewName", name.as_str()),
        VmEdit::AddAdapter(name, switch) => {
            optional(adapter("Add-VMNetworkAdapter", name), "SwitchName", switch.as_ref())
        }
        VmEdit::Connect(name, Some(switch)) => {
            adapter("Connect-VMNetworkAdapter", name).name("SwitchName", switch.as_str())
        }
        VmEdit::Connect(name, None) => adapter("Disconnect-VMNetworkAdapter", name),
        VmEdit::RenameAdapter(name, to) => {
            adapter("Rename-VMNetworkAdapter", name).name("NewName", to.as_str())
        }
        VmEdit::RemoveAdapter(name) => adapter("Remove-VMNetworkAdapter", name),
        VmEdit::Attach(path, ide) => line("Add-VMHardDiskDrive")
            .name("Path", path.as_str())
            .raw("ControllerType", if *ide { "IDE" } else { "SCSI" }),
        VmEdit::Detach(path) => line("Remove-VMHardDiskDrive").name("Path", path.as_str()),
        VmEdit::Resize(path, bytes) => Line::new("Resize-VHD")
            .arg(path.as_str())
            .raw("SizeBytes", size(*bytes))
            .name("ComputerName", host::host_of(world, id)),
    }
}

/// The line of the cmdlet that has a parameter with the name of the setting.
fn by_parameter(cmdlets: &[Setter], stored: &Stored) -> Option<Line> {
    cmdlets.iter().find_map(|(name, signature)| {
        let param = signature.iter().find(|param| stored.key.is(param.name))?;
        let line = optional(Line::new(name), "Name", Some(&stored.part).filter(|part| !part.is("")));
        Some(if param.kind == Kind::Bool {
            line.raw(param.name, truth(stored.value.is("True")))
        } else {
            line.name(param.name, stored.value.as_str())
        })
    })
}

fn vm_setting(stored: &Stored) -> Line {
    if stored.key.is("Vlan") {
        return vlan(stored.value.as_str()).name("VMNetworkAdapterName", stored.part.as_str());
    }
    by_parameter(VM_SETTERS, stored).unwrap_or_else(|| {
        let verb = if stored.value.is("True") { "Enable" } else { "Disable" };
        Line::new(&format!("{verb}-VMIntegrationService")).arg(stored.key.as_str())
    })
}

fn vlan(value: &str) -> Line {
    let line = Line::new("Set-VMNetworkAdapterVlan");
    match value.split_once(' ') {
        Some((native, list)) => {
            line.switch("Trunk", true).name("NativeVlanId", native).name("AllowedVlanIdList", list)
        }
        None if value.is_empty() => line.switch("Untagged", true),
        None => line.switch("Access", true).name("VlanId", value),
    }
}

fn host_setting(stored: &Stored) -> Line {
    if stored.key.is("Feature") {
        return Line::new("Install-WindowsFeature").arg(stored.part.as_str());
    }
    by_parameter(HOST_SETTERS, stored).unwrap_or_else(|| match stored.value.as_str() {
        "" => Line::new("Remove-VMMigrationNetwork").arg(stored.part.as_str()),
        priority => Line::new("Add-VMMigrationNetwork").arg(stored.part.as_str()).name("Priority", priority),
    })
}

fn of_host(world: &World, id: HostId, edit: &HostEdit) -> Line {
    let host = world.host_name(id);
    let line = |cmdlet| Line::new(cmdlet).name("CimSession", host.as_str());
    let nic = |id: &NicId| world.nics.get(*id).map_or("?", |nic| nic.name.as_str());
    match edit {
        HostEdit::Store(stored) => host_setting(stored).name("ComputerName", host.as_str()),
        HostEdit::RenameSwitch(name, to) => {
            line("Rename-VMSwitch").name("Name", name.as_str()).name("NewName", to.as_str())
        }
        HostEdit::RemoveSwitch(name) => {
            line("Remove-VMSwitch").name("Name", name.as_str()).switch("Force", true)
        }
        HostEdit::RenameNic(id, to) => {
            line("Rename-NetAdapter").name("Name", nic(id)).name("NewName", to.as_str())
        }
        HostEdit::Address(id, address) => {
            line("New-NetIPAddress").name("InterfaceAlias", nic(id)).name("IPAddress", address.as_str())
        }
        HostEdit::RemovePortal(id) => {
            line("Remove-IscsiTargetPortal").name("TargetPortalAddress", array(world, *id).as_str())
        }
        HostEdit::Label(disk, label) => {
            let partition = line("Get-Partition").raw("DiskNumber", disk).done();
            Line::whole(format!("{partition} | Get-Volume | Set-Volume"))
                .name("NewFileSystemLabel", label.as_str())
        }
        HostEdit::Wipe(disk, true) => line("Clear-Disk").raw("Number", disk).switch("RemoveData", true),
        HostEdit::Wipe(disk, false) => line("Remove-Partition").raw("DiskNumber", disk),
        HostEdit::Format { disk, label, full, is_refs, unit } => {
            host::format(world, id, *disk, label, *full, if *is_refs { "ReFS" } else { "NTFS" })
                .raw("AllocationUnitSize", unit)
        }
    }
}

fn of_target(world: &World, edit: &TargetEdit) -> Line {
    match edit {
        TargetEdit::Create(name) => Line::new("New-IscsiServerTarget").arg(name.as_str()),
        TargetEdit::Initiators(id, hosts) => {
            let ids: Vec<Name> =
                hosts.iter().map(|host| format!("DNSName:{}", world.host_name(*host)).into()).collect();
            Line::new("Set-IscsiServerTarget").arg(world.target_name(*id)).names("InitiatorIds", &ids)
        }
        TargetEdit::Map(id, disk, on) => {
            let verb = if *on { "Add" } else { "Remove" };
            Line::new(&format!("{verb}-IscsiVirtualDiskTargetMapping"))
                .arg(world.target_name(*id))
                .arg(lun(world, *disk).as_str())
        }
    }
}
