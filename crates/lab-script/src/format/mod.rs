//! Objects to lines.

pub mod view;

use crate::value::Value;

/// Width of a console that does not say.
pub const DEFAULT_WIDTH: usize = 120;

/// The lines a console prints for these values.
pub fn render(values: &[Value], width: usize) -> Vec<String> {
    values.iter().map(Value::to_string).collect()
}
