//! What the stage shows of Storage Spaces Direct.

use lab_view::object::ObjectRef;

use super::{Label, Vote};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Storage {
    /// One for each physical host that has drives.
    pub bays: Vec<Bay>,
    pub pool: Option<Card>,
    /// The most important first.
    pub volumes: Vec<Card>,
    /// The cluster's own networks, which carry the copies.
    pub networks: Vec<ObjectRef>,
    pub repairs: Vec<Repair>,
}

/// The drives of one host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bay {
    /// The object is the host. The note is `4 × SSD`, or a problem: `41 GB out of date`, `WP0003 failed`.
    pub label: Label,
    /// For narrow places: `4 drives`, `out of date`, `1 failed`.
    pub short_note: String,
    pub rack: Option<String>,
    pub drives: Vec<Drive>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drive {
    /// The object is the drive's host, and the name is its serial number.
    pub label: Label,
    pub badge: Option<Badge>,
    /// The bytes of each of [`Space::ALL`]. All are 0 for a drive that takes no copies.
    pub bytes: [u64; 6],
    /// The drive's vote in the pool.
    pub vote: Option<Vote>,
}

/// What a part of a drive holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Space {
    Current,
    /// Current copies of a volume that is offline.
    Offline,
    Stale,
    /// Copies on a drive that does not answer.
    Missing,
    /// Room for copies that a job has yet to write.
    Awaited,
    Free,
}

/// What sets a drive apart from a healthy capacity drive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Badge {
    Failed,
    Pulled,
    Retired,
    Maintenance,
    Slow,
    Unpooled,
    Cache,
}

/// A volume or the pool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// The note is its state. A narrow card drops clauses from the end.
    pub label: Label,
    /// `three-way mirror, 2 TB`, `6 TB free`.
    pub about: String,
    /// The progress of a repair or rebalance.
    pub done_percent: Option<u32>,
}

/// The copies that cross one network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    /// The object is the network. The name is `Repair`, the note `Repair traffic to N2, 6.7 Gbps`.
    pub label: Label,
    pub from: Vec<ObjectRef>,
    pub to: Vec<ObjectRef>,
}

impl Drive {
    pub fn bytes_of(&self, space: Space) -> u64 {
        self.bytes[space as usize]
    }
}

impl Space {
    pub const ALL: [Space; 6] =
        [Self::Current, Self::Offline, Self::Stale, Self::Missing, Self::Awaited, Self::Free];

    pub fn words(self) -> &'static str {
        match self {
            Self::Current => "current",
            Self::Offline => "intact but offline",
            Self::Stale => "out of date",
            Self::Missing => "missing",
            Self::Awaited => "still to copy",
            Self::Free => "free",
        }
    }
}

impl Badge {
    /// The most important first.
    pub const ALL: [Badge; 7] = [
        Self::Failed,
        Self::Pulled,
        Self::Retired,
        Self::Maintenance,
        Self::Slow,
        Self::Unpooled,
        Self::Cache,
    ];

    pub fn words(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::Pulled => "pulled out",
            Self::Retired => "retired",
            Self::Maintenance => "in maintenance",
            Self::Slow => "slow",
            Self::Unpooled => "not pooled",
            Self::Cache => "cache",
        }
    }
}
