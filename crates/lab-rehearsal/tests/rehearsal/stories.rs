//! The data of stories that the transcripts do not show: leads, absences, roles and events.

use lab_import::events::FactKind::*;
use lab_import::story::{explain, incidents};
use lab_shell::Shell;

use crate::support::{COLLECTOR, LOGS, assert_has, files_of, findings, lab_after, read, text};

const TRIO: &str = "datacenter -Era 2019 -Nodes 3 -VMs 3";

#[test]
fn a_lead_does_not_come_from_another_incident() {
    let drain = "Invoke-LabFault BackupRunning VM2; Suspend-ClusterNode N2 -Drain -Wait -ErrorAction Ignore; Clear-LabFault";
    let night = "Resume-ClusterNode N2; Wait-Lab 2h; Invoke-LabFault ClusterServiceKilled N3; Wait-Lab 5m";
    let mut lab = lab_after(&format!("Use-LabPreset {TRIO}; {drain}; {night}"));
    let mut reader = lab_import::Reader::default();
    for (name, text) in files_of(&mut lab, &[COLLECTOR]) {
        reader.open(&name);
        reader.feed(text.as_bytes());
    }
    let (findings, log) = reader.finish_with_log();
    let all = incidents(&findings);
    assert_has(&text(&all[1].story(&findings)), "locked status");
    assert_eq!(all[0].story(&findings).leads(&findings, &log, all.first()), []);
}

#[test]
fn the_drain_before_a_quarantine_is_not_reported_as_a_failover() {
    let mut lab = lab_after(&format!(
        "Use-LabPreset {TRIO}; 1..3 | % {{ Invoke-LabFault ClusterServiceKilled N3; Wait-Lab 8m }}"
    ));
    let findings = read(&files_of(&mut lab, &[COLLECTOR]));
    let incident = &incidents(&findings)[0];
    assert_has(&incident.title, "quarantined N3. The incident may have lasted longer.");
    assert_eq!(Vec::from_iter(incident.story(&findings).roles.iter().map(|it| &it.how)), ["began to move"]);
}

#[test]
fn a_node_that_leaves_again_has_two_absences() {
    let script = "Stop-LabHost N3 -TurnOff; Wait-Lab 5m; Start-LabHost N3; Wait-Lab 10m; Stop-LabHost N3";
    let story = explain(&findings("s2d -Nodes 3", script)[0]);
    assert_eq!(Vec::from_iter(story.left.iter().map(|it| it.back.is_some())), [true, false]);
}

#[test]
fn hosts_that_lose_power_together_are_both_reported() {
    let script = "Stop-LabHost N1, N2 -TurnOff; Wait-Lab 5m; Start-LabHost N1, N2";
    let [all, ..] = findings("cluster -Era 2019 -Nodes 5", script);
    assert!(incidents(&all)[0].title.ends_with("The cluster lost N2 at the same time."));
    let paused = all.events.iter().filter(|it| it.id == Some(5120));
    assert_eq!(Vec::from_iter(paused.flat_map(|it| &it.on)), ["N3", "N4", "N5"]);
}

#[test]
fn retries_are_not_reported_as_separate_causes() {
    let script = "Invoke-LabFault DirtyRegionLogFull CLUSTER1; Wait-Lab 5m
        Invoke-Command N1 { Start-ScheduledTask 'Data Integrity Scan for Crash Recovery' }; Wait-Lab 3h";
    let [all, mut logs, _] = findings("s2d -Era 2016", script);
    assert_eq!(explain(&all).causes.len(), 1);
    let causes = explain(&logs).causes;
    assert_eq!(Vec::from_iter(causes.iter().flat_map(|it| &it.on)), ["Volume1"]);
    let last = logs.events.iter().rfind(|it| it.says == ResourceOnline);
    assert_eq!(Some(incidents(&logs)[0].until), last.map(|it| it.at));
    // Without the volume's own events, the failure of its disk still explains that of its VMs.
    logs.events.retain(|it| !it.is([CsvPaused, CsvRedirected, CsvNormal, CsvLost]));
    assert_eq!(explain(&logs).causes.len(), 1);
}

#[test]
fn a_saved_guest_is_not_reported_as_reachable_on_a_closed_network() {
    let mut lab = lab_after(
        "Use-LabPreset guest-cluster -Era 2022 -Storage iSCSI
        Move-ClusterVirtualMachineRole G2 -Node N3 -MigrationType Quick; Wait-Lab 10m",
    );
    let logs = format!("{:?}", files_of(&mut lab, &["Get-ClusterLog -Cluster GUEST1 -Destination ."]));
    assert!(logs.contains("was removed from") && !logs.contains("only currently possible network"), "{logs}");
}

#[test]
fn only_a_host_that_runs_logs_the_end_of_its_cluster_service() {
    for (fault, is_logged) in [
        ("Stop-LabHost N1 -TurnOff; Wait-Lab 5m; Start-LabHost N1", false),
        ("Invoke-LabFault ClusterServiceKilled N1", true),
    ] {
        let mut lab = lab_after(&format!("Use-LabPreset s2d; {fault}; Wait-Lab 10m"));
        let log = Shell::new().run("(Get-ClusterLog N1).Content", &mut lab).lines().concat();
        assert_eq!(log.contains("Cluster service has terminated"), is_logged);
        let cause = explain(&read(&files_of(&mut lab, &[LOGS]))).causes.remove(0).claim.sentence;
        assert_eq!(cause.starts_with("The cluster service of N1 stopped"), is_logged, "{cause}");
    }
}

#[test]
fn a_node_is_shown_as_paused_before_it_learns_of_the_pause() {
    use lab_view::hosts::{NodeStatus, node_state, shown_state};
    let lab = lab_after(
        "Use-LabPreset two-node-csv -Era 2022; $LabWaitPreference = 'None'; Suspend-ClusterNode HV2",
    );
    let host = lab.world().hosts.values().find(|it| it.name.is("HV2")).expect("the preset has it");
    let states = [node_state(host), shown_state(lab.world(), host)].map(|it| it.map(|it| it.status));
    assert_eq!(states, [Some(NodeStatus::Up), Some(NodeStatus::Paused)]);
}
