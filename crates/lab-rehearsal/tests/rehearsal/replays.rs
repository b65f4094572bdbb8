//! What a replay builds and which faults it injects. Its differences are tested in `tests/transcripts/replay`.

use lab_import::story::explain;
use lab_rehearsal::plan::Plan;
use lab_rehearsal::replay::Replay;
use lab_world::Command;
use lab_world::fault::{Fault, FaultTarget};

use crate::round_trip::collected;
use crate::support::{COLLECTOR, LOGS, assert_has, files_of, findings, lab_after, read, replay_of};

const S2D: &str = "s2d -Nodes 3";
const VMS: &str = "datacenter -Era 2019 -Nodes 3 -VMs 3";

/// The faults of drives that a replay has played, and the number of its drives.
fn drives_of(replay: &Replay) -> (Vec<String>, usize) {
    let faults = replay.session.journal().iter().filter_map(|it| match *it.command {
        Command::Inject(Fault { name, target: FaultTarget::Drive(id) }) => {
            Some(format!("{name} {}", id.serial_number()))
        }
        _ => None,
    });
    (faults.collect(), replay.session.world().drives().count())
}

#[test]
fn a_replay_reproduces_the_failure_of_the_logged_drive() {
    let (pair, update) = ("s2d -Nodes 2 -Era 2022", "Invoke-CauRun -Force -AsJob; Wait-Lab 3m");
    for (preset, before, faults, after, count) in [
        (S2D, "sleep 1", &["DriveLost WP0006"][..], "", 12),
        (pair, "sleep 1", &["DriveFailed WP0005"], "Wait-Lab 20m; Invoke-CauRun -Force", 8),
        ("s2d -Nodes 3 -Era 2022", update, &["DriveFailed WP0009"], "Wait-Lab 50m", 12),
        (pair, update, &["DriveLost WP0001"], "Wait-Lab 50m", 8),
        (pair, update, &["DriveLost WP0005"], "Wait-Lab 50m", 8),
        (S2D, "sleep 1", &["DriveFailed WP0002", "DriveFailed WP0007"], "", 12),
    ] {
        let steps = String::from_iter(faults.iter().map(|it| format!("Invoke-LabFault {it}; sleep 30; ")));
        let replay = replay_of(&findings(preset, &format!("{before}; {steps}{after}\nsleep 1"))[0]);
        assert_eq!(replay.differences, [""; 0], "{faults:?}");
        assert_eq!(drives_of(&replay), (faults.iter().map(|it| it.to_string()).collect(), count));
    }
}

#[test]
fn a_drive_is_missing_in_a_replay_only_if_it_had_failed_before() {
    let (drive, crash) = ("Invoke-LabFault DriveFailed WP0002", "Invoke-LabFault GuestCrash SQL1");
    for (first, second, count) in [(drive, crash, 11), (crash, drive, 12)] {
        let replay = replay_of(&findings(S2D, &format!("{first}; Wait-Lab 20h; {second}"))[0]);
        assert_eq!(drives_of(&replay), (Vec::new(), count), "{first}");
    }
}

#[test]
fn a_drive_that_failed_only_after_the_incident_is_present_in_the_replay() {
    let night = "Invoke-LabFault DriveLost WP0002; Wait-Lab 1m; Clear-LabFault; Wait-Lab 20h
        Invoke-LabFault GuestCrash SQL1; Wait-Lab 20h; Invoke-LabFault DriveFailed WP0002";
    assert_eq!(drives_of(&replay_of(&findings(S2D, night)[0])), (Vec::new(), 12));
}

#[test]
fn a_replay_assumes_a_failed_drive_if_no_event_identifies_one() {
    let [mut files, ..] = findings(S2D, "Invoke-LabFault DriveFailed WP0006");
    files.events.iter_mut().filter(|it| it.is_of_drive()).for_each(|it| it.source.text = "Event 203".into());
    let replay = replay_of(&files);
    assert_has(&replay.differences[0], "name no drive of the inventory. The lab assumes that it was WP0006");
    assert_eq!(drives_of(&replay), (vec!["DriveFailed WP0006".to_owned()], 12));

    let mut plan = Plan::of(&files);
    let entry = plan.entries.iter().position(|it| it.thing == "N2" && it.label == "Drives").unwrap();
    plan.correct(entry, "6 x 1 TB SSD").unwrap();
    assert_eq!(plan.before_incident(&files, &explain(&files)), plan);

    files.inventory.rows.retain(|it| it.text("name") != "WP0006");
    assert_has(&replay_of(&files).differences[0], "no longer lists the drive, add it to the plan.");
}

#[test]
fn parts_that_failed_after_the_incident_work_in_its_replay() {
    for fault in ["NetworkDown Heartbeat", "WitnessLost"] {
        let night = format!(
            "Stop-LabHost N2 -TurnOff; Wait-Lab 5m; Start-LabHost N2; Wait-Lab 20h; Invoke-LabFault {fault}"
        );
        let replay = replay_of(&findings("cluster -Era 2019 -Nodes 3 -Witness FileShare", &night)[0]);
        assert_eq!(Vec::from_iter(replay.session.world().faults.iter().map(|it| it.name)), [""; 0]);
    }
}

#[test]
fn a_replay_first_plugs_in_a_cable_that_is_still_unplugged() {
    let mut lab = lab_after("Use-LabPreset s2d; Wait-Lab 1h; Disable-LabNic N2 NIC1; Wait-Lab 5m");
    let mut files = files_of(&mut lab, &[COLLECTOR]);
    let event = "2026-01-05T01:06:00Z,N2,Driver,1,Adapter NIC1 is now in a disconnected state.";
    files.push(("events.csv".into(), format!("TimeCreated,MachineName,ProviderName,Id,Message\n{event}\n")));
    let replay = replay_of(&read(&files));
    let changes = replay.session.journal().iter().filter_map(|it| match *it.command {
        Command::SetNicEnabled { enabled, .. } => Some(enabled),
        _ => None,
    });
    assert_eq!(Vec::from_iter(changes), [false, true, false]);
}

#[test]
fn the_replay_comparison_omits_events_before_the_incident() {
    let mut lab =
        lab_after("Use-LabPreset s2d; Wait-Lab 10m; Invoke-LabFault DriveFailed WP0005; Wait-Lab 5m");
    let files = read(&files_of(&mut lab, &[COLLECTOR, LOGS]));
    let first = replay_of(&files).pairs[0].fact.expect("it is in the files");
    assert!(first > 0 && files.events[first].is_of_drive());
}

#[test]
fn a_volume_that_moves_in_a_cluster_log_does_not_become_a_vm() {
    let [_, logs, _] = findings(VMS, "Stop-LabHost N2 -TurnOff");
    let replay = replay_of(&logs);
    assert_eq!(Vec::from_iter(replay.session.world().vms.values().map(|it| it.name.as_str())), ["VM2"]);
}

#[test]
fn a_second_cable_fault_or_crash_is_also_replayed() {
    use lab_world::Command::{Inject, SetNicEnabled};
    for (script, faults) in [
        ("Disable-LabNic HV1 Public; Wait-Lab 10m; Disable-LabNic HV1 Management", 2),
        ("1..4 | % { Invoke-LabFault GuestCrash WEB1; Wait-Lab 2m }", 4),
    ] {
        let replay = replay_of(&findings("two-node-csv -Era 2008R2", script)[0]);
        let played = replay
            .session
            .journal()
            .iter()
            .filter(|it| matches!(*it.command, Inject(_) | SetNicEnabled { enabled: false, .. }));
        assert_eq!(played.count(), faults, "{script}: {:?}", replay.differences);
    }
}

#[test]
fn losing_an_unknown_network_does_not_cut_another_network() {
    let events = "TimeCreated,MachineName,ProviderName,Id,Message\n\
        2026-03-20T02:00:00Z,A,Microsoft-Windows-FailoverClustering,1130,Cluster network 'Old' is down.\n";
    let nodes = "Name,State,NodeWeight\nA,Up,1\nB,Up,1\n";
    let networks = "Name,State,Role,Address\nLAN,Up,ClusterAndClient,10.0.1.0\nHB,Up,Cluster,10.0.2.0\n";
    let findings = read(&[("events", events), ("nodes", nodes), ("networks", networks)]);
    let lab = Plan::of(&findings).begin().finish().unwrap();
    let replay = lab_rehearsal::replay::Replaying::new(lab, &findings, &explain(&findings));
    let refusal = replay.err().expect("there is nothing to play");
    assert_has(&refusal, "cannot fail it in this way: The network Old was down");
    assert_has(&refusal, "cannot replay any");
}

#[test]
fn a_replay_reports_moves_of_roles_that_the_lab_lacks() {
    let row = |minute, id, text: &str| {
        format!("2026-03-20T02:0{minute}:00Z,A,Microsoft-Windows-FailoverClustering,{id},{text}\n")
    };
    let moved = |role| {
        row(0, 1641, &format!("Clustered role '{role}' is moving from cluster node 'A' to cluster node 'B'."))
    };
    let stuck = |role| row(2, 1155, &format!("The pending move for the role '{role}' did not complete."));
    let nodes = "Name,State,NodeWeight\nA,Up,1\nB,Up,1\n";
    let groups = "Name,OwnerNode,State,GroupType\nWEB,B,Online,VirtualMachine\n";
    for (rows, note) in [
        ([moved("WEB"), moved("OLD"), moved("Available Storage")].concat(), "its new node: the move of OLD."),
        (
            stuck("WEB") + &stuck("OLD"),
            "Not replayed, because the lab lacks OLD: OLD and WEB could not be moved",
        ),
    ] {
        let events = format!("TimeCreated,MachineName,ProviderName,Id,Message\n{rows}");
        let replay = replay_of(&read(&[("events", &*events), ("nodes", nodes), ("groups", groups)]));
        assert_has(&replay.differences.concat(), note);
    }
}

#[test]
fn an_evicted_node_is_built_only_for_the_replay_of_its_loss() {
    for preset in ["datacenter -Nodes 4 -VMs 4 -Era 2022", "s2d -Nodes 4"] {
        let night = "Stop-LabHost N4 -TurnOff; Wait-Lab 10m; Remove-ClusterNode N4 -Force; Wait-Lab 1h";
        let mut lab = lab_after(&format!("Use-LabPreset {preset}; Wait-Lab 1h; {night}"));
        let files = collected(&mut lab);
        let mut plan = Plan::of(&files);
        let nodes = |plan: &Plan| plan.entries.iter().filter(|it| it.label == "Vote").count();
        let memory = plan.entries.iter().position(|it| it.thing == "N2" && it.label == "Memory").unwrap();
        plan.correct(memory, "96 GB").unwrap();
        let before = plan.before_incident(&files, &explain(&files));
        assert_eq!([nodes(&plan), nodes(&before)], [3, 4], "{preset}");
        assert!(before.entries.contains(&plan.entries[memory]));
        assert_has(&plan.left_out.join(" "), "N4 was evicted and is not in the list of nodes");
        assert!(plan.begin().finish().is_ok() && !replay_of(&files).pairs.is_empty());
    }
}
