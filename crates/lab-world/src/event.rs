//! Events record what happened, for people and checks. An event never drives state.
//!
//! This file has the variants, how the event viewer files them, and what the invariants check after them. Their sentences
//! are in `lab-view`.

pub use lab_units::event_log::{Filing, LAB, Level};

use lab_cluster::{ClusterEvent, StopReason, VmFailure};
use lab_kernel::SimDuration;
use lab_units::event_log::{CLUSTER, HIGH_AVAILABILITY, VMMS};
use lab_units::scsi::ScsiStatus;
use lab_units::{
    ArrayId, BitsPerSec, Bytes, CsvId, GroupId, HostId, LunId, MigrationId, Name, NetworkId, NicId, NodeId,
    ServiceId, TargetId, VmId, filings,
};

use crate::World;
use crate::cloud::CloudEvent;
use crate::command::{ArrayChange, Feature, GuestSan, HostAccess, PathPolicy, ScsiAction};
use crate::fault::{Fault, Moment};
use crate::guest_os::GuestEvent;
use crate::invariant::Touched;
use crate::precopy::Reason;
use crate::service::ServiceEvent;
use crate::state::{CsvMode, NetworkRole, RedirectCause};
use crate::transport::Transport;
use crate::upkeep::UpkeepEvent;

/// A blackout this long logs event 20417 instead of 20415. Assumed: the sources show 0.6 s as normal and 63.1 s as long.
const LONG_BLACKOUT: SimDuration = SimDuration::from_secs(10);

#[derive(Clone, Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum Event {
    HostAdded(HostId),
    HostRemoved(HostId),
    NetworkAdded(NetworkId),
    NicAdded(NicId),
    ArrayAdded(ArrayId),
    LunAdded(LunId),
    LunGranted { lun: LunId, host: HostId },
    TargetAdded(TargetId),
    PowerCut(HostId),
    /// Windows halted with a stop error because the cluster service hung.
    StopError(HostId),
    HostStarting(HostId),
    HostStarted(HostId),
    HostShuttingDown(HostId),
    /// The end of an orderly shutdown.
    HostOff(HostId),
    /// `pairs` counts the ordered pairs of hosts that no longer hear each other; 0 stands for all.
    NetworkCut { network: NetworkId, pairs: u32 },
    NetworkMended(NetworkId),
    NicEnabled { nic: NicId, enabled: bool },
    /// "Client for Microsoft Networks" or "File and Printer Sharing" was changed.
    NicBindings { nic: NicId, client: bool, sharing: bool },
    /// `host` has missed too many heartbeats of `peer`, so NetFT marks the route down.
    RouteDown { host: HostId, peer: HostId, network: NetworkId, silent: SimDuration },
    /// `host` hears `peer` only on a network that the cluster may not use.
    OnlyClosedNetwork { host: HostId, peer: HostId, network: NetworkId },
    RouteUp { host: HostId, peer: HostId, network: NetworkId },
    FaultInjected(Fault),
    /// Faults will strike at this moment of a migration.
    FaultsArmed { at: Moment, count: u32 },
    FaultCleared(Fault),
    /// A SCSI command from the console was answered.
    ScsiAnswered { host: HostId, lun: LunId, action: ScsiAction, status: ScsiStatus },
    FeatureInstalled { host: HostId, feature: Feature, restart_needed: bool },
    SwitchAdded(HostId),
    PortalAdded { host: HostId, array: ArrayId },
    TargetConnected { host: HostId, target: TargetId },
    /// A host's initiator logged in over one more path.
    PathConnected { host: HostId, target: TargetId, network: NetworkId },
    /// One of several paths failed or came back.
    PathChanged { host: HostId, target: TargetId, network: NetworkId, up: bool },
    PathPolicySet { host: HostId, policy: PathPolicy },
    /// A session that was not persistent was gone after a restart.
    SessionForgotten { host: HostId, target: TargetId },
    /// Here and below, `disk` is the disk's number on that host.
    DiskAppeared { host: HostId, disk: u32, lun: LunId },
    DiskOnline { host: HostId, disk: u32, online: bool },
    DiskInitialized { host: HostId, disk: u32 },
    PartitionCreated { host: HostId, disk: u32 },
    VolumeFormatted { host: HostId, disk: u32 },
    /// Two hosts wrote to one volume without a cluster (S1-38). `by` wrote second.
    VolumeDamaged { lun: LunId, by: HostId },
    /// The validation wizard finished; the fields count its tests.
    Validated { failed: u32, warned: u32 },
    ClusterCreated,
    CsvEnabled,
    CsvAdded(CsvId),
    /// The coordinator of a CSV is gone.
    CsvPaused(CsvId),
    /// A CSV paused for an orderly change of coordinator. This is not a warning.
    CsvHandedOver(CsvId),
    /// `host` is the new coordinator.
    CsvResumed { csv: CsvId, host: HostId },
    /// The cluster service started.
    ServiceStarted(HostId),
    /// The cluster service ended.
    ServiceStopped { host: HostId, reason: StopReason },
    /// An event of a node's cluster service.
    Cluster { host: HostId, note: ClusterEvent },
    DiskMounted { lun: LunId, host: HostId },
    VmCreated(VmId),
    VmClustered(VmId),
    /// A VM joined another VM's role, because their files are on the same disk.
    VmJoinedRole { vm: VmId, role: GroupId },
    /// `restored`: from a saved state, instead of a cold boot.
    VmStarting { vm: VmId, host: HostId, restored: bool },
    VmStarted { vm: VmId, host: HostId, restored: bool },
    VmStartFailed { vm: VmId, host: HostId, failure: VmFailure },
    VmSaving(VmId),
    VmStopped { vm: VmId, host: HostId, why: VmStop },
    PassThrough { vm: VmId, lun: LunId, attached: bool },
    GuestInstalled { vm: VmId, host: HostId },
    /// The cluster refreshed a VM's configuration.
    VmRefreshed(VmId),
    /// The cluster refreshed its list of the volumes on a disk.
    DiskRefreshed(LunId),
    DiskRenamed(LunId),
    /// A write to a thin LUN found no free block in its pool.
    PoolExhausted { array: ArrayId, lun: LunId },
    TargetDisconnected { host: HostId, target: TargetId },
    ChapSet { target: TargetId, on: bool },
    LunRevoked { lun: LunId, host: HostId },
    ArraySet { array: ArrayId, change: ArrayChange },
    /// A Cluster Shared Volume became a disk of Available Storage again.
    CsvRemoved { lun: LunId },
    CsvRedirected { csv: CsvId, on: bool },
    CsvModeChanged { csv: CsvId, host: HostId, mode: CsvMode },
    DiskLoadSet { vm: VmId, rate: BitsPerSec },
    /// A VM paused because its disks do not answer, or resumed (2016 and later).
    VmCritical { vm: VmId, host: HostId, critical: bool },
    /// The users of a running VM have lost the network to it, or have it back.
    VmReachable { vm: VmId, network: NetworkId, reachable: bool },
    TransportSet { host: HostId, transport: Transport },
    /// `drive` is the letter of the system drive; `port` is true if the firewall lets live migrations in.
    HostSet { host: HostId, drive: char, port: bool },
    VmProcessorSet { vm: VmId, compatible: bool },
    /// `to` is set if the VM moves too.
    StorageMoveStarted { vm: VmId, from: HostId, to: Option<HostId> },
    StorageMoved(VmId),
    /// The VM keeps its old files.
    StorageMoveFailed(VmId),
    MigrationStarted { migration: MigrationId, vm: VmId, from: HostId, to: HostId, network: NetworkId },
    /// A pass of the memory copy ended. Passes count from 1; `dirtied` counts the pages written meanwhile.
    PassEnded { migration: MigrationId, pass: u32, sent: Bytes, dirtied: u64 },
    /// The stop rule paused the VM for the last copy.
    SwitchDecided { migration: MigrationId, reason: Reason },
    /// The destination's event for a live migration that succeeded.
    MigrationReceived(MigrationId),
    MigrationCompleted { migration: MigrationId, blackout: SimDuration },
    /// The VM keeps running on its source.
    MigrationFailed { migration: MigrationId, failure: VmFailure },
    /// A migration's share of its link changed.
    MigrationRate { migration: MigrationId, rate: BitsPerSec },
    WorkloadSet(VmId),
    DvdSet { vm: VmId, attached: bool },
    MigrationPolicySet,
    VmDefaultsSet(HostId),
    WitnessShareAdded { cloud: bool },
    /// A host got its node id.
    NodeNumbered { host: HostId, node: NodeId },
    FaultDisarmed(Fault),
    /// The networks that live migrations now try, in order. `None` if the cluster chooses.
    MigrationNetworksSet(Option<Vec<NetworkId>>),
    /// A zone was created or changed (`there`), or removed.
    ZoneSet { fabric: NetworkId, zone: Name, there: bool },
    /// A fabric path between a host and an array came up or went down.
    FabricPath { host: HostId, array: ArrayId, fabric: NetworkId, up: bool },
    GuestSanSet { vm: VmId, change: GuestSan },
    /// One of a guest's own paths to a LUN, over a fabric or a virtual switch, went down or came back.
    GuestPath { vm: VmId, lun: LunId, over: Name, up: bool },
    TargetRemoved(Name),
    NetworkRoleSet { network: NetworkId, role: NetworkRole },
    LunRemoved(Name),
    HostAccessSet { host: HostId, change: HostAccess },
    CsvMaintained { csv: CsvId, on: bool },
    /// The cluster gave up on a Cluster Shared Volume.
    CsvFailed(CsvId),
    FileServerAdded(LunId),
    /// An event of a guest, or of a host on behalf of its guests.
    Guest(HostId, GuestEvent),
    Service(ServiceId, ServiceEvent),
    Cloud(CloudEvent),
    Upkeep(UpkeepEvent),
    Spaces(Box<lab_spaces::Event>),
    /// An adapter with a cable was disabled or enabled in Windows.
    NicAdminStatus { nic: NicId, enabled: bool },
    Sites(Box<lab_replica::Event>),
}

/// Why a VM stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VmStop {
    /// The VM's host lost power: a crash, nothing was saved (S1-25).
    HostLost,
    /// The cluster service on its host ended.
    ServiceEnded,
    TurnedOff,
    ShutDown,
    Saved,
    GuestCrashed,
    /// The VM's host was out of the cluster too long.
    IsolationOver,
    /// The VM runs on another host now.
    MovedAway,
    /// The VM's disk could not be reached.
    StorageLost,
    /// An administrator made its resource fail.
    MadeToFail,
    /// The cluster ended it after a health check.
    Terminated,
}

filings! { pub Event {
    // Hosts and networks
    Self::PowerCut(_) | Self::StopError(_) | Self::FaultInjected(_) => Critical, LAB;
    Self::NetworkCut { .. } | Self::NicEnabled { enabled: false, .. }
    | Self::NicAdminStatus { enabled: false, .. } => Warning, LAB;
    Self::RouteDown { .. } => Warning, CLUSTER;
    Self::OnlyClosedNetwork { .. } => Warning, CLUSTER, 1569;
    Self::RouteUp { .. } | Self::NetworkRoleSet { .. } => Information, CLUSTER;

    // Storage
    Self::VolumeDamaged { .. } | Self::PoolExhausted { .. } => Critical, LAB;
    Self::TargetDisconnected { .. } | Self::LunRevoked { .. } | Self::SessionForgotten { .. }
    | Self::PathChanged { up: false, .. } | Self::FabricPath { up: false, .. } | Self::GuestPath { up: false, .. }
        => Warning, LAB;

    // The cluster
    Self::Validated { failed: 1.., .. } => Error, CLUSTER;
    Self::ServiceStopped { reason: StopReason::Ordered, .. } => Information, CLUSTER;
    Self::ServiceStopped { reason: StopReason::Evicted, .. } => Information, CLUSTER, 4621;
    Self::ServiceStopped { reason: StopReason::Removed, .. } => Critical, CLUSTER, 1006;
    Self::ServiceStopped { .. } => Critical, CLUSTER;
    Self::Validated { .. } | Self::ClusterCreated | Self::ServiceStarted(_) | Self::DiskMounted { .. }
    | Self::DiskRefreshed(_) | Self::DiskRenamed(_) | Self::FileServerAdded(_) | Self::VmRefreshed(_)
    | Self::VmClustered(_) | Self::VmJoinedRole { .. }
        => Information, CLUSTER;

    // Cluster Shared Volumes
    Self::CsvPaused(_) => Warning, CLUSTER, 5120;
    Self::CsvModeChanged { mode: CsvMode::Block | CsvMode::FileSystem(RedirectCause::NoDiskConnectivity), .. }
        => Information, CLUSTER, 5121;
    Self::CsvRedirected { on: true, .. } => Warning, CLUSTER, 5136;
    Self::CsvModeChanged { mode: CsvMode::NoAccess, .. } => Error, CLUSTER, 5142;
    Self::CsvFailed(_) => Error, CLUSTER, 5150;
    Self::CsvEnabled | Self::CsvAdded(_) | Self::CsvRemoved { .. } | Self::CsvResumed { .. } | Self::CsvHandedOver(_)
    | Self::CsvRedirected { .. } | Self::CsvModeChanged { .. } | Self::CsvMaintained { .. }
        => Information, CLUSTER;

    // VMs
    Self::VmCreated(_) => Information, VMMS, 13002;
    Self::VmStarting { .. } | Self::VmStarted { .. } | Self::VmSaving(_) | Self::VmCritical { critical: false, .. }
    | Self::VmStopped { why: VmStop::TurnedOff | VmStop::ShutDown | VmStop::Saved | VmStop::MovedAway, .. }
    | Self::StorageMoveStarted { .. } | Self::StorageMoved(_)
        => Information, VMMS;
    Self::VmStartFailed { .. } | Self::VmCritical { .. } | Self::VmStopped { .. } | Self::StorageMoveFailed(_)
        => Error, VMMS;
    Self::VmReachable { reachable: false, .. } => Error, LAB;
    Self::MigrationStarted { .. } => Information, VMMS, 20413;
    Self::MigrationCompleted { blackout, .. } if *blackout >= LONG_BLACKOUT => Warning, VMMS, 20417;
    Self::MigrationCompleted { .. } => Information, VMMS, 20415;
    Self::MigrationReceived(_) => Information, VMMS, 20418;
    Self::MigrationFailed { .. } => Error, HIGH_AVAILABILITY, 21502;

    // These only record an action on the lab.
    Self::HostAdded(_) | Self::HostRemoved(_) | Self::NetworkAdded(_) | Self::NicAdded(_) | Self::ArrayAdded(_)
    | Self::LunAdded(_) | Self::LunGranted { .. } | Self::TargetAdded(_) | Self::HostStarting(_)
    | Self::HostStarted(_) | Self::HostShuttingDown(_) | Self::HostOff(_) | Self::NetworkMended(_)
    | Self::NicAdminStatus { .. }
    | Self::NicEnabled { .. } | Self::NicBindings { .. } | Self::FaultCleared(_) | Self::FaultDisarmed(_)
    | Self::FaultsArmed { .. } | Self::ScsiAnswered { .. } | Self::FeatureInstalled { .. } | Self::SwitchAdded(_)
    | Self::PortalAdded { .. } | Self::TargetConnected { .. } | Self::PathConnected { .. }
    | Self::PathPolicySet { .. } | Self::PathChanged { .. } | Self::DiskAppeared { .. } | Self::DiskOnline { .. }
    | Self::DiskInitialized { .. } | Self::PartitionCreated { .. } | Self::VolumeFormatted { .. }
    | Self::WorkloadSet(_) | Self::HostSet { .. } | Self::TransportSet { .. } | Self::VmProcessorSet { .. }
    | Self::PassThrough { .. } | Self::ChapSet { .. } | Self::ArraySet { .. } | Self::DiskLoadSet { .. }
    | Self::GuestInstalled { .. } | Self::MigrationRate { .. } | Self::PassEnded { .. } | Self::SwitchDecided { .. }
    | Self::DvdSet { .. } | Self::MigrationPolicySet | Self::MigrationNetworksSet(_) | Self::VmDefaultsSet(_)
    | Self::WitnessShareAdded { .. } | Self::NodeNumbered { .. } | Self::ZoneSet { .. } | Self::FabricPath { .. }
    | Self::GuestSanSet { .. } | Self::GuestPath { .. } | Self::HostAccessSet { .. } | Self::LunRemoved(_)
    | Self::TargetRemoved(_) | Self::VmReachable { .. }
        => Information, LAB;
} nested {
    Self::Cluster { note, .. } => note;
    Self::Guest(_, event) => event;
    Self::Service(_, event) => event;
    Self::Cloud(event) => event;
    Self::Upkeep(event) => event;
    Self::Spaces(event) => event;
    Self::Sites(event) => event;
} }

/// Whether the lab ever logs an event with this id.
pub fn is_logged(id: u32) -> bool {
    [
        Event::IDS,
        ClusterEvent::IDS,
        GuestEvent::IDS,
        ServiceEvent::IDS,
        CloudEvent::IDS,
        UpkeepEvent::IDS,
        lab_spaces::Event::IDS,
        lab_replica::Event::IDS,
    ]
    .iter()
    .any(|ids| ids.contains(&id))
}

impl Touched {
    /// What this event may have changed.
    pub fn by(world: &World, event: &Event) -> Self {
        let nothing = Self::default();
        match event {
            Event::VmStarting { vm, host, .. }
            | Event::VmStarted { vm, host, .. }
            | Event::VmStartFailed { vm, host, .. }
            | Event::VmStopped { vm, host, .. } => Self { vm: Some(*vm), host: Some(*host), ..nothing },
            Event::MigrationStarted { vm, to, .. } => Self { vm: Some(*vm), host: Some(*to), ..nothing },
            Event::MigrationCompleted { migration, .. }
            | Event::MigrationReceived(migration)
            | Event::MigrationFailed { migration, .. } => {
                let moved = world.migrations.get(*migration);
                Self {
                    migration: Some(*migration),
                    vm: moved.map(|moved| moved.vm),
                    host: moved.map(|moved| moved.to),
                    ..nothing
                }
            }
            Event::Cluster { host, .. }
            | Event::Guest(host, _)
            | Event::Service(_, ServiceEvent::Started(host)) => Self { view: Some(*host), ..nothing },
            Event::Sites(_) => Self { replication: true, ..nothing },
            Event::Cloud(_) => Self { cloud: true, ..nothing },
            Event::ServiceStarted(host) | Event::ServiceStopped { host, .. } => {
                Self { view: Some(*host), host: Some(*host), ..nothing }
            }
            Event::DiskMounted { lun, .. }
            | Event::ScsiAnswered { lun, .. }
            | Event::VolumeDamaged { lun, .. } => Self { lun: Some(*lun), ..nothing },
            Event::DiskInitialized { host, disk }
            | Event::PartitionCreated { host, disk }
            | Event::VolumeFormatted { host, disk } => {
                let seen = world.hosts.get(*host).and_then(|machine| machine.disks.get(disk));
                Self { lun: seen.map(|disk| disk.lun), ..nothing }
            }
            Event::PassThrough { vm, lun, .. } => Self { vm: Some(*vm), lun: Some(*lun), ..nothing },
            Event::LunAdded(lun)
            | Event::CsvRemoved { lun }
            | Event::DiskRefreshed(lun)
            | Event::DiskRenamed(lun)
            | Event::PoolExhausted { lun, .. } => Self { lun: Some(*lun), ..nothing },
            Event::PowerCut(host) | Event::StopError(host) | Event::HostOff(host) => {
                Self { host: Some(*host), ..nothing }
            }
            Event::Upkeep(event) => event.touched(world),
            // A virtual disk takes room on its LUN.
            Event::StorageMoveStarted { vm, .. }
            | Event::StorageMoved(vm)
            | Event::StorageMoveFailed(vm)
            | Event::VmCreated(vm)
            | Event::VmRefreshed(vm)
            | Event::GuestInstalled { vm, .. } => Self { vm: Some(*vm), ..nothing },
            // The scenarios check every invariant at every instant, so they show an event that is missing above.
            _ => nothing,
        }
    }
}
