//! The classes of numbers: casts, `Parse` and limits.

use rust_decimal::Decimal;

use super::cast::{failed, impossible};
use super::text::culture::Culture;
use super::{Call, Class, Method, Outcome, computed, failure, math, method};
use crate::error::ErrorRecord;
use crate::value::number::{parse_decimal, to_decimal, to_float, to_int, to_typed, to_whole, ungrouped};
use crate::value::{Value, Width};

/// The whole numbers in the order of [`Width`], then the others.
pub(super) static ALL: [Class; 11] = [
    integer_class("System.SByte", &["sbyte"], |v| Width::SByte.value(to_whole(v)?)),
    integer_class("System.Byte", &["byte"], |v| Width::Byte.value(to_whole(v)?)),
    integer_class("System.Int16", &["short"], |v| Width::Int16.value(to_whole(v)?)),
    integer_class("System.UInt16", &["ushort"], |v| Width::UInt16.value(to_whole(v)?)),
    integer_class("System.Int32", &["int"], |v| Width::Int32.value(to_whole(v)?)),
    integer_class("System.UInt32", &["uint"], |v| Width::UInt32.value(to_whole(v)?)),
    integer_class("System.Int64", &["long"], |v| Width::Int64.value(to_whole(v)?)),
    integer_class("System.UInt64", &["ulong"], |v| Width::UInt64.value(to_whole(v)?)),
    Class {
        short: &["float"],
        cast: |v| Some(Value::Single(float(v)? as f32)),
        statics: OF_FLOATS,
        ..Class::new("System.Single")
    },
    Class {
        short: &["double"],
        cast: |v| float(v).map(Value::Float),
        statics: OF_FLOATS,
        ..Class::new("System.Double")
    },
    Class { short: &["decimal"], cast: decimal, statics: OF_DECIMALS, ..Class::new("System.Decimal") },
];

const fn integer_class(
    name: &'static str,
    short: &'static [&'static str],
    cast: fn(&Value) -> Option<Value>,
) -> Class {
    Class { short, cast, statics: &[MIN_VALUE, MAX_VALUE, PARSE, TRY_PARSE], ..Class::new(name) }
}

const MIN_VALUE: Method = computed("MinValue", |c| Ok(limits(c).0));
const MAX_VALUE: Method = computed("MaxValue", |c| Ok(limits(c).1));
const PARSE: Method = method("Parse", 1, 3, |c| parse(c, c.owner().class()));
const TRY_PARSE: Method =
    method("TryParse", 2, 4, |c| c.set_out_argument(parse(c, c.owner().class()).ok(), c.owner().blank()));

const OF_FLOATS: &[Method] = &[
    MIN_VALUE,
    MAX_VALUE,
    PARSE,
    TRY_PARSE,
    computed("Epsilon", |_| Ok(f64::from_bits(1).into())),
    computed("NaN", |_| Ok(f64::NAN.into())),
    computed("NegativeInfinity", |_| Ok(f64::NEG_INFINITY.into())),
    computed("PositiveInfinity", |_| Ok(f64::INFINITY.into())),
    method("IsFinite", 1, 1, |c| Ok(c.float(0)?.is_finite().into())),
    method("IsInfinity", 1, 1, |c| Ok(c.float(0)?.is_infinite().into())),
    method("IsNaN", 1, 1, |c| Ok(c.float(0)?.is_nan().into())),
    method("IsNegativeInfinity", 1, 1, |c| Ok((c.float(0)? == f64::NEG_INFINITY).into())),
    method("IsPositiveInfinity", 1, 1, |c| Ok((c.float(0)? == f64::INFINITY).into())),
];

const OF_DECIMALS: &[Method] = &[
    MIN_VALUE,
    MAX_VALUE,
    PARSE,
    TRY_PARSE,
    math::CEILING,
    math::FLOOR,
    math::ROUND,
    math::TRUNCATE,
    computed("One", |_| Ok(Value::Decimal(Decimal::ONE))),
    computed("Zero", |_| Ok(Value::Decimal(Decimal::ZERO))),
];

fn float(value: &Value) -> Option<f64> {
    to_float(value).or_else(|| {
        value.as_str().filter(|text| matches!(*text, "NaN" | "Infinity" | "-Infinity"))?.parse().ok()
    })
}

fn decimal(value: &Value) -> Option<Value> {
    let written = value.as_str().and_then(|text| parse_decimal(&ungrouped(text)?));
    written.or_else(|| to_decimal(value)).map(Value::Decimal)
}

fn limits(call: &Call<'_>) -> (Value, Value) {
    let zero = call.owner().blank();
    match (zero.whole(), zero) {
        (Some((width, _)), _) => (width.wrapped(width.least()), width.wrapped(width.most())),
        (_, Value::Single(_)) => (Value::Single(f32::MIN), Value::Single(f32::MAX)),
        (_, Value::Decimal(_)) => (Value::Decimal(Decimal::MIN), Value::Decimal(Decimal::MAX)),
        _ => (f64::MIN.into(), f64::MAX.into()),
    }
}

/// The class of a number; Int32 for anything else.
pub(super) fn class_of(value: &Value) -> &'static Class {
    let [wholes @ .., single, double, decimal] = &ALL;
    match value {
        Value::Single(_) => single,
        Value::Float(_) => double,
        Value::Decimal(_) => decimal,
        _ => &wholes[value.whole().map_or(Width::Int32, |(width, _)| width) as usize],
    }
}

pub(super) fn is_class(class: &Class) -> bool {
    ALL.as_ptr_range().contains(&std::ptr::from_ref(class))
}

pub(super) fn width_of(class: &Class) -> Option<Width> {
    Some((class.cast)(&Value::Null)?.whole()?.0)
}

pub(super) fn cast(class: &Class, value: &Value) -> Outcome {
    (class.cast)(value).ok_or_else(|| refusal(class, value))
}

/// The value as a number of the same type as another.
pub(crate) fn cast_like(model: &Value, value: &Value) -> Outcome {
    cast(class_of(model), value)
}

/// `[int]value`.
pub(crate) fn int32(value: &Value) -> Outcome<i64> {
    to_int(value)
        .filter(|number| i32::try_from(*number).is_ok())
        .ok_or_else(|| refusal(&ALL[Width::Int32 as usize], value))
}

fn refusal(class: &Class, value: &Value) -> ErrorRecord {
    let id = match (value, class.name) {
        (Value::Str(_), "System.Double" | "System.Single") => "InvalidCastFromStringToDoubleOrSingle",
        (Value::Str(_), "System.Decimal") => "InvalidCastFromStringToDecimal",
        (Value::Str(_), _) => "InvalidCastFromStringToInteger",
        _ => "InvalidCastIConvertible",
    };
    let cause = match (to_typed(value), value) {
        (Some(_), _) => failure("System.OverflowException", too_large(class)),
        (None, Value::Str(text)) => failure("System.FormatException", bad_format_message(text)),
        (None, _) => return impossible(value, class.name),
    };
    failed(id, value, class.name, cause)
}

pub(super) fn too_large(class: &Class) -> String {
    let (article, name) = match class.name.trim_start_matches("System.") {
        "Byte" => ("an", "unsigned byte"),
        "SByte" => ("a", "signed byte"),
        name => (if name.starts_with('I') { "an" } else { "a" }, name),
    };
    format!("Value was either too large or too small for {article} {name}.")
}

fn bad_format_message(text: &str) -> String {
    format!("The input string '{text}' was not in a correct format.")
}

/// Reads the first argument as .NET does, which is stricter than a cast: no `1GB`, and no fraction in a whole number.
pub(super) fn parse(call: &Call<'_>, class: &Class) -> Outcome {
    let text = match Culture::first_in(call.args).filter(|culture| culture.point != ".") {
        Some(culture) => call.text(0).replace(culture.group, "").replace(culture.point, "."),
        None => call.text(0),
    };
    let style = call.args.get(1).filter(|style| matches!(style, Value::Word(_) | Value::Str(_)));
    if style.is_some_and(|style| style.to_string().contains("Hex")) {
        return parse_digits(call, class, 16);
    }
    let is_number = if width_of(class).is_some() && style.is_none() {
        text.trim().parse::<i128>().is_ok()
    } else {
        ungrouped(&text).is_some_and(|text| text.parse::<f64>().is_ok())
    };
    if !is_number {
        return Err(call.throws("System.FormatException", bad_format_message(&text)));
    }
    (class.cast)(&text.into()).ok_or_else(|| call.throws("System.OverflowException", too_large(class)))
}

/// Reads the first argument as the bits of a whole number.
pub(super) fn parse_digits(call: &Call<'_>, class: &Class, radix: u32) -> Outcome {
    let text = call.text(0).to_ascii_lowercase();
    let digits = text.strip_prefix("0x").filter(|_| radix == 16).unwrap_or(text.trim());
    let bits = i128::from_str_radix(digits, radix)
        .map_err(|_| call.throws("System.FormatException", "Could not find any recognizable digits."))?;
    let width = width_of(class).filter(|width| bits >> width.bits() == 0);
    width
        .map(|width| width.wrapped(bits))
        .ok_or_else(|| call.throws("System.OverflowException", too_large(class)))
}
