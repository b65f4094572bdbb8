//! From raw to usable capacity (facts: s2d V6, V7, V8).

use lab_units::Bytes;

use crate::{Drive, Media, SLAB, Spaces, TierSpec, Usage, Volume, distinct};

/// The reserve is one drive for each node, up to this many.
const RESERVE_DRIVES_MAX: usize = 4;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Capacity {
    pub cache: Bytes,
    /// Of the capacity drives that are not retired.
    pub size: Bytes,
    /// The footprints of the volumes.
    pub allocated: Bytes,
    /// What should stay free for repairs.
    pub reserve: Bytes,
}

impl Capacity {
    pub fn free(self) -> Bytes {
        self.size.saturating_sub(self.allocated)
    }
}

impl Spaces {
    pub fn capacity(&self) -> Capacity {
        let drives = || self.drives.iter().filter(|drive| drive.takes_data());
        let size = |drive: &Drive| drive.spec.size;
        let nodes = distinct(drives().map(|drive| drive.host)).len().min(RESERVE_DRIVES_MAX) as u64;
        let largest = |media| drives().filter(|it| it.spec.media.media_type() == media).map(size).max();
        Capacity {
            cache: self.drives.iter().filter(|drive| drive.usage == Usage::Cache).map(size).sum(),
            size: drives().map(size).sum(),
            allocated: self.volumes.iter().map(Volume::footprint).sum(),
            reserve: Bytes(nodes * [Media::Hdd, Media::Ssd].into_iter().filter_map(largest).sum::<Bytes>().0),
        }
    }

    /// What is free on the drives that take data. Unlike [`Capacity::free`], it sets nothing aside for the copies that
    /// retired drives still hold.
    pub fn free_on_drives(&self) -> Bytes {
        let drives = self.drives.iter().zip(self.free_slabs()).filter(|(drive, _)| drive.takes_data());
        drives.map(|(drive, free)| Bytes(drive.spec.size.0 - (drive.slabs() - free) * SLAB.0)).sum()
    }

    /// The free space that such a tier cannot use, because the other fault domains have no room for its copies.
    pub fn stranded(&self, spec: &TierSpec) -> Option<Bytes> {
        let (mut tier, free) = (self.empty_tier(spec, &[]).ok()?, self.free_slabs());
        tier.columns = 1;
        let all: u64 = self.candidates(&tier).map(|drive| free[drive.id.index()]).sum();
        Some(Bytes((all - self.room_in_stripes(&tier, &free) * tier.layout.pieces()) * SLAB.0))
    }

    /// The slowest first.
    pub fn capacity_media(&self) -> Vec<Media> {
        distinct(self.drives.iter().filter(|it| it.takes_data()).map(|it| it.spec.media.media_type()))
    }

    pub fn domain_count(&self) -> usize {
        distinct(self.drives.iter().filter(|it| it.usage == Usage::Capacity).map(|it| it.domain)).len()
    }
}
