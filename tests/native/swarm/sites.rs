//! Random runs on two sites. `SITES_RUNS=10000` plays more of them.

use std::collections::BTreeMap;

use lab_tests::swarm::recovery::sites::run;
use lab_world::World;
use lab_world::sites::Bug;
use lab_world::world::Defect;

/// Each occurs in a command that the lab accepts in some run.
const PLAYED: [&str; 9] = [
    "SiteLost",
    "SiteLinkLost",
    "Prepare",
    "TestFailover",
    "FailOver",
    "BecomeReplica",
    "Reverse }",
    "Reverse(",
    "Resynchronize",
];

#[test]
fn every_run_keeps_the_invariants_and_recovers() {
    let (mut missed, mut failures) = (PLAYED.to_vec(), BTreeMap::new());
    for seed in 0..lab_effort::number_in("SITES_RUNS").unwrap_or(100) {
        match run(seed, None).map(|commands| format!("{commands:?}")) {
            Ok(commands) => missed.retain(|word| !commands.contains(word)),
            Err(stuck) => {
                let describe = || format!("seed {seed}\n{}", stuck.scenario());
                failures.entry(stuck.failure.what.clone()).or_insert_with(describe);
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.into_values().collect::<String>());
    assert!(missed.is_empty(), "no run played {missed:?}");
}

#[test]
fn planted_bugs_are_found() {
    let found =
        |plant: fn(&mut World)| (0..300).find_map(|seed| run(seed, Some(plant)).err()).unwrap().failure.what;
    assert_eq!(found(|world| world.plant(Defect::Replication(Bug::CopyRunsAhead))), "CopyNeverAhead");
    assert_eq!(
        found(|world| world.plant(Defect::Replication(Bug::PrepareSendsNothing))),
        "FailoverLosesNothing"
    );
    assert_eq!(found(|world| world.plant(Defect::Replication(Bug::ConfirmsEarly))), "FailoverLosesNothing");
}
