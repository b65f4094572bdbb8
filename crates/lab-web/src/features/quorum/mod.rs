//! The quorum panel: the current vote count and the what-if matrix.

mod matrix;
pub(crate) mod model;
mod vote_grid;

use lab_view::cluster::{self, ClusterView, Standing, Standstill, Vote, VoteCount, VoteReason};
use yew::prelude::*;

use crate::state::controls::wizard_buttons;
use crate::state::lab::use_lab;
use crate::state::object::ObjectRef;
use crate::state::store::Store;
use crate::state::ui::{Dialog, UiState};
use crate::state::view_model::{capitalize, member_mark};
use crate::widget::button::Button;
use crate::widget::glossary::{ASSIGNED, CURRENT, FORCED, QUORATE, QUORUM, WITNESS};
use crate::widget::status::{Mark, status};
use crate::widget::term::term;

#[component]
pub(crate) fn Quorum() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let (cluster, picker) = crate::state::controls::use_cluster_picker();
    let is_lesson = use_lab((), |lab, ()| lab.lesson.is_some());
    let Some(view) = use_lab(cluster, |lab, id| cluster::cluster(&lab.about(*id))) else {
        return html! {
            <div class="card empty">
                <h2>{ "There is no cluster yet" }</h2>
                <p>{ "Create one to see its votes. In the console:" }</p>
                <p><code>{ "New-Cluster CLUSTER1 -Node HV1, HV2" }</code></p>
                <p>{ Button::text("Start with a finished cluster", ui.callback(|ui, ()| ui.dialog = Some(Dialog::Chooser))).html() }</p>
            </div>
        };
    };
    let votes = view.votes();
    let (mark, heading, meaning) = verdict(votes);
    let may_force = votes.standing == Standing::Down(Standstill::NoQuorum) && !is_lesson;
    html! {
        <div class="stack">
            { for picker }
            <section class={classes!("verdict", mark.class())} aria-label="Quorum now">
                <p><strong>{ term("quorum verdict", &heading, meaning) }{ ": " }</strong>{ view.vote_sentence() }</p>
                <dl class="figures">
                    <div><dt>{ "Held" }</dt><dd>{ votes.held().to_string() }</dd></div>
                    <div><dt>{ "Needed" }</dt><dd>{ votes.needed().to_string() }</dd></div>
                    <div><dt>{ "All" }</dt><dd>{ votes.total().to_string() }</dd></div>
                </dl>
            </section>
            if may_force { <p>{ wizard_buttons(&ui, &["forced-start"], Some(ObjectRef::Cluster(cluster))) }</p> }
            <matrix::WhatIf />
            <section class="card">
                <h2>{ "Who votes, and why" }</h2>
                <p class="sub">{ "The assigned vote is the one that the administrator configured. The current vote is the one that counts now, and the last column explains why." }</p>
                { render_vote_table(&view) }
            </section>
            <p class="to-report"><a class="button" href="#plan-lab">{ "Plan this cluster" }</a></p>
        </div>
    }
}

/// The mark, the heading, and what the heading means.
pub(crate) fn verdict(votes: &VoteCount) -> (Mark, String, &'static str) {
    match votes.standing {
        Standing::Quorate => {
            let mark = if votes.held() < votes.total() { Mark::Warn } else { Mark::Ok };
            (mark, QUORATE.word.to_owned(), QUORATE.definition)
        }
        Standing::Forced => (Mark::Warn, "Forced".to_owned(), FORCED.definition),
        other => (other.mark(), capitalize(other.word()), QUORUM.definition),
    }
}

fn render_vote_table(view: &ClusterView) -> Html {
    let row = |name: Html,
               (mark, state): (Mark, &'static str),
               assigned: String,
               vote: Vote,
               reason: VoteReason| {
        html! {
            <tr>
                <th scope="row">{ name }</th><td>{ status(mark, state) }</td>
                <td class="number">{ assigned }</td><td class="number">{ vote.cell() }</td>
                <td class="quiet">{ reason.words() }</td>
            </tr>
        }
    };
    html! {
        <table class="table votes-table">
            <thead><tr>
                <th scope="col">{ "Voter" }</th><th scope="col">{ "State" }</th>
                <th scope="col" class="number">{ term("quorum assigned", "Assigned", ASSIGNED.definition) }</th><th scope="col" class="number">{ term("quorum current", "Current", CURRENT.definition) }</th>
                <th scope="col">{ "Why" }</th>
            </tr></thead>
            <tbody>
                { for view.nodes.iter().map(|node| {
                    row(html! { node.name.to_string() }, member_mark(node), node.assigned.to_string(), node.vote, node.reason)
                }) }
                { for view.witness.iter().map(|witness| {
                    let kind = term("quorum witness", witness.kind, WITNESS.definition);
                    let name = html! { <>{ witness.name.to_string() }{ " (" }{ kind }{ ")" }</> };
                    row(name, witness.state, String::new(), witness.vote, witness.reason)
                }) }
            </tbody>
        </table>
    }
}
