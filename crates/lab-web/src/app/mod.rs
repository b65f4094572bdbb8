//! Puts the features together: routes, the frame, keys, themes, and what is fetched when.

mod autosave;
mod dialogs;
mod fetched;
mod figures;
mod flush;
mod frame;
mod on_call;
mod pages;
pub mod panels;
mod parts;
mod plan;
pub mod preview;
pub mod router;
#[cfg(test)]
mod tests;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use self::dialogs::Overlays;
use self::fetched::Fetched;
use self::frame::{Bar, DockTools, Frame, Tabs, TimeControls};
use self::panels::Piece;
use crate::platform::dom;
use crate::platform::switches::is_set;
use crate::state::lab::{Lab, use_lab, use_lab_cached};
use crate::state::page::Page;
use crate::state::panels::{Place, into_views, with_subject};
use crate::state::shortcuts::{Press, Shortcut};
use crate::state::store::{Store, use_store, use_whenever};
use crate::state::ui::{Dialog, Part, SIZES, Theme, UiState};
use crate::state::{object, places, route, seek};
use crate::widget::announcement::announcement;

#[derive(Properties, Clone, PartialEq)]
pub struct AppProps {
    pub page: Page,
}

/// The page with its contexts.
#[component]
pub fn App(props: &AppProps) -> Html {
    html! {
        <ContextProvider<Store<Lab>> context={props.page.lab.clone()}>
            <ContextProvider<Store<UiState>> context={props.page.ui.clone()}>
                <Layout page={props.page.clone()} />
            </ContextProvider<Store<UiState>>>
        </ContextProvider<Store<Lab>>>
    }
}

#[component]
fn Layout(props: &AppProps) -> Html {
    let page = &props.page;
    use_keys(page);
    use_menus(page);
    use_theme();
    // A new lab has no invariant checker yet. Nor does a session that was copied for a seek before the
    // checker arrived.
    let guarded = use_lab((), |lab, ()| (lab.command_mark().0, lab.is_guarded()));
    use_effect_with((page.clone(), guarded), |(page, (_, is_guarded))| {
        if !is_guarded {
            yew::platform::spawn_local(install_guard(page.lab.clone()));
        }
    });
    let found = use_lab((), |lab, ()| lab.session.found());
    use_effect_with((page.clone(), found), |(page, found)| {
        if *found > 0 {
            page.pause_on_violation();
        }
    });
    // Panels can also start the simulation.
    let is_running = use_lab((), |lab, ()| lab.is_running);
    use_whenever(is_running, page.clone(), Page::start_pump);
    // Move the focus into the lab, because the link that opened it is now hidden.
    use_effect_with((), |()| dom::focus_id("centre"));
    let (is_presenting, folded) = use_store((), |ui: &UiState, ()| {
        let is_hidden = |part: &Part| *part != Part::Dock || !ui.is_dock_open;
        let all = || SIZES.iter().map(|(part, _)| *part).filter(is_hidden).collect();
        (ui.is_presenting, if ui.is_presenting { all() } else { ui.hidden_parts() })
    });
    let phone = use_store((), |ui: &UiState, ()| ui.phone);
    let dock_tab = use_store((), |ui: &UiState, ()| ui.tabs(Place::Dock, &["console"]).0.first().copied());
    let sizes = use_store((), |ui: &UiState, ()| ui.sizes);
    let root = use_node_ref();
    use_effect_with(sizes, {
        let root = root.clone();
        move |sizes| {
            for ((part, _), px) in SIZES.iter().zip(sizes) {
                let px = px.map(|px| format!("{px}px")).unwrap_or_default();
                dom::set_style(&root, &format!("--{}", part.name()), &px);
            }
        }
    });
    let onphone = page.ui.callback(move |ui, part| ui.reveal(part));
    let (is_simple, is_dock_open) = use_store((), |ui: &UiState, ()| (ui.simple.is_some(), ui.is_dock_open));
    // The lesson takes over from its preview in the same lab.
    let _ = use_lab((), |lab, ()| lab.is_preview());
    let is_blind = use_lab((), |lab, ()| lab.is_blind());
    use_effect_with((page.clone(), is_blind), |(page, _)| page.follow_view());
    let handle = page.lab.read(|lab| lab.lesson.clone());
    let (lesson, own_player) = (handle.clone().map(|it| it.view()), handle.and_then(|it| it.player()));
    let is_bare =
        lesson.is_some() || is_simple || is_presenting || is_set("ui", "embed") || is_set("nav", "off");
    let player = html! { <><TimeControls page={page.clone()} /><div class="time-row"><Fetched piece={Piece::TimeSlider} /></div></> };
    let is_blind = use_store((), |ui: &UiState, ()| ui.is_blind);
    let frame = Frame {
        is_simple,
        is_blind,
        is_presenting,
        lesson,
        bar: html! { <TopBar page={page.clone()} {is_bare} /> },
        player: own_player.or((!is_bare).then_some(player)),
        tree: html! { if !is_blind { <Fetched piece={Piece::Tree} /> } },
        centre: html! { <PanelTabs place={Place::Centre} label="Views" {is_bare} /> },
        side: html! { if !is_blind { <Fetched piece={Piece::Details} /> } },
        dock: html! { <PanelTabs place={Place::Dock} label="Dock" {is_bare} /> },
        above: html! { <><Overlays /><Voice /></> },
        folded,
        is_dock_open,
        dock_tab,
        phone,
        onphone,
        root,
    };
    frame.html()
}

/// Speaks for the console, also while that is not shown.
#[component]
fn Voice() -> Html {
    let (serial, text) = use_lab((), |lab, ()| lab.console.spoken().clone());
    announcement(serial, &text)
}

#[derive(Properties, PartialEq)]
struct TopBarProps {
    page: Page,
    /// The lab is a lesson, is embedded or is on a projector.
    is_bare: bool,
}

#[component]
fn TopBar(TopBarProps { page, is_bare }: &TopBarProps) -> Html {
    let (scenario, version) = use_lab((), |lab, ()| (lab.scenario(), lab.version()));
    // The link to the place Lab has this address.
    let _ = use_lab((), |lab, ()| lab.route.clone());
    let (is_presenting, is_blind) = use_store((), |ui: &UiState, ()| (ui.is_presenting, ui.is_blind));
    let has_violation = use_lab((), |lab, ()| lab.light().is_some_and(|(_, broken)| broken > 0));
    let on = |act: fn(&Page)| {
        let page = page.clone();
        Callback::from(move |()| act(&page))
    };
    let onkey = {
        let page = page.clone();
        Callback::from(move |action| page.run_shortcut(action))
    };
    let is_on_call = use_lab((), |lab, ()| lab.is_on_call());
    let bar = Bar {
        place: if is_on_call { places::Place::OnCall } else { places::Place::Lab },
        scenario: scenario.into(),
        has_violation,
        time: (*is_bare && !is_on_call).then(|| html! { <TimeControls page={page.clone()} /> }),
        is_presenting,
        is_blind,
        onkey,
        onshare: on(|page| yew::platform::spawn_local(share(page.clone()))),
        version,
        onversion: on(|page| page.ui.write(|ui| ui.dialog = Some(Dialog::Version))),
        onchoose: on(|page| page.ui.write(|ui| ui.dialog = Some(Dialog::Chooser))),
        onlight: on(|page| page.ui.write(|ui| ui.dialog = Some(Dialog::Invariants))),
        onmore: on(|page| page.ui.write(|ui| ui.dialog = Some(Dialog::Arrange))),
        onhome: on(|_| route::go_to_front()),
    };
    bar.html()
}

#[derive(Properties, Clone, PartialEq)]
struct PanelTabsProps {
    place: Place,
    label: AttrValue,
    is_bare: bool,
}

#[component]
fn PanelTabs(props: &PanelTabsProps) -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let place = props.place;
    let subjects = use_lab_cached((), |lab, ()| with_subject(lab.session.world()));
    let (tabs, open) =
        use_store((place, subjects), |ui: &UiState, (place, subjects)| ui.tabs(*place, subjects));
    // Keep the open tab scrolled into view, also when a phone switches to this part.
    let phone = use_store((), |ui: &UiState, ()| ui.phone);
    use_effect_with((open, phone), |(open, _)| dom::scroll_into_row(&format!("tab-{open}")));
    let onopen = Callback::from(move |name: &'static str| ui.write(|ui| ui.open(name)));
    let has_picture_tools = use_store((), |ui: &UiState, ()| ui.has_picture_tools()) && open == "datacenter";
    let tools = (has_picture_tools || place == Place::Dock).then(|| {
        html! {
            <>
                if has_picture_tools { <Fetched piece={Piece::PictureTools} /> }
                if place == Place::Dock { <DockTools /> }
            </>
        }
    });
    let panel = self::panels::view(open);
    // A reduced layout has few tabs, and its lesson names them.
    let is_grouped = use_store((), |ui: &UiState, ()| ui.simple.is_none()) && place == Place::Centre;
    let latest_chart = use_mut_ref(|| "");
    let (tabs, group) =
        if is_grouped { into_views(tabs, open, &mut latest_chart.borrow_mut()) } else { (tabs, Vec::new()) };
    let tabs = Tabs { label: props.label.clone(), tabs, group, tools, panel, open: open.into(), onopen };
    let has_slider =
        use_store((), |ui: &UiState, ()| ui.has_time_slider()) && place == Place::Centre && props.is_bare;
    html! { <>{ tabs.html() }if has_slider { <div class="time-row"><Fetched piece={Piece::TimeSlider} /></div> }</> }
}

/// Keys for the whole page.
#[hook]
fn use_keys(page: &Page) {
    use_effect_with(page.clone(), |page| {
        let page = page.clone();
        let options = gloo::events::EventListenerOptions::enable_prevent_default();
        let target = gloo::utils::window();
        let listener = EventListener::new_with_options(&target, "keydown", options, move |event| {
            let Some(event) = event.dyn_ref::<web_sys::KeyboardEvent>() else { return };
            let letters = page.ui.read(|ui| ui.letters && ui.dialog.is_none());
            // Only Why? leaves the lab usable behind it.
            let is_covered =
                page.ui.read(|ui| ui.dialog.as_ref().is_some_and(|it| it.explained_event().is_none()));
            let applies = |it: &Shortcut| is_lab_shown() && (!is_covered || *it == Shortcut::Palette);
            if let Some(action) = read_key_press(event).action(letters).filter(applies) {
                event.prevent_default();
                // Ignore key repeats until the previous step has finished.
                if !(event.repeat() && seek::is_stepping()) {
                    page.run_shortcut(action);
                }
            }
        });
        move || drop(listener)
    });
}

/// Opens an object's context menu on a right click, the menu key or Shift+F10.
#[hook]
fn use_menus(page: &Page) {
    use_effect_with(page.clone(), |page| {
        let page = page.clone();
        let options = gloo::events::EventListenerOptions::enable_prevent_default();
        let target = gloo::utils::window();
        let listener = EventListener::new_with_options(&target, "contextmenu", options, move |event| {
            let Some(event) = event.dyn_ref::<web_sys::MouseEvent>() else { return };
            let object = object::object_at(event);
            let keyed = object.as_ref().map(|(object, element)| (object.key(), element.clone()));
            let Some((key, element)) = object::drive_at(event).or(keyed) else { return };
            event.prevent_default();
            let place = element.get_bounding_client_rect();
            // When opened by keyboard, the menu appears at the element, not at the mouse pointer.
            let by_key = event.button() != 2;
            let below = (place.left() as i32 + 8, place.bottom() as i32);
            let at = if by_key { below } else { (event.client_x(), event.client_y()) };
            page.ui.write(|ui| {
                object.iter().for_each(|(object, _)| ui.selected = Some(object.key().into()));
                ui.dialog = Some(Dialog::Menu(key.into(), at));
            });
        });
        move || drop(listener)
    });
}

fn read_key_press(event: &web_sys::KeyboardEvent) -> Press {
    let target = event.target().and_then(|t| t.dyn_into::<web_sys::Element>().ok());
    let within = |selector: &str| target.as_ref().is_some_and(|e| e.matches(selector).unwrap_or(false));
    Press {
        key: event.key(),
        control: event.ctrl_key() || event.meta_key(),
        alt: event.alt_key(),
        shift: event.shift_key(),
        in_field: within("textarea, select, input:not([type=range]):not([type=radio]):not([type=checkbox])"),
        on_button: within("button, a, summary, input, [role=option], [role=treeitem], [role=tab]"),
    }
}

#[hook]
fn use_theme() {
    let theme = use_store((), |ui: &UiState, ()| ui.theme);
    use_effect_with(theme, |theme| show_theme(*theme));
}

/// If the invariant checker cannot be fetched, the lab works without it.
async fn install_guard(lab: Store<Lab>) {
    if let Some(install) = parts::guard().await.ok().filter(|_| !lab.read(Lab::is_guarded)) {
        lab.write(|lab| install(&mut lab.session));
    }
}

async fn share(page: Page) {
    match parts::share().await {
        Ok(share) => share(&page),
        Err(error) => page.ui.write(|ui| ui.refuse(&error.into())),
    }
}

/// Whether the lab is visible, and not behind the front page.
fn is_lab_shown() -> bool {
    let lab = gloo::utils::document().get_element_by_id("lab");
    lab.is_none_or(|lab| !lab.has_attribute("hidden"))
}

/// Puts the chosen theme on the page's root, where the style sheet looks for it.
fn show_theme(theme: Theme) {
    let root = dom::root();
    // Neither call can fail: the name is a valid attribute name.
    let _ = match theme {
        Theme::System => root.remove_attribute("data-theme"),
        Theme::Light | Theme::Dark | Theme::Contrast => root.set_attribute("data-theme", theme.name()),
    };
}
