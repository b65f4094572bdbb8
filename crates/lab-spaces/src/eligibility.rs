//! The drives that a node needs, and which of them are the cache (facts: s2d D2, D5). Enabling and validation both ask here.

use lab_units::{Bytes, Name};

use crate::{Config, Drive, Media, Refusal, Spaces, Usage, distinct, refusal};

const CACHE_SIZE_MIN: Bytes = Bytes::gib(32);

impl Spaces {
    pub fn capacity_drives_needed(is_virtual: bool) -> usize {
        if is_virtual { 2 } else { 4 }
    }

    /// For a node of a pool that has a cache.
    pub fn check_cache_drives(node: &Name, cache: &[&Drive]) -> Result<(), Refusal> {
        match cache.iter().filter(|drive| drive.spec.size >= CACHE_SIZE_MIN).count() {
            2.. => Ok(()),
            count => refusal::DRIVES
                .with(format!("{node} needs 2 cache drives of 32 GB or more, and has {count}.")),
        }
    }

    /// The fastest of several kinds of drive. A pool keeps the choice that it was made with.
    pub fn cache_media<'a>(&self, drives: impl Iterator<Item = &'a Drive>) -> Option<Media> {
        match &self.pool {
            Some(pool) => pool.cache_media,
            None => distinct(drives.map(|drive| drive.spec.media)).into_iter().skip(1).next_back(),
        }
    }

    /// True if the drive is part of the cache, or would be once it is pooled.
    pub fn is_for_cache(&self, drive: &Drive, cache_media: Option<Media>) -> bool {
        match &self.config {
            _ if drive.is_pooled() => drive.usage == Usage::Cache,
            Some(Config { is_cache_off: true, .. }) => false,
            Some(Config { cache_model: Some(model), .. }) => drive.spec.model.is(model.as_str()),
            Some(_) | None => Some(drive.spec.media) == cache_media,
        }
    }
}
