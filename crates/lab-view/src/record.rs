//! An event as a scenario file records it: reporter, name and fields. It has no prose, so rewording a sentence changes
//! no golden file.

use std::fmt::Write as _;

use lab_kernel::Record;
use lab_units::{ClusterId, HostId, Name, NetworkId, NodeId};
use lab_world::fault::FaultTarget;
use lab_world::{Event, World};

use crate::describe::value::Value;
use crate::describe::{Description, describe};

/// One event in its stable form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The reporter: a host, or `lab` if only the lab has this event.
    pub who: Name,
    pub name: &'static str,
    /// The event's fields, in a fixed order.
    pub fields: Vec<(&'static str, String)>,
}

/// ` 10.000  HV1      NodeRemoved      node=HV3`.
pub fn line(world: &World, record: &Record<Event>) -> String {
    let Entry { who, name, fields } = entry(world, &record.event);
    let mut line = format!("{:>9}  {who:<8} {name:<16}", record.time.to_string());
    for (key, value) in fields {
        let _ = write!(line, " {key}={value}");
    }
    line.trim_end().to_owned()
}

pub fn entry(world: &World, event: &Event) -> Entry {
    described(world, event, |description| description.entry)
}

/// Reads an event's description. Node numbers are per cluster, so an event of a cluster service is described with its
/// cluster in focus.
pub(crate) fn described<T>(world: &World, event: &Event, read: impl FnOnce(Description<'_>) -> T) -> T {
    match event {
        Event::Cluster { host, .. } => read(describe(&world.about(cluster_of_reporter(world, *host)), event)),
        _ => read(describe(world, event)),
    }
}

/// The name of a failure's target.
pub fn target_name(world: &World, target: FaultTarget) -> String {
    match target {
        FaultTarget::Drive(id) => id.serial_number(),
        FaultTarget::Site(id) => {
            world.sites().get(id.0 as usize).map_or("?", |it| it.name.as_str()).to_owned()
        }
        FaultTarget::SiteLink => "SiteLink".to_owned(),
        FaultTarget::Witness(ClusterId::FIRST) => "Witness".to_owned(),
        FaultTarget::Witness(id) => {
            format!("{}/Witness", world.clusters.get(id).map_or("?", |cluster| cluster.name.as_str()))
        }
        FaultTarget::Array(id) => id.text(world),
        FaultTarget::Cluster(id) => {
            world.clusters.get(id).map_or("?", |cluster| cluster.name.as_str()).to_owned()
        }
        FaultTarget::Host(id) => world.host_name(id).to_string(),
        FaultTarget::Network(id) => id.text(world),
        FaultTarget::Nic(id) => world
            .nic_on_record(id)
            .map_or_else(|| "?".to_owned(), |nic| format!("{}/{}", world.host_name(nic.host), nic.name)),
        FaultTarget::Vm(id) => id.text(world),
    }
}

/// Networks by name, in their order.
pub(crate) fn network_names(world: &World, networks: &[NetworkId]) -> String {
    let names: Vec<String> =
        networks.iter().map(|id| target_name(world, FaultTarget::Network(*id))).collect();
    names.join(", ")
}

/// The host that is this node, or was until its eviction or the end of its cluster. The log still mentions it.
pub fn host_of_or_former(world: &World, node: NodeId) -> Option<HostId> {
    let former = || match world.cluster() {
        Some(cluster) => Some(cluster.former.get(&node)?.0),
        None => world.former_nodes.get(&node).copied(),
    };
    world.host_of(node).or_else(former)
}

/// The cluster of which a machine is a node, or was until it was evicted.
pub fn cluster_of_reporter(world: &World, host: HostId) -> Option<ClusterId> {
    world
        .cluster_of(host)
        .or_else(|| world.find_cluster(&|cluster| cluster.former.values().any(|(was, _)| *was == host)))
}

/// The name of the host that is, or last was, this node.
pub fn node_name(world: &World, node: NodeId) -> String {
    let host = host_of_or_former(world, node);
    host.map_or_else(|| format!("node {}", node.0), |host| world.host_name(host).to_string())
}

/// Names of a set of nodes, `N1,N2`.
pub fn node_names(world: &World, nodes: lab_units::NodeSet) -> String {
    let names: Vec<String> = nodes.iter().map(|node| node_name(world, node)).collect();
    names.join(",")
}
