//! Random runs on teams. `NETWORK_RUNS=5000` plays more of them.

use lab_tests::swarm::recovery::networks::run;

/// Each occurs in a command that the lab accepts in some run.
const PLAYED: &str = "AddTeam RemoveTeam AddSwitch RemoveSwitch Lacp Mode( Algorithm( Add( Remove( Members( Standby( \
    DefaultFlow Vlan( Mapping( Frame( PortVlans( Weight( Absolute( Maximum( VmBandwidth SmbLimit StartStream StopStream";

#[test]
fn every_run_shares_its_ports_by_the_rules_and_recovers() {
    let (mut missed, mut failures) = (Vec::from_iter(PLAYED.split(' ')), std::collections::BTreeMap::new());
    for seed in 0..std::env::var("NETWORK_RUNS").map_or(100, |runs| runs.parse().unwrap()) {
        match run(seed).map(|commands| format!("{commands:?}")) {
            Ok(commands) => missed.retain(|word| !commands.contains(word)),
            Err(stuck) => {
                failures.entry(stuck.failure.what.clone()).or_insert_with(Vec::new).push((seed, stuck))
            }
        }
    }
    let mut reports = Vec::new();
    for alike in failures.values() {
        reports.extend(
            alike
                .iter()
                .take(3)
                .map(|(seed, it)| format!("seed {seed}, one of {}\n{}", alike.len(), it.scenario())),
        );
    }
    assert!(reports.is_empty(), "{}", reports.concat());
    assert!(missed.is_empty(), "no run played {missed:?}");
}
