use lab_cluster::{GroupState, Wanted, Witness};
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_units::{ArrayId, Bytes, CsvId, HostId, LunId, Name, NetworkId};
use lab_world::command::ArrayKind;
use lab_world::sites::Member;
use lab_world::state::{CsvMode, RedirectCause};
use lab_world::{Event, World};

/// A volume that is without a coordinator for longer is in trouble, however its move began.
const HANDOVER: SimDuration = SimDuration::from_secs(2);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArrayView {
    pub id: ArrayId,
    pub name: Name,
    /// How the array is reached.
    pub kind: ArrayKind,
    pub pool: Bytes,
    /// The allocated part of the pool.
    pub allocated: Bytes,
    pub up: bool,
    pub luns: Vec<LunView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LunView {
    pub id: LunId,
    pub name: Name,
    pub size: Bytes,
    pub purpose: LunPurpose,
    pub up: bool,
    /// The host that owns or coordinates it.
    pub owner: Option<HostId>,
    /// Hosts that reach it now.
    pub reached_by: Vec<HostId>,
    pub damaged: bool,
    pub state: LunState,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LunPurpose {
    None,
    Available,
    /// The LUN holds the data of a clustered service.
    Service,
    /// The LUN belongs to the role of a VM, which has its files on it or uses it as a pass-through disk.
    Vm,
    Witness,
    /// A Cluster Shared Volume with this folder.
    Csv(CsvId, Name),
}

impl LunPurpose {
    /// As Cluster Manager prints it.
    pub fn words(&self) -> &'static str {
        match self {
            Self::None => "not in the cluster",
            Self::Available => "Available Storage",
            Self::Service => "disk of a service",
            Self::Vm => "disk of a VM's role",
            Self::Witness => "Disk Witness in Quorum",
            Self::Csv(..) => "Cluster Shared Volume",
        }
    }
}

pub fn arrays(world: &World) -> Vec<ArrayView> {
    world
        .arrays
        .iter()
        .filter(|(id, _)| !world.is_hidden_array(*id))
        .map(|(id, array)| ArrayView {
            id,
            name: array.name.clone(),
            kind: array.kind,
            pool: array.pool,
            allocated: world.allocated(id),
            up: array.up,
            luns: world
                .luns
                .iter()
                .filter(|(_, lun)| lun.array == id)
                .map(|(lun, _)| lun_view(world, lun))
                .collect(),
        })
        .collect()
}

pub fn lun_view(world: &World, id: LunId) -> LunView {
    let lun = &world.luns[id];
    let (up, damaged) = lun_health(world, id);
    LunView {
        id,
        name: lun.name.clone(),
        size: lun.size,
        owner: lun_owner(world, id),
        purpose: lun_purpose(world, id),
        up,
        reached_by: world.hosts.with_guests().ids().filter(|host| world.reaches_lun(*host, id)).collect(),
        damaged,
        state: lun_state(world, id),
    }
}

/// How the cluster uses a LUN.
pub fn lun_purpose(world: &World, id: LunId) -> LunPurpose {
    let world = world.about(world.cluster_of_disk(id));
    match world.csvs.iter().find(|(_, csv)| csv.lun == id) {
        Some((csv, volume)) => LunPurpose::Csv(csv, volume.folder.clone()),
        None if world.configured_witness() == Some(Witness::Disk(id)) => LunPurpose::Witness,
        None if world.has_service(id) => LunPurpose::Service,
        None if world.group_of_disk(id).is_some_and(|role| world.has_vms(role)) => LunPurpose::Vm,
        None if world.clustered(id) => LunPurpose::Available,
        None => LunPurpose::None,
    }
}

/// Whether a LUN answers, and whether its file system is damaged.
pub(crate) fn lun_health(world: &World, id: LunId) -> (bool, bool) {
    let lun = &world.luns[id];
    (lun.up && world.arrays[lun.array].up, lun.volume().is_some_and(|volume| volume.damaged))
}

/// The state of a LUN. The tree, the picture, the lists and the details all show this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LunState {
    /// The LUN answers. If it is a shared volume, it has a coordinator.
    Online,
    /// A shared volume with redirected I/O, because a node lost its path or someone turned redirection on.
    Redirected,
    /// Nothing answers there.
    Lost,
    Damaged,
    /// The LUN answers, but no host reaches it.
    Unreached,
    /// A shared volume that waits for a coordinator.
    Paused,
    /// A shared volume that the cluster could not bring online.
    Failed,
    Offline,
}

/// True for a shared volume in maintenance that has no graver trouble.
pub fn is_in_maintenance(world: &World, id: LunId) -> bool {
    world.csvs.values().any(|volume| volume.lun == id && volume.maintenance)
        && matches!(lun_state(world, id), LunState::Online | LunState::Redirected)
}

pub fn lun_state(world: &World, id: LunId) -> LunState {
    let group = |csv: &lab_world::state::Csv| Some(world.group(csv.group)?.state);
    let idle = world.csvs.values().find(|csv| csv.lun == id && csv.coordinator.is_none());
    match (lun_health(world, id), idle) {
        ((true, false), _) if is_taken_offline(world, id) => LunState::Offline,
        ((false, false), _) if is_stopped_with_pool(world, id) => LunState::Offline,
        ((false, _), _) => LunState::Lost,
        ((true, true), _) => LunState::Damaged,
        ((true, false), Some(csv)) => match group(csv) {
            Some(GroupState::Failed) => LunState::Failed,
            Some(GroupState::Offline) => LunState::Offline,
            Some(
                GroupState::Online
                | GroupState::OnlinePending
                | GroupState::OfflinePending
                | GroupState::Moving,
            )
            | None => LunState::Paused,
        },
        ((true, false), None)
            if redirected(world, id).iter().any(|it| !is_at_destination(world, it.0, id)) =>
        {
            LunState::Redirected
        }
        ((true, false), None) if world.hosts.with_guests().ids().any(|host| world.reaches_lun(host, id)) => {
            LunState::Online
        }
        ((true, false), None) => LunState::Unreached,
    }
}

/// In a stretch cluster, the nodes of the other site never have a path to a replicated volume (facts: replication X1).
fn is_at_destination(world: &World, host: HostId, id: LunId) -> bool {
    world.replication().is_some_and(|it| {
        it.partnership_of(id).is_some()
            && it.site_of(Member::Host(host)) != it.site_of(Member::Array(world.luns[id].array))
    })
}

/// The event that explains why a volume has no coordinator, if it is just being moved to another node.
pub fn handover(session: &Session, id: LunId) -> Option<&Event> {
    let world = session.world();
    let (csv, volume) = world.csvs.iter().find(|(_, it)| it.lun == id && it.coordinator.is_none())?;
    let is_awaited =
        world.group(volume.group)?.wanted == Wanted::Online && lun_state(world, id) == LunState::Paused;
    let recent =
        session.log().iter().rev().take_while(|it| is_awaited && session.now().since(it.time) < HANDOVER);
    recent.map(|it| &it.event).find(|it| matches!(it, Event::CsvHandedOver(its) if *its == csv))
}

/// Whether the cluster of the pool is stopped.
pub fn is_pool_stopped(world: &World) -> bool {
    world.spaces_cluster().is_some_and(|cluster| crate::cluster::is_stopped(&world.about(Some(cluster))))
}

fn is_stopped_with_pool(world: &World, id: LunId) -> bool {
    crate::spaces::hooks_for(world).is_some_and(|it| (it.is_only_stopped)(world, id))
}

/// A cluster disk that is offline with its cluster, as the witness, or with its role.
fn is_taken_offline(world: &World, id: LunId) -> bool {
    let Some(cluster) = world.cluster_of_disk(id).filter(|_| lun_owner(world, id).is_none()) else {
        return false;
    };
    let world = world.about(Some(cluster));
    match world.database() {
        None => crate::cluster::is_stopped(&world),
        Some(database) if database.witness == Some(Witness::Disk(id)) => database.witness_stopped,
        // The caller asks the group of a shared volume, without a search among thousands.
        Some(_) if world.csvs.values().any(|it| it.lun == id) => false,
        Some(database) => {
            database.groups.values().any(|it| it.state == GroupState::Offline && it.kind.holds(id))
        }
    }
}

/// The nodes with redirected or no access to the shared volume on this LUN. A detour counts from when it is logged,
/// because nodes lose their path for an instant whenever the coordinator changes, until it ends.
pub fn redirected(world: &World, id: LunId) -> Vec<(HostId, CsvMode)> {
    let is_detour =
        |mode| !matches!(mode, CsvMode::Direct | CsvMode::Paused) && mode != usual_mode(world, id);
    let volumes = world.csvs.iter().filter(|(_, csv)| csv.lun == id);
    let logged =
        volumes.flat_map(|(csv, volume)| volume.modes.iter().map(move |(host, mode)| (csv, *host, *mode)));
    logged
        .filter(|(.., mode)| is_detour(*mode))
        .filter_map(|(csv, host, _)| Some((host, world.csv_mode(host, csv).filter(|mode| is_detour(*mode))?)))
        .collect()
}

/// The mode of a shared volume when all is well. Storage Spaces Direct is meant to run redirected (facts: s2d V2).
pub fn usual_mode(world: &World, id: LunId) -> CsvMode {
    if world.is_virtual_disk(id) && world.luns[id].is_refs() {
        CsvMode::FileSystem(RedirectCause::Refs)
    } else {
        CsvMode::Direct
    }
}

/// A node's mode as Windows reports it: ReFS counts as redirected on the coordinator, too.
pub fn reported_mode(world: &World, host: HostId, csv: CsvId) -> Option<CsvMode> {
    Some(match world.csv_mode(host, csv)? {
        CsvMode::Direct if world.luns[world.csvs[csv].lun].is_refs() => {
            CsvMode::FileSystem(RedirectCause::Refs)
        }
        mode => mode,
    })
}

/// An array's address on a network: `.1` and up, in order of creation. Adapters begin at `.11`.
pub fn portal_address(world: &World, array: ArrayId, network: NetworkId) -> Option<Name> {
    if let Some(server) = world.server_of(array) {
        let mut nics = world.nics.ids_of(server).map(|nic| &world.nics[nic]);
        return nics.find(|nic| nic.network == network && nic.has_address()).map(|nic| nic.address.clone());
    }
    let (stem, _) = world.networks.get(network)?.subnet.as_str().split('/').next()?.rsplit_once('.')?;
    let earlier = world.arrays.iter().take_while(|(id, _)| *id != array);
    let on_it = earlier.filter(|(id, other)| {
        world.server_of(*id).is_none() && other.portals().any(|portal| portal == network)
    });
    Some(format!("{stem}.{}", 1 + on_it.count()).into())
}

/// The host that coordinates a shared volume, holds the witness, or has the disk mounted.
pub fn lun_owner(world: &World, id: LunId) -> Option<HostId> {
    let csv = world.csvs.values().find(|csv| csv.lun == id);
    csv.and_then(|csv| csv.coordinator).or_else(|| disk_owner(&world.about(world.cluster_of_disk(id)), id))
}

fn disk_owner(world: &World, lun: LunId) -> Option<HostId> {
    if world.configured_witness() == Some(Witness::Disk(lun)) {
        return witness_owner(world);
    }
    world.luns[lun].mounted.first().copied()
}

/// The host whose cluster service holds the witness.
pub fn witness_owner(world: &World) -> Option<HostId> {
    world.host_of(world.witness_keeper()?)
}

/// The mode as `Get-ClusterSharedVolumeState` prints it (facts: storage §6).
pub const fn mode_word(mode: CsvMode) -> &'static str {
    match mode {
        CsvMode::Direct => "Direct",
        CsvMode::FileSystem(_) => "FileSystemRedirected",
        CsvMode::Block => "BlockRedirected",
        CsvMode::Paused | CsvMode::NoAccess => "Unavailable",
    }
}

/// The mode as the end of a sentence.
pub const fn mode_words(mode: CsvMode) -> &'static str {
    match mode {
        CsvMode::Direct => "over its own path",
        CsvMode::FileSystem(RedirectCause::Refs) => "through the coordinator node: ReFS is always redirected",
        CsvMode::FileSystem(RedirectCause::Snapshot) => {
            "through the coordinator node: a backup holds a snapshot"
        }
        CsvMode::FileSystem(RedirectCause::UserRequest) => {
            "through the coordinator node: redirected access is turned on"
        }
        CsvMode::FileSystem(RedirectCause::NoDiskConnectivity) => {
            "through the coordinator node, file by file: its own path is lost"
        }
        CsvMode::Block => "through the coordinator node, block by block: its own path is lost",
        CsvMode::Paused => "as soon as the volume has a coordinator node again",
        CsvMode::NoAccess => "not at all: neither directly nor through the coordinator node",
    }
}

/// How a host reaches a volume, as a sentence.
pub fn mode_sentence(host: &str, volume: &str, mode: CsvMode) -> String {
    match mode {
        CsvMode::NoAccess => {
            format!("{host} has no access to {volume}, either directly or through the coordinator node.")
        }
        CsvMode::Direct | CsvMode::FileSystem(_) | CsvMode::Block | CsvMode::Paused => {
            format!("{host} reaches {volume} {}.", mode_words(mode))
        }
    }
}

/// A guest's demand for I/O, and the rate that it gets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskLoad {
    pub vm: Name,
    /// The rate that the guest asks for.
    pub wanted: lab_units::BitsPerSec,
    /// The rate that it gets.
    pub carried: lab_units::BitsPerSec,
    pub mode: &'static str,
}

/// All guests that do I/O.
pub fn disk_loads(world: &World) -> Vec<DiskLoad> {
    let load = |(id, host)| {
        let vm = &world.vms[id];
        let mode = match vm.home {
            lab_world::state::VmHome::Csv(csv) => world.csv_mode(host, csv).map_or("Unavailable", mode_word),
            lab_world::state::VmHome::Lun(lun) if world.is_share(lun) => "SMB",
            lab_world::state::VmHome::Lun(_) | lab_world::state::VmHome::Local(_) => "Direct",
        };
        DiskLoad { vm: vm.name.clone(), wanted: vm.disk_load, carried: vm.disk_rate, mode }
    };
    world.disk_loads().into_iter().map(load).collect()
}
