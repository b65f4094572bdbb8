//! Plays the scenarios as Wasm, and compares their digests with the stored ones.

use lab_tests::scenario::{ALL, judge, stored_digest};
use wasm_bindgen_test::wasm_bindgen_test as test;

#[test]
fn scenarios_match_their_stored_digests() {
    for (name, text) in lab_effort::sample(ALL, 20) {
        let verdict = judge(text).unwrap_or_else(|malformed| panic!("{name}: {malformed}"));
        assert_eq!(Some(verdict.digest), stored_digest(name), "{name}");
        assert_eq!(verdict.problems, Vec::<String>::new(), "{name}");
    }
}
