//! Storage Spaces Direct. Its code is fetched later, so each test comes in by another way.

use lab_lessons::{Lesson, Opening};
use lab_tests::browser::{Setup, Tab, in_browser, in_browser_with};

use crate::helpers::{
    assert_accessible_everywhere, fill, open_empty_datacenter, open_tab, select_object, type_line,
    unfold_details, wait_for_parts,
};

fn assert_no_san(tab: &Tab) {
    let text = tab.text();
    for word in ["LUN", "rray", "Fibre", "torage cable"] {
        assert!(!text.contains(word), "{word} in {text}");
    }
}

#[test]
fn a_failed_drive_is_repaired_across_a_page_reload() {
    in_browser(|tab| {
        tab.goto("#s2d");
        tab.find("button", "Pause").click();
        wait_for_parts(tab);
        open_tab(tab, "storage");
        tab.wait_for_text("Drive votes: 6 of 6, 3 needed");
        for (row, text) in
            [("array-0", "The pool needs at least half"), ("lun-0", "Volume1"), ("host-0", "N1")]
        {
            select_object(tab, row);
            tab.wait_for_text(text);
            assert_no_san(tab);
        }
        tab.css("#drive-WP0001").click();
        tab.find("button", "Fail the drive").click();
        tab.wait_for_text("which will take another");
        tab.assert_accessible();
        tab.wait_for_script("document.getElementById('crash-journal').textContent.includes('DriveFailed')");
        tab.reload();
        wait_for_parts(tab);
        open_tab(tab, "storage");
        tab.wait_for_text("Repair of Volume1");
        type_line(tab, "Wait-Lab 1h");
        tab.wait_for_text("Nothing is left to copy.");
        assert_accessible_everywhere(tab);
    });
}

#[test]
fn s2d_wizards_show_the_capacity_and_fault_tolerance_of_each_design() {
    in_browser(|tab| {
        open_empty_datacenter(tab);
        type_line(tab, "Use-LabPreset s2d -Nodes 3 -Bare");
        select_object(tab, "cluster");
        tab.css(".part-side").find("heading", "CLUSTER1");
        unfold_details(tab);
        tab.css(".part-side").find("button", "Enable Storage Spaces Direct…").click();
        tab.wait_for_text("24 TB of drives hold");
        tab.wait_for_text("quorums lost");
        fill(tab, "Capacity drives per node", "3");
        tab.wait_for_text("N1 needs 4 empty capacity drives");
        fill(tab, "Capacity drives per node", "6");
        tab.wait_for_text("36 TB of drives hold");
        assert_accessible_everywhere(tab);
        tab.find("button", "Next").click();
        tab.find("button", "Enable").click();
        tab.wait_for_text("Done: Enable");
        tab.css(".part-side").find("button", "New volume…").click();
        fill(tab, "Size", "1TB");
        tab.wait_for_text("The volume uses 3 TB of the pool");
        tab.find("button", "Next").click();
        tab.find("button", "Create volume").click();
        tab.wait_for_text("Done: New volume");
    });
}

#[test]
fn a_drive_in_the_picture_has_a_menu() {
    in_browser(|tab| {
        tab.goto("#s2d");
        tab.find("button", "Pause").click();
        wait_for_parts(tab);
        tab.css("#diagram-drive-WP0001");
        let open = "document.getElementById('diagram-drive-WP0001').dispatchEvent(new MouseEvent('contextmenu', \
                    { bubbles: true, cancelable: true, button: 2, clientX: 300, clientY: 300 }))";
        tab.script(open, &[]);
        tab.find("menuitem", "Retire the drive");
        tab.screenshot("drive-menu");
        tab.find("menuitem", "Fail the drive").click();
        tab.wait_for_text("Invoke-LabFault DriveFailed");
    });
}

#[test]
fn a_lesson_with_drives_opens_without_its_preview() {
    let text = "---\ntitle: Copies\n---\n```start\nUse-LabPreset s2d\n```\nMove the VM.\n```check Moved\nSQL1 online on N2\n```\n";
    let link = Opening::link(&Lesson::read(text).expect("it is a lesson").into(), 1, "").expect("it starts");
    in_browser_with(Setup { visits: false, openings: true, ..Setup::default() }, |tab| {
        tab.goto(&format!("#{}", link.trim_start_matches('#')));
        tab.wait_for_text("Move the VM.");
        tab.css("#diagram-drive-WP0001");
    });
}
