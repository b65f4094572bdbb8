//! The course, taken through the page.

use lab_lessons::course;
use lab_tests::browser::{Key, Tab, in_browser};

use crate::steps::{finish_lesson, press};

#[test]
fn every_variant_of_every_lesson_is_taken_to_its_summary() {
    in_browser(|tab| {
        tab.wait_for_lab();
        for (name, lesson) in course::lessons() {
            for variant in 1..=lesson.variants {
                tab.goto(&format!("#lesson-{name}/{variant}"));
                tab.css(".lesson-choices");
                let summary = finish_lesson(tab);
                assert!(
                    summary.contains(&lesson.title)
                        && summary.contains(&format!(": {} point", lesson.points())),
                    "{name}/{variant}: {summary}"
                );
            }
        }
        tab.goto("#learn");
        tab.reload();
        tab.wait_for_text(&format!("{0} of {0} lessons done", course::FILES.len()));
        tab.must_be_accessible();
    });
}

#[test]
fn a_command_starts_the_clock_even_if_it_comes_before_the_effects_of_its_step() {
    in_browser(|tab| {
        tab.delay_effects();
        tab.goto("#lesson-a-host-dies");
        tab.reload();
        assert!(finish_lesson(tab).contains("Lesson done: 2 points"));
    });
}

fn by_keys(tab: &Tab, label: &str) {
    tab.wait_for_text(label);
    let is_reached = (0..20).any(|_| {
        tab.press(&[Key::Tab]);
        tab.focused().text() == label
    });
    assert!(is_reached, "{label}");
    tab.press(&[Key::Enter]);
}

#[test]
fn a_step_is_taken_by_keys_answers_a_wrong_prediction_and_fits_a_phone_and_double_zoom() {
    in_browser(|tab| {
        tab.wait_for_lab();
        for label in ["Start lesson 1", "About 20 seconds", "Move SQL1 to HV2"] {
            by_keys(tab, label);
        }
        tab.type_text("]]");
        tab.wait_for_text("That is how long the copy takes");
        tab.reload();
        tab.wait_for_text("users were cut off for only");
        for (width, height, is_dark) in [(390, 844, true), (640, 400, false), (1280, 800, false)] {
            tab.resize(width, height);
            tab.prefer(is_dark, true);
            tab.css(".result");
            tab.must_be_accessible();
            assert_eq!(tab.losses(), Vec::<String>::new(), "{width}");
        }
        by_keys(tab, "Next step");
        press(tab, "It stayed on HV1");
        tab.wait_for_text("Then HV1 could not be switched off");
    });
}
