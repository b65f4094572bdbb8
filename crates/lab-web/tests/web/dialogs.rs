//! Every dialog and every wizard in an empty rack, in a typical lab and in a large one; and the light of invariants.

use lab_kernel::SimDuration;
use lab_shell::Shell;
use lab_web::app::{App, AppProps};
use lab_web::state::lab::Lab;
use lab_web::state::page::Page;
use lab_web::state::ui::{Dialog, UiState};
use lab_world::invariant::{Guard, Invariant, Touched};
use lab_world::state::Power;
use lab_world::{Command, World};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, Event, EventInit, HtmlElement, HtmlInputElement};
use yew::AppHandle;

use super::panels::{empty, large, typical};
use super::wait::{settle, until, wait_for, wait_for_element, words};
use super::{all, find, new_root, one};

/// The entries of "Add or change…" that open a wizard.
const WIZARDS: &str = ".builder-groups > :not(:first-child) button";

/// The whole page for a lab. Dropping this unmounts it, because a mounted page keeps driving its lab.
struct Layout {
    root: Element,
    page: Page,
    handle: Option<AppHandle<App>>,
}

impl Drop for Layout {
    fn drop(&mut self) {
        self.handle.take().into_iter().for_each(AppHandle::destroy);
        self.root.remove();
    }
}

async fn mount_page(lab: Lab) -> Layout {
    let page = Page::new(lab, UiState::default());
    page.ui.write(|ui| ui.open("datacenter"));
    let root = new_root();
    let props = AppProps { page: page.clone() };
    let handle = yew::Renderer::<App>::with_root_and_props(root.clone(), props).render();
    settle().await;
    Layout { root, page, handle: Some(handle) }
}

fn buttons(root: &Element, selector: &str) -> Vec<HtmlElement> {
    let found = root.query_selector_all(selector).expect("selector is valid");
    (0..found.length()).filter_map(|i| found.item(i)).map(|button| button.unchecked_into()).collect()
}

/// One dialog of each kind. The match in [`expected_text`] fails to compile when a kind is added.
fn dialog_of_each_kind() -> Vec<Dialog> {
    vec![
        Dialog::Help,
        Dialog::Share("http://localhost/#r1.AAAA~00000000".into(), Default::default()),
        Dialog::File("run.ps1".into(), "Wait-Lab 1s\n".into()),
        Dialog::Version,
        Dialog::Chooser,
        Dialog::Why(0),
        Dialog::Palette,
        Dialog::Menu("host-0".into(), (40, 40)),
        Dialog::Export,
        Dialog::Arrange,
        Dialog::Invariants,
    ]
}

/// Text that a dialog shows in every lab. For a dialog about an event or an object, that is only its title.
fn expected_text(dialog: &Dialog) -> &'static str {
    match dialog {
        Dialog::Help => "Use single-key shortcuts",
        Dialog::File(..) => "If run.ps1 is not in your downloads",
        Dialog::Version => "Versions differ",
        Dialog::Chooser => "Start this cluster",
        Dialog::Share(..) => "short enough for a projected QR code",
        Dialog::Why(_) => "Why?",
        Dialog::Palette => "Show: Picture",
        Dialog::Menu(..) => "Available actions",
        Dialog::Export => "Events as CSV",
        Dialog::Arrange => "Reset the layout",
        Dialog::Invariants => "OneHostPerVm",
        Dialog::Wizard(_) | Dialog::HandIn => unreachable!("these have tests of their own"),
    }
}

#[wasm_bindgen_test]
async fn every_dialog_opens_in_every_lab_and_closes_again() {
    for lab in [empty(), typical(), large()] {
        let shown = mount_page(lab).await;
        let (root, page) = (shown.root.clone(), shown.page.clone());
        for kind in dialog_of_each_kind() {
            page.ui.write(|ui| ui.dialog = Some(kind.clone()));
            let wanted = expected_text(&kind);
            let (open, body, close) = match kind {
                Dialog::Why(_) => (".why-panel", ".why-answer", ".why-head button"),
                _ => ("dialog[open]", "dialog[open] .dialog-body", "dialog header button"),
            };
            until(&format!("{kind:?} says {wanted:?}"), || {
                let text = |of: &str| find(&root, of).map(|ui| words(&ui));
                text(open).is_some_and(|text| text.contains(wanted) && !text.contains("Loading…"))
                    && text(body).is_some_and(|body| !body.is_empty())
            })
            .await;
            one(&root, close).click();
            until(&format!("{kind:?} is closed"), || all(&root, open) == 0).await;
        }
    }
}

async fn enter(input: &HtmlInputElement, text: &str) {
    input.set_value(text);
    let init = EventInit::new();
    init.set_bubbles(true);
    let event = Event::new_with_event_init_dict("input", &init).expect("event is made");
    input.dispatch_event(&event).expect("event is sent");
    settle().await;
}

#[wasm_bindgen_test]
async fn every_wizard_opens_in_every_lab_and_keeps_invalid_input() {
    for lab in [empty(), typical(), large()] {
        let shown = mount_page(lab).await;
        let (root, page) = (shown.root.clone(), shown.page.clone());
        until("the bar is there", || all(&root, WIZARDS) > 0).await;
        let count = buttons(&root, WIZARDS).len();
        assert!(count >= 18, "{count} wizards are offered");
        for at in 0..count {
            let button = buttons(&root, WIZARDS).swap_remove(at);
            let title = button.text_content().unwrap_or_default();
            button.click();
            until(
                &format!("{title} among {} hosts", page.lab.read(|lab| lab.session.world().hosts.len())),
                || all(&root, "dialog[open] .wizard-steps") == 1,
            )
            .await;
            until("its title is the button's", || {
                one(&root, "dialog h2").inner_text() == title.trim_end_matches('…')
            })
            .await;
            assert!(all(&root, "dialog .wizard-steps li") >= 2, "{title} has a step and a summary");
            assert!(all(&root, "dialog .wizard-step :is(input, select, p)") >= 1, "{title} asks something");
            // A nonsense entry stays in the field, whether it is accepted or flagged.
            let text = find(&root, "dialog .wizard-field input:not([type])");
            if let Some(input) = text.map(JsCast::unchecked_into::<HtmlInputElement>) {
                enter(&input, "?*<>").await;
                one(&root, "#wizard-go").click();
                settle().await;
                if all(&root, "dialog [aria-invalid='true']") > 0 {
                    assert!(all(&root, "dialog .form-note .dot") > 0, "{title} says what is wrong");
                    assert_eq!(input.value(), "?*<>", "{title} keeps it");
                }
            }
            page.ui.write(|ui| ui.dialog = None);
            until("it is closed", || all(&root, "dialog[open]") == 0).await;
        }
    }
}

#[wasm_bindgen_test]
async fn the_empty_rack_and_the_list_of_wizards_lead_to_the_build_tab() {
    let shown = mount_page(empty()).await;
    for way in [".stage .empty button", ".builder-groups button"] {
        shown.page.ui.write(|ui| ui.open("datacenter"));
        until(way, || all(&shown.root, way) > 0).await;
        one(&shown.root, way).click();
        wait_for_element(&shown.root, "#panel-build").await;
        assert_eq!(shown.page.ui.read(|ui| ui.centre.clone()), "build");
    }
}

#[wasm_bindgen_test]
async fn an_open_wizard_updates_when_the_lab_changes() {
    let shown = mount_page(typical()).await;
    let (root, page) = (shown.root.clone(), shown.page.clone());
    until("the bar is there", || all(&root, WIZARDS) > 0).await;
    let all_buttons = buttons(&root, WIZARDS);
    let wanted = |b: &HtmlElement| words(b).starts_with("Validate a configuration");
    all_buttons.into_iter().find(wanted).expect("it is offered").click();
    until("the hosts are there", || find(&root, "dialog").is_some_and(|ui| words(&ui).contains("HV2"))).await;
    assert!(!words(&one(&root, "dialog")).contains("HV9"));
    page.lab
        .write(|lab| Shell::new().run("New-LabHost HV9\nStart-LabHost HV9\nWait-Lab 300s", &mut lab.session));
    until("the new host can be chosen", || words(&one(&root, "dialog")).contains("HV9")).await;
}

/// Test invariants that a command can violate.
static POWER: &[Invariant] = &[
    Invariant {
        name: "EveryHostHasPower",
        about: "No host is off.",
        rule: "facts: quorum §3",
        check: powered,
        touched: |world, touched: &Touched| touched.host.map_or(Ok(()), |_| powered(world)),
    },
    Invariant {
        name: "TwoHosts",
        about: "There are two.",
        rule: "facts: quorum §3",
        check: |_| Ok(()),
        touched: |_, _| Ok(()),
    },
];

fn powered(world: &World) -> Result<(), String> {
    let off = world.hosts.values().find(|host| host.power == Power::Off);
    off.map_or(Ok(()), |host| Err(format!("{} is off", host.name)))
}

fn light(root: &Element) -> String {
    find(root, ".light").map(|light| words(&light)).unwrap_or_default()
}

#[wasm_bindgen_test]
async fn a_broken_invariant_pauses_the_simulation_until_it_is_rewound() {
    let shown = mount_page(typical()).await;
    let (root, page) = (shown.root.clone(), shown.page.clone());
    let all_hold = Some((lab_world::invariant::ALL.len(), 0));
    until("all hold", || page.lab.read(|lab| lab.light()) == all_hold).await;
    page.lab.write(|lab| lab.session.guard(Guard::new(POWER)));
    assert_eq!(light(&root), "");
    page.run_shortcut(lab_web::state::shortcuts::Shortcut::RunPause);
    assert!(page.lab.read(|lab| lab.is_running));
    let before = page.lab.read(|lab| lab.session.now());
    page.lab.write(|lab| {
        lab.session.advance_by(SimDuration::from_secs(1));
        let host = lab.session.world().hosts.ids().next().expect("there are two");
        lab.submit(Command::CutPower(vec![host])).expect("it is on");
    });
    until("the bar reports it", || light(&root) == "Self-check failed").await;
    until("time has stopped", || !page.lab.read(|lab| lab.is_running)).await;
    until("it is said", || words(&root).contains("EveryHostHasPower is broken: HV1 is off.")).await;
    one(&root, ".light").click();
    until("the list is open", || words(&root).contains("broken since 00:0")).await;
    page.ui.write(|ui| ui.dialog = None);
    until("it is closed", || all(&root, "dialog[open]") == 0).await;
    let why = || buttons(&root, ".toast button").into_iter().find(|b| b.inner_text() == "Why?");
    wait_for("the way from the notice to the event", why).await.click();
    let panel = wait_for_element(&root, ".why-panel").await;
    until("the event is explained", || words(&panel).contains("HV1 lost power.")).await;
    page.ui.write(|ui| ui.dialog = None);
    page.lab.write(|lab| lab.seek(before).at_once(lab));
    until("wound back, all hold", || light(&root).is_empty()).await;
    page.lab.write(|lab| lab.seek(lab.session.horizon()).at_once(lab));
    until("and forward again, one is broken", || light(&root) == "Self-check failed").await;
    page.lab.write(|lab| lab.undo().expect("much was done").at_once(lab));
    until("taken back, all hold", || light(&root).is_empty()).await;
}
