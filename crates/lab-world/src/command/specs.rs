//! The parameters of commands for hosts, networks, VMs and SCSI.

use lab_units::scsi::{PrKey, ReservationType};
use lab_units::{BitsPerSec, Bytes, HostId, LunId, Name, NetworkId, NicId, Pages, WindowsVersion};

use crate::guest::Pattern;

/// A change of domain membership or remote access (S2-14 to S2-16).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostAccess {
    /// Leaves the domain. As on a fresh installation, the firewall blocks remote administration.
    Workgroup,
    /// Joins the domain.
    Domain,
    /// Allows or blocks Remote Desktop and remote administration. Possible only outside the domain.
    Remote(bool),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostSpec {
    pub name: Name,
    pub version: WindowsVersion,
    pub edition: Edition,
    pub processor: Name,
    pub stepping: u32,
    pub cores: u32,
    pub memory: Bytes,
}

/// Editions as far as they differ for clustering (facts: membership §7, migration §2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Edition {
    /// No clustering before 2012.
    Standard,
    Enterprise,
    Datacenter,
    /// The free Hyper-V Server.
    HyperVServer,
}

/// A switch with one subnet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkSpec {
    pub name: Name,
    /// The subnet as typed, such as `10.0.1.0/24`.
    pub subnet: Name,
    /// Of each port.
    pub bandwidth: BitsPerSec,
    /// One way.
    pub latency_nanos: u64,
    /// Heartbeats lost out of 1,000.
    pub loss_permille: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NicSpec {
    pub host: HostId,
    pub network: NetworkId,
    /// The adapter's name in Windows; the network's name by default.
    pub name: Name,
    /// The adapter's address; the next free one of the subnet by default.
    pub address: Option<Name>,
    /// Client for Microsoft Networks is ticked.
    pub client: bool,
    /// File and Printer Sharing for Microsoft Networks is ticked.
    pub sharing: bool,
}

/// Roles and features the lab knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Feature {
    /// The role; needs a restart.
    HyperV,
    /// A feature, not a role (S1-39).
    FailoverClustering,
    MultipathIo,
    /// The latest hotfixes, which the lab installs like a feature (S1-30).
    Hotfixes,
}

impl Feature {
    /// The name Windows shows.
    pub const fn title(self) -> &'static str {
        match self {
            Self::HyperV => "Hyper-V",
            Self::FailoverClustering => "Failover Clustering",
            Self::MultipathIo => "Multipath I/O",
            Self::Hotfixes => "Latest hotfixes",
        }
    }

    /// The name the console takes.
    pub const fn console_name(self) -> &'static str {
        match self {
            Self::HyperV => "Hyper-V",
            Self::FailoverClustering => "Failover-Clustering",
            Self::MultipathIo => "Multipath-IO",
            Self::Hotfixes => "Hotfixes",
        }
    }

    pub const ALL: [Self; 3] = [Self::HyperV, Self::FailoverClustering, Self::MultipathIo];
}

/// What a virtual switch is connected to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SwitchKind {
    /// The outside, through a NIC.
    External(NicId),
    /// The host and its VMs.
    Internal,
    /// The VMs of this host only.
    Private,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SwitchSpec {
    pub host: HostId,
    /// The switch's name; must be the same on all nodes (S1-33).
    pub name: Name,
    pub kind: SwitchKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VmSpec {
    pub host: HostId,
    pub name: Name,
    pub memory: Bytes,
    /// The folder of its files; `None` for the host's default.
    pub path: Option<Name>,
    /// The size of its new virtual disk; `None` for no disk.
    pub vhd: Option<Bytes>,
    /// The virtual switch its adapter is connected to.
    pub switch: Option<Name>,
}

/// The power actions of Hyper-V Manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum VmAction {
    /// Start, or resume from the saved state.
    Start,
    /// Ask the guest to shut down.
    ShutDown,
    /// Pull its plug.
    TurnOff,
    /// Save memory and state to disk.
    Save,
}

/// What a guest does to its memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct WorkloadSpec {
    /// Pages that are not all zeros.
    pub resident: Pages,
    /// Pages that are written again and again.
    pub working_set: Pages,
    pub per_second: u64,
    pub pattern: Pattern,
}

/// A change to the migration policy. `None` leaves a value unchanged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PolicyChange {
    pub stop_rule: Option<StopRuleName>,
    /// Passes before the stop rule ends the copying.
    pub max_passes: Option<u32>,
    /// The longest blackout aimed at, in nanoseconds.
    pub downtime_limit_nanos: Option<u64>,
    /// The most bytes per second a migration may use; 0: no cap.
    pub max_bandwidth: Option<u64>,
}

/// Stop rules by the name of their hypervisor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StopRuleName {
    /// Hyper-V; its figures are assumptions (facts: migration §5).
    HyperV,
    /// Xen classic.
    Xen,
    Qemu,
    /// VMware-like.
    Vmware,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScsiSpec {
    pub lun: LunId,
    pub host: HostId,
    pub action: ScsiAction,
    /// The sender's own key.
    pub key: PrKey,
    /// The service action's key.
    pub service_key: PrKey,
    /// The type, where the action needs one.
    pub kind: Option<ReservationType>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ScsiAction {
    /// PERSISTENT RESERVE OUT, register.
    Register,
    /// PERSISTENT RESERVE OUT, register and ignore existing key.
    RegisterAndIgnore,
    /// PERSISTENT RESERVE OUT, reserve.
    Reserve,
    /// PERSISTENT RESERVE OUT, release.
    Release,
    /// PERSISTENT RESERVE OUT, clear.
    Clear,
    /// PERSISTENT RESERVE OUT, preempt.
    Preempt,
    /// PERSISTENT RESERVE OUT, preempt and abort.
    PreemptAndAbort,
    /// PERSISTENT RESERVE IN, read keys.
    ReadKeys,
    /// PERSISTENT RESERVE IN, read reservation.
    ReadReservation,
    Read,
    Write,
    TestUnitReady,
    Inquiry,
    Reset,
}
