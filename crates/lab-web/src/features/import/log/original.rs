//! The selected line as its file has it, among its neighbours there.

use lab_import::log::Line;
use yew::prelude::*;

use super::{text, update};
use crate::features::import::page::Import;
use crate::features::import::{STATE, place_text, read_state};
use crate::platform::dom;
use crate::state::store::{Store, use_watch};
use crate::widget::button::Button;
use crate::widget::icon::Icon;

/// The neighbours on each side.
const REACH: usize = 20;

#[component]
pub(super) fn Original() -> Html {
    use_watch(STATE.with(Store::clone), Box::new(|_| true));
    let opened = read_state(|state| state.import.viewer.opened());
    use_effect_with(opened, |_| centre_selected_line());
    opened.map(|index| read_state(|state| render_original(&state.import, index))).unwrap_or_default()
}

fn render_original(Import { viewer, findings, .. }: &Import, index: usize) -> Html {
    let own = viewer.line(index);
    let lines = viewer.log.original(index, REACH);
    // Several events may share a line of their file.
    let own_at = lines.iter().position(|it| *it == *own);
    let line = |(at, line): (usize, &Line)| {
        let is_own = own_at == Some(at);
        html! {
            <p id={is_own.then_some("log-own-line")} aria-current={is_own.then_some("true")} data-line={line.number.to_string()}>
                <code>{ text::marked(&line.text, &viewer.terms) }</code>
            </p>
        }
    };
    let fact = findings.events.iter().find(|fact| {
        (fact.source.file, fact.source.line, fact.at) == (own.file, own.number, own.mark.at)
            && own.text.starts_with(&fact.source.text)
    });
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close_original();
        }
    };
    html! {
        <section class="log-original" aria-label="The original" {onkeydown}>
            <header>
                <p role="status">
                    <strong>{ place_text(findings, own.file, own.number) }</strong>
                    if let Some(fact) = fact { <span class="quiet">{ format!(" · Recognised as: {}", fact.sentence()) }</span> }
                </p>
                { Button { key_hint: Some("Esc"), ..Button::icon("Close the original", Icon::Close, Callback::from(|()| close_original())) }.html() }
            </header>
            <div id="log-file" tabindex="0" role="group" aria-label="Lines of the file">{ for lines.iter().enumerate().map(line) }</div>
        </section>
    }
}

/// `scrollIntoView` would move the page as well.
fn centre_selected_line() {
    if let Some((frame, line)) = dom::by_id("log-file").zip(dom::by_id("log-own-line")) {
        frame.set_scroll_top(line.offset_top() - (frame.client_height() - line.offset_height()).max(0) / 2);
    }
}

fn close_original() {
    update(|viewer| viewer.shows_original = false);
    dom::focus_id("log-lines");
}
