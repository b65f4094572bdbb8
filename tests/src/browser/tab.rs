//! One browser with one page, and what a person can do with it.

use std::cell::Cell;
use std::env;
use std::fs;
use std::thread;
use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine};
use fantoccini::actions::{InputSource, KeyAction, KeyActions};
use fantoccini::key::Key;
use serde_json::{Value, json};

use super::output_folder;
use super::process::Browser;
use super::session::Session;
use super::setup::{LITTLE_ROOM_KB, Setup, is_firefox};
use super::site::Site;

/// The polling interval grows to this, so that polling leaves the processor to the page.
const LONGEST_PAUSE: Duration = Duration::from_millis(100);
/// Only a failing test waits this long, so it can be generous. `LAB_PATIENCE` overrides it, in seconds.
const PATIENCE_S: u64 = 180;

/// A browser tab with its own server.
pub struct Tab {
    browser: Browser,
    /// The site and its host.
    pub site: Site,
    is_screen_reader_due: Cell<bool>,
}

impl Tab {
    /// Starts the server and takes a browser.
    pub(crate) fn open(setup: &Setup) -> Self {
        Self {
            site: Site::serve(setup),
            browser: Browser::take(setup),
            is_screen_reader_due: Cell::new(setup.screen_reader && !is_firefox()),
        }
    }

    /// Applies the rest of the setup and opens the front page.
    pub(crate) fn prepare(&self, setup: &Setup) {
        if !is_firefox() {
            self.emulate(setup);
        }
        if setup.visits {
            self.goto("");
        }
    }

    /// Applies the settings that Chromium takes after its start.
    fn emulate(&self, setup: &Setup) {
        self.resize(setup.size.0, setup.size.1);
        self.prefer(setup.dark, setup.reduced_motion);
        if env::var_os("LAB_LATE_EFFECTS").is_some() {
            self.delay_effects();
        }
        if !setup.javascript {
            self.session().devtools("Emulation.setScriptExecutionDisabled", &json!({ "value": true }));
        }
        if !setup.has_room {
            let quota = json!({ "origin": self.site.url, "quotaSize": LITTLE_ROOM_KB * 1_024 });
            self.session().devtools("Storage.overrideQuotaForOrigin", &quota);
        }
    }

    /// Not at the start, because the tree slows down a test that never asks for a role.
    pub(super) fn start_screen_reader(&self) {
        if self.is_screen_reader_due.take() {
            self.session().devtools("Accessibility.enable", &json!({}));
        }
    }

    pub(crate) fn close(self, has_passed: bool) {
        self.browser.return_to_pool(has_passed);
    }

    pub(crate) fn session(&self) -> &Session {
        &self.browser.session
    }

    /// Opens a page of the site, named from its root: `""`, `"#guide"`, `"docs/guide.html"`.
    pub fn goto(&self, page: &str) {
        self.visit(&format!("{}{page}", self.site.url));
    }

    /// Opens a whole address.
    pub fn visit(&self, address: &str) {
        self.session().wait("opening the page", self.session().client.goto(address));
    }

    /// Loads the page again, as a reader would.
    pub fn reload(&self) {
        let session = self.session();
        match session.try_wait(session.client.refresh()) {
            Ok(()) => (),
            // On a busy machine the driver may not yet be attached to a page that has just loaded.
            Err(error) if error.to_string().contains("Not attached to an active page") => {
                session.wait("loading the page again", session.client.refresh())
            }
            Err(error) => panic!("loading the page again: {error}"),
        }
    }

    /// The address bar.
    pub fn address(&self) -> String {
        self.session().wait("reading the address", self.session().client.current_url()).to_string()
    }

    /// Waits until the lab itself has started.
    pub fn wait_for_lab(&self) {
        self.wait_until("the lab has started", |tab| {
            tab.script("return document.documentElement.dataset.boot ?? null", &[]) == json!("ready")
        });
    }

    /// Polls a condition. Fails with the sentence if it never becomes true.
    pub fn wait_until(&self, sentence: &str, is_so: impl Fn(&Tab) -> bool) {
        self.wait_for(sentence, |tab| is_so(tab).then_some(()));
    }

    /// Polls until `look` returns a value.
    pub fn wait_for<'a, T>(&'a self, sentence: &str, look: impl Fn(&'a Self) -> Option<T>) -> T {
        let (mut pause, mut waited) = (Duration::from_millis(5), Duration::ZERO);
        while waited < patience() {
            if let Some(found) = look(self) {
                return found;
            }
            thread::sleep(pause);
            waited += pause;
            pause = LONGEST_PAUSE.min(pause * 3 / 2);
        }
        panic!("never seen: {sentence}\nthe page says:\n{}", self.text());
    }

    /// Waits until these words can be read on the page.
    pub fn wait_for_text(&self, words: &str) {
        self.wait_until(words, |tab| tab.text().contains(words));
    }

    /// Waits until a JavaScript expression is true in the page.
    pub fn wait_for_script(&self, expression: &str) {
        self.wait_until(expression, |tab| tab.script(&format!("return Boolean({expression})"), &[]) == true);
    }

    /// Waits until the browser has drawn this many frames.
    pub fn wait_for_frames(&self, count: u32) {
        self.script(
            "for (let i = 0; i < arguments[0]; i += 1) await new Promise(requestAnimationFrame)",
            &[count.into()],
        );
    }

    /// The visible text of the page.
    pub fn text(&self) -> String {
        let text = self.script("return document.body?.innerText", &[]);
        text.as_str().unwrap_or_default().replace('\u{a0}', " ")
    }

    /// Runs a script in the page; elements and plain values go in and out.
    pub fn script(&self, source: &str, arguments: &[Value]) -> Value {
        // Only Chromium lets a script use `await` by itself.
        let source = format!("return (async () => {{ {source}\n}})()");
        self.session().wait("running a script", self.session().client.execute(&source, arguments.to_vec()))
    }

    /// Evaluates an expression in Chromium's top frame, with fewer messages than a script. The result is a plain value.
    pub fn evaluate(&self, expression: &str) -> Value {
        let request = json!({ "expression": expression, "awaitPromise": true, "returnByValue": true });
        let mut answer = self.session().devtools("Runtime.evaluate", &request);
        assert!(answer["exceptionDetails"].is_null(), "{expression}: {answer}");
        answer["result"]["value"].take()
    }

    /// Presses keys together, as in Ctrl+Z, and lets them go.
    pub fn press(&self, keys: &[Key]) {
        self.press_values(&keys.iter().map(|key| char::from(*key)).collect::<Vec<_>>());
    }

    /// Presses a letter while a key is held, as in Ctrl+K.
    pub fn press_with(&self, held: Key, letter: char) {
        self.press_values(&[char::from(held), letter]);
    }

    /// Types text, key by key, into whatever has the focus.
    pub fn type_text(&self, text: &str) {
        let strokes = text.chars().flat_map(|value| [KeyAction::Down { value }, KeyAction::Up { value }]);
        let actions = strokes.fold(KeyActions::new("keyboard".into()), KeyActions::then);
        self.session().wait("typing", self.session().client.perform_actions(actions));
    }

    fn press_values(&self, values: &[char]) {
        let mut actions = KeyActions::new("keyboard".into());
        for value in values {
            actions = actions.then(KeyAction::Down { value: *value });
        }
        for value in values.iter().rev() {
            actions = actions.then(KeyAction::Up { value: *value });
        }
        self.session().wait("pressing keys", self.session().client.perform_actions(actions));
    }

    /// Gives the page this many CSS pixels, whatever the window takes for itself.
    pub fn resize(&self, width: u32, height: u32) {
        let size = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        self.session().devtools("Emulation.setDeviceMetricsOverride", &size);
    }

    /// Sets the user's preferences for dark colours and reduced motion.
    pub fn prefer(&self, dark: bool, reduced_motion: bool) {
        let scheme = if dark { "dark" } else { "light" };
        let motion = if reduced_motion { "reduce" } else { "no-preference" };
        let features = json!({ "features": [
            { "name": "prefers-color-scheme", "value": scheme },
            { "name": "prefers-reduced-motion", "value": motion },
        ] });
        self.session().devtools("Emulation.setEmulatedMedia", &features);
    }

    /// Sets the user's preference for strong contrast.
    pub fn prefer_contrast(&self) {
        let features = json!({ "features": [
            { "name": "prefers-contrast", "value": "more" },
            { "name": "prefers-reduced-motion", "value": "reduce" },
        ] });
        self.session().devtools("Emulation.setEmulatedMedia", &features);
    }

    /// One of the browser's own counters of this page, such as `TaskDuration` (seconds) or `JSHeapUsedSize` (bytes).
    pub fn metric(&self, name: &str) -> f64 {
        self.session().devtools("Performance.enable", &json!({}));
        let all = self.session().devtools("Performance.getMetrics", &json!({}));
        let found = all["metrics"].as_array().into_iter().flatten().find(|one| one["name"] == name);
        found.and_then(|one| one["value"].as_f64()).unwrap_or_else(|| panic!("the browser counts no {name}"))
    }

    /// Makes the browser run this before every page's own scripts.
    pub fn before_scripts(&self, source: &str) {
        self.session().devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": source }));
    }

    /// From the next page load on, a click can come between a render and its effects, as on a busy machine.
    ///
    /// Yew hands control to the browser once `Date.now` has moved on by 16 ms, so here each call adds that much.
    pub fn delay_effects(&self) {
        self.before_scripts("{ const now = Date.now; let late = 0; Date.now = () => now() + (late += 16); }");
    }

    /// Runs the page's garbage collector.
    pub fn collect_garbage(&self) {
        self.session().devtools("HeapProfiler.collectGarbage", &json!({}));
    }

    /// A screenshot of the viewport, as lossy WebP with a quality below 100.
    pub fn webp(&self, quality: u8) -> Vec<u8> {
        self.capture(&json!({ "format": "webp", "quality": quality }))
    }

    fn capture(&self, wanted: &Value) -> Vec<u8> {
        let taken = self.session().devtools("Page.captureScreenshot", wanted);
        BASE64_STANDARD
            .decode(taken["data"].as_str().unwrap_or_default())
            .expect("the browser gives the picture")
    }

    /// Saves a screenshot for people to look at, if `LAB_SCREENSHOTS` is set. No test reads it.
    pub fn screenshot(&self, name: &str) {
        if env::var_os("LAB_SCREENSHOTS").is_some() {
            self.save_screenshot(name);
        }
    }

    /// Saves a screenshot of the viewport as `target/e2e/<name>.png`.
    pub(super) fn save_screenshot(&self, name: &str) {
        let png = if is_firefox() {
            self.session().wait("taking a picture", self.session().client.screenshot())
        } else {
            self.capture(&json!({ "optimizeForSpeed": true }))
        };
        let folder = output_folder();
        fs::create_dir_all(&folder).expect("target/ can be written");
        fs::write(folder.join(format!("{name}.png")), png).expect("target/ can be written");
    }
}

/// The timeout of every wait.
pub(super) fn patience() -> Duration {
    let given = env::var("LAB_PATIENCE").ok().and_then(|seconds| seconds.parse().ok());
    Duration::from_secs(given.unwrap_or(PATIENCE_S))
}
