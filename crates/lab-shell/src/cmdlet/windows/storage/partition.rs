//! Makes the one partition of a disk, and gives it a drive letter.

use lab_world::upkeep::edit::Edit;

use super::disk::NUMBER;
use super::system_disk::{FULL, NOT_MODELLED};
use super::volume::{
    GIVEN, WHOLE_DISK, data_partition, explain_dvd_letter_conflict, on_each_disk, partition_object,
    report_clustered_disk, report_data_partition_used, report_shared_letter, takes_reserve,
};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::not_found;

pub(super) const NEW_PARTITION: Cmdlet = Cmdlet {
    name: "New-Partition",
    synopsis: "Creates a partition. A disk in the lab can have only one.",
    notes: &[
        "A partition can fill its whole disk, whereas Windows reserves up to about 130 MB. Reading such a size is a gap.",
        "A partition has the same drive letter on every host. Outside a cluster, reading it on another host is a gap.",
    ],
    signature: &[
        Param { name: "DiskNumber", ..NUMBER }.alias(&["Number"]).list_in_windows(),
        Param::new("UseMaximumSize", Kind::Switch, "Uses the whole disk."),
        Param::new("Size", Kind::Size, "The size, instead of -UseMaximumSize.").not_with(&["UseMaximumSize"]),
        Param::new("DriveLetter", Kind::Text, "The drive letter, D to Z.")
            .not_with(&["AssignDriveLetter"])
            .exact_alias(&["NewDriveLetter"]),
        Param::new("AssignDriveLetter", Kind::Switch, "Assigns the first free drive letter."),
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
    report_clustered_disk(run, host, disk);
    let letter = run.text("DriveLetter").map(drive_letter).transpose()?;
    report_shared_letter(run, host, letter);
    let letter = letter.or(assigned_letter(run, host));
    let command = match run.bytes("Size") {
        Some(size) => {
            if takes_reserve(run.world(), host, disk, size.0) {
                run.differs(WHOLE_DISK.what, WHOLE_DISK.hint);
            }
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
            .hint("Use another disk, or extend the first partition with Resize-Partition."));
    }
    if !run.should_process(&format!("disk {disk} of {}", host_name(run, host))) {
        return Ok(());
    }
    run.submit(command).map_err(|error| explain_dvd_letter_conflict(run.world(), host, error))?;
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
                .hint("Specify one letter, such as F."))
        }
    }
}

pub(super) const SET_PARTITION: Cmdlet = Cmdlet {
    name: "Set-Partition",
    synopsis: "Changes the drive letter of a partition.",
    signature: &[
        Param::new("DriveLetter", Kind::Text, "The current drive letter.")
            .not_with(&["DiskNumber", "InputObject"])
            .from_pipe(Pipe::Property),
        Param::new(
            "DiskNumber",
            Kind::IntIn(0, u32::MAX as i64),
            "The partition's disk, instead of -DriveLetter.",
        )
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
    synopsis: "Assigns a drive letter to a partition that has none.",
    signature: &[
        SET_PARTITION.signature[0].list_in_windows(),
        SET_PARTITION.signature[1].list_in_windows(),
        SET_PARTITION.signature[2].list_in_windows(),
        Param::new("AccessPath", Kind::Text, "The letter. A folder is reported as a gap.").at(2),
        Param::new("AssignDriveLetter", Kind::Switch, "Assigns the next free drive letter.")
            .not_with(&["AccessPath"]),
        Param::new("PassThru", Kind::Switch, "Returns the partition."),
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
        return Err(ErrorRecord::gap("NotModelled", "The lab cannot mount a partition in a folder.")
            .hint("Specify a drive letter, such as F:."));
    }
    if let Some(letter) = world.hosts[host].disks.get(&disk).and_then(|it| world.luns[it.lun].letter()) {
        report_shared_letter(run, host, Some(letter));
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
        Some((1, 2)) => report_data_partition_used(run),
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
    if report_shared_letter(run, host, Some(letter)) == Some(disk)
        && matches!(run.refusal_of(&Command::Upkeep(change.clone()))?, Some(Refusal::LetterUnusable(_)))
    {
        run.should_process(&target);
        return Ok(());
    }
    submit_upkeep(run, &target, change).map_err(|error| explain_dvd_letter_conflict(run.world(), host, error))
}
