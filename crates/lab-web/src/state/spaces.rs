//! Storage Spaces Direct as labels and marks.

use lab_charts::Spec;
use lab_charts::chart::capacity::Capacity;
pub(crate) use lab_view::mark::pool::{drive_mark, pool_mark, volume_mark};
use lab_world::World;
use lab_world::spaces::{Drive, Spaces, TierSpec, Usage, Volume};

use super::object::ObjectRef;
use super::view_model::capitalize;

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

pub(crate) fn votes(spaces: &Spaces) -> String {
    let votes = spaces.votes();
    format!("{} of {}, {} needed", votes.present, votes.total, votes.needed)
}

pub(crate) fn resiliency(volume: &Volume) -> String {
    capitalize(&volume.tiers.iter().map(|tier| tier.resiliency.name()).collect::<Vec<_>>().join(" and "))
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
