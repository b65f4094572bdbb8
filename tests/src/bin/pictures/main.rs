//! Takes the pictures of the README and the manual in both themes, for `cargo xtask pictures`. Each always shows the
//! same moment of the built site.

use std::fs;
use std::path::Path;

use lab_tests::browser::{Key, Setup, Tab, in_browser_with};

/// The name, the console line, the panel, and the words that appear once the picture is ready.
const PICTURES: [(&str, &str, &str, [&str; 2]); 7] = [
    ("build", HALF_BUILT, "Build", ["Masking allows", "HV2 is not allowed to see Volume1"]),
    (
        "migration",
        "Move-ClusterVirtualMachineRole SQL1 -Node HV2 -MigrationType Live -Wait 0; Wait-Lab 16s",
        "Migration",
        ["00:03:24.000", "Live migration of SQL1 from HV1 to HV2"],
    ),
    (
        "stage",
        "Move-ClusterVirtualMachineRole SQL1 -Node HV2 -MigrationType Live -Wait 0; Wait-Lab 13s",
        "Datacenter",
        ["00:03:21.000", "Live migration of SQL1"],
    ),
    (
        "datacenter",
        "Move-ClusterVirtualMachineRole WEB1 -Node HV2 | Out-Null; Wait-Lab 1m; Stop-LabHost HV1 -TurnOff; Wait-Lab 98s",
        "Datacenter",
        ["cut off 1:38", "20 of 20 heartbeats missed"],
    ),
    (
        "quorum",
        "Use-LabPreset cluster -Nodes 3 -Witness Disk -Era 2022",
        "Quorum",
        ["00:06:00.000", "Any one node fails"],
    ),
    (
        "storage",
        "Set-LabVMDiskLoad SQL1 400Mbps; Wait-Lab 5s",
        "Storage",
        ["00:03:13.000", "over its own path"],
    ),
    (
        "guests",
        "Use-LabPreset guest-cluster -Nodes 3 -Storage VHDSet -Era 2022",
        "Datacenter",
        ["00:07:00.000", "4 of 4 hosts up"],
    ),
];

/// Two hosts, of which only one may see the large LUN.
const HALF_BUILT: &str = "Use-LabPreset empty; $both = 'HV1', 'HV2'; $both | % { New-LabHost $_ }; \
    'Public', 'Heartbeat', 'iSCSI' | % { $n += 1; New-LabNetwork $_ -Subnet \"10.0.$n.0/24\"; Add-LabNic $both -Network $_ }; \
    $both | % { Install-WindowsFeature Hyper-V, Failover-Clustering -ComputerName $_ -Restart }; Wait-Lab 2m; \
    New-VMSwitch Users -NetAdapterName Public -ComputerName $both; New-LabArray ARRAY1 -Kind iSCSI -Pool 4TB -Network iSCSI; \
    New-LabLun ARRAY1 Quorum 1GB; New-LabLun ARRAY1 Volume1 500GB; Grant-LabLun Quorum -To $both; Grant-LabLun Volume1 -To HV1; \
    New-LabIscsiTarget ARRAY1 -Lun Quorum, Volume1 -AllowMultipleConnections; \
    icm $both { New-IscsiTargetPortal ARRAY1; Get-IscsiTarget | Connect-IscsiTarget -IsPersistent $true }; \
    icm HV1 { Set-Disk 1 -IsOffline $false; Initialize-Disk 1; New-Partition 1 -UseMaximumSize | Format-Volume }; Clear-Host";

fn main() {
    for (name, line, panel, words) in PICTURES {
        in_browser_with(Setup::complete(), |tab| {
            show(tab, line, panel, words);
            for (theme, dark) in [("light", false), ("dark", true)] {
                tab.prefer(dark, true);
                let file = format!("../docs/pictures/{name}-{theme}.webp");
                let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
                fs::write(path, tab.webp()).expect("the folder can be written");
            }
        });
    }
}

fn show(tab: &Tab, line: &str, panel: &str, words: [&str; 2]) {
    tab.resize(1366, 768);
    tab.wait_for_lab();
    tab.css("#free").click();
    tab.wait_until("the lab is there", |tab| tab.has("tab", "Timeline"));
    tab.css(".console-entry textarea").click();
    tab.type_text(line);
    tab.press(&[Key::Enter]);
    tab.find("tab", panel).click();
    tab.wait_until("the moment has come", |tab| {
        let text = tab.text();
        words.iter().all(|words| text.contains(words))
    });
    // Closes the dock.
    tab.css(".console-entry textarea").click();
    tab.press(&[Key::Escape]);
    // The Build tab hides the tree.
    if panel != "Build" {
        tab.css("#tree-host-0").click();
        tab.css(".tree-row[aria-selected=true]");
    }
    tab.wait_for_frames(60);
}
