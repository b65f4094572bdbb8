//! Lints all JavaScript, and checks the types of the files that begin with `// @ts-check`.

use std::fs;
use std::path::{Path, PathBuf};

use crate::error::Result;
use crate::tools::npm;
use crate::workspace::Workspace;

const FOLDERS: [&str; 4] = ["crates", "docs", "tests", "www"];
const TSC: [&str; 5] = ["--allowJs", "--noEmit", "--strict", "--target", "es2022"];

pub(super) fn check(workspace: &Workspace) -> Result {
    let mut scripts = Vec::new();
    FOLDERS.iter().for_each(|folder| collect_scripts(&workspace.root.join(folder), &mut scripts));
    workspace.run("oxlint", npm::OXLINT.command(workspace).arg("--deny-warnings").args(&scripts))?;
    scripts.retain(|path| fs::read_to_string(path).is_ok_and(|text| text.starts_with("// @ts-check")));
    let mut tsc = npm::TSC.command(workspace);
    tsc.args(TSC).args(["--types", "node", "--typeRoots"]).arg(workspace.npm().join("node_modules/@types"));
    workspace.run("tsc", tsc.args(&scripts))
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
