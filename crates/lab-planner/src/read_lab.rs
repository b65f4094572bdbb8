//! Reads the hosts and VMs of any lab as a design, so that the VMs can be tried on other hosts.

use lab_cluster::{Database, Witness};
use lab_design::{Design, Node, Storage, Vm};
use lab_units::{BitsPerSec, HostId, NodeId, VmId};
use lab_world::World;
use lab_world::command::ArrayKind;
use lab_world::preset::WitnessKind;
use lab_world::rates::Rate;
use lab_world::state::{Power, VmHome};

use crate::hardware::{default_design, make_volumes, typical_host};
use crate::options::Options;
use crate::vm_kind::kinds_of;

const MEDIUM_PRIORITY: u32 = 2_000;

/// Its networks and volumes are those of a described cluster.
pub(crate) fn read_design(world: &World, database: &Database) -> Design {
    let hosts = Vec::from_iter(world.node_hosts());
    let mut vms = Vec::from_iter(vms_in_use(world).filter_map(|vm| read_vm(world, database, &hosts, vm)));
    let volumes = make_volumes(vms.iter().map(|vm| vm.memory).sum());
    vms.iter_mut().zip((0..volumes.len() as u32).cycle()).for_each(|(vm, volume)| vm.volume = volume);
    let mut design = Design {
        name: world.clusters[world.cluster_id()].name.clone(),
        version: database.version,
        witness: witness_kind(database),
        nodes: hosts.iter().map(|host| read_node(world, database, *host)).collect(),
        volumes,
        vms,
        ..default_design()
    };
    design.settings.storage = storage_kind(world);
    design.settings.rates = world.rates;
    if let Some(link) = migration_link(world) {
        design.set_link_speed(link);
    }
    design
}

/// All VMs but the replicas that wait for a failover, and the primaries that have been replaced.
pub(crate) fn vms_in_use(world: &World) -> impl Iterator<Item = VmId> {
    world.vms.ids().filter(|vm| world.replication().is_none_or(|model| model.active_copy(*vm) == *vm))
}

fn read_node(world: &World, database: &Database, id: HostId) -> Node {
    let host = &world.hosts[id];
    let entry = world.node_of(id).and_then(|node| database.nodes.get(&node));
    Node {
        name: host.name.to_string(),
        memory: host.memory,
        reserve: host.memory_reserve(),
        cores: Some(host.cores),
        has_no_vote: entry.is_some_and(|it| it.weight == 0),
        is_paused: entry.is_some_and(|it| it.paused),
        is_down: host.power == Power::Off,
        ..Node::default()
    }
}

/// `None` for a VM on a host outside the cluster.
fn read_vm(world: &World, database: &Database, hosts: &[HostId], id: VmId) -> Option<Vm> {
    let (vm, instance) = (&world.vms[id], world.vm_instance(id));
    let index = |host| hosts.iter().position(|it| *it == host).map(|index| index as u32);
    let node_index = |node: NodeId| index(world.host_of(node)?);
    let group = vm.group.and_then(|group| database.groups.get(&group));
    Some(Vm {
        name: vm.name.to_string(),
        memory: if instance.is_some() { vm.assigned } else { vm.memory },
        owner: index(instance.map_or(vm.registered, |(host, _)| host))?,
        priority: group.map(|it| it.priority).filter(|priority| *priority != MEDIUM_PRIORITY),
        classes: vm.group.into_iter().flat_map(|group| database.affinity.classes(group)).cloned().collect(),
        possible: group.into_iter().flat_map(|it| it.possible.iter()).filter_map(node_index).collect(),
        is_local: matches!(vm.home, VmHome::Local(_)),
        processors: Some(world.vm_processors(id)).filter(|count| *count > 1),
        is_off: instance.is_none(),
        is_unclustered: group.is_none(),
        ..Vm::default()
    })
}

pub(crate) fn witness_kind(database: &Database) -> WitnessKind {
    match database.witness {
        None => WitnessKind::None,
        Some(Witness::Disk(_)) if database.disk_only => WitnessKind::DiskOnly,
        Some(Witness::Disk(_)) => WitnessKind::Disk,
        Some(Witness::FileShare) => WitnessKind::FileShare,
        Some(Witness::Cloud) => WitnessKind::Cloud,
    }
}

fn storage_kind(world: &World) -> Storage {
    match world.arrays.iter().find(|(id, _)| !world.is_hidden_array(*id)).map(|(_, array)| array.kind) {
        _ if world.spaces_cluster().is_some() => Storage::SpacesDirect,
        Some(ArrayKind::Iscsi) => Storage::Iscsi,
        Some(ArrayKind::Smb) => Storage::SmbShare,
        Some(ArrayKind::FibreChannel) | None => Storage::FibreChannel,
    }
}

/// The speed of the network that live migrations try first.
pub(crate) fn migration_link(world: &World) -> Option<BitsPerSec> {
    world.migration_networks().first().map(|network| world.networks[*network].bandwidth)
}

/// The value of every field. The lab, if it could be built, has those that the design leaves open.
pub(crate) fn describe(design: &Design, world: Option<&World>, options: &Options) -> Options {
    let host = typical_host(design);
    let first_host = world.and_then(|world| Some(&world.hosts[world.node_hosts().next()?]));
    let rates = options.apply_to_rates(world.map_or(design.settings.rates, |world| world.rates));
    Options {
        hosts: Some(design.nodes.len() as u32),
        memory: Some(host.memory),
        reserve: Some(host.reserve),
        cores: host.cores.or(first_host.map(|host| host.cores)),
        link: options.link.or(world.and_then(migration_link)),
        transport: options.transport.or(first_host.map(|host| host.transport)),
        storage: Some(design.settings.storage),
        witness: options.witness.or(Some(design.witness)),
        version: Some(design.version),
        vms: options.vms.clone().or_else(|| kinds_of(&design.vms)),
        vm_memory: options.vm_memory,
        site: options.site,
        rates: Rate::ALL.map(|rate| Some(rates.get(rate))),
        measured: None,
        repairs: options.repairs.clone(),
    }
}
