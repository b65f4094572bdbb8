//! `cargo xtask build`: the static site in `dist/`.

mod bundle;
mod manual;
mod program;
mod site;

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

pub(crate) use program::{QUICK_BUILD, remapped_paths};
pub(crate) use site::copy as copy_folder;

use crate::error::{Error, Result};
use crate::progress::print_line;
use crate::tools::{self, Tool, npm};
use crate::workspace::Workspace;

/// How the page is compiled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Small and fast, for publishing. Goes to `dist/`.
    Release,
    /// Quick to build, for working on the lab. Has its own folder, so it is never published or measured.
    Dev,
}

impl Profile {
    pub(crate) fn folder(self, workspace: &Workspace) -> PathBuf {
        match self {
            Profile::Release => workspace.dist(),
            Profile::Dev => workspace.target().join("dist-dev"),
        }
    }
}

/// Installs what is missing and writes the site; returns its folder.
pub(crate) fn build(workspace: &Workspace, profile: Profile) -> Result<PathBuf> {
    let _lock = lock_site(workspace, profile)?;
    write_site(workspace, profile)
}

/// Builds the quick site, and returns the folder of a copy that `serve` does not replace while the tests run. Only the
/// copy gets `wolfpack.html`, because that takes another second.
pub(crate) fn build_copy_for_tests(workspace: &Workspace) -> Result<PathBuf> {
    let _lock = lock_site(workspace, Profile::Dev)?;
    let (site, copy) = (write_site(workspace, Profile::Dev)?, workspace.target().join("dist-test"));
    fs::remove_dir_all(&copy).ok();
    copy_folder(&site, &copy).map_err(|error| Error::unwritable(&copy, &error))?;
    workspace.run_quietly("one-file", workspace.script("one-file").arg(&copy).arg("--fast"))?;
    Ok(copy)
}

fn write_site(workspace: &Workspace, profile: Profile) -> Result<PathBuf> {
    let program = program::make(workspace, profile)?;
    let folder = profile.folder(workspace);
    site::write(workspace, &program, profile)?;
    print_line(&format!("The site is in {}.", workspace.relative_path(&folder)));
    Ok(folder)
}

/// Keeps `serve` and `test` from writing the same site at once, until the file is dropped.
fn lock_site(workspace: &Workspace, profile: Profile) -> Result<File> {
    let path = workspace.target().join(format!("site-{profile:?}.lock"));
    let lock = || {
        fs::create_dir_all(workspace.target())?;
        let file = File::create(&path)?;
        if file.try_lock().is_err() {
            print_line("  waiting for another build of the site");
            file.lock()?;
        }
        Ok(file)
    };
    lock().map_err(|error| Error::unwritable(&path, &error))
}

/// Updates only the style sheets of the quick build.
pub(crate) fn rebuild_styles(workspace: &Workspace) -> Result {
    site::write_styles(workspace, &Profile::Dev.folder(workspace))
}

/// Trunk copies `www/` and builds the program. Its hook calls this for the files that are generated.
pub(crate) fn assets_for_trunk(workspace: &Workspace) -> Result {
    let folder = std::env::var_os("TRUNK_STAGING_DIR").ok_or_else(|| {
        Error::new("assets", "it was not called by Trunk", "Run `trunk serve`, or `cargo xtask serve`")
    })?;
    site::write_generated(workspace, Path::new(&folder))
}

/// Removes comments, spaces and long local names from a folder's scripts, in place.
fn minify(workspace: &Workspace, folder: &Path, names: &[&str]) -> Result {
    let mut esbuild = esbuild(workspace)?;
    workspace.run_quietly(
        "esbuild",
        esbuild.current_dir(folder).args(names).args(["--outdir=.", "--allow-overwrite"]),
    )
}

fn esbuild(workspace: &Workspace) -> Result<Command> {
    tools::ensure(workspace, &[Tool::Npm])?;
    let mut esbuild = npm::ESBUILD.command(workspace);
    // The target is older than the lab needs, because boot.js must run in an old browser to say that it is too old.
    esbuild.args(["--minify", "--charset=utf8", "--target=es2020"]);
    Ok(esbuild)
}
