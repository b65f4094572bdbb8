//! Continues a begun lesson at its address, or starts it over.

use lab_lessons::{Lesson, Member, Saved};
use yew::{Html, html};

use super::{lesson_of, open, to_reason};
use crate::platform::{storage, switches};
use crate::state::autosave::{SavedLesson, has_refused_attempts, saved_lessons, tab};
use crate::state::course::attempts;
use crate::state::lab::Lab;
use crate::state::page::Page;
use crate::state::route::{self, Route};
use crate::widget::button::Reason;
use crate::widget::status::Mark;

const CONTINUED: &str = "This lesson continues where you left off. To begin again, press Start over.";
/// An exam cannot be started over.
const EXAM_CONTINUED: &str = "This exam continues where you left off.";
const EXAM_FINISHED: &str = "You have already finished this exam, so this is your report.";

/// Separates the link of a lesson from the work that a learning platform has kept.
pub(super) const WORK: &str = "&work=";

/// A learning platform turns it off, because it keeps the attempt itself.
pub(super) fn is_on() -> bool {
    !switches::is_set("resume", "off")
}

/// Stands beside a result that nothing will keep.
pub(super) fn warning_of_loss() -> Option<Html> {
    let words = if !storage::is_allowed() {
        "This browser forgets your result when you leave or reload the page, so hand it in before then."
    } else if has_refused_attempts() {
        "This browser’s storage is full, so hand in your work before you close this tab."
    } else {
        return None;
    };
    is_on().then(|| html! { <p class="lesson-note is-warn">{ words }</p> })
}

/// An exam gives one try, so no tab may go on from an earlier state of it. Opens the stored attempt that has replaced
/// the one in `link`, if there is one.
pub(super) fn open_later_exam(link: &str, route: &Route) -> Option<(Lab, String)> {
    let stored = saved_lessons();
    if !is_on() || stored.iter().any(|it| it.link == link) {
        return None;
    }
    let own = Saved::read(link).ok().filter(|it| it.learner.is_empty())?;
    lesson_of(&own).ok().filter(|lesson| lesson.is_exam)?;
    // A link from another computer may hold more work on the same task.
    let is_brought = link == route.fragment() && has_work(&own);
    let (later, saved) = stored.iter().find_map(|it| {
        let saved = Saved::read(&it.link).ok()?;
        (saved.may_continue(&own) && !(is_brought && own.may_continue(&saved))).then_some((it, saved))
    })?;
    let note = if later.is_finished { EXAM_FINISHED } else { EXAM_CONTINUED };
    Some((open(&saved, &later.link, route).ok()?.0, note.to_owned()))
}

/// Tells somebody who opens a hand-in again that the tab shows their own changes to it.
pub(super) fn changed_work(route: &Route) -> Option<String> {
    let Route::Link(link) = route else { return None };
    let is_hand_in = Saved::read(link).is_ok_and(|it| !it.learner.is_empty());
    is_hand_in
        .then(|| "You have changed this hand-in. To see the original, open its link in a new tab.".into())
}

/// The link of the latest attempt at the lesson that `asked` would start, unless that attempt is finished.
pub(super) fn begun_attempt(asked: &Saved, route: &Route) -> Option<String> {
    let lesson = lesson_of(asked).ok()?;
    if !is_on() || !asked.is_same_work(&Saved::fresh(&lesson, asked.variant)) {
        return None;
    }
    let belongs = attempts::belongs_to(route, &lesson, asked.variant);
    // A damaged attempt is known only by its title. It is tried, so that the learner is told.
    let is_damaged = |it: &SavedLesson| it.title == lesson.title && Saved::read(&it.link).is_err();
    let fits = |it: &SavedLesson| belongs(&it.link) || is_damaged(it);
    saved_lessons().into_iter().find(fits).filter(|stored| !stored.is_finished).map(|stored| stored.link)
}

fn has_work(saved: &Saved) -> bool {
    lesson_of(saved).is_ok_and(|lesson| !saved.is_same_work(&Saved::fresh(&lesson, saved.variant)))
}

/// A link lets a learner go on at another laptop, so one who only wants to watch has to be told.
pub(super) fn linked_work_warning(opened: &Saved) -> Option<String> {
    let is_own = |stored: &SavedLesson| Saved::read(&stored.link).is_ok_and(|it| it.is_same_work(opened));
    (is_on() && has_work(opened) && !saved_lessons().iter().any(is_own)).then(|| {
        "This link contains saved progress in the lesson. If you continue or change that progress, it counts as your own work, including in a hand-in.".to_owned()
    })
}

/// A damaged attempt must not block its lesson, so that one starts from `fresh`.
pub(super) fn continue_or_start(
    link: &str,
    fresh: &Saved,
    route: &Route,
) -> Result<(Lab, Vec<String>), Reason> {
    let continued = if lesson_of(fresh)?.is_exam { EXAM_CONTINUED } else { CONTINUED };
    match Saved::read(link).map_err(to_reason).and_then(|begun| open(&begun, link, route)) {
        Ok((lab, notes)) if notes.is_empty() => Ok((lab, vec![continued.to_owned()])),
        Ok(opened) => Ok(opened),
        Err(why) => start_new_attempt(fresh, &why.fact, route),
    }
}

/// Opens `LESSON&work=ATTEMPT`. The trainer may have replaced the lesson since the work was saved.
pub(super) fn continue_work(link: &str, route: &Route) -> Result<(Lab, Vec<String>), Reason> {
    let fresh = Saved::read(link.split(WORK).next().unwrap_or_default()).map_err(to_reason)?;
    let variants = lesson_of(&fresh)?.variants;
    let continued = Saved::read(link).map_err(to_reason).and_then(|work| {
        if work.variant > variants {
            return Err(to_reason(format!(
                "It used variant {}, which the lesson no longer has.",
                work.variant
            )));
        }
        open(&work, link, route)
    });
    continued.or_else(|why| start_new_attempt(&fresh, &why.fact, route))
}

fn start_new_attempt(fresh: &Saved, why: &str, route: &Route) -> Result<(Lab, Vec<String>), Reason> {
    let note = format!("Your earlier attempt cannot be opened, so the lesson starts over. {why}");
    Ok((open(fresh, "", route)?.0, vec![note]))
}

/// Opens a new attempt. The old one stays on the front page.
pub(super) fn start_over(page: &Page, lesson: &Lesson, variant: u32) {
    let route = page.lab.read(|lab| lab.route.clone());
    let current = match &route {
        Route::Lesson(address) => address.split('/').next().and_then(Member::named),
        _ => None,
    };
    let current = current.as_ref().map_or(lesson, |member| &member.lesson);
    let mut fresh = Saved::fresh(current, variant.min(current.variants));
    // The new attempt's link must differ from the exercise's address, or a reload would restore the earlier attempt.
    fresh.seconds = 1;
    match fresh.link().map_err(to_reason).and_then(|link| open(&fresh, link.trim_start_matches('#'), &route))
    {
        Ok((mut lab, _)) => {
            // An address that holds the earlier attempt has to stay free to open that one.
            if matches!(&route, Route::Link(link) if !link.contains(WORK) && Saved::read(link).is_ok_and(|it| has_work(&it)))
            {
                lab.route = Route::parse(&lab.opened_from);
                route::replace_fragment(&lab.opened_from);
                tab::remove(&route);
            }
            page.open(lab);
            offer_earlier_attempt(page, lesson);
        }
        Err(reason) => page.ui.write(|ui| ui.refuse(&reason)),
    }
}

/// Lets the learner take back a press of Start over.
fn offer_earlier_attempt(page: &Page, lesson: &Lesson) {
    let latest = saved_lessons().into_iter().find(|stored| stored.title == lesson.title);
    if let Some(stored) = latest.filter(|stored| !stored.is_finished && is_on()) {
        let remedy = "Your earlier attempt stays on the front page.".to_owned();
        page.ui.write(|ui| ui.toast_with_run(Mark::Off, "The lesson starts over.", remedy, &stored.link));
    }
}
