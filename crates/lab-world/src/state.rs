//! The lab's state as plain data: hosts, networks, storage and VMs. `parts` says which module may change what.

use std::collections::VecDeque;
use std::sync::Arc;

use lab_units::map::{Map, Set};

use lab_cluster::{Adapters, ClusterService, Database, Heartbeat, Order, Tag};
use lab_kernel::{SimDuration, SimTime};
use lab_units::{
    ArrayId, Bytes, ClusterId, CsvId, GroupId, HostId, LunId, MigrationId, Name, NetworkId, NodeId, NodeSet,
    Shared, TargetId, VmId, WindowsVersion,
};

use crate::command::{
    ArrayKind, Edition, Feature, Licence, PathPolicy, SwitchKind, WorkloadSpec, ZoneMembers,
};
use crate::guest::{Memory, Writer};
use crate::precopy::{Pass, Policy, Precopy, Reason};
use crate::processor::Processor;
use crate::scsi::LogicalUnit;
use crate::upkeep::{Files, NameState, Trust, UpdatingRole, UpdatingRun, VmConfig};

/// A machine that runs Windows: a host in the rack, or a guest.
#[derive(Clone, Debug, Hash)]
pub struct Host {
    pub name: Name,
    pub version: WindowsVersion,
    pub edition: Edition,
    pub processor: Name,
    pub stepping: u32,
    pub cores: u32,
    pub memory: Bytes,
    /// The reserve that replaces the default; see [`Host::memory_reserve`].
    pub(crate) chosen_reserve: Option<Bytes>,
    pub power: Power,
    /// Counts power losses and restarts, so that entries from an earlier boot can be dropped.
    pub boot: u32,
    /// Roles and features that work.
    pub features: Set<Feature>,
    /// Features that wait for a restart.
    pub pending: Set<Feature>,
    pub switches: Vec<Switch>,
    /// Arrays whose portal the initiator knows.
    pub portals: Set<ArrayId>,
    /// Targets the initiator is logged in to.
    pub sessions: Map<TargetId, Session>,
    /// How MPIO shares I/O among paths.
    pub path_policy: PathPolicy,
    /// The buses whose disks MPIO claims.
    pub claimed_buses: Set<crate::multipath::Bus>,
    /// Disks by the number Windows gave them here.
    pub disks: Shared<Map<u32, Disk>>,
    /// Where new VMs' configurations go.
    pub vm_path: Name,
    /// Where new VMs' disks go.
    pub vhd_path: Name,
    /// VMs whose memory this host holds.
    pub instances: Shared<Map<VmId, Instance>>,
    /// The host's place in the cluster.
    pub membership: Option<Membership>,
    /// The letter of its system drive.
    pub system_drive: char,
    /// The host's firewall lets live migrations in (TCP 6600).
    pub migration_port: bool,
    /// The host is a member of the domain.
    pub domain: bool,
    /// The host's firewall lets remote administration in.
    pub remote: bool,
    /// How the host sends VMs to other hosts.
    pub transport: crate::transport::Transport,
    /// The host starts again by itself after it has shut down.
    pub restarting: bool,
    /// Hyper-V creates the skeletons of arriving VMs one at a time, and is busy until this time.
    pub skeletons_until: SimTime,
    /// The host's VM, if it is a guest.
    pub guest: Option<crate::guest_os::Guest>,
    /// How the host authenticates.
    pub trust: Trust,
    /// The cluster that evicted it while it was off, until it is cleaned.
    pub leftover: Option<Name>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Power {
    Off,
    Starting,
    On,
    ShuttingDown,
}

/// A node's cluster service and what it keeps on its own disk.
#[derive(Clone, Debug, Hash)]
pub struct Membership {
    pub cluster: ClusterId,
    pub node: NodeId,
    /// The running service.
    pub service: Option<ClusterService>,
    /// The database as it is stored on the node's own disk while the service does not run.
    pub stored: Shared<Database>,
    /// The heartbeat settings last given to the network driver: within a subnet, across subnets and across
    /// sites.
    pub heartbeats: [Heartbeat; 3],
    /// The nodes in other sites, as the network driver knows them.
    pub remote: NodeSet,
    /// When the host became isolated, if it is still keeping its VMs (2016 and later).
    pub isolated: Option<SimTime>,
    /// The adapters as last reported to the service; `None` if it has just started.
    pub adapters: Option<Adapters>,
    /// The storage change count when the service last checked its disks.
    pub looked: Option<u64>,
    /// The service had nothing to do for its disks, and has had no input since.
    pub settled: bool,
    /// The inputs that a hung or slow service has not processed yet.
    pub held: VecDeque<lab_cluster::Input>,
    /// When the service last began to hang.
    pub hangs_since: SimTime,
    /// The service has hung or been slow since it started: it may have defended its witness too late.
    pub late: bool,
    /// The service was in a view since it started.
    pub joined: bool,
    /// The service last ended by leaving its view on an order.
    pub left_gracefully: bool,
    /// Why its service last ended. No rule reads it.
    pub(crate) last_stop: Option<lab_cluster::StopReason>,
    /// The startup type of the service is Disabled: nothing can start it.
    pub is_disabled: bool,
    /// Counts starts of the service; timers and answers of an earlier run are dropped.
    pub run: u32,
}

impl Membership {
    /// The membership of a new node whose service has not started. `stored` is the database on its disk.
    pub(crate) fn new(cluster: ClusterId, node: NodeId, stored: Shared<Database>) -> Self {
        Self {
            cluster,
            node,
            service: None,
            heartbeats: stored.heartbeats(),
            remote: NodeSet::EMPTY,
            stored,
            isolated: None,
            adapters: None,
            looked: None,
            settled: false,
            held: VecDeque::new(),
            hangs_since: SimTime::ZERO,
            late: false,
            joined: false,
            left_gracefully: false,
            last_stop: None,
            is_disabled: false,
            run: 0,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Switch {
    pub name: Name,
    pub kind: SwitchKind,
}

/// A login at a target.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PathSession {
    /// Comes back after a restart.
    pub persistent: bool,
    /// Whether the path was up when it was last logged.
    pub told: bool,
}

/// The sessions at one target, by the network of the portal.
pub type Session = Map<NetworkId, PathSession>;

/// A disk as one host sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Disk {
    pub lun: LunId,
    /// The only portal through which it is seen, or `None` for all paths.
    pub portal: Option<NetworkId>,
    /// Online in Disk Management.
    pub online: bool,
    /// Partitions made by a guest, as of the last rescan.
    pub guest_partitions: u32,
}

/// A VM's memory on one host.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Instance {
    pub state: InstanceState,
    /// Memory taken from the host.
    pub memory: Bytes,
    /// Since when its disks have not answered.
    pub waiting: Option<SimTime>,
    /// The wait for the disks has lasted long enough for users to notice.
    pub(crate) is_stalled: bool,
    /// The VM's run number. A live migration preserves it.
    pub run: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum InstanceState {
    /// A skeleton waits for the VM to arrive.
    Reserved,
    Starting,
    Running,
    /// Stopped for the last copy of a live migration.
    Blackout,
    Saving,
    /// Paused because its disks do not answer (2016 and later).
    Critical,
    /// Paused until its host rejoins the cluster (2016 and later).
    Isolated,
}

impl InstanceState {
    /// True if the guest's processors run.
    pub const fn runs(self) -> bool {
        matches!(self, Self::Running)
    }

    /// True if its files may be open, which they are not while it is reserved or isolated.
    pub const fn holds_files(self) -> bool {
        !matches!(self, Self::Reserved | Self::Isolated)
    }
}

/// A switch with its subnet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Network {
    pub name: Name,
    pub subnet: Name,
    /// The bandwidth of each port.
    pub bandwidth: lab_units::BitsPerSec,
    /// The one-way latency.
    pub latency: SimDuration,
    /// Heartbeats lost out of 1,000.
    pub loss_permille: u32,
    /// Down as a whole.
    pub down: bool,
    /// Ordered pairs (speaker, listener) that are cut.
    pub cuts: Set<(HostId, HostId)>,
    /// The zones, where it is a Fibre Channel fabric; `None`: a network with addresses.
    pub fabric: Option<Vec<Zone>>,
    /// The network stands for private or internal virtual switches, and has no wire between hosts.
    pub is_virtual: bool,
}

/// Ports of a fabric that may speak to each other: those of hosts and VMs to those of arrays.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Zone {
    pub name: Name,
    pub members: ZoneMembers,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Nic {
    pub host: HostId,
    pub network: NetworkId,
    /// The adapter's name in Windows.
    pub name: Name,
    /// Empty if it has none.
    pub address: Name,
    /// The adapter is neither disabled nor unplugged.
    pub enabled: bool,
    /// The adapter is disabled in Windows.
    pub is_disabled: bool,
    /// The adapter's cable is pulled.
    pub is_pulled: bool,
    /// Client for Microsoft Networks is ticked.
    pub client: bool,
    /// File and Printer Sharing is ticked.
    pub sharing: bool,
    /// The adapter is an HBA that supports virtual ports for VMs (NPIV).
    pub npiv: bool,
    /// The virtual switch of a guest's adapter, or of a host's virtual adapter.
    pub switch: Option<Name>,
    /// The cluster's performance filter is bound.
    pub filter: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Array {
    pub name: Name,
    pub kind: ArrayKind,
    /// The capacity.
    pub pool: Bytes,
    /// The pool space taken by users outside the lab.
    pub others: Bytes,
    /// The array is an ordinary computer with target software.
    pub software: Option<TargetSoftware>,
    /// The network of its portal.
    pub network: Option<NetworkId>,
    /// The networks of its further portals.
    pub more_portals: Vec<NetworkId>,
    pub up: bool,
}

/// Target software on an ordinary computer, as it is just after its installation (S2-21 … S2-27).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct TargetSoftware {
    /// Ports that its firewall lets in.
    pub open: Set<u32>,
    pub licence: Licence,
    /// The software caches what its slow disks hold.
    pub cache: bool,
}

#[derive(Clone, Debug, Hash)]
pub struct Lun {
    pub name: Name,
    pub array: ArrayId,
    /// The LUN's size as hosts see it.
    pub size: Bytes,
    /// Blocks are taken from the pool as they are written.
    pub thin: bool,
    /// The array reports which paths it prefers.
    pub alua: bool,
    /// True if it answers.
    pub up: bool,
    /// The hosts that may see it.
    pub granted: Set<HostId>,
    /// The VMs that may see it under their own SAN identity.
    pub guests: Set<VmId>,
    /// The VMs to which the LUN is unmasked for address set A only.
    pub only_set_a: Set<VmId>,
    /// Keys, reservation and unit attentions.
    pub unit: LogicalUnit,
    /// Bytes taken from the pool.
    pub allocated: Bytes,
    pub table: Option<PartitionTable>,
    /// The copy of the cluster database on it.
    pub database: Option<Arc<Database>>,
    /// The cluster that wrote that copy.
    pub database_of: Option<ClusterId>,
    /// Where the cluster has mounted it.
    pub mounted: Set<HostId>,
    /// The node on which it was put into maintenance mode since it was last mounted.
    pub maintained_on: Option<HostId>,
}

/// A disk's partition table, with one partition of a host at most.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PartitionTable {
    pub gpt: bool,
    /// The partition that a host made.
    pub partition: Option<Partition>,
    /// The sizes of those that a guest made on a disk passed through to it.
    pub guest: Vec<Bytes>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Partition {
    pub letter: Option<char>,
    /// The partition's size; `None` if it fills the disk, and grows with it.
    pub size: Option<Bytes>,
    /// The partition's NTFS volume.
    pub volume: Option<Volume>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    pub label: Name,
    /// The hosts that wrote to it outside a cluster.
    pub writers: Set<HostId>,
    /// Damaged by two hosts that wrote without knowing of each other.
    pub damaged: bool,
    pub used: Bytes,
    /// ReFS, not NTFS.
    pub is_refs: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Target {
    pub array: ArrayId,
    /// The target's qualified name.
    pub iqn: Name,
    /// The LUNs behind it.
    pub luns: Vec<LunId>,
    /// Several initiators at once.
    pub multiple: bool,
    /// The secret that initiators must know: one-way CHAP.
    pub secret: Option<Name>,
}

#[derive(Clone, Debug)]
pub struct Vm {
    pub name: Name,
    pub memory: Bytes,
    /// The storage that holds its files.
    pub home: VmHome,
    /// The folder of its files.
    pub path: Name,
    /// The VM's virtual disk, if it has one.
    pub vhd: Option<Bytes>,
    pub pass_through: Vec<PassThrough>,
    /// The fabrics on which it has a port of its own.
    pub hbas: Vec<NetworkId>,
    /// The VM's ports use their address set B; each live migration changes the set (facts: guest-clusters §3.1).
    pub uses_set_b: bool,
    /// Windows inside it, if that is simulated.
    pub guest: Option<HostId>,
    /// The VM's guest's own paths to LUNs.
    pub san: Vec<GuestPath>,
    /// The disk throughput that its guest wants.
    pub disk_load: lab_units::BitsPerSec,
    /// The disk throughput that it gets.
    pub disk_rate: lab_units::BitsPerSec,
    /// The VM from which Hyper-V's identifier for it is derived: itself, or the first primary of a replica.
    pub identity: VmId,
    /// What held its disk back when it last got less than it wants. No rule reads it.
    pub slowdown: Option<crate::Slowdown>,
    /// Since when it gets less than it wants. No event tells that, and no rule reads it.
    pub starved_since: Option<SimTime>,
    /// From when to when it last got less, or waited for its disks, for at least a second. No rule reads that either.
    pub last_slow_disk: Option<(SimTime, SimTime)>,
    /// The virtual switch its adapter is connected to.
    pub switch: Option<Name>,
    /// The host whose Hyper-V lists it.
    pub registered: HostId,
    /// Counts its starts, so that entries from an earlier run can be dropped.
    pub runs: u32,
    /// If the VM is saved, the processor that it last ran on.
    pub saved: Option<Processor>,
    /// The processor on which its guest last booted. The guest relies on its features until it shuts down.
    pub(crate) booted_on: Option<crate::processor::Processor>,
    /// Why its last run ended.
    pub last_stop: Option<crate::event::VmStop>,
    /// A local DVD or ISO is attached.
    pub dvd: bool,
    /// The VM sees only what processors of one vendor have in common (processor compatibility).
    pub compatible: bool,
    /// The VM's role in the cluster.
    pub group: Option<GroupId>,
    /// Where its files are going.
    pub moving: Option<crate::compute::storage_move::StorageMove>,
    /// The VM's configured memory workload.
    pub work: WorkloadSpec,
    /// How its memory is laid out.
    pub layout: Memory,
    /// Generates its guest's memory writes.
    pub writer: Writer,
    /// The memory that it has, or will start with.
    pub assigned: Bytes,
    /// The VM's other settings.
    pub config: VmConfig,
    /// The files of its virtual disk.
    pub files: Files,
}

/// A LUN that is passed through to a VM.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PassThrough {
    pub lun: LunId,
    /// On the virtual IDE controller, from which the VM boots; else on virtual SCSI.
    pub ide: bool,
    /// The disk's number on the host on which it was attached.
    pub number: u32,
    /// The disks were renumbered, and no disk has that number now.
    pub is_lost: bool,
}

/// A guest's own path to a LUN.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GuestPath {
    pub lun: LunId,
    /// The fabric, or the virtual switch by which the initiator inside reaches the portal.
    pub over: Name,
    /// Whether the path was up when it was last logged.
    pub told: bool,
}

/// The volumes of a disk as its resource in the cluster knows them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct DiskVolumes {
    pub count: u32,
    /// One had a drive letter: its path is that of one host, not one below `GLOBALROOT`. Derived from S3-44.
    pub lettered: bool,
}

/// The storage that holds a VM's files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VmHome {
    /// A disk inside one host.
    Local(HostId),
    /// A LUN with a drive letter, or a file share. A cluster disk is accessible only on its owner.
    Lun(LunId),
    Csv(CsvId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Csv {
    pub cluster: ClusterId,
    pub lun: LunId,
    pub group: GroupId,
    /// `Volume1` and so on.
    pub folder: Name,
    /// The host that coordinates it; `None`: paused.
    pub coordinator: Option<HostId>,
    /// Somebody switched redirected access on.
    pub redirected: bool,
    /// The volume is in maintenance: nothing starts from it.
    pub maintenance: bool,
    /// Each node's access mode as last logged.
    pub modes: Map<HostId, CsvMode>,
}

/// How a node does its I/O to a Cluster Shared Volume (facts: storage §6).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CsvMode {
    /// Over its own path.
    Direct,
    /// The whole file system over the network to the coordinator.
    FileSystem(RedirectCause),
    /// Blocks over the network to the coordinator: it lost its own path (2012 and later).
    Block,
    /// There is no coordinator: I/O waits.
    Paused,
    /// The node reaches neither the disk nor the coordinator.
    NoAccess,
}

/// Why I/O is redirected at the level of the file system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RedirectCause {
    /// Somebody switched it on.
    UserRequest,
    /// The node lost its path (2008 R2).
    NoDiskConnectivity,
    /// The volume is formatted with ReFS.
    Refs,
    /// A backup holds a snapshot of the volume.
    Snapshot,
}

/// A live migration, running or ended.
#[derive(Clone, Debug)]
pub struct Migration {
    pub vm: VmId,
    pub from: HostId,
    pub to: HostId,
    pub network: NetworkId,
    /// The bandwidth of that network while it ran. No rule reads it.
    pub bandwidth: lab_units::BitsPerSec,
    pub started: SimTime,
    /// When the VM was paused.
    pub paused: Option<SimTime>,
    pub ended: Option<SimTime>,
    pub state: MigrationState,
    /// The memory copy; gone when the migration has ended.
    pub copy: Option<Box<Precopy>>,
    /// The rule and costs it runs under.
    pub policy: Policy,
    /// How its pages are sent.
    pub transport: crate::transport::Transport,
    /// The memory that the VM had at the start.
    pub memory: Bytes,
    /// What its guest wrote at the start.
    pub work: WorkloadSpec,
    /// Ended passes.
    pub passes: Vec<Pass>,
    /// Why the copying switched to stop-and-copy.
    pub reason: Option<Reason>,
    /// Bytes sent so far.
    pub sent: Bytes,
    /// The rate it has now; zero while it has nothing to send.
    pub rate: lab_units::BitsPerSec,
    /// The highest rate of the transport on each path now, from the assumed rates when the migration began.
    pub transport_limit: lab_units::BitsPerSec,
    /// The migration's lowest rate, and what held it to that. No rule reads it.
    pub bottleneck: Option<(lab_units::BitsPerSec, crate::Bottleneck)>,
    /// When the link to the destination was cut, or `None` if it is up.
    pub cut: Option<SimTime>,
    /// Counts changes of the rate; wake-ups of an earlier one are dropped.
    pub generation: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MigrationState {
    Running,
    /// The VM runs on the destination.
    Completed,
    /// The VM runs where it was.
    Failed(lab_cluster::VmFailure),
}

/// Bytes on their way between a host and its storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    pub host: HostId,
    pub purpose: Purpose,
    /// The remaining bits, multiplied by 10⁹ so that the arithmetic is exact at every rate.
    pub left: u128,
    pub rate: lab_units::BitsPerSec,
    /// When the transfer got that rate.
    pub since: SimTime,
    /// The path to the storage is cut.
    pub cut: bool,
    /// The time of its next wake-up.
    pub wake: Option<SimTime>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Purpose {
    /// A VM's memory is written.
    Save,
    /// A VM's memory is read.
    Restore,
    /// A VM's files are read and written elsewhere.
    CopyFiles,
}

/// A file share or cloud witness.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WitnessShare {
    pub name: Name,
    /// A cloud blob, else a file share.
    pub cloud: bool,
    /// True if it answers.
    pub up: bool,
    /// The host that holds the lock.
    pub lock: Option<HostId>,
    /// The version written in it.
    pub tag: Tag,
}

/// The lab's record of a cluster: its names and ids, never its state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClusterInfo {
    pub name: Name,
    /// How many clusters were created before it. Unlike its id, this never passes to another cluster.
    pub serial: u32,
    /// The host of each node.
    pub nodes: Map<NodeId, HostId>,
    /// The host and eviction time of each evicted node.
    pub former: Map<NodeId, (HostId, SimTime)>,
    /// What each network is used for.
    pub networks: Map<NetworkId, NetworkRole>,
    /// The networks that live migrations prefer, and those that they must not use.
    pub migration: crate::MigrationNetworks,
    /// The name of each group.
    pub labels: Shared<crate::Labels>,
    /// The name of each clustered disk: `Cluster Disk 1` and so on.
    pub disks: Map<LunId, Name>,
    /// The disks of each VM as of the last refresh of its configuration.
    pub dependencies: Shared<Map<VmId, Set<LunId>>>,
    /// The group that each disk of a VM had in Available Storage, and gets back.
    pub lent: Map<LunId, GroupId>,
    /// The volumes of each clustered disk as of the last refresh of its resource.
    pub volumes: Map<LunId, DiskVolumes>,
    /// Cluster Shared Volumes may be made.
    pub csv_enabled: bool,
    /// Wizard orders that the database does not reflect yet.
    pub open_orders: Vec<Order>,
    /// Quorum was forced, and this record may still list what the forced database lacks.
    pub(crate) is_ahead_of_database: bool,
    /// The state of its name resource.
    pub name_state: NameState,
    /// The cluster's computer object was deleted, and has not been repaired since.
    pub needs_repair: bool,
    /// The cluster's last updating run.
    pub updating: Option<UpdatingRun>,
    /// The cluster's self-updating role.
    pub updating_role: Option<UpdatingRole>,
}

/// What a network is used for (facts: membership §2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NetworkRole {
    /// Not by the cluster: storage.
    None,
    /// Cluster traffic only.
    ClusterOnly,
    /// Cluster traffic and clients.
    ClusterAndClient,
}

impl NetworkRole {
    pub const ALL: [Self; 3] = [Self::None, Self::ClusterOnly, Self::ClusterAndClient];

    /// As `Get-ClusterNetwork` prints it.
    pub const fn word(self) -> &'static str {
        match self {
            Self::None => "None",
            Self::ClusterOnly => "Cluster",
            Self::ClusterAndClient => "ClusterAndClient",
        }
    }

    /// The number in Windows, where 2 is defined but not supported.
    pub const fn number(self) -> u32 {
        match self {
            Self::None => 0,
            Self::ClusterOnly => 1,
            Self::ClusterAndClient => 3,
        }
    }
}

/// The result of one validation test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Category as in the report.
    pub category: &'static str,
    pub test: &'static str,
    pub topic: crate::validate::Topic,
    pub outcome: Outcome,
    /// What was found, one line each.
    pub lines: Vec<crate::validate::Line>,
}

/// How a validation test ended (facts: validation §1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// Can be supported.
    Success,
    /// Supportable, not best practice.
    Warning,
    /// Not supported.
    Failed,
    /// A test it depends on did not finish.
    Canceled,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValidationReport {
    pub time: SimTime,
    pub hosts: Vec<HostId>,
    pub findings: Vec<Finding>,
}

pub type Migrations = lab_units::Arena<MigrationId, Migration>;
