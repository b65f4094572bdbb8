//! The plan of a cluster: its form, the runs behind its answers, and its files.

use lab_planner::{Options, Planning, Report, Source, rounded_time};
use lab_tests::browser::{Key, Tab, in_browser};
use rust_xlsxwriter::Workbook;
use serde_json::json;

use crate::helpers::{WATCH_SAVING, assert_accessible_everywhere, fill, link_of, press, slide, value_of};

/// It survives the loss of one host, but not the loss of another during patching.
const SMALL: &str = "hosts=3&memory=64GB&cores=16&link=10Gbps&storage=fc&witness=disk&vms=6x16GB";

fn plan_natively(options: &str) -> Report {
    let options: Options = options.parse().expect("the options are valid");
    Planning::new(&Source::described(), &options).finish().expect("the cluster can be planned")
}

pub(crate) fn wait_for_plan(tab: &Tab) {
    tab.wait_for_script(
        "document.querySelector('#planner:not([hidden]) .plan-page:not([data-working]) .plan-section')",
    );
}

/// Opens the plan from the front page, and returns there.
pub(crate) fn visit_example(tab: &Tab) {
    tab.css("#plan").click();
    tab.wait_for_text("Patching all hosts");
    tab.css("#planner .site-home").click();
}

fn open_small_plan(tab: &Tab) {
    tab.prefer(false, true);
    tab.goto(&format!("#plan&{SMALL}"));
    wait_for_plan(tab);
}

fn enter(tab: &Tab, field: &str, text: &str) {
    fill(tab, field, text);
    tab.press(&[Key::Enter]);
}

/// Waits until the page shows the answers that the planner gives for these options.
fn expect_answers(tab: &Tab, options: &str) {
    let values = Vec::from_iter(plan_natively(options).answers.into_iter().map(|answer| answer.value));
    let script = "return [...document.querySelectorAll('.plan-answer:not([inert]) strong')].map((it) => it.textContent)";
    tab.wait_until(&format!("the answers are {values:?}"), |tab| tab.script(script, &[]) == json!(values));
}

#[test]
fn the_answers_and_the_address_follow_the_controls_and_undo_restores_them() {
    in_browser(|tab| {
        open_small_plan(tab);
        expect_answers(tab, SMALL);
        assert!(!tab.css("#plan-answers").text().contains("No VM stays off"));
        assert_accessible_everywhere(tab);

        slide(tab, "Hosts", 1);
        expect_answers(tab, &format!("{SMALL}&hosts=4"));
        assert!(tab.css("#plan-answers").text().contains("No VM stays off"));
        tab.wait_for_script("location.hash.includes('hosts=4')");

        enter(tab, "Memory of a host", "plenty");
        assert!(tab.css("#plan-memory-error").text().contains("plenty"));
        tab.prefer(true, true);
        wait_for_plan(tab);
        tab.assert_accessible();
        enter(tab, "Memory of a host", "40");
        expect_answers(tab, &format!("{SMALL}&hosts=4&memory=40GB"));

        press(tab, "Undo");
        press(tab, "Undo");
        expect_answers(tab, SMALL);
        assert_eq!(value_of(tab, "Memory of a host"), "64 GB");

        press(tab, "Add a second site");
        expect_answers(tab, &format!("{SMALL}&replication=hyperv"));
        enter(tab, "Hosts in the second site", "1");
        expect_answers(tab, &format!("{SMALL}&replication=hyperv&site-hosts=1"));
        tab.wait_for_script("location.hash.includes('replication=hyperv&site-hosts=1')");
        wait_for_plan(tab);
        tab.assert_accessible();
    });
}

#[test]
fn a_drain_takes_as_long_as_in_the_run_that_it_opens_and_back_returns_to_the_plan() {
    in_browser(|tab| {
        open_small_plan(tab);
        enter(tab, "Network speed", "1");
        tab.wait_for_script("location.hash.includes('link=1Gbps')");
        wait_for_plan(tab);
        tab.css("[aria-label='The patch window'] summary").click();
        let row = "[aria-label='The patch window'] tbody tr";
        let drain = tab.css(&format!("{row} td:nth-child(2)")).text().replace('\u{a0}', " ");

        tab.css(&format!("{row} button")).click();
        tab.wait_for_script("document.getElementById('diagram-host-0')");
        let run = lab_session::link::open(&link_of(tab)).expect("the link is whole").session;
        let began = run.journal().last().expect("a command starts the patching").time;
        assert_eq!(rounded_time(run.now().since(began)), drain);

        tab.script("history.back()", &[]);
        wait_for_plan(tab);
        assert_eq!(value_of(tab, "Network speed"), "1 Gbps");
        tab.wait_until("the pressed button has the focus", |tab| {
            tab.focused().name().starts_with("Show the run")
        });

        slide(tab, "Moment of the patch window", 3);
        press(tab, "Open the lab at 3 min");
        tab.wait_for_script("location.hash === '#plan-run'");
        let run = lab_session::link::open(&link_of(tab)).expect("the link is whole").session;
        assert_eq!(rounded_time(run.now().since(began)), "3 min");
    });
}

#[test]
fn vms_that_do_not_fit_get_an_answer_and_a_remedy_that_can_be_tried() {
    in_browser(|tab| {
        open_small_plan(tab);
        enter(tab, "VMs of kind 1", "12");
        tab.wait_for_text("The VMs do not fit");
        wait_for_plan(tab);
        assert!(!tab.text().contains("The patch window"));
        assert_accessible_everywhere(tab);

        press(tab, "Try it");
        tab.wait_for_text("Patching all hosts");
        assert_eq!(value_of(tab, "VMs of kind 1"), "12");
    });
}

#[test]
fn the_saved_page_is_that_of_the_planner_even_if_it_is_requested_early() {
    in_browser(|tab| {
        open_small_plan(tab);
        tab.script(WATCH_SAVING, &[]);
        fill(tab, "Hosts", "5");
        tab.find("button", "Save as HTML").click();
        let saved = tab
            .wait_for("the file", |tab| tab.script("return window.saved", &[]).as_str().map(str::to_owned));
        let today = tab.script(
            "const now = new Date(); return [now.getFullYear(), now.getMonth() + 1, now.getDate()]",
            &[],
        );
        let today = serde_json::from_value(today).expect("it is a date");
        assert_eq!(saved, plan_natively(&format!("{SMALL}&hosts=5")).html(today));

        enter(tab, "Hosts", "4");
        tab.wait_for_script("!document.querySelector('.plan-notice .is-ok')");
        enter(tab, "Cores of a host", "many");
        press(tab, "Save as HTML");
        assert!(tab.css(".plan-notice .is-bad").text().contains("Correct or empty it first"));
    });
}

const VINFO: &str = "\
VM,Powerstate,CPUs,Memory,Cluster,Host
shop,poweredOn,4,8192,<b>North,oak.example
ledger,poweredOn,4,16384,<b>North,elm.example
wiki,poweredOn,2,4096,South,ash.example";
const VHOST: &str = "\
Host,Cluster,# Cores,# Memory
oak.example,<b>North,16,65536
elm.example,<b>North,16,65536
ash.example,South,8,32768
fir.example,South,8,32768
yew.example,South,8,32768";

fn rvtools_workbook() -> Vec<u8> {
    let mut workbook = Workbook::new();
    for (name, table) in [("vInfo", VINFO), ("vHost", VHOST)] {
        let sheet = workbook.add_worksheet().set_name(name).expect("the name is valid");
        sheet.write_row_matrix(0, 0, table.lines().map(|line| line.split(','))).expect("the table is small");
    }
    workbook.save_to_buffer().expect("it is written to memory")
}

fn drop_file(tab: &Tab, name: &str, bytes: &[u8]) {
    let script = "const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([new Uint8Array(arguments[1])], arguments[0]));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))";
    tab.script(script, &[name.into(), json!(bytes)]);
}

#[test]
fn a_workbook_offers_its_clusters_and_its_names_stay_out_of_the_address() {
    in_browser(|tab| {
        open_small_plan(tab);
        let workbook = rvtools_workbook();
        drop_file(tab, "half.xlsx", &workbook[..workbook.len() / 2]);
        assert!(tab.css(".plan-notice .is-bad").text().starts_with("half.xlsx: "));
        expect_answers(tab, SMALL);

        drop_file(tab, "export.xlsx", &workbook);
        tab.wait_for_text("<b>North (2 hosts, 2 VMs)");
        wait_for_plan(tab);
        assert_eq!(value_of(tab, "Memory of a host"), "64 GB");
        assert_accessible_everywhere(tab);

        tab.css(".plan-source option[value=South]").click();
        tab.wait_until("the form shows the other cluster", |tab| {
            tab.css(".plan-name").text().contains("3 hosts, 1 VM")
        });
        enter(tab, "Hosts", "2");
        tab.wait_until("the same VM is on other hosts", |tab| {
            tab.css(".plan-name").text().contains("2 hosts, 1 VM")
        });
        wait_for_plan(tab);
        assert!(tab.address().ends_with("#plan-files"));
        press(tab, "Share");
        let link = value_of(tab, "Link to this plan").to_lowercase();
        assert!(link.contains("#plan&hosts=2&memory=32gb"), "{link}");
        assert!(!["south", "ash.", "wiki"].iter().any(|name| link.contains(name)), "{link}");
        tab.press(&[Key::Escape]);

        press(tab, "Open in the lab");
        tab.wait_for_text("wiki");
        assert!(tab.address().ends_with("#plan-run"));
        tab.script("history.back()", &[]);
        assert_eq!(value_of(tab, "Hosts"), "2");
    });
}

#[test]
fn a_missing_size_is_asked_for_in_place_and_outlasts_a_visit_to_the_import() {
    in_browser(|tab| {
        open_small_plan(tab);
        drop_file(tab, "RVTools_tabvInfo.csv", VINFO.replace("South", "<b>North").as_bytes());
        tab.wait_for_text("so the plan needs one size for all hosts.");
        wait_for_plan(tab);
        assert_eq!(tab.css(".plan-answer strong").text(), "Not known");
        assert_accessible_everywhere(tab);

        tab.css("#plan-missing-memory").click();
        tab.type_text("512");
        tab.press(&[Key::Enter]);
        tab.wait_for_text("a file share witness");

        tab.css(".plan-source > a").click();
        tab.wait_for_text("Plan this cluster");
        tab.script(
            "const select = [...document.querySelectorAll('#own select')].find((it) => it.value === 'File share');
            select.value = 'None';
            select.dispatchEvent(new Event('change', { bubbles: true }))",
            &[],
        );
        tab.script("history.back()", &[]);
        tab.wait_for_script("document.querySelector('.plan-page [name=witness][value=none]')?.checked");
        assert_eq!(value_of(tab, "Memory of a host"), "512 GB");

        tab.script("dispatchEvent(new Event('beforeprint'))", &[]);
        tab.wait_for_script("!document.querySelector('.plan-section details:not([open])')");
    });
}

#[test]
fn the_front_page_leads_to_an_example_and_bad_addresses_get_a_sentence() {
    in_browser(|tab| {
        visit_example(tab);
        tab.goto("#plan-files");
        tab.wait_for_text("The page does not store your files.");
        tab.assert_accessible();
        tab.goto("#plan&hosts=65");
        tab.wait_for_text("This address is damaged");
        assert_eq!(value_of(tab, "Hosts"), "4");
    });
}
