//! `Format-Volume`: NTFS on a partition; quick unless -Full (facts: storage §2).

use lab_world::upkeep::edit::Edit;

use super::partition::drive_letter;
use super::system_disk::CRITICAL;
use super::volume::{DISK_OBJECT, given_disks, on_disk, report_clustered_disk, volume_object};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;

pub(super) const UNIT: Param = Param::new(
    "AllocationUnitSize",
    Kind::Size,
    "The default is 4KB. Stored only: the simulation ignores it.",
)
.exact_alias(&["ClusterSize"]);

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Format-Volume",
    synopsis: "Formats a partition with NTFS or ReFS. This is a quick format unless you specify -Full.",
    signature: &[
        Param::new("DriveLetter", Kind::Text, "The letter of the partition.")
            .not_with(&["DiskNumber"])
            .at(0)
            .from_pipe(Pipe::Property)
            .list_in_windows(),
        Param::new(
            "DiskNumber",
            Kind::IntIn(0, u32::MAX as i64),
            "The disk, if its partition has no letter. On Windows, pipe the partition to this cmdlet instead.",
        )
        .from_pipe(Pipe::Property)
        .lab_only(&["DiskNumber"], "Pipe the partition in from Get-Partition."),
        Param::new(
            "FileSystem",
            Kind::Choice(&["NTFS", "ReFS"]),
            "The file system. The default is NTFS. A shared volume with ReFS is always redirected.",
        ),
        Param::new("NewFileSystemLabel", Kind::Text, "The volume's label."),
        Param::new("Full", Kind::Switch, "Writes every block, which fully allocates a thin LUN."),
        UNIT,
        DISK_OBJECT,
        FORCE,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nEnter-PSSession N1\nUpdate-HostStorageCache\nSet-Disk 2 -IsOffline $false\nInitialize-Disk 2\nNew-Partition 2 -UseMaximumSize -DriveLetter F | Format-Volume -FileSystem NTFS -NewFileSystemLabel Data",
        output: "DriveLetter FileSystemLabel FileSystem DriveType HealthStatus OperationalStatus SizeRemaining Size\n----------- --------------- ---------- --------- ------------ ----------------- ------------- ----\nF           Data            NTFS       Fixed     Healthy      OK                9.9 GB        10 GB",
    }],
    run: Run::Now(run),
    ..WINDOWS_CMDLET
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value("InputObject").is_some() {
        return given_disks(run)?.into_iter().try_for_each(|(host, disk)| {
            let is_named = run.value("DriveLetter").or(run.value("DiskNumber")).is_some();
            on_disk(run, (host, if is_named { selected_disk(run, host)? } else { disk }), format, CRITICAL)
        });
    }
    on_each_host(run, "CimSession", |run, host| match selected_disk(run, host)? {
        0 => CRITICAL(run, host),
        disk => format(run, host, disk),
    })
}

fn format(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    report_clustered_disk(run, host, disk);
    let command = format_command(run, host, disk, run.word("NewFileSystemLabel").into(), run.flag("Full"))?;
    if run.carry_out(&format!("disk {disk} of {}", host_name(run, host)), command)? {
        show_formatted(run, host, disk)?;
    }
    Ok(())
}

/// The command for `-FileSystem` and `-AllocationUnitSize`.
pub(super) fn format_command(
    run: &Invocation<'_>,
    host: HostId,
    disk: u32,
    label: Name,
    full: bool,
) -> Result<Command, ErrorRecord> {
    let is_refs = run.text("FileSystem") == Some("ReFS");
    match run.count("AllocationUnitSize") {
        None if is_refs => Ok(Command::Upkeep(Upkeep::FormatRefs(host, disk, label, full))),
        None => Ok(Command::FormatVolume { host, disk, label, full }),
        Some(unit @ 512..=0x20_0000) if unit.is_power_of_two() => Ok(Command::Upkeep(Upkeep::Edit(
            Edit::Host(host, HostEdit::Format { disk, label, full, is_refs, unit }),
        ))),
        Some(_) => Err(invalid_argument(
            "UnitUnfit",
            "An allocation unit is a power of two from 512 bytes to 2 MB.",
            "Specify 4KB or 64KB.",
        )),
    }
}

/// Returns the new volume, or says why there is none.
pub(super) fn show_formatted(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    let world = run.world();
    let volume = volume_object(world, host, disk).ok_or_else(|| {
        let lun = &world.luns[world.hosts[host].disks[&disk].lun];
        let message = format!("The format failed: a write to the disk {} failed.", lun.name);
        ErrorRecord::refusal(Category::InvalidOperation, "FormatFailed", message)
            .hint("The disk's array is out of space. See Get-LabArray.")
    })?;
    run.emit(volume);
    Ok(())
}

/// Finds a host's disk by drive letter or by number.
pub(super) fn selected_disk(run: &Invocation<'_>, host: HostId) -> Result<u32, ErrorRecord> {
    let Some(letter) = run.text("DriveLetter").filter(|letter| !letter.is_empty()) else {
        let number = run.int("DiskNumber").and_then(|number| u32::try_from(number).ok());
        return number.ok_or_else(|| {
            ErrorRecord::refusal(Category::InvalidArgument, "NoVolumeNamed", "No volume was specified.")
                .hint("Specify -DriveLetter, or -DiskNumber for a partition without a letter.")
        });
    };
    let letter = drive_letter(letter)?;
    let world = run.world();
    if letter == world.hosts[host].system_drive {
        return Ok(0);
    }
    let disks = &world.hosts[host].disks;
    let found = disks
        .iter()
        .filter(|(_, disk)| world.luns[disk.lun].letter() == Some(letter))
        .min_by_key(|(_, disk)| !disk.online);
    found.map(|(number, _)| *number).ok_or_else(|| {
        let message = format!("{} has no partition with the letter {letter}.", host_name(run, host));
        ErrorRecord::refusal(Category::ObjectNotFound, "NoSuchVolume", message)
            .hint("New-Partition creates a partition and assigns a letter.")
    })
}
