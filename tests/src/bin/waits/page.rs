//! Times the built site in Chromium.

use lab_tests::browser::{Setup, Tab, in_browser_with};

use crate::Timings;
use crate::labs::{DONE, Lab, PANELS, with_report};

const TOOLS: &str = include_str!("waits.js");

/// Types the lab's lines at the console, and opens its panels.
pub(crate) fn lab(lab: &Lab, size: u32) -> Timings {
    let mut timings = Timings::new();
    in_page("#free", |tab| {
        tab.css(".console-entry textarea");
        let enter = |line: &str| time(tab, "enter", &[&with_report(line), DONE]);
        // This also fetches the interpreter, whose download is not timed.
        enter(&format!("$n = {size}"));
        for line in &lab.lines {
            if *line == PANELS {
                timings.extend(panels(tab));
            } else {
                timings.push((line.to_string(), enter(line)));
            }
        }
    });
    timings
}

fn panels(tab: &Tab) -> Timings {
    let ids = tab.evaluate("[...document.querySelectorAll('[role=tab][id^=tab-]')].map((it) => it.id)");
    let mut ids: Vec<String> = serde_json::from_value(ids).expect("ids are text");
    // The picture and the console are open at first, so they are opened last.
    ids.sort_by_key(|id| ["tab-datacenter", "tab-console"].contains(&id.as_str()));
    ids.iter().map(|id| (id.replace("tab-", "the panel "), time(tab, "click", &[id]))).collect()
}

/// A figure has no lab to enlarge. With a scale above 1, its sliders go to their ends instead.
pub(crate) fn figures(scale: u32) -> Timings {
    let mut timings = Timings::new();
    in_page("#figure-migration", |tab| {
        tab.css(".figure-sheet [role=img]");
        for about in lab_figures::MENU.into_iter().rev() {
            let mut ms = time(tab, "go", &[&format!("#figure-{}", about.name)]);
            if scale > 1 {
                ms += time(tab, "maximise", &[]);
            }
            timings.push((format!("the figure {}", about.name), ms));
        }
        let plan = format!("#plan&hosts={}&memory=768GB&vms={}x12GB", 5 * scale, 120 * scale);
        timings.push(("the plan".into(), time(tab, "go", &[&plan])));
    });
    timings
}

/// Opens and closes this many incidents, after one that fetches the code.
pub(crate) fn incidents(count: u32) -> Timings {
    let (mut openings, mut closings) = (Vec::new(), Vec::new());
    in_page("#on-call-9000", |tab| {
        tab.css("#ticket-tools");
        for seed in 9_001..=9_000 + count {
            openings.push(time(tab, "openIncident", &[&seed.to_string()]));
            closings.push(time(tab, "closeTicket", &[]));
        }
    });
    let rows = |what: &str, mut times: Vec<f64>| {
        times.sort_by(f64::total_cmp);
        [("median", times.len() / 2), ("slowest", times.len() - 1)]
            .map(|(which, at)| (format!("the {which} {what}"), times[at]))
    };
    [rows("new incident", openings), rows("post-mortem", closings)].concat()
}

fn in_page(address: &str, act: impl FnOnce(&Tab)) {
    in_browser_with(Setup::default(), |tab| {
        tab.resize(1920, 1080);
        tab.goto(address);
        tab.script(TOOLS, &[]);
        act(tab);
    });
}

/// Calls a function of `waits.js`. It may take longer than the driver allows a script, so its result is polled.
fn time(tab: &Tab, function: &str, arguments: &[&str]) -> f64 {
    tab.script("waits.begin(...arguments)", &[function.into(), arguments.into()]);
    let result = tab.wait_for(&format!("{function} {arguments:?} has ended"), |tab| {
        Some(tab.script("return await waits.poll()", &[])).filter(|it| !it.is_null())
    });
    result.as_f64().unwrap_or_else(|| panic!("{arguments:?}: {result}"))
}
