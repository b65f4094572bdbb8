//! Finds Firefox and its driver at the user's path or on PATH, or installs them. The driver comes from conda-forge
//! if micromamba is there, and is otherwise built by cargo.

use std::fs;

use super::browser::{install, located};
use super::{Had, Tool, begin};
use crate::pins;
use crate::trouble::{Done, Trouble};
use crate::workshop::Workshop;

const REMEDY: &str =
    "Install Firefox and geckodriver, and put both on PATH or name them in FIREFOX and GECKODRIVER";

/// The file of the browser.
pub(crate) fn browser(shop: &Workshop) -> Done<String> {
    find(shop, "FIREFOX", &["firefox-esr", "firefox"])
}

/// The file of its driver.
pub(crate) fn driver(shop: &Workshop) -> Done<String> {
    find(shop, "GECKODRIVER", &["geckodriver"])
}

fn find(shop: &Workshop, variable: &str, names: &[&str]) -> Done<String> {
    let lacking = || Trouble::new(names[0], format!("neither {variable} nor PATH leads to it"), REMEDY);
    located(shop, variable, names).map(|(file, _)| file).ok_or_else(lacking)
}

pub(super) fn ensure(shop: &Workshop) -> Done<Had> {
    let has_driver = driver(shop).is_ok();
    match browser(shop) {
        Ok(file) if has_driver => return Ok(Had::Already(file)),
        Ok(_) => (),
        Err(lacking) => install(shop, Tool::Firefox, &["firefox-esr"], lacking)?,
    }
    if !has_driver && download_driver(shop).is_none() {
        build_driver(shop)?;
    }
    browser(shop).map(Had::Installed)
}

/// Takes seconds instead of a build of minutes. `None` if micromamba is missing or cannot get this version.
fn download_driver(shop: &Workshop) -> Option<()> {
    shop.located("micromamba")?;
    begin(Tool::Firefox, "geckodriver", "drives Firefox", "seconds, by micromamba");
    let (folder, package) = (shop.tools().join("conda"), format!("geckodriver={}", pins::GECKODRIVER));
    let mut micromamba = shop.command("micromamba");
    micromamba.args(["create", "--yes", "--channel", "conda-forge", &package, "--prefix"]).arg(&folder);
    shop.quietly("micromamba", &mut micromamba).ok()?;
    fs::create_dir_all(shop.bin()).ok()?;
    fs::copy(folder.join("bin/geckodriver"), shop.bin().join("geckodriver")).ok().map(drop)
}

/// Builds without optimisation, because the driver only relays messages. An interrupted build resumes in its folder.
fn build_driver(shop: &Workshop) -> Done {
    begin(Tool::Firefox, "geckodriver", "drives Firefox", "about a minute, once");
    let mut cargo = shop.cargo();
    cargo.args(["install", "--debug", "--locked", "geckodriver", "--version", pins::GECKODRIVER]);
    cargo.arg("--root").arg(shop.tools()).arg("--target-dir").arg(shop.target().join("geckodriver"));
    shop.quietly("geckodriver", cargo.env("CARGO_PROFILE_DEV_DEBUG", "0"))
}
