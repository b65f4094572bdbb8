//! Make an exercise: its file is written by a form, opened from the disk, or copied from the course.

use std::rc::Rc;

use lab_lessons::{Lesson, course};
use lab_workshop::draft::{Draft, advice_if_solved, is_replaced};
use yew::prelude::*;

use super::draft::Setter;
use super::hand_out::HandOut;
use super::shelf::EXERCISES;
use crate::platform::storage::{self, NotSaved};
use crate::widget::button::Button;
use crate::widget::form::{outcome, value};
use crate::widget::upload::{self, Files};

const EXAMPLE: &str = include_str!("../../../../../docs/scripts/sql1.lesson.md");

/// The storage key of the form of the open exercise; empty if that has none.
const FORM: &str = "exercise-form";

#[derive(Clone, Default, PartialEq)]
struct Exercise {
    text: String,
    /// The form, until the text is edited by hand.
    draft: Option<Draft>,
    /// The text that was last replaced as a whole, or removed.
    before: String,
    error: String,
}

enum Edit {
    FromRun(Draft),
    Form((Setter, String)),
    Type(String),
    Replace(Result<String, String>),
    Remove(String),
}

impl Exercise {
    fn load() -> Exercise {
        let last = EXERCISES.last();
        // Another tab may have edited this tab's text. A failure is reported with the next edit.
        let _ = last.as_deref().map(|text| EXERCISES.add(text));
        let draft = storage::load_own_or_last(FORM).and_then(|stored| Draft::from_stored(&stored));
        let draft = draft.filter(|draft| Some(draft.text()) == last);
        Exercise { text: last.unwrap_or_else(|| EXAMPLE.into()), draft, ..Exercise::default() }
    }

    fn lesson(&self) -> Result<Lesson, String> {
        let of_file = || Lesson::read(&self.text).map_err(|error| error.to_string());
        self.draft.as_ref().map_or_else(of_file, Draft::lesson)
    }

    fn edited(&self, text: String, draft: Option<Draft>) -> Exercise {
        let error = save_error_text(EXERCISES.save(Some(&self.text), &text));
        Exercise { text, draft, before: self.before.clone(), error }
    }

    fn replaced(&self, text: String, draft: Option<Draft>) -> Exercise {
        let added = if self.text == EXAMPLE { Ok(()) } else { EXERCISES.add(&self.text) };
        let error = save_error_text(added.and(EXERCISES.save(None, &text)));
        Exercise { text, draft, before: self.text.clone(), error }
    }
}

fn save_error_text(saved: Result<(), NotSaved>) -> String {
    saved.map_or(crate::state::ui::NOT_SAVED, |()| "").to_owned()
}

impl Reducible for Exercise {
    type Action = Edit;

    fn reduce(self: Rc<Self>, edit: Edit) -> Rc<Self> {
        let next = match edit {
            Edit::FromRun(mut draft) => {
                draft.avoid_titles_of(&EXERCISES.all());
                self.replaced(draft.text(), Some(draft))
            }
            Edit::Form((set, value)) => {
                let Some(mut draft) = self.draft.clone() else { return self };
                set(&mut draft, value);
                self.edited(draft.text(), Some(draft))
            }
            Edit::Type(text) if is_replaced(&self.text, &text) => self.replaced(text, None),
            Edit::Type(text) => self.edited(text, None),
            Edit::Replace(Ok(text)) => self.replaced(text, None),
            Edit::Replace(Err(error)) => Self { error, ..(*self).clone() },
            Edit::Remove(text) => {
                EXERCISES.remove(&text);
                Self { before: text, ..(*self).clone() }
            }
        };
        // Without the form, the lesson file still has all entries.
        let _ = storage::save_in_both(FORM, &next.draft.as_ref().map(Draft::to_stored).unwrap_or_default());
        Rc::new(next)
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct AuthorProps {
    pub(crate) visit: f64,
}

#[component]
pub(crate) fn Author(props: &AuthorProps) -> Html {
    let exercise = use_reducer(Exercise::load);
    let edit = use_callback(exercise.dispatcher(), |edit, exercise| exercise.dispatch(edit));
    use_effect_with((props.visit, edit.clone()), |(_, edit)| {
        let asking = crate::state::page::current_page()
            .filter(|page| page.ui.write(|ui| std::mem::take(&mut ui.wants_exercise)));
        asking.inspect(|page| edit.emit(Edit::FromRun(page.lab.read(|lab| Draft::of(&lab.session)))));
    });
    let bare = exercise.draft.as_ref().map(Draft::without_words);
    let starts_solved = *use_memo(bare, |bare| bare.as_ref().is_some_and(Draft::starts_solved));
    let onread = edit.reform(|mut files: Files| {
        Edit::Replace(files.pop().unwrap_or(Err(String::new())).map(|(_, text)| text))
    });
    let oninput = edit.reform(|event: InputEvent| Edit::Type(value(&event)));
    upload::drop_zone(
        "stack",
        onread.clone(),
        html! {
            <>
                <p class="lead">{ "Build a lab, then choose Share and Make an exercise. Or edit a lesson file here: " }<a href="docs/reference/lesson-format.html" target="_blank">{ "the format" }</a>{ "." }</p>
                if !storage::is_allowed() {
                    <p class="lesson-note is-warn">{ "This browser cannot store exercises. Save the lesson file before you leave this page. You can add that file to a set." }</p>
                }
                <div class="workbench">
                    <section class="card stack">
                        <h2>{ "1. Write it" }</h2>
                        { for exercise.draft.as_ref().map(|draft| super::draft::form(draft, &edit.reform(Edit::Form))) }
                        <details open={exercise.draft.is_none()}>
                            <summary>{ if exercise.draft.is_some() { "Lesson file (editing it closes the form)" } else { "Lesson file" } }</summary>
                            <textarea class="field mono" rows="22" spellcheck="false" aria-label="Lesson file" value={exercise.text.clone()} {oninput} />
                        </details>
                        <div class="lesson-tools">{ upload::button("Open a file…", false, onread) }{ other_texts(&exercise.before, &edit) }</div>
                        { outcome(&Err(exercise.error.clone())) }
                        { render_saved_exercises(&exercise.text, &edit) }
                    </section>
                    { match exercise.lesson() {
                        Ok(_) if starts_solved => outcome(&Err(advice_if_solved())),
                        Ok(lesson) => html! { <HandOut lesson={Rc::new(lesson)} has_form={exercise.draft.is_some()} /> },
                        Err(why) => outcome(&Err(why)),
                    } }
                </div>
            </>
        },
    )
}

/// The saved exercises other than the open one.
fn render_saved_exercises(open: &str, edit: &Callback<Edit>) -> Html {
    let title_of = |text: &str| Some(Lesson::read(text).ok()?.title);
    let (onopen, onremove) = (edit.reform(|text| Edit::Replace(Ok(text))), edit.reform(Edit::Remove));
    let others = EXERCISES.rows(open, title_of, &onopen, &onremove);
    html! {
        if !others.is_empty() {
            <div class="exercises">
                <h3>{ "Your other exercises" }</h3>
                <p class="quiet small">{ "This browser stores them, newest first, and uses them to mark hand-ins." }</p>
                <ul>{ for others }</ul>
            </div>
        }
    }
}

fn other_texts(before: &str, edit: &Callback<Edit>) -> Html {
    let onchange = edit.reform(|event: Event| {
        let file = course::FILES.iter().find(|(file, _)| course::name_of(file) == value(&event));
        // So that the same lesson can be copied again.
        event.target_unchecked_into::<web_sys::HtmlSelectElement>().set_selected_index(0);
        Edit::Replace(file.map(|(_, text)| (*text).to_owned()).ok_or_else(String::new))
    });
    let back = (!before.is_empty() && before != EXAMPLE).then(|| before.to_owned());
    let back = back.map(|text| edit.reform(move |()| Edit::Replace(Ok(text.clone()))));
    html! {
        <>
            <select class="field" aria-label="Copy a lesson of the course" {onchange}>
                <option selected=true>{ "Copy a lesson of the course…" }</option>
                { for course::lessons().map(|(name, lesson)| html! { <option value={name}>{ lesson.title }</option> }) }
            </select>
            { for back.map(|onpress| Button::text("Back to the previous exercise", onpress).html()) }
        </>
    }
}
