//! Each service's downtime in this run and in the compared branch.

use lab_kernel::SimDuration;
use lab_units::{ClusterId, ServiceId};
use lab_view::service::{Downtime, runs_on, traps};
use yew::prelude::*;

use super::{bar, causes, duration_text};
use crate::state::lab::{Lab, use_lab};
use crate::state::object::ObjectRef;
use crate::state::seek;
use crate::state::store::Store;
use crate::state::ui::{Dialog, UiState};
use crate::state::view_model::service_mark;
use crate::widget::button::Button;
use crate::widget::icon::Icon;
use crate::widget::status::{Mark, dot, status};

#[derive(PartialEq, Properties)]
pub(crate) struct ThisRunProps {
    /// Only the roles of this cluster.
    #[prop_or_default]
    pub(crate) cluster: Option<ClusterId>,
}

struct Row {
    name: String,
    state: (Mark, String),
    here: Downtime,
    /// In the other branch, if the service exists there.
    there: Option<Downtime>,
    traps: Vec<String>,
}

fn service_row(lab: &Lab, id: ServiceId) -> Row {
    let (session, world) = (&lab.session, lab.session.world());
    let service = &world.services[id];
    let (mark, word) = service_mark(service);
    let state = if mark == Mark::Ok {
        format!("{word} on {}", runs_on(world, service).join(", "))
    } else {
        word.to_owned()
    };
    let other_branch = lab
        .compared_branch()
        .map(|other_branch| &other_branch.end)
        .filter(|end| end.model().services.get(id).is_some_and(|it| it.spec.name == service.spec.name));
    Row {
        name: service.spec.name.to_string(),
        state: (mark, state),
        here: Downtime::read(id, session.log(), session.events_at_origin(), session.now()),
        there: other_branch.map(|end| Downtime::read(id, end.log(), session.events_at_origin(), end.now())),
        traps: traps(world, &world.members_of(service)),
    }
}

fn rows(lab: &Lab, cluster: Option<ClusterId>) -> Vec<Row> {
    let world = lab.session.world();
    let shown = world
        .services
        .ids()
        .filter(|id| cluster.is_none() || ObjectRef::Service(*id).cluster(world) == cluster);
    shown.map(|id| service_row(lab, id)).collect()
}

#[component]
pub(crate) fn ThisRun(props: &ThisRunProps) -> Html {
    let lab = use_context::<Store<Lab>>().expect("the page provides the lab");
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let redraw_key = use_lab((), crate::state::view_model::downtime_key);
    // A button names the other branch.
    use_lab((), |lab, ()| lab.session.branches().into_iter().map(|it| it.name).collect::<Vec<_>>());
    let other_branch =
        use_lab((), |lab, ()| lab.compared_branch().map(|other_branch| other_branch.branch.clone()));
    let here = if other_branch.is_some() {
        format!("Downtime in “{}”", redraw_key.0)
    } else {
        "Downtime".to_owned()
    };
    let rows = use_memo((redraw_key, other_branch.clone(), props.cluster), |_| {
        lab.read(|lab| rows(lab, props.cluster))
    });
    let all = rows.iter().flat_map(|row| row.there.iter().chain([&row.here]));
    let Some(full) = all.map(|downtime| downtime.of(|_| true)).max() else { return Html::default() };
    let warning = |row: &Row, trap| html! { <p class="status-line">{ dot(Mark::Warn) }{ format!("{}: {trap}", row.name) }</p> };
    html! {
        <div class="contrast">
            // Above the table, whose rows grow while the lab runs.
            <div class="card-head">
                <h2>{ "Services in this run" }</h2>
                { compare_buttons(&lab, other_branch.as_deref()) }
            </div>
            <div class="wide-table" tabindex="0" role="group" aria-label="Services in this run">
                <table class="table">
                    <thead><tr>
                        <th scope="col">{ "Service" }</th><th scope="col">{ here }</th>
                        if let Some(other_branch) = &other_branch { <th scope="col">{ format!("Downtime in “{other_branch}”") }</th> }
                    </tr></thead>
                    <tbody>{ for rows.iter().map(|row| html! {
                        <tr>
                            <th scope="row"><p><strong>{ &row.name }</strong></p>{ status(row.state.0, &row.state.1) }</th>
                            <td>{ for render_why_button(row, &ui) }{ render_cell(&row.here, full) }</td>
                            if other_branch.is_some() { <td>{ for row.there.iter().map(|there| render_cell(there, full)) }</td> }
                        </tr>
                    }) }</tbody>
                </table>
            </div>
            if other_branch.is_some() { <p class="quiet small">{ "Each column counts from the start of the lab, so it includes failures from before the branch began." }</p> }
            { for rows.iter().flat_map(|row| row.traps.iter().map(move |trap| warning(row, trap))) }
        </div>
    }
}

fn render_cell(downtime: &Downtime, full: SimDuration) -> Html {
    html! { <><strong>{ duration_text(downtime) }</strong>{ bar(downtime, full) }{ causes(downtime) }</> }
}

/// Opens the causes of the last outage.
fn render_why_button(Row { name, here, .. }: &Row, ui: &Store<UiState>) -> Option<Html> {
    let last = here.gaps.last()?.event;
    let (ui, event) = (ui.clone(), here.up.filter(|_| !here.is_open).map_or(last, |(event, _)| event));
    let onclick =
        Callback::from(move |_: MouseEvent| ui.write(|ui| ui.dialog = Some(Dialog::Why(event.0.into()))));
    Some(html! {
        <button type="button" class="button plain why" {onclick} aria-label={format!("Why was {name} down?")}>
            { crate::widget::icon::icon(Icon::Why) }{ "Why?" }
        </button>
    })
}

fn compare_buttons(lab: &Store<Lab>, other_branch: Option<&str>) -> Html {
    let button = |name: String| {
        let (lab, label, is_on) = (lab.clone(), format!("Compare with {name}"), other_branch == Some(&name));
        let onpress =
            Callback::from(move |()| match lab.read(|lab| lab.compare_with(&name)).filter(|_| !is_on) {
                Some(seek) => seek::start(&lab, seek),
                None => lab.write(Lab::stop_comparing),
            });
        Button { pressed: Some(is_on), ..Button::text(label, onpress) }.html()
    };
    let others = lab.read(|lab| lab.session.branches()).into_iter().filter(|branch| !branch.current);
    html! { <p class="card-tools">{ for others.map(|branch| button(branch.name)) }</p> }
}
