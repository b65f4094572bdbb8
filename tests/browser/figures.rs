//! The figures in the page: controls, player, pin, lecture, and the ways to pass a figure on.

use lab_tests::browser::{Key, Setup, Tab, in_browser, in_browser_with};

use super::helpers::{open_tab, slide, type_line};

const FIGURES: [&str; 5] =
    ["migration", "quorum&cut=2", "failover", "shared-disk&sharing=csv&cable=hv2", "two-sites"];

fn open(tab: &Tab, address: &str) {
    tab.goto(address);
    wait_for_drawing(tab);
}

fn wait_for_drawing(tab: &Tab) {
    tab.css(".figure:not([data-behind]) .figure-sheet [role=img]");
}

fn wait_for_sentence(tab: &Tab, words: &str) {
    tab.wait_until(words, |tab| tab.css(".figure-sentence").text().replace('\u{a0}', " ").contains(words));
}

fn press_key(tab: &Tab, key: &str) {
    tab.evaluate(&format!("document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {{ key: '{key}', bubbles: true }}))"));
}

#[test]
fn memory_copy_figure_opens_from_the_front_page_and_continues_in_the_lab() {
    in_browser_with(Setup::complete(), |tab| {
        tab.wait_for_lab();
        // The first pass lasts only seconds, and a busy driver could miss it. So the page pauses itself.
        let pause_in_first_pass = "new MutationObserver((_, observer) => {
                if (!document.querySelector('.figure-sentence')?.textContent.includes('all its memory')) return;
                observer.disconnect();
                document.querySelector('.figure button[aria-label=Pause]').click();
            }).observe(document.body, { subtree: true, childList: true, characterData: true })";
        tab.script(pause_in_first_pass, &[]);
        tab.find("link", "Watch a VM move").click();
        wait_for_sentence(tab, "SQL1 keeps running while all its memory is copied");
        tab.find("button", "Play");
        tab.find("button", "Open in the lab").click();
        open_tab(tab, "migration");
        tab.find("heading", "Live migration of SQL1 from HV1 to HV2");
    });
}

#[test]
fn figure_address_stores_the_current_and_the_pinned_settings() {
    in_browser(|tab| {
        open(tab, "#figure-migration");
        tab.find("button", "Pin to compare").click();
        slide(tab, "Write rate", 8);
        wait_for_sentence(tab, "so long that their connections broke");
        tab.wait_until("the address follows", |tab| {
            tab.address().ends_with("#figure-migration&writes=200&pinned")
        });
        tab.reload();
        tab.wait_for_text("Pinned (Write rate: 50 MB/s)");
        tab.drag(".f-drag", [160.0, 120.0], false);
        tab.wait_until("the corner of the map is chosen", |tab| {
            tab.address().contains("&writes=2&link=100000&")
        });
    });
}

#[test]
fn an_invalid_figure_address_opens_the_defaults_with_a_notice() {
    in_browser(|tab| {
        open(tab, "#figure-quorum&nodes=99");
        tab.wait_for_text("This address is damaged");
        wait_for_sentence(tab, "The cluster has 5 votes");
    });
}

#[test]
fn nodes_are_turned_off_by_mouse_and_by_keyboard() {
    in_browser(|tab| {
        open(tab, "#figure-quorum&witness=none&timing=at-once&nodes=3");
        tab.find("button", "Turn off N1").click();
        wait_for_sentence(tab, "it kept a majority");
        tab.press(&[Key::Tab]);
        assert_eq!(tab.focused().name(), "Turn off N2");
        tab.press(&[Key::Enter]);
        wait_for_sentence(tab, "The cluster stops");
    });
}

#[test]
fn a_site_is_burnt_by_keyboard_and_its_run_continues_in_the_lab() {
    in_browser(|tab| {
        tab.prefer(false, true);
        open(tab, "#figure-two-sites&fire=0");
        wait_for_sentence(tab, "A fire at the worst moment would have cost 6 min 46 s");
        let button = tab.find("button", "Burn the site now, or undo the fire");
        tab.script("arguments[0].focus()", &[button.as_argument()]);
        tab.press(&[Key::Enter]);
        wait_for_sentence(tab, "The fire cost the last 5 min of writes");
        slide(tab, "Time of the fire", -2);
        wait_for_sentence(tab, "The fire cost the last 4 min 50 s of writes");
        tab.wait_until("the address follows", |tab| tab.address().ends_with("#figure-two-sites&fire=1190"));
        tab.find("button", "Open in the lab").click();
        tab.wait_for_text("DR1");
    });
}

#[test]
fn page_down_advances_through_chapters_to_the_next_scene() {
    in_browser(|tab| {
        open(tab, "#lecture-5");
        wait_for_sentence(tab, "What do you expect?");
        press_key(tab, "PageDown");
        wait_for_sentence(tab, "The disk is safe while only HV1 uses it");
        press_key(tab, "ArrowDown");
        wait_for_sentence(tab, "The volume is damaged");
        press_key(tab, "PageDown");
        tab.find("heading", "How does a cluster keep the second host out?");
        wait_for_sentence(tab, "What do you expect?");
        press_key(tab, "PageUp");
        wait_for_sentence(tab, "The volume is damaged");
    });
}

#[test]
fn a_figure_offers_embed_code_and_image_export() {
    in_browser(|tab| {
        open(tab, "#figure-quorum&cut=2");
        tab.find("button", "Share").click();
        let code =
            tab.script("return arguments[0].value", &[tab.find("textbox", "Code to embed").as_argument()]);
        assert!(
            code.as_str().is_some_and(|code| code.contains("?ui=embed#figure-quorum&amp;cut=2")),
            "{code}"
        );
        tab.find("button", "Save as image").click();
        tab.wait_for_text("wolfpack-quorum-simulated.png was sent to your downloads.");
    });
}

#[test]
fn every_figure_fits_its_frame_and_is_accessible() {
    in_browser(|tab| {
        for figure in FIGURES {
            let name = figure.split('&').next().unwrap_or_default();
            open(tab, &format!("?{name}#figure-{figure}"));
            for (width, height, is_dark) in [(1366, 768, false), (800, 450, true), (390, 844, false)] {
                tab.resize(width, height);
                tab.prefer(is_dark, true);
                tab.wait_for_frames(3);
                let overflow = |axis| {
                    let scrolls = format!("(it) => it.scroll{axis} > it.client{axis}");
                    tab.evaluate(&format!(
                        "[...document.querySelectorAll('html, .figure-page, .knobs')].some({scrolls})"
                    ))
                };
                tab.screenshot(&format!("figure-{name}-{width}"));
                assert_eq!(overflow("Width"), false, "{figure} at {width}");
                assert!(width == 390 || overflow("Height") == false, "{figure} at {height}");
                tab.assert_accessible();
            }
        }
    });
}

#[test]
fn a_lab_failure_is_compared_with_a_design_without_a_witness() {
    in_browser(|tab| {
        tab.goto("#free");
        type_line(tab, "Stop-LabHost HV1 -TurnOff; Wait-Lab 5s");
        open_tab(tab, "availability");
        tab.find("button", "Same failure, other design").click();
        wait_for_sentence(tab, "In this lab, users waited 5");
        wait_for_sentence(tab, "Without a witness, users");
        tab.screenshot("other-design");
    });
}

#[test]
fn the_chooser_starts_four_nodes_without_a_witness() {
    in_browser(|tab| {
        tab.goto("#build");
        tab.find("button", "New cluster").click();
        tab.find("radio", "None").click();
        tab.assert_accessible();
        tab.find("button", "Start this cluster").click();
        tab.wait_for_text("4 of 4 hosts up; VMs: 8 running");
        tab.wait_for_text("3 of 3 votes");
    });
}
