//! The parts of the program that are fetched when they are first used.

use std::collections::BTreeSet;
use std::rc::Rc;

use lab_lessons::{Lesson, Opening};
use lab_tests::browser::{Key, Response, Setup, Tab, in_browser, in_browser_with};

use crate::first_minute::open_running_migration;
use crate::helpers::{
    EXERCISE, assert_all_parts_work, html, link_of, open_tab, press, show_panel, type_line, wait_for_parts,
    wait_until_cached,
};

/// The labs whose simulator code loads late.
const LATE_LABS: [&str; 3] = ["s2d", "two-sites", "cloud"];

/// The host answers with an error, which the browser logs.
const MISSING_SET: &str = "#set-missing";

/// An address, and what a visitor does there until the page has used its parts.
type Visit = (&'static str, fn(&Tab));

const VISITS: [Visit; 11] = [
    ("#watch", |tab| tab.wait_for_text("Pass 1")),
    ("#break", |tab| {
        wait_for_parts(tab);
        press(tab, "Pause");
        wait_for_part(tab, "guard");
        type_line(tab, "'n' + 6 * 7");
        tab.wait_for_text("n42");
        tab.css("option[value='s1-two-node-csv.ps1']").click();
        tab.wait_for_script(
            "document.getElementById('console-input').value.includes('Add-ClusterSharedVolume')",
        );
        open_tab(tab, "lists");
        tab.css(".manager [role=grid]");
        show_panel(tab, "editor");
        wait_for_parts(tab);
    }),
    ("#build", |tab| {
        tab.find("button", "New cluster").click();
        tab.find("button", "Start this cluster").click();
        tab.wait_for_text("4 of 4 hosts up");
    }),
    ("#figure-quorum", |tab| _ = tab.css(".figure-sheet [role=img]")),
    ("#figure-two-sites", |tab| _ = tab.css(".figure-sheet [role=img]")),
    ("#lesson-moving-a-vm", |tab| _ = tab.find("region", "Story")),
    ("#learn", |tab| tab.wait_for_text("lessons done")),
    ("#on-call-1", |tab| _ = tab.find("button", "Close the ticket")),
    (MISSING_SET, |tab| wait_for_part(tab, "address")),
    ("#import", |tab| _ = tab.css("a[download]")),
    ("", |tab| crate::plan::visit_example(tab)),
];

/// Each address gets a first visit of its own, so that a part cannot rely on one that was fetched earlier.
fn on_first_visit(address: &str, logs_errors: bool, act: impl FnOnce(&Tab)) {
    in_browser_with(Setup { visits: false, openings: true, logs_errors, ..Setup::default() }, |tab| {
        tab.goto(address);
        tab.wait_for_lab();
        act(tab);
    });
}

fn wait_for_part(tab: &Tab, part: &str) {
    tab.wait_until(part, |tab| fetched_parts(tab).iter().any(|it| it == part));
}

/// The name of the part in an address such as `…/split_console.wasm`.
fn part_in(address: &str) -> Option<String> {
    Some(address.split_once("/split_")?.1.split_once(".wasm")?.0.to_owned())
}

fn fetched_parts(tab: &Tab) -> Vec<String> {
    let addresses = tab.script("return performance.getEntriesByType('resource').map((it) => it.name)", &[]);
    addresses.as_array().into_iter().flatten().filter_map(|it| part_in(it.as_str()?)).collect()
}

#[test]
fn every_part_loads_and_works() {
    let mut unvisited: BTreeSet<String> = super::front_page().lines().filter_map(part_in).collect();
    assert!(unvisited.len() > 10, "the front page lists the parts: {unvisited:?}");
    let lesson = Rc::new(Lesson::read(EXERCISE).expect("it is a lesson"));
    let link = Opening::link(&lesson, 1, "").expect("it starts");
    let of_link: (&str, fn(&Tab)) = (&link, |tab| _ = tab.find("region", "Story"));
    for (address, act) in VISITS.into_iter().chain([of_link]) {
        on_first_visit(address, address == MISSING_SET, |tab| {
            act(tab);
            fetched_parts(tab).iter().for_each(|part| _ = unvisited.remove(part));
        });
    }
    assert!(unvisited.is_empty(), "add visits for {unvisited:?}");
}

#[test]
fn labs_with_late_simulator_code_open_from_their_address_and_from_a_link() {
    for lab in LATE_LABS {
        let mut link = String::new();
        on_first_visit(&format!("#{lab}"), false, |tab| {
            wait_for_parts(tab);
            link = link_of(tab);
        });
        on_first_visit(&link, false, |tab| tab.wait_for_text("You opened this run from a link."));
    }
}

#[test]
fn console_is_loaded_on_first_use_and_runs_the_command() {
    in_browser(|tab| {
        open_running_migration(tab);
        assert!(!fetched_parts(tab).contains(&"console".into()), "nobody needs it to watch a VM move");
        tab.find("textbox", "PS> command").click();
        tab.type_text("(Get-ClusterNode HV2).State");
        tab.press(&[Key::Enter]);
        tab.wait_until("the console answers", |tab| tab.text().contains("\nUp\n"));
        assert_eq!(fetched_parts(tab).iter().filter(|part| *part == "console").count(), 1);
        tab.screenshot("console");
    });
}

#[test]
fn sign_in_page_is_never_cached_as_part_of_the_lab() {
    in_browser_with(Setup::unvisited(), |tab| {
        tab.site.behave(|name, usual| {
            Some(match name.rsplit('/').next() {
                Some("split_controls.wasm") => Response::text("302 Found").with("Location", "/sign-in"),
                Some("sign-in" | "split_console.wasm") => html("Sign in"),
                _ => usual,
            })
        });
        tab.goto("");
        tab.wait_for_script("navigator.serviceWorker.controller");
        tab.css("#free").click();
        tab.wait_for_text("This part of the lab could not be loaded.");
        tab.site.behave(|_, usual| Some(usual));
        tab.goto("");
        wait_until_cached(tab);
        tab.site.behave(|_, _| Some(html("Sign in")));
        tab.reload();
        tab.wait_for_text("Sign in");
        tab.site.go_offline();
        tab.reload();
        assert_all_parts_work(tab);
    });
}

#[test]
fn the_bundle_of_small_chunks_is_fetched_again_after_a_failure() {
    in_browser_with(Setup { logs_errors: true, ..Setup::default() }, |tab| {
        tab.wait_for_lab();
        tab.site.behave(|name, usual| {
            Some(if name.ends_with("/chunks.wasm") {
                Response::text("503 Service Unavailable")
            } else {
                usual
            })
        });
        tab.css("#free").click();
        tab.wait_for_text("This part of the lab could not be loaded.");
        tab.site.behave(|_, usual| Some(usual));
        // A request that the host has already refused may still be on its way.
        tab.wait_until("the lab is shown", |tab| {
            tab.script("location.hash = 'free'; return !document.getElementById('lab').hidden", &[]) == true
        });
        tab.wait_until("the link is shown", |tab| {
            press(tab, "Share");
            tab.has("textbox", "Link to this run")
        });
    });
}
