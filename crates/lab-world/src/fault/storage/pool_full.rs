//! Other users fill an array's pool, so its thin LUNs cannot grow.

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_ask};
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "PoolFull",
    title: "Fill the pool",
    happened: "The pool of {it} became full.",
    about: "Writes to thin LUNs fail when the pool is full, although each LUN still shows free space.", // S3-16
    strikes: FaultTargetKind::Array,
    momentary: false,
    admit: nothing_to_ask,
    inject: |world, target, cx| set_target_full(world, target, true, cx),
    clear: |world, target, cx| set_target_full(world, target, false, cx),
};

fn set_target_full(world: &mut World, target: FaultTarget, full: bool, cx: &mut Cx<'_>) {
    if let FaultTarget::Array(array) = target {
        world.set_pool_full(array, full);
        world.on_storage_changed(cx);
    }
}
