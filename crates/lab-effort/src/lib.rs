//! Tells a test how much work to do. The quick tests take a sample of their seeds and cases.
//! `cargo xtask test long` runs the same tests with all of them.

use std::env;

pub fn is_long() -> bool {
    cfg!(feature = "long") || env::var_os("LAB_LONG").is_some()
}

pub fn quick_or_long<T>(quick: T, long: T) -> T {
    if is_long() { long } else { quick }
}

/// All cases in the long checks. In the quick tests, the first and then one in `every`.
pub fn sample<T>(cases: impl IntoIterator<Item = T>, every: usize) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(quick_or_long(every, 1))
}

/// How many random runs to make. The variable overrides both numbers.
pub fn runs(variable: &str, quick: u64, long: u64) -> u64 {
    number_in(variable).unwrap_or_else(|| quick_or_long(quick, long))
}

/// The value of a variable, such as a seed.
///
/// # Panics
/// When the variable is set to anything but a whole number.
pub fn number_in(variable: &str) -> Option<u64> {
    let text = env::var(variable).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{variable} must be a whole number, but is `{text}`")))
}
