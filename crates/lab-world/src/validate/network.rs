//! Networks among the hosts.

use lab_cluster::host_rules;
use lab_units::map::{Map, Set};
use lab_units::{HostId, NetworkId, NicId};

use super::{Line, Subject, Verdict};
use crate::state::Outcome;
use crate::world::World;

pub(super) const COMMUNICATION: &str = "Validate Network Communication";

/// Networks on which every one of `hosts` has an enabled NIC, storage networks left out.
fn common_networks(world: &World, hosts: &[HostId]) -> Vec<NetworkId> {
    let everyone = |id| hosts.iter().all(|host| world.nic_on(*host, id).is_some());
    world.networks.ids().filter(|id| everyone(*id) && !world.is_kept_for_storage(hosts, *id)).collect()
}

/// Names the host at fault, if all others have a network in common.
fn without_common_network(world: &World, hosts: &[HostId]) -> Line {
    let is_at_fault = |host: &&HostId| {
        let others = Vec::from_iter(hosts.iter().copied().filter(|other| other != *host));
        others.len() > 1 && !common_networks(world, &others).is_empty()
    };
    match Vec::from_iter(hosts.iter().filter(is_at_fault))[..] {
        [host] => {
            let name = world.host_name(*host);
            let text = format!("No network connects {name} to all other nodes, not counting storage.");
            Line::new(&[Subject::Host(*host)], text)
        }
        _ => Line::plain("No network connects all nodes, not counting storage."),
    }
}

/// A single network is a single point of failure: a warning (facts: validation §5).
pub(super) fn configuration(world: &World, hosts: &[HostId]) -> Verdict {
    match common_networks(world, hosts).as_slice() {
        [] => Verdict { outcome: Outcome::Failed, lines: vec![without_common_network(world, hosts)] },
        [only] => Verdict {
            outcome: Outcome::Warning,
            lines: vec![Line::new(
                &[Subject::Network(*only)],
                format!(
                    "Only the network {} connects all nodes. It is a single point of failure.",
                    world.networks[*only].name
                ),
            )],
        },
        many => Verdict::success(format!("{} networks connect all nodes, not counting storage.", many.len())),
    }
}

/// Facts: validation §5.
pub(super) fn addresses(world: &World, hosts: &[HostId]) -> Verdict {
    let mut lines = duplicate_address_lines(world);
    let outcome = if lines.is_empty() { Outcome::Warning } else { Outcome::Failed };
    for host in hosts {
        let mut earlier = Vec::new();
        for id in world.nics.ids_of(*host).filter(|id| world.nics[*id].enabled) {
            let nic = &world.nics[id];
            if nic.address.as_str().starts_with("169.254.") {
                let text = format!(
                    "The adapter {} of {} has the automatic private address {} (APIPA).",
                    nic.name,
                    world.host_name(*host),
                    nic.address
                );
                lines.push(Line::new(&[Subject::Nic(id)], text));
            } else {
                lines.extend(wrong_subnet(world, id));
                lines.extend(earlier.iter().find_map(|first| shared_subnet(world, *first, id)));
                earlier.push(id);
            }
        }
    }
    Verdict::unless(lines, outcome, "No address is in use twice.")
}

/// An adapter may leave the subnet of its switch only together with everything else on it (facts: networks A9).
fn wrong_subnet(world: &World, id: NicId) -> Option<Line> {
    let (nic, own) = (&world.nics[id], world.stray_subnet(id)?);
    let mut others = world.nics.iter().filter(|(_, it)| it.network == nic.network && it.has_address());
    let is_cut_off = others.any(|(other, _)| world.stray_subnet(other) != Some(own))
        || world.arrays.values().any(|array| array.portals().any(|it| it == nic.network));
    let network = &world.networks[nic.network];
    let text = format!(
        "The adapter {} of {} has the address {}, which is outside the subnet {} of the network {}.",
        nic.name,
        world.host_name(nic.host),
        nic.address,
        network.subnet,
        network.name
    );
    is_cut_off.then(|| Line::new(&[Subject::Nic(id)], text))
}

fn duplicate_address_lines(world: &World) -> Vec<Line> {
    let mut owners: Map<&str, Vec<NicId>> = Map::new();
    for (id, nic) in world.nics.iter().filter(|(_, nic)| nic.has_address()) {
        owners.entry(nic.address.as_str()).or_default().push(id);
    }
    let line = |(address, nics): (&str, Vec<NicId>)| {
        let hosts: Vec<String> =
            nics.iter().map(|it| world.host_name(world.nics[*it].host).to_string()).collect();
        let text = format!("The address {address} is in use on {}.", hosts.join(" and "));
        Line { text, about: nics.into_iter().map(Subject::Nic).collect() }
    };
    owners.into_iter().filter(|(_, nics)| nics.len() > 1).map(line).collect()
}

/// From 2016 on, two adapters of a host may share a subnet if they are on the same switch.
fn shared_subnet(world: &World, first: NicId, second: NicId) -> Option<Line> {
    let subnet = world.subnet_of_adapter(first).filter(|it| world.subnet_of_adapter(second) == Some(*it))?;
    let (one, other) = (&world.nics[first], &world.nics[second]);
    let host = &world.hosts[one.host];
    let why = match world.lan_of(one.network) == world.lan_of(other.network) {
        true if host_rules(host.version).several_adapters_per_subnet => return None,
        true => "a cluster uses only the first",
        false => "a cluster treats their two networks as one",
    };
    let text = format!(
        "The adapters {} and {} of {} are both in the subnet {subnet}: {why}.",
        one.name, other.name, host.name
    );
    Some(Line::new(&[Subject::Nic(first), Subject::Nic(second)], text))
}

/// Two hosts without any path.
pub(super) fn apart(world: &World, one: HostId, other: HostId) -> Line {
    let text = format!("{} and {} do not reach each other.", world.host_name(one), world.host_name(other));
    Line::new(&[Subject::Host(one), Subject::Host(other)], text)
}

/// True if both are nodes of one cluster that uses the network, and both have an adapter there.
fn is_used_between(world: &World, pair: [HostId; 2], network: NetworkId) -> bool {
    let cluster = world.cluster_of(pair[0]).filter(|it| world.cluster_of(pair[1]) == Some(*it));
    let role = cluster.and_then(|it| world.clusters[it].networks.get(&network));
    role.is_some_and(|it| *it != crate::state::NetworkRole::None)
        && pair.iter().all(|host| world.cluster_nic(*host, network).is_some())
}

fn unreachable_line(world: &World, pair: [HostId; 2], network: NetworkId) -> Line {
    let ([one, other], name) = (pair.map(|it| world.host_name(it)), &world.networks[network].name);
    let text = format!("{one} and {other} do not reach each other on {name}, using UDP on port 3343.");
    Line::new(&[Subject::Network(network)], text)
}

/// Two nodes that only one network connects have a single point of failure, too (facts: validation §5).
pub(super) fn communication(world: &World, hosts: &[HostId]) -> Verdict {
    let has_several = common_networks(world, hosts).len() > 1;
    let networks = Vec::from_iter(world.networks.ids().filter(|id| !world.is_kept_for_storage(hosts, *id)));
    let (mut deaf, mut broken) = (Vec::new(), Vec::new());
    let mut lone: Set<NetworkId> = Set::new();
    for (index, a) in hosts.iter().enumerate() {
        for b in &hosts[index + 1..] {
            let talk = |network: &&NetworkId| {
                world.heartbeat_path(*a, *b, **network) && world.heartbeat_path(*b, *a, **network)
            };
            let is_broken = |it: &&NetworkId| is_used_between(world, [*a, *b], **it) && !talk(it);
            broken.extend(networks.iter().filter(is_broken).map(|it| unreachable_line(world, [*a, *b], *it)));
            match Vec::from_iter(networks.iter().filter(talk))[..] {
                [] => deaf.push([*a, *b]),
                [only] if has_several => _ = lone.insert(*only),
                _ => (),
            }
        }
    }
    if !deaf.is_empty() {
        // Of two hosts, the one that reaches fewer others is at fault.
        let mut misses: Map<HostId, usize> = Map::new();
        deaf.iter().flatten().for_each(|host| *misses.entry(*host).or_default() += 1);
        let line = |pair: &[HostId; 2]| {
            let most = misses[&pair[0]].max(misses[&pair[1]]);
            let at_fault = pair.iter().filter(|host| misses[*host] == most);
            Line { about: at_fault.copied().map(Subject::Host).collect(), ..apart(world, pair[0], pair[1]) }
        };
        return Verdict { outcome: Outcome::Failed, lines: deaf.iter().map(line).collect() };
    }
    if !broken.is_empty() {
        return Verdict { outcome: Outcome::Failed, lines: broken };
    }
    let single = |network: &NetworkId| {
        let name = &world.networks[*network].name;
        let text = format!("Some nodes reach each other only on {name}, a single point of failure.");
        Line::new(&[Subject::Network(*network)], text)
    };
    Verdict::unless(lone.iter().map(single).collect(), Outcome::Warning, "All nodes reach each other.")
}
