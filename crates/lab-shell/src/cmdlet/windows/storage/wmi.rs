//! Disks and volumes for WMI, and the namespace of the Storage module (facts: wmi §2).

use super::disk::disk_object;
use super::get_volume::{mount_point, system_volume, volumes};
use super::system_disk;
use super::volume::{data_partition, partition_object, volume_object};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::nt_version;
use crate::cmdlet::windows::hardware::FIRMWARE;
use crate::cmdlet::windows::spaces::wmi as spaces;
use crate::cmdlet::windows::system::cim::instance::WORD_FOR_NUMBER;
use crate::cmdlet::windows::system::cim::schema::{Class, Namespace, Sources};

pub(crate) const STORAGE: Namespace = Namespace {
    name: r"root\Microsoft\Windows\Storage",
    is_on: |machine| nt_version(machine.version) >= (6, 2),
    classes: &[
        Class {
            name: "MSFT_Disk",
            keys: "UniqueId",
            sources: all_disks,
            properties: "Number, FriendlyName, SerialNumber, UniqueId, Path, Guid, Signature, Manufacturer, Model, Size?,
                AllocatedSize?, NumberOfPartitions, IsOffline, IsReadOnly, IsClustered, IsBoot, IsSystem,
                HealthStatus=HealthStatus as Healthy:0/Warning:1, PartitionStyle=PartitionStyle as RAW:0/MBR:1/GPT:2,
                ProvisioningType=ProvisioningType as Thin:1/Fixed:2,
                BusType=BusType as Fibre Channel:6/iSCSI:9/SAS:10/File Backed Virtual:15/Spaces:16",
        },
        Class {
            name: "MSFT_PhysicalDisk",
            keys: "DeviceId",
            sources: spaces::DRIVES,
            properties: "*, MediaType=MediaType as Unspecified:0/HDD:3/SSD:4, Usage=Usage as Auto-Select:1/Retired:4/Journal:5,
                HealthStatus=HealthStatus as Healthy:0/Warning:1/Unhealthy:2/Unknown:5,
                OperationalStatus=OperationalStatus as OK:2/Lost Communication:13/Failed Media:53252/In Maintenance Mode:53270,
                BusType=BusType as Fibre Channel:6/iSCSI:9/SAS:10/File Backed Virtual:15/NVMe:17?",
        },
        Class {
            name: "MSFT_StorageJob",
            keys: "UniqueId",
            sources: spaces::JOBS,
            properties: "*, JobState=JobState as Running:4/Suspended:5",
        },
        Class {
            name: "MSFT_StoragePool",
            keys: "FriendlyName",
            sources: spaces::POOLS,
            properties: "*, HealthStatus=HealthStatus as Healthy:0/Warning:1/Unhealthy:2/Unknown:5,
                OperationalStatus=OperationalStatus as OK:2/Degraded:3/Read-only:53248",
        },
        Class {
            name: "MSFT_VirtualDisk",
            keys: "UniqueId",
            sources: spaces::VOLUMES,
            properties: "*, HealthStatus=HealthStatus as Healthy:0/Warning:1/Unhealthy:2/Unknown:5,
                OperationalStatus=OperationalStatus as OK:2/Degraded:3/InService:11/Detached:53250/Incomplete:53251,
                ProvisioningType=ProvisioningType as Thin:1/Fixed:2",
        },
        Class {
            name: "MSFT_Volume",
            keys: "ObjectId",
            sources: mounted_volumes,
            properties: "ObjectId, UniqueId, Path, DriveLetter, DriveType=3, FileSystem, FileSystemLabel, Size?,
                SizeRemaining?, AllocationUnitSize, HealthStatus=HealthStatus as Healthy:0/Warning:1",
        },
    ],
    associations: "", differences: &[("", WORD_FOR_NUMBER)],
};

fn disks(session: &Session, host: HostId) -> Sources {
    let world = session.world();
    Ok(world.hosts[host].disks.iter().map(|(number, disk)| disk_object(world, host, *number, disk)).collect())
}

/// With disk 0, which the system drive fills.
pub(crate) fn all_disks(session: &Session, host: HostId) -> Sources {
    let mut all = disks(session, host)?;
    all.insert(0, system_disk::object(session.world(), host));
    Ok(all)
}

/// The classes `Win32_…` do not count a reserved partition (facts: storage §4).
pub(crate) fn disk_drives(session: &Session, host: HostId) -> Sources {
    let world = session.world();
    let others = world.hosts[host].disks.iter().map(|(number, disk)| {
        let count = disk.guest_partitions + u32::from(world.luns[disk.lun].has_partition());
        disk_object(world, host, *number, disk).with("Partitions", count)
    });
    Ok([system_disk::object(world, host).with("Partitions", 1_u32)].into_iter().chain(others).collect())
}

pub(crate) fn partitions(session: &Session, host: HostId) -> Sources {
    let (world, mut all) = (session.world(), Vec::new());
    for &disk in [0].iter().chain(world.hosts[host].disks.keys()) {
        let partition =
            if disk == 0 { Some(system_volume(world, host)) } else { partition_object(world, host, disk) };
        all.extend(partition.map(|it| it.with("Id", format!("Disk #{disk}, Partition #0"))));
    }
    Ok(all)
}

/// The volumes of a machine, each with where it is mounted.
pub(crate) fn mounted_volumes(session: &Session, host: HostId) -> Sources {
    let world = session.world();
    Ok(volumes(world, host).into_iter().map(|volume| with_mount_point(world, host, volume)).collect())
}

/// The volumes that have a drive letter.
pub(crate) fn drives(session: &Session, host: HostId) -> Sources {
    let mut all = mounted_volumes(session, host)?;
    all.retain(|volume| volume.get("Drive").is_some_and(Value::is_true));
    Ok(all)
}

/// A LUN as a machine sees it: the disk, and its volume if that is online there.
pub(crate) fn disk_and_volume(world: &World, host: HostId, lun: LunId) -> Option<(Object, Option<Object>)> {
    let number = world.disk_number(host, lun)?;
    let volume = volume_object(world, host, number).map(|volume| {
        with_mount_point(world, host, volume).with("PartitionNumber", data_partition(&world.luns[lun]))
    });
    Some((disk_object(world, host, number, &world.hosts[host].disks[&number]), volume))
}

fn with_mount_point(world: &World, host: HostId, volume: Object) -> Object {
    let at = mount_point(world, host, &volume);
    let drive = at.strip_suffix('\\').filter(|drive| drive.len() == 2);
    let is_system = drive.is_some_and(|drive| drive.starts_with(world.hosts[host].system_drive));
    volume.with("Drive", drive).with("IsSystem", is_system).with("MountPoint", at.as_str())
}

/// The system drive and the LUNs, as physical disks.
pub(crate) fn physical_disks(session: &Session, host: HostId) -> Sources {
    let physical = |disk: &Object| {
        let text = |name: &str| disk.get(name).map(Value::to_string).unwrap_or_default();
        let status = if text("HealthStatus") == "Healthy" { "OK" } else { "Lost Communication" };
        let object = Object::new("PhysicalDisk")
            .with("DeviceId", text("Number"))
            .with("MediaType", "Unspecified")
            .with("FirmwareVersion", FIRMWARE)
            .with("Usage", "Auto-Select")
            // Assumed: only a drive in an enclosure has a slot (facts: s2d C3).
            .with("SlotNumber", Value::Null)
            .with("OperationalStatus", status);
        let same = [
            "FriendlyName",
            "HealthStatus",
            "Size",
            "SerialNumber",
            "UniqueId",
            "BusType",
            "Manufacturer",
            "Model",
        ];
        same.into_iter().fold(object, |object, name| match disk.get(name) {
            Some(value) => object.with(name, value.clone()),
            None => object,
        })
    };
    let is_physical = |disk: &&Object| disk.get("BusType").and_then(Value::as_str) != Some("Spaces");
    Ok(all_disks(session, host)?.iter().filter(is_physical).map(physical).collect())
}
