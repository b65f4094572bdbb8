//! Cluster Shared Volumes as the console shows them.

use lab_cluster::{Database, Group};
use lab_units::CsvId;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::without;
use crate::cmdlet::windows::cluster::object_ref;
use crate::cmdlet::windows::cluster::resources::resource::state_word;
use crate::cmdlet::windows::guid::{GuidKind, cluster_guid, guid};
use crate::cmdlet::windows::storage::volume::data_partition;
use crate::lab::Handle;
use crate::types::enums;

/// The volumes with their names, by name.
pub(crate) fn volumes(world: &World) -> Vec<(Name, CsvId)> {
    let mut all: Vec<_> = world.volumes().map(|(id, csv)| (find::disk_name(world, csv.lun), id)).collect();
    lab_script::ops::sort_by_key(&mut all, Clone::clone);
    all
}

pub(super) fn group(world: &World, csv: CsvId) -> Option<GroupId> {
    world.csvs.get(csv).map(|csv| csv.group)
}

/// A volume as the console shows it: its node is the coordinator.
pub(crate) fn volume_object(world: &World, database: &Database, csv: CsvId) -> Object {
    let volume = &world.csvs[csv];
    let disk = &world.luns[volume.lun];
    let group = database.groups.get(&volume.group);
    let used = world.used_space(volume.lun);
    let free = disk.volume_size().saturating_sub(used).0;
    let path = format!(r"C:\ClusterStorage\{}", volume.folder);
    let partition = Object::new("ClusterSharedVolumePartition")
        .shown_as("Microsoft.FailoverClusters.PowerShell.ClusterDiskPartitionInfo")
        .with("Name", device_name(world, csv))
        .with("FileSystem", if lab_cluster::tool_rules(database.version).csvfs { "CSVFS" } else { "NTFS" })
        .with("Size", disk.volume_size().0)
        .with("FreeSpace", free)
        .with("UsedSpace", used.0)
        .with("PercentFree", percent(free, disk.volume_size().0))
        .with("MountPoints", vec![path.as_str()])
        .with("PartitionNumber", data_partition(disk))
        .with("IsFormatted", true)
        .with("IsNtfs", !lab_cluster::tool_rules(database.version).csvfs)
        .with("IsCompressed", false)
        .with("IsDirty", disk.volume().is_some_and(|volume| volume.damaged))
        .with("DriveLetter", "")
        .with("DriveLetterMask", 0_u32)
        .with("HasDriveLetter", false);
    let fault = match group.is_some_and(is_online) {
        _ if volume.maintenance => "InMaintenance",
        false => "NoAccess",
        true if world.is_redirected(csv) => "NoDirectIO",
        true => "NoFaults",
    };
    let info = Object::new("ClusterSharedVolumeInfo")
        .shown_as(path.as_str())
        .with("FriendlyVolumeName", path)
        .with("Partition", partition)
        .with("PartitionNumber", data_partition(disk))
        .with("FaultState", enums::VOLUME_FAULT.value(fault))
        .with("MaintenanceMode", volume.maintenance)
        .with("RedirectedAccess", world.is_redirected(csv))
        // Windows has these two only on the partition object.
        .with("Size", disk.volume_size().0)
        .with("FreeSpace", free);
    let name = find::disk_name(world, volume.lun);
    let owner = group.map(|group| object_ref::node(world, group.owner));
    without("ClusterSharedVolume", "Cluster OwnerGroup ResourceType FriendlyVolumeName Path Size FreeSpace")
        .with("Name", name.as_str())
        .with("State", enums::RESOURCE_STATE.value(group.map_or("Offline", |group| state_word(group.state))))
        .with("OwnerNode", owner.clone())
        .with("SharedVolumeInfo", info)
        .with("MaintenanceMode", volume.maintenance)
        .with("Id", cluster_guid(world, GuidKind::Disk, volume.lun.0))
        // The heading of a column in Windows.
        .with("Node", owner)
        .live(Handle::ClusterSharedVolume(name.to_string()))
}

fn is_online(group: &Group) -> bool {
    matches!(group.state, GroupState::Online | GroupState::Moving)
}

/// Rounded as in Windows.
fn percent(part: u64, whole: u64) -> f64 {
    let exact = part as f64 * 100.0 / whole.max(1) as f64;
    (exact * 100_000.0).round() / 100_000.0
}

/// The volume's GUID path.
pub(super) fn device_name(world: &World, csv: CsvId) -> String {
    format!(r"\\?\Volume{{{}}}\", guid(world.seed, GuidKind::Volume, csv.0))
}
