//! What an exam shows in place of the lesson's card. Its questions and its report fill the window, because they have no lab.

use std::rc::Rc;

use lab_lessons::exam::SkillResult;
use lab_lessons::{Card, Phase, Question, course};
use yew::prelude::*;

use super::lesson_state::{LessonState, Request};
use super::source::CardSource;
use super::to_reason;
use crate::state::course::lesson::LessonHandle as _;
use crate::state::course::lesson_set;
use crate::state::page::Page;
use crate::state::prose::Prose;
use crate::state::ui::{Dialog, UiState};
use crate::widget::button::{Button, Weight};
use crate::widget::question::{points, words};

/// `None` for a lesson, and for a task of an exam.
pub(super) fn sheet(page: &Page, state: &Rc<LessonState>, card: &Card) -> Option<Html> {
    let lesson = Some(state.lesson()).filter(|lesson| lesson.is_exam)?;
    let (step, steps) = card.step;
    let (done, body) = match (card.phase, &card.question) {
        (Phase::Asking, Some(asked)) => (step, render_question(page, state, card, asked)),
        (Phase::Summary, _) => (steps, render_report(page, state, card)),
        _ => return None,
    };
    let list = lesson_set::place_of(&lesson).map_or_else(|| "#learn".to_owned(), |place| place.list());
    Some(html! {
        <section id="lesson" class="exam" aria-label="Exam">
            <header>
                <h1>{ state.title() }</h1>
                if done < steps { <p>{ format!("Step {} of {steps}", step + 1) }</p> }
                <a class="button plain" href={list}>{ "All lessons" }</a>
                <progress max={steps.to_string()} value={done.to_string()} aria-label="Steps done"></progress>
            </header>
            <div class="exam-card" key={done}>{ body }</div>
        </section>
    })
}

/// Asks first, because a skipped task is gone.
pub(super) fn skip_button(page: &Page, state: &Rc<LessonState>, card: &Card) -> Html {
    let (page, held, step) = (page.clone(), state.clone(), card.step.0);
    let onpress = Callback::from(move |()| apply_in_step(&page, &held, step, &[Request::Skip]));
    html! {
        if state.lesson().is_exam {
            <details class="exam-skip">
                <summary class="button">{ "Skip this task…" }</summary>
                <p>{ "It will earn no points, and you cannot come back to it later." }</p>
                { Button::text("Skip it", onpress).html() }
            </details>
        }
    }
}

/// A second press may come before the next step is drawn, and must not count for that one.
fn apply_in_step(page: &Page, state: &LessonState, step: usize, requests: &[Request]) {
    let is_current = state.attempt.borrow().results().len() == step + 1;
    let apply = |request: &Request| page.lab.write(|lab| state.apply(lab, *request));
    page.ui.write(UiState::close_passing_notices);
    if is_current && let Err(reason) = requests.iter().try_for_each(apply) {
        page.ui.write(|ui| ui.refuse(&reason));
    }
}

/// Choosing and confirming are two acts, because there is only one try.
fn render_question(page: &Page, state: &Rc<LessonState>, card: &Card, asked: &Question) -> Html {
    let hand_in = Button { weight: Weight::Plain, ..hand_in_button(page) };
    let (page, state, (step, steps)) = (page.clone(), state.clone(), card.step);
    let onpress = Callback::from(move |()| match ticked_choice() {
        Some(choice) => apply_in_step(&page, &state, step, &[Request::Pick(choice), Request::Advance]),
        None => page.ui.write(|ui| ui.refuse(&to_reason("Choose an answer first."))),
    });
    let choice = |(at, (text, _)): (usize, &(String, String))| {
        html! { <label><input type="radio" name="exam-choice" value={at.to_string()} /><span>{ words(text) }</span></label> }
    };
    let label = if step + 1 < steps { "Answer and continue" } else { "Answer and finish" };
    html! {
        <>
            <h2 id="lesson-title" tabindex="-1">{ if card.title.is_empty() { "Question" } else { &card.title } }</h2>
            { Prose::default().text(&card.text) }
            <fieldset class="exam-choices">
                <legend>{ words(&asked.asks) }</legend>
                { for asked.choices.iter().enumerate().map(choice) }
            </fieldset>
            <p class="exam-tools">
                { Button { weight: Weight::Primary, once: true, class: "large", ..Button::text(label, onpress) }.html() }
                <span class="quiet">{ "You cannot change your answer later." }</span>
                <span class="grow"></span>
                { hand_in.html() }
            </p>
        </>
    }
}

fn hand_in_button(page: &Page) -> Button {
    Button::text("Hand in", page.ui.callback(|ui, ()| ui.dialog = Some(Dialog::HandIn)))
}

fn ticked_choice() -> Option<usize> {
    let ticked = gloo::utils::document().query_selector(".exam-choices :checked").ok()??;
    ticked.get_attribute("value")?.parse().ok()
}

fn render_report(page: &Page, state: &LessonState, card: &Card) -> Html {
    let attempt = state.attempt.borrow();
    let titles: Vec<(&str, String)> = course::lessons().map(|(name, lesson)| (name, lesson.title)).collect();
    let skills = attempt.results_by_skill();
    let wrong = skills.iter().flat_map(|it| &it.misses).flat_map(|it| &it.answer).map(wrong_answer);
    let misses: Vec<Html> = wrong.chain(attempt.skipped_tasks().into_iter().map(skipped_task)).collect();
    let answered = attempt.rightly_answered().into_iter().map(right_answer);
    let right: Vec<Html> = answered.chain(attempt.solved_tasks().into_iter().map(solved_task)).collect();
    let commands = if state.owner.is_some() { page.lab.read(super::last_commands) } else { Vec::new() };
    html! {
        <>
            <h2 id="lesson-title" tabindex="-1">{ format!("Your result: {}", points((card.points, attempt.lesson.points()))) }</h2>
            { Prose::default().text(&card.text) }
            <ul class="exam-skills" aria-label="Result by skill">{ for skills.iter().map(|it| render_skill(it, &titles)) }</ul>
            { super::resume::warning_of_loss() }
            <p class="exam-tools">
                { hand_in_button(page).html() }
                // Another exam would not count for the set.
                if lesson_set::place_of(&attempt.lesson).is_none() { <a class="button" href="#exam">{ "Take another exam" }</a> }
            </p>
            if !misses.is_empty() {
                <h3>{ "What you missed" }</h3>
                <ul class="exam-answers">{ for misses }</ul>
            }
            if !right.is_empty() {
                <h3>{ "What you got right" }</h3>
                <ul class="exam-answers">{ for right }</ul>
            }
            if !commands.is_empty() {
                <h3>{ "Commands of the last task" }</h3>
                <ul class="exam-answers">{ for commands.into_iter().map(|it| html! { <li><code>{ it }</code></li> }) }</ul>
            }
        </>
    }
}

/// `titles` are those of the course's lessons, by name.
fn render_skill(result: &SkillResult, titles: &[(&str, String)]) -> Html {
    let SkillResult { skill, points: (earned, possible), misses } = result;
    let link = |(name, title): &(&str, String)| {
        let miss = misses.iter().find(|miss| miss.lesson.split('/').next() == Some(name))?;
        Some(html! { <a href={format!("#lesson-{}", miss.lesson)}>{ title }</a> })
    };
    let links: Vec<Html> = titles.iter().filter_map(link).collect();
    html! {
        <li>
            <strong>{ if skill.is_empty() { "No skill named" } else { skill } }</strong>
            <progress max={possible.max(&1).to_string()} value={earned.to_string()} aria-hidden="true"></progress>
            <span class="quiet">{ points(result.points) }</span>
            if !links.is_empty() { <p><span class="quiet">{ "To practise:" }</span>{ for links }</p> }
        </li>
    }
}

fn right_answer(Question { asks, choices, right }: &Question) -> Html {
    html! {
        <li>
            <p>{ words(asks) }</p>
            <p><strong>{ "Your answer: " }</strong>{ words(&choices[*right].0) }</p>
        </li>
    }
}

fn wrong_answer((Question { asks, choices, right }, chosen): &(Question, usize)) -> Html {
    html! {
        <li>
            <p>{ words(asks) }</p>
            <p class="quiet">{ "You chose “" }{ words(choices[*chosen].0.trim_end_matches('.')) }{ "”. " }{ words(&choices[*chosen].1) }</p>
            <p><strong>{ "Right answer: " }</strong>{ words(&choices[*right].0) }</p>
        </li>
    }
}

fn solved_task(title: String) -> Html {
    html! { <li><p><strong>{ "Solved. " }</strong>{ title }</p></li> }
}

fn skipped_task((title, explanation): (String, String)) -> Html {
    html! {
        <li>
            <p><strong>{ "Skipped. " }</strong>{ title }</p>
            if !explanation.is_empty() { <p><span class="quiet">{ "Explanation of the solution: " }</span>{ explanation }</p> }
        </li>
    }
}
