//! Partitions and volumes. A disk of the lab has at most one of each for data, so the disk's number names all three.

use lab_world::HOST_DVD_DRIVE;
use lab_world::state::Lun;
use lab_world::upkeep::edit::Owner;

use super::format_volume::{UNIT, format_command, selected_disk};
use super::partition::drive_letter;
use super::system_disk;
use super::system_disk::{Answer, CRITICAL, FULL, NOT_MODELLED};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::answering_hosts;
use crate::cmdlet::windows::edit::{PASSTHRU, all_or_nothing, edit_host, invalid_argument, not_found};
use crate::cmdlet::windows::guid::{GuidKind, guid};
use crate::cmdlet::windows::spaces::{disk, new_volume};
use crate::cmdlet::windows::system::arguments::missing_argument;
use crate::host::Lab;
use crate::value::number::to_int;

pub(super) const DISK_OBJECT: Param = Param::new("InputObject", Kind::Any, "Disks, partitions or volumes.")
    .alias(&["Disk", "Partition", "Volume"])
    .from_pipe(Pipe::Type(&["Disk", "Partition", "Volume"]));
/// For cmdlets that read a piped object by its properties.
pub(super) const GIVEN: Param =
    Param::new("InputObject", Kind::Any, "The objects themselves.").not_with(&["Number", "DiskNumber"]);
const NUMBERS: Param = Param::new("DiskNumber", Kind::List(&Kind::Int), "The disks.").alias(&["Number"]);
pub(super) const LETTERS: Param = Param::new("DriveLetter", Kind::List(&Kind::Text), "The drive letters.");
pub(super) const LABELS: Param =
    Param::new("FileSystemLabel", Kind::List(&Kind::Text), "The labels. Wildcards are allowed.")
        .alias(&["FriendlyName"]);
const NEW_LABEL: Param = Param::new("NewFileSystemLabel", Kind::Text, "The new label.").required();
const PARTITIONS: &[Param] = &[
    NUMBERS.at(0),
    Param::new(
        "PartitionNumber",
        Kind::List(&Kind::Int),
        "The data is in partition 2 of a GPT disk, and 1 of an MBR disk.",
    )
    .at(1),
    LETTERS,
    DISK_OBJECT,
    CIM,
];
const RESIZING: &[Param] = &[
    NUMBERS.at(0),
    PARTITIONS[1],
    Param::new("Size", Kind::Size, "The new size.").at(2).required(),
    LETTERS,
    DISK_OBJECT,
    CIM,
];
const CREATING: &[Param] = &new_volume::signature([
    NUMBERS.at(0).single_in_windows(),
    DISK_OBJECT,
    Param::new("FriendlyName", Kind::Text, "The label.").required(),
    Param::new(
        "FileSystem",
        Kind::Choice(&["NTFS", "ReFS", "CSVFS_NTFS", "CSVFS_ReFS"]),
        "The default is NTFS, or CSVFS_ReFS in a pool.",
    ),
    Param::new("DriveLetter", Kind::Text, "The drive letter.").alias(&["AccessPath"]),
    UNIT,
    CIM.single_in_windows(),
]);
const CLEARING: &[Param] = &[
    NUMBERS.at(0),
    DISK_OBJECT,
    Param::new("RemoveData", Kind::Switch, "Required if the disk has a partition."),
    Param::new("RemoveOEM", Kind::Switch, "Removes recovery partitions too. The lab has none."),
    PASSTHRU,
    CIM,
];

const BY_VOLUME: &[&str] = &["DriveLetter", "FileSystemLabel"];
const BY_PARTITION: &[&str] = &["DiskNumber", "DriveLetter", "PartitionNumber"];

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-Volume",
    synopsis: "Creates a shared volume in the Storage Spaces Direct pool, or initializes, partitions and formats a whole disk.",
    notes: &["On a shared disk, this cmdlet does not add the disk to the cluster. Use Add-ClusterDisk."],
    signature: CREATING,
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nUpdate-HostStorageCache\n(Get-Disk 3 | New-Volume -FriendlyName Data -FileSystem ReFS).FileSystem",
            output: "ReFS",
        },
        Example {
            script: "Use-LabPreset s2d\n(New-Volume -FriendlyName Data -StoragePoolFriendlyName S2D* -Size 500GB).FileSystemType",
            output: "CSVFS_ReFS",
        },
    ],
    run: Run::Waits(|run| {
        Box::pin(async {
            if new_volume::is_asked(run) {
                new_volume::create(run).await
            } else {
                change_disks(run, &["DiskNumber"], create_volume, FULL)
            }
        })
    }),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-Volume",
    synopsis: "Changes the label of a volume.",
    signature: &[LETTERS.single_in_windows(), LABELS.single_in_windows(), NEW_LABEL, DISK_OBJECT, CIM],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nUpdate-HostStorageCache\nNew-Volume -DiskNumber 3 -FriendlyName Data -DriveLetter R | Out-Null\nSet-Volume -DriveLetter R -NewFileSystemLabel Logs\n(Get-Volume R).FileSystemLabel",
        output: "Logs",
    }],
    run: Run::Now(|run| change_disks(run, BY_VOLUME, relabel, NOT_MODELLED)),
    ..WINDOWS_CMDLET
};

pub(super) const GET_PARTITION: Cmdlet = Cmdlet {
    name: "Get-Partition",
    synopsis: "Lists a host's partitions. Those on disk 0 are listed only in a script file, or if you name them.",
    signature: PARTITIONS,
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nUpdate-HostStorageCache\nNew-Volume -DiskNumber 3 -FriendlyName Data -DriveLetter R | Out-Null\n(Get-Disk 3 | Get-Partition | Where-Object Type -eq Basic).DriveLetter",
        output: "R",
    }],
    run: Run::Needs(&[Need::Associations], &Run::Now(list_partitions)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE_PARTITION: Cmdlet = Cmdlet {
    name: "Remove-Partition",
    synopsis: "Deletes a partition with its volume, unless a cluster or a VM uses it.",
    signature: PARTITIONS,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nUpdate-HostStorageCache\nNew-Volume -DiskNumber 3 -FriendlyName Data -DriveLetter R | Out-Null\nRemove-Partition -DriveLetter R\n@(Get-Partition 3 | Where-Object Type -eq Basic).Count",
        output: "0",
    }],
    run: Run::Now(|run| {
        change_disks(
            run,
            BY_PARTITION,
            |run, host, disk| edit_host(run, host, HostEdit::Wipe(disk, false)),
            CRITICAL,
        )
    }),
    ..WINDOWS_CMDLET
};

pub(super) const RESIZE_PARTITION: Cmdlet = Cmdlet {
    name: "Resize-Partition",
    synopsis: "Changes the size of a partition and its volume.",
    signature: RESIZING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nInitialize-Disk 1\nNew-Partition 1 -Size 5GB -DriveLetter E | Out-Null\nResize-Partition -DriveLetter E -Size 8GB\n(Get-Partition -DriveLetter E).Size",
        output: "8589934592",
    }],
    run: Run::Now(|run| change_disks(run, BY_PARTITION, resize, NOT_MODELLED)),
    ..WINDOWS_CMDLET
};

pub(super) const PARTITION_SIZES: Cmdlet = Cmdlet {
    name: "Get-PartitionSupportedSize",
    synopsis: "Shows the minimum and maximum size of a partition.",
    signature: PARTITIONS,
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nInitialize-Disk 1\nNew-Partition 1 -Size 5GB -DriveLetter E | Out-Null\n(Get-PartitionSupportedSize -DriveLetter E).SizeMax",
        output: "136365211648",
    }],
    run: Run::Now(|run| change_disks(run, BY_PARTITION, show_sizes, NOT_MODELLED)),
    ..WINDOWS_CMDLET
};

pub(super) const CLEAR_DISK: Cmdlet = Cmdlet {
    name: "Clear-Disk",
    synopsis: "Returns a disk to the raw state, unless a cluster or a VM uses it.",
    signature: CLEARING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nUpdate-HostStorageCache\nNew-Volume -DiskNumber 3 -FriendlyName Data -DriveLetter R | Out-Null\nClear-Disk 3 -RemoveData\n(Get-Disk 3).PartitionStyle",
        output: "RAW",
    }],
    run: Run::Now(|run| {
        if disk::clear(run)? { Ok(()) } else { change_disks(run, &["DiskNumber"], clear_disk, CRITICAL) }
    }),
    ..WINDOWS_CMDLET
};

type DiskAction = fn(&mut Invocation<'_>, HostId, u32) -> Result<(), ErrorRecord>;

/// The disks behind `-InputObject`, each on its own host.
pub(super) fn given_disks(run: &Invocation<'_>) -> Result<Vec<(HostId, u32)>, ErrorRecord> {
    let disk = |object: &Value| {
        let number: u32 = object.member("DiskNumber").to_string().parse().map_err(|_| {
            not_found(format!("'{object}' is not a disk, partition or volume."), "Get-Disk returns one.")
        })?;
        let host = find::host(run.world(), &object.member("PSComputerName").to_string())?;
        super::disk::check_disks_exist(run.world(), host, &[i64::from(number)]).map(|()| (host, number))
    };
    run.items("InputObject").iter().map(disk).collect()
}

/// Acts on the disks of `-InputObject`, or else on those that `param` names on each host.
pub(super) fn on_each_disk(
    run: &mut Invocation<'_>,
    param: &str,
    act: DiskAction,
    own: Answer,
) -> Result<(), ErrorRecord> {
    let act = |run: &mut Invocation<'_>, disk| on_disk(run, disk, act, own);
    if !run.items(GIVEN.name).is_empty() {
        return given_disks(run)?.into_iter().try_for_each(|disk| act(run, disk));
    }
    if param == LETTERS.name {
        return on_each_host(run, CIM.name, |run, host| act(run, (host, selected_disk(run, host)?)));
    }
    run.value(param).ok_or_else(|| missing_argument(&format!("{} needs -{param}.", run.cmdlet.name)))?;
    let numbers: Vec<u32> = run.names(param)?.iter().filter_map(|it| it.parse().ok()).collect();
    on_each_host(run, CIM.name, |run, host| numbers.iter().try_for_each(|disk| act(run, (host, *disk))))
}

/// An error on one disk does not stop the others.
pub(super) fn on_disk(
    run: &mut Invocation<'_>,
    (host, disk): (HostId, u32),
    act: DiskAction,
    own: Answer,
) -> Result<(), ErrorRecord> {
    run.set_target_cluster(run.world().cluster_of(host).or(Some(run.world().cluster_id())));
    let result = if disk == 0 { own(run, host) } else { act(run, host, disk) };
    run.continue_after(result)
}

/// Windows documents error 41018 for this, yet public scripts partition such a disk.
pub(super) fn report_clustered_disk(run: &mut Invocation<'_>, host: HostId, disk: u32) {
    let is_watched = |lun| run.world().clustered(lun) && !run.world().is_disk_maintained(lun);
    if run.world().hosts[host].disks.get(&disk).is_some_and(|it| is_watched(it.lun)) {
        run.differs(
            "The lab lets the owner node partition or format a cluster disk once it is online.",
            "Windows may need Suspend-ClusterResource first. Or prepare the disk before Add-ClusterDisk.",
        );
    }
}

/// Reports a gap if the letter is taken by a disk that may have got it on another host. Returns that disk.
pub(super) fn report_shared_letter(
    run: &mut Invocation<'_>,
    host: HostId,
    letter: Option<char>,
) -> Option<u32> {
    let letter = letter?;
    run.outside_mut::<Lab>().letters.insert(letter, host);
    let number = shared_disk_with_letter(run.world(), host, letter)?;
    run.differs(FOREIGN_LETTER.what, FOREIGN_LETTER.hint);
    Some(number)
}

/// For a partition or volume whose letter another host has assigned.
pub(crate) const FOREIGN_LETTER: Difference = Difference::new(
    &["DriveLetter"],
    "In the lab, a partition has the same drive letter on every host.",
    "On Windows, each host assigns its own letter until a cluster takes the disk.",
)
.when(|lab, object, _| {
    let (lab, letter) = (Lab::of(lab), object.get("DriveLetter").and_then(|it| it.as_str()?.chars().next()));
    let world = lab.session.world();
    host_of(world, object).zip(letter).is_some_and(|(host, letter)| {
        lab.letters.get(&letter).is_some_and(|it| *it != host)
            && shared_disk_with_letter(world, host, letter).is_some()
    })
});

/// For a partition that takes space that Windows reserves.
pub(crate) const WHOLE_DISK: Difference = Difference::new(
    &["Size"],
    "In the lab, a partition can fill its whole disk.",
    "Windows reserves up to about 130 MB of the disk.",
)
.when(|lab, object, _| {
    let (world, number) =
        (Lab::of(lab).session.world(), |name| u64::try_from(to_int(object.get(name)?)?).ok());
    let takes_it = || {
        Some(takes_reserve(
            world,
            host_of(world, object)?,
            number("DiskNumber")?.try_into().ok()?,
            number("Size")?,
        ))
    };
    takes_it() == Some(true)
});

/// Whether a partition of so many bytes fits on the disk only in the lab.
pub(super) fn takes_reserve(world: &World, host: HostId, disk: u32, bytes: u64) -> bool {
    const RESERVE: u64 = 130 << 20;
    let left = world.hosts[host].disks.get(&disk).and_then(|it| world.luns[it.lun].size.0.checked_sub(bytes));
    left.is_some_and(|left| left < RESERVE)
}

fn host_of(world: &World, object: &Object) -> Option<HostId> {
    find::host(world, object.get("PSComputerName")?.as_str()?).ok()
}

fn shared_disk_with_letter(world: &World, host: HostId, letter: char) -> Option<u32> {
    let is_shared = |lun| {
        !world.clustered(lun)
            && world.hosts.iter().any(|(id, _)| id != host && world.disk_number(id, lun).is_some())
    };
    let mut disks = world.hosts[host].disks.iter();
    let (&number, _) =
        disks.find(|(_, it)| world.luns[it.lun].letter() == Some(letter) && is_shared(it.lun))?;
    Some(number)
}

/// Says so if a letter was refused because the DVD drive has it. The usual remedy would offer that very letter.
pub(super) fn explain_dvd_letter_conflict(world: &World, host: HostId, error: ErrorRecord) -> ErrorRecord {
    if error.message != Refusal::LetterUnusable('D').to_string()
        || world.stored(Owner::Host(host), "", HOST_DVD_DRIVE).is_none()
    {
        return error;
    }
    error.hint(format!("D: is the DVD drive of {}. Choose a free letter from E to Z.", world.host_name(host)))
}

/// The disks that match all of the parameters `by` that were given.
fn selected_disks(run: &mut Invocation<'_>, by: &[&str]) -> Result<Vec<(HostId, u32)>, ErrorRecord> {
    let mut disks = given_disks(run)?;
    if run.value("InputObject").is_none() {
        let is_named =
            by.iter().any(|it| [NUMBERS.name, LETTERS.name].contains(it) && run.value(it).is_some());
        for host in answering_hosts(run, "CimSession")? {
            disks.extend((is_named || system_disk::is_listed(run.world(), host)).then_some((host, 0)));
            disks.extend(run.world().hosts[host].disks.keys().map(|number| (host, *number)));
        }
        disks.retain(|(host, number)| disk::belongs_to_input(run, *host, *number));
    }
    for param in by {
        if run.value(param).is_some() {
            disks = matching_disks(run, param, &disks)?;
        }
    }
    Ok(disks)
}

fn matching_disks(
    run: &mut Invocation<'_>,
    param: &str,
    disks: &[(HostId, u32)],
) -> Result<Vec<(HostId, u32)>, ErrorRecord> {
    let (what, key): (_, fn(&Lun, u32) -> Option<String>) = match param {
        "DiskNumber" => ("disk", |_, number| Some(number.to_string())),
        "DriveLetter" => ("drive", |lun, _| lun.letter().map(String::from)),
        "PartitionNumber" => {
            ("partition", |lun, _| lun.has_partition().then(|| data_partition(lun).to_string()))
        }
        _ => ("volume", |lun, _| lun.volume().map(|volume| volume.label.to_string())),
    };
    let keyed = |&(host, disk): &(HostId, u32)| {
        Some((key(lun_of(run.world(), host, disk), disk)?.into(), (host, disk)))
    };
    let mut all: Vec<(Name, _)> = disks.iter().filter(|it| it.1 > 0).filter_map(keyed).collect();
    // Scripts for earlier releases call the data partition 1 on every disk.
    if param == "PartitionNumber" && run.texts(param).iter().any(|given| given == "1") {
        let on_gpt: Vec<_> = all.iter().filter(|it| it.0.is("2")).map(|it| ("1".into(), it.1)).collect();
        if !on_gpt.is_empty() {
            report_data_partition_used(run);
        }
        all.extend(on_gpt);
    }
    for &(host, _) in disks.iter().filter(|it| it.1 == 0) {
        let keys = system_disk::partitions(run.world(), host).map(|it| Value::from(it).member(param));
        all.extend(keys.iter().filter(|it| !it.is_null()).map(|it| (it.to_string().into(), (host, 0))));
    }
    // Disk 0 can match once for each of its partitions.
    let mut found = Vec::new();
    for disk in select_by_name(run, param, what, &all)? {
        if !found.contains(&disk) {
            found.push(disk);
        }
    }
    Ok(found)
}

/// A GPT disk begins with the Microsoft Reserved Partition (facts: storage §4).
fn has_reserved(lun: &Lun) -> bool {
    lun.table.as_ref().is_some_and(|table| table.gpt)
}

/// The number of the partition that a host makes on the disk.
pub(crate) fn data_partition(lun: &Lun) -> i64 {
    1 + i64::from(has_reserved(lun))
}

pub(super) fn report_data_partition_used(run: &mut Invocation<'_>) {
    run.gap(
        "On Windows, partition 1 of a GPT disk is the reserved partition.",
        "The lab used partition 2, which holds the data.",
    );
}

/// A list of a GPT disk's partitions is short, but the list of their volumes is not.
fn report_omitted_reserved_partition(run: &mut Invocation<'_>, host: HostId, disk: u32) {
    let is_whole_disk = run.value("DriveLetter").or(run.value("PartitionNumber")).is_none()
        && run.items("InputObject").iter().all(|it| it.type_name() == "Disk");
    let is_missed = is_whole_disk
        && run.reports_differences()
        && !run.is_piped_to(|it| it.name == super::get_volume::CMDLET.name);
    if !is_missed || !has_reserved(lun_of(run.world(), host, disk)) {
        return;
    }
    // Only a filter sees this, so it has the greatest size that Windows gives it.
    let stand_in = Object::new("Partition")
        .with("PartitionNumber", 1_i64)
        .with("DriveLetter", Value::Null)
        .with("Size", 128_u64 << 20)
        .with("Type", "Reserved")
        .with("DiskNumber", disk)
        .with("AccessPaths", Value::Null)
        .with("IsBoot", false)
        .with("IsSystem", false)
        .with("PSComputerName", host_name(run, host));
    run.leave_out(
        stand_in.viewed(crate::types::of("Partition").expect("partitions have a view")),
        "The lab omits the reserved partition of a GPT disk.",
        "Where-Object Type -ne Reserved gives the same list on Windows.",
    );
}

fn list_partitions(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let found = selected_disks(run, BY_PARTITION)?;
    if let Some(host) = found.first().map(|it| it.0).or(run.entered()).filter(|_| !run.is_piped()) {
        let [.., windows] = system_disk::partitions(run.world(), host);
        super::disk::report_omitted_system_disk(run, host, windows);
    }
    for (host, disk) in found {
        if disk == 0 {
            system_disk::report_layout(run, host);
            let mut own = Vec::from(system_disk::partitions(run.world(), host).map(Value::from));
            own.retain(|it| is_explicitly_requested(run, it));
            run.emit_all(own);
        } else {
            report_omitted_reserved_partition(run, host, disk);
            run.emit_all(partition_object(run.world(), host, disk));
        }
    }
    Ok(())
}

/// Whether the parameters select this partition of disk 0. The caller has checked that they select the disk.
fn is_explicitly_requested(run: &Invocation<'_>, partition: &Value) -> bool {
    let number = partition.member("PartitionNumber").to_string();
    let (numbers, given) = (run.texts("PartitionNumber"), run.items("InputObject"));
    let has_letter = partition.member("DriveLetter").is_true();
    let holds_it = |it: &Value| match &*it.type_name() {
        "Volume" => has_letter,
        "Partition" => it.member("PartitionNumber").to_string() == number,
        _ => true,
    };
    (numbers.is_empty() || numbers.contains(&number))
        && (has_letter || run.value(LETTERS.name).is_none())
        && (given.is_empty() || given.iter().filter(|it| !it.member("DiskNumber").is_true()).any(holds_it))
}

fn change_disks(
    run: &mut Invocation<'_>,
    by: &[&str],
    act: DiskAction,
    own: Answer,
) -> Result<(), ErrorRecord> {
    let names_one = |param: &&str| *param != "PartitionNumber" && !run.items(param).is_empty();
    if run.value("InputObject").is_none() && !by.iter().any(names_one) {
        return Err(invalid_argument(
            "NoVolumeNamed",
            "No disk or volume was specified.",
            &format!("Give -{}.", by[0]),
        ));
    }
    selected_disks(run, by)?.into_iter().try_for_each(|disk| on_disk(run, disk, act, own))
}

fn create_volume(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    let letter = run.text("DriveLetter").map(drive_letter).transpose()?;
    report_shared_letter(run, host, letter);
    let format = format_command(run, host, disk, run.word("FriendlyName").into(), false)?;
    if !run.should_process(&format!("disk {disk} of {}", host_name(run, host))) {
        return Ok(());
    }
    all_or_nothing(run, &|run| {
        if lun_of(run.world(), host, disk).table.is_none() {
            submit_if_changed(run, Command::SetDiskOnline { host, disk, online: true })?;
            run.submit(Command::InitializeDisk { host, disk, gpt: true })?;
        }
        run.submit(Command::CreatePartition { host, disk, letter })
            .map_err(|error| explain_dvd_letter_conflict(run.world(), host, error))?;
        run.submit(format.clone())
    })?;
    // Facts: powershell §4.
    if run.world().cluster_of(host).is_some() && lun_of(run.world(), host, disk).granted.len() > 1 {
        run.advise_script_file(
            "On Windows, New-Volume may add a shared disk to the cluster. In the lab, use Add-ClusterDisk.",
        );
    }
    super::format_volume::show_formatted(run, host, disk)
}

fn resize(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    edit_host(run, host, HostEdit::ResizePartition(disk, run.bytes("Size").unwrap_or_default()))
}

fn show_sizes(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    let (least, most) = run.world().partition_sizes(run.world().hosts[host].disks[&disk].lun);
    let sizes = Object::new("PartitionSupportedSize").with("SizeMin", least.0).with("SizeMax", most.0);
    run.emit_all(lun_of(run.world(), host, disk).has_partition().then_some(sizes));
    Ok(())
}

fn relabel(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    if volume_object(run.world(), host, disk).is_none() {
        return Err(not_found(
            format!("Disk {disk} has no volume that is online."),
            "Get-Volume lists them.",
        ));
    }
    edit_host(run, host, HostEdit::Label(disk, run.word("NewFileSystemLabel").into()))
}

fn clear_disk(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    if lun_of(run.world(), host, disk).partitions() > 0 && !run.flag("RemoveData") {
        return Err(invalid_argument(
            "DiskHasData",
            &format!("Disk {disk} has a partition."),
            "Add -RemoveData to delete it.",
        ));
    }
    edit_host(run, host, HostEdit::Wipe(disk, true))?;
    if run.passes_thru() {
        run.emit(super::disk::disk_object(run.world(), host, disk, &run.world().hosts[host].disks[&disk]));
    }
    Ok(())
}

fn lun_of(world: &World, host: HostId, disk: u32) -> &Lun {
    &world.luns[world.hosts[host].disks[&disk].lun]
}

/// The device path of a volume, and its folder if it is a Cluster Shared Volume.
fn paths(world: &World, lun: LunId) -> (String, Option<String>) {
    let csv = world.csvs.iter().find(|(_, csv)| csv.lun == lun);
    // Shared volumes count from the bottom, as in Get-ClusterSharedVolume; the others from the top.
    let id = guid(world.seed, GuidKind::Volume, csv.map_or(!lun.0, |(id, _)| id.0));
    (format!(r"\\?\Volume{{{id}}}\"), csv.map(|(_, csv)| format!(r"C:\ClusterStorage\{}\", csv.folder)))
}

pub(super) fn partition_object(world: &World, host: HostId, disk: u32) -> Option<Object> {
    let lun = Some(lun_of(world, host, disk)).filter(|lun| lun.has_partition())?;
    let (device, folder) = paths(world, world.hosts[host].disks[&disk].lun);
    let letter = lun.letter().filter(|_| folder.is_none());
    let access: Vec<_> =
        folder.or(letter.map(|letter| format!(r"{letter}:\"))).into_iter().chain([device]).collect();
    Some(
        Object::new("Partition")
            .with("PartitionNumber", data_partition(lun))
            .with("DriveLetter", letter.map(String::from))
            .with("Size", lun.volume_size().0)
            .with("Type", "Basic")
            .with("DiskNumber", disk)
            .with("AccessPaths", access)
            .with("IsBoot", false)
            .with("IsSystem", false)
            .with("PSComputerName", world.host_name(host).as_str()),
    )
}

/// The volume on a disk, if the host has it online.
pub(crate) fn volume_object(world: &World, host: HostId, number: u32) -> Option<Object> {
    lun_of(world, host, number).volume().and_then(|_| volume_or_raw(world, host, number))
}

/// Also for a partition that is not formatted. Assumed: Windows lists that without a file system or a size.
pub(super) fn volume_or_raw(world: &World, host: HostId, number: u32) -> Option<Object> {
    let (disk, lun) = (world.hosts[host].disks[&number], lun_of(world, host, number));
    let (device, folder) = paths(world, disk.lun);
    let is_shared = world.csvs.iter().any(|(id, csv)| csv.lun == disk.lun && world.reaches_csv(host, id));
    let is_owned = || lab_view::storage::lun_view(world, disk.lun).owner == Some(host);
    let (volume, is_online) =
        (lun.volume(), disk.online || is_shared || lun.mounted.contains(&host) || is_owned());
    if !is_online || !lun.has_partition() {
        return None;
    }
    let is_damaged = volume.is_some_and(|it| it.damaged);
    let is_csvfs = is_shared && lab_cluster::tool_rules(world.hosts[host].version).csvfs;
    let base = if volume.is_some_and(|it| it.is_refs) { "ReFS" } else { "NTFS" };
    let unit =
        world.stored(Owner::Volume(disk.lun), "", "AllocationUnitSize").and_then(|unit| unit.parse().ok());
    let object = Object::new("Volume")
        .viewed(crate::types::volume_view(world.hosts[host].version))
        .with("DriveLetter", lun.letter().filter(|_| folder.is_none()).map(String::from))
        .with("FileSystemLabel", volume.map_or("", |it| it.label.as_str()))
        .with("FileSystem", if is_csvfs { "CSVFS" } else { base })
        .with("FileSystemType", format!("{}{base}", if is_csvfs { "CSVFS_" } else { "" }))
        .with("DriveType", "Fixed")
        .with(
            "HealthStatus",
            if is_damaged || disk::is_degraded(world, disk.lun) { "Warning" } else { "Healthy" },
        )
        .with("OperationalStatus", if is_damaged { "Full Repair Needed" } else { "OK" })
        .with("SizeRemaining", lun.volume_size().saturating_sub(world.used_space(disk.lun)).0)
        .with("Size", lun.volume_size().0)
        .with("AllocationUnitSize", unit.unwrap_or(4_096_u32))
        .with("ObjectId", super::get_volume::object_id(world, host, &device))
        .with("Path", device.as_str())
        .with("UniqueId", device)
        .with("DiskNumber", number)
        .with("PSComputerName", world.host_name(host).as_str());
    Some(if volume.is_some() { object } else { without_file_system(object) })
}

fn without_file_system(volume: Object) -> Object {
    ["Size", "SizeRemaining", "AllocationUnitSize"]
        .into_iter()
        .fold(volume, |it, name| it.with(name, 0_u64))
        .with("FileSystem", "")
        .with("FileSystemType", "Unknown")
        .with("OperationalStatus", "Unknown")
}
