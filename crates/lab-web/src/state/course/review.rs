//! The questions that are due again. They follow from the stored attempts, so only the settled ones are stored.

use std::rc::Rc;

use lab_lessons::Attempt;
use yew::prelude::*;

use super::attempts::{self, StoredAttempt};
use super::lesson_set;
use crate::platform::storage;
use crate::widget::review::{Due, ReviewCard};

/// Storage key of the mistakes that were answered rightly since: the key of each in hexadecimal, one on each line.
const SETTLED: &str = "review";

#[derive(PartialEq, Properties)]
pub(crate) struct ReviewProps {
    /// The title of the lesson that has just ended. Its own mistakes are too fresh, and one question is enough there.
    #[prop_or_default]
    pub(crate) after: Option<AttrValue>,
}

/// Draws nothing while no question is due.
#[component]
pub(crate) fn Review(ReviewProps { after }: &ReviewProps) -> Html {
    let due: Rc<Vec<Due>> = use_memo(after.clone(), |after| {
        let seed = js_sys::Date::now() as u64;
        let mut due = due_questions(seed);
        let Some(title) = after else { return due };
        due.retain(|it| it.lesson != **title);
        // Any one, or a question that the learner skips would end every lesson.
        let chosen = lab_kernel::Rng::stream(seed, title).below(due.len().max(1) as u32);
        due.into_iter().skip(chosen as usize).take(1).collect()
    });
    let onright = use_callback((), |key, ()| mark_settled(key));
    html! { if !due.is_empty() { <ReviewCard {due} {onright} /> } }
}

/// The oldest mistake comes first. A question of the trainer's exam waits until that is finished.
fn due_questions(seed: u64) -> Vec<Due> {
    let settled = storage::load(SETTLED).unwrap_or_default();
    let mut known: Vec<u32> = settled.lines().filter_map(|line| u32::from_str_radix(line, 16).ok()).collect();
    let (all, set, mut due) = (attempts::all(), lesson_set::last(), Vec::new());
    let finished: Vec<_> = all.iter().filter(|it| it.standing.is_finished).map(|it| &it.lesson).collect();
    for attempt in all.iter().rev() {
        for mistake in attempt.saved.mistakes(&attempt.lesson, seed) {
            let waits = set.as_ref().is_some_and(|set| set.will_ask(&mistake.question, &finished));
            if !waits && !known.contains(&mistake.key) {
                known.push(mistake.key);
                due.push(Due {
                    mistake,
                    lesson: attempt.lesson.title.clone(),
                    address: attempt_address(attempt),
                });
            }
        }
    }
    due
}

fn attempt_address(StoredAttempt { name, lesson, saved, link, .. }: &StoredAttempt) -> String {
    match name {
        Some(name) => format!("#lesson-{name}"),
        None => lesson.link(saved.variant).unwrap_or_else(|_| format!("#{link}")),
    }
}

/// Puts the question of this step back on the list if the learner has got it wrong again.
pub(crate) fn reopen(attempt: &Attempt) {
    let Some((key, settled)) = attempt.mistake_key().zip(storage::load(SETTLED)) else { return };
    let others = settled.lines().filter(|line| u32::from_str_radix(line, 16) != Ok(key));
    // The text only gets shorter, so it fits.
    let _ = storage::save(SETTLED, &others.flat_map(|line| [line, "\n"]).collect::<String>());
}

fn mark_settled(key: u32) {
    // Without storage there are no attempts either. If it is full, the question comes once more.
    let _ = storage::save(SETTLED, &format!("{}{key:x}\n", storage::load(SETTLED).unwrap_or_default()));
}
