//! `[math]`.

use std::f64::consts;

use rust_decimal::RoundingStrategy::{
    self, MidpointAwayFromZero, MidpointNearestEven, ToNegativeInfinity, ToPositiveInfinity, ToZero,
};

use super::{Call, Class, Method, Outcome, Type, computed, enums, method, numbers};
use crate::ops::{BinaryOp, Case, UnaryOp, binary, sort_order, unary};
use crate::value::number::{to_decimal, to_int, to_typed};
use crate::value::{Value, Width};

pub(super) const CEILING: Method = method("Ceiling", 1, 1, |c| round_with(c, 0, ToPositiveInfinity));
pub(super) const FLOOR: Method = method("Floor", 1, 1, |c| round_with(c, 0, ToNegativeInfinity));
pub(super) const ROUND: Method = method("Round", 1, 3, round);
pub(super) const TRUNCATE: Method = method("Truncate", 1, 1, |c| round_with(c, 0, ToZero));

pub(super) static MATH: Class = Class {
    statics: &[
        CEILING,
        FLOOR,
        ROUND,
        TRUNCATE,
        computed("E", |_| Ok(consts::E.into())),
        computed("PI", |_| Ok(consts::PI.into())),
        computed("Tau", |_| Ok(consts::TAU.into())),
        method("Abs", 1, 1, |c| {
            if c.float(0)? < 0.0 { unary(UnaryOp::Minus, &c.arg(0), c.meter) } else { number(c, 0) }
        }),
        method("Max", 2, 2, |c| Ok(min_and_max(c)?.1)),
        method("Min", 2, 2, |c| Ok(min_and_max(c)?.0)),
        method("Clamp", 3, 3, clamp),
        method("Sign", 1, 1, sign),
        method("BigMul", 2, 2, |c| Ok(Width::Int64.wrapped(i128::from(c.int(0)?) * i128::from(c.int(1)?)))),
        method("DivRem", 3, 3, divide),
        method("Pow", 2, 2, |c| of_two(c, libm::pow)),
        method("IEEERemainder", 2, 2, |c| of_two(c, libm::remainder)),
        method("Atan2", 2, 2, |c| of_two(c, libm::atan2)),
        method("Log", 2, 2, |c| of_two(c, |number, base| libm::log(number) / libm::log(base))),
        method("Log", 1, 1, |c| of_one(c, libm::log)),
        method("Log10", 1, 1, |c| of_one(c, libm::log10)),
        method("Log2", 1, 1, |c| of_one(c, libm::log2)),
        method("Exp", 1, 1, |c| of_one(c, libm::exp)),
        method("Sqrt", 1, 1, |c| of_one(c, libm::sqrt)),
        method("Cbrt", 1, 1, |c| of_one(c, libm::cbrt)),
        method("Sin", 1, 1, |c| of_one(c, libm::sin)),
        method("Cos", 1, 1, |c| of_one(c, libm::cos)),
        method("Tan", 1, 1, |c| of_one(c, libm::tan)),
        method("Asin", 1, 1, |c| of_one(c, libm::asin)),
        method("Acos", 1, 1, |c| of_one(c, libm::acos)),
        method("Atan", 1, 1, |c| of_one(c, libm::atan)),
        method("Sinh", 1, 1, |c| of_one(c, libm::sinh)),
        method("Cosh", 1, 1, |c| of_one(c, libm::cosh)),
        method("Tanh", 1, 1, |c| of_one(c, libm::tanh)),
    ],
    ..Class::new("System.Math")
};

fn of_one(call: &Call<'_>, function: fn(f64) -> f64) -> Outcome {
    Ok(function(call.float(0)?).into())
}

fn of_two(call: &Call<'_>, function: fn(f64, f64) -> f64) -> Outcome {
    Ok(function(call.float(0)?, call.float(1)?).into())
}

fn number(call: &Call<'_>, at: usize) -> Outcome {
    to_typed(&call.arg(at)).ok_or_else(|| call.unfit(at, "System.Double"))
}

/// PowerShell chooses the overload by a whole first argument, so `Max(0, 2.7)` is 3.
fn min_and_max(call: &Call<'_>) -> Outcome<(Value, Value)> {
    let (first, second) = (number(call, 0)?, number(call, 1)?);
    let rounds = matches!((&first, &second), (Value::Int(_), Value::Float(_)));
    let second = if rounds { numbers::cast_like(&first, &second).unwrap_or(second) } else { second };
    Ok(in_order(first, second))
}

/// The smaller and the larger number, in the wider of their types.
fn in_order(a: Value, b: Value) -> (Value, Value) {
    let wider = match (a.whole(), b.whole()) {
        (Some(x), Some(y)) if x.0 >= y.0 => &a,
        (Some(_), _) => &b,
        (None, _) => &a,
    };
    let [a, b] = [&a, &b].map(|number| numbers::cast_like(wider, number).unwrap_or_else(|_| number.clone()));
    if sort_order(&a, &b, Case::Ignored).is_gt() { (b, a) } else { (a, b) }
}

fn divide(call: &mut Call<'_>) -> Outcome {
    let (a, b) = (call.int(0)?, call.int(1)?);
    let rest = binary(BinaryOp::Remainder, &a.into(), &b.into(), call.meter)?;
    call.set_out_argument(Some(rest), Value::Null)?;
    Ok(a.checked_div(b).into())
}

fn round(call: &mut Call<'_>) -> Outcome {
    let is_mode = |value: &Value| matches!(value, Value::Word(_)) || to_int(value).is_none();
    let (places, mode) = match call.args {
        [_, mode] if is_mode(mode) => (0, mode),
        [_, _, mode] => (call.int(1)?, mode),
        _ => (call.int(1)?, &Value::Int(0)),
    };
    let strategy = match to_int(&Type::of_words(&enums::MIDPOINT_ROUNDING).cast(mode, call.meter)?) {
        Some(1) => MidpointAwayFromZero,
        Some(2) => ToZero,
        Some(3) => ToNegativeInfinity,
        Some(4) => ToPositiveInfinity,
        _ => MidpointNearestEven,
    };
    let most = if matches!(call.arg(0), Value::Decimal(_)) { 28 } else { 15 };
    if !(0..=most).contains(&places) {
        let why = format!("Rounding digits must be between 0 and {most}, inclusive. (Parameter 'digits')");
        return Err(call.throws("System.ArgumentOutOfRangeException", why));
    }
    round_with(call, places as u32, strategy)
}

fn round_with(call: &Call<'_>, places: u32, strategy: RoundingStrategy) -> Outcome {
    let given = call.arg(0);
    if (matches!(given, Value::Decimal(_)) || call.owner().class().name == "System.Decimal")
        && let Some(exact) = to_decimal(&given)
    {
        return Ok(Value::Decimal(exact.round_dp_with_strategy(places, strategy)));
    }
    let whole = match strategy {
        MidpointAwayFromZero => f64::round,
        ToZero => f64::trunc,
        ToNegativeInfinity => f64::floor,
        ToPositiveInfinity => f64::ceil,
        _ => f64::round_ties_even,
    };
    // Scale first to get the same rounding error as .NET: 2.345 becomes 2.35.
    let (number, scale) = (call.float(0)?, 10_u64.pow(places) as f64);
    Ok(Value::Float(if number.abs() < 1e16 { whole(number * scale) / scale } else { number }))
}

fn clamp(call: &mut Call<'_>) -> Outcome {
    let (least, most) = (number(call, 1)?, number(call, 2)?);
    if call.float(1)? > call.float(2)? {
        return Err(
            call.throws("System.ArgumentException", format!("'{least}' cannot be greater than {most}."))
        );
    }
    Ok(in_order(in_order(number(call, 0)?, least).1, most).0)
}

fn sign(call: &mut Call<'_>) -> Outcome {
    let why = "Function does not accept floating point Not-a-Number values.";
    let sign =
        call.float(0)?.partial_cmp(&0.0).ok_or_else(|| call.throws("System.ArithmeticException", why))?;
    Ok(Value::Int(sign as i64))
}
