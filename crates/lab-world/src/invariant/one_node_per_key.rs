//! Preempting a key shuts out every node that registered it.

use lab_units::HostId;
use lab_units::map::Map;
use lab_units::scsi::PrKey;

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "OneNodePerKey",
    about: "No two nodes register the same reservation key, even if they are in different clusters.",
    rule: "facts: storage §3",
    check,
    touched,
};

fn check(world: &World) -> Result<(), String> {
    // Within one cluster the node numbers differ.
    if world.clusters.len() < 2 {
        return Ok(());
    }
    let mut users: Map<PrKey, HostId> = Map::new();
    for (nexus, key) in world.luns.values().flat_map(|lun| lun.unit.registrations()) {
        let host = HostId(nexus.initiator);
        // Any key may be registered by hand.
        if world.key_of(host) == Some(key)
            && let Some(other) = users.insert(key, host).filter(|other| *other != host)
        {
            return Err(format!(
                "{} and {} use the key {:#x}",
                world.host_name(other),
                world.host_name(host),
                key.0
            ));
        }
    }
    Ok(())
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    touched.lun.map_or(Ok(()), |_| check(world))
}
