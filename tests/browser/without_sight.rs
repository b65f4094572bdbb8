//! What a screen reader says and can read, and the short ways by keyboard.

use lab_tests::browser::{Key, Tab, in_browser};
use serde_json::{Value, json};

use crate::helpers::{press, type_line, wait_for_parts};

fn listen_at(address: &str, act: impl FnOnce(&Tab)) {
    in_browser(|tab| {
        tab.resize(1366, 768);
        tab.goto(address);
        tab.wait_for_lab();
        act(tab);
    });
}

fn begin_listening(tab: &Tab) {
    tab.script(include_str!("listen.js"), &[]);
}

/// Waits until an announcement begins with these words, checks that it came once, and forgets all up to it.
#[track_caller]
fn hear(tab: &Tab, words: &str) {
    let count = "return heard.filter((it) => it.startsWith(arguments[0])).length";
    tab.wait_until(&format!("“{words}” is spoken"), |tab| tab.script(count, &[words.into()]) != 0);
    assert_eq!(tab.script(count, &[words.into()]), 1, "{}", tab.evaluate("heard"));
    tab.script("heard = heard.filter((it) => !it.startsWith(arguments[0]))", &[words.into()]);
}

/// The cells of the table with this name.
fn table(tab: &Tab, name: &str) -> Value {
    let table = tab.css(&format!("table[aria-label=\"{name}\"]"));
    tab.script(
        "return [...arguments[0].rows].map((row) => [...row.cells].map((it) => it.textContent))",
        &[table.as_argument()],
    )
}

fn focused(tab: &Tab) -> String {
    let name = tab.evaluate("document.activeElement.ariaLabel ?? document.activeElement.textContent");
    name.as_str().unwrap_or_default().to_owned()
}

#[test]
fn lesson_1_says_its_goal_its_result_and_the_verdict_on_each_answer() {
    listen_at("#lesson-moving-a-vm", |tab| {
        tab.find("region", "Story");
        assert!(table(tab, "Virtual machines")[1][1].as_str().is_some_and(|it| it.starts_with("VM on HV1")));
        begin_listening(tab);
        press(tab, "Less than a second");
        hear(tab, "Goal: SQL1 has moved to HV2 while running.");
        press(tab, "Move SQL1 to HV2");
        hear(tab, "SQL1 keeps running while its memory is copied to HV2. The first pass");
        crate::helpers::set_speed(tab, 100_000);
        hear(tab, "Done: SQL1 has moved to HV2 while running. Your prediction was right.");
        hear(tab, "SQL1 is running on HV2 after 324 ms of downtime.");
        press(tab, "Next step");
        hear(tab, "Step 2 of 4. What did not move");
        for _ in 0..2 {
            press(tab, "It stayed on HV1");
            hear(tab, "Not quite. Then HV1 could not be switched off");
        }
        press(tab, "It stayed on ARRAY1");
        hear(tab, "Right. The disk of SQL1 is a file on Volume1");
    });
}

#[test]
fn the_quorum_figure_says_each_loss_and_has_its_votes_in_a_table() {
    listen_at("#figure-quorum", |tab| {
        tab.find("button", "Turn off N1");
        begin_listening(tab);
        let recounted = "The cluster keeps running, because it kept a majority. Dynamic quorum has counted again, and it now has 3 of 3 votes.";
        for (node, sentence) in [
            ("N1", format!("{recounted} The witness no longer votes.")),
            ("N2", format!("{recounted} The witness votes again.")),
            ("N3", "The cluster keeps running, because it has 2 of 3 votes".into()),
        ] {
            tab.find("button", &format!("Turn off {node}")).click();
            hear(tab, &sentence);
        }
        let rows = table(tab, "The votes, step by step");
        assert_eq!(
            rows[1],
            json!(["N1 off", "4 of 5 votes: N2, N3, N4, Witness", "3 of 3 votes: N2, N3, N4"])
        );

        tab.goto("#figure-migration");
        tab.wait_for_script("document.querySelector('.figure:not([aria-busy])')");
        let map = table(tab, "Users' wait in a live migration");
        assert_eq!((&map[0][1], &map[7][0]), (&json!("100 Mbps"), &json!("1000 MB/s")));
        assert!(map[7][1].as_str().is_some_and(|it| it.ends_with("disconnected")), "{map}");
    });
}

#[test]
fn building_by_keyboard_says_each_change_and_the_next_step() {
    listen_at("#build", |tab| {
        wait_for_parts(tab);
        tab.script("arguments[0].focus()", &[tab.find("button", "Host").as_argument()]);
        begin_listening(tab);
        tab.press(&[Key::Enter]);
        hear(tab, "HV1 runs Windows Server 2022.");
        hear(tab, "Next: Add the host HV2.");
        tab.press(&[Key::Enter]);
        hear(tab, "Done: Two hosts. Next: Install Hyper-V on HV1.");
        tab.press(&[Key::Down, Key::Enter]);
        hear(tab, "Public has no cables yet.");
        tab.press(&[Key::F6]);
        tab.type_text("Fr");
        tab.press(&[Key::Enter]);
        tab.find("button", "Connect HV1 to Public");
        tab.press(&[Key::Down, Key::Enter]);
        hear(tab, "HV1 is on Public, with the address 10.0.1.11.");
        assert_eq!(table(tab, "Networks")[1][2], "HV1");
        press(tab, "Storage array");
        hear(tab, "ARRAY1 is on iSCSI.");
        press(tab, "LUN");
        hear(tab, "The array presents Quorum as a small disk for the witness.");
    });
}

#[test]
fn an_incident_speaks_the_console_and_its_results() {
    listen_at("#on-call-5", |tab| {
        tab.find("button", "Close the ticket");
        wait_for_parts(tab);
        begin_listening(tab);
        for _ in 0..2 {
            type_line(tab, "Get-ClusterNode | Format-Table Name, State");
            hear(tab, "Name, State. HV1, Up. HV2, Up.");
        }
        type_line(tab, "Get-LabCause");
        hear(tab, "The output has 40 lines. Press F2 to read it.");
        tab.press(&[Key::F2]);
        tab.wait_for_script(
            "document.activeElement.querySelectorAll('[role=table] > [role=row]').length === 40",
        );
        tab.assert_accessible();
        type_line(tab, "Send-LabRequest Paths HV2; Wait-Lab 1m; Set-LabDiagnosis storage-path HV2");
        hear(tab, "Storage team: The storage link of HV2 was down.");
        hear(tab, "Monitoring: the alert has cleared.");
        press(tab, "Close the ticket");
        hear(tab, "You reached 4 of the 4 results.");
    });
}

#[test]
fn arrows_reach_everything_in_the_picture_and_names_lead_to_an_action_in_ten_keys() {
    listen_at("#free", |tab| {
        wait_for_parts(tab);
        let count = tab
            .evaluate("document.querySelectorAll('.stage [role=option]').length")
            .as_u64()
            .expect("it is a number");
        tab.evaluate(
            "(visited = new Set(), addEventListener('focusin', (event) => visited.add(event.target.id)))",
        );
        tab.evaluate("document.querySelector('.stage [role=option][tabindex=\"0\"]').focus()");
        (1..count).for_each(|_| tab.press(&[Key::Down]));
        assert_eq!(tab.evaluate("visited.size"), count);

        tab.press(&[Key::Home]);
        tab.type_text("HV2");
        tab.press(&[Key::Enter]);
        tab.find("button", "Cut power to HV2");
        tab.press(&[Key::F6, Key::F6]);
        assert_eq!(focused(tab), "Selected object");
        tab.type_text("Cu");
        assert_eq!(focused(tab), "Cut power to HV2");
    });
}
