//! The commands and their output.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::state::console::{ConsoleLine, LATEST_ID, LineKind};
use crate::widget::command::command_text;

#[derive(Properties, PartialEq)]
pub(super) struct LogProps {
    pub lines: Rc<Vec<ConsoleLine>>,
    pub is_closed: bool,
    /// A script waits for an answer, so its last lines matter most.
    pub is_asking: bool,
}

#[component]
pub(super) fn Log(&LogProps { ref lines, is_closed, is_asking }: &LogProps) -> Html {
    let log = use_node_ref();
    use_effect_with((lines.last().map(|line| line.serial), is_closed, is_asking), {
        let (log, lines) = (log.clone(), lines.clone());
        move |_| match log.cast::<Element>() {
            Some(log) if is_asking => log.set_scroll_top(log.scroll_height()),
            log => _ = log.and_then(|log| scroll_to_answer(&log, &lines)),
        }
    });
    let command = lines.iter().rposition(|line| line.kind.is_command()).unwrap_or_default();
    let latest = (command + 1..lines.len()).find(|at| !lines[*at].text.is_empty()).unwrap_or(command);
    html! {
        <div class={classes!("console-log", is_closed.then_some("is-closed"))} ref={log} tabindex={(!is_closed).then_some("0")} role="log" aria-live="off" aria-label="Console output">
            { for lines.iter().enumerate().map(|(at, it)| line(it, at == latest)) }
        </div>
    }
}

/// Scrolls the log so that an answer is read from its top: as far down as leaves its command in view. An error, a note
/// or a file in the answer takes the place of the command. A greeting is shown from its start.
fn scroll_to_answer(log: &Element, lines: &[ConsoleLine]) -> Option<()> {
    if lines.iter().all(|line| line.kind == LineKind::Note) {
        return None;
    }
    let at = lines.iter().rposition(|line| line.kind != LineKind::Output)?;
    let top = log.child_nodes().item(at as u32)?.dyn_into::<HtmlElement>().ok()?.offset_top();
    // More output must not pull back a reader who has scrolled on.
    log.set_scroll_top(top.max(log.scroll_top()));
    Some(())
}

fn line(line: &ConsoleLine, is_latest: bool) -> Html {
    let (id, tabindex) = (is_latest.then_some(LATEST_ID), is_latest.then_some("-1"));
    let class = match line.kind {
        LineKind::Card => {
            return html! { <div key={line.serial} {id} {tabindex} class="made">{ line.view.clone() }</div> };
        }
        LineKind::Input => "line-input",
        LineKind::Mirror => "line-input line-mirror",
        // A table scrolls sideways, to keep its columns. A single line wraps, as in a real console.
        LineKind::Output if line.text.contains('\n') => "line-output line-table",
        LineKind::Output => "line-output",
        LineKind::Error => "line-error",
        LineKind::Warning => "line-warning",
        LineKind::Note => "line-note",
    };
    html! {
        <pre key={line.serial} {id} {tabindex} class={classes!("line", class)}>
            if let Some(view) = &line.view {
                { view.clone() }
            } else if line.kind.is_command() {
                <span class="prompt">{ format!("{} ", line.prompt) }</span>{ command_text(&line.text) }
            } else {
                { &line.text }
            }
        </pre>
    }
}
