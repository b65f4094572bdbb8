//! The disks of a host, as it numbers them.

use lab_world::command::ArrayKind;
use lab_world::state::{Disk, Target};

use super::system_disk;
use super::system_disk::INITIALIZED;
use super::volume::{GIVEN, on_each_disk};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::take_host_from;
use crate::cmdlet::windows::guid::{GuidKind, guid};
use crate::cmdlet::windows::spaces::disk as spaces;

pub(super) const GET_DISK: Cmdlet = Cmdlet {
    name: "Get-Disk",
    synopsis: "Lists the disks of a host. Disk 0 holds Windows.",
    notes: &[
        "Disk 0 cannot be changed. To work on the other disks, filter the list with Where-Object Number -ne 0.",
    ],
    signature: &[
        Param::new("Number", Kind::List(&Kind::Int), "Only the disks with these numbers.")
            .at(0)
            .alias(&["DiskNumber"])
            .from_pipe(Pipe::Either),
        Param::new("FriendlyName", Kind::List(&Kind::Text), "Only these models. Wildcards are allowed."),
        Param::new("SerialNumber", Kind::List(&Kind::Text), "Only these LUNs. Wildcards are allowed."),
        Param::new("UniqueId", Kind::List(&Kind::Text), "Only those with these identifiers.")
            .exact_alias(&["Id"]),
        CIM,
        Param::new("IscsiSession", Kind::Any, "Only the disks of this session.")
            .from_pipe(Pipe::Type(&["IscsiSession", "IscsiConnection"])),
        Param::new("VirtualDisk", Kind::Any, "Only the disk of this virtual or physical disk.")
            .from_pipe(Pipe::Type(&["VirtualDisk", "PhysicalDisk"]))
            .not_with(&["Number"]),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-Disk -CimSession HV1",
        output: "Number Friendly Name Serial Number HealthStatus OperationalStatus Total Size Partition Style\n------ ------------- ------------- ------------ ----------------- ---------- ---------------\n     0 Local drive                 Healthy      Online            256 GB     GPT\n     1 ARRAY1 disk   Quorum        Healthy      Online            1 GB       GPT\n     2 ARRAY1 disk   Volume1       Healthy      Online            500 GB     GPT",
    }],
    run: Run::Now(get_disk),
    ..WINDOWS_CMDLET
};

fn get_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    take_host_from(run, "IscsiSession");
    if run.value("VirtualDisk").is_none() {
        let wanted: Vec<i64> = run.names("Number")?.iter().filter_map(|number| number.parse().ok()).collect();
        return on_each_host(run, "CimSession", |run, host| {
            check_reachable(run.world(), host)?;
            report_omitted_system_disk(run, host, system_disk::object(run.world(), host));
            list_disks(run, host, &wanted)
        });
    }
    for given in run.items("VirtualDisk") {
        if let Some((host, number)) = spaces::of_object(run, &given)? {
            list_disks(run, host, &[number.into()])?;
        }
    }
    Ok(())
}

/// Reports that a list of all disks or partitions lacks disk 0, if it does.
pub(super) fn report_omitted_system_disk(run: &mut Invocation<'_>, host: HostId, stand_in: Object) {
    let is_all = run.cmdlet.signature.iter().all(|it| it.name == CIM.name || run.value(it.name).is_none());
    if is_all && run.reports_differences() && !system_disk::is_listed(run.world(), host) {
        let view = crate::types::of(stand_in.type_name()).expect("disks and partitions have views");
        run.leave_out(
            stand_in.viewed(view),
            "The lab omits disk 0, which holds Windows.",
            "Ask for it by its number.",
        );
    }
}

fn list_disks(run: &mut Invocation<'_>, host: HostId, wanted: &[i64]) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    if run.world().vm_of(host).is_some_and(|vm| run.world().vm_drives(vm).len() > 1) {
        run.gap(
            "A guest of the lab does not see the additional virtual disks of its VM.",
            "The guest sees only disks that are added with -SupportPersistentReservations.",
        );
    }
    for &number in wanted {
        if spaces::numbered(run.world(), host, number).is_none() {
            run.continue_after(check_disks_exist(run.world(), host, &[number]))?;
        }
    }
    let world = run.world();
    let disks = &world.hosts[host].disks;
    let target = run.value("IscsiSession").map(|session| session.member("TargetNodeAddress").to_string());
    let is_of_session = |disk: &Disk| {
        let offers = |target: &Target| target.luns.contains(&disk.lun);
        target
            .as_ref()
            .is_none_or(|name| world.targets.iter().any(|(_, target)| target.iqn.is(name) && offers(target)))
    };
    let is_wanted = |number: u32| wanted.is_empty() || wanted.contains(&i64::from(number));
    let shown = disks.iter().filter(|(number, disk)| is_wanted(**number) && is_of_session(disk));
    let is_named = !wanted.is_empty() || run.value("UniqueId").is_some();
    let has_own = target.is_none() && is_wanted(0) && (is_named || system_disk::is_listed(world, host));
    let mut objects: Vec<Value> = Vec::from_iter(has_own.then(|| system_disk::object(world, host).into()));
    objects.extend(shown.map(|(number, disk)| disk_object(world, host, *number, disk).into()));
    let drives = spaces::drives(world, host).filter(|it| target.is_none() && is_wanted(spaces::number(it)));
    objects.extend(drives.map(|it| spaces::object(world, it).into()));
    for param in ["FriendlyName", "SerialNumber", "UniqueId"] {
        let all: Vec<(Name, _)> =
            objects.into_iter().map(|it| (it.member(param).to_string().into(), it)).collect();
        objects = select_by_name(run, param, "disk", &all)?;
    }
    if objects.first().is_some_and(|it| it.member("IsBoot").is_true()) {
        system_disk::report_layout(run, host);
    }
    run.emit_all(objects);
    Ok(())
}

/// Refuses a host that does not answer, and numbers that none of its disks has.
pub(super) fn check_disks_exist(world: &World, host: HostId, wanted: &[i64]) -> Result<(), ErrorRecord> {
    check_reachable(world, host)?;
    let disks = &world.hosts[host].disks;
    let is_there =
        |number: &i64| u32::try_from(*number).is_ok_and(|number| number == 0 || disks.contains_key(&number));
    match wanted.iter().find(|number| !is_there(number)) {
        None => Ok(()),
        Some(number) if let Some(drive) = spaces::numbered(world, host, *number) => {
            Err(spaces::pool_only_drive_error(drive))
        }
        Some(number) => {
            let message = format!("{} has no disk {number}.", world.host_name(host));
            Err(ErrorRecord::refusal(Category::ObjectNotFound, "NoSuchDisk", message)
                .hint("List them with Get-Disk; Update-HostStorageCache looks for new ones."))
        }
    }
}

/// A guest does not learn what storage holds such a disk (facts: powershell §4).
fn is_shared_file(world: &World, lun: LunId) -> bool {
    world.vhds.iter().any(|it| it.lun == Some(lun))
}

fn bus_type(world: &World, lun: LunId) -> &'static str {
    match world.arrays[world.luns[lun].array].kind {
        _ if world.is_local_drive(lun) || is_shared_file(world, lun) => "SAS",
        _ if world.is_virtual_disk(lun) => "Spaces",
        ArrayKind::Iscsi => "iSCSI",
        ArrayKind::FibreChannel => "Fibre Channel",
        ArrayKind::Smb => "File Backed Virtual",
    }
}

/// A disk as the console shows it. The serial number is the name the LUN has on its array.
pub(super) fn disk_object(world: &World, host: HostId, number: u32, disk: &Disk) -> Object {
    let lun = &world.luns[disk.lun];
    let array = &world.arrays[lun.array];
    let reached = world.disk_answers(host, disk);
    // A clustered disk is brought online by the cluster, on its owner.
    let owner =
        world.clustered(disk.lun).then(|| lab_view::storage::lun_view(world, disk.lun).owner).flatten();
    let online = disk.online || owner == Some(host);
    let status = match (reached, online) {
        (false, _) => "Lost Communication",
        (true, true) => "Online",
        (true, false) => "Offline",
    };
    let style =
        lun.table.as_ref().filter(|_| reached).map_or("RAW", |table| if table.gpt { "GPT" } else { "MBR" });
    let id = guid(world.seed, GuidKind::Disk, disk.lun.0);
    let (maker, model, name) = match world.server_of(lun.array) {
        _ if is_shared_file(world, disk.lun) => ("Msft", "Virtual Disk", "Msft Virtual Disk".to_owned()),
        Some(_) => ("MSFT", "Virtual HD", "MSFT Virtual HD".to_owned()),
        None if world.is_virtual_disk(disk.lun) => ("Msft", "Storage Space", lun.name.to_string()),
        None if world.is_local_drive(disk.lun) => ("WOLFPACK", "Local drive", "Local drive".to_owned()),
        None => ("WOLFPACK", array.name.as_str(), format!("{} disk", array.name)),
    };
    let path = match world.is_virtual_disk(disk.lun) {
        true => format!(r"\\?\Disk{{{id}}}"),
        false => lab_view::san::device_path(array.name.as_str(), lun.name.as_str()),
    };
    let allocated = if lun.partitions() > 0 { lun.volume_size().0 } else { 0 };
    Object::new("Disk")
        .with("Number", number)
        .with("FriendlyName", name)
        .with("SerialNumber", lun.name.as_str())
        .with(
            "HealthStatus",
            if reached && !spaces::is_degraded(world, disk.lun) { "Healthy" } else { "Warning" },
        )
        .with("OperationalStatus", status)
        .with("Size", lun.size.0)
        .with("PartitionStyle", style)
        .with("IsOffline", !online)
        .with("Path", path)
        .with(
            "NumberOfPartitions",
            disk.guest_partitions + u32::from(lun.has_partition()) + u32::from(style == "GPT"),
        )
        .with("IsClustered", world.clustered(disk.lun))
        .with("BusType", bus_type(world, disk.lun))
        .with("IsReadOnly", false)
        .with("AllocatedSize", allocated)
        .with("LargestFreeExtent", if style == "RAW" { 0 } else { lun.size.0.saturating_sub(allocated) })
        .with("ProvisioningType", if lun.thin { "Thin" } else { "Fixed" })
        .with("Guid", (style == "GPT").then(|| format!("{{{id}}}")))
        .with("Signature", u32::from_str_radix(&id[..8], 16).ok().filter(|_| style == "MBR"))
        .with("IsHighlyAvailable", world.clustered(disk.lun))
        .with("IsScaleOut", world.csvs.values().any(|csv| csv.lun == disk.lun))
        .with("IsBoot", false)
        .with("IsSystem", false)
        .with("Manufacturer", maker)
        .with("Model", model)
        .with("BootFromDisk", false)
        .with("UniqueId", id)
        .with("PSComputerName", world.host_name(host).as_str())
}

/// `-Number` of the cmdlets that change a disk: as this host counts them.
pub(super) const NUMBER: Param =
    Param::new("Number", Kind::IntIn(0, u32::MAX as i64), "The disk's number on the host.")
        .at(0)
        .alias(&["DiskNumber"])
        .from_pipe(Pipe::Either);

pub(super) const SET_DISK: Cmdlet = Cmdlet {
    name: "Set-Disk",
    synopsis: "Brings a disk of a host online or takes it offline.",
    signature: &[
        NUMBER,
        Param::new("IsOffline", Kind::Bool, "$false brings it online, $true takes it offline."),
        Param::new("IsReadOnly", Kind::Bool, "Must be $false, because disks in the lab cannot be read-only."),
        GIVEN,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nEnter-PSSession N1\nUpdate-HostStorageCache\nSet-Disk 2 -IsOffline $false\n(Get-Disk 2).OperationalStatus",
        output: "Online",
    }],
    run: Run::Now(|run| on_each_disk(run, "Number", set_disk, set_own)),
    ..WINDOWS_CMDLET
};

/// Disk 0 stays online and writable.
fn set_own(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if run.flag("IsOffline") || run.flag("IsReadOnly") {
        return super::system_disk::CRITICAL(run, host);
    }
    check_disks_exist(run.world(), host, &[])
}

fn set_disk(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    // The script that clears drives for a pool switches both settings off, and on again. The pool ignores them.
    if crate::cmdlet::windows::spaces::disk::numbered(run.world(), host, disk.into()).is_some() {
        if run.flag("IsOffline") || run.flag("IsReadOnly") {
            run.gap(
                "In the lab, a drive for the pool stays online and writable.",
                "The pool can use the drive either way.",
            );
        }
        return check_disks_exist(run.world(), host, &[]);
    }
    if run.flag("IsReadOnly") {
        let message = "A disk in the lab cannot be made read-only.";
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "NotModelled", message)
            .hint("Set-Disk -IsOffline $true prevents all access to it."));
    }
    if run.value("IsOffline").is_none() {
        return check_disks_exist(run.world(), host, &[i64::from(disk)]);
    }
    if !run.should_process(&format!("disk {disk} of {}", host_name(run, host))) {
        return Ok(());
    }
    submit_if_changed(run, Command::SetDiskOnline { host, disk, online: !run.flag("IsOffline") })
}

pub(super) const INITIALIZE_DISK: Cmdlet = Cmdlet {
    name: "Initialize-Disk",
    synopsis: "Writes an empty partition table to raw disks. The default style is GPT.",
    signature: &[
        Param { kind: Kind::List(&NUMBER.kind), about: "The numbers of the disks on the host.", ..NUMBER },
        Param::new("PartitionStyle", Kind::Choice(&["GPT", "MBR"]), "MBR is limited to 2 TB."),
        Param::new("PassThru", Kind::Switch, "Returns the disk."),
        GIVEN,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nEnter-PSSession N1\nUpdate-HostStorageCache\nSet-Disk 2 -IsOffline $false\nInitialize-Disk 2 -PartitionStyle MBR\n(Get-Disk 2).PartitionStyle",
        output: "MBR",
    }],
    run: Run::Now(|run| on_each_disk(run, "Number", initialize, INITIALIZED)),
    ..WINDOWS_CMDLET
};

fn initialize(run: &mut Invocation<'_>, host: HostId, disk: u32) -> Result<(), ErrorRecord> {
    if !run.should_process(&format!("disk {disk} of {}", host_name(run, host))) {
        return Ok(());
    }
    if let Some(drive) = spaces::numbered(run.world(), host, disk.into()) {
        return Err(spaces::pool_only_drive_error(drive));
    }
    // A disk without a partition table is brought online first.
    let world = run.world();
    let is_raw = |disk: &Disk| !disk.online && world.luns[disk.lun].table.is_none();
    let is_new = world.hosts[host].disks.get(&disk).is_some_and(is_raw);
    if is_new && !world.clustered(world.hosts[host].disks[&disk].lun) {
        run.submit(Command::SetDiskOnline { host, disk, online: true })?;
    }
    run.submit(Command::InitializeDisk { host, disk, gpt: run.text("PartitionStyle") != Some("MBR") })?;
    if run.passes_thru() {
        let object = disk_object(run.world(), host, disk, &run.world().hosts[host].disks[&disk]);
        run.emit(object);
    }
    Ok(())
}

pub(super) const RESCAN: Cmdlet = Cmdlet {
    name: "Update-HostStorageCache",
    synopsis: "Looks for new disks on a host (Rescan Disks).",
    signature: &[CIM],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1\nUpdate-HostStorageCache -CimSession N1\nGet-Disk -CimSession N1",
        output: "Number Friendly Name Serial Number HealthStatus OperationalStatus Total Size Partition Style\n------ ------------- ------------- ------------ ----------------- ---------- ---------------\n     0 Local drive                 Healthy      Online            256 GB     GPT\n     1 ARRAY1 disk   Volume1       Healthy      Online            4 TB       GPT\n     2 ARRAY1 disk   Data          Healthy      Offline           10 GB      RAW",
    }],
    run: Run::Now(rescan),
    ..WINDOWS_CMDLET
};

fn rescan(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "CimSession", |run, host| {
        if !run.should_process(&host_name(run, host)) {
            return Ok(());
        }
        run.submit(Command::Rescan(host))
    })
}
