//! CloudStack above a failover cluster.

use lab_tests::browser::in_browser;

use crate::helpers::{escape, open_tab, press, type_line, unfold_details, wait_for_parts};

#[test]
fn cloud_panel_explains_each_stale_record_after_a_host_failure() {
    in_browser(|tab| {
        tab.goto("#cloud");
        tab.find("button", "Cut power to HV17").click();
        tab.wait_for_text("The cloud has not noticed yet");
        press(tab, "Pause");
        tab.css(".cloud-beliefs .why").click();
        tab.wait_for_text("HV17 lost power.");
        escape(tab);
        type_line(tab, "Wait-Lab 5m");
        tab.wait_for_text("The cloud's records are correct");
        tab.wait_for_text("HAVM2 has moved out of band from host 2 to host 1.");
        tab.resize(390, 844);
        tab.assert_accessible();
        assert_eq!(tab.losses(), Vec::<String>::new());
    });
}

#[test]
fn s4_09_s4_10_s4_11_s4_13_s4_14_cloud_lab_shows_the_details_of_its_failover_cluster() {
    in_browser(|tab| {
        tab.goto("#cloud");
        wait_for_parts(tab);
        open_tab(tab, "storage");
        tab.wait_for_text("92.5 GB");
        let text = tab.text();
        let missing: Vec<_> = ["CI1", "Disks", "ARRAY1", "Owner", "100 GB"]
            .into_iter()
            .filter(|it| !text.contains(it))
            .collect();
        assert!(missing.is_empty(), "{missing:?} in {text}");
        tab.css("#tab-datacenter").click();
        tab.css("#diagram-lun-1").click();
        tab.find("heading", "Volume1");
        unfold_details(tab);
        tab.wait_for_text("Remove from Cluster Shared Volumes");
        type_line(tab, "(Get-WindowsFeature Failover-Clustering -ComputerName HV13).InstallState");
        tab.wait_for_text("Installed");
    });
}
