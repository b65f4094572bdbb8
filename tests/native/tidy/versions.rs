//! Versions of Windows are compared only in the tables, so that one place says how they differ.

use super::source::rust_files;

/// The tables of rules and of settings, and the files that list or spell every version.
const TABLES: [&str; 8] = [
    "crates/lab-cluster/src/rules.rs",
    "crates/lab-cluster/src/rules/",
    "crates/lab-cluster/src/settings/table.rs",
    "crates/lab-spaces/src/rules.rs",
    "crates/lab-replica/src/rules.rs",
    "crates/lab-view/src/versions.rs",
    "crates/lab-units/src/version.rs",
    "crates/lab-session/src/link/commands.rs",
];

#[test]
fn versions_of_windows_are_compared_only_in_the_tables() {
    let mut found = Vec::new();
    for file in rust_files("crates") {
        if !TABLES.iter().any(|table| file.path.starts_with(table)) {
            let lines = file.code_without_tests().filter(|(_, code)| compares_a_version(code));
            found.extend(lines.map(|(line, _)| format!("{}:{line}", file.path)));
        }
    }
    assert!(found.is_empty(), "read a column of lab-cluster/src/rules instead: {found:#?}");
}

/// True if a named version stands beside a comparison, or in a pattern.
fn compares_a_version(code: &str) -> bool {
    code.match_indices("Ws20").any(|(at, _)| {
        let is_in_path = |c: char| c.is_alphanumeric() || c == ':' || c == '_';
        let before = code[..at].trim_end_matches(is_in_path).trim_end();
        let after = code[at..].trim_start_matches(is_in_path).trim_start();
        let follows =
            [" <", " >", "<=", ">=", "==", "!=", "..=", " |"].iter().any(|sign| before.ends_with(sign));
        let precedes = ["<", ">", "==", "!=", "=>", "..", "| "].iter().any(|sign| after.starts_with(sign));
        follows || precedes || before.contains("matches!(")
    })
}

#[test]
fn a_version_comparison_is_distinguished_from_a_plain_value() {
    for code in [
        "era >= WindowsVersion::Ws2012",
        "era < lab_units::WindowsVersion::Ws2012 && a",
        "Ws2012R2 == era",
        "WindowsVersion::Ws2008 => 100,",
        "matches!(era, WindowsVersion::Ws2008)",
    ] {
        assert!(compares_a_version(code), "{code}");
    }
    for code in ["era: WindowsVersion::Ws2012,", "None => WindowsVersion::Ws2022,", "or_else(|| Ws2022)"] {
        assert!(!compares_a_version(code), "{code}");
    }
}
