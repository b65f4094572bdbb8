//! The tests that need no browser and no Wasm runner.

use std::path::PathBuf;
use std::process::Command;

use super::programs::{TestProgram, build_each};
use super::{LONG_VARIABLE, Queue};
use crate::error::Result;
use crate::tools::page_tools;
use crate::workspace::Workspace;

/// Their tests are built first, for early results. Cargo by itself would leave them until all libraries are built.
const SIMULATOR: [&str; 8] = [
    "lab-kernel",
    "lab-units",
    "lab-cluster",
    "lab-scsi",
    "lab-spaces",
    "lab-replica",
    "lab-memory",
    "lab-world",
];

/// Includes the page's tests that need no browser, because the Wasm runner ignores a plain `#[test]`.
pub(super) fn quick(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    add_programs(workspace, queue, false)?;
    if !queue.test_arguments().is_empty() {
        return Ok(());
    }
    // This is no check of the queue, because it would wait there for the lock of the next build.
    workspace.run_quietly("examples in comments", cargo_test(workspace).arg("--doc"))
}

pub(super) fn long(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    add_programs(workspace, queue, true)
}

fn add_programs(workspace: &Workspace, queue: &Queue<'_>, is_long: bool) -> Result {
    let mut added = Vec::new();
    let mut add = |program: TestProgram| {
        if !added.contains(&program.name) {
            let mut command = program.command(workspace, None);
            command.envs(is_long.then_some((LONG_VARIABLE, "1"))).args(queue.test_arguments());
            queue.add(&program.name, command);
            added.push(program.name);
        }
    };
    let (mut of_simulator, mut of_all) = (cargo_test_without_packages(workspace), cargo_test(workspace));
    of_simulator.arg("--tests").args(SIMULATOR.map(|name| format!("--package={name}")));
    build_each(workspace, "the tests of the simulator", of_simulator, &mut add)?;
    of_all.arg("--tests");
    build_each(workspace, "the other native tests", of_all, &mut add)
}

/// The native tests and the browser tests select the same packages and features, so they share one build.
pub(super) fn cargo_test(workspace: &Workspace) -> Command {
    let mut cargo = cargo_test_without_packages(workspace);
    cargo.args(["--workspace", "--features=lab-tests/browser"]);
    cargo.args(page_tools::PACKAGES.map(|name| format!("--exclude={name}")));
    cargo
}

fn cargo_test_without_packages(workspace: &Workspace) -> Command {
    let mut cargo = workspace.cargo();
    cargo.args(["test", "--locked"]);
    if cfg!(windows) {
        cargo.arg("--target-dir").arg(folder_on_windows(workspace));
    }
    cargo
}

/// The tests build xtask again, and Windows lets nobody replace a program while it runs.
pub(super) fn folder_on_windows(workspace: &Workspace) -> PathBuf {
    workspace.target().join("native")
}
