//! Continues a begun lesson at its address, or starts it over.

use lab_lessons::{Lesson, Member, Saved};
use yew::{Html, html};

use super::{lesson_of, open, to_reason};
use crate::platform::{storage, switches};
use crate::state::attempts;
use crate::state::autosave::{SavedLesson, saved_lessons, tab};
use crate::state::lab::Lab;
use crate::state::page::Page;
use crate::state::route::{self, Route};
use crate::widget::button::Reason;
use crate::widget::status::Mark;

const CONTINUED: &str = "This lesson continues where you left it. To begin again, press Start over.";
/// An exam cannot be started over.
const EXAM_CONTINUED: &str = "This exam continues where you left it.";

/// Separates the link of a lesson from the work that a learning platform has kept.
pub(super) const WORK: &str = "&work=";

/// A learning platform turns it off, because it keeps the attempt itself.
pub(super) fn is_on() -> bool {
    !switches::is_set("resume", "off")
}

/// Stands beside a result that nothing will keep.
pub(super) fn warning_of_loss() -> Option<Html> {
    let words =
        "This browser forgets your result when you leave or reload the page, so hand it in before then.";
    (is_on() && !storage::is_allowed()).then(|| html! { <p class="lesson-note is-warn">{ words }</p> })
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
pub(super) fn foreign_work(opened: &Saved) -> Option<String> {
    let is_own = |stored: &SavedLesson| Saved::read(&stored.link).is_ok_and(|it| it.is_same_work(opened));
    (is_on() && has_work(opened) && !saved_lessons().iter().any(is_own)).then(|| {
        "This link holds work on the lesson. If you run or change it, it counts as yours, also in a hand-in.".to_owned()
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
        Err(why) => start_instead(fresh, &why.fact, route),
    }
}

/// Opens `LESSON&work=ATTEMPT`. The trainer may have replaced the lesson since the work was saved.
pub(super) fn continue_work(link: &str, route: &Route) -> Result<(Lab, Vec<String>), Reason> {
    let fresh = Saved::read(link.split(WORK).next().unwrap_or_default()).map_err(to_reason)?;
    let variants = lesson_of(&fresh)?.variants;
    let continued = Saved::read(link).map_err(to_reason).and_then(|work| {
        if work.variant > variants {
            return Err(to_reason(format!(
                "It was at variant {}, which the lesson no longer has.",
                work.variant
            )));
        }
        open(&work, link, route)
    });
    continued.or_else(|why| start_instead(&fresh, &why.fact, route))
}

fn start_instead(fresh: &Saved, why: &str, route: &Route) -> Result<(Lab, Vec<String>), Reason> {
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
    // Its link must differ from the exercise's address, or a reload would bring the earlier attempt back.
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
