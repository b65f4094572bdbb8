//! Browsers and hosts that are older, stricter or slower than the test's own.

use std::fs;
use std::path::Path;

use lab_tests::browser::{Key, Response, Setup, Site, in_browser, in_browser_with};

use super::helpers::{
    assert_all_parts_work, cut_power, html, open_lab_to_break, stored, wait_for_no_power, wait_for_speed,
};

#[test]
fn outdated_browser_and_restrictive_frame_are_reported() {
    in_browser_with(Setup::unvisited(), |tab| {
        let course = html("<iframe sandbox=allow-scripts src='./#watch' width=900 height=600></iframe>");
        tab.site.behave(move |name, usual| Some(if name == "course" { course.clone() } else { usual }));
        tab.goto("course");
        tab.enter_frame(0);
        tab.wait_for_text("without allow-same-origin");
        tab.before_scripts("delete HTMLElement.prototype.showPopover");
        tab.goto("");
        tab.wait_for_text("this browser is too old: use Chrome or Edge 114");
    });
}

#[test]
fn themes_work_in_browsers_without_css_light_dark() {
    in_browser_with(Setup::unvisited(), |tab| {
        tab.site.behave(|name, usual| {
            let sheet = fs::read_to_string(Site::folder().join(name)).ok().filter(|_| name.ends_with(".css"));
            let older = |text: String| {
                Response::new("200 OK", "text/css", text.replace("light-dark(", "unknown(").into())
            };
            Some(sheet.map_or(usual, older))
        });
        tab.goto("");
        for (dark, colour) in [(false, "rgb(255, 255, 255)"), (true, "rgb(28, 32, 39)")] {
            tab.prefer(dark, true);
            tab.wait_for_script(&format!(
                "getComputedStyle(document.querySelector('.d-host > .d-body')).fill === '{colour}'"
            ));
        }
    });
}

fn file_extensions(folder: &Path) -> Vec<String> {
    let paths = fs::read_dir(folder).expect("the site can be read").flatten().map(|entry| entry.path());
    let ending = |path: &Path| path.extension().unwrap_or_default().display().to_string();
    paths.flat_map(|path| if path.is_dir() { file_extensions(&path) } else { vec![ending(&path)] }).collect()
}

#[test]
fn web_config_lists_every_mime_type_and_the_documented_policy_works() {
    let read = |name| fs::read_to_string(Site::folder().join(name)).expect("it is part of the site");
    let (config, page) = (read("web.config"), read("docs/how-to/host.html"));
    // `.nojekyll` has no ending, and is never requested.
    for ending in file_extensions(&Site::folder())
        .iter()
        .filter(|ending| !["", "config", "br", "gz"].contains(&ending.as_str()))
    {
        assert!(
            config.contains(&format!("<mimeMap fileExtension=\".{ending}\"")),
            "IIS may refuse .{ending}"
        );
    }
    let policy = page.split_once("Content-Security-Policy: ").and_then(|(_, rest)| rest.split_once('<'));
    let policy = policy.expect("the page names a policy").0.to_owned();
    assert!(
        !config.contains("Content-Security-Policy") && page.matches(&policy).count() == 1,
        "a policy in the settings would replace the server's own, and stop wolfpack.html"
    );
    in_browser_with(Setup { visits: false, ..Setup::complete() }, |tab| {
        tab.site.behave(move |_, usual| Some(usual.with("Content-Security-Policy", &policy)));
        tab.goto("");
        assert_all_parts_work(tab);
    });
}

#[test]
fn long_job_continues_in_a_hidden_tab_with_throttled_timers() {
    in_browser(|tab| {
        tab.wait_for_lab();
        // The fast clock splits the work into many slices on any machine.
        let hide = "Object.defineProperty(document, 'hidden', { value: true });
            const now = performance.now.bind(performance); performance.now = () => now() * 100;
            const timer = setTimeout; window.setTimeout = (call, ms) => (ms === 1 ? 0 : timer(call, ms));
            location.hash = 'hosts-16'";
        tab.script(hide, &[]);
        tab.wait_for_text("16 of 16 hosts up");
    });
}

/// The page's seconds pass only by `tick()`; its writes to storage and its requests to persist are counted.
const COUNTING: &str = r"
    Object.assign(window, { writes: 0, requests: 0, setInterval: (call) => { window.tick = call; return 0; } });
    const set = Storage.prototype.setItem;
    Storage.prototype.setItem = function (...given) { writes += this === localStorage; set.apply(this, given); };
    StorageManager.prototype.persist = async () => { requests += 1; };
";

#[test]
fn elapsed_time_is_saved_rarely_but_immediately_when_the_page_is_hidden() {
    in_browser_with(Setup { visits: false, ..Setup::complete() }, |tab| {
        tab.before_scripts(COUNTING);
        tab.goto("#break");
        cut_power(tab, 0);
        let a_minute = "writes = 0; for (let i = 0; i < 60; i += 1) { await new Promise(requestAnimationFrame); tick(); } return writes";
        assert_eq!(tab.script(a_minute, &[]), 3);
        let before = stored(tab, "run");
        tab.wait_for_frames(3);
        tab.script("document.dispatchEvent(new Event('visibilitychange'))", &[]);
        assert_ne!(stored(tab, "run"), before);
        assert_eq!(tab.script("return requests", &[]), 1, "the browser is asked once not to delete the runs");
        tab.goto("#");
        tab.wait_for_text("Safari does so after seven days");
    });
}

#[test]
fn ctrl_shift_z_redoes_and_a_bracket_typed_with_alt_changes_the_speed() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        cut_power(tab, 0);
        tab.press_with(Key::Control, 'z');
        tab.find("button", "Cut power to HV1");
        tab.script(
            "dispatchEvent(new KeyboardEvent('keydown', { key: 'Z', ctrlKey: true, shiftKey: true }))",
            &[],
        );
        wait_for_no_power(tab, 0);
        tab.script("dispatchEvent(new KeyboardEvent('keydown', { key: ']', altKey: true }))", &[]);
        wait_for_speed(tab, 10_000);
    });
}
