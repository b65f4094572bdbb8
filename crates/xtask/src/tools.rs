//! Installs the tools that the commands need into `.tools/`, each once.

mod apt;
pub(crate) mod browser;
pub(crate) mod firefox;
pub(crate) mod npm;
pub(crate) mod page_tools;
mod target;
pub(crate) mod windows;

use std::fmt;
use std::thread;
use std::time::{Duration, Instant};

use crate::error::{Error, Result};
use crate::pins::{WASM_TARGET, WINDOWS_TARGET};
use crate::progress::print_line;
use crate::workspace::Workspace;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tool {
    /// The standard library for Wasm.
    WasmTarget,
    /// The sources of every crate in Cargo.lock, so that later steps need no network.
    Crates,
    /// wasm-opt, esbuild, the accessibility rules and the checkers of JavaScript.
    Npm,
    /// A SCORM run-time.
    Scorm,
    /// Chrome or Chromium with its driver.
    Browser,
    /// Firefox with its driver.
    Firefox,
    /// Writes the JavaScript between Wasm and the browser.
    Bindgen,
    /// Splits the shipped page into parts.
    Splitter,
    /// The runner of the Wasm tests.
    TestTools,
    WasmPack,
    /// The standard library for Windows.
    WindowsTarget,
    /// Links programs for Windows.
    MinGw,
    /// Runs them.
    Wine,
}

/// The tools of everyday work. The quick ones come first, so that a missing tool is reported before the long builds.
const ALL: [Tool; 10] = [
    Tool::WasmTarget,
    Tool::Npm,
    Tool::Scorm,
    Tool::Browser,
    Tool::Crates,
    Tool::Firefox,
    Tool::Bindgen,
    Tool::Splitter,
    Tool::TestTools,
    Tool::WasmPack,
];

/// Whether a tool was found or had to be installed.
pub(crate) enum ToolStatus {
    Present(String),
    Installed(String),
}

/// Installs the missing tools in order, and prints a line for each.
pub(crate) fn ensure(workspace: &Workspace, tools: &[Tool]) -> Result {
    for tool in tools {
        ensure_one(workspace, *tool)?;
    }
    Ok(())
}

/// Installs the missing tools while `work`, which does not need them yet, runs.
pub(crate) fn ensure_beside<T>(
    workspace: &Workspace,
    tools: &[Tool],
    work: impl FnOnce() -> Result<T>,
) -> Result<T> {
    thread::scope(|scope| {
        // The user should not wait for the work to learn that a tool cannot be installed.
        let report = |error: &Error| print_line(&format!("  {error}"));
        let installer = scope.spawn(move || ensure(workspace, tools).inspect_err(report));
        let outcome = work();
        installer.join().expect("the installer does not panic").and(outcome)
    })
}

/// Installs all tools, and also lists those already present. A failure does not stop the others.
pub(crate) fn install_all(workspace: &Workspace) -> Result {
    let mut lacking = Vec::new();
    for tool in ALL {
        match ensure_one(workspace, tool) {
            Ok(ToolStatus::Present(what)) => println!("  {tool:<12} {what}: already there"),
            Ok(ToolStatus::Installed(_)) => (),
            Err(error) => {
                println!("  {tool:<12} NOT AVAILABLE. {error}");
                lacking.push(tool.to_string());
            }
        }
    }
    if !lacking.is_empty() {
        return Err(Error::new("tools", format!("without {}", lacking.join(", ")), "The reasons are above"));
    }
    println!("All tools are there. Next: `cargo xtask serve` or `cargo xtask test`.");
    Ok(())
}

fn ensure_one(workspace: &Workspace, tool: Tool) -> Result<ToolStatus> {
    let begun = Instant::now();
    let status = match tool {
        Tool::WasmTarget => target::ensure_target(workspace, tool, WASM_TARGET),
        Tool::Crates => target::ensure_crates(workspace),
        Tool::Npm => npm::TOOLS.ensure(workspace),
        Tool::Scorm => npm::SCORM.ensure(workspace),
        Tool::Browser => browser::ensure(workspace),
        Tool::Firefox => firefox::ensure(workspace),
        Tool::Bindgen => page_tools::BINDGEN_PROGRAM.ensure(workspace),
        Tool::Splitter => page_tools::SPLITTER_PROGRAM.ensure(workspace),
        Tool::TestTools => page_tools::TEST_RUNNER_PROGRAM.ensure(workspace),
        Tool::WasmPack => page_tools::WASM_PACK_PROGRAM.ensure(workspace),
        Tool::WindowsTarget => target::ensure_target(workspace, tool, WINDOWS_TARGET),
        Tool::MinGw => windows::ensure_mingw(workspace),
        Tool::Wine => windows::ensure_wine(workspace),
    }?;
    if let ToolStatus::Installed(what) = &status {
        print_line(&format!("  {tool:<12} {what}: done in {}", format_seconds(begun.elapsed())));
    }
    Ok(status)
}

/// Announces work that takes a while.
fn begin(tool: Tool, what: &str, why: &str, takes: &str) {
    print_line(&format!("  {tool:<12} {what}: {why} (takes {takes})"));
}

fn format_seconds(took: Duration) -> String {
    format!("{:.1} s", took.as_secs_f32())
}

impl fmt::Display for Tool {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Tool::WasmTarget => "wasm target",
            Tool::Crates => "crates",
            Tool::Npm => "npm tools",
            Tool::Scorm => "SCORM",
            Tool::Browser => "browser",
            Tool::Firefox => "firefox",
            Tool::Bindgen => "bindgen",
            Tool::Splitter => "splitter",
            Tool::TestTools => "test tools",
            Tool::WasmPack => "wasm-pack",
            Tool::WindowsTarget => "windows",
            Tool::MinGw => "mingw",
            Tool::Wine => "wine",
        })
    }
}
