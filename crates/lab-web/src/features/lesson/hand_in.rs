//! Hands in the attempt at the open lesson.

use std::rc::Rc;

use lab_lessons::{Phase, Saved};
use lab_workshop::HandIn;
use yew::prelude::*;

use super::lesson_state::LessonState;
use crate::state::course::{attempts, lesson_set};
use crate::state::lab::Lab;
use crate::state::{downloads, page, route};
use crate::widget::hand_in::{HandInForm, seconds_since_1970};

#[derive(PartialEq, Properties)]
pub(super) struct HandInProps {
    pub(super) lesson_state: Rc<LessonState>,
}

#[component]
pub(super) fn HandInDialog(HandInProps { lesson_state }: &HandInProps) -> Html {
    let work = use_memo((), |()| {
        let page = page::current_page().expect("a lesson is drawn in a page");
        let work = page.lab.read(|lab| lesson_state.attempt_and_points(lab));
        let (saved, points) = work.map_err(|why| why.fact.to_string())?;
        let stored = attempts::all()
            .into_iter()
            .chain(attempts::removed_with_answers())
            .filter(|it| it.saved.fingerprint == saved.fingerprint);
        // A new attempt is stored only with its first change. Until then, the latest in the storage is an earlier one.
        let unstored = page.lab.read(is_untouched).then(|| saved.clone());
        let earlier = saved
            .hidden_by_starting_over(&Vec::from_iter(unstored.into_iter().chain(stored.map(|it| it.saved))));
        let mut saved = HandIn::with_earlier(saved, earlier);
        saved.note_handed_in_at(seconds_since_1970());
        Ok::<_, String>((saved, points))
    });
    let lesson = lesson_state.lesson();
    let is_unfinished_exam = lesson.is_exam && lesson_state.attempt.borrow().phase() != Phase::Summary;
    let has_earlier = (*work).as_ref().is_ok_and(|(saved, _)| saved.is_bundle());
    let so_far = (*work).as_ref().ok().map(|(_, points)| match lesson.points() {
        _ if is_unfinished_exam => {
            "The exam is not finished, so its points are not shown yet. You can continue and hand in again."
                .to_owned()
        }
        possible if lesson.is_exam => format!("Your points: {points} of {possible}."),
        possible if has_earlier => {
            format!(
                "Your points in this attempt: {points} of {possible}. You can continue and hand in again."
            )
        }
        possible => {
            format!("Your points so far: {points} of {possible}. You can continue and hand in again.")
        }
    });
    let is_in_task = !lesson.is_exam && lesson_state.attempt.borrow().phase() == Phase::Doing;
    // Without storage, the other lessons of a set are forgotten.
    let can_hand_in_set = lesson_set::place_of(&lesson).is_some() && crate::platform::storage::is_allowed();
    let make = Callback::from(move |name: String| {
        let ((saved, points), site) = ((*work).clone()?, route::site());
        let hand_in = if is_unfinished_exam {
            HandIn::of_unfinished_exam(saved, &name, &lesson.title, &site)
        } else {
            HandIn::new(saved, &name, &lesson.title, points, &site)
        };
        hand_in.map_err(|error| error.to_string())
    });
    let onsave = Callback::from(|(file, text): (String, String)| downloads::save(&file, "text/plain", &text));
    html! {
        <div class="stack wizard-field">
            if let Some(words) = so_far { <p>{ words }</p> }
            if can_hand_in_set { <p>{ "This hand-in covers only this lesson. For the whole set, choose “All lessons” and then “Hand in all lessons”." }</p> }
            if is_in_task { <p>{ "A goal that is met without any action from you earns its points only when you finish the step." }</p> }
            if has_earlier { <p>{ "Earlier attempts are included if they may score higher, or if they contain a viewed solution or a mistake." }</p> }
            <HandInForm {make} {onsave} />
        </div>
    }
}

fn is_untouched(lab: &Lab) -> bool {
    lab.lesson.as_ref().is_some_and(|lesson| lesson.is_as_opened(&lab.session))
        && Saved::read(&lab.opened_from).is_ok_and(|it| it.is_fresh())
}
