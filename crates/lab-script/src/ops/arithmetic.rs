//! `+ - * / %` and `..`. The type of the left operand selects the operation.

use rust_decimal::Decimal;

use super::{BinaryOp, operands, time};
use crate::dotnet::{RUNTIME, Type, failure, maps, numbers};
use crate::error::{Category, ErrorRecord};
use crate::meter::Meter;
use crate::value::number::{to_decimal, to_float, to_int, to_typed};
use crate::value::{List, Map, Shared, Value, Width};

pub(super) fn arithmetic(
    op: BinaryOp,
    left: &Value,
    right: &Value,
    meter: &mut Meter,
) -> Result<Value, ErrorRecord> {
    match (op, left, right) {
        (BinaryOp::Add, Value::Null, _) => Ok(right.clone()),
        (BinaryOp::Multiply, Value::Null, _) => Ok(Value::Null),
        (BinaryOp::Add, Value::Str(text), _) => concat(text, right, meter),
        (BinaryOp::Add, Value::Char(c), _) => concat(&c.to_string(), right, meter),
        (BinaryOp::Add, Value::Word(word), _) if word.appends(right) => concat(word.word(), right, meter),
        (BinaryOp::Add, Value::List(_), _) => {
            let mut items = operands(left, meter)?;
            items.extend(operands(right, meter)?);
            Ok(Value::list(items))
        }
        (BinaryOp::Add, Value::Map(map), _) => merge(&map.borrow(), right, meter),
        (BinaryOp::Multiply, Value::Str(text), _) => {
            let times = times(right)?;
            meter.text(text.len().saturating_mul(times))?;
            Ok(text.repeat(times).into())
        }
        (BinaryOp::Multiply, Value::List(list), _) => repeat(&list.borrow(), times(right)?, meter),
        (_, Value::Duration(_) | Value::Date(_), _) | (_, _, Value::Duration(_)) => {
            time::arithmetic(op, left, right)
        }
        (BinaryOp::Add | BinaryOp::Subtract, Value::Word(word), _) => {
            let right = word.number_of(right).map_or_else(|| right.clone(), Value::Int);
            let number = with_numbers(op, left, &right)?;
            Ok(to_int(&number).map_or(number, |number| word.of.value(number)))
        }
        _ => with_numbers(op, left, right),
    }
}

fn concat(text: &str, right: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    let right = right.to_string();
    meter.text(text.len() + right.len())?;
    Ok([text, &right].concat().into())
}

fn repeat(list: &List, times: usize, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    meter.charge(list.items.len() as u64 * times as u64)?;
    let items = list.items.iter().cycle().take(list.items.len() * times).cloned().collect();
    Ok(Value::List(Shared::new(List { of: list.of.clone().filter(Type::is_array), ..List::array(items) })))
}

fn merge(map: &Map, right: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    let Value::Map(more) = right else {
        return Err(ErrorRecord::wrong_type(
            "AddHashTableToNonHashTable",
            "A hash table can only be added to another hash table.",
        ));
    };
    let mut merged = if maps::is_ordered(map) { Map::ordered() } else { Map::new() };
    for (key, value) in map.entries().iter().chain(more.borrow().entries()) {
        if let Some(why) = maps::duplicate(&merged, key) {
            return Err(failure("System.ArgumentException", why));
        }
        maps::charge_key(key, meter)?;
        merged.set(key.clone(), value.clone());
    }
    Ok(merged.into())
}

fn times(right: &Value) -> Result<usize, ErrorRecord> {
    let times = numbers::int32(right)?;
    usize::try_from(times).map_err(|_| {
        let why = format!("times ('{times}') must be a non-negative value. (Parameter 'times')");
        failure("System.ArgumentOutOfRangeException", why)
    })
}

/// The error for a type that lacks the operator.
pub(super) fn undefined(op: BinaryOp, value: &Value) -> ErrorRecord {
    let name = match op {
        BinaryOp::Add => "Addition",
        BinaryOp::Subtract => "Subtraction",
        BinaryOp::Multiply => "Multiply",
        BinaryOp::Divide => "Division",
        BinaryOp::BitAnd => "BitwiseAnd",
        BinaryOp::BitOr => "BitwiseOr",
        BinaryOp::BitXor => "ExclusiveOr",
        BinaryOp::ShiftLeft => "LeftShift",
        BinaryOp::ShiftRight => "RightShift",
        _ => "Modulus",
    };
    let of = value.type_name().replace("PSCustomObject", "PSObject");
    let message =
        format!("Method invocation failed because [{of}] does not contain a method named 'op_{name}'.");
    let error = ErrorRecord::mistake(Category::InvalidOperation, "MethodNotFound", message);
    match (op, value) {
        (BinaryOp::Add, Value::Object(_)) => {
            error.hint("To collect objects, start with an array: $all = @().")
        }
        _ => error,
    }
}

/// An operand as a number. The other operand decides which type an error names.
pub(super) fn number(op: BinaryOp, value: &Value, other: &Value) -> Result<Value, ErrorRecord> {
    match (to_typed(value), value) {
        (Some(number), _) => Ok(number),
        (None, Value::Str(_)) => numbers::cast_like(other, value)
            .map_err(|error| ErrorRecord { id: "InvalidCastToNumber".into(), ..error }),
        (None, _) => Err(undefined(op, value)),
    }
}

pub(super) fn with_numbers(op: BinaryOp, left: &Value, right: &Value) -> Result<Value, ErrorRecord> {
    let (left, right) = (number(op, left, right)?, number(op, right, left)?);
    if let (Some(a), Some(b)) = (left.whole(), right.whole()) {
        return with_integers(op, common_width(a, b), a.1, b.1);
    }
    if matches!(left, Value::Decimal(_)) || matches!(right, Value::Decimal(_)) {
        let (a, b) = to_decimal(&left).zip(to_decimal(&right)).ok_or_else(decimal_overflow)?;
        return with_decimals(op, a, b);
    }
    Ok(with_floats(op, to_float(&left).unwrap_or_default(), to_float(&right).unwrap_or_default()))
}

/// The type in which two whole numbers are combined.
pub(super) fn common_width(a: (Width, i128), b: (Width, i128)) -> Width {
    let width = a.0.max(b.0).max(Width::Int32);
    if !width.is_signed() && a.1.min(b.1) < 0 { Width::Int64 } else { width }
}

fn with_floats(op: BinaryOp, a: f64, b: f64) -> Value {
    Value::Float(match op {
        BinaryOp::Add => a + b,
        BinaryOp::Subtract => a - b,
        BinaryOp::Multiply => a * b,
        BinaryOp::Divide => a / b,
        _ => a % b,
    })
}

/// Whole numbers stay whole where they can; what does not fit becomes a Double.
fn with_integers(op: BinaryOp, width: Width, a: i128, b: i128) -> Result<Value, ErrorRecord> {
    let exact = match op {
        BinaryOp::Add => Some(a + b),
        BinaryOp::Subtract => Some(a - b),
        BinaryOp::Multiply => a.checked_mul(b),
        _ if b == 0 => return Err(divided_by_zero()),
        BinaryOp::Divide => (a % b == 0).then(|| a / b),
        _ => Some(a % b),
    };
    Ok(exact.and_then(|exact| width.value(exact)).unwrap_or_else(|| with_floats(op, a as f64, b as f64)))
}

fn with_decimals(op: BinaryOp, a: Decimal, b: Decimal) -> Result<Value, ErrorRecord> {
    // The library differs from .NET in the trailing zeros that it keeps.
    let widest = a.scale().max(b.scale());
    let (result, places) = match op {
        BinaryOp::Add => (a.checked_add(b), widest),
        BinaryOp::Subtract => (a.checked_sub(b), widest),
        BinaryOp::Multiply => (a.checked_mul(b), a.scale() + b.scale()),
        _ if b.is_zero() => return Err(divided_by_zero()),
        BinaryOp::Divide => (a.checked_div(b), a.scale().saturating_sub(b.scale())),
        _ => (a.checked_rem(b), if a.abs() < b.abs() { a.scale() } else { widest }),
    };
    let mut result = result.ok_or_else(decimal_overflow)?.normalize();
    result.rescale(places.clamp(result.scale(), Decimal::MAX_SCALE));
    Ok(Value::Decimal(result))
}

fn decimal_overflow() -> ErrorRecord {
    failure("System.OverflowException", "Value was either too large or too small for a Decimal.")
        .exception(RUNTIME)
}

fn divided_by_zero() -> ErrorRecord {
    ErrorRecord::mistake(Category::NotSpecified, "DivideByZero", "Attempted to divide by zero.")
        .exception("System.DivideByZeroException")
        .exception(RUNTIME)
}

/// `a..b` of numbers or letters, upwards or downwards.
pub(super) fn range(left: &Value, right: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    let letters = letter(left).zip(letter(right));
    let (first, last) = match letters {
        Some(ends) => ends,
        None => (numbers::int32(left)?, numbers::int32(right)?),
    };
    meter.charge(first.abs_diff(last))?;
    let codes = (0..=(last - first).abs()).map(|step| first + step * (last - first).signum());
    Ok(Value::list(match letters {
        Some(_) => codes.filter_map(|code| char::from_u32(code as u32)).map(Value::Char).collect(),
        None => codes.map(Value::Int).collect(),
    }))
}

fn letter(value: &Value) -> Option<i64> {
    match value {
        Value::Char(c) => Some(*c as i64),
        Value::Str(text) => text.parse().ok().filter(|c: &char| !c.is_ascii_digit()).map(|c| c as i64),
        _ => None,
    }
}
