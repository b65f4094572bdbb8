//! Storage from the array to the host: LUNs, masking, paths and reservations.

use lab_cluster::{CORE_GROUP, Group, GroupState, VmFailure};
use lab_units::scsi::PrKey;
use lab_units::{ArrayId, BitsPerSec, Bytes, HostId, LunId, Name};
use lab_world::World;
use lab_world::command::{ArrayKind, PathPolicy};
use lab_world::multipath::{Bus, PathState};
use lab_world::state::{CsvMode, Disk, VmHome};

use crate::mark::{Mark, lun_mark_of};
use crate::storage::{
    LunPurpose, LunState, is_in_maintenance, lun_owner, lun_view, mode_words, portal_address, reported_mode,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArrayRow {
    pub id: ArrayId,
    pub name: Name,
    /// `iSCSI`, `Fibre Channel`, `SMB`.
    pub kind: &'static str,
    pub up: bool,
    pub pool: Bytes,
    /// The allocated part of the pool.
    pub taken: Bytes,
    /// The total size of its LUNs. With thin LUNs this can exceed the pool.
    pub promised: Bytes,
    /// The array's portals: network and address.
    pub portals: Vec<(Name, Name)>,
    pub targets: Vec<TargetRow>,
    pub luns: Vec<LunRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TargetRow {
    /// The target's qualified name.
    pub iqn: Name,
    /// The LUNs behind it.
    pub luns: Vec<Name>,
    /// Several initiators may connect at once.
    pub multiple: bool,
    /// The target requires a CHAP secret.
    pub chap: bool,
}

/// A LUN as its array sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LunRow {
    pub id: LunId,
    pub name: Name,
    /// The size that hosts see.
    pub size: Bytes,
    /// The space allocated from the pool.
    pub taken: Bytes,
    /// Blocks are allocated when they are written.
    pub thin: bool,
    /// The LUN supports persistent reservations.
    pub reservable: bool,
    /// The LUN tells hosts which paths it prefers.
    pub alua: bool,
    /// The hosts that it is unmasked for.
    pub granted: Vec<Name>,
    /// The reservation's type and holders.
    pub held: Option<(&'static str, Vec<Name>)>,
    /// The registrants and their keys.
    pub keys: Vec<(Name, PrKey)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostRow {
    pub id: HostId,
    pub name: Name,
    /// How MPIO shares I/O; `None` without MPIO, or if it leaves the iSCSI disks alone.
    pub policy: Option<&'static str>,
    /// The sessions of its initiator: target, whether the session is persistent, and portals.
    pub sessions: Vec<(Name, bool, Vec<Name>)>,
    /// The host's paths: LUN, network, state.
    pub paths: Vec<(Name, Name, PathState)>,
    pub disks: Vec<DiskRow>,
}

/// A disk as one host numbers it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskRow {
    /// The disk's number there.
    pub number: u32,
    pub lun: LunId,
    pub name: Name,
    /// The device path, the same on every host.
    pub path: String,
    pub state: DiskState,
    /// `RAW`, or the partition table and file system.
    pub content: String,
}

/// How a host sees a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DiskState {
    /// The disk does not answer.
    Lost,
    /// Another host holds the reservation.
    Reserved,
    Online,
    Offline,
}

impl DiskState {
    /// As Disk Management says it.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Lost => "lost",
            Self::Reserved => "reserved",
            Self::Online => "online",
            Self::Offline => "offline",
        }
    }
}

/// A disk or volume of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VolumeRow {
    pub lun: LunId,
    /// The volume's name in the cluster.
    pub name: Name,
    /// The LUN's name.
    pub unit: Name,
    /// The volume's use, or the VM to which it is passed through.
    pub assigned: String,
    /// The volume's owner or coordinator.
    pub owner: Option<Name>,
    pub size: Bytes,
    /// The free space of its file system.
    pub free: Option<Bytes>,
    /// For a shared volume that is neither offline nor failed, each node's I/O mode.
    pub modes: Vec<(Name, CsvMode)>,
    /// The volume answers, and its file system is not damaged.
    pub healthy: bool,
}

/// A guest's current I/O and its route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadRow {
    pub vm: Name,
    /// Where the VM runs.
    pub host: Name,
    /// The LUN that holds its files, if there is one.
    pub lun: Option<Name>,
    /// The I/O mode, in words.
    pub way: &'static str,
    /// The rate that the guest asks for.
    pub wanted: BitsPerSec,
    /// The rate that it gets.
    pub carried: BitsPerSec,
}

pub fn arrays(world: &World) -> Vec<ArrayRow> {
    world.arrays.ids().filter(|id| !world.is_hidden_array(*id)).map(|id| array_row(world, id)).collect()
}

fn array_row(world: &World, id: ArrayId) -> ArrayRow {
    let array = &world.arrays[id];
    let own = |lun: &LunId| world.luns[*lun].array == id && world.vhd_of(*lun).is_none();
    let name = |lun: &LunId| world.luns[*lun].name.clone();
    let portal =
        |network| Some((world.networks.get(network)?.name.clone(), portal_address(world, id, network)?));
    let targets = world.targets.values().filter(|target| target.array == id);
    ArrayRow {
        id,
        name: array.name.clone(),
        kind: kind_words(array.kind),
        up: array.up,
        pool: array.pool,
        taken: world.allocated(id),
        promised: world.luns.values().filter(|lun| lun.array == id).map(|lun| lun.size).sum(),
        portals: array.portals().filter_map(portal).collect(),
        targets: targets
            .map(|target| TargetRow {
                iqn: target.iqn.clone(),
                luns: target.luns.iter().map(name).collect(),
                multiple: target.multiple,
                chap: target.secret.is_some(),
            })
            .collect(),
        luns: world.luns.ids().filter(own).map(|lun| lun_row(world, lun)).collect(),
    }
}

/// How an array is reached.
pub const fn kind_words(kind: ArrayKind) -> &'static str {
    match kind {
        ArrayKind::Iscsi => "iSCSI",
        ArrayKind::FibreChannel => "Fibre Channel",
        ArrayKind::Smb => "SMB",
    }
}

fn lun_row(world: &World, id: LunId) -> LunRow {
    let lun = &world.luns[id];
    let host = |initiator: u32| world.host_name(HostId(initiator));
    let holders = || lun.unit.holders().iter().map(|nexus| host(nexus.initiator)).collect();
    LunRow {
        id,
        name: lun.name.clone(),
        size: lun.size,
        taken: lun.allocated,
        thin: lun.thin,
        reservable: lun.unit.abilities().reservations,
        alua: lun.alua,
        granted: lun.granted.iter().map(|host| world.host_name(*host)).collect(),
        held: lun.unit.reservation().map(|held| (held.kind().name(), holders())),
        keys: lun.unit.registrations().map(|(nexus, key)| (host(nexus.initiator), key)).collect(),
    }
}

/// The storage of all machines, except the nodes of other clusters.
pub fn hosts(world: &World) -> Vec<HostRow> {
    let is_elsewhere = |id: &HostId| world.cluster_of(*id).is_some_and(|its| its != world.cluster_id());
    world.hosts.with_guests().ids().filter(|id| !is_elsewhere(id)).map(|id| host(world, id)).collect()
}

fn host(world: &World, id: HostId) -> HostRow {
    let host = &world.hosts[id];
    let network = |network: &lab_units::NetworkId| world.networks[*network].name.clone();
    let sessions = host.sessions.iter().map(|(target, paths)| {
        let persistent = paths.values().all(|path| path.persistent);
        (world.targets[*target].iqn.clone(), persistent, paths.keys().map(network).collect())
    });
    let has_mpio = host.features.contains(&lab_world::command::Feature::MultipathIo)
        && (host.sessions.is_empty() || host.claimed_buses.contains(&Bus::Iscsi));
    let paths = world.luns.iter().flat_map(|(lun, unit)| {
        let paths = world.paths(id, lun).into_iter();
        paths.map(|(over, state)| (unit.name.clone(), network(&over), state))
    });
    HostRow {
        id,
        name: host.name.clone(),
        policy: has_mpio.then_some(policy_words(host.path_policy)),
        sessions: sessions.collect(),
        paths: paths.collect(),
        disks: host
            .disks
            .iter()
            .filter(|(_, disk)| !world.is_virtual_disk(disk.lun))
            .map(|(number, disk)| disk_row(world, id, *number, disk))
            .collect(),
    }
}

/// How several paths are used.
pub const fn policy_words(policy: PathPolicy) -> &'static str {
    match policy {
        PathPolicy::RoundRobin => "round robin",
        PathPolicy::FailOverOnly => "fail over only",
        PathPolicy::RoundRobinWithSubset => "round robin with a subset",
        PathPolicy::LeastQueueDepth => "least queue depth",
        PathPolicy::WeightedPaths(_) => "weighted paths",
        PathPolicy::LeastBlocks => "least blocks",
    }
}

/// The MPIO state of a path, in words.
pub const fn path_words(state: PathState) -> &'static str {
    match state {
        PathState::Active => "active",
        PathState::Standby => "standby",
        PathState::Failed => "failed",
        PathState::SecondDisk => "a second disk",
        PathState::Unzoned => "in no zone",
    }
}

fn disk_row(world: &World, host: HostId, number: u32, disk: &Disk) -> DiskRow {
    let lun = &world.luns[disk.lun];
    let is_owner = world.clustered(disk.lun) && lun_view(world, disk.lun).owner == Some(host);
    let answers = world.disk_answers(host, disk);
    let state = match (answers, disk.online || is_owner) {
        (false, _) => DiskState::Lost,
        (true, true) => DiskState::Online,
        (true, false) if !world.may_write(host, disk.lun) => DiskState::Reserved,
        (true, false) => DiskState::Offline,
    };
    let style = lun.table.as_ref().map(|table| if table.gpt { "GPT" } else { "MBR" });
    let content = match (style, lun.volume(), lun.letter()) {
        (None, ..) => "RAW".to_owned(),
        (Some(style), None, _) => {
            format!("{style}, {}", lab_text::counted(lun.partitions() as usize, "partition"))
        }
        (Some(style), Some(volume), letter) => {
            let letter = letter.map(|letter| format!("{letter}: ")).unwrap_or_default();
            let system = if volume.is_refs { "ReFS" } else { "NTFS" };
            format!(
                "{style}, {letter}{system} {}{}",
                volume.label,
                if volume.damaged { ", damaged" } else { "" }
            )
        }
    };
    let path = device_path(world.arrays[lun.array].name.as_str(), lun.name.as_str());
    DiskRow { number, lun: disk.lun, name: lun.name.clone(), path, state, content }
}

/// The device path. Unlike the disk's number, it is the same on every host.
pub fn device_path(array: &str, lun: &str) -> String {
    format!(r"\\?\mpio#disk&ven_lab&prod_{array}#{lun}#{{53f56307-b6bf-11d0-94f2-00a0c91efb8b}}")
        .to_ascii_lowercase()
}

/// Disks and volumes of the cluster.
pub fn volumes(world: &World) -> Vec<VolumeRow> {
    let disks = world.cluster().into_iter().flat_map(|cluster| cluster.disks.iter());
    disks
        .filter(|(lun, _)| world.luns.contains(**lun))
        .map(|(lun, name)| volume_row(world, *lun, name))
        .collect()
}

fn volume_row(world: &World, id: LunId, name: &Name) -> VolumeRow {
    let view = lun_view(world, id);
    let csv = if let LunPurpose::Csv(csv, _) = view.purpose { Some(csv) } else { None };
    let csv = csv.filter(|_| !matches!(view.state, LunState::Offline | LunState::Failed));
    let mode = |host| Some((world.host_name(host), reported_mode(world, host, csv?)?));
    let used = world.luns[id].volume().map(|_| world.used_space(id));
    let user = world.user_of(id);
    VolumeRow {
        lun: id,
        name: name.clone(),
        unit: view.name.clone(),
        assigned: user.map_or_else(|| view.purpose.words().to_owned(), |vm| world.vms[vm].name.to_string()),
        owner: owner_name(world, id),
        size: view.size,
        free: used.map(|used| view.size.saturating_sub(used)),
        modes: world.hosts.ids().filter_map(mode).collect(),
        healthy: view.up && !view.damaged,
    }
}

/// A disk that is offline, failed or passed through has an owner although no host mounts it.
pub fn owner_name(world: &World, id: LunId) -> Option<Name> {
    let of_group = || {
        let world = &world.about(Some(world.cluster_of_disk(id)?));
        world.host_of(group_of(world, id)?.owner)
    };
    lun_owner(world, id).or_else(of_group).map(|host| world.host_name(host))
}

/// Only the witness has no group of its own.
fn group_of(world: &World, id: LunId) -> Option<&Group> {
    world.database()?.groups.get(&world.group_of_disk(id).unwrap_or(CORE_GROUP))
}

/// The state of a disk's resource. A lost or damaged LUN shows as failed even before the cluster notices.
pub fn volume_mark(world: &World, row: &VolumeRow) -> (Mark, &'static str) {
    let view = lun_view(world, row.lun);
    let service = world.group_of_disk(row.lun).and_then(|group| world.service_of(group));
    let is_blameless = service.is_some_and(|(_, it)| it.failure != Some(VmFailure::NoStorage));
    let state = match group_of(world, row.lun) {
        _ if is_in_maintenance(world, row.lun) => return lun_mark_of(world, row.lun),
        _ if view.state == LunState::Offline => GroupState::Offline,
        _ if !row.healthy => GroupState::Failed,
        Some(_) if view.purpose == LunPurpose::Witness => crate::cluster::known(world)
            .map_or(GroupState::Failed, |it| crate::cluster::witness_resource_state(world, it)),
        _ if view.owner.is_some() => GroupState::Online,
        // A service that fails for another reason only gives its disk up.
        Some(group) if group.state == GroupState::Failed && is_blameless => GroupState::Offline,
        group => group.map_or(GroupState::Offline, |group| group.state),
    };
    match state {
        GroupState::Online | GroupState::Moving => (Mark::Ok, "online"),
        GroupState::OnlinePending => (Mark::Moving, "online pending"),
        GroupState::OfflinePending => (Mark::Moving, "offline pending"),
        GroupState::Offline => (Mark::Off, "offline"),
        GroupState::Failed => (Mark::Bad, "failed"),
    }
}

/// All guests that do I/O.
pub fn loads(world: &World) -> Vec<LoadRow> {
    let load = |(id, host): (lab_units::VmId, HostId)| {
        let vm = &world.vms[id];
        let (lun, way) = match vm.home {
            VmHome::Csv(csv) => {
                let lun = world.csvs.get(csv).map(|csv| csv.lun);
                (lun, world.csv_mode(host, csv).map_or("not at all", mode_words))
            }
            VmHome::Lun(lun) => (Some(lun), mode_words(CsvMode::Direct)),
            VmHome::Local(_) => (None, "on the host's own disk"),
        };
        LoadRow {
            vm: vm.name.clone(),
            host: world.host_name(host),
            lun: lun.and_then(|lun| world.luns.get(lun)).map(|lun| lun.name.clone()),
            way,
            wanted: vm.disk_load,
            carried: vm.disk_rate,
        }
    };
    world.disk_loads().into_iter().map(load).collect()
}

/// The I/O of all guests, summed per LUN and per host's own disk.
pub fn by_lun(loads: &[LoadRow]) -> Vec<(Name, BitsPerSec, BitsPerSec)> {
    let mut sums: Vec<(Name, BitsPerSec, BitsPerSec)> = Vec::new();
    for load in loads {
        let lun = load.lun.clone().unwrap_or_else(|| format!("{}'s own disk", load.host).into());
        match sums.iter_mut().find(|(name, ..)| *name == lun) {
            Some((_, wanted, carried)) => {
                wanted.0 += load.wanted.0;
                carried.0 += load.carried.0;
            }
            None => sums.push((lun, load.wanted, load.carried)),
        }
    }
    sums
}

/// Puts spaces into the console's name of a reservation type: `Write Exclusive Registrants Only`.
pub fn spaced(kind: &str) -> String {
    let mut out = String::new();
    for letter in kind.chars() {
        if letter.is_uppercase() && !out.is_empty() {
            out.push(' ');
        }
        out.push(letter);
    }
    out
}

/// False for a volume of a pool and for a shared virtual disk. The World keeps both as LUNs, but no array can mask them.
pub fn is_on_array(world: &World, id: LunId) -> bool {
    !world.is_virtual_disk(id) && world.vhd_of(id).is_none()
}

/// The details shown beside a LUN's actions: masking, reservation, and each node's access.
pub fn facts_of_lun(world: &World, id: LunId) -> Vec<(String, String)> {
    if !world.luns.contains(id) {
        return Vec::new();
    }
    let row = lun_row(world, id);
    let list = |names: &[Name]| match names {
        [] => "nobody".to_owned(),
        names => names.iter().map(Name::as_str).collect::<Vec<_>>().join(", "),
    };
    let mut facts =
        Vec::from_iter(is_on_array(world, id).then(|| ("Granted to".to_owned(), list(&row.granted))));
    if let Some((kind, holders)) = &row.held {
        facts.push(("Reservation".to_owned(), format!("{}, held by {}", spaced(kind), list(holders))));
    }
    if world.is_virtual_disk(id) {
        facts.clear();
    }
    let name = world.clusters.values().find_map(|cluster| cluster.disks.get(&id));
    let Some(name) = name else { return facts };
    let volume = volume_row(world, id, name);
    facts.insert(0, ("In the cluster".to_owned(), name.to_string()));
    if let Some(free) = volume.free {
        facts.push(("Free".to_owned(), free.to_string()));
    }
    facts.extend(
        volume.modes.iter().map(|(host, mode)| (format!("I/O of {host}"), mode_words(*mode).to_owned())),
    );
    facts
}

/// The details shown beside an array's actions.
pub fn facts_of_array(world: &World, id: ArrayId) -> Vec<(String, String)> {
    if !world.arrays.contains(id) {
        return Vec::new();
    }
    let row = array_row(world, id);
    let portals = row
        .portals
        .iter()
        .map(|(network, address)| ("Portal".to_owned(), format!("{address}:3260 on {network}")));
    let targets = row.targets.iter().map(|target| ("Target".to_owned(), target.iqn.to_string()));
    portals.chain(targets).collect()
}
