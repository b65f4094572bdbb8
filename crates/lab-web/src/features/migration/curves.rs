//! The curves of a migration: who shares the link, and what a client of the VM notices.

use lab_charts::Spec;
use lab_units::MigrationId;
use lab_view::migration;
use yew::prelude::*;

use super::model;
use crate::platform::pump::throttle;
use crate::state::downloads;
use crate::state::lab::{Lab, use_lab};
use crate::state::store::Store;
use crate::widget::chart::Chart;

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct CurvesProps {
    pub id: MigrationId,
}

/// All the charts, one below the other.
#[component]
pub(crate) fn Curves(props: &CurvesProps) -> Html {
    use_charts(props.id).into_iter().map(render_chart_card).collect()
}

/// The link and client charts, updated ten times a second while the simulation runs.
#[hook]
fn use_charts(id: MigrationId) -> Vec<Spec> {
    let store = use_context::<Store<Lab>>().expect("the page provides the lab");
    let redraw_key = use_lab((), |lab, ()| {
        let still = if lab.is_running { None } else { Some(lab.session.now()) };
        (
            still,
            throttle(lab.is_running, 10.0),
            lab.branch(),
            lab.compared_branch().map(|other_branch| other_branch.branch.clone()),
        )
    });
    let specs = use_memo((id, redraw_key), move |(id, _)| {
        store.read(|lab| {
            let view = migration::migration(lab.session.world(), *id, lab.session.now());
            let both = view.map(|view| [model::share(lab, &view), model::client(lab, &view)]);
            both.into_iter().flatten().flatten().collect::<Vec<Spec>>()
        })
    });
    (*specs).clone()
}

fn render_chart_card(spec: Spec) -> Html {
    let kind = spec.kind();
    html! {
        <section class="card" key={kind.name}>
            <h2>{ kind.title }</h2>
            <p class="sub">{ kind.about }</p>
            <Chart {spec} ondownload={downloads::reporter()} />
        </section>
    }
}
