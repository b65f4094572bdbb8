//! The World's calendar entries. Entries from an earlier boot, run or generation are dropped.

use crate::event::VmStop;
use crate::fault::Fault;
use lab_cluster::{DiskCommand, DiskReply, Input, Message, StartMode, Timer, VmReport};
use lab_kernel::SimTime;
use lab_units::{HostId, LunId, MigrationId, NodeId, ServiceId, VmId};

/// One entry of the calendar.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Due {
    /// A host finishes starting.
    HostStarted {
        /// The host.
        host: HostId,
        /// The host's boot number.
        boot: u32,
    },
    /// A host that shuts down is off.
    HostOff {
        /// The host.
        host: HostId,
        /// The host's boot number.
        boot: u32,
    },
    /// The service manager starts the cluster service.
    StartService {
        /// The host.
        host: HostId,
        /// The host's boot number.
        boot: u32,
        /// The start mode.
        mode: StartMode,
    },
    /// A timer of the cluster service.
    ServiceTimer {
        /// The host.
        host: HostId,
        /// The service's run number.
        run: u32,
        /// The timer.
        timer: Timer,
    },
    /// A message arrives.
    Deliver {
        /// The receiver.
        to: HostId,
        /// The sender's node id. There is no run number, because the sender does not know the receiver's.
        from: NodeId,
        /// What it says.
        message: Box<Message>,
        /// Where it came from, to check the path once more.
        sender: HostId,
    },
    /// Copies of a message arrive at several machines.
    Broadcast {
        /// The receivers, in order.
        to: Vec<HostId>,
        /// The sender's node id.
        from: NodeId,
        /// What it says.
        message: Box<Message>,
        /// Where it came from.
        sender: HostId,
    },
    /// A disk answers the cluster service.
    DiskReply {
        /// The host.
        host: HostId,
        /// The service's run number.
        run: u32,
        /// Which disk.
        lun: LunId,
        /// What was asked.
        command: Box<DiskCommand>,
        /// The answer.
        reply: Box<DiskReply>,
    },
    /// Some other answer for the cluster service.
    Answer {
        /// The host.
        host: HostId,
        /// The service's run number.
        run: u32,
        /// The input.
        input: Box<Input>,
    },
    /// A route between two nodes may have been lost or found.
    Route {
        /// The listener.
        host: HostId,
        /// The sender.
        peer: HostId,
        /// On which network, as the index into the table of routes.
        network: lab_units::NetworkId,
        /// The generation, by which an outdated entry is recognised.
        generation: u32,
    },
    /// A flapping network goes up or down.
    Flap {
        /// The network.
        network: lab_units::NetworkId,
        /// When it began.
        since: SimTime,
    },
    /// A slow cluster service processes its next input.
    React {
        /// The host.
        host: HostId,
        /// The service's run number.
        run: u32,
    },
    /// A cluster service has hung too long.
    HangLimit {
        /// The host.
        host: HostId,
        /// When it began.
        since: SimTime,
    },
    /// The resiliency period of an isolated host ends.
    IsolationOver {
        /// The host.
        host: HostId,
        /// When the isolation began.
        since: SimTime,
    },
    /// A VM finishes starting or reserving, or something failed.
    VmStep {
        /// Which VM.
        vm: VmId,
        /// The host.
        host: HostId,
        /// The host's boot number.
        boot: u32,
        /// The VM's run number, or `None` for any run.
        run: Option<u32>,
        /// What is finished.
        report: VmReport,
    },
    /// A VM that was told to stop has done so.
    VmStop {
        /// Which VM.
        vm: VmId,
        /// The host.
        host: HostId,
        /// The host's boot number.
        boot: u32,
        /// The VM's run number, or `None` if it was not running.
        run: Option<u32>,
        /// The kind of stop.
        why: VmStop,
    },
    /// A VM has waited too long for its disks.
    DiskLimit {
        /// Which VM.
        vm: VmId,
        /// The host.
        host: HostId,
        /// When it began.
        since: SimTime,
    },
    /// The nodes' CSV access modes have settled.
    CsvModes,
    /// The system of a guest is installed.
    GuestInstalled {
        /// Which VM.
        vm: VmId,
        /// The VM's run number.
        run: u32,
        /// Its disk was formatted block by block.
        full: bool,
    },
    /// A migration has something to do.
    Migration {
        /// The migration.
        migration: MigrationId,
        /// The generation, by which an outdated entry is recognised.
        generation: u32,
    },
    /// The connection of a migration has been dead too long.
    MigrationTimeout {
        /// The migration.
        migration: MigrationId,
        /// The generation, by which an outdated entry is recognised.
        generation: u32,
    },
    /// Failures that waited for this moment of a migration.
    Strike(Vec<Fault>),
    /// A VM may change over to its copied files.
    Mirrored {
        /// Which VM.
        vm: VmId,
    },
    /// Bandwidth shares must be recomputed, because a flow started or stopped at this instant.
    Shares,
    /// A transfer to or from storage is finished, or was cut off too long.
    Transfer {
        /// The VM.
        vm: VmId,
    },
    /// A service has finished starting or stopping on a machine.
    Service {
        /// The service.
        service: ServiceId,
        /// The host.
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
            | Self::Answer { host, .. }
            | Self::Route { host, .. }
            | Self::React { host, .. }
            | Self::Service { host, .. }
            | Self::HangLimit { host, .. }
            | Self::IsolationOver { host, .. } => Some(*host),
            Self::Broadcast { .. }
            | Self::Flap { .. }
            | Self::VmStep { .. }
            | Self::VmStop { .. }
            | Self::DiskLimit { .. }
            | Self::CsvModes
            | Self::GuestInstalled { .. }
            | Self::Migration { .. }
            | Self::MigrationTimeout { .. }
            | Self::Strike(_)
            | Self::Mirrored { .. }
            | Self::Shares
            | Self::Upkeep(_)
            | Self::Converge
            | Self::Cloud(_)
            | Self::Transfer { .. } => None,
        }
    }
}
