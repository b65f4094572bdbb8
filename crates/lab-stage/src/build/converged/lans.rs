//! The physical switches, and the subnets and VLANs that they carry.

use lab_text::counted;
use lab_units::NetworkId;
use lab_units::map::Set;
use lab_view::hosts::Purpose;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::converged::Endpoint;

use crate::build::words::label;
use crate::build::{Lab, cables};
use crate::scene::converged::{Block, Lan, Subnet};
use crate::scene::{Network, Scene};

/// More VLANs than these are counted.
const MAX_LISTED: usize = 3;

/// From top to bottom. Linked switches are neighbours, and are shown or hidden together.
pub(super) fn switches(lab: &Lab<'_>, scene: &Scene) -> Vec<Network> {
    let (world, needed) = (lab.world, cables::needed_networks(scene));
    let mut all = Vec::new();
    for lan in world.networks.ids().filter(|id| !world.networks[*id].is_virtual && world.lan_of(*id) == *id) {
        let beside: Vec<NetworkId> = world.networks_beside(lan).collect();
        let purpose = shared_purpose(world, scene, &beside);
        if cables::is_in_layers(lab, purpose)
            || beside.iter().any(|id| needed.contains(&ObjectRef::Network(*id)))
        {
            let physical = beside.iter().filter(|id| !world.is_carried(**id));
            all.extend(physical.map(|id| Network { purpose, ..cables::network(world, scene, *id) }));
        }
    }
    all.extend(cables::direct_network(world).filter(|it| cables::is_in_layers(lab, it.purpose)));
    cables::sort(&mut all);
    all
}

/// The users' cables can go round the hosts, but those of an array cannot. So an array decides first.
fn shared_purpose(world: &World, scene: &Scene, beside: &[NetworkId]) -> Purpose {
    let is_here = |object: ObjectRef| beside.iter().any(|id| ObjectRef::Network(*id) == object);
    let purpose = |id: &NetworkId| cables::network(world, scene, *id).purpose;
    let mut users = world.vms.ids().filter_map(|vm| world.network_of_users(vm));
    match beside {
        [only] => purpose(only),
        _ if scene.arrays.iter().flat_map(|array| &array.networks).any(|it| is_here(*it)) => Purpose::Storage,
        _ if users.any(|network| beside.contains(&network)) => Purpose::Client,
        _ => (beside.iter().filter(|id| adapters_in(world, **id).next().is_some()))
            .map(purpose)
            .min_by_key(|purpose| cables::place(*purpose))
            .unwrap_or_else(|| purpose(&beside[0])),
    }
}

fn adapters_in(world: &World, network: NetworkId) -> impl Iterator<Item = Endpoint> {
    let nics = world.nics.iter().filter(move |(_, nic)| nic.network == network && nic.has_address());
    nics.map(|(id, _)| Endpoint::Adapter(id))
}

/// The first of the linked switches that is up, or else the first.
pub(super) fn working_switch(world: &World, network: NetworkId) -> NetworkId {
    let works = |id: &NetworkId| !world.is_carried(*id) && !world.networks[*id].down;
    world.networks_beside(network).find(works).unwrap_or_else(|| world.lan_of(network))
}

/// Moves the users, witnesses and arrays of a carried subnet to a switch that carries it.
pub(super) fn attach_external_endpoints(world: &World, scene: &mut Scene) {
    let users = scene.users.iter_mut().chain(&mut scene.user_groups).flat_map(|users| &mut users.network);
    let remotes = scene.remotes.iter_mut().flat_map(|remote| &mut remote.network);
    for network in users.chain(remotes).chain(scene.arrays.iter_mut().flat_map(|array| &mut array.networks)) {
        if let ObjectRef::Network(id) = network
            && world.is_carried(*id)
        {
            *id = working_switch(world, *id);
        }
    }
}

pub(super) fn lans(lab: &Lab<'_>, shown: &[Network]) -> Vec<Lan> {
    let (world, of_vms) = (lab.world, vlans_of_vms(lab));
    let lan = |first: NetworkId| {
        let of_vms: Set<u32> = of_vms.iter().filter(|it| it.0 == first).map(|it| it.1).collect();
        let has_team = world.teams().iter().any(|team| world.nics[team.members[0]].network == first);
        // The name of a switch with one untagged subnet says it all.
        let is_plain = of_vms.is_empty()
            && world.networks_beside(first).count() == 1
            && adapters_in(world, first).all(|end| world.vlan_of(&end) == 0);
        let beside = || world.networks_beside(first);
        let named = beside().filter(|_| !is_plain).filter_map(|id| build_subnet(world, id));
        let mut subnets: Vec<Subnet> = named.chain(vm_subnet(first, &of_vms)).collect();
        // Linked switches may have the same untagged subnet.
        subnets.dedup_by(|one, other| one.wordings == other.wordings);
        (has_team || !is_plain).then(|| Lan {
            switches: beside().filter(|id| !world.is_carried(*id)).map(ObjectRef::Network).collect(),
            subnets,
        })
    };
    let is_shown = |id: &NetworkId| shown.iter().any(|it| it.label.object == ObjectRef::Network(*id));
    world.networks.ids().filter(|id| world.lan_of(*id) == *id).filter(is_shown).filter_map(lan).collect()
}

/// Marks the subnets whose VLAN a port drops, and says on which host.
pub(super) fn mark_dropped(world: &World, lan: &mut Lan, blocks: &[Block]) {
    for subnet in lan.subnets.iter_mut().filter(|it| it.label.mark == Mark::Ok) {
        let drops_it = |block: &&Block| {
            block.switch.is_some_and(|switch| lan.switches.contains(&switch))
                && block.vlans.iter().any(|vlan| subnet.vlans.contains(vlan))
        };
        let mut hosts: Vec<ObjectRef> = blocks.iter().filter(drops_it).map(|block| block.host).collect();
        hosts.dedup();
        let whom = match hosts[..] {
            [] => continue,
            [ObjectRef::Host(host)] => world.host_name(host).to_string(),
            _ => counted(hosts.len(), "host"),
        };
        let label = &mut subnet.label;
        (label.mark, label.note) = (Mark::Warn, format!("dropped at {whom}"));
        label.spoken += &format!(", {}", label.note);
        subnet.wordings[..2].iter_mut().for_each(|wording| *wording += &format!(" · {}", label.note));
    }
}

fn vlans_of_vms(lab: &Lab<'_>) -> Vec<(NetworkId, u32)> {
    let world = lab.world;
    let tagged = lab.vms.iter().flat_map(|vm| world.endpoints_of(vm.id)).filter(|end| world.vlan_of(end) > 0);
    tagged
        .filter_map(|end| {
            Some((world.lan_of(world.nics[world.member_under(&end)?].network), world.vlan_of(&end)))
        })
        .collect()
}

/// `None` if nobody has an address in it.
fn build_subnet(world: &World, id: NetworkId) -> Option<Subnet> {
    let vlans: Set<u32> = adapters_in(world, id).map(|end| world.vlan_of(&end)).collect();
    let is_tagged = *vlans.last()? > 0;
    let (network, [long, short]) = (&world.networks[id], vlan_words(&vlans));
    let (name, address, (mark, note)) = match world.is_carried(id) {
        true => (network.name.as_str(), network.subnet.as_str(), cables::health(world, id)),
        false => (network.subnet.as_str(), "", (Mark::Ok, String::new())),
    };
    let dotted =
        |parts: &[&str]| parts.iter().copied().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" · ");
    let wordings = match note.split([' ', ',']).next().unwrap_or_default() {
        "" if is_tagged => {
            [dotted(&[name, address, &long]), dotted(&[name, &long]), format!("{name} {short}")]
        }
        "" => [dotted(&[name, address]), name.to_owned(), name.to_owned()],
        "loses" => [dotted(&[name, &long, &note]), dotted(&[name, &note]), format!("{name} lossy")],
        word => [dotted(&[name, &long, &note]), dotted(&[name, &note]), format!("{name} {word}")],
    };
    let label = label(ObjectRef::Network(id), name, mark, &note, &["subnet", address, &long, &note]);
    Some(Subnet { label, wordings, vlans: vlans.iter().copied().collect() })
}

fn vm_subnet(switch: NetworkId, vlans: &Set<u32>) -> Option<Subnet> {
    let [long, short] = vlan_words(vlans);
    (!vlans.is_empty()).then(|| Subnet {
        label: label(ObjectRef::Network(switch), "VMs", Mark::Ok, "", &[&long]),
        wordings: [format!("VMs · {long}"), format!("VMs · {long}"), format!("VMs {short}")],
        vlans: vlans.iter().copied().collect(),
    })
}

/// `VLANs 20, 30` and `20, 30`.
pub(super) fn vlan_words(vlans: &Set<u32>) -> [String; 2] {
    let word = |id: &u32| if *id == 0 { "untagged".to_owned() } else { id.to_string() };
    let list = vlans.iter().map(word).collect::<Vec<_>>().join(", ");
    match vlans.len() {
        count if count > MAX_LISTED => [format!("{count} VLANs"), format!("in {count} VLANs")],
        _ if vlans.contains(&0) => [list.replace(", ", ", VLAN "), list],
        1 => [format!("VLAN {list}"), list],
        _ => [format!("VLANs {list}"), list],
    }
}
