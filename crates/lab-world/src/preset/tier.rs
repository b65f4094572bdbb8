//! The VMs of one service on a cluster of hosts, as a plan that yields its commands one after the other.
//!
//! Presets and the page's wizards follow the same plan. Links refer to objects by id, so the order of the commands is
//! fixed for ever; a new command goes last.

mod stages;

use lab_cluster::host_rules;
use lab_units::{HostId, Name, WindowsVersion};

use super::WitnessKind;
use crate::command::Command;
use crate::service::ServiceKind;
use crate::world::World;

/// Where a guest cluster keeps its shared data (facts: guest-clusters §3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GuestStorage {
    /// LUNs over iSCSI in the guests.
    Iscsi,
    /// LUNs over virtual Fibre Channel.
    FibreChannel,
    /// An SMB 3.0 share.
    Smb,
    /// Shared VHDX files.
    SharedVhdx,
    VhdSet,
}

impl GuestStorage {
    /// All of them, the oldest first.
    pub const ALL: [Self; 5] = [Self::Iscsi, Self::FibreChannel, Self::Smb, Self::SharedVhdx, Self::VhdSet];

    /// The name that the console takes.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Iscsi => "iSCSI",
            Self::FibreChannel => "FibreChannel",
            Self::Smb => "SMB",
            Self::SharedVhdx => "SharedVHDX",
            Self::VhdSet => "VHDSet",
        }
    }

    /// True if hosts of this version offer it.
    pub fn is_in(self, version: WindowsVersion) -> bool {
        let rules = host_rules(version);
        match self {
            Self::Iscsi => true,
            Self::FibreChannel | Self::Smb => rules.smb_and_storage_migration,
            Self::SharedVhdx => rules.shared_vhdx,
            Self::VhdSet => rules.vhd_sets,
        }
    }

    /// The simplest one to set up in this version.
    pub fn usual(version: WindowsVersion) -> Self {
        [Self::VhdSet, Self::SharedVhdx]
            .into_iter()
            .find(|storage| storage.is_in(version))
            .unwrap_or(Self::Iscsi)
    }

    /// The default witness: a file share for SMB, else a disk.
    pub fn usual_witness(self) -> WitnessKind {
        if self == Self::Smb { WitnessKind::FileShare } else { WitnessKind::Disk }
    }
}

/// The settings of a tier that is a guest cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clustering {
    pub name: Name,
    pub storage: GuestStorage,
    pub witness: WitnessKind,
    /// How many heartbeat networks it gets beside the guest access network.
    pub heartbeats: u32,
}

/// The VMs of one service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tier {
    pub service: Name,
    pub kind: ServiceKind,
    /// The VMs' names begin with this and end with a number.
    pub prefix: Name,
    pub count: u32,
    /// The guests' version of Windows.
    pub version: WindowsVersion,
    /// The hosts that get the VMs, in turn.
    pub hosts: Vec<HostId>,
    /// The folder of their files.
    pub folder: Name,
    /// The virtual switch of the guest access network.
    pub switch: Name,
    /// The VMs share an anti-affinity class name: an availability set (S0-13).
    pub apart: bool,
    /// Without it each VM runs the service, and several are load-balanced.
    pub clustering: Option<Clustering>,
}

/// What comes next in a plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    Do(Vec<Command>),
    /// Wait for this condition.
    Wait(&'static str),
    /// Nothing: the service runs.
    Done,
}

impl Tier {
    /// The next step after `done` commands. The World has the cluster of the hosts in focus.
    pub fn next(&self, world: &World, mut done: usize) -> Next {
        let progress = stages::Progress::new(self, world);
        for (condition, stage) in stages::ALL {
            if done == 0
                && let Some(awaited) = condition(&progress)
            {
                return Next::Wait(awaited);
            }
            let mut commands = Vec::new();
            stage(&progress, &mut commands);
            match done.checked_sub(commands.len()) {
                Some(later) => done = later,
                None => return Next::Do(commands.split_off(done)),
            }
        }
        Next::Done
    }
}
