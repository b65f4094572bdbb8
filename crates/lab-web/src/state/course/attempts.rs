//! The attempts at lessons that this browser holds. They are read, but not played again.

use std::cmp::Reverse;

use lab_lessons::{Lesson, Saved, Standing, course};

use super::lesson_set;
use crate::state::autosave::{retain_removed_attempts, saved_lessons};
use crate::state::route::Route;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StoredAttempt {
    /// The link that opens the attempt, without `#`.
    pub(crate) link: String,
    pub(crate) saved: Saved,
    /// The text that was taken, which may be an earlier one.
    pub(crate) lesson: Lesson,
    /// The name of its lesson, if that is one of the course.
    pub(crate) name: Option<&'static str>,
    pub(crate) standing: Standing,
    /// How many attempts were worked on later.
    pub(crate) age: usize,
}

/// The latest comes first. One that cannot be read is left out; the front page still lists it.
pub(crate) fn all() -> Vec<StoredAttempt> {
    let names = course::names_by_fingerprint();
    saved_lessons()
        .into_iter()
        .enumerate()
        .filter_map(|(age, stored)| read_attempt(&names, age, stored.link))
        .collect()
}

/// The attempts that were removed from the front page after they had shown answers: a solution, or the report of an
/// exam. They are handed in with any other attempt at their lesson, as the earliest ones.
pub(crate) fn removed_with_answers() -> Vec<StoredAttempt> {
    let names = course::names_by_fingerprint();
    retain_removed_attempts(|link| {
        read_attempt(&names, usize::MAX, link.to_owned())
            .filter(|it| it.standing.has_used_solution || it.lesson.is_exam && it.standing.is_finished)
    })
}

fn read_attempt(names: &[(u32, &'static str)], age: usize, link: String) -> Option<StoredAttempt> {
    let saved = Saved::read(&link).ok()?;
    let of_course = || Some(course::with_fingerprint(saved.fingerprint)?.1);
    let mut lesson = Lesson::read(&saved.source).ok().or_else(of_course)?;
    lesson.solution_cost = lesson_set::solution_cost(&lesson);
    let (name, standing) = (name_in(names, &lesson), saved.standing(&lesson));
    Some(StoredAttempt { link, name, standing, saved, lesson, age })
}

/// For each lesson its attempts, the latest first. Those at an earlier text of a course's lesson count too.
pub(crate) fn attempts_at<'a>(lessons: impl IntoIterator<Item = &'a Lesson>) -> Vec<Vec<StoredAttempt>> {
    let (all, names) = (all(), course::names_by_fingerprint());
    let prints: Vec<u32> = all.iter().map(|attempt| attempt.lesson.fingerprint()).collect();
    let at = |lesson: &Lesson| {
        let (name, print) = (name_in(&names, lesson), lesson.fingerprint());
        let fitting =
            all.iter().zip(&prints).filter(|(it, its)| **its == print || name.is_some() && it.name == name);
        fitting.map(|(attempt, _)| attempt.clone()).collect()
    };
    lessons.into_iter().map(at).collect()
}

/// Tells by its link whether an attempt belongs to `route`, the address of this variant of the lesson.
/// The address continues the latest that does.
pub(crate) fn belongs_to(route: &Route, lesson: &Lesson, variant: u32) -> impl Fn(&str) -> bool {
    let (names, print) = (course::names_by_fingerprint(), lesson.fingerprint());
    move |link| {
        let Ok(saved) = Saved::read(link) else { return false };
        let Route::Lesson(address) = route else {
            return (saved.fingerprint, saved.variant) == (print, variant);
        };
        let name = address.split('/').next().unwrap_or_default();
        // An attempt may hold an earlier text of the course's lesson. An address without a variant continues any.
        names.contains(&(saved.fingerprint, name)) && (name == address || saved.variant == variant)
    }
}

/// A finished attempt before a begun one, then the most points, then one without a solution, then the latest.
pub(crate) fn best(attempts: &[StoredAttempt]) -> Option<&StoredAttempt> {
    attempts.iter().max_by_key(|StoredAttempt { standing, age, .. }| {
        (standing.is_finished, standing.points.0, !standing.has_used_solution, Reverse(*age))
    })
}

pub(crate) fn name_in(names: &[(u32, &'static str)], lesson: &Lesson) -> Option<&'static str> {
    let print = lesson.fingerprint();
    names.iter().find(|(known, _)| *known == print).map(|(_, name)| *name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edited_copy_of_a_lesson_does_not_count_as_the_course_lesson() {
        let text = course::FILES[0].1;
        let [lesson, copy] = [text, &text.replace("SQL1", "WEB1")].map(|it| Lesson::read(it).unwrap());
        let route = Route::parse("#lesson-moving-a-vm");
        assert_eq!(
            [&lesson, &copy].map(|it| belongs_to(&route, &lesson, 1)(&it.link(1).unwrap())),
            [true, false]
        );
    }

    #[test]
    fn address_without_a_variant_resumes_any_attempt() {
        let lesson = lab_lessons::Member::named("challenge-run").unwrap().lesson;
        let [first, second] = [1, 2].map(|variant| lesson.link(variant).unwrap());
        for (address, variant, expected) in [
            ("#lesson-challenge-run", 1, true),
            ("#lesson-challenge-run/1", 1, false),
            ("#lesson-challenge-run/2", 2, true),
            (&first, 1, false),
            (&second, 2, true),
        ] {
            assert_eq!(belongs_to(&Route::parse(address), &lesson, variant)(&second), expected, "{address}");
        }
    }
}
