//! The exercise: read the files of a simulated incident, name its cause, and see the truth.

use lab_rehearsal::Autopsy as Incident;
use yew::prelude::*;

use super::{State, button, open_lab, primary, read_state, save, save_outcome, search, switch, write_state};
use crate::state::prose::Prose;
use crate::widget::form::outcome;

const LINES_PER_PAGE: usize = 300;

pub(super) struct Autopsy {
    seed: u32,
    incident: Incident,
    work: Work,
}

/// What the learner has done.
#[derive(Default)]
struct Work {
    file: usize,
    query: String,
    what: Option<usize>,
    suspect: Option<usize>,
    hint: &'static str,
    is_answered: bool,
}

/// Keeps the learner's work if this incident is already open.
pub(super) fn begin(seed: u32) {
    write_state(|state| {
        if state.autopsy.as_ref().is_none_or(|it| it.seed != seed) {
            state.autopsy =
                Incident::of(seed).ok().map(|incident| Autopsy { seed, incident, work: Work::default() });
            state.pages.clear();
        }
    });
}

fn update_work(how: impl FnOnce(&mut Work)) {
    write_state(|state| state.autopsy.as_mut().map(|it| how(&mut it.work)));
}

fn answer(state: &mut State) {
    let Some(Autopsy { work, .. }) = &mut state.autopsy else { return };
    if work.what.is_none() || work.suspect.is_none() {
        work.hint = "Choose what happened and where.";
        return;
    }
    work.is_answered = true;
    state.focus.set(Some("own-verdict"));
}

pub(super) fn view(state: &State) -> Html {
    let Some(autopsy) = &state.autopsy else { return Html::default() };
    html! {
        <>
            <p class="lead">{ "A colleague saved these files during the incident. Find its cause in them." }</p>
            <section class="card ticket">{ Prose::default().text(&autopsy.incident.ticket) }</section>
            { render_evidence(state, autopsy) }
            if autopsy.work.is_answered { { render_solution(autopsy) } } else { { render_form(autopsy) } }
        </>
    }
}

fn render_evidence(state: &State, Autopsy { incident, work, .. }: &Autopsy) -> Html {
    let Some((name, text)) = incident.files.get(work.file) else { return Html::default() };
    let query = work.query.trim().to_lowercase();
    let tab = |(at, (name, text)): (usize, &(String, String))| {
        let label = if query.is_empty() {
            name.clone()
        } else {
            format!("{name} ({})", matching_lines(text, &query).len())
        };
        let open = move || {
            write_state(|state| state.pages.clear());
            update_work(|work| work.file = at);
        };
        switch(button(&label, open), at == work.file)
    };
    let lines = matching_lines(text, &query);
    let (shown, pager) = state.pages.of("Lines", &lines, LINES_PER_PAGE);
    let file = (name.clone(), text.clone());
    html! {
        <section class="card stack">
            <div class="card-head">
                <h2>{ "The simulated files" }</h2>
                <div class="own-tools">
                    { search("Search all files", &work.query, |state, text| if let Some(it) = &mut state.autopsy { it.work.query = text }) }
                    { button("Save this file", move || save(&file.0, &file.1)).html() }
                </div>
            </div>
            { save_outcome(state) }
            <div class="own-tools" role="group" aria-label="Files">{ for incident.files.iter().enumerate().map(tab) }</div>
            <pre key={format!("{name} {}", shown.first().map_or(0, |line| line.0))} class="sample own-lines" tabindex="0" role="group" aria-label={name.clone()}>
                if shown.is_empty() { { "No line of this file matches your search." } }
                { for shown.iter().map(|(number, line)| html! { <span data-line={number.to_string()}>{ *line }</span> }) }
            </pre>
            { pager }
        </section>
    }
}

/// The lines that hold a lower-case text, with their numbers.
fn matching_lines<'a>(text: &'a str, query: &str) -> Vec<(u32, &'a str)> {
    (1..).zip(text.lines()).filter(|(_, line)| line.to_lowercase().contains(query)).collect()
}

fn render_form(Autopsy { incident, work, .. }: &Autopsy) -> Html {
    let radio = |name: &'static str, words: &str, checked: bool, onchange: Callback<Event>| {
        html! { <label class="check"><input type="radio" {name} {checked} {onchange} />{ words }</label> }
    };
    let choices = incident.choices.iter().enumerate().map(|(at, it)| {
        radio(
            "what",
            &it.title,
            work.what == Some(at),
            Callback::from(move |_| update_work(|work| work.what = Some(at))),
        )
    });
    let suspects = incident.suspects.iter().enumerate().map(|(at, name)| {
        radio(
            "where",
            name,
            work.suspect == Some(at),
            Callback::from(move |_| update_work(|work| work.suspect = Some(at))),
        )
    });
    html! {
        <section class="card stack">
            <h2>{ "Your answer" }</h2>
            <div class="workbench">
                <fieldset><legend>{ "What was the cause?" }</legend>{ for choices }</fieldset>
                <fieldset><legend>{ "Where?" }</legend>{ for suspects }</fieldset>
            </div>
            <div class="own-tools">{ primary(button("Check my answer", || write_state(answer))) }{ outcome(&Err(work.hint.into())) }</div>
        </section>
    }
}

fn render_solution(Autopsy { seed, incident, work }: &Autopsy) -> Html {
    let suspect = work.suspect.and_then(|at| incident.suspects.get(at)).cloned().unwrap_or_default();
    let chosen = work.what.and_then(|at| incident.choices.get(at));
    let (is_what, is_where) =
        (chosen.is_some_and(|it| it.name == incident.cause), incident.targets.contains(&suspect));
    let verdict = match (is_what, is_where) {
        (true, true) => "You found the cause",
        (true, false) => "Right failure, wrong location",
        (false, true) => "Right location, wrong failure",
        (false, false) => "The cause was something else",
    };
    let (what, mut prose) = (chosen.map_or("", |it| &it.title), Prose::default());
    let open = || {
        read_state(|state| state.autopsy.as_ref().map(|it| it.incident.session.clone()))
            .into_iter()
            .for_each(open_lab)
    };
    html! {
        <section class={classes!("card", "stack", "own-question", (is_what && is_where).then_some("is-answered"))}>
            <h2 id="own-verdict" tabindex="-1">{ verdict }</h2>
            <p class="quiet">{ format!("Your answer: {} ({suspect}).", what.trim_end_matches('.')) }</p>
            <div><h3>{ "What really happened" }</h3>{ for incident.truth.iter().map(|it| prose.text(it)) }</div>
            <div class="own-tools">
                <a class="button primary" href={format!("#autopsy-{}", seed.wrapping_add(1))}>{ "Next incident" }</a>
                { button("Open the run", open).html() }
            </div>
        </section>
    }
}
