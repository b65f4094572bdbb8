//! The parts of the front page that change: its message, and the runs that this browser stores.

use gloo::events::EventListener;
use wasm_bindgen::JsValue;
use web_sys::Element;

use crate::platform::{browser, dom, storage};
use crate::state::autosave::{self, FINISHED_LESSONS, SavedRun};
use crate::state::route::{self, Route};

/// MDN, "Storage quotas and eviction criteria": proactive eviction.
const RETENTION: &str = "Your lessons and last ten runs stay here until the browser deletes them. Safari does so after seven days without a visit. To save a run, open it and press More, then Export.";
/// WebKit holds the storage of a frame from another site in memory only (WebKit bug 168631).
const RETENTION_IN_FRAME: &str = "The lab is inside another page, so the browser may delete these runs when you close it. To save a run, open it and press More, then Export.";

/// Shows a message at the top; an empty one removes it.
pub(crate) fn show_message(text: &str) {
    dom::set_text("boot-message", text);
    dom::set_attribute("boot-message", "class", "boot-message");
}

/// Shows that a run is being opened, in place of the entries: a click on one would replace the run.
pub(crate) fn show_busy(text: &str) {
    show_message(text);
    dom::set_attribute("boot-message", "class", "boot-message busy");
}

/// Whether a click on the front page asked for this lab. `boot.js` notes the click; it counts once.
pub(crate) fn take_click(route: &Route) -> bool {
    let clicked = dom::root().get_attribute("data-clicked");
    // The name is a valid attribute name.
    let _ = dom::root().remove_attribute("data-clicked");
    clicked.is_some_and(|fragment| Route::parse(&fragment) == *route)
}

/// Offers the last run beside the first button, and all runs below the entries.
pub(crate) fn list_runs() {
    let runs = autosave::all_runs();
    if storage::load(FINISHED_LESSONS).is_some_and(|done| !done.is_empty()) {
        dom::set_text("learn-words", "Continue the course");
        dom::set_attribute("start-course", "href", "#learn");
    }
    for id in ["last-run", "kept"] {
        dom::set_visible(id, !runs.is_empty());
    }
    dom::set_text("runs", "");
    let (Some(last), Some(list)) = (runs.first(), dom::by_id("runs")) else { return };
    dom::set_text("continue", &format!("Continue your last run: {}", autosave::short_title(last)));
    dom::set_attribute("continue", "href", &format!("#{}", last.link));
    dom::set_text("kept-how", if browser::is_framed() { RETENTION_IN_FRAME } else { RETENTION });
    for run in &runs {
        // Making elements fails only with invalid names.
        let _ = list_run(&list, run);
    }
}

/// Wires up the button that deletes all work. Every tab then reloads, so that no lab stays in memory.
pub(crate) fn connect_clear_button() {
    // A page that was frozen in the history has missed the storage event.
    for event in ["storage", "pageshow"] {
        let on_event = |_: &web_sys::Event| {
            if storage::is_cleared() {
                reload_front();
            }
        };
        EventListener::new(&gloo::utils::window(), event, on_event).forget();
    }
    let Some(button) = dom::by_id("clear") else { return };
    let on_click = |_: &web_sys::Event| {
        storage::clear();
        reload_front();
    };
    EventListener::new(&button, "click", on_click).forget();
}

/// The address goes too, because it may hold a run.
fn reload_front() {
    route::clear_fragment();
    let _ = gloo::utils::window().location().reload();
}

/// One run: its link, its age, and a button that removes it.
fn list_run(list: &Element, run: &SavedRun) -> Result<(), JsValue> {
    let row = append_element(list, "li", "")?;
    append_element(&row, "a", &run.title)?.set_attribute("href", &format!("#{}", run.link))?;
    append_element(&row, "span", &autosave::age(run, js_sys::Date::now() as u64))?
        .set_class_name("quiet small");
    let remove = append_element(&row, "button", "Remove")?;
    remove.set_class_name("button plain");
    remove.set_attribute("aria-label", &format!("Remove {}", run.title))?;
    let link = run.link.clone();
    EventListener::once(&remove, "click", move |_| {
        autosave::remove(&link);
        list_runs();
        dom::focus_id(if autosave::all_runs().is_empty() { "watch" } else { "kept" });
    })
    .forget();
    Ok(())
}

fn append_element(parent: &Element, tag: &str, text: &str) -> Result<Element, JsValue> {
    let child = gloo::utils::document().create_element(tag)?;
    child.set_text_content(Some(text));
    parent.append_child(&child)?;
    Ok(child)
}
