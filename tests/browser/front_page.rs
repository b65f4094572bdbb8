//! The front page, before and after the lab has started.

use lab_tests::browser::{Key, Setup, in_browser, in_browser_with};

#[test]
fn lab_starts_from_a_subdirectory_under_its_content_security_policy() {
    in_browser_with(Setup::complete(), |tab| {
        tab.wait_for_lab();
        assert!(tab.address().ends_with("/some/deep/path/"), "{}", tab.address());
        assert!(!tab.all("heading").is_empty(), "{}", tab.text());
    });
}

#[test]
fn the_front_page_can_be_read_without_scripts() {
    in_browser_with(Setup { javascript: false, ..Setup::default() }, |tab| {
        let text = tab.text();
        assert!(text.contains("Wolfpack"), "{text}");
        assert!(text.contains("needs JavaScript"), "{text}");
        assert!(!tab.all("heading").is_empty(), "{text}");
    });
}

#[test]
fn front_page_is_accessible_in_light_and_dark() {
    in_browser(|tab| {
        tab.wait_for_lab();
        for dark in [false, true] {
            tab.prefer(dark, true);
            tab.assert_accessible();
            tab.screenshot(if dark { "front-page-dark" } else { "front-page-light" });
        }
    });
}

#[test]
fn first_tab_key_focuses_a_named_element() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.press(&[Key::Tab]);
        let (role, name) = (tab.focused().role(), tab.focused().name());
        assert!(["button", "link"].contains(&role.as_str()), "the focus is on {role} \"{name}\"");
        assert!(!name.is_empty(), "a {role} without a name has the focus");
        assert!(tab.has(&role, &name), "{role} \"{name}\" has the focus but is not to be seen");
    });
}

#[test]
fn an_in_page_link_works_by_mouse_and_by_keyboard() {
    in_browser(|tab| {
        tab.wait_for_lab();
        let links = tab.all("link");
        let inner =
            links.iter().find(|link| link.attribute("href").is_some_and(|href| href.starts_with('#')));
        let Some(inner) = inner else { panic!("the front page has no link to a part of itself") };
        let part = inner.attribute("href").expect("it was found by it");
        inner.click();
        tab.wait_until("the address names the part", |tab| tab.address().ends_with(&part));
        tab.goto("");
        tab.script("document.querySelector(arguments[0]).focus()", &[format!("a[href='{part}']").into()]);
        tab.press(&[Key::Enter]);
        tab.wait_until("the address names the part", |tab| tab.address().ends_with(&part));
    });
}

#[test]
fn open_lab_dialog_does_not_intercept_input_on_the_front_page() {
    in_browser(|tab| {
        tab.wait_for_lab();
        tab.css("#free").click();
        tab.find("button", "Share").click();
        tab.wait_until("a dialog is open", |tab| {
            tab.script("return !!document.querySelector('dialog[open]')", &[]) == true
        });
        tab.script("history.back()", &[]);
        tab.wait_until("the front page answers", |tab| tab.has("link", "Watch a VM move"));
        tab.press_with(Key::Control, 'k');
        tab.css("#break").click();
        tab.wait_until("a lab is open", |tab| tab.address().ends_with("#break"));
        assert_eq!(tab.script("return !!document.querySelector('dialog[open]')", &[]), false);
    });
}
