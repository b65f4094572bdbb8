//! Where the cluster comes from: the address, the open lab, or files.

use gloo::events::{EventListener, EventListenerOptions};
use lab_planner::{Options, Source};
use lab_text::{abridged_list, counted};
use wasm_bindgen::JsCast;
use web_sys::{FileList, HtmlInputElement};
use yew::prelude::*;

use super::model::{Origin, Plan};
use super::{
    State, address, apply_options, button, edit_plan, is_shown, read_state, show_source, write_state,
};
use crate::state::imported::{self, FileSummary, ImportedCluster, Request};
use crate::state::page::current_page;
use crate::state::route::{self, PlanSource, Route, Subpage};
use crate::widget::upload::files_of;

const NO_LAB: &str = "No lab is open.";
const IN_LESSON: &str = "The plan is hidden during a lesson, because it could give the answer away.";
const NO_FILES: &str = "The page does not store your files. Choose them again to see their plan.";

/// Prepares the plan that the address asks for. Returns whether it is the one that was shown before.
pub(super) fn load(state: &mut State, source: PlanSource) -> bool {
    let kept = state.plans[source as usize].as_ref();
    let plan = match source {
        PlanSource::Form => {
            let options = address::read_options().unwrap_or_else(|why| {
                state.notice =
                    Some(Err(format!("This address is damaged, so the page shows an example. {why}")));
                Options::example()
            });
            if kept.is_some_and(|plan| plan.options == options) {
                return true;
            }
            Ok(Plan::new(Source::described(), Origin::Form, options))
        }
        PlanSource::OpenLab if kept.is_some_and(is_in_history_entry) => return true,
        PlanSource::OpenLab => plan_open_lab(),
        PlanSource::Files => match (imported::take_offer(), state.plans[source as usize].take()) {
            (Some(cluster), kept) => Ok(plan_files(cluster, kept)),
            (None, None) => Err(NO_FILES.to_owned()),
            (None, kept) => {
                state.plans[source as usize] = kept;
                return true;
            }
        },
    };
    state.missing = plan.as_ref().err().cloned().unwrap_or_default();
    state.plans[source as usize] = plan.ok();
    false
}

/// The user's changes stay while the files describe the same cluster. For another one, Undo brings them back.
fn plan_files(ImportedCluster { source, files }: ImportedCluster, kept: Option<Plan>) -> Plan {
    let Some(mut plan) = kept else { return Plan::new(source, Origin::Files(files), Options::default()) };
    let is_same = matches!(&plan.origin, Origin::Files(old) if old.describes_same_cluster(&files));
    plan.replace_source(source, Origin::Files(files));
    if !is_same {
        plan.set_options(Options::default());
    }
    plan
}

/// The user may have corrected the import since its cluster was planned.
pub(super) fn refresh_if_stale(source: PlanSource) {
    if source == PlanSource::Files && read_state(|state| state.plan().is_some()) && imported::take_staleness()
    {
        ask_import(Request::Rebuild);
    }
}

/// A run that was opened from the plan has replaced the planned lab. Only the history tells Back from a new request.
fn is_in_history_entry(plan: &Plan) -> bool {
    let marked = gloo::utils::history().state().ok().and_then(|state| state.as_f64());
    matches!(plan.origin, Origin::Lab { visit, .. } if Some(visit) == marked)
}

fn plan_open_lab() -> Result<Plan, String> {
    let (source, address) = current_page().ok_or(NO_LAB)?.lab.read(|lab| match lab.lesson {
        Some(_) => Err(IN_LESSON.to_owned()),
        None => Ok((Source::of_lab(&lab.session)?, lab.route.fragment())),
    })?;
    let visit = js_sys::Date::now();
    // If the history is unavailable, there is no Back either.
    let _ = gloo::utils::history().replace_state(&visit.into(), "");
    Ok(Plan::new(source, Origin::Lab { address, visit }, Options::default()))
}

/// The whole window accepts drops, because a file dropped outside a target would replace the page.
pub(super) fn listen_for_drops() {
    for name in ["dragover", "drop"] {
        let on_event = move |event: &Event| {
            if !is_shown() {
                return;
            }
            event.prevent_default();
            if name == "drop" {
                add_files(event.dyn_ref::<DragEvent>().and_then(|event| event.data_transfer()?.files()));
            }
        };
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&gloo::utils::window(), name, options, on_event).forget();
    }
}

fn add_files(list: Option<FileList>) {
    if let Some(list) = list.filter(|list| list.length() > 0) {
        ask_import(Request::AddFiles(files_of(&list)));
    }
}

fn ask_import(request: Request) {
    address::update();
    write_state(|state| state.notice = None);
    if let Some(ask) = read_state(|state| state.ask_import) {
        ask(request, Callback::from(receive_cluster));
    }
}

fn receive_cluster(cluster: Result<ImportedCluster, String>) {
    let files = Route::Subpage(Subpage::Plan(PlanSource::Files));
    match cluster.map(imported::offer) {
        Ok(()) if route::current() == files => show_source(PlanSource::Files),
        Ok(()) if is_shown() => route::navigate(&files),
        Ok(()) => (),
        Err(why) => write_state(|state| state.notice = Some(Err(why))),
    }
}

fn file_button(label: &'static str) -> Html {
    let onchange = |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        add_files(input.files());
        // So that the same file can be chosen again.
        input.set_value("");
    };
    html! { <label class="button upload">{ label }<input type="file" multiple=true {onchange} /></label> }
}

/// The top of the form.
pub(super) fn view(plan: &Plan) -> Html {
    let origin = match &plan.origin {
        Origin::Form => html! {
            <>
                <div class="card-head"><h2>{ "Your cluster" }</h2>{ file_button("Import…") }</div>
                <p class="sub">{ "Describe it, or drop an RVTools or other export." }</p>
            </>
        },
        Origin::Lab { address, .. } => html! {
            <>
                <div class="card-head">
                    <h2>{ "Your lab" }</h2><a class="button" href={format!("#{address}")}>{ "Back to the lab" }</a>
                </div>
                <p class="sub">{ "Changes here apply to a copy. Your lab stays as it is." }</p>
            </>
        },
        Origin::Files(files) => file_summary(files),
    };
    let onchange = |_: Event| edit_plan(Plan::toggle_neutral_names);
    let has_changes = !matches!(plan.origin, Origin::Form) && plan.options != Options::default();
    html! {
        <div class="plan-source">
            { origin }
            if plan.source.is_imported() {
                <label class="check"><input type="checkbox" checked={plan.has_neutral_names} {onchange} />{ "Use neutral names" }</label>
            }
            if has_changes { { button("Discard changes", || apply_options(Options::default())).html() } }
        </div>
    }
}

fn file_summary(files: &FileSummary) -> Html {
    let review = match files.open_questions {
        0 => "Review the import".to_owned(),
        count => format!("Answer {} about the files", counted(count, "question")),
    };
    html! {
        <>
            <div class="card-head"><h2>{ "Your files" }</h2>{ file_button("Add files…") }</div>
            <p class="sub">{ abridged_list(&files.names) }</p>
            <>{ for files.problems.iter().map(|problem| html! { <p class="plan-error" role="alert">{ problem }</p> }) }</>
            <a href="#import">{ review }</a>
            { files.clusters.select(Callback::from(|name| ask_import(Request::ChooseCluster(name)))) }
            <p class="sub">{ "Change the hosts to try the same VMs on others." }</p>
        </>
    }
}

/// In place of a plan that cannot be made.
pub(super) fn empty_view(why: &str) -> Html {
    let lab = current_page().map(|page| page.lab.read(|lab| lab.route.fragment()));
    html! {
        <section class="card empty plan-empty">
            <p>{ why }</p>
            <div class="plan-tools">
                <a class="button primary" href="#plan">{ "Describe a cluster" }</a>
                { file_button("Choose files…") }
                if let Some(lab) = lab { <a class="button" href={format!("#{lab}")}>{ "Back to the lab" }</a> }
            </div>
        </section>
    }
}
