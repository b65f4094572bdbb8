//! The addresses of the cluster and of its roles. A name has one address in each subnet in which it can run
//! (facts: sites §2).

use std::net::Ipv4Addr;

use lab_cluster::CORE_GROUP;
use lab_view::storage::portal_address;
use lab_world::ClusterNetwork;
use lab_world::admin::{CLUSTER_ADDRESS, FIRST_ADDRESS, FURTHER_ADDRESSES, Key, further_address_name};
use lab_world::state::NetworkRole;

use super::network::networks;
use super::stored_settings::write_text;
use crate::cmdlet::prelude::*;

/// The host number of the first cluster's default address.
const FIRST: u32 = 100;

/// The addresses of a group. The core group always has one.
pub(crate) fn addresses_of(world: &World, group: GroupId) -> Vec<Ipv4Addr> {
    let given = world.written(&Key::addresses_of(group), FIRST_ADDRESS).and_then(|text| text.parse().ok());
    let first = given.or_else(|| (group == CORE_GROUP).then(|| free_address(world)).flatten());
    first.into_iter().chain(further_addresses(world, group).split(';').flat_map(str::parse)).collect()
}

/// All but the first, as they are stored.
pub(super) fn further_addresses(world: &World, group: GroupId) -> &str {
    world.written(&Key::addresses_of(group), FURTHER_ADDRESSES).unwrap_or_default()
}

/// The name of the resource for the address with this index.
pub(super) fn address_name(group: GroupId, index: usize, address: Ipv4Addr) -> String {
    match (group == CORE_GROUP, index) {
        (true, 0) => CLUSTER_ADDRESS.to_owned(),
        (true, _) => further_address_name(&address.to_string()),
        (false, _) => format!("IP Address {address}"),
    }
}

/// The network of the cluster that holds an address.
pub(crate) fn network_holding(world: &World, address: Ipv4Addr) -> Option<ClusterNetwork> {
    world.networks_by_subnet().into_iter().find(|network| network.subnet.holds(address))
}

/// Whether its network lets an address come online (event 1223).
pub(super) fn is_for_clients(world: &World, address: Ipv4Addr) -> bool {
    network_holding(world, address)
        .is_some_and(|it| networks(world).contains(&(it.switch, NetworkRole::ClusterAndClient)))
}

/// The group's addresses that can be online on its owner: the ones in the owner's subnets, and of these the ones
/// for clients, if there are any. The lab's router carries the first address to an owner that has none of them.
pub(crate) fn usable_addresses(world: &World, group: GroupId) -> Vec<Ipv4Addr> {
    let all = addresses_of(world, group);
    let owner = world.group(group).and_then(|group| world.host_of(group.owner));
    let own = world.networks_of(owner.as_slice());
    let mut usable: Vec<_> =
        all.iter().copied().filter(|it| own.iter().any(|network| network.subnet.holds(*it))).collect();
    if usable.iter().any(|it| is_for_clients(world, *it)) {
        usable.retain(|it| is_for_clients(world, *it));
    }
    if usable.is_empty() { all.into_iter().take(1).collect() } else { usable }
}

/// True for the cluster's own address while its interface has failed. The address of a role fails with the role.
pub(crate) fn has_failed_address(world: &World, group: GroupId) -> bool {
    group == CORE_GROUP && world.has_failed_address(world.cluster_id())
}

/// A start of the address, or of the name that depends on it, fails while the interface has failed.
pub(super) fn check_online(world: &World, group: GroupId) -> Result<(), ErrorRecord> {
    if !has_failed_address(world, group) {
        return Ok(());
    }
    if world.has_duplicate_address(world.cluster_id()) {
        let message =
            "The address of the cluster could not be brought online: it is already in use (0x800713C1).";
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "GroupFailed", message)
            .hint("Give the cluster a free address with Set-ClusterParameter, or take it from the other computer.")
            .rule("facts: changes §3, 1049"));
    }
    let message = "The address of the cluster could not be brought online: its network interface has failed.";
    Err(ErrorRecord::refusal(Category::InvalidOperation, "GroupFailed", message)
        .hint("Repair the network. Get-ClusterNetworkInterface shows which interfaces have failed.")
        .rule("facts: roles §1"))
}

/// A free address on the network of the clients.
fn free_address(world: &World) -> Option<Ipv4Addr> {
    let (switch, _) = networks(world).into_iter().min_by_key(|(_, role)| std::cmp::Reverse(role.number()))?;
    let subnet = world.subnet_of_switch(switch)?;
    let is_free = |address: &Ipv4Addr| subnet.holds(*address) && !is_on_adapter(world, *address);
    let candidates = (FIRST..255).chain(2..FIRST).map(|host| subnet.address | Ipv4Addr::from(host));
    let (free, place) = (candidates.filter(is_free), world.cluster_id().0 as usize);
    let is_unclaimed = |address: &Ipv4Addr| !world.is_address_of_role(&address.to_string().into());
    // The next one is the default of the next cluster, so a substitute comes from the other end.
    free.clone().nth(place).filter(is_unclaimed).or_else(|| free.rev().filter(is_unclaimed).nth(place))
}

fn is_on_adapter(world: &World, address: Ipv4Addr) -> bool {
    let address = address.to_string();
    world.nics.values().any(|nic| nic.address.is(&address))
}

/// The commands that give a new group its addresses, which have been checked.
pub(super) fn assign_addresses(
    run: &Invocation<'_>,
    group: GroupId,
    given: &[Ipv4Addr],
) -> Result<Vec<Command>, ErrorRecord> {
    let mut commands = Vec::new();
    // A default moves with the networks, so an equal address is stored too.
    if given.first().is_some_and(|first| {
        !run.preferences().is_direct || addresses_of(run.world(), group).first() != Some(first)
    }) {
        commands.push(store(group, 0, given)?);
    }
    if given.len() > 1 {
        commands.push(store(group, 1, given)?);
    }
    Ok(commands)
}

/// The command that replaces the address with this index, or gives a role its first one.
pub(super) fn replace_address(
    world: &World,
    group: GroupId,
    index: usize,
    given: &str,
) -> Result<Command, ErrorRecord> {
    let mut all = addresses_of(world, group);
    all.splice(index..all.len().min(index + 1), [parse_address(given)?]);
    check_free(world, Some(group), &all)?;
    store(group, index, &all)
}

/// The command that replaces all addresses but the first.
pub(super) fn set_further_addresses(
    world: &World,
    group: GroupId,
    given: &str,
) -> Result<Command, ErrorRecord> {
    let Some(first) = addresses_of(world, group).first().copied() else {
        return Err(address_error(
            "AddressUnfit",
            "The role has no first address.".to_owned(),
            "Set Address first.",
        ));
    };
    let further = given.split(';').map(str::trim).filter(|text| !text.is_empty()).map(parse_address);
    let all = [Ok(first)].into_iter().chain(further).collect::<Result<Vec<_>, _>>()?;
    check_free(world, Some(group), &all)?;
    store(group, 1, &all)
}

fn store(group: GroupId, index: usize, all: &[Ipv4Addr]) -> Result<Command, ErrorRecord> {
    let texts: Vec<String> = all.iter().map(Ipv4Addr::to_string).collect();
    if index == 0 {
        write_text(Key::addresses_of(group), FIRST_ADDRESS, &texts[0])
    } else {
        write_text(Key::addresses_of(group), FURTHER_ADDRESSES, &texts[1..].join(";"))
    }
}

/// An address may end in the length of its prefix: the examples of FailoverClusterDsc pass `192.168.100.20/24` to
/// `New-Cluster`. No source says what a length other than the network's does.
pub(super) fn parse_static_address(
    world: &World,
    hosts: &[HostId],
    given: &str,
) -> Result<Ipv4Addr, ErrorRecord> {
    let Some((address, Ok(bits @ 0..=32))) =
        given.split_once('/').map(|(address, bits)| (address, bits.parse::<u32>()))
    else {
        return parse_address(given);
    };
    let address = parse_address(address)?;
    match world.networks_of(hosts).into_iter().find(|it| it.subnet.holds(address)) {
        Some(network) if network.subnet.bits != bits => {
            let message = format!("In the lab, {address} can only have the prefix length of its network.");
            Err(ErrorRecord::gap("AddressUnfit", message)
                .hint(format!("Write {address}/{}.", network.subnet.bits)))
        }
        Some(_) | None => Ok(address),
    }
}

fn parse_address(given: &str) -> Result<Ipv4Addr, ErrorRecord> {
    let message = || format!("'{given}' is not an address.");
    given.parse().map_err(|_| address_error("AddressUnfit", message(), "Addresses are written 10.0.1.100."))
}

/// Refuses addresses that do not fit the nodes, or that another group of the cluster has.
pub(super) fn check_free(world: &World, own: Option<GroupId>, given: &[Ipv4Addr]) -> Result<(), ErrorRecord> {
    check_addresses(world, &world.node_hosts().collect::<Vec<_>>(), &[], given)?;
    let others = super::common::cluster_info(world)?.labels.keys().filter(|group| Some(**group) != own);
    let mut taken = others.flat_map(|group| addresses_of(world, *group));
    taken.find(|address| given.contains(address)).map_or(Ok(()), |address| Err(in_use(address)))
}

/// As in Windows, each address must be free and in a subnet of the nodes, and every node needs one on its networks.
pub(super) fn check_addresses(
    world: &World,
    hosts: &[HostId],
    ignored: &[NetworkId],
    given: &[Ipv4Addr],
) -> Result<(), ErrorRecord> {
    let off_network = |address: &Ipv4Addr, nodes: &str| {
        let message = format!("The static address {address} is not on any network that {nodes}.");
        address_error("StaticAddressNotOnNetwork", message, "Specify an address on the client network.")
    };
    let nodes = if given.len() == 1 { "all nodes have" } else { "a node has" };
    let (networks, mut switches) = (world.networks_of(hosts), Vec::<NetworkId>::new());
    for (index, address) in given.iter().enumerate() {
        let network = networks.iter().find(|it| it.subnet.holds(*address) && !ignored.contains(&it.switch));
        switches.extend(&network.ok_or_else(|| off_network(address, nodes))?.switches);
        if given[..index].contains(address) || is_on_adapter(world, *address) {
            return Err(in_use(*address));
        }
    }
    let left_out = hosts.iter().find(|host| switches.iter().all(|id| world.nic_on(**host, *id).is_none()));
    match (left_out, given) {
        (None, _) | (_, []) => Ok(()),
        (Some(_), [only]) => Err(off_network(only, nodes)),
        (Some(host), _) => {
            let message =
                format!("None of the static addresses is on a network of {}.", world.host_name(*host));
            Err(address_error("StaticAddressNotOnNetwork", message, "Specify one address for each site."))
        }
    }
}

/// Refuses what the World lets pass: the address of a portal, of any cluster or of a role other than `own`, and the two
/// ends of a subnet (RFC 1122, 3.2.1.3). A script with direct access may use them.
pub(crate) fn check_unclaimed(
    run: &Invocation<'_>,
    own: Option<GroupId>,
    given: &str,
) -> Result<(), ErrorRecord> {
    let Some(address) = given.trim().parse().ok().filter(|_| !run.preferences().is_direct) else {
        return Ok(());
    };
    let world = run.world();
    if is_of_portal(world, address) || is_of_group(world, own, address) {
        return Err(in_use(address));
    }
    let subnets = world.networks.ids().filter_map(|id| world.subnet_of_switch(id));
    let usual = subnets.filter(|it| it.holds(address)).map(|it| it.bits).min();
    let bits = run.takes("PrefixLength").then(|| run.count("PrefixLength")).flatten().or(usual);
    let last = bits.filter(|bits| *bits < 31).map(|bits| u32::MAX >> bits);
    if last.is_some_and(|last| [0, last].contains(&(address.to_bits() & last))) {
        let message = format!("{address} is the first or last address of its subnet.");
        return Err(address_error("AddressUnfit", message, "Specify an address between them."));
    }
    Ok(())
}

/// Whether an adapter, a portal, a cluster or a role has this address.
pub fn is_address_taken(world: &World, address: Ipv4Addr) -> bool {
    is_on_adapter(world, address) || is_of_portal(world, address) || is_of_group(world, None, address)
}

/// The portal of a target server is an adapter, which the World knows.
fn is_of_portal(world: &World, address: Ipv4Addr) -> bool {
    world.arrays.iter().filter(|(id, _)| world.server_of(*id).is_none()).any(|(id, array)| {
        array.portals().filter_map(|it| portal_address(world, id, it)).any(|it| it.is(&address.to_string()))
    })
}

fn is_of_group(world: &World, own: Option<GroupId>, address: Ipv4Addr) -> bool {
    world.clusters.iter().any(|(id, cluster)| {
        let (own, world) = (own.filter(|_| id == world.cluster_id()), world.about(Some(id)));
        cluster.labels.keys().any(|it| Some(*it) != own && addresses_of(&world, *it).contains(&address))
    })
}

fn in_use(address: Ipv4Addr) -> ErrorRecord {
    address_error("AddressInUse", format!("The address {address} is in use."), "Specify a free address.")
}

fn address_error(id: &'static str, message: String, hint: &str) -> ErrorRecord {
    ErrorRecord::refusal(Category::InvalidArgument, id, message).hint(hint)
}
