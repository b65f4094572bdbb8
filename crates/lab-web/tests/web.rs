//! Widgets in a real browser: what they show, what a press and a key do.
#![cfg(target_arch = "wasm32")]

#[path = "web/branches.rs"]
mod branches;
#[path = "web/dialogs.rs"]
mod dialogs;
#[path = "web/panels.rs"]
mod panels;
#[path = "web/room.rs"]
mod room;
#[path = "web/steps.rs"]
mod steps;
#[path = "web/storage.rs"]
mod storage;
#[path = "web/wait.rs"]
mod wait;

use std::cell::RefCell;
use std::rc::Rc;

use lab_charts::Spec;
use lab_charts::chart::share::Share;
use lab_session::{Session, Start};
use lab_units::WindowsVersion;
use lab_web::features::console::view::ConsoleView;
use lab_web::features::datacenter::stage::svg::{Picture, PictureProps};
use lab_web::features::events::list::{EventList, EventRow};
use lab_web::features::tree::view::{Tree, TreeRow};
use lab_web::platform::pump::Pump;
use lab_web::state::console::Suggestion;
use lab_web::state::lab::Lab;
use lab_web::state::route::Route;
use lab_web::state::store::{Store, use_store};
use lab_web::state::ui::UiState;
use lab_web::widget::button::{Button, Reason};
use lab_web::widget::chart::Chart;
use lab_web::widget::status::Mark;
use lab_world::preset::{Preset, WitnessKind};
use wait::{frame, says, settle, until, wait_for_element, words};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::{Element, HtmlElement, HtmlTextAreaElement, KeyboardEvent, KeyboardEventInit};
use yew::prelude::*;

wasm_bindgen_test_configure!(run_in_browser);

/// What callbacks reported, in order.
type Heard = Rc<RefCell<Vec<String>>>;

/// The page's own style sheets: widths, scrolling and colours are part of what is tested.
fn add_styles() {
    let document = gloo::utils::document();
    if document.get_element_by_id("later-style").is_some() {
        return;
    }
    let style = document.create_element("style").expect("document makes elements");
    style.set_id("later-style");
    style.set_text_content(Some(include!(concat!(env!("OUT_DIR"), "/styles.rs"))));
    document.head().expect("page has a head").append_child(&style).expect("head takes children");
}

thread_local! {
    /// Removes the previous component, whose ids would clash with the next one's.
    static REMOVE: RefCell<Option<Box<dyn FnOnce()>>> = const { RefCell::new(None) };
}

/// Shows a component in a root of its own, in place of the one before.
async fn mount<C>(props: C::Properties) -> Element
where
    C: BaseComponent,
    C::Properties: 'static,
{
    let root = new_root();
    let (app, shown) = (yew::Renderer::<C>::with_root_and_props(root.clone(), props).render(), root.clone());
    REMOVE.set(Some(Box::new(move || {
        app.destroy();
        shown.remove();
    })));
    settle().await;
    root
}

/// An element 600 pixels wide, as high as a panel.
fn new_root() -> Element {
    add_styles();
    if let Some(remove) = REMOVE.take() {
        remove();
    }
    let document = gloo::utils::document();
    let root = document.create_element("div").expect("document makes elements");
    let element: &HtmlElement = root.unchecked_ref();
    for (name, value) in [("width", "600px"), ("height", "480px"), ("overflow", "auto")] {
        element.style().set_property(name, value).expect("it is a property");
    }
    document.body().expect("page has a body").append_child(&root).expect("body takes children");
    root
}

fn all(root: &Element, selector: &str) -> u32 {
    root.query_selector_all(selector).expect("selector is valid").length()
}

fn find(root: &Element, selector: &str) -> Option<HtmlElement> {
    root.query_selector(selector).expect("selector is valid").map(JsCast::unchecked_into)
}

fn one(root: &Element, selector: &str) -> HtmlElement {
    find(root, selector).unwrap_or_else(|| panic!("no {selector} in {}", root.inner_html()))
}

/// What has the focus.
fn focused() -> HtmlElement {
    gloo::utils::document().active_element().expect("something has the focus").unchecked_into()
}

async fn press(element: &HtmlElement, key: &str) {
    let init = KeyboardEventInit::new();
    init.set_key(key);
    init.set_bubbles(true);
    init.set_cancelable(true);
    let event = KeyboardEvent::new_with_keyboard_event_init_dict("keydown", &init).expect("event is made");
    element.dispatch_event(&event).expect("event is sent");
    settle().await;
}

fn listener<T: std::fmt::Debug + 'static>(heard: &Heard) -> Callback<T> {
    let heard = heard.clone();
    Callback::from(move |value: T| heard.borrow_mut().push(format!("{value:?}")))
}

/// Mounts plain `Html`, for widgets that are not components.
#[derive(Properties, Clone, PartialEq)]
struct DrawnProps {
    html: Html,
}

#[component]
fn Drawn(props: &DrawnProps) -> Html {
    props.html.clone()
}

#[component]
fn Counted() -> Html {
    let renders = use_mut_ref(|| 0);
    *renders.borrow_mut() += 1;
    let tens = use_store((), |n: &u32, ()| *n / 10);
    html! { <p>{ format!("{tens} after {}", renders.borrow()) }</p> }
}

#[derive(Properties, Clone, PartialEq)]
struct CountedPageProps {
    store: Store<u32>,
}

#[component]
fn CountedPage(props: &CountedPageProps) -> Html {
    html! { <ContextProvider<Store<u32>> context={props.store.clone()}><Counted /></ContextProvider<Store<u32>>> }
}

#[wasm_bindgen_test]
async fn panel_renders_only_when_its_projection_changes() {
    let store = Store::new(0_u32);
    let root = mount::<CountedPage>(CountedPageProps { store: store.clone() }).await;
    assert_eq!(words(&root), "0 after 1");
    for _ in 0..10 {
        store.write(|n| *n += 1);
        settle().await;
    }
    until("the ten is shown", || words(&root).starts_with('1')).await;
    assert_eq!(words(&root), "1 after 2", "nothing was drawn for what comes before it");
}

#[wasm_bindgen_test]
async fn many_store_writes_in_one_task_send_one_notification() {
    let store = Store::new(0_u32);
    let heard = Heard::default();
    let unsubscribe = store.subscribe(listener::<()>(&heard));
    (0..100).for_each(|_| store.write(|n| *n += 1));
    until("it is told", || !heard.borrow().is_empty()).await;
    store.write(|n| *n += 1);
    until("the next change is told", || heard.borrow().len() > 1).await;
    assert_eq!(heard.borrow().len(), 2, "a hundred writes were told once");
    unsubscribe();
    let others = Heard::default();
    let _stays = store.subscribe(listener::<()>(&others));
    store.write(|n| *n += 1);
    until("others are told", || !others.borrow().is_empty()).await;
    assert_eq!(heard.borrow().len(), 2, "one who has left hears nothing");
}

#[wasm_bindgen_test]
async fn animation_loop_stops_when_idle() {
    let frames = Rc::new(RefCell::new(0));
    let pump = Pump::new({
        let frames = frames.clone();
        move |elapsed_ms| {
            assert!(elapsed_ms >= 0.0);
            *frames.borrow_mut() += 1;
            *frames.borrow() < 3
        }
    });
    for wanted in [3, 4] {
        pump.start();
        until("it has nothing more to do", || *frames.borrow() >= wanted).await;
        // Any frame that the pump had requested would fire with ours.
        frame().await;
        frame().await;
        assert_eq!(*frames.borrow(), wanted);
    }
}

#[wasm_bindgen_test]
async fn a_disabled_button_shows_its_reason_instead_of_acting() {
    let heard = Heard::default();
    let refused = Some(Reason::new("SQL1 moves already.", "Wait."));
    let root = mount::<Drawn>(DrawnProps {
        html: Button {
            refused,
            onrefused: listener::<Reason>(&heard),
            ..Button::text("Move SQL1", listener::<()>(&heard))
        }
        .html(),
    })
    .await;
    let button = one(&root, "button");
    assert_eq!(button.get_attribute("aria-disabled").as_deref(), Some("true"));
    assert!(button.title().contains("SQL1 moves already."));
    button.click();
    assert_eq!(heard.borrow().len(), 1);
    assert!(heard.borrow()[0].contains("SQL1 moves already."), "{heard:?}");
}

#[wasm_bindgen_test]
async fn tree_is_navigated_by_arrow_keys_and_has_one_tab_stop() {
    let heard = Heard::default();
    let row = |key: &'static str, depth, open| TreeRow {
        key: key.into(),
        depth,
        label: key.into(),
        note: "".into(),
        mark: None,
        state: "".into(),
        open,
        is_guest: false,
        parent: (depth > 0).then_some(0),
    };
    let root = mount::<Drawn>(DrawnProps {
        html: Tree {
            label: "Cluster".into(),
            selected: None,
            rows: vec![row("Roles", 0, Some(true)), row("SQL1", 1, None), row("WEB1", 1, None)],
            onselect: listener::<AttrValue>(&heard),
            ontoggle: listener::<AttrValue>(&heard),
            first: 0,
            count: 3,
            onreach: listener::<usize>(&heard),
            list: NodeRef::default(),
        }
        .html(),
    })
    .await;
    assert_eq!(all(&root, "[tabindex='0']"), 1);
    press(&one(&root, "#tree-Roles"), "ArrowDown").await;
    assert_eq!(focused().id(), "tree-SQL1");
    press(&one(&root, "#tree-SQL1"), "Enter").await;
    press(&one(&root, "#tree-SQL1"), "ArrowLeft").await;
    assert_eq!(focused().id(), "tree-Roles");
    press(&one(&root, "#tree-Roles"), "ArrowLeft").await;
    assert_eq!(heard.borrow().len(), 2, "{heard:?}");
}

#[wasm_bindgen_test]
async fn ten_thousand_events_render_fewer_than_a_thousand_elements() {
    let row = |serial: usize| EventRow {
        serial: serial as u64,
        time: "00:00:01.000".into(),
        mark: Mark::Ok,
        level: "Information".into(),
        source: "HV1".into(),
        id: "1069".into(),
        text: "A fact.".into(),
    };
    let heard = Heard::default();
    let root = mount::<EventList>(yew::props!(lab_web::features::events::list::EventListProps {
        count: 10_000,
        row: Callback::from(move |at| Some(row(at))),
        onwhy: listener::<u64>(&heard),
    }))
    .await;
    let list = one(&root, ".events");
    list.style().set_property("height", "280px").expect("height is a property");
    wait_for_element(&root, ".why").await.click();
    assert_eq!(heard.borrow().len(), 1);
    assert!(all(&root, "*") < 1_000, "{} elements", all(&root, "*"));
    assert_eq!(list.get_attribute("aria-rowcount").as_deref(), Some("10001"));
}

#[wasm_bindgen_test]
async fn tab_key_completes_and_enter_key_submits_in_the_console() {
    let heard = Heard::default();
    let complete = Callback::from(|(text, caret): (String, usize)| {
        assert_eq!((text.as_str(), caret), ("Get-ClusterN", 12));
        vec![Suggestion { insert: "Get-ClusterNode".into(), replaces: 0..12, note: "nodes".into() }]
    });
    let root = mount::<ConsoleView>(yew::props!(lab_web::features::console::view::ConsoleViewProps {
        lines: Rc::new(Vec::new()),
        prompt: "PS>",
        onsubmit: listener::<String>(&heard),
        complete,
    }))
    .await;
    let input: HtmlTextAreaElement = one(&root, "textarea").unchecked_into();
    input.set_value("Get-ClusterN");
    input.dispatch_event(&Event::new("input").expect("event is made")).expect("event is sent");
    input.set_selection_range(12, 12).expect("caret moves");
    settle().await;
    press(&input, "Tab").await;
    until("it is completed", || input.value() == "Get-ClusterNode").await;
    press(&input, "Enter").await;
    assert_eq!(*heard.borrow(), ["\"Get-ClusterNode\""]);
    until("there is room for the next line", || input.value().is_empty()).await;
    press(&input, "ArrowUp").await;
    until("the line is there again", || input.value() == "Get-ClusterNode").await;
}

#[wasm_bindgen_test]
async fn chart_uses_its_container_width_and_offers_a_data_table() {
    let spec = Share { port: "out of HV1".into(), capacity: 1_000_000_000, senders: Vec::new(), other: None };
    let rows = spec.table().rows.len() as u32;
    let root = mount::<Chart>(yew::props!(lab_web::widget::chart::ChartProps {
        spec: Spec::Share(spec),
        ondownload: Callback::noop()
    }))
    .await;
    assert_eq!(wait_for_element(&root, "svg.ch").await.get_attribute("width").as_deref(), Some("600"));
    assert!(one(&root, "figcaption p").inner_text().contains("out of HV1"));
    one(&root, ".chart-tools button").click();
    until("the numbers are there", || all(&root, "table") == 1 && all(&root, "tbody tr") == rows).await;
    assert_eq!(all(&root, "svg.ch"), 0);
}

#[wasm_bindgen_test]
async fn diagram_is_a_list_that_can_be_navigated_and_selected() {
    let lab = Lab::open(&Route::Free).expect("it opens");
    let focus = lab_stage::build::Focus { selected: None, hidden: &[] };
    let scene = lab_stage::build::scene(&lab.session, &mut Default::default(), &focus);
    let drawing = Rc::new(lab_stage::layout::draw(&scene, (840, 500)));
    let (count, heard) = (drawing.order.len(), Heard::default());
    let root = mount::<Picture>(yew::props!(PictureProps { drawing, onselect: listener(&heard) })).await;
    assert_eq!(all(&root, "[role='option']") as usize, count);
    assert_eq!(all(&root, "[tabindex='0']"), 1);
    let spoken = one(&root, "#diagram-vm-0 title").text_content().unwrap_or_default();
    assert!(spoken.starts_with("SQL1, VM on HV1, running"), "{spoken}");
    press(&one(&root, "#diagram-host-0"), "PageDown").await;
    assert_eq!(focused().id(), "diagram-host-1");
    press(&one(&root, "#diagram-host-0"), "ArrowDown").await;
    assert_eq!(focused().id(), "diagram-vm-0");
    press(&one(&root, "#diagram-vm-0"), "Enter").await;
    assert_eq!(heard.borrow().len(), 1);
}

/// A panel with its stores.
#[derive(Properties, Clone, PartialEq)]
struct PanelPageProps {
    name: &'static str,
    lab: Store<Lab>,
    ui: Store<UiState>,
}

#[component]
fn PanelPage(props: &PanelPageProps) -> Html {
    html! {
        <ContextProvider<Store<Lab>> context={props.lab.clone()}>
            <ContextProvider<Store<UiState>> context={props.ui.clone()}>{ lab_web::app::panels::view(props.name) }</ContextProvider<Store<UiState>>>
        </ContextProvider<Store<Lab>>>
    }
}

/// Shows a panel over a lab.
async fn show(name: &'static str, lab: &Store<Lab>) -> Element {
    let ui = Store::new(UiState::default());
    let root = mount::<PanelPage>(PanelPageProps { name, lab: lab.clone(), ui }).await;
    until(&format!("{name} is there"), || !words(&root).contains("Loading…")).await;
    // Charts and lists are drawn when their place has been measured.
    settle().await;
    root
}

/// The panel for this many nodes without a witness, once the matrix is done.
async fn quorum_panel(nodes: u32) -> (Element, Store<Lab>) {
    let mut lab = Lab::open(&Route::Free).expect("a free lab opens");
    let preset = Preset::Cluster { nodes, witness: WitnessKind::None, version: WindowsVersion::Ws2022 };
    lab.session.replace_with(Session::new(Start { preset, seed: 1 }));
    let lab = Store::new(lab);
    let root = show("quorum", &lab).await;
    until("every order has been tried", || {
        all(&root, ".vote-cell") > 0
            && lab.read(|lab| lab.matrix_now(lab_units::ClusterId::FIRST).permille.is_none())
    })
    .await;
    one(&root, ".what-if-all > summary").click();
    settle().await;
    (root, lab)
}

fn named(root: &Element, label: &str) -> HtmlElement {
    one(root, &format!("[aria-label='{label}']"))
}

#[wasm_bindgen_test]
async fn quorum_matrix_is_navigated_by_arrow_keys_and_has_one_tab_stop() {
    let (root, _) = quorum_panel(3).await;
    assert_eq!((all(&root, ".vote-cell"), all(&root, ".vote-cell[tabindex='0']")), (8, 1));
    let first = named(&root, "Nothing lost: survives");
    first.focus().expect("a button takes the focus");
    press(&first, "ArrowRight").await;
    press(&focused(), "ArrowRight").await;
    assert_eq!(focused().get_attribute("aria-label").as_deref(), Some("N2 lost: survives"));
    says(&one(&root, "#cell-why"), "2 of 3 votes left, 2 needed.").await;
    assert_eq!(all(&root, ".vote-cell[tabindex='0']"), 1);
}

#[wasm_bindgen_test]
async fn matrix_cell_can_be_inspected_simulated_and_undone() {
    let (root, lab) = quorum_panel(2).await;
    let before = lab.read(|lab| lab.session.digest());
    named(&root, "N1 lost: stops").click();
    says(&root, "Simulate losing N1 (stops)").await;
    assert_eq!(lab.read(|lab| lab.session.digest()), before, "to look is not to do");
    one(&root, ".what-if-told .button").click();
    says(&root, "Simulated: N1 lost: the cluster is down.").await;
    assert!(lab.read(|lab| lab.session.world().answering().is_none()), "the voter is gone");
    one(&root, ".what-if-notice .button").click();
    until("nothing is played any more", || all(&root, ".what-if-notice") == 0).await;
    assert_eq!(lab.read(|lab| lab.session.digest()), before);
}

#[wasm_bindgen_test]
async fn matrix_of_eight_voters_does_not_block_rendering() {
    let began = lab_web::platform::pump::wall_ms();
    let (root, _) = quorum_panel(8).await;
    assert_eq!(all(&root, ".vote-cell"), 256);
    gloo::console::log!(format!("256 cells in {} ms", lab_web::platform::pump::wall_ms() - began));
}

#[wasm_bindgen_test]
fn browser_storage_returns_what_was_saved() {
    lab_web::platform::storage::save("test", "a=b\nc").expect("the test browser keeps");
    assert_eq!(lab_web::platform::storage::load("test").as_deref(), Some("a=b\nc"));
    assert_eq!(lab_web::platform::storage::load("never-kept"), None);
}
