//! The events of upkeep, how the event viewer files them, and what the invariants check after them.

use lab_cluster::VmFailure;
use lab_units::event_log::{CLUSTER, LAB, LBFO, VMMS};
use lab_units::{Bytes, GroupId, HostId, LunId, Name, VmId, WindowsVersion, filings};

use super::edit::Edit;
use super::{NameState, Obstacle, RunEvent, Stage, TrustChange, VmChange};
use crate::converged::{MemberState, TeamEvent};
use crate::hardware::HardwareEdit;
use crate::invariant::Touched;
use crate::{BackupState, World};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum UpkeepEvent {
    Vm(VmId, VmChange),
    VmRemoved(Name),
    /// A device or a stored setting was changed.
    Edited(Box<Edit>),
    /// Dynamic memory has given a VM this much.
    Memory(VmId, Bytes),
    /// A health check has found a VM failed.
    Unhealthy(VmId, HostId, VmFailure),
    /// The process that hosts resources was ended and started again.
    MonitorRestarted(HostId),
    /// The volume has no room for the growing disk of this VM.
    VolumeFull(LunId, VmId),
    /// A host authenticates differently.
    Trust(HostId, TrustChange),
    /// The name resource of a cluster changed its state.
    Name(Name, NameState),
    /// The cluster service waits for a domain controller.
    NoDirectory(HostId),
    /// A host has another version.
    Upgraded(HostId, WindowsVersion),
    /// An updating run has taken a node to this stage.
    Updating(HostId, Stage),
    /// A volume has another drive letter.
    LetterSet(LunId, char),
    /// After a restart, the disk number that a VM remembers leads to this disk, or to none.
    Renumbered(VmId, u32, Option<LunId>),
    /// A LUN is larger.
    LunExtended(LunId, Bytes),
    /// Validation has taken a disk away, or given it back.
    DiskTest(LunId, bool),
    RoleRemoved(GroupId),
    DiskRemoved(LunId),
    ClusterRemoved(Name),
    /// A host keeps the configuration of a cluster that it has left, or is rid of it.
    Leftover(HostId, bool),
    /// The backup of a node has begun or ended.
    Backup(HostId, BackupState),
    /// Maintenance mode of an ordinary disk has begun or ended.
    DiskMaintained(LunId, bool),
    /// Hyper-V starts a VM because its host has started.
    AutomaticStart(VmId),
    /// A volume with VMs has only this much free space.
    VolumeLow(LunId, Bytes),
    /// An updating run cannot go on with a node.
    UpdateBlocked(HostId, Obstacle),
    /// Something has happened to an updating run as a whole.
    Run(RunEvent),
    Team(Box<TeamEvent>),
    /// Quorum was forced from a database that lacks this role.
    RoleLost(GroupId),
    /// The part that had this name was changed or removed.
    Hardware(Box<(Name, HardwareEdit)>),
}

filings! { pub(crate) UpkeepEvent {
    Self::Unhealthy(_, _, VmFailure::Application) => Error, CLUSTER, 1250;
    Self::Unhealthy(_, _, VmFailure::Deadlock) => Error, CLUSTER, 1230;
    Self::MonitorRestarted(_) => Critical, CLUSTER, 1146;
    Self::Name(_, NameState::Failed(VmFailure::NameAccount | VmFailure::NoDirectory)) => Error, CLUSTER, 1207;
    Self::Name(_, NameState::Failed(_)) => Error, CLUSTER, 1069;
    Self::Unhealthy(..) | Self::NoDirectory(_) | Self::Updating(_, Stage::Failed) | Self::Run(RunEvent::TooManyFailed(_))
        => Error, CLUSTER;
    Self::UpdateBlocked(..) | Self::Run(RunEvent::Skipped | RunEvent::TimeIsUp) => Warning, CLUSTER;
    Self::Backup(_, BackupState::Running) => Information, CLUSTER, 5140;
    Self::Backup(..) => Information, CLUSTER, 5141;
    Self::DiskMaintained(_, true) => Information, CLUSTER, 1237;
    Self::DiskMaintained(_, false) => Information, CLUSTER, 1238;
    Self::RoleRemoved(_) => Information, CLUSTER, 1159;
    Self::DiskRemoved(_) => Information, CLUSTER, 1157;
    Self::Name(..) | Self::Updating(..) | Self::Run(RunEvent::RoleSet | RunEvent::RoleBegins) | Self::ClusterRemoved(_)
        => Information, CLUSTER;
    // Facts: networks L1.
    Self::Team(it) if it.is_embedded && it.state == MemberState::Failed => Warning, LAB;
    Self::Team(it) if it.is_embedded => Information, LAB;
    Self::Team(it) if it.state == MemberState::Failed => Warning, LBFO, 16949;
    Self::Team(it) if it.state == MemberState::Waiting => Information, LBFO, 16948;
    Self::Team(_) => Information, LBFO, 16950;
    Self::VolumeFull(..) => Error, VMMS;
    Self::VolumeLow(..) => Warning, VMMS;
    Self::AutomaticStart(_) => Information, VMMS;
    Self::VmRemoved(_) => Information, VMMS, 13003;
    Self::Renumbered(..) | Self::RoleLost(_) | Self::DiskTest(_, true) | Self::Leftover(_, true) => Warning, LAB;
    Self::Vm(..) | Self::Edited(_) | Self::Memory(..) | Self::Trust(..) | Self::Upgraded(..) | Self::LetterSet(..)
    | Self::LunExtended(..) | Self::DiskTest(_, false) | Self::Leftover(_, false) | Self::Hardware(_)
        => Information, LAB;
} }

impl UpkeepEvent {
    pub(crate) fn touched(&self, world: &World) -> Touched {
        match self {
            Self::Memory(vm, _) => {
                Touched { host: world.vms.get(*vm).map(|vm| vm.registered), ..Touched::default() }
            }
            _ => Touched::default(),
        }
    }
}
