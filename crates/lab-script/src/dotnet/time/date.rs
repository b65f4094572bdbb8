//! `[datetime]`.

use lab_text::calendar::days_in_month;

use super::span::span_argument;
use super::{read, ticks_of, write};
use crate::dotnet::text::culture::{Culture, EN_US};
use crate::dotnet::text::{FORMAT_EXCEPTION, MethodResult, OUT_OF_RANGE};
use crate::dotnet::{Call, Class, computed, method};
use crate::value::{Width, Words};
use crate::{DateTime, ErrorRecord, TimeSpan, Value};

pub(super) static DAY_OF_WEEK: Words = Words {
    name: "System.DayOfWeek",
    words: &[
        ("Sunday", 0),
        ("Monday", 1),
        ("Tuesday", 2),
        ("Wednesday", 3),
        ("Thursday", 4),
        ("Friday", 5),
        ("Saturday", 6),
    ],
};

/// Kinds and styles are accepted and change nothing, since local time is UTC.
pub(super) static KIND: Words =
    Words { name: "System.DateTimeKind", words: &[("Unspecified", 0), ("Utc", 1), ("Local", 2)] };
pub(super) static STYLES: Words = Words {
    name: "System.Globalization.DateTimeStyles",
    words: &[
        ("None", 0),
        ("AllowWhiteSpaces", 7),
        ("AdjustToUniversal", 16),
        ("AssumeLocal", 32),
        ("AssumeUniversal", 64),
        ("RoundtripKind", 128),
    ],
};

pub(crate) const UNIX_EPOCH: DateTime = DateTime::new_year(1970);
const FILE_EPOCH: DateTime = DateTime::new_year(1601);
const OLE_EPOCH: DateTime = DateTime(DateTime::new_year(1900).0 - 2 * TimeSpan::DAY);
/// A cast has no clock to complete `'14:05'` or `'March 1'` from.
const TODAY_OF_CASTS: DateTime = crate::NoHost::NOW;

pub(crate) static DATE_TIME: Class = Class {
    name: "System.DateTime",
    short: &["datetime"],
    cast: |value| to_date(value, TODAY_OF_CASTS).map(Value::Date),
    properties: &[
        ("DateTime", |value| write::date(date(value)?, "F", &EN_US).map(Value::from)),
        ("Date", |value| Some(Value::Date(date(value)?.midnight()))),
        ("Day", |value| part(value, 2)),
        ("DayOfWeek", |value| Some(DAY_OF_WEEK.numbered(date(value)?.day_of_week()))),
        ("DayOfYear", |value| Some(date(value)?.day_of_year().into())),
        ("Hour", |value| part(value, 3)),
        ("Kind", |_| Some(KIND.numbered(0))),
        ("Millisecond", |value| Some((date(value)?.0 / TimeSpan::MILLISECOND % 1000).into())),
        ("Minute", |value| part(value, 4)),
        ("Month", |value| part(value, 1)),
        ("Second", |value| part(value, 5)),
        ("Ticks", |value| Width::Int64.value(date(value)?.0.into())),
        ("TimeOfDay", |value| Some(TimeSpan::from_ticks(date(value)?.0 % TimeSpan::DAY).into())),
        ("Year", |value| part(value, 0)),
    ],
    methods: &[
        method("Add", 1, 1, |call| date_or_error(this(call).plus(span_argument(call, 0)?), call)),
        method("AddDays", 1, 1, |call| add(this(call), TimeSpan::DAY, call)),
        method("AddHours", 1, 1, |call| add(this(call), TimeSpan::HOUR, call)),
        method("AddMinutes", 1, 1, |call| add(this(call), TimeSpan::MINUTE, call)),
        method("AddSeconds", 1, 1, |call| add(this(call), TimeSpan::SECOND, call)),
        method("AddMilliseconds", 1, 1, |call| add(this(call), TimeSpan::MILLISECOND, call)),
        method("AddTicks", 1, 1, |call| date_or_error(this(call).plus(call.int(0)?), call)),
        method("AddMonths", 1, 1, |call| date_or_error(this(call).plus_months(call.int(0)?), call)),
        method("AddYears", 1, 1, |call| {
            date_or_error(this(call).plus_months(call.int(0)?.saturating_mul(12)), call)
        }),
        method("Subtract", 1, 1, |call| match span_argument(call, 0) {
            Ok(ticks) => date_or_error(this(call).plus(ticks.saturating_neg()), call),
            Err(_) => Ok(TimeSpan::from_ticks(this(call).0 - argument(call, 0)?.0).into()),
        }),
        method("IsDaylightSavingTime", 0, 0, |_| Ok(false.into())),
        method("ToFileTime", 0, 0, |call| Ok((this(call).0 - FILE_EPOCH.0).into())),
        method("ToFileTimeUtc", 0, 0, |call| Ok((this(call).0 - FILE_EPOCH.0).into())),
        method("ToOADate", 0, 0, |call| {
            Ok(((this(call).0 - OLE_EPOCH.0) as f64 / TimeSpan::DAY as f64).into())
        }),
        method("ToLocalTime", 0, 0, |call| Ok(call.this.clone())),
        method("ToUniversalTime", 0, 0, |call| Ok(call.this.clone())),
        method("ToLongDateString", 0, 0, |call| Ok(write::date(this(call), "D", &EN_US).into())),
        method("ToLongTimeString", 0, 0, |call| Ok(write::date(this(call), "T", &EN_US).into())),
        method("ToShortDateString", 0, 0, |call| Ok(write::date(this(call), "d", &EN_US).into())),
        method("ToShortTimeString", 0, 0, |call| Ok(write::date(this(call), "t", &EN_US).into())),
    ],
    statics: &[
        computed("Now", |call| Ok(Value::Date(call.now))),
        computed("UtcNow", |call| Ok(Value::Date(call.now))),
        computed("Today", |call| Ok(Value::Date(call.now.midnight()))),
        computed("MinValue", |_| Ok(Value::Date(DateTime(0)))),
        computed("MaxValue", |_| Ok(Value::Date(DateTime::MAX))),
        computed("UnixEpoch", |_| Ok(Value::Date(UNIX_EPOCH))),
        method("new", 0, 3, new),
        method("new", 6, 8, new),
        method("Compare", 2, 2, |call| Ok(Value::Int(argument(call, 0)?.cmp(&argument(call, 1)?) as i64))),
        method("DaysInMonth", 2, 2, |call| match call.int(1)? {
            month @ 1..=12 => Ok(days_in_month(year(call)?, month).into()),
            _ => Err(call.throws(OUT_OF_RANGE, "Month must be between one and twelve. (Parameter 'month')")),
        }),
        method("IsLeapYear", 1, 1, |call| Ok((days_in_month(year(call)?, 2) == 29).into())),
        method("FromFileTime", 1, 1, |call| date_or_error(FILE_EPOCH.plus(call.int(0)?), call)),
        method("FromFileTimeUtc", 1, 1, |call| date_or_error(FILE_EPOCH.plus(call.int(0)?), call)),
        method("FromOADate", 1, 1, |call| add(OLE_EPOCH, TimeSpan::DAY, call)),
        method("SpecifyKind", 2, 2, |call| call.choice(1, &KIND).and(argument(call, 0)).map(Value::Date)),
        method("Parse", 1, 3, |call| {
            parse(call)?.ok_or_else(|| call.throws(FORMAT_EXCEPTION, read::parse_failure(&call.text(0))))
        }),
        method("ParseExact", 3, 4, |call| {
            parse_exact(call)?
                .ok_or_else(|| call.throws(FORMAT_EXCEPTION, read::not_recognized(&call.text(0))))
        }),
        method("TryParse", 2, 4, |call| {
            parse(call).and_then(|date| call.set_out_argument(date, Value::Date(DateTime(0))))
        }),
        method("TryParseExact", 5, 5, |call| {
            parse_exact(call).and_then(|date| call.set_out_argument(date, Value::Date(DateTime(0))))
        }),
    ],
};

/// The value as a date; what a text leaves out is taken from today.
pub(crate) fn to_date(value: &Value, today: DateTime) -> Option<DateTime> {
    match (value, value.whole()) {
        (Value::Date(date), _) => Some(*date),
        (_, Some((_, ticks))) => DateTime(0).plus(ticks.try_into().ok()?),
        (Value::Str(_) | Value::Float(_) | Value::Decimal(_), _) => {
            read::any_format(&value.to_string(), today, &EN_US)
        }
        _ => None,
    }
}

fn date(value: &Value) -> Option<DateTime> {
    if let Value::Date(date) = value { Some(*date) } else { None }
}

fn part(value: &Value, at: usize) -> Option<Value> {
    Some(date(value)?.parts()[at].into())
}

fn this(call: &Call<'_>) -> DateTime {
    date(call.this).unwrap_or_default()
}

fn argument(call: &Call<'_>, at: usize) -> Result<DateTime, ErrorRecord> {
    to_date(&call.arg(at), call.now).ok_or_else(|| call.unfit(at, DATE_TIME.name))
}

fn date_or_error(date: Option<DateTime>, call: &Call<'_>) -> MethodResult {
    const WHY: &str =
        "The added or subtracted value results in an un-representable DateTime. (Parameter 'value')";
    date.map(Value::Date).ok_or_else(|| call.throws(OUT_OF_RANGE, WHY))
}

fn add(date: DateTime, unit: i64, call: &Call<'_>) -> MethodResult {
    date_or_error(ticks_of(call.float(0)?, unit).and_then(|ticks| date.plus(ticks)), call)
}

fn new(call: &mut Call<'_>) -> MethodResult {
    if call.args.len() < 3 {
        return date_or_error(DateTime(0).plus(call.int(0)?), call);
    }
    let mut parts = [0; 6];
    for (at, part) in parts.iter_mut().enumerate() {
        *part = call.int(at)?;
    }
    // The seventh may also be a kind.
    let milliseconds = if call.arg(6).is_number() { call.int(6)? } else { 0 };
    if !(0..1_000).contains(&milliseconds) {
        return Err(call.throws(
            OUT_OF_RANGE,
            "Valid values are between 0 and 999, inclusive. (Parameter 'millisecond')",
        ));
    }
    let date = DateTime::from_parts(parts)
        .and_then(|date| date.plus(milliseconds.checked_mul(TimeSpan::MILLISECOND)?));
    date.map(Value::Date).ok_or_else(|| {
        parts[3..].fill(0);
        let wrong =
            DateTime::from_parts(parts).map_or("Year, Month, and Day", |_| "Hour, Minute, and Second");
        call.throws(OUT_OF_RANGE, format!("{wrong} parameters describe an un-representable DateTime."))
    })
}

fn parse(call: &mut Call<'_>) -> Result<Option<Value>, ErrorRecord> {
    Ok(read::any_format(&call.read(0)?, call.now, Culture::first_in(call.args).unwrap_or(&EN_US))
        .map(Value::Date))
}

fn parse_exact(call: &mut Call<'_>) -> Result<Option<Value>, ErrorRecord> {
    // Pays for all formats at once.
    call.read(1)?;
    let (text, culture) = (call.read(0)?, Culture::first_in(call.args).unwrap_or(&EN_US));
    let formats = call.arg(1).into_items();
    Ok(formats
        .iter()
        .find_map(|format| read::exact(&text, format.as_str()?, call.now, culture))
        .map(Value::Date))
}

fn year(call: &Call<'_>) -> Result<i64, ErrorRecord> {
    match call.int(0)? {
        year @ 1..=9999 => Ok(year),
        _ => Err(call.throws(OUT_OF_RANGE, "Year must be between 1 and 9999. (Parameter 'year')")),
    }
}
