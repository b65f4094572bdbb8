//! The panel of "Why?". It is not modal, so that the picture stays visible and usable.

use std::time::Duration;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::platform::{browser, dom};
use crate::state::store::Store;
use crate::state::ui::{Dialog, UiState};
use crate::widget::button::Button;
use crate::widget::icon::Icon;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// Whether time would run without it.
    pub holds_time: bool,
    pub onclose: Callback<()>,
    pub children: Html,
}

#[component]
pub(super) fn WhyPanel(props: &Props) -> Html {
    let node = use_node_ref();
    // Read while rendering, because the opener may be hidden as soon as the panel is in the page.
    let opener = use_memo((), |()| gloo::utils::document().active_element());
    use_effect_with(node.clone(), move |node| {
        let node = node.clone();
        after_render(move || take_focus(&node));
        move || after_render(move || return_focus((*opener).clone()))
    });
    html! {
        <section ref={node} class="why-panel" role="dialog" aria-label="Why?" tabindex="-1">
            <div class="why-head">
                <h2>{ "Why?" }</h2>
                <span class="quiet small">if props.holds_time { { "Time is paused while this is open." } }</span>
                { Button::icon("Close", Icon::Close, props.onclose.clone()).html() }
            </div>
            { props.children.clone() }
        </section>
    }
}

/// Waits until a modal dialog that gives way to the panel has closed, or the panel has left the page.
fn after_render(act: impl FnOnce() + 'static) {
    yew::platform::spawn_local(async {
        browser::yield_for(Duration::ZERO).await;
        act();
    });
}

/// On a busy machine, the user may already have chosen a step.
fn take_focus(panel: &NodeRef) {
    if panel.cast::<Element>().is_some_and(|it| !it.matches(":focus-within").unwrap_or(false)) {
        dom::focus(panel);
    }
}

/// Leaves the focus alone if the user has taken it elsewhere.
fn return_focus(opener: Option<Element>) {
    let is_lost = || gloo::utils::document().active_element().is_none_or(|it| it.tag_name() == "BODY");
    if let Some(opener) = opener.filter(|_| is_lost()) {
        // Focusing fails only if the opener has left the page.
        let _ = opener.unchecked_into::<HtmlElement>().focus();
    }
    if is_lost() {
        dom::focus_id("centre");
    }
}

/// Closes the panel on Escape, wherever the focus is. The caller outlives the panel, so no early key is missed.
#[hook]
pub(super) fn use_escape(ui: &Store<UiState>) {
    use_effect_with(ui.clone(), |ui| {
        let ui = ui.clone();
        let listener = EventListener::new(&gloo::utils::window(), "keydown", move |event| {
            let is_escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape");
            if is_escape && ui.read(|ui| matches!(ui.dialog, Some(Dialog::Why(_)))) {
                ui.write(|ui| ui.dialog = None);
            }
        });
        move || drop(listener)
    });
}
