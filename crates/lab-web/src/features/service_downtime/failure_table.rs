//! The table of failures: a row for each, and a column for each service.

use lab_kernel::{SimDuration, SimTime};
use lab_units::ServiceId;
use lab_view::service::contrast::{Failure, Trial};
use lab_view::service::{Downtime, design};
use lab_view::text::clock;
use yew::prelude::*;

use super::{affected_text, bar, causes, duration_text};
use crate::state::lab::{Lab, use_lab, use_slices};
use crate::state::store::{Store, use_whenever};
use crate::state::ui::UiState;
use crate::widget::button::Button;
use crate::widget::icon::Icon;

#[derive(Clone, PartialEq)]
struct View {
    at: SimTime,
    permille: u32,
    /// Name and design of each service.
    columns: Vec<(ServiceId, String, &'static str)>,
    rows: Vec<(String, Trial)>,
}

fn view(lab: &Lab, (): &()) -> Option<View> {
    let (tested, world) = (lab.failure_table()?, lab.session.world());
    let trials = tested.table.finished();
    let title = |trial: &Trial| {
        if trials.len() > Failure::ALL.len() {
            format!("{} ({})", trial.blow.title(), world.host_name(trial.host))
        } else {
            trial.blow.title().to_owned()
        }
    };
    Some(View {
        at: tested.at,
        permille: tested.table.progress_permille(),
        columns: world
            .services
            .iter()
            .map(|(id, it)| (id, it.spec.name.to_string(), design(world, it)))
            .collect(),
        rows: trials.iter().map(|trial| (title(trial), trial.clone())).collect(),
    })
}

#[component]
pub(super) fn Table() -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let view = use_lab((), view);
    use_slices(&lab, view.as_ref().is_some_and(|view| view.permille < 1_000), Lab::advance_failure_table);
    use_whenever(view.is_none(), lab.clone(), |lab| lab.write(Lab::begin_failure_table));
    let Some(view) = view else { return Html::default() };
    let ended = view.rows.iter().flat_map(|(_, trial)| &trial.costs).filter(|(_, cost)| !cost.is_open);
    let full = ended.map(|(_, cost)| cost.lost()).max().unwrap_or_default();
    let row = |(title, trial): &(String, Trial)| {
        html! {
            <tr>
                <th scope="row">{ render_simulate_button(title, trial, &lab, &ui) }</th>
                { for view.columns.iter().map(|(id, ..)| html! { <td>{ render_cell(trial, *id, full) }</td> }) }
            </tr>
        }
    };
    html! {
        <section class="card contrast">
            <h2>{ "How long clients wait after each failure" }</h2>
            <p class="sub">{ "Each failure affects the VM that runs the service, or its host. Select a failure to simulate it on a new branch." }</p>
            if !view.rows.is_empty() {
                <div class="wide-table" tabindex="0" role="group" aria-label="Downtime by failure and design">
                    <table class="table">
                        <thead><tr>
                            <th scope="col">{ "Failure" }</th>
                            { for view.columns.iter().map(|(_, name, design)| html! { <th scope="col"><strong>{ *design }</strong>{ " " }{ name }</th> }) }
                        </tr></thead>
                        <tbody>{ for view.rows.iter().map(row) }</tbody>
                    </table>
                </div>
                if view.rows.iter().any(|(_, trial)| trial.costs.len() < view.columns.len()) {
                    <p class="quiet small">{ "“Not tested” means that the service was already partly or fully down, was tested on another host, or cannot have that failure." }</p>
                }
                <p class="quiet small">{ lab_view::service::contrast::LEFT_OUT }</p>
            }
            { render_notice(&view, lab.clone()) }
        </section>
    }
}

fn render_notice(view: &View, lab: Store<Lab>) -> Html {
    let words = if view.rows.is_empty() {
        "No service was running in a VM at"
    } else {
        "Tested on copies of the lab as it was at"
    };
    html! {
        <div class="what-if-notice">
            if view.permille < 1_000 {
                <label>{ "Testing each failure" }<progress max="1000" value={view.permille.to_string()}></progress></label>
            } else {
                <p class="quiet">{ format!("{words} {}.", clock(view.at)) }</p>
                { Button::text("Recalculate", Callback::from(move |()| lab.write(Lab::begin_failure_table))).html() }
            }
        </div>
    }
}

fn render_simulate_button(title: &str, trial: &Trial, lab: &Store<Lab>, ui: &Store<UiState>) -> Html {
    let refused = trial.refused.as_ref().map(crate::state::lab::reason);
    let (lab, ui, trial) = (lab.clone(), ui.clone(), trial.clone());
    let onpress = Callback::from(move |()| match lab.write(|lab| lab.play_trial(&trial)) {
        Ok(()) => crate::platform::dom::focus_id("this-run"),
        Err(reason) => ui.write(|ui| ui.refuse(&reason)),
    });
    Button { icon: Some(Icon::Run), refused, once: true, ..Button::text(title.to_owned(), onpress) }.html()
}

fn render_cell(trial: &Trial, service: ServiceId, full: SimDuration) -> Html {
    let verdict = |cost: &Downtime| {
        if cost.is_open { format!("Stays down{}", affected_text(cost)) } else { duration_text(cost) }
    };
    match (&trial.refused, trial.costs.iter().find(|(id, _)| *id == service)) {
        (_, None) => html! { <span class="quiet small">{ "Not tested" }</span> },
        (Some(refusal), _) => html! { <span class="quiet small">{ refusal.to_string() }</span> },
        (None, Some((_, cost))) => {
            html! { <><strong>{ verdict(cost) }</strong>{ bar(cost, full) }{ causes(cost) }</> }
        }
    }
}
