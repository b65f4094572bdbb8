//! Which of several faults in a log is reported as the cause.

use super::*;

#[test]
fn an_error_with_a_known_meaning_is_a_cause_even_during_a_move() {
    let findings = read(&[(
        "OAK",
        "0 INFO  [RCM] rcm::RcmGroup::Move: (shop, 2)
        0 INFO  [RCM] TransitionToState(shop) Online-->OfflineCallIssued.
        1 ERR   [RES] Network Name <shop>: LogonUserEx fails for user SHOP$: 1326",
    )]);
    assert_eq!(explain(&findings).causes[0].root_cause, RootCause::RoleFailed);
}

#[test]
fn a_graceful_stop_without_a_restart_is_not_assumed_to_be_planned() {
    let findings = read(&[("OAK", "0 INFO  [CORE] Graceful shutdown reported by node ELM, reason 1")]);
    assert!(incidents(&findings)[0].title.ends_with("or that the stop was planned."));
    assert_tells(&findings, &["Who stopped the cluster service of ELM"]);
}

#[test]
fn a_rejoin_days_after_a_graceful_stop_belongs_to_the_same_incident() {
    let findings = read(&[(
        "OAK",
        "0 INFO  [CORE] Graceful shutdown reported by node ELM, reason 1
        200000 INFO  [CORE] Full mesh connectivity with nodes ELM",
    )]);
    assert!(matches!(&incidents(&findings)[..], [it] if !it.title.contains("neither")));
    assert_tells(&findings, &["-do not show its return"]);
}

#[test]
fn the_node_that_lost_its_adapter_is_the_cause_even_if_it_kept_the_quorum() {
    let findings = read(&[
        (
            "OAK",
            "0 DBG   [NETFTAPI] received NsiDeleteInstance for 10.0.0.1
            0 INFO  [IM] got event: Remote endpoint 10.0.0.2:~3343~ unreachable from 10.0.0.1:~3343~
            1 WARN  [NETWORK] Lost connection to node ELM",
        ),
        (
            "ELM",
            "10 WARN  [NETWORK] Lost connection to node OAK
            10 ERR   Quorum lost because failed to update witness epoch after node failure (status = 5925)",
        ),
    ]);
    assert_tells(&findings, &["OAK lost its own network adapter", "-network was split"]);
}

#[test]
fn a_refused_join_is_not_a_loss_of_quorum() {
    let findings = pasted(
        "Event Id: 1570\nNode 'ELM' failed to establish a communication session while joining the cluster.\n\n\
         Event Id: 1573\nNode 'ELM' failed to form a cluster. This was because the witness was not accessible.",
    );
    assert_eq!(incidents(&findings)[0].harm, Harm::NodeLost);
}

#[test]
fn a_count_is_not_read_as_an_error_code() {
    let log = "0 ERR   [RES] Generic Service <APP>: Health check failed 3 times, giving up
        1 INFO  [RCM] HandleMonitorReply: FAILURENOTIFICATION for 'APP', gen(0) result 1/0.
        1 ERR   [RCM] rcm::RcmResource::HandleFailure: (APP)";
    assert_tells(&read(&[("HV1", log)]), &["failed 3 times", "-code 3"]);
}

#[test]
fn an_outage_of_the_storage_is_not_dated_by_an_earlier_redirection() {
    let volume = "Cluster Shared Volume 'Volume1' ('Cluster Disk 2') is no longer";
    let lost = format!("1200 ERR   {volume} accessible from this cluster node because of error '(1460)'.");
    let both = format!("0 WARN  {volume} directly accessible from this cluster node.\n{lost}");
    let story = explain(&read(&[("OAK", &both), ("ELM", &lost)]));
    let [outage, path] = &story.causes[..] else { panic!("{:#?}", story.causes) };
    assert_eq!(
        (outage.root_cause, path.root_cause),
        (super::RootCause::StorageDown, super::RootCause::StoragePath)
    );
    assert_eq!(outage.from, path.from.plus(1200));
}

#[test]
fn a_role_that_is_offline_when_the_cluster_forms_may_have_stopped_earlier() {
    let log = [
        (1, "SQL1 is online."),
        (1, "WEB1 is online."),
        (5, "The node OAK joined the cluster."),
        (5, "SQL1 is offline."),
        (6, "WEB1 is offline."),
    ]
    .map(|(minute, text)| {
        format!("00000000.00000000::2026/01/05-00:0{minute}:00.000 INFO  [System] {text}\n")
    });
    assert_tells(&pasted(&log.concat()), &["SQL1 was reported offline", "WEB1 went offline"]);
}

#[test]
fn a_lost_adapter_is_diagnosed_from_the_log_of_its_node_alone() {
    let (own, other) = ("ELM lost its own network adapter", "fell silent");
    for (second, address, cause) in
        [(90, "10.1.0.2", own), (90, "fe80::1:2", own), (90, "10.1.0.50", other), (80, "fe80::1:2", other)]
    {
        let log = format!(
            "{second} DBG   [NETFTAPI] Signaled NetftLocalRemove event for {address}
            90 INFO  [IM] got event: Remote endpoint 10.1.0.1:~3343~ unreachable from 10.1.0.2:~3343~
            91 INFO  [CORE] Node 2: New View is <ViewChanged joiners=() downers=(1) newView=302(2) oldView=201(1 2)/>"
        );
        assert_tells(&read(&[("ELM", &log)]), &[cause]);
        assert_tells(&read(&[("ELM", &log.replace("2)", "2 3)"))]), &[other]);
    }
}

#[test]
fn a_node_that_paused_a_volume_first_may_have_been_stalled_by_its_live_dump() {
    for (writer, told) in [("HV1", "live dump"), ("HV2", "-live dump")] {
        let events = format!(
            "TimeCreated,Id,ProviderName,MachineName,Message
2026-03-02 10:00:00,5120,Microsoft-Windows-FailoverClustering,{writer},Cluster Shared Volume 'V' ('D') has entered a paused state because of 'c00000b5'.
2026-03-02 10:00:20,1135,Microsoft-Windows-FailoverClustering,HV2,Cluster node 'HV1' was removed from the active failover cluster membership.\n"
        );
        assert_tells(&pasted(&events), &["HV1 fell silent", told]);
    }
}

#[test]
fn a_return_weeks_later_is_not_reported_as_missing() {
    let log = "0 WARN  [NETWORK] Lost connection to node OAK
        2000000 INFO  [NETWORK] Full mesh connectivity with nodes ELM, OAK";
    assert_tells(&read(&[("ELM", log)]), &["during this incident", "-do not show its return"]);
}

#[test]
fn a_node_that_returns_without_its_storage_path_has_a_fault() {
    let lines = "01:00 The node N1 leaves the cluster because it is being stopped.
        01:02 The node N1 joined the cluster.
        01:02 [5121] N1 reaches Volume1 through the coordinator node, block by block: its own path is lost.";
    assert_tells(&of_lab(lines, None), &["N1 lost direct access to Volume1"]);
}

#[test]
fn a_failed_drain_is_recognised_when_it_is_logged_before_the_pause() {
    let lines = "01:00 [1677] The node N1 could not be drained: some of its roles could not be moved.
        01:00 The node N1 was paused.";
    assert_tells(&of_lab(lines, None), &["and its drain failed"]);
}

#[test]
fn a_path_that_is_lost_during_a_drain_is_a_fault() {
    let lines = "01:00 The node N1 was paused.
        01:00 [5121] N1 reaches Volume1 through the coordinator node, block by block: its own path is lost.
        01:05 The node N1 leaves the cluster because it is being stopped.";
    assert_tells(&of_lab(lines, None), &["N1 lost direct access to Volume1"]);
}

#[test]
fn a_network_that_is_up_with_a_failed_interface_is_not_repaired() {
    let lines = "01:00 [1127] The interface of N2 on Heartbeat failed.
        01:10 [1130] The network Heartbeat is down: no node on it reaches another one.
        01:12 The network Heartbeat is up: all working interfaces on it reach each other.";
    assert_tells(&of_lab(lines, None), &["Heartbeat was down", "-came back"]);
    let mended = format!("{lines}\n01:12 The interface of N2 on Heartbeat works again.");
    assert_tells(&of_lab(&mended, None), &["could use it. The connection came back"]);
}

#[test]
fn interfaces_that_fail_together_are_all_named() {
    let lines = "01:00 [1127] The interface of N2 on SMB1 failed.
        01:00 [1127] The interface of N2 on SMB2 failed.";
    assert_tells(&of_lab(lines, None), &["The interfaces of N2 on SMB1 and SMB2 failed."]);
}

#[test]
fn redirected_access_explains_a_delayed_disk_move_but_not_a_vm_move() {
    for (role, causes) in [("Cluster Disk 2", 1), ("VM2", 2)] {
        let lines = format!(
            "01:00 [5121] N1 reaches Volume1 through the coordinator node, block by block: its own path is lost.
            01:05 [1137] {role} could not be moved off N2, which is being drained."
        );
        assert_eq!(explain(&of_lab(&lines, None)).causes.len(), causes, "{role}");
    }
}

#[test]
fn losing_the_last_working_node_of_a_network_is_not_a_second_fault() {
    let lines = "01:00 [1127] The interface of N1 on Public failed.
        01:03 The node N2 was paused.
        01:05 The node N2 leaves the cluster because it is being stopped.
        01:05 [1130] The network Public is down: no node on it reaches another one.";
    assert_tells(&of_lab(lines, None), &["not a separate fault: N2 had just left", "-did not cause it"]);
}

#[test]
fn the_code_or_message_of_a_failed_migration_shows_a_network_cause() {
    for (message, causes) in [
        ("Fehler bei der Livemigration: Die Gegenstelle hat nicht reagiert (0x8007274C).", 1),
        ("Live migration of 'VM1' failed: the operation timed out (0x800705B4).", 1),
        ("Fehler bei der Livemigration: Die Domäne ist nicht verfügbar (0x8007054B).", 1),
        ("Fehler bei der Livemigration: Es sind keine Anmeldeserver verfügbar (0x8007051F).", 1),
        ("Fehler bei der Livemigration: Das Netzwerk ist nicht erreichbar (0x80072743). (0x80070005)", 1),
        ("Live migration of 'VM1' failed: the network is unreachable. Access denied (0x80070005).", 1),
        ("Live migration of 'VM1' failed. No connection with host 'B': no credentials (0x8009030E).", 2),
        ("Fehler bei der Livemigration. Nicht genügend Systemressourcen (0x800705AA).", 2),
    ] {
        let story = explain(&pasted(&format!(
            "TimeCreated,MachineName,ProviderName,Id,Message\n\
            2026-03-20T02:00:00Z,A,Microsoft-Windows-FailoverClustering,1130,Cluster network 'LM' is down.\n\
            2026-03-20T02:01:00Z,A,Microsoft-Windows-Hyper-V-High-Availability,21502,{message}\n"
        )));
        assert_eq!(story.causes.len(), causes, "{message}: {:?}", story.causes);
    }
}

#[test]
fn a_failed_resource_without_a_name_is_not_taken_for_a_redirected_disk() {
    let files = pasted(
        "TimeCreated,MachineName,ProviderName,Id,Message\n\
        2026-03-20T02:00:00Z,A,Microsoft-Windows-FailoverClustering,1069,\n\
        2026-03-20T02:00:02Z,A,Microsoft-Windows-FailoverClustering,5121,\n",
    );
    assert_eq!(incidents(&files)[0].harm, Harm::RoleFailed);
}

#[test]
fn a_role_heartbeat_failure_is_attributed_to_the_loss_of_its_node() {
    let own = "2 ERR   [RES] SQL Server Availability Group <AG1>: [hadrag] Failure detected, diagnostics heartbeat is lost
        2 INFO  [RCM] HandleMonitorReply: FAILURENOTIFICATION for 'AG1', gen(0) result 1/0.
        2 INFO  [RCM] TransitionToState(AG1) Online-->ProcessingFailure.";
    let other = "0 ERR   [CORE] Cluster node 'HV1' was removed from the active failover cluster membership.";
    let causes = |logs: &[_]| Vec::from_iter(explain(&read(logs)).causes.iter().map(|it| it.root_cause));
    assert_eq!(causes(&[("HV1", own)]), [RootCause::RoleFailed]);
    assert_eq!(causes(&[("HV1", own), ("HV2", other)]), [RootCause::NodeLost]);
}

#[test]
fn a_crash_loop_is_one_cause_although_its_lines_differ_in_numbers() {
    let crash = |at: u32| {
        format!(
            "{at} ERR   [RES] Generic Application <APP>: Process {at} ended with error 5.
            {at} INFO  [RCM] TransitionToState(APP) Online-->ProcessingFailure.
            {} INFO  [RHS] Resource APP has come online.\n",
            at + 5
        )
    };
    let log = String::from_iter([100, 400, 700].map(crash));
    let causes = |log: &str| explain(&read(&[("HV1", log)])).causes.len();
    assert_eq!((causes(&log), causes(&log.replace("700 ended", "700 was killed"))), (1, 2));
}

/// Each row is "second,node,id,message".
fn system_log(rows: &[&str]) -> Findings {
    let rows = rows.iter().map(|row| format!("2026-02-14T10:00:{row}\n"));
    pasted(&format!("TimeCreated,MachineName,Id,Message\n{}", String::from_iter(rows)))
}

#[test]
fn a_redirected_volume_does_not_end_the_loss_of_another() {
    let findings = system_log(&[
        "00,HV1,5142,Cluster Shared Volume 'Volume1' ('Cluster Disk 1') is no longer accessible from this cluster node.",
        "00,HV2,5142,Cluster Shared Volume 'Volume1' ('Cluster Disk 1') is no longer accessible from this cluster node.",
        "10,HV2,5121,Cluster Shared Volume 'Volume2' ('Cluster Disk 2') is no longer directly accessible from this cluster node.",
    ]);
    assert_tells(&findings, &["Volume1", "-Another node still reached the disk"]);
}

#[test]
fn a_move_retried_under_its_role_name_is_reported_as_planned() {
    let findings = system_log(&[
        "00,HV1,1641,Clustered role 'WEB1' is moving from cluster node 'HV1' to cluster node 'HV2'.",
        "10,HV1,21111,Live migration of 'SCVMM SQL1' failed.",
        "20,HV1,1641,Clustered role 'SCVMM SQL1 Resources' is moving from cluster node 'HV1' to cluster node 'HV2'.",
        "25,HV1,1074,The process shutdown.exe (HV1) has initiated the restart of computer HV1.",
        "30,HV1,7036,The Cluster Service service entered the stopped state.",
    ]);
    assert_tells(&findings, &["HV1 handed over roles and"]);
}

#[test]
fn a_resource_that_cannot_come_online_has_failed() {
    let line = "0 ERR   [RES] Physical Disk <Data>: OnlineThread: Error 123 bringing resource online.";
    let findings = read(&[("OAK", line)]);
    let [incident] = &incidents(&findings)[..] else { panic!() };
    assert_eq!(
        (incident.harm, &explain(&findings).causes[0].on[..]),
        (Harm::RoleFailed, &["Data".to_owned()][..])
    );
    assert_tells(&findings, &["Error 123"]);
}

#[test]
fn a_vm_is_not_taken_for_the_witness_because_of_its_name() {
    for (resource, role, harm) in [
        ("Virtual Machine APP01", "APP01", Harm::RoleFailed),
        ("Virtual Machine WITNESS01", "WITNESS01", Harm::RoleFailed),
        ("Virtual Machine Witness", "Witness", Harm::RoleFailed),
        ("File Share Witness", "Cluster Group", Harm::Degraded),
    ] {
        let failure = format!("20,HV1,1069,Cluster resource '{resource}' in clustered role '{role}' failed.");
        let findings = system_log(&["00,HV1,1130,Cluster network 'Public' is down.", &failure]);
        assert_eq!(incidents(&findings)[0].harm, harm, "{resource}");
    }
}

#[test]
fn a_flood_of_events_does_not_hide_the_root_cause() {
    let flood = "05,HV1,5120,Cluster Shared Volume 'Volume1' ('Cluster Disk 1') has entered a paused state.";
    let mut rows = vec![flood; timeline::FACTS_MAX + 1000];
    rows.insert(
        3000,
        "05,HV1,1135,Cluster node 'HV2' was removed from the active failover cluster membership.",
    );
    let story = explain(&system_log(&rows));
    assert_eq!(Vec::from_iter(story.causes.iter().map(|it| it.root_cause)), [RootCause::NodeLost]);
    assert!(story.missing.iter().any(|it| it.contains("did not use: 3000.")), "{:?}", story.missing);
}
