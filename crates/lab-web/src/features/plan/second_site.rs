//! The part of the form that describes a second site.

use yew::prelude::*;

use super::field::{long_choices, segments, typed_option};
use super::model::Plan;

pub(super) fn view(plan: &Plan) -> Html {
    // The planner fills in the values that apply to the chosen kind of replication.
    let built = plan.report.as_ref().map_or(plan.options.site, |report| report.cluster.site);
    let has_disks = plan.report.as_ref().is_some_and(|report| report.figures.totals.disks.is_some());
    let typed = |key, unit| typed_option(plan, key, unit, Html::default());
    html! {
        <div class="plan-group">
            <h3>{ "Second site" }</h3>
            { long_choices(plan, "replication") }
            if built.is_replicated() {
                if built.interval.is_some() { { segments(plan, "interval") } }
                { typed("site-hosts", "") }
                { typed("site-link", "Mbps") }
                { typed("site-latency", "") }
                { typed("write-rate", "KB/s") }
                { typed("disk-size", "GB") }
                if built.disk.is_none() && has_disks { <p class="quiet small">{ "Without a size, each VM keeps its own." }</p> }
            }
        </div>
    }
}
