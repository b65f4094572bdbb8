//! Workloads by name: the writes of typical guests, phase by phase. All figures are assumed; each is chosen so
//! that a move over 1 Gbit/s (28,900 pages a second) shows the guest's typical behaviour.

use lab_kernel::SimDuration;
use lab_units::Pages;

use super::workload::{Pattern, Phase, Writes};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Profile {
    /// The guest boots repeatedly, as in a boot storm, and reads files into memory.
    Boot,
    /// The guest waits for work.
    Idle,
    /// Transactions all over its buffers, and a checkpoint now and then.
    Database,
    /// Large files go through its cache, with pauses.
    FileCopy,
    /// A small ring of buffers, written all the time.
    VideoCall,
}

impl Profile {
    pub const ALL: [Self; 5] = [Self::Boot, Self::Idle, Self::Database, Self::FileCopy, Self::VideoCall];

    /// The name the console takes.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Boot => "Boot",
            Self::Idle => "Idle",
            Self::Database => "Database",
            Self::FileCopy => "FileCopy",
            Self::VideoCall => "VideoCall",
        }
    }

    /// The profile's phases for a fully used memory of this size. The first phase gives the profile its name.
    pub fn phases(self, memory: Pages) -> Vec<Phase> {
        use Pattern::{HotCold, Sequential, Uniform};
        let phase = |seconds, share: u64, per_second, pattern| Phase {
            lasts: SimDuration::from_secs(seconds),
            writes: Writes { base: 0, pages: (memory.0 / share).max(1), per_second, pattern },
        };
        let idle = |seconds| phase(seconds, 64, 500, HotCold);
        match self {
            // 80 MB/s read in for half a minute.
            Self::Boot => vec![phase(30, 2, 20_000, Sequential), phase(60, 8, 2_000, HotCold), idle(120)],
            Self::Idle => vec![idle(3_600)],
            Self::Database => vec![phase(50, 4, 10_000, HotCold), phase(10, 4, 25_000, Sequential)],
            // As fast as a link of 1 Gbit/s.
            Self::FileCopy => vec![phase(20, 2, 28_000, Sequential), idle(10)],
            Self::VideoCall => vec![phase(60, 128, 15_000, Sequential), phase(10, 32, 5_000, Uniform)],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::guest::{Memory, Workload};

    #[test]
    fn every_profile_fits_the_smallest_and_a_large_guest() {
        for pages in [Pages(8_192), Pages(16 * 1_048_576)] {
            let memory = Memory::new(pages, pages).expect("all of it is held");
            for profile in Profile::ALL {
                assert!(Workload::phased(&memory, profile.phases(pages)).is_ok(), "{profile:?} in {pages:?}");
            }
        }
    }
}
