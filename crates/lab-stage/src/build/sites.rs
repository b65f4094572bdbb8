//! Adds the sites to a scene. The rest of the stage reaches this code only through [`Hooks`].

mod copies;

use lab_kernel::SimTime;
use lab_text::counted;
use lab_units::{HostId, ServiceId, VmId};
use lab_view::mark::{Mark, site_link_mark, site_mark};
use lab_view::object::ObjectRef;
use lab_view::text::{clock, rate};
use lab_world::fault::FaultTarget;
use lab_world::sites::{Member, Replication, SiteId};
use lab_world::{Event, World};

use self::copies::Disk;
use super::Lab;
use super::words::label;
use crate::scene::sites::{Link, Room, Sites};
use crate::scene::{Host, Label, Scene};

lab_units::late! { pub(super) hooks {
    add: fn(&Lab<'_>, &mut Scene) = add_sites;
    /// A Replica Broker is a role without users.
    is_broker: fn(&World, ServiceId) -> bool =
        |world, role| world.replication().is_some_and(|it| !it.sites.is_empty() && it.brokers.contains(&role));
} }

fn add_sites(lab: &Lab<'_>, scene: &mut Scene) {
    let world = lab.world;
    let Some(model) = world.replication().filter(|it| !it.sites.is_empty()) else { return };
    let model = &model.at(lab.now);
    let disks = copies::disks(lab, model);
    let hosted_witnesses = name_hosted_witnesses(lab, scene);
    let mut rooms: Vec<Room> = (0..=model.sites.len()).map(|at| build_room(lab, scene, at, &disks)).collect();
    rooms.pop_if(|outside| outside.members.is_empty());
    let link = (model.sites.len() == 2).then(|| build_link(lab, model, &disks));

    describe_hosts(world, scene);
    clear_cuts_of_link(world, model, scene);
    for part in rooms.iter().flat_map(|room| &room.label).chain(link.iter().map(|link| &link.label)) {
        scene.summary += &format!(" {}: {}.", part.name, part.note);
    }
    scene.summary += &copies::summary(&disks);
    let (replicas, test_vms) = label_vms(model, scene);
    let disks = copies::most_important(lab, disks);
    scene.sites = Some(Sites { rooms, link, disks, replicas, test_vms, hosted_witnesses }.into());
}

/// The index of a site, or the number of sites for whatever is outside them.
fn room_of(world: &World, member: Member) -> usize {
    world.site_of(member).map_or(world.sites().len(), |site| site.0 as usize)
}

fn room_of_vm(world: &World, vm: VmId) -> usize {
    room_of(world, Member::Host(world.vm_place(vm)))
}

/// `10:14:20`.
fn time_of_day(time: SimTime) -> String {
    clock(time).split('.').take(1).collect()
}

/// `lost at 10:14:20`.
fn fault_words(lab: &Lab<'_>, word: &str, target: FaultTarget) -> String {
    let mut latest = lab.session.log().iter().rev();
    let record = latest.find(|it| matches!(&it.event, Event::FaultInjected(fault) if fault.target == target));
    record.map_or(word.to_owned(), |it| format!("{word} at {}", time_of_day(it.time)))
}

fn build_room(lab: &Lab<'_>, scene: &Scene, at: usize, disks: &[Disk]) -> Room {
    let (world, id) = (lab.world, SiteId(at as u32));
    let is_here = |object: &ObjectRef| match *object {
        ObjectRef::Host(host) => room_of(world, Member::Host(host)) == at,
        ObjectRef::Array(array) => room_of(world, Member::Array(array)) == at,
        ObjectRef::Network(network) => world.site_of(Member::Network(network)) == Some(id),
        _ => false,
    };
    let members = (world.hosts.ids().map(ObjectRef::Host))
        .chain(scene.arrays.iter().map(|array| array.label.object))
        .chain(world.networks.ids().map(ObjectRef::Network));
    let heading = world.sites().get(at).map(|site| {
        let (mark, word) = site_mark(world, id);
        let note =
            if mark == Mark::Ok { word.to_owned() } else { fault_words(lab, word, FaultTarget::Site(id)) };
        let hosts = counted(world.site_hosts(id).len(), "host");
        label(ObjectRef::Site(id), &format!("Site {}", site.name), mark, &note, &[&note, &hosts])
    });
    let users = scene.users.iter().chain(&scene.user_groups).map(|users| &users.label);
    let cards = users.chain(scene.remotes.iter().map(|remote| &remote.label));
    let connects = |card: &&Label| hosts_of_card(lab, card).iter().any(|it| is_here(&ObjectRef::Host(*it)));
    Room {
        label: heading,
        members: members.filter(is_here).collect(),
        cards: cards.filter(connects).cloned().collect(),
        total: copies::total(disks, at),
    }
}

/// The hosts that serve some users, or that use a witness.
fn hosts_of_card(lab: &Lab<'_>, card: &Label) -> Vec<HostId> {
    let world = lab.world;
    let is_single = card.object.name(world).is_some_and(|name| name.as_str() == card.name);
    match card.object {
        ObjectRef::Vm(vm) if is_single => vec![world.vm_place(vm)],
        ObjectRef::Vm(_) => {
            let alike =
                lab.vms.iter().filter(|vm| vm.has_users && vm.down.is_some() == (card.mark == Mark::Bad));
            alike.map(|vm| vm.host).collect()
        }
        ObjectRef::Service(id) => world.members_of(&world.services[id]),
        ObjectRef::Witness(id) => {
            lab.quorum(id).iter().flat_map(|it| &it.view.nodes).map(|row| row.host).collect()
        }
        _ => world.hosts.ids().collect(),
    }
}

/// A file share on a host of a site is lost with that site, so its card names the site.
fn name_hosted_witnesses(lab: &Lab<'_>, scene: &mut Scene) -> Vec<(ObjectRef, usize)> {
    let hosted = scene.remotes.iter_mut().filter_map(|remote| {
        let ObjectRef::Witness(cluster) = remote.label.object else { return None };
        let room = room_of(lab.world, Member::Host(lab.quorum(cluster)?.world.witness_host()?));
        let site = &lab.world.sites().get(room)?.name;
        remote.label.name = format!("Witness in {site}");
        remote.label.spoken += &format!(", in site {site}");
        Some((remote.label.object, room))
    });
    hosted.collect()
}

fn hosts_of(scene: &mut Scene) -> impl Iterator<Item = &mut Host> {
    scene.groups.iter_mut().flat_map(|group| &mut group.hosts)
}

/// A cluster's fault domains are outlined only where they differ from the sites.
fn describe_hosts(world: &World, scene: &mut Scene) {
    let room = |host: &Host| match host.label.object {
        ObjectRef::Host(id) => room_of(world, Member::Host(id)),
        _ => world.sites().len(),
    };
    let domains: Vec<(String, usize)> =
        hosts_of(scene).filter_map(|host| Some((host.site.clone()?, room(host)))).collect();
    let agree = domains.iter().all(|a| domains.iter().all(|b| (a.0 == b.0) == (a.1 == b.1)));
    for host in hosts_of(scene) {
        if let Some(site) = world.sites().get(room(host)).filter(|_| host.site.is_none()) {
            host.label.spoken += &format!(", in site {}", site.name);
        }
        host.site.take_if(|_| agree);
    }
}

/// The link shows its own cut, which the networks need not repeat in each room.
fn clear_cuts_of_link(world: &World, model: &Replication, scene: &mut Scene) {
    let is_by_link = |(from, to): &(HostId, HostId)| model.are_apart(Member::Host(*from), Member::Host(*to));
    for label in scene.networks.iter_mut().map(|it| &mut it.label).filter(|_| world.is_site_link_lost()) {
        if let ObjectRef::Network(id) = label.object
            && label.note.starts_with("cut")
            && world.networks[id].cuts.iter().all(is_by_link)
        {
            label.note.clear();
        }
    }
}

fn build_link(lab: &Lab<'_>, model: &Replication, disks: &[Disk]) -> Link {
    let (sender, traffic) = copies::traffic(disks);
    let (mark, word) = site_link_mark(lab.world);
    let note = if mark == Mark::Ok { traffic } else { fault_words(lab, word, FaultTarget::SiteLink) };
    let (bandwidth, trip) =
        (rate(model.link.bandwidth), lab_text::duration(model.link.round_trip.as_nanos()));
    let spoken: [&str; 3] = [&bandwidth, &format!("round trip {trip}"), &note];
    Link {
        label: label(ObjectRef::SiteLink, &ObjectRef::SiteLink.title(lab.world), mark, &note, &spoken),
        capacity: format!("{bandwidth}, {trip}"),
        sender: sender.filter(|_| mark == Mark::Ok),
    }
}

/// Adds its part in replication to the note of each VM. Returns the replicas and the test VMs.
fn label_vms(model: &Replication, scene: &mut Scene) -> (Vec<ObjectRef>, Vec<ObjectRef>) {
    let (mut replicas, mut tests) = (Vec::new(), Vec::new());
    for label in hosts_of(scene).flat_map(|host| &mut host.vms).map(|vm| &mut vm.label) {
        let ObjectRef::Vm(vm) = label.object else { continue };
        let part = if model.pairs().any(|pair| pair.test == Some(vm)) {
            tests.push(label.object);
            "test VM"
        } else if model.receiving(vm).is_some_and(|pair| pair.failover.is_none()) {
            replicas.push(label.object);
            "replica"
        } else if model.sending(vm).is_some_and(|pair| pair.failover.is_some()) {
            "former primary"
        } else if model.receiving(vm).is_some() {
            "failed over"
        } else {
            continue;
        };
        label.spoken = label.spoken.replacen(&label.name, &format!("{}, {part}", label.name), 1);
        label.note = match label.mark {
            Mark::Ok => part.to_owned(),
            Mark::Off => format!("{part}, {}", label.note),
            Mark::Moving | Mark::Warn | Mark::Bad => continue,
        };
    }
    (replicas, tests)
}
