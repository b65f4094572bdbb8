//! Which gesture a drop or a click means. Mouse, finger and keyboard all use this table.

use lab_cluster::Witness;
use lab_units::{ArrayId, ClusterId, HostId, LunId, NetworkId, VmId, WindowsVersion};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::command::{ArrayKind, Feature, SwitchKind};
use lab_world::state::Power;

use crate::gestures::{cluster, hardware, removal, sites, storage, vms, windows};
use crate::way::{self, Gate};
use crate::{Gesture, Part, Stock, defaults, replication};

/// What dropping one part on another does. `None` if that has no meaning; a gesture may still be refused.
///
/// The first host gets `version`.
pub fn drop(world: &World, version: WindowsVersion, what: Part, onto: Part) -> Option<Gesture> {
    use Part::{Array, Cluster, Disk, FreePort, Host, LocalDisk, Lun, Network, Shelf, Switch, Vm};
    if !what.is_in(world) || !onto.is_in(world) {
        return None;
    }
    Some(match (what, onto) {
        (Shelf(stock), _) => return new_part(world, version, stock, onto),
        (Host(host) | FreePort(host), Network(id)) | (Network(id), Host(host)) => {
            hardware::cable(world, host, id)
        }
        (Switch(host, place), Network(id)) if can_move_switch(world, host, place, id) => {
            windows::move_switch(world, host, place, id)
        }
        (Array(array), Network(id)) | (Network(id), Array(array)) => hardware::add_portal(world, array, id),
        (Array(array), Host(host)) | (Host(host), Array(array)) if needs_zone(world, host, array) => {
            storage::zone(world, host, array)
        }
        (Host(host), Cluster(id)) if world.cluster_of(host).is_none() => cluster::add_node(world, id, host),
        (Lun(lun), Host(host)) if !world.is_virtual_disk(lun) => next_gate(world, host, lun)?,
        (Lun(lun) | Disk(_, lun), Cluster(id)) if !world.is_share(lun) => match world.clustered(lun) {
            false => cluster::add_disk(world, id, lun),
            true if is_available(world, lun) => cluster::make_csv(world, id, lun),
            true => return None,
        },
        (Lun(lun) | Disk(_, lun), Part::Witness(id)) if !is_witness(world, lun) => {
            cluster::set_witness(world, id, Some(lun))
        }
        (Lun(lun) | Disk(_, lun), Vm(vm)) if !world.is_share(lun) => vms::pass_through(world, lun, vm),
        (_, Part::Site(site)) => sites::place(world, what, site)?,
        (Vm(vm), Host(host)) if let Some(gesture) = to_other_site(world, vm, host) => gesture,
        (Vm(vm), Host(host)) if world.vm_place(vm) != host => vms::migrate(world, vm, host),
        (Vm(vm), Lun(lun) | Disk(_, lun)) if world.lun_of(&world.vms[vm]) != Some(lun) => {
            vms::move_files(world, vm, Some(lun))
        }
        (Vm(vm), LocalDisk(host)) if world.vm_place(vm) == host && world.lun_of(&world.vms[vm]).is_some() => {
            vms::move_files(world, vm, None)
        }
        (Vm(vm), Cluster(_)) if world.vms[vm].group.is_none() => vms::make_role(world, vm),
        (Vm(vm), Switch(host, place)) if world.vm_place(vm) == host && !is_connected(world, vm, place) => {
            vms::connect(world, vm, place)
        }
        _ => return None,
    })
}

fn new_part(world: &World, version: WindowsVersion, stock: Stock, onto: Part) -> Option<Gesture> {
    use Part::{Array, Disk, Host, LocalDisk, Lun, Network, Pool, Port, Rack, Vm};
    let is_file_server = |id: ArrayId| world.arrays[id].kind == ArrayKind::Smb;
    let network = if let Network(id) = onto { Some(id) } else { None };
    Some(match (stock, onto) {
        (Stock::Host, Rack) => hardware::add_host(world, version),
        (Stock::Network | Stock::Fabric, Rack) => hardware::add_network(world, stock, None),
        (Stock::Network | Stock::Fabric, Host(host)) => hardware::add_network(world, stock, Some(host)),
        (Stock::Array, Rack | Network(_)) => hardware::add_array(world, ArrayKind::Iscsi, network),
        (Stock::FibreChannelArray, Rack | Network(_)) => {
            hardware::add_array(world, ArrayKind::FibreChannel, network)
        }
        (Stock::Lun | Stock::ThinLun, Rack) => storage::add_lun(world, stock, None),
        (Stock::Lun | Stock::ThinLun, Array(id)) if !is_file_server(id) => {
            storage::add_lun(world, stock, Some(id))
        }
        (Stock::Lun, Pool) => cluster::add_volume(world, world.spaces_cluster()?),
        (Stock::Share, Rack | Network(_)) => storage::add_share(world, None, network),
        (Stock::Share, Array(id)) if is_file_server(id) => storage::add_share(world, Some(id), None),
        (Stock::Share, Part::Witness(id)) if !has_share_witness(world, id) => {
            cluster::set_witness(world, id, None)
        }
        (Stock::Switch, Host(host)) => windows::add_external_switch(world, host, None),
        (Stock::Switch, Port(nic)) => windows::add_external_switch(world, world.nics[nic].host, Some(nic)),
        (Stock::Vm, Host(host) | LocalDisk(host)) => vms::add_local(world, host),
        (Stock::Vm, Lun(lun)) => vms::add_on(world, lun, None),
        (Stock::Vm, Disk(host, lun)) => vms::add_on(world, lun, Some(host)),
        (Stock::Drives, Host(host)) => hardware::add_drives(world, host),
        (Stock::Dvd, Vm(vm)) if !world.vms[vm].dvd => vms::set_dvd(world, vm, true),
        (Stock::Site, Rack) => sites::add(world),
        (Stock::Host | Stock::Array | Stock::FibreChannelArray, Part::Site(site)) => {
            sites::add_part(world, new_part(world, version, stock, Rack)?, site)
        }
        _ => return None,
    })
}

/// A VM that is dropped beyond its site and its cluster gets a replica there, or fails over to the one that it has.
fn to_other_site(world: &World, vm: VmId, host: HostId) -> Option<Gesture> {
    let is_there =
        |vm| world.vms.contains(vm) && world.receiver_id(world.vm_place(vm)) == world.receiver_id(host);
    if is_there(vm) || !is_in_other_site(world, vm, host) {
        return None;
    }
    let Some((pair, _)) = replication::pair_of(world, vm) else {
        return Some(replication::enable(world, vm, host));
    };
    (is_there(pair.replica) && pair.failover.is_none())
        .then(|| replication::planned_failover(world, pair, vm).gesture)
}

pub(crate) fn is_in_other_site(world: &World, vm: VmId, host: HostId) -> bool {
    ObjectRef::Vm(vm).site(world).zip(ObjectRef::Host(host).site(world)).is_some_and(|(own, its)| own != its)
}

/// Dropping a LUN on a host again takes it through the next gate.
fn next_gate(world: &World, host: HostId, lun: LunId) -> Option<Gesture> {
    way::closed_gate(world, host, lun)?.opener(world, host, lun)
}

/// The buttons of a part's menu. They include every drop of that part, so that nothing needs a pointer.
pub fn menu(world: &World, version: WindowsVersion, part: Part) -> Vec<Gesture> {
    if !part.is_in(world) {
        return Vec::new();
    }
    let onto =
        |places: Vec<Part>| places.into_iter().filter_map(move |onto| drop(world, version, part, onto));
    let (hosts, networks) = (|| world.hosts.ids().map(Part::Host), || defaults::wired_networks(world));
    let (id, luns) = (cluster_for(world, part), || all_luns(world).map(Part::Lun));
    let mut gestures = Vec::new();
    match part {
        Part::Shelf(_) => {
            let vms = world.vms.ids().take(MOST_VMS).map(Part::Vm);
            gestures.extend(onto(luns().chain(hosts()).chain(vms).collect()));
        }
        Part::Host(host) => {
            gestures.extend(of_windows(world, host));
            gestures.extend(onto(
                networks().filter(|it| !is_cabled(world, host, *it)).map(Part::Network).collect(),
            ));
            gestures.push(windows::add_external_switch(world, host, None));
            gestures.extend(onto(
                world.clusters.ids().filter(|it| !world.is_guest_cluster(*it)).map(Part::Cluster).collect(),
            ));
            gestures.extend(
                [SwitchKind::Private, SwitchKind::Internal]
                    .map(|it| windows::add_inner_switch(world, host, it)),
            );
            gestures.push(removal::host(world, host));
        }
        Part::FreePort(_) => gestures.extend(onto(networks().map(Part::Network).collect())),
        Part::Port(id) => {
            let nic = &world.nics[id];
            if world.networks[nic.network].fabric.is_none() {
                gestures.push(windows::add_external_switch(world, nic.host, Some(id)));
                gestures.push(windows::set_bindings(world, id, !(nic.client && nic.sharing)));
            }
            gestures.extend([hardware::set_plugged(world, id, !nic.enabled), removal::cable(world, id)]);
        }
        Part::Switch(host, place) => {
            gestures.extend(onto(networks().map(Part::Network).collect()));
            gestures.push(removal::switch(world, host, place));
        }
        Part::LocalDisk(host) => gestures.push(vms::add_local(world, host)),
        Part::Network(id) => {
            let uncabled = world.hosts.ids().filter(|host| !is_cabled(world, *host, id));
            gestures.extend(onto(uncabled.map(Part::Host).collect()));
            gestures.push(removal::network(world, id));
        }
        Part::Array(array) => {
            let stock = [Stock::Lun, Stock::Share].into_iter();
            gestures.extend(stock.filter_map(|stock| new_part(world, version, stock, part)));
            gestures.extend(world.hosts.ids().filter_map(|host| of_zone(world, host, array)));
            let is_new = |id: &NetworkId| world.arrays[array].portals().all(|portal| portal != *id);
            gestures.extend(onto(networks().filter(is_new).map(Part::Network).collect()));
            gestures.push(removal::array(world, array));
        }
        Part::Pool => gestures.push(of_pool(world)),
        Part::Lun(lun) => {
            gestures.extend(world.hosts.ids().flat_map(|host| access_gestures(world, host, lun)));
            gestures.extend(of_disk(world, id, lun));
            gestures.extend(onto(
                world.vms.ids().take(MOST_VMS).map(Part::Vm).filter(|_| is_free(world, lun)).collect(),
            ));
            gestures.extend((!world.is_virtual_disk(lun)).then(|| removal::lun(world, lun)));
        }
        Part::Disk(host, lun) => {
            gestures.extend(access_gestures(world, host, lun).chain(of_disk(world, id, lun)))
        }
        Part::Vm(vm) => {
            let host = world.vm_place(vm);
            let switches = (0..world.hosts[host].switches.len()).map(|place| Part::Switch(host, place));
            let folders =
                all_luns(world).filter(|lun| defaults::folder_on(world, *lun).is_some()).map(Part::Lun);
            gestures.extend(needs_refresh(world, vm).then(|| vms::refresh(world, vm)));
            gestures.extend(of_vm(world, vm));
            gestures.extend(onto(
                [Part::Cluster(id)].into_iter().chain(hosts()).chain(folders).chain(switches).collect(),
            ));
            gestures.push(removal::vm(world, vm));
        }
        Part::Cluster(_) | Part::Witness(_) => {
            let things = luns().chain(hosts()).chain([Part::Shelf(Stock::Share)]);
            gestures.extend(things.filter_map(|what| drop(world, version, what, part)));
            let has_witness = world.about(Some(id)).configured_witness().is_some();
            gestures.extend((has_witness && part == Part::Witness(id)).then(|| cluster::remove_witness(id)));
        }
        Part::Site(_) => {
            let stock = [Stock::Host, Stock::Array].map(Part::Shelf);
            let things =
                hosts().chain(defaults::arrays(world).map(Part::Array)).chain(networks().map(Part::Network));
            gestures
                .extend(stock.into_iter().chain(things).filter_map(|what| drop(world, version, what, part)));
        }
        Part::Rack | Part::SiteLink => (),
    }
    gestures.extend(onto(sites::ids(world).map(Part::Site).collect()).chain(sites::take_out(world, part)));
    let offers = part.object(world).map(|object| replication::offers(world, object)).unwrap_or_default();
    let mut all: Vec<Gesture> = offers.into_iter().filter(|it| !it.is_rare).map(|it| it.gesture).collect();
    // A drop on any node of the other site's cluster has the same meaning.
    for gesture in gestures {
        if all.iter().all(|it| it.label != gesture.label) {
            all.push(gesture);
        }
    }
    all
}

/// A menu does not list thousands of VMs.
const MOST_VMS: usize = 12;

fn of_windows(world: &World, host: HostId) -> Vec<Gesture> {
    let machine = &world.hosts[host];
    if machine.power != Power::On {
        return vec![hardware::power_on(world, host)];
    }
    let lacks = |feature: &Feature| !machine.features.contains(feature) && !machine.pending.contains(feature);
    let missing = Feature::ALL.into_iter().filter(lacks).map(|it| windows::install(world, host, it));
    (!machine.pending.is_empty()).then(|| windows::restart(world, host)).into_iter().chain(missing).collect()
}

/// Opens or closes each gate between a LUN and a host.
fn access_gestures(world: &World, host: HostId, lun: LunId) -> impl Iterator<Item = Gesture> {
    let is_on_array = !world.is_virtual_disk(lun);
    let gate = way::closed_gate(world, host, lun).filter(|it| matches!(it, Gate::Rescan | Gate::BusyTarget));
    let opener = gate.and_then(|it| it.opener(world, host, lun));
    let all =
        [Some(of_masking(world, host, lun)), of_login(world, host, lun), opener, of_online(world, host, lun)];
    all.into_iter().flatten().filter(move |_| is_on_array)
}

pub(crate) fn of_masking(world: &World, host: HostId, lun: LunId) -> Gesture {
    if world.is_granted(host, lun) {
        storage::hide(world, lun, host)
    } else {
        storage::allow(world, lun, &[host])
    }
}

pub(crate) fn of_login(world: &World, host: HostId, lun: LunId) -> Option<Gesture> {
    let is_iscsi = world.arrays[world.luns[lun].array].kind == ArrayKind::Iscsi;
    is_iscsi.then(|| {
        if way::is_logged_in(world, host, lun) && !can_improve_login(world, host, lun) {
            storage::log_out(world, lun, host)
        } else {
            storage::log_in(world, lun, &[host])
        }
    })
}

/// Whether logging in again would make the session persistent, or add a path.
pub(crate) fn can_improve_login(world: &World, host: HostId, lun: LunId) -> bool {
    way::has_temporary_login(world, host, lun)
        || way::target_of(world, lun).is_some_and(|it| !storage::unused_paths(world, host, it).is_empty())
}

pub(crate) fn of_zone(world: &World, host: HostId, array: ArrayId) -> Option<Gesture> {
    let has_zones = world.arrays[array].kind == ArrayKind::FibreChannel && !world.arrays[array].is_direct();
    has_zones.then(|| match needs_zone(world, host, array) {
        true => storage::zone(world, host, array),
        false => storage::remove_zones(world, host, array),
    })
}

pub(crate) fn of_online(world: &World, host: HostId, lun: LunId) -> Option<Gesture> {
    let is_online = way::online_on(world, lun).contains(&host);
    (!world.is_share(lun) && !world.clustered(lun)).then(|| storage::set_online(world, lun, host, !is_online))
}

pub(crate) fn of_resource(world: &World, lun: LunId) -> Option<Gesture> {
    let is_online = !world.luns[lun].mounted.is_empty();
    storage::set_resource_online(world, lun, !is_online).filter(|_| is_available(world, lun))
}

pub(crate) fn of_format(world: &World, lun: LunId) -> Option<Gesture> {
    let is_needed = world.luns[lun].volume().is_none_or(|volume| volume.damaged);
    (is_needed && !world.is_share(lun) && world.user_of(lun).is_none()).then(|| storage::format(world, lun))
}

pub(crate) fn of_pool(world: &World) -> Gesture {
    match world.spaces_cluster() {
        Some(id) => cluster::add_volume(world, id),
        None => cluster::enable_pool(world, ClusterId::FIRST),
    }
}

/// What a LUN can be used for.
fn of_disk(world: &World, id: ClusterId, lun: LunId) -> impl Iterator<Item = Gesture> {
    let (is_disk, is_free) = (!world.is_share(lun), is_free(world, lun));
    let has_folder = defaults::folder_on(world, lun).is_some() && !is_witness(world, lun);
    let can_leave = world.clustered(lun) && !is_witness(world, lun) && !world.is_virtual_disk(lun);
    let all = [
        of_format(world, lun),
        of_resource(world, lun),
        (is_disk && !world.clustered(lun)).then(|| cluster::add_disk(world, id, lun)),
        (is_disk && is_free).then(|| cluster::make_csv(world, id, lun)),
        is_free.then(|| cluster::set_witness(world, id, Some(lun))),
        has_folder.then(|| vms::add_on(world, lun, None)),
        world.user_of(lun).map(|vm| vms::detach(world, lun, vm)),
        can_leave.then(|| removal::disk_from_cluster(world, lun)),
    ];
    all.into_iter().flatten()
}

fn of_vm(world: &World, vm: VmId) -> [Gesture; 2] {
    let power =
        if world.vm_instance(vm).is_some() { vms::shut_down(world, vm) } else { vms::start(world, vm) };
    [power, vms::set_dvd(world, vm, !world.vms[vm].dvd)]
}

/// The LUNs, shares and volumes that the picture shows.
pub(crate) fn all_luns(world: &World) -> impl Iterator<Item = LunId> {
    way::luns(world).chain(world.luns.ids().filter(|lun| world.is_virtual_disk(*lun)))
}

/// The cluster that a part is in, or would join.
pub(crate) fn cluster_for(world: &World, part: Part) -> ClusterId {
    let user = |lun: LunId| world.luns[lun].granted.iter().find_map(|host| world.cluster_of(*host));
    match part {
        Part::Cluster(id) | Part::Witness(id) => Some(id),
        Part::Lun(lun) => world.cluster_of_disk(lun).or_else(|| user(lun)),
        Part::Disk(host, _) => world.cluster_of(host),
        Part::Vm(vm) => world.cluster_of(world.vm_place(vm)),
        _ => None,
    }
    .unwrap_or(ClusterId::FIRST)
}

pub(crate) fn is_cabled(world: &World, host: HostId, network: NetworkId) -> bool {
    world.nics.ids_of(host).any(|nic| world.nics[nic].network == network)
}

fn can_move_switch(world: &World, host: HostId, place: usize, to: NetworkId) -> bool {
    let uplink = world.behind_switch(host, &world.hosts[host].switches[place].name);
    world.networks[to].fabric.is_none() && uplink.is_none_or(|nic| world.nics[nic].network != to)
}

/// The cluster has yet to learn of a change to the disks of one of its VMs.
pub(crate) fn needs_refresh(world: &World, vm: VmId) -> bool {
    world.vms[vm].group.is_some() && world.is_stale(vm)
}

fn needs_zone(world: &World, host: HostId, array: ArrayId) -> bool {
    world.arrays[array].kind == ArrayKind::FibreChannel && !way::is_zoned(world, host, array)
}

fn is_connected(world: &World, vm: VmId, place: usize) -> bool {
    let switch = &world.hosts[world.vm_place(vm)].switches[place].name;
    world.switches_of(vm).any(|name| name == switch)
}

fn has_share_witness(world: &World, id: ClusterId) -> bool {
    world.about(Some(id)).configured_witness() == Some(Witness::FileShare)
}

pub(crate) fn is_witness(world: &World, lun: LunId) -> bool {
    world.clusters.ids().any(|id| {
        let world = world.about(Some(id));
        match world.configured_witness() {
            Some(Witness::Disk(disk)) => disk == lun,
            Some(Witness::FileShare) if world.is_share(lun) => {
                defaults::folder_on(&world, lun).is_some_and(|path| world.is_witness_share(path.as_str()))
            }
            _ => false,
        }
    })
}

pub(crate) fn is_csv(world: &World, lun: LunId) -> bool {
    world.csvs.values().any(|csv| csv.lun == lun)
}

/// Whether the LUN has no purpose yet.
pub(crate) fn is_free(world: &World, lun: LunId) -> bool {
    !is_csv(world, lun) && !is_witness(world, lun) && world.user_of(lun).is_none() && !world.has_service(lun)
}

fn is_available(world: &World, lun: LunId) -> bool {
    world.clustered(lun) && is_free(world, lun)
}
