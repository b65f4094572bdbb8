//! A trainer's set of lessons: made on the page, and opened by a short address or from one file.

use lab_lessons::{Lesson, LessonSet, Member, Saved, SolutionCost};
use lab_tests::browser::{Response, Setup, Site, Tab, in_browser_with};
use lab_workshop::{Output, Pack};

use crate::helpers::{EXERCISE, assert_accessible_everywhere, fill, finish_lesson, press};

pub(crate) const QUIZ: &str = "---\ntitle: Two questions\n---\n```start\nUse-LabPreset two-node-csv -Era 2008R2\n```\n\
    ## One\n```question 1 point\nHow many hosts?\n- [ ] Nine\n  No.\n- [x] Two\n  Yes.\n```\n\
    ## Two\n```question 1 point\nHow many arrays?\n- [x] One\n  Yes.\n- [ ] Five\n  No.\n```\n";

pub(crate) fn set_of(texts: &[&str]) -> LessonSet {
    let mut set = LessonSet::new("Monday");
    for text in texts {
        set.add(Member::own(Lesson::read(text).expect("it is a lesson").into())).expect("the titles differ");
    }
    set
}

pub(crate) fn without_visit() -> Setup {
    Setup { visits: false, ..Setup::default() }
}

#[test]
fn a_lesson_set_opens_by_short_address_and_limits_navigation_to_its_lessons() {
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
        tab.wait_for_text("This browser saves your progress.");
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
fn without_storage_a_packaged_set_keeps_its_settings_and_current_attempts() {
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
        tab.wait_for_text("This browser cannot save your work");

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
fn without_storage_the_next_lesson_asks_for_the_variant_after_a_reload() {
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
