//! A copy can only show what its source has written.

use super::Invariant;
use crate::sites::hooks;
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "CopyNeverAhead",
    about: "A replica never shows a later moment than its source.",
    rule: "facts: replication K6",
    check,
    touched: |_, _| Ok(()),
};

fn check(world: &World) -> Result<(), String> {
    world.replication().map_or(Ok(()), |model| (hooks().check_copies_behind)(model))
}
