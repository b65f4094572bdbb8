//! Errors of the console.

pub use lab_script::{Category, Ends, ErrorRecord};
use lab_world::Refusal;

pub fn error_of(refusal: &Refusal) -> ErrorRecord {
    let (words, rule) = in_windows(refusal);
    let error = ErrorRecord::refusal(Category::InvalidOperation, refusal.code(), format!("{words}{refusal}"))
        .hint(refusal.remedy())
        .rule(rule);
    let error = match crate::windows_view::blind::message_of(refusal) {
        Some(message) => error.on_windows(message),
        None => error,
    };
    // Windows would not refuse, so a script must not be able to hide the error.
    if refusal.rule().contains(" is a simplification") { error.into_gap() } else { error }
}

/// The words of Windows that scripts and search engines know a refusal by, and its rule.
fn in_windows(refusal: &Refusal) -> (&'static str, &'static str) {
    match (refusal, refusal.code()) {
        // Error 5987. A decimal number in a rule would be read as an event.
        (Refusal::Spaces(_), "SpaceDegraded") => (
            "A clustered space is in a degraded condition and the requested action cannot be completed at this time. ",
            "facts: s2d M3, 0x80071763 (5987)",
        ),
        (Refusal::Spaces(_), "Unsafe") => ("Currently unsafe to perform the operation. ", refusal.rule()),
        _ => ("", refusal.rule()),
    }
}
