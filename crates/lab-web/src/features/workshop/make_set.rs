//! Make a set: a trainer chooses lessons, orders them, and hands them out together.

use std::rc::Rc;

use lab_lessons::{Lesson, LessonSet, Member, SolutionCost};
use lab_text::counted;
use yew::prelude::*;

use super::files::{Files, Subject};
use super::made_set::{Edit, MadeSet};
use super::self_test::SelfTest;
use super::shelf::{EXERCISES, OLDER, SETS};
use crate::platform::dom;
use crate::widget::button::Button;
use crate::widget::form::{outcome, value};
use crate::widget::icon::Icon;
use crate::widget::upload;

const COSTS: [(&str, Option<SolutionCost>); 4] = [
    ("what each lesson specifies", None),
    ("nothing", Some(SolutionCost::None)),
    ("half the points of that step’s goals, rounded up", Some(SolutionCost::Half)),
    ("all the points of that step’s goals", Some(SolutionCost::All)),
];

#[component]
pub(crate) fn MakeSet() -> Html {
    let made = use_reducer(MadeSet::load);
    let edit = use_callback(made.dispatcher(), |edit, made| made.dispatch(edit));
    let course = use_memo((), |()| Member::of_course().collect::<Vec<_>>());
    // A row that moves is drawn anew, and would lose the focus.
    use_effect_with(made.moves, |&(count, to)| {
        if count > 0 {
            dom::focus_id(&place_id(to));
        }
    });
    let (set, onread) = (&made.set, edit.reform(Edit::Open));
    let own = own_lessons(set);
    let onexam = edit.reform(|()| Edit::AddExam);
    upload::drop_zone(
        "stack",
        onread.clone(),
        html! {
            <>
                <p class="lead">{ "Choose from the course's lessons and your own. Your class gets them as one link, one file or one SCORM package." }</p>
                <div class="workbench make-set">
                    <section class="card stack wizard-field">
                        <h2>{ "1. Choose the lessons" }</h2>
                        <div class="lesson-tools">
                            { upload::button("Add lesson files…", true, onread) }
                            { Button { once: true, ..Button::text("Add an exam on the chosen chapters", onexam) }.html() }
                        </div>
                        { outcome(&Err(made.error.clone())) }
                        if !own.is_empty() {
                            <fieldset><legend>{ "Your own lessons" }</legend>{ for own.iter().enumerate().map(|(at, it)| lesson_box(it, &own[..at], set, &edit)) }</fieldset>
                        }
                        { tick_box("The whole course", "group", &course, set, &edit) }
                        { for course.chunk_by(|one, next| one.lesson.chapter == next.lesson.chapter).map(|chapter| html! {
                            <fieldset>
                                <legend>{ tick_box(&chapter[0].lesson.chapter, "group", chapter, set, &edit) }</legend>
                                { for chapter.iter().map(|it| lesson_box(it, &[], set, &edit)) }
                            </fieldset>
                        }) }
                    </section>
                    <div class="stack">
                        { render_lesson_order(set, &edit) }
                        <Files subject={Subject::Set(set.clone())} />
                        { other_sets(&made.stored, &edit) }
                    </div>
                </div>
            </>
        },
    )
}

fn other_sets(open: &str, edit: &Callback<Edit>) -> Html {
    let title_of = |text: &str| Some(LessonSet::read(text).ok()?.title);
    let others = SETS.rows(open, title_of, &edit.reform(Edit::OpenStored), &edit.reform(Edit::RemoveStored));
    html! {
        if !others.is_empty() {
            <section class="card exercises">
                <h2>{ "Your other sets" }</h2>
                <ul>{ for others }</ul>
            </section>
        }
    }
}

/// This browser's exercises, the newest first, and any other text that the set has.
fn own_lessons(set: &LessonSet) -> Vec<Member> {
    let read = |text: &String| Some(Member::own(Rc::new(Lesson::read(text).ok()?)));
    let all: Vec<Member> = EXERCISES.all().iter().filter_map(read).collect();
    let others = set.members().iter().filter(|it| it.name.is_none() && !all.contains(it));
    let others: Vec<Member> = others.cloned().collect();
    [all, others].concat()
}

fn lesson_box(member: &Member, newer: &[Member], set: &LessonSet, edit: &Callback<Edit>) -> Html {
    let title = &member.lesson.title;
    let is_other_text = |other: &Member| other.lesson.title == *title && other != member;
    let note = if newer.iter().any(is_other_text) {
        OLDER
    } else if set.members().iter().any(is_other_text) {
        " (the set has another version of it)"
    } else {
        ""
    };
    tick_box(&format!("{title}{note}"), "", std::slice::from_ref(member), set, edit)
}

/// The box is ticked while the set contains all these lessons.
fn tick_box(
    label: &str,
    class: &'static str,
    members: &[Member],
    set: &LessonSet,
    edit: &Callback<Edit>,
) -> Html {
    let checked = members.iter().all(|member| set.members().contains(member));
    let members = members.to_vec();
    let onchange = edit.reform(move |event: Event| {
        let is_ticked = event.target_unchecked_into::<web_sys::HtmlInputElement>().checked();
        if is_ticked { Edit::Add(members.clone()) } else { Edit::Remove(members.clone()) }
    });
    html! { <label class={classes!("check", class)}><input type="checkbox" {checked} {onchange} />{ label }</label> }
}

fn render_lesson_order(set: &LessonSet, edit: &Callback<Edit>) -> Html {
    let (count, minutes) =
        (set.members().len(), set.members().iter().map(|it| it.lesson.minutes).sum::<u32>());
    let oninput = edit.reform(|event: InputEvent| Edit::Title(value(&event)));
    let cost = |(label, cost): (&'static str, Option<SolutionCost>)| {
        let onchange = edit.reform(move |_: Event| Edit::Cost(cost));
        html! { <label class="check"><input type="radio" name="solution-cost" checked={set.solution_cost == cost} {onchange} />{ label }</label> }
    };
    html! {
        <section class="card stack wizard-field">
            <h2>{ "2. Name and order them" }</h2>
            <label>{ "Title" }<input class="field" maxlength={LessonSet::MOST_LETTERS.to_string()} value={set.title.clone()} {oninput} /></label>
            <fieldset><legend>{ "Asking for a solution costs" }</legend>{ for COSTS.map(cost) }</fieldset>
            <p class="quiet">{ "Hints cost nothing, and the last one often gives the answer. They are counted in the class table." }</p>
            <p class="quiet" role="status">{ match count {
                0 => "No lesson is chosen yet.".to_owned(),
                _ => format!("{}, about {minutes} minutes.", counted(count, "lesson")),
            } }</p>
            if count > 0 { <ol class="chosen">{ for set.members().iter().enumerate().map(|(at, it)| render_row(at, count, it, edit)) }</ol> }
            { test_of_own_lessons(set) }
        </section>
    }
}

/// What comes from the course has been tested.
fn test_of_own_lessons(set: &LessonSet) -> Html {
    let own = set.members().iter().filter(|it| it.name.is_none() && !it.lesson.is_exam);
    let lessons: Vec<_> = own.map(|it| it.lesson.clone()).collect();
    html! {
        if !lessons.is_empty() {
            <SelfTest label="Test your own lessons" {lessons}>
                <p class="quiet">{ "Lessons are not tested automatically when you hand them out." }</p>
            </SelfTest>
        }
    }
}

fn render_row(from: usize, count: usize, member: &Member, edit: &Callback<Edit>) -> Html {
    let title = &member.lesson.title;
    let onchange =
        edit.reform(move |event: Event| Edit::Move { from, to: value(&event).parse().unwrap_or(from) });
    let removed = member.clone();
    let onremove = edit.reform(move |()| Edit::Remove(vec![removed.clone()]));
    let remove = Button { once: true, ..Button::icon(format!("Remove {title}"), Icon::Close, onremove) };
    html! {
        <li key={format!("{from} {title}")}>
            <select id={place_id(from)} class="field" aria-label={format!("Position of {title}")} {onchange}>
                { for (0..count).map(|at| html! { <option value={at.to_string()} selected={at == from}>{ at + 1 }</option> }) }
            </select>
            <span>{ title }</span>
            { remove.html() }
        </li>
    }
}

fn place_id(at: usize) -> String {
    format!("place-{at}")
}
