//! A drive in a host, and its state (facts: s2d §1, §5).

use lab_kernel::SimTime;
use lab_units::{Bytes, HostId, Name};

use crate::refusal::{self, Refusal};
use crate::{Event, Health, SLAB, Spaces};

const DRIVES_PER_HOST_MAX: usize = 64;
const DRIVES_MAX: usize = 1024;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DriveId(pub u32);

/// From the slowest to the fastest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Media {
    Hdd,
    Ssd,
    Nvme,
}

/// What a drive holds when it is plugged in. Only an empty one can be pooled (facts: s2d D2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Contents {
    Empty,
    Partitions,
    OtherPool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DriveSpec {
    pub media: Media,
    pub size: Bytes,
    pub model: Name,
    pub contents: Contents,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Usage {
    /// The pool may claim it.
    New,
    /// The drive was taken out of the pool, which leaves it alone.
    Removed,
    Capacity,
    Cache,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Retirement {
    Automatic,
    ByHand,
    /// The drive's node is being removed.
    WithNode,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DriveFault {
    Pulled,
    /// The drive's data is gone. The end of this fault is an empty drive in the same slot.
    Failed,
    Slow,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DriveState {
    Ok,
    Slow,
    /// The drive's cache drive is gone.
    WithoutCache,
    InMaintenance,
    Lost,
    Failed,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Drive {
    pub id: DriveId,
    pub host: HostId,
    /// From 1, in its host.
    pub slot: u32,
    pub spec: DriveSpec,
    pub usage: Usage,
    pub retired: Option<Retirement>,
    pub is_in_maintenance: bool,
    /// The drive has taken the place of a failed drive, so its stale copies were never written. That ends when it has them all.
    pub is_replacement: bool,
    /// The cache drive that it is bound to.
    pub cache: Option<DriveId>,
    /// Index into [`crate::Pool::domains`], once it is pooled.
    pub domain: u32,
    pub(crate) faults: [bool; 3],
    /// How often it came back from retirement, and when last.
    pub(crate) returns: (u32, SimTime),
    pub(crate) reported: DriveState,
}

impl Media {
    pub const ALL: [Media; 3] = [Media::Nvme, Media::Ssd, Media::Hdd];

    pub fn name(self) -> &'static str {
        ["HDD", "SSD", "NVMe"][self as usize]
    }

    /// Windows shows NVMe as the bus of an SSD.
    pub fn media_type(self) -> Media {
        self.min(Media::Ssd)
    }
}

impl DriveState {
    pub fn works(self) -> bool {
        matches!(self, Self::Ok | Self::Slow)
    }

    /// Facts: s2d S1, S2.
    pub fn in_windows(self) -> (Health, &'static [&'static str]) {
        match self {
            Self::Ok => (Health::Healthy, &["OK"]),
            Self::Slow => (Health::Healthy, &["OK", "Abnormal Latency"]),
            Self::WithoutCache => (Health::Warning, &["Transient Error"]),
            Self::InMaintenance => (Health::Warning, &["In Maintenance Mode"]),
            Self::Lost => (Health::Warning, &["Lost Communication"]),
            Self::Failed => (Health::Unhealthy, &["Failed Media"]),
        }
    }
}

impl DriveId {
    pub fn serial_number(self) -> String {
        format!("WP{:04}", u64::from(self.0) + 1)
    }

    pub(crate) fn index(self) -> usize {
        self.0 as usize
    }
}

impl Drive {
    pub fn has(&self, fault: DriveFault) -> bool {
        self.faults[fault as usize]
    }

    pub fn is_broken(&self) -> bool {
        self.has(DriveFault::Pulled) || self.has(DriveFault::Failed)
    }

    pub fn is_pooled(&self) -> bool {
        matches!(self.usage, Usage::Capacity | Usage::Cache)
    }

    pub fn can_pool(&self) -> bool {
        !self.is_pooled() && !self.is_broken() && self.spec.contents == Contents::Empty
    }

    pub fn slabs(&self) -> u64 {
        self.spec.size.0 / SLAB.0
    }

    pub(crate) fn takes_data(&self) -> bool {
        self.usage == Usage::Capacity && self.retired.is_none()
    }

    pub(crate) fn leave_pool(&mut self) {
        (self.usage, self.retired, self.cache, self.is_in_maintenance) = (Usage::Removed, None, None, false);
    }
}

impl Spaces {
    pub fn drive(&self, id: DriveId) -> &Drive {
        &self.drives[id.index()]
    }

    pub fn drives_of(&self, host: HostId) -> impl Iterator<Item = &Drive> + Clone {
        self.drives.iter().filter(move |drive| drive.host == host)
    }

    pub fn drive_state(&self, drive: &Drive) -> DriveState {
        if drive.has(DriveFault::Failed) {
            DriveState::Failed
        } else if drive.is_in_maintenance {
            DriveState::InMaintenance
        } else if drive.has(DriveFault::Pulled) || drive.is_pooled() && !self.is_up(drive.host) {
            DriveState::Lost
        } else if self.waits_for_cache(drive) {
            DriveState::WithoutCache
        } else if drive.has(DriveFault::Slow) {
            DriveState::Slow
        } else {
            DriveState::Ok
        }
    }

    pub fn works(&self, drive: &Drive) -> bool {
        self.drive_state(drive).works()
    }

    pub(crate) fn add_drives(&mut self, host: HostId, spec: &DriveSpec, count: u32) -> Result<(), Refusal> {
        let present = self.drives_of(host).count();
        let room = (DRIVES_PER_HOST_MAX - present).min(DRIVES_MAX - self.drives.len());
        if !(1..=room).contains(&(count as usize)) {
            return refusal::LIMIT.with(format!(
                "{count} drives cannot be added. A host can have 1 to {DRIVES_PER_HOST_MAX}, and a lab up to {DRIVES_MAX}."
            ));
        }
        if !(Bytes::gib(4)..=Bytes::gib(256 * 1024)).contains(&spec.size) {
            return refusal::LIMIT.with(format!("A drive must be 4 GB to 256 TB, not {}.", spec.size));
        }
        refusal::check_name(&spec.model, false)?;
        for slot in (present as u32 + 1..).take(count as usize) {
            self.drives.push(Drive {
                id: DriveId(self.drives.len() as u32),
                host,
                slot,
                spec: spec.clone(),
                usage: Usage::New,
                retired: None,
                is_in_maintenance: false,
                cache: None,
                domain: 0,
                faults: [false; 3],
                returns: (0, self.now),
                is_replacement: false,
                reported: DriveState::Ok,
            });
        }
        self.events.push(Event::DrivesAdded(host, count));
        self.check_raw_limits()
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn maximum_drive_id_has_a_serial_number() {
        assert_eq!(super::DriveId(u32::MAX).serial_number(), "WP4294967296");
    }
}
