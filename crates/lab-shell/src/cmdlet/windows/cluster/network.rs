//! Cluster networks and the interfaces on them, as the members find them (facts: membership §2).

use lab_cluster::network::interface_state;
use lab_cluster::{ClusterService, Database, InterfaceState};
use lab_units::{NodeSet, WindowsVersion};
use lab_world::ClusterNetwork;
use lab_world::admin::Key;
use lab_world::state::NetworkRole;
use lab_world::state::Power;

use crate::cmdlet::prelude::*;
use crate::cmdlet::target_cluster::focused_world;
use crate::cmdlet::windows::network::adapter_feature::has_rdma;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::host::Lab;
use crate::lab::Handle;

/// One interface: an adapter of a node on a network.
pub(super) struct Interface {
    pub(super) node: NodeId,
    pub(super) adapter: NicId,
    pub(super) state: InterfaceState,
}

/// The switches that the cluster knows, with their roles, by id.
pub(super) fn networks(world: &World) -> Vec<(NetworkId, NetworkRole)> {
    let roles = world.cluster().into_iter().flat_map(|cluster| cluster.networks.iter());
    roles.map(|(id, role)| (*id, *role)).collect()
}

/// The networks of the cluster with their names.
pub(crate) fn named_networks(world: &World) -> Vec<(Name, ClusterNetwork)> {
    world.networks_by_subnet().into_iter().map(|network| (name_of(world, &network), network)).collect()
}

/// A network's name. A routed subnet is named after its switch.
pub(super) fn name_of(world: &World, network: &ClusterNetwork) -> Name {
    let name = network_name(world, network.switch);
    if network.is_routed { format!("{name} ({})", network.subnet).into() } else { name }
}

/// The switch that stands for the network to which this one belongs.
pub(super) fn first_switch(world: &World, switch: NetworkId) -> NetworkId {
    world.switches_merged_with(switch)[0]
}

/// The interfaces on a network: as the leader found them; one without a link has failed.
pub(super) fn interfaces(world: &World, database: &Database, network: &ClusterNetwork) -> Vec<Interface> {
    let node_of =
        |nic: NicId| world.node_of(world.nics[nic].host).filter(|node| database.nodes.contains_key(node));
    let on: NodeSet = network.adapters.iter().filter_map(|nic| node_of(*nic)).collect();
    let interface = |&adapter| {
        let node = node_of(adapter)?;
        Some(Interface { node, adapter, state: interface_of(world, database, network, (node, adapter), on) })
    };
    network.adapters.iter().filter(|nic| !world.is_ignored_by_cluster(**nic)).filter_map(interface).collect()
}

fn interface_of(
    world: &World,
    database: &Database,
    network: &ClusterNetwork,
    (node, adapter): (NodeId, NicId),
    on: NodeSet,
) -> InterfaceState {
    let (members, switch) = (members(world), world.nics[adapter].network);
    if !members.contains(node) {
        InterfaceState::Unavailable
    } else if is_cut_off(world, adapter) {
        InterfaceState::Failed
    } else if network.switches.len() > 1 || networks(world).contains(&(switch, NetworkRole::None)) {
        // The leader judges one switch at a time, and only those with heartbeats. So use the wiring.
        // A member that has lost its power is not missed until its heartbeats are.
        let is_off = |node| world.host_of(node).is_some_and(|it| world.hosts[it].power == Power::Off);
        let is_wired = |from, to| {
            is_off(from) || is_off(to) || network.switches.iter().any(|it| has_path(world, from, to, *it))
        };
        interface_state(node, on.and(members), NodeSet::EMPTY, is_wired)
    } else {
        database.interface(switch, node)
    }
}

/// An adapter on a team outlives a member and a switch (facts: networks A6).
fn is_cut_off(world: &World, adapter: NicId) -> bool {
    let nic = &world.nics[adapter];
    // Guests on one host reach each other without its ports.
    if world.is_converged() && world.vm_of(nic.host).is_none() {
        return !world.has_link(adapter);
    }
    !nic.enabled || world.networks[nic.network].down && !world.has_link(adapter)
}

/// The state of a network from those of its interfaces.
pub(super) fn network_state(world: &World, database: &Database, network: &ClusterNetwork) -> &'static str {
    let interfaces = interfaces(world, database, network);
    lab_cluster::network::network_state(interfaces.iter().map(|interface| interface.state)).word()
}

fn answering_service(world: &World) -> Option<&ClusterService> {
    world.answering_service()
}

/// The members as the node that answers sees them.
fn members(world: &World) -> NodeSet {
    answering_service(world).map_or(NodeSet::EMPTY, ClusterService::members)
}

fn has_path(world: &World, from: NodeId, to: NodeId, network: NetworkId) -> bool {
    let hosts = world.host_of(from).zip(world.host_of(to));
    hosts.is_some_and(|(from, to)| world.cluster_path(from, to, network))
}

/// The name that a switch has in the cluster. Until it is renamed, that is its name in the lab.
pub(crate) fn network_name(world: &World, id: NetworkId) -> Name {
    world.written(&Key::Network(id), "Name").map_or_else(|| world.network_name(id), Name::from)
}

/// A network by its name in the cluster, else by that of a switch, which an object from before a renaming has.
pub(crate) fn find_cluster_network(world: &World, given: &str) -> Result<ClusterNetwork, ErrorRecord> {
    let mut all = named_networks(world);
    let of_switch =
        |network: &ClusterNetwork| network.switches.iter().any(|id| world.networks[*id].name.is(given));
    let found = all
        .iter()
        .position(|(name, _)| name.is(given))
        .or_else(|| all.iter().position(|(_, it)| of_switch(it)));
    match found {
        Some(at) => Ok(all.swap_remove(at).1),
        None => Err(find::unknown(
            "cluster network",
            given,
            &all.iter().map(|(name, _)| name).collect::<Vec<_>>(),
            "",
        )),
    }
}

/// The switch that holds the settings of the network with this name.
pub(crate) fn find_network(world: &World, given: &str) -> Result<NetworkId, ErrorRecord> {
    if let Some((name, routed)) =
        named_networks(world).iter().find(|(name, it)| it.is_routed && name.is(given))
    {
        let message =
            format!("In the lab, {name} has the settings of {}.", network_name(world, routed.switch));
        return Err(not_modelled(message, "Change them there."));
    }
    let renamed = networks(world).into_iter().find(|(id, _)| network_name(world, *id).is(given));
    renamed.map_or_else(|| find::network(world, given), |(id, _)| Ok(id))
}

/// The automatic metric of a network. Of two that would be equal, the later gets the next one (facts: networks §2).
pub(super) fn metric(world: &World, version: WindowsVersion, id: NetworkId) -> u32 {
    let (private, public, step) = lab_cluster::tool_rules(version).network_metrics;
    let (roles, subnets) = (networks(world), world.networks_by_subnet());
    let own = |id| {
        let first = if roles.contains(&(id, NetworkRole::ClusterOnly)) { private } else { public };
        let adapters = subnets.iter().filter(|it| it.switch == id).flat_map(|it| &it.adapters);
        let discounts = adapters.map(|nic| metric_reduction(world.link_speed(*nic).0, has_rdma(world, *nic)));
        // The rules hold the metrics of 10 Gbps. Versions that count in hundreds ignore the adapters.
        let best = discounts.max().filter(|_| step == 1);
        best.map_or(first, |best| first + metric_reduction(10 * GBPS, false) - best)
    };
    let unused = roles.iter().filter(|(_, role)| *role == NetworkRole::None).map(|(id, _)| *id);
    let before = world.cluster_networks().chain(unused).take_while(|it| *it != id);
    let metric = own(id);
    before.filter(|it| own(*it) == metric).fold(metric, |metric, _| metric + step)
}

const GBPS: u64 = 1_000_000_000;

/// What an adapter takes off the metric of its network.
fn metric_reduction(speed: u64, has_rdma: bool) -> u32 {
    16 * (speed / GBPS).min(1_000) as u32 + if has_rdma { 19_200 } else { 0 }
}

/// Windows prefers the lowest metric, so it is a gap where the lab has another order.
pub(crate) const METRIC_ORDER: Difference = Difference::new(
    &["Metric"],
    "The lab does not use metrics to choose among networks that have the same role.",
    "Set-LabMigrationNetwork orders the live migration networks.",
)
.when(|host, network, _| {
    let world = focused_world(&Lab::of(host).session, network.handle::<Handle>().and_then(|it| it.parts().0));
    world
        .database()
        .is_some_and(|it| !world.cluster_networks().map(|id| metric(&world, it.version, id)).is_sorted())
});
