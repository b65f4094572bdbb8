//! `Get-Volume`: the system drive of a machine, and the volumes on its shared disks.

use lab_units::Bytes;
use lab_world::spaces::Volume;
use lab_world::state::VmHome;

use super::volume::{
    DISK_OBJECT, LABELS, LETTERS, given_disks, partition_object, volume_object, volume_or_raw,
};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::answering_hosts;
use crate::cmdlet::windows::edit::not_found;
use crate::cmdlet::windows::guid::{GuidKind, guid};
use crate::cmdlet::windows::spaces::disk::{NO_HISTORY, SKIP_HISTORY, belongs_to_input};

/// The system drive of every physical host, and what Windows takes of it. Both are assumed.
const SYSTEM_DRIVE: Bytes = Bytes::gib(256);
const WINDOWS: Bytes = Bytes::gib(32);

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Get-Volume",
    synopsis: "Lists the system drive of a host, and the volumes on the shared disks that are online there.",
    notes: &[
        "With Storage Spaces Direct, the lab omits the performance history volume, so an unfiltered list is reported as a gap.",
    ],
    signature: &[
        LETTERS.at(0),
        LABELS,
        Param::new("Path", Kind::List(&Kind::Text), r"The volumes, by their paths: \\?\Volume{…}\.")
            .alias(&["UniqueId"]),
        Param::new("ObjectId", Kind::List(&Kind::Text), "The volumes, by their ObjectId.").alias(&["Id"]),
        Param::new("FilePath", Kind::Text, "Returns the volume that contains this file or folder."),
        DISK_OBJECT,
        CIM,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nEnter-PSSession HV1\n(Get-Volume -FilePath (Get-VM SQL1).Path).FileSystemLabel",
        output: "Volume1",
    }],
    run: Run::Needs(&[Need::Associations], &Run::Now(run)),
    ..WINDOWS_CMDLET
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut found = candidates(run)?;
    for (param, what) in
        [("DriveLetter", "drive"), ("FileSystemLabel", "volume"), ("Path", "volume"), ("ObjectId", "volume")]
    {
        if run.value(param).is_some() {
            let named = |it: Object| Some((Name::from(it.get(param)?.as_str()?), it));
            found =
                select_by_name(run, param, what, &found.into_iter().filter_map(named).collect::<Vec<_>>())?;
        }
    }
    run.emit_all(found);
    Ok(())
}

fn candidates(run: &mut Invocation<'_>) -> Result<Vec<Object>, ErrorRecord> {
    if run.value("InputObject").is_some() {
        let given = given_disks(run)?.into_iter().zip(run.items("InputObject"));
        let of_given = |((host, disk), object)| match disk {
            0 => super::system_disk::volume_of(run, host, &object),
            _ => volume_or_raw(run.world(), host, disk),
        };
        return Ok(given.filter_map(of_given).collect());
    }
    let mut found = Vec::new();
    for host in answering_hosts(run, "CimSession")? {
        report_omitted_history_volume(run, host)?;
        let world = run.world();
        let is_meant = |it: &Object| disk_number(it).is_none_or(|disk| belongs_to_input(run, host, disk));
        match run.text("FilePath") {
            Some(path) => found.push(volume_under(world, host, path)?),
            None => found.extend(host_volumes(world, host, volume_or_raw).into_iter().filter(is_meant)),
        }
    }
    Ok(found)
}

/// Windows also has a volume for the performance history (facts: s2d V1).
fn report_omitted_history_volume(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let spaces = run.world().spaces().filter(|it| it.node(host).is_some());
    let size = spaces.and_then(|it| it.volumes.iter().find(|it| it.is_history()).map(Volume::size));
    let Some(size) = size else { return Ok(()) };
    let is_other = |it: &Value| {
        it.type_name() == "VirtualDisk" && it.member("FriendlyName").as_str() != Some(Volume::HISTORY)
    };
    let mut is_meant = CMDLET.signature.iter().all(|it| it.name == CIM.name || run.value(it.name).is_none());
    for pattern in run.texts(LABELS.name) {
        is_meant |= is_like(run, Volume::HISTORY, &pattern)?;
    }
    if is_meant && !run.input().iter().any(is_other) && run.reports_differences() {
        // Only a filter sees this.
        let unknown = ["DriveLetter", "DiskNumber", "ObjectId", "Path", "UniqueId"].into_iter();
        let stand_in = unknown
            .fold(system_volume(run.world(), host), |it, name| it.with(name, Value::Null))
            .with("FileSystemLabel", Volume::HISTORY)
            .with("FileSystem", "ReFS")
            .with("FileSystemType", "ReFS")
            .with("Size", size.0)
            .with("SizeRemaining", size.0);
        run.leave_out(stand_in, NO_HISTORY, SKIP_HISTORY);
    }
    Ok(())
}

fn disk_number(volume: &Object) -> Option<u32> {
    volume.get("DiskNumber")?.to_string().parse().ok()
}

fn volume_under(world: &World, host: HostId, path: &str) -> Result<Object, ErrorRecord> {
    let folder = format!(r"{}\", path.to_lowercase().replace('/', r"\"));
    let mounted =
        volumes(world, host).into_iter().map(|it| (mount_point(world, host, &it).to_lowercase(), it));
    let deepest = mounted.filter(|(at, _)| folder.starts_with(at)).max_by_key(|(at, _)| at.len());
    deepest.map(|(_, volume)| volume).ok_or_else(|| {
        let message = format!("'{path}' is not on any volume of {}.", world.host_name(host));
        not_found(message, "Specify a full path that begins with a drive letter.")
    })
}

/// The volumes of a machine, its system drive first.
pub(super) fn volumes(world: &World, host: HostId) -> Vec<Object> {
    host_volumes(world, host, volume_object)
}

fn host_volumes(
    world: &World,
    host: HostId,
    volume: fn(&World, HostId, u32) -> Option<Object>,
) -> Vec<Object> {
    let shared = world.hosts[host].disks.keys().filter_map(|disk| volume(world, host, *disk));
    [system_volume(world, host)].into_iter().chain(shared).collect()
}

/// A volume's drive, else its folder, else its path. Each ends in a backslash.
pub(super) fn mount_point(world: &World, host: HostId, volume: &Object) -> String {
    match disk_number(volume).filter(|disk| *disk > 0).and_then(|disk| partition_object(world, host, disk)) {
        Some(partition) => Value::from(partition).member("AccessPaths").into_items()[0].to_string(),
        None => format!(r"{}:\", world.hosts[host].system_drive),
    }
}

pub(super) fn system_volume(world: &World, host: HostId) -> Object {
    let path = format!(r"\\?\Volume{{{}}}\", guid(world.seed, GuidKind::SystemVolume, host.0));
    let mut object = Object::new("Volume")
        .viewed(crate::types::volume_view(world.hosts[host].version))
        .with("DriveLetter", world.hosts[host].system_drive.to_string())
        .with("FileSystemLabel", "")
        .with("FileSystem", "NTFS")
        .with("FileSystemType", "NTFS")
        .with("DriveType", "Fixed")
        .with("HealthStatus", "Healthy")
        .with("OperationalStatus", "OK");
    if let Some((size, used)) = system_space(world, host) {
        object = object.with("SizeRemaining", size.saturating_sub(used).0).with("Size", size.0);
    }
    object
        .with("AllocationUnitSize", 4_096_u32)
        .with("ObjectId", object_id(world, host, &path))
        .with("Path", path.as_str())
        .with("UniqueId", path)
        .with("DiskNumber", 0_u32)
        .with("PSComputerName", world.host_name(host).as_str())
}

/// The size of the system drive, and how much of it is used. That of a guest is its VM's disk, if it has one.
fn system_space(world: &World, host: HostId) -> Option<(Bytes, Bytes)> {
    if let Some(vm) = world.vm_of(host) {
        return Some((world.vms[vm].vhd?, world.vms[vm].files.size()));
    }
    Some((SYSTEM_DRIVE, used_on_system_drive(world, host).min(SYSTEM_DRIVE)))
}

fn used_on_system_drive(world: &World, host: HostId) -> Bytes {
    let home = VmHome::Local(host);
    // Listing the files takes long in a large lab, where few hosts have any.
    let has_files =
        world.vhds.iter().any(|it| it.home == home) || world.vms.ids().any(|vm| world.has_files_on(vm, home));
    let files = if has_files { world.disk_files() } else { Vec::new() };
    files.into_iter().filter(|it| it.vhd.home == home).flat_map(|it| it.lengths).chain([WINDOWS]).sum()
}

/// `written` is where a cmdlet has just put a virtual disk.
pub(crate) fn report_if_system_drive_is_full(run: &mut Invocation<'_>, written: Option<VmHome>) {
    if let Some(VmHome::Local(host)) = written
        && run.world().vm_of(host).is_none()
        && used_on_system_drive(run.world(), host) > SYSTEM_DRIVE
    {
        let what = format!(
            "Drive C: of {} is full, but the lab continues to write to it.",
            run.world().host_name(host)
        );
        run.differs(&what, "On Windows, the write fails. In the lab, the system drive never refuses a file.");
    }
}

/// The name of a volume in the storage provider of a machine. Before Windows Server 2016 it is the path, as public
/// output of `Get-Volume` from 2015 shows.
pub(super) fn object_id(world: &World, host: HostId, path: &str) -> String {
    if lab_cluster::tool_rules(world.hosts[host].version).nt_version < (10, 0) {
        return path.to_owned();
    }
    let (name, provider) = (world.host_name(host), guid(world.seed, GuidKind::Machine, host.0));
    format!(
        r#"{{1}}\\{name}\root/Microsoft/Windows/Storage/Providers_v2\WSP_Volume.ObjectId="{{{provider}}}:VO:{path}""#
    )
}
