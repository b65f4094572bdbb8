//! The invariants, with one light each.
//!
//! The page fetches the session's guard after it has started. The guard then checks the invariants after every instant.
//! A violation belongs to every run that began with the same commands, so seeking and branches need no extra bookkeeping.
//! A broken invariant stops time and shows a button in the top bar.

use lab_view::text::clock;
use yew::prelude::*;

use crate::state::lab::{Lab, use_lab};
use crate::state::store::Store;
use crate::state::ui::{Dialog, UiState};
use crate::widget::button::Button;
use crate::widget::rule::rule;
use crate::widget::status::{Mark, status};

/// One invariant.
#[derive(Clone, PartialEq)]
struct Light {
    name: &'static str,
    about: &'static str,
    rule: &'static str,
    /// When the invariant was broken, by what, and the last event before that.
    broken: Option<(String, String, Option<u64>)>,
}

fn lights(lab: &Lab, (): &()) -> Vec<Light> {
    let session = &lab.session;
    let invariants = session.guarded().unwrap_or_default().iter();
    let light = invariants.map(|invariant| {
        let finding = session.findings().find(|finding| finding.name == invariant.name);
        let broken = finding.map(|finding| {
            (clock(finding.time), finding.by.clone(), finding.event.map(|event| u64::from(event.0)))
        });
        Light { name: invariant.name, about: invariant.about, rule: invariant.rule, broken }
    });
    light.collect()
}

#[component]
pub(crate) fn Invariants() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let lights = use_lab((), lights);
    let row = |light: &Light| {
        let (mark, words) = match &light.broken {
            None => (Mark::Ok, "holds".to_owned()),
            Some((since, ..)) => (Mark::Bad, format!("broken since {since}")),
        };
        html! {
            <li key={light.name}>
                <p class="light-name"><strong>{ light.name }</strong>{ status(mark, &words) }</p>
                <p>{ light.about }</p>
                if let Some((_, by, event)) = &light.broken {
                    <p class="light-by">{ format!("{by}.") }{ for event.map(|serial| render_why_button(&ui, light.name, serial)) }</p>
                }
                { rule(light.rule) }
            </li>
        }
    };
    html! {
        <div class="stack">
            <p>{ "These rules must always hold, and the lab checks them after every event. A broken rule means that the simulator has a bug, so time stops." }</p>
            <ul class="lights">{ for lights.iter().map(row) }</ul>
            <p class="quiet small">{ "In the console, Test-LabInvariant shows the same list." }</p>
        </div>
    }
}

fn render_why_button(ui: &Store<UiState>, name: &str, serial: u64) -> Html {
    let onpress = ui.callback(move |ui, ()| ui.dialog = Some(Dialog::Why(serial)));
    Button::text(format!("Why? The event before {name} broke"), onpress).html()
}
