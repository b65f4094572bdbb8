//! Tries an exercise, and offers the files with which it is handed out.

use std::rc::Rc;

use lab_lessons::{Lesson, Saved};
use yew::prelude::*;

use super::files::{Files, Subject};
use super::self_test::SelfTest;
use crate::widget::form::outcome;

#[derive(PartialEq, Properties)]
pub(super) struct HandOutProps {
    pub(super) lesson: Rc<Lesson>,
    /// Whether the author sees the form, and not the file.
    pub(super) has_form: bool,
}

#[component]
pub(super) fn HandOut(HandOutProps { lesson, has_form }: &HandOutProps) -> Html {
    let onset = use_callback(lesson.clone(), |_: MouseEvent, lesson| super::made_set::tick(lesson.clone()));
    let fragment = match Saved::fresh(lesson, 1).link() {
        Ok(fragment) => fragment,
        Err(error) => return outcome(&Err(error.to_string())),
    };
    html! {
        <div class="stack">
            <section class="card stack">
                <h2>{ "2. Try it" }</h2>
                <SelfTest label="Test every variant" lessons={vec![lesson.clone()]} {has_form}>
                    <a class="button primary" href={fragment} target="_blank">{ "Try as a participant" }</a>
                </SelfTest>
            </section>
            <Files subject={Subject::Lesson(lesson.clone())} />
            <p class="quiet small">{ "To hand it out with other lessons, " }<a href="#make-set" onclick={onset}>{ "make a set" }</a>{ "." }</p>
        </div>
    }
}
