//! The service worker with bad connections and unusual hosts. The ordinary cases are in `every_browser`.

use std::thread;

use lab_tests::browser::{Response, Setup, in_browser_with};

use super::helpers::{assert_all_parts_work, wait_until_cached};

#[test]
fn cached_lab_is_shown_when_a_proxy_fails_or_the_connection_hangs() {
    in_browser_with(Setup::offline(), |tab| {
        wait_until_cached(tab);
        tab.site.behave(|_, _| Some(Response::text("502 Bad Gateway")));
        tab.reload();
        tab.wait_for_lab();
        tab.site.behave(|_, _| {
            loop {
                thread::park()
            }
        });
        tab.reload();
        assert_all_parts_work(tab);
    });
}

#[test]
fn offline_notice_is_shown_only_when_offline_use_works() {
    in_browser_with(Setup::unvisited(), |tab| {
        tab.visit(&tab.site.insecure());
        assert_all_parts_work(tab);
        tab.find("button", "Wolfpack").click();
        tab.wait_for_text("Nothing leaves your browser.");
        assert!(!tab.text().contains("Works offline"));
        // A learning platform: it serves no folder, and forbids caches to reuse anything.
        tab.site.behave(|name, usual| {
            Some(if name.is_empty() { Response::text("403 Forbidden") } else { usual.with("Vary", "*") })
        });
        tab.goto("index.html");
        wait_until_cached(tab);
        tab.site.go_offline();
        tab.reload();
        assert_all_parts_work(tab);
    });
}
