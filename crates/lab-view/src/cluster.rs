//! The cluster as a whole: its nodes, its witness and its votes.

mod health;
mod vote_words;
mod votes;
mod witness;

pub(crate) use health::is_stopped;
pub use health::unheard_nodes;
pub use health::{Standstill, standstill, trouble};
use lab_cluster::{Database, Witness};
use lab_units::{HostId, Name, NodeId, NodeSet};
use lab_world::state::Power;
use lab_world::upkeep::Stage;
use lab_world::{Command, Refusal, World};
use vote_words::Reasons;
pub use vote_words::VoteReason;
pub use votes::{Standing, Vote, VoteCount, sides, votes};
pub use witness::is_lost_witness_replaced;
pub use witness::{witness_holder, witness_resource_state, witness_to_start};

use crate::hosts::{NodeStatus, node_state};
use crate::mark::{Mark, witness_mark};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterView {
    pub name: Name,
    /// A node answers for it.
    pub quorate: bool,
    pub nodes: Vec<NodeRow>,
    pub witness: Option<WitnessRow>,
    /// The count of each side, the strongest first. There is at least one.
    pub sides: Vec<VoteCount>,
}

impl ClusterView {
    /// The count of the cluster. In a split, it is that of the strongest side.
    pub fn votes(&self) -> &VoteCount {
        &self.sides[0]
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeRow {
    pub node: NodeId,
    pub host: HostId,
    pub name: Name,
    /// The node's status as the other nodes see it: `Up`, `Down`, …
    pub status: NodeStatus,
    pub assigned: u32,
    /// The node's vote in [`ClusterView::votes`].
    pub vote: Vote,
    pub reason: VoteReason,
    /// The node's host has no power, whether the others have noticed or not.
    pub dark: bool,
    /// The node's cluster service does not run, whether the others have noticed or not.
    pub silent: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WitnessRow {
    pub name: Name,
    /// `Disk witness`, …
    pub kind: &'static str,
    pub state: (Mark, &'static str),
    /// The witness's vote in [`ClusterView::votes`].
    pub vote: Vote,
    pub reason: VoteReason,
}

pub fn cluster(world: &World) -> Option<ClusterView> {
    let (info, database, sides) = (world.cluster()?, known(world)?, sides(world));
    let count = *sides.first()?;
    let reasons = Reasons::new(world, database, count);
    let row = |(&node, &host): (&NodeId, &HostId)| NodeRow {
        node,
        host,
        name: world.host_name(host),
        status: node_status(world, node, host),
        assigned: database.nodes.get(&node).map_or(0, |entry| entry.weight),
        vote: count.vote_of(node),
        reason: reasons.of_node(node),
        dark: world.hosts[host].power == Power::Off,
        silent: world.hosts[host].service().is_none(),
    };
    let witness = database.witness.zip(reasons.of_witness()).map(|(witness, reason)| {
        let (name, kind) = match witness {
            Witness::Disk(lun) => (world.luns[lun].name.clone(), "Disk witness"),
            Witness::FileShare => (share_name(world), "File share witness"),
            Witness::Cloud => (share_name(world), "Cloud witness"),
        };
        WitnessRow { name, kind, state: witness_mark(world), vote: count.witness_vote(), reason }
    });
    Some(ClusterView {
        name: info.name.clone(),
        quorate: world.answering().is_some(),
        nodes: info.nodes.iter().map(row).collect(),
        witness,
        sides,
    })
}

/// The database of the answering node, or else the last known one.
pub fn known(world: &World) -> Option<&Database> {
    world.database().or_else(|| world.newest_stored_database(world.cluster()?.nodes.values().copied()))
}

/// The status as the answering node sees it. If no node answers, each node's own state.
pub fn node_status(world: &World, node: NodeId, host: HostId) -> NodeStatus {
    let own = node_state(&world.hosts[host]).map_or(NodeStatus::Down, |state| state.status);
    match world.answering_service() {
        Some(service) if !service.members().contains(node) => {
            let is_in = |nodes: fn(&Database) -> NodeSet| {
                service.database().is_some_and(|db| nodes(db).contains(node))
            };
            let hears =
                |here| world.cluster_networks().any(|network| world.heartbeat_path(host, here, network));
            match own {
                _ if is_in(Database::quarantined) => NodeStatus::Quarantined,
                _ if is_in(Database::isolated) => NodeStatus::Isolated,
                _ if !world.answering().is_some_and(hears) => NodeStatus::Down,
                NodeStatus::Joining | NodeStatus::Isolated => NodeStatus::Joining,
                NodeStatus::Up | NodeStatus::Paused | NodeStatus::Quarantined | NodeStatus::Down => {
                    NodeStatus::Down
                }
            }
        }
        Some(service) => {
            let paused =
                service.database().and_then(|database| database.nodes.get(&node)).is_some_and(|n| n.paused);
            if paused { NodeStatus::Paused } else { NodeStatus::Up }
        }
        None => own,
    }
}

fn share_name(world: &World) -> Name {
    world.witness_share().map_or_else(|| "?".into(), |share| share.name.clone())
}

/// An updating run can wait for hours for Storage Spaces Direct, and logs nothing meanwhile.
pub fn updating_wait(session: &lab_session::Session, cluster: lab_units::ClusterId) -> Option<String> {
    let world = session.world().about(Some(cluster));
    let (host, ..) = world.cluster()?.updating.as_ref()?.current().filter(|it| it.1 == Stage::Waiting)?;
    let drain = Command::Cluster(lab_cluster::Order::Pause { node: world.node_of(host)?, drain: true });
    let refusal = session.admit(&world.address(drain)).err().filter(|it| matches!(it, Refusal::Spaces(_)))?;
    Some(format!("The run is waiting to drain {}. {refusal}", world.host_name(host)))
}

/// Whether another node has a newer configuration with a group that this one lacks (facts: quorum §6).
pub fn lacks_roles(world: &World, host: HostId) -> bool {
    let Some(own) = world.hosts[host].stored_database() else { return false };
    let world = world.about(world.cluster_of(host));
    let copies = world.node_hosts().filter_map(|it| world.hosts[it].stored_database());
    let newest = copies.max_by_key(|it| it.tag).unwrap_or(own);
    newest.groups.iter().any(|(id, _)| !own.groups.contains_key(id))
}
