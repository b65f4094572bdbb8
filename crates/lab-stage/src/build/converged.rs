//! Wires a scene that has teams, virtual adapters or VLANs. The rest of the stage reaches this code only through [`Hooks`].

mod bundles;
mod crossings;
mod lans;
mod riders;
mod streams;

use lab_units::{HostId, NetworkId, NicId};
use lab_view::cable::CableFault;
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::converged::Endpoint;

use self::crossings::Tracer;
use super::{Lab, cables, heartbeats};
use crate::scene::converged::Converged;
use crate::scene::{Cable, Network, Scene};

lab_units::late! { pub(super) hooks {
    connect: fn(&Lab<'_>, &mut Scene) = connect;
} }

/// Takes the place of [`cables::connect`].
fn connect(lab: &Lab<'_>, scene: &mut Scene) {
    scene.networks = lans::switches(lab, scene);
    let mut all = Converged { lans: lans::lans(lab, &scene.networks), ..Converged::default() };
    for host in scene.groups.iter_mut().flat_map(|group| &mut group.hosts) {
        let ObjectRef::Host(id) = host.label.object else { continue };
        host.cables = physical_cables(lab, id, &scene.networks);
        all.bundles.extend(bundles::team_bundles(lab, id, &mut host.cables));
        all.loose.extend(loose_cables(lab.world, &all, &host.cables));
        all.blocks.extend(riders::blocks(lab, id, &host.cables));
    }
    all.lans.iter_mut().for_each(|lan| lans::mark_dropped(lab.world, lan, &all.blocks));
    lans::attach_external_endpoints(lab.world, scene);
    let tracer = Tracer::new(lab);
    all.crossings = tracer.reroute(&all, scene);
    all.streams = streams::repairs(&tracer, &all, scene);
    all.streams.extend(streams::tests(&tracer));
    scene.converged = Some(all.into());
}

/// An adapter that is named after its network needs no name of its own in the picture.
fn loose_cables(world: &World, all: &Converged, cables: &[Cable]) -> Vec<(ObjectRef, String)> {
    let named = |cable: &Cable| {
        let ObjectRef::Cable(id) = cable.label.object else { return None };
        let nic = &world.nics[id];
        (world.team_with(id).is_none() && nic.name != world.networks[nic.network].name)
            .then(|| (cable.label.object, nic.name.to_string()))
    };
    cables.iter().filter(|cable| all.lan_with(cable.network).is_some()).filter_map(named).collect()
}

/// The physical switch that an adapter's cable leads to.
fn switch_of(world: &World, nic: NicId) -> NetworkId {
    let network = world.nics[nic].network;
    if world.is_carried(network) { lans::working_switch(world, network) } else { network }
}

fn physical_cables(lab: &Lab<'_>, host: HostId, networks: &[Network]) -> Vec<Cable> {
    let (world, beating) = (lab.world, heartbeat_cables(lab, host));
    let to = |network: &Network| match network.label.object {
        ObjectRef::Network(id) => (world.nics.ids_of(host))
            .filter(|nic| world.is_physical(*nic) && switch_of(world, *nic) == id)
            .map(|nic| cables::of_adapter(world, nic, network, beating.contains(&nic)))
            .collect(),
        _ => cables::cables(lab, host, network),
    };
    networks.iter().flat_map(to).collect()
}

/// The cluster sends heartbeats from adapters with an address, so a member has only those of its riders (facts: networks A5).
fn heartbeat_cables(lab: &Lab<'_>, host: HostId) -> Vec<NicId> {
    let world = lab.world;
    let beats = |nic: &NicId| {
        world.nics[*nic].has_address()
            && world.nics[*nic].enabled
            && CableFault::of(world, *nic).is_none_or(CableFault::still_sends)
            && heartbeats::sends_heartbeats_on(lab, host, world.nics[*nic].network)
    };
    world
        .nics
        .ids_of(host)
        .filter(beats)
        .filter_map(|nic| world.member_under(&Endpoint::Adapter(nic)))
        .collect()
}
