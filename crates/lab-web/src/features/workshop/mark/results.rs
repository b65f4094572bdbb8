//! The marks of a class: the trainer's choices, the table, the wrong ideas, the notes and the files.

use std::rc::Rc;

use lab_charts::Table;
use lab_incident::readiness::Readiness;
use lab_lessons::SolutionCost;
use lab_text::counted;
use lab_workshop::mark::{self, ClassTable, Counts, LessonSummary, Rules, Separator};
use yew::prelude::*;

use super::details::details;
use super::grid::{Position, grid};
use super::job::Marked;
use crate::platform::storage;
use crate::widget::button::Button;
use crate::widget::dialog::Modal;
use crate::widget::form::{outcome, save, value};

/// One of the trainer's choices. This tab keeps it over a reload, as it keeps the hand-ins.
struct Choice<T: 'static> {
    key: &'static str,
    label: &'static str,
    /// The first is the default. The position is stored, so new ones go at the end.
    options: &'static [(&'static str, T)],
}

const COUNTS: Choice<Counts> = Choice {
    key: "mark-counts",
    label: "Attempt that counts",
    options: &[("The best", Counts::Best), ("The last", Counts::Last)],
};
const COSTS: Choice<Option<SolutionCost>> = Choice {
    key: "mark-cost",
    label: "A solution costs",
    options: &[
        ("What the lesson or set specifies", None),
        ("Nothing", Some(SolutionCost::None)),
        ("Half the points of its goals, rounded up", Some(SolutionCost::Half)),
        ("All the points of its goals", Some(SolutionCost::All)),
    ],
};
const SEPARATORS: Choice<Separator> = Choice {
    key: "mark-separator",
    label: "CSV with",
    options: &[
        ("Commas", Separator::Comma),
        ("Semicolons, for Excel with decimal commas", Separator::Semicolon),
    ],
};

type Sheet = fn(&ClassTable<'_>) -> Table;

/// The button, the file and its content.
const SHEETS: [(&str, &str, Sheet); 3] = [
    ("Save the class table", "class.csv", |table| table.class_sheet_with_notes()),
    ("Save the details", "marks.csv", |table| table.details_sheet()),
    ("Save the misconceptions", "wrong-ideas.csv", |table| table.ideas_sheet()),
];

#[derive(PartialEq, Properties)]
pub(super) struct ResultsProps {
    /// `None` while marking goes on. The choices outlast that.
    pub(super) marked: Option<Rc<Marked>>,
}

#[component]
pub(super) fn Results(ResultsProps { marked }: &ResultsProps) -> Html {
    let (counts, cost, separator) =
        (use_state(|| COUNTS.load()), use_state(|| COSTS.load()), use_state(|| SEPARATORS.load()));
    let (current, opened) = (use_state_eq(|| (0, 0)), use_state_eq(|| None::<Position>));
    let saved = use_state(|| Ok(String::new()));
    let Some(marked) = marked else { return Html::default() };
    let rules = Rules { counts: *counts, solution_cost: *cost };
    let table = marked.class.table(rules);
    if table.learners.is_empty() {
        return render_notes(&table);
    }
    let save_button = |(label, file, sheet): (&'static str, &'static str, Sheet)| {
        let (marked, separator, saved) = (marked.clone(), *separator, saved.setter());
        let csv = move || mark::csv(&sheet(&marked.class.table(rules)), separator);
        Button::text(label, Callback::from(move |()| saved.set(save(file, csv().as_bytes())))).html()
    };
    let open = opened.and_then(|at| details(&table, at, rules));
    let (is_open, (title, body)) = (open.is_some(), open.unwrap_or_default());
    let (onopen, oncurrent) = (setter_callback(&opened), setter_callback(&current));
    let only_lesson = table.lessons.first().filter(|_| table.lessons.len() == 1).map(|it| it.title.as_str());
    let size =
        format!("{}, {}", counted(table.learners.len(), "learner"), counted(table.lessons.len(), "lesson"));
    html! {
        <>
            if table.has_incidents() {
                <section class="card stack">
                    <h2>{ "Ready for what" }</h2>
                    { readiness(&table.readiness_sheet()) }
                    <p class="quiet small">{ Readiness::RULE }</p>
                    <div>{ save_button(("Save the readiness", "readiness.csv", |table| table.readiness_sheet())) }</div>
                </section>
            }
            <section class="card stack">
                <div class="form-row">
                    <div class="class-title">
                        <h2>{ only_lesson.or(marked.title.as_deref()).unwrap_or("The class") }</h2>
                        <p class="quiet" role="status">{ size }</p>
                    </div>
                    { COUNTS.html(&counts) }
                    { COSTS.html(&cost) }
                </div>
                { grid(&table, *current, &oncurrent, &onopen.reform(Some)) }
                <div class="form-row">{ for SHEETS.map(save_button) }{ SEPARATORS.html(&separator) }</div>
                { outcome(&saved) }
            </section>
            { render_notes(&table) }
            { wrong_ideas(&table) }
            <Modal {title} class="class-details" open={is_open} onclose={onopen.reform(|()| None)}>{ body }</Modal>
        </>
    }
}

fn readiness(sheet: &Table) -> Html {
    let row = |cells: &Vec<String>| {
        html! { <tr><th scope="row">{ &cells[0] }</th>{ for cells[1..].iter().map(|cell| html! { <td>{ cell }</td> }) }</tr> }
    };
    let columns: Vec<&str> = sheet.header.iter().map(String::as_str).collect();
    crate::widget::table::table("Readiness by symptom", &columns, sheet.rows.iter().map(row).collect())
}

fn setter_callback<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let state = state.setter();
    Callback::from(move |value| state.set(value))
}

impl<T: Copy + PartialEq> Choice<T> {
    fn load(&self) -> T {
        let stored =
            storage::load_in_tab(self.key).and_then(|at| self.options.get(at.parse::<usize>().ok()?));
        stored.unwrap_or(&self.options[0]).1
    }

    fn html(self, state: &UseStateHandle<T>) -> Html {
        let (Self { key, label, options }, chosen) = (self, state.setter());
        let onchange = Callback::from(move |event: Event| {
            if let Some(at) = options.iter().position(|(words, _)| *words == value(&event)) {
                // Without storage, a reload loses the hand-ins too.
                let _ = storage::save_in_tab(key, &at.to_string());
                chosen.set(options[at].1);
            }
        });
        html! {
            <label>
                { label }
                <select class="field" {onchange}>
                    { for options.iter().map(|(words, option)| html! { <option selected={*option == **state}>{ *words }</option> }) }
                </select>
            </label>
        }
    }
}

fn render_notes(table: &ClassTable<'_>) -> Html {
    let notes = table.notes();
    html! {
        if !notes.is_empty() {
            <section class="card stack">
                <h2>{ "Notes" }</h2>
                <ul class="plain-list class-notes" tabindex="0" aria-label="Notes">
                    { for notes.iter().map(|note| html! { <li><b>{ note.subject() }{ ": " }</b>{ &note.text }</li> }) }
                </ul>
            </section>
        }
    }
}

fn wrong_ideas(table: &ClassTable<'_>) -> Html {
    let line = |lesson: &LessonSummary| {
        let idea = |(words, count): &(String, usize)| {
            html! { <p><b>{ format!("{count} of {}: ", lesson.marked) }</b>{ words }</p> }
        };
        html! {
            <tr>
                <th scope="row">{ &lesson.title }</th>
                <td class="number">{ lesson.percent().map(|share| format!("{share} %")).unwrap_or_default() }</td>
                <td>
                    { lesson.wrong_ideas.first().map_or_else(|| html! { <p class="quiet">{ "There were no wrong answers or known mistakes." }</p> }, idea) }
                    if let [_, others @ ..] = &lesson.wrong_ideas[..] {
                        if !others.is_empty() {
                            <details><summary>{ counted(others.len(), "other") }</summary>{ for others.iter().map(idea) }</details>
                        }
                    }
                </td>
            </tr>
        }
    };
    html! {
        if table.lessons.iter().any(|lesson| lesson.marked > 0) {
            <section class="card stack">
                <h2>{ "What went wrong" }</h2>
                <table class="table class-ideas">
                    <thead><tr><th scope="col">{ "Lesson" }</th><th scope="col" class="number">{ "Average" }</th><th scope="col">{ "Most common misconception" }</th></tr></thead>
                    <tbody>{ for table.lessons.iter().filter(|lesson| lesson.marked > 0).map(line) }</tbody>
                </table>
            </section>
        }
    }
}
