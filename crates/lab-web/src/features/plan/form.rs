//! The form that describes a cluster, or changes an imported one.

use lab_planner::{Options, Repair};
use lab_units::WindowsVersion;
use yew::prelude::*;

use super::field::{list, segments, slider, typed_option};
use super::model::Plan;
use super::{apply_options, rates, results, second_site, sources, vm_kinds};
use crate::widget::button::Button;
use crate::widget::icon::Icon;

/// An option that can be dragged as well as typed.
struct Scale {
    key: &'static str,
    unit: &'static str,
    stops: &'static [u64],
    /// The value in that unit.
    read: fn(&Options) -> Option<u64>,
}

const SCALES: [Scale; 4] = [
    Scale {
        key: "hosts",
        unit: "",
        stops: &[2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 20, 24, 32, 48, 64],
        read: |options| options.hosts.map(u64::from),
    },
    Scale {
        key: "memory",
        unit: "GB",
        stops: &[32, 64, 96, 128, 192, 256, 384, 512, 768, 1_024, 1_536, 2_048, 3_072, 4_096],
        read: |options| options.memory.map(|memory| memory.0 >> 30),
    },
    Scale {
        key: "cores",
        unit: "",
        stops: &[4, 8, 12, 16, 20, 24, 32, 40, 48, 56, 64, 96, 128, 192, 256],
        read: |options| options.cores.map(u64::from),
    },
    Scale {
        key: "link",
        unit: "Gbps",
        stops: &[1, 2, 5, 10, 20, 25, 40, 50, 100, 200],
        read: |options| options.link.map(|link| link.0 / 1_000_000_000),
    },
];

pub(super) fn view(plan: &Plan) -> Html {
    let scale = |&Scale { key, unit, stops, read }: &Scale| {
        let current = read(plan.options_with(key)).unwrap_or(0);
        typed_option(plan, key, unit, slider(plan, key, unit, stops, current))
    };
    html! {
        <section class="card plan-form" aria-label="Cluster">
            { sources::view(plan) }
            { results::strip(plan) }
            <div class="plan-group plan-scales">{ for SCALES.iter().map(scale) }</div>
            <div class="plan-group">
                { typed_option(plan, "reserve", "GB", Html::default()) }
                if plan.options.vm_memory.is_some() { { typed_option(plan, "vm-memory", "GB", Html::default()) } }
                { segments(plan, "transport") }
                { segments(plan, "storage") }
                { segments(plan, "witness") }
                { list(plan, "era", &WindowsVersion::ALL.map(WindowsVersion::short)) }
            </div>
            { vm_kinds::view(plan) }
            { second_site::view(plan) }
            { repairs(plan) }
            { rates::view(plan) }
        </section>
    }
}

/// The changes from "What would help" that have no control of their own.
fn repairs(plan: &Plan) -> Html {
    let item = |repair: &Repair| {
        let mut options = plan.options.clone();
        options.repairs.retain(|other| other != repair);
        let onpress = Callback::from(move |()| apply_options(options.clone()));
        let remove = Button::icon(format!("Remove: {}", repair.title()), Icon::Close, onpress);
        html! { <li>{ repair.title() }{ remove.html() }</li> }
    };
    html! {
        if !plan.options.repairs.is_empty() {
            <div class="plan-group">
                <h3>{ "Other changes" }</h3>
                <ul class="plan-repairs">{ for plan.options.repairs.iter().map(item) }</ul>
            </div>
        }
    }
}
