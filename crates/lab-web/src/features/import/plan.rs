//! The plan: its open questions, and every value with its origin and a field to correct it.

use lab_import::inventory::Problem;
use lab_rehearsal::plan::{Entry, Origin};
use yew::prelude::*;

use super::page::{Correction, Import, correct};
use super::{State, button, cite, points, search, switch, write_state};
use crate::widget::form::value;

const OBJECTS_PER_PAGE: usize = 10;

pub(super) fn questions(import: &Import) -> Html {
    let asked = import.plan.entries.iter().filter_map(|entry| Some((entry, entry.question.as_ref()?)));
    asked.map(|(entry, words)| render_question(import, entry, words)).collect()
}

fn render_question(import: &Import, entry: &Entry, words: &str) -> Html {
    let is_answered = entry.origin == Origin::Corrected;
    let answer = |choice: &String| {
        let (of, value) = (entry.clone(), choice.clone());
        switch(button(choice, move || correct(&of, value.clone())), is_answered && entry.value == *choice)
    };
    html! {
        <section class={classes!("card", "stack", "own-question", is_answered.then_some("is-answered"))}>
            <h2>{ words }</h2>
            <div class="own-tools" role="group" aria-label={words.to_owned()}>
                if entry.choices.is_empty() { { render_field(import, entry) } } else { { for entry.choices.iter().map(answer) } }
                if let Origin::Assumed(why) = &entry.origin { <p class="quiet">{ why }</p> }
            </div>
            { for render_refusal(import, entry) }
        </section>
    }
}

pub(super) fn tables(state: &State) -> Html {
    let import = &state.import;
    let (all, query) = (&import.plan.entries, import.query.trim().to_lowercase());
    let objects: Vec<&[Entry]> = all
        .chunk_by(|a, b| (a.section, &a.thing) == (b.section, &b.thing))
        .filter(|entries| entries[0].thing.to_lowercase().contains(&query))
        .filter(|entries| entries.iter().any(|entry| is_wanted(import, entry)))
        .collect();
    let read = all.iter().filter(|it| matches!(it.origin, Origin::Read(_))).count();
    let assumed = all.iter().filter(|it| matches!(it.origin, Origin::Assumed(_))).count();
    let contradicted = all.iter().filter(|it| !it.others.is_empty()).count();
    let onchange = |_| write_state(|state| state.import.only_doubts ^= true);
    html! {
        <>
            { wrong_now(state) }
            <div class="own-tools">
                { search("Find by name", &import.query, |state, text| state.import.query = text) }
                <label class="check"><input type="checkbox" checked={import.only_doubts} {onchange} />{ "Only what is uncertain" }</label>
                <p class="quiet own-end">{ format!("Values: {read} read, {assumed} assumed, {contradicted} contradicted") }</p>
            </div>
            if objects.is_empty() { <p class="card" role="status">{ "Nothing matches." }</p> }
            <>{ for objects.chunk_by(|a, b| a[0].section == b[0].section).map(|objects| render_section(state, objects)) }</>
            { notes(state, "What could not be read", &import.findings.inventory.unread) }
            { notes(state, "What follows from the files", &import.findings.inventory.follows) }
        </>
    }
}

fn wrong_now(state: &State) -> Html {
    const TITLE: &str = "What is wrong now";
    let findings = &state.import.findings;
    if findings.inventory.rows.is_empty() {
        return Html::default();
    }
    let (shown, pager) = state.pages.of(TITLE, &state.import.wrong_now, OBJECTS_PER_PAGE);
    let item = |problem: &Problem| {
        let sources = problem.sources.iter().map(|source| cite(findings, source));
        html! { <li><strong>{ &problem.sentence }</strong>{ " " }{ problem.advice }{ for sources }</li> }
    };
    html! {
        <section class="card stack">
            <div class="card-head"><h2>{ TITLE }</h2>{ pager }</div>
            if shown.is_empty() {
                <p>{ "The checks found nothing wrong in the files." }</p>
            } else {
                <ul class="points">{ for shown.iter().map(item) }</ul>
            }
            if let Some(gaps) = &state.import.not_checked { <p class="quiet">{ gaps }</p> }
        </section>
    }
}

pub(super) fn notes(state: &State, title: &'static str, sentences: &[String]) -> Html {
    let (shown, pager) = state.pages.of(title, sentences, OBJECTS_PER_PAGE);
    html! { if !shown.is_empty() { <div class="card stack">{ points(title, shown) }{ pager }</div> } }
}

fn is_wanted(import: &Import, entry: &Entry) -> bool {
    !import.only_doubts || !entry.others.is_empty() || !matches!(entry.origin, Origin::Read(_))
}

fn render_section(state: &State, objects: &[&[Entry]]) -> Html {
    let (import, title) = (&state.import, objects[0][0].section);
    let (shown, pager) = state.pages.of(title, objects, OBJECTS_PER_PAGE);
    let row = |entries: &&[Entry]| {
        let cells =
            entries.iter().filter(|entry| is_wanted(import, entry)).map(|entry| render_cell(import, entry));
        html! { <tr><th scope="row">{ &entries[0].thing }</th><td><div class="own-values">{ for cells }</div></td></tr> }
    };
    html! {
        <section class="card">
            <div class="card-head"><h2>{ title }</h2>{ pager }</div>
            <table class="table own-plan" aria-label={title}><tbody>{ for shown.iter().map(row) }</tbody></table>
        </section>
    }
}

fn render_cell(import: &Import, entry: &Entry) -> Html {
    let origin = match &entry.origin {
        Origin::Read(source) => cite(&import.findings, source),
        Origin::Assumed(why) => {
            html! { <details class="origin is-assumed"><summary>{ "Assumed" }</summary>{ why }</details> }
        }
        Origin::Corrected => html! { <p class="origin">{ "Set by you" }</p> },
    };
    let others = entry.others.iter().map(|(other, source)| {
        html! { <><p class="own-problem small">{ format!("Contradicted: {other}") }</p>{ cite(&import.findings, source) }</> }
    });
    html! {
        <div>
            <label><span class="small">{ entry.label }</span>{ render_field(import, entry) }</label>
            { origin }{ for others }<>{ for render_refusal(import, entry) }</>
        </div>
    }
}

fn render_field(import: &Import, entry: &Entry) -> Html {
    let refused = import.correction(entry).filter(|it| it.refused.is_some());
    let (label, of) = (format!("{} of {}", entry.label, entry.thing), entry.clone());
    let onchange = move |event: Event| correct(&of, value(&event));
    if entry.choices.is_empty() {
        let editing = import.editing.as_ref().filter(|it| it.is_for(entry));
        let text = editing.or(refused).map_or(&entry.value, |it| &it.value).clone();
        let of = entry.clone();
        let oninput = move |event: InputEvent| {
            let editing = Correction { of: of.clone(), value: value(&event), refused: None };
            write_state(|state| state.import.editing = Some(editing));
        };
        return html! { <input class="field" aria-label={label} aria-invalid={refused.map(|_| "true")} spellcheck="false" value={text} {oninput} {onchange} /> };
    }
    // An option that was once picked ignores its attribute, so the options are rebuilt for each value.
    let option =
        |it: &String| html! { <option value={it.clone()} selected={*it == entry.value}>{ it }</option> };
    let unlisted = Some(&entry.value).filter(|it| !entry.choices.contains(it));
    html! {
        <select class="field" aria-label={label} {onchange}>
            <key={format!("{} {}", entry.value, refused.map_or("", |it| &it.value))}>{ for entry.choices.iter().chain(unlisted).map(option) }</>
        </select>
    }
}

fn render_refusal(import: &Import, entry: &Entry) -> Option<Html> {
    let why = import.correction(entry)?.refused.as_ref()?;
    Some(html! { <p class="own-problem small" role="alert">{ why }</p> })
}
