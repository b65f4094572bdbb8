//! Members with the same database version have the same database.

use super::{Invariant, Touched};
use crate::world::World;

pub(super) const INVARIANT: Invariant = Invariant {
    name: "SameVersionSameDatabase",
    about: "Members with the same database version have the same cluster database.",
    rule: "facts: quorum §2",
    check,
    touched,
};

/// Compares each member's database with its leader's.
fn check(world: &World) -> Result<(), String> {
    world.hosts.with_guests().ids().try_for_each(|host| check_one(world, host, true))
}

fn touched(world: &World, touched: &Touched) -> Result<(), String> {
    touched.view.map_or(Ok(()), |host| check_one(world, host, false))
}

fn check_one(world: &World, host: lab_units::HostId, groups: bool) -> Result<(), String> {
    let service = world.hosts.get(host).and_then(|machine| machine.service());
    let Some(service) = service.filter(|service| service.is_quorate()) else { return Ok(()) };
    let leader = service
        .leader()
        .and_then(|leader| world.clusters[world.cluster_of(host)?].nodes.get(&leader).copied());
    let leading = leader.and_then(|leader| world.hosts.get(leader)).and_then(|machine| machine.service());
    let Some((ours, theirs)) = service.database().zip(leading.and_then(|leading| leading.database())) else {
        return Ok(());
    };
    // Members usually share their leader's copy.
    if ours.tag != theirs.tag || std::ptr::eq(ours, theirs) {
        return Ok(());
    }
    let same = (&ours.nodes, ours.witness, ours.votes, ours.prior_votes, ours.dynamic_quorum)
        == (&theirs.nodes, theirs.witness, theirs.votes, theirs.prior_votes, theirs.dynamic_quorum)
        && (!groups || ours.groups == theirs.groups);
    if same {
        Ok(())
    } else {
        Err(format!("{} differs from its leader at {:?}", world.host_name(host), ours.tag))
    }
}
