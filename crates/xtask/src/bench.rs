//! `cargo xtask bench`: times the same Rust functions natively and as Wasm in Node, and records the results.
//!
//! The binary `bench` of lab-tests prints one JSON line for each measurement to standard output (in Wasm, to
//! `console.log`): `{"name": "seek 2 h run", "unit": "ms", "value": 12.5}`. Higher is better for units that end in
//! `/s`, and lower is better for all others. An optional fourth field, `goal`, holds a number.

mod count;
mod frames;
mod goals;
mod ledger;
mod reading;
mod simgrid;

use std::env;
use std::path::PathBuf;
use std::process::Command;

use crate::error::{Error, Result};
use crate::pins::WASM_TARGET;
use crate::tools::page_tools::BINDGEN;
use crate::tools::{self, Tool};
use crate::workspace::Workspace;
pub(crate) use frames::{frames, pictures, waits};
use ledger::Entry;
use reading::Reading;

const NEEDS: [Tool; 3] = [Tool::WasmTarget, Tool::Npm, Tool::Bindgen];

/// Node would otherwise compile while the first rows run, and its threads would count as their processor time.
const COMPILE_FIRST: [&str; 2] = ["--no-liftoff", "--no-wasm-lazy-compilation"];

/// The benchmark that the others are compared with.
const QUEUE: &str = "a million events in a bare queue";

/// Runs both builds, prints the table, appends it to the ledger, and writes the figures into the page on performance.
pub(crate) fn bench(workspace: &Workspace, store: bool) -> Result {
    println!("Natively …");
    let program = build_native(workspace)?;
    let native = readings("native benchmark", &mut Command::new(&program))?;
    println!("As Wasm in Node …");
    build_wasm(workspace)?;
    let wasm = wasm_readings(workspace, &[])?;
    let rows = ledger::pair(native, &wasm)?;
    print_table(&rows);
    let peer = simgrid::compare(workspace, &rows)?;
    let counts = count::for_goals(workspace, &program)?;
    if store {
        let path = ledger::append(workspace, &rows)?;
        println!("Stored in {}.", workspace.relative_path(&path));
        goals::write(workspace, &rows, &peer, &counts)?;
    }
    Ok(())
}

/// Prints the instructions of each piece of work in the benchmarks whose names contain `words`.
pub(crate) fn count(workspace: &Workspace, words: &str) -> Result {
    if !count::is_possible(workspace) {
        return Err(Error::new("bench", "valgrind is not installed", "Install it (Debian: valgrind)"));
    }
    let counts = count::instructions(workspace, &build_native(workspace)?, words)?;
    counts.iter().for_each(|count| println!("{count} instructions"));
    Ok(())
}

fn build_native(workspace: &Workspace) -> Result<PathBuf> {
    let mut cargo = workspace.cargo();
    cargo.args(["build", "--locked", "--release", "-p", "lab-tests", "--features=programs", "--bin=bench"]);
    workspace.compile("the benchmark", "some minutes", &mut cargo)?;
    Ok(workspace.target().join("release/bench").with_extension(env::consts::EXE_EXTENSION))
}

fn wasm_folder(workspace: &Workspace) -> PathBuf {
    workspace.target().join("bench-wasm")
}

/// Optimised for speed like the native program, so that the two can be compared. `frames` times the page itself.
fn build_wasm(workspace: &Workspace) -> Result {
    tools::ensure(workspace, &NEEDS)?;
    let mut cargo = workspace.cargo();
    cargo.args(["build", "--quiet", "--locked", "--release", "--target", WASM_TARGET]);
    // The flags in `.cargo/config.toml` are meant for the quick build.
    cargo.env("CARGO_ENCODED_RUSTFLAGS", "");
    workspace.run("Wasm benchmark", cargo.args(["-p", "lab-tests", "--features=programs", "--bin=bench"]))?;
    let built = workspace.target().join(WASM_TARGET).join("release/bench.wasm");
    let out = wasm_folder(workspace);
    workspace.run(BINDGEN, workspace.command(BINDGEN).arg("node").arg(built).arg(&out))?;
    let wasm = out.join("bench_bg.wasm");
    workspace
        .run("wasm-opt", tools::npm::WASM_OPT.command(workspace).arg("-O3").arg(&wasm).arg("-o").arg(&wasm))
}

/// Runs the Wasm benchmarks whose names contain one of these words, or all.
fn wasm_readings(workspace: &Workspace, words: &[&str]) -> Result<Vec<Reading>> {
    let script = wasm_folder(workspace).join("bench.js");
    readings("Wasm benchmark", workspace.command("node").args(COMPILE_FIRST).arg(script).args(words))
}

fn readings(which: &str, command: &mut Command) -> Result<Vec<Reading>> {
    let output = command
        .stderr(std::process::Stdio::inherit())
        .output()
        .map_err(|error| Error::new(which, format!("cannot be run ({error})"), "Run `cargo xtask tools`"))?;
    if !output.status.success() {
        return Err(Error::new(which, "did not finish", "See its output above"));
    }
    reading::parse_all(&String::from_utf8_lossy(&output.stdout))
}

fn print_table(rows: &[Entry]) {
    let width = rows.iter().map(|row| row.name.chars().count()).max().unwrap_or_default().max(9);
    println!("\n{:<width$}  {:>14}  {:>14}  {:<13}  slower in Wasm", "benchmark", "native", "Wasm", "unit");
    for row in rows {
        let (native, wasm) = (reading::short(row.native), reading::short(row.wasm));
        let is_met = row.meets_goal(row.native) && row.meets_goal(row.wasm);
        let verdict = if is_met { "met" } else { "missed" };
        let goal = row.goal_text().map_or_else(String::new, |goal| format!("  goal {goal}: {verdict}"));
        let slower = format!("{:.2} x", row.slowdown());
        println!("{:<width$}  {native:>14}  {wasm:>14}  {:<13}  {slower:>14}{goal}", row.name, row.unit);
    }
}

/// Describes the machine: `BENCH_MACHINE`, or the processor's name and the number of its cores.
fn machine() -> String {
    if let Ok(named) = env::var("BENCH_MACHINE") {
        return named;
    }
    let processor = std::fs::read_to_string("/proc/cpuinfo").ok().and_then(|text| {
        let line = text.lines().find(|line| line.starts_with("model name"))?;
        Some(line.split(':').nth(1)?.trim().to_owned())
    });
    let cores = std::thread::available_parallelism().map_or(0, std::num::NonZero::get);
    format!("{}, {cores} cores", processor.unwrap_or_else(|| env::consts::ARCH.to_owned()))
}
