//! References to cluster objects. Each shows as its name, and expands to the full object on demand.

use super::common::{answering_database, find_group_row, group_object, node_name, node_object};
use super::network::find_cluster_network;
use super::network_lists::network_object;
use super::resources::resource::{find_resource, resource_object};
use super::whole_cluster::cluster_object;
use crate::cmdlet::prelude::*;
use crate::cmdlet::target_cluster::OfCluster;
use crate::lab::Handle;

pub(super) fn cluster(world: &World) -> Option<Object> {
    let name = world.cluster()?.name.as_str();
    Some(Object::brief("Cluster", name, Handle::Cluster))
}

pub(super) fn node(world: &World, node: NodeId) -> Object {
    let name = node_name(world, node);
    Object::brief("ClusterNode", name.as_str(), Handle::ClusterNode(name.to_string()))
}

pub(super) fn group(name: &str) -> Object {
    Object::brief("ClusterGroup", name, Handle::ClusterGroup(name.to_string()))
}

pub(super) fn resource(name: &str) -> Object {
    Object::brief("ClusterResource", name, Handle::ClusterResource(name.to_string()))
}

/// The disk of a shared volume is shown as that volume.
pub(super) fn resource_or_volume(world: &World, name: &str) -> Object {
    if !world.volumes().any(|(_, csv)| find::disk_name(world, csv.lun).is(name)) {
        return resource(name);
    }
    Object::brief("ClusterSharedVolume", name, Handle::ClusterSharedVolume(name.to_string()))
}

/// A new object by which the next cmdlet finds this cluster.
pub(super) fn in_cluster(world: &World, type_name: &'static str) -> Object {
    Object::new(type_name).live(OfCluster(world.cluster_id()))
}

/// The lab knows only the name of a resource type.
pub(super) fn resource_type(world: &World, name: &str) -> Object {
    in_cluster(world, "ClusterResourceType").with("Name", name).with("DisplayName", name)
}

pub(super) fn network(name: &str) -> Object {
    Object::brief("ClusterNetwork", name, Handle::ClusterNetwork(name.to_string()))
}

/// The full object for a reference; `None` if it is gone or no node answers.
pub(crate) fn expand(world: &World, thing: &Handle) -> Option<Object> {
    let database = answering_database(world).ok()?;
    match thing {
        Handle::At(..) => None,
        Handle::Cluster => cluster_object(world, database).ok(),
        Handle::ClusterNode(name) => {
            find::node(world, name).ok().map(|node| node_object(world, database, node))
        }
        Handle::ClusterGroup(name) => {
            find_group_row(world, database, name).ok().map(|row| group_object(world, database, &row))
        }
        Handle::ClusterResource(name) => {
            find_resource(world, database, name).ok().map(|resource| resource_object(world, &resource))
        }
        Handle::ClusterNetwork(name) => {
            find_cluster_network(world, name).ok().map(|network| network_object(world, database, &network))
        }
        Handle::ClusterSharedVolume(name) => {
            find::csv(world, name).ok().map(|csv| super::disks::volume::volume_object(world, database, csv))
        }
    }
}
