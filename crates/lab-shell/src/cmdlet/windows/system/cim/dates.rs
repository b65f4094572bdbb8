//! Dates as `Get-WmiObject` writes them: `20260105140500.000000+000`, with the minutes east of UTC at the end.

use lab_script::dotnet::{Call, Class, Type, method};
use lab_script::{DateTime, TimeSpan};

use crate::cmdlet::prelude::*;

const TICKS_PER_MICROSECOND: i64 = 10;

pub(super) static CONVERTER: Class = Class {
    statics: &[method("ToDateTime", 1, 1, to_date), method("ToDmtfDateTime", 1, 1, to_text)],
    ..Class::new("System.Management.ManagementDateTimeConverter")
};

pub(super) fn text(date: DateTime) -> String {
    let [year, month, day, hour, minute, second] = date.parts();
    let micros = date.0 % TimeSpan::SECOND / TICKS_PER_MICROSECOND;
    format!("{year:04}{month:02}{day:02}{hour:02}{minute:02}{second:02}.{micros:06}+000")
}

pub(super) fn parse(text: &str) -> Option<DateTime> {
    let number = |from: usize, to: usize| text.get(from..to)?.parse::<i64>().ok();
    let parts =
        [number(0, 4)?, number(4, 6)?, number(6, 8)?, number(8, 10)?, number(10, 12)?, number(12, 14)?];
    let ticks = number(15, 21)? * TICKS_PER_MICROSECOND - number(21, 25)? * 60 * TimeSpan::SECOND;
    DateTime::from_parts(parts)?.plus(ticks)
}

pub(super) fn to_date(call: &mut Call<'_>) -> Result<Value, ErrorRecord> {
    let why = "The argument is not a WMI date, such as 20260105140500.000000+000.";
    let date = parse(&call.text(0)).ok_or_else(|| call.throws("System.ArgumentOutOfRangeException", why))?;
    Ok(Value::Date(date))
}

pub(super) fn to_text(call: &mut Call<'_>) -> Result<Value, ErrorRecord> {
    match Type::known("datetime").cast(&call.arg(0), call.meter)? {
        Value::Date(date) => Ok(text(date).into()),
        _ => Err(call.unfit(0, "System.DateTime")),
    }
}
