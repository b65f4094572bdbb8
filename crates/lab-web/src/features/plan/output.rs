//! Passing a plan on: on paper, as a file, or as a link.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use lab_planner::{FIELDS, Options};
use yew::prelude::*;

use super::model::{Origin, Plan, Status};
use super::{State, address, button, edit_plan, read_state, write_state};
use crate::state::route;
use crate::widget::copy::CopyField;
use crate::widget::dialog::Modal;
use crate::widget::form;

#[derive(Clone, Copy)]
pub(super) enum Output {
    Print,
    Html,
    Markdown,
}

/// A partial report is never passed on, so the output waits until the planning is complete.
pub(super) fn request(output: Output) {
    // The page decides, because the field of a refused value may have gone with another choice.
    if gloo::utils::document().query_selector(".plan-page [aria-invalid]").is_ok_and(|it| it.is_some()) {
        let why = "A field holds a value that the plan does not use. Correct or empty it first.";
        return write_state(|state| (state.notice, state.is_sharing) = (Some(Err(why.into())), false));
    }
    write_state(|state| (state.output, state.notice, state.is_sharing) = (Some(output), None, false));
    edit_plan(|plan| {
        if matches!(plan.status, Status::Cancelled) {
            plan.restart();
        }
    });
}

/// Whether the requested output has nothing more to wait for.
pub(super) fn is_due(state: &State) -> bool {
    state.output.is_some() && !state.plan().is_some_and(Plan::is_working)
}

/// Call it after a render, because the browser prints what the page shows.
pub(super) fn deliver() {
    let Some(output) = write_state(|state| state.output.take()) else { return };
    let Some(report) = read_state(|state| state.plan()?.complete_report().cloned()) else { return };
    let (name, text) = match output {
        // Printing blocks, and fires events that must not arrive inside a render.
        Output::Print => return drop(Timeout::new(0, || drop(gloo::utils::window().print())).forget()),
        Output::Html => ("wolfpack-plan-simulated.html", report.html(today())),
        Output::Markdown => ("wolfpack-plan-simulated.md", report.markdown()),
    };
    let saved = form::save(name, text.as_bytes());
    write_state(|state| state.notice = Some(saved));
}

pub(super) fn today() -> lab_text::calendar::Date {
    let now = js_sys::Date::new_0();
    (now.get_full_year().into(), i64::from(now.get_month()) + 1, now.get_date().into())
}

/// Older browsers cannot print a folded section by a style sheet alone.
pub(super) fn unfold_for_printing() {
    const MARK: &str = "data-printed";
    let on = |event, selector: &'static str, is_open: bool| {
        let toggle = move |_: &Event| {
            while let Ok(Some(details)) = gloo::utils::document().query_selector(selector) {
                // Both are valid names, so this cannot fail.
                ["open", MARK]
                    .into_iter()
                    .for_each(|name| _ = details.toggle_attribute_with_force(name, is_open));
            }
        };
        EventListener::new(&gloo::utils::window(), event, toggle).forget();
    };
    on("beforeprint", ".plan-section details:not([open])", true);
    on("afterprint", ".plan-section [data-printed]", false);
}

pub(super) fn share_dialog(plan: &Plan, open: bool) -> Html {
    let onclose = Callback::from(|()| write_state(|state| state.is_sharing = false));
    html! {
        <Modal title="Share this plan" {open} {onclose}>
            if open {
                <div class="plan-share">
                    { share_fields(plan) }
                    <div class="plan-tools">
                        { button("Save as HTML", || request(Output::Html)).html() }
                        { button("Save as Markdown", || request(Output::Markdown)).html() }
                    </div>
                </div>
            }
        </Modal>
    }
}

fn share_fields(plan: &Plan) -> Html {
    let built = plan.report.as_ref().filter(|_| !plan.is_outdated).map(|report| &report.cluster);
    let (options, sentence) = match (
        &plan.origin,
        built.filter(|cluster| cluster.vms.is_some() && cluster.memory.is_some()),
    ) {
        (Origin::Form, _) => (&plan.options, "The link opens this plan with all its values."),
        (_, Some(cluster)) => (
            cluster,
            "The link holds only the values in the form and no names, so its answers may differ. To share this exact plan, save it as a file. A file has the real names, unless you choose neutral ones.",
        ),
        (_, None) => {
            return html! { <p>{ "A link cannot describe this cluster. Save the plan as a file instead." }</p> };
        }
    };
    let page = route::of_fragment("");
    let page = page.split(['?', '#']).next().unwrap_or_default();
    html! {
        <>
            <p>{ sentence }</p>
            <CopyField label="Link to this plan" text={format!("{page}#{}", address::fragment_of(options))} />
            <p>{ "This command makes the same plan as the link." }</p>
            <CopyField label="Command" text={command_line(options)} />
        </>
    }
}

fn command_line(options: &Options) -> String {
    let flag = |key| {
        let value = options.get(key)?;
        // PowerShell would read a list with commas as several arguments.
        Some(if value.contains(',') { format!(" --{key} \"{value}\"") } else { format!(" --{key} {value}") })
    };
    let flags: String = FIELDS.iter().filter_map(|field| flag(field.key)).collect();
    format!("wolfpack plan{flags} --out plan.html")
}
