//! The IP address of a new cluster. It must pass the rules of `New-Cluster -StaticAddress`.

use std::net::Ipv4Addr;

use lab_shell::cmdlet::is_address_taken;
use lab_units::HostId;
use lab_world::{ClusterNetwork, World};

use super::{Entries, Field, Problem, Todo};
use crate::cluster_address;

const FIELD: &str = "address";

pub(super) fn field(world: &World, hosts: &[HostId]) -> Field {
    Field::text(
        FIELD,
        "IP address",
        proposed_address(world, hosts).map(|it| it.to_string()).unwrap_or_default(),
    )
    .help("A free address on the network from which the cluster is managed.")
}

/// Names the networks that an address can be on.
pub(super) fn networks_sentence(world: &World, hosts: &[HostId]) -> String {
    let words = |it: ClusterNetwork| format!("{} ({})", world.networks[it.switch].name, it.subnet);
    let all: Vec<String> = common_networks(world, hosts).map(words).collect();
    if all.is_empty() { String::new() } else { format!("All nodes are on {}.", all.join(", ")) }
}

/// `None` for an empty field, which leaves the choice to the cluster.
pub(super) fn entered(world: &World, entries: &Entries) -> Result<Option<Ipv4Addr>, Todo> {
    let text = entries.text(FIELD).trim();
    if text.is_empty() {
        return Ok(None);
    }
    let address = text.parse().map_err(|_| entries.invalid(FIELD, "an address such as 192.168.0.10"))?;
    let is_new = entries.hosts().iter().all(|host| world.cluster_of(*host).is_none());
    let wrong = |fact: String, remedy: &str| Err(Todo::Wrong(FIELD, Problem::new(fact, remedy)));
    match common_networks(world, &entries.hosts()).find(|network| network.subnet.holds(address)) {
        None => wrong(
            format!("The static address {address} is not on a network that all nodes share."),
            "Enter an address on the network that clients use.",
        ),
        Some(ClusterNetwork { subnet, .. })
            if [subnet.address, subnet.address | !subnet.mask()].contains(&address) =>
        {
            wrong(
                format!("{address} is the address of the whole network {subnet}."),
                "Enter an unused address.",
            )
        }
        // Once the cluster is made, the address may be its own default.
        Some(_) if is_new && is_address_taken(world, address) => {
            wrong(format!("The address {address} is in use."), "Enter an unused address.")
        }
        Some(_) => Ok(Some(address)),
    }
}

/// Gives the address to the cluster of this host.
pub(super) fn assign(world: &World, host: HostId, address: Ipv4Addr) -> Todo {
    Todo::Do(FIELD, cluster_address::set_address_command(&world.about(world.cluster_of(host)), address))
}

fn common_networks<'a>(world: &'a World, hosts: &'a [HostId]) -> impl Iterator<Item = ClusterNetwork> {
    let has_all = |network: &ClusterNetwork| {
        hosts.iter().all(|host| network.adapters.iter().any(|nic| world.nics[*nic].host == *host))
    };
    world.networks_of(hosts).into_iter().filter(has_all)
}

/// On the first network that leads to no array.
fn proposed_address(world: &World, hosts: &[HostId]) -> Option<Ipv4Addr> {
    let has_array =
        |it: &ClusterNetwork| world.arrays.values().any(|array| array.portals().any(|id| id == it.switch));
    let subnet = common_networks(world, hosts).min_by_key(has_array)?.subnet;
    let mut addresses = (100..255_u32).map(|host| subnet.address | Ipv4Addr::from(host));
    addresses.find(|it| subnet.holds(*it) && !is_address_taken(world, *it))
}
