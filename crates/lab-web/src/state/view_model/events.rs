//! The level of an event.

use lab_world::event::Level;

use crate::widget::status::Mark;

/// A level as mark and word.
pub(crate) fn level(level: Level) -> (Mark, &'static str) {
    match level {
        Level::Information => (Mark::Ok, "Information"),
        Level::Warning => (Mark::Warn, "Warning"),
        Level::Error => (Mark::Bad, "Error"),
        Level::Critical => (Mark::Bad, "Critical"),
    }
}
