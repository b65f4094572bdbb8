//! Moments of the lab as values of the console, and back.

use lab_kernel::SimTime;

use crate::value::number::to_time_span;
use crate::value::{TimeSpan, Value};

/// A moment as scripts see it.
pub(crate) fn date(time: SimTime) -> Value {
    Value::Duration(TimeSpan::from_nanos(i64::try_from(time.as_nanos()).unwrap_or(i64::MAX)))
}

/// The moment that a value means; one before the lab began counts as its beginning.
pub(crate) fn moment(value: &Value) -> Option<SimTime> {
    Some(SimTime::from_nanos(u64::try_from(to_time_span(value)?.nanos()).unwrap_or(0)))
}
