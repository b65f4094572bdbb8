//! The built site, driven in a real browser by `tests/browser`.

use std::process::{Command, Stdio};

use crate::build::{Profile, build};
use crate::error::{Error, Result};
use crate::tools::{self, Tool, browser, firefox, npm};
use crate::workspace::Workspace;

pub(super) const NEEDS: [Tool; 3] = [Tool::Npm, Tool::Scorm, Tool::Browser];

/// The module of the tests that run in both browsers.
const IN_BOTH: &str = "every_browser::";

pub(super) fn in_chromium(workspace: &Workspace) -> Result {
    workspace.run("browser tests", &mut chromium_tests(workspace, Profile::Release)?)
}

/// Runs the tests with one of the `filters` in their names.
pub(super) fn on_quick_build(workspace: &Workspace, filters: &[String]) -> Result {
    tools::ensure(workspace, &NEEDS)?;
    build(workspace, Profile::Dev)?;
    let command = || -> Result<Command> {
        let mut cargo = chromium_tests(workspace, Profile::Dev)?;
        cargo.arg("--").args(filters);
        Ok(cargo)
    };
    // A mistyped name would pass. If the list cannot be made, the run below says why.
    let listed = command()?.arg("--list").stderr(Stdio::inherit()).output();
    if listed
        .is_ok_and(|list| list.status.success() && !String::from_utf8_lossy(&list.stdout).contains(": test"))
    {
        let why = format!("no browser test has `{}` in its name", filters.join("` or `"));
        return Err(Error::new("e2e", why, "The tests are in tests/browser"));
    }
    workspace.run("browser tests", &mut command()?)
}

pub(super) fn chromium_tests(workspace: &Workspace, profile: Profile) -> Result<Command> {
    let browser = browser::find(workspace)?;
    // A test often waits for a frame or for simulated time, and the others then keep the cores busy.
    let mut cargo = test_command(workspace, profile, 2)?;
    cargo.env("CHROME", browser.lightest(workspace)).env("CHROMEDRIVER", browser.driver);
    Ok(cargo)
}

pub(super) fn in_firefox(workspace: &Workspace) -> Result {
    // Starting Firefox costs more than one of its few tests.
    let mut cargo = test_command(workspace, Profile::Release, 0)?;
    cargo.env("FIREFOX", firefox::browser(workspace)?).env("GECKODRIVER", firefox::driver(workspace)?);
    workspace.run("Firefox tests", cargo.env("LAB_BROWSER", "firefox").arg(IN_BOTH))
}

/// Runs one browser for each core, and the spare ones.
fn test_command(workspace: &Workspace, profile: Profile, spare_browsers: usize) -> Result<Command> {
    let dist = profile.folder(workspace);
    if !dist.join("index.html").is_file() {
        return Err(Error::new("e2e", "dist/ holds no site", "Run `cargo xtask test build e2e`"));
    }
    let mut cargo = super::native::cargo_test(workspace);
    cargo.args(["--test", "browser"]);
    cargo.env("LAB_DIST", dist);
    cargo.env("LAB_AXE", workspace.npm().join("node_modules/axe-core/axe.min.js"));
    cargo.env(
        "LAB_SCORM",
        (npm::SCORM.folder)(workspace).join("node_modules/scorm-again/dist/scorm12.min.js"),
    );
    let at_once = std::thread::available_parallelism().map_or(1, usize::from) + spare_browsers;
    cargo.env("RUST_TEST_THREADS", std::env::var("RUST_TEST_THREADS").unwrap_or(at_once.to_string()));
    Ok(cargo)
}
