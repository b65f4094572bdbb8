//! Every click gets a response: answers appear at the question, failures are reported, and no text is cut off.

use lab_tests::browser::in_browser;

use super::helpers::{cut_power, escape, open_lab_to_break, press, type_line, wait_for_parts};

#[test]
fn result_of_a_suggested_failure_is_shown_below_the_picture() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.find("button", "Try: cut power to HV1").click();
        type_line(tab, "Wait-Lab 1s");
        tab.wait_until("it is said that nobody knows yet", |tab| {
            tab.text().contains("The cluster has not confirmed the failure yet.")
        });
        type_line(tab, "Wait-Lab 1m");
        tab.css(".result [role=timer]");
        tab.find("button", "Skip the wait").click();
        tab.wait_for_text("booting");
        type_line(tab, "Wait-Lab 1m");
        tab.wait_until("the VMs run elsewhere", |tab| tab.text().contains("running on HV2 after"));
        tab.screenshot("answered");
        tab.assert_accessible();
    });
}

#[test]
fn every_wizard_in_the_list_is_visible() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.css("#builder-all").click();
        let is_whole = "const list = document.getElementById('builder-list').getBoundingClientRect();
            const last = document.querySelector('#builder-list button:last-child').getBoundingClientRect();
            return list.top >= 0 && list.bottom <= innerHeight && list.left >= 0 && list.right <= innerWidth
                && document.getElementById('builder-list').contains(document.elementFromPoint(list.left + 20, list.bottom - 20))
                && last.width > 0";
        assert_eq!(tab.script(is_whole, &[]), true, "no part of the page covers it or cuts it off");
        tab.screenshot("every-wizard");
    });
}

#[test]
fn changing_the_version_restarts_the_lab_and_keeps_the_previous_run() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        cut_power(tab, 1);
        tab.find("button", "Version: 2022").click();
        tab.find("button", "Start with 2008 R2").click();
        tab.find("heading", "Two nodes, one CSV · Windows Server 2008 R2");
        tab.find("button", "Pause").click();
        cut_power(tab, 0);
        type_line(tab, "Wait-Lab 1m");
        tab.wait_for_text("running on HV2 after");
        tab.wait_for_text("30 s for the guest to boot");
        tab.goto("#");
        tab.wait_for_text("last: Stop-LabHost HV2");
    });
}

#[test]
fn failed_migration_is_announced_to_screen_readers_and_help_explains_terms() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        tab.type_text("?");
        tab.wait_for_text("A host that is a member of the cluster.");
        escape(tab);
        tab.css("#diagram-vm-0").click();
        for button in ["Insert the installation DVD into SQL1", "Move SQL1 to HV2, live", "Run"] {
            press(tab, button);
        }
        tab.wait_for_script("document.querySelector('.toasts').textContent.includes('DVD')");
        type_line(tab, "Use-LabPreset two-node-csv -Era 2008R2");
        tab.wait_for_script("!document.querySelector('.toasts').textContent.includes('DVD')");
    });
}

#[test]
fn two_branches_are_compared_in_one_sentence_and_a_link_can_hold_both() {
    in_browser(|tab| {
        tab.goto("#free");
        type_line(
            tab,
            "Wait-Lab 1m; New-LabBranch cut; Stop-LabHost HV1 -TurnOff; Wait-Lab 6m; Switch-LabBranch main; Wait-Lab 6m; 'n' + 1",
        );
        tab.wait_for_text("n1");
        tab.find("button", "Share").click();
        tab.find("checkbox", "Include the other branches").click();
        let read = "return new URL(document.querySelector('.link-field input').value).hash";
        let link = tab.wait_for("the link holds them", |tab| {
            tab.script(read, &[]).as_str().filter(|it| it.starts_with("#h")).map(str::to_owned)
        });
        tab.goto(&format!("index.html{link}"));
        tab.find("tab", "Timeline").click();
        tab.find("button", "Compare with cut").click();
        tab.wait_for_text("Here, no VM had downtime. In cut, 2 VMs had up to");
        tab.wait_for_text("of downtime and came back.");
    });
}

#[test]
fn toolbar_buttons_do_not_overlap_at_any_width() {
    let overlapping =
        "const all = [...document.querySelectorAll('.bar button, .places a')].filter((it) => it.offsetWidth);
        const edges = all.map((it) => it.getBoundingClientRect());
        return all.find((_, at) => at > 0 && edges[at].left < edges[at - 1].right - 1)?.outerHTML ?? ''";
    in_browser(|tab| {
        open_lab_to_break(tab);
        // One pixel above each width at which the bar hides something.
        for width in [761, 861, 1_041, 1_101, 1_201, 1_271, 1_331] {
            tab.resize(width, 600);
            tab.wait_for_script(&format!("innerWidth === {width}"));
            assert_eq!(tab.script(overlapping, &[]), "", "at {width} pixels");
        }
    });
}
