//! The work that this browser stores: every attempt at a lesson, and the last runs.
//!
//! The latest run has its own storage key, because it is written after every command. The other runs share one key,
//! newest first. Each attempt has its own key, so that two tabs never write over each other's lesson. Earlier releases
//! saved attempts among the runs, where they stay until they are continued.

use std::cell::RefCell;
use std::cmp::Reverse;

use lab_session::stored::Kept;
use lab_units::OrderBy;

use crate::platform::storage::{self, NotSaved};
use crate::state::route::Route;

/// Storage key of the latest run.
const RUN: &str = "run";
/// Storage key of the earlier runs.
const RUNS: &str = "runs";
/// Precedes the number of an attempt in its storage key.
const ATTEMPT: &str = "attempt#";
/// The same for an attempt that was removed from the front page. It is as long, so that it fits into a full storage.
const REMOVED: &str = "removed#";
/// Precedes an address in the key that holds the number of its latest run.
const BEGUN: &str = "begun#";
/// Lessons do not count.
pub(super) const MAX_RUNS: usize = 10;

/// The endings of an attempt's title.
const AT_STEP: &str = " · step ";
const FINISHED: &str = " · finished";

thread_local! {
    /// The attempts that the site's storage has refused. They still count and are handed in. The tab's storage has its
    /// own quota, and holds them over a reload.
    static REFUSED: RefCell<Vec<Kept>> = RefCell::new(
        storage::names_in_tab(ATTEMPT).iter().filter_map(|name| Kept::read(&storage::load_in_tab(name)?)).collect(),
    );
}

/// An attempt at a lesson.
pub(crate) struct SavedLesson {
    pub(crate) title: String,
    pub(crate) is_finished: bool,
    pub(crate) link: String,
}

/// The result of saving a run.
pub(super) struct SaveResult {
    pub(super) number: Result<u64, NotSaved>,
    /// The runs that were deleted to make room.
    pub(super) dropped: Vec<Kept>,
    /// Whether that was for lack of storage, and not because of [`MAX_RUNS`].
    pub(super) is_full: bool,
}

/// How long ago a run was saved, in words.
pub(crate) fn age(run: &Kept, now_ms: u64) -> String {
    let minutes = now_ms.saturating_sub(run.saved_ms) / 60_000;
    let ago = |count: u64, one: &str| format!("{} ago", lab_text::counted(count as usize, one));
    match (run.saved_ms, minutes) {
        (0, _) => String::new(),
        (_, 0) => "just now".to_owned(),
        (_, 1..60) => ago(minutes, "minute"),
        (_, 60..1_440) => ago(minutes / 60, "hour"),
        (_, _) => ago(minutes / 1_440, "day"),
    }
}

/// The title of an attempt in the list. `step` is `None` once it is finished.
pub(crate) fn lesson_title(title: &str, step: Option<(usize, usize)>) -> String {
    match step {
        Some((number, count)) => format!("{title}{AT_STEP}{number} of {count}"),
        None => format!("{title}{FINISHED}"),
    }
}

impl SavedLesson {
    fn of(Kept { title, link, .. }: Kept) -> SavedLesson {
        let finished = title.strip_suffix(FINISHED);
        let begun = title.rsplit_once(AT_STEP).filter(|_| finished.is_none());
        SavedLesson {
            title: finished.or(begun.map(|(title, _)| title)).unwrap_or(&title).to_owned(),
            is_finished: finished.is_some(),
            link,
        }
    }
}

fn is_lesson(run: &Kept) -> bool {
    run.link.starts_with('x')
}

/// The content of [`RUN`] and [`RUNS`].
fn stored_runs() -> Vec<Kept> {
    let [latest, earlier] = [RUN, RUNS].map(|name| storage::load(name).unwrap_or_default());
    without_duplicates(Kept::read(&latest).into_iter().chain(Kept::read_all(&earlier)))
}

/// Two tabs that save at the same moment can leave a run in both keys.
fn without_duplicates(runs: impl Iterator<Item = Kept>) -> Vec<Kept> {
    let mut once: Vec<Kept> = Vec::new();
    for run in runs {
        if once.iter().all(|newer| newer.number != run.number) {
            once.push(run);
        }
    }
    once
}

fn stored_under(prefix: &str) -> impl Iterator<Item = Kept> {
    storage::names(prefix).into_iter().filter_map(|name| Kept::read(&storage::load(&name)?))
}

fn storage_key(prefix: &str, run: &Kept) -> String {
    format!("{prefix}{}", run.number)
}

/// Whether some attempt would be lost with this tab.
pub(crate) fn has_refused_attempts() -> bool {
    REFUSED.with_borrow(|refused| !refused.is_empty())
}

/// Stores the refused attempts if there is room again.
pub(crate) fn store_refused_attempts() {
    for run in REFUSED.with_borrow(Clone::clone) {
        // Another tab may have continued the version that was stored before.
        let is_taken = stored_under(ATTEMPT).any(|it| it.number == run.number && it.saved_ms > run.saved_ms);
        let moved = Kept { number: if is_taken { run.saved_ms } else { run.number }, ..run.clone() };
        if storage::save(&storage_key(ATTEMPT, &moved), &moved.text()).is_ok() {
            forget_refused(&run);
        }
    }
}

fn forget_refused(run: &Kept) {
    REFUSED.with_borrow_mut(|refused| refused.retain(|old| old.number != run.number));
    storage::remove_in_tab(&storage_key(ATTEMPT, run));
}

/// All runs and attempts, the latest first.
pub(crate) fn all_runs() -> Vec<Kept> {
    let attempts = stored_under(ATTEMPT);
    let mut all = without_duplicates(
        REFUSED.with_borrow(Clone::clone).into_iter().chain(attempts).chain(stored_runs()),
    );
    all.order_by(|run| Reverse(run.saved_ms));
    all
}

/// All attempts, the latest first.
pub(crate) fn saved_lessons() -> Vec<SavedLesson> {
    all_runs().into_iter().filter(is_lesson).map(SavedLesson::of).collect()
}

pub(super) fn has(link: &str) -> bool {
    stored_runs().iter().any(|run| run.link == link)
}

/// The latest run that was begun at this address.
pub(super) fn begun_at(route: &Route) -> Option<Kept> {
    let number: u64 = storage::load(&format!("{BEGUN}{}", route.fragment()))?.parse().ok()?;
    stored_runs().into_iter().find(|run| run.number == number)
}

pub(super) fn note_begun(route: &Route, number: u64) {
    let (name, number) = (format!("{BEGUN}{}", route.fragment()), number.to_string());
    if storage::load(&name).as_ref() != Some(&number) {
        // Without this note, the run is still on the front page.
        let _ = storage::save(&name, &number);
    }
}

/// Saves a run as the latest, replacing its link `before`. A duplicated tab that has diverged no longer finds
/// that link, so it gets its own entry.
pub(super) fn store_run(title: String, link: &str, before: &str) -> SaveResult {
    let all = all_runs();
    // The run stays the latest even if the clock was set back.
    let saved_ms =
        (js_sys::Date::now() as u64).max(all.first().map_or(0, |run| run.saved_ms.saturating_add(1)));
    // A script that is run again takes no second place.
    let known =
        [before, link].into_iter().find_map(|it| all.iter().find(|run| run.link == it)).map(|run| run.number);
    let unused = (saved_ms..).find(|number| all.iter().all(|run| run.number != *number));
    let number = known.or(unused).unwrap_or(saved_ms);
    let run = Kept { title: title.replace(char::is_control, " "), number, saved_ms, link: link.to_owned() };
    let (mut dropped, mut is_full) = (stored_runs(), false);
    let saved = make_room(&dropped, &run, |runs| save(runs, &run).inspect_err(|NotSaved| is_full = true));
    if saved.is_err() {
        // The new run does not fit anyway, so restore the deleted ones.
        let _ = write_runs(&dropped);
    }
    forget_refused(&run);
    if saved.is_ok() {
        store_refused_attempts();
    } else if is_lesson(&run) {
        // If this fails too, the attempt lasts until the page is loaded again.
        let _ = storage::save_in_tab(&storage_key(ATTEMPT, &run), &run.text());
        REFUSED.with_borrow_mut(|refused| refused.push(run));
    }
    let left = stored_runs();
    dropped.retain(|old| old.number != number && left.iter().all(|run| run.number != old.number));
    SaveResult { number: saved.map(|()| number), dropped, is_full }
}

/// Calls `save` with ever fewer runs until it succeeds. The oldest goes first, and a lesson never goes.
fn make_room(
    stored: &[Kept],
    new: &Kept,
    mut save: impl FnMut(&[Kept]) -> Result<(), NotSaved>,
) -> Result<(), NotSaved> {
    let others = stored.iter().filter(|run| run.number != new.number);
    let mut runs: Vec<Kept> = (!is_lesson(new)).then_some(new).into_iter().chain(others).cloned().collect();
    while runs.iter().filter(|run| !is_lesson(run)).count() > MAX_RUNS || save(&runs).is_err() {
        let oldest = runs.iter().rposition(|run| !is_lesson(run) && run.number != new.number);
        runs.remove(oldest.ok_or(NotSaved)?);
    }
    Ok(())
}

fn save(stored: &[Kept], new: &Kept) -> Result<(), NotSaved> {
    write_runs(stored)?;
    if is_lesson(new) { storage::save(&storage_key(ATTEMPT, new), &new.text()) } else { Ok(()) }
}

/// Writes only the keys that change, and the one that shrinks first.
fn write_runs(runs: &[Kept]) -> Result<(), NotSaved> {
    let (latest, earlier) = runs.split_at(runs.len().min(1));
    let mut keys = [(RUN, latest), (RUNS, earlier)].map(|(name, runs)| {
        let new = runs.iter().map(Kept::text).collect::<Vec<_>>().join("\n");
        (name, storage::load(name).unwrap_or_default(), new)
    });
    keys.order_by(|(_, old, new)| new.len() > old.len());
    keys.iter().filter(|(_, old, new)| old != new).try_for_each(|(name, _, new)| storage::save(name, new))
}

/// Takes a run or an attempt off the list. An attempt may show that a solution was viewed, so it is only set aside:
/// the code that can tell is not loaded on the front page.
pub(crate) fn remove(link: &str) {
    let mut rest = stored_runs();
    let removed: Vec<Kept> = all_runs().into_iter().filter(|run| run.link == link).collect();
    rest.retain(|run| run.link != link);
    // If storage is unavailable, there is nothing to remove.
    let _ = write_runs(&rest);
    for run in removed.iter().filter(|run| is_lesson(run)) {
        storage::remove(&storage_key(ATTEMPT, run));
        forget_refused(run);
        let _ = storage::save(&storage_key(REMOVED, run), &run.text());
    }
}

/// The removed attempts for which `read` gives a value, the latest first. The others are deleted.
pub(crate) fn retain_removed_attempts<T>(read: impl Fn(&str) -> Option<T>) -> Vec<T> {
    let mut all: Vec<Kept> = stored_under(REMOVED).collect();
    all.order_by(|run| Reverse(run.saved_ms));
    let sift = |run: &Kept| {
        let value = read(&run.link);
        if value.is_none() {
            storage::remove(&storage_key(REMOVED, run));
        }
        value
    };
    all.iter().filter_map(sift).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(number: u64) -> Kept {
        Kept { title: format!("run {number}"), number, saved_ms: number, link: format!("r1.{number}~x") }
    }

    fn attempt(number: u64) -> Kept {
        Kept { link: format!("x1.{number}~x"), ..run(number) }
    }

    /// The numbers of the stored runs after `new` is saved, if there is room for `room` entries.
    fn numbers_after(stored: &[Kept], new: &Kept, room: usize) -> Result<Vec<u64>, NotSaved> {
        let mut numbers = Vec::new();
        make_room(stored, new, |runs| {
            numbers = runs.iter().map(|run| run.number).collect();
            if runs.len() <= room { Ok(()) } else { Err(NotSaved) }
        })?;
        Ok(numbers)
    }

    #[test]
    fn recent_runs_are_listed_newest_first_and_a_continued_run_only_once() {
        let stored: Vec<Kept> = (1..=10).rev().map(run).collect();
        assert_eq!(numbers_after(&stored, &run(3), 99), Ok(vec![3, 10, 9, 8, 7, 6, 5, 4, 2, 1]));
        assert_eq!(numbers_after(&stored, &run(11), 99), Ok((2..=11).rev().collect()));
        assert_eq!(numbers_after(&stored, &attempt(11), 99), Ok((1..=10).rev().collect()));
    }

    #[test]
    fn full_storage_drops_the_oldest_runs_but_no_lesson() {
        let stored = [run(3), run(2), attempt(1)];
        assert_eq!(numbers_after(&stored, &run(4), 3), Ok(vec![4, 3, 1]));
        assert_eq!(numbers_after(&stored, &run(4), 2), Ok(vec![4, 1]));
        assert_eq!(numbers_after(&stored, &run(4), 1), Err(NotSaved));
    }

    #[test]
    fn lesson_attempts_are_never_evicted() {
        let stored: Vec<Kept> = (1..=100).rev().map(attempt).collect();
        assert_eq!(numbers_after(&stored, &run(101), 999), Ok((1..=101).rev().collect()));
    }

    #[test]
    fn a_run_saved_by_two_tabs_is_listed_once() {
        assert_eq!(without_duplicates([2, 1, 2].map(run).into_iter()), [run(2), run(1)]);
    }

    #[test]
    fn the_title_of_an_attempt_says_whether_it_is_finished() {
        let read = |title| {
            let lesson = SavedLesson::of(Kept { title, ..attempt(1) });
            (lesson.title, lesson.is_finished)
        };
        let title = "Votes · step by step";
        assert_eq!(read(lesson_title(title, Some((3, 5)))), (title.into(), false));
        assert_eq!(read(lesson_title(title, None)), (title.into(), true));
        assert_eq!(read("Votes".into()), ("Votes".into(), false));
    }

    #[test]
    fn age_is_shown_in_the_largest_unit_that_fits() {
        let ages = [0, 59_000, 60_000, 3_599_000, 3_600_000, 86_400_000 * 3];
        let words = ages.map(|ms| age(&run(1), ms + 1));
        assert_eq!(
            words,
            ["just now", "just now", "1 minute ago", "59 minutes ago", "1 hour ago", "3 days ago"]
        );
        assert_eq!(age(&Kept { saved_ms: 0, ..run(1) }, 5), "");
    }
}
