//! What happens to sites and replication (facts: replication L1, L3). Events hold no text, so they are cheap to copy.

use lab_units::event_log::{LAB, VMMS};
use lab_units::{Bytes, HostId, LunId, ServiceId, VmId, filings};

use crate::{FailoverKind, Link, Loss, Member, SiteId};

const STORAGE_REPLICA: &str = "StorageReplica";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Event {
    SiteAdded(SiteId),
    Placed(Member, Option<SiteId>),
    LinkSet(Link),
    ReceiverSet(HostId),
    BrokerAdded(ServiceId),
    Vm(VmId, VmEvent),
    /// Of the partnership with this source volume.
    Volume(LunId, VolumeEvent),
}

/// Why the logs no longer lead from the replica to the primary (facts: replication H13).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ResyncCause {
    /// The logs have outgrown half the size of the disks.
    LogTooLarge,
    VolumeFull,
    /// The VM ended with its host, or with its storage.
    Crash,
    /// A failover took the source back to a moment before the one that this replica shows.
    Reverted,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VmEvent {
    Enabled,
    Changed,
    /// With the size on the wire.
    InitialCopyStarted(Bytes),
    InitialCopyStopped,
    InitialCopyEnded,
    SendFailed {
        is_retried: bool,
    },
    Recovered,
    Suspended {
        by_shutdown: bool,
    },
    Resumed,
    ResyncRequired(ResyncCause),
    ResyncStarted,
    /// All blocks are compared, and this much differs.
    ResyncCompared(Bytes),
    ResyncStopped,
    ResyncEnded,
    Prepared,
    TestStarted,
    TestEnded,
    FailedOver(Loss),
    /// The former primary is given up, with the writes that it made after the failover. This is the whole loss.
    WritesDiscarded(Loss),
    FailoverCancelled,
    FailoverCompleted,
    BecameReplica,
    Reversed,
    Removed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VolumeEvent {
    Added,
    Changed,
    BlockCopyStarted(Bytes),
    BlockCopyEnded,
    Disconnected,
    /// The source has stopped waiting for its synchronous destination.
    WritesAlone,
    LogCopyStarted(Bytes),
    CaughtUp,
    RpoExceeded,
    RpoMet,
    Reversed(Loss),
    Suspended,
    Resumed,
    Removed,
    GroupRemoved,
}

filings! { pub Event {
    Self::Vm(_, VmEvent::SendFailed { is_retried: true }) => Warning, VMMS, 32315;
    Self::Vm(_, VmEvent::SendFailed { .. }) => Error, VMMS, 32022;
    Self::Vm(_, VmEvent::Suspended { by_shutdown: true }) => Error, VMMS, 32086;
    Self::Vm(_, VmEvent::ResyncStarted) => Information, VMMS, 29242;
    Self::Vm(_, VmEvent::ResyncCompared(_)) => Information, VMMS, 29244;
    Self::Vm(_, VmEvent::ResyncRequired(_)) => Error, VMMS;
    Self::Vm(_, VmEvent::FailedOver(Loss { kind: FailoverKind::Unplanned, .. })) => Warning, VMMS;
    Self::Vm(_, VmEvent::WritesDiscarded(_)) => Warning, LAB;
    Self::Vm(..) => Information, VMMS;
    Self::Volume(_, VolumeEvent::LogCopyStarted(_)) => Information, STORAGE_REPLICA, 1204;
    Self::Volume(_, VolumeEvent::BlockCopyStarted(_)) => Information, STORAGE_REPLICA, 1205;
    Self::Volume(_, VolumeEvent::BlockCopyEnded) => Information, STORAGE_REPLICA, 1215;
    Self::Volume(_, VolumeEvent::RpoExceeded) => Warning, STORAGE_REPLICA, 1239;
    Self::Volume(_, VolumeEvent::RpoMet) => Information, STORAGE_REPLICA, 1240;
    Self::Volume(_, VolumeEvent::Disconnected) => Error, STORAGE_REPLICA, 4004;
    Self::Volume(_, VolumeEvent::WritesAlone) => Warning, STORAGE_REPLICA;
    Self::Volume(..) => Information, STORAGE_REPLICA;
    _ => Information, LAB;
} }
