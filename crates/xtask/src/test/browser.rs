//! The built site, driven in a real browser by `tests/browser`.

use std::process::Command;

use super::programs::build_each;
use super::{LONG_VARIABLE, Queue, native};
use crate::build::Profile;
use crate::error::Result;
use crate::tools::{Tool, browser, firefox, npm, page_tools};
use crate::workspace::Workspace;

pub(super) const NEEDS: [Tool; 3] = [Tool::Npm, Tool::Scorm, Tool::Browser];

/// The module of the tests that need what only the shipped site has.
const SHIPPED_ONLY: &str = "shipped::";
/// The module of the tests that run in both browsers.
const IN_BOTH: &str = "every_browser::";

pub(super) fn quick(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    let mut command = in_chromium(workspace, queue, Profile::Dev)?;
    command.args(["--skip", SHIPPED_ONLY]).args(queue.test_arguments());
    queue.add("the quick build in Chromium", command);
    Ok(())
}

pub(super) fn parts(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    let mut command = in_chromium(workspace, queue, Profile::Release)?;
    command.args(queue.test_arguments_or(&[SHIPPED_ONLY]));
    queue.add("the shipped parts in Chromium", command);
    let mut cargo = workspace.cargo();
    page_tools::select_packages(cargo.args(["test", "--locked"])).arg("--").args(queue.test_arguments());
    queue.add(page_tools::SPLITTER, cargo);
    Ok(())
}

pub(super) fn long(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    let mut command = in_chromium(workspace, queue, Profile::Release)?;
    command.env(LONG_VARIABLE, "1").args(queue.test_arguments());
    queue.add("the shipped site in Chromium", command);
    Ok(())
}

pub(super) fn in_firefox(workspace: &Workspace, queue: &Queue<'_>) -> Result {
    // Starting Firefox costs more than one of its few tests.
    let mut command = build(workspace, queue, Profile::Release, 0)?;
    command.env("FIREFOX", firefox::browser(workspace)?).env("GECKODRIVER", firefox::driver(workspace)?);
    command.env("LAB_BROWSER", "firefox").args(queue.test_arguments_or(&[IN_BOTH]));
    queue.add("the shipped site in Firefox", command);
    Ok(())
}

pub(super) fn in_chromium(workspace: &Workspace, queue: &Queue<'_>, profile: Profile) -> Result<Command> {
    let browser = browser::find(workspace)?;
    // A test often waits for a frame or for simulated time, and the others then keep the cores busy.
    let mut command = build(workspace, queue, profile, 2)?;
    command.env("CHROME", browser.lightest(workspace)).env("CHROMEDRIVER", browser.driver);
    Ok(command)
}

/// Builds the site and the tests. The command runs one browser for each core, and the spare ones.
fn build(
    workspace: &Workspace,
    queue: &Queue<'_>,
    profile: Profile,
    spare_browsers: usize,
) -> Result<Command> {
    let site = queue.site(profile)?;
    let (mut cargo, mut built) = (native::cargo_test(workspace), None);
    cargo.arg("--test=browser");
    build_each(workspace, "the browser tests", cargo, |program| built = Some(program))?;
    let program = built.expect("cargo has built the one program that it was asked for");
    let mut command = program.command(workspace, None);
    command.env("LAB_DIST", site);
    command.env("LAB_AXE", workspace.npm().join("node_modules/axe-core/axe.min.js"));
    let scorm = (npm::SCORM.folder)(workspace).join("node_modules/scorm-again/dist/scorm12.min.js");
    command.env("LAB_SCORM", scorm);
    let at_once = std::thread::available_parallelism().map_or(1, usize::from) + spare_browsers;
    command.env("RUST_TEST_THREADS", std::env::var("RUST_TEST_THREADS").unwrap_or(at_once.to_string()));
    Ok(command)
}
