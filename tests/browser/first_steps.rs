//! Help for a first visit: controls stay in place, queued commands show that they wait, and every step reports its
//! result.

use lab_tests::browser::{Key, Tab, in_browser};

use super::builder::open_wizard;
use super::helpers::{open_lab_to_break, open_tab, select_object, toggle_tree};

/// The position of an element: left, top, width, height.
fn bounding_box(tab: &Tab, selector: &str) -> String {
    let script = "const r = document.querySelector(arguments[0]).getBoundingClientRect();
        return [r.left, r.top, r.width, r.height].map(Math.round).join(' ')";
    tab.script(script, &[selector.into()]).as_str().unwrap_or_default().to_owned()
}

#[test]
fn command_issued_while_paused_is_shown_as_pending_until_run_is_pressed() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        toggle_tree(tab);
        tab.css("#tree-vm-0").click();
        tab.find("button", "Move SQL1 to HV2, live").click();
        tab.wait_until("it is said", |tab| tab.text().contains("· time is paused"));
        assert!(tab.css("#tree-vm-0").text().contains("press Run"), "the tree says it, too");
        tab.assert_accessible();
        tab.screenshot("time-paused");
        tab.find("button", "Let time run").click();
        tab.wait_until("it is on its way", |tab| tab.has("button", "Cancel the migration"));
        assert!(!tab.has("button", "Let time run"));
    });
}

#[test]
fn a_double_click_triggers_an_action_only_once() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        select_object(tab, "host-0");
        let unplug = tab.find("button", "Unplug Heartbeat of HV1");
        let twice = "for (const detail of [1, 2]) arguments[0].dispatchEvent(new MouseEvent('click', { bubbles: true, detail }))";
        tab.script(twice, &[unplug.as_argument()]);
        let plug = tab.css(".part-side").find("button", "Plug in Heartbeat of HV1");
        let second = "arguments[0].dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 }))";
        tab.script(second, &[plug.as_argument()]);
        select_object(tab, "host-0");
        // What now stands there was not pressed.
        tab.css(".part-side").find("button", "Plug in Heartbeat of HV1");
    });
}

#[test]
fn four_failures_are_suggested_until_the_tips_are_hidden() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.find("button", "Try: cut power to HV1").click();
        tab.wait_until("the host is selected", |tab| tab.has("heading", "HV1"));
        assert!(tab.text().contains("No power"));
        tab.find("button", "More to try").click();
        assert_eq!(tab.find("group", "Things to break").all("button").len(), 3);
        tab.find("button", "Hide these tips").click();
        tab.wait_until("they are gone", |tab| !tab.text().contains("Try: "));
    });
}

#[test]
fn wizard_buttons_stay_in_position_between_steps() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.css("#free").click();
        open_wizard(tab, "New virtual machine…");
        tab.find("textbox", "Name");
        let first = bounding_box(tab, "#wizard-go");
        let mut steps = 0;
        while !tab.has("button", "Create VM") {
            tab.find("button", "Next").click();
            steps += 1;
            assert!(steps < 5, "it does not end");
            if !tab.has("button", "Create VM") {
                assert_eq!(bounding_box(tab, "#wizard-go"), first, "after {steps} steps");
            }
        }
        let foot = |text: String| text.split(' ').nth(1).map(str::to_owned);
        assert_eq!(foot(bounding_box(tab, "#wizard-go")), foot(first), "as high as before");
        tab.find("button", "Create VM").click();
        tab.wait_for_text("Done: New virtual machine: VM1.");
        tab.find("button", "Undo").click();
        tab.wait_until("one Undo has taken all its commands back", |tab| {
            !tab.text().contains("Done: New virtual machine") && !tab.has("heading", "VM1")
        });
    });
}

#[test]
fn time_pauses_while_a_dialog_is_open_and_then_resumes() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.css("#break").click();
        tab.find("button", "Share").click();
        tab.wait_until("the dialog says so", |tab| tab.text().contains("Time is paused while this is open."));
        let clock = |tab: &Tab| tab.css(".clock").text();
        let before = clock(tab);
        // More than a second, because the running clock shows whole seconds.
        tab.wait_for_frames(70);
        assert_eq!(clock(tab), before);
        tab.press(&[Key::Escape]);
        tab.wait_until("it goes on", |tab| clock(tab) != before);
    });
}

#[test]
fn on_a_phone_tapping_an_object_shows_its_details_and_all_tools_are_reachable() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.resize(390, 844);
        tab.find("button", "Cluster").click();
        tab.css("#tree-host-0").click();
        tab.wait_until("its details are there", |tab| tab.has("heading", "HV1"));
        tab.find("button", "Picture").click();
        open_tab(tab, "quorum");
        tab.script("document.getElementById('tab-availability').click()", &[]);
        let in_sight = "const r = document.getElementById('tab-availability').getBoundingClientRect();
            return r.left >= 0 && r.right <= innerWidth";
        tab.wait_until("the open tab is in sight", |tab| tab.script(in_sight, &[]) == true);
        tab.css(".bar .more").click();
        for tool in ["Present", "Share", "Redo", "Export", "Self-check", "Help"] {
            tab.find("button", tool);
        }
        tab.find("button", "Help").click();
        tab.wait_until("the keys are there", |tab| tab.has("heading", "Keys"));
    });
}

#[test]
fn on_a_phone_tapping_the_overflow_count_shows_the_next_vm() {
    in_browser(|tab| {
        tab.resize(390, 720);
        tab.goto("#lesson-refuses-to-move");
        tab.find("option", "More on HV1: show WEB1").click();
        tab.find("option", "More on HV1: show TEST1");
    });
}
