//! The service worker, when a host has more than one version of the site.

use std::sync::{Arc, OnceLock};

use lab_tests::browser::{Response, Setup, in_browser_with};

use crate::helpers::{assert_all_parts_work, cut_power, open_lab_to_break, wait_until_cached};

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
fn upgrade_from_the_first_release_replaces_its_worker_and_keeps_its_runs() {
    let link = include_str!("../../links/v1.txt")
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
