//! From lines in the words of real logs to the story.

mod diagnosis;

use super::*;
use crate::Reader;

/// Each line begins with its second, counted from March 2.
fn read(logs: &[(&str, &str)]) -> Findings {
    let mut reader = Reader::default();
    for (node, lines) in logs {
        reader.open(&format!("{node}_cluster.log"));
        for (second, text) in lines.lines().filter_map(|line| line.trim().split_once(' ')) {
            let at = Time::parse("2026-03-02 00:00:00", true).unwrap().plus(second.parse().unwrap());
            let stamp = at.to_string().replace('-', "/").replace('T', "-");
            reader.feed(format!("00000a10.00000c24::{stamp}.000 {text}\n").as_bytes());
        }
    }
    reader.finish()
}

fn pasted(text: &str) -> Findings {
    let mut reader = Reader::default();
    reader.feed(text.as_bytes());
    reader.finish()
}

/// The story has each of the phrases, and none of those that begin with `-`.
#[track_caller]
fn assert_tells(findings: &Findings, phrases: &[&str]) {
    let story = explain(findings);
    let claims = story.causes.iter().map(|cause| &cause.claim).chain(&story.claims);
    let told: Vec<_> = claims
        .map(|it| format!("{:?}: {}", it.confidence, it.sentence))
        .chain(story.missing.clone())
        .collect();
    for phrase in phrases {
        let is_told = told.iter().any(|sentence| sentence.contains(phrase.trim_start_matches('-')));
        assert_ne!(is_told, phrase.starts_with('-'), "{phrase} in {told:#?}");
    }
}

#[test]
fn a_long_log_is_split_into_incidents_with_the_worst_first() {
    let findings = read(&[(
        "OAK",
        "0 ERR   [RCM] rcm::RcmResource::HandleFailure: (Virtual Machine TEST)
        900000 WARN  [NETWORK] Lost connection to node ELM
        1800000 WARN  Cluster network 'Backup' is down.",
    )]);
    let harms: Vec<_> = incidents(&findings).iter().map(|it| it.harm).collect();
    assert_eq!(harms, [Harm::NodeLost, Harm::RoleFailed, Harm::Degraded]);
    assert_tells(&findings, &["ELM left the cluster. It may have been shut down", "-TEST", "-Backup"]);
}

#[test]
fn a_host_that_loses_its_address_is_the_cause_though_it_wins_the_witness() {
    let elm = "0 DBG   [NETFTAPI] Signaled NetftLocalRemove event for fe80::5efe:10.1.0.2
        0 INFO  [IM] got event: Remote endpoint 10.1.0.1:~3343~ unreachable from 10.1.0.2:~3343~
        1 INFO  [CORE] Node 2: New View is <ViewChanged joiners=() downers=(1) newView=302(2) oldView=201(1 2)/>
        1 INFO  [RCM] move of group SHOP from ELM(2) to ELM(2) of type MoveType::NodeDown is about to succeed
        6 INFO  [QUORUM] Node 2: quorum is arbitrated by node 2
        7 WARN  [RHS] Cluster service has terminated.";
    let oak = "9 INFO  [CORE] Node 1: executing node 2 failed handlers\n 9 ERR   lost quorum (status = 5925)";
    let told = [
        "ELM lost its own network adapter",
        "ELM got the witness vote",
        "ELM stopped too",
        "-SHOP",
        "-continued without",
    ];
    assert_tells(&read(&[("ELM", elm), ("OAK", oak)]), &told);
    let of_role = elm.replacen("10.1.0.2", "10.1.0.50", 1);
    assert_tells(&read(&[("ELM", &of_role), ("OAK", oak)]), &["-its own network adapter"]);
}

#[test]
fn logged_quorum_settings_override_assumed_ones() {
    let lines = "0 INFO  [QUORUM] Node 1: <QuorumConfig tag='4' set='(0 1 2 3 4)' weights='(0 1 2 3 4)'/>
        60 WARN  [NDP] All routes for route (virtual) local fe80::1:~0~ to remote fe80::3:~0~ are down
        60 INFO  [IM] Heartbeats counter/threshold: 5/5
        60 WARN  [NODE] Node 1: Connection to Node 3 is broken.
        61 WARN  [NODE] Node 1: Connection to Node 4 is broken.
        66 ERR   [QUORUM] Node 1: Lost quorum (1 2)";
    let findings = read(&[("OAK", lines)]);
    assert_tells(
        &findings,
        &[
            "Likely: OAK lost node 3 and node 4 at the same time. The network between them failed",
            "OAK and node 2 had 2 of 5 votes",
        ],
    );
    assert_eq!(explain(&findings).causes[0].from.spoken(), "2026-03-02 00:00:55");
}

#[test]
fn each_stop_is_reported_with_its_recovery() {
    let stop = |at| {
        format!("{at} INFO  [CS] Service Stopping...\n{at} WARN  [RHS] Cluster service has terminated.\n")
    };
    let start =
        "600 INFO  ---+ LOG BEGIN +---\n603 INFO  [NETWORK] Full mesh connectivity with nodes OAK, ELM\n";
    let findings = read(&[("OAK", &(stop(0) + start + &stop(5400)))]);
    assert_tells(&findings, &["back at 2026-03-02 00:10:03", "01:30:00: it left gracefully", "Who stopped"]);
    let forced = format!("0 ERR   lost quorum (status = 5925)\n{}", stop(1));
    assert_tells(&read(&[("OAK", &forced)]), &["lost the quorum", "-gracefully"]);
}

#[test]
fn the_sponsor_of_a_join_is_not_reported_as_joining() {
    let lines =
        "0 INFO  [CORE] Node 1: New View is <ViewChanged joiners=(2) downers=() newView=3(1 2) joiner=false/>
        1 INFO  [NODE] Node 1: New join with n2: stage: 'Join Succeeded'";
    assert_tells(&read(&[("OAK", lines)]), &["node 2 joined", "-OAK joined"]);
}

#[test]
fn crashes_of_a_standalone_computer_are_not_cluster_absences() {
    let crash = |hour| format!("2026-03-02T{hour}:00:00Z,DESK,Microsoft-Windows-Kernel-Power,41,x\n");
    let findings =
        pasted(&format!("TimeCreated,MachineName,ProviderName,Id,Message\n{}{}", crash(10), crash(13)));
    let told = [
        "again at 2026-03-02 10:00",
        "again at 2026-03-02 13:00",
        "No file mentions a cluster",
        "-out of the",
        "-quorum",
    ];
    assert_tells(&findings, &told);
}

#[test]
fn a_resource_is_quoted_in_the_sentence_about_its_failure() {
    let lines = "0 ERR   [RES] Generic Service <Mail>: The queue is full.
        40 ERR   [RES] Generic Service <Till>: Cannot open the ledger, status 5.
        41 WARN  [RHS] Resource Till IsAlive has indicated failure.
        90 INFO  [RHS] Resource Till has come online.";
    let own =
        "Shown: Till failed and reported: “Cannot open the ledger, status 5” (code 5: access was denied).";
    assert_tells(
        &read(&[("OAK", lines)]),
        &[own, "reported Till online", "-Why Till failed", "-. Mail reported"],
    );
}

fn silent_node_beside(name: &str, text: &str) -> Findings {
    let mut reader = Reader::default();
    reader.open("N1_cluster.log");
    for line in [
        "02:01.000 INFO  [System] The node N2 joined the cluster.",
        "07:20.000 WARN  [System] N1 heard nothing from N3 on SMB1 for 20 s.",
        "07:24.500 ERR   [System] [1135] The node N3 was removed from the active membership.",
        "07:25.000 INFO  [DM] The lab did not write this line, so the clock of the log is unknown.",
    ] {
        reader.feed(format!("00000000.00000000::2026/01/05-00:{line}\n").as_bytes());
    }
    reader.open(name);
    reader.feed(text.as_bytes());
    reader.finish()
}

#[test]
fn failure_time_is_estimated_from_heartbeat_settings() {
    let settings = r#"{"Cluster": {"Name": "FARM", "SameSubnetDelay": 2000, "SameSubnetThreshold": 10}}"#;
    let findings = silent_node_beside("cluster.json", settings);
    assert_tells(&findings, &["happened 20 s earlier", "-ten missed heartbeats"]);
    assert_eq!(explain(&findings).causes[0].from.to_string(), "2026-01-05T00:07:00");
}

#[test]
fn failure_time_is_estimated_from_the_logged_silence() {
    for (span, start) in [("20 s", "00:04:40"), ("7.5 s", "00:04:53"), ("2.5 min", "00:02:30")] {
        let findings = pasted(&format!(
            "00000000.00000000::2026/01/05-00:05:00.000 WARN  [System] N1 heard nothing from N3 on SMB1 for {span}.\n\
            00000000.00000000::2026/01/05-00:05:04.500 ERR   [System] [1135] The node N3 was removed from the active membership."
        ));
        assert_tells(&findings, &["s without heartbeats", "-ten missed heartbeats"]);
        assert!(explain(&findings).causes[0].from.to_string().contains(start), "{span}");
    }
    let changed = r#"{"Cluster": {"Name": "FARM", "SameSubnetDelay": 1000, "SameSubnetThreshold": 40}}"#;
    assert_tells(&silent_node_beside("cluster.json", changed), &["20 s without heartbeats"]);
}

/// A System log with these events of a network adapter, each with its day in March and its time.
fn link_events(events: impl Iterator<Item = (u32, &'static str, &'static str)>) -> Findings {
    let rows = events.map(|(day, time, event)| format!("2026-03-{day:02}T{time}Z,OAK,e1iexpress,{event}\n"));
    pasted(&("TimeCreated,MachineName,ProviderName,Id,Message\n".to_owned() + &String::from_iter(rows)))
}

const LINK_DOWN: &str = "27,Network link is disconnected.";
const LINK_UP: &str = "32,Network link has been established.";

#[test]
fn a_link_that_only_comes_up_is_no_incident() {
    let findings = link_events((1..=20).map(|day| (day, "06:00:00", LINK_UP)));
    assert_eq!((findings.events.len(), incidents(&findings).len()), (20, 0));
}

#[test]
fn an_error_that_recurs_for_weeks_is_listed_once_by_its_latest_occurrence() {
    let findings =
        link_events((1..=20).flat_map(|day| [(day, "06:00:00", LINK_DOWN), (day, "06:00:05", LINK_UP)]));
    let [only] = &incidents(&findings)[..] else { panic!() };
    assert_eq!(only.from.period(only.until), "2026-03-20 06:00:00 to 06:00:05 UTC");
    assert!(only.is_chronic && only.title.contains("20 times, 2026-03-01"), "{}", only.title);
}

#[test]
fn a_witness_that_fails_every_day_is_one_incident() {
    let line = "WARN  File share witness resource 'FSW' failed a periodic health check on file share 'W'.";
    let lines = String::from_iter((0..30).map(|day| format!("{} {line}\n", day * 86_400)));
    assert_eq!(incidents(&read(&[("OAK", &lines)])).len(), 1);
}

#[test]
fn pasted_messages_are_understood_without_times_levels_or_ids() {
    let hung =
        "ERR   [RHS] RhsCall::DeadlockMonitor: Call ISALIVE timed out by 9 milliseconds for resource 'Till'.";
    assert_tells(&pasted(hung), &["Till hung", "Times are missing", "-no time"]);
    let migration = "Live migration of “SHOP” failed.\nVirtual machine migration operation for “SHOP” failed at \
        migration destination “ELM”.\nThe pool is empty (0x8007000E).";
    assert_tells(&pasted(migration), &["The live migration of SHOP failed", "The pool is empty"]);
    let masked = "71 00000a10.00000c24::<time> ERR   mscs::Open: (5)' because of 'the key is sealed'";
    assert_tells(&pasted(masked), &["the key is sealed"]);
}

#[test]
fn an_event_is_recognised_from_little_more_than_its_id() {
    assert_tells(&pasted("* Error Event ID 1135\n\nDer Knoten „ELM“ wurde entfernt."), &["ELM fell silent"]);
    assert_tells(
        &pasted("IP Address <Till>: Bind failed with status 10048"),
        &["the port is already in use"],
    );
    let unknown = pasted("today Microsoft-Windows-Fan  Warning  77  OAK\nThe rotor wobbles.");
    assert_eq!((unknown.events.len(), &unknown.files[0].problem), (0, &None));
    assert!(pasted("Event ID 1135 means that a node such as 'ELM' left.").files[0].problem.is_some());
}

#[test]
fn an_untitled_message_with_a_leading_error_code_is_understood() {
    let event =
        "Source: FailoverClustering\nEvent ID: 5142\nWegen des Fehlers '(1460)' fehlt 'Volume7' ('Platte').";
    assert_tells(&pasted(event), &["lost all access to Volume7 (code 1460"]);
}

fn leads(text: &str) -> Vec<String> {
    let mut reader = Reader::default();
    reader.feed(text.as_bytes());
    let (findings, log) = reader.finish_with_log();
    let leads = explain(&findings).leads(&findings, &log, incidents(&findings).first());
    leads.into_iter().map(|lead| lead.sentence).collect()
}

#[test]
fn leads_list_only_new_unquoted_errors_from_before_the_failure() {
    let line = |thread, time, text| format!("00000a10.0000000{thread}::2026/03/02-{time}.000 {text}\n");
    for chatter in [0, 500] {
        let routine = line(1, "09:59:50", "ERR   [API] The probe was denied, status 5");
        let log = [
            routine.replace("03/02", "03/01"),
            line(1, "09:59:40", "INFO  [API] The probe returned 0").repeat(chatter),
            routine,
            line(1, "09:59:55", "WARN  [GUM] The rotor wobbles").repeat(2),
            line(2, "09:59:58", "INFO  [RES] Network Name <Till>: Binding ended with status 1398"),
            line(2, "10:00:00", "ERR   [RES] Network Name <Till>: Giving up"),
            line(2, "10:00:00", "ERR   [RHS] Online for resource Till failed."),
            line(2, "10:00:01", "ERR   [RHS] WER report is submitted."),
        ];
        let best = "2026-03-02 09:59:58: Till: “Binding ended with status 1398” (code 1398: the clocks of client and server differ).";
        assert_eq!(leads(&log.concat()), [best, "2026-03-02 09:59:55: “[GUM] The rotor wobbles”."]);
    }
}

#[test]
fn an_unknown_error_is_listed_as_a_lead_in_any_log_format() {
    let message = "The cluster agent cannot open its\nledger on the second shelf";
    for head in [
        "",
        "3/2/2026 10:00 AM  77  ",
        "**Source:** Till\n**Event ID:** 77\n**Description:** ",
        "Source: Till\nEvent ID: 77\nDescription:\nProbe result\n<Error>",
        "Event Type: Error\nEvent Source: Till\nEvent ID: 77\nDate: 3/2/2026\nTime: 10:00:00 AM\nDescription:\n",
    ] {
        let leads = leads(&format!("{head}{message}"));
        assert!(leads[0].contains("agent cannot open its"), "{head}: {leads:?}");
    }
    for head in ["", "Event ID: 77\nSource: Till\nDescription: "] {
        assert!(leads(&format!("{head}{message}"))[0].contains("its ledger"), "{head}");
    }
    for other in ["The failover cluster has two nodes.", "$a = 'the cluster could not be read'"] {
        assert!(pasted(other).files[0].problem.is_some(), "{other}");
    }
}

#[test]
fn event_ids_of_other_programs_are_not_read_as_windows_events() {
    assert!(pasted("Event ID 1129: Group Policy could not reach the domain.").events.is_empty());
    assert!(!leads("Event 9: Error: 1453, Severity: 16. Error: 1455, Severity: 16.")[0].contains("paging"));
    assert!(leads("The ledger stays shut (0x80070534).")[0].contains("no account matches"));
}

#[test]
fn an_event_is_parsed_even_without_its_line_breaks() {
    let event = "Log Name: System Source: BugCheck Date: 3/20/2026 Time: 10:00:00 AM Event ID: 1001 User: N/A \
        Computer: OAK Description: The bugcheck was 0x0000009E (0x1, 0x3c).";
    for text in [event, &event.replace(' ', "\u{a0}")] {
        assert_tells(&pasted(text), &["OAK crashed", "2026-03-20 10:00:00", "did not answer in time"]);
    }
}

#[test]
fn a_continuation_line_counts_as_understood_if_the_story_quotes_it() {
    for (first, unknown) in
        [("Generic service 'Till' failed with error", 0), ("Cluster network 'Back' is down.", 1)]
    {
        let mut reader = Reader::default();
        reader.feed(format!("{first}\nThe ledger cannot be opened.").as_bytes());
        assert_eq!(reader.finish_with_log().1.unknown(0..2).len(), unknown, "{first}");
    }
}

#[test]
fn each_restart_of_a_node_is_a_cause_with_its_own_time() {
    let lines = "0 ERR   The system has rebooted without cleanly shutting down first.
        1 INFO  ---+ LOG BEGIN +---
        300 INFO  [CS] Service Stopping
        301 WARN  [RHS] Cluster service has terminated.
        400 INFO  ---+ LOG BEGIN +---
        900 INFO  [CS] Service Stopping
        901 WARN  [RHS] Cluster service has terminated.";
    let causes = explain(&read(&[("OAK", lines)])).causes;
    let seconds: Vec<_> = causes.iter().map(|it| it.from.millis / 1000 % 3600).collect();
    assert_eq!(seconds, [0, 300, 900]);
}

/// A log of the lab, beside the collector's events if there are any. Each line begins with its hour and minute.
fn of_lab(lines: &str, events: Option<&str>) -> Findings {
    let mut reader = Reader::default();
    reader.open("N1_cluster.log");
    for (time, text) in lines.lines().filter_map(|line| line.trim().split_once(' ')) {
        reader
            .feed(format!("00000000.00000000::2026/01/05-{time}:00.000 INFO  [System] {text}\n").as_bytes());
    }
    if let Some(events) = events {
        reader.open("events.json");
        reader.feed(events.as_bytes());
    }
    reader.finish()
}

#[test]
fn a_node_still_drained_hours_later_is_part_of_the_incident() {
    let lines = "01:00 The node N1 was paused.
        01:01 SQL1 moved from N1 to N2.
        01:01 The node N1 is drained.
        04:00 The node N2 was removed from the active membership.";
    assert_tells(&of_lab(lines, None), &["still paused when N2 left", "moved, from N1", "-began to move"]);
    let resumed = lines.replace("04:00", "01:09 The node N1 was resumed.\n04:00");
    assert_tells(&of_lab(&resumed, None), &["-paused"]);
}

#[test]
fn storage_loss_is_never_blamed_on_the_heartbeat_network_and_only_tentatively_on_others() {
    let lines = "01:00 [1130] The network Heartbeat is down: no node on it reaches another one.
        01:01 [1069] Cluster Disk 2 failed: its storage cannot be reached from there.";
    assert_tells(&of_lab(lines, None), &["Likely: N1 lost the storage", "-whether the storage uses it"]);
    assert_tells(&of_lab(&lines.replace("Heartbeat", "Blue"), None), &["whether the storage uses it"]);
    let both = format!("01:00 [1130] The network iSCSI is down: no node on it reaches another one.\n{lines}");
    assert_tells(&of_lab(&both, None), &["-Likely: N1 lost the storage"]);
}

#[test]
fn an_earlier_failback_is_not_taken_as_the_start_of_maintenance() {
    for sign in ["The node N1 was paused.", "WEB1 moved from N3 to N1."] {
        let lines = format!(
            "01:00 SQL1 moved from N1 to N2.
            01:09 {sign}
            01:09 WEB1 moved from N1 to N2.
            01:15 The node N1 leaves the cluster because it is being stopped."
        );
        assert_eq!(explain(&of_lab(&lines, None)).causes[0].from.spoken(), "2026-01-05 01:09:00 UTC");
    }
}

#[test]
fn the_old_owners_log_reports_a_saved_vm_but_not_a_volume() {
    let lines = "01:00 SQL1 is going offline.
        01:01 SQL1 moved from N1 to N2.
        01:01 Cluster Disk 2 is going offline.
        01:01 Cluster Disk 2 moved from N1 to N2.";
    assert_tells(&of_lab(lines, None), &["SQL1 went offline at 2026-01-05 01:00", "-Disk 2 went offline"]);
}

#[test]
fn a_second_outage_is_reported_but_a_retry_is_not() {
    let lines = "01:00 [1069] SQL1 failed: its storage cannot be reached from there.
        01:01 [1069] SQL1 failed: its storage cannot be reached from there.
        01:02 SQL1 is online.
        01:03 [1069] SQL1 failed: its storage cannot be reached from there.
        01:04 [1069] SQL1 failed: its storage cannot be reached from there.";
    let findings = of_lab(lines, None);
    assert_tells(&findings, &["failed at 2026-01-05 01:00", "failed at 2026-01-05 01:03"]);
    assert_eq!(explain(&findings).roles.len(), 2);
}

#[test]
fn a_failover_before_a_shutdown_is_not_reported_as_a_planned_move() {
    let lines = "01:00 [1069] SQL1 failed: its storage cannot be reached from there.
        01:00 SQL1 moved from N1 to N2.
        01:02 The node N1 leaves the cluster because it is being stopped.";
    assert_tells(&of_lab(lines, None), &["gracefully", "-handed over"]);
    assert_tells(&of_lab(&lines.replace("SQL1 moved", "WEB1 moved"), None), &["handed over"]);
}

#[test]
fn a_virtual_disk_failure_during_a_node_departure_is_not_a_separate_cause() {
    let lines = "01:00 The node N2 leaves the cluster because it is being stopped.
        01:00 [1069] Cluster Virtual Disk (Volume1) failed: its storage cannot be reached from there.";
    let causes = |lines: &str| explain(&of_lab(lines, None)).causes.len();
    assert_eq!((causes(lines), causes(&lines.replace("01:00 [", "01:02 ["))), (1, 2));
}

#[test]
fn a_stopped_cluster_reports_the_outage_of_its_roles() {
    let lines = "01:00 TEST1 is offline.
        01:00 SQL1 is going offline.
        01:01 SQL1 is offline.
        01:01 The node N1 leaves the cluster because it is being stopped.
        01:21 The cluster service started on N1.
        01:22 SQL1 is online.";
    assert_tells(
        &of_lab(lines, None),
        &["SQL1 went offline", "online again at 2026-01-05 01:22", "-TEST1", "-Which roles"],
    );
}

#[test]
fn simulated_log_and_events_share_a_clock_and_need_no_more_files() {
    let events = r#"[{"TimeCreated": "2026-01-05T00:11:00Z", "Id": 1135, "MachineName": "N1",
        "ProviderName": "Microsoft-Windows-FailoverClustering",
        "Message": "Cluster node 'N2' was removed from the active failover cluster membership."}]"#;
    let findings = of_lab("00:02 The node N2 joined the cluster.", Some(events));
    assert_tells(&findings, &["joined the cluster. This was before"]);
    assert_eq!(incidents(&findings)[0].from.spoken(), "2026-01-05 00:11:00 UTC");
    assert_eq!(findings.inventory.unread, [""; 0]);
}

#[test]
fn node_lists_decide_whether_two_logs_belong_to_one_cluster() {
    let has_cause = |lost: &str, lists: &[&str]| {
        let mut reader = Reader::default();
        for (writer, lost) in [("OAK", "ELM"), ("ASH", lost)] {
            reader.open(&format!("{writer}_cluster.log"));
            let start = "00000a10.00000c24::2026/03/02-00:00:00.000 WARN ";
            reader.feed(format!("{start} [NETWORK] Lost connection to node {lost}\n").as_bytes());
        }
        for (number, rows) in lists.iter().enumerate() {
            reader.open(&format!("nodes{number}.txt"));
            reader.feed(format!("PS> Get-ClusterNode\nName ID State\n---- -- -----\n{rows}").as_bytes());
        }
        !explain(&reader.finish()).causes.is_empty()
    };
    assert!(has_cause("ELM", &[]) && !has_cause("FIR", &[]));
    assert!(has_cause("FIR", &["OAK  1  Up\nELM  2  Up\nASH  3  Up\nFIR  4  Up\n"]));
    assert!(!has_cause("2", &["OAK  1  Up\nELM  2  Up\n", "ASH  1  Up\nFIR  2  Up\n"]));
}

#[test]
fn a_membership_change_or_lost_route_does_not_rule_out_a_shutdown() {
    let view = "0 INFO  [CORE] Node 1: New View is <ViewChanged joiners=() downers=(2) newView=7(1) oldView=6(1 2)/>";
    assert_tells(&read(&[("A", view)]), &["may have been shut down", "-fell silent"]);
    let route = "0 INFO  [IM] Marking Route from 10.0.0.1:~3343~ to 10.0.0.2:~3343~ as down";
    assert_tells(&read(&[("A", route)]), &["or the other side was not running"]);
}

#[test]
fn a_short_simulated_log_identifies_the_node_that_left() {
    let findings = pasted(
        "00000000.00000000::2026/01/05-00:05:00.000 INFO  [System] N1 is alone in the cluster and has the only vote.\n\
        00000000.00000000::2026/01/05-00:05:20.000 WARN  [System] N1 heard nothing from N2 on Public for 20 s.",
    );
    assert_tells(&findings, &["N2 left the cluster, probably on purpose", "-network"]);
}

#[test]
fn a_node_without_a_network_counts_as_running_despite_its_delayed_removal() {
    let own = "0 ERR   This cluster node has lost all network connectivity\n60 INFO  LOG BEGIN";
    let other = "31 ERR   Cluster node 'A' was removed from the active failover cluster membership";
    assert_tells(&read(&[("A", own), ("B", other)]), &["A ran, but"]);
}

#[test]
fn rapid_moves_to_the_same_node_are_all_reported() {
    let moves = ["N2 to N4", "N4 to N1", "N1 to N4", "N4 to N1"];
    let lines = (0..).zip(moves).map(|(second, it)| {
        format!("00000000.00000000::2026/01/05-00:07:0{second}.000 INFO  [System] SQL1 moved from {it}.\n")
    });
    let story = explain(&pasted(&lines.collect::<String>()));
    let told =
        story.claims.iter().filter_map(|it| it.sentence.split_once("moved, from ")?.1.strip_suffix('.'));
    assert_eq!(Vec::from_iter(told), moves);
}

#[test]
fn an_error_caused_by_a_move_is_not_reported_as_its_cause() {
    let findings = read(&[(
        "OAK",
        "0 INFO  [RCM] rcm::RcmGroup::Move: Bringing group 'shop' offline first...
        0 INFO  [RCM] TransitionToState(shop) Online-->OfflineCallIssued.
        1 ERR   [RES] SQL Server Availability Group <shop>: [hadrag] Lease Thread terminated",
    )]);
    assert_eq!(
        Vec::from_iter(explain(&findings).causes.iter().map(|it| it.root_cause)),
        [RootCause::Planned]
    );
    assert_tells(&findings, &["Lease Thread terminated"]);
}
