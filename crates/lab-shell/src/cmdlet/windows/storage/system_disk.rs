//! Disk 0, which holds Windows (facts: storage §4). The simulation does not know it, so nothing changes it.

use super::get_volume::system_volume;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;
use crate::cmdlet::windows::guid::{GuidKind, guid};

const EFI_SIZE: i64 = 100 << 20;
const RESERVED_SIZE: i64 = 16 << 20;

/// Whether a list of all disks has it.
pub(super) fn is_listed(world: &World, host: HostId) -> bool {
    !has_bios(world, host)
}

fn has_bios(world: &World, host: HostId) -> bool {
    world.vm_of(host).is_some_and(|vm| !world.vms[vm].config.is_generation_2)
}

pub(super) fn report_layout(run: &mut Invocation<'_>, host: HostId) {
    if has_bios(run.world(), host) {
        run.gap("The lab shows disk 0 as GPT even in a VM of generation 1.", "On Windows, it is MBR.");
    }
}

/// Disk 0, which the system drive fills. Its make is that of the lab's other local drives.
pub(super) fn object(world: &World, host: HostId) -> Object {
    let (volume, id) = (system_volume(world, host), guid(world.seed, GuidKind::SystemVolume, host.0));
    let mut disk = Object::new("Disk")
        .with("Number", 0_u32)
        .with("NumberOfPartitions", 3_u32)
        .with("LargestFreeExtent", 0_u32)
        .with("Signature", Value::Null);
    for (name, text) in [
        ("FriendlyName", "Local drive"),
        ("Manufacturer", "WOLFPACK"),
        ("Model", "Local drive"),
        ("SerialNumber", ""),
        ("BusType", "SAS"),
        ("OperationalStatus", "Online"),
        ("PartitionStyle", "GPT"),
        ("ProvisioningType", "Fixed"),
        ("Guid", &format!("{{{id}}}")),
        ("UniqueId", &id),
    ] {
        disk = disk.with(name, text);
    }
    for (names, is_so) in [
        ("IsBoot IsSystem BootFromDisk", true),
        ("IsOffline IsReadOnly IsClustered IsHighlyAvailable IsScaleOut", false),
    ] {
        disk = names.split(' ').fold(disk, |disk, name| disk.with(name, is_so));
    }
    for name in ["Size", "AllocatedSize", "HealthStatus", "Path", "PSComputerName"] {
        if let Some(value) = volume.get(name.trim_start_matches("Allocated")) {
            disk = disk.with(name, value.clone());
        }
    }
    disk
}

/// The partitions of disk 0. The last one holds the system drive.
pub(super) fn partitions(world: &World, host: HostId) -> [Object; 3] {
    let volume = Value::from(system_volume(world, host));
    let partition = |number: i64, kind: &str| {
        Object::new("Partition")
            .with("PartitionNumber", number)
            .with("DriveLetter", Value::Null)
            .with("Type", kind)
            .with("DiskNumber", 0_u32)
            .with("IsBoot", kind == "Basic")
            .with("IsSystem", kind == "System")
            .with("PSComputerName", volume.member("PSComputerName"))
    };
    let efi_path = format!(r"\\?\Volume{{{}}}\", guid(world.seed, GuidKind::SystemVolume, !host.0));
    let letter = volume.member("DriveLetter");
    let mut windows = partition(3, "Basic")
        .with("AccessPaths", vec![format!(r"{letter}:\").into(), volume.member("Path")])
        .with("DriveLetter", letter);
    if let Value::Int(size) = volume.member("Size") {
        windows = windows.with("Size", (size - EFI_SIZE - RESERVED_SIZE).max(0));
    }
    [
        partition(1, "System").with("Size", EFI_SIZE).with("AccessPaths", vec![efi_path]),
        partition(2, "Reserved").with("Size", RESERVED_SIZE).with("AccessPaths", Value::Null),
        windows,
    ]
}

/// The volume of disk 0, or of one of its partitions.
pub(super) fn volume_of(run: &mut Invocation<'_>, host: HostId, given: &Value) -> Option<Object> {
    match given.member("Type").as_str() {
        Some("Reserved") => None,
        Some("System") => {
            run.gap(
                "The lab has no volume on the EFI system partition.",
                "Pipe in only partitions of type Basic.",
            );
            None
        }
        _ => Some(system_volume(run.world(), host)),
    }
}

/// What a cmdlet does in place of its action, if it is given disk 0.
pub(crate) type Answer = fn(&mut Invocation<'_>, HostId) -> Result<(), ErrorRecord>;

pub(super) const CRITICAL: Answer = |run, host| refuse(run, host, "CriticalDisk", "holds Windows");
pub(super) const INITIALIZED: Answer =
    |run, host| refuse(run, host, "DiskInitialized", "is already initialized");
pub(super) const FULL: Answer = |run, host| refuse(run, host, "DiskFull", "has no free space");
/// For what Windows allows.
pub(super) const NOT_MODELLED: Answer = |_, _| {
    let fact = "The lab only lists disk 0, which holds Windows, and its partitions.";
    Err(invalid_argument("NotModelled", fact, "Choose another disk."))
};

fn refuse(run: &mut Invocation<'_>, host: HostId, id: &'static str, why: &str) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let name = host_name(run, host);
    if !run.should_process(&format!("disk 0 of {name}")) {
        return Ok(());
    }
    Err(ErrorRecord::refusal(Category::InvalidOperation, id, format!("Disk 0 of {name} {why}."))
        .hint("Filter it out with Where-Object Number -ne 0."))
}
