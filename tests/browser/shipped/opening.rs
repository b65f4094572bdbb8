//! A lesson shows and takes input before its interpreter has arrived.

use std::rc::Rc;
use std::sync::{Arc, Mutex, RwLock};

use lab_lessons::{Lesson, Opening};
use lab_tests::browser::{Response, Setup, Tab, in_browser_with};
use xtask::first_visit::{FIRST_LESSON, figure_files, lesson_files};

const EXERCISE: &str = "---\ntitle: Move\npanels: datacenter\n---\n```start\nUse-LabPreset two-node-csv -Era 2008R2\n```\n\
    SQL1 is on {{ (Get-ClusterGroup SQL1).OwnerNode }}.\n```predict\nDoes it stop?\n- [ ] For a minute\n  It runs.\n\
    - [x] Hardly\n```\n```button Move it\nMove-ClusterVirtualMachineRole SQL1 -Node HV2\n```\n\
    ```check Moved\nSQL1 online on HV2\n```\n";

/// The files that `cargo xtask size` counts.
fn counted_files(files: fn(&str) -> Vec<String>) -> Vec<String> {
    files(&super::front_page())
}

fn first_visit() -> Setup {
    Setup { visits: false, openings: true, ..Setup::default() }
}

fn file_name(path: &str) -> String {
    if path.is_empty() { "index.html" } else { path }.to_owned()
}

fn wait_for_stored_attempt(tab: &Tab) {
    tab.wait_for_script("Object.keys(localStorage).some((key) => key.includes('attempt#'))");
}

#[test]
fn lesson_1_is_interactive_after_only_the_initial_download() {
    let counted = counted_files(lesson_files);
    in_browser_with(first_visit(), |tab| {
        let (gate, served) = (Arc::new(RwLock::new(())), Arc::new(Mutex::new(Vec::new())));
        let closed = gate.write().expect("it is new");
        let (its_gate, its_served, allowed) = (gate.clone(), served.clone(), counted.clone());
        tab.site.behave(move |path, usual| {
            let name = file_name(path);
            if allowed.contains(&name) {
                its_served.lock().ok()?.push(name);
            } else if !name.ends_with(".woff2") && name != "icon.svg" {
                drop(its_gate.read());
            }
            Some(usual)
        });
        tab.goto(&format!("#lesson-{FIRST_LESSON}"));
        tab.css("#diagram-vm-0");
        tab.css(".is-preview .lesson-choices button").click();
        tab.wait_for_text("You predicted");
        let mut fetched = served.lock().expect("the host is well").clone();
        fetched.sort();
        assert_eq!(fetched, counted);

        let shown = "[document.querySelector('#diagram-vm-0'), document.querySelector('.lesson-card')]";
        let look = format!(
            "{shown}.map((it) => JSON.stringify(it.getBoundingClientRect()) + it.textContent).join()"
        );
        tab.script(&format!("await document.fonts.ready; window.before = {shown}"), &[]);
        let before = tab.script(&format!("return {look}"), &[]);
        drop(closed);
        wait_for_stored_attempt(tab);
        tab.find("region", "Story");
        tab.wait_for_script(&format!("{look} === {before}"));
        tab.wait_for_script("window.before.every((it) => it.isConnected)");
    });
}

#[test]
fn a_figure_plays_after_only_the_initial_download() {
    let counted = counted_files(figure_files);
    in_browser_with(first_visit(), |tab| {
        tab.site.behave(move |path, usual| {
            let is_code = [".wasm", ".css", ".js"].iter().any(|ending| path.ends_with(ending));
            let is_counted = counted.contains(&file_name(path));
            Some(if is_code && !is_counted && path != "sw.js" {
                Response::text("404 Not Found")
            } else {
                usual
            })
        });
        tab.goto("#figure-migration");
        tab.css(".figure-sheet [role=img]");
    });
}

#[test]
fn work_done_before_the_lab_loads_survives_a_failed_download() {
    let lesson = Rc::new(Lesson::read(EXERCISE).expect("it is a lesson"));
    let link = Opening::link(&lesson, 1, "").expect("it starts");
    in_browser_with(Setup { logs_errors: true, ..first_visit() }, |tab| {
        tab.site.behave(|path, usual| {
            let is_later =
                ["lessons", "picture", "controls"].iter().any(|it| path.contains(&format!("split_{it}")));
            Some(if !is_later { usual } else { Response::text("503 Service Unavailable") })
        });
        tab.goto(&link);
        tab.wait_for_text("The rest of the lesson could not be loaded");
        tab.wait_for_text("SQL1 is on HV1.");
        for label in ["For a minute", "Move it"] {
            tab.find("button", label).click();
        }
        let left = |id| format!("document.getElementById('diagram-{id}').getBoundingClientRect().left");
        tab.wait_for_script(&format!("{} > {}", left("vm-0"), left("host-1")));
        tab.assert_accessible();
        tab.site.behave(|_, usual| Some(usual));
        // A request that the host has already refused may still be on its way.
        tab.wait_for_script("!document.querySelector('#lesson [role=alert] button')?.click() && !document.querySelector('.is-preview')");
        tab.wait_for_text("You chose “For a minute”");
        tab.find("region", "Story");
        wait_for_stored_attempt(tab);
        tab.reload();
        tab.wait_for_text("Done: Moved");
    });
}
