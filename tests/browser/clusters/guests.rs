//! Guest clusters: built by the wizard, broken, explained, and compared with other designs.

use lab_tests::browser::in_browser;

use crate::helpers::{escape, open_tab, show_panel, type_line, wait_for_parts};

#[test]
fn the_wizard_builds_a_guest_cluster_whose_service_is_back_within_15_seconds() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.css("#free").click();
        wait_for_parts(tab);
        show_panel(tab, "services");
        tab.wait_for_text("There is no service yet");
        tab.css("#centre").find("button", "Create a guest cluster…").click();
        for step in ["VMs", "Cluster", "Storage", "Service", "Summary"] {
            tab.wait_until(step, |tab| tab.css(".wizard-steps [aria-current]").text() == step);
            tab.css("#wizard-go").click();
        }
        tab.wait_for_text("Done: Create a guest cluster: APP1.");
        tab.find("button", "Cut power to HV2").click();
        type_line(tab, "Wait-Lab 15s");
        tab.wait_for_text("Running on G1");
        tab.find("button", "Why was APP1 down?").click();
        let first = tab.css(".first-cause").text();
        assert!(first.starts_with("Users could not reach APP1 for 1"), "{first}");
        // The wizard acts as soon as a wait is over, so its move comes before APP1 first answers, and is no outage.
        assert!(first.ends_with("The cause: HV2 lost power."), "{first}");
        escape(tab);
        open_tab(tab, "quorum");
        tab.wait_for_text("2 of 3 votes are present, and 2 are needed. Voting: G1");
        open_tab(tab, "lists");
        tab.find("button", "Nodes").click();
        tab.wait_for_script("document.querySelector('.manager-grid')?.textContent.includes('G1')");
    });
}

#[test]
fn one_click_opens_the_guest_cluster_lab() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.resize(1366, 768);
        tab.css("#free").click();
        tab.find("button", "New cluster").click();
        tab.find("link", "A guest cluster").click();
        wait_for_parts(tab);
        tab.find("option", "GUEST1, guest cluster, 3 of 3 votes, 2 needed");
        tab.find("button", "More to try").click();
        tab.find("button", "Try: patch and restart G2").click();
        tab.wait_for_text("APP1 is available again on G1 after 3 s");
        tab.find("button", "Pause").click();
        tab.find("tab", "Events").click();
        tab.find("checkbox", "Only its events").click();
        tab.assert_accessible();
    });
}

#[test]
fn two_failures_are_simulated_in_three_designs_and_compared() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.goto("#designs");
        tab.wait_for_text("Tested on copies");
        tab.find("button", "Guest crash").click();
        tab.find("button", "Host power cut").click();
        // Below the growing rows it would slide away from a user's pointer, although a test's click follows it.
        let top = |it| format!("document.querySelector('#this-run {it}')?.getBoundingClientRect().top");
        tab.wait_for_script(&format!("{} < {}", top("[aria-pressed]"), top("table")));
        tab.find("button", "Compare with Guest crash").click();
        tab.wait_until("the other branch is played to its end", |tab| {
            tab.css("#this-run").text().contains("34.5")
        });
        tab.assert_accessible();
    });
}
