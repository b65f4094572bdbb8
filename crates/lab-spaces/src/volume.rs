//! A virtual disk: where its copies are, and what state follows from that (facts: s2d §5).

use lab_units::{Bytes, HostId, Name};

use crate::sharing::Partners;
use crate::{Bug, Drive, DriveId, JobKind, Layout, Media, PoolState, Resiliency, SLAB, Spaces};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    pub name: Name,
    /// Writes land in the first.
    pub tiers: Vec<Tier>,
    pub is_thin: bool,
    /// The volume's change log is full, and it waits for a scan (facts: s2d T3).
    pub needs_scan: bool,
    pub is_scanning: bool,
    /// An administrator has taken it offline.
    pub is_stopped: bool,
    /// Bytes a second.
    pub write_rate: u64,
    /// The bytes that its current job has copied.
    pub(crate) copied: u64,
    pub(crate) reported: (VolumeState, Option<(JobKind, bool)>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Tier {
    /// The template that it was made from.
    pub template: Option<Name>,
    pub resiliency: Resiliency,
    pub media: Media,
    pub size: Bytes,
    pub layout: Layout,
    /// The stripes that lie side by side, on different drives (facts: s2d V5).
    pub columns: u64,
    /// The stripes that have space. Each takes one slab for each piece of the layout.
    pub stripes: u64,
    /// The nodes that it is kept on; all, if empty.
    pub hosts: Vec<HostId>,
    /// By drive; later drives may be missing.
    pub runs: Vec<Run>,
    /// Why slabs are moving between drives.
    pub moving: Option<JobKind>,
    pub(crate) partners: Partners,
}

/// The slabs of one tier on one drive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Run {
    pub slabs: u64,
    /// The bytes of them that have missed a write.
    pub stale: u64,
    /// Slabs that move here or away. They count once the whole move is done.
    pub arriving: u64,
    pub leaving: u64,
    /// The bytes of the arriving slabs that are not yet written.
    pub unwritten: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Health {
    Healthy,
    Warning,
    Unhealthy,
    Unknown,
}

/// Facts: s2d S4, S5.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VolumeState {
    Ok,
    /// Online, with fewer copies than it should have.
    Reduced {
        is_incomplete: bool,
        is_degraded: bool,
        is_in_service: bool,
    },
    /// Enough drives answer, but some data is stale on all of them.
    NoRedundancy,
    Detached(Detached),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Detached {
    ByPolicy,
    MajorityDisksUnhealthy,
    Incomplete,
}

impl VolumeState {
    pub fn is_online(self) -> bool {
        matches!(self, Self::Ok | Self::Reduced { .. })
    }

    pub fn health(self) -> Health {
        match self {
            Self::Ok => Health::Healthy,
            Self::Reduced { .. } => Health::Warning,
            Self::NoRedundancy => Health::Unhealthy,
            Self::Detached(_) => Health::Unknown,
        }
    }

    pub fn operational_status(self) -> Vec<&'static str> {
        match self {
            Self::Ok => vec!["OK"],
            Self::Reduced { is_incomplete, is_degraded, is_in_service } => {
                let words =
                    [(is_degraded, "Degraded"), (is_incomplete, "Incomplete"), (is_in_service, "InService")];
                words.into_iter().filter_map(|(holds, word)| holds.then_some(word)).collect()
            }
            Self::NoRedundancy => vec!["No Redundancy"],
            Self::Detached(_) => vec!["Detached"],
        }
    }
}

impl Volume {
    /// The cluster's own volume, which is no shared volume (facts: s2d V1).
    pub const HISTORY: &str = "ClusterPerformanceHistory";

    pub fn is_history(&self) -> bool {
        self.name.is(Self::HISTORY)
    }

    pub fn size(&self) -> Bytes {
        self.tiers.iter().map(|tier| tier.size).sum()
    }

    pub fn footprint(&self) -> Bytes {
        self.tiers.iter().map(Tier::footprint).sum()
    }
}

impl Tier {
    pub fn footprint(&self) -> Bytes {
        Bytes(self.stripes * self.layout.pieces() * SLAB.0)
    }

    /// The part of its size that has space in the pool.
    pub fn allocated(&self) -> Bytes {
        Bytes(self.stripes * self.layout.stripe().0).min(self.size)
    }

    pub fn run(&self, drive: DriveId) -> Run {
        self.runs.get(drive.index()).copied().unwrap_or_default()
    }
}

impl Run {
    pub(crate) fn miss(&mut self, bytes: u64) {
        self.stale = self.stale.saturating_add(bytes).min(self.slabs * SLAB.0);
    }
}

impl Spaces {
    pub fn volume(&self, name: &str) -> Option<&Volume> {
        self.volumes.iter().find(|volume| volume.name.is(name))
    }

    /// The drives that hold slabs of a tier.
    pub fn holders<'a>(&'a self, tier: &'a Tier) -> impl Iterator<Item = (&'a Drive, &'a Run)> {
        self.drives.iter().zip(&tier.runs).filter(|(_, run)| run.slabs > 0)
    }

    pub fn volume_state(&self, volume: &Volume) -> VolumeState {
        if self.pool_state() == PoolState::NoQuorum {
            return VolumeState::Detached(Detached::MajorityDisksUnhealthy);
        }
        if self.spare_copies(volume).is_none() {
            return match self.margin(volume, &|drive, _| !self.works(drive)) {
                Some(_) => VolumeState::NoRedundancy,
                None => VolumeState::Detached(Detached::Incomplete),
            };
        }
        if volume.needs_scan || volume.is_stopped {
            return VolumeState::Detached(Detached::ByPolicy);
        }
        let runs = || volume.tiers.iter().flat_map(|tier| self.holders(tier));
        let is_incomplete = runs().any(|(drive, _)| !self.works(drive));
        let is_degraded = runs().any(|(_, run)| run.stale > 0);
        let is_in_service = runs().any(|(drive, run)| run.stale > 0 && self.works(drive))
            || volume.tiers.iter().any(|tier| tier.moving == Some(JobKind::Repair));
        if is_incomplete || is_degraded || is_in_service {
            VolumeState::Reduced { is_incomplete, is_degraded, is_in_service }
        } else {
            VolumeState::Ok
        }
    }

    /// How many more fault domains it can lose; `None` if it has lost too many. A stale copy is lost (facts: s2d R11).
    pub fn spare_copies(&self, volume: &Volume) -> Option<u64> {
        let minds_stale = self.bug != Some(Bug::TrustsStaleCopies);
        self.margin(volume, &|drive, run| minds_stale && run.stale > 0 || !self.works(drive))
    }

    /// Whether the volume stays offline even if every drive that has not failed comes back.
    pub fn has_lost_data(&self, volume: &Volume) -> bool {
        self.margin(volume, &|_, run| run.stale > 0).is_none()
    }

    fn margin(&self, volume: &Volume, is_lost: &dyn Fn(&Drive, &Run) -> bool) -> Option<u64> {
        let of_tier = |tier: &Tier| tier.layout.outer.tolerance.checked_sub(self.worst_loss(tier, is_lost));
        volume.tiers.iter().map(of_tier).min()?
    }

    /// The drive's fault domain, and the part of it that a nested layout tells from others.
    pub fn place_of(&self, drive: &Drive) -> (u32, u32) {
        let by_racks = self.pool.as_ref().is_some_and(|pool| pool.by_racks);
        (drive.domain, if by_racks { drive.host.0 } else { drive.id.0 })
    }

    pub(crate) fn all_are_readable(&self) -> bool {
        self.volumes.iter().all(|volume| self.spare_copies(volume).is_some() || self.has_lost_data(volume))
    }

    pub(crate) fn runs_on(&mut self, drive: DriveId) -> impl Iterator<Item = &mut Run> {
        let tiers = self.volumes.iter_mut().flat_map(|volume| &mut volume.tiers);
        tiers.filter_map(move |tier| tier.runs.get_mut(drive.index()))
    }
}
