//! Tests compiled to Wasm: the replays in Node, and those of the page in headless Chrome.

use std::process::Command;

use crate::error::Result;
use crate::pins::WASM_TARGET;
use crate::tools::{PAGE_TOOLS, Tool, browser};
use crate::workspace::Workspace;

pub(super) const NEEDS: [Tool; 3] = [Tool::WasmTarget, Tool::TestTools, Tool::Browser];

/// The other tests read files or start programs, which Wasm cannot. One call builds the shared crates once.
const PROGRAMS: [&str; 4] = ["--package=lab-web", "--test=web", "--package=lab-tests", "--test=replay"];

pub(super) fn tests(workspace: &Workspace) -> Result {
    workspace.run("tests of page-tools", &mut cargo_test_of_tools(workspace))?;
    let mut cargo = cargo_test(workspace);
    cargo.arg("--no-fail-fast").env("CHROMEDRIVER", browser::find(workspace)?.driver);
    workspace.run("Wasm tests", &mut cargo)
}

pub(super) fn cargo_test_of_tools(workspace: &Workspace) -> Command {
    let mut cargo = super::clippy::cargo_test(workspace);
    // With this feature, its dependencies are those that were built for the runner of the Wasm tests.
    cargo.args(["--package", PAGE_TOOLS, "--features=tests"]);
    cargo
}

pub(super) fn cargo_test(workspace: &Workspace) -> Command {
    let mut cargo = super::clippy::cargo_test(workspace);
    cargo.args(["--target", WASM_TARGET]).args(PROGRAMS);
    cargo
}
