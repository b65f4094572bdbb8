//! A workshop: an exercise is created, taken, handed in and marked. Covers a course page, a learning platform and a
//! projector.

use std::io::{Cursor, read_to_string};

use lab_lessons::{Lesson, Saved};
use lab_tests::browser::{Response, Setup, Tab, in_browser_with};
use lab_workshop::Output;
use serde_json::{Value, json};
use zip::ZipArchive;

use crate::helpers::{
    EXERCISE, assert_accessible_everywhere, escape, fill, finish_lesson, html, packed, press, stored,
    type_line, value_of, wait_for_parts,
};

const OWNERS: &str = "Set-ClusterOwnerNode -Resource 'Virtual Machine SQL1' -Owners HV1";

fn set_field_value(tab: &Tab, selector: &str, value: &str) {
    let script = "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new InputEvent('input', { bubbles: true }))";
    tab.script(script, &[tab.css(selector).as_argument(), value.into()]);
}

fn hand_in(tab: &Tab, name: &str) -> String {
    press(tab, "Hand in");
    fill(tab, "Your name", name);
    let line = tab.wait_for("the line has the name", |tab| {
        Some(value_of(tab, "Line to hand in")).filter(|it| it.starts_with(name))
    });
    escape(tab);
    line
}

fn exercise_link() -> String {
    Saved::fresh(&Lesson::read(EXERCISE).expect("it is a lesson"), 1).link().expect("it is small")
}

#[test]
fn a_hand_in_right_after_a_restart_contains_the_partly_solved_attempt() {
    let text = "---\nwolfpack: lesson 1\ntitle: Thresholds\n---\n```start\nUse-LabPreset two-node-csv -Era 2008R2\n```\nSet both to 7.
```check 1 point: Same\n(Get-Cluster).SameSubnetThreshold -eq 7\n```
```check 1 point: Cross\n(Get-Cluster).CrossSubnetThreshold -eq 7\n```";
    let link = Saved::fresh(&Lesson::read(text).expect("it is a lesson"), 1).link().expect("it is small");
    in_browser_with(Setup::complete(), |tab| {
        tab.goto(&link);
        type_line(tab, "(Get-Cluster).SameSubnetThreshold = 7; 'n' + 1");
        tab.wait_for_text("n1");
        tab.wait_for_script("Object.values(localStorage).join().includes('Thresholds')");
        press(tab, "Start over");
        tab.wait_for_text("The lesson starts over.");
        press(tab, "Hand in");
        tab.wait_for_text("Your points in this attempt: 0 of 2.");
    });
}

#[test]
fn a_run_becomes_an_exercise_that_can_be_handed_in_and_marked() {
    in_browser_with(Setup::complete(), |tab| {
        tab.goto("#free");
        type_line(tab, &format!("{OWNERS}; {OWNERS},HV2; 'n' + 1"));
        tab.wait_for_text("n1");
        press(tab, "Share");
        press(tab, "Make an exercise");
        fill(tab, "Task", "<b>Why?</b>");
        set_field_value(tab, ".wizard-field select", "1");
        set_field_value(tab, "select[name=solution-cost]", "none");
        tab.wait_for_text("Link to variant 1");
        press(tab, "Test every variant");
        tab.wait_for_text("doing nothing fails and the solution passes");
        assert_accessible_everywhere(tab);

        tab.visit(&value_of(tab, "Link to variant 1"));
        tab.wait_for_text("<b>Why?</b>");
        assert!(!tab.text().contains("Set-ClusterOwnerNode"));
        let forged = hand_in(tab, "P1").replace("\t1\t0\t", "\t1\t1\t");
        finish_lesson(tab);
        let lines = format!("{forged}\n{}", hand_in(tab, "P2"));

        tab.goto("mark.html");
        set_field_value(tab, "#sheet textarea", &lines);
        tab.wait_for_text("The line claims 1 point, but the run earns 0.");
        assert_accessible_everywhere(tab);
        tab.css("#mark-1-0").click();
        tab.wait_for_text("1 of 1 point");
        tab.goto(&tab.find("link", "Open the run").attribute("href").expect("it leads to the run"));
        tab.wait_for_text("Lesson done: 1 point");
        tab.wait_for_script(
            "document.querySelector('.line-mirror')?.textContent.includes('Set-ClusterOwnerNode')",
        );

        tab.goto("#");
        tab.wait_for_text("Continue your last run: My exercise");
        press(tab, "Delete all my work");
        tab.wait_for_script("document.getElementById('kept')?.hidden");
        tab.wait_for_lab();
        assert_eq!(stored(tab, "learner") + &stored(tab, "exercise"), "");
        assert!(!tab.text().contains("My exercise"));
    });
}

#[test]
fn lesson_is_credited_to_its_learner_and_not_to_whoever_opens_the_hand_in() {
    let mut link = String::new();
    in_browser_with(Setup::complete(), |tab| {
        tab.goto("#lesson-new-host");
        finish_lesson(tab);
        assert_eq!(stored(tab, "course"), "new-host\n");
        let line = hand_in(tab, "P1");
        link.push_str(line[line.find('#').expect("it has a link")..].trim());
    });
    in_browser_with(Setup::complete(), |tab| {
        tab.goto(&link);
        tab.wait_for_text("Lesson done");
        tab.wait_for_script("document.activeElement.id === 'lesson-title'");
        assert_eq!(stored(tab, "course"), "");
    });
}

/// Opens the package in a platform with this record, acts in the lab, and leaves. Returns the updated record.
fn in_platform(tab: &Tab, site: &str, record: &Value, act: impl FnOnce()) -> Value {
    let package = ZipArchive::new(Cursor::new(packed(Output::Scorm))).expect("it is a ZIP file");
    let host = include_str!("scorm-host.html").replace("RECORD", &record.to_string());
    tab.site.behave(move |name, _| {
        let Some(name) = name.strip_prefix("package/") else { return Some(html(&host)) };
        let text = read_to_string(package.clone().by_name(name).ok()?).ok()?;
        Some(Response::new(
            "200 OK",
            if name.ends_with(".js") { "text/javascript" } else { "text/html" },
            text.into(),
        ))
    });
    tab.visit(site);
    tab.enter_frame(0);
    tab.enter_inner_frame(0);
    act();
    tab.leave_frame();
    tab.leave_frame();
    let left = tab.script("document.querySelector('iframe').remove(); return [state, faults, record]", &[]);
    assert_eq!((&left[0], &left[1]), (&json!("finished"), &json!([])));
    left[2].clone()
}

#[test]
fn scorm_package_resumes_in_another_browser_with_its_score() {
    in_browser_with(Setup { visits: false, ..Setup::default() }, |tab| {
        let record = in_platform(tab, &tab.site.elsewhere(), &json!({ "cmi.core.student_id": "7" }), || {
            tab.wait_for_script("window.first = top.API.LMSGetValue('cmi.suspend_data')");
            type_line(tab, "(Get-ClusterGroup SQL1).Priority = 3000");
            tab.wait_for_script("top.API.LMSGetValue('cmi.suspend_data').length > first.length + 6");
        });
        assert_eq!(record["cmi.core.lesson_status"], "incomplete");
        // Another origin has another storage, as another laptop would.
        let record = in_platform(tab, &tab.site.url, &record, || {
            tab.wait_for_text("Priority decides which VM starts first");
            finish_lesson(tab);
            tab.wait_for_script("top.API.LMSGetValue('cmi.core.lesson_status') === 'passed'");
        });
        assert_eq!(record["cmi.core.score.raw"], "100");
    });
}

#[test]
fn a_course_page_chooses_panels_and_exchanges_messages_with_the_lab() {
    in_browser_with(Setup { visits: false, ..Setup::default() }, |tab| {
        let page = format!(
            "<link rel=icon href=icon.svg><script>onmessage = ({{ data }}) => window[data.type] = data</script>\
            <iframe width=1200 height=640 src='{}?ui=embed&panels=quorum&nav=off&hints=off#free'></iframe>",
            tab.site.url
        );
        tab.site.behave(move |name, usual| Some(if name == "course" { html(&page) } else { usual }));
        tab.visit(&format!("{}course", tab.site.elsewhere()));
        tab.wait_for_script("window.ready");
        for (message, answer) in [
            (json!({ "type": "run" }), "window.changed?.running"),
            (json!({ "type": "open", "link": exercise_link() }), "ready.of === 2"),
            (json!({ "type": "check" }), "window.checked?.points === 0"),
        ] {
            tab.script("frames[0].postMessage(arguments[0], '*')", &[message]);
            tab.wait_for_script(answer);
        }
        tab.enter_frame(0);
        tab.wait_for_text("votes are present");
        let text = tab.text();
        assert!(
            ["Hint", "Wolfpack", "Console", "All lessons"].iter().all(|word| !text.contains(word)),
            "{text}"
        );
    });
}

#[test]
fn task_text_is_shown_before_the_wasm_has_loaded() {
    in_browser_with(Setup::unvisited(), |tab| {
        tab.site.behave(|name, usual| {
            Some(if name.ends_with(".wasm") { Response::text("404 Not Found") } else { usual })
        });
        tab.goto("check.html");
        tab.wait_for_text("The lab cannot run here yet.");
        tab.wait_for_text("add the MIME type application/wasm");
        tab.site.behave(|_, usual| Some(usual));
        tab.reload();
        tab.wait_for_text("The lab can run here.");
        tab.wait_for_text("Let the server answer 304 Not Modified");
        assert_accessible_everywhere(tab);
        tab.before_scripts("WebAssembly.instantiateStreaming = () => new Promise(() => {})");
        tab.goto(&exercise_link());
        tab.wait_for_text("Last night … lost power, and SQL1 stayed down.");
        assert_eq!(tab.css("#task h1").text(), "SQL1 does not come back");
        assert!(!tab.text().contains("Owner"));
    });
}

#[test]
fn projector_at_double_zoom_shows_only_the_picture_and_the_whole_qr_code() {
    in_browser_with(Setup { size: (960, 540), ..Setup::default() }, |tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        tab.type_text("p");
        tab.wait_for_script("document.getElementById('centre').offsetWidth === innerWidth");
        press(tab, "Share");
        tab.wait_for_script("(box => box?.height > 400 && box.bottom <= innerHeight)(document.querySelector('.qr svg')?.getBoundingClientRect())");
        escape(tab);
        tab.press_with(fantoccini::key::Key::Control, 'k');
        tab.type_text("Timeline");
        tab.wait_for_text("Show: Timeline");
        tab.press(&[fantoccini::key::Key::Enter]);
        tab.find("tab", "Timeline");
        tab.find("button", "Stop presenting").click();
        tab.find("tab", "Console");
    });
}
