//! Every scenario produces its expected output and satisfies every invariant, and its link reproduces the run.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{fs, panic};

use expect_test::expect_file;
use lab_tests::scenario::{ALL, digest_line, judge};

#[test]
fn every_scenario_produces_its_expected_output() {
    assert!(ALL.len() >= 10, "the scenarios are there");
    let (mut wrong, mut digests) = (String::new(), String::new());
    for (name, text) in ALL {
        let path = folder().join(name).with_extension("txt");
        // Read the file from disk, because it may have changed since this program was built.
        let text = fs::read_to_string(&path).unwrap_or_else(|_| (*text).to_owned());
        let verdict = match judge(&text) {
            Ok(verdict) => verdict,
            Err(malformed) => {
                writeln!(wrong, "\n{name}: {malformed}").unwrap();
                continue;
            }
        };
        digests.push_str(&digest_line(name, verdict.digest));
        for problem in &verdict.problems {
            writeln!(wrong, "\n{name}: {problem}").unwrap();
        }
        if !matches_golden(&path, &verdict.text) {
            writeln!(wrong, "\n{name}: other answers, see above").unwrap();
        }
    }
    if !matches_golden(&folder().join("digests.txt"), &digests) {
        wrong.push_str("\nother digests than in scenarios/digests.txt, see above\n");
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn every_stored_digest_has_a_scenario() {
    let kept = lab_tests::scenario::DIGESTS.lines().filter_map(|line| line.split(' ').next());
    let gone: Vec<_> = kept.filter(|kept| !ALL.iter().any(|(name, _)| name == kept)).collect();
    assert!(gone.is_empty(), "{gone:?}");
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios")
}

/// Prints a difference without ending the test, so that one run shows every scenario that changed.
fn matches_golden(path: &Path, text: &str) -> bool {
    panic::catch_unwind(|| expect_file![path].assert_eq(text)).is_ok()
}
