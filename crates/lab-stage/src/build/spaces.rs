//! Adds Storage Spaces Direct to a scene. The rest of the stage reaches this code only through [`Hooks`].

mod cards;
mod drives;

use lab_text::{counted, listed};
use lab_units::{HostId, NetworkId, OrderBy};
use lab_view::cluster::Standing;
use lab_view::hosts::{Purpose, purpose};
use lab_view::mark::Mark;
use lab_view::mark::pool::volume_mark;
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::spaces::{JobKind, Spaces};

use super::Lab;
use super::words::label;
use crate::scene::spaces::{Bay, Repair, Space, Storage};
use crate::scene::{Boundary, Host, Layer, Scene};

lab_units::late! { hooks {
    add: fn(&Lab<'_>, &Spaces, &mut Scene) = add_storage;
    network_of: fn(&World, HostId) -> Option<NetworkId> = network_to_peers;
} }

pub(super) fn add(lab: &Lab<'_>, scene: &mut Scene) {
    if let Some((spaces, hooks)) = lab.world.spaces().zip(installed()) {
        (hooks.add)(lab, spaces, scene);
    }
}

/// The network over which a node reaches the drives of the others.
pub(super) fn network_of(world: &World, host: HostId) -> Option<NetworkId> {
    (installed()?.network_of)(world, host)
}

fn network_to_peers(world: &World, host: HostId) -> Option<NetworkId> {
    let network = world.storage_peers(host).find_map(|peer| world.storage_network(peer, host));
    network.filter(|network| !world.networks[*network].is_virtual)
}

fn add_storage(lab: &Lab<'_>, spaces: &Spaces, scene: &mut Scene) {
    if !lab.shows(Layer::Storage) {
        return;
    }
    let (world, spaces) = (lab.world, &spaces.at(lab.now));
    let backlog = spaces.backlog();
    let is_online = |volume| !matches!(volume_mark(world, spaces, volume).0, Mark::Bad | Mark::Off);
    let online: Vec<bool> = spaces.volumes.iter().map(is_online).collect();
    let bays: Vec<Bay> =
        world.hosts.ids().filter_map(|host| drives::bay(lab, spaces, host, &online)).collect();
    let pool = cards::pool(lab, spaces);
    let is_pool_down = pool.as_ref().is_some_and(|pool| pool.label.mark == Mark::Bad);
    for group in &mut scene.groups {
        if is_pool_down && group.hosts.iter().any(|host| bay_of(host, &bays).is_some()) {
            group.boundary.iter_mut().for_each(note_lost_pool);
        }
        group.hosts.chunk_by_mut(|a, b| a.site == b.site).for_each(|site| gather_racks(site, &bays));
        group.hosts.iter_mut().for_each(|host| describe_host(host, &bays, spaces, &backlog));
    }
    let is_internal = |id: &NetworkId| spaces.pool.is_some() && purpose(world, *id) == Purpose::Heartbeat;
    let is_for_copies = |id: &NetworkId| {
        !world.networks[*id].name.is("Heartbeat")
            || spaces.nodes.iter().any(|node| network_to_peers(world, node.host) == Some(*id))
    };
    let volumes = cards::volumes(lab, spaces, &backlog, &scene.flows);
    if !volumes.is_empty() {
        let healthy = volumes.iter().filter(|volume| volume.label.mark == Mark::Ok).count();
        scene.summary += &format!(" {healthy} of {} healthy.", counted(volumes.len(), "volume"));
    }
    scene.spaces = Some(Storage {
        bays,
        pool,
        volumes,
        networks: world
            .networks
            .ids()
            .filter(is_internal)
            .filter(is_for_copies)
            .map(ObjectRef::Network)
            .collect(),
        repairs: world
            .networks
            .ids()
            .filter_map(|network| build_repair(world, spaces, &backlog, network))
            .collect(),
    });
}

/// "Has quorum" above a pool with "no quorum" would read as a contradiction.
fn note_lost_pool(boundary: &mut Boundary) {
    const VERDICT: &str = "runs without its pool";
    if boundary.verdict == Standing::Quorate.word() {
        boundary.label.spoken += &format!(", {VERDICT}");
        VERDICT.clone_into(&mut boundary.verdict);
    }
}

fn bay_of<'a>(host: &Host, bays: &'a [Bay]) -> Option<&'a Bay> {
    bays.iter().find(|bay| bay.label.object == host.label.object)
}

/// Makes the hosts of a rack neighbours.
fn gather_racks(hosts: &mut [Host], bays: &[Bay]) {
    hosts.order_by(|host| {
        bay_of(host, bays).and_then(|own| bays.iter().position(|first| first.rack == own.rack)).unwrap_or(0)
    });
}

fn describe_host(host: &mut Host, bays: &[Bay], spaces: &Spaces, backlog: &[u64]) {
    let (Some(bay), ObjectRef::Host(id)) = (bay_of(host, bays), host.label.object) else { return };
    let label = &mut host.label;
    let is_behind = bay.drives.iter().any(|drive| drive.bytes_of(Space::Stale) > 0);
    if is_behind && label.mark == Mark::Ok && repair_write_rate(spaces, backlog, id) > 0 {
        (label.mark, label.note) = (Mark::Moving, "catching up".to_owned());
        label.spoken += ", catching up";
    }
    label.spoken.extend(bay.rack.iter().flat_map(|rack| [", in rack ", rack]));
    label.spoken.extend([", drives: ", &bay.label.note]);
}

/// The bytes a second that jobs write to a host's drives.
fn repair_write_rate(spaces: &Spaces, backlog: &[u64], host: HostId) -> u64 {
    spaces
        .drives_of(host)
        .filter(|drive| backlog[drive.id.0 as usize] > 0)
        .map(|drive| spaces.rate(drive))
        .sum()
}

fn build_repair(world: &World, spaces: &Spaces, backlog: &[u64], network: NetworkId) -> Option<Repair> {
    let receives = |host: &HostId| {
        repair_write_rate(spaces, backlog, *host) > 0 && network_to_peers(world, *host) == Some(network)
    };
    let to: Vec<HostId> = spaces.nodes.iter().map(|node| node.host).filter(receives).collect();
    let first = *to.first()?;
    let from = world.storage_peers(first).filter(|peer| world.storage_network(*peer, first) == Some(network));
    let mut jobs = spaces.volumes.iter().filter_map(|volume| spaces.job(volume));
    let name =
        if jobs.any(|job| job.kind == JobKind::Repair && !job.is_suspended) { "Repair" } else { "Rebalance" };
    let names: Vec<String> = to.iter().map(|host| world.host_name(*host).to_string()).collect();
    let whom = if to.len() > 2 { counted(to.len(), "host") } else { listed(&names, "") };
    let rate = lab_text::rate(to.iter().map(|host| 8 * repair_write_rate(spaces, backlog, *host)).sum());
    let spoken = format!("copies flow over {} to {whom} at {rate}", world.networks[network].name);
    Some(Repair {
        label: label(
            ObjectRef::Network(network),
            name,
            Mark::Moving,
            &format!("{name} traffic to {whom}, {rate}"),
            &[&spoken],
        ),
        from: from.map(ObjectRef::Host).collect(),
        to: to.into_iter().map(ObjectRef::Host).collect(),
    })
}
