//! The large datacenter and the lists: empty, typical, large; and how they follow a change.

use lab_kernel::SimDuration;
use lab_web::state::lab::Lab;
use lab_web::state::route::Route;
use lab_web::state::store::Store;
use lab_world::Command;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Event, EventInit, HtmlInputElement};

use super::wait::{says, settle, until};
use super::{all, one, show};

fn room() -> Store<Lab> {
    Store::new(Lab::open(&Route::Room(16)).expect("it opens"))
}

async fn dispatch_input_event(element: &web_sys::Element, name: &str) {
    let init = EventInit::new();
    init.set_bubbles(true);
    let event = Event::new_with_event_init_dict(name, &init).expect("event is made");
    element.dispatch_event(&event).expect("event is sent");
    settle().await;
}

#[wasm_bindgen_test]
async fn large_lab_has_a_tile_for_every_host_and_marks_the_failed_one() {
    let lab = room();
    let root = show("datacenter", &lab).await;
    until("every host has a tile", || all(&root, ".d-host") == 16).await;
    assert_eq!(all(&root, ".d-host.is-bad"), 0);
    assert_eq!(all(&root, ".diagram [tabindex='0']"), 1, "one tab stop");
    let host = lab.read(|lab| lab.session.world().hosts.ids().nth(4)).expect("there are 16");
    lab.write(|lab| lab.submit(Command::CutPower(vec![host]))).expect("it is on");
    until("a tile is marked", || all(&root, ".d-host.is-bad") == 1).await;
    assert!(one(&root, "#diagram-host-4").class_list().contains("is-bad"));
}

/// Waits until the list has this many rows, including its header.
async fn wait_for_row_count(root: &web_sys::Element, count: u32) {
    until(&format!("{count} rows"), || {
        one(root, ".events").get_attribute("aria-rowcount") == Some(count.to_string())
    })
    .await;
}

#[wasm_bindgen_test]
async fn a_long_list_renders_only_visible_rows_and_can_be_filtered() {
    let lab = room();
    let root = show("lists", &lab).await;
    one(&root, ".events").style().set_property("height", "280px").expect("height is a property");
    wait_for_row_count(&root, 201).await;
    until("only those in sight are made", || (2..42).contains(&all(&root, ".event-row"))).await;
    let words: HtmlInputElement = one(&root, "input[type=search]").unchecked_into();
    words.set_value("n16");
    dispatch_input_event(&words, "input").await;
    wait_for_row_count(&root, 13).await;
    // The second branch of the tree is Nodes.
    one(&root, "button.is-branch + button.is-branch").click();
    settle().await;
    wait_for_row_count(&root, 17).await;
    let host = lab.read(|lab| lab.session.world().hosts.ids().next()).expect("there are 16");
    lab.write(|lab| {
        lab.submit(Command::CutPower(vec![host])).expect("it is on");
        lab.session.advance_by(SimDuration::from_secs(30));
    });
    until("the host is lost", || {
        root.text_content().is_some_and(|text| text.contains("Isolated") || text.contains("Down"))
    })
    .await;
}

#[wasm_bindgen_test]
async fn list_and_picture_of_an_empty_lab_show_instructions() {
    let lab = Store::new(Lab::open(&Route::Build).expect("it opens"));
    let root = show("lists", &lab).await;
    says(&root, "This lab has no cluster yet").await;
    let root = show("datacenter", &lab).await;
    says(&root, "The rack is empty").await;
}
