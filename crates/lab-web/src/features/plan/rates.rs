//! The rates that a plan assumes, and their calibration by a measured migration.

use lab_planner::{FIELDS, Field, Options};
use lab_world::rates::Rate;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::field::{error, typed_option, with_unit};
use super::model::Plan;
use super::{apply_options, button, edit_plan};
use crate::platform::dom;

const MEASURED: &str = "measured";

pub(super) fn view(plan: &Plan) -> Html {
    let rate = |field: &Field| {
        let rate = field.rate?;
        let unit = if rate.is_duration() { "" } else { "MB/s" };
        Some(
            html! { <div title={rate.meaning()}>{ typed_option(plan, field.key, unit, Html::default()) }</div> },
        )
    };
    let defaults = Options { rates: Default::default(), measured: None, ..plan.options.clone() };
    html! {
        <>
            <details id="plan-rates" class="plan-details">
                <summary id="plan-rates-title">{ "Assumed rates and times" }</summary>
                <div class="plan-group">
                    <>{ for FIELDS.iter().filter_map(rate) }</>
                    if defaults != plan.options {
                        { button("Restore defaults", move || apply_options(defaults.clone())).html() }
                    }
                </div>
            </details>
            <details class="plan-details">
                <summary>{ "Calibrate with a real migration" }</summary>
                { calibration(plan) }
            </details>
        </>
    }
}

/// Unfolds the rates in the form, and moves the focus there.
pub(super) fn reveal() {
    dom::set_attribute("plan-rates", "open", "");
    dom::scroll_into_row("plan-rates");
    dom::focus_id("plan-rates-title");
}

fn calibration(plan: &Plan) -> Html {
    let onsubmit = |event: SubmitEvent| {
        event.prevent_default();
        let text = format!(
            "{}:{}",
            with_unit(&read_field("plan-measured-memory"), "", "GB"),
            read_field("plan-measured-time")
        );
        edit_plan(|plan| plan.commit(MEASURED, &text, |plan| plan.set_value(MEASURED, &text)));
    };
    let stream = plan.options.rate(Rate::MigrationStream).map(|bits| Rate::MigrationStream.format(bits));
    html! {
        <form class="plan-group" {onsubmit}>
            <p class="quiet small">{ "Time one live migration on your cluster. The plan adjusts its copy rate to match." }</p>
            <label class="plan-field">
                <span>{ "Memory of the VM" }</span>
                <input id="plan-measured-memory" class="field" placeholder="64 GB" required=true autocomplete="off" />
            </label>
            <label class="plan-field">
                <span>{ "Measured time" }</span>
                <input id="plan-measured-time" class="field" placeholder="95 s" required=true autocomplete="off" />
            </label>
            { error(plan, MEASURED) }
            <button type="submit" class="button">{ "Calibrate" }</button>
            <p class="small" role="status">{ for stream.map(|rate| format!("One migration stream now copies {rate}.")) }</p>
        </form>
    }
}

fn read_field(id: &str) -> String {
    dom::by_id(id)
        .map(|field| field.unchecked_into::<HtmlInputElement>().value().trim().to_owned())
        .unwrap_or_default()
}
