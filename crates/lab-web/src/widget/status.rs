//! State as icon, word and colour together; never colour alone.

pub use lab_view::mark::Mark;
use yew::prelude::*;

/// The mark alone. Screen readers skip it, so it needs a label beside it.
pub(crate) fn dot(mark: Mark) -> Html {
    html! {
        <svg class={classes!("dot", mark.class())} viewBox="0 0 12 12" aria-hidden="true">
            <path fill-rule="evenodd" d={mark.shape()} />
        </svg>
    }
}

/// A mark with its label.
pub fn status(mark: Mark, text: &str) -> Html {
    html! { <span class={classes!("status", mark.class())}>{ dot(mark) }<span>{ text }</span></span> }
}
