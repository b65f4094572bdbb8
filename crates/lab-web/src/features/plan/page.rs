//! The frame of the page: its bar, the progress, and the places of the form and the results.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::model::{Plan, Status};
use super::output::{self, Output};
use super::{
    STATE, State, address, button, edit_plan, form, is_shown, read_state, results, runs, sources, write_state,
};
use crate::platform::dom;
use crate::state::places::SitePage;
use crate::state::route::{PlanSource, Subpage};
use crate::state::store::{Store, use_watch, use_whenever};
use crate::widget::button::{Button, Reason, Weight};
use crate::widget::icon::Icon;

#[component]
pub(super) fn PlanPage() -> Html {
    use_watch(STATE.with(Store::clone), Box::new(|_| true));
    use_effect_with((), |()| {
        // The address is also the id of a link on the front page, to which the browser has scrolled.
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
        dom::focus_id("plan-title");
        let options = EventListenerOptions::enable_prevent_default();
        let keys = EventListener::new_with_options(&gloo::utils::window(), "keydown", options, on_key);
        move || drop(keys)
    });
    // Focusing fails only for an element that has left the page.
    use_effect(|| _ = read_state(|state| state.focus.take()).map(|element| element.focus()));
    use_effect_with(read_state(|state| state.plan().map(|plan| plan.options.clone())), |_| {
        let timer = address::update_soon();
        move || drop(timer)
    });
    use_whenever(read_state(output::is_due), (), |()| output::deliver());
    read_state(|state| {
        let is_working = state.plan().is_some_and(Plan::is_working);
        html! {
            <div class="plan-page" data-working={is_working.then_some("")}>
                { SitePage::of(Subpage::Plan(PlanSource::Form)).header() }
                { bar(state) }
                if let Some(plan) = state.plan() {
                    <main class="plan-body">
                        { results::answers(plan) }
                        { form::view(plan) }
                        { results::sections(plan) }
                        { output::share_dialog(plan, state.is_sharing) }
                    </main>
                } else {
                    <main>{ sources::empty_view(&state.missing) }</main>
                }
            </div>
        }
    })
}

fn on_key(event: &Event) {
    let Some(event) = event.dyn_ref::<KeyboardEvent>().filter(|_| is_shown()) else { return };
    let target = event.target_dyn_into::<Element>();
    let is_in =
        |selector| target.as_ref().is_some_and(|it| it.closest(selector).is_ok_and(|it| it.is_some()));
    let has_control = event.ctrl_key() || event.meta_key();
    match event.key().as_str() {
        _ if is_in("dialog") => (),
        // A text field has its own undo.
        "z" if has_control && !is_in("input.field") => {
            event.prevent_default();
            edit_plan(Plan::undo);
        }
        "Escape" => edit_plan(Plan::cancel),
        _ => (),
    }
}

fn bar(state: &State) -> Html {
    let report = state.plan().and_then(|plan| plan.report.as_ref());
    html! {
        <section class="plan-head" aria-labelledby="plan-title">
            <div class="plan-bar">
                <div class="plan-name">
                    <h1 id="plan-title" tabindex="-1">{ report.map_or("Plan", |report| &report.title) }</h1>
                    <p class="quiet">{ report.map_or("", |report| &report.subtitle) }</p>
                    <p class="plan-printed">{ for report.map(|report| format!("{}. Simulated with Wolfpack on {}.", report.hardware, lab_planner::date_text(output::today()))) }</p>
                </div>
                <div class="plan-progress">{ for state.plan().map(progress) }</div>
                <div class="plan-tools">{ for state.plan().map(tools) }</div>
            </div>
            <div class="plan-notice" role="status">{ notice(state) }</div>
        </section>
    }
}

fn notice(state: &State) -> Html {
    let (text, class) = match (&state.notice, state.output) {
        (Some(Ok(text)), _) => (text.as_str(), "is-ok"),
        (Some(Err(text)), _) => (text.as_str(), "is-bad"),
        (None, _) if output::is_due(state) => return Html::default(),
        (None, Some(Output::Print)) => ("Printing starts when the plan is complete.", ""),
        (None, Some(_)) => ("The file is saved when the plan is complete.", ""),
        (None, None) => return Html::default(),
    };
    let onclose = Callback::from(|()| {
        write_state(|state| {
            (state.notice, state.output) = (None, None);
            state.focus.set(dom::by_id("plan-title"));
        });
    });
    html! { <div {class}><p>{ text }</p>{ Button::icon("Close", Icon::Close, onclose).html() }</div> }
}

/// Cancel and Start again are one element, so that it keeps the focus.
fn progress(plan: &Plan) -> Html {
    let (text, permille, action) = match &plan.status {
        Status::Working(planning) => {
            (planning.activity(), Some(planning.permille()), button("Cancel", || edit_plan(Plan::cancel)))
        }
        Status::Cancelled => {
            ("Planning was cancelled.", None, button("Start again", || edit_plan(Plan::restart)))
        }
        Status::Complete | Status::Failed(_) => return Html::default(),
    };
    html! {
        <div>
            <p class="quiet">{ text }</p>
            <progress max="1000" value={permille.unwrap_or(0).to_string()} hidden={permille.is_none()} aria-label={text} />
            { action.html() }
        </div>
    }
}

fn tools(plan: &Plan) -> Html {
    let refusal = |is_refused: bool, fact: &'static str, remedy: &'static str| {
        is_refused.then(|| Reason::new(fact, remedy))
    };
    let undo = Button {
        icon: Some(Icon::Undo),
        weight: Weight::Plain,
        key_hint: Some("Ctrl+Z"),
        refused: refusal(!plan.can_undo(), "There is nothing to undo.", ""),
        ..button("Undo", || edit_plan(Plan::undo))
    };
    let open_lab = || {
        let lab = read_state(|state| state.plan()?.report.as_ref()?.lab.clone());
        lab.iter().for_each(runs::open);
    };
    let has_lab = !plan.is_outdated && plan.report.as_ref().is_some_and(|report| report.lab.is_some());
    let lab = Button {
        refused: refusal(!has_lab && !plan.is_working(), "This cluster was not built.", ""),
        ..button("Open in the lab", move || _ = has_lab.then(open_lab))
    };
    let has_failed = matches!(plan.status, Status::Failed(_));
    let output = |label, output| Button {
        refused: refusal(has_failed, "There is no plan for these values.", "Correct them first."),
        ..button(label, move || output::request(output))
    };
    html! {
        <>
            { undo.html() }
            { lab.html() }
            { output("Print", Output::Print).html() }
            { Button { weight: Weight::Primary, ..output("Save as HTML", Output::Html) }.html() }
            { button("Share", || write_state(|state| state.is_sharing = true)).html() }
        </>
    }
}
