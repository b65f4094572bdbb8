//! Each kind of fault, combined with each step of maintenance, each outage and other faults.

use lab_import::story::{RootCause, Story, explain, incidents};

use crate::support::{COLLECTOR, EVERY_LOG, files_of, findings, lab_after, read, text};

const PAIR: &str = "datacenter -Era 2019 -Nodes 2 -VMs 2";
const TRIO: &str = "datacenter -Era 2019 -Nodes 3 -VMs 3";
const STEPS: [&str; 4] = [
    "Suspend-ClusterNode N1 -Drain -Wait; Wait-Lab 3m",
    "Stop-LabHost N1; Wait-Lab 4m",
    "Start-LabHost N1; Wait-Lab 6m",
    "Resume-ClusterNode N1 -Failback Immediate; Wait-Lab 6m",
];
const BLACKOUT: [&str; 2] =
    ["Stop-LabHost N1, N2, N3 -TurnOff", "1..3 | % { Start-LabHost N$_; Wait-Lab 4m }"];
const POWER_DOWN: [&str; 2] =
    ["Stop-Cluster -Force; Stop-Computer N1, N2, N3 -Force", "Start-LabHost N1, N2, N3"];
const CRASH: [&str; 2] = ["Stop-LabHost N2 -TurnOff", "Start-LabHost N2"];

/// The faults that all incidents name, and the words of the worst.
fn imported(preset: &str, night: &str) -> (Vec<RootCause>, String) {
    let mut lab = lab_after(&format!("Use-LabPreset {preset}; Wait-Lab 1h; {night}; Wait-Lab 20m"));
    let findings = read(&files_of(&mut lab, &[COLLECTOR, EVERY_LOG]));
    let all = incidents(&findings);
    let causes = all.iter().flat_map(|it| it.story(&findings).causes).map(|it| it.root_cause);
    let words = format!("{}: {}\n{}", all[0].harm.words(), all[0].title, text(&all[0].story(&findings)));
    (causes.filter(|it| *it != RootCause::Planned).collect(), words)
}

/// The fault comes after this many steps, and lasts until the work is done.
fn fault_during_work(fault: &str, step: usize) -> String {
    let repair = match fault.strip_prefix("HostPowerLost") {
        Some(host) => format!("Start-LabHost {host}"),
        None => format!("Clear-LabFault {fault}"),
    };
    let [before, after] = [&STEPS[..step], &STEPS[step..]].map(|it| it.join("\n"));
    format!(
        "$ErrorActionPreference = 'SilentlyContinue'\n{before}\nInvoke-LabFault {fault}; Wait-Lab 5m\n{after}\n{repair}"
    )
}

#[test]
fn a_fault_is_diagnosed_as_one_cause_at_every_step_of_maintenance() {
    for (fault, cause) in [
        ("HostPowerLost N2", RootCause::PowerLost),
        ("WitnessLost", RootCause::WitnessLost),
        ("NetworkDown Public", RootCause::NetworkDown),
        ("StoragePathLost N2", RootCause::StoragePath),
        ("ArrayDown ARRAY1", RootCause::StorageDown),
    ] {
        for step in 0..=STEPS.len() {
            let (causes, words) = imported(TRIO, &fault_during_work(fault, step));
            assert_eq!(causes, [cause], "{fault} after {step} steps\n{words}");
        }
    }
    assert_eq!(imported(PAIR, &fault_during_work("StoragePathLost N2", 0)).0, [RootCause::StoragePath]);
}

fn fault_during_outage([stop, start]: [&str; 2], fault: &str) -> String {
    format!("{stop}; Wait-Lab 10m; {fault}; Wait-Lab 10m; {start}; Wait-Lab 10m")
}

#[test]
fn a_fault_during_an_outage_is_found_when_the_nodes_return() {
    for (fault, expected) in [
        ("Wait-Lab 1s", None),
        ("Invoke-LabFault ArrayDown ARRAY1", Some(RootCause::StorageDown)),
        ("Invoke-LabFault StoragePathLost N2", Some(RootCause::StoragePath)),
        ("Invoke-LabFault WitnessLost", Some(RootCause::WitnessLost)),
        ("Invoke-LabFault NetworkDown Public", Some(RootCause::NetworkDown)),
    ] {
        for outage in [BLACKOUT, POWER_DOWN, CRASH] {
            let (mut causes, words) = imported(TRIO, &fault_during_outage(outage, fault));
            causes.retain(|it| *it != RootCause::PowerLost);
            assert_eq!(causes, expected.as_slice(), "{words}");
        }
    }
}

#[test]
fn a_fault_that_ended_hours_ago_is_a_separate_incident_unless_it_recurs() {
    let fault = |name| format!("Invoke-LabFault {name}; Wait-Lab 6m; Clear-LabFault");
    let crash = "Stop-LabHost N2 -TurnOff; Wait-Lab 6m; Start-LabHost N2".to_owned();
    let faults = [crash, fault("ArrayDown ARRAY1"), fault("NetworkDown Public")];
    for first in &faults {
        for second in faults.iter().chain([&STEPS.join("; ")]) {
            let words = imported(TRIO, &format!("{first}; Wait-Lab 3h; {second}")).1;
            assert_eq!(words.contains(" 01:") && words.contains(" 04:"), first == second, "{words}");
        }
    }
}

/// Each fault is `Name:Target`, and lasts for five minutes.
fn after_faults(preset: &str, faults: &str) -> [Story; 3] {
    let (first, second) = faults.split_once(' ').expect("there are two");
    let repairs = [first, second].map(|fault| match fault.split_once(':').expect("it has a target") {
        ("HostPowerLost", host) => format!("Start-LabHost {host}"),
        ("ClusterServiceKilled" | "NodeHung", _) => String::new(),
        (name, target) => format!("Clear-LabFault {name} {target}"),
    });
    let first = first.replace(':', " ");
    findings(
        preset,
        &format!("Invoke-LabFault {first} -With {second}; Wait-Lab 5m\n{}\nsleep 1", repairs.join("\n")),
    )
    .each_ref()
    .map(explain)
}

#[test]
fn two_faults_at_once_are_both_named_and_nothing_else_is_blamed() {
    let share = "cluster -Era 2019 -Witness FileShare";
    for (preset, faults, causes, is_kept) in [
        (share, "WitnessLost:Witness HostPowerLost:N1", "[PowerLost, WitnessLost]", false),
        (share, "WitnessLost:Witness StoragePathLost:N1", "[StoragePath, WitnessLost]", true),
        (share, "NetworkDown:Heartbeat NetworkDown:Public", "[NetworkDown]", false),
        ("cluster", "WitnessLost:Witness ClusterServiceKilled:N1", "[ServiceEnded, WitnessLost]", false),
        (
            "cluster -Era 2019 -Nodes 3 -Witness None",
            "HostPowerLost:N1 HostPowerLost:N2",
            "[PowerLost, PowerLost]",
            false,
        ),
        (
            "cluster -Era 2019 -Nodes 3",
            "StoragePathLost:N2 HostPowerLost:N1",
            "[PowerLost, StoragePath]",
            true,
        ),
        (
            "cluster -Era 2019 -Nodes 3",
            "NetworkDown:Heartbeat HostPowerLost:N1",
            "[PowerLost, NetworkDown]",
            true,
        ),
        (
            "cluster -Era 2019 -Nodes 3 -Witness FileShare",
            "ArrayDown:ARRAY1 HostPowerLost:N1",
            "[PowerLost, StorageDown]",
            true,
        ),
        ("s2d -Nodes 4", "HostPowerLost:N1 HostPowerLost:N2", "[PowerLost, PowerLost]", true),
    ] {
        for story in after_faults(preset, faults) {
            let (found, text) = (Vec::from_iter(story.causes.iter().map(|it| it.root_cause)), text(&story));
            assert_eq!(
                (&*format!("{found:?}"), story.quorum_kept),
                (causes, Some(is_kept)),
                "{faults}\n{text}"
            );
            assert!(story.causes.iter().all(|it| it.from.to_string().contains("T01:06")), "{faults}");
            // A node that gives up before its heartbeats run out logs nobody as lost.
            assert!(!text.contains("enough lost voters") || causes == "[NetworkDown]", "{faults}\n{text}");
            for wrong in ["not show its return", "before the first sign", "about to succeed"] {
                assert!(!text.contains(wrong), "{faults}\n{text}");
            }
        }
    }
}
