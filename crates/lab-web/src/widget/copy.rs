//! A text with a button that copies it.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::button::{Button, Weight};
use crate::platform::browser;

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct CopyProps {
    pub(crate) label: AttrValue,
    pub(crate) text: AttrValue,
}

/// The result appears below the field, because the dialog would cover a notice.
#[component]
pub(crate) fn CopyField(CopyProps { label, text }: &CopyProps) -> Html {
    let (field, outcome) = (use_node_ref(), use_state_eq(|| None));
    let onpress = {
        let (text, field, outcome) = (text.clone(), field.clone(), outcome.setter());
        Callback::from(move |()| {
            let (text, field, outcome) = (text.clone(), field.clone(), outcome.clone());
            yew::platform::spawn_local(async move { outcome.set(Some((copy(&text, &field).await, text))) });
        })
    };
    let outcome = outcome.as_ref().filter(|(_, copied)| copied == text).map_or("", |(words, _)| *words);
    html! {
        <div>
            <div class="link-field">
                if text.contains('\n') {
                    <textarea ref={field} class="field" rows="10" readonly=true value={text} aria-label={label} />
                } else {
                    <input ref={field} class="field" readonly=true value={text} aria-label={label} />
                }
                { Button { weight: Weight::Primary, ..Button::text("Copy", onpress) }.html() }
            </div>
            <p class="small" role="status">{ outcome }</p>
        </div>
    }
}

async fn copy(text: &str, field: &NodeRef) -> &'static str {
    if browser::copy(text).await {
        return "Copied to the clipboard.";
    }
    // A textarea has the same method.
    if let Some(field) = field.cast::<HtmlInputElement>() {
        field.select();
    }
    "This browser did not allow copying. The text is selected: press Ctrl+C, or touch it and choose Copy."
}
