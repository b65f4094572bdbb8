//! The pool of Storage Spaces Direct, its volumes and its drives.

use std::borrow::Cow;

use lab_units::LunId;
use lab_world::World;
use lab_world::spaces::{Detached, Drive, DriveState, Job, JobKind, PoolState, Spaces, Volume, VolumeState};

use super::{Mark, lun_mark, lun_mark_of};
use crate::storage::{LunState, is_pool_stopped, lun_state};

/// No drive of a stopped cluster answers. Only what would still be missing after a start is a loss.
fn with_cluster_started<'a>(world: &World, spaces: &'a Spaces) -> Cow<'a, Spaces> {
    let mut spaces = Cow::Borrowed(spaces);
    if is_pool_stopped(world) {
        spaces.to_mut().nodes.iter_mut().for_each(|node| node.is_up = true);
    }
    spaces
}

/// Whether the LUN is a virtual disk that lacks nothing but its cluster, which was stopped.
pub(crate) fn is_only_stopped(world: &World, lun: LunId) -> bool {
    let Some((spaces, volume)) = world.spaces().zip(world.virtual_disk(lun)) else { return false };
    is_pool_stopped(world) && describe_loss(&with_cluster_started(world, spaces), volume).is_none()
}

pub fn pool_mark(world: &World, spaces: &Spaces) -> (Mark, &'static str) {
    match with_cluster_started(world, spaces).pool_state() {
        PoolState::NoQuorum => (Mark::Bad, "no quorum"),
        _ if is_pool_stopped(world) => (Mark::Off, "offline"),
        PoolState::Ok => (Mark::Ok, "healthy"),
        PoolState::Degraded => (Mark::Warn, "degraded"),
        PoolState::ReadOnly => (Mark::Warn, "read-only"),
    }
}

/// As [`lun_mark_of`], but a virtual disk also tells of its copies.
pub(crate) fn disk_mark(world: &World, lun: LunId) -> (Mark, &'static str) {
    match world.spaces().zip(world.virtual_disk(lun)) {
        Some((spaces, volume)) => volume_mark(world, spaces, volume),
        None => lun_mark_of(world, lun),
    }
}

/// A loss comes first, then what the cluster does with the volume, then the state of its copies.
pub fn volume_mark(world: &World, spaces: &Spaces, volume: &Volume) -> (Mark, &'static str) {
    if let Some(words) = describe_loss(&with_cluster_started(world, spaces), volume) {
        return (Mark::Bad, words);
    }
    let access = world.lun_of_virtual_disk(&volume.name).map(|lun| lun_state(world, lun));
    match (access, spaces.job(volume)) {
        _ if volume.is_stopped => (Mark::Off, "taken offline"),
        _ if is_pool_stopped(world) => (Mark::Off, "offline"),
        (Some(access), _) if !matches!(access, LunState::Online | LunState::Redirected) => lun_mark(access),
        (_, Some(job)) if job.is_suspended => (Mark::Warn, "repair suspended, no drive to copy to"),
        (_, Some(Job { kind: JobKind::Repair, .. })) => (Mark::Moving, "repairing"),
        (_, Some(Job { kind: JobKind::Rebalance, .. })) => (Mark::Moving, "rebalancing"),
        (_, None) if spaces.volume_state(volume) == VolumeState::Ok => (Mark::Ok, "healthy"),
        (_, None) => (Mark::Warn, "copies missing, still online"),
    }
}

/// Why a volume cannot be online, even if an administrator wants it to be.
fn describe_loss(spaces: &Spaces, volume: &Volume) -> Option<&'static str> {
    Some(match spaces.volume_state(volume) {
        VolumeState::Ok | VolumeState::Reduced { .. } => return None,
        VolumeState::Detached(Detached::MajorityDisksUnhealthy) => "offline, the pool has no quorum",
        _ if spaces.has_lost_data(volume) => "offline, data lost",
        VolumeState::NoRedundancy => "offline, its copies are out of date",
        VolumeState::Detached(Detached::Incomplete) => "offline, too many copies missing",
        VolumeState::Detached(Detached::ByPolicy) if volume.is_scanning => "offline, being scanned",
        VolumeState::Detached(Detached::ByPolicy) if volume.needs_scan => "offline, needs a scan",
        VolumeState::Detached(Detached::ByPolicy) => return None,
    })
}

/// The drive itself, whatever the state of the copies on it. `is_stopped` is [`is_pool_stopped`].
pub fn drive_health(spaces: &Spaces, drive: &Drive, is_stopped: bool) -> (Mark, &'static str) {
    match spaces.drive_state(drive) {
        DriveState::Failed => (Mark::Bad, "failed"),
        _ if drive.is_broken() => (Mark::Bad, "pulled out"),
        _ if is_stopped && drive.is_pooled() => (Mark::Off, "offline"),
        DriveState::Lost => (Mark::Bad, "does not answer"),
        DriveState::WithoutCache => (Mark::Bad, "cache lost"),
        DriveState::InMaintenance => (Mark::Warn, "in maintenance"),
        DriveState::Slow => (Mark::Warn, "slow"),
        DriveState::Ok if !drive.is_pooled() => (Mark::Off, "not pooled"),
        DriveState::Ok if drive.retired.is_some() => (Mark::Off, "retired"),
        DriveState::Ok => (Mark::Ok, "OK"),
    }
}

/// As [`drive_health`], but a healthy drive also tells of its copies. The picture draws those instead.
pub fn drive_mark(world: &World, spaces: &Spaces, drive: &Drive) -> (Mark, &'static str) {
    let behind = || spaces.volumes.iter().filter(|volume| lacks_copies(drive, volume));
    match drive_health(spaces, drive, is_pool_stopped(world)) {
        (Mark::Ok, _) if behind().filter_map(|it| spaces.job(it)).any(|job| !job.is_suspended) => {
            (Mark::Moving, "receiving copies")
        }
        (Mark::Ok, _) if behind().next().is_some() => (Mark::Warn, "lacks copies"),
        health => health,
    }
}

/// Whether some of the volume's copies on this drive are out of date, or not written yet.
pub fn lacks_copies(drive: &Drive, volume: &Volume) -> bool {
    volume.tiers.iter().map(|tier| tier.run(drive.id)).any(|run| run.stale + run.unwritten > 0)
}

pub fn trouble(world: &World) -> Option<&'static str> {
    let own = world.spaces().filter(|_| world.spaces_cluster() == Some(world.cluster_id()))?;
    worst(own).map(|_| "A volume is not healthy.")
}

/// The volume that is worst off, of those that are not healthy.
pub fn worst(spaces: &Spaces) -> Option<&Volume> {
    let sick =
        spaces.volumes.iter().filter(|it| !it.is_stopped && spaces.volume_state(it) != VolumeState::Ok);
    sick.min_by_key(|it| (it.is_history(), spaces.volume_state(it).is_online(), spaces.spare_copies(it)))
}
