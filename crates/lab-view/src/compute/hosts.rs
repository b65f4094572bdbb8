//! Hosts and networks as the datacenter picture shows them.

use lab_cluster::{Drain, Phase};
use lab_units::{BitsPerSec, Bytes, HostId, Name, NetworkId, NicId, NodeId, VmId, WindowsVersion};
use lab_world::World;
use lab_world::command::SwitchKind;
use lab_world::state::{Host, NetworkRole, Nic, Power};

use crate::placement::Placement;
use crate::vm::VmState;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostView {
    pub id: HostId,
    pub name: Name,
    /// On, off, starting or shutting down.
    pub power: Power,
    pub version: WindowsVersion,
    /// `Datacenter`.
    pub edition: &'static str,
    /// The processor with its stepping.
    pub processor: String,
    pub memory: Bytes,
    /// Memory that no VM has.
    pub free: Bytes,
    /// The host's cluster service, if it is a node.
    pub node: Option<NodeState>,
    /// The progress of its drain, according to the cluster.
    pub drain: Drain,
    /// The host's adapters, in the order they were plugged in.
    pub nics: Vec<NicView>,
    /// VMs it runs or holds, by name.
    pub vms: Vec<VmChip>,
    /// The host's storage cable is pulled.
    pub storage_cut: bool,
}

/// A node's cluster service, seen from outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeState {
    pub node: NodeId,
    pub status: NodeStatus,
    /// The node is a member of a quorate view.
    pub quorate: bool,
}

/// A node's status, as the console prints it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeStatus {
    /// Active member.
    Up,
    /// Member that takes no new roles.
    Paused,
    /// Service started, not yet a member.
    Joining,
    /// Out of the cluster, and may still hold its VMs (2016 and later).
    Isolated,
    /// Refused when it wants to join (2016 and later).
    Quarantined,
    /// No service.
    Down,
}

impl NodeStatus {
    /// As the console prints it.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Up => "Up",
            Self::Paused => "Paused",
            Self::Joining => "Joining",
            Self::Isolated => "Isolated",
            Self::Quarantined => "Quarantined",
            Self::Down => "Down",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NicView {
    pub id: NicId,
    /// The adapter's name in Windows.
    pub name: Name,
    /// The switch of a physical adapter, or the subnet of a virtual one.
    pub network: NetworkId,
    /// Empty for a member of a team.
    pub address: Name,
    pub enabled: bool,
}

/// A VM as a small mark on its host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VmChip {
    pub id: VmId,
    pub name: Name,
    pub state: VmState,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkView {
    pub id: NetworkId,
    pub name: Name,
    pub subnet: Name,
    /// The bandwidth of every port.
    pub bandwidth: BitsPerSec,
    pub purpose: Purpose,
    /// Down as a whole.
    pub down: bool,
    /// Pairs of hosts that are cut, each once.
    pub cut: Vec<(HostId, HostId)>,
}

/// The purpose of a network. Each has its own hue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Purpose {
    /// Clients reach VMs and cluster here.
    Client,
    /// Carries heartbeats, and live migration unless that has its own network.
    Heartbeat,
    Storage,
    Management,
    Migration,
}

pub fn hosts(world: &World) -> Vec<HostView> {
    let count = u32::from(world.hosts.next_id()) as usize;
    let mut vms: Vec<Vec<VmChip>> = vec![Vec::new(); count];
    for (id, host, state) in Placement::of(world).iter() {
        vms[host.0 as usize].push(VmChip { id, name: world.vms[id].name.clone(), state });
    }
    let mut nics: Vec<Vec<NicView>> = vec![Vec::new(); count];
    for (id, nic) in world.nics.iter() {
        nics[nic.host.0 as usize].push(nic_view(id, nic));
    }
    let of = |(id, host): (HostId, &Host)| {
        let index = id.0 as usize;
        host_view(world, id, host, std::mem::take(&mut nics[index]), std::mem::take(&mut vms[index]))
    };
    world.hosts.iter().map(of).collect()
}

/// One machine; `None` if it is gone.
pub fn host(world: &World, id: HostId) -> Option<HostView> {
    let host = world.hosts.get(id)?;
    let nics = world.nics.iter().filter(|(_, nic)| nic.host == id).map(|(nic, view)| nic_view(nic, view));
    let here = Placement::of(world);
    let vms = here.iter().filter(|(_, place, _)| *place == id);
    let chip =
        |(vm, _, state): (VmId, HostId, VmState)| VmChip { id: vm, name: world.vms[vm].name.clone(), state };
    Some(host_view(world, id, host, nics.collect(), vms.map(chip).collect()))
}

fn nic_view(id: NicId, nic: &Nic) -> NicView {
    NicView {
        id,
        name: nic.name.clone(),
        network: nic.network,
        address: nic.address.clone(),
        enabled: nic.enabled,
    }
}

fn host_view(world: &World, id: HostId, host: &Host, nics: Vec<NicView>, vms: Vec<VmChip>) -> HostView {
    HostView {
        id,
        name: host.name.clone(),
        power: host.power,
        version: host.version,
        edition: host.edition.title(),
        processor: format!("{}, stepping {}", host.processor, host.stepping),
        memory: host.memory,
        free: host.free_memory(),
        node: shown_state(world, host),
        drain: drain_state(world, host).unwrap_or_default(),
        nics,
        vms,
        storage_cut: world.storage_cut.contains(&id),
    }
}

fn drain_state(world: &World, host: &Host) -> Option<Drain> {
    let member = host.membership.as_ref()?;
    Some(crate::cluster::known(&world.about(Some(member.cluster)))?.nodes.get(&member.node)?.drain)
}

/// The host's cluster service is stopped, and has told the other nodes.
pub fn has_left_gracefully(host: &Host) -> bool {
    host.membership.as_ref().is_some_and(|it| it.service.is_none() && it.left_gracefully)
}

/// Like [`node_state`], but with what the cluster knows first: a pause or its end, and a quarantine. A quarantined node goes on
/// trying to join, and the others refuse it.
pub fn shown_state(world: &World, host: &Host) -> Option<NodeState> {
    let (own, world) = (node_state(host)?, world.about(Some(host.membership.as_ref()?.cluster)));
    let is_out = !matches!(own.status, NodeStatus::Up | NodeStatus::Paused);
    let is_member = world.answering_service().is_some_and(|it| it.members().contains(own.node));
    // A guest that stands still believes what it did before.
    let is_dropped = !is_member && host.guest.as_ref().is_some_and(|it| it.paused.is_some());
    let status = match world.database() {
        _ if is_dropped => NodeStatus::Down,
        Some(known) if is_out && known.quarantined().contains(own.node) => NodeStatus::Quarantined,
        Some(known) if !is_out && is_member => {
            if known.nodes.get(&own.node).is_some_and(|it| it.paused) {
                NodeStatus::Paused
            } else {
                NodeStatus::Up
            }
        }
        _ => own.status,
    };
    Some(NodeState { status, quorate: own.quorate && !is_dropped, ..own })
}

/// The state of a host's cluster service, as it really is.
pub fn node_state(host: &Host) -> Option<NodeState> {
    let member = host.membership.as_ref()?;
    let (status, quorate) = match &member.service {
        None if member.isolated.is_some() => (NodeStatus::Isolated, false),
        None => (NodeStatus::Down, false),
        Some(service) => {
            let paused = service
                .database()
                .and_then(|database| database.nodes.get(&member.node))
                .is_some_and(|entry| entry.paused);
            let status = match service.phase() {
                Phase::Stopped => NodeStatus::Down,
                Phase::Joining if member.isolated.is_some() => NodeStatus::Isolated,
                Phase::Joining => NodeStatus::Joining,
                Phase::Member | Phase::Regrouping | Phase::Leaving if paused => NodeStatus::Paused,
                Phase::Member | Phase::Regrouping | Phase::Leaving => NodeStatus::Up,
            };
            (status, service.is_quorate())
        }
    };
    Some(NodeState { node: member.node, status, quorate })
}

/// The physical switches, and the subnets that they carry; [`World::is_carried`] tells them apart.
pub fn networks(world: &World) -> Vec<NetworkView> {
    world
        .networks
        .iter()
        .map(|(id, network)| NetworkView {
            id,
            name: network.name.clone(),
            subnet: network.subnet.clone(),
            bandwidth: network.bandwidth,
            purpose: purpose(world, id),
            down: network.down,
            cut: network
                .cuts
                .iter()
                .copied()
                .filter(|(a, b)| a < b || !network.cuts.contains(&(*b, *a)))
                .collect(),
        })
        .collect()
}

/// Infers a network's purpose from its cluster role, the arrays on it, and finally its name.
pub fn purpose(world: &World, id: NetworkId) -> Purpose {
    if world.arrays.values().any(|array| array.portals().any(|network| network == id)) {
        return Purpose::Storage;
    }
    let name = world.networks[id].name.as_str().to_ascii_lowercase();
    let role = world
        .clusters
        .values()
        .filter_map(|cluster| cluster.networks.get(&id).copied())
        .max_by_key(|role| role.number());
    match role {
        _ if name.contains("management") => Purpose::Management,
        _ if name.contains("migration") => Purpose::Migration,
        Some(NetworkRole::None) if has_virtual_switch(world, id) => Purpose::Client,
        Some(NetworkRole::None) => Purpose::Storage,
        Some(NetworkRole::ClusterOnly) => Purpose::Heartbeat,
        Some(NetworkRole::ClusterAndClient) => Purpose::Client,
        None if name.contains("heartbeat") => Purpose::Heartbeat,
        None if name.contains("iscsi") || name.contains("storage") => Purpose::Storage,
        None => Purpose::Client,
    }
}

fn has_virtual_switch(world: &World, id: NetworkId) -> bool {
    let mut switches = world.hosts.values().flat_map(|host| &host.switches);
    let lan = world.lan_of(id);
    !world.is_carried(id) && switches.any(|switch| matches!(switch.kind, SwitchKind::External(nic) if world.nics.get(nic).is_some_and(|it| world.lan_of(it.network) == lan)))
}
