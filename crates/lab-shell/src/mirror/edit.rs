//! The console lines of changes to devices.

use lab_units::{HostId, Name, NicId, VmId};
use lab_world::command::VmSpec;
use lab_world::upkeep::edit::{Edit, FileEdit, HostEdit, TargetEdit, VmEdit, mount_folder};
use lab_world::{TARGET_FEATURE, World};

use super::hardware::{array, lun};
use super::upkeep::{on_its_host, truth};
use super::words::{Line, quoted, size};
use super::{host, stored};
use crate::cmdlet::windows::iscsi::initiator::session_id;

pub(super) fn edit(world: &World, edit: &Edit) -> Line {
    match edit {
        Edit::Vm(vm, edit) => of_vm(world, *vm, edit),
        Edit::Host(host, edit) => of_host(world, *host, edit),
        Edit::File(host, edit) => of_file(world.host_name(*host).as_str(), edit),
        Edit::Array(id, edit) => of_target(world, edit).name("ComputerName", array(world, *id).as_str()),
        Edit::Network(edit) => super::networks::edit(world, edit),
        Edit::Hardware(edit) => super::hardware::edit(world, edit),
        Edit::Domain(name) => Line::new("Set-LabDomain").arg(name.as_str()),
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
    let line =
        with_optional(with_optional(line, "Path", spec.path.as_ref()), "SwitchName", spec.switch.as_ref());
    version
        .iter()
        .fold(line, |line, version| line.name("Version", format!("{version}.0")))
        .name("ComputerName", world.host_name(spec.host).as_str())
}

fn with_optional(line: Line, param: &str, name: Option<&Name>) -> Line {
    name.iter().fold(line, |line, name| line.name(param, name.as_str()))
}

fn of_vm(world: &World, id: VmId, edit: &VmEdit) -> Line {
    let line = |cmdlet| on_its_host(world, cmdlet, id);
    let adapter = |cmdlet, name: &Name| line(cmdlet).name("Name", name.as_str());
    match edit {
        VmEdit::Store(setting) => stored::of_vm(world, id, setting),
        VmEdit::Rename(name) => line("Rename-VM").name("NewName", name.as_str()),
        VmEdit::AddAdapter(name, switch) => {
            with_optional(adapter("Add-VMNetworkAdapter", name), "SwitchName", switch.as_ref())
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
        VmEdit::Export(folder) => line("Export-VM").name("Path", format!("{folder}\\")),
        VmEdit::Resize(path, bytes) => Line::new("Resize-VHD")
            .arg(path.as_str())
            .raw("SizeBytes", size(*bytes))
            .name("ComputerName", host::host_of(world, id)),
    }
}

fn of_file(host: &str, edit: &FileEdit) -> Line {
    let on_host = |line: Line| Line::whole(format!("Invoke-Command {} {{ {} }}", quoted(host), line.done()));
    let item = |cmdlet, path: &Name| Line::new(cmdlet).name("LiteralPath", path.as_str());
    match edit {
        FileEdit::Create(path, bytes, format) => {
            let line = Line::new("New-VHD")
                .arg(path.as_str())
                .raw("SizeBytes", size(*bytes))
                .switch("Fixed", format.is_fixed);
            let sizes = [
                ("BlockSizeBytes", format.block),
                ("LogicalSectorSizeBytes", format.logical_sector),
                ("PhysicalSectorSizeBytes", format.physical_sector),
            ];
            let line = sizes
                .into_iter()
                .filter(|(_, size)| *size > 0)
                .fold(line, |line, (name, size)| line.raw(name, size));
            with_optional(line, "ParentPath", format.parent.as_ref()).name("ComputerName", host)
        }
        FileEdit::Copy(from, to) => on_host(in_folder(to, item("Copy-Item", from))),
        FileEdit::Move(from, to) if mount_folder(from).is_some() => {
            on_host(item("Rename-Item", from).name("NewName", to.as_str()))
        }
        FileEdit::Move(from, to) => on_host(in_folder(to, item("Move-Item", from))),
        FileEdit::Delete(path) => on_host(item("Remove-Item", path)),
    }
}

/// Makes the folder of the destination first: an empty folder is on the console's drive, and no part of the run.
fn in_folder(to: &Name, line: Line) -> Line {
    let folder = to.as_str().rsplit_once('\\').map_or("", |(folder, _)| folder);
    let line = line.name("Destination", to.as_str()).done();
    Line::whole(format!(
        "$null = New-Item {} -ItemType Directory -Force; {line}",
        quoted(&format!("{folder}\\"))
    ))
}

fn of_host(world: &World, id: HostId, edit: &HostEdit) -> Line {
    let host = world.host_name(id);
    let line = |cmdlet| Line::new(cmdlet).name("CimSession", host.as_str());
    let nic = |id: &NicId| world.nic_on_record(*id).map_or("?", |nic| nic.name.as_str());
    let on_host = |cmdlet| Line::new(cmdlet).name("ComputerName", host.as_str());
    let adapter = |cmdlet, name: Option<&Name>| {
        with_optional(on_host(cmdlet).switch("ManagementOS", true), "Name", name)
    };
    match edit {
        HostEdit::Store(setting) => stored::of_host(world, id, setting),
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
        HostEdit::Partition { disk, letter, size: bytes } => {
            let line = line("New-Partition").raw("DiskNumber", disk).raw("Size", size(*bytes));
            with_optional(line, "DriveLetter", letter.map(|letter| letter.to_string().into()).as_ref())
        }
        HostEdit::ResizePartition(disk, bytes) => {
            line("Resize-Partition").raw("DiskNumber", disk).raw("Size", size(*bytes))
        }
        HostEdit::AddDrive(bytes) => Line::new("Add-LabDrive").arg(host.as_str()).raw("Size", size(*bytes)),
        HostEdit::Memory(bytes) => Line::new("Set-LabHost").arg(host.as_str()).raw("Memory", size(*bytes)),
        HostEdit::MemoryReserve(bytes) => {
            Line::new("Set-LabHost").arg(host.as_str()).raw("MemoryReserve", size(*bytes))
        }
        HostEdit::InstallTargetServer => on_host("Install-WindowsFeature").name("Name", TARGET_FEATURE),
        HostEdit::Persist(target, network, on) => {
            let session =
                line("Get-IscsiSession").name("SessionIdentifier", session_id(world, id, *target, *network));
            let verb = if *on { "Register" } else { "Unregister" };
            Line::whole(format!("{} | {verb}-IscsiSession", session.done()))
        }
        HostEdit::MpioClaim(bus, true) => on_host("Enable-MSDSMAutomaticClaim").raw("BusType", bus.name()),
        HostEdit::MpioClaim(bus, false) => on_host("Disable-MSDSMAutomaticClaim").raw("BusType", bus.name()),
        HostEdit::MigrationLimit(limit) => {
            on_host("Set-VMHost").raw("MaximumVirtualMachineMigrations", limit)
        }
        HostEdit::AddSwitch { name, members, is_team, is_shared } => on_host("New-VMSwitch")
            .name("Name", name.as_str())
            .names("NetAdapterName", &members.iter().map(|member| nic(member).into()).collect::<Vec<_>>())
            .raw("EnableEmbeddedTeaming", truth(*is_team))
            .raw("AllowManagementOS", truth(*is_shared)),
        HostEdit::AddAdapter(name, switch) => {
            adapter("Add-VMNetworkAdapter", Some(name)).name("SwitchName", switch.as_str())
        }
        HostEdit::RenameAdapter(id, to) => {
            adapter("Rename-VMNetworkAdapter", world.host_adapter_name(*id)).name("NewName", to.as_str())
        }
        HostEdit::RemoveAdapter(id) => adapter("Remove-VMNetworkAdapter", world.host_adapter_name(*id)),
        HostEdit::AddressInSubnet(id, address, bits) => line("New-NetIPAddress")
            .name("InterfaceAlias", nic(id))
            .name("IPAddress", address.as_str())
            .raw("PrefixLength", bits),
    }
}

fn of_target(world: &World, edit: &TargetEdit) -> Line {
    let initiators = |id, ids: &[Name]| {
        Line::new("Set-IscsiServerTarget").arg(world.target_name(id)).names("InitiatorIds", ids)
    };
    match edit {
        TargetEdit::Create(name) => Line::new("New-IscsiServerTarget").arg(name.as_str()),
        TargetEdit::Initiators(id, hosts) => initiators(*id, &world.ids_of_initiators(hosts)),
        TargetEdit::InitiatorIds(id, ids) => initiators(*id, ids),
        TargetEdit::Map(id, disk, on) => {
            let verb = if *on { "Add" } else { "Remove" };
            Line::new(&format!("{verb}-IscsiVirtualDiskTargetMapping"))
                .arg(world.target_name(*id))
                .arg(lun(world, *disk).as_str())
        }
    }
}
