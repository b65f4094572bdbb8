//! The row under the picture, and "Why?" beside it.

use lab_tests::browser::{Key, Tab, in_browser};

use super::helpers::{cut_power, escape, open_lab_to_break, select_object, type_line};

fn row_height(tab: &Tab) -> Option<u64> {
    tab.css(".result");
    tab.script("return document.querySelector('.result').offsetHeight", &[]).as_u64()
}

const PICTURE_IS_FREE: &str =
    "(([picture, why]) => picture.height > 200 && (picture.right <= why.left || picture.bottom <= why.top))(
        ['.stage-box', '.why-panel'].map((it) => document.querySelector(it).getBoundingClientRect()))";

#[test]
fn result_row_keeps_its_height_and_opens_the_why_panel() {
    in_browser(|tab| {
        open_lab_to_break(tab);
        let height = row_height(tab);
        cut_power(tab, 0);
        type_line(tab, "Wait-Lab 1m");
        tab.wait_for_text("The cluster is waiting for HV1.");
        assert_eq!(row_height(tab), height);

        tab.css(".result").find("button", "Why?").click();
        tab.wait_for_script("document.activeElement.matches('.why-panel')");
        tab.css("#why-step-0").click();
        tab.press(&[Key::Down]);
        tab.wait_for_text("Step 2 of");
        tab.wait_for_text("As it was at");
        tab.assert_accessible();
        for (width, height) in [(390, 844), (714, 666), (1600, 900)] {
            tab.resize(width, height);
            tab.wait_for_script(&format!("innerWidth === {width} && {PICTURE_IS_FREE}"));
        }
        escape(tab);
        tab.wait_for_script(
            "document.activeElement.textContent === 'Why?' && !document.querySelector('.why-panel')",
        );

        tab.css(".result").find("button", "Why?").click();
        tab.css("#why-step-0").click();
        tab.wait_for_text("As it was at");
        type_line(tab, "Wait-Lab 1s");
        tab.wait_for_script("!document.querySelector('.why-panel, .stage.is-past')");

        tab.css(".result").find("button", "Why?").click();
        tab.css("#why-step-0").click();
        select_object(tab, "host-1");
        tab.wait_for_script("!document.querySelector('.why-panel, .stage.is-past')");

        tab.css(".result").find("button", "Why?").click();
        tab.css("#why-step-0").click();
        tab.wait_for_text("As it was at");
        tab.css(".result").find("button", "Switch HV1 on").click();
        tab.wait_for_script("!document.querySelector('.why-panel, .story-repair')");
        tab.wait_until("the picture shows the present", |tab| !tab.text().contains("As it was at"));
    });
}
