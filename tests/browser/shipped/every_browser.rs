//! The tests of the shipped site that run in Firefox too.

use lab_tests::browser::{Setup, in_browser, in_browser_with};

use crate::helpers::{assert_all_parts_work, wait_until_cached};
use crate::scripts::{answer, open_lab};

#[test]
fn a_site_update_installs_completely_without_disturbing_the_running_lab() {
    in_browser_with(Setup::unvisited(), |tab| {
        tab.site.behave(|_, usual| Some(usual.with("Cache-Control", "max-age=3600")));
        tab.goto("");
        wait_until_cached(tab);
        let next = tab.site.publish_next("");
        tab.in_another_tab(|| {
            tab.goto("");
            tab.wait_for_script(&format!("(await (await caches.match('./')).text()).includes('{next}')"));
        });
        assert_all_parts_work(tab);
        let unhashed = "return performance.getEntriesByType('resource').map((it) => it.name)
            .filter((name) => /\\.(js|css|wasm)$/.test(name) && !/-[0-9a-f]{16}/.test(name)).join()";
        assert_eq!(tab.script(unhashed, &[]), "", "a cache could give these to another version");
        tab.site.go_offline();
        tab.goto("");
        tab.css(&format!("#boot[data-js*='{next}']"));
        assert_all_parts_work(tab);
    });
}

/// The quick build has a lower limit, because its stack frames are larger.
#[test]
fn recursion_to_a_depth_of_100_works() {
    in_browser(|tab| {
        open_lab(tab);
        let sum = "function sum($n) { if ($n -eq 0) { 0 } else { $n + (sum ($n - 1)) } }; sum 100";
        assert_eq!(answer(tab, sum), "5050");
    });
}
