//! A fault that comes while nodes are down shows only when they return.

use lab_import::story::RootCause;

use crate::every_step::{TRIO, imported};
use crate::patch_nights::{assert_has, why};

const BLACKOUT: [&str; 2] =
    ["Stop-LabHost N1, N2, N3 -TurnOff", "1..3 | % { Start-LabHost N$_; Wait-Lab 4m }"];
const POWER_DOWN: [&str; 2] =
    ["Stop-Cluster -Force; Stop-Computer N1, N2, N3 -Force", "Start-LabHost N1, N2, N3"];
const CRASH: [&str; 2] = ["Stop-LabHost N2 -TurnOff", "Start-LabHost N2"];

fn night([stop, start]: [&str; 2], fault: &str) -> String {
    format!("{stop}; Wait-Lab 10m; {fault}; Wait-Lab 10m; {start}; Wait-Lab 10m")
}

#[test]
fn what_a_node_lacks_when_it_returns_is_a_cause() {
    for (fault, expected) in [
        ("Wait-Lab 1s", None),
        ("Invoke-LabFault ArrayDown ARRAY1", Some(RootCause::StorageDown)),
        ("Invoke-LabFault StoragePathLost N2", Some(RootCause::StoragePath)),
        ("Invoke-LabFault WitnessLost", Some(RootCause::WitnessLost)),
        ("Invoke-LabFault NetworkDown Public", Some(RootCause::NetworkDown)),
    ] {
        for outage in [BLACKOUT, POWER_DOWN, CRASH] {
            let (mut causes, words) = imported(TRIO, &night(outage, fault));
            causes.retain(|it| *it != RootCause::PowerLost);
            assert_eq!(causes, expected.as_slice(), "{words}");
        }
    }
}

#[test]
fn a_node_that_returns_without_a_network_costs_the_others_no_quorum() {
    for outage in [POWER_DOWN, CRASH] {
        let night = night(outage, "Disable-LabNic N2 NIC1, NIC2") + "; Enable-LabNic N2 NIC1, NIC2";
        let (causes, words) = imported("s2d", &night);
        assert!(words.starts_with("Node lost") && causes.contains(&RootCause::NodeCutOff), "{words}");
    }
}

#[test]
fn a_drive_that_fails_during_a_power_down_is_no_planned_work() {
    assert_has(&imported("s2d", &night(POWER_DOWN, "Invoke-LabFault DriveFailed WP0005")).1, "Warning: ");
}

#[test]
fn after_a_power_down_a_node_is_not_explained_by_the_shutdown_of_another() {
    for fault in ["Wait-Lab 1s", "Invoke-LabFault NetworkDown Public"] {
        let answer = why(TRIO, &night(POWER_DOWN, fault))("N2");
        assert!(answer.contains("stopped the cluster") && !answer.contains("shut N1 down"), "{answer}");
    }
}
