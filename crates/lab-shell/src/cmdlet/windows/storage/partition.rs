//! Makes the one partition of a disk, and gives it a drive letter.

use lab_world::upkeep::edit::Edit;

use super::disk::NUMBER;
use super::system_disk::{FULL, NOT_MODELLED};
use super::volume::{
    GIVEN, blame_dvd_drive, data_partition, on_each_disk, partition_object, tell_clustered,
    tell_shared_letter, took_data_for_reserved,
};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::not_found;

pub(super) const NEW_PARTITION: Cmdlet = Cmdlet {
    name: "New-Partition",
    synopsis: "Makes a partition. A disk of the lab has only one.",
    signature: &[
        Param { name: "DiskNumber", ..NUMBER }.alias(&["Number"]).list_in_windows(),
        Param::new("UseMaximumSize", Kind::Switch, "The whole disk."),
        Param::new("Size", Kind::Size, "Or its size.").not_with(&["UseMaximumSize"]),
        Param::new("DriveLetter", Kind::Text, "Its drive letter, D to Z.")
            .not_with(&["AssignDriveLetter"])
            .exact_alias(&["NewDriveLetter"]),
        Param::new("AssignDriveLetter", Kind::Switch, "Gives it the first free letter."),
        GIVEN,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nEnter-PSSession N1\nUpdate-HostStorageCache\nSet-Disk 2 -IsOffline $false\nInitialize-Disk 2\nNew-Partition 2 -UseMaximumSize -DriveLetter F",
        output: "PartitionNumber DriveLetter Size  Type\n--------------- ----------- ----  ----\n              2 F           10 GB Basic",
    }],
    run: Run::Now(|run| on_each_disk(run, "DiskNumber", create, FULL)),
    ..WINDOWS_CMDLET
};

fn create(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    tell_clustered(run, host, disk);
    let letter = run.text("DriveLetter").map(drive_letter).transpose()?;
    tell_shared_letter(run, host, letter);
    let letter = letter.or(assigned_letter(run, host));
    let command = match run.bytes("Size") {
        Some(size) => {
            Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::Partition { disk, letter, size })))
        }
        None if run.flag("UseMaximumSize") => Command::CreatePartition { host, disk, letter },
        None => {
            let message = "New-Partition needs -Size or -UseMaximumSize.";
            return Err(ErrorRecord::mistake(
                Category::InvalidArgument,
                "MissingMandatoryParameter",
                message,
            ));
        }
    };
    let lun = run.world().hosts[host].disks.get(&disk).map(|it| &run.world().luns[it.lun]);
    if lun.is_some_and(|lun| lun.volume_size() < lun.size) {
        return Err(ErrorRecord::gap("NotModelled", "The lab does not model a second partition on a disk.")
            .hint("Use another disk, or give the free space to the first with Resize-Partition."));
    }
    if !run.should_process(&format!("disk {disk} of {}", host_name(run, host))) {
        return Ok(());
    }
    run.submit(command).map_err(|error| blame_dvd_drive(run.world(), host, error))?;
    run.emit_all(partition_object(run.world(), host, disk));
    Ok(())
}

/// The next free letter, if `-AssignDriveLetter` asks for it.
fn assigned_letter(run: &Invocation<'_>, host: HostId) -> Option<char> {
    ('D'..='Z').find(|it| run.flag("AssignDriveLetter") && !run.world().letters(host).contains(it))
}

/// A drive letter as typed, with or without its colon.
pub(super) fn drive_letter(given: &str) -> Result<char, ErrorRecord> {
    let mut chars = given.trim_end_matches([':', '\\']).chars();
    match (chars.next(), chars.next()) {
        (Some(letter), None) => Ok(letter.to_ascii_uppercase()),
        _ => {
            let message = format!("'{given}' is not a drive letter.");
            Err(ErrorRecord::refusal(Category::InvalidArgument, "DriveLetterUnfit", message)
                .hint("Give one letter, such as F."))
        }
    }
}

pub(super) const SET_PARTITION: Cmdlet = Cmdlet {
    name: "Set-Partition",
    synopsis: "Gives a partition another drive letter.",
    signature: &[
        Param::new("DriveLetter", Kind::Text, "Its letter now.")
            .not_with(&["DiskNumber", "InputObject"])
            .from_pipe(Pipe::Property),
        Param::new("DiskNumber", Kind::IntIn(0, u32::MAX as i64), "Or its disk.")
            .at(0)
            .from_pipe(Pipe::Property),
        Param::new(
            "PartitionNumber",
            Kind::IntIn(0, u32::MAX as i64),
            "The data is in partition 2 of a GPT disk, and 1 of an MBR disk.",
        )
        .at(1)
        .exact_alias(&["Number"]),
        Param::new("NewDriveLetter", Kind::Text, "The new letter.").required(),
        GIVEN,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nEnter-PSSession N1\nUpdate-HostStorageCache\n$number = (Get-Disk | Where-Object SerialNumber -eq Data).Number\nSet-Disk $number -IsOffline $false\nInitialize-Disk $number\nNew-Partition $number -UseMaximumSize -DriveLetter R | Out-Null\nSet-Partition -DriveLetter R -NewDriveLetter S\n(Format-Volume S).DriveLetter",
        output: "S",
    }],
    run: Run::Now(|run| on_each_disk(run, "DriveLetter", set, NOT_MODELLED)),
    ..WINDOWS_CMDLET
};

pub(super) const ADD_PATH: Cmdlet = Cmdlet {
    name: "Add-PartitionAccessPath",
    synopsis: "Gives a drive letter to a partition that has none.",
    signature: &[
        SET_PARTITION.signature[0].list_in_windows(),
        SET_PARTITION.signature[1].list_in_windows(),
        SET_PARTITION.signature[2].list_in_windows(),
        Param::new("AccessPath", Kind::Text, "The letter; a folder is reported as a gap.").at(2),
        Param::new("AssignDriveLetter", Kind::Switch, "Takes the next free letter.")
            .not_with(&["AccessPath"]),
        Param::new("PassThru", Kind::Switch, "Yields the partition."),
        GIVEN,
        CIM,
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nEnter-PSSession N1\nUpdate-HostStorageCache\n$number = (Get-Disk -SerialNumber Data).Number\nSet-Disk $number -IsOffline $false\nInitialize-Disk $number\n(New-Partition $number -UseMaximumSize | Add-PartitionAccessPath -AccessPath S: -PassThru).DriveLetter",
        output: "S",
    }],
    run: Run::Now(|run| on_each_disk(run, "DriveLetter", add_path, NOT_MODELLED)),
    ..SET_PARTITION
};

fn set(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    set_letter(run, host, disk, drive_letter(&run.word("NewDriveLetter"))?)
}

fn add_path(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    let (path, world) = (run.word("AccessPath"), run.world());
    if path.trim_end_matches('\\').contains('\\') {
        return Err(ErrorRecord::gap("NotModelled", "The lab mounts no partition in a folder.")
            .hint("Give a drive letter, such as F:."));
    }
    if let Some(letter) = world.hosts[host].disks.get(&disk).and_then(|it| world.luns[it.lun].letter()) {
        tell_shared_letter(run, host, Some(letter));
        let message = format!("The partition already has the letter {letter}.");
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "SecondDriveLetter", message)
            .hint("Set-Partition -NewDriveLetter changes it."));
    }
    set_letter(run, host, disk, assigned_letter(run, host).map_or_else(|| drive_letter(&path), Ok)?)?;
    if let Some(partition) = partition_object(run.world(), host, disk).filter(|_| run.passes_thru()) {
        run.emit(partition);
    }
    Ok(())
}

fn set_letter(run: &mut Invocation<'_>, host: HostId, disk: u32, letter: char) -> Result<(), ErrorRecord> {
    let lun = run.world().hosts[host].disks.get(&disk).map(|it| &run.world().luns[it.lun]);
    match run.int("PartitionNumber").zip(lun.map(data_partition)) {
        Some((1, 2)) => took_data_for_reserved(run),
        Some((given, own)) if given != own => {
            return Err(not_found(
                format!("Disk {disk} has no partition {given}."),
                "Get-Partition lists them.",
            ));
        }
        Some(_) | None => (),
    }
    let target = format!("disk {disk} of {}", host_name(run, host));
    let change = Upkeep::SetLetter(host, disk, letter);
    if tell_shared_letter(run, host, Some(letter)) == Some(disk)
        && matches!(run.refusal_of(&Command::Upkeep(change.clone()))?, Some(Refusal::LetterUnusable(_)))
    {
        run.should_process(&target);
        return Ok(());
    }
    submit_upkeep(run, &target, change).map_err(|error| blame_dvd_drive(run.world(), host, error))
}
