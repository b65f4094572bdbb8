//! The steps of an answer. Choosing one shows its moment in the picture; the last entry is the present.

use std::rc::Rc;

use lab_explain::Evidence;
use lab_kernel::{EventId, SimDuration};
use lab_view::events::EventView;
use lab_view::text::{clock, span};
use lab_world::event::Level;
use yew::prelude::*;

use super::Answer;
use crate::platform::dom;
use crate::state::lab::Lab;
use crate::state::spotlight::{self, use_chosen_step};
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::state::view_model::events::level;
use crate::widget::button::Button;
use crate::widget::choice::choice;
use crate::widget::rule::source;
use crate::widget::status::{Mark, dot};

/// A shorter gap between two steps is not mentioned.
const NOTABLE_GAP: SimDuration = SimDuration::from_secs(1);

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub answer: Rc<Answer>,
    /// What stands above the steps.
    pub children: Html,
}

#[component]
pub(super) fn Steps(props: &Props) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let list = List { lab, ui, answer: props.answer.clone() };
    let (why, chosen) = (&props.answer.why, list.place_of(use_chosen_step()));
    let onkeydown = {
        let list = list.clone();
        Callback::from(move |event: KeyboardEvent| list.on_key(&event))
    };
    let turn = |label: &'static str, places: usize| {
        let list = list.clone();
        Button::text(label, Callback::from(move |()| _ = list.turn(places))).html()
    };
    html! {
        <>
        <div class="why-answer">
            { props.children.clone() }
            <ol class="chain" aria-label="Steps" {onkeydown}>{ for (0..=list.present()).map(|at| list.entry(at, chosen)) }</ol>
            if why.evidence == Evidence::Replay {
                <p class="quiet small">{ "To find the cause, the lab replayed this run, leaving out one failure at a time." }</p>
            }
        </div>
        <div class="why-foot">
            <p class="quiet small" role="status">{ list.position(chosen) }</p>
            { turn("Previous", list.present()) }{ turn("Next", 1) }
        </div>
        </>
    }
}

#[derive(Clone)]
struct List {
    lab: Store<Lab>,
    ui: Store<UiState>,
    answer: Rc<Answer>,
}

impl List {
    /// The place of the entry "Now".
    fn present(&self) -> usize {
        self.answer.why.steps.len()
    }

    fn event(&self, at: usize) -> Option<&EventView> {
        Some(&self.answer.why.steps.get(at)?.event)
    }

    fn place_of(&self, step: Option<EventId>) -> usize {
        self.answer.why.steps.iter().position(|it| Some(it.event.id) == step).unwrap_or(self.present())
    }

    fn choose(&self, at: usize) -> usize {
        match self.event(at) {
            Some(event) => {
                self.ui.write(|ui| ui.open("datacenter"));
                spotlight::show(&self.lab, event.id);
            }
            None => spotlight::hide(),
        }
        dom::scroll_into_row(&format!("why-entry-{at}"));
        at
    }

    /// Chooses the entry that many places further on. The first step follows the present.
    fn turn(&self, places: usize) -> usize {
        self.choose((self.place_of(spotlight::chosen_step(&self.lab)) + places) % (self.present() + 1))
    }

    fn on_key(&self, event: &KeyboardEvent) {
        // Alt and an arrow is the browser's Back, and the table of a placement scrolls by the same keys.
        if event.alt_key()
            || event.target_dyn_into::<web_sys::Element>().is_none_or(|it| !it.id().starts_with("why-step-"))
        {
            return;
        }
        let at = match event.key().as_str() {
            "ArrowDown" | "ArrowRight" => self.turn(1),
            "ArrowUp" | "ArrowLeft" => self.turn(self.present()),
            "Home" => self.choose(0),
            "End" => self.choose(self.present()),
            _ => return,
        };
        event.prevent_default();
        dom::focus_id(&format!("why-step-{at}"));
    }

    fn position(&self, chosen: usize) -> Html {
        let Some(event) = self.event(chosen) else {
            return html! { "Choose a step to see it in the picture." };
        };
        let is_before_run = self.lab.read(|lab| event.time < lab.session.origin());
        html! {
            <>
            { format!("Step {} of {}.", chosen + 1, self.present()) }
            if is_before_run { { " The picture goes back only to the start of this run." } }
            <span class="unseen">{ " " }{ &event.sentence }</span>
            </>
        }
    }

    fn entry(&self, at: usize, chosen: usize) -> Html {
        let list = self.clone();
        let onclick = Callback::from(move |_: MouseEvent| _ = list.choose(at));
        // Tab enters the list at the chosen step, or else at the first.
        let entrance = if chosen == self.present() { 0 } else { chosen };
        let (heading, words) = match self.event(at) {
            Some(event) => (self.heading(at, event), self.sentence(event)),
            None => (
                "Now".to_owned(),
                html! { if let Some(now) = &self.answer.words.now { { dot(Mark::Bad) }{ now } } },
            ),
        };
        html! {
            <li id={format!("why-entry-{at}")}>
                <button type="button" id={format!("why-step-{at}")} {onclick} aria-current={(at == chosen).then_some("step")}
                    tabindex={if at == entrance { "0" } else { "-1" }}>
                    <span class="quiet small">{ heading }</span>{ " " }<span>{ words }</span>
                </button>
                { self.notes(at) }
            </li>
        }
    }

    /// `00:07:49.207, 4 min later, event 1135`.
    fn heading(&self, at: usize, event: &EventView) -> String {
        let gap = at.checked_sub(1).and_then(|before| Some(event.time.since(self.event(before)?.time)));
        let is_explained = self.delay(at).is_some();
        let later =
            gap.filter(|gap| *gap >= NOTABLE_GAP && !is_explained).map(|gap| format!("{} later", span(gap)));
        let logged = event.number.map(|number| match event.who.as_str() {
            "lab" => format!("event {number}"),
            who => format!("event {number} on {who}"),
        });
        [Some(clock(event.time)), later, logged].into_iter().flatten().collect::<Vec<_>>().join(", ")
    }

    /// Only a warning or an error has a mark, because a green one would call a step of an outage good news.
    fn sentence(&self, event: &EventView) -> Html {
        let is_cause = self.answer.why.causes.iter().any(|cause| cause.event == Some(event.id));
        html! {
            <>
            if event.level > Level::Information { { dot(level(event.level).0) } }
            if is_cause { <strong>{ &event.sentence }</strong> } else { { &event.sentence } }
            </>
        }
    }

    /// Steps that follow from one cause share the reason for their delay, and only the first gives it.
    fn delay(&self, at: usize) -> Option<&String> {
        let (step, earlier) = self.answer.why.steps[..=at].split_last()?;
        let is_repeat = earlier.iter().any(|it| it.waited == step.waited && it.event.time == step.event.time);
        step.waited.as_ref().filter(|_| !is_repeat)
    }

    /// The reason for a step's delay, its rule, and its placement decision.
    fn notes(&self, at: usize) -> Html {
        let Some(step) = self.answer.why.steps.get(at) else { return Html::default() };
        html! {
            <>
            { for self.delay(at).map(|words| html! { <p class="quiet small">{ words }</p> }) }
            if let Some((citation, words)) = step.rule.zip(step.rule_text.as_ref()) {
                <p class="quiet small">{ words }{ " " }{ source(citation) }</p>
            }
            if let Some(placement) = &self.answer.placements[at] {
                <details class="small"><summary>{ "How the node was chosen" }</summary>{ choice(placement) }</details>
            }
            </>
        }
    }
}
