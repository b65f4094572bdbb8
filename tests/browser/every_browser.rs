//! Behaviour that differs between browsers: the start, offline use, an update, a restored tab, frames, full storage and
//! touch. These tests run in Chromium and in Firefox.

use lab_tests::browser::{Key, Response, Setup, Site, Tab, in_browser, in_browser_with, in_troubled_browser};

use super::helpers::{
    assert_all_parts_work, course, cut_power, finish_lesson, html, open_lab_to_break, packed, press,
    type_line, wait_for_no_power, wait_for_parts, wait_for_speed, wait_until_cached,
};
use super::log_viewer::{open_two_incidents, wait_for_selected};

/// The page names the cause, and neither loads nor promises anything.
fn cannot_start(tab: &Tab, cause: &str) {
    tab.wait_for_text(cause);
    let text = tab.text();
    assert_eq!(text.matches("The lab could not start because").count(), 1, "{text}");
    assert!(!text.contains("Loading") && !text.contains("Works offline"), "{text}");
}

#[test]
fn misconfigured_server_is_reported_with_its_fix() {
    type Spoil = fn(Response) -> Response;
    let hosts: [(&str, Spoil, &str); 6] = [
        (".js", |usual| usual.with("Content-Type", "text/plain"), "sends .js files as text/javascript"),
        (
            "lab-web.js",
            |usual| usual.with("Content-Type", "text/plain"),
            "does not send .js files as text/javascript",
        ),
        (".wasm", |_| Response::text("404 Not Found"), "does not send .wasm files as application/wasm"),
        (".wasm", |_| Response::text("503 Service Unavailable"), "reports error 503"),
        (".wasm", |_| html("Sign in"), "sign in again"),
        ("", |usual| usual.with("Content-Security-Policy", "default-src 'self'"), "add 'wasm-unsafe-eval'"),
    ];
    in_browser_with(Setup::unvisited(), |tab| {
        for (round, (ending, spoil, cause)) in hosts.into_iter().enumerate() {
            tab.site
                .behave(move |name, usual| Some(if name.ends_with(ending) { spoil(usual) } else { usual }));
            tab.goto(&format!("?{round}#watch"));
            cannot_start(tab, cause);
        }
        tab.visit(&format!("file://{}/index.html#watch", Site::folder().display()));
        cannot_start(tab, "it was opened as a file");
        tab.site.behave(|name, usual| {
            Some(if name.ends_with(".wasm") {
                usual.with("Content-Type", "application/octet-stream")
            } else {
                usual
            })
        });
        tab.goto("");
        assert_all_parts_work(tab);
    });
}

#[test]
fn without_webassembly_the_page_names_the_policy() {
    in_browser_with(Setup { wasm: false, ..Setup::default() }, |tab| {
        cannot_start(tab, "JavaScriptJitAllowedForSites");
        tab.screenshot("cannot-start");
    });
}

#[test]
fn lab_works_offline_with_and_without_index_html_in_the_address() {
    in_browser_with(Setup::offline(), |tab| {
        wait_until_cached(tab);
        tab.site.go_offline();
        for page in ["index.html?course=7", ""] {
            tab.goto(page);
            assert_all_parts_work(tab);
        }
        tab.css(".home").click();
        crate::plan::visit_example(tab);
        tab.goto("docs/");
        tab.wait_for_script("getComputedStyle(document.body).fontFamily.includes('Red Hat')");
    });
}

#[test]
fn with_full_storage_the_lab_starts_and_warns_that_work_is_not_saved() {
    in_browser_with(Setup { has_room: false, ..Setup::complete() }, |tab| {
        tab.wait_for_script("navigator.serviceWorker.controller");
        tab.reload();
        assert_all_parts_work(tab);
        tab.goto("#");
        tab.wait_for_text("Nothing leaves your browser.");
        assert!(!tab.text().contains("Works offline"));
    });
}

#[test]
fn a_restored_tab_continues_its_run_and_a_click_starts_a_new_one() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        tab.type_text("]");
        cut_power(tab, 0);
        // A restored tab keeps its storage, and reports its load as an ordinary navigation.
        tab.goto("docs/");
        tab.goto("#break");
        wait_for_no_power(tab, 0);
        wait_for_speed(tab, 10_000);
        tab.goto("");
        open_lab_to_break(tab);
        assert!(!tab.text().to_lowercase().contains("no power"), "{}", tab.text());
    });
}

#[test]
fn each_frame_of_a_course_page_continues_its_own_run_after_a_reload() {
    in_troubled_browser(|tab| {
        course(tab, "", &["#free", "index.html#break"]);
        for frame in [0, 1] {
            tab.enter_frame(frame);
            cut_power(tab, frame.into());
        }
        tab.reload();
        for frame in [0, 1] {
            tab.enter_frame(frame);
            wait_for_no_power(tab, frame.into());
        }
        press(tab, "Wolfpack");
        tab.wait_for_text("the browser may delete these runs when you close it");
    });
}

#[test]
fn in_a_strict_sandbox_downloads_are_offered_as_text() {
    in_browser_with(Setup::unvisited(), |tab| {
        course(tab, "sandbox=allow-scripts", &[""]);
        tab.wait_for_lab();
        assert!(!tab.text().contains("Works offline"));
        tab.script("document.getElementById('free').click()", &[]);
        cut_power(tab, 0);
        tab.wait_for_text("This browser cannot save your work");
        crate::helpers::press_in_more(tab, "Export");
        press(tab, "Script");
        tab.wait_for_script("document.querySelector('dialog textarea')?.value.includes('Stop-LabHost HV1')");
        tab.script("location.hash = 'learn'", &[]);
        tab.wait_for_text("This browser cannot save your progress, so press Hand in");
    });
}

#[test]
fn vm_is_dragged_by_touch_and_the_console_grows_with_a_script() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        tab.swipe("#diagram-vm-0", "#diagram-host-1");
        tab.wait_for_text("Move-ClusterVirtualMachineRole");
        assert!(tab.address().ends_with("#free"), "the swipe did not go back in history");
        type_line(tab, "'n' + 1");
        tab.wait_for_text("n1");
        // As in a browser that does not size a field by itself.
        let paste = r"const field = document.querySelector('.console-entry textarea');
            field.style.fieldSizing = 'fixed'; field.value = '1\n2\n3\n4';
            field.dispatchEvent(new InputEvent('input', { bubbles: true }))";
        tab.script(paste, &[]);
        tab.wait_for_script("document.querySelector('.console-entry textarea').offsetHeight > 60");
    });
}

#[test]
fn the_one_file_lab_runs_a_lesson_and_shows_the_guide_without_a_server() {
    let file = format!("{}/one file.html", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&file, packed(lab_workshop::Output::OneFile)).expect("the folder can be written");
    in_browser_with(Setup { visits: false, ..Setup::default() }, |tab| {
        tab.visit(&format!("file://{file}"));
        tab.css("#packed a:last-child").click();
        tab.wait_for_text("Last night N3 lost power");
        assert!(finish_lesson(tab).contains("2 points"));
        tab.css(".home").click();
        assert_all_parts_work(tab);
        tab.css(".home").click();
        crate::plan::visit_example(tab);
        tab.css("[href='docs/index.html']").click();
        tab.wait_for_text("Where to begin");
    });
}

#[test]
fn a_log_is_searched_and_read_by_keyboard() {
    in_browser(|tab| {
        let tab_to = |name: &str| {
            let is_reached = (0..20).any(|_| {
                tab.press(&[Key::Tab]);
                tab.focused().name().starts_with(name)
            });
            assert!(is_reached, "Tab does not reach {name}");
        };
        open_two_incidents(tab);
        tab_to("The whole log");
        tab.press(&[Key::Enter]);
        tab.wait_for_text("routine call 0");
        tab_to("Lane of OAK");
        tab.press(&[Key::Right, Key::Right]);
        wait_for_selected(tab, "Missed 40%");

        tab_to("Search the lines");
        tab.type_text("ROUTINE");
        tab.wait_for_text("300 of 307 lines");
        tab.press(&[Key::Enter, Key::End, Key::Up, Key::Enter]);
        wait_for_selected(tab, "routine call 298");
        tab.wait_for_text("OAK_cluster.log, line 300");
        assert_eq!(tab.css("#log-own-line mark").text(), "routine");
        tab.press(&[Key::Tab, Key::Escape, Key::Home]);
        wait_for_selected(tab, "routine call 0");
        assert!(!tab.has("button", "Close the original"));
    });
}
