//! `-band`, `-bor`, `-bxor`, `-bnot`, `-shl` and `-shr`.

use super::BinaryOp;
use super::arithmetic::{common_width, number, undefined};
use crate::dotnet::{Type, numbers};
use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::value::number::to_whole;
use crate::value::{Value, Width};

fn integer_operand(op: BinaryOp, value: &Value) -> Result<(Width, i128), ErrorRecord> {
    let number = number(op, value, &Value::Null)?;
    let rounded = || {
        let bits = to_whole(&number)?;
        let is_combined = matches!(op, BinaryOp::BitAnd | BinaryOp::BitOr | BinaryOp::BitXor);
        if is_combined { Some((Width::UInt64, bits)) } else { Value::Int(bits.try_into().ok()?).whole() }
    };
    number.whole().or_else(rounded).ok_or_else(|| undefined(op, value))
}

/// Flags stay flags.
fn result_with_type_of(operand: &Value, width: Width, bits: i128) -> Value {
    match operand {
        Value::Word(word) => word.of.value(bits as i64),
        _ => width.wrapped(bits),
    }
}

pub(super) fn combine(
    op: BinaryOp,
    left: &Value,
    right: &Value,
    meter: &mut Meter,
) -> Result<Value, ErrorRecord> {
    let a = integer_operand(op, left)?;
    let b = match (left, right) {
        (Value::Word(_), Value::Str(_)) => integer_operand(op, &Type::of(left).cast(right, meter)?)?,
        _ => integer_operand(op, right)?,
    };
    let bits = match op {
        BinaryOp::BitAnd => a.1 & b.1,
        BinaryOp::BitOr => a.1 | b.1,
        _ => a.1 ^ b.1,
    };
    Ok(result_with_type_of(left, common_width(a, b), bits))
}

pub(super) fn shift(op: BinaryOp, left: &Value, right: &Value) -> Result<Value, ErrorRecord> {
    let (width, bits) = integer_operand(op, left)?;
    let by = numbers::int32(right)? & i64::from(width.bits().max(32) - 1);
    Ok(width.wrapped(if op == BinaryOp::ShiftLeft { bits << by } else { bits >> by }))
}

pub(super) fn invert(value: &Value) -> Result<Value, ErrorRecord> {
    let (width, bits) = integer_operand(BinaryOp::Subtract, value)?;
    Ok(result_with_type_of(value, width.max(Width::Int32), !bits))
}
