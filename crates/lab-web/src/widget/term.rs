//! A term whose definition appears on hover, focus or tap, and closes on Escape. It is a popover, so no panel
//! clips it. The style sheet positions it.

use std::cell::Cell;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

thread_local! {
    /// `mouseover` also comes when new text appears under a resting pointer, so only the next move opens a definition.
    static HAS_ENTERED: Cell<bool> = const { Cell::new(false) };
}

/// Draws `shown` with its definition. `place` must be unique on the page.
pub(crate) fn term(place: &str, shown: &str, definition: &'static str) -> Html {
    let id = format!("term-{}", place.replace(' ', "-"));
    let show = |event: &Event| {
        // This call fails harmlessly if the popover is already shown.
        let _ = term_and_popover(event).map(|(_, definition)| definition.show_popover());
    };
    let onfocusin = Callback::from(move |event: FocusEvent| show(&event));
    let onclick = Callback::from(move |event: MouseEvent| show(&event));
    let onmouseover = Callback::from(|_: MouseEvent| HAS_ENTERED.set(true));
    let onmousemove = Callback::from(move |event: MouseEvent| {
        if HAS_ENTERED.take() {
            show(&event);
        }
    });
    let onfocusout = Callback::from(|event: FocusEvent| hide_definition(&event));
    let onmouseout = Callback::from(|event: MouseEvent| {
        let Some((whole, _)) = term_and_popover(&event) else { return };
        let to = event.related_target().and_then(|to| to.dyn_into::<Node>().ok());
        if !whole.contains(to.as_ref()) && !whole.matches(":focus-within").unwrap_or(false) {
            hide_definition(&event);
        }
    });
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        if event.key() == "Escape" {
            hide_definition(&event);
        }
    });
    html! {
        <span class="term" {onkeydown} {onfocusin} {onfocusout} {onmouseover} {onmousemove} {onmouseout} {onclick}>
            <button type="button" class="term-word" aria-describedby={id.clone()}>{ shown }</button>
            <span {id} class="term-says" role="tooltip" popover="auto">{ definition }</span>
        </span>
    }
}

fn hide_definition(event: &Event) {
    // This call fails harmlessly if the popover is already hidden.
    let _ = term_and_popover(event).map(|(_, definition)| definition.hide_popover());
}

/// The term element that an event belongs to, and its popover.
fn term_and_popover(event: &Event) -> Option<(Element, HtmlElement)> {
    let whole = event.target()?.dyn_into::<Element>().ok()?.closest(".term").ok()??;
    let definition = whole.last_element_child()?.dyn_into().ok()?;
    Some((whole, definition))
}
