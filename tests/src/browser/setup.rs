//! How a browser is started.

use std::env;
use std::path::Path;
use std::process::Command;

use serde_json::{Map, Value, json};

use super::tab::patience;

/// Chromium finds the test's own server under this name too. Unlike `localhost`, it is no secure context.
pub(super) const INTRANET: &str = "intranet.test";
/// The storage quota of a browser with little room.
pub(super) const LITTLE_ROOM_KB: u32 = 1_024;

/// Turns off Chromium's background network services, and the pages that it preloads for the address bar.
const CHROMIUM: [&str; 12] = [
    "--headless=new",
    "--disable-gpu",
    "--disable-quic",
    "--disable-dev-shm-usage",
    "--no-first-run",
    "--no-proxy-server",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,SpareRendererForSitePerProcess",
    "--force-device-scale-factor=1",
    "--hide-scrollbars",
];

/// Whether the tests run in Firefox, as `cargo xtask test firefox` asks, and not in Chromium.
pub fn is_firefox() -> bool {
    env::var("LAB_BROWSER").is_ok_and(|name| name == "firefox")
}

/// The differences from an ordinary desktop browser.
#[derive(Clone, Debug)]
pub struct Setup {
    /// Whether the page's scripts run. Chromium only.
    pub javascript: bool,
    /// Whether the browser has WebAssembly.
    pub wasm: bool,
    /// Whether its storage has room for the site.
    pub has_room: bool,
    /// Whether the test makes the browser log errors.
    pub logs_errors: bool,
    /// Whether the front page is open when the test begins.
    pub visits: bool,
    /// Whether the real service worker is served, or an empty one. The real one first stores the whole site.
    pub service_worker: bool,
    /// Whether the openings of the course are served, or empty files. With them, a lesson takes input before it saves it.
    pub openings: bool,
    /// Width and height of the page in CSS pixels; in Firefox, of the window.
    pub size: (u32, u32),
    /// `prefers-color-scheme: dark`. Chromium only.
    pub dark: bool,
    /// `prefers-reduced-motion: reduce`. Chromium only.
    pub reduced_motion: bool,
    /// Whether Chromium keeps its accessibility tree once a test has asked for a role, or builds it for each question.
    pub screen_reader: bool,
}

impl Default for Setup {
    fn default() -> Self {
        Self {
            javascript: true,
            wasm: true,
            has_room: true,
            logs_errors: false,
            visits: true,
            service_worker: false,
            openings: false,
            size: (1280, 800),
            dark: false,
            // Without a GPU, an endless animation keeps a core busy.
            reduced_motion: true,
            screen_reader: true,
        }
    }
}

impl Setup {
    /// A browser that has not seen the site yet, for a test that first makes the host misbehave.
    pub fn unvisited() -> Self {
        Self { visits: false, ..Self::offline() }
    }

    /// A browser that caches the site, for a test that takes the host offline.
    pub fn offline() -> Self {
        Self { service_worker: true, logs_errors: true, ..Self::default() }
    }

    /// A browser as most visitors have it, with the service worker and animations.
    pub fn complete() -> Self {
        Self { service_worker: true, reduced_motion: false, screen_reader: false, ..Self::default() }
    }

    /// Whether the browser starts with the usual options, so that tests can share it.
    pub(super) fn is_ordinary(&self) -> bool {
        self.wasm && self.has_room && self.size == Self::default().size
    }

    pub(crate) fn capabilities(&self, profile: &Path) -> Map<String, Value> {
        let mut wanted = Map::new();
        let (key, variable, mut options) = if is_firefox() {
            ("moz:firefoxOptions", "FIREFOX", self.firefox())
        } else {
            wanted.insert("goog:loggingPrefs".into(), json!({ "browser": "ALL" }));
            ("goog:chromeOptions", "CHROME", self.chromium(profile))
        };
        // `cargo xtask test` names the file. Otherwise the driver searches the usual places.
        if let Ok(file) = env::var(variable) {
            // The shell opens no page by itself, so the driver must know that it is one.
            if file.contains("headless-shell") {
                wanted.insert("browserName".into(), json!("chrome-headless-shell"));
            }
            options["binary"] = json!(file);
        }
        wanted.insert(key.into(), options);
        let ms = patience().as_secs() * 1_000;
        wanted.insert("timeouts".into(), json!({ "script": ms, "pageLoad": ms }));
        wanted
    }

    fn chromium(&self, profile: &Path) -> Value {
        let mut arguments: Vec<String> = CHROMIUM.map(str::to_owned).to_vec();
        arguments.push(format!("--user-data-dir={}", profile.display()));
        arguments.push(format!("--window-size={},{}", self.size.0, self.size.1));
        arguments.push(format!("--host-resolver-rules=MAP {INTRANET} 127.0.0.1"));
        // The tabs then share the machine code of the program; see `process.rs`.
        arguments.push("--process-per-site".into());
        // Lets a script read an element's role and name from the accessibility tree.
        arguments.push("--enable-blink-features=ComputedAccessibilityInfo".into());
        // Chromium does not start as root with its sandbox.
        arguments.extend(is_root().then(|| "--no-sandbox".into()));
        arguments.extend((!self.wasm).then(|| "--js-flags=--jitless".into()));
        json!({ "args": arguments })
    }

    fn firefox(&self) -> Value {
        let mut prefs = json!({
            "javascript.options.wasm": self.wasm,
            "dom.w3c_touch_events.enabled": 1,
            // No test lasts long enough to gain from optimised Wasm, or from processes that are started in advance.
            "javascript.options.wasm_optimizingjit": false,
            "dom.ipc.processPrelaunch.enabled": false,
            "browser.newtab.preload": false,
        });
        if !self.has_room {
            prefs["dom.quotaManager.temporaryStorage.fixedLimit"] = json!(LITTLE_ROOM_KB);
        }
        let size = [format!("--width={}", self.size.0), format!("--height={}", self.size.1)];
        json!({ "args": ["--headless", size[0], size[1]], "prefs": prefs })
    }
}

fn is_root() -> bool {
    Command::new("id").arg("-u").output().is_ok_and(|said| said.stdout.trim_ascii() == b"0")
}
