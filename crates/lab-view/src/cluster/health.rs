//! What is wrong with a cluster.

use lab_cluster::{Database, GroupState, WitnessHealth};
use lab_units::HostId;
use lab_world::World;
use lab_world::converged::TeamStatus;
use lab_world::state::{Host, InstanceState, NetworkRole, Power};

use super::votes::{Standing, running_nodes, votes};
use crate::hosts::has_left_gracefully;
use crate::storage::{LunState, lun_state};

fn hear_each_other(world: &World, a: HostId, b: HostId) -> bool {
    let mut networks = world.cluster().into_iter().flat_map(|cluster| &cluster.networks);
    a == b
        || networks.any(|(id, role)| {
            *role != NetworkRole::None && world.heartbeat_path(a, b, *id) && world.heartbeat_path(b, a, *id)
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standstill {
    /// The cluster's last members have left on an order.
    Stopped,
    /// The cluster's last members hang, or stand still with their VMs.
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
    if world.answering().is_some() {
        return None;
    }
    let Standing::Down(standstill) = votes(world)?.standing else { return None };
    Some(standstill)
}

/// The worst problem of a cluster that has quorum, as a sentence.
pub fn trouble(world: &World) -> Option<&'static str> {
    let service = world.answering_service()?;
    let (database, cluster) = (service.database()?, world.cluster()?);
    let is_online =
        |lun| matches!(lun_state(world, lun), LunState::Online | LunState::Redirected | LunState::Offline);
    let present = running_nodes(world).and(service.members()).len() as usize;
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
