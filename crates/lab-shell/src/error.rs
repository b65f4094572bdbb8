//! Errors of the console.

pub use lab_script::{Category, Ends, ErrorRecord};
use lab_world::Refusal;

pub fn error_of(refusal: &Refusal) -> ErrorRecord {
    let error = ErrorRecord::refusal(Category::InvalidOperation, refusal.code(), refusal.to_string())
        .hint(refusal.remedy())
        .rule(refusal.rule());
    // Windows would not refuse, so a script must not be able to hide the error.
    if refusal.rule().contains(" is a simplification") { error.into_gap() } else { error }
}
