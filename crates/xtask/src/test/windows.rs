//! The step `windows`: the tests of the command line, its web server and xtask, built for Windows.

use super::Queue;
use crate::error::Result;
use crate::pins::WINDOWS_TARGET;
use crate::tools::{self, Tool, windows};
use crate::workspace::Workspace;

const PACKAGES: [&str; 3] = ["--package=lab-cli", "--package=lab-serve", "--package=xtask"];
/// The test of the licence list is left out: it starts cargo and Node.js, which Wine does not have.
const PROGRAMS: [&str; 3] = ["--lib", "--bins", "--test=all"];

pub(super) fn tests(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    let mut cargo = workspace.cargo();
    cargo.args(["test", "--locked", "--no-fail-fast"]).args(PACKAGES).args(PROGRAMS);
    if cfg!(windows) {
        cargo.arg("--target-dir").arg(super::native::folder_on_windows(workspace));
    } else {
        tools::ensure(workspace, &[Tool::WindowsTarget, Tool::MinGw, Tool::Wine])?;
        cargo.args(["--target", WINDOWS_TARGET]).env("CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUNNER", "wine");
        windows::use_wine(workspace, &mut cargo);
    }
    cargo.arg("--").args(queue.test_arguments());
    queue.add("the tests for Windows", cargo);
    Ok(())
}
