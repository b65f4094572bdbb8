//! The host would refuse a second copy too, but the server's own HA must not depend on that.

use super::Invariant;
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "CloudStartsOneCopy",
    about: "The management server never starts an instance whose disk is in use, unless an administrator asks it to.",
    rule: "facts: cloudstack §6",
    check,
    touched: |world, _| check(world),
};

fn check(world: &World) -> Result<(), String> {
    let Some(cloud) = &world.cloud else { return Ok(()) };
    cloud.doubled.map_or(Ok(()), |at| {
        Err(format!("the server ordered a second copy of {}", cloud.server.instance(at).name))
    })
}
