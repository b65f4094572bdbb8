//! The course, or a trainer's set of lessons, as a path: its chapters, where the learner stands, and what comes next.

pub(crate) mod exam;
mod hand_in;
mod stop;
mod trail;

use std::rc::Rc;

use lab_lessons::{LessonSet, course};
use lab_text::counted;
use yew::prelude::*;

use self::hand_in::HandIn;
use self::stop::{Progress, Stop};
use crate::platform::pump::wall_ms;
use crate::platform::storage;
use crate::state::autosave;
use crate::state::course::attempts::{self, StoredAttempt};
use crate::state::course::review::Review;
use crate::state::route::Route;
use crate::widget::question::points;

pub(crate) fn whole() -> Html {
    let lessons =
        course::lessons().map(|(name, lesson)| (Rc::new(lesson), format!("#lesson-{name}"), Some(name)));
    let stops = stop::stops(lessons.collect());
    // A trainer's own lessons go with it, because a learner may hand in from here and not from the set.
    let others: Vec<StoredAttempt> = attempts::all().into_iter().filter(|it| it.name.is_none()).collect();
    let hand_in = hand_in("Hand in the whole course", lab_workshop::HandIn::WHOLE_COURSE, &stops, &others);
    let exams: Vec<StoredAttempt> = others.into_iter().filter(|it| it.lesson.is_exam).collect();
    html! { <>{ render_chapters(&stops, hand_in, true) }{ exam::offer(&stops, &exams) }</> }
}

pub(crate) fn of_set(set: &LessonSet) -> Html {
    let lessons = set.members().iter().map(|it| (it.lesson.clone(), set.address(it), it.name));
    let mut stops = stop::stops(lessons.collect());
    let other_variants: Html = stops.iter_mut().filter_map(|stop| other_variant_notice(stop, set)).collect();
    let mut outdated = attempts::all();
    outdated.retain(|it| it.name.is_none() && set.members().iter().any(|own| own.has_other_text(&it.lesson)));
    let changed = stops.iter().filter(|stop| outdated.iter().any(|it| it.lesson.title == stop.lesson.title));
    let notice = |stop: &Stop| {
        let words = format!(
            "“{}” has changed since you first worked on it. Your earlier progress stays on the front page and is included in your hand-in.",
            stop.lesson.title
        );
        html! { <p class="quiet">{ words }</p> }
    };
    let hand_in = hand_in("Hand in all lessons", &set.title, &stops, &outdated);
    render_chapters(&stops, html! { <>{ other_variants }{ for changed.map(notice) }{ hand_in }</> }, false)
}

/// A learner may come back by the link of another variant, which does not continue the begun attempt. Returns a way to it.
fn other_variant_notice(stop: &mut Stop, set: &LessonSet) -> Option<Html> {
    let begun = stop.attempts.first().filter(|_| !stop.is_done())?;
    let (route, variant) = (Route::parse(&stop.address), set.variant_of(&stop.lesson));
    let belongs = attempts::belongs_to(&route, &stop.lesson, variant);
    let is_opened = |it: &&StoredAttempt| belongs(&it.link);
    if is_opened(&begun) {
        return None;
    }
    stop.progress =
        stop.attempts.iter().find(is_opened).map_or(Progress::New, |it| Progress::Begun(it.standing));
    Some(html! {
        <p class="quiet">
            { format!("This list opens variant {variant} of “{}”, but you have started a different variant. ", stop.lesson.title) }
            <a href={format!("#{}", begun.link)}>{ format!("Continue variant {}", begun.saved.variant) }</a>
        </p>
    })
}

fn render_chapters(stops: &[Stop], hand_in: Html, is_course: bool) -> Html {
    let next = stop::next(stops);
    let chapters = stops.chunk_by(|a, b| a.lesson.chapter == b.lesson.chapter);
    html! {
        <>
            <p class="lead">{ "Predict what will happen, try it in the lab, and read why. The simulator checks your work." }</p>
            <div class="course-top">
                <section class="course-next" aria-label="Your progress">
                    { next.map_or_else(|| all_done(is_course), invitation) }
                    { render_progress(stops) }
                    { hand_in }
                </section>
                <Review key={wall_ms().to_bits()} />
            </div>
            <div class="chapters">{ for chapters.map(|it| trail::chapter(it, next.map(|stop| stop.number), is_course)) }</div>
        </>
    }
}

/// Nothing while there is no work.
fn hand_in(label: &'static str, title: &str, stops: &[Stop], others: &[StoredAttempt]) -> Html {
    let mut all: Vec<&StoredAttempt> = stops.iter().flat_map(|stop| &stop.attempts).chain(others).collect();
    all.sort_by_key(|attempt| attempt.age);
    let mut removed = attempts::removed_with_answers();
    removed.retain(|it| all.iter().any(|other| other.lesson.title == it.lesson.title));
    all.extend(&removed);
    let attempts = Rc::new(all.iter().map(|attempt| attempt.saved.clone()).collect::<Vec<_>>());
    html! { if !all.is_empty() { <HandIn key={wall_ms().to_bits()} {label} title={title.to_owned()} {attempts} /> } }
}

fn invitation(Stop { number, lesson, address, progress, .. }: &Stop) -> Html {
    let verb = if matches!(progress, Progress::Begun(_)) { "Continue" } else { "Start" };
    let facts = [lesson.chapter.clone(), format!("about {}", counted(lesson.minutes as usize, "minute"))];
    let facts = facts
        .into_iter()
        .chain(lesson.windows.map(|version| version.to_string()))
        .filter(|it| !it.is_empty());
    html! {
        <div class="course-invitation">
            <div>
                <h2><span class="quiet">{ "Next: " }</span>{ &lesson.title }</h2>
                <p class="quiet">{ facts.collect::<Vec<_>>().join(" · ") }</p>
            </div>
            <a class="button primary large" href={address.clone()}>{ format!("{verb} lesson {number}") }</a>
        </div>
    }
}

fn all_done(has_exam: bool) -> Html {
    html! {
        <div class="course-invitation">
            <h2>{ "You have completed every lesson" }</h2>
            if has_exam { <a class="button primary large" href="#exam">{ "Take the final exam" }</a> }
        </div>
    }
}

fn render_progress(stops: &[Stop]) -> Html {
    let done = stops.iter().filter(|stop| stop.is_done()).count();
    let results = stops.iter().filter_map(Stop::result).map(|best| best.points);
    let earned = results.reduce(|sum, one| (sum.0 + one.0, sum.1 + one.1));
    let earned = earned.map(|it| format!(", with {}", points(it))).unwrap_or_default();
    autosave::store_refused_attempts();
    let kept = if !storage::is_allowed() {
        "This browser cannot save your progress, so press Hand in at the end of each lesson."
    } else if autosave::has_refused_attempts() || !storage::has_room() {
        "This browser’s storage is full, so hand in your work before you close this tab."
    } else {
        "A lesson is done once you press Finish. This browser saves your progress."
    };
    html! {
        <div class="course-progress">
            <progress max={stops.len().to_string()} value={done.to_string()} aria-label="Lessons done"></progress>
            <p class="quiet">{ format!("{done} of {} done{earned}. {kept}", counted(stops.len(), "lesson")) }</p>
        </div>
    }
}
