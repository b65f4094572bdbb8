//! The ways from a machine to its disks.

use lab_units::{CsvId, HostId, LunId, NetworkId, OrderBy, VmId};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::command::SwitchKind;
use lab_world::multipath::PathState;
use lab_world::state::VmHome;

use super::vm_status::is_abnormal_redirection;
use super::{cables, spaces};
use crate::scene::Stop;

/// One way to a disk. With Multipath I/O there is one for each path that carries I/O.
pub(super) struct DiskPath {
    /// The network to the coordinator, and the coordinator, if the I/O is redirected.
    pub(super) detour: Option<(NetworkId, HostId)>,
    /// The object of the network that leads to the array.
    network: ObjectRef,
    pub(super) lun: LunId,
    pub(super) is_open: bool,
}

impl DiskPath {
    pub(super) fn stops(&self, world: &World, from: Stop) -> Vec<Stop> {
        let mut stops = vec![from];
        if let Some((network, coordinator)) = self.detour {
            stops.extend([
                Stop::Network(ObjectRef::Network(network)),
                Stop::Host(ObjectRef::Host(coordinator)),
            ]);
        }
        let disk = Stop::Disk {
            disk: ObjectRef::Lun(self.lun),
            array: ObjectRef::Array(world.luns[self.lun].array),
        };
        stops.extend([Stop::Network(self.network), disk]);
        stops
    }
}

/// To the files and disks of a VM on this host, and to the disks that its guest uses.
pub(super) fn of_vm(world: &World, id: VmId, host: HostId) -> Vec<DiskPath> {
    let vm = &world.vms[id];
    let mut homes = vec![vm.home];
    for drive in world.vm_drives(id) {
        if !homes.contains(&drive.file.home) {
            homes.push(drive.file.home);
        }
    }
    let mut paths: Vec<DiskPath> =
        homes.into_iter().flat_map(|home| paths_to_storage(world, host, home)).collect();
    paths.extend(
        vm.pass_through
            .iter()
            .flat_map(|disk| to_lun(world, host, disk.lun, world.may_write(host, disk.lun))),
    );
    paths.extend(world.guest_paths(id).into_iter().filter_map(|(lun, over, is_open)| {
        let behind_switch = world.hosts[host].switches.iter().find_map(|switch| match switch.kind {
            SwitchKind::External(nic) if switch.name == over => Some(world.nics[nic].network),
            _ => None,
        });
        let fabric = vm.hbas.iter().copied().find(|fabric| world.networks[*fabric].name == over);
        Some(DiskPath { detour: None, network: ObjectRef::Network(fabric.or(behind_switch)?), lun, is_open })
    }));
    if let Some(guest) = vm.guest {
        let mut luns: Vec<LunId> = world.hosts[guest].disks.values().map(|disk| disk.lun).collect();
        luns.order_by(|it| *it);
        luns.dedup();
        // Every node of a guest cluster sees its disks, but only their owner uses them.
        luns.retain(|lun| !world.clustered(*lun) || world.luns[*lun].mounted.contains(&guest));
        luns.retain(|lun| world.luns.contains(*lun) && paths.iter().all(|path| path.lun != *lun));
        paths.extend(luns.into_iter().flat_map(|lun| of_machine(world, guest, lun)));
    }
    paths
}

/// To a disk that a host or guest has itself. The way to a shared virtual disk is that to the file behind it.
pub(super) fn of_machine(world: &World, machine: HostId, lun: LunId) -> Vec<DiskPath> {
    let is_open = world.may_write(machine, lun);
    let Some(file) = world.vhd_of(lun) else { return to_lun(world, machine, lun, is_open) };
    let paths = paths_to_storage(world, world.host_under(machine), file.home).into_iter();
    paths.map(|path| DiskPath { lun, is_open, ..path }).collect()
}

/// Empty for a disk inside the host.
pub(super) fn paths_to_storage(world: &World, host: HostId, home: VmHome) -> Vec<DiskPath> {
    let is_open = world.reaches_home(host, home);
    match home {
        VmHome::Local(_) => Vec::new(),
        VmHome::Lun(lun) => to_lun(world, host, lun, is_open),
        VmHome::Csv(csv) => {
            let Some(volume) = world.csvs.get(csv) else { return Vec::new() };
            let detour = redirected_route(world, host, csv);
            let paths =
                to_lun(world, detour.map_or(host, |(_, coordinator)| coordinator), volume.lun, is_open);
            paths.into_iter().map(|path| DiskPath { detour, ..path }).collect()
        }
    }
}

fn redirected_route(world: &World, host: HostId, csv: CsvId) -> Option<(NetworkId, HostId)> {
    let coordinator = world.csvs[csv].coordinator.filter(|_| {
        world.csv_mode(host, csv).is_some_and(|mode| is_abnormal_redirection(world, csv, mode))
    })?;
    Some((world.redirection_network(host, coordinator)?, coordinator))
}

/// If no path works, the one that would be used first. There is none over a network that the host is not on.
fn to_lun(world: &World, machine: HostId, lun: LunId, is_open: bool) -> Vec<DiskPath> {
    let Some(array) = world.luns.get(lun).map(|lun| &world.arrays[lun.array]) else { return Vec::new() };
    let path = |network| DiskPath { detour: None, network, lun, is_open };
    if world.is_virtual_disk(lun) {
        return spaces::network_of(world, machine).map(ObjectRef::Network).map(path).into_iter().collect();
    }
    if array.is_direct() {
        return cables::direct_array(world).map(ObjectRef::Array).map(path).into_iter().collect();
    }
    let host = world.host_under(machine);
    let has_cable = |network: &NetworkId| cables::has_cable(world, host, *network);
    let active = world.paths(machine, lun).into_iter().filter(|(_, state)| *state == PathState::Active);
    let mut networks: Vec<NetworkId> = active.map(|(network, _)| network).filter(has_cable).collect();
    if networks.is_empty() {
        networks.extend(world.sessions_to(machine, lun).chain(array.portals()).find(has_cable));
    }
    networks.into_iter().map(ObjectRef::Network).map(path).collect()
}
