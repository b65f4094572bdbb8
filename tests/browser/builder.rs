//! The wizards, from hosts that are ready for a cluster to a VM that moves.

use lab_lessons::Lesson;
use lab_tests::browser::{Key, Pointer, Tab, in_browser};

use super::helpers::{
    assert_accessible_everywhere, escape, fill, look_at, open_empty_datacenter, open_tab, set_speed,
    toggle_tree, type_line, unfold_details,
};
use super::workbench::Builder;

/// Opens a lab of two hosts that have everything but a cluster.
pub(super) fn ready_hosts(tab: &Tab, version: &str) {
    let script = "'Public', 'iSCSI', 'Heartbeat' | % { $n += 1; New-LabNetwork $_ -Subnet \"10.0.$n.0/24\" }; \
        'HV1', 'HV2' | % { New-LabHost $_ -Era $era -Edition Datacenter }; \
        'Public', 'iSCSI', 'Heartbeat' | % { Add-LabNic HV1, HV2 -Network $_ }; \
        New-LabArray ARRAY1 -Kind iSCSI -Pool 4TB -Network iSCSI; \
        New-LabLun ARRAY1 Quorum 1GB; New-LabLun ARRAY1 Volume1 500GB; Grant-LabLun Quorum, Volume1 -To HV1, HV2; \
        New-LabIscsiTarget ARRAY1 -Lun Quorum, Volume1 -AllowMultipleConnections; \
        'HV1', 'HV2' | % { Install-WindowsFeature Hyper-V, Failover-Clustering -ComputerName $_ -Restart }; Wait-Lab 5m; \
        New-VMSwitch Users -NetAdapterName Public -ComputerName HV1, HV2; \
        Invoke-Command HV1, HV2 { New-IscsiTargetPortal ARRAY1; Get-IscsiTarget | Connect-IscsiTarget -IsPersistent $true }; \
        Invoke-Command HV1 { 1, 2 | % { Set-Disk $_ -IsOffline $false; Initialize-Disk $_; \
        New-Partition $_ -UseMaximumSize | Format-Volume } }";
    open_empty_datacenter(tab);
    type_line(tab, &format!("$era = '{version}'; {script}; 'ready' + 1"));
    tab.wait_for_text("ready1");
}

/// Opens a wizard from the list in the Picture tab.
pub(super) fn open_wizard(tab: &Tab, title: &str) {
    tab.find("button", "Add or change…").click();
    tab.find("group", "Add or change").find("button", title).click();
}

/// Accepts the defaults of the open wizard, and presses its last button.
pub(super) fn accept_wizard_defaults(tab: &Tab, verb: &str) {
    for _ in 0..6 {
        if tab.has("button", verb) {
            break;
        }
        tab.find("button", "Next").click();
    }
    tab.find("button", verb).click();
    tab.wait_until("the wizard has done its work", |tab| tab.all("dialog").is_empty());
}

/// Chooses from a list as the keyboard does.
pub(super) fn choose(tab: &Tab, name: &str, option: &str) {
    let select = tab.find("combobox", name);
    let script = "const [s, t] = arguments; s.selectedIndex = [...s.options].findIndex((o) => o.text === t);
        s.dispatchEvent(new Event('change', { bubbles: true })); return s.selectedIndex";
    let index = tab.script(script, &[select.as_argument(), option.into()]);
    assert!(index.as_i64().is_some_and(|index| index >= 0), "{name} offers {option}: {}", select.text());
}

#[test]
fn s1_26_a_two_node_cluster_is_validated_and_created_by_mouse() {
    in_browser(|tab| {
        ready_hosts(tab, "2008R2");
        open_wizard(tab, "Validate a configuration…");
        tab.find("button", "Next").click();
        tab.find("button", "Run all tests").click();
        tab.find("table", "Validation report");
        tab.screenshot("wizard-report");
        tab.find("button", "Close the report").click();
        open_wizard(tab, "Create a cluster…");
        tab.find("button", "Summary").click();
        tab.find("button", "Go to Witness").click();
        tab.wait_for_text("Stops if any host fails");
        tab.find("radio", "Disk Quorum").click();
        accept_wizard_defaults(tab, "Create cluster");
        type_line(
            tab,
            "(Get-Cluster).EnableSharedVolumes = 'Enabled/NoticeRead'; Add-ClusterSharedVolume 'Cluster Disk 2'; 'shared' + 1",
        );
        tab.wait_for_text("shared1");
        for (title, verb) in [("Set default folders…", "Set folders"), ("New virtual machine…", "Create VM")]
        {
            open_wizard(tab, title);
            accept_wizard_defaults(tab, verb);
        }
        // S1-56
        press(tab, "Move VM1 to HV2, live");
        tab.find("button", "Run").click();
        tab.wait_for_text("Move-ClusterVirtualMachineRole");
        tab.wait_for_text("moving");
    });
}

#[test]
fn cluster_wizard_requires_a_witness_and_shows_the_votes_for_each_option() {
    in_browser(|tab| {
        ready_hosts(tab, "2022");
        open_wizard(tab, "Create a cluster…");
        for step in ["Validation", "Name and address", "Witness"] {
            tab.find("button", "Next").click();
            tab.wait_until(step, |tab| tab.css(".wizard-steps [aria-current]").text() == step);
        }
        tab.wait_until("the first option has the focus", |tab| tab.focused().name() == "Disk Quorum");
        tab.press(&[Key::Enter]);
        tab.wait_for_text("Choose an option to continue.");
        assert!(tab.text().contains("3 votes, 2 needed") && tab.text().contains("Stops if HV1 fails"));
        tab.wait_for_text("Needs a file server outside the cluster");
        tab.find("radio", "Disk Volume1").click();
        tab.press(&[Key::Down]);
        tab.find("textbox", "Path of the share");
        look_at(tab, "witness");
        assert_accessible_everywhere(tab);
        accept_wizard_defaults(tab, "Create cluster");
        open_wizard(tab, "Configure the quorum…");
        tab.wait_until("the present setting has the focus", |tab| {
            tab.focused().name() == "Nodes and a file share"
        });
        tab.wait_for_text("Survives the loss of a host, but not of the disk");
        look_at(tab, "quorum-wizard");
        escape(tab);
        tab.find("button", "Undo").click();
        tab.wait_for_text("Undone: Test-Cluster");
        assert!(!tab.has("heading", "CLUSTER1"));
    });
}

/// Presses a button of the selected thing.
fn press(tab: &Tab, name: &str) {
    let button = tab.wait_for(&format!("{name} can be done"), |tab| {
        unfold_details(tab);
        let button = tab.find("region", "Selected object").find("button", name);
        (button.attribute("aria-disabled").as_deref() != Some("true")).then_some(button)
    });
    button.click();
}

/// Selects a thing in the tree.
fn select(tab: &Tab, name: &str) {
    toggle_tree(tab);
    let script =
        "const [name] = arguments; return [...document.querySelectorAll('[role=treeitem] .tree-label')]
        .find((label) => label.textContent === name) ?? null";
    tab.wait_until("the tree has it", |tab| !tab.script(script, &[name.into()]).is_null());
    tab.script("arguments[0].click()", &[tab.script(script, &[name.into()])]);
    tab.wait_until("it is selected", |tab| tab.has("heading", name));
    toggle_tree(tab);
}

/// Takes a thin LUN named VDI-C into the cluster of the free lab.
pub(super) fn add_boot_lun(builder: &Builder<'_>) {
    builder.press(".bench-shelf summary");
    builder.add("Thin LUN");
    builder.set("Volume2", 2, "2047GB");
    builder.set("Volume2", 1, "VDI-C");
    builder.connect("VDI-C");
    builder.drop("VDI-C", "CLUSTER1", "Add VDI-C to CLUSTER1");
}

#[test]
fn s3_53_a_pass_through_vm_is_set_up_by_mouse() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.css("#free").click();
        tab.wait_until("the bar is there", |tab| tab.has("button", "Add or change…"));
        set_speed(tab, 1_000_000);
        tab.find("button", "Run").click();
        tab.find("tab", "Build").click();
        let builder = Builder::new(tab, Some(Pointer::Mouse));
        add_boot_lun(&builder);
        open_tab(tab, "datacenter");
        select(tab, "VDI-C");
        press(tab, "Rename a clustered disk…");
        fill(tab, "New name", "VDI C");
        accept_wizard_defaults(tab, "Rename");
        press(tab, "Take it offline");
        select(tab, "HV1");
        press(tab, "New virtual machine…");
        fill(tab, "Name", "VDI1");
        tab.find("button", "Next").click();
        tab.find("checkbox", "Make a virtual hard disk").click();
        accept_wizard_defaults(tab, "Create VM");
        tab.wait_until("the machine is selected", |tab| tab.has("heading", "VDI1"));
        tab.find("tab", "Build").click();
        builder.drop("VDI-C", "VDI1", "Pass VDI-C through to VDI1");
        open_tab(tab, "datacenter");
        press(tab, "Refresh the configuration of VDI1");
        press(tab, "Insert the installation DVD into VDI1");
        press(tab, "Start VDI1");
        press(tab, "Install a system from the DVD, quick format");
        tab.find("tab", "Events").click();
        tab.wait_until("the system is installed", |tab| {
            tab.text().contains("An operating system was installed in VDI1.")
        });
        press(tab, "Shut down Windows in VDI1");
        tab.wait_until("it is off", |tab| {
            tab.has("heading", "VDI1") && tab.find("region", "Selected object").text().contains("Off")
        });
        for host in ["HV1", "HV2"] {
            select(tab, host);
            press(tab, &format!("Look for new disks on {host}"));
        }
        select(tab, "VDI-C");
        press(tab, "Refresh its volumes");
        tab.css("#builder-all").click();
        tab.find("group", "Add or change").find("button", "Choose networks for live migration…").click();
        for other in ["Public", "Management"] {
            tab.find("checkbox", other).click();
        }
        accept_wizard_defaults(tab, "Choose networks");
        select(tab, "VDI1");
        press(tab, "Remove the DVD of VDI1");
        press(tab, "Refresh the configuration of VDI1");
        press(tab, "Start VDI1");
        press(tab, "Move VDI1 to HV2, live");
        tab.wait_until("it has moved and runs", |tab| {
            let text = tab.find("region", "Selected object").text();
            text.contains("Running") && text.contains("HV2") && tab.has("button", "Move VDI1 to HV1, live")
        });
        open_tab(tab, "storage");
        tab.wait_until("the disk is where the machine is", |tab| {
            tab.has("heading", "Disks and volumes of the cluster")
        });
        tab.screenshot("pass-through");
    });
}

#[test]
fn wizard_works_by_keyboard_reports_errors_and_cancels_cleanly() {
    in_browser(|tab| {
        tab.goto("#free");
        open_wizard(tab, "New virtual machine…");
        tab.wait_until("the first field has the focus", |tab| tab.focused().name() == "On host");
        tab.press(&[Key::Enter]);
        tab.wait_for_text("Folder for its files");
        escape(tab);
        assert!(!tab.text().contains("VM1"));
        open_wizard(tab, "New virtual machine…");
        fill(tab, "Memory", "much");
        tab.wait_for_text("'much' is not a size such as 500GB.");
        fill(tab, "Memory", "2GB");
        for next in ["Folder for its files", "Start it", "New-VM"] {
            tab.press(&[Key::Enter]);
            tab.wait_for_text(next);
        }
        for dark in [false, true] {
            tab.prefer(dark, true);
            tab.assert_accessible();
            tab.screenshot(if dark { "wizard-dark" } else { "wizard-light" });
        }
        tab.press(&[Key::Enter]);
        tab.wait_until("the VM is there", |tab| tab.has("heading", "VM1"));
    });
}

#[test]
fn storage_panel_is_accessible_in_both_themes_at_three_sizes() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.css("#free").click();
        open_tab(tab, "storage");
        tab.wait_until("the volumes are there", |tab| tab.has("heading", "Disks and volumes of the cluster"));
        tab.find("region", "Disks and volumes of the cluster").find("button", "Cluster Disk 2").click();
        tab.wait_until("the same disk is selected everywhere", |tab| tab.has("heading", "Volume1"));
        unfold_details(tab);
        tab.wait_until("what else can be done is there", |tab| tab.has("heading", "Set up"));
        for (width, height) in [(1280, 800), (1920, 1080), (390, 844)] {
            tab.resize(width, height);
            for dark in [false, true] {
                tab.prefer(dark, true);
                tab.screenshot(&format!("storage-{width}-{}", if dark { "dark" } else { "light" }));
            }
            let wider = tab.script("return document.documentElement.scrollWidth > innerWidth", &[]);
            assert_eq!(wider, false, "nothing is cut off at {width}");
        }
        tab.resize(1280, 800);
        for dark in [false, true] {
            tab.prefer(dark, true);
            tab.assert_accessible();
        }
    });
}

const ASKING: &str = "---
title: One more VM
---
```start
Use-LabPreset two-node-csv -Era 2008R2
```
Use **New virtual machine…**
```show
ask: Memory, Start it
```
```check 1 point: There is a new VM
@(Get-VM -ComputerName HV1 | ? MemoryStartup -eq 7GB).Count -eq 1
```
```answer
That was your own size.
```
";

#[test]
fn a_wizard_waits_for_the_answers_that_a_lesson_asks_for() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.goto(&Lesson::read(ASKING).and_then(|lesson| lesson.link(1)).expect("it is a small lesson"));
        crate::helpers::press(tab, "New virtual machine…");
        tab.wait_for_text("This choice is yours.");
        tab.find("button", "Summary").click();
        tab.wait_for_text("“Memory” still needs your answer.");
        assert!(!tab.has("group", "Console commands"), "they would show the defaults");
        tab.find("button", "Go to The VM").click();
        tab.wait_for_text("Fill in this field to continue.");
        fill(tab, "Memory", "7GB");
        for next in ["Folder for its files", "Start it", "Choose an option to continue."] {
            tab.find("button", "Next").click();
            tab.wait_for_text(next);
        }
        choose(tab, "Start it", "No");
        accept_wizard_defaults(tab, "Create VM");
        tab.wait_for_text("That was your own size.");
    });
}
