//! Storage Spaces Direct in the plan and the report of an imported cluster.

use lab_planner::{Tone, Topic};
use lab_rehearsal::plan::Plan;
use lab_session::Session;
use lab_shell::{Item, Shell};

use crate::round_trip::{collected, imported};
use crate::support::{lab_after, read, report_with_source, rows, sentences};

fn said(lab: &mut Session, script: &str) -> String {
    Shell::new().run(script, lab).items.iter().flat_map(Item::lines).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_full_volume_is_imported_as_full_and_its_hint_works() {
    let mut lab = lab_after(
        r"Use-LabPreset s2d; New-VHD C:\ClusterStorage\Volume1\a.vhdx 1900GB -Fixed -ComputerName N1",
    );
    let mut copy = imported(&mut lab);
    let free = "[int]((Get-ClusterSharedVolume).SharedVolumeInfo.Partition.PercentFree)";
    assert_eq!(said(&mut copy, free), said(&mut lab, free));
    let add = r"(New-VHD C:\ClusterStorage\Volume1\b.vhdx 500GB -Fixed -ComputerName N1).Size / 1GB";
    for refused in [add, "Resize-LabLun Volume1 3TB"] {
        assert!(said(&mut copy, refused).contains("Resize-VirtualDisk"), "{refused}");
    }
    said(&mut copy, "Resize-VirtualDisk Volume1 -Size 3TB
        Get-VirtualDisk Volume1 | Get-Disk | Get-Partition | ? Type -eq Basic | Resize-Partition -Size 2900GB");
    assert_eq!(said(&mut copy, add), "500");
}

#[test]
fn the_plan_says_that_vms_are_idle_and_share_no_disks() {
    let vms = r#"{"Nodes": [{"Name": "N1", "State": "Up"}], "VMs": [
        {"Name": "A", "MemoryStartup": "1GB", "DiskPaths": ["C:\\ClusterStorage\\V\\both.vhdx"]},
        {"Name": "B", "MemoryStartup": "1GB", "DiskPaths": ["C:\\ClusterStorage\\V\\Both.vhdx"]},
        {"Name": "C", "MemoryStartup": "1GB", "DiskPaths": ["C:\\ClusterStorage\\V\\set.vhds"]},
        {"Name": "D", "MemoryStartup": "1GB", "DiskPaths": ["C:\\ClusterStorage\\V\\own.vhdx"]}]}"#;
    let notes = Plan::of(&read(&[("farm", vms)])).left_out.concat();
    assert!(notes.contains("Set-LabVMDiskLoad") && notes.contains("checkpoint: A, B and C."), "{notes}");
}

#[test]
fn a_pool_without_quorum_is_never_reported_as_healthy() {
    let mut lab = lab_after(
        "Use-LabPreset s2d; Suspend-ClusterNode N2 -Drain -Wait; Stop-LabHost N1 -TurnOff; Wait-Lab 10m",
    );
    let (findings, copy) = (collected(&mut lab), imported(&mut lab));
    let (report, _) = report_with_source(&copy, &findings, &Plan::of(&findings)).expect("it has nodes");
    assert!(report.answers.iter().skip(1).all(|answer| answer.tone != Tone::Good), "{}", report.text());
    assert!(sentences(&report, Topic::Limits).contains("were not judged: SQL1"), "{}", report.text());
}

#[test]
fn a_vm_goes_down_with_the_volume_of_its_data_disk() {
    let mut lab = lab_after(
        r"Use-LabPreset s2d -Nodes 5; New-Volume -FriendlyName Data -Size 500GB -PhysicalDiskRedundancy 1
        New-VHD C:\ClusterStorage\Data\d.vhdx -SizeBytes 50GB -ComputerName N1
        Add-VMHardDiskDrive SQL1 -ComputerName N1 -Path C:\ClusterStorage\Data\d.vhdx
        Suspend-ClusterNode N3 -Drain -Wait; Wait-Lab 1m",
    );
    let (findings, copy) = (collected(&mut lab), imported(&mut lab));
    let (report, _) = report_with_source(&copy, &findings, &Plan::of(&findings)).expect("it has nodes");
    let (text, worst) = (report.text(), rows(&report, Topic::WeakPoints)[0]);
    assert!(
        worst[0] == "Storage unavailable" && worst[1].contains("N2") && worst[2].ends_with(": SQL1."),
        "{text}"
    );
    assert!(text.contains("one SSD of N") && !text.contains("in other places"), "{text}");
}
