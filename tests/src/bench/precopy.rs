//! Benchmarks of a whole page-level pre-copy, and of cloning many guests' maps.

use std::hint::black_box;

use lab_kernel::SimTime;
use lab_units::{BitsPerSec, Bytes, Pages};
use lab_world::guest::{DirtyMap, Memory, Pattern, Workload, Writer, Writes};
use lab_world::precopy::{Policy, Precopy};

use super::Stopwatch;

pub(super) fn four_gib(stopwatch: &Stopwatch) -> f64 {
    stopwatch.milliseconds(whole_migration(Bytes::gib(4), BitsPerSec::giga(10), 10))
}

pub(super) fn four_gib_half_dirty(stopwatch: &Stopwatch) -> f64 {
    stopwatch.milliseconds(whole_migration(Bytes::gib(4), BitsPerSec::giga(10), 50))
}

pub(super) fn sixty_four_gib(stopwatch: &Stopwatch) -> f64 {
    stopwatch.milliseconds(whole_migration(Bytes::gib(64), BitsPerSec::giga(25), 10))
}

/// The time of the copy divided by the time of the minimum work, done on a [`Bitmap`].
pub(super) fn four_gib_over_floor(stopwatch: &Stopwatch) -> f64 {
    stopwatch
        .ratio(whole_migration(Bytes::gib(4), BitsPerSec::giga(10), 10), bitmap_baseline(Bytes::gib(4), 10))
}

pub(super) fn sixty_four_gib_over_floor(stopwatch: &Stopwatch) -> f64 {
    stopwatch
        .ratio(whole_migration(Bytes::gib(64), BitsPerSec::giga(25), 10), bitmap_baseline(Bytes::gib(64), 10))
}

/// Pages of the guest per second of wall time, over a whole pre-copy.
pub(super) fn pages_per_second(stopwatch: &Stopwatch) -> f64 {
    let milliseconds = four_gib(stopwatch);
    Bytes::gib(4).pages().0 as f64 * 1_000.0 / milliseconds
}

/// Clones the maps of 64 guests of 16 GiB, in which one page of 1,000 is written.
pub(super) fn clones(stopwatch: &Stopwatch) -> f64 {
    let mut map = DirtyMap::empty(Bytes::gib(16).pages());
    for page in (0..map.pages().0).step_by(1_000) {
        map.set(page);
    }
    let guests = vec![map; 64];
    stopwatch.milliseconds(|| drop(black_box(guests.clone())))
}

/// A copy up to the resume. The guest writes uniformly to 90 % of its memory, at `percent` of the link's rate.
fn whole_migration(memory: Bytes, rate: BitsPerSec, percent: u64) -> impl FnMut() {
    let pages = memory.pages();
    let memory = Memory::new(pages, pages).expect("all of it is held");
    let per_second = Bytes(rate.bytes_per_sec() * percent / 100).pages().0;
    let working_set = Pages(pages.0 * 9 / 10);
    let writes = Writes { base: 0, pages: working_set.0, per_second, pattern: Pattern::Uniform };
    let workload = Workload::steady(&memory, writes).expect("the working set is held");
    let guest = Writer::new(1, "VM1", workload, SimTime::ZERO);
    move || {
        let mut guest = guest.clone();
        let mut precopy = Precopy::new(Policy::hyper_v(), memory.clone(), SimTime::ZERO);
        while let Some(sleep) = precopy.next_wake(rate) {
            let now = precopy.at() + sleep;
            precopy.advance(now, rate, &mut guest);
        }
        black_box(precopy.transferred());
    }
}

/// The same passes on a bare bitmap.
fn bitmap_baseline(memory: Bytes, percent: u64) -> impl FnMut() {
    let pages = memory.pages().0;
    let mut bitmap = Bitmap::new(memory);
    move || {
        let mut left = pages;
        while left > pages / 1_000 {
            bitmap.write(left * percent / 100);
            left = bitmap.count_and_clear();
        }
        black_box(left);
    }
}

/// The least that a page-level copy must do: draw a page and set its bit for each write; count and clear once a pass.
pub(super) struct Bitmap {
    words: Vec<u64>,
    working_set: u64,
    drawn: u64,
}

impl Bitmap {
    pub(super) fn new(memory: Bytes) -> Self {
        let pages = memory.pages().0;
        Self {
            words: vec![0; pages.div_ceil(64) as usize],
            working_set: pages * 9 / 10,
            drawn: 0x9e37_79b9_7f4a_7c15,
        }
    }

    pub(super) fn write(&mut self, writes: u64) {
        let (words, mut drawn) = (&mut self.words[..], self.drawn);
        for _ in 0..writes {
            drawn ^= drawn << 13;
            drawn ^= drawn >> 7;
            drawn ^= drawn << 17;
            let page = ((drawn >> 32) * self.working_set) >> 32;
            words[(page / 64) as usize] |= 1 << (page % 64);
        }
        self.drawn = drawn;
    }

    fn count_and_clear(&mut self) -> u64 {
        self.words.iter_mut().map(|word| u64::from(std::mem::take(word).count_ones())).sum()
    }
}
