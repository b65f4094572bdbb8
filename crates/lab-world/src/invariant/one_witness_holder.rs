//! The witness has one vote.

use lab_cluster::Witness;
use lab_units::{ClusterId, HostId};

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "OneWitnessHolder",
    about: "At most one node with quorum holds a cluster's witness and can write to it, unless quorum was forced.",
    rule: "facts: quorum §5",
    check,
    touched,
};

fn check(world: &World) -> Result<(), String> {
    world.clusters.ids().try_for_each(|cluster| check_one(world, cluster))
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    touched.view.and_then(|host| world.cluster_of(host)).map_or(Ok(()), |cluster| check_one(world, cluster))
}

fn check_one(world: &World, cluster: ClusterId) -> Result<(), String> {
    let mut holders = world.clusters[cluster].nodes.values().filter(|host| holds_witness(world, **host));
    match (holders.next(), holders.next()) {
        (Some(a), Some(b)) if !super::is_forced(world) => {
            Err(format!("{} and {} hold the witness", world.host_name(*a), world.host_name(*b)))
        }
        _ => Ok(()),
    }
}

fn holds_witness(world: &World, host: HostId) -> bool {
    // A guest that stands still writes nothing, whatever its service last believed.
    if world.is_paused(host) {
        return false;
    }
    let service =
        world.hosts[host].service().filter(|service| service.is_quorate() && service.owns_witness());
    match service.and_then(|service| service.database()?.witness) {
        Some(Witness::Disk(lun)) => world.may_write(host, lun),
        Some(Witness::FileShare | Witness::Cloud) => !world.is_behind(host),
        None => false,
    }
}
