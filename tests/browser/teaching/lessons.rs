//! The pane of a lesson. `course.rs` takes the lessons of the course.

use lab_lessons::Lesson;
use lab_tests::browser::{Key, Pointer, Tab, in_browser};

use crate::builder::{accept_wizard_defaults, choose, open_wizard};
use crate::helpers::{finish_lesson, press};
use crate::stage::wait_for_picture;
use crate::workbench::Builder;

#[test]
fn a_command_starts_the_clock_even_before_the_step_has_finished_rendering() {
    in_browser(|tab| {
        tab.delay_effects();
        tab.goto("#lesson-a-host-dies");
        tab.reload();
        assert!(finish_lesson(tab).contains("Lesson done: 2 points"));
    });
}

#[test]
fn step_paused_halfway_says_how_to_continue() {
    in_browser(|tab| {
        tab.goto("#lesson-a-host-dies");
        tab.css(".lesson-choices button").click();
        tab.css(".lesson-buttons button");
        assert!(!tab.text().contains("Press Run to continue."));
        press(tab, "Cut power to HV1");
        press(tab, "Pause");
        tab.wait_for_text("Press Run to continue.");
    });
}

#[test]
fn an_unexpected_action_resets_the_lab_for_the_next_lesson_step() {
    let text = "---\ntitle: T\n---\n```start\nUse-LabPreset two-node-csv -Era 2008R2\n```
## One\n```button Stop one\nStop-VM SQL1 -TurnOff -ComputerName HV1\n```
```button Stop both\nStop-VM WEB1, SQL1 -TurnOff -ComputerName HV1\n```\n```check Off\nSQL1 offline\n```
## Two\n```button Start it\nStart-ClusterGroup SQL1\n```\n```check On\nSQL1 online; WEB1 online\n```
## Three\n```button Stop it\nStop-ClusterGroup WEB1\n```\n```check Off again\nWEB1 offline\n```\n";
    in_browser(|tab| {
        begin_lesson(tab, text, "Stop both");
        let click = |label| tab.find("button", label).click();
        click("Next step");
        tab.wait_for_text("so it begins in a new lab");
        tab.screenshot("lesson-model-lab");
        ["Start it", "Next step"].into_iter().for_each(click);
        tab.find("button", "Stop it");
        tab.css(".bar-time [aria-disabled=true]").click();
        tab.wait_for_script(
            "document.querySelector('.toast')?.textContent.includes('belong to completed steps')",
        );
        click("Stop it");
        click("Finish");
        tab.wait_for_text("Lesson done: 3 points");
    });
}

fn by_keys(tab: &Tab, label: &str) {
    tab.wait_for_text(label);
    let is_reached = (0..20).any(|_| {
        tab.press(&[Key::Tab]);
        tab.focused().text() == label
    });
    assert!(is_reached, "{label}");
    tab.press(&[Key::Enter]);
}

#[test]
fn a_lesson_step_is_usable_by_keyboard_on_a_phone_and_at_double_zoom() {
    in_browser(|tab| {
        tab.wait_for_lab();
        for label in ["Start lesson 1", "About 20 seconds", "Move SQL1 to HV2"] {
            by_keys(tab, label);
        }
        tab.type_text("]]");
        tab.wait_for_text("That is how long the copy takes");
        tab.reload();
        tab.wait_for_text("users were cut off for only");
        for (width, height, is_dark) in [(390, 844, true), (640, 400, false), (1280, 800, false)] {
            tab.resize(width, height);
            tab.prefer(is_dark, true);
            tab.css(".result");
            tab.assert_accessible();
            assert_eq!(tab.losses(), Vec::<String>::new(), "{width}");
        }
        by_keys(tab, "Next step");
        press(tab, "It stayed on HV1");
        tab.wait_for_text("Then HV1 could not be switched off");
    });
}

const WITNESS: &str =
    include_str!("../../../crates/lab-lessons/earlier/4ae3de58/240-witness-goes-too.lesson.md");
const NO_QUORUM: &str =
    include_str!("../../../crates/lab-lessons/earlier/4ae3de58/220-everything-is-down.lesson.md");

/// Opens a lesson by its link, and makes the first choice.
fn begin_lesson(tab: &Tab, text: &str, choice: &str) {
    tab.wait_for_lab();
    tab.resize(1366, 768);
    tab.goto(&Lesson::read(text).and_then(|lesson| lesson.link(1)).expect("it is a small lesson"));
    tab.find("button", choice).click();
}

fn screenshot_each_layout(tab: &Tab, name: &str) {
    for (width, height, is_dark) in
        [(390, 844, true), (390, 844, false), (1366, 768, true), (1366, 768, false)]
    {
        tab.resize(width, height);
        tab.prefer(is_dark, true);
        tab.wait_for_frames(3);
        tab.screenshot(&format!("{name}-{width}-{}", if is_dark { "dark" } else { "light" }));
        tab.assert_accessible();
    }
}

#[test]
fn a_new_disk_becomes_the_witness_by_mouse() {
    in_browser(|tab| {
        begin_lesson(tab, WITNESS, "Yes");
        // This released lesson does not show the Build tab.
        open_wizard(tab, "Add hosts, networks and storage");
        let builder = Builder::new(tab, Some(Pointer::Mouse));
        builder.add("LUN");
        for host in ["N1", "N2"] {
            builder.drop("Volume2", host, &format!("Allow {host} to see Volume2"));
            builder.chip(&format!("Rescan the disks of {host}"));
        }
        builder.chip("Bring Volume2 online on N1");
        builder.chip("Format Volume2");
        press(tab, "Configure the quorum…");
        tab.find("textbox", "Path of the share");
        tab.find("radio", "Nodes and a cloud witness").click();
        tab.find("textbox", "Storage account");
        screenshot_each_layout(tab, "wizard-quorum");
        tab.find("radio", "Nodes and the disk Volume2, 500 GB").click();
        accept_wizard_defaults(tab, "Set quorum");
        tab.wait_for_text("The share was in a VM on N1");
    });
}

#[test]
fn witness_of_a_cluster_without_quorum_is_restored_by_mouse() {
    in_browser(|tab| {
        begin_lesson(tab, NO_QUORUM, "They have too few votes");
        tab.css("#diagram-host-1").click();
        wait_for_picture(tab, "2 of 5 votes, 3 needed, no quorum");
        tab.css("#diagram-cluster").click();
        tab.wait_for_text("2 of 4 hosts on, 2 of them not joined");
        screenshot_each_layout(tab, "no-quorum");
        tab.find("button", "Bring the witness back").click();
        wait_for_picture(tab, "CLUSTER1, cluster, degraded");
        tab.find("button", "All panels").click();
        screenshot_each_layout(tab, "degraded");
    });
}

#[test]
fn embedded_lesson_undoes_a_mistake_and_deducts_points_for_the_solution() {
    in_browser(|tab| {
        begin_lesson(tab, include_str!("pane.lesson.md"), "Nothing");
        tab.resize(714, 666);
        let click = |label| tab.find("button", label).click();
        tab.wait_for_text("Your first choice earned 0 points out of 2.");
        click("Its VMs move");
        click("Next step");
        click("Pause N2");
        click("Undo this action");
        tab.wait_until("the reply is gone", |tab| !tab.text().contains("N2 has no VMs"));
        click("Pause N2");
        tab.find("button", "Undo this action");
        click("List the nodes");
        tab.wait_for_script("document.querySelector('#lesson pre')?.textContent.includes('Paused')");
        click("Hint");
        tab.wait_for_text("Seeing the solution costs 3 points.");
        click("Show the solution");
        tab.css("#console-input");
        tab.assert_accessible();
        // This passes only if N2 is no longer paused.
        click("Drain N1");
        tab.wait_for_text("Failover Cluster Manager › Nodes › N1");
        click("Copy");
        tab.wait_for_script("/Copied|did not allow/.test(document.querySelector('.at-work').textContent)");
        tab.assert_accessible();
        assert_eq!(tab.losses(), Vec::<String>::new());
        click("Finish");
        tab.wait_for_text(
            "0 points out of 5.\nYour first answer to 1 question was wrong. You used 1 hint. You also saw 1 solution, which cost 3 points.",
        );
    });
}

#[test]
fn a_link_to_a_wizard_opens_it_on_the_selection() {
    let lesson = "---\ntitle: Priority\npanels: datacenter\n---\n```start\nUse-LabPreset two-node-csv -Era 2022\n```\n\
        ```predict\nWhich?\n- [x] The second\n- [ ] The first\n  No.\n```\nOpen **Change role settings…**.\n\
        ```check High\n(Get-ClusterGroup WEB1).Priority -eq 3000\n```\n\
        ```solution\n(Get-ClusterGroup WEB1).Priority = 3000\n```\n```answer\nWEB1 starts first.\n```\n";
    in_browser(|tab| {
        begin_lesson(tab, lesson, "The second");
        tab.css("#diagram-vm-1").click();
        tab.css(".lesson-card").find("button", "Change role settings…").click();
        choose(tab, "Priority", "High");
        accept_wizard_defaults(tab, "Apply");
        tab.wait_for_text("WEB1 starts first.");
    });
}
