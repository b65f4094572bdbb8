//! A second site, from the empty rack to a failover.

use lab_tests::browser::{Pointer, in_browser};

use super::Builder;
use crate::helpers::{look_at, open_tab, press, select_object, set_speed};

#[test]
fn a_vm_is_replicated_by_hand_and_fails_over_when_its_site_is_lost() {
    in_browser(|tab| {
        tab.goto("#build");
        let builder = Builder::new(tab, Some(Pointer::Mouse));
        builder.press(".bench-shelf summary");
        for stock in ["Host", "Network", "Site", "Site"] {
            builder.add(stock);
        }
        builder.drop("Host", "Second", "Add the host HV2 to the site Second");
        for host in ["HV1", "HV2"] {
            builder.drop(&format!("Free port of {host}"), "Public", &format!("Connect {host} to Public"));
            builder.chip(&format!("Install Hyper-V on {host}"));
            builder.chip(&format!("Restart {host}"));
            builder.drop("Virtual switch", host, &format!("Add a virtual switch to {host}"));
        }
        builder.drop("Virtual machine", "HV1", "Create VM1 on the local disk of HV1");
        builder.choose("VM1", "Start VM1");
        builder.set("VM1", 3, "16Mbps");
        builder.set("Site link", 1, "1Gbps");
        builder.drop("VM1", "HV2", "Replicate VM1 to HV2");
        tab.css(".host-card[aria-label=HV2] [data-name='VM1 (replica)']");
        look_at(tab, "workbench-sites");
        tab.assert_accessible();

        open_tab(tab, "datacenter");
        select_object(tab, "vm-1");
        set_speed(tab, 1_000_000);
        tab.wait_for_text("Replica, replicating");
        set_speed(tab, 10_000);
        select_object(tab, "site-0");
        press(tab, "Lose the site");
        select_object(tab, "vm-1");
        tab.wait_for_text("Data at risk");
        press(tab, "Failover");
        tab.wait_for_text("Replica, failed over");
        tab.wait_for_script(
            "/Lost data[^]*of writes/.test(document.querySelector('.properties').textContent)",
        );
        tab.wait_for_script(
            "/starting|booting|running/i.test(document.querySelector('#selected + p').textContent)",
        );
        tab.assert_accessible();
    });
}
