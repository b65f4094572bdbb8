//! Random runs on teams. `NETWORK_RUNS=5000` plays more of them, from the seed `NETWORK_FROM` on.

use lab_tests::swarm::recovery::networks::run;

/// Each of these texts must occur in an accepted command of some run.
const PLAYED: &str = "AddTeam RemoveTeam AddSwitch RemoveSwitch Lacp Mode( Algorithm( Add( Remove( Members( Standby( \
    DefaultFlow Vlan( Mapping( Frame( PortVlans( Weight( Absolute( Maximum( VmBandwidth SmbLimit StartStream StopStream";

#[test]
fn random_network_runs_obey_bandwidth_rules_and_recover() {
    let (first, mut missed, mut failures) =
        (lab_effort::number_in("NETWORK_FROM").unwrap_or(0), Vec::from_iter(PLAYED.split(' ')), Vec::new());
    for seed in first..first + lab_effort::runs("NETWORK_RUNS", 25, 100) {
        match run(seed).map(|commands| format!("{commands:?}")) {
            Ok(commands) => missed.retain(|word| !commands.contains(word)),
            Err(stuck) => failures.push((seed, stuck)),
        }
    }
    let lines: Vec<_> = failures.iter().map(|(seed, it)| format!("seed {seed}: {:?}", it.failure)).collect();
    // Shrinking a run takes much longer than playing it.
    let scenario = if let [(_, only)] = failures.as_slice() {
        only.scenario()
    } else {
        "Play one seed alone to get its scenario.".into()
    };
    assert!(failures.is_empty(), "{}\n{scenario}", lines.join("\n"));
    assert!(first > 0 || !lab_effort::is_long() || missed.is_empty(), "no run played {missed:?}");
}

#[test]
fn previously_failing_seeds_now_recover() {
    for (seed, what) in [
        (283, "test traffic between two virtual switches of one host"),
        (272, "a busy VM that is turned off"),
        (542, "two nodes that do not hear each other on the network of clients"),
        (1_220, "a volume that fails during the blackout of a migration"),
        (2_171, "a busy VM whose files have moved"),
    ] {
        assert_eq!(run(seed).err().map(|stuck| stuck.scenario()), None, "{what}");
    }
}
