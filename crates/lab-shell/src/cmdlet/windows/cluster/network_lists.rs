//! Lists cluster networks and their interfaces.

use lab_cluster::Database;
use lab_world::ClusterNetwork;
use lab_world::admin::Key;

use super::common::{CLUSTER, CLUSTER_INPUT, database, node_name};
use super::network::{
    find_cluster_network, interfaces, metric, name_of, named_networks, network_state, networks,
};
use super::{object_ref, stored_settings};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::emit_named;
use crate::cmdlet::windows::guid::{GuidKind, cluster_guid};
use crate::cmdlet::windows::hardware::adapter_id;
use crate::cmdlet::windows::network::adapter::{addressed_description, has_virtual_twin};
use crate::lab::Handle;
use crate::types::{CLUSTER_NETWORK, enums};

pub(super) const GET_NETWORK: Cmdlet = Cmdlet {
    name: "Get-ClusterNetwork",
    synopsis: "Lists the cluster networks, one for each subnet, and what they are used for. You can set Role to 0, 1 or 3.",
    notes: &[
        "Cluster networks have the names of the lab's networks, not default names such as 'Cluster Network 1'.",
    ],
    signature: &[
        Param::new("Name", Kind::List(&Names::Network.kind()), "Only these names. Wildcards are allowed.")
            .at(0)
            .from_pipe(Pipe::Either),
        CLUSTER_INPUT,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n(Get-ClusterNetwork Management).Role = 1\nGet-ClusterNetwork | Format-Table Name, State, Role, Address",
        output: "Name       State             Role Address\n----       -----             ---- -------\nPublic        Up ClusterAndClient 10.0.1.0\niSCSI         Up             None 10.0.2.0\nHeartbeat     Up          Cluster 10.0.3.0\nManagement    Up          Cluster 10.0.4.0",
    }],
    run: Run::Now(get_network),
    ..WINDOWS_CMDLET
};

/// Facts: powershell §1.
static SINCE_2016: View =
    View { columns: &[same("Name"), same("State"), same("Metric"), same("Role")], ..CLUSTER_NETWORK };

fn get_network(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    let all = named_networks(run.world());
    for network in select_by_name(run, "Name", "cluster network", &all)? {
        let object = network_object(run.world(), database(run)?, &network);
        run.emit(object);
    }
    Ok(())
}

/// A network as the console shows it. Windows shows address and mask separately; Subnet exists only in the
/// lab.
pub(crate) fn network_object(world: &World, database: &Database, network: &ClusterNetwork) -> Object {
    let (id, subnet) = (network.switch, network.subnet);
    let role = networks(world).into_iter().find(|(known, _)| *known == id).map(|(_, role)| role);
    let (name, address) = (name_of(world, network), subnet.address.to_string());
    let number = if network.is_routed { subnet.address.to_bits() } else { id.0 };
    let object = Object::new("ClusterNetwork")
        .with("Name", name.as_str())
        .with("State", enums::NETWORK_STATE.value(network_state(world, database, network)))
        .with("Role", role.map(|role| enums::NETWORK_ROLE.value(role.word())))
        .with("Address", address.as_str())
        .with("Subnet", subnet.to_string())
        .with("AddressMask", subnet.mask().to_string())
        .with("Ipv4Addresses", vec![address])
        .with("Ipv4PrefixLengths", vec![subnet.bits])
        .with("Ipv6Addresses", Vec::<String>::new())
        .with("Ipv6PrefixLengths", Vec::<u32>::new())
        .with("Cluster", object_ref::cluster(world))
        .with("Id", cluster_guid(world, GuidKind::Network, number))
        .with("Metric", metric(world, database.version, id))
        .with("AutoMetric", true)
        .live(Handle::ClusterNetwork(name.to_string()));
    let object =
        if lab_cluster::tool_rules(database.version).shows_s2d { object.viewed(&SINCE_2016) } else { object };
    stored_settings::add_to(object, world, "ClusterNetwork", &Key::Network(id))
}

pub(super) const GET_NETWORK_INTERFACE: Cmdlet = Cmdlet {
    name: "Get-ClusterNetworkInterface",
    synopsis: "Lists the nodes' network adapters on the cluster networks.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0),
        Param::new("Node", Kind::List(&Names::Node.kind()), "Only the adapters of these nodes.")
            .from_pipe(Pipe::Type(&["ClusterNode"])),
        Param::new("Network", Kind::List(&Names::Network.kind()), "Only the adapters on these networks.")
            .from_pipe(Pipe::Type(&["ClusterNetwork"])),
        CLUSTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-ClusterNetworkInterface -Node HV1",
        output: "Name             Node Network    State\n----             ---- -------    -----\nHV1 - Public     HV1  Public     Up\nHV1 - iSCSI      HV1  iSCSI      Up\nHV1 - Heartbeat  HV1  Heartbeat  Up\nHV1 - Management HV1  Management Up",
    }],
    run: Run::Now(get_network_interface),
    ..WINDOWS_CMDLET
};

fn get_network_interface(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (world, database) = (run.world(), database(run)?);
    let only_nodes = super::common::nodes(run, "Node")?;
    let mut only_networks = Vec::new();
    for name in run.texts("Network") {
        only_networks.push(find_cluster_network(world, &name)?);
    }
    let objects = interface_objects(world, database, &only_nodes, &only_networks);
    let has_plain_switch = world.node_hosts().any(|host| has_virtual_twin(world, host));
    if has_plain_switch {
        run.advise_script_file("On Windows, an interface on a virtual switch is named after its vEthernet adapter. The lab may name the physical one.");
    }
    emit_named(run, "Name", "network interface", objects)
}

pub(crate) fn interface_objects(
    world: &World,
    database: &Database,
    only_nodes: &[NodeId],
    only_networks: &[ClusterNetwork],
) -> Vec<Object> {
    let mut objects = Vec::new();
    for (name, network) in named_networks(world) {
        for interface in interfaces(world, database, &network) {
            let (node, adapter) = (node_name(world, interface.node), &world.nics[interface.adapter]);
            if (only_nodes.is_empty() || only_nodes.contains(&interface.node))
                && (only_networks.is_empty() || only_networks.contains(&network))
            {
                objects.push(
                    Object::new("ClusterNetworkInterface")
                        .with("Name", format!("{node} - {}", adapter.name))
                        .with("Node", object_ref::node(world, interface.node))
                        .with("Network", object_ref::network(name.as_str()))
                        .with("State", enums::INTERFACE_STATE.value(interface.state.word()))
                        .with("Address", adapter.address.as_str())
                        .with("Adapter", addressed_description(world, interface.adapter))
                        .with("AdapterId", adapter_id(world, interface.adapter))
                        .with("Description", "")
                        .with("DhcpEnabled", 0_u32)
                        .with("Id", cluster_guid(world, GuidKind::Interface, interface.adapter.0))
                        .with("Ipv4Addresses", vec![adapter.address.as_str()])
                        .with("Ipv6Addresses", Vec::<String>::new())
                        .with("Cluster", object_ref::cluster(world)),
                );
            }
        }
    }
    objects
}
