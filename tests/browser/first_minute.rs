//! The first minute: one click to a running migration, one to a host failure, one back.

use lab_tests::browser::{Setup, Tab, in_browser, in_browser_with};

use super::helpers::{link_of, wait_for_parts};

const MOVING: &str = "Live migration of SQL1 from HV1 to HV2";

/// A link with a valid check, of a version that does not exist yet.
const FUTURE: &str = "#r9.AAAA~AVYOkQ";

/// The lab, with a migration under way.
pub(crate) fn open_running_migration(tab: &Tab) {
    tab.wait_for_lab();
    tab.evaluate("location.hash = 'watch'");
    tab.wait_until("the panel shows the memory on its way", |tab| tab.has("heading", MOVING));
    // At a tenth of the speed the copy outlasts every wait.
    tab.type_text("[");
    wait_for_parts(tab);
}

#[test]
fn watch_address_opens_a_running_migration_that_fits_three_sizes() {
    in_browser_with(Setup::complete(), |tab| {
        open_running_migration(tab);
        tab.wait_until("pages have left", |tab| tab.text().contains("Pass 1"));
        tab.screenshot("migration-light");
        tab.prefer(true, true);
        tab.screenshot("migration-dark");
        for (width, height) in [(1280, 800), (1920, 1080), (390, 844)] {
            tab.resize(width, height);
            tab.screenshot(&format!("migration-{width}"));
            let wider = tab.script("return document.documentElement.scrollWidth > innerWidth", &[]);
            assert_eq!(wider, false, "nothing is cut off at {width}");
        }
    });
}

#[test]
fn one_click_cuts_power_to_a_host_and_one_undoes_it() {
    in_browser(|tab| {
        open_running_migration(tab);
        tab.find("button", "Cut power to HV1").click();
        tab.wait_until("the console shows the line of the click", |tab| {
            let text = tab.text();
            text.contains("Stop-LabHost") && text.contains("-TurnOff")
        });
        tab.screenshot("power-cut");
        tab.find("button", "Undo").click();
        tab.wait_until("HV1 has power again", |tab| tab.has("button", "Cut power to HV1"));
        tab.screenshot("undone");
    });
}

#[test]
fn migration_is_accessible_in_light_and_dark() {
    in_browser(|tab| {
        open_running_migration(tab);
        for dark in [false, true] {
            tab.prefer(dark, true);
            tab.assert_accessible();
        }
    });
}

#[test]
fn damaged_or_newer_link_shows_an_error_on_the_front_page() {
    in_browser(|tab| {
        tab.wait_for_lab();
        for (fragment, word) in [("#r1.AAAA~00000000", "damaged"), (FUTURE, "reads only up to")] {
            tab.goto(fragment);
            tab.wait_until("the link's fault is said", |tab| tab.text().to_lowercase().contains(word));
            assert!(tab.has("link", "Watch a VM move"), "the way in is still there: {}", tab.text());
        }
    });
}

#[test]
fn shared_run_opens_in_another_browser_at_the_same_moment_with_the_same_link() {
    let mut shared = String::new();
    in_browser(|tab| {
        open_running_migration(tab);
        tab.find("button", "Cut power to HV1").click();
        tab.find("button", "Pause").click();
        shared = link_of(tab);
    });
    in_browser(|tab| {
        tab.goto(&shared);
        tab.wait_for_lab();
        tab.wait_until("the run is open", |tab| tab.has("button", "Share"));
        assert_eq!(link_of(tab), shared);
        tab.screenshot("shared");
    });
}
