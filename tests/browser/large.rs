//! Views, navigates and unfolds a datacenter of sixteen hosts and two hundred VMs.

use lab_tests::browser::{Key, Tab, in_browser};

use super::helpers::{set_speed, toggle_tree, type_line, wait_for_parts};

fn open_large_lab(tab: &Tab) {
    tab.wait_for_lab();
    tab.goto("#hosts-16");
    tab.wait_until("the room is there", |tab| tab.text().contains("16 of 16 hosts up; VMs: 200 running."));
    wait_for_parts(tab);
}

#[test]
fn large_lab_is_accessible_at_three_sizes_in_light_and_dark() {
    in_browser(|tab| {
        open_large_lab(tab);
        tab.css("#diagram-host-2").click();
        tab.css("[id^=link-vm-]");
        for (width, height) in [(1280, 800), (1920, 1080), (390, 844)] {
            tab.resize(width, height);
            for dark in [false, true] {
                tab.prefer(dark, true);
                tab.screenshot(&format!("room-{width}-{}", if dark { "dark" } else { "light" }));
                tab.assert_accessible();
            }
            let wider = tab.script("return document.documentElement.scrollWidth > innerWidth", &[]);
            assert_eq!(wider, false, "nothing is cut off at {width}");
        }
    });
}

#[test]
fn large_lab_is_navigated_by_keyboard_and_its_tree_scrolls_to_the_selection() {
    in_browser(|tab| {
        open_large_lab(tab);
        toggle_tree(tab);
        tab.css("#diagram-host-0").click();
        tab.press(&[Key::PageDown]);
        assert!(tab.focused().name().starts_with("N2, host, up"), "{}", tab.focused().name());
        tab.press(&[Key::Enter]);
        tab.find("heading", "N2");
        tab.wait_until("the tree shows it, too", |tab| {
            tab.script("return document.getElementById('tree-host-1')?.ariaSelected ?? ''", &[]) == "true"
        });
        let rows = tab.script("return document.querySelectorAll('.tree-row').length", &[]);
        assert!(rows.as_u64().is_some_and(|rows| rows < 60), "only rows in sight are made: {rows}");
        tab.script("document.querySelector('.tree-row').focus()", &[]);
        tab.press(&[Key::End]);
        tab.wait_until("the last row is there and has the focus", |tab| {
            tab.focused().name().starts_with("ARRAY")
        });
        tab.press(&[Key::Home]);
        tab.wait_until("the first one has it again", |tab| tab.focused().name().starts_with("CLUSTER1"));
    });
}

#[test]
fn failed_host_in_a_large_lab_is_marked_and_its_vms_restart_elsewhere() {
    in_browser(|tab| {
        open_large_lab(tab);
        tab.css("#diagram-host-2").click();
        tab.find("button", "Cut power to N3").click();
        tab.wait_until("it is lost", |tab| tab.text().contains("15 of 16 hosts up"));
        set_speed(tab, 100_000);
        tab.find("button", "Run").click();
        tab.wait_until("all VMs run again", |tab| {
            tab.text().contains("15 of 16 hosts up; VMs: 200 running.")
        });
        tab.screenshot("room-lost");
    });
}

/// The text of the progress bar and its progress in thousandths, if the bar is visible.
fn work(tab: &Tab) -> Option<(String, u64)> {
    const LOOK: &str = "return document.getElementById('work').hidden ? null : \
        [document.getElementById('work-what').textContent, document.getElementById('work-share').value]";
    let shown = tab.script(LOOK, &[]);
    Some((shown[0].as_str()?.to_owned(), shown[1].as_u64()?))
}

/// Makes the progress bar appear and stay on any machine: the page's clock runs fast, and the next slice waits for
/// `goOn()`. `letGo()` restores the normal behaviour.
const HOLD_WORK: &str = r"
    const [timer, now] = [setTimeout, performance.now];
    const held = [];
    performance.now = () => now.call(performance) * 100;
    window.setTimeout = (call, ms) => (ms === 1 && !document.getElementById('work').hidden ? -held.push(call) : timer(call, ms));
    window.goOn = () => held.splice(0).forEach((call) => call());
    window.letGo = () => { [window.setTimeout, performance.now] = [timer, now]; goOn(); };
";

#[test]
fn building_the_largest_lab_shows_progress_and_can_be_cancelled_and_restarted() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.script(HOLD_WORK, &[]);
        tab.evaluate("location.hash = 'hosts-64'");
        let (words, first) = tab.wait_for("the work is shown", work);
        assert!(words.starts_with("Building the datacenter"), "{words}");
        tab.assert_accessible();
        tab.screenshot("work");
        tab.wait_until("it goes on", |tab| {
            tab.script("goOn()", &[]);
            work(tab).is_some_and(|(_, share)| share > first)
        });
        tab.find("button", "Cancel").click();
        tab.wait_until("it was given up", |tab| work(tab).is_none() && !tab.address().contains("hosts-64"));
        assert!(tab.has("heading", "See why a cluster does what it does"), "the front page is back");
        tab.css("#free").click();
        tab.wait_until("another lab is there", |tab| tab.has("tab", "Charts"));
        tab.goto("#hosts-64");
        tab.wait_for("the work is shown again", work);
        tab.press(&[Key::Escape]);
        tab.wait_until("the lab from before is back", |tab| {
            tab.address().ends_with("#free") && tab.has("tab", "Charts")
        });
        tab.script("letGo()", &[]);
        tab.goto("#hosts-64");
        tab.wait_until("the room is there", |tab| tab.text().contains("64 of 64 hosts up"));
        assert_eq!(work(tab), None);
    });
}

#[test]
fn long_command_shows_progress_and_cancelling_it_changes_nothing() {
    in_browser(|tab| {
        open_large_lab(tab);
        let clock = |tab: &Tab| tab.script("return document.querySelector('.clock').textContent", &[]);
        let before = clock(tab);
        tab.script(HOLD_WORK, &[]);
        type_line(tab, "$x = 1; Wait-Lab 12h");
        let (words, _) = tab.wait_for("the work is shown", work);
        assert_eq!(words, "Running the command");
        assert_eq!(clock(tab), before, "nothing is shown half-done");
        tab.press(&[Key::Escape]);
        tab.wait_until("it is said", |tab| tab.text().contains("cancelled and changed nothing"));
        assert_eq!((clock(tab), work(tab)), (before.clone(), None));
        tab.script("letGo()", &[]);
        type_line(tab, "\"x is '$x'\"");
        tab.wait_until("the variable is as it was", |tab| tab.text().contains("x is ''"));
        type_line(tab, "Wait-Lab 10m");
        tab.wait_until("ten minutes later", |tab| work(tab).is_none() && clock(tab) != before);
    });
}
