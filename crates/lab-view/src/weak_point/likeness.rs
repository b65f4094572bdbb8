//! Which failures are alike, because they strike the same part of VMs or hosts that differ only in their names.
//!
//! The search reports each downtime exactly, so these kinds are narrower than those of [`host_kinds`]. Whatever this
//! module does not compare makes a VM or a host unique. If you add a setting of VMs or hosts that can change the effect
//! of a failure, add it here.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;

use lab_cluster::{ClusterEvent, Database, Group, GroupKind, rules};
use lab_kernel::{Digest, Engine};
use lab_units::{Bytes, CsvId, GroupId, HostId, VmId};
use lab_world::command::SwitchKind;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::{Instance, Power, VmHome};
use lab_world::upkeep::edit::Owner;
use lab_world::{Event, World};

use super::spare::is_one_plain_cluster;
use crate::host_kinds::{host_kinds, unrestricted_role};

/// With fewer nodes, the ids of two failed nodes can decide the vote.
const FEWEST_NODES: usize = 5;

/// What a failure has in common with others. Equal digests mean failures that are alike.
#[derive(Clone, Copy)]
pub(super) struct Likeness {
    /// The host of its VM or adapter, or the host itself; `None` for a unique failure.
    pub(super) host: Option<HostId>,
    /// Shared by the failures of VMs that are alike, and on this host.
    pub(super) on_host: u64,
    /// Shared by the failures of hosts that are alike, and of their adapters and VMs.
    pub(super) in_cluster: u64,
}

impl Likeness {
    pub(super) fn digest(self, is_on_any_host: bool) -> u64 {
        if is_on_any_host { self.in_cluster } else { self.on_host }
    }
}

/// The kinds of the VMs and hosts that are not unique.
pub(super) struct Kinds {
    vms: BTreeMap<VmId, (HostId, u64)>,
    hosts: BTreeMap<HostId, u64>,
    /// The VMs of any two hosts can run on the others, however they are placed.
    pub(super) has_room: bool,
}

impl Kinds {
    /// `watched` has a digest for each VM that the search judges, which must be equal too.
    pub(super) fn of(lab: &Engine<World>, watched: &BTreeMap<VmId, u64>) -> Self {
        let (world, history) = (lab.model(), History::of(lab));
        let vms = vm_kinds(world, &history, watched);
        let Some(database) = world.database().filter(|database| is_symmetric(world, database)) else {
            return Self { vms, hosts: BTreeMap::new(), has_room: false };
        };
        let mut hosts = BTreeMap::new();
        for (number, kind) in host_kinds(world).into_iter().enumerate() {
            for host in kind.into_iter().filter(|host| !history.hosts.contains(host)) {
                let own = world.hosts[host].instances.keys().map(|vm| Some(vms.get(vm)?.1));
                let own = own.collect::<Option<Vec<u64>>>().filter(|_| owns_only_vms(world, database, host));
                hosts.extend(own.map(|own| (host, digest_of((number, own)))));
            }
        }
        Self { vms, hosts, has_room: has_room(world, database) }
    }

    pub(super) fn likeness(&self, world: &World, fault: Fault) -> Likeness {
        let host_and_part = match fault.target {
            FaultTarget::Vm(vm) => self.vms.get(&vm).copied(),
            FaultTarget::Host(host) => Some((host, 0)),
            FaultTarget::Nic(nic) => {
                let nic = &world.nics[nic];
                Some((nic.host, digest_of((nic.network, &nic.name))))
            }
            _ => None,
        };
        let Some((host, part)) = host_and_part else {
            return Likeness { host: None, on_host: digest_of(fault), in_cluster: digest_of(fault) };
        };
        let on_host = digest_of((fault.name, part, host));
        let in_cluster = self.hosts.get(&host).map_or(on_host, |kind| digest_of((fault.name, part, kind)));
        Likeness { host: Some(host), on_host, in_cluster }
    }
}

pub(super) fn digest_of(value: impl Hash) -> u64 {
    let mut digest = Digest::default();
    digest.plain(&value);
    digest.finish()
}

/// The roles and nodes that have failed before. The leader counts their failures, and treats the next one differently.
#[derive(Default)]
struct History {
    groups: BTreeSet<GroupId>,
    hosts: BTreeSet<HostId>,
}

impl History {
    fn of(lab: &Engine<World>) -> Self {
        let mut history = Self::default();
        for record in lab.log().iter() {
            match record.event {
                Event::Cluster { note: ClusterEvent::GroupFailed { group, .. }, .. } => {
                    _ = history.groups.insert(group)
                }
                Event::ServiceStopped { host, .. } => _ = history.hosts.insert(host),
                _ => (),
            }
        }
        history
    }
}

/// The host and the kind of each running VM that is not unique.
fn vm_kinds(
    world: &World,
    history: &History,
    watched: &BTreeMap<VmId, u64>,
) -> BTreeMap<VmId, (HostId, u64)> {
    let has_hidden_settings = world.cloud.is_some() || world.is_converged() || world.replication().is_some();
    let mut kinds = BTreeMap::new();
    if has_hidden_settings || !world.armed.is_empty() {
        return kinds;
    }
    let volumes: BTreeMap<CsvId, u64> = world.csvs.ids().map(|csv| (csv, volume_kind(world, csv))).collect();
    let home_kind = |home| match home {
        VmHome::Csv(csv) => volumes.get(&csv).copied(),
        VmHome::Lun(_) | VmHome::Local(_) => Some(digest_of(home)),
    };
    let witness_servers = world.clusters.ids().filter_map(|it| world.about(Some(it)).witness_vm());
    let servers: BTreeSet<VmId> = witness_servers.chain(world.controllers.iter().copied()).collect();
    for (host, machine) in world.hosts.iter() {
        let Some(database) = world.cluster_of(host).and_then(|it| world.database_of(it)) else { continue };
        for (vm, instance) in machine.instances.iter().filter(|(vm, _)| !servers.contains(*vm)) {
            if let Some(role) = ordinary_role(world, database, history, *vm)
                && world.vms[*vm].registered == host
            {
                let homes: Vec<_> = world.vm_homes(*vm).map(home_kind).collect();
                let kind = digest_of((settings_of(world, *vm, instance, role), homes, watched.get(vm)));
                kinds.insert(*vm, (host, kind));
            }
        }
    }
    kinds
}

/// The role of a VM that depends on no other VM, and on which no other depends.
fn ordinary_role<'a>(
    world: &World,
    database: &'a Database,
    history: &History,
    id: VmId,
) -> Option<&'a Group> {
    let vm = &world.vms[id];
    let (group, role) = (vm.group?, unrestricted_role(world, database, id)?);
    let is_ordinary = matches!(role.kind, GroupKind::Vm(..))
        && database.sets.of(group).is_none()
        && !history.groups.contains(&group)
        && vm.guest.is_none()
        && vm.hbas.is_empty()
        && vm.san.is_empty()
        && vm.disk_load.0 == 0
        && vm.moving.is_none()
        && world.faults.iter().all(|fault| fault.target != FaultTarget::Vm(id));
    (is_ordinary && database.domains.all.is_empty()).then_some(role)
}

fn settings_of(world: &World, id: VmId, instance: &Instance, role: &Group) -> u64 {
    let vm = &world.vms[id];
    let stored: Vec<_> = world.all_stored(Owner::Vm(id)).collect();
    digest_of((
        (instance.state, instance.memory, instance.waiting),
        (vm.memory, vm.assigned, vm.vhd, vm.compatible, &vm.config, &vm.files, stored),
        (world.vm_adapters(id), world.network_of_users(id), world.is_cut_off(id)),
        (role.wanted, role.state, role.priority, &role.policy, role.drained_from, role.waits),
    ))
}

/// A volume of a pool is unique, because it has its own drives. So is one that is nearly full.
fn volume_kind(world: &World, id: CsvId) -> u64 {
    let csv = &world.csvs[id];
    let lun = &world.luns[csv.lun];
    let role = world.database_of(csv.cluster).and_then(|database| database.groups.get(&csv.group));
    digest_of((
        (csv.coordinator, csv.redirected, csv.maintenance, &csv.modes),
        (lun.array, lun.size, lun.thin, lun.alua, lun.up, &lun.granted),
        role.map(|it| (it.state, it.possible, &it.preferred, &it.policy)),
        Vec::from_iter(world.targets.values().map(|target| target.luns.contains(&csv.lun))),
        (world.is_hidden_array(lun.array) || world.used_space(csv.lun).0 > lun.size.0 / 10 * 9).then_some(id),
    ))
}

/// True if all running nodes are connected alike, every role may run on any of them, and they have their hosts' order.
fn is_symmetric(world: &World, database: &Database) -> bool {
    let hosts: Vec<HostId> = world.node_hosts().filter(|it| world.hosts[*it].power != Power::Off).collect();
    let is_member = |host: &HostId| world.hosts[*host].service().is_some_and(|it| it.is_quorate());
    let setups: BTreeSet<u64> = hosts.iter().map(|host| setup_of(world, database, *host)).collect();
    let routes =
        world.routes.iter().filter(|((listener, speaker, _), _)| is_member(listener) && is_member(speaker));
    let route_states: BTreeSet<_> = routes.map(|(_, route)| (route.up, route.window())).collect();
    let is_unrestricted = |group: &Group| match group.kind {
        GroupKind::Vm(vm, _) => world.vms.contains(vm) && unrestricted_role(world, database, vm).is_some(),
        GroupKind::Core | GroupKind::Disk(_) | GroupKind::Csv(..) => {
            group.possible.is_empty() && group.preferred.is_empty()
        }
        GroupKind::WithDisks { .. } | GroupKind::Service(_) => false,
    };
    is_one_plain_cluster(world)
        && hosts.len() >= FEWEST_NODES
        && hosts.is_sorted()
        && hosts.iter().all(is_member)
        && (setups.len(), route_states.len()) == (1, 1)
        && world.faults.iter().all(|fault| fault.name == "HostPowerLost")
        && world.armed.is_empty()
        && world.sites().is_empty()
        && world
            .networks
            .values()
            .all(|it| it.cuts.is_empty() && it.loss_permille == 0 && it.fabric.is_none())
        && world.arrays.ids().all(|array| world.server_of(array).is_none())
        && world.witness_host().is_none()
        && database.groups.values().all(is_unrestricted)
        && database.sets.0.is_empty()
        && database.domains.all.is_empty()
}

/// A digest of a host's software and connections. Its memory and VMs are left out.
fn setup_of(world: &World, database: &Database, id: HostId) -> u64 {
    let host = &world.hosts[id];
    let nics = world.nics.ids_of(id).map(|nic| &world.nics[nic]);
    let nics = nics.map(|it| (it.network, &it.name, it.enabled, it.client, it.sharing, it.has_address()));
    let switches = host.switches.iter().map(|switch| match switch.kind {
        SwitchKind::External(nic) => (&switch.name, Some((world.nics[nic].network, &world.nics[nic].name))),
        SwitchKind::Internal | SwitchKind::Private => (&switch.name, None),
    });
    digest_of((
        (host.version, &host.processor, host.cores, &host.features, host.system_drive, host.domain),
        (Vec::from_iter(nics), Vec::from_iter(switches), Vec::from_iter(world.all_stored(Owner::Host(id)))),
        (&host.sessions, host.path_policy, &host.claimed_buses, world.has_path_to_witness(id)),
        Vec::from_iter(host.disks.values().map(|disk| (disk.lun, disk.portal))),
        Vec::from_iter(world.csvs.values().map(|csv| csv.modes.get(&id))),
        world.node_of(id).and_then(|node| database.nodes.get(&node)),
    ))
}

fn owns_only_vms(world: &World, database: &Database, host: HostId) -> bool {
    let node = world.node_of(host);
    database.groups.values().all(|group| group.kind.has_vms() || Some(group.owner) != node)
}

/// Counts every VM as the largest, and leaves out the two hosts with the most free memory.
fn has_room(world: &World, database: &Database) -> bool {
    let hosts = || world.node_hosts().map(|host| &world.hosts[host]).filter(|it| it.power != Power::Off);
    let largest = world.vms.values().map(|vm| vm.memory.max(vm.assigned)).max().unwrap_or(Bytes::gib(1));
    let mut places: Vec<u64> = hosts().map(|host| host.free_memory().0 / largest.0).collect();
    places.sort_unstable();
    let most_vms = hosts().map(|host| host.instances.len() as u64).max().unwrap_or(0);
    rules(database.version).placed_by_memory && places.iter().rev().skip(2).sum::<u64>() >= 2 * most_vms
}
