//! The manual's search and its old addresses, on the site and in the one-file lab.

use lab_tests::browser::{Key, Setup, Site, Tab, in_browser, in_browser_with};

fn search_and_open(tab: &Tab) {
    tab.css("#manual-search input").click();
    tab.type_text("exit status");
    tab.wait_until("the section is the first result", |tab| {
        tab.evaluate("document.querySelector('#manual-search li b')?.textContent ?? ''") == "Exit status"
    });
    tab.press(&[Key::Enter]);
    wait_for_address(tab, "reference/command-line.html#exit-status");
}

fn wait_for_address(tab: &Tab, end: &str) {
    tab.wait_until(end, |tab| tab.address().ends_with(end));
}

#[test]
fn a_search_opens_the_matching_section() {
    in_browser(|tab| {
        tab.goto("docs/concepts/quorum.html");
        search_and_open(tab);
    });
}

#[test]
fn old_addresses_lead_to_the_new_pages() {
    in_browser(|tab| {
        for (old, new) in [
            ("console.html#gaps", "reference/powershell.html#gaps"),
            ("import.html#collect", "how-to/import.html#collect-the-data"),
            ("index.html#keys", "reference/window.html#keys"),
            ("cmdlets.html#Get-VM", "cmdlets/hyper-v.html#Get-VM"),
        ] {
            tab.goto(&format!("docs/{old}"));
            wait_for_address(tab, new);
        }
    });
}

#[test]
fn single_file_lab_supports_manual_search_and_old_addresses() {
    let file = Site::folder().join("wolfpack.html");
    in_browser_with(Setup { visits: false, ..Setup::default() }, |tab| {
        tab.visit(&format!("file://{}?page=docs/hosting.html#kept", file.display()));
        wait_for_address(tab, "reference/limits.html#stored-data");
        search_and_open(tab);
    });
}
