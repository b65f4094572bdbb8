//! The search field, the filters, and how many lines pass them.

use lab_import::log::{Filter, Level};
use lab_text::{counted, grouped};
use yew::prelude::*;

use super::{Viewer, update};
use crate::features::import::{button, switch};
use crate::platform::dom;
use crate::widget::button::Button;
use crate::widget::form::value;
use crate::widget::icon::Icon;

const LEVELS: [(Level, &str); 4] = [
    (Level::Debug, "All"),
    (Level::Info, "No debug"),
    (Level::Warning, "Warnings and errors"),
    (Level::Error, "Errors"),
];

pub(super) fn view(viewer: &Viewer) -> Html {
    let filter = &viewer.filter;
    let oninput = |event: InputEvent| edit_filter(|filter| filter.words = value(&event));
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            dom::focus_id("log-lines");
        }
    };
    let level = |(level, words): (Level, &'static str)| {
        let onchange = move |_| edit_filter(|filter| filter.least = level);
        html! { <label><input type="radio" name="log-level" checked={filter.least == level} {onchange} /><span>{ words }</span></label> }
    };
    html! {
        <div class="own-tools log-filters" role="search" aria-label="Log">
            <input class="field" type="search" spellcheck="false" aria-label="Search the lines"
                placeholder="Search: words, \"a phrase\", -without" value={filter.words.clone()} {oninput} {onkeydown} />
            <div class="segments" role="radiogroup" aria-label="Levels">{ for LEVELS.map(level) }</div>
            { switch(button("Recognised only", || edit_filter(|filter| filter.only_understood ^= true)), filter.only_understood) }
            if filter.group.is_some() { { switch(Button { icon: Some(Icon::Close), ..button("Only one group", leave_group) }, true) } }
            if viewer.is_filtered() { { button("Clear filters", clear).html() } }
            <p id="log-count" class="own-end quiet" role="status">{ describe_line_count(viewer) }</p>
        </div>
    }
}

fn describe_line_count(viewer: &Viewer) -> String {
    let all = counted(viewer.range().len(), "line");
    if viewer.is_busy() {
        "Searching…".into()
    } else if viewer.is_filtered() {
        format!("{} of {all}", grouped(viewer.hits.len() as u64))
    } else {
        all
    }
}

fn edit_filter(how: impl FnOnce(&mut Filter)) {
    update(|viewer| viewer.change_filter(how));
}

fn leave_group() {
    edit_filter(|filter| filter.group = None);
    dom::focus_id("log-lines");
}

fn clear() {
    update(Viewer::clear_filter);
    dom::focus_id("log-lines");
}
