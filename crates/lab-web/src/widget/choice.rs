//! The cluster's choice of a node, as a table of node × rule.

use lab_view::choice::{Candidate, Choice};
use yew::prelude::*;

use super::status::{Mark, status};
use super::table::table;

/// The outcome and the table. The chosen node comes first, so that it is visible among 64.
pub(crate) fn choice(choice: &Choice) -> Html {
    let has_memory = choice.nodes.iter().any(|node| node.free.is_some());
    let mut columns = vec!["Node"];
    columns.extend(&choice.rules);
    columns.extend(has_memory.then_some("Free memory"));
    let (chosen, others): (Vec<_>, Vec<_>) = choice.nodes.iter().partition(|node| node.is_chosen);
    let rows = chosen.into_iter().chain(others).map(|node| render_candidate(node, has_memory));
    html! {
        <div class="choice">
            <p>{ &choice.sentence }</p>
            { table("Nodes and rules", &columns, rows.collect()) }
        </div>
    }
}

fn render_candidate(node: &Candidate, has_memory: bool) -> Html {
    let verdict = |met: &Option<bool>| match met {
        Some(true) => status(Mark::Ok, "yes"),
        Some(false) => status(Mark::Bad, "no"),
        None => html! { <span class="quiet">{ "ruled out" }</span> },
    };
    html! {
        <tr class={classes!(node.is_chosen.then_some("is-shown"))}>
            <th scope="row">{ &node.name }</th>
            { for node.met.iter().map(|met| html! { <td>{ verdict(met) }</td> }) }
            if has_memory { <td>{ node.free.map_or_else(|| "–".to_owned(), |free| lab_text::bytes(free.0)) }</td> }
        </tr>
    }
}
