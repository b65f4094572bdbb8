//! What a screen reader says when a lesson moves on.

use lab_lessons::{Card, Phase};
use yew::prelude::*;

use crate::widget::announcement::announcement;

/// The live region that tells what has changed since the card before.
#[hook]
pub(super) fn use_news(card: Option<&Card>, is_exam: bool) -> Html {
    let (before, news) = (use_mut_ref(|| None::<Card>), use_mut_ref(|| (0, String::new())));
    let news = &mut *news.borrow_mut();
    if let Some((before, card)) = before.replace(card.cloned()).zip(card)
        && let Some(text) = changes(&before, card, is_exam)
    {
        *news = (news.0 + 1, text);
    }
    announcement(news.0, &news.1)
}

fn changes(before: &Card, card: &Card, is_exam: bool) -> Option<String> {
    let was_met = |at: usize| before.goals.get(at).is_some_and(|it| it.is_met);
    let reached = card.goals.iter().enumerate().filter(|(at, goal)| goal.is_met && !was_met(*at));
    let reached: String = reached.map(|(_, goal)| format!("Done: {}. ", goal.title)).collect();
    let is_right = card.question.as_ref().zip(card.picked).map(|(question, picked)| question.right == picked);
    let text = match (before.phase, card.phase) {
        _ if before.step != card.step => return None,
        (Phase::Asking, Phase::Doing) => {
            card.goals.iter().map(|it| format!("Goal: {}. ", it.title)).collect()
        }
        // An exam keeps its verdicts until the end.
        (Phase::Asking, Phase::Passed) if !is_exam => "Right.".to_owned(),
        (Phase::Doing, Phase::Doing) => reached,
        (Phase::Doing, Phase::Passed) => match is_right {
            Some(true) => reached + "Your prediction was right.",
            Some(false) => reached + "Your prediction was not right.",
            None => reached + "The step is passed.",
        },
        _ => return None,
    };
    (!text.is_empty()).then(|| text.trim_end().to_owned())
}
