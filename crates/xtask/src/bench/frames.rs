//! `cargo xtask frames`: measures the page's frame times in a real browser and compares them with the goals.
//!
//! `tests/src/bin/frames` prints the same JSON lines as the other benchmarks.

use std::process::{Command, Stdio};

use super::reading::{self, Reading, short};
use super::{QUEUE, ledger};
use crate::build::Profile;
use crate::error::{Error, Result};
use crate::tools::{self, Tool, browser};
use crate::workspace::{Workspace, with_ending};

const NEEDS: [Tool; 2] = [Tool::Npm, Tool::Browser];
const LARGEST: &str = "64 hosts";
const SCRUBBING: &str = "64 hosts, 8,000 VMs: the longest task while scrubbing";

/// Measures the site in `dist/`, prints the table, appends it to the ledger.
pub(crate) fn frames(workspace: &Workspace, store: bool) -> Result {
    let mut program = browser_program(workspace, "frames")?;
    super::build_wasm(workspace)?;
    let before = queue_ms(workspace)?;
    let output = program.stderr(Stdio::inherit()).output().map_err(|error| {
        Error::new("frames", format!("cannot be run ({error})"), "Run `cargo xtask tools`")
    })?;
    let mut readings = reading::parse_all(&String::from_utf8_lossy(&output.stdout))?;
    readings.extend(in_queues(&readings, before.midpoint(queue_ms(workspace)?)));
    print_table(&readings);
    if store {
        let path = ledger::append_frames(workspace, &readings, goal)?;
        println!("Stored in {}.", workspace.relative_path(&path));
    }
    if output.status.success() {
        Ok(())
    } else {
        Err(Error::new("frames", "did not finish", "See its output above"))
    }
}

fn queue_ms(workspace: &Workspace) -> Result<f64> {
    Ok(super::wasm_readings(workspace, &[QUEUE])?[0].value)
}

/// The yardstick, and the longest task while scrubbing the largest room as a multiple of it. The browser reports only
/// tasks above 50 ms; below that, script and layout stand for the task.
fn in_queues(readings: &[Reading], queue_ms: f64) -> Vec<Reading> {
    let is_wanted = |it: &&Reading| {
        it.name.starts_with(LARGEST) && it.name.contains("scrubbing") && it.name.contains("longest")
    };
    let longest = readings.iter().filter(is_wanted).map(|it| it.value).reduce(f64::max);
    let row =
        |name: &str, unit: &str, value| Reading { name: name.into(), unit: unit.into(), value, goal: None };
    let ratio = longest.map(|ms| row(SCRUBBING, "queues", ms / queue_ms));
    [row(QUEUE, "ms in Wasm", queue_ms)].into_iter().chain(ratio).collect()
}

/// Times everything that a user waits for, in the site in `dist/` and in the released form of the command line.
pub(crate) fn waits(workspace: &Workspace, groups: &[String]) -> Result {
    let mut waits = browser_program(workspace, "waits")?;
    let mut cargo = workspace.cargo();
    cargo.args(["build", "--locked", "--release", "--package", "lab-cli"]);
    workspace.compile("the command line", "some minutes", &mut cargo)?;
    let program = workspace.target().join("release").join(with_ending("wolfpack"));
    workspace.run("waits", waits.arg("--").arg(program).args(groups))
}

/// Takes the pictures of the manual again.
pub(crate) fn pictures(workspace: &Workspace) -> Result {
    workspace.run("pictures", &mut browser_program(workspace, "pictures")?)
}

/// A program in `tests/` that drives the site in `dist/` in a browser.
fn browser_program(workspace: &Workspace, name: &'static str) -> Result<Command> {
    tools::ensure(workspace, &NEEDS)?;
    let dist = Profile::Release.folder(workspace);
    if !dist.join("index.html").is_file() {
        return Err(Error::new(name, "dist/ holds no site", "Run `cargo xtask build`"));
    }
    let browser = browser::find(workspace)?;
    let mut cargo = workspace.cargo();
    cargo.args([
        "run",
        "--quiet",
        "--locked",
        "-p",
        "lab-tests",
        "--features=programs,browser",
        "--bin",
        name,
    ]);
    cargo.env("LAB_DIST", dist).env("CHROME", browser.chrome).env("CHROMEDRIVER", browser.driver);
    Ok(cargo)
}

/// The upper limit of a measurement. Script and layout share ten milliseconds per frame: four for the simulation
/// and six for the page. In the largest world, no frame may be long enough to feel like a freeze.
pub(super) fn goal(name: &str) -> Option<f64> {
    if name.starts_with("8 hosts, 64 guests") && name.ends_with("longest") {
        return Some(33.0);
    }
    let table: [(&str, f64, f64); 17] = [
        // 50 ms, on a machine where a queue took 48 ms.
        (SCRUBBING, 1.05, 1.05),
        ("processor when paused", 1.0, 1.0),
        ("in script and layout together", 5.0, 5.0),
        ("click to effect", 100.0, 100.0),
        ("one drawing while a slider is dragged", 33.0, 33.0),
        ("its map fills in", 2_000.0, 2_000.0),
        ("the longest task of the slowest setting", 50.0, 50.0),
        ("scrubbing to random moments, script and layout, longest", 50.0, 50.0),
        ("scrubbing to random moments, script", 50.0, 50.0),
        ("the events grow, at 10x, script", 8.0, 16.7),
        ("scroll, script", 16.7, 16.7),
        ("script and layout, longest", 100.0, 100.0),
        (", script", 10.0, 33.0),
        (", layout", 6.0, 16.7),
        ("elements of the event table", 1_000.0, 1_000.0),
        ("memory afterwards", 150.0, 150.0),
        ("tasks above 50 ms", 0.0, 0.0),
    ];
    let found = table.iter().find(|(part, _, _)| name.contains(part))?;
    Some(if name.starts_with(LARGEST) { found.2 } else { found.1 })
}

fn print_table(readings: &[Reading]) {
    let width = readings.iter().map(|one| one.name.chars().count()).max().unwrap_or_default();
    println!("\n{:<width$}  {:>10}  {:<14}  {:>8}", "in Chromium", "measured", "unit", "goal");
    for Reading { name, unit, value, goal: _ } in readings {
        let goal = goal(name);
        let (at_most, missed) = match goal {
            Some(goal) if *value > goal => (short(goal), "  missed"),
            Some(goal) => (short(goal), ""),
            None => ("".into(), ""),
        };
        println!("{name:<width$}  {:>10}  {unit:<14}  {at_most:>8}{missed}", short(*value));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scrubbing_is_measured_by_the_longest_task_in_the_largest_lab() {
        let row = |name: &str, value| Reading { name: name.into(), unit: "ms".into(), value, goal: None };
        let readings = [
            row("2 hosts: scrubbing, the longest task", 90.0),
            row("64 hosts: scrubbing, script and layout, longest", 30.0),
            row("64 hosts: scrubbing, the longest task", 60.0),
        ];
        let values = |readings| in_queues(readings, 40.0).iter().map(|it| it.value).collect::<Vec<_>>();
        assert_eq!(values(&readings), [40.0, 1.5]);
        assert_eq!(values(&readings[..2]), [40.0, 0.75]);
    }

    #[test]
    fn the_most_specific_matching_goal_applies_to_a_benchmark() {
        assert_eq!(goal("2 hosts, 3 VMs: running at 1x, script"), Some(10.0));
        assert_eq!(goal("2 hosts, 3 VMs: the tree scrolls, script"), Some(10.0));
        assert_eq!(goal("2 hosts, 3 VMs: the events scroll, script"), Some(16.7));
        assert_eq!(goal("64 hosts, 8,000 VMs: running at 1x, script"), Some(33.0));
        assert_eq!(goal("a healthy lab at 1x: in script and layout together"), Some(5.0));
        assert_eq!(goal("a healthy lab at 1x: in script"), None);
        assert_eq!(goal("64 hosts, 8,000 VMs: the world is built"), None);
    }
}
