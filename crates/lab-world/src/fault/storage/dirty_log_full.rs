//! The log in which a volume tracks its changed regions is full (facts: s2d T3).

use crate::fault::{FaultTarget, FaultTargetKind, Kind};
use crate::refusal::Refusal;
use crate::spaces::hooks;
use crate::world::World;

pub(crate) const KIND: Kind = Kind {
    name: "DirtyRegionLogFull",
    title: "Fill a volume’s dirty region log",
    happened: "The dirty region log of a volume of {it} filled up.",
    about: "The oldest volume is detached, although its drives are healthy, until a scan has checked its copies.",
    strikes: FaultTargetKind::Cluster,
    momentary: false,
    admit,
    inject: |world, _, cx| (hooks().set_log_full)(world, true, cx),
    clear: |world, _, cx| (hooks().set_log_full)(world, false, cx),
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let is_own = world.spaces_cluster().map(FaultTarget::Cluster) == Some(target);
    if is_own && world.luns.ids().any(|lun| world.virtual_disk(lun).is_some()) {
        Ok(())
    } else {
        Err(Refusal::NoVirtualDisk)
    }
}
