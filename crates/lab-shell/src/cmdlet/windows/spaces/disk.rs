//! What the cmdlets for disks and volumes see of Storage Spaces Direct: its virtual disks, and the drives outside the
//! pool, so that these can be found and cleared (facts: s2d T5).

use lab_world::spaces::{Contents, Drive, Health, Media, Order};

pub(crate) use super::drive::number;
use super::scope::{Scope, order};
use super::thing::Thing;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;

pub(crate) const NO_HISTORY: &str =
    "The lab has no disk or volume on the virtual disk ClusterPerformanceHistory.";
pub(crate) const SKIP_HISTORY: &str = "Filter it out with Where-Object.";

/// Windows shows no disk for a drive that has the metadata of any pool.
pub(crate) fn drives(world: &World, host: HostId) -> impl Iterator<Item = &Drive> {
    world.drives().filter(move |it| {
        it.host == host && !it.is_pooled() && !it.is_broken() && it.spec.contents != Contents::OtherPool
    })
}

pub(crate) fn numbered(world: &World, host: HostId, disk: i64) -> Option<&Drive> {
    drives(world, host).find(|it| i64::from(number(it)) == disk)
}

pub(crate) fn object(world: &World, drive: &Drive) -> Object {
    let has_data = drive.spec.contents == Contents::Partitions;
    let disk = Object::new("Disk")
        .with("Number", number(drive))
        .with("FriendlyName", drive.spec.model.as_str())
        .with("SerialNumber", drive.id.serial_number())
        .with("HealthStatus", "Healthy")
        .with("OperationalStatus", "Online")
        .with("Size", drive.spec.size.0)
        .with("PartitionStyle", if has_data { "GPT" } else { "RAW" })
        .with("NumberOfPartitions", u32::from(has_data))
        .with("BusType", if drive.spec.media == Media::Nvme { "NVMe" } else { "SAS" })
        .with("Model", drive.spec.model.as_str())
        .with("PSComputerName", world.host_name(drive.host).as_str());
    ["IsOffline", "IsReadOnly", "IsClustered", "IsBoot", "IsSystem"]
        .into_iter()
        .fold(disk, |it, name| it.with(name, false))
}

/// The error that other disk cmdlets give for a drive that can only be pooled.
pub(crate) fn pool_only_drive_error(drive: &Drive) -> ErrorRecord {
    let fact = format!("In the lab, disk {} can only be cleared or pooled.", number(drive));
    invalid_argument("NotModelled", &fact, "Add-LabDrive without -Media adds a disk that can be partitioned.")
        .lacking("In the lab, a drive for a pool can only be cleared or pooled.".to_owned())
}

/// The host and number of the disk of a virtual or physical disk, if it has one.
pub(crate) fn of_object(
    run: &mut Invocation<'_>,
    given: &Value,
) -> Result<Option<(HostId, u32)>, ErrorRecord> {
    let scope = Scope::one(run)?;
    let world = &scope.world;
    Ok(match Thing::of(&scope, given) {
        Some(Thing::Volume(at)) if scope.spaces.volumes[at].is_history() => {
            run.differs(NO_HISTORY, SKIP_HISTORY);
            None
        }
        Some(Thing::Volume(at)) => {
            world.lun_of_virtual_disk(&scope.spaces.volumes[at].name).and_then(|lun| {
                // Only its owner can change it.
                let host = lab_view::storage::lun_view(world, lun).owner.unwrap_or(scope.host);
                Some((host, world.disk_number(host, lun)?))
            })
        }
        Some(Thing::Drive(id)) => {
            drives(world, scope.spaces.drive(id).host).find(|it| it.id == id).map(|it| (it.host, number(it)))
        }
        Some(Thing::OtherDisk(at)) => {
            given.member("DeviceId").to_string().parse().ok().map(|it| (scope.other_disks[at].0, it))
        }
        Some(_) | None => {
            return Err(invalid_argument(
                "WrongObject",
                "The input is not an existing virtual or physical disk.",
                "Get-VirtualDisk returns one.",
            ));
        }
    })
}

/// Whether a disk belongs to the virtual disk, pool or subsystem that is piped in. True if none is.
pub(crate) fn belongs_to_input(run: &Invocation<'_>, host: HostId, disk: u32) -> bool {
    let world = run.world();
    let Some(input) = run.input().first().filter(|_| world.spaces_cluster().is_some()) else { return true };
    let name = input.member("FriendlyName").to_string();
    let lun = world.hosts[host].disks.get(&disk).map(|it| it.lun);
    let volume = lun.and_then(|lun| world.virtual_disk(lun));
    match &*input.type_name() {
        "VirtualDisk" => volume.is_some_and(|it| it.name.is(&name)),
        "StoragePool" => volume.is_some() && !input.member("IsPrimordial").is_true(),
        "StorageSubSystem" => lun.is_some_and(|lun| world.clustered(lun)) == name.starts_with("Clustered"),
        _ => true,
    }
}

/// Assumed: a volume shows the warning of the virtual disk below it.
pub(crate) fn is_degraded(world: &World, lun: LunId) -> bool {
    let found = world.spaces().zip(world.virtual_disk(lun));
    found.is_some_and(|(spaces, volume)| spaces.volume_state(volume).health() != Health::Healthy)
}

/// `Clear-Disk`, if all the disks that it names are such drives. Returns whether they are.
pub(crate) fn clear(run: &mut Invocation<'_>) -> Result<bool, ErrorRecord> {
    let Some(drives) = named_drives(run).filter(|all| !all.is_empty()) else { return Ok(false) };
    for mut drive in drives {
        crate::cmdlet::windows::common::check_reachable(run.world(), drive.host)?;
        if drive.spec.contents == Contents::Partitions && !run.flag("RemoveData") {
            return Err(invalid_argument(
                "DiskHasData",
                &format!("Disk {} has a partition.", number(&drive)),
                "Add -RemoveData to delete it.",
            ));
        }
        if order(run, &drive.id.serial_number(), Order::Wipe(drive.id))? && run.passes_thru() {
            drive.spec.contents = Contents::Empty;
            run.emit(object(run.world(), &drive));
        }
    }
    Ok(true)
}

fn named_drives(run: &Invocation<'_>) -> Option<Vec<Drive>> {
    let world = run.world();
    let find = |host, disk: &Value| numbered(world, host, crate::value::number::to_int(disk)?).cloned();
    if run.value("InputObject").is_some() {
        let of_disk = |it: &Value| {
            find(crate::find::host(world, it.member("PSComputerName").as_str()?).ok()?, &it.member("Number"))
        };
        return run.items("InputObject").iter().map(of_disk).collect();
    }
    let hosts = run.hosts_or_entered("CimSession").ok()?;
    run.items("DiskNumber").iter().map(|disk| hosts.iter().find_map(|host| find(*host, disk))).collect()
}
