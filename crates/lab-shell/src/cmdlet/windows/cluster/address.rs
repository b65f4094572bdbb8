//! The addresses of the cluster and of its roles.

use std::net::Ipv4Addr;

use lab_cluster::CORE_GROUP;
use lab_units::{GroupId, NetworkId};
use lab_world::admin::Key;
use lab_world::{Command, World};

use super::kept::write_text;
use super::member::info;
use super::network::networks;
use super::new_cluster::{check_address, holds};
use crate::error::{Category, ErrorRecord};

/// The resource that holds it.
pub(super) const CLUSTER_ADDRESS: &str = "Cluster IP Address";
/// Where in its subnet the first cluster gets an address if it is given none.
const FIRST: u32 = 100;

/// A role keeps its address with its service.
fn key(group: GroupId) -> Key {
    Key::Resource(group, if group == CORE_GROUP { CLUSTER_ADDRESS } else { "" }.into())
}

/// The address that a group was given, with its network. The core group always has one.
pub(crate) fn address_of(world: &World, group: GroupId) -> Option<(NetworkId, Ipv4Addr)> {
    let Some(address) = world.written(&key(group), "Address").and_then(|text| text.parse().ok()) else {
        return if group == CORE_GROUP { free_address(world) } else { None };
    };
    let (network, _) =
        networks(world).into_iter().find(|(id, _)| holds(world.networks[*id].subnet.as_str(), address))?;
    Some((network, address))
}

/// A free address on the network of the clients.
fn free_address(world: &World) -> Option<(NetworkId, Ipv4Addr)> {
    let all = networks(world);
    let (network, _) = *all.iter().min_by_key(|(_, role)| std::cmp::Reverse(role.number()))?;
    let subnet = world.networks[network].subnet.as_str();
    let base = u32::from(subnet.split('/').next()?.parse::<Ipv4Addr>().ok()?);
    let is_free = |address: &Ipv4Addr| {
        holds(subnet, *address) && !world.nics.values().any(|nic| nic.address.is(&address.to_string()))
    };
    let mut free = (FIRST..255).chain(2..FIRST).map(|host| Ipv4Addr::from(base | host)).filter(is_free);
    Some((network, free.nth(world.cluster_id().0 as usize)?))
}

/// The command that gives a group an address.
pub(super) fn readdress(world: &World, group: GroupId, given: &str) -> Result<Command, ErrorRecord> {
    check_free(world, Some(group), given)?;
    write_text(key(group), "Address", given)
}

/// Refuses an address that does not fit, or that another group of the cluster has.
pub(super) fn check_free(world: &World, own: Option<GroupId>, given: &str) -> Result<(), ErrorRecord> {
    check_address(world, &world.node_hosts().collect::<Vec<_>>(), &[], given)?;
    let mut others = info(world)?.labels.keys().filter(|group| Some(**group) != own);
    if others.any(|group| address_of(world, *group).is_some_and(|(_, address)| address.to_string() == given))
    {
        return Err(ErrorRecord::refusal(
            Category::InvalidArgument,
            "AddressInUse",
            format!("The address {given} is in use."),
        )
        .hint("Give one that is free."));
    }
    Ok(())
}
