//! The browser's saved data in every state of its storage, and the page after a Wasm trap.

use lab_tests::browser::{Tab, in_browser, in_troubled_browser};

use crate::helpers::{
    cut_power, link_of, open_lab_to_break, select_object, stored, type_line, wait_for_no_power,
};

/// Runs before the page's own scripts.
const STATES: [(&str, &str); 13] = [
    ("empty", "localStorage.clear()"),
    ("switched off", "Object.defineProperty(window, 'localStorage', { get() { return null; } })"),
    (
        "forbidden",
        "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('no', 'SecurityError'); } })",
    ),
    ("unreadable", "Storage.prototype.getItem = () => { throw new Error('broken'); }"),
    ("full", "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); }"),
    (
        "full at the third value",
        "let n = 0; const set = Storage.prototype.setItem; Storage.prototype.setItem = function (k, v) { n += 1; if (n > 2) throw new DOMException('full', 'QuotaExceededError'); return set.call(this, k, v); }",
    ),
    (
        "truncated",
        "localStorage.setItem('wolfpack.run', 'Two nodes, 00:00:0'); localStorage.setItem('wolfpack.desk', 'theme=da')",
    ),
    (
        "of another program",
        "localStorage.setItem('wolfpack.run', '{\"version\":3}'); localStorage.setItem('wolfpack.desk', '{\"theme\":\"dark\"}')",
    ),
    ("newer", "localStorage.setItem('wolfpack.run', 'A run\\nr9.AAAA~AVYOkQ')"),
    ("with a wrong check", "localStorage.setItem('wolfpack.run', 'A run\\nr1.AAAA~00000000')"),
    (
        "rubbish",
        "localStorage.setItem('wolfpack.run', '\\u0000\\n~\\u202e'.repeat(2000)); localStorage.setItem('wolfpack.desk', 'panels=,,:,centre:dock\\nsizes=-1,x,99999999999\\npause=\\u0000')",
    ),
    (
        "with a shelf of rubbish",
        "localStorage.setItem('wolfpack.runs', 'A\\tB\\tC\\nr1.A~1\\n\\t\\t\\n~\\n' + '\\u0000\\n'.repeat(99))",
    ),
    (
        "written by a second tab meanwhile",
        "setInterval(() => localStorage.setItem(`wolfpack:${location.pathname}run`, 'Other\\n~' + Math.random()), 50)",
    ),
];

#[test]
fn the_page_starts_and_works_in_every_state_of_the_browsers_storage() {
    in_browser(|tab| {
        for (state, before) in STATES {
            tab.script("localStorage.clear()", &[]);
            tab.in_another_tab(|| {
                tab.before_scripts(before);
                tab.goto("");
                tab.wait_for_lab();
                // Jump to the link first: a new tab scrolls smoothly, and the driver's clicks keep missing it.
                tab.script("document.getElementById('free').scrollIntoView({ behavior: 'instant' })", &[]);
                tab.css("#free").click();
                cut_power(tab, 0);
                assert!(tab.text().contains("Stop-LabHost HV1 -TurnOff"), "{state}");
                tab.assert_no_errors();
            });
        }
    });
}

fn stored_run_link(tab: &Tab) -> String {
    stored(tab, "run").split_once('\n').map_or_else(String::new, |(_, link)| format!("#{link}"))
}

/// Cuts off a host in a paused lab. Returns the link once the run is saved.
fn lab_with_a_command(tab: &Tab) -> String {
    open_lab_to_break(tab);
    select_object(tab, "host-0");
    tab.find("button", "Cut power to HV1").click();
    let link = link_of(tab);
    tab.wait_until("the run that is kept is the run that is shared", |tab| stored_run_link(tab) == link);
    link
}

#[test]
fn the_last_run_is_offered_on_the_front_page_and_opens_as_it_was() {
    in_browser(|tab| {
        let link = lab_with_a_command(tab);
        tab.goto("");
        tab.reload();
        tab.wait_for_lab();
        tab.wait_until("it is offered", |tab| {
            tab.text().contains("Continue your last run: Two nodes, one CSV")
        });
        tab.screenshot("continue");
        tab.css("#continue").click();
        tab.wait_until("it is open", |tab| tab.has("button", "Share"));
        assert_eq!(link_of(tab), link, "the same run, to the last digit of its check");
    });
}

#[test]
fn reloaded_lab_resumes_its_run_even_after_visiting_another_lab() {
    in_browser(|tab| {
        let link = lab_with_a_command(tab);
        tab.reload();
        tab.wait_until("it is open", |tab| tab.has("button", "Share"));
        assert!(tab.address().ends_with("#break"), "{}", tab.address());
        assert_eq!(link_of(tab), link, "the same run, to the last digit of its check");
        select_object(tab, "host-1");
        tab.find("button", "Cut power to HV2").click();
        let more = link_of(tab);
        tab.reload();
        tab.wait_until("it is open", |tab| tab.has("button", "Share"));
        assert_eq!(link_of(tab), more, "what was done just before it was loaded again, too");
        tab.goto("");
        tab.wait_until("it is one run", |tab| tab.css("#runs").text().matches("2 commands").count() == 1);
        tab.goto("#free");
        cut_power(tab, 1);
        tab.goto("#break");
        wait_for_no_power(tab, 0);
        assert_eq!(link_of(tab), more);
    });
}

#[test]
fn previous_run_stays_on_the_front_page_until_it_is_removed() {
    in_browser(|tab| {
        let first = lab_with_a_command(tab);
        tab.goto("#free");
        tab.wait_until("another lab is open", |tab| tab.has("button", "Run"));
        select_object(tab, "host-1");
        tab.find("button", "Cut power to HV2").click();
        tab.wait_until("it is kept, too", |tab| {
            !stored_run_link(tab).is_empty() && stored_run_link(tab) != first
        });
        let second = stored_run_link(tab);
        tab.goto("");
        tab.reload();
        tab.wait_for_lab();
        tab.wait_until("both are offered", |tab| tab.css("#runs").text().matches("1 command").count() == 2);
        assert!(tab.css("#runs").text().contains("just now"), "{}", tab.css("#runs").text());
        tab.assert_accessible();
        tab.screenshot("runs");
        tab.css("#runs li:nth-child(2) a").click();
        tab.wait_until("the first is open", |tab| tab.has("button", "Share"));
        assert_eq!(link_of(tab), first, "as it was");
        tab.wait_until("it is the last one now", |tab| stored_run_link(tab) == first);
        tab.goto("");
        tab.wait_until("both are still there, once each", |tab| {
            tab.css("#continue").attribute("href") == Some(first.clone())
                && tab.css("#runs li:nth-child(2) a").attribute("href") == Some(second.clone())
                && tab.css("#runs").text().matches("1 command").count() == 2
        });
        tab.css("#runs li:nth-child(2) button").click();
        tab.wait_until("it is gone", |tab| tab.css("#runs").text().matches("1 command").count() == 1);
        tab.css("#runs button").click();
        tab.wait_until("nothing is offered", |tab| !tab.text().contains("Continue your last run"));
        assert_eq!(stored_run_link(tab), "");
    });
}

/// A browser with barely enough storage for its two saved runs.
const NO_ROOM: &str = "const set = Storage.prototype.setItem;
    Storage.prototype.setItem = function (k, v) {
        let sum = v.length;
        for (let i = 0; i < localStorage.length; i += 1) {
            const key = localStorage.key(i);
            if (key !== k) sum += localStorage.getItem(key).length;
        }
        if (this === localStorage && sum > 3100) throw new DOMException('full', 'QuotaExceededError');
        return set.call(this, k, v);
    };
    const runs = `wolfpack:${location.pathname}runs`;
    if (!localStorage.getItem(runs)) {
        localStorage.setItem(runs, `older\t1\t1\nr1.${'A'.repeat(1500)}~1\noldest\t2\t1\nr1.${'A'.repeat(1500)}~2`);
    }";

#[test]
fn full_storage_drops_the_oldest_run_and_reports_it() {
    in_browser(|tab| {
        tab.before_scripts(NO_ROOM);
        tab.goto("");
        lab_with_a_command(tab);
        tab.wait_until("it is told", |tab| tab.text().contains("the oldest run was dropped from the list"));
        let runs = stored(tab, "runs");
        assert!(!runs.contains("oldest"), "{runs}");
        assert!(!stored_run_link(tab).is_empty());
    });
}

/// Makes the program trap on its next action.
pub(crate) const TRAP: &str = r"
    const { js } = document.getElementById('boot').dataset;
    const { default: init } = await import(new URL(js, document.baseURI));
    const memory = (await init()).memory.buffer;
    new Uint8Array(memory).fill(0xff, 65536);
    document.querySelector('.run').click();
    document.querySelector('[role=option]').dispatchEvent(new MouseEvent('click', { bubbles: true }));
";

fn crash(tab: &Tab, after: &str) {
    tab.script(&format!("{after}; try {{ {TRAP} }} catch {{}}"), &[]);
    tab.wait_for_text("The lab has stopped");
}

#[test]
fn crash_page_shows_this_tabs_run_up_to_its_last_command() {
    in_troubled_browser(|tab| {
        lab_with_a_command(tab);
        tab.in_another_tab(|| {
            tab.goto("#free");
            type_line(tab, "New-LabHost OTHER");
            tab.wait_until("the other run is the last one", |tab| stored(tab, "run").contains("OTHER"));
        });
        select_object(tab, "host-1");
        tab.script("window.cut = arguments[0]", &[tab.find("button", "Cut power to HV2").as_argument()]);
        crash(tab, "cut.click()");
        let text = tab.css("#crash-journal").text();
        assert!(
            text.contains("-Seed 1") && text.contains("HV2 -TurnOff") && !text.contains("OTHER"),
            "{text}"
        );
        tab.assert_accessible();
        tab.screenshot("crash");
        tab.find("button", "Continue").click();
        wait_for_no_power(tab, 0);
        wait_for_no_power(tab, 1);
        crash(tab, "");
        tab.find("button", "Start clean").click();
        tab.wait_for_text("last: New-LabHost OTHER");
    });
}

#[test]
fn a_reload_keeps_the_preset_the_branches_and_the_redo_history() {
    in_browser(|tab| {
        tab.goto("#free");
        type_line(tab, "Use-LabPreset two-node-csv -Era 2019");
        tab.wait_for_script("document.getElementById('crash-journal').textContent.includes('2019')");
        tab.reload();
        tab.wait_for_text("Windows Server 2019");
        type_line(tab, "Wait-Lab 1s; New-LabBranch second; 'n' + 1");
        tab.wait_for_text("n1");
        cut_power(tab, 0);
        tab.find("button", "Undo").click();
        tab.find("button", "Cut power to HV1");
        tab.reload();
        crate::helpers::press_in_more(tab, "Redo");
        wait_for_no_power(tab, 0);
        tab.find("tab", "Timeline").click();
        tab.find("button", "Show main");
    });
}

/// Performs the user action with this number, and lets some seconds pass.
const DO: &str = r#"
    const [number, thing] = arguments;
    const frame = () => new Promise(requestAnimationFrame);
    document.getElementById(thing)?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await frame();
    const deeds = ['Cut power to', 'Switch HV', 'Move', 'Shut', 'Save', 'Start'];
    [...deeds.slice(number), ...deeds].some((words) => {
        const button = [...document.querySelectorAll('.part-side button')]
            .find((b) => b.textContent.trim().startsWith(words) && b.ariaDisabled !== 'true');
        button?.click();
        return button !== undefined;
    });
    const speed = document.querySelector('select[aria-label=Speed]');
    speed.value = '100000';
    speed.dispatchEvent(new Event('change', { bubbles: true }));
    document.querySelector('.run').click();
    for (let i = 0; i <= number; i += 1) await frame();
    document.querySelector('.run').click();
"#;

/// `LAB_MOMENTS=100` tries a hundred moments, which takes over a minute.
#[test]
fn run_is_restored_after_a_crash_at_any_moment() {
    const THINGS: [&str; 4] = ["diagram-host-0", "diagram-host-1", "diagram-vm-0", "diagram-vm-1"];
    in_troubled_browser(|tab| {
        lab_with_a_command(tab);
        let moments = lab_effort::runs("LAB_MOMENTS", 3, 20);
        // Any generator will do; this one is the same in every run.
        let mut state = 0x2545_F491_4F6C_DD1D_u64;
        let mut draw = |below: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) as usize % below
        };
        for moment in 0..moments {
            for _ in 0..=draw(2) {
                tab.script(DO, &[draw(6).into(), THINGS[draw(4)].into()]);
            }
            let link = link_by_script(tab);
            crash(tab, "");
            assert_eq!(stored_run_link(tab), link, "moment {moment}: what is kept is what was there");
            tab.script("document.getElementById('crash-continue').click()", &[]);
            tab.wait_for_script("document.querySelector('#lab:not([hidden]) .run')");
            tab.wait_until("it is the same run, to the last digit of its check", |tab| {
                link_by_script(tab) == link
            });
        }
    });
}

/// Reads the link of the share dialog by script, without waiting for it to be visible.
fn link_by_script(tab: &Tab) -> String {
    let script = r"
        const wait = () => new Promise(requestAnimationFrame);
        [...document.querySelectorAll('.bar button')].find((b) => b.textContent === 'Share')?.click();
        let field = null;
        while (!field) { await wait(); field = document.querySelector('.link-field input'); }
        const link = field?.value ?? '';
        document.querySelector('dialog[open] header button')?.click();
        while (document.querySelector('dialog[open]')) await wait();
        return link.slice(link.indexOf('#'));
    ";
    tab.script(script, &[]).as_str().unwrap_or_default().to_owned()
}
