use crate::story::{explain, incidents};
use crate::{Findings, Reader};

const VIEW: &str = "INFO  [CORE] Node 2: New View is <ViewChanged joiners=() downers=(1) newView=907(2) oldView=806(1 2) joiner=false form=false/>";
const LOSS: &str = "1135,Cluster node 'OAK' was removed from the active failover cluster membership.";
const FAILURE: &str = "1069,Cluster resource 'Till' in clustered role 'Till' failed.";

fn read(files: &[(&str, String)]) -> Findings {
    let mut reader = Reader::default();
    for (name, text) in files {
        reader.open(name);
        reader.feed(text.as_bytes());
    }
    reader.finish()
}

/// ELM sees OAK go at each of the times.
fn log(head: &str, times: &[&str]) -> (&'static str, String) {
    let lines = times.iter().map(|at| format!("00000a10.00000c24::{at}.744 {VIEW}\n"));
    ("ELM_cluster.log", head.to_owned() + &String::from_iter(lines))
}

fn head(offset: i64, clock: &str) -> String {
    format!(
        "[=== Cluster ===]\nthe time zone offset of this machine is {offset} minutes\nThe logs were generated using {clock}\n"
    )
}

fn export(writer: &str, events: &[(&str, &str)]) -> (&'static str, String) {
    let rows = events
        .iter()
        .map(|(at, event)| format!("{at},{writer},Microsoft-Windows-FailoverClustering,{event}\n"));
    ("events.csv", "TimeCreated,MachineName,ProviderName,Id,Message\n".to_owned() + &String::from_iter(rows))
}

fn times(findings: &Findings) -> Vec<String> {
    findings.events.iter().map(|it| it.at.spoken()).collect()
}

#[test]
fn a_failure_logged_in_two_time_zones_is_one_incident() {
    for local in ["05:42:16", "03:42:17", "09:12:16", "00:42:16"] {
        let events = || export("ELM", &[(&format!("2026-06-14 {local}"), LOSS)]);
        let utc = export("ASH", &[("2026-06-14T03:42:16Z", LOSS)]);
        for files in [[log("", &["2026/06/14-03:42:16"]), events()], [events(), utc]] {
            let findings = read(&files);
            assert!(times(&findings).iter().all(|it| it.starts_with("2026-06-14 03:42:1")), "{local}");
            assert_eq!((incidents(&findings).len(), explain(&findings).left.len()), (1, 1), "{local}");
        }
    }
}

#[test]
fn events_pasted_into_a_log_get_their_own_clock_offset() {
    let event = "TimeCreated : 2026-06-14 05:42:16\nId          : 1135\nMessage     : Cluster node 'OAK' was removed\n";
    let findings = read(&[("paste", log("", &["2026/06/14-03:42:16"]).1 + "\n" + event)]);
    assert_eq!(times(&findings), ["2026-06-14 03:42:16"; 2]);
}

#[test]
fn a_clock_offset_also_applies_to_unmatched_events_and_files() {
    let findings = read(&[
        export("ASH", &[("2026-06-15 07:00:00", FAILURE)]),
        export("ELM", &[("2026-06-14 05:42:16", LOSS), ("2026-06-14 05:43:00", FAILURE)]),
        log(&head(0, "UTC"), &["2026/06/14-03:42:16"]),
    ]);
    assert_eq!(times(&findings)[2..], ["2026-06-14 03:43:00 UTC", "2026-06-15 05:00:00 UTC"]);
}

#[test]
fn files_whose_clocks_cannot_be_aligned_give_separate_incidents() {
    let findings =
        read(&[log("", &["2026/06/14-03:42:16"]), export("ELM", &[("2026-06-14 03:42:50", FAILURE)])]);
    let all = incidents(&findings);
    assert_eq!(Vec::from_iter(all.iter().map(|it| &it.facts[..])), [[0], [1]]);
    assert!(all[0].story(&findings).missing.iter().any(|it| it.contains("events.csv")));
}

#[test]
fn summer_and_winter_time_get_separate_offsets() {
    let in_utc = ["2026-07-01 10:00:05 UTC", "2026-12-01 10:00:05 UTC"];
    let utc_log = log(&head(-60, "UTC"), &["2026/07/01-10:00:05", "2026/12/01-10:00:05"]);
    let local_log = || log(&head(-60, "local time"), &["2026/07/01-12:00:05", "2026/12/01-11:00:05"]);
    let local_events = export("ELM", &[("2026-07-01 12:00:05", LOSS), ("2026-12-01 11:00:05", LOSS)]);
    let utc_events = export("ELM", &[("2026-07-01T10:00:05Z", LOSS)]);
    for files in [[utc_log, local_events], [local_log(), utc_events]] {
        let mut times = times(&read(&files));
        times.dedup();
        assert_eq!(times, in_utc);
    }
    assert_eq!(times(&read(&[local_log()])), ["2026-07-01 12:00:05", "2026-12-01 11:00:05"]);
}

#[test]
fn a_header_offset_applies_only_since_the_last_daylight_saving_change() {
    let events = || export("ELM", &[("2026-10-20 12:00:00", FAILURE), ("2026-10-26 12:00:00", FAILURE)]);
    let with_offset = |offset| times(&read(&[log(&head(offset, "UTC"), &["2026/10/28-09:00:00"]), events()]));
    assert_eq!(with_offset(-60)[..2], ["2026-10-20 12:00:00", "2026-10-26 11:00:00 UTC"]);
    assert_eq!(with_offset(240)[..2], ["2026-10-20 16:00:00 UTC", "2026-10-26 16:00:00 UTC"]);
}

#[test]
fn events_that_repeat_on_each_node_in_turn_do_not_align_clocks() {
    let findings = read(&[
        export("ELM", &[("2026-06-14 02:00:00", FAILURE), ("2026-06-14 02:10:00", LOSS)]),
        export(
            "OAK",
            &[("2026-06-14 03:00:00", FAILURE), ("2026-06-14 03:10:00", &LOSS.replace("OAK", "ELM"))],
        ),
    ]);
    assert_eq!(times(&findings)[2..], ["2026-06-14 03:00:00", "2026-06-14 03:10:00"]);
}

#[test]
fn an_ambiguous_offset_is_not_used() {
    let hourly = log("", &["2026/06/14-03:42:16", "2026/06/14-04:42:16"]);
    let findings = read(&[hourly, export("ELM", &[("2026-06-14 06:42:16", LOSS)])]);
    assert_eq!(Vec::from_iter(findings.events.iter().map(|it| it.timeline)), [0, 0, 1]);
}
