//! Plays every scenario on this target, and compares its digests with the stored ones.

use lab_tests::scenario::{ALL, judge, stored_digest};

#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

#[test]
fn every_scenario_matches_its_stored_digest() {
    for (name, text) in ALL {
        let verdict = judge(text).unwrap_or_else(|malformed| panic!("{name}: {malformed}"));
        assert_eq!(Some(verdict.digest), stored_digest(name), "{name}");
        assert_eq!(verdict.problems, Vec::<String>::new(), "{name}");
    }
}
