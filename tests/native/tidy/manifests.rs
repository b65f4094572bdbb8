//! The direction of dependencies: nothing points up.

use std::collections::{BTreeMap, BTreeSet};

use super::source::{root, rust_files};

const FOR_ALL: [&str; 2] = ["lab-text", "lab-effort"];

/// The crates that each crate may depend on directly, besides those that any crate may use.
const MAY_KNOW: &[(&str, &[&str])] = &[
    ("lab-text", &[]),
    ("lab-effort", &[]),
    ("lab-encoding", &[]),
    ("lab-kernel", &[]),
    ("lab-units", &[]),
    ("lab-cluster", &["lab-kernel", "lab-units"]),
    ("lab-cloud", &["lab-kernel", "lab-units"]),
    ("lab-scsi", &["lab-kernel", "lab-units"]),
    ("lab-spaces", &["lab-kernel", "lab-units"]),
    ("lab-replica", &["lab-kernel", "lab-units"]),
    ("lab-memory", &["lab-kernel", "lab-units"]),
    (
        "lab-world",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-scsi",
            "lab-spaces",
            "lab-replica",
            "lab-memory",
        ],
    ),
    ("lab-session", &["lab-kernel", "lab-units", "lab-cluster", "lab-cloud", "lab-world"]),
    ("lab-design", &["lab-kernel", "lab-units", "lab-cluster", "lab-world", "lab-session"]),
    ("lab-view", &["lab-kernel", "lab-units", "lab-cluster", "lab-cloud", "lab-world", "lab-session"]),
    (
        "lab-explain",
        &["lab-kernel", "lab-units", "lab-cluster", "lab-cloud", "lab-world", "lab-session", "lab-view"],
    ),
    ("lab-charts", &[]),
    (
        "lab-stage",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-world",
            "lab-session",
            "lab-view",
            "lab-explain",
            "lab-charts",
            // Its tests set their labs up with scripts.
            "lab-shell",
        ],
    ),
    (
        "lab-workbench",
        // Its tests play the exported script.
        &["lab-kernel", "lab-units", "lab-cluster", "lab-world", "lab-session", "lab-view", "lab-shell"],
    ),
    (
        "lab-wizard",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-world",
            "lab-session",
            "lab-view",
            "lab-shell",
            "lab-workbench",
            // Its tests compare the fields with those that lessons may name.
            "lab-lessons",
        ],
    ),
    (
        "lab-figures",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-world",
            "lab-session",
            "lab-design",
            "lab-view",
            "lab-charts",
            "lab-stage",
        ],
    ),
    (
        "lab-planner",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-world",
            "lab-session",
            "lab-design",
            "lab-view",
            "lab-charts",
        ],
    ),
    ("lab-script", &[]),
    (
        "lab-shell",
        &[
            "lab-encoding",
            "lab-script",
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-world",
            "lab-session",
            "lab-view",
            "lab-explain",
        ],
    ),
    (
        "lab-lessons",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-world",
            "lab-session",
            "lab-view",
            "lab-explain",
            "lab-shell",
        ],
    ),
    (
        "lab-cli",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-world",
            "lab-session",
            "lab-view",
            "lab-shell",
            "lab-lessons",
            "lab-incident",
            "lab-workshop",
            "lab-import",
            "lab-rehearsal",
            "lab-planner",
            "lab-serve",
        ],
    ),
    (
        "lab-web",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-world",
            "lab-session",
            "lab-design",
            "lab-view",
            "lab-explain",
            "lab-shell",
            "lab-charts",
            "lab-stage",
            "lab-figures",
            "lab-workbench",
            "lab-wizard",
            "lab-lessons",
            "lab-incident",
            "lab-workshop",
            "lab-import",
            "lab-rehearsal",
            "lab-planner",
        ],
    ),
    (
        "lab-workshop",
        &["lab-session", "lab-view", "lab-explain", "lab-charts", "lab-shell", "lab-lessons", "lab-incident"],
    ),
    (
        "lab-incident",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-world",
            "lab-session",
            "lab-design",
            "lab-view",
            "lab-shell",
            "lab-lessons",
        ],
    ),
    ("lab-import", &["lab-encoding", "lab-units"]),
    (
        "lab-rehearsal",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-world",
            "lab-session",
            "lab-design",
            "lab-view",
            "lab-explain",
            "lab-import",
            "lab-planner",
            "lab-shell",
            "lab-lessons",
            "lab-incident",
        ],
    ),
    (
        "lab-fuzz",
        &[
            "lab-kernel",
            "lab-units",
            "lab-world",
            "lab-session",
            "lab-view",
            "lab-explain",
            "lab-shell",
            "lab-lessons",
            "lab-incident",
            "lab-workshop",
            "lab-import",
            "lab-rehearsal",
            "lab-figures",
            "lab-planner",
        ],
    ),
    ("lab-serve", &[]),
    ("xtask", &["lab-serve"]),
    ("page-bindgen", &[]),
    ("page-splitter", &[]),
    ("wasm-test-tools", &[]),
    (
        "lab-tests",
        &[
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-world",
            "lab-session",
            "lab-view",
            "lab-explain",
            "lab-shell",
            "lab-charts",
            "lab-stage",
            "lab-lessons",
            "lab-incident",
            "lab-workshop",
            "lab-import",
            "lab-rehearsal",
            "lab-figures",
            "lab-planner",
            "xtask",
        ],
    ),
];

#[test]
fn no_crate_depends_on_a_higher_layer() {
    let may_know: BTreeMap<&str, BTreeSet<&str>> =
        MAY_KNOW.iter().map(|(name, known)| (*name, known.iter().copied().collect())).collect();
    for (name, manifest) in manifests() {
        let allowed =
            may_know.get(name.as_str()).unwrap_or_else(|| panic!("{name} has no place in the direction"));
        let too_much: Vec<_> = workspace_dependencies(&manifest)
            .into_iter()
            .filter(|known| !FOR_ALL.contains(&known.as_str()) && !allowed.contains(known.as_str()))
            .collect();
        assert!(too_much.is_empty(), "{name} must not know {too_much:?}");
    }
}

/// Core state is written out only through the link's own tables.
#[test]
fn only_the_session_can_serialise_state() {
    for (name, manifest) in manifests() {
        let below = [
            "lab-kernel",
            "lab-units",
            "lab-cluster",
            "lab-cloud",
            "lab-scsi",
            "lab-spaces",
            "lab-replica",
            "lab-memory",
            "lab-world",
        ]
        .contains(&name.as_str());
        assert!(!below || !manifest.contains("\nserde"), "{name} must not know serde");
    }
}

/// Cargo would skip the tests of a library with `test = false` without a word, and builds an empty program for one without it.
#[test]
fn a_library_builds_a_test_program_exactly_if_it_has_tests() {
    for (name, manifest) in manifests() {
        // The tests of xtask belong to its program, and not to its small library.
        let Some((_, rest)) = manifest.split_once("\n[lib]\n").filter(|_| name != "xtask") else { continue };
        let settings = rest.split("\n\n").next().unwrap_or_default();
        let is_off = |key: &str| settings.lines().any(|line| line == format!("{key} = false"));
        let files =
            rust_files(&if name == "lab-tests" { "tests/src".into() } else { format!("crates/{name}/src") });
        let lines = || files.iter().flat_map(|file| file.text.lines()).map(str::trim);
        assert_eq!(is_off("test"), lines().all(|line| line != "#[test]"), "`test` in the manifest of {name}");
        // The fences of a block come in pairs, and the first one names its language.
        let mut openings =
            lines().filter_map(|line| line.strip_prefix("//")?.get(2..)?.strip_prefix("```")).step_by(2);
        assert_eq!(
            is_off("doctest"),
            openings.all(|language| language == "text"),
            "`doctest` in the manifest of {name}"
        );
    }
}

/// The name and the manifest of every member.
pub(crate) fn manifests() -> Vec<(String, String)> {
    let crates = std::fs::read_dir(root().join("crates")).expect("there are crates").flatten();
    let folders = crates.map(|entry| entry.path()).chain([root().join("tests")]);
    let texts = folders.filter_map(|folder| std::fs::read_to_string(folder.join("Cargo.toml")).ok());
    let named = texts.map(|text| {
        let name = text.lines().find_map(|line| line.strip_prefix("name = ")).expect("a package has a name");
        (name.trim_matches('"').to_owned(), text)
    });
    named.collect()
}

/// The workspace crates that a manifest depends on, including its dev-dependencies.
fn workspace_dependencies(manifest: &str) -> Vec<String> {
    let entries = manifest.lines().filter_map(|line| line.split(['.', ' ', '=']).next());
    let ours = entries.filter(|name| name.starts_with("lab-") || *name == "xtask");
    ours.map(str::to_owned).collect()
}
