//! The count of votes that the picture, the panels and the explanations all show. It holds what is true beside what the
//! cluster has noticed. The World has the cluster in focus.
//!
//! Windows cmdlets do not use this count. They read the cluster database.

use std::cmp::Reverse;

use lab_cluster::quorum::carries;
use lab_cluster::{ClusterService, Database, Phase, VoteConfig, WitnessHealth};
use lab_text::counted;
use lab_units::{HostId, NetworkId, NodeId, NodeSet, OrderBy, Votes};
use lab_world::World;
use lab_world::state::Power;

use super::{Standstill, is_stopped, known, witness_holder};
use crate::mark::Mark;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vote {
    /// The vote counts, and is there.
    Present,
    /// The vote counts towards the total, but is not there.
    Missing,
    /// The vote does not count at the moment.
    Withdrawn,
}

impl Vote {
    const fn new(counts: bool, is_present: bool) -> Self {
        match (counts, is_present) {
            (true, true) => Self::Present,
            (true, false) => Self::Missing,
            (false, _) => Self::Withdrawn,
        }
    }

    pub const fn word(self) -> &'static str {
        match self {
            Self::Present => "1 vote",
            Self::Missing => "vote missing",
            Self::Withdrawn => "no vote",
        }
    }

    /// For a column of votes.
    pub const fn cell(self) -> &'static str {
        match self {
            Self::Present => "1",
            Self::Missing => "missing",
            Self::Withdrawn => "0",
        }
    }
}

/// The votes of a cluster, or of one side of a split cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteCount {
    /// The nodes of this side, which have power and hear each other.
    pub nodes: NodeSet,
    /// The votes that count.
    pub(super) table: VoteConfig,
    /// The nodes that really take part.
    pub present: NodeSet,
    /// One of them holds the witness, or will take it.
    pub has_witness: bool,
    /// The nodes that are gone, but that the cluster still takes for members.
    pub unnoticed: NodeSet,
    pub standing: Standing,
    /// A node whose service speaks for this side, unless it is down.
    pub speaker: Option<NodeId>,
}

/// What the cluster services of one side make of their votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    Quorate,
    Forced,
    /// The nodes still run on votes that they no longer have.
    Unaware,
    Regrouping,
    Down(Standstill),
}

impl Standing {
    pub const fn word(self) -> &'static str {
        match self {
            Self::Quorate => "has quorum",
            Self::Forced => "runs by force",
            Self::Unaware => "not noticed yet",
            Self::Regrouping => "counting votes",
            Self::Down(standstill) => standstill.word(),
        }
    }

    pub const fn mark(self) -> Mark {
        match self {
            Self::Quorate => Mark::Ok,
            Self::Forced | Self::Unaware | Self::Regrouping => Mark::Warn,
            Self::Down(_) => Mark::Bad,
        }
    }
}

impl VoteCount {
    /// The count that a cluster of `members` would have with this table and a working witness.
    pub const fn planned(table: VoteConfig, members: NodeSet) -> Self {
        Self {
            nodes: members,
            table,
            present: members,
            has_witness: true,
            unnoticed: NodeSet::EMPTY,
            standing: Standing::Quorate,
            speaker: None,
        }
    }

    pub fn vote_of(&self, node: NodeId) -> Vote {
        Vote::new(self.table.nodes.contains(node) && !self.table.disk_only, self.present.contains(node))
    }

    pub fn witness_vote(&self) -> Vote {
        Vote::new(self.table.witness > Votes(0) || self.table.disk_only, self.has_witness)
    }

    /// The votes that count: those of the nodes in order, then that of the witness.
    pub fn votes(&self) -> impl Iterator<Item = Vote> {
        let all = self.table.nodes.iter().map(|node| self.vote_of(node)).chain([self.witness_vote()]);
        all.filter(|vote| *vote != Vote::Withdrawn)
    }

    pub fn held(&self) -> Votes {
        Votes(self.votes().filter(|vote| *vote == Vote::Present).count() as u32)
    }

    pub fn total(&self) -> Votes {
        Votes(self.votes().count() as u32)
    }

    pub fn needed(&self) -> Votes {
        self.total().majority()
    }

    pub fn has_majority(&self) -> bool {
        self.held() >= self.needed()
    }

    /// Whether a majority is left if these nodes fail at the same moment.
    pub fn survives(&self, lost: NodeSet) -> bool {
        let present = self.present.minus(lost);
        !present.is_empty() && Self { present, ..*self }.has_majority()
    }

    /// `1 of 2 votes`.
    pub fn fraction(&self) -> String {
        format!("{} of {}", self.held(), counted(self.total().0 as usize, "vote"))
    }

    /// `1 of 2 votes, 2 needed`.
    pub fn brief(&self) -> String {
        if self.standing == Standing::Forced {
            format!("{}, quorum forced", self.fraction())
        } else {
            format!("{}, {} needed", self.fraction(), self.needed())
        }
    }
}

/// The count of the cluster. In a split, it is that of the strongest side.
pub fn votes(world: &World) -> Option<VoteCount> {
    sides(world).first().copied()
}

/// The count of each side, the strongest first. A cluster that is not split has one side.
pub fn sides(world: &World) -> Vec<VoteCount> {
    let Some(database) = known(world) else { return Vec::new() };
    let groups = connected_node_groups(world);
    let powered = groups.iter().fold(NodeSet::EMPTY, |all, side| all.or(*side));
    if groups.len() < 2 {
        return vec![count_votes(world, database, powered, powered)];
    }
    let count_side = |side: NodeSet| {
        // A side counts by its own copy, unless it is down and that copy has voters that are no longer the cluster's.
        let has_same_voters = |own: &Database| {
            own.witness == database.witness && own.all_nodes().is_subset(database.all_nodes())
        };
        let own = world.newest_stored_database(hosts(world, side));
        let own = own.filter(|own| representative_service(world, side).is_some() || has_same_voters(own));
        count_votes(world, own.unwrap_or(database), side, powered)
    };
    let mut all: Vec<VoteCount> = groups.into_iter().map(count_side).collect();
    all.order_by(|side| {
        let is_in_doubt = side.standing > Standing::Forced;
        (is_in_doubt, !side.has_majority(), side.speaker.is_none(), Reverse(side.present.len()))
    });
    all
}

/// Where hearing is not transitive, the members of the running cluster are put together first.
fn connected_node_groups(world: &World) -> Vec<NodeSet> {
    let members = world.answering_service().map_or(NodeSet::EMPTY, ClusterService::members);
    let mut powered: Vec<(NodeId, HostId)> =
        nodes(world).filter(|(_, host)| world.hosts[*host].power != Power::Off).collect();
    powered.order_by(|(node, _)| !members.contains(*node));

    let hosts: Vec<HostId> = powered.iter().map(|(_, host)| *host).collect();
    let carries_beats = |network: &NetworkId| world.networks[*network].loss_permille < 1_000;
    let paths: Vec<_> =
        world.cluster_networks().filter(carries_beats).map(|it| world.paths_among(&hosts, it)).collect();
    let hears = |from, to| paths.iter().any(|path| path(from, to));

    let mut sides: Vec<Vec<usize>> = Vec::new();
    for one in 0..hosts.len() {
        match sides.iter_mut().find(|side| side.iter().all(|other| hears(one, *other) && hears(*other, one)))
        {
            Some(side) => side.push(one),
            None => sides.push(vec![one]),
        }
    }
    sides.iter().map(|side| side.iter().map(|one| powered[*one].0).collect()).collect()
}

fn count_votes(world: &World, database: &Database, side: NodeSet, powered: NodeSet) -> VoteCount {
    let service = representative_service(world, side);
    let running = running_nodes(world).and(side);
    // Without quorum, services stop and start in turn while they wait for more votes. So every node that is on counts.
    let is_on = |host| world.hosts[host].power == Power::On && !is_saved(world, host);
    let candidates =
        service.map_or_else(|| nodes_where(world, &is_on).and(side), |it| it.members().and(running));
    let table = deciding_table(database, candidates);

    // The cluster asks for a free witness only if that gives it a majority. In a split, it is open which side wins it.
    let holder = witness_holder(world).filter(|_| !database.witness_stopped);
    let is_free = side == powered && world.witness_health(database) == WitnessHealth::Online;
    let gets_witness = |group| {
        let may_take = is_free && carries(&table, group, true);
        hosts(world, group).any(|host| Some(host) == holder || may_take && world.has_path_to_witness(host))
    };
    // If the candidates would be enough, a cluster can only be down because their services do not run.
    let are_enough = carries(&table, candidates, gets_witness(candidates));
    let present = if are_enough { candidates.and(running) } else { candidates };

    let members = service.filter(|it| it.is_quorate()).map_or(NodeSet::EMPTY, ClusterService::members);
    let count = VoteCount {
        nodes: side,
        has_witness: gets_witness(present),
        unnoticed: members.minus(present),
        speaker: service.map(ClusterService::me),
        ..VoteCount::planned(table, present)
    };
    let standing = match service {
        Some(service) if !service.is_quorate() => Standing::Regrouping,
        Some(service) if service.is_forced() => Standing::Forced,
        Some(_) if count.has_majority() && members.and(powered).is_subset(side) => Standing::Quorate,
        Some(_) => Standing::Unaware,
        None if is_stopped(world) => Standing::Down(Standstill::Stopped),
        None if services(world, side).any(ClusterService::is_quorate) => Standing::Down(Standstill::Silent),
        None if count.has_majority() => Standing::Down(Standstill::NotFormed),
        None => Standing::Down(Standstill::NoQuorum),
    };
    VoteCount { standing, ..count }
}

/// While the votes are being changed, `group` needs a majority of the earlier table too. The harder of the two decides,
/// as in [`lab_cluster::quorum::tally`].
fn deciding_table(database: &Database, group: NodeSet) -> VoteConfig {
    let ease = |table: &VoteConfig| (carries(table, group, true), carries(table, group, false));
    database.prior_votes.filter(|earlier| ease(earlier) < ease(&database.votes)).unwrap_or(database.votes)
}

/// The service that answers for this side.
fn representative_service(world: &World, side: NodeSet) -> Option<&ClusterService> {
    let answering = world.answering_service()?;
    if side.contains(answering.me()) {
        return Some(answering);
    }
    let awake = side.minus(nodes_where(world, &|host| world.is_paused(host)));
    let quorate = services(world, awake).find(|service| service.is_quorate());
    quorate.or_else(|| services(world, awake).find(|service| service.phase() == Phase::Regrouping))
}

/// The nodes whose cluster service runs.
pub(super) fn running_nodes(world: &World) -> NodeSet {
    nodes_where(world, &|host| world.hosts[host].service().is_some() && !is_saved(world, host))
}

/// A saved guest keeps its power and its cluster service, but casts no vote.
fn is_saved(world: &World, host: HostId) -> bool {
    world.vm_of(host).is_some_and(|vm| world.vms[vm].saved.is_some())
}

fn nodes(world: &World) -> impl Iterator<Item = (NodeId, HostId)> {
    world.cluster().into_iter().flat_map(|cluster| &cluster.nodes).map(|(node, host)| (*node, *host))
}

fn nodes_where(world: &World, fits: &dyn Fn(HostId) -> bool) -> NodeSet {
    nodes(world).filter(|(_, host)| fits(*host)).map(|(node, _)| node).collect()
}

fn hosts(world: &World, group: NodeSet) -> impl Iterator<Item = HostId> {
    nodes(world).filter(move |(node, _)| group.contains(*node)).map(|(_, host)| host)
}

fn services(world: &World, group: NodeSet) -> impl Iterator<Item = &ClusterService> {
    hosts(world, group).filter_map(|host| world.hosts[host].service())
}
