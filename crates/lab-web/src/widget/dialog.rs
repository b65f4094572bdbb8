//! A native dialog: the browser keeps the focus inside and gives it back.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::icon::{Icon, icon};
use crate::platform::dom;

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct ModalProps {
    pub title: AttrValue,
    pub open: bool,
    /// A click outside does not close it.
    #[prop_or_default]
    pub stays: bool,
    /// Called when the dialog is closed by button, Escape or a click outside.
    pub onclose: Callback<()>,
    /// An extra CSS class, for menus and the palette.
    #[prop_or_default]
    pub class: &'static str,
    /// Where the dialog was requested. The style sheet gets this as `--x` and `--y`.
    #[prop_or_default]
    pub at: Option<(i32, i32)>,
    pub children: Html,
}

/// A modal dialog.
#[component]
pub(crate) fn Modal(props: &ModalProps) -> Html {
    let node = use_node_ref();
    // The open state last applied to the element. On a busy machine, events arrive between a render and its
    // effects.
    let is_shown = use_mut_ref(|| false);
    let applied = is_shown.clone();
    use_effect_with((node.clone(), props.open, props.at), move |(node, open, at)| {
        applied.replace(*open);
        let Some(dialog) = node.cast::<HtmlDialogElement>() else { return };
        let px = |value: Option<i32>| value.map(|px| format!("{px}px")).unwrap_or_default();
        dom::set_style(node, "--x", &px(at.map(|at| at.0)));
        dom::set_style(node, "--y", &px(at.map(|at| at.1)));
        match (*open, dialog.open()) {
            // This call cannot fail: the element is in the page and not open.
            (true, false) => drop(dialog.show_modal()),
            (false, true) => dialog.close(),
            (true, true) | (false, false) => (),
        }
    });
    // Back hides the page that holds the dialog, and a hidden dialog would still block the next page.
    use_memo((), |()| {
        let node = node.clone();
        EventListener::new(&gloo::utils::window(), "hashchange", move |_| {
            if let Some(dialog) = node.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        })
    });
    let close = {
        let onclose = props.onclose.clone();
        Callback::from(move |_: MouseEvent| onclose.emit(()))
    };
    let onclose = {
        let (onclose, node) = (props.onclose.clone(), node.clone());
        // The close event is asynchronous, so the next dialog may already be open.
        Callback::from(move |_: Event| {
            let is_open = node.cast::<HtmlDialogElement>().is_some_and(|dialog| dialog.open());
            if *is_shown.borrow() && !is_open {
                onclose.emit(());
            }
        })
    };
    let beside = {
        let (onclose, node, stays) = (props.onclose.clone(), node.clone(), props.stays);
        Callback::from(move |event: MouseEvent| {
            let target = event.target().and_then(|t| t.dyn_into::<web_sys::Node>().ok());
            if !stays && target.is_some() && target == node.get() {
                onclose.emit(());
            }
        })
    };
    html! {
        <dialog ref={node} class={classes!("dialog", props.class)} {onclose} onclick={beside} aria-label={&props.title}>
            <div class="dialog-body">
                <header>
                    <h2>{ &props.title }</h2>
                    <button type="button" class="button plain square" onclick={close} aria-label="Close">{ icon(Icon::Close) }</button>
                </header>
                if props.open { { props.children.clone() } }
            </div>
        </dialog>
    }
}
