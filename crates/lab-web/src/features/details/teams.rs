//! The details of teams, their members, the virtual adapters on them, and the switches under them.

use lab_text::{listed, rate, rate_exact};
use lab_units::{NetworkId, NicId, VmId};
use lab_view::hardware::{cable_name, cables_under, has_no_cable, is_only_switch, members_on, port_vlans};
use lab_world::World;
use lab_world::converged::{Endpoint, Reservation, Team};
use lab_world::state::NetworkRole;

use super::links::Links;
use super::model::{Details, host_link};
use super::wiring::{cable_link, network_link, switch_link};

type Properties = Vec<(&'static str, String)>;

pub(super) fn of_member(world: &World, id: NicId) -> Details {
    let (nic, team) = (&world.nics[id], world.team_with(id));
    let mut properties = Vec::from_iter(team.map(|it| ("Team", world.team_name(it).to_string())));
    properties.extend([("Rate", world.link_speed(id).to_string()), ("Port VLANs", port_vlans(world, id))]);
    let is_on_it = |it: &NicId| *it != id && world.member_under(&Endpoint::Adapter(*it)) == Some(id);
    let lists = vec![
        adapters(world, "Adapters on it", world.nics.ids_of(nic.host).filter(is_on_it)),
        Links::new("Physical switch", [network_link(world, nic.network)]),
        Links::new("Virtual switch", switch_link(world, team.map_or(id, |it| it.adapter))),
        Links::new("Host", [host_link(world, nic.host)]),
    ];
    let kind = if team.is_some() { "Team member" } else { "Cable" };
    Details { properties, lists, member: Some(id), ..Details::new(kind, cable_name(world, id)) }
}

/// A virtual adapter of a host, or the adapter of an LBFO team.
pub(super) fn of_adapter(world: &World, id: NicId) -> Details {
    let (nic, team) = (&world.nics[id], world.team_with(id));
    let address = if nic.has_address() { nic.address.as_str() } else { "none" };
    let mut properties = vec![("Address", address.to_owned()), ("Rate", world.link_speed(id).to_string())];
    properties.extend(team.into_iter().flat_map(|it| of_team(world, it)));
    properties.extend(of_endpoint(world, &Endpoint::Adapter(id)));
    properties
        .extend(world.adapter_options(id).mapping.map(|it| ("Mapped to", world.nics[it].name.to_string())));
    let bound = world.switch_with(id).map(|it| world.switch_members(it)).unwrap_or_default();
    let lists = vec![
        adapters(world, "Physical adapters", cables_under(world, id)),
        Links::new("Network", nic.has_address().then(|| network_link(world, nic.network))),
        Links::new("Virtual switch", bound.into_iter().filter_map(|it| switch_link(world, it))),
        Links::new("Host", [host_link(world, nic.host)]),
    ];
    let kind = if team.is_some() { "Team" } else { "Virtual adapter" };
    Details { properties, lists, ..Details::new(kind, cable_name(world, id)) }
}

pub(super) fn add_to_vm(world: &World, vm: VmId, details: &mut Details) {
    let ends: Vec<Endpoint> = world.endpoints_of(vm).collect();
    for end in &ends {
        if let (Endpoint::Vm(_, name), 2..) = (end, ends.len()) {
            details.properties.push(("Adapter", name.to_string()));
        }
        details.properties.extend(of_endpoint(world, end));
    }
    let is_used = |nic: &NicId| ends.iter().any(|end| world.member_under(end) == Some(*nic));
    details.lists.push(adapters(
        world,
        "Physical adapters",
        world.nics.ids_of(world.vms[vm].registered).filter(is_used),
    ));
}

/// For a virtual switch that has taken its adapters over.
pub(super) fn add_to_switch(world: &World, uplink: NicId, details: &mut Details) {
    let Some(switch) = world.switch_with(uplink) else { return };
    let host = world.nics[uplink].host;
    details.properties.retain(|(name, _)| *name != "Network");
    details.properties.extend(world.team_with(uplink).into_iter().flat_map(|it| of_team(world, it)));
    let default = world.default_flow(host, switch);
    details.properties.push(match world.reservation_of(host, &switch.name) {
        Reservation::Weight => ("Default flow", format!("weight {default}")),
        Reservation::Absolute => ("Default flow", format!("at least {}", rate(default))),
        Reservation::None => ("Minimums", "none".to_owned()),
    });
    let own = world.nics.ids_of(host).filter(|it| world.nics[*it].switch.as_ref() == Some(&switch.name));
    details.lists.retain(|list| list.heading != "Uplink");
    details.lists.insert(0, adapters(world, "Physical adapters", cables_under(world, uplink)));
    details.lists.insert(1, adapters(world, "Virtual adapters", own));
}

/// Tells a physical switch from the subnets that it carries.
pub(super) fn add_to_network(world: &World, id: NetworkId, details: &mut Details) {
    let own = || world.nics.ids().filter(|it| world.nics[*it].network == id && has_no_cable(world, *it));
    let beside = |heading, are_carried| {
        let all = world.networks_beside(id).filter(|it| *it != id && world.is_carried(*it) == are_carried);
        Links::new(heading, all.map(|it| network_link(world, it)))
    };
    details.lists.push(adapters(world, "Virtual adapters", own()));
    if world.is_carried(id) {
        let vlans: lab_units::map::Set<String> =
            own().map(|it| describe_vlan(world, &Endpoint::Adapter(it))).collect();
        details.properties.retain(|(name, _)| *name == "Subnet");
        details.properties.extend(describe_network_use(world, id).map(|it| ("Used for", it)));
        details.properties.push(("VLAN", listed(&Vec::from_iter(vlans.iter().cloned()), "none")));
        details.lists.push(beside("Carried by", false));
    } else if members_on(world, id).next().is_some() {
        details.kind = "Physical switch";
        if is_only_switch(world, id) && own().next().is_none() {
            details.properties.retain(|(name, _)| *name == "Rate");
        }
        details.lists.extend([beside("Networks on it", true), beside("Linked to", false)]);
    }
}

/// A subnet on a team usually has several purposes. `None` if no cluster knows it.
fn describe_network_use(world: &World, id: NetworkId) -> Option<String> {
    let (cluster, role) =
        world.clusters.iter().find_map(|(cluster, it)| Some((cluster, *it.networks.get(&id)?)))?;
    let is_for_storage = world.arrays.values().any(|it| it.portals().any(|portal| portal == id));
    let all = [
        ("clients", role == NetworkRole::ClusterAndClient),
        ("cluster traffic", role != NetworkRole::None),
        ("storage", is_for_storage || role == NetworkRole::ClusterOnly && world.spaces_cluster().is_some()),
        ("live migration", world.about(Some(cluster)).chosen_migration_networks().contains(&id)),
    ];
    let used: Vec<String> = all.iter().filter(|it| it.1).map(|it| it.0.to_owned()).collect();
    Some(listed(&used, "no cluster traffic"))
}

fn of_team(world: &World, team: &Team) -> Properties {
    let kind =
        if team.is_embedded() { "embedded (SET)".to_owned() } else { format!("LBFO, {}", team.mode.name()) };
    let switches: Vec<_> =
        world.switches_under(team).into_iter().map(|it| world.networks[it].name.to_string()).collect();
    vec![
        ("Teaming", kind),
        ("Balancing", team.algorithm.name().to_owned()),
        ("Plugged into", listed(&switches, "")),
    ]
}

fn of_endpoint(world: &World, end: &Endpoint) -> Properties {
    let mut all = vec![("VLAN", describe_vlan(world, end))];
    if let Some(member) = world.member_under(end) {
        let heading = if world.team_with(member).is_some() { "Member" } else { "Uplink" };
        let lacks = if world.port_carries(member, end) { "" } else { ", whose port lacks this VLAN" };
        all.push((heading, format!("{}{lacks}", world.nics[member].name)));
    }
    let set = world.bandwidth_of(end);
    all.extend((set.weight > 0).then(|| ("Weight", set.weight.to_string())));
    let rates = [("Minimum", set.absolute.0), ("Maximum", set.maximum.0)];
    all.extend(rates.into_iter().filter(|it| it.1 > 0).map(|(name, bits)| (name, rate_exact(bits))));
    all
}

fn describe_vlan(world: &World, end: &Endpoint) -> String {
    match (world.vlan_setting(end).split_once(' '), world.vlan_of(end)) {
        (Some((native, list)), _) => format!("trunk of {list}, native {native}"),
        (None, 0) => "untagged".to_owned(),
        (None, id) => id.to_string(),
    }
}

fn adapters(world: &World, heading: &'static str, all: impl IntoIterator<Item = NicId>) -> Links {
    Links::new(heading, all.into_iter().map(|nic| cable_link(world, nic)))
}
