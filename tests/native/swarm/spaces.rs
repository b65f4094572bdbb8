//! Random runs on Storage Spaces Direct. `SPACES_RUNS=10000` plays more of them.

use lab_tests::swarm::recovery::spaces::run;
use lab_world::World;
use lab_world::spaces::Bug;
use lab_world::world::Defect;

/// Each of these texts must occur in an accepted command of some run.
const PLAYED: [&str; 14] = [
    "DriveLost",
    "DriveFailed",
    "DriveSlow",
    "RackPowerLost",
    "DirtyRegionLogFull",
    "CutNetwork",
    "drain: true",
    "AddNode",
    "Evict",
    "EmptyNode",
    "RemoveVolume",
    "is_thin: true",
    "StopCluster",
    "Spaces(Disable)",
];

#[test]
fn every_run_satisfies_the_invariants_and_recovers() {
    let (mut missed, mut failures) = (PLAYED.to_vec(), std::collections::BTreeMap::new());
    for seed in 0..lab_effort::runs("SPACES_RUNS", 30, 150) {
        match run(seed, None).map(|commands| format!("{commands:?}")) {
            Ok(commands) => missed.retain(|word| !commands.contains(word)),
            Err(stuck) => {
                _ = failures
                    .entry(stuck.failure.what.clone())
                    .or_insert_with(|| format!("seed {seed}\n{}", stuck.scenario()))
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.into_values().collect::<String>());
    assert!(!lab_effort::is_long() || missed.is_empty(), "no run played {missed:?}");
}

#[test]
fn injected_storage_bugs_are_detected() {
    let found =
        |plant: fn(&mut World)| (0..300).find_map(|seed| run(seed, Some(plant)).err()).unwrap().failure.what;
    assert_eq!(found(|world| world.plant(Defect::Spaces(Bug::IgnoresDomains))), "CopiesApart");
    assert_eq!(found(|world| world.plant(Defect::Spaces(Bug::TrustsStaleCopies))), "OnlineVolumeIsCurrent");
    assert_eq!(found(|world| world.plant(Defect::Spaces(Bug::NeverResyncs))), "every volume becomes healthy");
}

#[test]
fn previously_failing_seeds_now_recover() {
    for (seed, what) in [
        (778, "a removed volume as the witness"),
        (1_154, "a forced start that knows a removed volume"),
        (3_880, "a volume that fills during a drain"),
    ] {
        assert_eq!(run(seed, None).err().map(|stuck| stuck.scenario()), None, "{what}");
    }
}
