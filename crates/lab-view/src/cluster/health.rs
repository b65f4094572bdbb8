//! Which nodes are really present, and what is wrong with a cluster.

use std::borrow::Cow;

use lab_cluster::{ClusterService, Database, GroupState, Witness, WitnessHealth};
use lab_units::{HostId, NodeId, NodeSet};
use lab_world::World;
use lab_world::converged::TeamStatus;
use lab_world::state::{Host, InstanceState, NetworkRole, Power};

use crate::hosts::has_left_gracefully;
use crate::storage::{LunState, lun_state};

/// The database with the votes that decide. If quorum was lost while the votes were being changed, the nodes still need a
/// majority of the earlier votes too, also to end a forced quorum.
pub(super) fn deciding_database<'a>(world: &World, database: &'a Database) -> Cow<'a, Database> {
    let service = world.answering_service();
    let earlier = database.prior_votes.filter(|_| service.is_none_or(ClusterService::is_forced));
    let earlier = earlier.map(|votes| Database { votes, ..database.clone() });
    let group =
        |earlier: &Database| service.map_or_else(|| best_group(world, earlier), ClusterService::members);
    let is_short = |earlier: &Database| !has_majority(world, earlier, group(earlier));
    earlier.filter(is_short).map_or(Cow::Borrowed(database), Cow::Owned)
}

/// The members whose service still runs. Without quorum, the best group of nodes with power: their services stop and start
/// in turn while they wait for more votes.
pub(super) fn present_nodes(
    world: &World,
    database: &Database,
    answering: Option<&ClusterService>,
) -> NodeSet {
    let running: NodeSet = nodes(world)
        .filter(|(_, host)| world.hosts[*host].service().is_some() && !is_saved(world, *host))
        .map(|(node, _)| node)
        .collect();
    if let Some(service) = answering {
        return running.and(service.members());
    }
    let best = best_group(world, database);
    // If these would be enough, the cluster is down because their services are stopped.
    if has_majority(world, database, best) { best.and(running) } else { best }
}

/// A saved guest keeps its power and its cluster service, but casts no vote.
fn is_saved(world: &World, host: HostId) -> bool {
    world.vm_of(host).is_some_and(|vm| world.vms[vm].saved.is_some())
}

fn nodes(world: &World) -> impl Iterator<Item = (NodeId, HostId)> {
    world.cluster().into_iter().flat_map(|cluster| &cluster.nodes).map(|(node, host)| (*node, *host))
}

/// The nodes with power that hear each other and have the most votes.
fn best_group(world: &World, database: &Database) -> NodeSet {
    let on: Vec<_> = nodes(world)
        .filter(|(_, host)| world.hosts[*host].power == Power::On && !is_saved(world, *host))
        .collect();
    let around = |host: HostId| -> NodeSet {
        on.iter().filter(|(_, other)| hear_each_other(world, host, *other)).map(|(node, _)| *node).collect()
    };
    let groups = on.iter().rev().map(|(_, host)| around(*host));
    groups.max_by_key(|group| group.and(database.votes.nodes).len()).unwrap_or_default()
}

fn has_majority(world: &World, database: &Database, group: NodeSet) -> bool {
    let count = super::count_votes(world, database, group, false);
    count.held >= count.needed
}

/// Whether one of these nodes has a path to the witness.
pub(super) fn reaches_witness(world: &World, database: &Database, group: NodeSet) -> bool {
    nodes(world).filter(|(node, _)| group.contains(*node)).any(|(_, host)| match database.witness {
        Some(Witness::Disk(lun)) => world.reaches_lun(host, lun),
        Some(Witness::FileShare | Witness::Cloud) => world.on_client_network(host),
        None => false,
    })
}

fn hear_each_other(world: &World, a: HostId, b: HostId) -> bool {
    let mut networks = world.cluster().into_iter().flat_map(|cluster| &cluster.networks);
    a == b
        || networks.any(|(id, role)| {
            *role != NetworkRole::None && world.cluster_path(a, b, *id) && world.cluster_path(b, a, *id)
        })
}

/// The node that answers, and the nodes that are on but have no network to it.
pub fn unheard_nodes(world: &World) -> Option<(HostId, Vec<HostId>)> {
    let here = world.answering()?;
    let on =
        world.node_hosts().filter(|host| world.hosts[*host].power == Power::On && !world.is_paused(*host));
    let unheard = Vec::from_iter(on.filter(|host| !hear_each_other(world, here, *host)));
    (!unheard.is_empty()).then_some((here, unheard))
}

/// Why no node answers for a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standstill {
    /// Its last members have left on an order.
    Stopped,
    /// Its last members hang, or stand still with their VMs.
    Silent,
    /// The votes would be enough, but the nodes are still starting, or none has the latest configuration.
    NotFormed,
    NoQuorum,
}

impl Standstill {
    pub const fn word(self) -> &'static str {
        match self {
            Self::Stopped => "stopped",
            Self::Silent => "does not answer",
            Self::NotFormed => "not formed",
            Self::NoQuorum => "no quorum",
        }
    }
}

/// A node that had failed before the stop does not count. It has an older database than the last members.
pub(crate) fn is_stopped(world: &World) -> bool {
    let hosts = || world.node_hosts().map(|host| &world.hosts[host]);
    let tag = |host: &Host| host.stored_database().map(|it| it.tag);
    let last = hosts().filter(|it| has_left_gracefully(it)).map(tag).max();
    last.is_some_and(|last| {
        hosts().all(|it| has_left_gracefully(it) || it.service().is_none() && tag(it) < last)
    })
}

/// `None` if the cluster in focus runs, or there is none.
pub fn standstill(world: &World) -> Option<Standstill> {
    let database = &*deciding_database(world, super::known(world).filter(|_| world.answering().is_none())?);
    Some(if is_stopped(world) {
        Standstill::Stopped
    } else if world.cluster_services().any(ClusterService::is_quorate) {
        Standstill::Silent
    } else if !has_majority(world, database, present_nodes(world, database, None)) {
        Standstill::NoQuorum
    } else {
        Standstill::NotFormed
    })
}

/// The worst problem of a cluster that has quorum, as a sentence.
pub fn trouble(world: &World) -> Option<&'static str> {
    let service = world.answering_service()?;
    let (database, cluster) = (service.database()?, world.cluster()?);
    let is_online =
        |lun| matches!(lun_state(world, lun), LunState::Online | LunState::Redirected | LunState::Offline);
    let present = present_nodes(world, database, Some(service)).len() as usize;
    let has_lost_volume = || world.volumes().any(|(_, it)| lun_state(world, it.lun) == LunState::Lost);
    Some(if service.is_forced() {
        "Quorum is forced."
    } else if present < cluster.nodes.len() && has_lost_volume() {
        "A shared volume is not online, and a node is missing."
    } else if present + 1 < cluster.nodes.len() {
        "Several nodes are missing."
    } else if present < cluster.nodes.len() {
        "A node is missing."
    } else if !world.volumes().all(|(_, volume)| volume.coordinator.is_some() || is_online(volume.lun)) {
        "A shared volume is not online."
    } else if has_role_down(world, database) {
        let is_offline = world.volumes().any(|(_, volume)| lun_state(world, volume.lun) == LunState::Offline);
        if is_offline { "A role is down, and a shared volume is offline." } else { "A role is down." }
    } else if world.is_converged() && has_vm_cut_off(world) {
        "Users cannot reach a VM."
    } else if database.witness_stopped {
        "The witness is offline."
    } else if database.witness.is_some() && world.witness_health(database) != WitnessHealth::Online {
        "The witness does not answer."
    } else if !database.networks.is_empty() || !database.interfaces.is_empty() {
        "A cluster network or interface is not up."
    } else {
        let volume = crate::spaces::hooks_for(world).and_then(|it| (it.trouble)(world));
        return volume.or(has_degraded_team(world).then_some("A team has lost a member."));
    })
}

/// True if a role has failed, or one of its VMs is paused for lack of storage.
fn has_role_down(world: &World, database: &Database) -> bool {
    let instances = world.node_hosts().flat_map(|host| world.hosts[host].instances.values());
    database.groups.values().any(|group| group.state == GroupState::Failed)
        || instances.into_iter().any(|instance| instance.state == InstanceState::Critical)
}

fn has_vm_cut_off(world: &World) -> bool {
    let mut instances = world.node_hosts().flat_map(|host| world.hosts[host].instances.iter());
    instances.any(|(vm, instance)| instance.state.runs() && world.is_cut_off(*vm))
}

fn has_degraded_team(world: &World) -> bool {
    let mut degraded = world.teams().iter().filter(|team| team.status() != TeamStatus::Up);
    degraded.any(|team| world.cluster_of(world.nics[team.adapter].host) == Some(world.cluster_id()))
}
