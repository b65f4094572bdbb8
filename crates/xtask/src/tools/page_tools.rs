//! The tools that this workspace builds for itself, from the libraries behind wasm-bindgen, wasm-split and wasm-pack.

use std::fs;
use std::io;
use std::path::Path;
use std::process::Command;

use super::ToolStatus;
use crate::error::{Error, Result};
use crate::workspace::{Workspace, with_ending};

pub(crate) const BINDGEN: &str = "page-bindgen";
pub(crate) const SPLITTER: &str = "page-splitter";
const TEST_TOOLS: &str = "wasm-test-tools";
pub(crate) const PACKAGES: [&str; 3] = [BINDGEN, SPLITTER, TEST_TOOLS];
pub(crate) const TEST_RUNNER: &str = "wasm-bindgen-test-runner";

/// The program of one of the packages.
#[derive(Clone, Copy, Debug)]
pub(super) struct Program {
    package: &'static str,
    features: &'static str,
    /// The names under which it is looked for.
    names: &'static [&'static str],
    what: &'static str,
    takes: &'static str,
}

pub(super) const BINDGEN_PROGRAM: Program = Program {
    package: BINDGEN,
    features: "",
    names: &[BINDGEN],
    what: "wasm-bindgen",
    takes: "once, beside the page",
};

pub(super) const SPLITTER_PROGRAM: Program = Program {
    package: SPLITTER,
    features: "",
    names: &[SPLITTER],
    what: "the splitter",
    takes: "once, beside the page",
};

pub(super) const TEST_RUNNER_PROGRAM: Program = Program {
    package: TEST_TOOLS,
    features: "",
    names: &[TEST_RUNNER],
    what: "the runner of the Wasm tests",
    takes: "once, beside the tests",
};

pub(super) const WASM_PACK_PROGRAM: Program = Program {
    package: TEST_TOOLS,
    features: "wasm-test-tools/wasm-pack",
    names: &["wasm-bindgen", "wasm-pack"],
    what: "wasm-pack",
    takes: "about 3 minutes, once",
};

/// Selects all the packages, even to build one. Their shared crates then have the same features, and are compiled once.
pub(crate) fn select_packages(cargo: &mut Command) -> &mut Command {
    cargo.arg("--profile=tools").args(PACKAGES.map(|name| format!("--package={name}")))
}

impl Program {
    pub(super) fn ensure(&self, workspace: &Workspace) -> Result<ToolStatus> {
        let mut cargo = workspace.cargo_in_background();
        select_packages(cargo.args([
            "build",
            "--locked",
            "--bin",
            self.package,
            "--features",
            self.features,
        ]));
        let has_compiled = workspace.compile(self.what, self.takes, &mut cargo)?;
        let built = workspace.target().join("tools").join(with_ending(self.package));
        for name in self.names {
            // `.cargo/config.toml` and wasm-pack look for them there, wherever cargo builds.
            let installed = workspace.installed(name);
            install(&built, &installed).map_err(|error| Error::unwritable(&installed, &error))?;
        }
        let names = self.names.join(", ");
        Ok(if has_compiled { ToolStatus::Installed(names) } else { ToolStatus::Present(names) })
    }
}

/// Copies a program unless the same one is there.
fn install(from: &Path, to: &Path) -> io::Result<()> {
    let new = fs::read(from)?;
    if fs::read(to).is_ok_and(|old| old == new) {
        return Ok(());
    }
    fs::create_dir_all(to.parent().expect("it lies in a folder"))?;
    // A running program cannot be overwritten, but another file can be renamed over it.
    let beside = to.with_extension("new");
    fs::copy(from, &beside)?;
    fs::rename(beside, to)
}
