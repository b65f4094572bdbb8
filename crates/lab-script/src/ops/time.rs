//! Arithmetic of dates and spans of time.

use super::BinaryOp;
use super::arithmetic::{undefined, with_numbers};
use crate::dotnet::{failure, time};
use crate::error::{Category, ErrorRecord};
use crate::value::number::{to_int, to_time_span};
use crate::value::{DateTime, TimeSpan, Value};

pub(super) fn arithmetic(op: BinaryOp, left: &Value, right: &Value) -> Result<Value, ErrorRecord> {
    let sign = if op == BinaryOp::Subtract { -1 } else { 1 };
    let nanos = |value: &Value| {
        to_time_span(value).map(TimeSpan::wide_nanos).ok_or_else(|| time_span_conversion_error(value))
    };
    match (op, left, right) {
        (BinaryOp::Subtract, Value::Date(a), Value::Date(b)) => span(i128::from(a.0 - b.0) * 100),
        (BinaryOp::Add | BinaryOp::Subtract, Value::Date(date), _) => {
            // Beside a date a plain number counts ticks, as in PowerShell; beside a span it counts seconds.
            let span = (time::TIME_SPAN.cast)(right);
            add_ticks(*date, sign * nanos(span.as_ref().unwrap_or(right))? / 100)
        }
        (BinaryOp::Add | BinaryOp::Subtract, ..) => span(nanos(left)? + sign * nanos(right)?),
        (BinaryOp::Divide, Value::Duration(a), Value::Duration(b)) => Ok((a.seconds() / b.seconds()).into()),
        (BinaryOp::Multiply | BinaryOp::Divide, Value::Duration(span), by)
        | (BinaryOp::Multiply, by, Value::Duration(span)) => {
            let ticks = with_numbers(op, &Value::Float(span.seconds() * 1e7), by)?;
            self::span(i128::from(to_int(&ticks).ok_or_else(too_long)?) * 100)
        }
        _ => Err(ErrorRecord { id: "OperatorNotDefined".into(), ..undefined(op, left) }),
    }
}

fn add_ticks(date: DateTime, ticks: i128) -> Result<Value, ErrorRecord> {
    match i64::try_from(ticks).ok().and_then(|ticks| date.plus(ticks)) {
        Some(date) => Ok(Value::Date(date)),
        None => Err(failure(
            "System.ArgumentOutOfRangeException",
            "The added or subtracted value results in an un-representable DateTime.",
        )),
    }
}

fn span(nanos: i128) -> Result<Value, ErrorRecord> {
    TimeSpan::from_wide_nanos(nanos).map(Value::from).ok_or_else(too_long)
}

fn too_long() -> ErrorRecord {
    ErrorRecord::mistake(
        Category::InvalidArgument,
        "TimeOverflow",
        "TimeSpan overflowed because the duration is too long.",
    )
    .exception("System.OverflowException")
}

fn time_span_conversion_error(value: &Value) -> ErrorRecord {
    let message = format!("Cannot convert value \"{value}\" to type \"System.TimeSpan\".");
    ErrorRecord::wrong_type("MethodArgumentConversionInvalidCastArgument", message)
        .exception("System.Management.Automation.MethodException")
}
