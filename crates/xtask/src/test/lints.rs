//! Formatting and lints, for Rust and JavaScript.

use std::fs;
use std::path::{Path, PathBuf};

use super::Queue;
use crate::error::Result;
use crate::pins::WASM_TARGET;
use crate::tools::npm;
use crate::workspace::Workspace;

const SCRIPT_FOLDERS: [&str; 4] = ["crates", "docs", "tests", "www"];
const TSC: [&str; 5] = ["--allowJs", "--noEmit", "--strict", "--target", "es2022"];

pub(super) fn fmt(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    let mut cargo = workspace.cargo();
    cargo.args(["fmt", "--all", "--check"]);
    queue.add("rustfmt", cargo);
    Ok(())
}

/// Lints every target for this machine, and as Wasm those that have code for Wasm alone.
pub(super) fn clippy(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    // `--tests` leaves out the programs that need a browser, because `cargo test` does.
    let native =
        ["--workspace", "--features=lab-tests/browser,lab-tests/programs", "--lib", "--bins", "--tests"];
    let wasm = [
        "--target",
        WASM_TARGET,
        "--package=lab-web",
        "--package=lab-tests",
        "--features=lab-tests/programs",
    ];
    let runs = [
        ("clippy", [&native[..], &["--test=browser"]].concat()),
        ("clippy for Wasm", [&wasm[..], &["--bins", "--test=web", "--test=replay"]].concat()),
    ];
    for (name, selection) in runs {
        // The shipped site is built at the same time, and ends with minutes of work for one core.
        let mut cargo = workspace.cargo_in_background();
        cargo.args(["clippy", "--locked"]).args(selection).args(["--", "-D", "warnings"]);
        queue.add(name, cargo);
    }
    Ok(())
}

/// Lints all JavaScript, and checks the types of the files that begin with `// @ts-check`.
pub(super) fn scripts(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    let mut scripts = Vec::new();
    SCRIPT_FOLDERS.iter().for_each(|folder| collect_scripts(&workspace.root.join(folder), &mut scripts));
    let mut oxlint = npm::OXLINT.command(workspace);
    oxlint.arg("--deny-warnings").args(&scripts);
    queue.add("oxlint", oxlint);
    scripts.retain(|path| fs::read_to_string(path).is_ok_and(|text| text.starts_with("// @ts-check")));
    let mut tsc = npm::TSC.command(workspace);
    tsc.args(TSC).args(["--types", "node", "--typeRoots"]).arg(workspace.npm().join("node_modules/@types"));
    tsc.args(&scripts);
    queue.add("tsc", tsc);
    Ok(())
}

fn collect_scripts(folder: &Path, scripts: &mut Vec<PathBuf>) {
    for path in fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()) {
        if path.extension().is_some_and(|ending| ending == "js" || ending == "mjs") {
            scripts.push(path);
        } else if !path.ends_with("node_modules") {
            collect_scripts(&path, scripts);
        }
    }
}
