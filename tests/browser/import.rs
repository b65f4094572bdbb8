//! Imports an administrator's files as a lab, a plan and an explained incident. Also tests the autopsy.

use lab_tests::browser::{Tab, in_browser};
use serde_json::json;

use crate::helpers::{assert_accessible_everywhere, fill, press};
use crate::plan::wait_for_plan;

const NODES: (&str, &str) = ("nodes.csv", "Name,Id,State,NodeWeight\nOAK,1,Up,1\nELM,2,Up,1\n");
const GROUPS: (&str, &str) =
    ("groups.csv", "Name,OwnerNode,State,GroupType\nSHOP,OAK,Online,VirtualMachine\n");
const VMS: (&str, &str) = ("vms.csv", "Name,ComputerName,State,MemoryStartup\nSHOP,OAK,Running,4294967296\n");

pub(crate) fn drop_files(tab: &Tab, files: &[(&str, &str)]) {
    let script = "const dataTransfer = new DataTransfer();
        for (const [name, text] of arguments[1]) dataTransfer.items.add(new File([text], name));
        arguments[0].dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))";
    tab.script(script, &[tab.css(".own-drop").as_argument(), json!(files)]);
}

#[test]
fn imported_files_become_a_plan_and_a_lab_within_four_clicks() {
    in_browser(|tab| {
        tab.prefer(false, true);
        tab.goto("#");
        tab.css("#import").click();
        drop_files(tab, &[VMS, NODES, GROUPS]);
        tab.wait_for_text("vms.csv, line 2");
        assert_eq!(tab.script("return document.querySelectorAll('.own-question').length", &[]), 1);
        assert_accessible_everywhere(tab);
        tab.css(".own-question button").click();
        press(tab, "Plan this cluster");
        wait_for_plan(tab);
        assert!(tab.css(".plan-sections").text().contains("OAK"));
        assert_accessible_everywhere(tab);

        tab.script("history.back()", &[]);
        tab.find("button", "Build the lab");
        press(tab, "Build the lab");
        tab.wait_for_script("document.getElementById('diagram-host-0')");
        tab.script("location.hash = 'weak-points'", &[]);
        tab.wait_for_text("Back to the lab");
        wait_for_plan(tab);
        assert!(tab.css(".plan-sections").text().contains("OAK"));
    });
}

#[test]
fn an_imported_cluster_is_shared_with_neutral_names_by_default() {
    in_browser(|tab| {
        tab.goto("#import");
        drop_files(tab, &[VMS, NODES, GROUPS]);
        press(tab, "Plan this cluster");
        wait_for_plan(tab);
        tab.find("checkbox", "Use neutral names").click();
        tab.wait_for_text("HOST1");
        assert!(!tab.css("#planner").text().contains("OAK"));

        tab.script("history.back()", &[]);
        tab.find("button", "Build the lab");
        press(tab, "Build the lab");
        tab.wait_for_script("document.getElementById('diagram-host-0')");
        press(tab, "Share");
        let shared = || {
            let link = tab.script(
                "return arguments[0].value",
                &[tab.find("textbox", "Link to this run").as_argument()],
            );
            link.as_str().expect("it is text").to_owned()
        };
        let has_real_names = |link: &str| {
            format!("{:?}", lab_session::link::decode(link).expect("it is whole")).contains("SHOP")
        };
        assert!(!has_real_names(&shared()));
        assert_accessible_everywhere(tab);
        tab.find("checkbox", "Use the real names in this link").click();
        tab.wait_for_text("Everyone who gets this link");
        let real = shared();
        assert!(has_real_names(&real));

        // A kept run opens by such a link too. It stays out of the address, and is again shared without its names.
        tab.visit(&real);
        tab.wait_for_script("location.hash === '#imported'");
        press(tab, "Share");
        assert!(!has_real_names(&shared()));
        press(tab, "Make an exercise");
        tab.wait_for_text("VM1");
        assert_eq!(
            tab.script(
                "return [...document.querySelectorAll('textarea')].some(it => it.value.includes('SHOP'))",
                &[]
            ),
            false
        );
    });
}

#[test]
fn an_unreadable_import_file_shows_an_error_and_can_be_removed() {
    in_browser(|tab| {
        tab.prefer(true, true);
        tab.goto("#import");
        drop_files(tab, &[("<b>lunch.txt", "Soup, then cake.")]);
        assert!(!tab.css(".own-files .own-problem").text().is_empty());
        assert!(!tab.has("button", "Build the lab"));
        tab.assert_accessible();

        press(tab, "Paste text");
        fill(tab, "Text from a console", NODES.1);
        press(tab, "Read this text");
        tab.css(".own-question button").click();
        tab.find("button", "Remove <b>lunch.txt").click();
        tab.wait_until("the file is gone", |tab| !tab.text().contains("lunch"));
        tab.wait_for_text("Set by you");
    });
}

#[test]
fn example_incident_is_explained_and_its_simulation_opens() {
    in_browser(|tab| {
        tab.goto("#import");
        press(tab, "Try an example");
        press(tab, "Incident");
        tab.wait_for_text("The first cause");
        tab.wait_for_script("document.querySelector('.own-cause code')?.textContent");
        tab.wait_for_text("Open the simulation");
        assert_accessible_everywhere(tab);
        press(tab, "Open the simulation");
        tab.wait_for_script("document.getElementById('diagram-host-0')");
        tab.script("history.back()", &[]);
        tab.wait_for_text("The first cause");
    });
}

#[test]
fn autopsy_reveals_the_cause_only_after_an_answer() {
    in_browser(|tab| {
        tab.prefer(false, true);
        tab.goto("#autopsy-7");
        press(tab, "Check my answer");
        tab.wait_for_text("Choose what happened and where.");
        assert!(!tab.text().contains("What really happened"));
        tab.css("#own [type=search]").click();
        tab.type_text("zebra");
        tab.wait_for_text("No line of this file matches your search.");
        assert_accessible_everywhere(tab);

        tab.css("[name=what]").click();
        tab.css("[name=where]").click();
        press(tab, "Check my answer");
        tab.wait_for_text("What really happened");
        tab.assert_accessible();
        tab.find("link", "Next incident").click();
        tab.wait_for_text("Autopsy of incident 8");
        tab.wait_for_text("Check my answer");
    });
}
