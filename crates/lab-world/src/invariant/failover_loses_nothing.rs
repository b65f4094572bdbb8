//! Only an unplanned failover to a copy that is behind may lose writes.

use super::Invariant;
use crate::sites::hooks;
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "FailoverLosesNothing",
    about: "A planned failover loses no data, nor does one to a synchronous copy that was in sync.",
    rule: "facts: replication F2, S4",
    check,
    touched: |world, touched| if touched.replication { check(world) } else { Ok(()) },
};

fn check(world: &World) -> Result<(), String> {
    world.replication().map_or(Ok(()), |model| (hooks().check_lossless_failovers)(model))
}
