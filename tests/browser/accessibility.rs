//! Checks every screen of the page: with axe in three themes, and for layout at three sizes. The lists of panels,
//! wizards, kinds of things and pages come from the page itself.

use std::cell::Cell;
use std::fs;

use lab_tests::browser::{Site, Tab, in_browser, in_troubled_browser};

use super::helpers::{show_panel, toggle_tree};
use crate::saving::storage_and_crash::TRAP;

/// A small laptop.
const USUAL: (u32, u32) = (1280, 800);
const NARROWEST: (u32, u32) = (320, 640);
/// The same laptop at a zoom of 200 %.
const ZOOMED: (u32, u32) = (640, 400);

/// A tour that sees fewer has lost its way.
const SCREENS: usize = 50;

/// Clicks an element, even if it is hidden at this width.
const PRESS: &str = "document.querySelector(arguments[0]).click()";

/// The tools that open a dialog.
const TOOLS: [&str; 6] = ["Help", "Share", "Find", "More", "Export", "Self-check"];

/// The other dialogs apart from wizards, each with the script that opens it.
const DIALOGS: [(&str, &str); 3] = [
    ("version", "document.querySelector('.version').click()"),
    (
        "menu",
        "document.querySelector('#diagram-vm-0, #tree-vm-0').dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true, button: 0 }))",
    ),
    (
        "why",
        "document.getElementById('tab-events').click();
        while (!document.querySelector('.why')) await new Promise(requestAnimationFrame);
        document.querySelector('.why').click()",
    ),
];

fn press(tab: &Tab, selector: &str) {
    tab.wait_until(selector, |tab| {
        tab.script("return document.querySelector(arguments[0]) !== null", &[selector.into()]) == true
    });
    tab.script(PRESS, &[selector.into()]);
}

/// Runs a script that returns a list of strings.
fn script_results(tab: &Tab, script: &str) -> Vec<String> {
    let answer = tab.script(script, &[]);
    answer.as_array().into_iter().flatten().filter_map(|one| one.as_str().map(str::to_owned)).collect()
}

fn settle(tab: &Tab, what: &str) {
    let there = "const text = document.body.innerText; \
        return !text.includes('Loading…') && document.getElementById('later-style')?.sheet !== null";
    tab.wait_until(&format!("{what} is there"), |tab| tab.script(there, &[]) == true);
}

/// Drops most entries of the guide's long lists. One template makes them all, and axe needs a minute for a thousand.
fn shorten_long_lists(tab: &Tab) {
    let repeats = "main :is(details, tr, li, dt, dd, section):nth-of-type(n + 9)";
    let script = "if (document.querySelectorAll('*').length > 500) \
        document.querySelectorAll(arguments[0]).forEach((it) => it.remove())";
    tab.script(script, &[repeats.into()]);
}

fn close_dialog(tab: &Tab) {
    press(tab, "dialog[open] header button, .why-head button");
    tab.wait_until("the dialog is closed", |tab| {
        tab.script("return document.querySelector('dialog[open], .why-panel') === null", &[]) == true
    });
}

/// Visits every screen of the lab, and passes its name to `look`.
fn each_screen(tab: &Tab, size: (u32, u32), look: &mut dyn FnMut(&str)) {
    tab.resize(size.0, size.1);
    tab.wait_for_lab();
    look("front page");
    tab.evaluate("location.hash = 'watch'");
    tab.wait_until("a VM moves", |tab| tab.text().contains("Pass 1"));
    press(tab, ".run");
    crate::helpers::wait_for_parts(tab);
    visit_panels(tab, look);
    visit_details(tab, size, look);
    let tools = TOOLS.map(|name| (name, None));
    for (name, script) in tools.into_iter().chain(DIALOGS.map(|(name, script)| (name, Some(script)))) {
        match (name, script) {
            (_, Some(script)) => _ = tab.script(script, &[]),
            ("Export" | "Self-check", None) => crate::helpers::press_in_more(tab, name),
            (_, None) => crate::helpers::press(tab, name),
        }
        tab.wait_until(name, |tab| {
            tab.script(
                "return document.querySelector('dialog[open] .dialog-body, .why-answer')?.innerText.length > 40",
                &[],
            ) == true
        });
        settle(tab, name);
        look(&format!("dialog: {name}"));
        close_dialog(tab);
    }
    visit_wizards(tab, look);
    crate::helpers::press_in_more(tab, "Redo");
    tab.wait_until("a notice is there", |tab| tab.text().contains("There is nothing to redo"));
    look("notice");
    tab.assert_no_errors();
    tab.script(&format!("try {{ {TRAP} }} catch {{}}"), &[]);
    tab.wait_until("the crash is told", |tab| tab.text().contains("The lab has stopped"));
    look("crash page");
}

/// Visits every page of the manual, and passes its name to `look`.
fn each_page(tab: &Tab, look: &mut dyn FnMut(&str)) {
    // The search index has every page that is not a redirect.
    let index = fs::read_to_string(Site::folder().join("docs/search.txt")).expect("the manual has a search");
    let addresses = index.lines().filter_map(|line| line.split('\t').next());
    // The pages of the cmdlets all have the same form.
    let is_distinct = |name: &&str| !name.starts_with("cmdlets/") || *name == "cmdlets/mpio.html";
    for name in lab_effort::sample(addresses.filter(|address| !address.contains('#')).filter(is_distinct), 8)
    {
        tab.goto(&format!("docs/{name}"));
        tab.wait_until("it is read", |tab| tab.script("return document.readyState", &[]) == "complete");
        look(&format!("docs/{name}"));
    }
}

fn visit_panels(tab: &Tab, look: &mut dyn FnMut(&str)) {
    show_panel(tab, "services");
    show_panel(tab, "cloud");
    show_panel(tab, "editor");
    show_panel(tab, "quorum");
    // The tabs of the view Charts come first, because they go when another view opens.
    let mut ids = script_results(
        tab,
        "return [...document.querySelectorAll('.is-second [role=tab]')].map((tab) => tab.id)",
    );
    ids.extend(script_results(tab, "return [...document.querySelectorAll('.tab-row:not(.is-second) [role=tab]:not(#tab-charts)')].map((tab) => tab.id)"));
    assert!(ids.len() >= 9, "the page has panels: {ids:?}");
    for id in ids {
        press(tab, &format!("#{id}"));
        settle(tab, &id);
        look(&format!("panel: {id}"));
    }
    press(tab, "#tab-datacenter");
}

/// The details of one of each kind of thing.
fn visit_details(tab: &Tab, size: (u32, u32), look: &mut dyn FnMut(&str)) {
    // The page creates only the visible rows.
    let roomy = (1280, 1200);
    tab.resize(roomy.0, roomy.1);
    toggle_tree(tab);
    let kinds = "const kinds = new Map(); for (const row of document.querySelectorAll('[role=treeitem]')) { \
        const [, kind] = /^tree-(cluster|[a-z]+-\\d+)$/.exec(row.id) ?? []; \
        const name = kind?.split('-')[0]; if (name && !kinds.has(name)) kinds.set(name, row.id); } return [...kinds.values()]";
    let ids = tab
        .wait_for("the tree has grown", |tab| Some(script_results(tab, kinds)).filter(|ids| ids.len() > 5));
    assert_eq!(ids.len(), 6, "the tree has things of every kind: {ids:?}");
    for id in ids {
        tab.resize(roomy.0, roomy.1);
        press(tab, &format!("#{id}"));
        tab.resize(size.0, size.1);
        press(tab, ".phone-bar button:nth-child(3)");
        settle(tab, &id);
        look(&format!("details: {id}"));
    }
    press(tab, ".phone-bar button:nth-child(1)");
    look("tree");
}

/// The first page and the summary of every wizard.
fn visit_wizards(tab: &Tab, look: &mut dyn FnMut(&str)) {
    press(tab, "#tab-datacenter");
    tab.script("document.getElementById('builder-list').showPopover()", &[]);
    look("the bar, unfolded");
    let titles = script_results(
        tab,
        "return [...document.querySelectorAll('.builder-groups > :not(:first-child) button')].map((b) => b.textContent)",
    );
    assert!(titles.len() >= 22, "{titles:?}");
    for (at, title) in titles.iter().enumerate() {
        tab.script(
            "document.querySelectorAll('.builder-groups > :not(:first-child) button')[arguments[0]].click()",
            &[at.into()],
        );
        tab.wait_until(title, |tab| {
            tab.script("return document.querySelector('dialog[open] .wizard-steps') !== null", &[]) == true
        });
        look(&format!("wizard: {title}"));
        close_dialog(tab);
    }
}

/// Judges every screen of a tour, and fails with the list of distinct findings.
fn assert_no_findings(at_least: usize, tour: impl Fn(&mut dyn FnMut(&str)), judge: impl Fn() -> Vec<String>) {
    let mut seen = 0;
    let mut found: Vec<(String, String)> = Vec::new();
    tour(&mut |screen| {
        seen += 1;
        for one in judge() {
            if found.iter().all(|(known, _)| *known != one) {
                found.push((one, screen.to_owned()));
            }
        }
    });
    assert!(seen >= at_least, "only {seen} screens were seen");
    let lines: Vec<String> = found.iter().map(|(what, screen)| format!("{screen}: {what}")).collect();
    assert!(lines.is_empty(), "{} findings on {seen} screens:\n{}", lines.len(), lines.join("\n"));
}

/// All barriers in the light, and those of colour in the dark.
fn barriers_in_light_and_dark(tab: &Tab) -> Vec<String> {
    tab.prefer(false, true);
    let mut found = tab.barriers();
    tab.prefer(true, true);
    found.extend(tab.barriers_of_colour().iter().map(|it| format!("in the dark: {it}")));
    found
}

fn barriers_in_strong_contrast(tab: &Tab) -> Vec<String> {
    tab.prefer_contrast();
    tab.script("document.documentElement.dataset.theme = 'contrast'", &[]);
    let found = tab.barriers_of_colour();
    tab.script("delete document.documentElement.dataset.theme", &[]);
    tab.prefer(false, true);
    found.iter().map(|it| format!("in strong contrast: {it}")).collect()
}

#[test]
fn every_screen_is_accessible_in_every_theme_and_fits_a_small_laptop() {
    in_troubled_browser(|tab| {
        // The quick tests check the colours of the other themes on a sample of the screens.
        let (seen, every) = (Cell::new(0_usize), lab_effort::quick_or_long(10, 1));
        let judge = || {
            if seen.replace(seen.get() + 1).is_multiple_of(every) {
                [tab.losses(), barriers_in_light_and_dark(tab), barriers_in_strong_contrast(tab)].concat()
            } else {
                [tab.losses(), tab.barriers()].concat()
            }
        };
        assert_no_findings(SCREENS, |look| each_screen(tab, USUAL, look), judge);
    });
}

/// The manual runs no script, so its colours follow the system alone.
#[test]
fn every_manual_page_is_accessible_and_fits_any_width() {
    in_browser(|tab| {
        let judge = || {
            let losses = [NARROWEST, ZOOMED, USUAL].map(|(width, height)| {
                tab.resize(width, height);
                tab.losses().iter().map(|it| format!("at {width} pixels: {it}")).collect::<Vec<_>>()
            });
            shorten_long_lists(tab);
            let barriers = barriers_in_light_and_dark(tab);
            tab.prefer_contrast();
            [losses.concat(), barriers, tab.barriers_of_colour()].concat()
        };
        assert_no_findings(lab_effort::quick_or_long(3, 15), |look| each_page(tab, look), judge);
    });
}

#[test]
fn no_content_is_cut_off_in_a_small_window() {
    for size in lab_effort::sample([NARROWEST, ZOOMED], 2) {
        in_troubled_browser(|tab| {
            assert_no_findings(SCREENS, |look| each_screen(tab, size, look), || tab.losses())
        });
    }
}
