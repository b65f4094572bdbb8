//! A running browser. Starting one costs as much as a short test, so a test hands its browser on to the next.
//!
//! The tests still share nothing: each has a new tab, and its own server, whose port makes it a separate origin.
//! Only machine code is reused. Chromium keeps the code of a Wasm program while any tab of the process holds that program,
//! so one tab stays open for that purpose. This nearly halves the cost of opening the quick build.

use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::{fs, process};

use fantoccini::wd::WindowHandle;

use super::driver::Driver;
use super::output_folder;
use super::session::Session;
use super::setup::{Setup, is_firefox};
use super::site::Site;

static POOL: Mutex<Pool> = Mutex::new(Pool { idle: Vec::new(), in_use: 0 });

struct Pool {
    idle: Vec<Browser>,
    in_use: u32,
}

/// A browser with its driver and its profile. Dropping it ends both and removes the profile.
pub(crate) struct Browser {
    pub(crate) session: Session,
    is_ordinary: bool,
    /// The tab that holds the compiled program.
    keeper: Option<WindowHandle>,
    profile: PathBuf,
    // Last, so that it outlives the session.
    _driver: Driver,
}

impl Browser {
    /// An idle browser if one suits the setup, or else a new one.
    pub(super) fn take(setup: &Setup) -> Self {
        let idle = setup.is_ordinary().then(|| pool().idle.pop()).flatten();
        let browser = idle.unwrap_or_else(|| Self::start(setup));
        pool().in_use += 1;
        browser
    }

    fn start(setup: &Setup) -> Self {
        let (profile, driver) = (new_folder(), Driver::start());
        let session = Session::start(&driver.url, setup.capabilities(&profile));
        let keeper = (setup.is_ordinary() && !is_firefox()).then(|| open_keeper(&session));
        Self { session, is_ordinary: setup.is_ordinary(), keeper, profile, _driver: driver }
    }

    /// Offers the browser to the next test. The last running test ends all browsers, because statics are never dropped.
    pub(super) fn return_to_pool(self, has_passed: bool) {
        let reusable = (has_passed && self.is_ordinary && self.replace_tabs().is_some()).then_some(self);
        let mut pool = pool();
        pool.idle.extend(reusable);
        pool.in_use -= 1;
        if pool.in_use == 0 {
            pool.idle.clear();
        }
    }

    /// Leaves one empty tab and an empty console.
    fn replace_tabs(&self) -> Option<()> {
        let client = &self.session.client;
        let replace = async {
            let used = client.windows().await?;
            let empty = client.new_window(true).await?;
            for tab in used.into_iter().filter(|tab| Some(tab) != self.keeper.as_ref()) {
                client.switch_to_window(tab).await?;
                client.close_window().await?;
            }
            client.switch_to_window(empty.handle).await?;
            client.release_actions().await
        };
        self.session.try_wait(replace).ok()?;
        if !is_firefox() {
            self.session.console();
        }
        Some(())
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        // The driver is ended next, whatever it answers.
        self.session.try_wait(self.session.client.clone().close()).ok();
        fs::remove_dir_all(&self.profile).ok();
    }
}

/// Compiles the program in the current tab, and moves on to a new one.
fn open_keeper(session: &Session) -> WindowHandle {
    const COMPILE: &str = "return (async () => {
        const [, address] = /data-wasm=\"(.*?)\"/.exec(await (await fetch('index.html')).text());
        window.program = await WebAssembly.compileStreaming(fetch(address));
    })()";
    let (client, site) = (&session.client, Site::serve(&Setup::default()));
    let open = async {
        // Any file of the site will do that runs no script.
        client.goto(&format!("{}icon.svg", site.url)).await?;
        client.execute(COMPILE, Vec::new()).await?;
        let keeper = client.window().await?;
        client.switch_to_window(client.new_window(true).await?.handle).await?;
        Ok(keeper)
    };
    let keeper = session.wait("compiling the program", open);
    session.console();
    keeper
}

fn pool() -> MutexGuard<'static, Pool> {
    POOL.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A folder name that nothing else uses.
pub(super) fn new_folder() -> PathBuf {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let number = COUNT.fetch_add(1, Ordering::Relaxed);
    output_folder().join("profiles").join(format!("{}-{number}", process::id()))
}
