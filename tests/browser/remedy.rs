//! The remedy that "Why?" offers.

use lab_tests::browser::in_browser;

use crate::helpers::{type_line, wait_for_parts};

#[test]
fn a_remedy_is_applied_by_one_click_and_reverted_by_one_undo() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        type_line(tab, "Use-LabPreset two-node-csv; Invoke-LabFault ArrayDown ARRAY1; Wait-Lab 40m");
        tab.wait_for_text("SQL1 and WEB1 are down");
        tab.css(".story").find("button", "Why?").click();
        tab.wait_for_text("Remedy: switch ARRAY1 on and start Cluster Disk 2.");
        tab.assert_accessible();
        tab.find("button", "Apply the remedy").click();
        tab.wait_for_text("3 of 3 votes");
        tab.find("button", "Undo").click();
        tab.wait_for_text("ARRAY1 is down.");
    });
}

#[test]
fn one_undo_takes_back_a_whole_failover() {
    in_browser(|tab| {
        tab.goto("#two-sites");
        wait_for_parts(tab);
        type_line(tab, "Invoke-LabFault SiteLost -Target Main; Wait-Lab 2m");
        tab.css(".story").find("button", "Failover").click();
        tab.wait_for_text("The failover of SQL1 lost");
        tab.find("button", "Undo").click();
        tab.wait_for_text("A failover of SQL1 now loses");
    });
}
