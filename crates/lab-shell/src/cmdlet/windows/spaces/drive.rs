//! Physical disks (facts: s2d C3).

use lab_units::Bytes;
use lab_world::spaces::{Contents, Drive, DriveId, DriveState, Health, Media, Order, Rules, SLAB, Usage};

use super::pool::{POOL, POOL_NAME, named_pool};
use super::scope::{Scope, order};
use super::select::{
    HEALTH, ID, INPUT, NAME, Noun, OWNER, SESSION, TEXTS, check_fixed, given_of, list, targets,
};
use super::thing::Thing;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;
use crate::cmdlet::windows::hardware::FIRMWARE;
use crate::types::spaces as views;

pub(super) const DRIVES: Noun = Noun {
    what: "physical disk",
    all: |scope| {
        (0..scope.other_disks.len())
            .map(Thing::OtherDisk)
            .chain(scope.drives().map(|it| Thing::Drive(it.id)))
            .collect()
    },
};

/// No pool takes a smaller drive.
const SMALLEST: Bytes = Bytes::gib(4);
const USAGES: Kind = Kind::Choice(&["AutoSelect", "ManualSelect", "HotSpare", "Retired", "Journal"]);
pub(super) const DISKS: Param =
    Param::new("PhysicalDisks", Kind::Any, "The drives, from Get-PhysicalDisk.").required();
pub(super) const CONNECTED: Param = Param::new(
    "PhysicallyConnected",
    Kind::Switch,
    "Matches a node only with the drives that are installed in it.",
);

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-PhysicalDisk",
    synopsis: "Lists the drives and LUNs that a host sees, with their health. With Storage Spaces Direct it sees the drives of all nodes.",
    notes: &["A LUN never has CanPool set, and a lost drive has no DeviceId."],
    signature: &[
        NAME.single_in_windows(),
        Param::new("SerialNumber", TEXTS, "Only these names. Wildcards are allowed.")
            .at(1)
            .single_in_windows(),
        ID.single_in_windows(),
        Param::new("Model", TEXTS, "Only these models.").single_in_windows(),
        Param::new("CanPool", Kind::Bool, "Only the drives that can be pooled, or only those that cannot."),
        Param::new("Usage", USAGES, "Only drives with this usage. Cache drives have the usage Journal."),
        HEALTH,
        OWNER,
        CONNECTED,
        Param::new(
            "HasMetadata",
            Kind::Switch,
            "Only drives that vote in the pool's quorum. In the lab, a volume has no voting drives of its own.",
        ),
        SESSION.single_in_windows(),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\nInvoke-LabFault DriveLost -Target WP0001\n(Get-PhysicalDisk -SerialNumber WP0001).OperationalStatus",
        output: "Lost Communication",
    }],
    run: Run::Now(get_drives),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-PhysicalDisk",
    synopsis: "Retires a drive, so that its copies are rebuilt on other drives, or returns it to service.",
    signature: &[
        NAME.single_in_windows(),
        ID.single_in_windows(),
        INPUT,
        Param::new("Usage", USAGES, "Retired, or the usage that it had before."),
        Param::new("MediaType", Kind::Text, "Accepted only if the drive already has this media type."),
        SESSION,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\nGet-PhysicalDisk -SerialNumber WP0001 | Set-PhysicalDisk -Usage Retired\n(Get-PhysicalDisk -Usage Retired).SerialNumber",
        output: "WP0001",
    }],
    run: Run::Now(set_drives),
    ..WINDOWS_CMDLET
};

pub(super) const ADD: Cmdlet = Cmdlet {
    name: "Add-PhysicalDisk",
    synopsis: "Adds drives to the pool. By default, the pool claims new drives automatically after a minute.",
    signature: &[POOL_NAME, POOL, DISKS, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\nAdd-LabDrive N1 -Media SSD -Size 2TB\nAdd-PhysicalDisk -StoragePoolFriendlyName S2D* -PhysicalDisks (Get-PhysicalDisk -CanPool $true)\n@(Get-PhysicalDisk -CanPool $true).Count",
        output: "0",
    }],
    run: Run::Now(add_drives),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-PhysicalDisk",
    synopsis: "Removes drives from the pool once they hold no data.",
    signature: &[POOL_NAME, POOL, DISKS, SESSION],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d\n$drive = Get-PhysicalDisk -SerialNumber WP0001\n$drive | Set-PhysicalDisk -Usage Retired\nAdd-LabDrive N1 -Media SSD -Size 2TB\nWait-Lab 4h\nRemove-PhysicalDisk -StoragePoolFriendlyName S2D* -PhysicalDisks $drive\n(Get-PhysicalDisk -CanPool $true).SerialNumber",
        output: "WP0001",
    }],
    run: Run::Now(remove_drives),
    ..WINDOWS_CMDLET
};

pub(super) const RESET: Cmdlet = Cmdlet {
    name: "Reset-PhysicalDisk",
    synopsis: "Erases a drive that is not in the pool, so that it can be pooled.",
    signature: &[NAME.single_in_windows(), ID.single_in_windows(), INPUT, SESSION.single_in_windows()],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d -Bare\nAdd-LabDrive N1 -Media SSD -Contents OtherPool\nGet-PhysicalDisk | Reset-PhysicalDisk\n(Get-PhysicalDisk).CanPool",
        output: "True",
    }],
    run: Run::Now(reset),
    ..WINDOWS_CMDLET
};

fn get_drives(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let has_drives = world.spaces().is_some() || world.luns.ids().any(|lun| world.is_local_drive(lun));
    let is_of_array = |lun| !world.is_local_drive(lun) && world.virtual_disk(lun).is_none();
    if has_drives
        && world.luns.iter().any(|(id, it)| it.table.is_none() && !it.granted.is_empty() && is_of_array(id))
    {
        run.differs_slightly(
            "In the lab, no LUN can be pooled. On Windows, a blank one may have CanPool True.",
        );
    }
    if run.value("CanPool").is_some() && !has_drives {
        run.gap("The lab models CanPool only where hosts have local drives.", "Add-LabDrive adds some.");
    }
    list(run, &DRIVES)
}

fn set_drives(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (scope, things) = targets(run, &DRIVES)?;
    let is_plain =
        |it: &Thing| matches!(it, Thing::OtherDisk(at) if scope.is_candidate(&scope.other_disks[*at]));
    let (plain, things): (Vec<_>, Vec<_>) = things.into_iter().partition(is_plain);
    if !plain.is_empty() {
        run.gap(
            "The lab does not change a drive that has no media type.",
            "Add-LabDrive -Media chooses the type.",
        );
    }
    for id in ids(&things)? {
        let (drive, retires) = (scope.spaces.drive(id), run.text("Usage") == Some("Retired"));
        check_fixed(
            run,
            "MediaType",
            drive.spec.media.media_type().name(),
            "Add-LabDrive -Media chooses the type.",
        )?;
        if !retires {
            let usual = if drive.usage == Usage::Cache { "Journal" } else { "AutoSelect" };
            check_fixed(
                run,
                "Usage",
                usual,
                "Enable-ClusterS2D chooses the cache, and there are no hot spares.",
            )?;
        }
        if retires || run.value("Usage").is_some() && drive.is_pooled() {
            order(run, &id.serial_number(), Order::Retire(id, retires))?;
        }
    }
    Ok(())
}

fn add_drives(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let scope = named_pool(run)?;
    order(run, scope.pool()?.name.as_str(), Order::Claim(given_drives(run, &scope)?)).map(drop)
}

fn remove_drives(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let scope = named_pool(run)?;
    for id in given_drives(run, &scope)? {
        order(run, &id.serial_number(), Order::RemoveDrive(id))?;
    }
    Ok(())
}

fn reset(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (scope, things) = targets(run, &DRIVES)?;
    for thing in things {
        // The other disks have never been in a pool, so they have nothing to reset.
        if let Thing::Drive(id) = thing {
            // Exported scripts empty such a drive this way.
            if scope.spaces.drive(id).spec.contents == Contents::Partitions {
                run.differs(
                    "In the lab, Reset-PhysicalDisk also deletes ordinary partitions.",
                    "On Windows, use Clear-Disk -RemoveData for those.",
                );
            }
            if scope.spaces.drive(id).is_pooled() {
                run.differs(
                    "The lab cannot reset a drive that the pool still lists.",
                    "Windows may wipe it. Remove the drive with Remove-PhysicalDisk first.",
                );
            }
            order(run, &id.serial_number(), Order::Wipe(id))?;
        }
    }
    Ok(())
}

pub(super) fn given_drives(run: &Invocation<'_>, scope: &Scope) -> Result<Vec<DriveId>, ErrorRecord> {
    let mut drives = ids(&given_of(run, scope, DISKS.name, &DRIVES)?)?;
    // An exported script names them as a set, so their order must not matter.
    drives.sort_unstable();
    drives.dedup();
    Ok(drives)
}

fn ids(things: &[Thing]) -> Result<Vec<DriveId>, ErrorRecord> {
    let id = |thing: &Thing| if let Thing::Drive(id) = thing { Some(*id) } else { None };
    things.iter().map(id).collect::<Option<_>>().ok_or_else(|| {
        let remedy = "Get-StorageSubSystem Cluster* | Get-PhysicalDisk lists the eligible disks.";
        invalid_argument("CannotPool", "Storage Spaces Direct cannot use one of these disks.", remedy)
    })
}

/// The system drive has no serial number.
pub(super) fn find(scope: &Scope, serial: &str) -> Option<Thing> {
    let is_it =
        |disk: &Object| disk.get("SerialNumber").and_then(Value::as_str).unwrap_or_default() == serial;
    let drive = scope.drives().find(|it| it.id.serial_number() == serial).map(|it| Thing::Drive(it.id));
    drive.or_else(|| scope.other_disks.iter().position(|it| is_it(&it.1)).map(Thing::OtherDisk))
}

/// 1001, 1002 … in the first host, 2001 … in the second.
pub(crate) fn number(drive: &Drive) -> u32 {
    (drive.host.0 + 1) * 1_000 + drive.slot
}

pub(super) fn object(scope: &Scope, drive: &Drive) -> Object {
    let (health, status) = match (scope.spaces.drive_state(drive), drive.spec.contents) {
        (DriveState::Ok, Contents::OtherPool) => (Health::Unhealthy, &["Unrecognized Metadata"][..]),
        (state, _) => state.in_windows(),
    };
    let usage = match drive.usage {
        _ if drive.retired.is_some() => "Retired",
        Usage::Cache => "Journal",
        Usage::New | Usage::Removed | Usage::Capacity => "Auto-Select",
    };
    let slabs: u64 =
        scope.spaces.volumes.iter().flat_map(|it| &it.tiers).map(|it| it.run(drive.id).slabs).sum();
    // Facts: s2d C3.
    let has_number = scope.spaces.drive_state(drive) != DriveState::Lost;
    let object = scope
        .object("PhysicalDisk", drive.spec.model.as_str(), health, status)
        .with("UniqueId", scope.unique_id("PhysicalDisk", &drive.id.serial_number()))
        .with("DeviceId", has_number.then(|| number(drive).to_string()))
        .with("SerialNumber", drive.id.serial_number())
        .with("MediaType", drive.spec.media.media_type().name())
        .with("BusType", if drive.spec.media == Media::Nvme { "NVMe" } else { "SAS" })
        .with("CanPool", drive.can_pool())
        .with("CannotPoolReason", cannot_pool_reason(drive))
        .with("Usage", usage)
        .with("Size", drive.spec.size.0)
        .with("AllocatedSize", if drive.usage == Usage::Cache { drive.spec.size.0 } else { slabs * SLAB.0 })
        .with("VirtualDiskFootprint", slabs * SLAB.0)
        .with("Manufacturer", "WOLFPACK")
        .with("Model", drive.spec.model.as_str())
        .with("FirmwareVersion", FIRMWARE)
        .with("SlotNumber", drive.slot)
        .with("PhysicalLocation", location(scope, drive))
        .with_hidden("Type", "PhysicalDisk");
    with_view(scope, object)
}

pub(super) fn location(scope: &Scope, drive: &Drive) -> String {
    format!("{} : Slot {}", scope.world.host_name(drive.host), drive.slot)
}

/// Facts: s2d S3.
fn cannot_pool_reason(drive: &Drive) -> Option<&'static str> {
    match drive.spec.contents {
        _ if drive.is_pooled() => Some("In a Pool"),
        _ if drive.is_broken() => Some("Not Healthy"),
        Contents::OtherPool => Some("Not Healthy"),
        Contents::Partitions => Some("Insufficient Capacity"),
        Contents::Empty => None,
    }
}

/// A plain local drive is among the other disks until Storage Spaces Direct claims it.
pub(super) fn other(scope: &Scope, at: usize) -> Object {
    let (host, disk) = scope.other_disks[at].clone();
    if scope.spaces.drives.is_empty() && scope.world.plain_drives(host).next().is_none() {
        return disk;
    }
    let serial = disk.get("SerialNumber").cloned().filter(Value::is_true);
    let plain = scope.plain_drive(host, &disk);
    let can_pool = plain.as_ref().is_some_and(|it| it.contents == Contents::Empty && it.size >= SMALLEST);
    let reason = (serial.is_none() || plain.is_some() && !can_pool).then_some("Insufficient Capacity");
    let disk = disk.with("SerialNumber", serial).with("CanPool", can_pool).with("CannotPoolReason", reason);
    if scope.spaces.drives.is_empty() { disk } else { with_view(scope, disk) }
}

fn with_view(scope: &Scope, disk: Object) -> Object {
    // The first column got its present title together with the repair speeds.
    disk.viewed(match (Rules::of(scope.version()).repair_speed, scope.has_newer_tools()) {
        (true, _) => &views::DRIVE,
        (false, true) => &views::DRIVE_2019,
        (false, false) => &views::DRIVE_2016,
    })
}
