//! The way into an exam: the end of the path, and the page at `#exam…` that sets one up. The exam itself is a lesson.

use lab_lessons::exam::Exam;
use lab_lessons::{Lesson, chapters};
use lab_text::counted;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::stop::{Stop, in_progress_text};
use crate::platform::pump::wall_ms;
use crate::state::course::attempts::{StoredAttempt, attempts_at};
use crate::state::route::{self, Route, Subpage};
use crate::widget::button::Button;
use crate::widget::copy::CopyField;
use crate::widget::form::{outcome, save};
use crate::widget::question::points;

const RULES: [&str; 3] = [
    "You have one try at each question, and see the answers at the end.",
    "Tasks have no hints. A task earns its points when all its goals are met, and you can skip one that you cannot solve.",
    "There is no time limit. You can leave and continue later.",
];

/// The last stop of the course, with the exams that were taken.
pub(super) fn offer(stops: &[Stop], taken: &[StoredAttempt]) -> Html {
    let is_done = |title: &str| stops.iter().filter(|it| it.lesson.chapter == title).all(Stop::is_done);
    let done: Vec<usize> =
        (1..).zip(chapters::ALL).filter(|(_, it)| is_done(it.title)).map(|(at, _)| at).collect();
    let so_far = Exam::on(&done, new_seed()).filter(|_| done.len() < chapters::ALL.len());
    let row = |StoredAttempt { link, lesson, standing, .. }: &StoredAttempt| {
        let result = if standing.is_finished { points(standing.points) } else { in_progress_text(*standing) };
        html! { <li><a href={format!("#{link}")}>{ &lesson.title }</a>{ " " }<span class="quiet">{ result }</span></li> }
    };
    html! {
        <section class="chapter course-exam">
            <header>
                <h2>{ "Final exam" }</h2>
                <p class="outcome quiet">{ "The exam has questions and tasks without hints, on the whole course or on chapters that you choose. Its report shows which skills to practise." }</p>
            </header>
            <p class="start">
                <a class="button" href="#exam">{ "Go to the exam" }</a>
                if let Some(exam) = so_far { <a class="button" href={format!("#{}", exam.name())}>{ exam.title_without_seed() }</a> }
            </p>
            if !taken.is_empty() { <ul aria-label="Your exams">{ for taken.iter().map(row) }</ul> }
        </section>
    }
}

/// Four digits, so that a trainer can read it out.
fn new_seed() -> u32 {
    1_000 + (js_sys::Math::random() * 9_000.0) as u32
}

/// The exam that the address names; a new one on the whole course if it names none.
pub(crate) fn page() -> Html {
    let name = route::fragment();
    match if name == "exam" { Ok(Exam::whole(new_seed())) } else { Exam::parse(&name) } {
        Ok(exam) => html! { <Setup key={wall_ms().to_bits()} {exam} /> },
        Err(why) => {
            html! { <><p role="alert">{ why }</p><p><a class="button" href="#exam">{ "Set up an exam" }</a></p></> }
        }
    }
}

#[derive(PartialEq, Properties)]
struct SetupProps {
    exam: Exam,
}

#[component]
fn Setup(props: &SetupProps) -> Html {
    let saved = use_state(|| Ok(String::new()));
    let (chosen, update) = (use_mut_ref(|| props.exam.chapters().to_vec()), use_force_update());
    let exam = Exam::on(&chosen.borrow(), props.exam.seed);
    // A reload, and Back from the exam, must find the same one.
    use_effect_with(exam.clone(), |exam| {
        if let Some(exam) = exam.as_ref().filter(|_| route::current() == Route::Subpage(Subpage::Exam)) {
            route::replace_fragment(&exam.name());
        }
    });
    let tick_box = |(number, chapter): (usize, chapters::Chapter)| {
        let checked = chosen.borrow().contains(&number);
        let (chosen, update) = (chosen.clone(), update.clone());
        let onchange = Callback::from(move |event: Event| {
            let is_ticked = event.target_unchecked_into::<HtmlInputElement>().checked();
            chosen.borrow_mut().retain(|other| *other != number);
            chosen.borrow_mut().extend(is_ticked.then_some(number));
            update.force_update();
        });
        html! { <label class="check"><input type="checkbox" {checked} {onchange} />{ format!("{number}. {}", chapter.title) }</label> }
    };
    let drawn = exam.ok_or_else(|| "Tick at least one chapter.".to_owned()).and_then(|exam| {
        let lesson = exam.lesson()?;
        Ok((lesson.link(1).map_err(|error| error.to_string())?, exam, lesson))
    });
    html! {
        <div class="exam-setup">
            <fieldset class="card"><legend>{ "Chapters" }</legend>{ for (1..).zip(chapters::ALL).map(tick_box) }</fieldset>
            { match drawn {
                Ok((link, exam, lesson)) => html! { <>{ exam_cover(&lesson, link) }{ class_sharing_section(&exam, lesson, &saved) }</> },
                Err(why) => html! { <p class="card" role="alert">{ why }</p> },
            } }
        </div>
    }
}

fn exam_cover(lesson: &Lesson, fresh: String) -> Html {
    let (questions, tasks) = lesson.questions_and_tasks();
    let (label, link) = match attempts_at([lesson]).concat().first() {
        Some(latest) if latest.standing.is_finished => ("See your report", format!("#{}", latest.link)),
        Some(latest) => ("Continue the exam", format!("#{}", latest.link)),
        None => ("Start the exam", fresh),
    };
    html! {
        <section class="card stack">
            <div role="status">
                <h2>{ &lesson.title }</h2>
                <p class="quiet">{ format!("{} and {} · {} · about {} minutes", counted(questions, "question"), counted(tasks, "task"), counted(lesson.points() as usize, "point"), lesson.minutes) }</p>
            </div>
            <ul class="points">{ for RULES.map(|rule| html! { <li>{ rule }</li> }) }</ul>
            <p class="start"><a class="button primary large" href={link}>{ label }</a></p>
        </section>
    }
}

fn class_sharing_section(
    exam: &Exam,
    lesson: Lesson,
    saved: &UseStateHandle<Result<String, String>>,
) -> Html {
    let status = saved.setter();
    let file = format!("{}.lesson.md", exam.name());
    let onsave = Callback::from(move |()| status.set(save(&file, lesson.source.as_bytes())));
    let other = Exam::on(exam.chapters(), new_seed()).map(|it| format!("#{}", it.name()));
    html! {
        <section class="card stack exam-class">
            <div>
                <h2>{ "For a class" }</h2>
                <p class="quiet">{ "The seed determines the questions and tasks, so everybody who opens this address gets the same exam. Save the lesson file too, because a later version of the lab may choose other questions." }</p>
            </div>
            <CopyField label="Address of this exam" text={format!("{}#{}", route::site(), exam.name())} />
            if let Some(warning) = lab_workshop::site_warning(&route::site()) { <p class="quiet">{ warning }</p> }
            <p class="start">{ Button::text("Save as a lesson file", onsave).html() }<a class="button" href={other}>{ "Use another seed" }</a></p>
            { outcome(saved) }
        </section>
    }
}
