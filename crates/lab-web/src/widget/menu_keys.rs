//! The keys of a menu whose submenus unfold in place.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::list_keys;

pub(crate) fn on_key(event: &KeyboardEvent, menu: &NodeRef) {
    match event.key().as_str() {
        "ArrowDown" => focus_item(menu, |at, count| at.map_or(0, |at| (at + 1) % count)),
        "ArrowUp" => focus_item(menu, |at, count| (at.unwrap_or(0) + count - 1) % count),
        "Home" => focus_item(menu, |_, _| 0),
        "End" => focus_item(menu, |_, count| count - 1),
        "ArrowRight" => press_fold(event, "[aria-expanded=false]"),
        "ArrowLeft" => press_fold(event, "[aria-expanded=true]"),
        _ => {
            list_keys::move_focus(event, "[role=menu]", "[role=menuitem]", |_| false);
            return;
        }
    }
    event.prevent_default();
    event.stop_propagation();
}

/// Moves the focus to the item that `goal` chooses from the index of the focused one and the number of items.
pub(crate) fn focus_item(menu: &NodeRef, goal: fn(Option<u32>, u32) -> u32) {
    let items = menu.cast::<Element>().and_then(|menu| menu.query_selector_all("[role=menuitem]").ok());
    let Some(items) = items.filter(|items| items.length() > 0) else { return };
    let focused = gloo::utils::document().active_element().map(web_sys::Node::from);
    let at = (0..items.length()).find(|at| items.get(*at) == focused);
    if let Some(item) = items.get(goal(at, items.length())) {
        // Focusing fails only for detached elements.
        let _ = item.unchecked_into::<HtmlElement>().focus();
    }
}

/// Opens or closes the fold that has the focus, if its button is in this state.
fn press_fold(event: &KeyboardEvent, state: &str) {
    let fold = event.target_dyn_into::<Element>().and_then(|item| item.closest(".menu-fold").ok()?);
    if let Some(button) = fold.and_then(|fold| fold.query_selector(state).ok()?) {
        let button: HtmlElement = button.unchecked_into();
        // Focusing fails only for detached elements.
        let _ = button.focus();
        button.click();
    }
}
