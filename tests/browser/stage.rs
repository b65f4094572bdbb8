//! Pulls cables on the picture, and reads what it shows.

use lab_tests::browser::{Key, Tab, in_browser};

use super::helpers::{open_lab_to_break, press};

/// Waits until the picture's words, written or spoken, hold these.
pub(crate) fn wait_for_picture(tab: &Tab, words: &str) {
    let script = "return document.querySelector('.stage')?.textContent.includes(arguments[0]) ?? false";
    tab.wait_until(words, |tab| tab.script(script, &[words.into()]) == true);
}

#[test]
fn cable_is_pulled_by_touch_shows_redirection_and_is_plugged_in_by_keyboard() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        // A late layout can move the cable from under the finger.
        tab.wait_until("the cable has its button", |tab| {
            tab.drag("#diagram-cable-1 .d-hit", [0.0, 0.0], true);
            tab.script("return Boolean(document.querySelector('.plug')?.style.left)", &[]) == true
        });
        tab.css(".plug").find("button", "Unplug iSCSI of HV1").click();
        press(tab, "Run");
        wait_for_picture(tab, "redirected through HV2");
        press(tab, "Pause");
        tab.css(".stage .flow-disk");
        for dark in [false, true] {
            tab.prefer(dark, true);
            tab.assert_accessible();
        }
        tab.script("document.getElementById('diagram-cable-1').focus()", &[]);
        tab.wait_for_script("document.activeElement.getAttribute('tabindex') === '0'");
        tab.press(&[Key::Tab]);
        assert_eq!(tab.focused().name(), "Plug in iSCSI of HV1");
        tab.press(&[Key::Enter]);
        tab.wait_for_script("!document.querySelector('.stage .d-break')");
    });
}
