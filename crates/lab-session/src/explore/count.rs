//! The outcome of losses in a stable cluster, counted with the cluster service's own rules instead of simulated.
//!
//! The vote table alone decides the outcome if every member works, every member reaches a witness that is stored
//! outside the hosts, and the membership would not change by itself. VMs have no effect then, so counting takes the
//! same time in any lab.
//!
//! If you add something to the simulator that can stop a node or cut it off, account for it in [`is_countable`].

use lab_cluster::{ClusterEvent, Database, Phase, Witness, WitnessHealth};
use lab_kernel::{Digest, Engine, SimDuration};
use lab_units::{NodeSet, Votes};
use lab_world::fault::{NODE_HUNG, NODE_SLOW, TROUBLE};
use lab_world::{Event, World};

use super::matrix::{Lost, Step};
use super::trial::{count_votes_of, standing, staying, total_votes};

/// With a longer latency, a regroup may outlast the time that a cluster gets to settle.
const LONGEST_LATENCY: SimDuration = SimDuration::from_millis(10);

/// The members of a stable cluster and their votes.
#[derive(Clone)]
pub(super) struct VoteCount {
    database: Database,
    members: NodeSet,
    witness: WitnessHealth,
}

impl VoteCount {
    /// `None` if more than the votes may decide the outcome. The count is valid only if [`has_stayed_stable`] holds too.
    pub(super) fn of(world: &World) -> Option<Self> {
        let (database, members) = (world.database()?, world.answering_service()?.members());
        let witness = world.witness_health(database);
        let are_votes_final =
            database.prior_votes.is_none() && database.votes == database.wanted_votes(members, witness);
        (are_votes_final && is_countable(world, database, members)).then(|| Self {
            database: database.clone(),
            members,
            witness,
        })
    }

    /// The outcome of a loss, and the count afterwards if the cluster survives.
    pub(super) fn lose(&self, lost: Lost, took: SimDuration) -> (Step, Option<Self>) {
        let has_witness = self.witness == WitnessHealth::Online;
        let count = |alive| count_votes_of(&self.database, self.members, has_witness, lost, alive, took);
        let survived = count(true);
        if survived.held < Votes(survived.total).majority().0 {
            return (count(false), None);
        }
        let members = self.members.minus(lost.nodes);
        let witness = if lost.witness { WitnessHealth::Failed } else { self.witness };
        let votes = self.database.wanted_votes(members, witness);
        let database = Database { votes, ..self.database.clone() };
        (Step { after: total_votes(&database), ..survived }, Some(Self { database, members, witness }))
    }

    /// As [`standing`], among the counts of one cluster after the same losses.
    pub(super) fn standing(&self) -> u64 {
        let mut digest = Digest::default();
        digest.plain(&self.database.votes);
        digest.finish()
    }
}

fn is_countable(world: &World, database: &Database, members: NodeSet) -> bool {
    let are_nodes_settled = staying(world) == members
        && world.is_stored_everywhere()
        && world.cluster_services().all(|it| it.phase() == Phase::Member && !it.is_forced())
        && world.node_hosts().all(|host| !world.awaits_directory(host));
    let are_networks_steady = world.flaps.is_empty()
        && world.networks.values().all(|it| it.loss_permille == 0 && it.latency <= LONGEST_LATENCY);
    let has_trouble =
        world.faults.iter().any(|it| [NODE_HUNG, NODE_SLOW].contains(&it.name) || TROUBLE.contains(&it.name));
    // Each of these may react to a loss by starting or stopping another node.
    let has_other_actor = world.cloud.is_some()
        || !world.armed.is_empty()
        || !world.sites().is_empty()
        || world.cluster().is_some_and(|cluster| cluster.updating.is_some())
        || world.node_hosts().any(|host| world.vm_of(host).is_some());
    are_nodes_settled
        && are_networks_steady
        && !has_trouble
        && !has_other_actor
        && is_witness_independent(world, database, members)
}

/// True if there is no witness, or if no loss of nodes changes whether the survivors can use it.
fn is_witness_independent(world: &World, database: &Database, members: NodeSet) -> bool {
    let is_outside_hosts = match database.witness {
        None => return true,
        Some(Witness::Disk(lun)) => {
            let array = world.luns[lun].array;
            world.server_of(array).is_none() && !world.is_hidden_array(array)
        }
        Some(Witness::FileShare | Witness::Cloud) => world.witness_host().is_none(),
    };
    let mut hosts = members.iter().filter_map(|node| world.host_of(node));
    let is_settled = match world.witness_keeper() {
        Some(_) => world.witness_answers() && hosts.all(|host| world.has_path_to_witness(host)),
        None => !world.witness_answers(),
    };
    is_outside_hosts && is_settled && !database.witness_stopped && !database.share_failed
}

/// True if `later`, a copy of `start` that has run without a loss, has kept its members, routes and votes.
pub(super) fn has_stayed_stable(start: &World, events_before: usize, later: &Engine<World>) -> bool {
    let is_change = |event: &Event| {
        matches!(
            event,
            Event::ServiceStarted(_)
                | Event::ServiceStopped { .. }
                | Event::RouteDown { .. }
                | Event::RouteUp { .. }
                | Event::Cluster {
                    note: ClusterEvent::ViewInstalled { .. }
                        | ClusterEvent::VotesAdjusted { .. }
                        | ClusterEvent::WitnessWon,
                    ..
                }
        )
    };
    !later.log().iter_from(events_before).any(|record| is_change(&record.event))
        && standing(&later.model().about(Some(start.cluster_id()))) == standing(start)
}
