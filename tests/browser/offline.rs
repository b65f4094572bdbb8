//! The service worker with bad connections and unusual hosts. The ordinary cases are in `every_browser`.

use std::sync::{Arc, OnceLock};
use std::thread;

use lab_tests::browser::{Response, Setup, in_browser_with};

use super::helpers::{assert_all_parts_work, cut_power, html, open_lab_to_break, press, wait_until_cached};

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
fn on_a_slow_connection_the_cached_version_runs_until_the_new_one_arrives() {
    in_browser_with(Setup::offline(), |tab| {
        wait_until_cached(tab);
        let next = tab.site.publish_next("");
        let arrives = Arc::new(OnceLock::new());
        let gate = arrives.clone();
        tab.site.behave(move |name, usual| {
            if name.ends_with("_bg.wasm") {
                gate.wait();
            }
            Some(usual)
        });
        tab.reload();
        tab.wait_for_lab();
        arrives.get_or_init(|| ());
        tab.wait_for_text("A newer version of the lab is ready.");
        tab.reload();
        tab.css(&format!("#boot[data-js*='{next}']"));
    });
}

#[test]
fn two_copies_on_one_host_keep_their_own_files_and_runs() {
    in_browser_with(Setup::offline(), |tab| {
        wait_until_cached(tab);
        open_lab_to_break(tab);
        cut_power(tab, 0);
        tab.site.publish_next("v2/");
        tab.goto("v2/");
        wait_until_cached(tab);
        tab.wait_for_script("navigator.serviceWorker.controller.scriptURL.includes('v2')");
        assert!(!tab.text().contains("Continue your last run"));
        tab.site.go_offline();
        tab.reload();
        assert_all_parts_work(tab);
        tab.goto("");
        tab.wait_for_text("last: Stop-LabHost HV1");
        assert_all_parts_work(tab);
    });
}

#[test]
fn sign_in_page_is_never_cached_as_part_of_the_lab() {
    in_browser_with(Setup::unvisited(), |tab| {
        tab.site.behave(|name, usual| {
            Some(match name.rsplit('/').next() {
                Some("split_controls.wasm") => Response::text("302 Found").with("Location", "/sign-in"),
                Some("sign-in" | "split_console.wasm") => html("Sign in"),
                _ => usual,
            })
        });
        tab.goto("");
        tab.wait_for_script("navigator.serviceWorker.controller");
        tab.css("#free").click();
        tab.wait_for_text("This part of the lab could not be loaded.");
        tab.site.behave(|_, usual| Some(usual));
        tab.goto("");
        wait_until_cached(tab);
        tab.site.behave(|_, _| Some(html("Sign in")));
        tab.reload();
        tab.wait_for_text("Sign in");
        tab.site.go_offline();
        tab.reload();
        assert_all_parts_work(tab);
    });
}

#[test]
fn the_bundle_of_small_chunks_is_fetched_again_after_a_failure() {
    in_browser_with(Setup { logs_errors: true, ..Setup::default() }, |tab| {
        tab.wait_for_lab();
        tab.site.behave(|name, usual| {
            Some(if name.ends_with("/chunks.wasm") {
                Response::text("503 Service Unavailable")
            } else {
                usual
            })
        });
        tab.css("#free").click();
        tab.wait_for_text("This part of the lab could not be loaded.");
        tab.site.behave(|_, usual| Some(usual));
        // A request that the host has already refused may still be on its way.
        tab.wait_until("the lab is shown", |tab| {
            tab.script("location.hash = 'free'; return !document.getElementById('lab').hidden", &[]) == true
        });
        tab.wait_until("the link is shown", |tab| {
            press(tab, "Share");
            tab.has("textbox", "Link to this run")
        });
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

#[test]
fn upgrade_from_the_first_release_replaces_its_worker_and_keeps_its_runs() {
    let link = include_str!("../links/v1.txt")
        .lines()
        .filter_map(|line| line.split_whitespace().find(|word| word.starts_with("#r1.")))
        .nth(1);
    let link = link.expect("links of the first release are kept").trim_start_matches('#');
    in_browser_with(Setup::unvisited(), |tab| {
        let worker = Response::new("200 OK", "text/javascript", include_str!("first-release-sw.js").into());
        tab.site.behave(move |name, usual| Some(if name == "sw.js" { worker.clone() } else { usual }));
        tab.goto("");
        tab.wait_for_script("navigator.serviceWorker.controller");
        tab.script(
            "localStorage.setItem('wolfpack.run', arguments[0])",
            &[format!("An old run\t7\t7\n{link}").into()],
        );
        tab.site.publish_next("");
        tab.site.behave(|_, usual| Some(usual));
        tab.reload();
        wait_until_cached(tab);
        tab.site.go_offline();
        tab.reload();
        tab.find("link", "Continue your last run: An old run").click();
        tab.wait_for_text("You opened this run from a link.");
    });
}
