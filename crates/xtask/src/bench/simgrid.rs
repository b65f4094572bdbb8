//! Times the same 1,000 migrations in SimGrid (Debian: libsimgrid-dev). Prints a notice if SimGrid is missing.

use std::path::Path;
use std::process::Command;

use super::Entry;
use crate::error::{Error, Result};
use crate::workspace::Workspace;

const HEADER: &str = "/usr/include/simgrid/s4u.hpp";
/// Our benchmarks that SimGrid repeats, each with its number of VMs.
const CASES: [(&str, u32); 2] =
    [("1,000 migrations among 640 busy VMs", 640), ("1,000 migrations among 8,000 busy VMs", 8_000)];
/// The best of this many rounds counts, as in our own benchmarks.
const ROUNDS: u32 = 15;

/// A SimGrid run compared with ours.
pub(super) struct Ratio {
    pub(super) name: &'static str,
    /// SimGrid's time.
    pub(super) milliseconds: f64,
    /// SimGrid's time divided by ours, natively and in Wasm.
    pub(super) times: (f64, f64),
}

/// Prints how many times as long SimGrid takes for the same migrations.
pub(super) fn compare(workspace: &Workspace, rows: &[Entry]) -> Result<Vec<Ratio>> {
    if !Path::new(HEADER).is_file() {
        println!("\nSimGrid is not installed (Debian: libsimgrid-dev): no ratio.");
        return Ok(Vec::new());
    }
    let program = workspace.target().join("bench-simgrid");
    let mut compiler = Command::new("c++");
    compiler.args(["-O2", "-std=c++17"]).arg(workspace.root.join("tests/simgrid/thousand.cpp"));
    workspace.run("SimGrid's driver", compiler.args(["-lsimgrid", "-o"]).arg(&program))?;
    let mut ratios = Vec::new();
    for (name, vms) in CASES {
        let missing = || Error::new("bench", format!("`{name}` was not measured"), "See tests/src/bench.rs");
        let ours = rows.iter().find(|row| row.name == name).ok_or_else(missing)?;
        let mut best = f64::INFINITY;
        for _ in 0..ROUNDS {
            best = best.min(run(&program, vms)?);
        }
        let times @ (native, wasm) = (best / ours.native, best / ours.wasm);
        println!(
            "{name}: SimGrid takes {best:.0} ms, {native:.2} times our native time and {wasm:.2} times Wasm's."
        );
        ratios.push(Ratio { name, milliseconds: best, times });
    }
    Ok(ratios)
}

fn run(program: &Path, vms: u32) -> Result<f64> {
    let failure = |why: String| Error::new("SimGrid's driver", why, "Look at tests/simgrid/thousand.cpp");
    let output = Command::new(program)
        .arg(vms.to_string())
        .output()
        .map_err(|error| failure(format!("cannot be run ({error})")))?;
    let answer = String::from_utf8_lossy(&output.stdout).into_owned();
    let milliseconds = answer.split_whitespace().next().and_then(|word| word.parse().ok());
    milliseconds.ok_or_else(|| failure(format!("gave no time: {answer}")))
}
