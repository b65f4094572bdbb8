//! A fault that comes while nodes are down shows only when they return.

use lab_import::story::{Harm, RootCause, incidents};

use crate::every_step::{TRIO, imported};
use crate::incidents::replay_of;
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
fn a_node_that_returns_just_as_another_falls_silent_costs_the_others_no_quorum() {
    for (nodes, stop) in [(3, ""), (4, ""), (4, "-TurnOff"), (5, "")] {
        let night = format!(
            "$LabWaitPreference = 'None'; Stop-LabHost N1 {stop}; Wait-Lab 5m
            Start-LabHost N1; Wait-Lab 50s; Stop-LabHost N3 -TurnOff; Wait-Lab 15m; Start-LabHost N3"
        );
        let words = imported(&format!("datacenter -Nodes {nodes} -VMs 4 -Era 2022"), &night).1;
        assert_has(&words, "N1 could not form the cluster");
        assert!(words.starts_with("Node lost") && !words.contains("Whether any node kept"), "{words}");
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

#[test]
fn a_node_that_joins_while_the_cluster_is_being_stopped_is_not_cut_off() {
    let night = "$LabWaitPreference = 'None'; Invoke-LabFault ClusterServiceKilled N2; Wait-Lab 50s
        Stop-Cluster -Force; Wait-Lab 10m; Start-Cluster";
    let (causes, words) = imported("s2d -Nodes 3", night);
    assert_eq!(causes, [RootCause::ServiceEnded], "{words}");
    assert_has(&words, "Then N1 and N3 left, and the cluster stopped.");
    assert!(!words.contains("went on without N2"), "{words}");
}

/// The System log of the nodes A and B. Each event has its time, its node and a word for its kind.
fn system_log(events: &str) -> lab_import::Findings {
    const CLUSTER: &str = "Microsoft-Windows-FailoverClustering";
    let row = |event: &str| {
        let [time, node, kind] = event.split(' ').collect::<Vec<_>>()[..] else { panic!("{event}") };
        let rest = match kind {
            "asked" => format!("User32,1074,The process shutdown.exe has initiated the restart of computer {node}"),
            "crashed" => "Microsoft-Windows-Kernel-Power,41,The system has rebooted without cleanly shutting down first.".into(),
            "undrained" => format!("{CLUSTER},1677,Node drain failed on Cluster node {node}."),
            "stopped" | "running" => format!("Service Control Manager,7036,The Cluster Service service entered the {kind} state."),
            id => format!("{CLUSTER},{id},Node '{node}' failed."),
        };
        format!("2026-02-14T{time}Z,{node},{rest}\n")
    };
    let rows = format!(
        "TimeCreated,MachineName,ProviderName,Id,Message\n{}",
        String::from_iter(events.split(", ").map(row))
    );
    crate::read(&[("nodes.csv", "Name,Id,State,NodeWeight\nA,1,Up,1\nB,2,Up,1\n"), ("events.csv", &rows)])
}

#[test]
fn a_node_that_returns_alone_has_no_quorum() {
    let log = system_log(
        "09:00:00 A asked, 09:00:10 A stopped, 09:01:00 B asked, 09:01:10 B stopped, 09:05:00 B running, 09:05:10 B 1572, 09:06:00 B 1573",
    );
    assert_eq!(incidents(&log)[0].harm, Harm::QuorumLost);
}

#[test]
fn a_replay_resumes_a_node_after_its_failed_drain_and_plays_each_restart() {
    let log = system_log(
        "09:00:00 B undrained, 09:01:00 B asked, 09:01:10 B stopped, 09:01:40 B running, 09:02:30 B asked, 09:02:40 B stopped, 09:12:00 B running",
    );
    let mut replay = replay_of(&log);
    assert_eq!(replay.differences, [""; 0]);
    assert_eq!(lab_shell::Shell::new().run("(Get-ClusterNode B).State", &mut replay.session).lines(), ["Up"]);
}

#[test]
fn a_start_of_another_node_hours_before_does_not_date_a_crash() {
    assert_has(&replay_of(&system_log("09:00:00 A running, 14:00:00 B crashed")).differences[0], " 13:58:00");
}
