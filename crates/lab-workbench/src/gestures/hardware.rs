//! Hosts, networks, cables, arrays and drives.

use lab_units::{ArrayId, BitsPerSec, Bytes, HostId, NetworkId, NicId, WindowsVersion};
use lab_world::command::{ArrayChange, ArrayKind, ArraySpec, HbaSpec, NicSpec};
use lab_world::spaces::{Contents, DriveSpec, Media, Order};
use lab_world::state::Power;
use lab_world::{Command, World};

use crate::rehearsal::Rehearsal;
use crate::{Gesture, Part, Problem, Stock, defaults, free_name};

/// Storage Spaces Direct needs four capacity drives in each node (facts: s2d).
const DRIVES: u32 = 4;

pub(crate) fn add_host(world: &World, first_version: WindowsVersion) -> Gesture {
    let spec = defaults::host(world, first_version);
    Gesture::drag((Part::Shelf(Stock::Host), Part::Rack), format!("Add the host {}", spec.name), move |lab| {
        lab.made = Some(Part::Host(lab.world().hosts.next_id()));
        lab.give(Command::AddHost(spec.clone()))?;
        Ok(format!("{} runs {}. It has no cables and no roles yet.", spec.name, spec.version))
    })
}

fn new_network(lab: &mut Rehearsal, wanted: Option<&str>) -> Result<NetworkId, Problem> {
    let id = lab.world().networks.next_id();
    lab.give(Command::AddNetwork(defaults::network(lab.world(), wanted)))?;
    Ok(id)
}

fn new_fabric(lab: &mut Rehearsal) -> Result<NetworkId, Problem> {
    let networks = &lab.world().networks;
    let (id, name) = (networks.next_id(), free_name("Fabric", networks.values().map(|it| &it.name)));
    lab.give(Command::AddFabric { name, bandwidth: BitsPerSec::giga(8) })?;
    Ok(id)
}

/// A network or a fabric. With a host, that host is connected to it.
pub(crate) fn add_network(world: &World, stock: Stock, host: Option<HostId>) -> Gesture {
    let what = if stock == Stock::Fabric { "a Fibre Channel fabric" } else { "a network" };
    let with = host.map(|host| format!(" and connect {}", world.host_name(host))).unwrap_or_default();
    let path = (Part::Shelf(stock), host.map_or(Part::Rack, Part::Host));
    Gesture::drag(path, format!("Add {what}{with}"), move |lab| {
        let id = if stock == Stock::Fabric { new_fabric(lab) } else { new_network(lab, None) }?;
        lab.made = Some(Part::Network(id));
        match host {
            Some(host) => cable(lab.world(), host, id).perform(lab),
            None => Ok(format!(
                "{} has no cables yet. Drag it onto a host, or connect it in its menu.",
                lab.world().networks[id].name
            )),
        }
    })
}

pub(crate) fn cable(world: &World, host: HostId, network: NetworkId) -> Gesture {
    let (host_name, network_name) = (world.host_name(host), world.networks[network].name.clone());
    let label = format!("Connect {host_name} to {network_name}");
    Gesture::drag((Part::FreePort(host), Part::Network(network)), label, move |lab| {
        let (id, name) = (lab.world().nics.next_id(), defaults::adapter_name(lab.world(), host, network));
        let is_first = !crate::table::is_cabled(lab.world(), host, network);
        lab.made = Some(Part::Port(id));
        if lab.world().networks[network].fabric.is_some() {
            lab.give(Command::AddHba(HbaSpec { host, fabric: network, name, wwpn: None, npiv: true }))?;
            return Ok(format!(
                "{host_name} has a host bus adapter on {network_name}. The adapter needs a zone to reach an array."
            ));
        }
        lab.give(Command::AddNic(NicSpec {
            host,
            network,
            name,
            address: None,
            client: true,
            sharing: true,
        }))?;
        let address = &lab.world().nics[id].address;
        Ok(if is_first {
            format!("{host_name} is on {network_name}, with the address {address}.")
        } else {
            format!(
                "{host_name} has another adapter on {network_name}, with the address {address}. One would be enough."
            )
        })
    })
}

/// Pulls a cable, or plugs it back in.
pub(crate) fn set_plugged(world: &World, nic: NicId, enabled: bool) -> Gesture {
    let adapter = &world.nics[nic];
    let cable =
        format!("cable from {} to {}", world.host_name(adapter.host), world.networks[adapter.network].name);
    let (verb, state) = if enabled { ("Plug in", "plugged in") } else { ("Unplug", "unplugged") };
    Gesture::click(Part::Port(nic), format!("{verb} the {cable}"), move |lab| {
        lab.give(Command::SetNicEnabled { nic, enabled })?;
        Ok(format!("The {cable} is {state}."))
    })
}

/// Without a network, it goes where such an array belongs. That network is added if there is none.
pub(crate) fn add_array(world: &World, kind: ArrayKind, network: Option<NetworkId>) -> Gesture {
    let (stock, what) = match kind {
        ArrayKind::Iscsi => (Stock::Array, "an iSCSI array"),
        ArrayKind::FibreChannel => (Stock::FibreChannelArray, "a Fibre Channel array"),
        ArrayKind::Smb => (Stock::Share, "a file server"),
    };
    let place = network.map(|id| format!(" on {}", world.networks[id].name)).unwrap_or_default();
    let path = (Part::Shelf(stock), network.map_or(Part::Rack, Part::Network));
    Gesture::drag(path, format!("Add {what}{place}"), move |lab| {
        let id = new_array(lab, kind, network)?;
        lab.made = Some(Part::Array(id));
        let array = &lab.world().arrays[id];
        let networks = lab_text::abridged_list(array.portals().map(|id| &lab.world().networks[id].name));
        Ok(format!(
            "{} is on {networks}. Hosts need a cable to that network to use the array's disks.",
            array.name
        ))
    })
}

pub(super) fn new_array(
    lab: &mut Rehearsal,
    kind: ArrayKind,
    network: Option<NetworkId>,
) -> Result<ArrayId, Problem> {
    let network = match (network.or(defaults::network_for_array(lab.world(), kind)), kind) {
        (Some(network), _) => network,
        (None, ArrayKind::Iscsi) => new_network(lab, Some("iSCSI"))?,
        (None, ArrayKind::Smb) => new_network(lab, None)?,
        (None, ArrayKind::FibreChannel) => new_fabric(lab)?,
    };
    let (arrays, stem) = (&lab.world().arrays, if kind == ArrayKind::Smb { "FILES" } else { "ARRAY" });
    let (id, name) = (arrays.next_id(), free_name(stem, arrays.values().map(|it| &it.name)));
    lab.give(Command::AddArray(ArraySpec { name, kind, pool: Bytes::gib(4_096), network: Some(network) }))?;
    Ok(id)
}

pub(crate) fn add_portal(world: &World, array: ArrayId, network: NetworkId) -> Gesture {
    let (name, network_name) = (world.arrays[array].name.clone(), world.networks[network].name.clone());
    let label = format!("Connect {name} to {network_name}");
    Gesture::drag((Part::Array(array), Part::Network(network)), label, move |lab| {
        lab.give(Command::SetArray { array, change: ArrayChange::Portal(network) })?;
        Ok(format!("{name} is also on {network_name}. Hosts need Multipath I/O to use both paths."))
    })
}

pub(crate) fn add_drives(world: &World, host: HostId) -> Gesture {
    let name = world.host_name(host);
    let label = format!("Add {DRIVES} drives to {name}");
    Gesture::drag((Part::Shelf(Stock::Drives), Part::Host(host)), label, move |lab| {
        let (media, size) = (Media::Ssd, Bytes::gib(2_048));
        let spec = DriveSpec { media, size, model: "WOLFPACK SSD".into(), contents: Contents::Empty };
        lab.give(Command::Spaces(Box::new(Order::AddDrives { hosts: vec![host], spec, count: DRIVES })))?;
        Ok(format!("{name} has {DRIVES} more drives. A cluster can pool the drives of all its nodes."))
    })
}

/// Switches a host on, or waits for one that is starting.
pub(crate) fn power_on(world: &World, host: HostId) -> Gesture {
    let name = world.host_name(host);
    Gesture::click(Part::Host(host), format!("Start {name}"), move |lab| {
        let is_steady = |world: &World| matches!(world.hosts[host].power, Power::On | Power::Off);
        lab.wait("the host has stopped or started", &is_steady)?;
        if lab.world().hosts[host].power == Power::Off {
            lab.give(Command::PowerOn(vec![host]))?;
        }
        super::windows::wait_for_boot(lab, host)?;
        Ok(format!("{name} is running."))
    })
}
