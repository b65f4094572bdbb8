//! Rewinding, branching and comparing, in both themes and at three sizes.

use lab_tests::browser::{Key, Tab, in_browser};

use super::helpers::{fill, open_tab, slide};

/// Watches the migration to its end, and leaves the simulation paused.
fn finish_migration(tab: &Tab) {
    tab.wait_for_lab();
    tab.evaluate("location.hash = 'watch'");
    tab.wait_until("the panel is there", |tab| tab.has("heading", "Live migration of SQL1 from HV1 to HV2"));
    tab.find("button", "Pause").click();
    tab.find("textbox", "PS> command").click();
    tab.paste("Wait-Lab 90s");
    tab.press(&[Key::Enter]);
    tab.wait_until("SQL1 has moved", |tab| tab.text().contains("SQL1 moved to HV2"));
}

/// Repeats the move on a new branch with a longer downtime limit, and plays it to its end.
fn repeat_on_new_branch(tab: &Tab) {
    finish_migration(tab);
    slide(tab, "Downtime limit", 4);
    tab.wait_for_text("With these settings: SQL1 moved to HV2");
    tab.find("button", "Run on a new branch").click();
    tab.wait_for_text("In main (purple): SQL1 moved to HV2");
    tab.find("button", "Pause").click();
    tab.find("textbox", "PS> command").click();
    tab.paste("Wait-Lab 90s");
    tab.press(&[Key::Enter]);
    tab.wait_until("the other run is over", |tab| {
        tab.css(".figure-sentence").text().contains("SQL1 moved to HV2")
    });
}

#[test]
fn migration_is_repeated_with_other_settings_and_both_runs_are_compared() {
    in_browser(|tab| {
        repeat_on_new_branch(tab);
        let text = tab.text();
        for line in
            ["Set-LabTime", "New-LabBranch 'Downtime limit: 4 s'", "Set-LabMigrationPolicy -DowntimeLimit 4s"]
        {
            assert!(text.contains(line), "the console shows {line}: {text}");
        }
        for (width, height) in [(1280, 800), (1920, 1080), (390, 844)] {
            tab.resize(width, height);
            tab.screenshot(&format!("another-way-{width}"));
        }
        tab.resize(1280, 800);
        for dark in [false, true] {
            tab.prefer(dark, true);
            tab.assert_accessible();
            tab.screenshot(if dark { "another-way-dark" } else { "another-way-light" });
        }
    });
}

#[test]
fn branches_are_compared_event_by_event_and_renamed() {
    in_browser(|tab| {
        repeat_on_new_branch(tab);
        tab.find("tab", "Timeline").click();
        tab.wait_until("events are compared", |tab| tab.has("table", "Events that differ"));
        assert!(tab.text().contains("only here"));
        tab.find("button", "Rename main").click();
        fill(tab, "New name of main", "as it was");
        tab.find("button", "Rename").click();
        tab.wait_until("the branch has its new name", |tab| tab.has("button", "Show as it was"));
        for dark in [false, true] {
            tab.prefer(dark, true);
            tab.assert_accessible();
            tab.screenshot(if dark { "timeline-dark" } else { "timeline-light" });
        }
        tab.find("region", "Branches").find("button", "Show as it was").click();
        tab.wait_until("the other branch is shown", |tab| tab.has("button", "Show Downtime limit: 4 s"));
    });
}

#[test]
fn availability_panel_shows_downtime_by_vm_and_cause() {
    in_browser(|tab| {
        finish_migration(tab);
        tab.find("textbox", "PS> command").click();
        tab.paste("Stop-LabHost HV2 -TurnOff; Wait-Lab 60s");
        tab.press(&[Key::Enter]);
        open_tab(tab, "availability");
        tab.wait_until("the ledger is there", |tab| tab.text().contains("SQL1 lost "));
        assert!(tab.has("table", "Availability by VM"));
        for (width, height) in [(1280, 800), (1920, 1080), (390, 844)] {
            tab.resize(width, height);
            tab.screenshot(&format!("availability-{width}"));
        }
        tab.resize(1280, 800);
        for dark in [false, true] {
            tab.prefer(dark, true);
            tab.assert_accessible();
            tab.screenshot(if dark { "availability-dark" } else { "availability-light" });
        }
    });
}
