//! Operators on values.

pub(crate) mod format;
mod operator;
pub(crate) mod text;
mod wildcard;

use std::cmp::Ordering;

pub use operator::{BinaryOp, Case, Comparison, UnaryOp};
pub use wildcard::like;

use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::value::Value;

/// Any operator with two operands. The evaluator sees to short circuits, `$Matches` and blocks as operands.
pub fn binary(op: BinaryOp, left: &Value, right: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    todo!()
}
/// Any operator with one operand.
pub fn unary(op: UnaryOp, value: &Value, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    todo!()
}
/// `-eq` of two single values.
pub fn equal(left: &Value, right: &Value, case: Case) -> bool {
    todo!()
}
/// The order of Sort-Object. It need not be a total order, so do not give it to the standard library's sort.
pub fn sort_order(left: &Value, right: &Value, case: Case) -> Ordering {
    todo!()
}
/// A stable sort that accepts any comparison.
pub fn sort_by<T>(items: &mut Vec<T>, order: &mut dyn FnMut(&T, &T) -> Ordering) {
    todo!()
}
