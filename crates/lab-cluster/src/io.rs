//! The interface of the service: inputs, outputs and timers.

use std::sync::Arc;

use lab_kernel::SimDuration;
use lab_units::scsi::{PrKey, ReservationType, ScsiStatus};
use lab_units::{Bytes, GroupId, LunId, NetworkId, NodeId, NodeSet, VmId, WindowsVersion};

use crate::database::{Database, Tag};
pub use crate::event::ClusterEvent;
use crate::hosting::service::{ServiceOrder, ServiceReport};
use crate::message::Message;
use crate::network::Adapters;
use crate::orders::Order;
use crate::roles::motive::Motive;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StartMode {
    /// Join a running cluster, or form one with a majority.
    Normal,
    /// Form without a majority; this node's database becomes the truth (`/FQ`).
    ForceQuorum,
    /// Join a running cluster, never form one (`/PQ`).
    PreventQuorum,
    /// If the cluster forms now, all roles stay offline (facts: roles §10).
    IgnorePersistentState,
}

/// Everything that a node can learn.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// Windows starts the service.
    Start(StartMode),
    /// Leave gracefully: move the groups off, give up the vote, stop.
    Stop,
    /// Heartbeats from `peer` arrive on `network` (NetFT).
    RouteUp { peer: NodeId, network: NetworkId },
    /// The missed heartbeats from `peer` on `network` have reached the threshold (NetFT).
    RouteDown { peer: NodeId, network: NetworkId },
    /// The adapters of the machine on networks that the cluster may use, whenever one of them has changed (NetFT).
    Adapters(Adapters),
    /// A message from another node.
    Message { from: NodeId, message: Message },
    /// A timer asked for by [`Output::After`] ran out.
    Timer(Timer),
    /// The answer to an [`Output::Disk`].
    Disk { lun: LunId, command: DiskCommand, reply: DiskReply },
    /// The answer to an [`Output::Share`].
    Share(ShareReply),
    /// The hypervisor of this host reports.
    Vm { vm: VmId, report: VmReport },
    /// An administrator's order that reached this node.
    Order(Order),
    /// The memory available for clustered VMs on this host, after subtracting its other VMs.
    Memory(Bytes),
    /// What its VMs use beyond the startup memory of the clustered ones.
    MemoryUse(Box<crate::roles::balance::MemoryUse>),
    /// The clustered disks that this host cannot reach, whenever that has changed.
    UnreachableDisks(Vec<LunId>),
    /// The service manager of this machine reports.
    Service { group: GroupId, report: ServiceReport },
    /// The hour of the day: at the start, and then every half hour.
    Clock(u32),
    /// The version of Windows on this host.
    Version(WindowsVersion),
    /// Stop together with all other nodes: the groups go offline where they are.
    StopCluster,
    /// The VMs that a backup has locked, whenever that has changed.
    LockedVms(Vec<VmId>),
}

/// Everything that a node can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// Sends a message over whatever route works; lost if none does.
    Send { to: NodeId, message: Message },
    /// The same as one [`Output::Send`] to each of these nodes, by rising id.
    Broadcast { to: NodeSet, message: Message },
    /// Sends a command to a disk.
    Disk { lun: LunId, command: DiskCommand },
    /// Talks to the file share or cloud witness.
    Share(ShareCommand),
    /// Gives an order to the hypervisor of this host.
    Vm { vm: VmId, order: VmOrder },
    /// Sets a timer.
    After(SimDuration, Timer),
    /// An event for the log.
    Note(ClusterEvent),
    /// Why the leader is about to act on a group.
    Motive(GroupId, Motive),
    /// The service process ends, and with it everything it hosted.
    Stopped(StopReason),
    /// Gives an order to the service manager of this machine.
    Service { group: GroupId, order: ServiceOrder },
}

/// The service's timers. An epoch or token lets the service recognise a stale one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Send the next regroup report.
    RegroupTick(u64),
    /// The opening stage of this regroup has lasted long enough.
    RegroupOpen(u64),
    /// The other side has had time to notice the loss too.
    Quiet(u64),
    /// This node could not join, and may now try again.
    JoinPause(NodeId),
    /// The current stage of a regroup has timed out.
    RegroupAccept(u64),
    /// Defend the witness disk again.
    Defend(u64),
    /// The wait of a challenge is over.
    Arbitrate(u64),
    /// A joining node tries again.
    JoinRetry(u64),
    /// The leader tries again to take the witness.
    WitnessRetry(u64),
    /// The leader repeats the current version.
    Resync(u64),
    /// A deadline in the database has expired by this node's clock.
    Deadline(u64),
    /// Report to the leader which nodes this node hears.
    NetworkReport(u64),
    /// The leader rates the networks.
    NetworkJudgement(u64),
    /// Try again to bring this group online.
    RetryGroup(GroupId, u64),
    /// Reset the group's restart count.
    RestartPeriod(GroupId, u64),
    /// Reset the group's failover count.
    FailoverPeriod(GroupId, u64),
    /// Try again to register at the disk of this group.
    Register(GroupId),
    /// The delay of a group set, or the longest wait for one.
    StartOrder(u64),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskCommand {
    /// PERSISTENT RESERVE OUT, register and ignore existing key.
    Register(PrKey),
    /// PERSISTENT RESERVE OUT, register with service key 0.
    Unregister(PrKey),
    /// PERSISTENT RESERVE OUT, reserve.
    Reserve(PrKey, ReservationType),
    /// PERSISTENT RESERVE OUT, preempt.
    Preempt {
        /// The sender's own key.
        key: PrKey,
        /// The key that loses its registration.
        victim: PrKey,
        /// The type of the reservation afterwards.
        kind: ReservationType,
    },
    /// PERSISTENT RESERVE OUT, release.
    Release(PrKey, ReservationType),
    /// PERSISTENT RESERVE IN, read keys and reservation.
    ReadReservation,
    Mount,
    Dismount,
    /// Writes the copy of the database that a disk witness holds.
    WriteDatabase(Arc<Database>),
    /// Reads that copy.
    ReadDatabase,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskReply {
    /// A command without data ended with this status.
    Status(ScsiStatus),
    /// The current keys and reservation.
    Reservation {
        keys: Vec<PrKey>,
        /// The holder's key and the type.
        holder: Option<(PrKey, ReservationType)>,
    },
    /// The stored copy of the database, if there is one.
    Database(Option<Arc<Database>>),
    /// No path to the disk answers.
    NoPath,
}

/// Commands to a file share or cloud witness.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ShareCommand {
    /// Takes the lock on `witness.log` and reads the version in it.
    Claim,
    /// Writes the version; needs the lock.
    Write(Tag),
    /// Releases the lock.
    Release,
}

/// How a [`ShareCommand`] ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ShareReply {
    /// The lock is ours; this version was in the file.
    Granted(Tag),
    /// Someone else holds the lock.
    Denied,
    /// The version is written, or the lock is released.
    Done,
    /// The share does not answer.
    Unreachable,
}

/// Orders to the hypervisor of this host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VmOrder {
    /// Register the configuration here and start: from the saved state if there is one, else cold.
    Start,
    /// Save memory and state to disk and stop.
    Save,
    /// Stop at once.
    TurnOff,
    /// Resume a VM that waits for its storage. If it is no longer there, report that it has stopped.
    Resume,
    /// Create a skeleton VM and reserve memory for a VM that will arrive from `from`.
    Reserve { from: NodeId },
    /// Free the reserved memory.
    Unreserve,
    /// Copy the running VM to `to`, which has reserved memory for it.
    Migrate { to: NodeId },
    /// Stop the copy; the VM stays here.
    CancelMigration,
    /// Shut the guest down and stop.
    ShutDown,
    /// Stop at once, as a failure.
    Fail,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VmReport {
    /// The VM was here before the service started, and is waiting for its storage.
    Found,
    Started,
    StartFailed(VmFailure),
    Saved,
    /// Stopped: turned off or shut down from inside; it stays off.
    Stopped,
    /// Stopped because of this; the restart policy decides what follows.
    Crashed(VmFailure),
    /// Memory is reserved for it.
    Reserved,
    /// Memory could not be reserved, or the skeleton not made.
    ReserveFailed(VmFailure),
    MigrationStarted,
    /// Runs on the destination now; nothing is left here.
    MigratedAway,
    /// Runs here now, after a live migration.
    Arrived,
    /// Source: the copy ended without a switchover, and the VM keeps running here.
    MigrationFailed(VmFailure),
    /// Destination: the expected VM will not arrive.
    IncomingLost,
    /// The VM's protected network is disconnected here, and connected on these nodes.
    NetworkLost(NodeSet),
    /// The VM's protected network is connected here.
    NetworkConnected,
}

impl VmReport {
    /// True if the report concerns a live migration.
    pub(crate) const fn is_of_migration(self) -> bool {
        match self {
            Self::Reserved
            | Self::ReserveFailed(_)
            | Self::MigrationStarted
            | Self::MigratedAway
            | Self::Arrived
            | Self::MigrationFailed(_)
            | Self::IncomingLost => true,
            Self::NetworkLost(_)
            | Self::NetworkConnected
            | Self::Found
            | Self::Started
            | Self::StartFailed(_)
            | Self::Saved
            | Self::Stopped
            | Self::Crashed(_) => false,
        }
    }
}

/// Why the hypervisor could not carry out an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VmFailure {
    /// Not enough free memory (0x800705AA).
    NoMemory,
    /// The files of the VM cannot be reached from this host.
    NoStorage,
    /// The virtual switch the VM is connected to does not exist here (21502).
    NoSwitch,
    /// The processor lacks features the VM has seen.
    Processor,
    /// No network for live migration connects the two hosts (0x000013AB).
    NoNetwork,
    /// The destination's firewall does not let the connection in (0x8007274C).
    PortBlocked,
    /// The configuration cannot be registered: the system drives of the hosts differ (20413).
    Registration,
    /// The connection to the other host was lost.
    PeerLost,
    /// The host it ran on went down, and the VM with it.
    SourceLost,
    /// Client for Microsoft Networks or File and Printer Sharing is off on the network (S1-57).
    NoMicrosoftClient,
    /// A local disk, DVD or ISO is attached (0xC03A0014).
    LocalMedia,
    /// The cluster's record of the VM's disks is out of date, because its configuration was not refreshed (S3-39).
    StaleConfiguration,
    /// The cluster's volume paths for a disk are out of date, or invalid on another node (S3-44).
    VolumePaths,
    /// There is no disk to boot from (S3-20, S3-21).
    NotBootable,
    /// An administrator cancelled it.
    Cancelled,
    /// The memory copy did not converge, and its stop rule aborted it.
    NotConverging,
    /// The guest operating system crashed.
    GuestCrashed,
    /// An administrator made it fail (Test-ClusterResourceFailure).
    Simulated,
    /// No node that is up may own it.
    NoPossibleOwner,
    /// The hosts are in no domain, so they cannot authenticate a live migration.
    Workgroup,
    /// A LUN is not unmasked for the VM's other set of Fibre Channel addresses.
    AddressSet,
    /// The process of a service ended.
    ServiceCrashed,
    /// Clients cannot reach the node of a service.
    NoClients,
    /// The guest stopped answering.
    NoHeartbeat,
    /// A monitored service in the guest failed.
    Application,
    /// A start or stop took longer than PendingTimeout.
    TimedOut,
    /// A call into the resource did not return.
    Deadlock,
    /// The VM's worker process hangs.
    Stuck,
    /// A backup holds it.
    Locked,
    /// The host does not run its configuration version.
    Version,
    /// The letter of its disk is taken on this host.
    DriveLetter,
    /// The clock of a host is too far off for Kerberos.
    ClockSkew,
    /// No domain controller answers.
    NoDirectory,
    /// The cluster's computer object is missing or out of date.
    NameAccount,
    /// DNS refuses to register a name.
    Dns,
    /// Somebody stopped a clustered service with the service manager.
    StoppedOutside,
    /// The host has fewer logical processors than the VM has virtual ones.
    TooManyProcessors,
    /// The node that owned it left the cluster before the move was done.
    SourceLeft,
    /// The destination of the move is not a member of the cluster.
    DestinationLeft,
    /// The VM was not running when its move was to begin.
    NotRunning,
    /// The switch of a protected network has no link on the destination, or is internal or private (21502).
    ProtectedNetwork,
    /// The host has no working port for a virtual SAN of the VM.
    NoSanPort,
    /// The host's VMs may not log on as a service (0x80070569).
    NoLogonRight,
    /// The VM may not open its virtual disk (0x80070005).
    DiskAccessDenied,
    /// Another computer has the address (1049).
    DuplicateAddress,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MoveKind {
    /// Memory is copied while it runs.
    Live,
    /// Saved, moved, restored.
    Quick,
    /// The VM's guest is shut down, moved, started.
    ShutDown,
    /// Switched off, moved, started.
    TurnOff,
}

/// Why the service process ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StopReason {
    Ordered,
    /// Too few votes.
    QuorumLost,
    /// The others formed a view without it (1006). It joins again as after a loss of quorum.
    Removed,
    /// The node's witness disk was taken from it.
    ReservationLost,
    /// The node's process was killed, or its host lost power.
    Killed,
    Evicted,
    /// The node has no usable network.
    NoNetwork,
    /// The cluster was force-started elsewhere.
    ForcedElsewhere,
    /// The node is in quarantine, and its groups have been moved off.
    Quarantined,
}

/// What the service is doing, as seen from outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    Stopped,
    /// Looks for a cluster to join, or for enough votes to form one.
    Joining,
    /// Member of an installed view.
    Member,
    /// Member of a view that is being renegotiated. Its groups keep running.
    Regrouping,
    /// Leaves gracefully.
    Leaving,
}
