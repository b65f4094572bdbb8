//! One learner's work at one lesson: each step, each attempt, and the way into its run.

use lab_lessons::{Lesson, SolutionCost, StepResult};
use lab_text::counted;
use lab_workshop::mark::{ClassTable, Row, Rules, Tally};
use yew::prelude::*;

use super::grid::Position;
use crate::widget::table::table;

/// The title and the content of the dialog.
pub(super) fn details(
    class: &ClassTable<'_>,
    (row, column): Position,
    rules: Rules,
) -> Option<(String, Html)> {
    let (learner, lesson) = (class.learners.get(row)?, class.lessons.get(column)?);
    let Some(cell) = &learner.cells[column] else {
        let body = html! { <p>{ "This lesson was not handed in." }</p> };
        return Some((format!("{}: {}", learner.name, lesson.title), body));
    };
    let other = |row: &&Row| html! { <li>{ render_attempt(row, rules, "Open this run") }</li> };
    let body = html! {
        <div class="stack">
            <div>{ render_attempt(cell.row, rules, "Open the run") }</div>
            { for cell.row.lesson.as_ref().map(|lesson| render_steps(cell.row, lesson, rules)) }
            if !cell.others.is_empty() {
                <h3>{ "Hand-ins that do not count" }</h3>
                <ul class="stack">{ for cell.others.iter().map(other) }</ul>
            }
        </div>
    };
    let title = cell.row.lesson.as_ref().map_or(&lesson.title, |taken| &taken.title);
    Some((format!("{}: {title}", learner.name), body))
}

fn render_attempt(row: &Row, rules: Rules, label: &'static str) -> Html {
    let figures = |Tally { points, out_of, answers, right_answers, hints, solutions }| {
        let right =
            (answers > 0).then(|| format!(" · {right_answers} of {} right", counted(answers, "answer")));
        format!(
            "{points} of {}{} · {} · {}",
            counted(out_of as usize, "point"),
            right.unwrap_or_default(),
            counted(hints, "hint"),
            counted(solutions, "solution")
        )
    };
    let work = row.saved.iter().map(|it| format!("Variant {} · {} min", it.variant, it.seconds.div_ceil(60)));
    let source =
        work.chain(row.time().map(|time| format!("handed in {time} UTC"))).chain([row.place.clone()]);
    html! {
        <>
            <p><b>{ row.tally(rules.solution_cost).map_or_else(|| "No mark".to_owned(), figures) }</b></p>
            <p class="quiet small">{ source.collect::<Vec<_>>().join(" · ") }</p>
            { for row.notes.iter().map(|note| html! { <p class="lesson-note is-warn">{ note }</p> }) }
            if let Some(href) = address_of_run(row, rules) {
                <a class="button" {href} target="_blank">{ label }</a>
            }
        </>
    }
}

/// The link knows only the lesson's own cost of solutions, so a switch gives the run that of its mark.
fn address_of_run(row: &Row, rules: Rules) -> Option<String> {
    let cost = rules.solution_cost.unwrap_or(row.lesson.as_ref()?.solution_cost);
    let (name, _) = SolutionCost::NAMES.into_iter().find(|(_, it)| *it == cost)?;
    Some(format!("?solution-cost={name}{}", row.saved.as_ref()?.link().ok()?))
}

fn render_steps(row: &Row, lesson: &Lesson, rules: Rules) -> Html {
    let lesson = lesson.worded_for(row.saved.as_ref().map_or(1, |it| it.variant));
    let cost = rules.solution_cost.unwrap_or(lesson.solution_cost);
    let line = |(at, most): (usize, u32)| {
        let name = lesson.step_title(at);
        let title = html! { <th scope="row">{ format!("{}. {}", at + 1, if name.is_empty() { "Your task" } else { &name }) }</th> };
        match row.steps.get(at) {
            Some(step) => {
                html! { <tr>{ title }{ step_cells(step, most, cost, &lesson.wrong_ideas(at, step)) }</tr> }
            }
            None => html! { <tr>{ title }<td colspan="3" class="quiet">{ "Not reached" }</td></tr> },
        }
    };
    let lines = lesson.step_points().into_iter().enumerate().map(line).collect();
    table("Steps", &["Step", "Points", "Hints", "Answers and mistakes"], lines)
}

fn step_cells(step: &StepResult, most: u32, cost: SolutionCost, wrong_ideas: &[String]) -> Html {
    let hints = match (step.hints, step.is_solution_shown) {
        (0, true) => "The solution".to_owned(),
        (hints, true) => format!("{hints}, then the solution"),
        (hints, false) => hints.to_string(),
    };
    html! {
        <>
            <td>{ format!("{}\u{a0}of\u{a0}{most}", step.points(cost)) }</td>
            <td>{ hints }</td>
            <td>
                if let Some((_, true)) = step.answer { <p>{ "Answered correctly." }</p> }
                { for wrong_ideas.iter().map(|words| html! { <p>{ words }</p> }) }
                { for step.unmet_goals.iter().map(|title| html! { <p>{ format!("Not met: {title}") }</p> }) }
                if !step.is_passed { <p class="quiet">{ "This step was not passed, so only goals that the learner's own actions met earn points." }</p> }
            </td>
        </>
    }
}
