//! A volume of Storage Spaces Direct goes offline rather than answer with old data.

use super::Invariant;
use crate::spaces::hooks;
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "OnlineVolumeIsCurrent",
    about: "An online volume of a pool has a current copy of all its data.",
    rule: "facts: s2d R11",
    check,
    touched: |_, _| Ok(()),
};

fn check(world: &World) -> Result<(), String> {
    let Some(spaces) = world.spaces() else { return Ok(()) };
    let mut volumes =
        world.luns.iter().filter(|(_, lun)| lun.up).filter_map(|(id, _)| world.virtual_disk(id));
    volumes.try_for_each(|volume| (hooks().check_current_copy)(spaces, volume))
}
