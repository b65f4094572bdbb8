//! The World's calendar entries.
//!
//! `boot` counts a host's boots, `run` the starts of a service or VM, `generation` the changes of a route or
//! migration, and `since` is when a condition began. An entry whose value is no longer current is dropped.

use crate::event::VmStop;
use crate::fault::Fault;
use lab_cluster::{DiskCommand, DiskReply, Input, Message, StartMode, Timer, VmReport};
use lab_kernel::SimTime;
use lab_units::{BitsPerSec, HostId, LunId, MigrationId, NodeId, ServiceId, VmId};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Due {
    /// A host finishes starting.
    HostStarted { host: HostId, boot: u32 },
    /// A host that shuts down is off.
    HostOff { host: HostId, boot: u32 },
    /// The service manager starts the cluster service.
    StartService { host: HostId, boot: u32, mode: StartMode },
    /// A timer of the cluster service.
    ServiceTimer { host: HostId, run: u32, timer: Timer },
    /// A message arrives.
    Deliver {
        to: HostId,
        /// The sender's node id. There is no run number, because the sender does not know the receiver's.
        from: NodeId,
        message: Box<Message>,
        /// The path from there is checked again on arrival.
        sender: HostId,
    },
    /// Copies of a message arrive at several machines.
    Broadcast {
        /// The receivers, in order.
        to: Vec<HostId>,
        /// The sender's node id.
        from: NodeId,
        message: Box<Message>,
        sender: HostId,
    },
    /// A disk answers the cluster service.
    DiskReply { host: HostId, run: u32, lun: LunId, command: Box<DiskCommand>, reply: Box<DiskReply> },
    /// Some other answer for the cluster service.
    Answer { host: HostId, run: u32, input: Box<Input> },
    /// A route between two nodes may have been lost or found.
    Route {
        /// The listener.
        host: HostId,
        /// The sender.
        peer: HostId,
        network: lab_units::NetworkId,
        generation: u32,
    },
    /// A flapping network goes up or down.
    Flap { network: lab_units::NetworkId, since: SimTime },
    /// A host applies its group policies again.
    Policy { host: HostId, since: SimTime },
    /// A slow cluster service processes its next input.
    React { host: HostId, run: u32 },
    /// A cluster service has hung too long.
    HangLimit { host: HostId, since: SimTime },
    /// The resiliency period of an isolated host ends.
    IsolationOver { host: HostId, since: SimTime },
    /// A VM finishes starting or reserving, or something failed.
    VmStep {
        vm: VmId,
        host: HostId,
        boot: u32,
        /// The VM's run number, or `None` for any run.
        run: Option<u32>,
        /// What has finished.
        report: VmReport,
    },
    /// A VM that was told to stop has done so.
    VmStop {
        vm: VmId,
        host: HostId,
        boot: u32,
        /// The VM's run number, or `None` if it was not running.
        run: Option<u32>,
        /// The kind of stop.
        why: VmStop,
    },
    /// A VM has waited for its disks long enough for its users to notice.
    Stall { vm: VmId, host: HostId, since: SimTime },
    /// A VM has waited too long for its disks.
    DiskLimit { vm: VmId, host: HostId, since: SimTime },
    /// The nodes' CSV access modes have settled.
    CsvModes,
    /// The system of a guest is installed.
    GuestInstalled {
        vm: VmId,
        run: u32,
        /// The VM's disk was formatted block by block.
        full: bool,
    },
    /// A migration has something to do.
    Migration { migration: MigrationId, generation: u32 },
    /// The streams of a migration reach their full rate.
    FullSpeed { migration: MigrationId, limit: BitsPerSec },
    /// The connection of a migration has been dead too long.
    MigrationTimeout { migration: MigrationId, generation: u32 },
    /// Failures that waited for this moment of a migration.
    Strike(Vec<Fault>),
    /// A VM may switch to its copied files.
    Mirrored { vm: VmId },
    /// Bandwidth shares must be recomputed, because a flow started or stopped at this instant.
    Shares,
    /// A transfer to or from storage is finished, or was cut off too long.
    Transfer { vm: VmId },
    /// A service has finished starting or stopping on a machine.
    Service {
        service: ServiceId,
        host: HostId,
        /// The number of the start or stop.
        step: u32,
    },
    /// Load balancers check which of their members have been silent for too long.
    Converge,
    /// A timer of the management server.
    Cloud(lab_cloud::Timer),
    /// Periodic work and timeouts of upkeep.
    Upkeep(crate::upkeep::UpkeepDue),
    /// A storage job or a timer of Storage Spaces Direct may have ended.
    Spaces,
    /// Windows tries a read of a reservation again, which it has held since then.
    HeldRead { host: HostId, run: u32, lun: LunId, since: SimTime },
    /// A transfer or a timer of replication may have ended.
    Sites,
}

impl Due {
    /// The machine whose Windows or cluster service is woken.
    pub(crate) fn machine(&self) -> Option<HostId> {
        match self {
            Self::HostStarted { host, .. }
            | Self::HostOff { host, .. }
            | Self::StartService { host, .. }
            | Self::ServiceTimer { host, .. }
            | Self::Deliver { to: host, .. }
            | Self::DiskReply { host, .. }
            | Self::HeldRead { host, .. }
            | Self::Answer { host, .. }
            | Self::Route { host, .. }
            | Self::React { host, .. }
            | Self::Service { host, .. }
            | Self::HangLimit { host, .. }
            | Self::IsolationOver { host, .. } => Some(*host),
            Self::Broadcast { .. }
            | Self::Flap { .. }
            | Self::Policy { .. }
            | Self::VmStep { .. }
            | Self::VmStop { .. }
            | Self::Stall { .. }
            | Self::DiskLimit { .. }
            | Self::CsvModes
            | Self::GuestInstalled { .. }
            | Self::Migration { .. }
            | Self::FullSpeed { .. }
            | Self::MigrationTimeout { .. }
            | Self::Strike(_)
            | Self::Mirrored { .. }
            | Self::Shares
            | Self::Upkeep(_)
            | Self::Converge
            | Self::Spaces
            | Self::Sites
            | Self::Cloud(_)
            | Self::Transfer { .. } => None,
        }
    }
}
