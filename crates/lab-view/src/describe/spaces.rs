//! The events of Storage Spaces Direct.

use lab_units::Name;
use lab_world::World;
use lab_world::spaces::{Detached, DriveId, DriveState, Event, JobKind, PoolState, VolumeState};

use super::Description;

pub fn describe<'a>(world: &'a World, event: &Event) -> Description<'a> {
    let new = |name| Description::new(world, name);
    let of_drive = |name, drive: &DriveId| {
        new(name).field("drive", &drive.serial_number()).detail("it", &drive_name(world, *drive))
    };
    let of_volume = |name, volume: &Name| new(name).field("volume", volume);
    let of_job = |name, volume, kind| {
        of_volume(name, volume).field("job", &if kind == JobKind::Repair { "repair" } else { "rebalance" })
    };
    match event {
        Event::DrivesAdded(host, count) => new("DrivesAdded").field("host", host).field("count", count)
            .text_either(*count == 1, "A drive was added to {host}.", "{count} drives were added to {host}."),
        Event::Enabled(on) => new("SpacesEnabled").field("on", on)
            .text_either(*on, "Storage Spaces Direct was enabled.", "Storage Spaces Direct was disabled."),
        Event::PoolAdded(pool) => new("PoolAdded").field("pool", pool).text("The pool {pool} was created."),
        Event::PoolRemoved(pool) => new("PoolRemoved").field("pool", pool).text("The pool {pool} was removed."),
        Event::DrivesPooled(count) => new("DrivesPooled").field("count", count)
            .text_either(*count == 1, "A drive joined the pool.", "{count} drives joined the pool."),
        Event::DriveRemoved(drive) => of_drive("DriveRemoved", drive).text("The drive {it} left the pool."),
        Event::Drives(host, drives, state) => {
            let which = match drives[..] {
                [drive] => format!("The drive {}", drive.serial_number()),
                _ => format!("{} drives", drives.len()),
            };
            drive_state(world, *state).field("host", host).field("count", &drives.len()).detail("drives", &which)
        }
        Event::Retired(drive, true) => of_drive("DriveRetired", drive).text("The drive {it} was retired.")
            .rule("facts: s2d J1", "The pool retires a drive that has failed, or has been missing for 15 minutes while its node is up. An administrator can also retire a drive."),
        Event::Retired(drive, false) => of_drive("DriveUsed", drive).text("The pool uses the drive {it} again."),
        Event::Stalled(drive) => of_drive("DriveStalled", drive).text("The drive {it} responded too slowly and missed writes."),
        Event::Rebound(drive) => of_drive("CacheRebound", drive).text("The drives bound to the cache drive {it} continued without it.")
            .rule("facts: s2d D7", "Writes held in a lost cache drive are recovered from the copies on other nodes."),
        Event::CacheFlushed => new("CacheFlushed").text("The cache no longer holds writes, because the other node has been down for 30 minutes."),
        Event::Maintenance(host, on) => new("StorageMaintenance").field("host", host).field("on", on)
            .text_either(*on, "The drives of {host} entered maintenance mode and receive no writes.", "The drives of {host} left maintenance mode.")
            .rule("facts: s2d M2", "In 2022 and later, draining a node puts its drives into maintenance mode, and resuming it takes them out."),
        Event::NodeEmptied(host) => new("NodeEmptied").field("host", host).text("All data has been moved off the drives of {host}."),
        Event::VoteMoved { from, to } => of_drive("PoolVoteMoved", to).detail("from", &drive_name(world, *from))
            .text("A pool vote moved from {from} to {it}."),
        Event::Pool(state, votes) => pool_state(world, *state, votes.present).field("votes", &votes.present).field("of", &votes.total)
            .detail("needed", &votes.needed)
            .rule("facts: s2d P3", "The pool has a quorum of its own. The drives vote, and their total of votes never shrinks. A witness only breaks a tie."),
        Event::OverThreshold(is_over) => new("PoolThreshold").field("over", is_over)
            .text_either(*is_over, "The pool is more than 70 % full.", "The pool is less than 70 % full again."),
        Event::VolumeAdded(volume) => of_volume("VirtualDiskAdded", volume).text("The volume {volume} was created in the pool."),
        Event::VolumeResized(volume, size) => of_volume("VirtualDiskResized", volume).detail("size", size).text("The virtual disk {volume} grew to {size}."),
        Event::VolumeRemoved(volume) => of_volume("VirtualDiskRemoved", volume).text("The volume {volume} was deleted."),
        Event::Volume(volume, state) => volume_state(world, *state).field("volume", volume),
        Event::NeedsScan(volume, needs) => of_volume("ScanNeeded", volume).field("needed", needs)
            .text_either(*needs, "{volume} needs a data integrity scan.", "{volume} no longer needs a scan."),
        Event::JobStarted(volume, kind, left) => of_job("StorageJobStarted", volume, *kind).detail("left", left)
            .text("The {job} of {volume} began, with {left} to copy."),
        Event::JobSuspended(volume) => of_volume("StorageJobSuspended", volume).text("The repair of {volume} is suspended.")
            .rule("facts: s2d J3", "A repair needs a current copy to read from, and free space on a drive that holds no other part of the stripe."),
        Event::JobEnded(volume, kind, copied) => of_job("StorageJobEnded", volume, *kind).detail("copied", copied)
            .text("The {job} of {volume} finished after copying {copied}."),
    }
}

pub fn drive_name(world: &World, id: DriveId) -> String {
    let host =
        world.spaces().and_then(|spaces| spaces.drives.get(id.0 as usize)).map(|it| world.host_name(it.host));
    format!("{} of {}", id.serial_number(), host.unwrap_or("?".into()))
}

fn drive_state(world: &World, state: DriveState) -> Description<'_> {
    let (name, text) = match state {
        DriveState::Ok => ("DrivesBack", "{drives} of {host} came back into service."),
        DriveState::Slow => ("DrivesSlow", "{drives} of {host} began to respond slowly."),
        DriveState::WithoutCache => {
            ("DrivesWithoutCache", "{drives} of {host} stopped, because a cache drive was lost.")
        }
        DriveState::InMaintenance | DriveState::Lost => {
            ("DrivesLost", "{drives} of {host} stopped answering.")
        }
        DriveState::Failed => ("DrivesFailed", "{drives} of {host} reported a media failure."),
    };
    Description::new(world, name).text(text)
}

fn pool_state(world: &World, state: PoolState, votes: u32) -> Description<'_> {
    let (name, text) = match state {
        PoolState::Ok => ("PoolHealthy", "The pool has all {of} drive votes."),
        PoolState::Degraded => {
            ("PoolDegraded", "The pool has {votes} of {of} drive votes, and needs {needed}.")
        }
        PoolState::ReadOnly => ("PoolReadOnly", "The pool was made read-only."),
        PoolState::NoQuorum if votes == 0 => {
            ("PoolQuorumLost", "The pool lost its quorum: none of its {of} voting drives answers.")
        }
        PoolState::NoQuorum => (
            "PoolQuorumLost",
            "The pool lost its quorum: it has {votes} of {of} drive votes, and needs {needed}.",
        ),
    };
    Description::new(world, name).text(text)
}

fn volume_state(world: &World, state: VolumeState) -> Description<'_> {
    let new = |name, text| Description::new(world, name).text(text);
    let counted = |name, text| {
        new(name, text).rule("facts: s2d R11", "Resiliency depends on how many nodes or racks are affected. A stale copy counts as lost until it is repaired.")
    };
    match state {
        VolumeState::Ok => new("VirtualDiskHealthy", "{volume} is healthy: all its copies are current."),
        VolumeState::Reduced { .. } => {
            counted("VirtualDiskDegraded", "{volume} is online, but some of its copies are missing.")
        }
        VolumeState::NoRedundancy => counted(
            "VirtualDiskNoRedundancy",
            "{volume} went offline: some of its data has only stale copies left.",
        ),
        VolumeState::Detached(Detached::Incomplete) => {
            counted("VirtualDiskDetached", "{volume} went offline: too many of its copies are missing.")
        }
        VolumeState::Detached(Detached::MajorityDisksUnhealthy) => {
            new("VirtualDiskDetached", "{volume} went offline with its pool.")
        }
        VolumeState::Detached(Detached::ByPolicy) => {
            new("VirtualDiskDetached", "{volume} was taken offline.")
        }
    }
}
