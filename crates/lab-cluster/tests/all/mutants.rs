//! The swarm must find every seeded bug of `bench/sabotage.rs`. The test prints each bug with the seed and
//! the assertion that found it.

use std::io::Write as _;
use std::panic::{AssertUnwindSafe, catch_unwind};

use super::bench::sabotage::{Bug, set};

const SEEDS: u64 = 10_000;

#[test]
fn every_injected_bug_is_detected() {
    let mut missed = Vec::new();
    for bug in Bug::ALL {
        match first_failure(*bug) {
            Some((seed, by)) => print_line(&format!("mutant {bug:?}: seed {seed}: {by}")),
            None => missed.push(bug),
        }
    }
    assert!(missed.is_empty(), "not found in {SEEDS} seeds: {missed:?}");
}

/// The search starts at the seed that last found a rare bug. If that seed passes, all others are still tried.
fn likely_seed(bug: Bug) -> u64 {
    match bug {
        Bug::WitnessForgets => 156,
        Bug::AcceptsAnything => 318,
        Bug::ShareForAll => 1_821,
        _ => 1,
    }
}

/// A seed that fails, and its message.
fn first_failure(bug: Bug) -> Option<(u64, String)> {
    let first = likely_seed(bug);
    (first..=SEEDS).chain(1..first).find_map(|seed| {
        crate::swarm::CAMPAIGNS.iter().find_map(|run| {
            set(Some(bug));
            let end = catch_unwind(AssertUnwindSafe(|| run(seed)));
            set(None);
            let cause = end.err()?;
            let text = cause.downcast_ref::<String>().map(String::as_str);
            let text = text.or_else(|| cause.downcast_ref::<&str>().copied()).unwrap_or("a panic");
            Some((seed, text.chars().take(100).collect::<String>().replace('\n', " ")))
        })
    })
}

/// Bypasses the test runner, which hides the output of passing tests.
fn print_line(line: &str) {
    let _ = writeln!(std::io::stderr(), "{line}");
}
