//! Every panel in an empty rack, in a lab in which a VM has moved, and in a datacenter of 64 hosts; and how it follows a
//! change. A panel without a row here fails.

use lab_cluster::{MoveKind, Order};
use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_units::WindowsVersion;
use lab_web::platform::pump::wall_ms;
use lab_web::state::lab::Lab;
use lab_web::state::panels;
use lab_web::state::route::Route;
use lab_web::state::store::Store;
use lab_world::Command;
use lab_world::preset::Preset;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::Element;

use super::wait::{says, settle, until, words};
use super::{all, one, press, show};

/// What a panel says in each lab, and after a change of the typical one.
struct Row {
    panel: &'static str,
    empty: &'static str,
    typical: &'static str,
    large: &'static str,
    change: fn(&mut Lab),
    changed: &'static str,
}

const ROWS: [Row; 14] = [
    Row {
        panel: "build",
        empty: "Storage array",
        typical: "SQL1",
        large: "Storage array",
        change: |lab| drop(lab_shell::Shell::new().run("New-LabHost SPARE", &mut lab.session)),
        changed: "SPARE",
    },
    Row {
        panel: "editor",
        empty: "Try a script on this lab",
        typical: "Try a script on this lab",
        large: "Try a script on this lab",
        change: |lab| drop(lab_shell::Shell::new().run("New-LabHost SPARE", &mut lab.session)),
        changed: "SPARE",
    },
    Row {
        panel: "placement",
        empty: "There is no cluster",
        typical: "Placement of SQL1",
        large: "Placement of VM1",
        change: lose_hv2,
        changed: "No node can take the role.",
    },
    Row {
        panel: "services",
        empty: "There is no service yet",
        typical: "There is no service yet",
        large: "There is no service yet",
        change: |lab| drop(lab_shell::Shell::new().run("New-LabService APP1", &mut lab.session)),
        changed: "APP1",
    },
    Row {
        panel: "cloud",
        empty: "There is no cloud yet",
        typical: "There is no cloud yet",
        large: "There is no cloud yet",
        change: |lab| {
            drop(lab_shell::Shell::new().run("Install-LabCloud -Network Management", &mut lab.session))
        },
        changed: "Failover Cluster Manager",
    },
    Row {
        panel: "datacenter",
        empty: "The rack is empty",
        typical: "SQL1",
        large: "64 of 64 hosts up",
        change: lose_hv2,
        changed: "no power",
    },
    Row {
        panel: "migration",
        empty: "No migration yet",
        typical: "SQL1 moved to HV2",
        large: "Live migration of VM1",
        change: |lab| move_first(lab, 0),
        changed: "Live migration of SQL1 from HV2 to HV1",
    },
    Row {
        panel: "console",
        empty: "This rack is empty.",
        typical: "Move-ClusterVirtualMachineRole",
        large: "Move-ClusterVirtualMachineRole",
        change: lose_hv2,
        changed: "Stop-LabHost HV2 -TurnOff",
    },
    Row {
        panel: "events",
        empty: "There are no events yet",
        typical: "SQL1",
        large: "VM1",
        change: lose_hv2,
        changed: "HV2 lost power.",
    },
    Row {
        panel: "lists",
        empty: "This lab has no cluster yet",
        typical: "SQL1",
        large: "VM1",
        change: lose_hv2,
        changed: "SQL1RunningVirtual MachineHV1",
    },
    Row {
        panel: "storage",
        empty: "There is no shared storage yet",
        typical: "HV2: direct",
        large: "Volume64",
        change: lose_hv2,
        changed: "Quorum over iSCSI failed",
    },
    Row {
        panel: "quorum",
        empty: "There is no cluster yet",
        typical: "Quorate",
        large: "Quorate",
        change: lose_hv2,
        changed: "2 of 3 votes are present",
    },
    Row {
        panel: "availability",
        empty: "No VM has started yet",
        typical: "SQL1",
        large: "VM1",
        change: lose_hv2,
        changed: "detection ",
    },
    Row {
        panel: "timeline",
        empty: "Next event",
        typical: "main",
        large: "main",
        change: |lab| lab.session.branch_off("trial").expect("the name is free"),
        changed: "trial",
    },
];

/// The most DOM elements that a panel may create, in a lab of any size.
const ELEMENTS_MAX: u32 = 3_500;

pub(super) fn empty() -> Lab {
    Lab::open(&Route::Build).expect("it opens at once")
}

/// A paused lab in which SQL1 has migrated.
pub(super) fn typical() -> Lab {
    let mut lab = Lab::open(&Route::Watch).expect("it opens at once");
    lab.is_running = false;
    lab.session.advance_by(SimDuration::from_secs(90));
    lab
}

/// As many hosts, volumes and VMs as there can be; one of them moves.
pub(super) fn large() -> Lab {
    thread_local! {
        static LARGE: Session = {
            let began = wall_ms();
            let preset = Preset::Datacenter { nodes: 64, luns: 64, vms: 8_000, version: WindowsVersion::Ws2022 };
            let session = Session::new(Start { preset, seed: 1 });
            gloo::console::log!(format!("64 hosts built in {} ms", wall_ms() - began));
            session
        };
    }
    let mut lab = Lab::with_session(LARGE.with(Clone::clone), &Route::Free);
    move_first(&mut lab, 1);
    lab
}

/// Starts migrating the first VM to this node.
fn move_first(lab: &mut Lab, node: usize) {
    let world = lab.session.world();
    let to = world.hosts.ids().nth(node).and_then(|host| world.node_of(host));
    let group = world.vms.values().find_map(|vm| vm.group).expect("a VM is in the cluster");
    lab.submit(Command::Cluster(Order::Move { group, to, kind: MoveKind::Live })).expect("it can move");
    lab.session.advance_by(SimDuration::from_secs(5));
}

fn lose_hv2(lab: &mut Lab) {
    let host = lab.session.world().hosts.ids().nth(1).expect("there are two");
    lab.submit(Command::CutPower(vec![host])).expect("it is on");
    lab.session.advance_by(SimDuration::from_secs(300));
}

/// Shows a panel and waits for this text.
async fn show_and_wait_for(panel: &'static str, lab: &Store<Lab>, wanted: &str) -> Element {
    let root = show(panel, lab).await;
    says(&root, wanted).await;
    root
}

async fn check_panel(row: &Row) {
    show_and_wait_for(row.panel, &Store::new(empty()), row.empty).await;
    let lab = Store::new(typical());
    let root = show_and_wait_for(row.panel, &lab, row.typical).await;
    let before = format!("{} {}", words(&root), root.inner_html());
    assert!(!before.contains(row.changed), "{} says {:?} before the change", row.panel, row.changed);
    lab.write(row.change);
    says(&root, row.changed).await;
    let root = show_and_wait_for(row.panel, &Store::new(large()), row.large).await;
    let count = all(&root, "*");
    assert!(count <= ELEMENTS_MAX, "{} makes {count} elements", row.panel);
}

#[wasm_bindgen_test]
async fn every_panel_renders_and_updates_in_labs_of_every_size() {
    for tab in panels::TABS {
        let began = wall_ms();
        let row = ROWS.iter().find(|row| row.panel == tab.name);
        check_panel(row.unwrap_or_else(|| panic!("{} has no row here", tab.name))).await;
        gloo::console::log!(format!("{} judged in {:.0} ms", tab.name, wall_ms() - began));
    }
}

#[wasm_bindgen_test]
async fn term_shows_its_definition_on_focus_and_escape_hides_it() {
    let root = show("quorum", &Store::new(typical())).await;
    let says = one(&root, "#term-quorum-assigned");
    let is_shown = || says.offset_height() > 0;
    assert!(!is_shown(), "nobody asked");
    let word = one(&root, "[aria-describedby=term-quorum-assigned]");
    word.focus().expect("a button takes the focus");
    until("the focus asks", is_shown).await;
    press(&word, "Escape").await;
    until("Escape sends it away", || !is_shown()).await;
    word.blur().expect("it lets the focus go");
    settle().await;
    word.focus().expect("a button takes the focus");
    until("it is asked again", is_shown).await;
    root.remove();
}
