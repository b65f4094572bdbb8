//! Comparisons: case is ignored unless asked, and an array on the left filters.

use std::cmp::Ordering;
use std::rc::Rc;

use super::order::order;
use super::{Case, Comparison, like, text};
use crate::dotnet::Type;
use crate::error::{Category, ErrorRecord};
use crate::meter::Meter;
use crate::value::{Value, same_name, shown_bytes};

pub(super) fn compare(
    op: Comparison,
    case: Case,
    left: &Value,
    right: &Value,
    meter: &mut Meter,
) -> Result<Value, ErrorRecord> {
    let truth = match (op, left) {
        (Comparison::In | Comparison::NotIn, _) => {
            contains(right, left, case, meter)? == (op == Comparison::In)
        }
        (Comparison::Contains | Comparison::NotContains, _) => {
            contains(left, right, case, meter)? == (op == Comparison::Contains)
        }
        (_, Value::List(list)) => {
            let mut kept = Vec::new();
            for item in &list.borrow().items {
                meter.charge(1)?;
                if evaluate_comparison(op, case, item, right, meter)? {
                    kept.push(item.clone());
                }
            }
            return Ok(Value::list(kept));
        }
        _ => evaluate_comparison(op, case, left, right, meter)?,
    };
    Ok(truth.into())
}

/// Long texts take long to compare, and so do arrays that are read as text.
pub(crate) fn comparison_cost(left: &Value, right: &Value) -> u64 {
    match left {
        Value::Str(text) => (text.len() / 256 + shown_bytes(right) / 256) as u64,
        _ => right.as_str().map_or(0, |text| text.len() as u64 / 256),
    }
}

fn contains(list: &Value, wanted: &Value, case: Case, meter: &mut Meter) -> Result<bool, ErrorRecord> {
    let Value::List(list) = list else {
        return evaluate_comparison(Comparison::Eq, case, list, wanted, meter);
    };
    for (at, item) in list.borrow().items.iter().enumerate() {
        meter.charge(u64::from(at % 4 == 3) + comparison_cost(item, wanted))?;
        if equal(item, wanted, case) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether operands in this order satisfy the operator, if order is what it asks about.
#[inline]
pub(super) fn accepts(op: Comparison, order: Ordering) -> Option<bool> {
    Some(match op {
        Comparison::Eq => order.is_eq(),
        Comparison::Ne => order.is_ne(),
        Comparison::Gt => order.is_gt(),
        Comparison::Ge => order.is_ge(),
        Comparison::Lt => order.is_lt(),
        Comparison::Le => order.is_le(),
        _ => return None,
    })
}

fn evaluate_comparison(
    op: Comparison,
    case: Case,
    left: &Value,
    right: &Value,
    meter: &mut Meter,
) -> Result<bool, ErrorRecord> {
    meter.charge(comparison_cost(left, right))?;
    Ok(match op {
        Comparison::Eq | Comparison::Ne => equal(left, right, case) == (op == Comparison::Eq),
        Comparison::Like | Comparison::NotLike => {
            let pattern = right.to_string();
            super::wildcard::check_pattern(&pattern)?;
            like(&left.to_string(), &pattern, case, meter)? == (op == Comparison::Like)
        }
        Comparison::Match | Comparison::NotMatch => {
            text::find_match(&left.to_string(), right, case, meter)?.is_some() == (op == Comparison::Match)
        }
        _ => match order(left, right, case) {
            Some(order) => accepts(op, order) == Some(true),
            // One of them is NaN.
            None if left.is_number() && right.is_number() => false,
            None => return Err(incomparable_error(left, right, meter)),
        },
    })
}

fn incomparable_error(left: &Value, right: &Value, meter: &mut Meter) -> ErrorRecord {
    let has_order = !matches!(left, Value::List(_) | Value::Map(_) | Value::Object(_) | Value::Block(_));
    let message = match Type::of(left).cast(right, meter) {
        Err(why) if left.is_number() && right.as_str().is_some() => return why,
        Err(why) if has_order => format!("Could not compare \"{left}\" to \"{right}\". Error: \"{why}\""),
        _ => format!("Cannot compare \"{left}\" because it is not IComparable."),
    };
    ErrorRecord::mistake(Category::InvalidOperation, "NotIcomparable", message)
}

/// `-eq` of two single values. The left side decides how the right one is read.
pub fn equal(left: &Value, right: &Value, case: Case) -> bool {
    let same = |a: &str, b: &str| if case == Case::Sensitive { a == b } else { same_name(a, b) };
    match (left, right) {
        (Value::Null, _) | (_, Value::Null) => left.is_null() && right.is_null(),
        (Value::Str(a), Value::Str(b)) => same(a, b),
        (Value::Str(_), _) | (Value::Char(_), Value::Char(_) | Value::Str(_)) => {
            same(&left.to_string(), &right.to_string())
        }
        (Value::Type(_), Value::List(_)) => false,
        (Value::Type(of), _) => Type::meant_by(right).is_ok_and(|other| *of == other),
        _ => order(left, right, case) == Some(Ordering::Equal),
    }
}

/// `Equals` of .NET: case counts, and nothing is converted.
pub(crate) fn identical(left: &Value, right: &Value) -> bool {
    let same_kind = std::mem::discriminant(left) == std::mem::discriminant(right)
        || (left.whole().is_some() && right.whole().is_some());
    same_kind && equal(left, right, Case::Sensitive)
}

pub(crate) fn same_reference(left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::Null, Value::Null) => true,
        (Value::Str(a), Value::Str(b)) => Rc::ptr_eq(a, b),
        (Value::List(a), Value::List(b)) => a.is(b),
        (Value::Map(a), Value::Map(b)) => a.is(b),
        (Value::Object(a), Value::Object(b)) => a.is(b),
        (Value::Block(a), Value::Block(b)) => Rc::ptr_eq(a, b),
        (Value::Native(a), Value::Native(b)) => Rc::ptr_eq(a, b),
        _ => false,
    }
}
