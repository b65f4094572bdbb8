//! Lines for guests, their shared disks and their services.

use lab_units::{HostId, Name, NicId, VmId};
use lab_world::World;
use lab_world::guest_os::GuestCommand;
use lab_world::service::{ServiceKind, ServiceSpec};

use super::hardware::{lun, vm};
use super::host::host_of;
use super::words::{Line, duration, hosts, size};

pub(super) fn guest(world: &World, command: &GuestCommand) -> Line {
    let of_vm = |cmdlet, id: VmId| {
        Line::new(cmdlet).arg(vm(world, id).as_str()).name("ComputerName", host_of(world, id))
    };
    let of_file = |cmdlet, host: &HostId, path: &Name| {
        Line::new(cmdlet).arg(path.as_str()).name("ComputerName", world.host_name(*host).as_str())
    };
    let adapter = |nic: &NicId| {
        world.nic_on_record(*nic).map_or((HostId(u32::MAX), "?"), |nic| (nic.host, nic.name.as_str()))
    };
    match command {
        GuestCommand::Deploy(id, version) => {
            Line::new("Install-LabGuest").arg(vm(world, *id).as_str()).raw("Era", version.short())
        }
        GuestCommand::DeployBooted(id, version) => {
            guest(world, &GuestCommand::Deploy(*id, *version)).switch("Booted", true)
        }
        GuestCommand::AddAdapter { vm, name, switch } => {
            of_vm("Add-VMNetworkAdapter", *vm).name("Name", name.as_str()).name("SwitchName", switch.as_str())
        }
        GuestCommand::Connect(nic, switch) => {
            let (machine, name) = adapter(nic);
            let id = world.vm_of(machine).unwrap_or(VmId(u32::MAX));
            of_vm("Connect-VMNetworkAdapter", id).name("Name", name).name("SwitchName", switch.as_str())
        }
        GuestCommand::BindFilter(nic, bound) => {
            let (host, name) = adapter(nic);
            let cmdlet = if *bound { "Enable-NetAdapterBinding" } else { "Disable-NetAdapterBinding" };
            Line::new(cmdlet)
                .arg(name)
                .raw("ComponentID", "ms_netftflt")
                .name("CimSession", world.host_name(host).as_str())
        }
        GuestCommand::CreateVhd(host, path, bytes) => {
            of_file("New-VHD", host, path).raw("SizeBytes", size(*bytes))
        }
        GuestCommand::ConvertVhd(host, from, to) => of_file("Convert-VHD", host, from)
            .name("DestinationPath", to.as_str())
            .switch("DeleteSource", true),
        GuestCommand::ResizeVhd(host, path, bytes) => {
            of_file("Resize-VHD", host, path).raw("SizeBytes", size(*bytes))
        }
        GuestCommand::ShareVhd(id, path) => of_vm("Add-VMHardDiskDrive", *id)
            .name("Path", path.as_str())
            .switch("SupportPersistentReservations", true),
        GuestCommand::DetachVhd(id, path) => of_vm("Remove-VMHardDiskDrive", *id).name("Path", path.as_str()),
    }
}

/// Uses the Windows cmdlet if it can express the whole specification.
pub(super) fn service(world: &World, spec: &ServiceSpec) -> Line {
    if spec.kind == ServiceKind::ScaleOut {
        return Line::new("Add-ClusterScaleOutFileServerRole").arg(&spec.name);
    }
    let share = spec.storage.iter().copied().find(|id| world.is_share(*id));
    let is_plain = |kind| {
        share.is_none() && *spec == ServiceSpec::clustered(spec.name.clone(), kind, spec.storage.clone())
    };
    let line = if is_plain(ServiceKind::Generic) {
        Line::new("Add-ClusterGenericServiceRole").name("ServiceName", spec.name.as_str())
    } else if is_plain(ServiceKind::FileServer) && spec.storage.len() > 1 {
        Line::new("Add-ClusterFileServerRole").name("Name", spec.name.as_str())
    } else {
        Line::new("New-LabService")
            .arg(spec.name.as_str())
            .raw("Kind", spec.kind.name())
            .raw("StartupTime", duration(spec.startup.as_nanos()))
    };
    let disks: Vec<_> = spec.storage.iter().map(|disk| crate::find::disk_name(world, *disk)).collect();
    match (share, &disks[..]) {
        (Some(share), _) => line.name("Share", lun(world, share).as_str()),
        (None, []) if spec.machines.is_empty() => line,
        (None, []) => line.names("ComputerName", &hosts(world, &spec.machines)),
        (None, disks) => line.names("Storage", disks),
    }
}
