//! The Manager, and a blind session.

use lab_tests::browser::{Key, Tab, in_browser};

use crate::helpers::{open_tab, type_line, wait_for_parts};

/// The cells of the row with this name, in the upper list.
fn row_script(name: &str) -> String {
    format!(
        "[...document.querySelectorAll('.manager-main > .manager-grid [role=row]')].find((it) => it.firstChild.textContent === '{name}')"
    )
}

fn wait_for_row(tab: &Tab, name: &str, words: &str) {
    tab.wait_for_script(&format!("{}?.textContent.includes('{words}')", row_script(name)));
}

#[test]
fn a_role_is_moved_by_keyboard_and_its_failure_is_traced_in_the_events() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        open_tab(tab, "lists");
        wait_for_row(tab, "SQL1", "RunningVirtual MachineHV1");
        tab.script("document.querySelector('.manager [role=grid]').focus()", &[]);
        tab.press(&[Key::Down]);
        tab.find("button", "Dependencies").click();
        tab.wait_for_text("Virtual Machine Configuration SQL1");
        tab.assert_accessible();
        tab.script("document.querySelector('.manager [role=grid]').focus()", &[]);
        tab.press(&[Key::Enter]);
        for item in ["Move", "Live Migration", "Best Possible Node"] {
            tab.find("menuitem", item).click();
        }
        wait_for_row(tab, "SQL1", "HV2");
        tab.wait_for_text("Move-ClusterVirtualMachineRole SQL1 -MigrationType Live");

        type_line(tab, "Invoke-LabFault LogonRightRemoved HV1; Move-ClusterVirtualMachineRole SQL1");
        tab.wait_for_text("was not moved");
        tab.find("button", "Actions").click();
        tab.find("menuitem", "Show Critical Events").click();
        tab.find("heading", "Cluster Events (1)");
        tab.css(".manager [role=grid] [aria-rowindex='2']").click();
        tab.wait_for_script("document.querySelector('.manager-details')?.textContent.includes('0x80070569')");
        tab.assert_accessible();
        tab.resize(390, 844);
        tab.css(".phone-bar button:nth-child(2)").click();
        assert_eq!(tab.losses(), Vec::<String>::new());
    });
}

#[test]
fn beside_the_picture_the_manager_has_not_yet_noticed_a_power_cut() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        open_tab(tab, "lists");
        tab.find("button", "Beside the picture").click();
        tab.find("button", "Nodes").click();
        type_line(tab, "Stop-LabHost HV2 -TurnOff");
        tab.wait_for_script("document.querySelector('.manager-picture')?.textContent.includes('no power')");
        wait_for_row(tab, "HV2", "Up");
        type_line(tab, "Wait-Lab 1m");
        wait_for_row(tab, "HV2", "Down");
    });
}

#[test]
fn a_blind_session_has_only_the_manager_and_the_console() {
    in_browser(|tab| {
        tab.goto("?blind=on#free");
        wait_for_row(tab, "SQL1", "Running");
        type_line(tab, "Get-LabFault");
        tab.wait_for_text("only what Windows shows");
        tab.press_with(Key::Control, 'k');
        let truths =
            "#tab-datacenter, #tab-events, #tab-timeline, .diagram, .time-slider, [role=tree], dialog[open]";
        let shows = "return [...document.querySelectorAll(arguments[0])].some((it) => it.checkVisibility())";
        assert_eq!(tab.script(shows, &[truths.into()]), false);
        assert!(!tab.has("button", "Undo") && !tab.has("button", "Beside the picture"));
        tab.assert_accessible();
    });
}
