//! Numbers and quantities as written.

use rust_decimal::Decimal;
use rust_decimal::prelude::ToPrimitive;

use super::{TimeSpan, Value, Width, same_name};

const SIZES: &[(&str, i64)] =
    &[("kb", 1 << 10), ("mb", 1 << 20), ("gb", 1 << 30), ("tb", 1 << 40), ("pb", 1 << 50)];

const RATES: &[(&str, i64)] =
    &[("kbps", 1_000), ("mbps", 1_000_000), ("gbps", 1_000_000_000), ("tbps", 1_000_000_000_000), ("bps", 1)];

const SUFFIXES: &[(&str, Width)] =
    &[("ul", Width::UInt64), ("uy", Width::Byte), ("l", Width::Int64), ("u", Width::UInt32)];

/// Reads `12`, `-0.5`, `1e3`, `0x1F`, `4GB`, `5L`, `1.5d`. A whole number too large for 64 bits is a Decimal or a Double.
pub fn parse_number(text: &str) -> Option<Value> {
    let (sign, digits) = match text.strip_prefix('-') {
        Some(rest) => (-1, rest),
        None => (1, text.strip_prefix('+').unwrap_or(text)),
    };
    if !digits.starts_with(|c: char| c.is_ascii_digit() || c == '.') {
        return None;
    }
    let lower = digits.to_ascii_lowercase();
    let size = SIZES.iter().find_map(|(name, size)| Some((lower.strip_suffix(name)?, *size)));
    let (text, size) = size.unwrap_or((&lower, 1));
    let typed = SUFFIXES.iter().find_map(|(name, width)| Some((text.strip_suffix(name)?, Some(*width))));
    let (text, width) = typed.unwrap_or((text, None));
    let exact = |text: &str| parse_decimal(text)?.checked_mul((sign * size).into()).map(Value::Decimal);
    let number = match text.split_at_checked(2) {
        Some(("0x", digits)) => parse_bit_pattern(digits, 16, width)?,
        Some(("0b", digits)) => parse_bit_pattern(digits, 2, width)?,
        _ if text.ends_with('d') => return exact(&text[..text.len() - 1]),
        _ => decimal(text)?,
    };
    let is_huge = matches!(number, Value::Float(_)) && !text.contains(['.', 'e']);
    let number = is_huge.then(|| exact(text)).flatten().unwrap_or_else(|| apply_scale(number, sign, size));
    match width {
        Some(width) => width.value(to_whole(&number)?),
        None => Some(number),
    }
}

/// The top bit of 32 or 64 is the sign: `0x80070005` is negative.
fn parse_bit_pattern(digits: &str, radix: u32, width: Option<Width>) -> Option<Value> {
    let bits = u64::from_str_radix(digits, radix).ok().filter(|_| !digits.starts_with('+'))?;
    Some(Value::Int(if width.is_none() && bits >> 32 == 0 { i64::from(bits as i32) } else { bits as i64 }))
}

/// Reads a Decimal and keeps its trailing zeros.
pub(crate) fn parse_decimal(text: &str) -> Option<Decimal> {
    // The library reads by recursion, a digit at a time.
    let number = decimal(text).filter(|_| text.len() <= 64)?;
    if text.contains('e') { to_decimal(&number) } else { text.parse().ok() }
}

fn decimal(text: &str) -> Option<Value> {
    let plain = text.chars().all(|c| c.is_ascii_digit() || matches!(c, '.' | 'e' | '+' | '-'));
    if !plain || text.is_empty() {
        return None;
    }
    match text.parse::<i64>() {
        Ok(whole) => Some(Value::Int(whole)),
        Err(_) => text.parse::<f64>().ok().filter(|f| f.is_finite()).map(Value::Float),
    }
}

fn apply_scale(number: Value, sign: i64, size: i64) -> Value {
    match number {
        Value::Int(whole) => match whole.checked_mul(sign * size) {
            Some(product) => Value::Int(product),
            None => Value::Float(sign as f64 * whole as f64 * size as f64),
        },
        Value::Float(f) => {
            let product = sign as f64 * f * size as f64;
            // 0.5GB is a whole number of bytes, as in PowerShell's [int] parameters.
            if size > 1 { whole_if_exact(product) } else { Value::Float(product) }
        }
        other => other,
    }
}

fn whole_if_exact(f: f64) -> Value {
    if f.fract() == 0.0 && f.abs() < 9e15 { Value::Int(f as i64) } else { Value::Float(f) }
}

/// The value as a number of its own type, when it is one or reads as one.
pub(crate) fn to_typed(value: &Value) -> Option<Value> {
    match value {
        Value::Null => Some(Value::Int(0)),
        Value::Bool(b) | Value::Switch(b) => Some(Value::Int(i64::from(*b))),
        Value::Char(c) => Some(u32::from(*c).into()),
        Value::Word(word) => Some(Value::Int(word.number())),
        Value::Str(text) if text.trim().is_empty() => Some(Value::Int(0)),
        Value::Str(text) => parse_number(text.trim()).or_else(|| parse_number(&ungrouped(text)?)),
        other => other.is_number().then(|| other.clone()),
    }
}

/// `1,234.5` without its commas, which may stand only before the point.
pub(crate) fn ungrouped(text: &str) -> Option<String> {
    let text = text.trim();
    let misplaced = text.starts_with(',') || text.split_once('.').is_some_and(|(_, rest)| rest.contains(','));
    (!misplaced).then(|| text.replace(',', ""))
}

/// The value as an `Int` or a `Float`, when it is a number or reads as one.
pub(crate) fn to_number(value: &Value) -> Option<Value> {
    Some(match to_typed(value)? {
        Value::Whole(Width::UInt64, bits) if bits < 0 => Value::Float(bits as u64 as f64),
        Value::Whole(_, number) => Value::Int(number),
        Value::Single(number) => Value::Float(number.into()),
        Value::Decimal(number) => Value::Float(number.to_string().parse().ok()?),
        plain => plain,
    })
}

/// The value as a whole number of any width; halves go to the even one.
pub(crate) fn to_whole(value: &Value) -> Option<i128> {
    match to_typed(value)? {
        Value::Decimal(number) => number.round().to_i128(),
        Value::Single(number) => to_whole(&Value::Float(number.into())),
        Value::Float(number) => (number.abs() < 1e30).then(|| number.round_ties_even() as i128),
        whole => whole.whole().map(|(_, number)| number),
    }
}

/// The value as a Decimal. A float is converted from its printed digits.
pub(crate) fn to_decimal(value: &Value) -> Option<Decimal> {
    match to_typed(value)? {
        Value::Decimal(number) => Some(number),
        Value::Float(number) if number.abs() < 1e-28 => Some(Decimal::ZERO),
        float @ (Value::Float(_) | Value::Single(_)) => {
            parse_decimal(&float.to_string().parse::<f64>().ok()?.to_string())
        }
        whole => Decimal::try_from_i128_with_scale(whole.whole()?.1, 0).ok(),
    }
}

pub fn to_float(value: &Value) -> Option<f64> {
    match to_number(value)? {
        Value::Int(i) => Some(i as f64),
        Value::Float(f) => Some(f),
        _ => None,
    }
}

/// The value as a whole number; halves go to the even one, as .NET rounds.
pub fn to_int(value: &Value) -> Option<i64> {
    match to_number(value)? {
        Value::Int(i) => Some(i),
        Value::Float(f) if f.abs() < i64::MAX as f64 => Some(f.round_ties_even() as i64),
        _ => None,
    }
}

/// The value as a count; the same on machines of every word size.
pub(crate) fn to_count(value: &Value) -> usize {
    let count = to_int(value).unwrap_or(0).clamp(0, i64::from(i32::MAX));
    usize::try_from(count).expect("a count of 31 bits fits every machine this runs on")
}

/// Bits per second from `1Gbps` or a plain number.
pub(crate) fn to_rate(value: &Value) -> Option<i64> {
    if let Value::Str(text) = value {
        let lower = text.trim().to_ascii_lowercase();
        let found = RATES.iter().find_map(|(name, size)| Some((lower.strip_suffix(name)?, *size)));
        if let Some((number, size)) = found {
            return match decimal(number)? {
                Value::Int(whole) => whole.checked_mul(size),
                Value::Float(f) => to_int(&Value::Float(f * size as f64)),
                _ => None,
            };
        }
    }
    to_int(value)
}

/// A span of time from `30s` or a plain number of seconds.
pub fn to_time_span(value: &Value) -> Option<TimeSpan> {
    match value {
        Value::Duration(span) => Some(*span),
        Value::Int(seconds) => seconds.checked_mul(1_000_000_000).map(TimeSpan::from_nanos),
        Value::Float(seconds) => TimeSpan::from_seconds(*seconds),
        // Too many days must not be read as a decimal number of seconds.
        Value::Str(text) if text.trim_end().ends_with(['d', 'D']) => TimeSpan::parse(text),
        Value::Str(text) => TimeSpan::parse(text).or_else(|| to_time_span(&parse_number(text.trim())?)),
        other if other.is_number() => to_time_span(&to_number(other)?),
        _ => None,
    }
}

/// True or false from a value that says so in words or numbers.
pub fn to_bool(value: &Value) -> Option<bool> {
    match value {
        Value::Bool(b) | Value::Switch(b) => Some(*b),
        Value::Int(i) | Value::Whole(_, i) => Some(*i != 0),
        Value::Str(text) if same_name(text, "true") => Some(true),
        Value::Str(text) if same_name(text, "false") => Some(false),
        _ => None,
    }
}

/// A float as .NET prints it: shortest form that reads back, with an exponent beyond 15 digits.
pub(crate) fn float_text(f: f64) -> String {
    if f.is_nan() {
        return "NaN".to_string();
    }
    if f.is_infinite() {
        return if f > 0.0 { "∞" } else { "-∞" }.to_string();
    }
    if f != 0.0 && !(1e-4..1e15).contains(&f.abs()) {
        let text = format!("{f:E}");
        let (mantissa, exponent) = text.split_once('E').unwrap_or((&text, "0"));
        let (sign, digits) = match exponent.strip_prefix('-') {
            Some(digits) => ('-', digits),
            None => ('+', exponent),
        };
        return format!("{mantissa}E{sign}{digits:0>2}");
    }
    format!("{f}")
}

/// A float as PowerShell prints it: with at most this many digits.
pub(crate) fn rounded_text(f: f64, digits: usize) -> String {
    let text = format!("{f:.*E}", digits - 1);
    match text.split_once('E') {
        Some((mantissa, exponent)) if exponent.parse().is_ok_and(|exponent: usize| exponent >= digits) => {
            format!("{}E+{exponent:0>2}", mantissa.trim_end_matches('0').trim_end_matches('.'))
        }
        _ => float_text(text.parse().unwrap_or(f)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(text: &str) -> Option<String> {
        parse_number(text).map(|value| value.to_string())
    }

    #[test]
    fn numbers_are_read_with_their_binary_suffixes() {
        for (text, expected) in [
            ("12", "12"),
            ("-3", "-3"),
            ("0.5", "0.5"),
            ("1e3", "1000"),
            ("0x1F", "31"),
            ("4GB", "4294967296"),
            ("1.5kb", "1536"),
            ("9223372036854775808", "9223372036854775808"),
        ] {
            assert_eq!(shown(text).as_deref(), Some(expected), "{text}");
        }
    }

    #[test]
    fn words_that_start_with_digits_are_not_numbers() {
        for text in
            ["30s", "1Gbps", "10.0.1.0/24", "1-2", "GB", ".", "0x", "1..5", "e3", "-", "0x-5", "1e999"]
        {
            assert_eq!(shown(text), None, "{text}");
        }
    }

    #[test]
    fn bit_rate_suffixes_are_powers_of_ten() {
        assert_eq!(to_rate(&"1Gbps".into()), Some(1_000_000_000));
        assert_eq!(to_rate(&"2.5Mbps".into()), Some(2_500_000));
        assert_eq!(to_rate(&Value::Int(64)), Some(64));
        assert_eq!(to_rate(&"fast".into()), None);
    }

    #[test]
    fn integer_conversion_rounds_halves_to_even() {
        assert_eq!(to_int(&Value::Float(2.5)), Some(2));
        assert_eq!(to_int(&Value::Float(3.5)), Some(4));
    }
}
