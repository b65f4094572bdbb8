//! The Build tab, from the empty rack to a live migration.

mod builder;
mod sites;

use lab_tests::browser::{Key, Motion, Pointer, Setup, Tab, in_browser, in_browser_with};

pub(crate) use self::builder::{Builder, part};
use super::helpers::{assert_accessible_everywhere, look_at, press};

fn build_and_migrate(tab: &Tab, pointer: Option<Pointer>) {
    tab.goto("#build");
    let builder = Builder::new(tab, pointer);
    for stock in ["Host", "Host", "Network", "Network", "Storage array", "LUN", "LUN"] {
        builder.add(stock);
    }
    for host in ["HV1", "HV2"] {
        for network in ["Public", "Heartbeat", "iSCSI"] {
            builder.drop(&format!("Free port of {host}"), network, &format!("Connect {host} to {network}"));
        }
        for step in ["Install Hyper-V on", "Install Failover Clustering on", "Restart"] {
            builder.chip(&format!("{step} {host}"));
        }
        builder.drop("Virtual switch", host, &format!("Add a virtual switch to {host}"));
    }
    for lun in ["Quorum", "Volume1"] {
        builder.connect(lun);
        builder.chip(&format!("Bring {lun} online on HV1"));
        builder.chip(&format!("Format {lun}"));
    }
    create_cluster(tab, &builder);
    builder.chip("Make Volume1 a Cluster Shared Volume");
    builder.drop("Virtual machine", "Volume1", "Create VM1 on Volume1");
    tab.wait_for_script("document.querySelectorAll('.needs > .is-ok').length === 10");
    builder.drop("VM1", "HV2", "Move VM1 to HV2");
    tab.css(".host-card[aria-label=HV2] .vm.is-ok[data-name=VM1]");
    assert!(builder.gestures.get() <= 40, "{} gestures", builder.gestures.get());
}

/// The only dialog of the build.
fn create_cluster(tab: &Tab, builder: &Builder<'_>) {
    builder.press(".group-head > .button:last-child");
    for step in ["Validation", "Name and address", "Witness"] {
        builder.press("#wizard-go");
        tab.wait_until(step, |tab| tab.css(".wizard-steps [aria-current]").text() == step);
    }
    builder.press("dialog input[type=radio]");
    builder.press("#wizard-go");
    tab.wait_for_text("New-Cluster");
    builder.press("#wizard-go");
    tab.css(&part("CLUSTER1"));
    builder.gestures.set(builder.gestures.get() + 1);
}

#[test]
fn a_cluster_is_built_by_mouse() {
    in_browser(|tab| {
        build_and_migrate(tab, Some(Pointer::Mouse));
        look_at(tab, "workbench");
        for is_dark in [true, false] {
            tab.prefer(is_dark, true);
            tab.assert_accessible();
        }
        assert_accessible_everywhere(tab);

        let builder = Builder::new(tab, Some(Pointer::Mouse));
        builder.press(&part("Volume1"));
        builder.press(".bench-menu [data-gesture=\"Remove Volume1 from the cluster\"]");
        tab.wait_for_text("VM1 is running, and would lose its storage.");
        tab.find("button", "Do it anyway").click();
        tab.wait_for_text("Volume1 is an ordinary disk again");
    });
}

#[test]
fn a_cluster_is_built_by_touch_on_a_phone() {
    in_browser_with(Setup { size: (390, 844), ..Setup::default() }, |tab| {
        build_and_migrate(tab, Some(Pointer::Finger));
    });
}

#[test]
fn a_cluster_is_built_by_keyboard() {
    in_browser(|tab| build_and_migrate(tab, None));
}

#[test]
fn a_refused_drop_suggests_a_remedy_that_can_be_undone_in_one_step() {
    in_browser(|tab| {
        tab.goto("#build");
        let builder = Builder::new(tab, Some(Pointer::Mouse));
        builder.add("Host");
        let refusal = "Hyper-V is not installed on HV1. Click the role in HV1 to install it.";
        let point = builder.hold_over(Pointer::Mouse, "Virtual machine", "HV1", refusal);
        tab.point(Pointer::Mouse, Motion::Up, point);
        tab.wait_until("the refusal stays", |_| builder.result() == refusal);

        let point = builder.hold_over(Pointer::Mouse, "Network", "HV1", "Add a network and connect HV1");
        tab.press(&[Key::Escape]);
        tab.point(Pointer::Mouse, Motion::Up, point);

        // The LUN brings its array, a network and a target.
        builder.add("LUN");
        builder.set("Quorum", 1, "Vote");
        tab.css(&part("Vote"));
        tab.press_with(Key::Control, 'z');
        tab.css(&part("Quorum"));
        tab.press_with(Key::Control, 'z');
        tab.wait_for_script("!document.querySelector('.array-card, .bus')");
        tab.css(&part("HV1"));
    });
}

#[test]
fn the_show_me_button_builds_a_cluster_whose_failure_tests_can_be_replayed() {
    in_browser(|tab| {
        tab.goto("#build");
        let builder = Builder::new(tab, Some(Pointer::Mouse));
        tab.wait_until("Show me has finished", |_| {
            builder.press(".show-me");
            builder.result().starts_with("The cluster is ready.")
        });
        press(tab, "Lose any host");
        tab.css(".proofs > .is-ok");
        builder.choose("Witness", "Remove the witness");
        press(tab, "Lose any host");
        tab.css(".proofs > .is-bad");
        press(tab, "Watch it fail");
        super::stage::wait_for_picture(tab, "no power");
    });
}

#[test]
fn a_link_to_a_retired_wizard_highlights_the_matching_workbench_part() {
    let lesson = "---\ntitle: One more LUN\n---\n```start\nUse-LabPreset two-node-csv\n```\nUse **New LUN…**\n\
        ```check 1 point: There is a new LUN\n@(Get-LabLun).Count -eq 3\n```\n```answer\nThat was the shelf.\n```\n";
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.goto(&lab_lessons::Lesson::read(lesson).and_then(|it| it.link(1)).expect("it is a small lesson"));
        tab.find("button", "New LUN…").click();
        tab.css(&format!("{}.is-target", part("LUN")));
        Builder::new(tab, Some(Pointer::Mouse)).add("LUN");
        tab.wait_for_text("That was the shelf.");
    });
}
