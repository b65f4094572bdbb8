//! The vocabulary of the end-to-end tests in `tests/browser/`: [`in_browser`], [`Tab`], [`PageElement`].

mod checks;
mod driver;
mod find;
mod places;
mod process;
mod session;
mod setup;
mod site;
mod tab;

use std::env;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};
use std::thread;

pub use fantoccini::key::Key;
pub use find::PageElement;
pub use places::{Motion, Pointer};
pub use setup::{Setup, is_firefox};
pub use site::Site;
pub use tab::Tab;
pub use xtask::static_server::Response;

/// Opens the site in a new tab, does what the test says, then looks for errors the page logged.
/// If the test fails, a picture of its last moment is kept.
pub fn in_browser(test: impl FnOnce(&Tab)) {
    in_browser_with(Setup::default(), test);
}

/// The same for a test that makes the program trap or the host fail, which the browser logs as errors.
pub fn in_troubled_browser(test: impl FnOnce(&Tab)) {
    in_browser_with(Setup { logs_errors: true, ..Setup::default() }, test);
}

/// Like [`in_browser`], with a different browser setup.
pub fn in_browser_with(setup: Setup, test: impl FnOnce(&Tab)) {
    let tab = Tab::open(&setup);
    let outcome = catch_unwind(AssertUnwindSafe(|| {
        tab.prepare(&setup);
        test(&tab);
        if !setup.logs_errors {
            tab.assert_no_errors();
        }
    }));
    if outcome.is_err() {
        // The screenshot may fail too, but the first panic is the one worth reading.
        catch_unwind(AssertUnwindSafe(|| tab.save_screenshot(&test_name()))).ok();
    }
    tab.close(outcome.is_ok());
    if let Err(panic) = outcome {
        resume_unwind(panic);
    }
}

/// The script of scorm-again for SCORM 1.2.
pub fn scorm_run_time() -> String {
    let path = given_path("LAB_SCORM", ".tools/scorm/node_modules/scorm-again/dist/scorm12.min.js");
    std::fs::read_to_string(&path)
        .unwrap_or_else(|error| panic!("no {} ({error}): run `cargo xtask tools`", path.display()))
}

/// The running test, as a file name.
fn test_name() -> String {
    thread::current().name().unwrap_or("test").replace("::", "-")
}

/// Where pictures and profiles go.
fn output_folder() -> PathBuf {
    workspace_root().join("target/e2e")
}

fn workspace_root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("this package lies inside the workspace")
}

/// The path that `cargo xtask test browser` puts in this variable, or else the usual one.
fn given_path(variable: &str, usual: &str) -> PathBuf {
    env::var_os(variable).map_or_else(|| workspace_root().join(usual), PathBuf::from)
}
