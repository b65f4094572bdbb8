//! The storage panel in empty, typical and large labs, and after a change.

use lab_kernel::SimDuration;
use lab_shell::Shell;
use lab_web::state::lab::Lab;
use lab_web::state::route::Route;
use lab_web::state::store::Store;
use lab_web::state::ui::UiState;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::Element;

use super::wait::{says, until, wait_for_element, words};
use super::{PanelPage, PanelPageProps, all, mount, one, show};

async fn fetched(route: &Route, name: &'static str) -> (Element, Store<Lab>) {
    let lab = Store::new(Lab::open(route).expect("it opens at once"));
    lab.write(|lab| lab.is_running = false);
    (show(name, &lab).await, lab)
}

#[wasm_bindgen_test]
async fn storage_panel_offers_to_create_an_array_when_there_is_none() {
    let (root, _) = fetched(&Route::Build, "storage").await;
    says(&root, "There is no shared storage yet").await;
    assert_eq!(one(&root, ".row-tools button").inner_text(), "New storage array…");
}

#[wasm_bindgen_test]
async fn storage_panel_shows_disk_paths_and_updates_when_one_fails() {
    let (root, lab) = fetched(&Route::Free, "storage").await;
    assert_eq!(all(&root, "#st-volumes ~ .wide-table tbody tr"), 2);
    assert!(words(&root).contains("HV1: direct") && words(&root).contains("HV2: direct"));
    assert!(words(&root).contains("Write Exclusive Registrants Only: "), "the reservation has its holder");
    lab.write(|lab| {
        Shell::new().run("Invoke-LabFault StoragePathLost -Target HV2", &mut lab.session);
        lab.session.advance_by(SimDuration::from_secs(30));
    });
    says(&root, "HV2: redirected, block by block").await;
    says(&root, "lost").await;
}

#[wasm_bindgen_test]
async fn storage_load_chart_includes_the_compared_branch() {
    let (root, lab) = fetched(&Route::Free, "storage").await;
    assert_eq!(all(&root, "#st-loads ~ .chart"), 0, "nothing is read or written yet");
    lab.write(|lab| {
        Shell::new().run("Set-LabVMDiskLoad SQL1 200Mbps\nWait-Lab 5s", &mut lab.session);
        lab.step_back().at_once(lab);
        Shell::new().run("New-LabBranch busier\nSet-LabVMDiskLoad SQL1 2Gbps", &mut lab.session);
        lab.compare_with("main").expect("it is there").at_once(lab);
    });
    until("both branches are drawn", || all(&root, "#st-loads ~ .chart svg rect.ch-wanted") == 2).await;
    says(&root, "in main at ").await;
}

#[wasm_bindgen_test]
async fn throughput_chart_replays_the_run_for_each_lun() {
    let (root, lab) = fetched(&Route::Free, "storage").await;
    lab.write(|lab| {
        Shell::new().run("Set-LabVMDiskLoad SQL1 200Mbps\nWait-Lab 30s", &mut lab.session);
    });
    let before = lab.read(|lab| (lab.session.digest(), lab.session.now()));
    wait_for_element(&root, "section[aria-labelledby='st-over-time'] .row-tools button").await.click();
    says(&root, "carried at most 200 Mbps").await;
    assert_eq!(all(&root, "#st-over-time ~ .chart"), 1);
    assert_eq!(lab.read(|lab| (lab.session.digest(), lab.session.now())), before, "nothing has changed");
}

#[wasm_bindgen_test]
async fn clicking_a_disk_name_selects_it_and_highlights_its_rows() {
    let lab = Store::new(Lab::open(&Route::Free).expect("it opens at once"));
    let ui = Store::new(UiState::default());
    let page = PanelPageProps { name: "storage", lab, ui: ui.clone() };
    let root = mount::<PanelPage>(page).await;
    wait_for_element(&root, ".as-link").await.click();
    assert!(ui.read(|ui| ui.selected.as_deref().is_some_and(|key| key.starts_with("lun-"))));
    until("the volume and the LUN below it stand out", || all(&root, "tr.is-shown") >= 2).await;
}

#[wasm_bindgen_test]
async fn sixteen_nodes_and_sixty_luns_are_shown() {
    let mut lab = Lab::open(&Route::Build).expect("it opens at once");
    let many = "Use-LabPreset cluster -Nodes 16 -Witness Disk -Era 2019 -Seed 1\n\
        $array = (Get-LabArray)[0].Name\n1..60 | ForEach-Object { New-LabLun $array -Name \"L$_\" -Size 1GB | Out-Null }";
    Shell::new().run(many, &mut lab.session);
    let count = lab.session.world().luns.len();
    let root = show("storage", &Store::new(lab)).await;
    assert!(count >= 60, "{count} LUNs were made");
    says(&root, "L60").await;
    assert_eq!(all(&root, "section[aria-labelledby='st-hosts'] button"), 16);
    assert_eq!(all(&root, "section[aria-labelledby^='st-host-']"), 1, "one host is unfolded");
}
