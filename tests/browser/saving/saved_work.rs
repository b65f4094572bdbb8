//! Unfinished work is never replaced or deleted without a notice.

use lab_lessons::{Lesson, Saved, course};
use lab_tests::browser::{Key, Tab, in_browser};

use crate::helpers::{
    EXERCISE, assert_accessible_everywhere, cut_power, fill, finish_lesson, link_of, look_at, press, stored,
    type_line, wait_for_no_power, wait_for_parts,
};

fn go_back(tab: &Tab) {
    tab.script("history.back()", &[]);
}

fn wait_for_lesson(tab: &Tab, words: &str) {
    tab.wait_until(words, |tab| tab.css("#lesson").text().contains(words));
}

/// Opens a lesson of the course and answers its first question.
fn begin_lesson(tab: &Tab, (name, lesson): &(&str, Lesson)) {
    tab.goto(&format!("#lesson-{name}"));
    wait_for_lesson(tab, &lesson.title);
    tab.css(".lesson-choices button").click();
    tab.wait_for_script(&format!("Object.values(localStorage).join().includes({:?})", lesson.title));
}

/// Takes the first lesson to its second step.
fn reach_step_two(tab: &Tab) {
    tab.goto("#lesson-moving-a-vm");
    press(tab, "About 20 seconds");
    press(tab, "Move SQL1 to HV2");
    tab.type_text("]]");
    press(tab, "Next step");
    wait_for_lesson(tab, "Step 2 of");
    tab.wait_for_script("Object.values(localStorage).join().includes('step 2 of')");
}

fn saved_runs_text(tab: &Tab) -> String {
    tab.goto("#");
    tab.wait_for_text("Your runs");
    tab.css("#runs").text()
}

#[test]
fn started_lesson_resumes_after_any_number_of_others_and_in_a_new_tab() {
    in_browser(|tab| {
        reach_step_two(tab);
        let others: Vec<_> =
            course::lessons().skip(1).filter(|(_, it)| it.challenge().is_none()).take(11).collect();
        let latest = course::lessons().take_while(|it| *it != others[10]).count() + 1;
        begin_lesson(tab, &others[0]);
        go_back(tab);
        wait_for_lesson(tab, "Step 2 of");
        others[1..].iter().for_each(|lesson| begin_lesson(tab, lesson));
        tab.goto("#learn");
        tab.wait_for_text("In progress: step 2 of");
        tab.find("link", &format!("Continue lesson {latest}"));
        look_at(tab, "begun");
        tab.in_another_tab(|| {
            tab.goto("#lesson-moving-a-vm");
            wait_for_lesson(tab, "Step 2 of");
            tab.wait_for_text("This lesson continues where you left off.");
        });
        let list = saved_runs_text(tab);
        assert_eq!((list.matches(" · step ").count(), list.matches(" · step 2 ").count()), (12, 1), "{list}");
        assert_accessible_everywhere(tab);
        tab.script("document.getElementById('kept').scrollIntoView()", &[]);
        look_at(tab, "attempts");
    });
}

#[test]
fn restarting_a_lesson_keeps_the_previous_attempt() {
    in_browser(|tab| {
        reach_step_two(tab);
        press(tab, "Start over");
        wait_for_lesson(tab, "Step 1 of");
        tab.find("link", "Open it");
        look_at(tab, "start-over");
        tab.reload();
        wait_for_lesson(tab, "Step 1 of");
        finish_lesson(tab);
        let list = saved_runs_text(tab);
        assert!(list.contains(" · step 2 of") && list.contains(" · finished"), "{list}");
        tab.in_another_tab(|| {
            tab.goto("#lesson-moving-a-vm");
            wait_for_lesson(tab, "Step 1 of");
        });
    });
}

#[test]
fn exercise_resumes_at_its_link_unless_the_platform_stores_it() {
    let link = Saved::fresh(&Lesson::read(EXERCISE).expect("it is a lesson"), 1).link().expect("it is small");
    in_browser(|tab| {
        tab.goto(&link);
        type_line(tab, "(Get-ClusterGroup SQL1).Priority = 3000");
        tab.wait_for_text("Priority decides which VM starts first");
        for (switches, continues) in [("", true), ("?resume=off", false)] {
            tab.in_another_tab(|| {
                tab.goto(&format!("{switches}{link}"));
                wait_for_lesson(tab, "Goal:");
                assert_eq!(tab.text().contains("This lesson continues"), continues, "{switches}");
            });
        }
    });
}

#[test]
fn each_lab_address_resumes_its_own_run() {
    in_browser(|tab| {
        tab.goto("#free");
        cut_power(tab, 0);
        tab.goto("#guests");
        tab.wait_for_text("Guest cluster · ");
        go_back(tab);
        tab.wait_for_text("Two nodes, one CSV · ");
        wait_for_no_power(tab, 0);
        tab.in_another_tab(|| {
            tab.goto("#free");
            tab.wait_for_text("You have an earlier run of this lab.");
            tab.find("link", "Open it").click();
            wait_for_no_power(tab, 0);
        });
        // The same run goes on through its link, and its first address follows.
        tab.goto("#");
        tab.css("#continue").click();
        tab.wait_for_text("You opened this run from a link.");
        cut_power(tab, 1);
        tab.goto("#free");
        tab.wait_until("it has left the link", |tab| !tab.text().contains("You opened this run"));
        wait_for_no_power(tab, 1);
        assert_eq!(saved_runs_text(tab).matches("Two nodes").count(), 1);
    });
}

#[test]
fn replaced_run_can_be_reopened() {
    in_browser(|tab| {
        tab.goto("#free");
        for number in 0..=10 {
            assert!(!tab.text().contains("is gone"), "run {number}");
            type_line(
                tab,
                &format!("Use-LabPreset two-node-csv -Seed {}; New-LabHost Z{number}", number + 2),
            );
            tab.wait_until("it is kept", |tab| stored(tab, "run").contains(&format!("Z{number}")));
        }
        tab.wait_for_text("This browser stores only 10 runs: the oldest run was dropped from the list.");
        look_at(tab, "gave-way");
        tab.find("link", "Open it").click();
        tab.wait_for_text("You opened this run from a link.");
        tab.wait_for_text("Z0");
    });
}

#[test]
fn unsent_text_and_an_interrupted_script_come_back_after_a_reload() {
    const SCRIPT: &str = "New-LabHost LATE; while ($true) { Wait-Lab 1s }";
    let input_is = |tab: &Tab, text: &str| {
        tab.wait_for_script(&format!("document.getElementById('console-input')?.value === {text:?}"));
    };
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        tab.css("#console-input").click();
        tab.paste(SCRIPT);
        tab.css("#tab-events").click();
        tab.css("#tab-console").click();
        input_is(tab, SCRIPT);
        tab.reload();
        input_is(tab, SCRIPT);
        tab.css("#console-input").click();
        tab.press(&[Key::Enter]);
        tab.find("button", "Cancel");
        tab.reload();
        tab.wait_for_text("You left while a script was running");
        input_is(tab, SCRIPT);
    });
}

fn make_exercise(tab: &Tab, title: &str) {
    tab.goto("#free");
    type_line(tab, "(Get-ClusterGroup SQL1).Priority = 3000; 'n' + 1");
    tab.wait_for_text("n1");
    press(tab, "Share");
    press(tab, "Make an exercise");
    fill(tab, "Title", title);
}

fn wait_for_file(tab: &Tab, words: &str) {
    tab.wait_for_script(&format!(
        "document.querySelector('[aria-label=\"Lesson file\"]')?.value.includes({words:?})"
    ));
}

#[test]
fn every_created_exercise_is_kept_and_can_mark_its_hand_ins() {
    let old = EXERCISE.replace("SQL1 does not come back", "From last year");
    let mut saved = Saved::fresh(&Lesson::read(&old).expect("it is a lesson"), 1);
    saved.learner = "P1".into();
    let hand_in = saved.link().expect("it is small");
    in_browser(|tab| {
        // Earlier releases had this one key.
        let store = "localStorage.setItem(document.documentElement.dataset.keys + 'exercise', arguments[0])";
        tab.script(store, &[old.as_str().into()]);
        make_exercise(tab, "Monday");
        tab.in_another_tab(|| make_exercise(tab, "Tuesday"));
        tab.reload();
        wait_for_file(tab, "Monday");
        tab.find("button", "Remove Tuesday").click();
        press(tab, "Back to the previous exercise");
        wait_for_file(tab, "Tuesday");
        tab.find("button", "Remove Monday");
        assert_eq!(tab.script("return document.querySelectorAll('.exercises li').length", &[]), 2);
        assert_accessible_everywhere(tab);
        tab.script("document.querySelector('.exercises').scrollIntoView()", &[]);
        look_at(tab, "exercises");
        tab.goto("#mark");
        let paste = "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new InputEvent('input', { bubbles: true }))";
        tab.script(paste, &[tab.find("textbox", "Hand-ins").as_argument(), hand_in.as_str().into()]);
        tab.find("heading", "From last year");
    });
}

#[test]
fn deleting_all_work_also_clears_open_and_restored_tabs() {
    let delete_elsewhere = |tab: &Tab| {
        tab.in_another_tab(|| {
            tab.goto("");
            tab.wait_for_text("Your runs");
            press(tab, "Delete all my work");
            tab.wait_for_script("document.getElementById('kept')?.hidden");
        });
    };
    in_browser(|tab| {
        for is_away in [false, true] {
            tab.goto("#free");
            cut_power(tab, 0);
            if is_away {
                tab.goto("docs/");
            }
            delete_elsewhere(tab);
            if is_away {
                tab.goto("");
            }
            tab.wait_for_text("All saved data in this browser was deleted in another tab.");
            tab.goto("#free");
            wait_for_parts(tab);
            assert!(!tab.text().to_lowercase().contains("no power"), "{}", tab.text());
            assert_eq!(stored(tab, "run"), "");
        }
    });
}

#[test]
fn the_plan_of_a_lab_survives_a_reload_with_that_lab() {
    in_browser(|tab| {
        tab.goto("#free");
        cut_power(tab, 0);
        let link = link_of(tab);
        tab.goto("#weak-points");
        tab.find("link", "Back to the lab");
        tab.reload();
        crate::plan::wait_for_plan(tab);
        tab.find("link", "Back to the lab").click();
        assert_eq!(link_of(tab), link);
    });
}

#[test]
fn attempt_saved_by_an_earlier_release_resumes_without_a_duplicate() {
    in_browser(|tab| {
        reach_step_two(tab);
        tab.goto("docs/");
        // Such an entry has no step in its title.
        let to_old_form = r"const key = Object.keys(localStorage).find((it) => it.includes('attempt#'));
            localStorage.setItem(key.replace(/attempt#.*/, 'run'), localStorage.getItem(key).replace(/ · step.*?\t/, '\t'));
            localStorage.removeItem(key); sessionStorage.clear()";
        tab.script(to_old_form, &[]);
        tab.goto("#learn");
        tab.find("link", "Continue lesson 1").click();
        wait_for_lesson(tab, "Step 2 of");
        press(tab, "It stayed on HV1");
        tab.wait_until("it has its own key", |tab| stored(tab, "run").is_empty());
        assert_eq!(saved_runs_text(tab).matches("Move a VM").count(), 1);
    });
}

#[test]
fn a_preset_starts_a_new_run_and_an_unmodified_run_is_not_saved() {
    in_browser(|tab| {
        tab.goto("#watch");
        wait_for_parts(tab);
        tab.goto("#break");
        for name in ["FIRST", "SECOND"] {
            type_line(tab, &format!("Use-LabPreset two-node-csv -Era 2008R2; New-LabHost {name}"));
            tab.wait_until("it is kept", |tab| stored(tab, "run").contains(name));
        }
        let list = saved_runs_text(tab);
        assert!(list.contains("FIRST") && list.matches("Two nodes").count() == 2, "{list}");
        tab.css("#front a[href='#break']").click();
        tab.wait_for_text("You have an earlier run of this lab.");
    });
}

#[test]
fn restarting_a_lesson_opened_by_link_can_be_undone() {
    in_browser(|tab| {
        reach_step_two(tab);
        saved_runs_text(tab);
        tab.css("#continue").click();
        wait_for_lesson(tab, "Step 2 of");
        press(tab, "Start over");
        wait_for_lesson(tab, "Step 1 of");
        tab.find("link", "Open it").click();
        wait_for_lesson(tab, "Step 2 of");
    });
}
