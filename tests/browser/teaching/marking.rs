//! A learner hands in a whole set at once, and the trainer reads the class table.

use std::rc::Rc;

use lab_lessons::{Lesson, LessonSet, Member};
use lab_tests::browser::{Key, Tab, in_browser};

use crate::helpers::{EXERCISE, assert_accessible_everywhere, escape, fill, finish_lesson, press, type_line};

fn set_field_value(tab: &Tab, selector: &str, value: &str, event: &str) {
    let script = "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event(arguments[2], { bubbles: true }))";
    tab.script(script, &[tab.css(selector).as_argument(), value.into(), event.into()]);
}

#[test]
fn hand_in_with_two_lessons_leaves_the_unknown_one_unmarked() {
    let mut set = LessonSet::new("Monday");
    for text in [EXERCISE.to_owned(), EXERCISE.replace("SQL1 does not come back", "Another one")] {
        set.add(Member::own(Rc::new(Lesson::read(&text).expect("it is a lesson")))).expect("it is new");
    }
    let link = set.link().expect("it is small");
    in_browser(|tab| {
        tab.goto(&set.address(&set.members()[0]));
        type_line(tab, "(Get-ClusterGroup SQL1).Priority = 3000");
        tab.wait_for_text("Priority decides which VM starts first");
        finish_lesson(tab);
        tab.goto(&set.address(&set.members()[1]));
        tab.wait_for_text("Another one");
        press(tab, "Hint");
        tab.wait_for_text("Which nodes may own SQL1?");

        tab.goto(&link);
        press(tab, "Hand in all lessons");
        fill(tab, "Your name", "P1");
        let line = tab.wait_for("the line has the name", |tab| {
            let line =
                tab.script("return document.querySelector('[aria-label=\"Line to hand in\"]')?.value", &[]);
            line.as_str().filter(|it| it.starts_with("P1\tMonday\t2 lessons\t")).map(str::to_owned)
        });
        escape(tab);

        let store = "localStorage.setItem(document.documentElement.dataset.keys + 'exercise', arguments[0])";
        tab.script(store, &[EXERCISE.into()]);
        tab.goto(&line[line.find('#').expect("it has a link")..]);
        tab.wait_for_text("1 of 1: Made a mistake, and was told “Priority decides");
        tab.find("button", "2 of 2, a solution was used");
        set_field_value(
            tab,
            ".marking label:nth-of-type(2) select",
            "Half the points of its goals, rounded up",
            "change",
        );
        tab.find("button", "1 of 2, a solution was used").click();
        tab.wait_for_text("1 hint · 1 solution");
        tab.wait_for_text("1, then the solution");
        assert_accessible_everywhere(tab);
        escape(tab);
        tab.press(&[Key::Right]);
        tab.wait_for_script("document.activeElement.textContent.endsWith('no mark, there is a note')");
    });
}
