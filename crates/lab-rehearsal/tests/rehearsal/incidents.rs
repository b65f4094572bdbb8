//! The lab's own incidents, explained and played again. `WOLFPACK_FIRST_INCIDENT=1000` tries another hundred.

use lab_effort::{number_in, quick_or_long};
use lab_import::Findings;
use lab_import::story::{Cause, Confidence, RootCause, explain, incidents};
use lab_rehearsal::replay::Replay;

use crate::noise::weathered;
use crate::random_failures::Incident;
use crate::round_trip::collected;
use crate::support::{lab_after, read, replay_of};

#[test]
#[expect(clippy::print_stdout, reason = "the score is of interest with --nocapture")]
fn the_first_cause_is_found_in_90_of_100_incidents_and_never_confidently_wrong() {
    let first = number_in("WOLFPACK_FIRST_INCIDENT").unwrap_or(0);
    let incidents = quick_or_long(20, 100);
    let mut missed = [0, 0];
    for seed in first..first + incidents {
        let Incident { files, root_cause, on } = Incident::new(seed);
        let is_nameless = matches!(root_cause, RootCause::WitnessLost | RootCause::StorageDown);
        let is_right =
            |cause: &Cause| cause.root_cause == root_cause && (is_nameless || cause.on == [on.as_str()]);
        let clean = explain(&read(&files)).causes;
        let noisy = causes_in_noise(&read(&weathered(&files, seed)), root_cause);
        // When the lines of the first fault are missing, a later one comes first. It did happen.
        for (kind, (cause, real)) in
            [(what_came_first(&clean), &[][..]), (what_came_first(&noisy), &clean)].into_iter().enumerate()
        {
            if !cause.is_some_and(is_right) {
                missed[kind] += 1;
                println!("{seed}: {root_cause:?} on {on}. Not: {:?}", cause.map(|it| &it.claim.sentence));
                let is_real = |cause: &Cause| {
                    real.iter().any(|it| (it.root_cause, &it.on) == (cause.root_cause, &cause.on))
                };
                assert!(cause.is_none_or(|it| it.claim.confidence == Confidence::Likely || is_real(it)));
            }
        }
    }
    println!("{} of {incidents} in clean files, {} in noise", incidents - missed[0], incidents - missed[1]);
    assert!(missed.iter().all(|count| *count <= incidents / 10));
}

/// The test asks what happened first, but a story begins with the cause of the worst harm.
fn what_came_first(causes: &[Cause]) -> Option<&Cause> {
    causes.iter().min_by_key(|it| it.from)
}

/// Of the incident at the top of the list. An orderly shutdown does less harm than the noise, so it is looked up.
fn causes_in_noise(findings: &Findings, root_cause: RootCause) -> Vec<Cause> {
    let mut stories = incidents(findings).into_iter().map(|incident| incident.story(findings));
    stories
        .find(|story| root_cause != RootCause::Planned || !story.left.is_empty())
        .unwrap_or_default()
        .causes
}

/// Of three nodes C falls silent; `more` are further events of A.
fn replay(more: &str) -> Replay {
    let nodes = "Name,Id,State,NodeWeight\nA,1,Up,1\nB,2,Up,1\nC,3,Down,1\n";
    let events = format!(
        "TimeCreated,MachineName,ProviderName,Id,Message\n\
         2026-01-20T02:00:00Z,A,Microsoft-Windows-FailoverClustering,1135,Cluster node 'C' was removed.\n{more}"
    );
    replay_of(&read(&[("nodes.csv", nodes), ("events.csv", &events)]))
}

#[test]
fn a_node_that_is_down_in_the_inventory_fails_again_in_the_replay() {
    let replay = replay("");
    assert!(replay.pairs.iter().any(|pair| pair.fact == Some(0) && pair.lab.is_some()));
    assert_eq!(replay.differences, [""; 0]);
}

#[test]
fn an_unexplained_outcome_is_reported_as_a_replay_difference() {
    let replay = replay(
        "2026-01-20T02:00:05Z,A,Microsoft-Windows-FailoverClustering,1672,Cluster node 'C' has been quarantined.\n",
    );
    assert!(
        replay.differences[0].starts_with("In the files, C went into quarantine"),
        "{:?}",
        replay.differences
    );
}

#[test]
fn a_crash_during_maintenance_is_reported_as_the_main_cause() {
    let findings = collected(&mut lab_after(
        "Use-LabPreset s2d -Nodes 4 -Era 2022; Move-ClusterVirtualMachineRole SQL1 -Node N3
        Suspend-ClusterNode N1 -Drain -Wait; Stop-LabHost N1; Wait-Lab 30s; Stop-LabHost N3 -TurnOff
        Start-LabHost N1; Wait-Lab 80s; Resume-ClusterNode N1; Wait-Lab 5m; Start-LabHost N3; Wait-Lab 2m",
    ));
    assert!(incidents(&findings)[0].title.starts_with("N3 crashed"));
    assert!(explain(&findings).roles.iter().any(|it| it.role == "SQL1" && it.is_failover()));
    let replay = replay_of(&findings);
    assert_eq!(replay.differences, [""; 0]);
    let mut paired = replay.pairs.iter().filter_map(|pair| pair.fact.and(pair.lab.as_ref()));
    assert!(paired.any(|it| it.contains("SQL1") && it.contains("from N3")));
}

#[test]
fn a_move_missing_from_the_replay_is_reported_as_a_difference() {
    let replay = replay(
        "2026-01-20T02:00:30Z,A,Microsoft-Windows-FailoverClustering,1641,Clustered role 'shop' is moving from cluster node 'B' to cluster node 'A'.\n",
    );
    assert!(replay.differences[0].starts_with("In the files shop moved from B to A"));
}

#[test]
fn the_collector_records_why_a_virtual_disk_is_detached() {
    let findings = collected(&mut lab_after(
        "Use-LabPreset s2d -Nodes 2; Invoke-LabFault DirtyRegionLogFull -Target CLUSTER1; Wait-Lab 1m",
    ));
    let cause = &explain(&findings).causes[0].claim.sentence;
    assert!(cause.starts_with("All nodes lost Volume1") && cause.contains("needs a scan"), "{cause}");
    assert!(findings.wrong_now()[0].sentence.contains("Detached (By Policy)"));
}
