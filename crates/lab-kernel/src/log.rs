//! An append-only log in shared segments. A clone costs one pointer per segment, and copies no entry.

use std::sync::Arc;

/// The most entries in a segment.
const SEGMENT: usize = 256;

#[derive(Debug)]
pub struct Log<T> {
    /// The entries of each segment, after the index of its first. The last one grows until it is full or shared.
    segments: Vec<(usize, Arc<Segment<T>>)>,
    len: usize,
    sealed: usize,
}

#[derive(Debug)]
struct Segment<T> {
    entries: Vec<T>,
    /// Identifies it to a bookmark. One that held the segment itself would keep it from growing.
    identity: Arc<()>,
}

/// How far somebody has read a log. The default is its start.
#[derive(Clone, Debug, Default)]
pub struct Bookmark {
    read: usize,
    /// The identity of the segment with the last entry that was read.
    segment: Option<Arc<()>>,
}

impl Bookmark {
    /// The number of entries before it.
    pub fn read(&self) -> usize {
        self.read
    }
}

impl<T> Default for Log<T> {
    fn default() -> Self {
        Self { segments: Vec::new(), len: 0, sealed: 0 }
    }
}

impl<T> Clone for Log<T> {
    fn clone(&self) -> Self {
        Self { segments: self.segments.clone(), ..*self }
    }
}

impl<T> Log<T> {
    pub fn push(&mut self, entry: T) {
        match self.segments.last_mut().and_then(|(_, last)| Arc::get_mut(last)) {
            Some(last) if last.entries.len() < SEGMENT => last.entries.push(entry),
            Some(_) | None => {
                let segment = Segment { entries: vec![entry], identity: Arc::new(()) };
                self.segments.push((self.len, Arc::new(segment)));
            }
        }
        self.len += 1;
    }

    /// How many entries there were when the run was [sealed](crate::Engine::seal); none if it never was.
    pub fn sealed(&self) -> usize {
        self.sealed
    }

    pub(crate) fn seal(&mut self) {
        self.sealed = self.len();
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The entry at `index`, counted from the start.
    pub fn get(&self, index: usize) -> Option<&T> {
        let (first, segment) = self.segment_at(index)?;
        segment.entries.get(index - first)
    }

    fn segment_at(&self, index: usize) -> Option<&(usize, Arc<Segment<T>>)> {
        let after = self.segments.partition_point(|(first, _)| *first <= index);
        self.segments.get(after.checked_sub(1)?)
    }

    /// The index of the first entry for which `is_before` is false, if all those for which it is true come first.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let after = self.segments.partition_point(|(_, it)| is_before(&it.entries[0]));
        self.segments[..after].last().map_or(0, |(first, it)| first + it.entries.partition_point(is_before))
    }

    /// The place after the first `read` entries, or else the end.
    pub fn bookmark(&self, read: usize) -> Bookmark {
        let read = read.min(self.len);
        let last = read.checked_sub(1).and_then(|last| self.segment_at(last));
        Bookmark { read, segment: last.map(|(_, segment)| segment.identity.clone()) }
    }

    /// Whether this log begins with the very entries before the bookmark. Equal ones that were logged again do not count.
    pub fn continues(&self, bookmark: &Bookmark) -> bool {
        let own = self.bookmark(bookmark.read);
        let address = |it: &Bookmark| it.segment.as_ref().map(Arc::as_ptr);
        own.read == bookmark.read && address(&own) == address(bookmark)
    }

    /// Entries from `index` on, oldest first.
    pub fn iter_from(&self, index: usize) -> impl DoubleEndedIterator<Item = &T> {
        let before = self.segments.partition_point(|(first, it)| first + it.entries.len() <= index);
        self.segments[before..]
            .iter()
            .flat_map(move |(first, it)| &it.entries[index.saturating_sub(*first)..])
    }

    /// All entries, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.iter_from(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn log_entries_keep_their_index_across_segments() {
        let mut log = Log::default();
        (0..1_000).for_each(|n| log.push(n));
        let early = log.clone();
        log.push(1_000);
        assert_eq!((early.len(), log.len()), (1_000, 1_001));
        assert_eq!(
            (log.get(255), log.get(256), log.get(1_000), log.get(1_001)),
            (Some(&255), Some(&256), Some(&1_000), None)
        );
        for from in [0, 255, 256, 990, 1_001, 2_000] {
            assert!(log.iter_from(from).rev().copied().eq((from as i32..=1_000).rev()), "{from}");
            assert_eq!(log.partition_point(|it| *it < from as i32), from.min(1_001));
        }
    }

    #[test]
    fn bookmark_is_valid_only_in_logs_with_the_same_prefix() {
        let mut log = Log::default();
        (0..3).for_each(|n| log.push(n));
        let (early, mut other) = (log.bookmark(3), log.clone());
        log.push(3);
        let late = log.bookmark(usize::MAX);
        assert!(log.continues(&early) && other.continues(&early) && !other.continues(&late));
        other.push(30);
        log.push(4);
        assert!(log.continues(&late) && !other.continues(&late) && other.continues(&Bookmark::default()));
        assert_eq!((late.read(), log.segments.len()), (4, 2));
    }

    #[test]
    fn log_and_its_clone_grow_independently() {
        let mut log = Log::default();
        (0..3).for_each(|n| log.push(n));
        let mut other = log.clone();
        log.push(3);
        other.push(30);
        assert!(log.iter().copied().eq([0, 1, 2, 3]) && other.iter().copied().eq([0, 1, 2, 30]));
        assert_eq!(Log::<u8>::default().get(0), None);
    }
}
