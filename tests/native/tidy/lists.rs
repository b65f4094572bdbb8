//! Each item that has its own file is registered in its list, and is tested.

use std::collections::BTreeSet;

use super::source::{Source, rust_files};

#[test]
fn every_item_with_its_own_file_is_registered() {
    let faults: Vec<_> = lab_world::fault::ALL.iter().map(|kind| kind.name).collect();
    let invariants: Vec<_> = lab_world::invariant::ALL.iter().map(|invariant| invariant.name).collect();
    for (folder, constant, names) in [("fault", "KIND", faults), ("invariant", "INVARIANT", invariants)] {
        let files = files_defining(&format!("crates/lab-world/src/{folder}"), constant);
        let listed: BTreeSet<_> = names.into_iter().collect();
        assert_eq!(files.len(), listed.len(), "each file in {folder} with a {constant} is in {folder}::ALL");
    }
}

#[test]
fn every_fault_kind_has_a_scenario() {
    let shown = |name: &str| {
        let line = format!("Invoke-LabFault {name}");
        lab_tests::scenario::ALL.iter().any(|(_, text)| text.contains(&line))
    };
    let unseen: Vec<_> =
        lab_world::fault::ALL.iter().map(|kind| kind.name).filter(|name| !shown(name)).collect();
    assert!(unseen.is_empty(), "write a scenario with Invoke-LabFault for each of {unseen:?}");
}

fn files_defining(folder: &str, constant: &str) -> Vec<Source> {
    let definition = format!("const {constant}:");
    let mut files = rust_files(folder);
    files.retain(|file| file.code().any(|(_, code)| code.contains(&definition)));
    assert!(files.len() > 1, "{folder} holds files that define {constant}");
    files
}
