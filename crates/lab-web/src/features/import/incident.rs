//! An incident explained: its cause, the lines behind each statement, and the lab's own run beside it.

use lab_import::events::Time;
use lab_import::story::{Claim, Confidence, Lead, Story};
use lab_import::{Findings, Source};
use yew::prelude::*;

use super::page::{Import, start_pending_work};
use super::{State, button, incidents, jobs, log, open_lab, points, source_text};
use crate::widget::table::table;

const ROWS_PER_PAGE: usize = 40;
const CLAIMS_PER_PAGE: usize = 8;
const MAX_LINES: usize = 20;

pub(super) fn view(state: &State) -> Html {
    let import = &state.import;
    let has_story =
        import.chosen.is_some() || !import.story.causes.is_empty() || !import.story.claims.is_empty();
    html! {
        <>
            <div class="own-night">
                if !import.incidents.is_empty() { { incidents::list(state) } }
                { if has_story { explanation(state, &import.findings, &import.story) } else { incidents::summary(import) } }
            </div>
            if !import.leads.is_empty() { { errors_to_read_first(import) } }
            { log::view(state) }
            if !import.findings.events.is_empty() {
                <section class="card stack own-timeline">
                    if import.can_replay() { <h2>{ "Your incident compared with the simulation" }</h2>{ render_comparison(import) } } else { <h2>{ "Recognised events" }</h2> }
                    { render_timeline(state) }
                </section>
            }
        </>
    }
}

fn errors_to_read_first(import: &Import) -> Html {
    let lead = |it: &Lead| {
        html! {
            <li class="own-claim">
                <span class="own-sure is-likely">{ "Lead" }</span>
                <div><p>{ &it.sentence }</p><div class="origin">{ render_source_link(&import.findings, &it.source) }</div></div>
            </li>
        }
    };
    html! {
        <section class="card stack">
            <div><h2>{ "Errors to read first" }</h2><p class="sub">{ Lead::CAUTION }</p></div>
            <ol>{ for import.leads.iter().map(lead) }</ol>
        </section>
    }
}

fn render_comparison(import: &Import) -> Html {
    match &import.replay {
        Some(Ok(replay)) => {
            html! {
                <>
                    if replay.differences.is_empty() { <p>{ "The lab found no difference between the simulation and your files." }</p> }
                    { points("Where the simulation differs", &replay.differences) }
                    <p class="quiet">{ "An empty cell below does not always mean a difference, because your cluster and the lab log different details." }</p>
                    <div>{ button("Open the simulation", open_run).html() }</div>
                </>
            }
        }
        other => jobs::placeholder(other, start_pending_work),
    }
}

fn open_run() {
    let run = super::read_state(|state| Some(state.import.replay.as_ref()?.as_ref().ok()?.session.clone()));
    run.into_iter().for_each(open_lab);
}

fn explanation(state: &State, findings: &Findings, story: &Story) -> Html {
    let list = |title: &'static str, claims: Vec<(&Claim, Option<Time>)>| {
        let (shown, pager) = state.pages.of(title, &claims, CLAIMS_PER_PAGE);
        html! { if !shown.is_empty() { <div><h3>{ title }</h3><ol>{ for shown.iter().map(|&(it, at)| render_claim(findings, it, at)) }</ol>{ pager }</div> } }
    };
    let (causes, work) = story.causes_and_work();
    let [causes, work] = [causes, work].map(|list| list.into_iter().map(|it| (&it.claim, Some(it.from))));
    let (earlier, later) = story.claims.iter().map(|it| (it, None)).partition(|(it, _)| it.is_before_cause());
    html! {
        <section class="card stack">
            <h2>{ "What the files show" }</h2>
            <div class="own-cause">
                if story.causes.is_empty() { <p>{ "These events do not identify a cause." }</p> }
                { list("The first cause", causes.clone().take(1).collect()) }
                <p>{ story.quorum_sentence() }</p>
            </div>
            { list("Further causes", causes.skip(1).collect()) }
            { list("Planned work", work.collect()) }
            { list("What followed", later) }
            { list("What came before", earlier) }
            { points("What is missing", &story.missing) }
        </section>
    }
}

fn quote(findings: &Findings, source: &Source) -> Html {
    html! { <p>{ render_source_link(findings, source) }<code>{ &source.text }</code></p> }
}

fn render_source_link(findings: &Findings, source: &Source) -> Html {
    let (label, source) = (source_text(findings, source), source.clone());
    html! { <button type="button" class="as-link" title="Show in the log" onclick={move |_| log::jump_to(&source)}>{ label }</button> }
}

fn render_claim(findings: &Findings, claim: &Claim, at: Option<Time>) -> Html {
    let (class, word) = match claim.confidence {
        Confidence::Shown => ("own-sure", "Shown"),
        Confidence::Likely => ("own-sure is-likely", "Likely"),
    };
    let lines = claim.facts.iter().take(MAX_LINES).filter_map(|at| findings.events.get(*at));
    let lines = lines.map(|fact| quote(findings, &fact.source));
    let summary = match claim.facts.len() {
        1 => "The supporting log line".to_owned(),
        count if count > MAX_LINES => format!("The first {MAX_LINES} of {count} supporting log lines"),
        count => format!("The {count} supporting log lines"),
    };
    html! {
        <li class="own-claim">
            <span {class}>{ word }</span>
            <div>
                <p>{ &claim.sentence }</p>
                if let Some(at) = at.filter(|at| at.is_known()) { <p class="quiet small">{ at.spoken() }</p> }
                if !claim.facts.is_empty() { <details class="origin"><summary>{ summary }</summary>{ for lines }</details> }
            </div>
        </li>
    }
}

/// Without a run of the lab it shows the facts alone.
fn render_timeline(state: &State) -> Html {
    let findings = &state.import.findings;
    let facts =
        state.import.incident().map_or_else(|| (0..findings.events.len()).collect(), |it| it.facts.clone());
    let has_run = matches!(state.import.replay, Some(Ok(_)));
    let rows: Vec<_> = match &state.import.replay {
        Some(Ok(replay)) => {
            let own = replay
                .pairs
                .iter()
                .filter(|pair| pair.fact.is_none_or(|at| facts.binary_search(&at).is_ok()));
            own.map(|pair| (pair.at, pair.fact, pair.lab.as_deref())).collect()
        }
        Some(Err(_)) | None => facts.into_iter().map(|at| (findings.events[at].at, Some(at), None)).collect(),
    };
    let (shown, pager) = state.pages.of("Timeline", &rows, ROWS_PER_PAGE);
    let row = |&(at, fact, lab): &(Time, Option<usize>, Option<&str>)| {
        let time = if at.is_known() { at.to_string() } else { "No time".into() };
        let (day, clock) = time.split_once('T').unwrap_or(("", &time));
        html! {
            <tr>
                <th scope="row">{ clock.replace('Z', " UTC") }<p class="origin">{ day }</p></th>
                <td>if let Some(fact) = fact.and_then(|at| findings.events.get(at)) { { fact.sentence() }<div class="origin">{ render_source_link(findings, &fact.source) }</div> }</td>
                if has_run { <td>{ for lab }</td> }
            </tr>
        }
    };
    let columns: &[&str] =
        if has_run { &["Time", "In your files", "In the lab"] } else { &["Time", "In your files"] };
    html! { <>{ pager }{ table("Timeline", columns, shown.iter().map(row).collect()) }</> }
}
