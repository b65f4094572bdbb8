//! `[timespan]`.

use super::{read, ticks_of};
use crate::dotnet::text::MethodResult;
use crate::dotnet::{Call, Class, computed, method};
use crate::value::Width;
use crate::{ErrorRecord, TimeSpan, Value};

pub(crate) const TOO_LONG: &str = "TimeSpan overflowed because the duration is too long.";

pub(crate) static TIME_SPAN: Class = Class {
    name: "System.TimeSpan",
    short: &["timespan"],
    cast: |value| to_span(value).map(Value::from),
    properties: &[
        ("Days", |value| Some((ticks(value)? / TimeSpan::DAY).into())),
        ("Hours", |value| Some((ticks(value)? / TimeSpan::HOUR % 24).into())),
        ("Minutes", |value| Some((ticks(value)? / TimeSpan::MINUTE % 60).into())),
        ("Seconds", |value| Some((ticks(value)? / TimeSpan::SECOND % 60).into())),
        ("Milliseconds", |value| Some((ticks(value)? / TimeSpan::MILLISECOND % 1000).into())),
        ("Ticks", |value| Width::Int64.value(ticks(value)?.into())),
        ("TotalDays", |value| total(value, TimeSpan::DAY)),
        ("TotalHours", |value| total(value, TimeSpan::HOUR)),
        ("TotalMinutes", |value| total(value, TimeSpan::MINUTE)),
        ("TotalSeconds", |value| total(value, TimeSpan::SECOND)),
        ("TotalMilliseconds", |value| total(value, TimeSpan::MILLISECOND)),
    ],
    methods: &[
        method("Add", 1, 1, |call| span_or_error(this(call).checked_add(span_argument(call, 0)?), call)),
        method("Subtract", 1, 1, |call| span_or_error(this(call).checked_sub(span_argument(call, 0)?), call)),
        method("Duration", 0, 0, |call| span_or_error(this(call).checked_abs(), call)),
        method("Negate", 0, 0, |call| span_or_error(this(call).checked_neg(), call)),
        method("Multiply", 1, 1, |call| span_or_error(ticks_of(call.float(0)?, this(call)), call)),
        method("Divide", 1, 1, |call| match call.arg(0) {
            Value::Duration(by) => Ok(total(call.this, by.ticks()).into()),
            _ => span_or_error(ticks_of(this(call) as f64 / call.float(0)?, 1), call),
        }),
    ],
    statics: &[
        computed("Zero", |call| span_or_error(Some(0), call)),
        computed("MinValue", |call| span_or_error(Some(i64::MIN), call)),
        computed("MaxValue", |call| span_or_error(Some(i64::MAX), call)),
        computed("TicksPerDay", |_| Ok(TimeSpan::DAY.into())),
        computed("TicksPerHour", |_| Ok(TimeSpan::HOUR.into())),
        computed("TicksPerMinute", |_| Ok(TimeSpan::MINUTE.into())),
        computed("TicksPerSecond", |_| Ok(TimeSpan::SECOND.into())),
        computed("TicksPerMillisecond", |_| Ok(TimeSpan::MILLISECOND.into())),
        method("FromDays", 1, 1, |call| span_from_unit(TimeSpan::DAY, call)),
        method("FromHours", 1, 1, |call| span_from_unit(TimeSpan::HOUR, call)),
        method("FromMinutes", 1, 1, |call| span_from_unit(TimeSpan::MINUTE, call)),
        method("FromSeconds", 1, 1, |call| span_from_unit(TimeSpan::SECOND, call)),
        method("FromMilliseconds", 1, 1, |call| span_from_unit(TimeSpan::MILLISECOND, call)),
        method("FromTicks", 1, 1, new),
        method("new", 0, 1, new),
        method("new", 3, 5, new),
        method("Compare", 2, 2, |call| {
            Ok(Value::Int(span_argument(call, 0)?.cmp(&span_argument(call, 1)?) as i64))
        }),
        method("Parse", 1, 2, |call| call.parse_as(&TIME_SPAN)),
        method("TryParse", 2, 3, |call| call.try_parse_as(&TIME_SPAN)),
    ],
};

/// A whole number counts ticks, but the text of one counts days.
fn to_span(value: &Value) -> Option<TimeSpan> {
    match value {
        Value::Duration(span) => Some(*span),
        Value::Str(text) if text.contains(char::is_alphabetic) => TimeSpan::parse(text),
        Value::Str(_) | Value::Float(_) => read::span(value.to_string().trim()),
        other => other.whole()?.1.try_into().ok().map(TimeSpan::from_ticks),
    }
}

/// The ticks in this many days, hours, minutes, seconds and milliseconds.
pub(crate) fn sum_of_parts(parts: [i64; 5]) -> Option<i64> {
    let units = [TimeSpan::DAY, TimeSpan::HOUR, TimeSpan::MINUTE, TimeSpan::SECOND, TimeSpan::MILLISECOND];
    parts.iter().zip(units).try_fold(0, |sum, (part, unit)| part.checked_mul(unit)?.checked_add(sum))
}

fn ticks(value: &Value) -> Option<i64> {
    to_span(value).map(TimeSpan::ticks)
}

fn total(value: &Value, unit: i64) -> Option<Value> {
    Some((ticks(value)? as f64 / unit as f64).into())
}

fn this(call: &Call<'_>) -> i64 {
    ticks(call.this).unwrap_or(0)
}

pub(super) fn span_argument(call: &Call<'_>, at: usize) -> Result<i64, ErrorRecord> {
    ticks(&call.arg(at)).ok_or_else(|| call.unfit(at, TIME_SPAN.name))
}

fn span_or_error(ticks: Option<i64>, call: &Call<'_>) -> MethodResult {
    ticks
        .map(|ticks| TimeSpan::from_ticks(ticks).into())
        .ok_or_else(|| call.throws("System.OverflowException", TOO_LONG))
}

fn span_from_unit(unit: i64, call: &Call<'_>) -> MethodResult {
    span_or_error(ticks_of(call.float(0)?, unit), call)
}

fn new(call: &mut Call<'_>) -> MethodResult {
    if call.args.len() < 2 {
        return span_or_error(Some(call.int(0)?), call);
    }
    let mut parts = [0; 5];
    // Three arguments begin with the hours, more with the days.
    for (at, part) in parts.iter_mut().skip(usize::from(call.args.len() < 4)).enumerate() {
        *part = call.int(at)?;
    }
    span_or_error(sum_of_parts(parts), call)
}
