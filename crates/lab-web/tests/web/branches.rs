//! The panels of branches, comparisons and ledgers: empty, typical, large.

use lab_kernel::SimDuration;
use lab_shell::Shell;
use lab_web::state::lab::Lab;
use lab_web::state::route::Route;
use lab_web::state::store::Store;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, HtmlElement, HtmlInputElement};

use super::wait::{says, settle, until, wait_for, wait_for_element, words};
use super::{all, one, show};

/// A paused lab in which SQL1 has migrated.
fn lab_after_migration() -> Lab {
    let mut lab = Lab::open(&Route::Watch).expect("it opens at once");
    lab.is_running = false;
    lab.session.advance_by(SimDuration::from_secs(90));
    lab
}

/// The same with a second branch, on which WEB1 was stopped, compared with the first.
fn lab_with_two_branches() -> Lab {
    let mut lab = lab_after_migration();
    Shell::new().run("Set-LabTime 200s\nNew-LabBranch trial\nStop-ClusterGroup WEB1", &mut lab.session);
    lab.session.advance_by(SimDuration::from_secs(60));
    lab
}

/// The button with this accessible name.
fn button(root: &Element, name: &str) -> Option<HtmlElement> {
    let buttons = root.query_selector_all("button").expect("selector is valid");
    let mut all =
        (0..buttons.length()).filter_map(|i| buttons.item(i)).map(|b| b.unchecked_into::<HtmlElement>());
    let said = |b: &HtmlElement| b.get_attribute("aria-label").or(b.text_content()).unwrap_or_default();
    all.find(|b| said(b) == name)
}

async fn press(root: &Element, name: &str) {
    wait_for(&format!("the button {name}"), || button(root, name)).await.click();
    settle().await;
}

#[wasm_bindgen_test]
async fn run_without_branches_explains_how_to_create_one() {
    let root = show("timeline", &Store::new(lab_after_migration())).await;
    assert_eq!(all(&root, ".branches tbody tr"), 1);
    assert!(words(&root).contains("Go back in time and try something else"));
}

#[wasm_bindgen_test]
async fn comparing_branches_lists_differing_events_and_keeps_the_open_branch() {
    let lab = Store::new(lab_with_two_branches());
    let root = show("timeline", &lab).await;
    let before = lab.read(|lab| lab.session.digest());
    press(&root, "Compare with main").await;
    says(&root, "only here").await;
    says(&root, "WEB1 was saved to disk").await;
    assert_eq!(lab.read(|lab| (lab.session.digest(), lab.branch())), (before, "trial".to_owned()));
    press(&root, "Stop comparing").await;
    until("nothing is compared", || all(&root, ".event-diff") == 0).await;
    press(&root, "Show main").await;
    until("main is shown", || lab.read(Lab::branch) == "main").await;
}

#[wasm_bindgen_test]
async fn branch_can_be_renamed_and_a_duplicate_name_is_refused() {
    let lab = Store::new(lab_with_two_branches());
    let root = show("timeline", &lab).await;
    press(&root, "Rename trial").await;
    let field: HtmlInputElement = one(&root, "form.rename input").unchecked_into();
    field.set_value("main");
    press(&root, "Rename").await;
    says(&root, "named 'main' already").await;
    wait_for_element(&root, "[role='alert']").await;
    field.set_value("without WEB1");
    press(&root, "Rename").await;
    until("it has its name", || lab.read(Lab::branch) == "without WEB1").await;
    assert!(lab.read(|lab| {
        lab.console.lines().iter().any(|lab| lab.text.contains("Rename-LabBranch trial 'without WEB1'"))
    }));
}

#[wasm_bindgen_test]
async fn a_hundred_branches_and_thousands_of_differing_events_are_shown_at_once() {
    let mut lab = lab_with_two_branches();
    let mut shell = Shell::new();
    for number in 0..100 {
        shell.run(&format!("New-LabBranch b{number}"), &mut lab.session);
    }
    // Every second event of this branch is missing from main.
    for _ in 0..400 {
        shell.run(
            "Disable-LabNetwork Management\nWait-Lab 1s\nEnable-LabNetwork Management\nWait-Lab 1s",
            &mut lab.session,
        );
    }
    let lab = Store::new(lab);
    lab.write(|lab| lab.session.switch_branch("main").expect("it is there"));
    lab.write(|lab| lab.session.advance_by(SimDuration::from_secs(900)));
    let root = show("timeline", &lab).await;
    assert_eq!(all(&root, ".branches tbody tr"), 102);
    press(&root, "Compare with b99").await;
    until("they are compared", || all(&root, ".of-diff .event-row") > 1).await;
    assert!(all(&root, ".of-diff .event-row") < 80, "only rows in sight are built");
}

#[wasm_bindgen_test]
async fn migration_panel_shows_the_latest_migration_of_any_type() {
    let lab = Store::new(lab_after_migration());
    let root = show("migration", &lab).await;
    says(&root, "SQL1 moved to HV2").await;
    lab.write(|lab| {
        Shell::new()
            .run("Move-ClusterVirtualMachineRole SQL1 -Node HV1 -MigrationType Quick", &mut lab.session);
    });
    says(&root, "Quick migration of SQL1 from HV2 to HV1").await;
    says(&root, "SQL1 moved to HV1").await;
}

#[wasm_bindgen_test]
async fn migration_panel_shows_the_blackout_as_a_client_sees_it() {
    let root = show("migration", &Store::new(lab_after_migration())).await;
    says(&root, "What a client notices").await;
    says(&root, "(the timeout is 18.9 s).").await;
}

#[wasm_bindgen_test]
async fn availability_panel_of_an_empty_rack_says_when_measuring_begins() {
    let lab = Lab::open(&Route::Build).expect("it opens at once");
    let root = show("availability", &Store::new(lab)).await;
    says(&root, "No VM has started yet").await;
}

#[wasm_bindgen_test]
async fn availability_panel_has_a_strip_per_vm_and_updates() {
    let lab = Store::new(lab_after_migration());
    let root = show("availability", &lab).await;
    until("there is one chart", || all(&root, ".ledger svg.ch") == 1).await;
    assert!(all(&root, ".ch rect.cause-blackout") >= 1);
    assert_eq!(all(&root, ".strip"), 0, "what has a strip in the chart has none in the table");
    lab.write(|lab| {
        Shell::new().run("Stop-LabHost HV2 -TurnOff\nWait-Lab 60s", &mut lab.session);
    });
    says(&root, "SQL1 lost ").await;
    until("the chart has it, too", || all(&root, ".ch rect.cause-detection") >= 1).await;
    press(&root, "Numbers").await;
    until("the cluster and two VMs", || all(&root, ".chart table tbody tr") >= 3).await;
}

#[wasm_bindgen_test]
async fn availability_of_two_branches_is_drawn_on_one_chart() {
    let mut lab = lab_with_two_branches();
    lab.compare_with("main").expect("it is there").at_once(&mut lab);
    let root = show("availability", &Store::new(lab)).await;
    until("both branches are on the chart", || {
        let said = words(&root);
        said.contains("above: trial") && said.contains("below: main")
    })
    .await;
    press(&root, "Numbers").await;
    says(&root, "Branch").await;
}

#[wasm_bindgen_test]
async fn availability_panel_renders_only_visible_rows() {
    let mut lab = Lab::open(&Route::Build).expect("it opens at once");
    let many = "Use-LabPreset cluster -Nodes 16 -Witness Disk -Era 2019 -Seed 1\n\
        1..300 | ForEach-Object { New-LabRole \"VM$_\" -Node N1 -Memory 128MB | Out-Null }\nWait-Lab 30s";
    Shell::new().run(many, &mut lab.session);
    assert!(lab.session.world().vms.iter().count() >= 300, "the roles were made");
    let root = show("availability", &Store::new(lab)).await;
    let table = one(&root, "[role='table']");
    assert_eq!(table.get_attribute("aria-rowcount").as_deref(), Some("301"));
    assert!(all(&root, ".strip") < 100, "{} strips", all(&root, ".strip"));
}
