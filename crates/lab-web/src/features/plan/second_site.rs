//! The part of the form that describes a second site.

use yew::prelude::*;

use super::field::{long_choices, segments, typed_option};
use super::model::Plan;

pub(super) fn view(plan: &Plan) -> Html {
    // The planner fills in the values that apply to the chosen kind of replication.
    let built = plan.report.as_ref().map_or(plan.options.site, |report| report.cluster.site);
    let typed = |key, unit| typed_option(plan, key, unit, Html::default());
    html! {
        <div class="plan-group">
            <h3>{ "Second site" }</h3>
            { long_choices(plan, "replication") }
            if built.is_replicated() {
                if built.interval.is_some() { { segments(plan, "interval") } }
                { typed("site-hosts", "") }
                { typed("site-link", "Mbps") }
                { typed("site-latency", "ms") }
                { typed("write-rate", if plan.value("write-rate").ends_with("MB/s") { "MB/s" } else { "KB/s" }) }
                { typed("disk-size", "GB") }
            }
        </div>
    }
}
