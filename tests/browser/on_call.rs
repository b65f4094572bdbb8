//! On call: a night from its ticket to its post-mortem, and a shift from the trainer to the class table.

use lab_incident::{Draw, Pick};
use lab_lessons::incident::Night;
use lab_shell::Shell;
use lab_tests::browser::{Tab, in_browser};

use crate::helpers::{
    assert_accessible_everywhere, fill, press, stored, type_line, value_of, wait_for_parts,
};

pub(crate) fn night_of(seed: u32) -> Night {
    Draw::of(seed).night().expect("every seed has an incident").0
}

fn choose(tab: &Tab, field: &str, value: &str) {
    tab.css(&format!("select[aria-label='{field}'] option[value='{value}']")).click();
}

/// Types the reference repair with its diagnosis, and closes the ticket.
pub(crate) fn solve(tab: &Tab, night: &Night) {
    tab.find("button", "Close the ticket");
    type_line(tab, &format!("{}\nWait-Lab 2m; 'n' + 1", night.solution().expect("it has one")));
    tab.wait_for_text("n1");
    tab.wait_for_text("the alert has cleared");
    press(tab, "Close the ticket");
    tab.css(".post-mortem");
}

#[test]
fn a_night_survives_a_reload_and_ends_with_the_results_of_the_native_lab() {
    let seed = Pick::find_seed(1, |it| it.cause.name == "node-cable").expect("every cause has a seed");
    let night = night_of(seed);
    let node = night.right_targets().expect("it has one").remove(0);
    let (mut shell, mut lab) = (Shell::new(), night.start().clone());
    night.equip(&mut shell);
    shell.run(&format!("Wait-Lab 1m; {}\nWait-Lab 1m", night.solution().expect("it has one")), &mut lab);
    let expected = night.post_mortem(&lab).expect("it can be judged");
    in_browser(|tab| {
        tab.goto(&format!("#on-call-{seed}"));
        tab.wait_for_text(&night.subject);
        wait_for_parts(tab);
        assert!(!tab.has("tab", "Picture") && !tab.text().contains(&expected.headline));
        assert_accessible_everywhere(tab);
        press(tab, "Wait 1 min");
        tab.wait_for_text("Wait-Lab 1m");
        choose(tab, "Subject of the request", &node);
        press(tab, "Ask (10 min)");
        tab.wait_for_text("We have plugged it in.");
        press(tab, "Hint 1 of 3");
        choose(tab, "Cause", "node-cable");

        tab.reload();
        tab.wait_for_text("We have plugged it in.");
        tab.find("button", "Hint 2 of 3");
        press(tab, "Wait 1 min");
        tab.wait_for_text("the alert has cleared");
        press(tab, "Close the ticket");
        tab.wait_for_text("Your diagnosis is not complete.");
        choose(tab, "Place of the cause", &node);
        press(tab, "Close the ticket");
        tab.wait_for_text(&expected.headline);
        let shown = tab.css(".night-results").text();
        for verdict in &expected.verdicts {
            assert!(verdict.is_reached && shown.contains(&verdict.value), "{shown}");
            assert!(verdict.sentences.iter().all(|it| shown.contains(it)), "{shown}");
        }
        tab.css(".night-truth svg");
        assert_accessible_everywhere(tab);
        let record = stored(tab, "on-call");
        assert!(record.ends_with("\tnode-down\tnode-cable\t1\t1111\n"), "{record}");

        press(tab, "Open in the lab");
        tab.wait_for_text("Reference repair");
        tab.script("history.back()", &[]);
        press(tab, "Try again");
        solve(tab, &night);
        tab.wait_for_text("not a first try");
        assert_eq!(stored(tab, "on-call"), record);
    });
}

#[test]
fn a_shift_goes_from_the_trainer_through_a_learner_to_the_class_table() {
    in_browser(|tab| {
        tab.goto("#make-shift");
        tab.css(".form-row select option[value='1']").click();
        tab.find("checkbox", "The witness fails").click();
        tab.wait_until("the link has the symptom", |tab| {
            value_of(tab, "Link to the shift").contains("witness")
        });
        assert_accessible_everywhere(tab);

        tab.visit(&value_of(tab, "Link to the shift"));
        let next = tab.find("link", "Take the next ticket");
        let address = next.attribute("href").expect("it is a link");
        assert_accessible_everywhere(tab);
        next.click();
        solve(tab, &night_of(address.trim_start_matches("#on-call-").parse().expect("it has a seed")));
        tab.find("link", "Hand in the shift").click();
        tab.wait_for_text("4 of 4 results");
        tab.css(".night-hand-in summary").click();
        fill(tab, "Your name", "P1");
        let line = tab.wait_for("the line has the name", |tab| {
            Some(value_of(tab, "Line to hand in")).filter(|it| it.starts_with("P1"))
        });

        tab.goto("#on-call");
        tab.wait_for_text("1 of 1");
        assert_accessible_everywhere(tab);
        tab.goto("#mark");
        tab.css("#sheet textarea").click();
        tab.paste(&line);
        tab.wait_for_text("Not yet (1 of 1 solved)");
    });
}

#[test]
fn a_drill_uses_the_open_cluster_and_keeps_it_out_of_the_address() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        type_line(tab, "Use-LabPreset datacenter -Nodes 3 -VMs 6; 'n' + 1");
        tab.wait_for_text("n1");
        tab.find("navigation", "Places").find("link", "On call").click();
        press(tab, "Drill on CLUSTER1");
        tab.find("button", "Hint 1 of 3").click();
        tab.reload();
        tab.find("button", "Hint 2 of 3");
        assert!(tab.address().ends_with("#on-call-drill"), "{}", tab.address());
    });
}
