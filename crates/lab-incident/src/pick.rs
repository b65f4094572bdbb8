//! The cause and the level that a seed stands for. This needs no simulation, so seeds can be searched.

use lab_kernel::Rng;
use lab_lessons::incident::Level;

use crate::{Cause, Symptom};

/// A search gives up after this many seeds. Each pair of a cause and a level has more than one seed in 500.
const MOST_SEARCHED: usize = 20_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pick {
    pub cause: &'static Cause,
    pub level: Level,
}

impl Pick {
    /// Every symptom is equally likely.
    pub fn of(seed: u32) -> Self {
        let mut rng = Rng::stream(seed.into(), "incident/pick");
        let causes: Vec<&Cause> = choose(&mut rng, Symptom::all()).causes().collect();
        let cause = *choose(&mut rng, &causes);
        Self { cause, level: *choose(&mut rng, &cause.levels()) }
    }

    /// A seed whose pick is wanted. The same `start` gives the same one, and it has at most six digits.
    pub fn find_seed(start: u64, is_wanted: impl Fn(Self) -> bool) -> Option<u32> {
        let mut rng = Rng::stream(start, "incident/search");
        (0..MOST_SEARCHED).map(|_| 1 + rng.below(999_999)).find(|seed| is_wanted(Self::of(*seed)))
    }
}

/// The incident of the day is the same for everybody: that of 10 January 2027 has the seed 20270110.
pub fn seed_of_day(year: u32, month: u32, day: u32) -> u32 {
    year * 10_000 + month * 100 + day
}

pub(crate) fn choose<'a, T>(rng: &mut Rng, all: &'a [T]) -> &'a T {
    &all[rng.below(all.len() as u32) as usize]
}

pub(crate) fn shuffled<T>(rng: &mut Rng, mut all: Vec<T>) -> Vec<T> {
    (1..all.len()).rev().for_each(|last| all.swap(last, rng.below(last as u32 + 1) as usize));
    all
}
