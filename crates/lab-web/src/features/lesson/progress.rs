//! Records which lessons were finished in this browser.

use lab_lessons::{Lesson, course};

use crate::platform::storage;
use crate::state::autosave::FINISHED_LESSONS;
use crate::state::course::attempts;

/// The name of a lesson in the course. A saved attempt may hold an earlier text of it.
pub(super) fn name_of(lesson: &Lesson) -> Option<&'static str> {
    attempts::name_in(&course::names_by_fingerprint(), lesson)
}

/// The lesson's number in the course, from 1.
pub(super) fn number_of(lesson: &Lesson) -> Option<usize> {
    let name = name_of(lesson)?;
    course::lessons().position(|(known, _)| known == name).map(|at| at + 1)
}

/// Notes that a lesson is finished.
pub(super) fn finish(lesson: &Lesson) {
    let done = storage::load(FINISHED_LESSONS).unwrap_or_default();
    if let Some(name) = name_of(lesson).filter(|name| done.lines().all(|line| line != *name)) {
        // The autosave has told the user if storage is full.
        let _ = storage::save(FINISHED_LESSONS, &format!("{done}{name}\n"));
    }
}
