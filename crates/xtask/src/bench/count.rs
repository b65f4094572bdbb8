//! Counts instructions with valgrind's callgrind, for differences that are smaller than the noise of a clock.
//!
//! `bench --once WORDS` does each measured piece of work once, inside a function named `counted`.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::error::{Error, Result};
use crate::workspace::Workspace;

/// The benchmarks that do the same work with and without the invariants.
const OVERHEADS: [&str; 2] = [
    "64 nodes and flapping networks, every invariant checked",
    "a host lost among 8,000 VMs, guarded as in the page",
];
/// How many percent more instructions the invariants may cost.
const OVERHEAD_GOAL: f64 = 10.0;
const LOST_HOST: &str = "a host of 64 lost, 125 of 8,000 VMs restarted";
/// In millions of instructions.
const LOST_HOST_GOAL: f64 = 70.0;

pub(super) struct Count {
    pub(super) name: &'static str,
    pub(super) unit: &'static str,
    pub(super) value: f64,
    pub(super) goal: f64,
}

/// Counts and prints the benchmarks that have a goal in instructions.
pub(super) fn for_goals(workspace: &Workspace, program: &Path) -> Result<Vec<Count>> {
    if !is_possible(workspace) {
        println!("valgrind is not installed: no instructions are counted.");
        return Ok(Vec::new());
    }
    let count = |name| {
        let (value, unit, goal) = match (name, &instructions(workspace, program, name)?[..]) {
            (LOST_HOST, &[all]) => (all as f64 / 1e6, "million instructions", LOST_HOST_GOAL),
            (_, &[checked, plain]) => {
                ((checked as f64 / plain as f64 - 1.0) * 100.0, "% more instructions", OVERHEAD_GOAL)
            }
            _ => {
                let why = format!("`{name}` has an unexpected number of runs");
                return Err(Error::new("bench", why, "See tests/src/bench.rs"));
            }
        };
        println!("{name}: {value:.1} {unit}");
        Ok(Count { name, unit, value, goal })
    };
    OVERHEADS.into_iter().chain([LOST_HOST]).map(count).collect()
}

/// The instructions of each piece of work in the benchmarks whose names contain `words`.
pub(super) fn instructions(workspace: &Workspace, program: &Path, words: &str) -> Result<Vec<u64>> {
    let folder = workspace.target().join("bench-counts");
    fs::remove_dir_all(&folder).ok();
    fs::create_dir_all(&folder).map_err(|error| Error::unwritable(&folder, &error))?;
    let mut valgrind = Command::new("valgrind");
    valgrind.args([
        "--tool=callgrind",
        "--toggle-collect=*bench::counted",
        "--dump-after=lab_tests::bench::counted",
    ]);
    valgrind.arg("--callgrind-out-file=piece").arg(program).args(["--once", words]).current_dir(&folder);
    workspace.run_quietly("callgrind", &mut valgrind)?;
    let dumps = (1..).map_while(|number| fs::read_to_string(folder.join(format!("piece.{number}"))).ok());
    let counts: Vec<u64> = dumps.filter_map(|dump| parse_total(&dump)).collect();
    if counts.is_empty() {
        let why = format!("nothing was counted for `{words}`");
        return Err(Error::new(
            "bench",
            why,
            "Give some words of a name in tests/src/bench.rs. The rows of a longest time cannot be counted",
        ));
    }
    Ok(counts)
}

pub(super) fn is_possible(workspace: &Workspace) -> bool {
    workspace.find_program("valgrind").is_some()
}

fn parse_total(dump: &str) -> Option<u64> {
    dump.lines().find_map(|line| line.strip_prefix("totals:"))?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_total_is_read_from_the_end_of_a_dump() {
        assert_eq!(parse_total("events: Ir\nsummary: 9\n\nfn=(1) main\n0 7\n\ntotals: 1234\n"), Some(1_234));
        assert_eq!(parse_total("events: Ir\n"), None);
    }
}
