//! A trainer's set of lessons: made on the page, opened by a short address, and played in scorm-again.

use std::io::{Cursor, Write, read_to_string, stdout};

use lab_lessons::{Lesson, LessonSet, Member, Saved, SolutionCost};
use lab_tests::browser::{Response, Setup, Site, Tab, in_browser_with, scorm_run_time};
use lab_workshop::{Output, Pack};
use serde_json::{Value, json};
use zip::ZipArchive;

use crate::helpers::{EXERCISE, assert_accessible_everywhere, fill, finish_lesson, html, press};

const QUIZ: &str = "---\ntitle: Two questions\n---\n```start\nUse-LabPreset two-node-csv\n```\n\
    ## One\n```question 1 point\nHow many hosts?\n- [ ] Nine\n  No.\n- [x] Two\n  Yes.\n```\n\
    ## Two\n```question 1 point\nHow many arrays?\n- [x] One\n  Yes.\n- [ ] Five\n  No.\n```\n";

fn set_of(texts: &[&str]) -> LessonSet {
    let mut set = LessonSet::new("Monday");
    for text in texts {
        set.add(Member::own(Lesson::read(text).expect("it is a lesson").into())).expect("the titles differ");
    }
    set
}

/// A SCORM package in a learning platform.
struct Platform<'a> {
    tab: &'a Tab,
    package: ZipArchive<Cursor<std::sync::Arc<[u8]>>>,
    /// The page of each item, as the manifest names it.
    pages: Vec<String>,
}

impl<'a> Platform<'a> {
    fn with(tab: &'a Tab, set: &LessonSet) -> Self {
        let mut pack = Pack::of_set(set, "").expect("it has a link");
        (0..pack.work_left(Output::Scorm)).try_for_each(|_| pack.prepare(Output::Scorm)).expect("all start");
        let lab =
            std::fs::read_to_string(Site::folder().join("wolfpack.html")).expect("it is part of the site");
        let bytes = pack.file(Output::Scorm, &lab).expect("it is the lab");
        let mut package = ZipArchive::new(Cursor::new(bytes.into())).expect("it is a ZIP file");
        let manifest =
            read_to_string(package.by_name("imsmanifest.xml").expect("it is there")).expect("it is text");
        let pages = manifest.split("\"sco\" href=\"").skip(1).filter_map(|rest| rest.split('"').next());
        Self { tab, package, pages: pages.map(str::to_owned).collect() }
    }

    /// Opens an item with this record, acts in the lab, and leaves. Returns the record, and its longest suspend data.
    fn visit(&self, item: usize, record: &Value, act: impl FnOnce()) -> (Value, u64) {
        let host = include_str!("scorm-again-host.html").replace("PAGE", &self.pages[item]);
        let (host, package, tab) =
            (host.replace("RECORD", &record.to_string()), self.package.clone(), self.tab);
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
        tab.wait_for_script("report");
        tab.enter_frame(0);
        tab.enter_inner_frame(0);
        act();
        tab.leave_frame();
        tab.leave_frame();
        let left = tab.script("return leave()", &[]);
        assert_eq!((&left["isFinished"], &left["faults"]), (&json!(true), &json!([])));
        (left["cmi"].clone(), left["longest"].as_u64().unwrap_or_default())
    }

    fn wait_for(&self, element: &str, value: &str) {
        self.tab.wait_for_script(&format!("top.API.LMSGetValue('cmi.{element}') === '{value}'"));
    }
}

fn without_visit() -> Setup {
    Setup { visits: false, ..Setup::default() }
}

#[test]
fn an_item_of_a_package_is_left_and_resumed_and_reports_each_answer_once_and_nothing_without_credit() {
    in_browser_with(without_visit(), |tab| {
        let platform = Platform::with(tab, &set_of(&[EXERCISE, QUIZ]));
        let (record, _) = platform.visit(1, &json!({}), || {
            ["Nine", "Two", "Next step"].into_iter().for_each(|label| press(tab, label));
            tab.wait_for_text("How many arrays?");
            press(tab, "One");
            platform.wait_for("core.lesson_status", "passed");
        });
        let (record, _) = platform.visit(1, &record, || tab.wait_for_text("Step 2 of 2"));
        let told = |at: &str| {
            ["id", "student_response", "result"].map(|name| record["interactions"][at][name].clone())
        };
        assert_eq!(
            json!([told("0"), told("1")]),
            json!([["step-1", "a", "wrong"], ["step-2", "a", "correct"]])
        );
        assert_eq!(
            (&record["interactions"]["2"], &record["core"]["score"]["raw"]),
            (&Value::Null, &json!("50"))
        );

        let preview = json!({ "core": { "credit": "no-credit", "lesson_mode": "browse" } });
        let (record, longest) = platform.visit(1, &preview, || {
            press(tab, "Two");
            tab.wait_for_script("top.eval('report').points === 1");
        });
        assert_eq!(
            (&record["core"]["score"]["raw"], &record["interactions"], longest),
            (&json!(""), &json!({}), 0)
        );
        assert_ne!(record["core"]["lesson_status"], "incomplete");
    });
}

#[test]
fn a_package_with_fewer_variants_starts_over_and_a_solution_that_costs_points_does_not_pass() {
    in_browser_with(without_visit(), |tab| {
        let work = Lesson::read(EXERCISE).ok().and_then(|lesson| lesson.link(3).ok());
        let mut set = set_of(&[&EXERCISE.replace("variants: 3", "variants: 2")]);
        set.solution_cost = Some(SolutionCost::Half);
        let platform = Platform::with(tab, &set);
        platform.visit(0, &json!({ "suspend_data": work }), || {
            tab.wait_for_text("variant 3, which the lesson no longer has");
            finish_lesson(tab);
            platform.wait_for("core.lesson_status", "completed");
            platform.wait_for("core.score.raw", "50");
        });
    });
}

#[test]
#[ignore = "takes minutes; it prints the longest suspend data of each item"]
fn the_whole_course_is_left_and_resumed_as_one_package() {
    in_browser_with(without_visit(), |tab| {
        let mut course = LessonSet::whole_course();
        // Points show how far a lesson has come, and it is played by its solutions.
        course.solution_cost = Some(SolutionCost::None);
        let platform = Platform::with(tab, &course);
        let points = || tab.script("return top.eval('report').points", &[]);
        let from =
            std::env::var("SCORM_FROM").map_or(1, |it| it.parse().expect("it is the number of a lesson"));
        for (item, member) in course.members().iter().enumerate().skip(from - 1) {
            let mut earned = Value::Null;
            let (record, before) =
                platform.visit(item, &json!({ "core": { "student_id": item.to_string() } }), || {
                    earned = tab.wait_for("a step has earned points", |tab| {
                        tab.script(include_str!("lessons.js"), &[]);
                        Some(points()).filter(|points| *points != 0)
                    });
                });
            let (_, after) = platform.visit(item, &record, || {
                tab.wait_until("its points are back", |_| points().as_u64() >= earned.as_u64());
                // It may have been left while a button's command was under way.
                tab.script("document.querySelector('.bar .run').click()", &[]);
                finish_lesson(tab);
                platform.wait_for("core.lesson_status", "passed");
                let is_saved = "top.API.LMSGetValue('cmi.suspend_data') === top.eval('report').work";
                tab.wait_for_script(is_saved);
            });
            let line = format!("{:>2} {:>5} {}\n", item + 1, before.max(after), member.lesson.title);
            stdout().write_all(line.as_bytes()).expect("it can be printed");
        }
    });
}

#[test]
fn a_set_is_made_on_the_page_opened_by_a_short_address_and_not_left_by_next() {
    in_browser_with(Setup { logs_errors: true, ..Setup::default() }, |tab| {
        let course: Vec<Member> = Member::of_course().collect();
        let (first, last) = (&course[0], &course[course.len() - 1]);
        let last_name = last.name.unwrap_or_default();
        tab.goto("#make-set");
        tab.wait_for_text("Hints cost nothing, and the last one often gives the answer.");
        [last, first].into_iter().for_each(|it| tab.find("checkbox", &it.lesson.title).click());
        let open_file =
            "const files = new DataTransfer(); files.items.add(new File([arguments[0]], 'quiz.lesson.md'));
            const input = document.querySelector('.upload input'); input.files = files.files;
            input.dispatchEvent(new Event('change', { bubbles: true }))";
        tab.script(open_file, &[QUIZ.into()]);
        tab.css("#place-2");
        tab.script("document.getElementById('place-2').focus()", &[]);
        tab.type_text("2");
        tab.wait_for_script("document.activeElement.id === 'place-1'");
        fill(tab, "Title", "Monday");
        press(tab, "Test your own lessons");
        tab.wait_for_text("In every variant, doing nothing fails");
        assert_accessible_everywhere(tab);
        let link = tab.wait_for("the link has the title", |tab| {
            let link = tab
                .script("return arguments[0].value", &[tab.find("textbox", "Link to the set").as_argument()]);
            link.as_str()
                .filter(|it| LessonSet::read(it).is_ok_and(|set| set.title == "Monday"))
                .map(str::to_owned)
        });

        tab.site.behave(move |name, usual| {
            Some(if name == "monday.set.txt" {
                Response::new("200 OK", "text/plain", link.clone().into())
            } else {
                usual
            })
        });
        tab.goto("#file-tuesday");
        tab.wait_for_text("The site has no file tuesday.lesson.md.");
        tab.goto("#set-monday");
        tab.wait_for_text("0 of 3 lessons done");
        tab.wait_for_text("This browser keeps your progress.");
        tab.css("#sheet a[href^='#x1.']").click();
        finish_lesson(tab);
        tab.css(&format!("#lesson a.primary[href='#lesson-{last_name}']"));
        // The autosave loads after the lesson, and the list reads the storage only once.
        tab.wait_for_script("document.getElementById('crash').dataset.run");
        tab.find("link", "All lessons").click();
        tab.wait_for_text("1 of 3 lessons done");
    });
}

#[test]
fn without_storage_a_packed_set_keeps_its_cost_and_the_attempts_of_this_visit() {
    in_browser_with(without_visit(), |tab| {
        let mut set = set_of(&[EXERCISE]);
        set.solution_cost = Some(SolutionCost::All);
        serve_without_storage(tab, &set);
        // The learner has not come by the set's page, and has looked at the course.
        tab.goto("monday.html#learn");
        tab.wait_for_text("lessons done");
        set.variant = 2;
        tab.goto(&format!("monday.html{}", set.address(&set.members()[0])));
        press(tab, "Hint");
        tab.wait_for_text("This browser cannot keep your work");

        // This list is that of variant 1.
        tab.find("link", "All lessons").click();
        tab.find("link", "Continue variant 2").click();
        assert_eq!(Saved::read(&tab.address()).map(|it| it.variant).ok(), Some(2));
        finish_lesson(tab);
        tab.find("link", "All lessons").click();
        tab.wait_for_text("1 of 1 lesson done, with 0 of");
    });
}

#[test]
fn without_storage_next_asks_for_the_variant_that_a_reload_has_lost() {
    in_browser_with(without_visit(), |tab| {
        let mut set = set_of(&[EXERCISE, &EXERCISE.replace("title: ", "title: More ")]);
        serve_without_storage(tab, &set);
        set.variant = 2;
        tab.goto(&format!("monday.html{}", set.address(&set.members()[0])));
        finish_lesson(tab);
        tab.wait_for_text("This browser forgets your result");
        tab.find("link", "Next: Choose your variant again").click();
        tab.find("link", "Variant 2").click();
        tab.find("link", "Start lesson 2").click();
        assert_eq!(Saved::read(&tab.address()).map(|it| it.variant).ok(), Some(2));
    });
}

/// Every address then gives the one-file lab of this set.
fn serve_without_storage(tab: &Tab, set: &LessonSet) {
    let lab = std::fs::read_to_string(Site::folder().join("wolfpack.html")).expect("the site has it");
    let page = Pack::of_set(set, "").and_then(|it| it.file(Output::OneFile, &lab)).expect("it is packed");
    tab.site.behave(move |_, _| Some(Response::new("200 OK", "text/html", page.clone())));
    tab.before_scripts(
        "for (const name of ['localStorage', 'sessionStorage']) \
            Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError') } })",
    );
}
