//! The log viewer of the import page. `every_browser.rs` works it by keyboard.

use lab_tests::browser::{Tab, in_browser};

use crate::helpers::{assert_accessible_everywhere, press};
use crate::import::drop_files;

const ROUTINE_LINES: usize = 300;

fn log_line(day: u32, second: usize, text: &str) -> String {
    format!("00000a10.00000c24::2026/03/{day:02}-04:{:02}:{:02}.000 {text}\n", second / 60, second % 60)
}

/// Opens the logs of two nodes. A role fails on March 2, and ELM is lost on March 20.
pub(crate) fn open_two_incidents(tab: &Tab) {
    let mut oak = log_line(2, 0, "ERR   [RCM] rcm::RcmResource::HandleFailure: (Virtual Machine SHOP)");
    oak.extend((0..ROUTINE_LINES).map(|at| log_line(10, at, &format!("INFO  [API] routine call {at}"))));
    oak += &log_line(20, 8, "WARN  [NETWORK] Missed 40% of the heart beats with node 'ELM' (2)");
    oak += &log_line(20, 20, "WARN  [NETWORK] Lost connection to node ELM");
    oak += &log_line(
        20,
        21,
        "ERR   [System] Cluster node 'ELM' was removed from the active failover cluster membership.",
    );
    tab.goto("#import");
    drop_files(tab, &[("OAK_cluster.log", &oak), ("ELM_cluster.log", &unrecognised_errors())]);
    press(tab, "Incident");
    tab.wait_for_text("2 incidents, worst first");
}

fn unrecognised_errors() -> String {
    (1..=3).map(|at| log_line(20, at, &format!("ERR   [FAN] <b>rotor</b> {at} wobbles"))).collect()
}

pub(crate) fn wait_for_selected(tab: &Tab, words: &str) {
    tab.wait_for_script(&format!(
        "document.querySelector('.log-row[aria-selected=true]')?.textContent.includes('{words}')"
    ));
}

#[test]
fn log_viewer_shows_the_explanation_and_lines_of_the_selected_incident() {
    in_browser(|tab| {
        tab.prefer(true, true);
        open_two_incidents(tab);
        wait_for_selected(tab, "ELM");
        tab.css(".log-lane .is-out");
        tab.css(".own-incidents li + li button").click();
        wait_for_selected(tab, "SHOP");
        assert!(tab.css(".own-cause").text().contains("SHOP"));

        tab.find("checkbox", "OAK").click();
        tab.wait_for_text("No log line near this incident matches your search.");
        tab.assert_accessible();
        tab.css(".own-cause summary").click();
        tab.css(".own-cause .as-link").click();
        wait_for_selected(tab, "SHOP");
    });
}

#[test]
fn unrecognised_lines_are_grouped_shown_in_their_file_and_saved() {
    in_browser(|tab| {
        tab.prefer(false, true);
        tab.goto("#import");
        drop_files(
            tab,
            &[("cluster.log", &(log_line(20, 0, "INFO  [API] routine call") + &unrecognised_errors()))],
        );
        tab.wait_for_text("No incident was recognised");
        tab.wait_for_text("3 lines in 1 group");
        tab.css(".log-unknown button").click();
        tab.wait_for_text("3 of 4 lines");
        tab.css(".log-row").click();
        tab.wait_for_text("cluster.log, line 2");
        assert!(tab.css("#log-file").text().contains("routine call"));
        assert!(tab.css("#log-own-line").text().contains("<b>rotor</b> 1"));
        assert_accessible_everywhere(tab);

        let intercept = "URL.createObjectURL = (blob) => (window.saved = blob, ''); HTMLAnchorElement.prototype.click = () => {}";
        tab.script(intercept, &[]);
        press(tab, "Save these lines");
        tab.wait_for_text("was sent to your downloads");
        let saved = tab.script("return await saved.text()", &[]);
        let saved: Vec<&str> = saved.as_str().unwrap().lines().collect();
        assert_eq!(saved.len(), 3);
        assert!(saved[2].ends_with("cluster.log, line 4\t[FAN] <b>rotor</b> 3 wobbles"), "{saved:?}");
    });
}
