//! The inside of a host: roles, VMs, virtual switches, disks and ports.

use lab_units::{ClusterId, HostId, NetworkId, NicId, VmId};
use lab_view::mark::{Mark, machine_mark, vm_mark_of};
use lab_view::object::ObjectRef;
use lab_view::placement::Placement;
use lab_view::vm::VmState;
use lab_world::World;
use lab_world::command::{Feature, SwitchKind};
use lab_world::state::{Disk, Switch};

use super::{Chip, Tile};
use crate::gestures::{sites, windows};
use crate::{Part, replication, table, way};

/// A host shows this many VMs and this many disks, and counts the rest.
const MOST_TILES: usize = 6;

#[derive(Clone, Debug, PartialEq)]
pub struct HostCard {
    pub tile: Tile,
    pub roles: Vec<Chip>,
    pub vms: Vec<Tile>,
    pub switches: Vec<Tile>,
    pub local_disk: Tile,
    pub disks: Vec<Tile>,
    /// Places that are kept for the LUNs that it does not see, so that a login does not move the picture.
    pub free_places: usize,
    /// What is not shown, such as `12 more VMs`.
    pub rest: Vec<String>,
    pub ports: Vec<Port>,
    pub free_port: Tile,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Port {
    pub tile: Tile,
    /// The place of its network in the picture.
    pub bus: usize,
}

impl HostCard {
    pub(super) fn tiles(&self) -> impl Iterator<Item = &Tile> {
        let inside = self.vms.iter().chain(&self.switches).chain(&self.disks);
        [&self.tile, &self.local_disk, &self.free_port]
            .into_iter()
            .chain(inside)
            .chain(self.ports.iter().map(|port| &port.tile))
    }
}

/// Each host of the picture, with its cluster.
pub(super) fn cards(world: &World, networks: &[NetworkId]) -> Vec<(Option<ClusterId>, HostCard)> {
    let mut vms = vec![Vec::new(); world.hosts.next_id().0 as usize];
    Placement::of(world).iter().for_each(|(vm, host, state)| vms[host.0 as usize].push((vm, state)));
    super::newest(world.hosts.ids())
        .into_iter()
        .map(|id| (world.cluster_of(id), host_card(world, id, &vms[id.0 as usize], networks)))
        .collect()
}

fn host_card(world: &World, id: HostId, vms: &[(VmId, VmState)], networks: &[NetworkId]) -> HostCard {
    let host = &world.hosts[id];
    let (mark, state) = machine_mark(world, host);
    let site = ObjectRef::Host(id).site(world).map(|it| format!("in {}", ObjectRef::Site(it).title(world)));
    let facts = [Some(lab_text::bytes(host.memory.0)), site, (mark != Mark::Ok).then(|| state.to_owned())];
    let disks: Vec<_> = host.disks.iter().filter(|(_, it)| !world.is_virtual_disk(it.lun)).collect();
    let drives = world.drives().filter(|drive| drive.host == id).count();
    let more = |count: usize, what| (count > MOST_TILES).then(|| lab_text::counted(count - MOST_TILES, what));
    let rest = [
        more(vms.len(), "more VM"),
        more(disks.len(), "more disk"),
        (drives > 0).then(|| lab_text::counted(drives, "local drive")),
    ];
    let free_places = way::luns(world)
        .filter(|lun| !world.is_share(*lun))
        .take(MOST_TILES)
        .count()
        .saturating_sub(disks.len());
    let shared = disks
        .into_iter()
        .take(MOST_TILES)
        .map(|(number, it)| disk_tile(world, id, *number, it).placed("on", &host.name));
    let mut ports: Vec<Port> =
        world.nics.ids_of(id).filter_map(|nic| adapter_port(world, nic, networks)).collect();
    ports.sort_by_key(|port| port.bus);
    HostCard {
        tile: Tile::new(
            Part::Host(id),
            &host.name,
            facts.into_iter().flatten().collect::<Vec<_>>().join(", "),
            mark,
        ),
        roles: role_chips(world, id),
        vms: vms.iter().take(MOST_TILES).map(|(id, state)| vm_tile(world, *id, *state)).collect(),
        switches: host
            .switches
            .iter()
            .enumerate()
            .map(|(place, it)| switch_tile(world, Part::Switch(id, place), it).placed("on", &host.name))
            .collect(),
        local_disk: Tile::new(Part::LocalDisk(id), "Local disk", "C:", Mark::Ok).placed("of", &host.name),
        disks: shared.collect(),
        free_places,
        rest: rest.into_iter().flatten().collect(),
        ports,
        free_port: Tile::new(Part::FreePort(id), "Free port", "", Mark::Off).placed("of", &host.name),
    }
}

/// MPIO appears once there is a second path to use it for, and Storage Replica once there is a second site.
fn role_chips(world: &World, id: HostId) -> Vec<Chip> {
    let host = &world.hosts[id];
    let has_two_paths = world.arrays.values().any(|array| !array.more_portals.is_empty());
    let role = |(feature, name): (Feature, &str)| match (
        host.features.contains(&feature),
        host.pending.contains(&feature),
    ) {
        (true, _) => Some(Chip::new(name, Mark::Ok, None)),
        (_, true) => {
            Some(Chip::new(format!("{name}: restart"), Mark::Warn, Some(windows::restart(world, id))))
        }
        _ if feature == Feature::MultipathIo && !has_two_paths => None,
        _ => Some(Chip::new(name, Mark::Off, Some(windows::install(world, id, feature)))),
    };
    let all = [
        (Feature::HyperV, "Hyper-V"),
        (Feature::FailoverClustering, "Clustering"),
        (Feature::MultipathIo, "MPIO"),
    ];
    let storage_replica = (world.sites().len() == 2).then(|| {
        let install = sites::install_storage_replica(world, id);
        Chip::new("Storage Replica", if install.is_some() { Mark::Off } else { Mark::Ok }, install)
    });
    all.into_iter().filter_map(role).chain(storage_replica).collect()
}

fn vm_tile(world: &World, id: VmId, state: VmState) -> Tile {
    let (vm, (mark, state)) = (&world.vms[id], vm_mark_of(world, id, state));
    let place = match (world.lun_of(vm), vm.home) {
        (Some(lun), _) => world.luns[lun].name.as_str(),
        (None, lab_world::state::VmHome::Local(_)) => "local disk",
        (None, _) => "a removed volume",
    };
    let facts = [
        Some(format!("{state}, {}", lab_text::bytes(vm.memory.0))),
        Some(format!("on {place}")),
        vm.moving.is_some().then(|| "copying files".to_owned()),
        vm.group.is_none().then(|| "not clustered".to_owned()),
        Some(world.switches_of(id).next().map_or_else(|| "no network".to_owned(), |it| format!("via {it}"))),
        table::needs_refresh(world, id).then(|| "needs a refresh".to_owned()),
        vm.dvd.then(|| "DVD".to_owned()),
        (vm.disk_load.0 > 0).then(|| format!("writes {}", lab_text::rate(vm.disk_load.0))),
        replication::pair_of(world, id)
            .map(|(pair, side)| replication::state_words(pair.state(side)).to_owned()),
    ];
    Tile::new(
        Part::Vm(id),
        ObjectRef::Vm(id).title(world),
        facts.into_iter().flatten().collect::<Vec<_>>().join(", "),
        mark,
    )
}

fn switch_tile(world: &World, part: Part, switch: &Switch) -> Tile {
    let note = match switch.kind {
        SwitchKind::External(nic) => format!("switch on {}", world.networks[world.nics[nic].network].name),
        SwitchKind::Internal => "internal switch".to_owned(),
        SwitchKind::Private => "private switch".to_owned(),
    };
    Tile::new(part, &switch.name, note, Mark::Ok)
}

/// As Disk Management shows it on this host.
fn disk_tile(world: &World, host: HostId, number: u32, disk: &Disk) -> Tile {
    let (id, lun) = (disk.lun, &world.luns[disk.lun]);
    let file_system = super::storage::file_system(lun);
    let is_damaged = lun.volume().is_some_and(|volume| volume.damaged);
    let (mark, note) = if !world.disk_answers(host, disk) {
        (Mark::Bad, "no path".to_owned())
    } else if table::is_csv(world, id) {
        (Mark::Ok, "CSV".to_owned())
    } else if let Some(vm) = world.user_of(id) {
        (Mark::Ok, format!("offline, used by {}", world.vms[vm].name))
    } else if world.clustered(id) {
        let is_owner = lab_view::storage::lun_owner(world, id) == Some(host);
        (Mark::Ok, if is_owner { "reserved, owner" } else { "reserved" }.to_owned())
    } else if disk.online {
        let is_contested = is_damaged || way::online_on(world, id).len() > 1;
        (if is_contested { Mark::Bad } else { Mark::Ok }, format!("online, {file_system}"))
    } else {
        (Mark::Off, format!("offline, {file_system}"))
    };
    Tile::new(Part::Disk(host, id), format!("Disk {number} · {}", lun.name), note, mark)
}

fn adapter_port(world: &World, id: NicId, networks: &[NetworkId]) -> Option<Port> {
    let nic = &world.nics[id];
    let bus = networks.iter().position(|network| *network == nic.network)?;
    let lacks_smb =
        world.networks[nic.network].fabric.is_none() && nic.has_address() && !(nic.client && nic.sharing);
    let (mark, state) = match (world.has_link(id), lacks_smb) {
        (false, false) => (Mark::Bad, ", no link"),
        (false, true) => (Mark::Bad, ", no link, SMB disabled"),
        (true, true) => (Mark::Warn, ", SMB disabled"),
        (true, false) => (Mark::Ok, ""),
    };
    let address = if nic.has_address() { nic.address.as_str() } else { "no address" };
    let tile = Tile::new(Part::Port(id), &nic.name, format!("{address}{state}"), mark);
    Some(Port { tile: tile.placed("of", &world.host_name(nic.host)), bus })
}
