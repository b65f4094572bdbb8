//! Lessons on the page. `lab-lessons` decides everything; this part draws it and lets time run.

mod at_work;
mod exam;
mod hand_in;
mod lesson_state;
mod news;
mod owner;
mod pane;
mod preview;
mod progress;
mod resume;
mod score;
mod source;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use lab_lessons::{Lesson, Opening, Saved, course};

pub(crate) use self::preview::{PreviewState, open_preview, opening_in_link};
use crate::state::lab::Lab;
use crate::state::page::Page;
use crate::state::route::Route;
use crate::widget::button::Reason;

/// Opens the lesson in the link, or else the one in the address. Where the address holds no work, it continues the
/// attempt that this browser has saved. Also returns notices for the learner.
pub(crate) fn open_lesson(route: &Route, link: Option<&str>) -> Result<(Lab, Vec<String>), Reason> {
    if let Some(link) = link.filter(|link| link.contains(resume::WORK)) {
        return resume::continue_work(link, route);
    }
    if let Some((lab, note)) = link.and_then(|link| resume::open_later_exam(link, route)) {
        return Ok((lab, vec![note]));
    }
    let saved = match (link, route) {
        (Some(link), _) => Saved::read(link).map_err(to_reason)?,
        (None, route) => of_course(&route.fragment())?,
    };
    let is_address = link.is_none_or(|link| link == route.fragment());
    match is_address.then(|| resume::begun_attempt(&saved, route)).flatten() {
        Some(begun) => resume::continue_or_start(&begun, &saved, route),
        None => {
            let (lab, mut notes) = open(&saved, link.unwrap_or_default(), route)?;
            notes.extend(if is_address {
                resume::linked_work_warning(&saved)
            } else {
                resume::changed_work(route)
            });
            Ok((lab, notes))
        }
    }
}

/// Such a link is opened by On call.
pub(crate) fn is_incident(link: &str) -> bool {
    let lesson = Saved::read(link).ok().and_then(|saved| Lesson::read(&saved.source).ok());
    lesson.is_some_and(|it| it.incident.is_some())
}

/// Puts the real lesson in place of its preview, unless it is there already or another lab has been opened since.
pub(crate) fn take_over(page: &Page, preview: &PreviewState) -> Result<(), Reason> {
    let (route, (serial, _)) = page.lab.read(|lab| (lab.route.clone(), lab.command_mark()));
    let saved = match route {
        _ if serial != preview.serial || preview.successor.get().is_some() => return Ok(()),
        Route::Link(link) => Saved::read(&link).map_err(to_reason)?,
        route => of_course(&route.fragment())?,
    };
    let (attempt, ..) = saved.play(Rc::new(lesson_of(&saved)?)).map_err(to_reason)?;
    let done = page.lab.write(|lab| lesson_state::LessonState::take_over(attempt, &saved, preview, lab));
    done.unwrap_or_else(|reason| page.ui.write(|ui| ui.refuse(&reason)));
    Ok(())
}

/// For each lesson of the course, its name and the openings of its variants, one on each line.
pub(crate) fn course_openings() -> Vec<(&'static str, String)> {
    let file = |(name, lesson)| {
        let (number, lesson) = (progress::number_of(&lesson), Rc::new(lesson));
        let line = |variant| Some(Opening::prepare(&lesson, variant).ok()??.numbered(number).line());
        (name, (1..=lesson.variants).map(|variant| line(variant).unwrap_or_default() + "\n").collect())
    };
    course::lessons().map(file).collect()
}

/// The lesson at `lesson-NAME` or `lesson-NAME/VARIANT`.
fn of_course(fragment: &str) -> Result<Saved, Reason> {
    let wanted = fragment.trim_start_matches("lesson-");
    let (name, variant) = wanted.split_once('/').unwrap_or((wanted, "1"));
    let found = course::lessons().find(|(known, _)| *known == name).zip(variant.parse().ok());
    let ((_, lesson), variant) = found
        .ok_or_else(|| to_reason(format!("The course has no lesson '{wanted}'. Choose one under Course.")))?;
    Ok(Saved::fresh(&lesson, variant))
}

/// A long hand-in leaves out its lesson.
fn lesson_of(saved: &Saved) -> Result<Lesson, Reason> {
    let mut lesson = if saved.source.is_empty() {
        let known = course::with_fingerprint(saved.fingerprint);
        known
            .ok_or_else(|| to_reason("This is a hand-in without its lesson. Open it under Mark hand-ins."))?
            .1
    } else {
        Lesson::read(&saved.source).map_err(to_reason)?
    };
    if crate::platform::switches::is_set("hints", "off") {
        lesson.hints = lab_lessons::Hints::Never;
    }
    lesson.offers_only_free_help = crate::platform::switches::is_set("hints", "free");
    lesson.solution_cost = crate::state::course::lesson_set::solution_cost(&lesson);
    lesson.panels = crate::state::embed::panels().unwrap_or(lesson.panels);
    Ok(lesson)
}

/// `link` is where `saved` comes from, if anywhere.
fn open(saved: &Saved, link: &str, route: &Route) -> Result<(Lab, Vec<String>), Reason> {
    let (attempt, session, failed) = saved.play(Rc::new(lesson_of(saved)?)).map_err(to_reason)?;
    let mut lab = Lab::with_session(session, route);
    lab.opened_from = link.to_owned();
    recall_commands(&mut lab);
    lab.lesson = Some(Rc::new(lesson_state::LessonState::new(attempt, saved, &lab)));
    let warning = failed.map(|step| {
        format!(
            "The saved run no longer passes step {step} in this version, so the lesson continues from that step."
        )
    });
    Ok((lab, warning.into_iter().collect()))
}

/// Shows a trainer who opens a hand-in, or a learner who comes back, what was done.
fn recall_commands(lab: &mut Lab) {
    let lines = last_commands(lab);
    if !lines.is_empty() {
        lab.console.note("The most recent commands in this step's lab:");
    }
    lines.iter().for_each(|line| lab.console.mirror(line));
}

fn last_commands(lab: &Lab) -> Vec<String> {
    /// Each line takes a short replay.
    const MOST: usize = 50;
    let played = lab.session.played();
    (played.saturating_sub(MOST)..played)
        .map(|place| lab_shell::mirror::line_at(&lab.session, place))
        .collect()
}

fn to_reason(error: impl std::fmt::Display) -> Reason {
    Reason::new(error.to_string(), "")
}
