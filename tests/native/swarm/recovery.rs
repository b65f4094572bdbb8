//! After any random run, a repaired lab reaches a stable state.
//!
//! `RECOVERY_RUNS=10000 cargo test -p lab-tests recovery::` plays more runs, from `RECOVERY_FROM` on.

use std::io::Write as _;

use lab_tests::clock::computed_ms;
use lab_tests::swarm::recovery::{Stuck, Tally, run};

/// In this many runs, the lab accepts a command of every kind.
const RUNS_FOR_EVERY_KIND: u64 = 400;

#[test]
fn every_random_run_recovers() {
    let from = lab_effort::number_in("RECOVERY_FROM").unwrap_or(1);
    let runs = lab_effort::runs("RECOVERY_RUNS", 80, RUNS_FOR_EVERY_KIND);
    let (mut tally, begun) = (Tally::default(), computed_ms());
    let mut causes: Vec<(u64, Box<Stuck>)> = Vec::new();
    for seed in from..from + runs {
        let Err(stuck) = run(seed, &mut tally) else { continue };
        print_uncaptured(&format!("seed {seed}: {} does not hold: {}", stuck.failure.what, stuck.failure.by));
        if causes.iter().all(|(_, known)| known.failure.what != stuck.failure.what) {
            causes.push((seed, stuck));
        }
    }
    print_tally(&tally, runs, (computed_ms() - begun) / 1_000.0);
    for (seed, stuck) in &causes {
        print_uncaptured(&format!("RECOVERY_FROM={seed} RECOVERY_RUNS=1:\n{}", stuck.scenario()));
    }
    assert!(causes.is_empty(), "some runs did not recover; the first of each kind is shrunk above");
    let missed: Vec<&str> = tally.iter().filter(|(_, count)| *count == 0).map(|(kind, _)| kind).collect();
    assert!(
        runs < RUNS_FOR_EVERY_KIND || missed.is_empty(),
        "the lab accepted no command of these kinds: {missed:#?}"
    );
}

#[test]
fn previously_failing_seeds_now_recover() {
    for (seed, what) in [
        (101_630, "a disk that the database of a forced start lacks"),
        (110_021, "the same, with an eviction"),
        (113_656, "a regroup during a short pause of a guest"),
    ] {
        assert_eq!(run(seed, &mut Tally::default()).err().map(|stuck| stuck.scenario()), None, "{what}");
    }
}

fn print_tally(tally: &Tally, runs: u64, seconds: f64) {
    if runs > RUNS_FOR_EVERY_KIND {
        tally.iter().for_each(|(kind, count)| print_uncaptured(&format!("{count:>8} {kind}")));
    }
    let counts = || tally.iter().map(|(_, count)| count);
    print_uncaptured(&format!(
        "{runs} runs in {seconds:.1} s: {} commands of {} kinds were accepted, at least {} of each",
        counts().sum::<u64>(),
        counts().count(),
        counts().min().unwrap_or(0),
    ));
}

/// Writes to the descriptor directly, because the test runner hides the output of a passing test.
fn print_uncaptured(line: &str) {
    let _ = writeln!(std::io::stderr(), "recovery: {line}");
}
