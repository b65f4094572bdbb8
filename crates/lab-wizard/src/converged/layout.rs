//! The virtual adapters of a new team: their subnets, VLANs and weights.

use std::net::Ipv4Addr;

use lab_units::{HostId, Name, NetworkId, NicId};
use lab_world::converged::{Endpoint, Layout, Reservation};
use lab_world::{Command, World};

use super::{Entries, Field, Todo, invalid_field, members, or_none, vlan, weight};

/// The names and labels of the fields, in the order of [`Layout::usual`].
const SUBNETS: [(&str, &str); 3] =
    [("subnet", "Subnet of Management"), ("subnet1", "Subnet of SMB1"), ("subnet2", "Subnet of SMB2")];
const VLANS: [(&str, &str); 3] =
    [("vlan", "VLAN of Management"), ("vlan1", "VLAN of SMB1"), ("vlan2", "VLAN of SMB2")];
const WEIGHTS: [&str; 3] = ["weight", "smb-weight", "smb-weight"];

/// The usual layout, with the values of a host that has it already, so that a further host fits in.
pub(super) fn proposal(world: &World, entries: &Entries) -> Layout {
    let (mut layout, switches) = (Layout::usual("Converged".into()), members::switches(world, entries));
    if let Some(team) = world.teams().iter().find(|it| it.is_embedded()) {
        copy_from(world, team.adapter, &mut layout);
    }
    for plan in &mut layout.adapters {
        plan.prefix = free_prefix(world, &switches, plan.prefix.as_str()).into();
    }
    layout
}

fn copy_from(world: &World, member: NicId, layout: &mut Layout) {
    let (host, Some(switch)) = (world.nics[member].host, world.switch_with(member)) else { return };
    layout.switch = switch.name.clone();
    if world.reservation_of(host, &switch.name) == Reservation::Weight {
        layout.default_weight = world.default_flow(host, switch) as u32;
    }
    for plan in &mut layout.adapters {
        let Some(nic) = adapter(world, host, &plan.name) else { continue };
        plan.vlan = world.vlan_of(&Endpoint::Adapter(nic));
        plan.weight =
            Some(world.adapter_options(nic).bandwidth.weight).filter(|it| *it > 0).unwrap_or(plan.weight);
        if let Some((prefix, _)) = world.nics[nic].address.as_str().rsplit_once('.') {
            plan.prefix = prefix.into();
        }
    }
}

pub(super) fn address_fields(layout: &Layout) -> Vec<Field> {
    let plans = layout.adapters.iter().zip(SUBNETS).zip(VLANS);
    plans
        .flat_map(|((plan, subnet), vlan)| {
            [
                Field::text(subnet.0, subnet.1, format!("{}.0/24", plan.prefix)),
                Field::text(vlan.0, vlan.1, or_none(plan.vlan.into(), |id| id.to_string())),
            ]
        })
        .collect()
}

pub(super) fn weight_fields(layout: &Layout) -> Vec<Field> {
    vec![
        Field::text(WEIGHTS[0], "Weight of Management", layout.adapters[0].weight.to_string()),
        Field::text(WEIGHTS[1], "Weight of SMB1 and SMB2", layout.adapters[1].weight.to_string()),
        Field::text("vm-weight", "Weight of the VMs", layout.default_weight.to_string()),
    ]
}

/// Mistakes are found in the order of the fields.
pub(super) fn entered(world: &World, entries: &Entries) -> Result<Layout, Todo> {
    let (mut layout, switches) = (Layout::usual(entries.name("name")), members::switches(world, entries));
    for (at, (field, _)) in SUBNETS.into_iter().enumerate() {
        let prefix = parse_subnet_prefix(entries, field)?;
        let earlier = layout.adapters[..at].iter().find(|it| it.prefix.is(&prefix)).map(|it| &it.name);
        if let Some(other) = earlier.or_else(|| used_elsewhere(world, &switches, &prefix)) {
            return Err(invalid_field(
                field,
                format!("{other} already uses this subnet."),
                "Choose another subnet.",
            ));
        }
        (layout.adapters[at].prefix, layout.adapters[at].vlan) = (prefix.into(), vlan(entries, VLANS[at].0)?);
    }
    with_weights(layout, entries)
}

pub(super) fn with_weights(mut layout: Layout, entries: &Entries) -> Result<Layout, Todo> {
    for (plan, field) in layout.adapters.iter_mut().zip(WEIGHTS) {
        plan.weight = weight(entries, field)?;
    }
    Ok(Layout { default_weight: weight(entries, "vm-weight")?, ..layout })
}

/// All commands for one host. They stay the same while they are carried out.
pub(super) fn commands(
    world: &World,
    layout: &Layout,
    host: HostId,
    members: &[NicId],
) -> Result<Vec<Command>, Todo> {
    let is_ours =
        |nic: NicId| world.nics[nic].host == host && world.nics[nic].switch.as_ref() == Some(&layout.switch);
    let others = || world.nics.iter().filter(|(id, _)| !is_ours(*id) && !members.contains(id));
    let is_free = |last: &u32| {
        let mut addresses = layout.adapters.iter().map(|plan| format!("{}.{last}", plan.prefix));
        addresses.all(|address| others().all(|(_, nic)| nic.address.as_str() != address))
    };
    let last = (11 + host.0..255).chain(11..255).find(is_free);
    let last = last.ok_or_else(|| {
        invalid_field(SUBNETS[0].0, "These subnets have no free address left.", "Choose other subnets.")
    })?;
    let first = world.nics.ids_of(host).find(|it| is_ours(*it)).unwrap_or(world.nics.next_id());
    Ok(layout.commands(host, members, last, first))
}

/// A host's virtual adapter, by its name in Hyper-V.
pub(super) fn adapter(world: &World, host: HostId, name: &Name) -> Option<NicId> {
    world.nics.ids_of(host).find(|it| world.host_adapter_name(*it) == Some(name))
}

/// `wanted`, or one like it, that no network apart from these switches has.
pub(super) fn free_prefix(world: &World, switches: &[NetworkId], wanted: &str) -> String {
    let third = wanted.rsplit('.').next().unwrap_or_default();
    let mut all =
        [wanted.to_owned()].into_iter().chain((1..=255).map(|second| format!("10.{second}.{third}")));
    all.find(|it| used_elsewhere(world, switches, it).is_none()).expect("a lab has fewer networks than that")
}

/// A cluster would take both for one network, although nothing joins them (facts: networks A5).
fn used_elsewhere<'a>(world: &'a World, switches: &[NetworkId], prefix: &str) -> Option<&'a Name> {
    let address: Ipv4Addr = format!("{prefix}.0").parse().ok()?;
    let mut holders =
        world.networks.ids().filter(|id| world.subnet_of_switch(*id).is_some_and(|it| it.address == address));
    let other = holders.find(|id| switches.iter().all(|it| world.lan_of(*it) != world.lan_of(*id)))?;
    Some(&world.networks[other].name)
}

fn parse_subnet_prefix(entries: &Entries, field: &'static str) -> Result<String, Todo> {
    let address = entries.text(field).trim().strip_suffix("/24").and_then(|it| it.parse::<Ipv4Addr>().ok());
    match address.map(|it| it.octets()) {
        Some([a, b, c, 0]) => Ok(format!("{a}.{b}.{c}")),
        _ => Err(entries.invalid(field, "a subnet that ends in .0/24")),
    }
}
