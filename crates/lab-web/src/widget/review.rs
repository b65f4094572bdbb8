//! Asks again what the learner got wrong, one question at a time and with one try each.

use std::rc::Rc;

use lab_lessons::{Mistake, Question};
use yew::prelude::*;

use super::button::Button;
use super::question::words;
use super::status::Mark;
use crate::platform::dom;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Due {
    pub(crate) mistake: Mistake,
    /// The title of its lesson.
    pub(crate) lesson: String,
    /// Opens that lesson; from `#` on.
    pub(crate) address: String,
}

#[derive(PartialEq, Properties)]
pub(crate) struct ReviewCardProps {
    pub(crate) due: Rc<Vec<Due>>,
    /// Gets the key of the mistake.
    pub(crate) onright: Callback<u32>,
}

#[component]
pub(crate) fn ReviewCard(ReviewCardProps { due, onright }: &ReviewCardProps) -> Html {
    // Handlers read it when their event comes, so that a second click is no second try.
    let progress = use_mut_ref(|| (0, None::<usize>));
    let (update, asks) = (use_force_update(), use_node_ref());
    let (at, picked) = *progress.borrow();
    let Some(Due { mistake: Mistake { key, question }, lesson, address }) = due.get(at) else {
        return Html::default();
    };
    let choice = |(index, (text, _)): (usize, &(String, String))| {
        let (progress, update, onright) = (progress.clone(), update.clone(), onright.clone());
        let settled = (index == question.right).then_some(*key);
        let onclick = Callback::from(move |_: MouseEvent| {
            if *progress.borrow() == (at, None) {
                progress.replace((at, Some(index)));
                settled.into_iter().for_each(|key| onright.emit(key));
                update.force_update();
            }
        });
        html! {
            <button type="button" class={classes!("button", (picked == Some(index)).then_some("is-chosen"))} {onclick}
                aria-disabled={picked.map(|_| "true")}><span>{ words(text) }</span></button>
        }
    };
    let choices: Html = question.choices.iter().enumerate().map(choice).collect();
    let heading = asks.clone();
    let onnext = Callback::from(move |()| {
        progress.replace((at + 1, None));
        dom::focus(&heading);
        update.force_update();
    });
    html! {
        // No ids: the summary of a lesson stays in the document, with its review, while the course page is shown.
        <section class="review" aria-label="Review">
            <header>
                <h2>{ "Review" }</h2>
                if due.len() > 1 { <p class="quiet small">{ format!("Question {} of {}", at + 1, due.len()) }</p> }
            </header>
            <p class="quiet small">{ "You missed a question like this in " }<a href={address.clone()}>{ lesson }</a></p>
            <p class="review-asks" tabindex="-1" ref={asks}>{ words(&question.asks) }</p>
            <div class="review-choices" role="group" aria-label={question.asks.replace(['`', '*'], "")}>{ choices }</div>
            <div role="status">{ for picked.map(|picked| render_verdict(question, picked)) }</div>
            if picked.is_some() && at + 1 < due.len() { <p>{ Button::text("Next question", onnext).html() }</p> }
        </section>
    }
}

/// The verdict does not name the right choice, because the question is asked again.
fn render_verdict(question: &Question, picked: usize) -> Html {
    let (mark, word, ending) = if picked == question.right {
        (Mark::Ok, "Right. ", " This question was removed from your review list.")
    } else {
        (Mark::Warn, "Not quite. ", " You will be asked again later.")
    };
    html! {
        <p class={classes!("lesson-note", mark.class())}><strong>{ word }</strong>{ words(&question.choices[picked].1) }{ ending }</p>
    }
}
