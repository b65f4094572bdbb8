//! Storage Spaces Direct as labels and marks.

use lab_charts::Spec;
use lab_charts::chart::capacity::Capacity;
use lab_units::LunId;
use lab_view::storage::is_pool_stopped;
use lab_world::World;
use lab_world::spaces::{Drive, DriveState, PoolState, Spaces, TierSpec, Usage, Volume, VolumeState};

use super::object::ObjectRef;
use super::view_model::{capitalize, lun_mark_of};
use crate::widget::status::Mark;

pub(crate) fn pool_of(world: &World) -> Option<ObjectRef> {
    world.spaces()?.pool.as_ref()?;
    world.arrays.ids().find(|id| world.is_pool(*id)).map(ObjectRef::Array)
}

pub(crate) fn has_only_pool(world: &World) -> bool {
    world.spaces_cluster().is_some() && world.arrays.ids().all(|id| world.is_hidden_array(id))
}

/// True for the array and the LUNs that stand for the pool and its volumes.
pub(crate) fn is_stand_in(world: &World, object: ObjectRef) -> bool {
    matches!(object, ObjectRef::Array(id) if world.is_pool(id))
        || matches!(object, ObjectRef::Lun(id) if world.is_virtual_disk(id))
}

pub(crate) fn pool_mark(world: &World, spaces: &Spaces) -> (Mark, &'static str) {
    match spaces.pool_state() {
        _ if is_pool_stopped(world) => (Mark::Off, "offline"),
        PoolState::Ok => (Mark::Ok, "online"),
        PoolState::Degraded => (Mark::Warn, "degraded"),
        PoolState::ReadOnly => (Mark::Warn, "read-only"),
        PoolState::NoQuorum => (Mark::Bad, "no pool quorum"),
    }
}

pub(crate) fn votes(spaces: &Spaces) -> String {
    let votes = spaces.votes();
    format!("{} of {}, {} needed", votes.present, votes.total, votes.needed)
}

pub(crate) fn volume_mark(state: VolumeState) -> (Mark, &'static str) {
    match state {
        VolumeState::Ok => (Mark::Ok, "healthy"),
        VolumeState::Reduced { is_in_service: true, .. } => (Mark::Moving, "being repaired"),
        VolumeState::Reduced { .. } => (Mark::Warn, "copies missing"),
        VolumeState::NoRedundancy => (Mark::Bad, "no current copy"),
        VolumeState::Detached(_) => (Mark::Bad, "detached"),
    }
}

/// The state of its copies, unless the cluster has worse to report.
pub(crate) fn disk_mark(world: &World, lun: LunId) -> (Mark, &'static str) {
    let in_cluster = lun_mark_of(world, lun);
    let copies = world
        .spaces()
        .zip(world.virtual_disk(lun))
        .filter(|_| !matches!(in_cluster.0, Mark::Bad | Mark::Off));
    copies.map_or(in_cluster, |(spaces, volume)| volume_mark(spaces.volume_state(volume)))
}

pub(crate) fn resiliency(volume: &Volume) -> String {
    capitalize(&volume.tiers.iter().map(|tier| tier.resiliency.name()).collect::<Vec<_>>().join(" and "))
}

pub(crate) fn drive_mark(world: &World, spaces: &Spaces, drive: &Drive) -> (Mark, &'static str) {
    let lacks_copies = |it: &&Volume| {
        it.tiers.iter().map(|tier| tier.run(drive.id)).any(|run| run.stale + run.unwritten > 0)
    };
    let behind = || spaces.volumes.iter().filter(lacks_copies);
    match spaces.drive_state(drive) {
        DriveState::Failed => (Mark::Bad, "failed"),
        DriveState::Lost if drive.is_pooled() && is_pool_stopped(world) => (Mark::Off, "offline"),
        DriveState::Lost => (Mark::Bad, "lost"),
        DriveState::InMaintenance => (Mark::Warn, "in maintenance"),
        DriveState::WithoutCache => (Mark::Warn, "cache lost"),
        DriveState::Slow => (Mark::Warn, "slow"),
        DriveState::Ok if !drive.is_pooled() => (Mark::Off, "not pooled"),
        DriveState::Ok if drive.retired.is_some() => (Mark::Off, "retired"),
        DriveState::Ok if behind().filter_map(|it| spaces.job(it)).any(|job| !job.is_suspended) => {
            (Mark::Moving, "receiving copies")
        }
        DriveState::Ok if behind().next().is_some() => (Mark::Warn, "lacks copies"),
        DriveState::Ok => (Mark::Ok, "OK"),
    }
}

pub(crate) fn usage(drive: &Drive) -> &'static str {
    match drive.usage {
        _ if drive.retired.is_some() => "Retired",
        Usage::Capacity => "Capacity",
        Usage::Cache => "Cache",
        Usage::New | Usage::Removed => "Not in the pool",
    }
}

/// Where the raw capacity goes, if volumes of this kind fill the rest of the pool.
pub(crate) fn capacity(spaces: &Spaces, kind: &TierSpec) -> Capacity {
    let (spaces, pool) = (&without_failures(spaces), spaces.capacity());
    let tier = spaces.empty_tier(kind, &[]).ok();
    let in_volumes: u64 = spaces.volumes.iter().flat_map(|it| &it.tiers).map(|it| it.allocated().0).sum();
    let stranded = spaces.stranded(kind).unwrap_or(pool.free()).min(pool.free()).0;
    // Less than one stripe is only rounding.
    let stripe = tier.as_ref().map_or(0, |it| it.layout.pieces() * lab_world::spaces::SLAB.0);
    let stranded = if stranded < stripe { 0 } else { stranded };
    let reserve = pool.reserve.0.min(pool.free().0 - stranded);
    let rest = pool.free().0 - stranded - reserve;
    let free = tier.as_ref().map_or(0, |it| rest / stripe * it.layout.stripe().0);
    Capacity {
        resiliency: tier.map_or("any resiliency", |it| it.resiliency.name()).to_owned(),
        cache: pool.cache.0,
        reserve,
        stranded,
        copies: pool.size.0.saturating_sub(reserve + stranded + in_volumes + free),
        in_volumes,
        free,
    }
}

pub(crate) fn capacity_chart(spaces: &Spaces, kind: &TierSpec) -> Spec {
    Spec::Capacity(capacity(spaces, kind))
}

/// A node that is away for a while changes no capacity.
fn without_failures(spaces: &Spaces) -> Spaces {
    let mut whole = spaces.clone();
    whole.nodes.iter_mut().for_each(|node| node.is_up = true);
    whole.drives.iter_mut().for_each(|drive| drive.is_in_maintenance = false);
    for drive in &spaces.drives {
        whole.set_fault(drive.id, lab_world::spaces::DriveFault::Pulled, false);
    }
    whole
}
