//! `-f`.

use crate::error::ErrorRecord;
use crate::meter::Meter;
use crate::value::Value;

/// `-f`.
pub(crate) fn format_text(format: &str, values: &[Value], meter: &mut Meter) -> Result<Value, ErrorRecord> {
    todo!()
}
/// `$value.ToString(format)`; the format may be empty.
pub(crate) fn formatted(value: &Value, format: &str) -> Result<String, ErrorRecord> {
    todo!()
}
