//! Writes `site.zip` for `src/site.rs`: the built site with the feature `site`, and an empty file without it.

#![allow(clippy::print_stdout, reason = "cargo reads a build script's output")]

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

/// What the site is built from, as paths in the workspace.
const SOURCES: [&str; 11] = [
    ".cargo",
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "Trunk.toml",
    "crates",
    "docs",
    "index.html",
    "tests",
    "www",
];

/// These variables are meant for this program's build. The site has another target, and its own folder.
const NOT_INHERITED: [&str; 4] =
    ["CARGO_BUILD_TARGET", "CARGO_ENCODED_RUSTFLAGS", "RUSTFLAGS", "RUSTC_WORKSPACE_WRAPPER"];

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    let out = path_in("OUT_DIR");
    let zip = if cfg!(feature = "site") { build_site(&out.join("source"))? } else { Vec::new() };
    fs::write(out.join("site.zip"), zip)
}

/// The build writes tools beside the source, but a build script may write only below `OUT_DIR`. So it runs in a copy.
fn build_site(copy: &Path) -> io::Result<Vec<u8>> {
    let workspace = path_in("CARGO_MANIFEST_DIR").join("../..");
    fs::create_dir_all(copy)?;
    for name in SOURCES {
        println!("cargo::rerun-if-changed={}", workspace.join(name).display());
        copy_all(&workspace.join(name), &copy.join(name))?;
    }
    let mut cargo = Command::new(path_in("CARGO"));
    // Cargo shows a build script's standard error if it fails, and takes its standard output for instructions.
    cargo.args(["xtask", "build"]).current_dir(copy).stdout(io::stderr());
    cargo.env("CARGO_TARGET_DIR", copy.join("target"));
    for name in NOT_INHERITED {
        cargo.env_remove(name);
    }
    if !cargo.status()?.success() {
        return Err(io::Error::other("the site could not be built; the reason is above"));
    }
    lab_serve::archive::pack_folder(&copy.join("dist"))
}

fn copy_all(from: &Path, to: &Path) -> io::Result<()> {
    if !from.is_dir() {
        return fs::copy(from, to).map(drop);
    }
    fs::create_dir_all(to)?;
    fs::read_dir(from)?.try_for_each(|entry| {
        let name = entry?.file_name();
        copy_all(&from.join(&name), &to.join(name))
    })
}

fn path_in(variable: &str) -> PathBuf {
    env::var_os(variable).expect("cargo sets it for a build script").into()
}
