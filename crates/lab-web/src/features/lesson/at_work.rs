//! How a step is done on a real cluster: the command, and its place in the tools.

use lab_lessons::AtWork;
use yew::prelude::*;

use crate::platform::browser;
use crate::widget::button::{Button, Weight};
use crate::widget::command::command_text;

#[derive(PartialEq, Properties)]
pub(super) struct AtWorkProps {
    pub(super) at_work: AtWork,
}

#[component]
pub(super) fn OnRealCluster(AtWorkProps { at_work: AtWork { commands, place } }: &AtWorkProps) -> Html {
    let (lines, is_copied) = (use_node_ref(), use_state_eq(|| None));
    let onpress = {
        let (commands, lines, is_copied) = (commands.clone(), lines.clone(), is_copied.setter());
        Callback::from(move |()| {
            let (commands, lines, is_copied) = (commands.clone(), lines.clone(), is_copied.clone());
            yew::platform::spawn_local(async move {
                is_copied.set(Some(copy_or_select(&commands, &lines).await))
            });
        })
    };
    html! {
        <div class="at-work" role="group" aria-labelledby="at-work-title">
            <div class="at-work-head">
                <h3 id="at-work-title">{ "On a real cluster" }</h3>
                <span role="status">if *is_copied == Some(true) { { "Copied" } }</span>
                if !commands.is_empty() { { Button { weight: Weight::Plain, ..Button::text("Copy", onpress) }.html() } }
            </div>
            if !commands.is_empty() {
                <pre ref={lines}>{ for commands.lines().map(|line| html! { <div>{ command_text(line) }</div> }) }</pre>
            }
            if *is_copied == Some(false) {
                <p role="alert">{ "This browser did not allow copying. The text is selected: press Ctrl+C, or touch it and choose Copy." }</p>
            }
            { for place.lines().map(place_html) }
        </div>
    }
}

/// The name of the tool stands out, and no line begins with an arrow.
fn place_html(place: &str) -> Html {
    match place.split_once(" › ") {
        Some((tool, path)) => {
            html! { <p><strong>{ tool }</strong>{ format!(" › {path}").replace(" › ", "\u{a0}› ") }</p> }
        }
        None => html! { <p>{ place }</p> },
    }
}

/// Selects the text where the browser does not allow copying, as in many frames.
async fn copy_or_select(text: &str, shown: &NodeRef) -> bool {
    let is_copied = browser::copy(text).await;
    if let (false, Ok(Some(selection)), Some(node)) =
        (is_copied, gloo::utils::window().get_selection(), shown.get())
    {
        // Selecting fails only for a doctype node.
        let _ = selection.select_all_children(&node);
    }
    is_copied
}
