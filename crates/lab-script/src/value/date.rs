//! Dates.

/// A date and time, in ticks of 100 ns since the year 1. Local time is UTC.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct DateTime(pub i64);
