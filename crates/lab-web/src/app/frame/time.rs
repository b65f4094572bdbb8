//! The controls of time: undo, run or pause, the speed, and the clock.

use yew::prelude::*;

use super::bar::tool;
use crate::platform::pump::{SPEEDS, speed_text};
use crate::state::lab::use_lab;
use crate::state::pace;
use crate::state::page::Page;
use crate::state::shortcuts::Shortcut;
use crate::widget::button::{Button, Reason, Weight};
use crate::widget::form::{option, value};
use crate::widget::icon::Icon;

#[derive(Properties, PartialEq)]
pub(crate) struct TimeProps {
    pub page: Page,
}

#[component]
pub(crate) fn TimeControls(TimeProps { page }: &TimeProps) -> Html {
    let is_running = use_lab((), |lab, ()| lab.is_running);
    let speed_permille = use_lab((), |lab, ()| lab.speed_permille);
    let undo_refusal = use_lab((), |lab, ()| lab.undo_refusal());
    let has_undo = use_lab((), |lab, ()| Shortcut::Undo.is_offered_in(lab));
    let press = |shortcut| {
        let page = page.clone();
        Callback::from(move |()| page.run_shortcut(shortcut))
    };
    let undo = Button {
        refused: undo_refusal.map(|fact| Reason::new(fact, "")),
        onrefused: page.ui.callback(|ui, reason: Reason| ui.refuse(&reason)),
        key_hint: Some("Ctrl+Z"),
        ..tool("Undo", Icon::Undo, press(Shortcut::Undo), "word-wide")
    };
    let (label, icon) = if is_running { ("Pause", Icon::Pause) } else { ("Run", Icon::Run) };
    let run = Button {
        weight: Weight::Primary,
        key_hint: Some("Space"),
        ..tool(label, icon, press(Shortcut::RunPause), "run")
    };
    let onchange = page.lab.callback(|lab, event: Event| {
        lab.speed_permille = value(&event).parse().unwrap_or(lab.speed_permille);
    });
    html! {
        <div class="bar-time" role="toolbar" aria-label="Time">
            if has_undo { { undo.html() } }
            { run.html() }
            <select class="field" aria-label="Speed" {onchange}>
                { for SPEEDS.iter().map(|it| option(&it.to_string(), &speed_text(*it), *it == speed_permille)) }
            </select>
            <Clock />
        </div>
    }
}

/// The simulated clock. It is a separate component because it changes more often than the controls.
#[component]
fn Clock() -> Html {
    let text = use_lab((), |lab, ()| pace::clock_text(lab));
    html! { <time class="clock" title="Simulated time" aria-label="Simulated time"><span>{ text }</span></time> }
}
