//! Shows what the address asks for: the front page, a page without a lab, or a lab.

use std::cell::Cell;
use std::pin::Pin;

use gloo::events::EventListener;

use super::parts::{self, LoadFailed};
use super::{App, AppProps, autosave, flush, preview};
use crate::features::front;
use crate::platform::{crash, dom, job, storage};
use crate::state::autosave::tab::{self, TabRun};
use crate::state::lab::Lab;
use crate::state::page::{Page, current_page};
use crate::state::places;
use crate::state::route::{self, PlanSource, Route, Subpage};
use crate::state::ui::UiState;
use crate::widget::button::Reason;
use crate::widget::status::Mark;

const LOADING_LESSON: &str = "Loading the lesson…";

thread_local! {
    /// Tells successive calls of [`open_with`] apart. After Back and Forward, two of them wait for the same address.
    static SERIAL: Cell<u32> = const { Cell::new(0) };
}

/// Starts the page, and routes by the URL fragment now and whenever it changes.
pub fn start() {
    std::panic::set_hook(Box::new(|info| crash::note_panic(&info.to_string())));
    let was_cleared = storage::init();
    super::show_theme(UiState::load().theme);
    flush::listen();
    front::connect_clear_button();
    on_navigation();
    if was_cleared && route::current() == Route::Front {
        front::show_message("All saved data in this browser was deleted in another tab.");
    }
    EventListener::new(&gloo::utils::window(), "hashchange", |_| on_navigation()).forget();
}

/// A tab continues the run that it last showed at this address, unless a click asks for a new one. The navigation
/// type is no help: browsers report a restored tab as any kind of navigation (w3c/navigation-timing #192).
fn on_navigation() {
    let route = route::current();
    let is_clicked = front::take_click(&route);
    job::cancel();
    // The name on a hand-in stands before the title.
    let title = places::title(&route);
    dom::edit_tab_title(|old| if old.ends_with(&title) { old } else { title });
    // A run that could not be saved may have no other copy.
    let goes_on = |page: Page| {
        let starts_anew = is_clicked && !page.ui.read(|ui| ui.has_reported_not_saved);
        page.lab.read(|lab| lab.route == route && (!starts_anew || lab.lesson.is_some()))
    };
    if current_page().is_some_and(goes_on) {
        current_page().inspect(offer_shared_run);
        return show_lab();
    }
    if is_clicked {
        tab::remove(&route);
    } else if let Some(run) = tab::load(&route) {
        return open_run(route, run);
    }
    // After a reload, the plan of a lab needs that lab back first.
    if route == Route::Subpage(Subpage::Plan(PlanSource::OpenLab))
        && current_page().is_none()
        && let Some((lab, run)) = tab::last()
    {
        return open_run(lab, run);
    }
    match &route {
        Route::Front => show_front(),
        Route::Link(link) => open_run(route.clone(), TabRun::paused(link)),
        Route::Lesson(_) => open_lesson(route, None),
        Route::Incident(_) => open_whole_lesson(route, None),
        Route::Subpage(subpage) => show_subpage(*subpage),
        Route::Figure(fragment) => show_figure(fragment.clone()),
        Route::Set(_) => show_subpage(Subpage::Course),
        Route::ShortAddress(fragment) => open_short_address(fragment.clone()),
        // This tab has saved no such lab, so the files are needed again.
        Route::Imported => drop(gloo::utils::window().location().replace("#import")),
        Route::PlanRun => drop(gloo::utils::window().location().replace("#plan")),
        Route::Room(_)
        | Route::Watch
        | Route::Build
        | Route::Break
        | Route::Free
        | Route::Guests
        | Route::Designs
        | Route::Spaces
        | Route::TwoSites
        | Route::Cloud => open_preset(route),
    }
}

/// Shows a lab, in place of the one that is shown.
fn enter(lab: Lab) {
    match current_page() {
        Some(page) => page.open(lab),
        None => mount(lab),
    }
    show_lab();
}

/// Shows a lab that was replayed, or else the plan for which it was replayed.
fn enter_replayed(lab: Lab, changes: &[String]) {
    enter(lab);
    current_page().inspect(|page| page.report_changes(changes)).inspect(offer_shared_run);
    if let Route::Subpage(subpage) = route::current() {
        show_subpage(subpage);
    }
}

/// A tab continues its own run at a link, but the reader may have come back for the one that was shared.
fn offer_shared_run(page: &Page) {
    let shared = page.lab.read(|lab| match &lab.route {
        Route::Link(link) if lab.lesson.is_none() => {
            (lab.opened_from != *link || lab.session.submitted() > 0).then(|| link.clone())
        }
        _ => None,
    });
    page.ui.write(|ui| {
        // Without a saved copy, the changed run would be lost.
        if let Some(link) = shared.filter(|_| !ui.has_reported_not_saved) {
            let remedy = "The link still holds the original run.".to_owned();
            ui.toast_with_run(
                Mark::Off,
                "This tab continues your earlier changes to this link's run.",
                remedy,
                &link,
            );
        }
    });
}

fn mount(lab: Lab) {
    let Some(root) = gloo::utils::document().get_element_by_id("lab") else { return };
    let page = Page::new(lab, UiState::load());
    autosave::watch(&page);
    yew::Renderer::<App>::with_root_and_props(root, AppProps { page }).render();
}

fn open_preset(route: Route) {
    open_with("lab", "Opening the lab…", parts::presets(), move |build| {
        // A large lab shows its own progress.
        front::show_message("");
        build(route, Box::new(enter));
        Ok(())
    });
}

fn open_run(route: Route, run: TabRun) {
    if run.link.starts_with('x') {
        return open_lesson(route, Some(run.link));
    }
    crash::note_run("", &format!("#{}", run.link));
    open_with("run", "Opening the run…", parts::replay(), move |replay| {
        let link = run.link.clone();
        let on_played = move |mut lab: Lab, changes: &[String]| {
            (lab.speed_permille, lab.is_running) = (run.speed_permille, run.is_running);
            (lab.route, lab.opened_from) = (route, run.link);
            // People copy the address to share a run.
            if lab.session.is_imported() && matches!(route::current(), Route::Link(_)) {
                lab.route = Route::Imported;
                route::replace_fragment(&lab.route.fragment());
            }
            enter_replayed(lab, changes);
        };
        replay(route::current(), &link, Box::new(on_played))
    });
}

/// `link` may be a later attempt than the address holds, and then the lesson's opening is of no use.
fn open_lesson(route: Route, link: Option<String>) {
    if link.as_ref().is_some_and(|link| *link != route.fragment()) {
        return open_whole_lesson(route, link);
    }
    let address = route.clone();
    open_with("lesson", LOADING_LESSON, async move { Ok(preview::fetch(&address).await) }, move |show| {
        match show {
            Some(show) => show(Box::new(enter)),
            None => open_whole_lesson(route, link),
        }
        Ok(())
    });
}

fn open_whole_lesson(route: Route, link: Option<String>) {
    let (what, message) = match route {
        Route::Incident(_) => ("incident", "Loading the incident…"),
        _ => ("lesson", LOADING_LESSON),
    };
    open_with(what, message, parts::lessons(route.clone(), link.clone()), move |open| {
        if let Some((lab, changes)) = open(&route, link.as_deref())? {
            enter_replayed(lab, &changes);
        }
        Ok(())
    });
}

/// The link takes the place of the short address, so that Back skips it and a reload needs no file.
fn open_short_address(fragment: String) {
    let link = async move { Ok(parts::short_address().await?(fragment).await) };
    open_with("address", LOADING_LESSON, link, |link: Result<String, Reason>| {
        link.map(|link| drop(gloo::utils::window().location().replace(&link)))
    });
}

fn show_subpage(subpage: Subpage) {
    open_with("page", "Loading the page…", parts::page(subpage), move |show| {
        front::show_message("");
        show(subpage, Box::new(enter));
        Ok(())
    });
}

fn show_figure(fragment: String) {
    let has_sites = fragment.starts_with("figure-two-sites");
    open_with("figure", "Loading the figure…", parts::figure(has_sites), move |show| {
        front::show_message("");
        show(fragment);
        Ok(())
    });
}

/// Waits for a part on the front page, and passes it to `open` unless the address has changed by then.
///
/// After a failure the link leaves the address, so that it can be clicked again and Back skips it.
fn open_with<T: 'static>(
    what: &'static str,
    message: &str,
    part: impl Future<Output = Result<T, LoadFailed>> + 'static,
    open: impl FnOnce(T) -> Result<(), Reason> + 'static,
) {
    let opening = async move { part.await.map(|part| Box::new(move || open(part)) as Open) };
    wait_and_open(what, message, Box::pin(opening));
}

type Open = Box<dyn FnOnce() -> Result<(), Reason>>;

/// Not generic, because the first load would hold a copy for each part.
fn wait_and_open(
    what: &'static str,
    message: &str,
    part: Pin<Box<dyn Future<Output = Result<Open, LoadFailed>>>>,
) {
    show_front();
    front::show_busy(message);
    let (asked, serial) = (route::current(), SERIAL.get() + 1);
    SERIAL.set(serial);
    yew::platform::spawn_local(async move {
        let part = parts::with_lab_styles(part).await;
        let is_loaded = part.is_ok();
        if SERIAL.get() == serial
            && route::current() == asked
            && let Err(reason) = part.map_err(Reason::from).and_then(|open| open())
        {
            // A failure of the network says nothing about the run.
            if is_loaded {
                tab::remove(&asked);
            }
            route::clear_fragment();
            front::show_message(&format!("This {what} cannot be opened. {} {}", reason.fact, reason.remedy));
        }
    });
}

/// Shows the front page, and pauses the open lab.
fn show_front() {
    current_page().inspect(Page::suspend);
    dom::show_screen("front");
    front::show_message("");
    front::list_runs();
}

fn show_lab() {
    dom::show_screen("lab");
    gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
    front::show_message("");
    // The clicked link is now hidden, so move the focus. The first lab does this when it renders.
    dom::focus_id("centre");
}
