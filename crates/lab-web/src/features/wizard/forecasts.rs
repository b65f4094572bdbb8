//! What a choice in a wizard would lead to: its votes, its storage designs or its bandwidth.

use lab_wizard::design::{Designs, LOSSES, Row, SURVIVES};
use lab_wizard::{Forecast, Outlook};
use yew::prelude::*;

use crate::state::downloads;
use crate::state::spaces::capacity_chart;
use crate::widget::chart::Chart;
use crate::widget::status::{Mark, dot, status};
use crate::widget::table::table;

/// More nodes than this are only counted.
const MOST_DRAWN: usize = 8;

/// A square for each node and a circle for the witness, filled if it has a vote.
pub(super) fn votes_html(outlook: &Outlook, id: String) -> Html {
    let voter = |kind: &'static str, has_vote: bool| html! { <i class={classes!(kind, has_vote.then_some("has-vote"))}></i> };
    html! {
        <span {id} class="outlook">
            <span class="outlook-count">
                if outlook.nodes.len() <= MOST_DRAWN {
                    <span class="outlook-voters" aria-hidden="true">
                        { for outlook.nodes.iter().map(|has_vote| voter("is-node", *has_vote)) }
                        { for outlook.witness.map(|has_vote| voter("is-witness", has_vote)) }
                    </span>
                }
                <span>{ &outlook.count }<span class="unseen">{ ". " }</span></span>
            </span>
            <span class="outlook-verdict">{ dot(outlook.mark) }<span>{ &outlook.verdict }</span></span>
            if let Some(description) = outlook.description {
                <span class="outlook-description"><span class="unseen">{ ". " }</span>{ description }</span>
            }
        </span>
    }
}

pub(super) fn designs_html(designs: &Designs) -> Html {
    let outcome =
        |word| html! { <td>{ status(if word == SURVIVES { Mark::Ok } else { Mark::Bad }, word) }</td> };
    let row = |row: &Row| {
        html! {
            <tr class={(row.name == designs.chosen).then_some("is-shown")}>
                <th scope="row">{ row.name }</th><td>{ format!("{} %", row.efficiency_percent) }</td>{ for row.outcomes.map(outcome) }
            </tr>
        }
    };
    let columns: Vec<_> = ["Resiliency", "Efficiency"].into_iter().chain(LOSSES.map(|it| it.0)).collect();
    html! {
        <div class="designs">
            <p role="status">{ &designs.note }</p>
            if let Some((spaces, rest)) = &designs.pool {
                <p class="quiet small">{ "The table shows the worst outcome for a large volume if these nodes or capacity drives fail at the same time." }</p>
                { table("Failures that each resiliency type survives", &columns, designs.rows.iter().map(row).collect()) }
                <Chart spec={capacity_chart(spaces, rest)} ondownload={downloads::reporter()} />
            }
        </div>
    }
}

/// The forecast is hidden rather than omitted, so that the fields keep their columns.
pub(super) fn bandwidth_html(forecast: &Forecast, is_shown: bool) -> Html {
    let row = |[name, guaranteed, after]: &[String; 3]| html! { <tr><th scope="row">{ name }</th><td>{ lab_text::unbroken(guaranteed) }</td><td>{ lab_text::unbroken(after) }</td></tr> };
    html! {
        <div class="forecast" hidden={!is_shown}>
            <p role="status">{ &forecast.note }</p>
            if !forecast.rows.is_empty() {
                { table("Guaranteed bandwidth", &["On a full port", "Guaranteed", "With one switch lost"], forecast.rows.iter().map(row).collect()) }
            }
        </div>
    }
}
