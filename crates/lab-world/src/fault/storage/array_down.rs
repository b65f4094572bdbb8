//! A whole array goes down: every LUN on it stops answering.

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_ask};
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "ArrayDown",
    title: "Switch the array off",
    happened: "The array {it} went down.",
    about: "Without redundant storage one array is a single point of failure for every VM on it.",
    strikes: FaultTargetKind::Array,
    momentary: false,
    admit: nothing_to_ask,
    inject: |world, target, cx| set_target_up(world, target, false, cx),
    clear: |world, target, cx| set_target_up(world, target, true, cx),
};

fn set_target_up(world: &mut World, target: FaultTarget, up: bool, cx: &mut Cx<'_>) {
    if let FaultTarget::Array(array) = target {
        world.set_array_up(array, up);
        world.on_storage_changed(cx);
    }
}
