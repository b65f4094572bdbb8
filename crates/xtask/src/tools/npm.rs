//! The npm packages: a private copy of the two package files, so that `node_modules` stays under `.tools/`.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{Tool, ToolStatus, begin};
use crate::error::{Error, Result};
use crate::pins;
use crate::workspace::Workspace;

pub(crate) const LOCK: &str = include_str!("../../tools/package-lock.json");
const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// A tool's script in `node_modules`. What npm puts into `node_modules/.bin` can be started only by a shell on Windows.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Script(&'static str);

pub(crate) const ESBUILD: Script = Script("esbuild/bin/esbuild");
pub(crate) const OXLINT: Script = Script("oxlint/bin/oxlint");
pub(crate) const TSC: Script = Script("typescript/bin/tsc");
pub(crate) const WASM_OPT: Script = Script("binaryen/bin/wasm-opt");

impl Script {
    pub(crate) fn path(self, workspace: &Workspace) -> PathBuf {
        workspace.npm().join("node_modules").join(self.0)
    }

    pub(crate) fn command(self, workspace: &Workspace) -> Command {
        let mut node = workspace.command("node");
        node.arg(self.path(workspace));
        node
    }
}

pub(crate) struct Package {
    tool: Tool,
    what: &'static str,
    why: &'static str,
    /// Where it is installed.
    pub(crate) folder: fn(&Workspace) -> PathBuf,
    manifest: &'static str,
    lock: &'static str,
}

pub(super) const TOOLS: Package = Package {
    tool: Tool::Npm,
    what: "binaryen, esbuild, axe-core, oxlint, typescript, minisearch",
    why: "they make the site small, check it, and search its manual",
    folder: Workspace::npm,
    manifest: include_str!("../../tools/package.json"),
    lock: LOCK,
};

/// Apart from the others, because a build does not need its 18 MB.
pub(crate) const SCORM: Package = Package {
    tool: Tool::Scorm,
    what: "scorm-again",
    why: "the learning platform of the browser tests",
    folder: |workspace| workspace.tools().join("scorm"),
    manifest: include_str!("../../tools/scorm/package.json"),
    lock: include_str!("../../tools/scorm/package-lock.json"),
};

impl Package {
    pub(super) fn ensure(&self, workspace: &Workspace) -> Result<ToolStatus> {
        let (what, folder) = (self.what.to_owned(), (self.folder)(workspace));
        check_node(workspace)?;
        if self.is_installed(&folder) {
            return Ok(ToolStatus::Present(what));
        }
        begin(self.tool, &what, self.why, "about 5 s");
        self.write(&folder).map_err(|error| {
            Error::new(
                "npm tools",
                format!("{} cannot be written ({error})", folder.display()),
                "Make it writable",
            )
        })?;
        let mut npm = workspace.command(NPM);
        // The install script of esbuild would replace its script with a program, which Node cannot run.
        npm.args(["ci", "--no-audit", "--no-fund", "--ignore-scripts"]).current_dir(folder);
        workspace.run_quietly("npm", &mut npm)?;
        Ok(ToolStatus::Installed(what))
    }

    /// npm writes its own lock file into node_modules when it has finished.
    fn is_installed(&self, folder: &Path) -> bool {
        let same_lock =
            fs::read_to_string(folder.join("package-lock.json")).is_ok_and(|text| text == self.lock);
        same_lock && folder.join("node_modules/.package-lock.json").is_file()
    }

    fn write(&self, folder: &Path) -> io::Result<()> {
        fs::create_dir_all(folder)?;
        fs::write(folder.join("package.json"), self.manifest)?;
        fs::write(folder.join("package-lock.json"), self.lock)
    }
}

fn check_node(workspace: &Workspace) -> Result {
    let remedy = format!("Install Node.js {} or newer with npm", pins::NODE_MAJOR_MIN);
    let Some(version) = workspace.first_line("node", &["--version"]) else {
        return Err(Error::new("Node.js", "`node` is not on PATH; wasm-opt runs in it", remedy));
    };
    if major_version(&version).is_none_or(|major| major < pins::NODE_MAJOR_MIN) {
        return Err(Error::new("Node.js", format!("{version} is too old for wasm-opt"), remedy));
    }
    Ok(())
}

fn major_version(version: &str) -> Option<u32> {
    version.trim_start_matches('v').split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn major_version_is_parsed_from_node_output() {
        assert_eq!(major_version("v20.20.2"), Some(20));
        assert_eq!(major_version("nonsense"), None);
    }

    /// With `resolved`, `npm ci` would ask the mirror of whoever wrote the file.
    #[test]
    fn no_lock_file_names_a_registry() {
        for package in [TOOLS, SCORM] {
            assert!(!package.lock.contains("\"resolved\""), "{}", package.what);
        }
    }
}
