//! The physical adapters of a new team: those that the hosts have, or two new ones.

use lab_units::{BitsPerSec, HostId, NetworkId, NicId};
use lab_view::hardware::members_on;
use lab_world::command::{NetworkSpec, NicSpec};
use lab_world::{Command, World};

use super::{Entries, Field, Todo, invalid_field, layout};

const LATENCY_NANOS: u64 = 100_000;

const WAYS: [(&str, &str); 3] = [
    ("two", "Two new adapters on two switches"),
    ("one", "Two new adapters on one switch"),
    ("own", "Existing adapters"),
];

pub(super) fn fields(world: &World, entries: &Entries) -> Vec<Field> {
    let free = free_on_all(world, &entries.hosts());
    let name = |nic: &NicId| world.nics[*nic].name.to_string();
    let spare: Vec<String> = free.iter().filter(|it| is_spare(world, **it)).take(2).map(name).collect();
    let ways = WAYS.map(|(value, label)| (value.into(), label.into())).into();
    let mut all =
        vec![Field::choice("members", "Members", ways, if spare.len() == 2 { "own" } else { "two" }.into())];
    if new_adapter_names(entries).is_empty() {
        let choice = |nic: &NicId| (name(nic), format!("{} ({})", name(nic), world.link_speed(*nic)));
        let field = Field::many(
            "adapters",
            "Adapters to team",
            free.iter().map(choice).collect(),
            Some(spare.join("\n")),
        );
        all.push(field.help(
            "These adapters lose their IP addresses, and any traffic that uses those addresses stops.",
        ));
    } else if switches(world, entries).is_empty() {
        all.push(Field::text("bandwidth", "Speed of each port", "10Gbps"));
    }
    all
}

/// Adds the next switch or adapter that is missing.
pub(super) fn next(world: &World, entries: &Entries) -> Result<Option<Todo>, Todo> {
    if new_adapter_names(entries).is_empty() && entries.text("adapters").is_empty() {
        return Err(invalid_field(
            "adapters",
            "A team needs at least one member.",
            "Tick adapters, or choose new ones.",
        ));
    }
    for (name, switch) in new_adapter_names(entries) {
        let Some(network) = switch_named(world, switch) else {
            return Ok(Some(Todo::Do("members", add_switch(world, entries, switch)?)));
        };
        for host in entries.hosts() {
            let Some(nic) = adapter_named(world, host, name) else {
                let spec = NicSpec {
                    host,
                    network,
                    name: (*name).into(),
                    address: None,
                    client: true,
                    sharing: true,
                };
                return Ok(Some(Todo::Do("members", Command::AddNic(spec))));
            };
            if world.nics[nic].network != network {
                let fact = format!(
                    "{} already has an adapter named {name}, which is not on {switch}.",
                    world.host_name(host)
                );
                return Err(invalid_field("members", fact, "Team the existing adapters."));
            }
        }
    }
    Ok(None)
}

/// The chosen members of a host, as far as it has them.
pub(super) fn of(world: &World, entries: &Entries, host: HostId) -> Vec<NicId> {
    let names = new_adapter_names(entries).iter().map(|it| it.0).chain(entries.text("adapters").lines());
    names.filter_map(|name| adapter_named(world, host, name)).collect()
}

/// The physical switches of the members, as far as they exist.
pub(super) fn switches(world: &World, entries: &Entries) -> Vec<NetworkId> {
    let own = entries
        .hosts()
        .into_iter()
        .flat_map(|host| of(world, entries, host))
        .map(|it| world.nics[it].network);
    new_adapter_names(entries).iter().filter_map(|it| switch_named(world, it.1)).chain(own).collect()
}

/// The name of the physical switch of each member of a host.
pub(super) fn switch_names<'a>(world: &'a World, entries: &Entries, host: HostId) -> Vec<&'a str> {
    match new_adapter_names(entries) {
        [] => of(world, entries, host)
            .iter()
            .map(|it| world.networks[world.nics[*it].network].name.as_str())
            .collect(),
        new => new.iter().map(|it| it.1).collect(),
    }
}

pub(super) fn speed(world: &World, entries: &Entries) -> Result<BitsPerSec, Todo> {
    switches(world, entries)
        .first()
        .map_or_else(|| entries.rate("bandwidth"), |it| Ok(world.networks[*it].bandwidth))
}

/// The name of each new adapter, and that of its switch.
fn new_adapter_names(entries: &Entries) -> &'static [(&'static str, &'static str)] {
    match entries.text("members") {
        "two" => &[("NIC1", "Switch1"), ("NIC2", "Switch2")],
        "one" => &[("NIC1", "Switch1"), ("NIC2", "Switch1")],
        _ => &[],
    }
}

fn add_switch(world: &World, entries: &Entries, name: &str) -> Result<Command, Todo> {
    let subnet = format!("{}.0/24", layout::free_prefix(world, &switches(world, entries), "10.0.0")).into();
    let bandwidth = speed(world, entries)?;
    Ok(Command::AddNetwork(NetworkSpec {
        name: name.into(),
        subnet,
        bandwidth,
        latency_nanos: LATENCY_NANOS,
        loss_permille: 0,
    }))
}

/// The first host's adapters whose namesakes are in no team or virtual switch on any of the hosts.
fn free_on_all(world: &World, hosts: &[HostId]) -> Vec<NicId> {
    let is_free = |nic: NicId| {
        world.team_with(nic).is_none()
            && world.switch_with(nic).is_none()
            && world.networks[world.nics[nic].network].fabric.is_none()
    };
    let on_all = |nic: &NicId| {
        hosts
            .iter()
            .all(|host| adapter_named(world, *host, world.nics[*nic].name.as_str()).is_some_and(is_free))
    };
    hosts.iter().take(1).flat_map(|host| world.nics.ids_of(*host)).filter(on_all).collect()
}

/// True if neither a cluster nor an array would miss its address.
fn is_spare(world: &World, nic: NicId) -> bool {
    let nic = &world.nics[nic];
    (world.cluster_of(nic.host).is_none() || members_on(world, nic.network).next().is_some())
        && world.arrays.values().all(|array| array.portals().all(|it| it != nic.network))
}

fn adapter_named(world: &World, host: HostId, name: &str) -> Option<NicId> {
    world.nics.ids_of(host).find(|it| world.nics[*it].name.is(name))
}

fn switch_named(world: &World, name: &str) -> Option<NetworkId> {
    world.networks.ids().find(|it| world.networks[*it].name.is(name) && !world.is_carried(*it))
}
