//! Where code may come from, and where it may be unsafe.

use std::fs;

use super::manifests::manifests;
use super::source::{root, rust_files};

/// The crates that only deny unsafe code, each with the one file that allows it. All others forbid it.
const MAY_BE_UNSAFE: [(&str, &str); 1] = [("lab-web", "crates/lab-web/src/app/parts.rs")];

/// The name of the lint, in two parts so that this file does not find itself.
const LINT: &str = concat!("unsafe", "_code");

#[test]
fn every_crate_inherits_the_workspace_lints() {
    let workspace = read("Cargo.toml").replace("[workspace.lints", "[lints");
    let (forbid, deny) = (format!("{LINT} = \"forbid\""), format!("{LINT} = \"deny\""));
    assert!(lints(&workspace).contains(&forbid.as_str()), "Cargo.toml must say {forbid}");
    let weaker = workspace.replace(&forbid, &deny);
    for (name, manifest) in manifests() {
        let is_exception = MAY_BE_UNSAFE.iter().any(|(exception, _)| *exception == name);
        let expected = if is_exception { lints(&weaker) } else { vec!["[lints]", "workspace = true"] };
        assert_eq!(lints(&manifest), expected, "the lints of {name}");
    }
}

#[test]
fn only_the_listed_files_allow_unsafe() {
    let files = rust_files("crates").into_iter().chain(rust_files("tests"));
    let found = files.filter(|file| file.code().any(|(_, code)| code.contains(LINT)));
    assert_eq!(found.map(|file| file.path).collect::<Vec<_>>(), MAY_BE_UNSAFE.map(|(_, file)| file));
}

/// The rule `sources` of `cargo xtask audit`, without the tool and without the network.
#[test]
fn every_crate_comes_from_a_registry_that_the_policy_allows() {
    let (policy, lock) = (read(".cargo/deny.toml"), read("Cargo.lock"));
    let list = policy.split_once("\nallow-registry = [").and_then(|(_, rest)| rest.split_once(']'));
    let registries = list.expect("the policy lists its registries").0.split('"').skip(1).step_by(2);
    let allowed: Vec<_> = registries.map(|registry| format!("source = \"registry+{registry}\"")).collect();
    let sources: Vec<_> = lock.lines().filter(|line| line.starts_with("source = ")).collect();
    assert!(!sources.is_empty(), "Cargo.lock names its sources in another way");
    for source in sources {
        assert!(allowed.iter().any(|it| it == source), ".cargo/deny.toml does not allow the {source}");
    }
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).expect("it is part of the repository")
}

/// The lines of a manifest's lint tables, without comments.
fn lints(manifest: &str) -> Vec<&str> {
    let mut is_inside = false;
    let lines = manifest.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let inside = lines.filter(|line| {
        if line.starts_with('[') {
            is_inside = line.starts_with("[lints");
        }
        is_inside
    });
    inside.collect()
}
