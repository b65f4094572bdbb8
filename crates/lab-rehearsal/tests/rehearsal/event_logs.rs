//! Stories and replays from short event logs that are written out here.

use lab_import::story::{Harm, explain, incidents};
use lab_shell::Shell;

use crate::support::{assert_has, read, replay_of, text};

#[test]
fn the_node_name_is_read_from_exported_simulated_events() {
    let events = "TimeCreated,MachineName,ProviderName,Id,Message\n\
        2026-01-05T01:06:24Z,N1,Microsoft-Windows-FailoverClustering,1135,The node N3 was removed from the active membership.\n";
    assert_eq!(read(&[("events.csv", events)]).events[0].about.as_deref(), Some("N3"));
}

#[test]
fn a_dead_nodes_vote_counts_as_missing_even_after_its_eviction() {
    let events = "TimeCreated,MachineName,ProviderName,Id,Message
2026-01-05T01:00:00Z,N1,Microsoft-Windows-FailoverClustering,1135,Cluster node 'N3' was removed.
2026-01-05T03:00:00Z,N1,Microsoft-Windows-FailoverClustering,1011,Cluster node N3 has been evicted from the failover cluster.
2026-01-05T06:00:00Z,N1,Microsoft-Windows-FailoverClustering,1135,Cluster node 'N2' was removed.
2026-01-05T06:00:01Z,N1,Microsoft-Windows-FailoverClustering,1177,The Cluster service is shutting down because quorum was lost.
";
    let all = incidents(&read(&[("System.csv", events)]));
    let titles = Vec::from_iter(all.iter().map(|it| it.title.as_str()));
    assert_eq!(titles, ["N3 fell silent. The cluster also lost N2."]);
}

#[test]
fn a_node_that_notices_its_removal_late_may_have_been_paused() {
    let line = |time, text| format!("00000000.00000000::2026/01/05-{time}.000 ERR   [System] {text}\n");
    let removal = "[1135] Cluster node 'G2' was removed from the active failover cluster membership.";
    let waking = "[1006] The cluster service on G2 stopped: the other nodes removed it from the cluster.";
    for time in ["01:00:15", "01:05:00"] {
        let logs = [
            ("G1_cluster.log".to_owned(), line("01:00:00", removal)),
            ("G2_cluster.log".to_owned(), line(time, waking)),
        ];
        let story = text(&explain(&read(&logs)));
        assert_has(&story, "paused or saved");
        assert_has(&story, "logs of its host");
        assert!(!story.contains("6008"), "{story}");
    }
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
    read(&[("nodes.csv", "Name,Id,State,NodeWeight\nA,1,Up,1\nB,2,Up,1\n"), ("events.csv", &rows)])
}

#[test]
fn a_node_that_returns_alone_has_no_quorum() {
    let log = system_log(
        "09:00:00 A asked, 09:00:10 A stopped, 09:01:00 B asked, 09:01:10 B stopped, 09:05:00 B running, 09:05:10 B 1572, 09:06:00 B 1573",
    );
    assert_eq!(incidents(&log)[0].harm, Harm::QuorumLost);
}

#[test]
fn a_replay_resumes_a_node_after_its_failed_drain() {
    let log = system_log(
        "09:00:00 B undrained, 09:01:00 B asked, 09:01:10 B stopped, 09:01:40 B running, 09:02:30 B asked, 09:02:40 B stopped, 09:12:00 B running",
    );
    let mut replay = replay_of(&log);
    assert_eq!(replay.differences, [""; 0]);
    assert_eq!(Shell::new().run("(Get-ClusterNode B).State", &mut replay.session).lines(), ["Up"]);
}

#[test]
fn the_time_of_a_crash_is_not_taken_from_an_earlier_start_of_another_node() {
    assert_has(&replay_of(&system_log("09:00:00 A running, 14:00:00 B crashed")).differences[0], " 13:58:00");
}
