//! "Why?": what users felt, the cause, and the steps between them in time order. A chosen step shows in the picture.

mod steps;

use std::rc::Rc;

use lab_explain::Step;
use lab_explain::{Explanation, why};
use lab_kernel::EventId;
use lab_session::Session;
use lab_view::choice::{Choice, behind};
use lab_view::events::sentence;
use yew::prelude::*;

use self::steps::Steps;
use crate::state::lab::{Lab, use_lab};
use crate::state::spotlight;
use crate::state::store::{Store, use_whenever};
use crate::state::ui::UiState;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The event's place in the log.
    pub(crate) serial: u64,
}

#[derive(PartialEq)]
struct Answer {
    why: Explanation,
    /// The event that the cause is the cause of, if that is not an outage.
    effect: Option<String>,
    /// For each step, the placement decision behind it.
    placements: Vec<Option<Choice>>,
}

/// The answer replays the run, so it is computed once, for the moment at which the user asked.
#[component]
pub(crate) fn WhyView(props: &Props) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let answer = use_memo(props.serial, |serial| lab.read(|lab| answer(&lab.session, *serial)).map(Rc::new));
    use_closing_on_change(props.serial);
    use_effect_with((), |()| spotlight::hide);
    let Some(answer) = &*answer else {
        return html! { <p class="why-answer">{ "This event belongs to a branch that is not open." }</p> };
    };
    let Explanation { felt, cause, .. } = &answer.why;
    // The console has to quote the event, but here it stands first.
    let quoted = answer.effect.as_ref().map(|it| format!("the event “{}”", it.trim_end_matches('.')));
    let felt = lab_text::unbroken(&quoted.map_or_else(|| felt.clone(), |it| felt.replace(&it, "it")));
    let first = match &answer.effect {
        Some(effect) => html! { <>{ effect }{ " " }<strong>{ cause }</strong>{ " " }{ felt }</> },
        None => html! { <>{ felt }{ " " }<strong>{ cause }</strong></> },
    };
    html! { <Steps answer={answer.clone()}><p class="first-cause">{ first }</p></Steps> }
}

/// The panel holds time, and its answer fits one moment of one run. So it closes when either changes, or Run is pressed.
#[hook]
fn use_closing_on_change(serial: u64) {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let (run, is_running) = use_lab((), |lab, ()| {
        (
            (
                lab.command_mark(),
                lab.session.submitted(),
                lab.session.start(),
                lab.branch(),
                lab.session.now(),
            ),
            lab.is_running,
        )
    });
    let (asked_in, was_paused) = (use_memo((), |()| run.clone()), use_mut_ref(|| false));
    *was_paused.borrow_mut() |= !is_running;
    let is_outdated = run != *asked_in || is_running && *was_paused.borrow();
    use_whenever(is_outdated, (ui, serial), |(ui, serial)| {
        ui.write(|ui| _ = ui.dialog.take_if(|it| it.explained_event() == Some(*serial)))
    });
}

fn answer(session: &Session, serial: u64) -> Option<Answer> {
    let asked = session.event(EventId(serial.try_into().ok()?))?;
    let why = why(session, asked.id)?;
    let of_step = |step: &Step| Some(behind(session.world(), &session.event(step.event.id)?.event)?.1);
    let is_effect = why.outage.is_none() && why.causes.iter().all(|cause| cause.event != Some(asked.id));
    let effect = is_effect.then(|| sentence(session.world(), &asked.event));
    Some(Answer { placements: why.steps.iter().map(of_step).collect(), effect, why })
}
