//! The console as a widget: the log above the input. It knows no cmdlet.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::entry::{Entry, INPUT_ID};
use super::log::Log;
use crate::platform::dom;
use crate::state::console::{ConsoleLine, Question, Suggestion};

#[derive(Properties, Clone, PartialEq)]
pub struct ConsoleViewProps {
    /// The log, oldest first.
    pub lines: Rc<Vec<ConsoleLine>>,
    pub prompt: AttrValue,
    /// What a script asks. Its answer takes the place of the input.
    #[prop_or_default]
    pub question: Option<Question>,
    /// The input got the focus.
    #[prop_or_default]
    pub onfocus: Callback<()>,
    /// A line was entered.
    pub onsubmit: Callback<String>,
    /// Suggestions for a text and the byte offset of the caret.
    pub complete: Callback<(String, usize), Vec<Suggestion>>,
    /// Whether a text needs a further line.
    #[prop_or(Callback::from(|_| false))]
    pub is_incomplete: Callback<String, bool>,
    /// A text to put into the input.
    #[prop_or_default]
    pub proposal: Option<String>,
    /// Called once the proposal is in the input.
    #[prop_or_default]
    pub onproposed: Callback<()>,
    /// The text that the input starts with.
    #[prop_or_default]
    pub unsent: AttrValue,
    /// The text of the input has changed.
    #[prop_or_default]
    pub onedit: Callback<String>,
    /// Controls beside the input.
    #[prop_or_default]
    pub tools: Html,
    /// Only the prompt shows. The log stays for screen readers.
    #[prop_or_default]
    pub is_closed: bool,
    /// Escape was pressed, and there were no completions to close.
    #[prop_or_default]
    pub onescape: Callback<()>,
}

#[component]
pub fn ConsoleView(props: &ConsoleViewProps) -> Html {
    let onclick = Callback::from(|event: MouseEvent| {
        let target: Element = event.target_unchecked_into();
        let is_on_controls = matches!(target.closest(".made, .to-place, .console-tools"), Ok(Some(_)));
        if !is_selecting() && !is_on_controls {
            dom::focus_id(INPUT_ID);
        }
    });
    html! {
        <div class="console" {onclick}>
            <Log lines={props.lines.clone()} is_closed={props.is_closed} is_asking={props.question.is_some()} />
            <Entry ..props.clone() />
        </div>
    }
}

/// Whether text of the page is selected, outside its fields.
pub(super) fn is_selecting() -> bool {
    gloo::utils::window().get_selection().ok().flatten().is_some_and(|selection| !selection.is_collapsed())
}
