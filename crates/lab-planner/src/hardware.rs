//! Changes a design as the options ask: its hosts, its storage and its VMs.

use lab_design::teams::{Cabling, VmNetwork};
use lab_design::{Design, Network, Node, Settings, Storage, Vm, Volume};
use lab_units::{Bytes, HOST_RESERVE, WindowsVersion};
use lab_world::preset::WitnessKind;
use lab_world::state::NetworkRole;

use crate::defaults::usual_reserve;
use crate::options::Options;
use crate::packing::pack;
use crate::vm_kind::{VmKind, kinds_of, make_vms};

const MIGRATION_NETWORK: &str = "Live Migration";
/// The most hosts of Storage Spaces Direct.
const MOST_POOL_HOSTS: u32 = 16;
/// The priority of a role that only an administrator starts.
const NO_AUTO_START: u32 = 0;

/// The cluster that a description changes.
pub(crate) fn default_design() -> Design {
    let network = |name: &str, subnet: &str, role| Network {
        name: name.into(),
        subnet: subnet.into(),
        role,
        bandwidth: None,
    };
    let node = |number| Node {
        name: format!("HV{number}"),
        memory: Bytes::gib(384),
        reserve: HOST_RESERVE,
        ..Node::default()
    };
    Design {
        name: "CLUSTER1".into(),
        version: WindowsVersion::Ws2022,
        witness: WitnessKind::Disk,
        settings: Settings { migration_networks: vec![MIGRATION_NETWORK.into()], ..Settings::default() },
        nodes: (1..=4).map(node).collect(),
        networks: vec![
            network("Public", "10.0.1.0/24", NetworkRole::ClusterAndClient),
            network(MIGRATION_NETWORK, "10.0.2.0/24", NetworkRole::ClusterOnly),
        ],
        volumes: make_volumes(Bytes::ZERO),
        vms: Vec::new(),
    }
}

/// Enough for the files in which VMs with this much memory are saved.
pub(crate) fn make_volumes(memory: Bytes) -> Vec<Volume> {
    let terabytes = 2 * (1 + (memory.0 >> 40));
    let count = terabytes.div_ceil(32).min(64);
    let size = Bytes::gib(1_024) * terabytes.div_ceil(count).min(32);
    (1..=count).map(|number| Volume { name: format!("Volume{number}"), size, ..Volume::default() }).collect()
}

/// Applies the options that need a new lab. The VMs are not placed yet.
pub(crate) fn change(mut design: Design, options: &Options) -> Result<Design, String> {
    if let Some(version) = options.version.filter(|version| *version != design.version) {
        design.version = version;
        design.nodes.iter_mut().for_each(|node| node.version = None);
    }
    for node in &mut design.nodes {
        if let Some(memory) = options.memory.filter(|memory| *memory < node.memory) {
            node.reserve = node.reserve.min(Bytes(memory.0 / 2));
        }
        node.memory = options.memory.unwrap_or(node.memory);
        node.cores = options.cores.or(node.cores);
    }
    if let Some(count) = options.hosts.filter(|count| *count as usize != design.nodes.len()) {
        set_host_count(&mut design, count);
    }
    if let Some(kinds) = options.vms.as_ref().filter(|_| options.vms != kinds_of(&design.vms)) {
        replace_vms(&mut design, kinds);
    }
    design.settings.storage = options.storage.unwrap_or(design.settings.storage);
    let has_witness_disk = matches!(design.witness, WitnessKind::Disk | WitnessKind::DiskOnly);
    if options.storage.is_some() && has_witness_disk && !offers_disks(design.settings.storage) {
        design.witness = WitnessKind::FileShare;
    }
    check(&design, options).map(|()| design)
}

/// Gives each host the reserve of the options. Without one, `is_assumed` raises it to the usual size.
pub(crate) fn set_reserves(design: &mut Design, options: &Options, is_assumed: bool) -> Result<(), String> {
    for node in &mut design.nodes {
        if let Some(reserve) = options.reserve {
            if reserve >= node.memory {
                return Err("The memory reserve must be smaller than the memory of a host.".into());
            }
            node.reserve = reserve;
        } else if is_assumed && !node.is_reserve_typed {
            node.reserve = node.reserve.max(usual_reserve(node, design.settings.storage));
        }
    }
    Ok(())
}

/// So much that no trial fails for lack of memory.
pub(crate) fn give_ample_memory(design: &mut Design) {
    let most = lab_cluster::host_rules(design.version).memory;
    let needed: Bytes = design.vms.iter().map(|vm| vm.memory).sum();
    for node in &mut design.nodes {
        node.memory = node.memory.max((needed + node.reserve + Bytes::gib(16)).min(most));
    }
}

pub(crate) fn offers_disks(storage: Storage) -> bool {
    matches!(storage, Storage::FibreChannel | Storage::Iscsi)
}

/// Refuses the combinations for which the lab would silently build something else.
fn check(design: &Design, options: &Options) -> Result<(), String> {
    let storage = design.settings.storage;
    if options.witness == Some(WitnessKind::Disk) && !offers_disks(storage) {
        return Err(
            "A disk witness needs iSCSI or Fibre Channel; choose a file share or cloud witness.".into()
        );
    }
    let is_changed = options.storage.is_some() || options.hosts.is_some() || options.version.is_some();
    let can_have_pool = lab_world::spaces::Rules::of(design.version).exists
        && (2..=MOST_POOL_HOSTS as usize).contains(&design.nodes.len());
    if storage == Storage::SpacesDirect && is_changed && !can_have_pool {
        return Err("Storage Spaces Direct needs 2 to 16 hosts with Windows Server 2016 or later.".into());
    }
    Ok(())
}

pub(crate) fn most_hosts(design: &Design) -> u32 {
    match design.settings.storage {
        Storage::SpacesDirect => MOST_POOL_HOSTS,
        _ => lab_cluster::rules(design.version).max_nodes,
    }
}

/// A healthy host of the most common size; among equally common sizes, the smallest.
pub(crate) fn typical_host(design: &Design) -> Node {
    let others = |node: &Node| design.nodes.iter().filter(|it| it.memory != node.memory).count();
    let node =
        design.nodes.iter().min_by_key(|node| (others(node), node.memory)).cloned().unwrap_or_default();
    Node {
        version: None,
        is_reserve_typed: false,
        has_no_vote: false,
        has_no_vote_now: false,
        is_paused: false,
        has_drives_in_maintenance: false,
        is_down: false,
        ..node
    }
}

/// Removes the last hosts, or adds typical ones. Teams and per-host limits describe the old hosts, so they are dropped.
fn set_host_count(design: &mut Design, count: u32) {
    let typical = typical_host(design);
    design.nodes.truncate(count as usize);
    let mut names = (design.nodes.len() + 1..).map(|number| format!("HV{number}"));
    while design.nodes.len() < count as usize {
        let name = names.find(|name| design.nodes.iter().all(|it| !it.name.eq_ignore_ascii_case(name)));
        design.nodes.push(Node { name: name.unwrap_or_default(), ..typical.clone() });
    }
    let exists = |host: &u32| *host < count;
    let settings = &mut design.settings;
    (settings.core_owner, settings.loses_tie) =
        (settings.core_owner.filter(exists), settings.loses_tie.filter(exists));
    (settings.cabling, settings.limits) = (Cabling::default(), Vec::new());
    for volume in &mut design.volumes {
        volume.owner %= count;
        volume.possible.clear();
    }
    for vm in &mut design.vms {
        vm.network = VmNetwork::default();
        vm.preferred.retain(exists);
        vm.possible.retain(exists);
        if !exists(&vm.owner) {
            untie(vm);
        }
    }
}

fn replace_vms(design: &mut Design, kinds: &[VmKind]) {
    design.vms = make_vms(kinds);
    design.volumes = make_volumes(design.vms.iter().map(|vm| vm.memory).sum());
    let volumes = (0..design.volumes.len() as u32).cycle();
    design.vms.iter_mut().zip(volumes).for_each(|(vm, volume)| vm.volume = volume);
}

/// Whether the VM must start on its present host.
fn is_tied(vm: &Vm) -> bool {
    vm.is_local || vm.is_unclustered || vm.has_local_dvd || !vm.possible.is_empty()
}

/// Whether something other than a lack of memory can keep the VM from failing over.
pub(crate) fn is_restricted(vm: &Vm) -> bool {
    is_tied(vm) || vm.priority == Some(NO_AUTO_START)
}

pub(crate) fn lift_restrictions(vm: &mut Vm) {
    untie(vm);
    vm.priority = vm.priority.filter(|priority| *priority != NO_AUTO_START);
}

/// Lets the VM run on any host.
fn untie(vm: &mut Vm) {
    (vm.is_local, vm.is_unclustered, vm.has_local_dvd, vm.owner) = (false, false, false, 0);
    vm.possible.clear();
}

pub(crate) fn running_vms(design: &Design) -> impl Iterator<Item = &Vm> {
    design.vms.iter().filter(|vm| !vm.is_off)
}

/// The memory that a host has for VMs.
pub(crate) fn room(node: &Node) -> Bytes {
    node.memory.saturating_sub(node.reserve)
}

pub(crate) fn is_overfull(design: &Design) -> bool {
    let used = |host| running_vms(design).filter(|vm| vm.owner == host).map(|vm| vm.memory).sum::<Bytes>();
    (0..).zip(&design.nodes).any(|(host, node)| used(host) > room(node))
}

/// Spreads the VMs that can move over the hosts that are in service. Returns false if they do not fit.
pub(crate) fn place_vms(design: &mut Design) -> bool {
    let in_service = |node: &Node| if node.is_down || node.is_paused { Bytes::ZERO } else { room(node) };
    let mut rooms = Vec::from_iter(design.nodes.iter().map(in_service));
    let (tied, free): (Vec<_>, Vec<_>) =
        design.vms.iter_mut().filter(|vm| !vm.is_off).partition(|vm| is_tied(vm));
    for vm in tied {
        let room = &mut rooms[vm.owner as usize];
        *room = room.saturating_sub(vm.memory);
    }
    let Some(owners) = pack(&Vec::from_iter(free.iter().map(|vm| vm.memory)), &rooms) else { return false };
    free.into_iter().zip(owners).for_each(|(vm, owner)| vm.owner = owner as u32);
    !is_overfull(design)
}

/// The largest count of virtual processors, if no host has that many logical ones.
pub(crate) fn excess_processors(design: &Design) -> Option<u32> {
    let most = running_vms(design).filter_map(|vm| vm.processors).max()?;
    design
        .nodes
        .iter()
        .all(|node| node.logical_processors().is_some_and(|count| count < most))
        .then_some(most)
}
