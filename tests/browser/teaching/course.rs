//! Lessons of the course, taken by mouse along their own hints, with only the panels that they show. The quick tests take
//! a sample of the course, and the long checks every lesson.
//!
//! `LAB_LESSON_FILES` names files to take instead, separated as in `PATH`. With `LAB_WHOLE_COURSE`, every variant is
//! taken, and then once more by typing its solutions.

use std::{env, fs};

use lab_lessons::{Lesson, course};
use lab_tests::browser::{Tab, in_browser};

use crate::learner::{Learner, Way};

/// The course is dealt out to this many tests, so that they share the cores.
const SHARES: usize = 4;

#[test]
fn first_quarter_of_the_course_is_passed_by_following_hints() {
    take_share(0);
}

#[test]
fn second_quarter_of_the_course_is_passed_by_following_hints() {
    take_share(1);
}

#[test]
fn third_quarter_of_the_course_is_passed_by_following_hints() {
    take_share(2);
}

#[test]
fn fourth_quarter_of_the_course_is_passed_by_following_hints() {
    take_share(3);
}

/// A lesson, and its name in the course if it is opened from there.
type Entry = (Option<&'static str>, Lesson);

fn take_share(share: usize) {
    let lessons = lessons_of(share);
    let is_whole = env::var_os("LAB_WHOLE_COURSE").is_some();
    let ways = if is_whole { &[Way::Hints, Way::Solution][..] } else { &[Way::Hints] };
    let mut failures = Vec::new();
    for way in ways.iter().filter(|_| !lessons.is_empty()) {
        in_browser(|tab| {
            let learner = Learner::new(tab, *way);
            for (name, lesson) in &lessons {
                for variant in 1..=if is_whole { lesson.variants } else { 1 } {
                    let link = || lesson.link(variant).expect("it fits into a link");
                    let address = name.map_or_else(link, |name| format!("#lesson-{name}/{variant}"));
                    let place = format!("{}, variant {variant}, by its {way:?}", lesson.title);
                    failures
                        .extend(learner.take(lesson, &address).iter().map(|why| format!("{place}. {why}")));
                }
            }
            if failures.is_empty() && lessons[0].0.is_some() {
                assert_progress_is_kept(tab, lessons.len());
            }
        });
    }
    assert!(failures.is_empty(), "{} failed:\n\n{}\n", failures.len(), failures.join("\n\n"));
}

fn lessons_of(share: usize) -> Vec<Entry> {
    let Some(files) = env::var_os("LAB_LESSON_FILES") else {
        let lessons = lab_effort::sample(course::lessons(), 14);
        return lessons.skip(share).step_by(SHARES).map(|(name, it)| (Some(name), it)).collect();
    };
    let read = |file: std::path::PathBuf| {
        let text = fs::read_to_string(&file).map_err(|error| error.to_string());
        let lesson = text.and_then(|text| Lesson::read(&text).map_err(|error| error.to_string()));
        (None, lesson.unwrap_or_else(|error| panic!("{}: {error}", file.display())))
    };
    env::split_paths(&files).filter(|_| share == 0).map(read).collect()
}

fn assert_progress_is_kept(tab: &Tab, done: usize) {
    tab.goto("#learn");
    tab.reload();
    tab.wait_for_text(&format!("{done} of {} lessons done", course::FILES.len()));
    tab.assert_accessible();
}
