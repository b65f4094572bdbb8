//! The storage jobs, and the chart of what is left.

use lab_charts::Spec;
use lab_charts::chart::repair::{self, Repair};
use lab_world::spaces::{Job, JobKind, Volume};
use yew::prelude::*;

use super::backlog::Backlog;
use crate::platform::job::Slices;
use crate::state::downloads;
use crate::state::lab::{Lab, use_lab};
use crate::state::store::Store;
use crate::state::view_model::{downtime_key, size};
use crate::widget::button::Button;
use crate::widget::chart::Chart;

/// At this speed the repair of a drive takes some seconds.
const FAST_PERMILLE: u32 = 100_000;

#[component]
pub(super) fn Repairs() -> Html {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let moment = use_lab((), downtime_key);
    let run = use_lab((), |lab, ()| (lab.stamp().0, lab.session.first_revision()));
    let is_fast = use_lab((), |lab, ()| lab.is_running && lab.speed_permille >= FAST_PERMILLE);
    let backlog = use_memo(run, |_| std::cell::RefCell::new(store.read(|lab| Backlog::new(&lab.session))));
    let points = use_state_eq(|| None);
    use_effect_with((moment, run), {
        let (store, points) = (store.clone(), points.setter());
        move |_| {
            let slices = Slices::new(move |slice| {
                let found = store.read(|lab| backlog.borrow_mut().follow(&lab.session, || slice.is_over()));
                found.map(|found| points.set(Some(found))).is_none()
            });
            move || drop(slices)
        }
    });
    let Some(spaces) = store.read(|lab| lab.session.world().spaces().map(|it| it.at(lab.session.now())))
    else {
        return Html::default();
    };
    let forecast = spaces.time_left().map(|time| (time.as_nanos(), spaces.backlog().iter().sum()));
    let hurry = Callback::from(move |()| {
        store.write(|lab| {
            let was_fast = lab.is_running && lab.speed_permille >= FAST_PERMILLE;
            (lab.is_running, lab.speed_permille) = (true, if was_fast { 1_000 } else { FAST_PERMILLE });
        })
    });
    let body = match (*points).clone() {
        None => html! { <p class="sub">{ "Replaying a copy of the run…" }</p> },
        Some(points) if points.is_empty() => {
            html! { <p class="sub">{ "There have been no repairs yet. To see one, select a node and fail one of its drives." }</p> }
        }
        Some(points) => html! {
            <>
                <p class="sub">{ repair::ABOUT }</p>
                <Chart spec={Spec::Repair(Repair { points, forecast })} ondownload={downloads::reporter()} />
                <p class="row-tools">{ Button { pressed: Some(is_fast), ..Button::text("Run at 100×", hurry) }.html() }</p>
            </>
        },
    };
    html! {
        <section class="card" aria-labelledby="st-repair">
            <h2 id="st-repair">{ repair::TITLE }</h2>
            { body }
            <div>{ for spaces.volumes.iter().rev().filter_map(|volume| Some(render_job(volume, spaces.job(volume)?))) }</div>
        </section>
    }
}

fn render_job(volume: &Volume, job: Job) -> Html {
    let kind = if job.kind == JobKind::Repair { "Repair" } else { "Rebalance" };
    let state = if job.is_suspended {
        " The job is suspended, because it has no current copy to read or no drive to write to."
    } else {
        ""
    };
    html! { <p class="sub">{ format!("{kind} of {}: {} copied, {} left.{state}", volume.name, size(job.done), size(job.left)) }</p> }
}
