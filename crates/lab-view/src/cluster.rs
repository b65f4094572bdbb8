//! The cluster as a whole: nodes, votes, and a sentence with the vote count.

mod health;
mod partitions;
mod witness;

pub(crate) use health::is_stopped;
pub use health::unheard_nodes;
pub use health::{Standstill, standstill, trouble};
use lab_cluster::{ClusterService, Database, Reason, Witness, WitnessHealth};
use lab_units::{HostId, Name, NodeId, NodeSet, Votes};
use lab_world::state::Power;
use lab_world::upkeep::Stage;
use lab_world::{Command, Refusal, World};
pub use partitions::{Partition, Standing, Vote, partitions};
pub use witness::is_lost_witness_replaced;
pub use witness::{witness_holder, witness_to_start};

use crate::hosts::{NodeStatus, node_state};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterView {
    pub name: Name,
    /// A node answers for it.
    pub quorate: bool,
    pub nodes: Vec<NodeRow>,
    pub witness: Option<WitnessRow>,
    /// The vote count, as the answering node has it.
    pub votes: Option<Arithmetic>,
    /// The votes that are really present, also before a failure is noticed and without quorum.
    pub tally: Arithmetic,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeRow {
    pub node: NodeId,
    pub host: HostId,
    pub name: Name,
    /// Its status as the other nodes see it: `Up`, `Down`, …
    pub status: NodeStatus,
    pub assigned: u32,
    pub current: u32,
    /// The rule that set the node's current vote; `None` while no node counts votes.
    pub reason: Option<Reason>,
    /// Its host has no power, whether the others have noticed or not.
    pub dark: bool,
    /// Its cluster service does not run, whether the others have noticed or not.
    pub silent: bool,
    /// It is among the nodes of [`ClusterView::tally`].
    pub is_present: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WitnessRow {
    pub name: Name,
    /// `Disk witness`, …
    pub kind: &'static str,
    pub online: bool,
    /// An administrator has taken it offline.
    pub is_stopped: bool,
    pub current: u32,
    /// The host that holds it.
    pub owner: Option<HostId>,
    /// The rule that set the witness's current vote; `None` while no node counts votes.
    pub reason: Option<Reason>,
}

/// Votes held against votes needed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arithmetic {
    /// Votes of the members, and of the witness if it answers one of them.
    pub held: Votes,
    pub total: Votes,
    pub needed: Votes,
    /// An administrator has forced quorum. Votes are ignored until a majority is back (facts: quorum §6).
    pub forced: bool,
    /// `2 of 3 votes are present, 2 are needed. Voting: HV1, the witness. Missing: HV2.`
    pub sentence: String,
}

impl Arithmetic {
    /// `1 of 2 votes, 2 needed`.
    pub fn brief(&self) -> String {
        let votes = if self.total == Votes(1) { "vote" } else { "votes" };
        let needed = if self.forced { "quorum forced".to_owned() } else { format!("{} needed", self.needed) };
        format!("{} of {} {votes}, {needed}", self.held, self.total)
    }
}

pub fn cluster(world: &World) -> Option<ClusterView> {
    let info = world.cluster()?;
    let answering = world.answering();
    let service = answering.and_then(|host| world.hosts[host].service());
    let database = &*health::deciding_database(world, known(world)?);
    let health = world.witness_health(database);
    let present = health::present_nodes(world, database, service);
    let nodes = info
        .nodes
        .iter()
        .map(|(node, host)| NodeRow {
            node: *node,
            host: *host,
            name: world.host_name(*host),
            status: status(world, service, *node, *host),
            assigned: database.nodes.get(node).map_or(0, |entry| entry.weight),
            current: u32::from(database.votes.nodes.contains(*node)),
            reason: service.map(|service| database.node_reason(*node, service.members(), health)),
            dark: world.hosts[*host].power == Power::Off,
            silent: world.hosts[*host].service().is_none(),
            is_present: present.contains(*node),
        })
        .collect();
    Some(ClusterView {
        name: info.name.clone(),
        quorate: answering.is_some(),
        nodes,
        witness: witness(world, service, database),
        votes: service.map(|service| count_votes(world, database, service.members(), service.is_forced())),
        tally: count_votes(world, database, present, service.is_some_and(ClusterService::is_forced)),
    })
}

/// The database of the answering node, or else the last known one.
pub fn known(world: &World) -> Option<&Database> {
    world.database().or_else(|| world.newest_stored_database(world.cluster()?.nodes.values().copied()))
}

/// The status as the answering node sees it. If no node answers, each node's own state.
fn status(world: &World, service: Option<&ClusterService>, node: NodeId, host: HostId) -> NodeStatus {
    let own = node_state(&world.hosts[host]).map_or(NodeStatus::Down, |state| state.status);
    match service {
        Some(service) if !service.members().contains(node) => {
            let is_in = |nodes: fn(&Database) -> NodeSet| {
                service.database().is_some_and(|db| nodes(db).contains(node))
            };
            let hears =
                |here| world.cluster_networks().any(|network| world.cluster_path(host, here, network));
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

fn witness(world: &World, service: Option<&ClusterService>, database: &Database) -> Option<WitnessRow> {
    let (name, kind) = match database.witness? {
        Witness::Disk(lun) => (world.luns[lun].name.clone(), "Disk witness"),
        Witness::FileShare => (share_name(world), "File share witness"),
        Witness::Cloud => (share_name(world), "Cloud witness"),
    };
    let health = world.witness_health(database);
    let reason = service.and_then(|service| database.witness_reason(service.members(), health));
    let owner = crate::storage::witness_owner(world);
    let online = health == WitnessHealth::Online;
    let is_stopped = database.witness_stopped;
    Some(WitnessRow { name, kind, online, is_stopped, current: database.votes.witness.0, owner, reason })
}

fn share_name(world: &World) -> Name {
    world.witness_share().map_or_else(|| "?".into(), |share| share.name.clone())
}

/// The reason for a vote: `removed when the node left`.
pub fn reason_words(reason: Reason) -> String {
    let words = match reason {
        Reason::DiskOnly => "only the witness disk has a vote",
        Reason::Fixed => "as assigned: it does not change when nodes leave",
        Reason::NoWeight => "no vote assigned",
        Reason::Member => "the node is in the cluster",
        Reason::Left => "removed when the node left",
        Reason::KeptForThree => "kept, so that the total stays at three",
        Reason::TieChosen => "removed to make the total odd; LowerQuorumPriorityNodeID chose this node",
        Reason::Tie => "removed to make the total odd",
        Reason::WitnessEven => "counts, because the number of node votes is even",
        Reason::WitnessOdd => "does not count, because the number of node votes is odd",
        Reason::WitnessFailed => "the witness is not online",
        Reason::Unadjusted => "not adjusted yet",
    };
    words.to_owned()
}

/// Up to this many nodes, the sentence lists each node's vote.
const MAX_NAMED: usize = 8;

fn count_votes(world: &World, database: &Database, present: NodeSet, forced: bool) -> Arithmetic {
    let votes = database.votes;
    let online = world.witness_health(database) == WitnessHealth::Online
        && health::reaches_witness(world, database, present);
    let witness_held = if online { votes.witness } else { Votes(0) };
    if votes.disk_only {
        let held = Votes(u32::from(online));
        let sentence =
            "Only the witness disk has a vote: the node that holds it runs the cluster.".to_owned();
        return Arithmetic { held, total: Votes(1), needed: Votes(1), forced, sentence };
    }
    let held = Votes(present.and(votes.nodes).len()) + witness_held;
    let total = Votes(votes.nodes.len()) + votes.witness;
    let needed = total.majority();
    let counted = format!("{}.{}", tally(held, total), roll_call(world, database, present, online));
    let sentence = if forced {
        format!(
            "The cluster was started by force and runs without enough votes until they are back. {counted}"
        )
    } else {
        counted
    };
    Arithmetic { held, total, needed, forced, sentence }
}

/// Who votes, whose vote is missing, and who has none.
fn roll_call(world: &World, database: &Database, present: NodeSet, is_witness_online: bool) -> String {
    let [mut voting, mut missing, mut without]: [Vec<String>; 3] = Default::default();
    for node in database.nodes.keys() {
        let name =
            world.host_of(*node).map_or_else(|| node.to_string(), |host| world.host_name(host).to_string());
        match (database.votes.nodes.contains(*node), present.contains(*node)) {
            (true, true) => voting.push(name),
            (true, false) => missing.push(name),
            (false, true) => without.push(name),
            (false, false) => without.push(name + "\u{a0}(down)"),
        }
    }
    if database.witness.is_some() {
        let (list, name) = match is_witness_online {
            _ if database.witness_stopped => (&mut missing, "the witness (offline)"),
            true => (&mut voting, "the witness"),
            false if world.witness_answers() => (&mut missing, "the witness (not held)"),
            false => (&mut missing, "the witness (lost)"),
        };
        let list = if database.votes.witness == Votes(0) { &mut without } else { list };
        list.push(name.to_owned());
    }
    // In a large cluster, only the exceptions are named.
    if database.nodes.len() > MAX_NAMED {
        voting.clear();
    }
    let lists = [("Voting", voting), ("Missing", missing), ("No vote", without)];
    lists
        .iter()
        .filter(|(_, names)| !names.is_empty())
        .map(|(head, names)| format!(" {head}: {}.", names.join(", ")))
        .collect()
}

fn tally(held: Votes, total: Votes) -> String {
    match (held.0, total.0) {
        (_, 0) => "There are no votes".to_owned(),
        (0, 1) => "The only vote is missing".to_owned(),
        (_, 1) => "The only vote is present".to_owned(),
        (1, _) => format!("1 of {total} votes is present, {} are needed", total.majority()),
        _ => format!("{held} of {total} votes are present, {} are needed", total.majority()),
    }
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
