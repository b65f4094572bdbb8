//! The networks, and each host's cables to them.

use lab_units::map::Set;
use lab_units::{ArrayId, HostId, NetworkId, NicId, OrderBy};
use lab_view::cable::CableFault;
use lab_view::hosts::{self, Purpose};
use lab_view::mark::{LOSSY, Mark, network_mark};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::command::SwitchKind;
use lab_world::state::Power;

use super::words::label;
use super::{Lab, heartbeats};
use crate::scene::{Cable, CableState, Label, Layer, Network, Scene, Stop};

const DIRECT_CABLES: &str = "Fibre Channel";

/// Adds the networks and cables. A network of a hidden layer stays while something else in the scene runs over it.
pub(super) fn connect(lab: &Lab<'_>, scene: &mut Scene) {
    let world = lab.world;
    let needed = needed_networks(scene);
    let is_shown =
        |network: &Network| needed.contains(&network.label.object) || is_in_layers(lab, network.purpose);
    let wired = world
        .networks
        .iter()
        .filter(|(_, network)| !network.is_virtual)
        .map(|(id, _)| network(world, scene, id));
    scene.networks = wired.chain(direct_network(world)).filter(is_shown).collect();
    sort(&mut scene.networks);

    for host in scene.groups.iter_mut().flat_map(|group| &mut group.hosts) {
        if let ObjectRef::Host(id) = host.label.object {
            host.cables = scene.networks.iter().flat_map(|network| cables(lab, id, network)).collect();
        }
    }
}

/// The network of users who are not known to be on another.
pub(super) fn client_network(world: &World) -> Option<NetworkId> {
    let mut wired = world.networks.iter().filter(|(_, network)| !network.is_virtual);
    wired.find(|(id, _)| network_purpose(world, *id) == Purpose::Client).map(|(id, _)| id)
}

/// A host has one cable to all arrays that are on no network. The first of them stands for these cables.
pub(super) fn direct_array(world: &World) -> Option<ArrayId> {
    world.arrays.iter().find(|(id, array)| array.is_direct() && !world.is_hidden_array(*id)).map(|(id, _)| id)
}

pub(super) fn has_cable(world: &World, host: HostId, network: NetworkId) -> bool {
    world.nics.ids_of(host).any(|nic| world.lan_of(world.nics[nic].network) == world.lan_of(network))
}

pub(super) fn needed_networks(scene: &Scene) -> Set<ObjectRef> {
    let crossed = scene.flows.iter().flat_map(|flow| &flow.stops).filter_map(|stop| match stop {
        Stop::Network(network) => Some(*network),
        _ => None,
    });
    (scene.users.iter().chain(&scene.user_groups).filter_map(|users| users.network))
        .chain(scene.remotes.iter().filter_map(|remote| remote.network))
        .chain(crossed)
        .collect()
}

pub(super) fn is_in_layers(lab: &Lab<'_>, purpose: Purpose) -> bool {
    match purpose {
        Purpose::Heartbeat => lab.shows(Layer::Heartbeats),
        Purpose::Storage => lab.shows(Layer::Storage),
        Purpose::Client | Purpose::Management | Purpose::Migration => true,
    }
}

pub(super) fn sort(networks: &mut [Network]) {
    networks.order_by(|network| place(network.purpose));
}

pub(super) fn place(purpose: Purpose) -> u32 {
    match purpose {
        Purpose::Client => 0,
        Purpose::Heartbeat => 1,
        Purpose::Migration => 2,
        Purpose::Management => 3,
        Purpose::Storage => 4,
    }
}

pub(super) fn health(world: &World, id: NetworkId) -> (Mark, String) {
    let network = &world.networks[id];
    match network_mark(world, id) {
        LOSSY => {
            // A float would bring the code that prints floats into the opening of every lesson.
            let percent = format!("{}.{}", network.loss_permille / 10, network.loss_permille % 10);
            (Mark::Warn, format!("loses {} % of heartbeats", percent.strip_suffix(".0").unwrap_or(&percent)))
        }
        (Mark::Ok, _) => (Mark::Ok, String::new()),
        (mark, words) => (mark, words.to_owned()),
    }
}

pub(super) fn network(world: &World, scene: &Scene, id: NetworkId) -> Network {
    let (network, (mark, note)) = (&world.networks[id], health(world, id));
    let kind = if network.fabric.is_some() { "Fibre Channel fabric" } else { "network" };
    let spoken = [kind, if note.is_empty() { "up" } else { &note }, &network.bandwidth.to_string()];
    let label = label(ObjectRef::Network(id), network.name.as_str(), mark, &note, &spoken);
    let has_copies = scene.spaces.as_ref().is_some_and(|spaces| spaces.networks.contains(&label.object));
    Network { label, purpose: if has_copies { Purpose::Storage } else { network_purpose(world, id) } }
}

fn network_purpose(world: &World, id: NetworkId) -> Purpose {
    if world.networks[id].fabric.is_some() { Purpose::Storage } else { hosts::purpose(world, id) }
}

pub(super) fn direct_network(world: &World) -> Option<Network> {
    let object = ObjectRef::Array(direct_array(world)?);
    let label = label(object, DIRECT_CABLES, Mark::Ok, "", &["direct cables from the hosts to the storage"]);
    Some(Network { label, purpose: Purpose::Storage })
}

pub(super) fn cables(lab: &Lab<'_>, host: HostId, network: &Network) -> Vec<Cable> {
    let world = lab.world;
    match network.label.object {
        ObjectRef::Network(id) => {
            let nics = world.nics.ids_of(host).filter(|nic| world.nics[*nic].network == id);
            nics.map(|nic| of_adapter(world, nic, network, heartbeats::sends_heartbeats_on(lab, host, id)))
                .collect()
        }
        _ => {
            let fault = world.storage_cut.contains(&host).then_some(CableFault::Unplugged);
            vec![build_cable(world, ObjectRef::StorageCable(host), host, network, fault)]
        }
    }
}

pub(super) fn of_adapter(world: &World, id: NicId, network: &Network, is_beating: bool) -> Cable {
    let nic = &world.nics[id];
    let fault = CableFault::of(world, id);
    let mut cable = build_cable(world, ObjectRef::Cable(id), nic.host, network, fault);
    cable.has_beats =
        fault.is_none_or(CableFault::still_sends) && !world.networks[nic.network].down && is_beating;
    if cable.has_beats {
        cable.label.spoken.push_str(", carries heartbeats");
    }
    cable.switch = switch_label(world, id);
    cable
}

fn build_cable(
    world: &World,
    object: ObjectRef,
    host: HostId,
    network: &Network,
    fault: Option<CableFault>,
) -> Cable {
    let (machine, damage) = (&world.hosts[host], fault.map(CableFault::words));
    let (state, mark, words) = match damage {
        Some(damage) => (CableState::Broken, Mark::Bad, damage),
        None if machine.power == Power::Off || network.label.mark == Mark::Bad => {
            (CableState::Dark, Mark::Off, "no link")
        }
        None => (CableState::Up, Mark::Ok, "up"),
    };
    let adapter =
        if let ObjectRef::Cable(nic) = object { world.nics[nic].name.as_str() } else { "Storage cable" };
    let name = format!("{adapter} of {}", machine.name);
    Cable {
        label: label(
            object,
            &name,
            mark,
            damage.unwrap_or_default(),
            &[&format!("cable to {}", network.label.name), words],
        ),
        network: network.label.object,
        state,
        has_beats: false,
        switch: None,
    }
}

fn switch_label(world: &World, nic: NicId) -> Option<Label> {
    let host = &world.hosts[world.nics[nic].host];
    let switch = host.switches.iter().find(|switch| switch.kind == SwitchKind::External(nic))?;
    let (mark, note) = match (host.power, world.has_link(nic)) {
        (Power::Off, _) => (Mark::Off, "no power"),
        (_, false) => (Mark::Warn, "no uplink"),
        (_, true) => (Mark::Ok, ""),
    };
    Some(label(
        ObjectRef::Switch(nic),
        switch.name.as_str(),
        mark,
        note,
        &[&format!("virtual switch on {}", host.name), note],
    ))
}
