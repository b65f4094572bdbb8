//! One bit per page of guest memory, in copy-on-write chunks: a clone copies pointers, not bits.
//!
//! A chunk whose marked pages are one run stores only that run, as in a Roaring bitmap. So empty and full maps, and
//! sequential writes, need no bits at all.

use std::cell::Cell;
use std::ops::Range;
use std::sync::Arc;

use lab_kernel::{Digest, Digestible, Rng};
use lab_units::Pages;

/// Words in a chunk: 16 KiB of map, 512 MiB of guest memory. Smaller chunks slow each batch of writes, and larger ones
/// waste memory on a guest that writes to little.
const CHUNK_WORDS: usize = 2_048;
/// Words that the digest takes or skips together. Another number changes the digest of every run with a migration.
const DIGEST_WORDS: usize = 512;
/// Words counted at a time: small enough that a scan seldom looks at one twice.
const BLOCK_WORDS: usize = 8;
/// Words in a cache line.
const LINE_WORDS: usize = 8;
const WORD_PAGES: u64 = 64;
const CHUNK_PAGES: u64 = CHUNK_WORDS as u64 * WORD_PAGES;

type Words = [u64; CHUNK_WORDS];

#[derive(Clone, Debug)]
enum Chunk {
    /// Exactly these pages are marked. They are numbered as in the map.
    Run(Range<u64>),
    Bits(Arc<Words>),
}

impl Chunk {
    const EMPTY: Self = Self::Run(0..0);

    /// The word that has the number `n` in the map.
    #[inline]
    fn word(&self, n: usize) -> u64 {
        match self {
            Self::Run(run) => mask(n as u64 * WORD_PAGES, run.clone()),
            Self::Bits(words) => words[n % CHUNK_WORDS],
        }
    }

    /// Converts a run to bits, and copies bits that a clone shares.
    fn words_mut(&mut self) -> &mut Words {
        if let Self::Run(run) = self {
            let marked = words_of(run);
            let mut words = Arc::new([0; CHUNK_WORDS]);
            let own = Arc::make_mut(&mut words);
            marked.for_each(|n| own[n % CHUNK_WORDS] = self.word(n));
            *self = Self::Bits(words);
        }
        let Self::Bits(words) = self else { unreachable!("a run was just converted") };
        Arc::make_mut(words)
    }

    /// Marks some of this chunk's pages. Returns how many were not marked before.
    fn set_range(&mut self, range: Range<u64>) -> u64 {
        if let Self::Run(run) = self {
            if run.is_empty() {
                *run = range.start..range.start;
            }
            if range.start <= run.end && run.start <= range.end {
                let before = run.end - run.start;
                *run = run.start.min(range.start)..run.end.max(range.end);
                return run.end - run.start - before;
            }
        }
        let (words, mut new) = (self.words_mut(), 0);
        for n in words_of(&range) {
            let (word, set) = (&mut words[n % CHUNK_WORDS], mask(n as u64 * WORD_PAGES, range.clone()));
            new += u64::from((set & !*word).count_ones());
            *word |= set;
        }
        new
    }
}

/// A set of page numbers below a fixed length.
#[derive(Clone, Debug)]
pub struct DirtyMap {
    pages: u64,
    marked: u64,
    chunks: Vec<Chunk>,
}

/// Maps with the same pages are equal, however these are stored.
impl PartialEq for DirtyMap {
    fn eq(&self, other: &Self) -> bool {
        self.pages == other.pages && words_of(&(0..self.pages)).all(|n| self.word(n) == other.word(n))
    }
}

impl Eq for DirtyMap {}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scan {
    /// Marked pages passed.
    pub found: u64,
    /// The page after the last one looked at.
    pub next: u64,
}

impl DirtyMap {
    pub fn empty(pages: Pages) -> Self {
        Self { pages: pages.0, marked: 0, chunks: vec![Chunk::EMPTY; chunks_for(pages.0)] }
    }

    pub fn full(pages: Pages) -> Self {
        let mut map = Self::empty(pages);
        map.set_range(0..pages.0);
        map
    }

    pub const fn pages(&self) -> Pages {
        Pages(self.pages)
    }

    pub const fn count(&self) -> Pages {
        Pages(self.marked)
    }

    pub const fn is_empty(&self) -> bool {
        self.marked == 0
    }

    /// True if the page is marked.
    ///
    /// # Panics
    /// If there is no such page.
    pub fn contains(&self, page: u64) -> bool {
        self.check(page);
        self.word(word_of(page)) >> (page % WORD_PAGES) & 1 == 1
    }

    /// Marks a page; true if it was not marked before.
    ///
    /// # Panics
    /// If there is no such page.
    pub fn set(&mut self, page: u64) -> bool {
        self.check(page);
        let word = self.word_mut(word_of(page));
        let new = *word >> (page % WORD_PAGES) & 1 == 0;
        *word |= 1 << (page % WORD_PAGES);
        self.marked += u64::from(new);
        new
    }

    /// Unmarks a page; true if it was marked before.
    ///
    /// # Panics
    /// If there is no such page.
    pub fn clear(&mut self, page: u64) -> bool {
        self.check(page);
        let word = self.word_mut(word_of(page));
        let old = *word >> (page % WORD_PAGES) & 1 == 1;
        *word &= !(1 << (page % WORD_PAGES));
        self.marked -= u64::from(old);
        old
    }

    /// Unmarks all pages. Bits that no clone shares keep their memory for the next marks.
    pub(crate) fn clear_all(&mut self) {
        if self.marked == 0 {
            return;
        }
        for chunk in &mut self.chunks {
            if let Chunk::Bits(words) = chunk
                && let Some(words) = Arc::get_mut(words)
            {
                words.fill(0);
            } else {
                *chunk = Chunk::EMPTY;
            }
        }
        self.marked = 0;
    }

    /// Marks all pages of a range.
    ///
    /// # Panics
    /// If the range ends beyond the map.
    pub fn set_range(&mut self, range: Range<u64>) {
        assert!(range.end <= self.pages, "page {} of {}", range.end, self.pages);
        for (chunk, part) in split_by_chunk(range) {
            self.marked += self.chunks[chunk].set_range(part);
        }
    }

    /// Marked pages in a range; what lies beyond the map counts as unmarked.
    pub(crate) fn count_in(&self, range: Range<u64>) -> u64 {
        self.scan(range, u64::MAX).found
    }

    /// Pages of a range marked both here and in `other`.
    ///
    /// # Panics
    /// If the maps differ in length.
    pub(crate) fn count_common(&self, other: &Self, range: Range<u64>) -> u64 {
        assert_eq!(self.pages, other.pages, "maps of the same guest");
        self.scan_where(other, range, u64::MAX, |mine, theirs| mine & theirs).found
    }

    /// Passes up to `limit` marked pages of a range in address order.
    pub fn scan(&self, range: Range<u64>, limit: u64) -> Scan {
        let mut scan = Scan { found: 0, next: range.start };
        for (chunk, part) in split_by_chunk(range.start..range.end.min(self.pages)) {
            let left = limit - scan.found;
            let here = match &self.chunks[chunk] {
                _ if left == 0 => break,
                Chunk::Run(run) => {
                    let first = run.start.max(part.start);
                    let found = run.end.min(part.end).saturating_sub(first).min(left);
                    Scan { found, next: if found == left { first + found } else { part.end } }
                }
                Chunk::Bits(_) => self.scan_where(self, part, left, |mine, _| mine),
            };
            scan = Scan { found: scan.found + here.found, ..here };
        }
        scan
    }

    /// Like [`DirtyMap::scan`], but passes over pages that are marked in `except` as if they were unmarked here.
    ///
    /// # Panics
    /// If the maps differ in length.
    pub(crate) fn scan_except(&self, except: &Self, range: Range<u64>, limit: u64) -> Scan {
        assert_eq!(self.pages, except.pages, "maps of the same guest");
        self.scan_where(except, range, limit, |mine, theirs| mine & !theirs)
    }

    /// Like [`DirtyMap::scan`], and unmarks the pages that it passed.
    pub fn take(&mut self, range: Range<u64>, limit: u64) -> Scan {
        let scan = self.scan(range.clone(), limit);
        if scan.found > 0 {
            let taken = range.start..scan.next;
            for n in words_of(&taken) {
                let keep = !mask(n as u64 * WORD_PAGES, taken.clone());
                *self.word_mut(n) &= keep;
            }
            self.marked -= scan.found;
        }
        scan
    }

    /// Marks all pages that are marked in `other`. Returns how many were not marked before.
    ///
    /// # Panics
    /// If the maps differ in length.
    pub fn merge(&mut self, other: &Self) -> Pages {
        assert_eq!(self.pages, other.pages, "maps of the same guest");
        let mut new = 0;
        for (mine, theirs) in self.chunks.iter_mut().zip(&other.chunks) {
            match theirs {
                Chunk::Run(run) if run.is_empty() => (),
                Chunk::Run(run) => new += mine.set_range(run.clone()),
                Chunk::Bits(theirs) if theirs.iter().all(|word| *word == 0) => (),
                Chunk::Bits(theirs) => {
                    for (word, add) in mine.words_mut().iter_mut().zip(theirs.iter()) {
                        new += u64::from((add & !*word).count_ones());
                        *word |= add;
                    }
                }
            }
        }
        self.marked += new;
        Pages(new)
    }

    /// The marked pages in address order.
    pub fn iter(&self) -> impl Iterator<Item = u64> + '_ {
        words_of(&(0..self.pages)).flat_map(|n| bits_of(n, self.word(n)))
    }

    /// Visits the marked pages in address order and unmarks them.
    pub fn drain(&mut self, mut visit: impl FnMut(u64)) {
        self.iter().for_each(&mut visit);
        self.clear_all();
    }

    /// A view for many single marks in one range. It copies each shared chunk once, not at every mark.
    pub(super) fn batch(&mut self, range: Range<u64>) -> Batch<'_> {
        assert!(range.end <= self.pages, "page {} of {}", range.end, self.pages);
        let first = (range.start / CHUNK_PAGES) as usize;
        let last = (range.end.div_ceil(CHUNK_PAGES) as usize).max(first);
        let chunks = self.chunks[first..last].iter_mut().map(Chunk::words_mut).collect();
        Batch { first_page: first as u64 * CHUNK_PAGES, chunks, new: 0, marked: &mut self.marked }
    }

    /// Scans the pages that `op` selects from the words of both maps, a block at a time while the limit is far.
    fn scan_where(
        &self,
        other: &Self,
        range: Range<u64>,
        limit: u64,
        op: impl Fn(u64, u64) -> u64 + Copy,
    ) -> Scan {
        let range = range.start..range.end.min(self.pages);
        let mut found = 0;
        if limit == 0 {
            return Scan { found, next: range.start };
        }
        let words = words_of(&range);
        let mut n = words.start;
        while n < words.end {
            if n > words.start && n.is_multiple_of(BLOCK_WORDS) && n + BLOCK_WORDS < words.end {
                let here = self.count_block(other, n, op);
                if found + here < limit {
                    found += here;
                    n += BLOCK_WORDS;
                    continue;
                }
            }
            let first = n as u64 * WORD_PAGES;
            let word = op(self.word(n), other.word(n)) & mask(first, range.clone());
            let here = u64::from(word.count_ones());
            if found + here >= limit {
                return Scan { found: limit, next: first + nth_bit(word, limit - found) + 1 };
            }
            found += here;
            n += 1;
        }
        Scan { found, next: range.end.max(range.start) }
    }

    fn count_block(&self, other: &Self, n: usize, op: impl Fn(u64, u64) -> u64) -> u64 {
        let (mine, theirs) = (self.block(n), other.block(n));
        mine.into_iter().zip(theirs).map(|(a, b)| u64::from(op(a, b).count_ones())).sum()
    }

    /// The words from `n`, a multiple of the block's length; a block never crosses chunks.
    #[inline]
    fn block(&self, n: usize) -> [u64; BLOCK_WORDS] {
        match &self.chunks[n / CHUNK_WORDS] {
            Chunk::Bits(words) => words.as_chunks().0[n % CHUNK_WORDS / BLOCK_WORDS],
            run @ Chunk::Run(_) => std::array::from_fn(|offset| run.word(n + offset)),
        }
    }

    fn word(&self, n: usize) -> u64 {
        self.chunks[n / CHUNK_WORDS].word(n)
    }

    fn word_mut(&mut self, n: usize) -> &mut u64 {
        &mut self.chunks[n / CHUNK_WORDS].words_mut()[n % CHUNK_WORDS]
    }

    fn check(&self, page: u64) {
        assert!(page < self.pages, "page {page} of {}", self.pages);
    }
}

/// Many marks in one range of a map.
pub(super) struct Batch<'a> {
    first_page: u64,
    chunks: Vec<&'a mut Words>,
    /// Pages marked by this batch. It is separate from `marked` so that it stays in a register.
    new: u64,
    marked: &'a mut u64,
}

impl Batch<'_> {
    /// Makes `writes` marks, each drawn from the `pages` pages at `start`. A live migration spends most of its time
    /// in this loop.
    pub(super) fn set_random(&mut self, start: u64, pages: u32, writes: u64, rng: &mut Rng) {
        let lines = u64::from(pages) / WORD_PAGES / LINE_WORDS as u64;
        if self.follows_another_map() && writes >= lines {
            self.load_into_cache();
        }
        let first = (start - self.first_page) as u32;
        let (chunks, mut new) = (&mut self.chunks[..], 0_u32);
        rng.each_below(pages, writes, |drawn| {
            let at = (first + drawn) as usize;
            let word = &mut chunks[at / CHUNK_PAGES as usize][at / WORD_PAGES as usize % CHUNK_WORDS];
            let marked = *word | 1 << (at % WORD_PAGES as usize);
            new += u32::from(marked != *word);
            *word = marked;
        });
        self.new += u64::from(new);
    }

    /// False if the batch before this one had the same map, which is then still in the cache. Only speed depends on it.
    fn follows_another_map(&self) -> bool {
        thread_local!(static LAST: Cell<usize> = const { Cell::new(0) });
        let address = self.chunks.first().map_or(0, |chunk| chunk.as_ptr().addr());
        LAST.replace(address) != address
    }

    /// Reads every cache line in order. Many migrations at once evict each other's maps, and the processor fetches
    /// lines in order several times as fast as at random. Inlined, it makes a whole copy 1.7 times as slow.
    #[inline(never)]
    fn load_into_cache(&self) {
        let touch = |seen, chunk: &&mut Words| {
            chunk.as_chunks::<LINE_WORDS>().0.iter().fold(seen, |seen, line| seen | line[0])
        };
        std::hint::black_box(self.chunks.iter().fold(0, touch));
    }

    /// Marks pages of the word that `page` is in, a bit for each.
    #[inline]
    pub(super) fn set_bits(&mut self, page: u64, bits: u64) {
        let at = page - self.first_page;
        let word = &mut self.chunks[(at / CHUNK_PAGES) as usize][(at % CHUNK_PAGES / WORD_PAGES) as usize];
        self.new += u64::from((bits & !*word).count_ones());
        *word |= bits;
    }
}

impl Drop for Batch<'_> {
    fn drop(&mut self) {
        *self.marked += self.new;
    }
}

impl Digestible for DirtyMap {
    fn write(&self, digest: &mut Digest) {
        digest.u64(self.pages);
        digest.u64(self.marked);
        for stretch in 0..self.chunks.len() * (CHUNK_WORDS / DIGEST_WORDS) {
            let words = (stretch * DIGEST_WORDS..).take(DIGEST_WORDS).map(|n| self.word(n));
            if words.clone().any(|word| word != 0) {
                digest.len(stretch);
                words.for_each(|word| digest.u64(word));
            }
        }
    }
}

fn chunks_for(pages: u64) -> usize {
    usize::try_from(pages.div_ceil(CHUNK_PAGES))
        .expect("a map that does not fit in memory is refused by Memory")
}

/// The parts of a range, each with the number of its chunk.
fn split_by_chunk(mut range: Range<u64>) -> impl Iterator<Item = (usize, Range<u64>)> {
    std::iter::from_fn(move || {
        let chunk = range.start / CHUNK_PAGES;
        let part = range.start..range.end.min((chunk + 1) * CHUNK_PAGES);
        range.start = part.end;
        (!part.is_empty()).then_some((chunk as usize, part))
    })
}

const fn word_of(page: u64) -> usize {
    (page / WORD_PAGES) as usize
}

fn words_of(range: &Range<u64>) -> Range<usize> {
    if range.is_empty() {
        return 0..0;
    }
    word_of(range.start)..word_of(range.end - 1) + 1
}

/// The bits of the word starting at page `first` that lie in `range`.
#[inline]
pub(super) fn mask(first: u64, range: Range<u64>) -> u64 {
    let low = range.start.saturating_sub(first).min(WORD_PAGES);
    let high = range.end.saturating_sub(first).min(WORD_PAGES);
    if low >= high {
        return 0;
    }
    (u64::MAX >> (WORD_PAGES - (high - low))) << low
}

/// The position of the n-th set bit, counted from 1.
fn nth_bit(word: u64, n: u64) -> u64 {
    let rest = (1..n).fold(word, |word, _| word & (word - 1));
    u64::from(rest.trailing_zeros())
}

fn bits_of(n: usize, word: u64) -> impl Iterator<Item = u64> {
    let first = n as u64 * WORD_PAGES;
    let rest = std::iter::successors(Some(word), |word| Some(word & word.wrapping_sub(1)));
    rest.take_while(|word| *word != 0).map(move |word| first + u64::from(word.trailing_zeros()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn map_of(pages: u64, marked: &[u64]) -> DirtyMap {
        let mut map = DirtyMap::empty(Pages(pages));
        marked.iter().for_each(|page| assert!(map.set(*page), "{page} was new"));
        map
    }

    #[test]
    fn full_dirty_map_has_no_pages_beyond_the_last() {
        for pages in [1, 63, 64, 65, CHUNK_PAGES - 1, CHUNK_PAGES, CHUNK_PAGES + 1, 2 * CHUNK_PAGES + 130] {
            let map = DirtyMap::full(Pages(pages));
            assert_eq!(map.iter().count() as u64, pages);
            assert_eq!(map.iter().last(), Some(pages - 1));
            assert_eq!(map.count(), Pages(pages));
        }
    }

    #[test]
    fn dirty_pages_are_counted_once_and_listed_in_order() {
        let mut map = map_of(270_000, &[269_999, 0, 64, CHUNK_PAGES]);
        assert!(!map.set(64));
        assert_eq!(map.iter().collect::<Vec<_>>(), [0, 64, CHUNK_PAGES, 269_999]);
        assert!(map.clear(64));
        assert!(!map.clear(64));
        assert_eq!(map.count(), Pages(3));
        let mut drained = Vec::new();
        map.drain(|page| drained.push(page));
        assert_eq!(drained, [0, CHUNK_PAGES, 269_999]);
        assert_eq!(map, DirtyMap::empty(Pages(270_000)));
    }

    #[test]
    fn cloned_dirty_map_is_unaffected_by_changes_to_the_original() {
        let mut map = map_of(300_000, &[5, 150_000]);
        let kept = map.clone();
        map.set(6);
        map.clear_all();
        map.set(299_999);
        assert_eq!(kept.iter().collect::<Vec<_>>(), [5, 150_000]);
        assert_eq!(map.iter().collect::<Vec<_>>(), [299_999]);
    }

    #[test]
    fn scan_stops_at_its_page_limit() {
        let map = map_of(200, &[3, 64, 65, 130, 199]);
        assert_eq!(map.scan(0..200, 0), Scan { found: 0, next: 0 });
        assert_eq!(map.scan(0..200, 2), Scan { found: 2, next: 65 });
        assert_eq!(map.scan(65..200, 2), Scan { found: 2, next: 131 });
        assert_eq!(map.scan(131..190, 9), Scan { found: 0, next: 190 });
        assert_eq!(map.scan_except(&map_of(200, &[64]), 0..200, 2), Scan { found: 2, next: 66 });
    }

    #[test]
    fn taking_pages_clears_only_their_dirty_bits() {
        let mut map = map_of(200, &[3, 64, 65, 130, 199]);
        assert_eq!(map.take(4..200, 2), Scan { found: 2, next: 66 });
        assert_eq!(map.iter().collect::<Vec<_>>(), [3, 130, 199]);
        assert_eq!(map.count(), Pages(3));
    }

    #[test]
    fn merging_dirty_maps_counts_only_newly_dirty_pages() {
        let mut map = map_of(140_000, &[1, 2, 135_000]);
        assert_eq!(map.merge(&map_of(140_000, &[2, 3, 139_999])), Pages(2));
        assert_eq!(map.iter().collect::<Vec<_>>(), [1, 2, 3, 135_000, 139_999]);
        assert_eq!(map.count_common(&map_of(140_000, &[2, 4, 135_000]), 0..140_000), 2);
    }

    #[test]
    fn runs_behave_like_the_same_pages_marked_one_by_one() {
        const PAGES: u64 = 2 * CHUNK_PAGES + 130;
        let digest_of = |map: &DirtyMap| {
            let mut digest = Digest::default();
            digest.add(map);
            digest.finish()
        };
        let mut rng = Rng::stream(1, "runs");
        let borders = [0, 1, 64, 700, CHUNK_PAGES - 1, CHUNK_PAGES, CHUNK_PAGES + 9, 2 * CHUNK_PAGES, PAGES];
        let mut draw = || borders[rng.below(borders.len() as u32) as usize];
        for _ in 0..40 {
            let (mut runs, mut bits) = (DirtyMap::empty(Pages(PAGES)), DirtyMap::empty(Pages(PAGES)));
            for _ in 0..3 {
                let marked = draw()..draw();
                runs.set_range(marked.clone());
                marked.for_each(|page| _ = bits.set(page));
                assert!(runs == bits && runs.count() == bits.count());
                assert_eq!(digest_of(&runs), digest_of(&bits));
                let (range, limit) = (draw()..draw() + 1, draw());
                let by_words = bits.scan_where(&bits, range.clone(), limit, |mine, _| mine);
                assert_eq!(runs.scan(range.clone(), limit), by_words);
                assert_eq!(runs.count_common(&bits, range.clone()), bits.count_in(range));
                let mut merged = DirtyMap::empty(Pages(PAGES));
                assert!(merged.merge(&runs) == bits.count() && merged == bits);
            }
        }
    }

    #[test]
    fn ranges_are_set_and_counted_across_words_and_chunks() {
        let mut map = DirtyMap::empty(Pages(300_000));
        map.set(CHUNK_PAGES + 2);
        map.set_range(CHUNK_PAGES - 68..CHUNK_PAGES + 132);
        assert_eq!(map.count(), Pages(200));
        assert_eq!(map.count_in(CHUNK_PAGES + 32..400_000), 100);
        map.set_range(10..10);
        assert_eq!(map.count(), Pages(200));
    }
}
