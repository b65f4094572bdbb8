//! "Why?": what users felt, the cause, a remedy, and the steps in time order. A chosen step shows in the picture.

mod steps;

use std::rc::Rc;

use lab_explain::Step;
use lab_explain::{Instruction, Place, Words, why};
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
use crate::widget::button::{Button, Reason};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The event's place in the log.
    pub(crate) serial: u64,
}

#[derive(PartialEq)]
struct Answer {
    why: lab_explain::Answer,
    words: Words,
    /// The event that the cause is the cause of, if that is not an outage.
    effect: Option<String>,
    /// For each step, the placement decision behind it.
    placements: Vec<Option<Choice>>,
}

/// The answer replays the run, so it is computed once, for the moment at which the user asked.
#[component]
pub(crate) fn WhyView(props: &Props) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let answer =
        use_memo(props.serial, |serial| lab.read(|lab| explain_event(&lab.session, *serial)).map(Rc::new));
    use_closing_on_change(props.serial);
    use_effect_with((), |()| spotlight::hide);
    let Some(answer) = &*answer else {
        return html! { <p class="why-answer">{ "This event belongs to a branch that is not open." }</p> };
    };
    let Words { felt, cause, copies, remedy, .. } = &answer.words;
    let felt = lab_text::unbroken(felt);
    let first = match &answer.effect {
        Some(effect) => html! { <>{ effect }{ " " }<strong>{ cause }</strong>{ " " }{ felt }</> },
        None => html! { <>{ felt }{ " " }<strong>{ cause }</strong></> },
    };
    let button = answer.why.remedy.as_ref().filter(|it| !it.instructions().is_empty()).map(|remedy| {
        let instructions = remedy.instructions().to_vec();
        let onpress = Callback::from(move |()| {
            ui.write(|ui| ui.dialog = None);
            if let Err(reason) = lab.write(|lab| apply(lab, &instructions)) {
                ui.write(|ui| ui.refuse(&reason));
            }
        });
        Button { once: true, ..Button::text(remedy.label(), onpress) }.html()
    });
    html! {
        <Steps answer={answer.clone()}>
            <p class="first-cause">{ first }</p>
            if let Some(copies) = copies { <p class="why-copies">{ copies }</p> }
            if let Some(remedy) = remedy {
                <p class="why-remedy">{ remedy }{ " " }{ for button }</p>
            }
        </Steps>
    }
}

/// Gives the commands of a remedy and lets time run, so that its effect shows. One Undo takes all of them back.
pub(crate) fn apply(lab: &mut Lab, instructions: &[Instruction]) -> Result<(), Reason> {
    let first = lab.session.played();
    let result = instructions.iter().try_for_each(|Instruction { wait, command }| {
        if !wait.is_zero() {
            lab.session.advance_by(*wait);
            lab.console.mirror(&lab_shell::mirror::wait(*wait));
        }
        lab.submit(command.clone())
    });
    lab.as_one_step(first);
    lab.is_running |= result.is_ok();
    result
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

fn explain_event(session: &Session, serial: u64) -> Option<Answer> {
    let asked = session.event(EventId(serial.try_into().ok()?))?;
    let why = why(session, asked.id)?;
    let of_step = |step: &Step| Some(behind(session.world(), &session.event(step.event.id)?.event)?.1);
    let is_effect =
        why.impact.outage.is_none() && why.causes.iter().all(|cause| cause.event != Some(asked.id));
    let effect = is_effect.then(|| sentence(session.world(), &asked.event));
    let words = why.words(session, if is_effect { Place::BelowEvent } else { Place::Alone });
    Some(Answer { words, placements: why.steps.iter().map(of_step).collect(), effect, why })
}
