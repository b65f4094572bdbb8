//! Which pairs of failures need no trial, because one of the two only takes a spare network path away.
//!
//! Most failures of a large lab strike one adapter. If another network can carry everything that the adapter's network
//! carries, the cluster logs the loss and goes on as before. Such a failure adds nothing to a second one, unless the
//! second strikes the last alternative, or starts a copy that depends on one particular network. Whenever the lab holds
//! something that this reasoning does not cover, no network has an alternative and every pair is tried.
//!
//! If you add a new use of networks to the simulator, account for it here.

use lab_cluster::ClusterEvent;
use lab_units::NetworkId;
use lab_units::map::Map;
use lab_world::command::SwitchKind;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::NetworkRole;
use lab_world::{Event, World};

/// What the trial of a single failure has shown about its use of networks.
#[derive(Clone)]
pub(super) struct Footprint {
    /// The network that it strikes.
    network: Option<NetworkId>,
    /// The networks that can each replace it. Empty if the failure changed more than the health of its network.
    alternatives: Vec<NetworkId>,
    /// It started a copy of memory or files, which may depend on one network. With SMB Multichannel, its speed does.
    copies: bool,
}

impl Footprint {
    /// `world` is the lab before the failure, and `events` are all that followed it.
    pub(super) fn of<'a>(world: &World, fault: Fault, events: impl Iterator<Item = &'a Event>) -> Self {
        let (mut is_quiet, mut copies) = (true, false);
        for event in events {
            is_quiet &= is_network_health(event);
            copies |= is_copy(event);
        }
        let network = network_of(world, fault.target);
        let spare = network.filter(|network| is_quiet && carries_only_cluster_traffic(world, *network));
        Self {
            network,
            alternatives: spare.map_or_else(Vec::new, |network| alternative_networks(world, network)),
            copies,
        }
    }

    /// True if both failures together do no more than `other` does alone.
    pub(super) fn adds_nothing_to(&self, other: &Self) -> bool {
        !other.copies && self.alternatives.iter().any(|network| Some(*network) != other.network)
    }
}

fn network_of(world: &World, target: FaultTarget) -> Option<NetworkId> {
    match target {
        FaultTarget::Network(network) => Some(network),
        FaultTarget::Nic(nic) => Some(world.nics[nic].network),
        FaultTarget::Witness(_)
        | FaultTarget::Array(_)
        | FaultTarget::Drive(_)
        | FaultTarget::Site(_)
        | FaultTarget::SiteLink
        | FaultTarget::Host(_)
        | FaultTarget::Vm(_)
        | FaultTarget::Cluster(_) => None,
    }
}

fn is_network_health(event: &Event) -> bool {
    matches!(
        event,
        Event::FaultInjected(_)
            | Event::NetworkCut { .. }
            | Event::NetworkMended(_)
            | Event::RouteDown { .. }
            | Event::RouteUp { .. }
            | Event::Cluster { note: ClusterEvent::Interface { .. } | ClusterEvent::Network { .. }, .. }
    )
}

pub(super) fn is_copy(event: &Event) -> bool {
    matches!(
        event,
        Event::MigrationStarted { .. }
            | Event::StorageMoveStarted { .. }
            | Event::VmSaving(_)
            | Event::Cluster { note: ClusterEvent::MoveFailed { .. }, .. }
    )
}

/// True for one cluster of hosts without guests, teams, services, a pool or a management server.
pub(super) fn is_one_plain_cluster(world: &World) -> bool {
    let has_only_hosts = world.hosts.with_guests().len() == world.hosts.len();
    // With teams or VLANs, a switch or a member carries several networks, and the spare path may lack a VLAN.
    let has_only_cables = !world.is_converged();
    // The copies of Storage Spaces Direct may take any network between the nodes.
    let has_only_vms = world.spaces_cluster().is_none() && world.services.is_empty();
    has_only_hosts && has_only_cables && has_only_vms && world.clusters.len() == 1 && world.cloud.is_none()
}

/// True if no storage, guest, service, management server or user of a VM depends on the network.
fn carries_only_cluster_traffic(world: &World, network: NetworkId) -> bool {
    let has_storage = world.arrays.values().any(|array| array.portals().any(|portal| portal == network));
    let has_users = world.vms.ids().any(|vm| world.network_of_users(vm) == Some(network));
    // Redirected I/O cannot take a network without SMB.
    let has_smb = world
        .nics
        .values()
        .all(|nic| nic.client && nic.sharing || world.cluster_networks().all(|it| it != nic.network));
    is_one_plain_cluster(world) && has_smb && !has_storage && !has_users && are_wired_alike(world)
}

/// True if all virtual switches of one name lead to the same network.
fn are_wired_alike(world: &World) -> bool {
    let mut networks = Map::new();
    world.hosts.values().flat_map(|host| &host.switches).all(|switch| {
        let network = match switch.kind {
            SwitchKind::External(nic) => Some(world.nics[nic].network),
            SwitchKind::Internal | SwitchKind::Private => None,
        };
        *networks.entry(switch.name.as_str().to_ascii_lowercase()).or_insert(network) == network
    })
}

/// The other networks of the cluster that connect all nodes and may carry the same traffic.
fn alternative_networks(world: &World, network: NetworkId) -> Vec<NetworkId> {
    let role = |network| world.cluster().and_then(|cluster| cluster.networks.get(&network)).copied();
    let is_alike = |other: NetworkId| {
        world.networks[other].loss_permille == 0
            && world.networks[other].latency == world.networks[network].latency
    };
    if !world.cluster_networks().all(is_alike) {
        return Vec::new();
    }
    let may_replace = |other| match role(network) {
        Some(NetworkRole::ClusterOnly) => true,
        Some(NetworkRole::ClusterAndClient) => role(other) == Some(NetworkRole::ClusterAndClient),
        Some(NetworkRole::None) | None => false,
    };
    let is_whole = |other| {
        let is_flapping = world.flaps.contains_key(&other);
        !is_flapping
            && world.node_hosts().all(|from| world.node_hosts().all(|to| world.cluster_path(from, to, other)))
    };
    world
        .cluster_networks()
        .filter(|other| *other != network && may_replace(*other) && is_whole(*other))
        .collect()
}
