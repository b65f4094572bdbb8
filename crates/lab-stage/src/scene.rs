//! What the stage shows, as plain data. It holds all the words, and no coordinates.

pub mod converged;
mod late;
pub mod sites;
pub mod spaces;

pub use lab_view::cluster::Vote;
use lab_view::hosts::Purpose;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_world::precopy::Cell;

pub use self::late::Late;

/// A lab at one moment, in the order in which a request travels.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scene {
    /// The users of each VM or service, in a fixed order. Empty if there are more than [`MAX_USERS`].
    pub users: Vec<Users>,
    /// The same users where there is no room for all: the selected ones, then those cut off, slowed and served.
    pub user_groups: Vec<Users>,
    /// Witnesses and management servers that the hosts reach over a network of the users.
    pub remotes: Vec<Remote>,
    /// From top to bottom.
    pub networks: Vec<Network>,
    /// From left to right. Every physical host is in one.
    pub groups: Vec<HostGroup>,
    pub guest_groups: Vec<GuestGroup>,
    pub arrays: Vec<Array>,
    /// `None` in a lab without local drives.
    pub spaces: Option<spaces::Storage>,
    /// `None` in a lab without teams, virtual adapters of hosts and VLANs.
    pub converged: Option<Late<converged::Converged>>,
    /// `None` in a lab without sites.
    pub sites: Option<Late<sites::Sites>>,
    /// The most important first.
    pub flows: Vec<Flow>,
    /// The memory of one live migration: the selected VM's, or else the oldest under way.
    pub copy: Option<MemoryCopy>,
    /// The hosts and VMs in one sentence.
    pub summary: String,
    /// Changes with every heartbeat.
    pub is_odd_beat: bool,
}

pub(crate) const MAX_USERS: usize = 8;
pub const MAX_PINGS: usize = 30;
/// The most VMs of a host, or disks of an array, that a scene names.
pub const MAX_NAMED: usize = 24;
pub const MEMORY_CELLS: u32 = 96;

/// What every selectable object shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    pub object: ObjectRef,
    pub name: String,
    pub mark: Mark,
    /// A few words: `no power`, `coordinator: HV2`, `4 GB`.
    pub note: String,
    /// The full description for screen readers and the tooltip, beginning with the name.
    pub spoken: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Users {
    /// The object is the (first) VM or service in use. The name is `SQL1` or `12 VMs`; the note `cut off 1:38`.
    pub label: Label,
    /// The network that they are on.
    pub network: Option<ObjectRef>,
    /// One for each of the last seconds, the newest last; at most [`MAX_PINGS`].
    pub pings: Vec<Ping>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ping {
    Answered,
    Slow,
    Lost,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remote {
    pub label: Label,
    pub kind: RemoteKind,
    pub network: Option<ObjectRef>,
    pub vote: Option<Vote>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemoteKind {
    FileShare,
    Cloud,
    Server,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Network {
    /// The note is empty while it is whole. Direct cables to an array are drawn as a network with that array as its object.
    pub label: Label,
    /// Decides the network's colour and position: clients above the hosts, storage below the cluster, all others between.
    pub purpose: Purpose,
}

/// Hosts that stand together: a cluster, one partition of a split cluster, or hosts outside any cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostGroup {
    pub boundary: Option<Boundary>,
    /// Hosts of one site are neighbours.
    pub hosts: Vec<Host>,
}

/// The heading of a cluster, a partition or a load-balanced service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Boundary {
    /// The note is `2 of 3 votes, 2 needed`.
    pub label: Label,
    /// `2 of 3`, for narrow places.
    pub short_note: String,
    /// `no quorum`, `has quorum`; empty where it goes without saying.
    pub verdict: String,
    /// The votes that count, as this partition has them.
    pub votes: Vec<Vote>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Host {
    /// What is true: `no power`, `up`.
    pub label: Label,
    pub has_power: bool,
    pub site: Option<String>,
    pub vote: Option<Vote>,
    /// What the cluster or the cloud believes or waits for, where that is not plain from the label. The most important first.
    pub remarks: Vec<Remark>,
    /// Heartbeats that the others have missed from it, and the threshold.
    pub missed_beats: Option<(u32, u32)>,
    pub memory: Option<Gauge>,
    /// The most important first, and otherwise in a fixed order; at most [`MAX_NAMED`].
    pub vms: Vec<Vm>,
    /// The counts of all the host's VMs.
    pub counts: VmCounts,
    pub cables: Vec<Cable>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    pub mark: Mark,
    /// `Cluster sees`, `Cloud believes`, `Maintenance`. Narrow places keep one word of it.
    pub who: &'static str,
    /// `isolated, waits 2:43`.
    pub what: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gauge {
    pub used_percent: u32,
    /// `44 GB free`.
    pub words: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct VmCounts {
    pub all: u32,
    pub moving: u32,
    /// Crashed, failed or paused.
    pub down: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Vm {
    pub label: Label,
    pub presence: Presence,
    pub has_dvd: bool,
    /// The clustered service that its guest owns, and the state of that.
    pub service: Option<(String, Mark)>,
    /// The guest's vote in a guest cluster.
    pub vote: Option<Vote>,
    /// The VM's index in [`Scene::guest_groups`].
    pub guest_group: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    Here,
    /// The VM is migrating, or reached this host by migration, so its change of host is animated.
    Glides,
    /// The VM is still on another host, and is migrating to this one.
    Expected,
}

/// A guest cluster or a load-balanced service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GuestGroup {
    pub boundary: Boundary,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cable {
    /// The note is empty while it is whole, and else says what is wrong: `unplugged`.
    pub label: Label,
    /// The object of a [`Network`].
    pub network: ObjectRef,
    pub state: CableState,
    /// Whether the cable carries heartbeats now.
    pub has_beats: bool,
    /// The virtual switch at its host's end.
    pub switch: Option<Label>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CableState {
    Up,
    /// Whole, but one end has no power.
    Dark,
    /// Unplugged, cut or faulty.
    Broken,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Array {
    pub label: Label,
    /// The objects of the [`Network`]s that it is on.
    pub networks: Vec<ObjectRef>,
    /// The most important first, and otherwise in a fixed order; at most [`MAX_NAMED`].
    pub disks: Vec<Disk>,
    pub disk_count: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disk {
    /// The note names its owner, or what is wrong.
    pub label: Label,
    /// Whether this is a shared virtual disk rather than a LUN of the array.
    pub is_file: bool,
    pub is_reserved: bool,
    pub vote: Option<Vote>,
}

/// Traffic between a VM and its users, its disk or another host, or between a witness and its holder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flow {
    pub kind: FlowKind,
    /// The stops in the direction of the traffic. There is always a network between two machines.
    pub stops: Vec<Stop>,
    /// `Ok`: it flows; `Warn`: slowly or by a detour; `Bad`: it is blocked; `Off`: it is idle.
    pub mark: Mark,
    /// Shown on the way: `Disk I/O of SQL1, redirected through HV2`. Empty if the line says it all.
    pub caption: String,
    pub spoken: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlowKind {
    Requests,
    Disk,
    /// The pages of a live migration, or the saved state of a quick one.
    Memory,
    /// The vote of a witness, which goes to one side of a split.
    Vote,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The users or the remote witness whose label has this object.
    Card(ObjectRef),
    /// The VM with this object on the host with that one, also where it is only expected.
    Vm {
        vm: ObjectRef,
        host: ObjectRef,
    },
    /// A host that passes traffic on, as a coordinator does, or that runs a service itself.
    Host(ObjectRef),
    Network(ObjectRef),
    Disk {
        disk: ObjectRef,
        array: ObjectRef,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemoryCopy {
    pub from: ObjectRef,
    pub to: ObjectRef,
    /// [`MEMORY_CELLS`] of them.
    pub cells: Vec<Cell>,
    /// Over the pages on the old host: `Pass 2: 335 MB to send`.
    pub from_caption: String,
    /// Over the pages on the new host: `Arrived: 3.7 GB of 4 GB`.
    pub to_caption: String,
}

/// A part of the picture that a lesson or a user can leave out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layer {
    Users,
    Votes,
    Heartbeats,
    Storage,
    Paths,
    Memory,
}

impl Layer {
    pub const ALL: [Layer; 6] =
        [Layer::Users, Layer::Votes, Layer::Heartbeats, Layer::Storage, Layer::Paths, Layer::Memory];

    /// The layer's name in lessons and in storage.
    pub fn name(self) -> &'static str {
        match self {
            Layer::Users => "users",
            Layer::Votes => "votes",
            Layer::Heartbeats => "heartbeats",
            Layer::Storage => "storage",
            Layer::Paths => "paths",
            Layer::Memory => "memory",
        }
    }
}
