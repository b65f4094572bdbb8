//! A host loses its paths to all storage; everything else goes on.

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_ask};
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "StoragePathLost",
    title: "Pull the storage cable",
    happened: "The storage cable of {it} was pulled.",
    about: "A node without a path to a shared volume redirects its I/O through the coordinator. A coordinator hands the volume over.",
    strikes: FaultTargetKind::Host,
    momentary: false,
    admit: nothing_to_ask,
    inject: |world, target, cx| set_path_lost(world, target, true, cx),
    clear: |world, target, cx| set_path_lost(world, target, false, cx),
};

fn set_path_lost(world: &mut World, target: FaultTarget, lost: bool, cx: &mut Cx<'_>) {
    if let FaultTarget::Host(host) = target {
        if lost {
            world.fault_part().storage_cut.insert(host);
        } else {
            world.fault_part().storage_cut.remove(&host);
        }
        world.on_storage_changed(cx);
    }
}
