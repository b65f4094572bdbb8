//! The names, sizes and places that a new part gets. All of them can be changed afterwards.

use lab_units::{ArrayId, BitsPerSec, Bytes, HostId, LunId, Name, NetworkId, NicId, WindowsVersion};
use lab_view::hosts::{Purpose, purpose};
use lab_world::World;
use lab_world::command::{ArrayKind, Edition, HostSpec, NetworkSpec, SwitchKind};
use lab_world::state::Host;

/// The usual networks of a first cluster.
const NETWORKS: [&str; 5] = ["Public", "Heartbeat", "iSCSI", "Management", "LiveMigration"];
const LATENCY_NANOS: u64 = 100_000;
pub(crate) const VM_MEMORY: Bytes = Bytes::gib(1);
pub(crate) const VM_DISK: Bytes = Bytes::gib(40);

/// An unused numbered name, such as `HV3`.
pub fn free_name<'a>(stem: &str, taken: impl Iterator<Item = &'a Name>) -> Name {
    let taken: Vec<&Name> = taken.collect();
    let mut numbered = (1..).map(|number| format!("{stem}{number}"));
    numbered.find(|name| taken.iter().all(|other| !other.is(name))).unwrap_or_default().into()
}

/// Nodes should be alike, so a new host is a copy of the last one.
pub(crate) fn host(world: &World, first_version: WindowsVersion) -> HostSpec {
    let name = free_name("HV", world.hosts.with_guests().values().map(|host| &host.name));
    match world.hosts.values().next_back() {
        Some(last) => HostSpec {
            name,
            version: last.version,
            edition: last.edition,
            processor: last.processor.clone(),
            stepping: last.stepping,
            cores: last.cores,
            memory: last.memory,
        },
        None => HostSpec {
            name,
            version: first_version,
            edition: Edition::Datacenter,
            processor: "Xeon 5550".into(),
            stepping: 5,
            cores: 8,
            memory: Bytes::gib(48),
        },
    }
}

/// `wanted` is used if it is free.
pub(crate) fn network(world: &World, wanted: Option<&str>) -> NetworkSpec {
    let names = || world.networks.values().map(|network| &network.name);
    let usual = wanted.into_iter().chain(NETWORKS).find(|name| names().all(|other| !other.is(name)));
    NetworkSpec {
        name: usual.map_or_else(|| free_name("Network", names()), Name::from),
        subnet: free_subnet(world),
        bandwidth: BitsPerSec::giga(1),
        latency_nanos: LATENCY_NANOS,
        loss_permille: 0,
    }
}

pub(crate) fn free_subnet(world: &World) -> Name {
    let mut subnets = (1..).map(|third| format!("10.0.{third}.0/24"));
    subnets.find(|it| world.networks.values().all(|other| !other.subnet.is(it))).unwrap_or_default().into()
}

/// The first LUN is meant as the witness.
pub(crate) fn lun(world: &World) -> (Name, Bytes) {
    if world.luns.is_empty() {
        return ("Quorum".into(), Bytes::gib(1));
    }
    (free_name("Volume", world.luns.values().map(|lun| &lun.name)), Bytes::gib(500))
}

/// A default size shrinks to what the array has left.
pub(crate) fn size_that_fits(world: &World, array: ArrayId, size: Bytes) -> Bytes {
    Some(world.pool_free(array)).filter(|free| *free >= Bytes::gib(1)).map_or(size, |free| size.min(free))
}

/// Whether a LUN is meant for VMs, and not as a witness.
pub(crate) fn has_room_for_vms(world: &World, lun: LunId) -> bool {
    world.luns[lun].size > VM_DISK
}

/// The networks and fabrics that a cable can be plugged into.
pub(crate) fn wired_networks(world: &World) -> impl Iterator<Item = NetworkId> {
    world.networks.iter().filter(|(id, it)| !it.is_virtual && !world.is_carried(*id)).map(|(id, _)| id)
}

/// Where a new array of this kind belongs.
pub(crate) fn network_for_array(world: &World, kind: ArrayKind) -> Option<NetworkId> {
    wired_networks(world).find(|id| match (kind, world.networks[*id].fabric.is_some()) {
        (ArrayKind::FibreChannel, is_fabric) => is_fabric,
        (_, true) => false,
        (ArrayKind::Iscsi, false) => purpose(world, *id) == Purpose::Storage,
        (ArrayKind::Smb, false) => purpose(world, *id) != Purpose::Heartbeat,
    })
}

/// The arrays and file servers, without those that stand for local drives or a pool.
pub(crate) fn arrays(world: &World) -> impl Iterator<Item = ArrayId> {
    world.arrays.ids().filter(|id| !world.is_hidden_array(*id) && !world.is_pool(*id))
}

/// Named after its network. A second one on that network gets a number.
pub(crate) fn adapter_name(world: &World, host: HostId, network: NetworkId) -> Name {
    let name = &world.networks[network].name;
    let taken = || world.nics.ids_of(host).map(|id| &world.nics[id].name);
    if taken().any(|other| other.is(name.as_str())) {
        free_name(&format!("{name} "), taken())
    } else {
        name.clone()
    }
}

/// A name that other hosts use and this one lacks, so that VMs can move between them.
pub(crate) fn switch_name(world: &World, host: HostId, kind: SwitchKind) -> Name {
    let own = &world.hosts[host];
    let is_same_kind = |other: SwitchKind| std::mem::discriminant(&other) == std::mem::discriminant(&kind);
    let others = world.hosts.values().flat_map(|it| &it.switches).filter(|it| is_same_kind(it.kind));
    let usual = match kind {
        SwitchKind::External(_) => "Users",
        SwitchKind::Internal => "Internal",
        SwitchKind::Private => "Private",
    };
    let is_free = |name: &&str| own.switches.iter().all(|it| !it.name.is(name));
    let name = others.map(|it| it.name.as_str()).chain([usual]).find(is_free);
    name.map_or_else(|| free_name(usual, own.switches.iter().map(|it| &it.name)), Name::from)
}

/// The switch that a new VM is connected to.
pub(crate) fn switch_for_vms(host: &Host) -> Option<&Name> {
    host.switches.iter().min_by_key(|it| !matches!(it.kind, SwitchKind::External(_))).map(|it| &it.name)
}

/// The free adapter that is most likely to lead to users.
pub(crate) fn adapter_for_switch(world: &World, host: HostId) -> Option<NicId> {
    let is_free = |id: &NicId| {
        let nic = &world.nics[*id];
        nic.switch.is_none()
            && world.networks[nic.network].fabric.is_none()
            && world.switch_with(*id).is_none()
    };
    let rank = |id: &NicId| match purpose(world, world.nics[*id].network) {
        Purpose::Client => 0,
        Purpose::Management => 1,
        Purpose::Heartbeat | Purpose::Migration => 2,
        Purpose::Storage => 3,
    };
    world.nics.ids_of(host).filter(is_free).min_by_key(rank)
}

/// The folder in which a host would keep VMs on this LUN.
pub(crate) fn folder_on(world: &World, lun: LunId) -> Option<Name> {
    let unit = &world.luns[lun];
    let folder = if let Some(csv) = world.csvs.values().find(|csv| csv.lun == lun) {
        format!(r"C:\ClusterStorage\{}", csv.folder)
    } else if world.is_share(lun) {
        format!(r"\\{}\{}", world.arrays[unit.array].name, unit.name)
    } else {
        format!(r"{}:\VMs", unit.letter().filter(|_| unit.volume().is_some())?)
    };
    Some(folder.into())
}
