//! The row below the lab: the time of night, what monitoring says, and the buttons that wait.

use lab_lessons::incident::day_and_time;
use yew::prelude::*;

use super::night_state::{NightProps, NightState};
use crate::state::lab::{Lab, use_lab};
use crate::state::store::Store;
use crate::widget::button::Button;
use crate::widget::status::{Mark, status};

/// What monitoring says now; `None` if the symptom is gone.
#[hook]
pub(super) fn use_alert(state: &NightState) -> Option<String> {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let revision = use_lab((), |lab, ()| (lab.command_mark().0, lab.session.revision()));
    let alert = use_memo(revision, |_| {
        let alert = lab.read(|lab| state.is_shown_in(lab).then(|| state.night.borrow().alert(&lab.session)));
        alert?.unwrap_or_else(|error| Some(error.to_string()))
    });
    (*alert).clone()
}

#[component]
pub(super) fn Clock(NightProps { state }: &NightProps) -> Html {
    let (time, alert) = (use_lab((), |lab, ()| day_and_time(lab.session.now())), use_alert(state));
    let run = state.tools.run;
    let wait = |minutes: u32| {
        Button::text(
            format!("Wait {minutes} min"),
            Callback::from(move |()| run(format!("Wait-Lab {minutes}m"))),
        )
        .html()
    };
    html! {
        <div class="night-clock">
            <time>{ time }</time>
            <p role="status">{ match alert {
                Some(alert) => status(Mark::Bad, &format!("Monitoring: {alert}")),
                None => status(Mark::Ok, "Monitoring: the alert has cleared."),
            } }</p>
            <p class="quiet small">{ "Time passes only when you act or wait." }</p>
            { wait(1) }{ wait(10) }
        </div>
    }
}
