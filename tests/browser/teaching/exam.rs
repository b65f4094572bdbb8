//! The exam, and the review of wrong answers.

use lab_lessons::Lesson;
use lab_tests::browser::{Tab, in_browser};

use crate::helpers::{stored, type_line, wait_for_parts};

fn open(tab: &Tab, text: &str) {
    tab.goto(&Lesson::read(text).and_then(|lesson| lesson.link(1)).expect("it is a small lesson"));
}

/// The autosave is fetched later than the lesson.
fn wait_until_saved(tab: &Tab, title: &str) {
    tab.wait_for_script(&format!("Object.values(localStorage).join().includes({title:?})"));
}

#[test]
fn an_exam_gives_one_try_lets_a_task_be_skipped_and_reports_by_skill() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.goto("#exam-7-chapters-1-2");
        tab.find("checkbox", "2. Build a cluster").click();
        tab.find("heading", "Exam on chapter 1 (seed 7)");
        tab.wait_for_script("location.hash === '#exam-7-chapters-1'");
        tab.assert_accessible();

        open(tab, include_str!("exam.lesson.md"));
        tab.find("radio", "Two").click();
        assert!(!tab.has("region", "View"));
        tab.assert_accessible();
        tab.find("button", "Answer and continue").click();
        wait_for_parts(tab);
        tab.css(".exam-skip summary").click();
        assert!(!tab.text().contains("less than half"));
        tab.find("button", "Skip it").click();
        tab.find("heading", "Task 2: Move SQL1");
        wait_until_saved(tab, "A small exam · step 3 of 3");
        tab.reload();
        tab.find("heading", "Task 2: Move SQL1");
        wait_for_parts(tab);
        type_line(tab, "Move-ClusterVirtualMachineRole SQL1 -Node HV2");
        tab.find("button", "Finish").click();
        for words in ["Your result: 3 of 6 points", "Right answer: Three", "Skipped. Task 1: Empty HV1"] {
            tab.wait_for_text(words);
        }
        tab.css(".exam-skills a[href='#lesson-votes-and-the-witness']");
        tab.assert_accessible();
        tab.find("link", "All lessons").click();
        tab.find("list", "Your exams").find("link", "A small exam");
    });
}

#[test]
fn missed_question_is_asked_again_until_it_is_answered_correctly() {
    let text = |title: &str| {
        let asks = |block, words| format!("```{block}\n{words}\n- [x] Yes\n- [ ] No\n  Think again.\n```\n");
        let start = format!("---\ntitle: {title}\n---\n```start\nUse-LabPreset empty\n```\n");
        [start, asks("question", "Here?"), asks("again", "Elsewhere too?")].concat()
    };
    let take = |tab: &Tab, title: &str, choices: &[&str]| {
        open(tab, &text(title));
        tab.wait_for_text(title);
        choices.iter().chain(&["Finish"]).for_each(|label| tab.find("button", label).click());
        tab.wait_for_text("Lesson done");
        wait_until_saved(tab, &format!("{title} · finished"));
    };
    in_browser(|tab| {
        tab.wait_for_lab();
        take(tab, "The earlier one", &["No", "Yes"]);
        assert!(!tab.has("region", "Review"));
        take(tab, "The later one", &["Yes"]);
        tab.find("region", "Review").find("button", "No").click();
        tab.wait_for_text("You will be asked again later.");
        tab.goto("#learn");
        tab.find("region", "Your progress");
        tab.find("region", "Review").find("link", "The earlier one");
        tab.find("region", "Review").find("button", "Yes").click();
        tab.wait_for_text("This question was removed from your review list.");
        assert_eq!(stored(tab, "review"), include_str!("../../links/review-v1.txt"));
        tab.assert_accessible();
        tab.reload();
        tab.find("region", "Your progress");
        assert!(!tab.has("region", "Review"));

        open(tab, &text("The earlier one"));
        ["Do it again", "No", "Yes", "Finish"].iter().for_each(|label| tab.find("button", label).click());
        tab.goto("#learn");
        tab.find("region", "Review").find("link", "The earlier one");
    });
}
