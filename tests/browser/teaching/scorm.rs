//! SCORM packages, played in scorm-again.

use std::io::{Cursor, Write, read_to_string, stdout};
use std::sync::Arc;

use lab_incident::{Shift, seed_of_title};
use lab_lessons::{Lesson, LessonSet, SolutionCost};
use lab_tests::browser::{Response, Site, Tab, in_browser_with, scorm_run_time};
use lab_workshop::{Output, Pack, ShiftPack};
use serde_json::{Value, json};
use zip::ZipArchive;

use super::sets::{QUIZ, set_of, without_visit};
use crate::helpers::{EXERCISE, finish_lesson, html, press};
use crate::on_call::{night_of, solve};

/// A SCORM package in a learning platform.
struct Platform<'a> {
    tab: &'a Tab,
    package: ZipArchive<Cursor<Arc<[u8]>>>,
}

impl<'a> Platform<'a> {
    fn with(tab: &'a Tab, set: &LessonSet) -> Self {
        let mut pack = Pack::of_set(set, "").expect("it has a link");
        (0..pack.work_left(Output::Scorm)).try_for_each(|_| pack.prepare(Output::Scorm)).expect("all start");
        Self::packed(tab, |lab| pack.file(Output::Scorm, lab))
    }

    fn packed(tab: &'a Tab, pack: impl FnOnce(&str) -> Result<Vec<u8>, String>) -> Self {
        let lab =
            std::fs::read_to_string(Site::folder().join("wolfpack.html")).expect("it is part of the site");
        let bytes = pack(&lab).expect("it is the lab");
        Self { tab, package: ZipArchive::new(Cursor::new(bytes.into())).expect("it is a ZIP file") }
    }

    /// Opens the package with this record, acts in the lab, and leaves. Returns the updated record.
    fn visit(&self, record: &Value, act: impl FnOnce()) -> Value {
        let tab = self.tab;
        self.launch(record);
        tab.wait_for_script("report");
        tab.enter_frame(0);
        tab.enter_inner_frame(0);
        act();
        tab.leave_frame();
        tab.leave_frame();
        let left = tab.script("return leave()", &[]);
        assert_eq!((&left["isFinished"], &left["faults"]), (&json!(true), &json!([])));
        left["cmi"].clone()
    }

    fn launch(&self, record: &Value) {
        let host = include_str!("scorm-again-host.html").replace("RECORD", &record.to_string());
        let (package, tab) = (self.package.clone(), self.tab);
        tab.site.behave(move |name, usual| {
            let text = match name.strip_prefix("package/") {
                Some(name) => read_to_string(package.clone().by_name(name).ok()?).ok()?,
                None if name == "scorm12.js" => scorm_run_time(),
                None => return Some(if name == "platform" { html(&host) } else { usual }),
            };
            Some(if name.ends_with(".js") {
                Response::new("200 OK", "text/javascript", text.into())
            } else {
                html(&text)
            })
        });
        tab.visit(&format!("{}platform", tab.site.url));
    }

    /// Uses the package's own controls, and returns to the lab.
    fn outside_lab(&self, act: impl FnOnce()) {
        self.tab.leave_frame();
        self.tab.script("top.eval('report = undefined')", &[]);
        act();
        self.tab.wait_for_script("top.eval('report?.type')");
        self.tab.enter_inner_frame(0);
    }

    fn open_next_lesson(&self) {
        self.outside_lab(|| self.tab.css("nav button").click());
    }

    fn wait_for(&self, element: &str, value: &str) {
        self.tab.wait_for_script(&format!("top.API.LMSGetValue('cmi.{element}') === '{value}'"));
    }
}

fn quizzes(titles: &[&str]) -> LessonSet {
    let texts: Vec<String> = titles.iter().map(|title| QUIZ.replace("Two questions", title)).collect();
    set_of(&texts.iter().map(String::as_str).collect::<Vec<_>>())
}

fn answer_first_question(tab: &Tab, choices: &[&str]) {
    choices.iter().for_each(|label| press(tab, label));
    press(tab, "Next step");
    tab.wait_for_text("How many arrays?");
}

fn finish_quiz(tab: &Tab) {
    answer_first_question(tab, &["Two"]);
    press(tab, "One");
}

#[test]
fn scorm_score_accumulates_across_lessons_and_visits() {
    in_browser_with(without_visit(), |tab| {
        let platform = Platform::with(tab, &quizzes(&["A", "B", "C"]));
        let record = platform.visit(&json!({}), || {
            finish_quiz(tab);
            platform.wait_for("core.score.raw", "33.33");
            platform.open_next_lesson();
            answer_first_question(tab, &["Nine", "Two"]);
            tab.wait_for_script("top.API.LMSGetValue('cmi.suspend_data').includes(top.eval('report').work)");
        });
        assert_eq!(record["core"]["lesson_status"], "incomplete");
        assert_eq!(record["core"]["score"]["raw"], "33.33");

        // The trainer has changed the order meanwhile.
        let platform = Platform::with(tab, &quizzes(&["B", "C", "A"]));
        let record = platform.visit(&record, || {
            tab.wait_for_text("How many arrays?");
            press(tab, "One");
            platform.wait_for("core.score.raw", "50");
            platform.open_next_lesson();
            finish_quiz(tab);
            platform.wait_for("core.lesson_status", "passed");
        });
        assert_eq!(record["core"]["score"]["raw"], "83.33");
        let answers = record["interactions"].as_object().expect("they are numbered");
        let answer = ["id", "student_response", "result"].map(|name| answers["2"][name].clone());
        assert_eq!((answers.len(), json!(answer)), (6, json!(["lesson-2-step-1", "a", "wrong"])));
    });
}

#[test]
fn a_shift_reports_its_score_and_is_still_done_at_the_next_visit() {
    in_browser_with(without_visit(), |tab| {
        let shift = Shift::parse("shift-12&incidents=1&symptoms=witness-failed").expect("it is a shift");
        let platform = Platform::packed(tab, |lab| ShiftPack(shift).file(Output::Scorm, lab));
        let record = platform.visit(&json!({}), || {
            let seed = tab.wait_for("the ticket is open", |tab| tab.text().lines().find_map(seed_of_title));
            solve(tab, &night_of(seed));
            platform.wait_for("core.score.raw", "100");
        });
        assert_eq!(record["core"]["lesson_status"], "completed");
        let record = platform.visit(&record, || tab.wait_for_text("You reached 4 of the 4 results"));
        assert_eq!(record["core"]["score"]["raw"], "100");
    });
}

#[test]
fn scorm_score_improves_in_review_mode_but_not_in_preview_mode() {
    in_browser_with(without_visit(), |tab| {
        let platform = Platform::with(tab, &quizzes(&["A"]));
        let mut record = platform.visit(&json!({}), || {
            answer_first_question(tab, &["Nine", "Two"]);
            press(tab, "One");
            platform.wait_for("core.lesson_status", "passed");
        });
        assert_eq!(record["core"]["score"]["raw"], "50");
        // This is how Moodle opens a finished item.
        record["core"]["credit"] = json!("no-credit");
        record["core"]["lesson_mode"] = json!("review");
        platform.visit(&record, || {
            press(tab, "Finish");
            press(tab, "Do it again");
            finish_quiz(tab);
            platform.wait_for("core.score.raw", "100");
        });

        let preview = json!({ "core": { "credit": "no-credit", "lesson_mode": "browse" } });
        let record = platform.visit(&preview, || {
            press(tab, "Two");
            tab.wait_for_script("top.eval('report').points === 1");
        });
        assert_eq!(
            [&record["core"]["score"]["raw"], &record["suspend_data"], &record["interactions"]],
            [&json!(""), &json!(""), &json!({})]
        );
    });
}

/// The records with which a platform opens a preview, a review, and an attempt without credit.
fn records_without_credit() -> [Value; 3] {
    ["browse", "review", "normal"]
        .map(|mode| json!({ "core": { "credit": "no-credit", "lesson_mode": mode } }))
}

#[test]
fn a_scorm_preview_opens_no_exam() {
    in_browser_with(without_visit(), |tab| {
        let platform = Platform::with(tab, &set_of(&[include_str!("exam.lesson.md")]));
        for record in records_without_credit() {
            platform.launch(&record);
            tab.wait_for_script(
                "frames[0]?.document.querySelector('main')?.textContent.includes('does not open an exam')",
            );
            assert_eq!(tab.script("return frames[0].frames.length", &[]), json!(0));
        }
        platform.visit(&json!({}), || tab.wait_for_text("How many of five votes"));
    });
}

#[test]
fn a_scorm_preview_offers_hints_but_no_solution_that_costs_points() {
    in_browser_with(without_visit(), |tab| {
        let mut set = set_of(&[EXERCISE]);
        set.solution_cost = Some(SolutionCost::Half);
        let platform = Platform::with(tab, &set);
        for record in records_without_credit() {
            platform.visit(&record, || {
                press(tab, "Hint");
                tab.wait_for_text("The solution costs points, so a preview or a review does not show it.");
                assert!(!tab.text().contains("Show the solution"));
            });
        }
    });
}

#[test]
fn the_record_of_release_dc8ac331_keeps_its_score_when_its_variant_is_gone() {
    in_browser_with(without_visit(), |tab| {
        let link = Lesson::read(EXERCISE).ok().and_then(|lesson| lesson.link(3).ok()).expect("it has one");
        let mut set = set_of(&[&EXERCISE.replace("variants: 3", "variants: 2")]);
        set.solution_cost = Some(SolutionCost::All);
        let platform = Platform::with(tab, &set);
        let record = json!({ "suspend_data": link, "core": { "score": { "raw": "50" } } });
        platform.visit(&record, || {
            tab.wait_for_text("variant 3, which the lesson no longer has");
            finish_lesson(tab);
            // The solution has cost all points, so it does not pass.
            platform.wait_for("core.lesson_status", "completed");
            platform.wait_for("core.score.raw", "50");
        });
    });
}

#[test]
fn points_are_kept_when_scorm_suspend_data_is_full() {
    in_browser_with(without_visit(), |tab| {
        let platform = Platform::with(tab, &quizzes(&["A", "B"]));
        let record = platform.visit(&json!({}), || {
            let report = "parent.postMessage({ work: 'x1.' + 'a'.repeat(5000), points: 1 }, '*')";
            tab.script(report, &[]);
            platform.wait_for("core.score.raw", "25");
            platform.open_next_lesson();
            finish_quiz(tab);
            platform.wait_for("core.score.raw", "75");
            tab.wait_for_script("parent.document.getElementById('notice').textContent.includes('“A”')");
        });
        platform.visit(&record, || {
            tab.wait_for_text("Step 2 of 2");
            platform.wait_for("core.score.raw", "75");
        });
    });
}

#[test]
#[ignore = "takes minutes; it prints the length of the suspend data after each lesson"]
fn the_whole_course_can_be_suspended_and_resumed_as_one_scorm_package() {
    in_browser_with(without_visit(), |tab| {
        let mut course = LessonSet::whole_course();
        // The test completes the course by using its solutions.
        course.solution_cost = Some(SolutionCost::None);
        let platform = Platform::with(tab, &course);
        let mut record = json!({});
        for (index, member) in course.members().iter().enumerate() {
            record = platform.visit(&record, || {
                if index > 0 {
                    platform.open_next_lesson();
                }
                finish_lesson(tab);
                tab.wait_for_script("top.eval('report').done");
            });
            let length = record["suspend_data"].as_str().map_or(0, str::len);
            let line = format!("{:>2} {length:>5} {}\n", index + 1, member.lesson.title);
            stdout().write_all(line.as_bytes()).expect("it can be printed");
        }
        assert_eq!(record["core"]["lesson_status"], "passed");
    });
}
