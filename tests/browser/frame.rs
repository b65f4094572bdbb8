//! The frame leaves the room to the picture: the dock, the edges, the tabs, the layers, the time slider
//! and the layout for a projector.

use lab_tests::browser::{Key, Tab, in_browser};

use super::helpers::{
    open_tab, press, press_in_more, select_object, stored, toggle_tree, type_line, wait_for_no_power,
    wait_for_parts,
};

/// Waits until a condition on an element's `width` and `height` holds.
fn wait_for_size(tab: &Tab, selector: &str, condition: &str) {
    tab.wait_for_script(&format!(
        "(({{ offsetWidth: width, offsetHeight: height }}) => {condition})(document.querySelector('{selector}'))"
    ));
}

#[test]
fn dock_opens_only_for_typed_commands_and_edges_resize_by_mouse_and_touch() {
    in_browser(|tab| {
        tab.resize(1366, 768);
        tab.goto("#free");
        wait_for_parts(tab);
        select_object(tab, "host-1");
        press(tab, "Cut power to HV2");
        tab.css(".dock-line[title^='Stop-LabHost HV2']");
        wait_for_size(tab, ".stage-box", "width >= 830 && height >= 480");
        type_line(tab, "Get-Help Suspend-ClusterNode");
        tab.wait_for_script(
            "(log => log.clientHeight > 200 && log.scrollHeight > log.scrollTop + log.clientHeight
                && [...log.querySelectorAll('.line-input')].at(-1).offsetTop === Math.round(log.scrollTop)
            )(document.querySelector('.console-log'))",
        );
        tab.press(&[Key::Escape]);
        wait_for_size(tab, ".stage-box", "height >= 480");
        toggle_tree(tab);
        tab.drag(".edge-tree", [60.0, 0.0], false);
        wait_for_size(tab, ".part-tree", "width === 300");
        tab.drag(".edge-side", [-40.0, 0.0], true);
        wait_for_size(tab, ".part-side", "width === 320");
        tab.drag(".edge-dock", [0.0, -340.0], false);
        wait_for_size(tab, ".part-dock", "height > 390");
        assert!(stored(tab, "desk").contains("sizes=300,320,"));
    });
}

#[test]
fn tabs_appear_only_when_they_are_relevant() {
    in_browser(|tab| {
        tab.resize(1366, 768);
        tab.goto("#free");
        wait_for_parts(tab);
        open_tab(tab, "charts");
        tab.find("tab", "Quorum");
        assert!(!tab.has("tab", "Cloud") && !tab.has("tab", "Migration"));
        type_line(tab, "Move-ClusterVirtualMachineRole SQL1 -Node HV2");
        tab.find("tab", "Migration");
        open_tab(tab, "datacenter");
        tab.find("button", "Show").click();
        tab.css("#layers-list input").click();
        tab.find("button", "Show 5 of 6");
        tab.goto("#lesson-moving-a-vm");
        tab.css(".lesson-choices");
        wait_for_size(tab, ".stage-box", "width >= 940 && height >= 500");
        tab.wait_until("the bar is short", |tab| tab.css(".bar").all("button").len() == 5);
        press(tab, "All panels");
        tab.wait_for_script(
            "[...document.querySelectorAll('#layers-list :not(:checked) + span:not(.small)')]
                .map((it) => it.textContent).join() === 'Votes'",
        );
        wait_for_size(tab, ".stage-box", "width >= 700");
        assert!(stored(tab, "desk").contains("hidden=users\n"));
        press(tab, "Fewer panels");
        tab.resize(390, 844);
        wait_for_size(tab, ".stage-box", "width >= 366 && height >= 320");
    });
}

/// Waits until the picture needs no scrolling, so that its array is in view.
fn wait_for_whole_picture(tab: &Tab) {
    tab.css("#diagram-array-0");
    tab.wait_for_script("(it => it.scrollHeight <= it.clientHeight + 1)(document.querySelector('#panel-datacenter .diagram'))");
    tab.wait_for_script(
        "(it => it.scrollHeight <= it.clientHeight + 1)(document.querySelector('#panel-datacenter'))",
    );
}

#[test]
fn time_slider_stays_visible_and_its_labels_seek_to_their_events() {
    in_browser(|tab| {
        tab.resize(1366, 650);
        tab.goto("#free");
        wait_for_parts(tab);
        type_line(tab, "Wait-Lab 60s; Stop-LabHost HV1 -TurnOff; Wait-Lab 400s");
        let labels = "[...document.querySelectorAll('.time-marks text')]";
        tab.wait_for_script(&format!("{labels}.some((it) => it.textContent.startsWith('SQL1 starts'))"));
        tab.wait_for_script(&format!(
            "{labels}.map((it) => it.getBoundingClientRect()).every((it, at, all) => !at || all[at - 1].right < it.left)"
        ));
        tab.find("tab", "Timeline").click();
        wait_for_whole_picture(tab);
        tab.css(".time-marks .is-command text").click();
        tab.css("#timeline-range[aria-valuetext$='HV1 loses power']");
        tab.wait_for_text("starts a new branch");
        tab.find("button", "Next mark").click();
        tab.css("#timeline-range:not([aria-valuetext$='HV1 loses power'])");
        tab.find("slider", "Moment").click();
        tab.press(&[Key::Home]);
        tab.wait_for_text("2 of 3 VMs are running");
        tab.assert_accessible();
        open_tab(tab, "quorum");
        tab.resize(390, 844);
        tab.wait_for_script("document.getElementById('timeline-range').offsetWidth > 150");
    });
}

#[test]
fn presentation_mode_enlarges_the_picture_and_offers_host_actions() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        press_in_more(tab, "Present");
        for (width, height, least_px) in [(1920, 1080, 27), (1366, 768, 20)] {
            tab.resize(width, height);
            tab.wait_for_script(&format!(
                "['#diagram-host-0 .d-name', '.story-words > span'].map((it) => document.querySelector(it))
                    .every((it) => parseFloat(getComputedStyle(it).fontSize) * it.currentCSSZoom >= {least_px})"
            ));
            wait_for_whole_picture(tab);
        }
        tab.find("slider", "Moment");
        tab.css("#diagram-host-1").click();
        tab.css("dialog[open] [role=menuitem].danger").click();
        wait_for_no_power(tab, 1);
        tab.find("button", "Stop presenting").click();
        tab.find("tab", "Console");
    });
}

/// The address of each page and view, and the panel to open there.
const SCREENS: [(&str, &str); 17] = [
    ("", ""),
    ("#learn", ""),
    ("#exam", ""),
    ("#on-call", ""),
    ("#shift-1", ""),
    ("#autopsy", ""),
    ("#figure-quorum", ""),
    ("#plan", ""),
    ("#import", ""),
    ("#teach", ""),
    ("#make-shift", ""),
    ("#mark", ""),
    ("#free", "datacenter"),
    ("#free", "build"),
    ("#free", "lists"),
    ("#free", "quorum"),
    ("docs/index.html", ""),
];

#[test]
fn every_page_has_the_whole_bar_at_every_size() {
    let hidden_places = "(all => all.length !== 6 ? `${all.length} places` : all.filter((it) => {
            const { left, right, top, bottom } = it.getBoundingClientRect();
            return right > it.parentElement.getBoundingClientRect().right + 1 || document.elementFromPoint((left + right) / 2, (top + bottom) / 2) !== it;
        }).map((it) => it.textContent).join())([...document.querySelectorAll('.places a')].filter((it) => it.offsetWidth))";
    in_browser(|tab| {
        for (address, panel) in SCREENS {
            tab.resize(1366, 650);
            tab.goto(address);
            if panel.is_empty() {
                tab.wait_for_script("!document.querySelector('.boot-message.busy, [data-boot=starting]')");
            } else {
                wait_for_parts(tab);
                open_tab(tab, panel);
            }
            for (width, height) in [(1024, 768), (1366, 650), (1920, 1080), (390, 844)] {
                tab.resize(width, height);
                tab.evaluate("scrollTo({ top: 0, behavior: 'instant' })");
                tab.wait_for_frames(3);
                assert_eq!(tab.evaluate(hidden_places), "", "{address} {panel} at {width}");
                assert_eq!(tab.losses(), [""; 0], "{address} {panel} at {width}");
            }
        }
    });
}

#[test]
fn each_place_has_its_own_title_and_the_lab_is_kept_while_one_is_away() {
    in_browser(|tab| {
        tab.goto("#s2d");
        wait_for_parts(tab);
        for (place, title) in [
            ("Course", "Lessons"),
            ("Figures", "Figures"),
            ("On call", "On call"),
            ("Your cluster", "Plan"),
            ("Teach", "Teach"),
            ("Lab", "Lab"),
        ] {
            tab.find("navigation", "Places").find("link", place).click();
            tab.wait_for_script(&format!(
                "document.title === '{title}: Wolfpack' && [...document.querySelectorAll('.places [aria-current]')].some((it) => it.offsetWidth && it.textContent === '{place}')"
            ));
        }
        assert!(tab.address().ends_with("#s2d"), "{}", tab.address());
    });
}

#[test]
fn the_lab_opens_with_at_most_40_controls_outside_its_picture() {
    let controls = "[...document.querySelectorAll('#lab :is(a[href], button, input, select, textarea, summary, [tabindex=\"0\"], [role=treeitem])')]
        .filter((it) => it.checkVisibility() && !it.closest('.stage-box') && it.getBoundingClientRect().bottom > 0)
        .map((it) => it.ariaLabel ?? it.textContent)";
    in_browser(|tab| {
        tab.resize(1366, 768);
        tab.goto("#free");
        wait_for_parts(tab);
        tab.find("slider", "Moment");
        let controls = tab.evaluate(controls);
        assert!(controls.as_array().is_some_and(|it| it.len() <= 40), "{controls}");
    });
}

#[test]
fn a_notice_in_the_build_tab_lies_inside_the_window() {
    in_browser(|tab| {
        tab.goto("#build");
        wait_for_parts(tab);
        tab.css("button[title^='There is nothing to undo']").click();
        tab.wait_for_script(
            "(it => it?.width > 200 && it.right <= innerWidth)(document.querySelector('.toast')?.getBoundingClientRect())",
        );
    });
}

#[test]
fn without_quorum_the_details_offer_to_force_the_cluster_first() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        type_line(tab, "Invoke-LabFault WitnessLost; Stop-LabHost HV1 -TurnOff; Wait-Lab 2m");
        tab.wait_for_script(
            "document.querySelector('.part-side .actions-list button')?.textContent === 'Force the cluster to start…'",
        );
    });
}

#[test]
fn a_refusal_offers_a_button_that_removes_its_cause() {
    in_browser(|tab| {
        tab.goto("#free");
        wait_for_parts(tab);
        type_line(tab, "Stop-LabHost HV2 -TurnOff; Wait-Lab 5m");
        tab.css("#diagram-vm-0").click();
        tab.css(".part-side .actions-list > [aria-disabled]").click();
        tab.css(".toast").find("button", "Switch HV2 on").click();
        tab.wait_for_text("Start-LabHost HV2");
    });
}
