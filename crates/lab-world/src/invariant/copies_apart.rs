//! Copies in one fault domain would be lost together.

use super::Invariant;
use crate::spaces::hooks;
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "CopiesApart",
    about: "No two copies share a fault domain, unless their volume is nested.",
    rule: "facts: s2d V3",
    check,
    touched: |_, _| Ok(()),
};

fn check(world: &World) -> Result<(), String> {
    let Some(spaces) = world.spaces() else { return Ok(()) };
    let mut volumes = spaces.volumes.iter();
    volumes.try_for_each(|volume| (hooks().check_copies_apart)(spaces, volume))
}
