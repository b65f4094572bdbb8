//! Operators on text.

use super::Case;
use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::value::Value;

/// `-match`: the value of `$Matches`, if the text matches.
pub(crate) fn find_match(
    text: &str,
    pattern: &Value,
    case: Case,
    meter: &mut Meter,
) -> Result<Option<Value>, ErrorRecord> {
    todo!()
}
/// Every match with its bytes and its Match object. The pattern is text or a `[regex]`.
pub(crate) fn matches(
    text: &str,
    pattern: &Value,
    case: Case,
    meter: &mut Meter,
) -> Result<Vec<(std::ops::Range<usize>, Value)>, ErrorRecord> {
    todo!()
}
/// `-join`.
pub(crate) fn join(items: &Value, between: &str, meter: &mut Meter) -> Result<Value, ErrorRecord> {
    todo!()
}
/// `-split`; without a right side, at white space.
pub(crate) fn split(
    left: &Value,
    right: Option<&Value>,
    case: Case,
    meter: &mut Meter,
) -> Result<Value, ErrorRecord> {
    todo!()
}
/// `-replace`.
pub(crate) fn replace(
    left: &Value,
    right: &Value,
    case: Case,
    meter: &mut Meter,
) -> Result<Value, ErrorRecord> {
    todo!()
}
