//! The details of what connects hosts: cables, virtual switches and networks.

use lab_units::{HostId, NetworkId, NicId};
use lab_view::hardware::{cable_name, has_no_cable, switch_on};
use lab_view::hosts;
use lab_world::World;

use super::links::{Link, Links};
use super::model::{Details, host_link};
use crate::state::object::ObjectRef;

pub(super) fn switch_link(world: &World, nic: NicId) -> Option<Link> {
    Some(Link::new(ObjectRef::Switch(nic), switch_on(world, nic)?))
}

pub(super) fn cable_link(world: &World, nic: NicId) -> Link {
    Link::new(ObjectRef::Cable(nic), cable_name(world, nic))
}

pub(super) fn network_link(world: &World, id: NetworkId) -> Link {
    Link::to(world, ObjectRef::Network(id))
}

/// The cables, virtual adapters and virtual switches of a host.
pub(super) fn links_of_host(world: &World, host: HostId) -> [Links; 3] {
    let nics = || world.nics.ids_of(host);
    let link =
        |nic| Link::new(ObjectRef::Cable(nic), world.host_adapter_name(nic).unwrap_or(&world.nics[nic].name));
    // A small picture bundles the cables, so only this list tells where each leads.
    let cables = nics().filter(|nic| !has_no_cable(world, *nic)).map(|nic| {
        let (link, end) = (link(nic), &world.networks[world.nics[nic].network].name);
        if world.is_converged() && !end.is(&link.name) {
            Link { name: format!("{} to {end}", link.name), ..link }
        } else {
            link
        }
    });
    let storage = (lab_view::cable::has_storage_cable(world, host) || world.storage_cut.contains(&host))
        .then(|| Link::new(ObjectRef::StorageCable(host), "Storage cable"));
    [
        Links::new("Cables", cables.chain(storage)),
        Links::new("Virtual adapters", nics().filter(|nic| has_no_cable(world, *nic)).map(link)),
        Links::new("Virtual switches", nics().filter_map(|nic| switch_link(world, nic))),
    ]
}

fn cabled_arrays(world: &World) -> impl Iterator<Item = lab_units::ArrayId> {
    world.arrays.ids().filter(|id| world.arrays[*id].is_direct() && !world.is_hidden_array(*id))
}

pub(super) fn of_cable(world: &World, id: NicId) -> Details {
    let nic = &world.nics[id];
    let network = &world.networks[nic.network];
    let address = if network.fabric.is_some() { "Port name" } else { "Address" };
    let mut properties = vec![(address, nic.address.to_string()), ("Rate", network.bandwidth.to_string())];
    properties.extend(nic.switch.as_ref().map(|switch| ("Switch", switch.to_string())));
    let kind = if world.vm_of(nic.host).is_some() { "Virtual network adapter" } else { "Cable" };
    let lists = vec![
        Links::new("Host", [host_link(world, nic.host)]),
        Links::new("Network", [network_link(world, nic.network)]),
        Links::new("Virtual switch", switch_link(world, id)),
    ];
    Details { properties, lists, ..Details::new(kind, cable_name(world, id)) }
}

pub(super) fn of_storage_cable(world: &World, host: HostId) -> Details {
    let name = format!("Storage cable of {}", world.host_name(host));
    let arrays = cabled_arrays(world).map(|id| Link::to(world, ObjectRef::Array(id)));
    Details {
        properties: vec![("Carries", "all of this host's paths to shared storage".to_owned())],
        lists: vec![Links::new("Host", [host_link(world, host)]), Links::new("Arrays", arrays)],
        ..Details::new("Cable", name)
    }
}

pub(super) fn of_switch(world: &World, uplink: NicId) -> Option<Details> {
    let (name, nic) = (switch_on(world, uplink)?, &world.nics[uplink]);
    let vms = hosts::host(world, nic.host)?.vms.into_iter();
    let vms: Vec<Link> = vms
        .filter(|vm| world.switches_of(vm.id).any(|switch| switch == name))
        .map(|vm| Link::to(world, ObjectRef::Vm(vm.id)))
        .collect();
    Some(Details {
        properties: vec![
            ("Type", "external".to_owned()),
            ("Network", world.networks[nic.network].name.to_string()),
            ("VMs", vms.len().to_string()),
        ],
        lists: vec![
            Links::new("Virtual machines", vms),
            Links::new("Uplink", [cable_link(world, uplink)]),
            Links::new("Host", [host_link(world, nic.host)]),
        ],
        ..Details::new("Virtual switch", name)
    })
}

pub(super) fn of_network(world: &World, id: NetworkId) -> Details {
    let network = &world.networks[id];
    let purpose = match hosts::purpose(world, id) {
        hosts::Purpose::Client => "clients",
        hosts::Purpose::Heartbeat => "heartbeat",
        hosts::Purpose::Storage => "storage",
        hosts::Purpose::Management => "management",
        hosts::Purpose::Migration => "live migration",
    };
    let cables = world
        .nics
        .iter()
        .filter(|(it, nic)| nic.network == id && !has_no_cable(world, *it))
        .map(|(nic, _)| cable_link(world, nic));
    Details {
        properties: vec![
            ("Used for", purpose.to_owned()),
            ("Subnet", network.subnet.to_string()),
            ("Rate", network.bandwidth.to_string()),
        ],
        lists: vec![Links::new("Cables", cables)],
        ..Details::new("Network", &network.name)
    }
}
