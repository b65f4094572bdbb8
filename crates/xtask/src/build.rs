//! `cargo xtask build`: the static site in `dist/`.

mod bundle;
mod program;
mod release;
mod site;

use std::path::{Path, PathBuf};

pub(crate) use release::release;

use crate::tools::{self, Tool};
use crate::trouble::Done;
use crate::workshop::Workshop;

/// How the page is compiled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Small and fast, for publishing. Goes to `dist/`.
    Release,
    /// Quick to build, for trying things out. Has its own folder, so it is never published or measured.
    Dev,
}

impl Profile {
    pub(crate) fn folder(self, shop: &Workshop) -> PathBuf {
        match self {
            Profile::Release => shop.dist(),
            Profile::Dev => shop.target().join("dist-dev"),
        }
    }
}

/// Installs what is missing and writes the site; returns its folder.
pub(crate) fn build(shop: &Workshop, profile: Profile) -> Done<PathBuf> {
    let program = program::make(shop, profile)?;
    let folder = profile.folder(shop);
    site::write(shop, &program, &folder)?;
    println!("The site is in {}.", shop.shown(&folder));
    Ok(folder)
}

/// Removes comments, spaces and long local names from a folder's scripts and style sheets, in place.
fn minify(shop: &Workshop, folder: &Path, names: &[&str]) -> Done {
    tools::ensure(shop, &[Tool::Npm])?;
    let mut esbuild = shop.command("esbuild");
    esbuild.current_dir(folder).args(names);
    esbuild.args(["--minify", "--charset=utf8", "--outdir=.", "--allow-overwrite"]);
    // The target is older than the lab needs, because boot.js must run in an old browser to say that it is too old.
    shop.quietly("esbuild", esbuild.arg("--target=es2020"))
}
