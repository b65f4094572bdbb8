//! Why the copy goes on or ends, with the numbers that decided it.

use std::fmt;

use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, Bytes, Pages};

/// Why the copy goes on or ends. `Display` is a short form for diagnostics; `lab-view` words it for users.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// The rest can be sent within the limit.
    WithinLimit { left: Bytes, bandwidth: BitsPerSec, downtime: SimDuration, limit: SimDuration },
    /// The rest takes longer than the limit.
    OverLimit { left: Bytes, bandwidth: BitsPerSec, downtime: SimDuration, limit: SimDuration },
    /// The passes are used up.
    PassLimit {
        /// The passes made, which equal the limit.
        passes: u32,
        left: Bytes,
        downtime: SimDuration,
    },
    /// The last pass was nearly empty.
    FewPages {
        /// Pages it sent or skipped.
        pages: Pages,
        /// Fewer than this end the copy.
        few: Pages,
    },
    /// More was sent than the rule allows.
    SentTooMuch {
        sent: Pages,
        /// Pages allowed: a multiple of the memory.
        allowed: Pages,
    },
    /// None of Xen's three limits is reached.
    NoLimitReached {
        passes: u32,
        /// Pages the last one sent or skipped.
        pages: Pages,
        sent: Pages,
    },
    /// The guest writes faster than the copy sends.
    NotShrinking {
        /// What the last pass had to send.
        sent: Bytes,
        /// What is left after it.
        left: Bytes,
        passes: u32,
    },
    /// The time allowed for the whole migration is over.
    TimeLimit {
        /// The time allowed.
        after: SimDuration,
        left: Bytes,
    },
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::WithinLimit { left, bandwidth, downtime, limit } => write!(
                f,
                "{left} left, at {} {} ms: within the limit of {limit}",
                Rate(*bandwidth),
                downtime.as_millis()
            ),
            Self::OverLimit { left, bandwidth, downtime, limit } => write!(
                f,
                "{left} left, at {} {} ms: over the limit of {limit}",
                Rate(*bandwidth),
                downtime.as_millis()
            ),
            Self::PassLimit { passes, left, downtime } => write!(
                f,
                "all {passes} passes used, {left} left: the last copy takes {} ms",
                downtime.as_millis()
            ),
            Self::FewPages { pages, few } => {
                write!(f, "the last pass had {} pages, fewer than {}", pages.0, few.0)
            }
            Self::SentTooMuch { sent, allowed } => {
                write!(f, "{} pages sent, more than the {} allowed", sent.0, allowed.0)
            }
            Self::NoLimitReached { passes, pages, sent } => write!(
                f,
                "after pass {passes} with {} pages and {} sent in all, no limit is reached",
                pages.0, sent.0
            ),
            Self::NotShrinking { sent, left, passes } => {
                write!(f, "pass {passes} had {sent} to send and leaves {left}: the guest outruns the copy")
            }
            Self::TimeLimit { after, left } => write!(f, "not converged within {after}, {left} left"),
        }
    }
}

/// A measured rate, to the nearest million bits: `956 Mbps`.
struct Rate(BitsPerSec);

impl fmt::Display for Rate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.0 {
            bits if bits < 1_000_000 => write!(f, "{}", self.0),
            bits => write!(f, "{}", BitsPerSec::mega((bits + 500_000) / 1_000_000)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stop_reason_includes_its_numbers() {
        let reason = Reason::WithinLimit {
            left: Bytes::mib(8),
            bandwidth: BitsPerSec(956_123_456),
            downtime: SimDuration::from_micros(70_200),
            limit: SimDuration::from_millis(300),
        };
        assert_eq!(reason.to_string(), "8 MB left, at 956 Mbps 70 ms: within the limit of 300ms");
    }
}
