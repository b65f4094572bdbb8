//! Invariants, which must hold at every instant: one file each, one line in [`ALL`].

mod cloud_knows_only_reports;
mod cloud_starts_one_copy;
mod copies_apart;
mod copy_adds_up;
mod copy_never_ahead;
mod failover_loses_nothing;
mod guard;
mod memory_fits;
mod one_host_per_vm;
mod one_node_per_key;
mod one_node_per_service;
mod one_owner_per_disk;
mod one_quorate_partition;
mod one_view_per_regroup;
mod one_witness_holder;
mod online_volume_is_current;
mod pool_not_exceeded;
mod roles_need_a_service;
mod same_version_same_database;
mod touched;
mod vm_disk_on_one_host;
mod vm_with_its_disk;
mod votes_fit;
mod watch;

pub use guard::{Finding, Guard};
pub use touched::Touched;
pub use watch::Watch;

use crate::world::World;

/// One property of the World.
#[derive(Debug)]
pub struct Invariant {
    /// The invariant's name on the console.
    pub name: &'static str,
    /// The invariant in one sentence.
    pub about: &'static str,
    /// Where the invariant comes from: a row of `docs/facts`.
    pub rule: &'static str,
    /// Returns `Err` with a description of the violation.
    pub check: fn(&World) -> Result<(), String>,
    /// The same, looking only at what was touched.
    pub touched: fn(&World, &Touched) -> Result<(), String>,
}

// Not a static, which would be compiled into the unit tests with all that it calls.
pub const ALL: &[Invariant] = &[
    cloud_knows_only_reports::INVARIANT,
    cloud_starts_one_copy::INVARIANT,
    copies_apart::INVARIANT,
    copy_adds_up::INVARIANT,
    copy_never_ahead::INVARIANT,
    failover_loses_nothing::INVARIANT,
    memory_fits::INVARIANT,
    one_host_per_vm::INVARIANT,
    one_node_per_key::INVARIANT,
    one_node_per_service::INVARIANT,
    one_owner_per_disk::INVARIANT,
    one_quorate_partition::INVARIANT,
    one_view_per_regroup::INVARIANT,
    one_witness_holder::INVARIANT,
    online_volume_is_current::INVARIANT,
    pool_not_exceeded::INVARIANT,
    roles_need_a_service::INVARIANT,
    same_version_same_database::INVARIANT,
    vm_disk_on_one_host::INVARIANT,
    vm_with_its_disk::INVARIANT,
    votes_fit::INVARIANT,
];

/// Forcing quorum while another partition runs risks two owners (facts: quorum §6, KB258078).
fn is_forced(world: &World) -> bool {
    world
        .hosts
        .with_guests()
        .iter()
        .any(|(id, host)| host.service().is_some_and(|it| runs_by_force(world, id, it)))
}

/// An evicted node that was forced stays apart even when it has a majority of its old votes: nobody listens to it.
/// So does a forced site with new weights, until it meets the nodes that still have the old ones (facts: quorum Q68).
fn runs_by_force(world: &World, host: lab_units::HostId, service: &lab_cluster::ClusterService) -> bool {
    let peers =
        world.hosts.with_guests().iter().filter(|(id, _)| world.cluster_of(*id) == world.cluster_of(host));
    let is_apart = |peer: &lab_cluster::ClusterService| {
        peer.generation().is_some() && peer.generation() < service.generation()
            || peer.database().is_some_and(|it| !it.nodes.contains_key(&service.me()))
    };
    service.is_forced() || service.was_forced() && peers.filter_map(|(_, peer)| peer.service()).any(is_apart)
}

/// A property that does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    pub name: &'static str,
    pub by: String,
}

/// Checks all of them.
pub fn broken(world: &World) -> Vec<Broken> {
    let check = |invariant: &Invariant| {
        let by = (invariant.check)(world).err()?;
        Some(Broken { name: invariant.name, by })
    };
    ALL.iter().filter_map(check).collect()
}
