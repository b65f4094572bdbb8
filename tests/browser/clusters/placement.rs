//! Placement, updating, removal and versions.

use lab_tests::browser::in_browser;

use crate::helpers::{escape, open_tab, press, press_in_more, show_panel, type_line, wait_for_parts};

#[test]
fn cluster_explains_a_placement_then_is_updated_and_destroyed() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        open_tab(tab, "placement");
        tab.wait_for_text("The cluster chooses HV2. It is the only other node.");
        press(tab, "Start an updating run");
        tab.wait_for_text("Waiting for its turn");
        press(tab, "Stop the updating run");
        tab.wait_for_text("The run was stopped here");
        press(tab, "Pause");
        tab.assert_accessible();
        type_line(
            tab,
            "Wait-Lab 5m; Get-ClusterGroup SQL1, WEB1, TEST1 | Remove-ClusterGroup -RemoveResources -Force",
        );
        tab.wait_for_text("This cluster has no roles.");
        press(tab, "Destroy the cluster");
        tab.wait_for_text("There is no cluster");
        // A panic in any of them fails the test.
        for panel in [
            "datacenter",
            "migration",
            "lists",
            "storage",
            "quorum",
            "availability",
            "services",
            "events",
            "timeline",
        ] {
            show_panel(tab, panel);
        }
    });
}

#[test]
fn phone_shows_the_windows_version_and_its_differences_from_others() {
    in_browser(|tab| {
        tab.goto("#cloud");
        wait_for_parts(tab);
        tab.resize(390, 844);
        press_in_more(tab, "Version of Windows");
        tab.wait_for_text("You cannot change the version here");
        tab.css(".version-list summary").click();
        tab.wait_for_text("Live migration without a domain");
        tab.assert_accessible();
        escape(tab);
        tab.goto("docs/versions.html");
        tab.wait_for_text("Cluster functional level");
        tab.assert_accessible();
    });
}
