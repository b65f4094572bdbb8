//! Dates.

/// A date and time, in ticks of 100 ns since the year 1. Local time is UTC.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct DateTime(pub i64);

impl std::fmt::Display for DateTime {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&crate::ops::format::formatted(&super::Value::Date(*self), "MM/dd/yyyy HH:mm:ss").unwrap_or_default())
    }
}
