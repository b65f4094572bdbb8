//! Plays every variant of every lesson unsolved, with its wrong approaches, and solved. The live values must match the stored
//! ones.

use std::rc::Rc;

use lab_lessons::{Lesson, LessonSet, Saved, course, selftest};
use lab_workshop::mark::{Marks, Row, find};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// Every case natively. Unoptimised Wasm is slow, so its quick tests take one case in `every`.
fn cases<T>(all: impl IntoIterator<Item = T>, every: usize) -> impl Iterator<Item = T> {
    lab_effort::sample(all, if cfg!(target_arch = "wasm32") { every } else { 1 })
}

#[test]
fn every_lesson_passes_its_self_test_with_the_stored_values() {
    let mut values = String::new();
    for (file, text) in cases(course::FILES, 25) {
        let lesson = Rc::new(Lesson::read(text).unwrap_or_else(|error| panic!("{file}: {error}")));
        for variant in 1..=lesson.variants {
            let report = selftest::test(&lesson, variant)
                .unwrap_or_else(|error| panic!("{file}, variant {variant}: {error}"));
            let live =
                report.answers.iter().flat_map(|answer| answer.lines()).filter(|line| !text.contains(line));
            values.extend(live.map(|line| format!("{}/{variant}: {line}\n", course::name_of(file))));
        }
    }
    assert!(!values.is_empty());
    cfg_select! {
        // Wasm cannot rewrite files.
        target_arch = "wasm32" => {
            let stored = Vec::from_iter(include_str!("../lesson-values.txt").lines());
            values.lines().for_each(|line| assert!(stored.contains(&line), "{line}"));
        }
        _ => {
            expect_test::expect_file!["../lesson-values.txt"].assert_eq(&values);
        }
    }
}

/// Lines are added to this file, never changed.
#[test]
fn released_lesson_links_open_with_their_points() {
    for line in cases(include_str!("../links/lessons-v1.txt").lines(), 5) {
        let (points, link) = line.split_once(' ').expect("points, then the link");
        let saved = Saved::read(link).expect("it can be read");
        let lesson = Rc::new(Lesson::read(&saved.source).expect("so can its lesson"));
        let (mut attempt, session, failed) = saved.play(lesson).expect("it can be played");
        let card = attempt.look(&session, "").expect("its checks run");
        assert_eq!((card.points.to_string().as_str(), failed), (points, None), "{}", attempt.lesson.title);
    }
}

/// Lines are added to this file, never changed. Each has the title, the cost of solutions, the lessons and the link.
#[test]
fn released_sets_open_with_their_lessons() {
    for line in include_str!("../links/sets-v1.txt").lines() {
        let (expected, link) = line.rsplit_once('\t').expect("the link is last");
        let set = LessonSet::read(link).expect("it can be read");
        let lessons: Vec<&str> = set.members().iter().map(|it| it.name.unwrap_or(&it.lesson.title)).collect();
        assert_eq!(format!("{}\t{:?}\t{}", set.title, set.solution_cost, lessons.join(", ")), expected);
    }
}

/// The first release with lessons made these: one for each lesson, one with no time to spare, and some that claim a step
/// that they did not pass. Each line has the lesson, the kind, the points that release gave, and the link.
#[test]
fn released_hand_ins_keep_their_points_and_forged_ones_gain_none() {
    for line in cases(include_str!("../links/hand-ins-v1.txt").lines(), 30) {
        let [name, kind, points, link] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let (_, lesson) = course::lessons().find(|(known, _)| *known == name).expect("it is in the course");
        let mut marks = Marks::new(Rc::new(lesson));
        find(name, link).iter().for_each(|found| marks.add(found));
        let Row { points: earned, notes, .. } = &marks.rows[0];
        let has_note = |words: &str| notes.iter().any(|note| note.contains(words));
        assert!(
            !has_note("a different version of the lesson"),
            "{name} has changed: keep its released text in lab-lessons/earlier/"
        );
        assert_eq!(
            (earned.to_string().as_str(), has_note("does not pass")),
            (points, kind == "forged"),
            "{name}, {kind}: {notes:?}"
        );
    }
}
