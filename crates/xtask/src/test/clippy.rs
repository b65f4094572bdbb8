//! The step `clippy`.
//!
//! On its own, clippy reads every crate and every dependency, and the build of the tests then reads them all again.
//! That is quick after an edit, but costs minutes in a fresh clone. So under CI clippy is the compiler of the tests.

use std::process::Command;

use super::native::{self, BROWSER_FEATURE};
use super::wasm;
use crate::error::Result;
use crate::pins::WASM_TARGET;
use crate::workspace::Workspace;

/// What `cargo clippy` puts between the arguments for its driver.
const CLIPPY_SEPARATOR: &str = "__CLIPPY_HACKERY__";

pub(super) fn lint(workspace: &Workspace) -> Result {
    if workspace.ci { build_tests(workspace) } else { check(workspace) }
}

/// `cargo test`, which under CI lints this workspace's crates as it compiles them. Nothing that is shipped is built so.
pub(super) fn cargo_test(workspace: &Workspace) -> Command {
    let mut cargo = workspace.cargo();
    cargo.args(["test", "--locked"]);
    if workspace.ci {
        // Only the selected packages: the native build selects all, so the Wasm build need not lint them again.
        let arguments = ["--no-deps", "-Dwarnings"].join(CLIPPY_SEPARATOR);
        cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver").env("CLIPPY_ARGS", arguments);
    }
    cargo
}

/// Builds the programs that the later steps run. Wasm comes first, because its last crate keeps only one core busy and
/// the build of the site is then still using the other.
fn build_tests(workspace: &Workspace) -> Result {
    let mut browser = native::cargo_test(workspace);
    browser.arg("--test=browser");
    [
        wasm::cargo_test(workspace),
        native::cargo_test(workspace),
        browser,
        wasm::cargo_test_of_tools(workspace),
    ]
    .into_iter()
    .try_for_each(|mut cargo| workspace.run("clippy", cargo.arg("--no-run")))
}

/// Lints the page for Wasm, and all the rest for this machine.
fn check(workspace: &Workspace) -> Result {
    let native = ["--workspace", "--exclude", "lab-web", "--features", BROWSER_FEATURE];
    let wasm = ["-p", "lab-web", "--target", WASM_TARGET];
    // `--all-targets` leaves out the test programs that need a browser, because `cargo test` does.
    for (packages, in_browser) in [(&native[..], "--test=browser"), (&wasm[..], "--test=web")] {
        for targets in ["--all-targets", in_browser] {
            let mut cargo = workspace.cargo();
            cargo.args(["clippy", "--locked", targets]).args(packages).args(["--", "-D", "warnings"]);
            workspace.run("clippy", &mut cargo)?;
        }
    }
    Ok(())
}
