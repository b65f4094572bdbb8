//! Teams, VLANs and weights.

use lab_tests::browser::in_browser;

use crate::helpers::{fill, open_empty_datacenter, select_object, type_line, unfold_details};

#[test]
fn converged_network_is_built_by_mouse_and_survives_a_switch_failure() {
    in_browser(|tab| {
        let press = |label: &str| tab.css(".part-side").find("button", label).click();
        open_empty_datacenter(tab);
        type_line(tab, "Use-LabPreset s2d -Nodes 2 -Bare");
        select_object(tab, "cluster");
        tab.css(".part-side").find("heading", "CLUSTER1");
        unfold_details(tab);
        press("Build a converged network…");
        fill(tab, "Speed of each port", "1Gbps");
        tab.wait_for_text("316 Mbps (33 %)");
        tab.assert_accessible();
        tab.find("button", "Summary").click();
        tab.wait_for_text("Set-SmbBandwidthLimit");
        tab.css("#wizard-go").click();
        tab.wait_for_text("Done: Build a converged network");
        // The notice that time is paused would cover the lowest rows of the details.
        press("Let time run");
        select_object(tab, "host-0");
        tab.css("#link-cable-4").click();
        tab.css("#link-net-2").click();
        press("Cut power to Switch1");
        tab.css("#link-net-3").click();
        tab.css("#link-cable-6").click();
        tab.wait_for_text("SMB1, weight 50, 316 Mbps guaranteed");
        tab.assert_accessible();
    });
}
