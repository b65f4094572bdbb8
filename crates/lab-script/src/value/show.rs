//! Values as text.

use std::fmt;

use super::Value;

/// What `"$x"` gives.
impl fmt::Display for Value {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        todo!()
    }
}

/// Text of one value, without looking into nested collections.
pub fn short_text(value: &Value) -> String {
    todo!()
}

/// About how many bytes showing the value takes, looking one level into collections.
pub fn shown_bytes(value: &Value) -> usize {
    todo!()
}
