//! Operators on values.

mod arithmetic;
mod bits;
mod compare;
pub(crate) mod format;
pub(crate) mod operator;
mod order;
pub(crate) mod text;
mod time;
pub(crate) mod wildcard;

pub use compare::equal;
pub(crate) use compare::{comparison_cost, identical, same_reference};
pub use operator::{BinaryOp, Case, Comparison, UnaryOp};
pub use order::{sort_by, sort_by_key, sort_order};
pub(crate) use order::{text_order, tree_of};
pub use wildcard::like;

use crate::dotnet::Type;
use crate::error::{Category, ErrorRecord};
use crate::meter::Meter;
use crate::value::Value;

/// Any operator with two operands. The evaluator handles short circuits, `$Matches` and blocks as operands.
pub fn binary(op: BinaryOp, left: &Value, right: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    if let (Value::Int(a), Value::Int(b)) = (left, right)
        && let Some(result) = int32_fast_path(op, *a, *b)
    {
        return Ok(result);
    }
    // A sum that has outgrown Int32 is a Double from then on.
    if let (BinaryOp::Add, Value::Float(sum), Value::Int(more)) = (op, left, right) {
        return Ok(Value::Float(sum + *more as f64));
    }
    match op {
        BinaryOp::And => Ok((left.is_true() && right.is_true()).into()),
        BinaryOp::Or => Ok((left.is_true() || right.is_true()).into()),
        BinaryOp::Xor => Ok((left.is_true() != right.is_true()).into()),
        BinaryOp::Coalesce => Ok(if left.is_null() { right } else { left }.clone()),
        BinaryOp::Compare(how, case) => compare::compare(how, case, left, right, meter),
        BinaryOp::Join => text::join(left, &right.to_string(), meter),
        BinaryOp::Split(case) => text::split(left, Some(right), case, meter),
        BinaryOp::Replace(case) => text::replace(left, right, case, meter),
        BinaryOp::Format => format::format_text(&left.to_string(), &operands(right, meter)?, meter),
        BinaryOp::Range => arithmetic::range(left, right, meter),
        BinaryOp::Is | BinaryOp::IsNot => {
            Ok((Type::meant_by(right)?.holds(left) == (op == BinaryOp::Is)).into())
        }
        BinaryOp::As => match Type::meant_by(right)?.cast(left, meter) {
            Err(error) if error.category != Category::LimitsExceeded => Ok(Value::Null),
            result => result,
        },
        BinaryOp::BitAnd | BinaryOp::BitOr | BinaryOp::BitXor => bits::combine(op, left, right, meter),
        BinaryOp::ShiftLeft | BinaryOp::ShiftRight => bits::shift(op, left, right),
        BinaryOp::Add | BinaryOp::Subtract | BinaryOp::Multiply | BinaryOp::Divide | BinaryOp::Remainder => {
            arithmetic::arithmetic(op, left, right, meter)
        }
    }
}

/// The fast path for loops: Int32 with Int32, where nothing overflows.
#[inline]
fn int32_fast_path(op: BinaryOp, a: i64, b: i64) -> Option<Value> {
    let (a, b) = (i32::try_from(a).ok()?, i32::try_from(b).ok()?);
    let number = match op {
        BinaryOp::Add => a.checked_add(b)?,
        BinaryOp::Subtract => a.checked_sub(b)?,
        BinaryOp::Multiply => a.checked_mul(b)?,
        BinaryOp::Remainder => a.checked_rem(b)?,
        BinaryOp::BitAnd => a & b,
        BinaryOp::BitOr => a | b,
        BinaryOp::BitXor => a ^ b,
        BinaryOp::Compare(how, _) => return compare::accepts(how, a.cmp(&b)).map(Value::Bool),
        _ => return None,
    };
    Some(Value::Int(number.into()))
}

/// The items of a collection, or the one value, even if it is null.
pub(crate) fn operands(value: &Value, meter: &mut Meter) -> Result<Vec<Value>, ErrorRecord> {
    let Value::List(list) = value else { return Ok(vec![value.clone()]) };
    let items = &list.borrow().items;
    meter.charge(items.len() as u64)?;
    Ok(items.clone())
}

/// Any operator with one operand.
pub(crate) fn unary(op: UnaryOp, value: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    match op {
        UnaryOp::Not => Ok((!value.is_true()).into()),
        UnaryOp::Minus => binary(BinaryOp::Subtract, &Value::Int(0), value, meter),
        UnaryOp::Plus => binary(BinaryOp::Add, &Value::Int(0), value, meter),
        UnaryOp::One => Ok(Value::list(vec![value.clone()])),
        UnaryOp::Join => text::join(value, "", meter),
        UnaryOp::Split => text::split(value, None, Case::Ignored, meter),
        UnaryOp::BitNot => bits::invert(value),
    }
}
