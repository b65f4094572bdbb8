//! The what-if matrix of all combinations of losses. Each can be played in the lab.

use std::rc::Rc;

use lab_session::explore::{Layer, Run};
use lab_units::ClusterId;
use yew::prelude::*;

use super::model::{self, Detail, Timing};
use super::vote_grid::VoteGrid;
use crate::state::lab::{Lab, use_lab};
use crate::state::store::{Store, use_whenever};
use crate::state::ui::UiState;
use crate::state::what_if::quorum_matrix::MatrixNow;
use crate::widget::button::{Button, Reason, Weight};
use crate::widget::icon::Icon;
use crate::widget::measure;
use crate::widget::status::{Mark, dot, status};

/// The width needed for 16 columns plus the cell details. A narrower panel gets 8 columns.
const ROOM_FOR_16: u32 = 860;

/// What the panel's parts share.
#[derive(Clone)]
struct Context {
    lab: Store<Lab>,
    ui: Store<UiState>,
    cluster: ClusterId,
}

impl Context {
    /// Wraps a button handler and shows its refusal, if any.
    fn handler(&self, action: impl Fn(&mut Lab) -> Result<(), Reason> + 'static) -> Callback<()> {
        let Context { lab, ui, .. } = self.clone();
        Callback::from(move |()| {
            if let Err(reason) = lab.write(&action) {
                ui.write(|ui| ui.refuse(&reason));
            }
        })
    }

    fn play(&self, run: Run) -> Callback<()> {
        self.handler(move |lab| lab.play(&run))
    }
}

#[component]
pub(crate) fn WhatIf() -> Html {
    let cluster = crate::state::object::use_cluster();
    let context = Context {
        cluster,
        lab: use_context().expect("the page provides the lab"),
        ui: use_context().expect("the page provides the UI state"),
    };
    let now = use_lab(cluster, |lab, id| lab.matrix_now(*id));
    let is_answering = use_lab(cluster, |lab, id| lab.session.world().database_of(*id).is_some());
    let is_running = use_lab((), |lab, ()| lab.is_running);
    let (timing, selected) = (use_state_eq(|| Timing::Any), use_state_eq(|| 1_usize));
    let frame = use_node_ref();
    let (width, _) = measure::use_size(&frame);
    crate::state::lab::use_slices(&context.lab, now.permille.is_some(), Lab::advance_matrix);
    use_whenever(is_answering && now.is_due(is_running), (context.lab.clone(), cluster), |(lab, cluster)| {
        // If the cluster has just gone down, the next render reports it.
        let _ = lab.write(|lab| lab.begin_matrix(*cluster));
    });
    let bits = if width < ROOM_FOR_16 { 3 } else { 4 };
    // The last layer is the one that users feel.
    let wanted = use_state_eq(|| Layer::Volumes);
    let (layer, shown) = now.layers().find(|it| it.0 == *wanted).or_else(|| now.layers().last()).unzip();
    let view = use_memo((shown.clone(), *timing, bits), |(matrix, timing, bits)| {
        let matrix = matrix.as_ref()?;
        Some(Rc::new(context.lab.read(|lab| model::grid(&lab.about(cluster), matrix, *timing, *bits))))
    });
    let (Some(matrix), Some(view)) = (&shown, view.as_ref()) else {
        return html! { <section class="card what-if" ref={frame}>{ render_title() }<p class="sub">{ NOT_YET }</p></section> };
    };
    let place = (*selected).min(view.cells.len() - 1);
    let detail = context.lab.read(|lab| model::detail(&lab.about(cluster), matrix, place, *timing));
    let onselect = Callback::from(move |place| selected.set(place));
    html! {
        <section class="card what-if" ref={frame}>
            { render_title() }
            { render_status(&context, &now, is_answering) }
            <details class="what-if-all">
                <summary>{ "Every combination of failures" }</summary>
                <header>
                    <p class="sub">{ if matrix.exhaustive { HOW_TO_READ } else { HOW_TO_READ_COUNTS } }</p>
                    { layer_switch(&now, layer, &wanted) }
                    { render_timing_switch(&timing) }
                </header>
                <div class={classes!("what-if-body", (now.is_stale && now.played.is_none()).then_some("is-stale"))}>
                    <div class="vote-grid-frame">
                        { VoteGrid { view: view.clone(), selected: place, onselect }.html() }
                        { render_legend(model::counts(view)) }
                    </div>
                    { for detail.map(|detail| cell_details(&context, &detail, render_outcomes(&now, place, *timing))) }
                </div>
            </details>
        </section>
    }
}

const NOT_YET: &str =
    "No node is running the cluster, so there is nothing to test. Restart enough nodes, or go back in time.";
const HOW_TO_READ: &str = "Each cell shows what happens if these components fail. Select a cell to see why, and to simulate the failure in this lab.";
const HOW_TO_READ_COUNTS: &str = "Each cell shows what happens if this many nodes fail, whichever they are. Select a cell to see why, and to simulate an example in this lab.";

fn render_title() -> Html {
    html! { <h2>{ "Which failures the cluster survives" }</h2> }
}

fn render_timing_switch(timing: &UseStateHandle<Timing>) -> Html {
    html! {
        <fieldset class="segments">
            <legend class="unseen">{ "Timing of the failures" }</legend>
            { for Timing::ALL.into_iter().map(|choice| {
                let pick = timing.clone();
                let onchange = Callback::from(move |_: Event| pick.set(choice));
                html! {
                    <label><input type="radio" name="ways" checked={choice == **timing} {onchange} /><span>{ choice.word() }</span></label>
                }
            }) }
        </fieldset>
    }
}

fn layer_switch(now: &MatrixNow, shown: Option<Layer>, wanted: &UseStateHandle<Layer>) -> Html {
    html! {
        if !now.storage.is_empty() {
            <fieldset class="segments">
                <legend class="unseen">{ "What must survive" }</legend>
                { for now.layers().map(|(layer, _)| {
                    let pick = wanted.clone();
                    let onchange = Callback::from(move |_: Event| pick.set(layer));
                    html! {
                        <label><input type="radio" name="layer" checked={Some(layer) == shown} {onchange} /><span>{ layer.name() }</span></label>
                    }
                }) }
            </fieldset>
        }
    }
}

/// The verdict names its layer if there are several.
fn render_verdict(now: &MatrixNow, layer: Layer, (mark, word): (Mark, &str)) -> Html {
    let text = if now.storage.is_empty() { word.to_owned() } else { format!("{}: {word}", layer.name()) };
    status(mark, &text)
}

fn render_outcomes(now: &MatrixNow, place: usize, timing: Timing) -> Html {
    let fates = now
        .layers()
        .map(|(layer, it)| render_verdict(now, layer, model::fate(&it, &it.cells[place], timing)));
    let is_old = now.is_stale && now.played.is_none();
    let warning = is_old.then(|| html! { { "Before the cluster changed:" } });
    warning.into_iter().chain(fates).map(|it| html! { <p>{ it }</p> }).collect()
}

/// The matrix's status: computing, played or stale.
fn render_status(context: &Context, now: &MatrixNow, is_answering: bool) -> Html {
    if let Some(permille) = now.permille {
        let percent = (permille / 10).to_string();
        let stop = Button::text(
            "Stop",
            context.handler(|lab| {
                lab.stop_matrix();
                Ok(())
            }),
        );
        return html! {
            <div class="what-if-notice">
                <label>{ "Testing every order" }<progress max="100" value={percent.clone()}>{ percent }{ "%" }</progress></label>
                { stop.html() }
            </div>
        };
    }
    if let Some(played) = &now.played {
        let words = context.lab.read(|lab| model::ending_text(&lab.about(context.cluster), &played.run));
        let lives = played.run.last().is_none_or(|step| step.alive);
        let back = Button::text(
            "Undo these failures",
            context.handler(|lab| {
                lab.undo_played_run();
                Ok(())
            }),
        );
        return html! {
            <div class="what-if-notice" role="status">
                <p>{ dot(if lives { Mark::Ok } else { Mark::Bad }) }{ "Simulated: " }{ words }</p>
                { Button { icon: Some(Icon::Undo), weight: Weight::Primary, ..back }.html() }
                if is_answering { { recompute_button(context).html() } }
            </div>
        };
    }
    let is_finished = now.layers().all(|(_, matrix)| matrix.is_finished());
    match (now.is_stale, is_finished) {
        (true, _) => html! {
            <div class="what-if-notice"><p>{ dot(Mark::Warn) }{ "The cluster has changed since this table was calculated." }</p>{ recompute_button(context).html() }</div>
        },
        (false, false) => html! {
            <div class="what-if-notice"><p>{ dot(Mark::Off) }{ "Testing stopped before it covered every combination." }</p>{ recompute_button(context).html() }</div>
        },
        (false, true) => render_summary(now),
    }
}

fn recompute_button(context: &Context) -> Button {
    let cluster = context.cluster;
    Button::text("Recalculate", context.handler(move |lab| lab.begin_matrix(cluster)))
}

fn render_summary(now: &MatrixNow) -> Html {
    let rows = now.matrix.iter().flat_map(|matrix| lab_view::matrix::verdicts(matrix));
    let answers = |row: usize| {
        now.layers().filter_map(move |(layer, matrix)| {
            let (_, mark, answer) = *lab_view::matrix::verdicts(&matrix).get(row)?;
            Some(html! { <dd>{ render_verdict(now, layer, (mark, answer)) }</dd> })
        })
    };
    html! {
        <dl class="figures what-if-summary">
            { for rows.enumerate().map(|(row, (question, ..))| html! { <div><dt>{ question }</dt>{ for answers(row) }</div> }) }
        </dl>
    }
}

fn render_legend([alive, depends, dead]: [usize; 3]) -> Html {
    let entries =
        [(Mark::Ok, "survives", alive), (Mark::Moving, "depends", depends), (Mark::Bad, "stops", dead)];
    html! {
        <ul class="legend">
            { for entries.into_iter().map(|(mark, word, count)| html! { <li>{ dot(mark) }{ format!("{word} {count}") }</li> }) }
        </ul>
    }
}

/// Explains the selected cell and offers the runs that lead to it.
fn cell_details(context: &Context, detail: &Detail, fates: Html) -> Html {
    html! {
        <div class="what-if-told">
            <h3>{ &detail.title }</h3>
            { fates }
            <p id="cell-why">{ &detail.because }</p>
            <div class="actions-list">
                { for detail.runs.iter().map(|(words, alive, run)| {
                    let end = if *alive { "survives" } else { "stops" };
                    let label = format!("Simulate losing {words} ({end})");
                    Button { icon: Some(Icon::Run), ..Button::text(label, context.play(run.clone())) }.html()
                }) }
            </div>
        </div>
    }
}
