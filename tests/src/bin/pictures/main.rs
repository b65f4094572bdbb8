//! Takes the pictures of the manual in both themes, and the README's animation, for `cargo xtask pictures`. Each always
//! shows the same moment of the built site.

mod animation;

use std::fs;
use std::path::Path;

use lab_tests::browser::{Key, Setup, Tab, in_browser_with};
use serde_json::json;

use crate::animation::Frame;

type Scene = fn(&Tab);

const PICTURES: [(&str, Scene); 6] = [
    ("migration", show_migration),
    ("isolated", show_isolated_node),
    ("build", show_build_panel),
    ("editor", show_editor),
    ("incident", show_incident),
    ("storage", show_storage_panel),
];
const PICTURE_QUALITY: u8 = 80;

const ANIMATION_SIZE: (u32, u32) = (800, 450);
const ANIMATION_QUALITY: u8 = 55;
const FRAME_COUNT: u32 = 28;
const FRAME_MS: u32 = 350;
/// The last frame shows the result.
const LAST_FRAME_MS: u32 = 2_500;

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
    for (name, scene) in PICTURES {
        in_browser_with(Setup::complete(), |tab| {
            tab.resize(1366, 768);
            tab.wait_for_lab();
            scene(tab);
            tab.wait_for_frames(60);
            for (theme, dark) in [("light", false), ("dark", true)] {
                tab.prefer(dark, true);
                save(&format!("pictures/{name}-{theme}.webp"), &tab.webp(PICTURE_QUALITY));
            }
        });
    }
    in_browser_with(Setup::default(), |tab| save("memory-copy.webp", &record_memory_copy(tab)));
}

fn save(name: &str, picture: &[u8]) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs").join(name);
    fs::write(path, picture).expect("the folder can be written");
}

fn show_migration(tab: &Tab) {
    let line = "Move-ClusterVirtualMachineRole SQL1 -Node HV2 -MigrationType Live -Wait 0; Wait-Lab 13s";
    show_lab(tab, line, "Picture", "00:03:21.000");
}

fn show_isolated_node(tab: &Tab) {
    let line =
        "Move-ClusterVirtualMachineRole SQL1 -Node HV2 | Out-Null; Stop-LabHost HV2 -TurnOff; Wait-Lab 1m";
    show_lab(tab, line, "Picture", "00:04:30.966");
}

fn show_build_panel(tab: &Tab) {
    show_lab(tab, HALF_BUILT, "Build", "Volume1");
}

fn show_storage_panel(tab: &Tab) {
    show_lab(tab, "Set-LabVMDiskLoad SQL1 400Mbps; Wait-Lab 5s", "Storage", "00:03:13.000");
}

fn show_editor(tab: &Tab) {
    open_lab(tab);
    drop_files(
        tab,
        ".console",
        &[("Drain-Node.ps1", include_str!("../../../../docs/samples/Drain-Node.ps1"))],
    );
    tab.css("dialog[open] option[value=HV1]").click();
    tab.css("#parameter-0").click();
    tab.type_text("HV1");
    tab.press(&[Key::Enter]);
    tab.wait_for_text("HV1 is drained");
}

fn show_incident(tab: &Tab) {
    tab.css("#import").click();
    let files = [
        ("cluster.txt", include_str!("../../../../docs/samples/cluster.txt")),
        ("events.txt", include_str!("../../../../docs/samples/events.txt")),
    ];
    drop_files(tab, ".own-drop", &files);
    tab.find("button", "Incident").click();
    tab.wait_for_text("FS1");
    tab.script("arguments[0].scrollIntoView(); scrollBy(0, -70)", &[tab.css(".own-night").as_argument()]);
}

fn open_lab(tab: &Tab) {
    tab.css("#free").click();
    tab.wait_until("the lab is there", |tab| tab.has("tab", "Timeline"));
}

/// Runs a line in the console, and waits until the panel shows the given text.
fn show_lab(tab: &Tab, line: &str, panel: &str, text: &str) {
    open_lab(tab);
    tab.css(".console-entry textarea").click();
    tab.type_text(line);
    tab.press(&[Key::Enter]);
    if panel == "Storage" {
        tab.find("tab", "Charts").click();
    }
    tab.find("tab", panel).click();
    tab.wait_for_text(text);
    // Closes the dock.
    tab.css(".console-entry textarea").click();
    tab.press(&[Key::Escape]);
    if panel == "Picture" {
        tab.css("#diagram-host-1 .d-name").click();
        tab.find("heading", "HV2");
    }
}

fn drop_files(tab: &Tab, selector: &str, files: &[(&str, &str)]) {
    let script = "const dataTransfer = new DataTransfer();
        for (const [name, text] of arguments[1]) dataTransfer.items.add(new File([text], name));
        arguments[0].dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))";
    tab.script(script, &[tab.css(selector).as_argument(), json!(files)]);
}

/// Steps the figure's own player from its start to its end.
fn record_memory_copy(tab: &Tab) -> Vec<u8> {
    const SEEK: &str = "const [scrubber, frame, last] = arguments;
        scrubber.value = Math.round(scrubber.max * frame / last);
        scrubber.dispatchEvent(new Event('input', { bubbles: true }))";
    tab.resize(ANIMATION_SIZE.0, ANIMATION_SIZE.1);
    tab.goto("?ui=embed#figure-migration");
    tab.wait_for_script("document.querySelector('.figure:not([aria-busy]) .track-thumb')?.max > 0");
    let capture = |frame| {
        tab.script(SEEK, &[tab.css(".track-thumb").as_argument(), json!(frame), json!(FRAME_COUNT - 1)]);
        tab.wait_for_frames(3);
        let milliseconds = if frame + 1 == FRAME_COUNT { LAST_FRAME_MS } else { FRAME_MS };
        Frame { still: tab.webp(ANIMATION_QUALITY), milliseconds }
    };
    animation::join(&(0..FRAME_COUNT).map(capture).collect::<Vec<_>>(), ANIMATION_SIZE)
}
