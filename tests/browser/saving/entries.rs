//! What a person has typed or chosen stays: over a reload, beside a second tab, and with a full storage.

use lab_lessons::{Lesson, LessonSet, Member, Saved, SolutionCost};
use lab_tests::browser::{Key, Setup, Site, Tab, in_browser, in_browser_with};
use lab_workshop::mark::{Class, Lessons, Replays, Rules, find};

use crate::helpers::{
    EXERCISE, WATCH_SAVING, assert_accessible_everywhere, cut_power, fill, finish_lesson, link_of, look_at,
    press, stored, type_line, value_of, wait_for_no_power, wait_for_parts,
};

const QUIZ: &str = "---\ntitle: Quiz\n---\n```start\nUse-LabPreset empty\n```\n\
    ## One\n```question 1 point\nFirst?\n- [x] Yes\n- [ ] No\n  Think again.\n```\n\
    ## Two\n```question 1 point\nSecond?\n- [x] Right\n- [ ] Wrong\n  Think again.\n```\n";

fn lesson(text: &str) -> Lesson {
    Lesson::read(text).expect("it is a lesson")
}

fn link_to(text: &str) -> String {
    lesson(text).link(1).expect("it is small")
}

fn set_of(title: &str, names: &[&str]) -> LessonSet {
    let mut set = LessonSet::new(title);
    names.iter().flat_map(|it| Member::named(it)).try_for_each(|it| set.add(it)).expect("the titles differ");
    set
}

fn open_file(tab: &Tab, name: &str, text: &str) {
    let script = "const files = new DataTransfer(); files.items.add(new File([arguments[2]], arguments[1]));
        arguments[0].files = files.files; arguments[0].dispatchEvent(new Event('change', { bubbles: true }))";
    tab.css("#sheet .upload");
    let input = tab.script("return document.querySelector('#sheet .upload input')", &[]);
    tab.script(script, &[input, name.into(), text.into()]);
}

fn wait_for_value(tab: &Tab, name: &str, value: &str) {
    tab.wait_until(&format!("{name} is {value}"), |tab| value_of(tab, name) == value);
}

fn clear_field(tab: &Tab, name: &str) {
    fill(tab, name, "x");
    tab.press(&[Key::Backspace]);
}

fn wait_for_set(tab: &Tab, set: &LessonSet) {
    tab.wait_until(&set.title, |tab| LessonSet::read(&value_of(tab, "Link to the set")).as_ref() == Ok(set));
}

fn wait_until_stored(tab: &Tab, words: &str) {
    tab.wait_for_script(&format!("Object.values(localStorage).join().includes({words:?})"));
}

fn hand_in(tab: &Tab, button: &str) -> String {
    press(tab, button);
    fill(tab, "Your name", "P1");
    tab.wait_for("the line has the name", |tab| {
        Some(value_of(tab, "Line to hand in")).filter(|it| it.starts_with("P1"))
    })
}

/// The points of the attempt that counts, and the notes.
fn mark_hand_in(text: &str, line: &str) -> (u32, String) {
    let mut class = Class::new(Lessons::new(vec![lesson(text).into()], Vec::new()), Replays::default());
    find("chat", line).iter().for_each(|found| class.add(found));
    let table = class.table(Rules::default());
    let notes: Vec<String> = table.notes().into_iter().map(|note| note.text).collect();
    (table.learners[0].total.expect("it is marked").points, notes.join(" "))
}

#[test]
fn opening_a_set_file_keeps_the_previous_set_available() {
    let mut monday = set_of("Monday", &["a-host-dies"]);
    monday.solution_cost = Some(SolutionCost::All);
    let tuesday = set_of("Tuesday", &["moving-a-vm"]);
    in_browser(|tab| {
        // Earlier releases had this one key.
        let store = "localStorage.setItem(document.documentElement.dataset.keys + 'made-set', arguments[0])";
        tab.script(store, &[tuesday.link().expect("it is small").into()]);
        tab.goto("#make-set");
        wait_for_set(tab, &tuesday);
        open_file(tab, "Monday.set.txt", &monday.link().expect("it is small"));
        wait_for_set(tab, &monday);
        tab.in_another_tab(|| {
            tab.goto("#make-set");
            tab.find("button", "Remove Tuesday");
            press(tab, "Tuesday");
            wait_for_set(tab, &tuesday);
            clear_field(tab, "Title");
            tab.reload();
            tab.wait_for_text("The set needs a title");
            fill(tab, "Title", "Friday");
        });
        tab.reload();
        wait_for_set(tab, &monday);
        tab.find("button", "Remove Friday");
        assert_accessible_everywhere(tab);
        tab.script("document.querySelector('.exercises').scrollIntoView()", &[]);
        look_at(tab, "other-sets");
    });
}

#[test]
fn a_double_click_adds_one_exam() {
    in_browser(|tab| {
        tab.goto("#make-set");
        tab.css(".make-set legend input").click();
        let count = |tab: &Tab| tab.script("return document.querySelectorAll('.chosen li').length", &[]);
        tab.css(".chosen li");
        let lessons = count(tab).as_u64().expect("it is a number");
        let clicks = "for (const detail of [1, 2]) arguments[0].dispatchEvent(new MouseEvent('click', { bubbles: true, detail }))";
        tab.script(clicks, &[tab.find("button", "Add an exam on the chosen chapters").as_argument()]);
        tab.wait_for_text("Exam on chapter 1");
        assert_eq!(count(tab), lessons + 1);
    });
}

#[test]
fn exercise_form_and_addresses_survive_a_new_title_and_a_reload() {
    const NAME: &str = "Name for a short address, if you can put a file on that site";
    in_browser(|tab| {
        tab.goto("#free");
        type_line(tab, "(Get-ClusterGroup SQL1).Priority = 3000; 'n' + 1");
        tab.wait_for_text("n1");
        press(tab, "Share");
        press(tab, "Make an exercise");
        fill(tab, "Task", "Find it.");
        tab.css("input[type=url]").click();
        tab.press_with(Key::Control, 'a');
        tab.paste("https://lab.example/");
        fill(tab, NAME, "monday");
        clear_field(tab, "Title");
        tab.wait_for_text("Enter a title.");
        fill(tab, "Title", "Monday");
        wait_for_value(tab, "Link to variant 1", "https://lab.example/#file-monday");
        tab.reload();
        wait_for_value(tab, "Task", "Find it.");
        wait_for_value(tab, "Link to variant 1", "https://lab.example/#file-monday");
        look_at(tab, "form");

        // The name is now handed out, so another lesson must not get it.
        tab.find("textbox", "Link to variant 1").click();
        fill(tab, "Title", "Tuesday");
        wait_for_value(tab, NAME, "");
        fill(tab, "Title", "Monday");
        wait_for_value(tab, NAME, "monday");
    });
}

#[test]
fn marking_page_keeps_its_settings_while_files_are_added_and_removed() {
    let set = set_of("Monday", &["moving-a-vm"]);
    let mut saved = Saved::fresh(&set.members()[0].lesson, 1);
    saved.learner = "P1".into();
    let chosen = "[...document.querySelectorAll('.marking select')].map((it) => it.selectedIndex).join()";
    in_browser(|tab| {
        tab.goto("#mark");
        open_file(tab, "p1.txt", &saved.link().expect("it is small"));
        for option in [
            "label:nth-of-type(1) option:nth-child(2)",
            "label:nth-of-type(2) option:nth-child(4)",
            ".button ~ label option:nth-child(2)",
        ] {
            tab.css(&format!(".marking .form-row {option}")).click();
        }
        tab.wait_for_script(&format!("{chosen} === '1,3,1'"));
        tab.reload();
        tab.wait_for_script(&format!("{chosen} === '1,3,1'"));

        open_file(tab, "Monday.set (1).txt", &set.link().expect("it is small"));
        tab.wait_for_text("Opened: 1 file and “Monday”");
        open_file(tab, "renamed.txt", &set_of("Friday", &["a-host-dies"]).link().expect("it is small"));
        press(tab, "Use my set “Friday”");
        tab.css(".opened-files summary").click();
        assert_accessible_everywhere(tab);
        look_at(tab, "opened-files");
        for name in ["Remove p1.txt", "Remove Monday (set)"] {
            tab.find("button", name).click();
        }
        tab.wait_for_text("Opened: “Friday”");
        tab.reload();
        tab.wait_for_text("Opened: “Friday”");
    });
}

#[test]
fn download_links_work_in_the_single_file_lab() {
    let file = format!("file://{}", Site::folder().join("wolfpack.html").display());
    in_browser_with(Setup { visits: false, ..Setup::default() }, |tab| {
        for (page, link) in
            [("#import", "a[download]"), ("?page=docs/how-to/import.html", "a[href$='Inventory.ps1']")]
        {
            tab.visit(&format!("{file}{page}"));
            tab.script(WATCH_SAVING, &[]);
            let link = tab.css(link);
            for _ in 0..2 {
                tab.script("window.saved = null", &[]);
                link.click();
                tab.wait_for_script(
                    "saved?.includes('Get-Cluster') && savedAs === 'Get-ClusterInventory.ps1'",
                );
            }
            assert!(tab.address().ends_with(page), "{}", tab.address());
        }
    });
}

fn open_editor(tab: &Tab) {
    tab.goto("#free");
    wait_for_parts(tab);
    press(tab, "Editor");
    tab.css("#editor-text").click();
}

fn wait_for_script_text(tab: &Tab, text: &str) {
    tab.wait_for_script(&format!("document.getElementById('editor-text')?.value === {text:?}"));
}

#[test]
fn a_script_overwritten_by_another_tab_is_not_lost() {
    in_browser(|tab| {
        open_editor(tab);
        tab.paste("'script A'");
        wait_until_stored(tab, "script A");
        tab.in_another_tab(|| {
            open_editor(tab);
            wait_for_script_text(tab, "'script A'");
            tab.press_with(Key::Control, 'a');
            tab.paste("'script B'");
            wait_until_stored(tab, "script B");
        });
        tab.wait_until("both are stored", |tab| {
            ["script A", "script B"].map(|it| stored(tab, "editor-1").matches(it).count()) == [1, 1]
        });
    });
}

#[test]
fn editor_undo_survives_switching_panels_and_scripts() {
    in_browser(|tab| {
        open_editor(tab);
        tab.type_text("one two");
        tab.css("#tab-datacenter").click();
        type_line(tab, "1");
        tab.css("#tab-editor").click();
        press(tab, "New");
        wait_for_script_text(tab, "");
        tab.find("button", "Close this script").click();
        wait_for_script_text(tab, "one two");
        tab.css("#editor-text").click();
        for (key, text) in [('z', "one"), ('z', ""), ('y', "one"), ('y', "one two")] {
            tab.press_with(Key::Control, key);
            wait_for_script_text(tab, text);
        }
    });
}

#[test]
fn a_shared_link_that_was_changed_offers_its_original() {
    in_browser(|tab| {
        tab.goto("#free");
        cut_power(tab, 0);
        let shared = link_of(tab);
        tab.in_another_tab(|| {
            for is_reloaded in [false, true] {
                tab.goto(&shared);
                tab.wait_for_text("You opened this run from a link.");
                cut_power(tab, 1);
                tab.goto("#learn");
                if is_reloaded {
                    tab.reload();
                }
                tab.wait_for_text("lessons done");
                tab.goto(&shared);
                wait_for_no_power(tab, 1);
                tab.find("link", "Open it").click();
                tab.wait_for_script(
                    "/^(?!.*no power)./is.test(document.getElementById('diagram-host-1')?.textContent ?? '')",
                );
                assert_eq!(link_of(tab), shared);
            }
            tab.goto("#");
            tab.wait_for_text("2 commands");
        });
    });
}

#[test]
fn an_exam_in_two_tabs_stays_one_attempt() {
    let exam = QUIZ.replace("title: Quiz", "title: Quiz\nkind: exam");
    let answer = |tab: &Tab, choice, button| {
        tab.find("radio", choice).click();
        press(tab, button);
    };
    in_browser(|tab| {
        tab.goto(&link_to(&exam));
        answer(tab, "Yes", "Answer and continue");
        wait_until_stored(tab, "step 2 of 2");
        // As in a browser that does not report the focus.
        tab.script("addEventListener('focus', (event) => event.stopImmediatePropagation(), true)", &[]);
        tab.in_another_tab(|| {
            tab.goto(&link_to(&exam));
            answer(tab, "Wrong", "Answer and finish");
            wait_until_stored(tab, "Quiz · finished");
        });
        let answer_again = "document.querySelector('.exam-choices input')?.click();
            document.querySelector('.exam-choices ~ p .primary')?.click()";
        tab.script(answer_again, &[]);
        tab.wait_for_text("You have already finished this exam");
        tab.wait_for_text("Your result: 1 of 2");
        assert_eq!(mark_hand_in(&exam, &hand_in(tab, "Hand in")), (1, String::new()));
        tab.in_another_tab(|| {
            tab.goto(&link_to(&exam));
            tab.wait_for_text("Your result: 1 of 2");
            tab.goto("#");
            tab.wait_for_script("document.querySelectorAll('#runs li').length === 1");
        });
    });
}

#[test]
fn hand_in_includes_this_tabs_work_even_when_storage_is_full() {
    // The last few bytes have no room for another key, but a slightly longer attempt could use them.
    let fill_storage = "localStorage.padding ??= '';
        for (let size = 1 << 22, key = 0; size > 0; key += 1) {
            try { localStorage.setItem(`other ${key}`, 'x'.repeat(size)) } catch { size >>= 1 } }
        try { for (;;) localStorage.padding += 'x' } catch {}";
    in_browser(|tab| {
        tab.goto(&link_to(QUIZ));
        press(tab, "Yes");
        wait_until_stored(tab, "Quiz · step 1");
        // An attempt that is no longer than the stored one would fit in its place.
        tab.script(fill_storage, &[]);
        type_line(
            tab,
            "New-LabNetwork Zq7Xk2Wv9Jp4Hd8Ty3Bn6Fc1Lm5Gs -Subnet 10.9.8.0/24 | Out-Null; 'n' + 6 * 7",
        );
        tab.wait_for_text("n42");
        // A failed save may free a few bytes.
        for label in ["Next step", "Right", "Finish"] {
            tab.script(fill_storage, &[]);
            press(tab, label);
        }
        tab.wait_for_script("Object.values(sessionStorage).join().includes('Quiz · finished')");
        tab.reload();
        tab.wait_for_text("storage is full, so hand in");
        tab.goto("#learn");
        tab.wait_for_text("storage is full, so hand in");
        assert_eq!(mark_hand_in(QUIZ, &hand_in(tab, "Hand in the whole course")).0, 2);

        tab.script("localStorage.removeItem('other 0')", &[]);
        tab.reload();
        tab.wait_for_text("This browser saves your progress.");
        wait_until_stored(tab, "Quiz · finished");
    });
}

#[test]
fn hand_in_records_a_solution_viewed_in_a_deleted_attempt() {
    let text = EXERCISE.replace("minutes: 20", "solution-cost: all");
    in_browser(|tab| {
        tab.goto(&link_to(&text));
        finish_lesson(tab);
        wait_until_stored(tab, " · finished");
        tab.goto("#");
        tab.css("#runs button").click();
        tab.wait_for_script("document.getElementById('kept').hidden");
        tab.in_another_tab(|| {
            tab.goto(&link_to(&text));
            type_line(tab, "Set-ClusterOwnerNode -Resource 'Virtual Machine SQL1' -Owners N1,N2,N3");
            press(tab, "Finish");
            wait_until_stored(tab, " · finished");
            let of_lesson = hand_in(tab, "Hand in");
            tab.goto("#learn");
            for line in [of_lesson, hand_in(tab, "Hand in the whole course")] {
                let (_, notes) = mark_hand_in(&text, &line);
                assert!(notes.contains("A solution was shown in an earlier attempt."), "{notes}");
            }
        });
    });
}
