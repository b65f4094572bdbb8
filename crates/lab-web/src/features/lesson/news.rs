//! What a screen reader says when a lesson moves on. It is plain text, because a screen reader may leave out the buttons
//! of the terms in a paragraph that changes.

use lab_lessons::markup::plain;
use lab_lessons::{Card, Phase, Question};
use yew::prelude::*;

use crate::widget::announcement::announcement;

/// The live region that tells what has changed since the card before. `revision` changes with each act in the pane.
#[hook]
pub(super) fn use_news(card: Option<&Card>, revision: u32, is_exam: bool) -> Html {
    let (before, news) = (use_mut_ref(|| (None::<Card>, revision)), use_mut_ref(|| (0, String::new())));
    let ((before, revision_before), news) =
        (before.replace((card.cloned(), revision)), &mut *news.borrow_mut());
    let text = match before.as_ref().zip(card) {
        Some((before, card)) if before.step == card.step => match (before.phase, card.phase) {
            (Phase::Asking, Phase::Asking) if revision != revision_before => verdict(card),
            (Phase::Asking, Phase::Doing) => goals(card),
            // An exam keeps its verdicts until the end.
            (Phase::Asking, Phase::Passed) if !is_exam => verdict(card),
            (Phase::Doing, Phase::Doing) => reached_goals(before, card) + &new_help(before, card),
            (Phase::Doing, Phase::Passed) => reached_goals(before, card) + ending(card),
            (Phase::Passed, Phase::Summary) => {
                format!("The lesson is done, with {}.", lab_text::counted(card.points as usize, "point"))
            }
            _ => String::new(),
        },
        _ => String::new(),
    };
    // Old news would mislead somebody who reads the pane.
    if before.as_ref().map(|it| (it.step, &it.reply)) != card.map(|it| (it.step, &it.reply)) {
        news.1.clear();
    }
    if !text.is_empty() {
        *news = (news.0 + 1, plain(text.trim_end()));
    }
    announcement(news.0, &news.1)
}

/// What is said when a step begins.
pub(super) fn opening(card: &Card) -> String {
    format!("Step {} of {}. {}. {}", card.step.0 + 1, card.step.1, card.title, goals(card))
}

fn goals(card: &Card) -> String {
    card.goals.iter().map(|it| format!("Goal: {}. ", it.title)).collect()
}

fn choice(card: &Card) -> Option<(&Question, usize)> {
    card.question.as_ref().zip(card.picked)
}

fn verdict(card: &Card) -> String {
    let words = |(question, picked): (&Question, usize)| {
        format!(
            "{} {}",
            if picked == question.right { "Right." } else { "Not quite." },
            question.choices[picked].1
        )
    };
    choice(card).map(words).unwrap_or_default()
}

fn reached_goals(before: &Card, card: &Card) -> String {
    let was_met = |at: usize| before.goals.get(at).is_some_and(|it| it.is_met);
    let reached = card.goals.iter().enumerate().filter(|(at, goal)| goal.is_met && !was_met(*at));
    reached.map(|(_, goal)| format!("Done: {}. ", goal.title)).collect()
}

fn new_help(before: &Card, card: &Card) -> String {
    let reply = card.reply.iter().filter(|_| card.reply != before.reply);
    let solution = card.solution.iter().filter(|_| before.solution.is_none());
    reply
        .chain(card.hints.iter().skip(before.hints.len()))
        .chain(solution)
        .map(|it| format!("{it} "))
        .collect()
}

fn ending(card: &Card) -> &'static str {
    match choice(card) {
        Some((question, picked)) if picked == question.right => "Your prediction was right.",
        Some(_) => "Your prediction was not right.",
        None => "The step is passed.",
    }
}
