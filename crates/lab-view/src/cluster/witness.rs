//! Who holds a witness, and what it needs from an administrator.

use lab_cluster::{Database, GroupState, Witness, WitnessHealth};
use lab_units::{ClusterId, HostId};
use lab_world::World;

/// Whether the cluster was given another witness, or none, after it had lost this one.
pub fn is_lost_witness_replaced(world: &World, cluster: ClusterId) -> bool {
    let present = world.about(Some(cluster)).configured_witness();
    world.lost_witnesses.get(&cluster).is_some_and(|lost| Some(*lost) != present)
}

/// The witness of the cluster in focus, if it answers but does not come online by itself.
pub fn witness_to_start(world: &World) -> Option<Witness> {
    let database = world.database()?;
    // The cluster takes a disk back within seconds.
    let stays_out = database.witness_stopped || !matches!(database.witness, Some(Witness::Disk(_)));
    let is_failed = world.witness_health(database) == WitnessHealth::Failed;
    database.witness.filter(|_| stays_out && is_failed && world.witness_answers())
}

/// The state of the witness's resource, as Windows shows it.
pub fn witness_resource_state(world: &World, database: &Database) -> GroupState {
    let leader = world.leading().filter(|it| it.database().is_some_and(|it| it.witness == database.witness));
    match world.witness_health(database) {
        _ if database.witness_stopped => GroupState::Offline,
        // A witness that is gone stays online until its holder next tries it.
        _ if leader.and_then(|it| it.witness_health()) == Some(WitnessHealth::Online) => GroupState::Online,
        WitnessHealth::Online => GroupState::Online,
        WitnessHealth::Absent | WitnessHealth::Failed => GroupState::Failed,
    }
}

/// The machine that has the witness's reservation or lock, and still reaches it. Two nodes may both believe that they do.
pub fn witness_holder(world: &World) -> Option<HostId> {
    let holder = match world.configured_witness().filter(|_| world.witness_answers())? {
        Witness::Disk(lun) => Some(HostId(world.luns[lun].unit.reservation()?.holder()?.initiator))
            .filter(|holder| world.reaches_lun(*holder, lun)),
        Witness::FileShare | Witness::Cloud => {
            world.witness_share()?.lock.filter(|holder| world.on_client_network(*holder))
        }
    }?;
    let service = world.hosts.get(holder)?.service()?;
    (service.owns_witness() || service.is_taking_witness()).then_some(holder)
}
