//! The binding of capacity drives to cache drives (facts: s2d D7, R12).

use lab_units::Bytes;

use crate::{Drive, DriveId, Event, Spaces, Usage, distinct};

/// Assumed: the writes that a cache drive holds for each volume on each of its drives.
const CACHED: Bytes = Bytes::gib(2);

impl Spaces {
    /// The drive's newest writes are on a cache drive that is gone.
    pub(crate) fn waits_for_cache(&self, drive: &Drive) -> bool {
        drive.cache.is_some_and(|cache| self.drive(cache).is_broken()) && !self.is_cache_flushed()
    }

    pub(crate) fn is_cache_flushed(&self) -> bool {
        self.pool.as_ref().is_some_and(|pool| pool.is_cache_flushed)
    }

    pub(crate) fn lose_cached_writes(&mut self, cache: DriveId) {
        let bound = self.drives.iter().filter(|it| it.cache == Some(cache) && self.waits_for_cache(it));
        for drive in distinct(bound.map(|drive| drive.id)) {
            self.runs_on(drive).for_each(|run| run.miss(CACHED.0));
        }
    }

    /// Binds evenly. A node whose drives wait for a cache drive stays as it is, unless it `gives_up` their writes.
    pub(crate) fn bind_caches(&mut self, gives_up: bool) {
        for host in distinct(self.drives.iter().filter(|it| it.usage == Usage::Cache).map(|it| it.host)) {
            let lost = distinct(
                self.drives_of(host).filter(|it| self.waits_for_cache(it)).filter_map(|it| it.cache),
            );
            if !self.is_up(host) || !lost.is_empty() && !gives_up {
                continue;
            }
            for cache in lost {
                self.lose_cached_writes(cache);
                self.events.push(Event::Rebound(cache));
            }
            let is_cache = |it: &&Drive| it.usage == Usage::Cache && !it.is_broken() && it.retired.is_none();
            let mut caches =
                distinct(self.drives_of(host).filter(is_cache).map(|it| it.id)).into_iter().cycle();
            for drive in self.drives.iter_mut().filter(|it| it.host == host && it.usage == Usage::Capacity) {
                drive.cache = caches.next();
            }
        }
    }
}
