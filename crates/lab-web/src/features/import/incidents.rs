//! The list of incidents to choose from, and a summary of the whole log.

use lab_import::story::{Harm, Incident};
use lab_text::{counted, grouped};
use yew::prelude::*;

use super::log::focus_list;
use super::page::{Import, choose_incident};
use super::{State, button, points};
use crate::widget::status::{Mark, dot};

const INCIDENTS_PER_PAGE: usize = 5;

pub(super) fn list(state: &State) -> Html {
    let import = &state.import;
    let all: Vec<_> = import.incidents.iter().enumerate().collect();
    let (shown, pager) = state.pages.of("Incidents", &all, INCIDENTS_PER_PAGE);
    let choice = |which: Option<usize>, mark: Mark, title: &str, detail: String| {
        html! {
            <button type="button" class="own-pick" aria-current={(import.chosen == which).then_some("true")} onclick={move |_| choose_incident(which)}>
                { dot(mark) }<strong>{ title }</strong><span class="quiet small">{ detail }</span>
            </button>
        }
    };
    let incident = |&(at, it): &(usize, &Incident)| {
        let detail = format!("{}\n{}", it.harm.words(), it.from.period(it.until));
        html! { <li>{ choice(Some(at), harm_mark(it.harm), &it.title, detail) }</li> }
    };
    html! {
        <section class="card stack own-incidents">
            <h2>{ counted(all.len(), "incident") }if all.len() > 1 { { ", worst first" } }</h2>
            <ol>{ for shown.iter().map(incident) }</ol>
            { pager }
            if !import.viewer.log.is_empty() {
                <div class="own-whole">{ choice(None, Mark::Off, "The whole log", counted(import.viewer.log.len(), "line")) }</div>
                <div>{ button("Go to the lines", focus_list).html() }</div>
            }
        </section>
    }
}

pub(super) fn summary(import: &Import) -> Html {
    let log = &import.viewer.log;
    let (title, advice) = if import.incidents.is_empty() {
        (
            "No incident was recognised",
            "An incident may still have occurred. Start with the errors and warnings below.",
        )
    } else {
        ("Overview", "Choose an incident to see its cause and a simulation of it.")
    };
    let figure = |name: &str, value: String| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> };
    html! {
        <section class="card stack">
            <h2>{ title }</h2>
            <dl class="figures">
                { figure("Lines", grouped(log.len() as u64)) }
                { figure("Recognised events", grouped(import.findings.events.len() as u64)) }
                { figure("Other errors and warnings", grouped(import.viewer.unknown_lines() as u64)) }
            </dl>
            <p>{ advice }</p>
            { points("What is missing", &import.story.missing) }
        </section>
    }
}

fn harm_mark(harm: Harm) -> Mark {
    if harm >= Harm::NodeLost {
        Mark::Bad
    } else if harm >= Harm::Warning {
        Mark::Warn
    } else {
        Mark::Ok
    }
}
