use super::*;
use crate::events::Fact;

/// Facts as "second writer word name", with commas between them.
fn findings(facts: &'static str, start: i64) -> Findings {
    let events = facts.split(',').map(|fact| {
        let words: Vec<_> = fact.split_whitespace().collect();
        let at = Time::default().plus(start + words[0].parse::<i64>().unwrap());
        Fact {
            at,
            on: Some(words[1].into()),
            says: FactKind::named(words[2]).unwrap(),
            about: words.get(3).map(|&name| name.into()),
            ..Fact::default()
        }
    });
    Findings { events: events.collect(), ..Findings::default() }
}

fn story(facts: &'static str) -> Story {
    explain(&findings(facts, 1000))
}

/// Facts without a date are always one incident.
fn dated(facts: &'static str) -> Findings {
    findings(facts, 1_800_000_000)
}

fn check(facts: &'static str, expected: &str) {
    let story = story(facts);
    let causes: Vec<_> = story
        .causes
        .iter()
        .map(|cause| format!("{:?} {:?} {}", cause.claim.confidence, cause.root_cause, cause.on.join("+")))
        .collect();
    let quorum = story.quorum_kept.map_or("open", |kept| if kept { "kept" } else { "lost" });
    assert_eq!(format!("{}; {quorum}", causes.join(", ")), expected, "{facts}");
    assert!(story.claims.iter().all(|claim| !claim.facts.is_empty()));
}

#[test]
fn only_a_nodes_own_log_proves_why_it_left() {
    check("0 A node-removed B, 1 A csv-paused V", "Likely NodeLost B; kept");
    check("0 A node-removed B, 300 B restarted-unexpectedly", "Shown PowerLost B; kept");
    check("0 B restart-asked, 40 A node-removed B", "Likely Planned B; kept");
    check(
        "0 B link-down, 9 B quorum-lost-here, 900 B restarted-unexpectedly",
        "Shown NodeCutOff B, Shown PowerLost B; open",
    );
    check("0 B service-crashed, 1 A node-removed B", "Shown ServiceEnded B; kept");
    check("0 B restart-asked, 9 B service-stopped, 200 B joined-here", "Shown Planned B; kept");
}

#[test]
fn node_that_removes_the_others_and_loses_quorum_is_the_one_cut_off() {
    check(
        "0 C node-removed A, 0 C node-removed B, 4 C quorum-lost-here, 5 C service-crashed, 99 C joined-here",
        "Likely NodeCutOff C; kept",
    );
    check(
        "0 B link-down, 9 A node-removed B, 9 B node-removed A, 14 B quorum-lost-here",
        "Shown NodeCutOff B; kept",
    );
}

#[test]
fn an_outage_of_the_whole_cluster_is_reported() {
    check(
        "0 A node-removed B, 0 B node-removed A, 5 A quorum-lost-here, 5 B quorum-lost-here",
        "Likely NetworkDown A+B; lost",
    );
    check(
        "0 A node-removed B, 0 A node-removed C, 5 A quorum-lost-here, 900 A cluster-formed",
        "Likely NodeLost B, Likely NodeLost C; lost",
    );
    let night = "0 A witness-unhealthy W, 9000 A node-removed B, 9005 A quorum-lost-here";
    check(night, "Shown WitnessLost W, Likely NodeLost B; lost");
    assert!(story(night).claims.iter().any(|claim| claim.sentence.starts_with("A had 1 of 3 votes")));
}

#[test]
fn failure_to_form_is_no_loss_of_quorum_if_another_node_ran_through_it() {
    let kept = |facts| story(facts).quorum_kept;
    assert_eq!(kept("0 B form-failed, 9 A node-joined B"), Some(true));
    assert_eq!(kept("0 B form-failed, 9 A node-removed C"), Some(true));
    for facts in [
        "0 A node-removed C, 9 B form-failed",
        "0 B form-failed, 900 A node-joined B",
        "0 B form-failed, 5 A service-running, 9 A node-joined B",
        "0 A form-failed, 1 B form-failed, 9 A node-joined B",
        "0 B form-failed, 9 A node-removed C, 12 A service-stopped",
        "0 B form-failed, 9 A node-joined B, 600 B form-failed",
    ] {
        assert_ne!(kept(facts), Some(true), "{facts}");
    }
}

#[test]
fn repeated_node_losses_are_one_cause() {
    check(
        "0 A node-removed B, 200 A node-removed B, 400 A node-removed B, 401 A node-quarantined B",
        "Likely Flapping B; kept",
    );
}

#[test]
fn the_lowest_layer_with_errors_is_the_cause() {
    check("0 A network-partitioned N, 3 A csv-paused V", "Shown NetworkDown N; kept");
    check("0 A storage-connection-lost, 5 A csv-redirected V", "Shown StoragePath A; kept");
    check("0 A csv-lost V, 1 B csv-lost V, 5 A role-given-up R", "Likely StorageDown V; kept");
    check("0 A resource-failed R, 60 B resource-failed R, 61 B role-given-up R", "Shown RoleFailed R; kept");
    check("0 A switch-missing R, 1 A drain-move-failed R, 2 A drain-failed A", "Shown MoveFailed R; kept");
}

#[test]
fn a_fault_resolved_long_before_is_not_the_first_cause() {
    check(
        "0 A link-down, 5 A link-up, 9000 A node-removed B",
        "Likely NodeLost B, Likely NodeCutOff A; kept",
    );
}

#[test]
fn a_resolved_fault_is_not_part_of_a_later_failure() {
    let harms = |facts| Vec::from_iter(incidents(&dated(facts)).iter().map(|it| it.harm));
    let restart = "0 B service-stopped, 0 B restart-asked, 70 B service-running, 9000 A node-removed B";
    assert_eq!(harms(restart), [Harm::NodeLost, Harm::Planned]);
    assert_eq!(harms("0 A role-moving R, 9000 A resource-failed R"), [Harm::RoleFailed, Harm::Planned]);
    let two =
        "0 A node-removed B, 1 A csv-paused V, 99 B joined-here, 9000 A node-removed C, 9001 A csv-paused V";
    assert_eq!(harms(two), [Harm::NodeLost; 2]);
    assert_eq!(harms("0 A node-removed B, 99 B joined-here, 9000 A node-removed B").len(), 1);
    let still_out = "0 B restart-asked, 9 B service-stopped, 9000 A node-removed C, 9005 A quorum-lost-here";
    assert_eq!(harms(still_out).len(), 1);
}

#[test]
fn a_finished_restart_is_not_blamed_for_a_loss_minutes_later() {
    let other = "0 B restart-asked, 9 B service-stopped, 70 B service-running, 900 A node-removed C";
    check(other, "Likely NodeLost C, Shown Planned B; kept");
    assert!(story(other).claims.iter().any(|it| it.sentence.contains("service started again")));
    let same = "0 B restart-asked, 9 B service-stopped, 70 B service-running, 900 A node-removed B";
    check(same, "Likely NodeLost B, Shown Planned B; kept");
}

#[test]
fn a_role_move_before_the_root_cause_is_marked_as_earlier() {
    let story = explain(&dated("0 A role-moving R, 140 A node-removed B, 150 A role-moving S"));
    let earlier = story.claims.iter().filter(|it| it.sentence.contains("before the first sign"));
    assert_eq!(Vec::from_iter(earlier.map(|it| it.facts[0])), [0]);
}

#[test]
fn a_dead_node_does_not_explain_a_lost_witness() {
    check(
        "0 B node-removed A, 5 B witness-not-won W, 10 B quorum-lost-here, 1200 A restarted-unexpectedly",
        "Shown PowerLost A, Likely WitnessLost W; lost",
    );
    check("0 B node-removed A, 1 B witness-unhealthy W, 9 B witness-won B", "Likely NodeLost A; kept");
}

/// All that the worst incident says has the phrase, or lacks it if it begins with `-`.
#[track_caller]
fn assert_says(findings: &Findings, phrase: &str) {
    let told = format!("{} {:?}", incidents(findings)[0].title, explain(findings));
    assert_ne!(told.contains(phrase.trim_start_matches('-')), phrase.starts_with('-'), "{told}");
}

#[test]
fn a_partitioned_network_is_not_reported_as_down_when_another_network_is() {
    assert_says(&dated("0 A network-down N, 1 A network-partitioned M"), "were down or split.");
    assert_says(&dated("0 A network-down N, 1 A network-down M"), "no node could use them");
}

#[test]
fn a_missing_switch_explains_only_its_own_vm() {
    assert_says(&dated("0 A switch-missing R, 600 A migration-failed S"), "switch of R is missing");
}

#[test]
fn a_volume_loss_is_not_attributed_to_another_host() {
    assert_says(&dated("0 A csv-lost V, 600 B csv-lost W"), "A and B lost at least one of V and W");
    assert_says(&dated("0 A csv-lost V, 0 A csv-lost W, 1 B csv-lost V, 1 B csv-lost W"), "lost V and W");
}

#[test]
fn recovery_of_another_adapter_or_volume_does_not_end_a_fault() {
    let ends = [
        "0 B link-down X, 20 B link-up Y, 90 B link-up X",
        "0 B link-down X, 9 A node-removed B, 20 B link-up Y, 90 B link-up X",
        "0 A csv-redirected V, 1 A csv-redirected W, 20 A csv-normal W, 90 A csv-normal V",
    ];
    assert_eq!(ends.map(|it| story(it).causes[0].until), [Some(Time::default().plus(1090)); 3]);
}

#[test]
fn the_restart_time_of_one_node_is_not_used_for_the_loss_of_another() {
    assert_says(&dated("0 A node-removed B, 2 C restarted-unexpectedly"), "-at the same time");
    assert_says(&dated("0 C restarted-unexpectedly, 2 B service-crashed"), "-So did B");
}

#[test]
fn a_link_that_had_come_back_does_not_prove_a_later_loss() {
    check("0 B link-down, 1 B link-up, 55 A node-removed B", "Likely NodeCutOff B, Likely NodeLost B; kept");
}

#[test]
fn an_error_from_before_a_recovery_is_not_the_reason_of_a_failure() {
    assert_says(
        &dated("0 A resource-error R, 10 A resource-online R, 100 A resource-failed R"),
        "do not give a reason",
    );
}

#[test]
fn the_witness_goes_to_the_node_that_won_it_at_the_loss() {
    let story = story("0 A witness-won A, 600 B node-removed A, 605 B witness-won B");
    assert_eq!(story.quorum.witness.as_deref(), Some("B"));
}

#[test]
fn a_drain_is_not_complete_until_that_is_logged() {
    assert_says(
        &dated("0 A node-paused A, 60 A node-removed B, 300 A node-drained A"),
        "A was being drained when B left",
    );
}

#[test]
fn a_node_that_was_off_is_not_evidence_that_quorum_was_kept() {
    check("0 B restarted-unexpectedly, 9 B service-running", "Shown PowerLost B; open");
    check("0 B restarted-unexpectedly, 9 B joined-here", "Shown PowerLost B; kept");
    assert_says(&dated("0 A node-removed B"), "no node reports losing it in these files");
}

#[test]
fn a_role_on_a_node_without_a_log_may_have_kept_running() {
    let mut findings = dated("0 A node-removed B, 1 A role-taken R, 5 A quorum-lost-here");
    findings.events[1].from = Some("B".into());
    assert_says(&findings, "R stopped or stayed on B");
}

#[test]
fn a_missing_resume_event_does_not_prove_that_a_node_stayed_paused() {
    check(
        "0 A node-paused A, 9 A node-drained A, 60 A node-removed B, 300 A shutdown-in-order A",
        "Likely NodeLost B, Likely Planned A; open",
    );
}

#[test]
fn a_recurring_fault_ends_at_its_last_recovery() {
    for facts in [
        "0 A csv-redirected V, 5 A csv-normal V, 20 A csv-redirected V, 90 A csv-normal V",
        "0 A storage-connection-lost, 5 A storage-connection-back, 20 A storage-connection-lost, 90 A storage-connection-back",
        "0 A link-down L, 5 A link-up L, 20 A link-down L, 90 A link-up L",
        "0 A witness-unhealthy W, 5 A witness-won, 20 A witness-unhealthy W, 90 A witness-won",
    ] {
        assert_eq!(story(facts).causes[0].until, Some(Time::default().plus(1090)), "{facts}");
        assert_eq!(story(facts.rsplit_once(',').unwrap().0).causes[0].until, None, "{facts}");
    }
}

#[test]
fn a_later_drain_does_not_explain_a_failed_move() {
    let has_reason = |facts| {
        let first = story(facts).causes.into_iter().find(|it| it.root_cause == RootCause::MoveFailed);
        first.unwrap().claim.sentence.contains("no target")
    };
    assert!(has_reason("0 B node-paused B, 5 A node-paused A, 9 A move-failed R, 600 A drain-failed A"));
    assert!(!has_reason("0 B node-paused B, 9 B move-failed R, 3000 A drain-failed A"));
    assert!(!has_reason("0 B node-paused B, 9 B move-failed R, 30 A node-paused A, 31 A drain-failed A"));
}

#[test]
fn a_partition_is_said_to_affect_all_nodes_only_if_the_files_list_them() {
    let story = story(
        "0 A heartbeats-missed B, 0 B heartbeats-missed C, 0 C heartbeats-missed A,
        1 A node-removed B, 1 A node-removed C, 1 B node-removed A, 1 B node-removed C, 1 C node-removed A,
        1 C node-removed B, 2 A quorum-lost-here, 2 B quorum-lost-here, 2 C quorum-lost-here",
    );
    assert!(
        story.causes[0].claim.sentence.contains("A, B and C were running, but none"),
        "{:?}",
        story.causes
    );
}

#[test]
fn events_before_the_cause_are_reported_last() {
    let story = explain(&dated(
        "0 A node-paused C, 9 A node-resumed C, 100 A heartbeats-missed B, 101 A node-removed B",
    ));
    let order: Vec<_> = story.claims.iter().map(Claim::is_before_cause).collect();
    assert!(order.is_sorted() && order.contains(&true) && order.contains(&false), "{story:#?}");
}

#[test]
fn an_outage_after_stable_running_is_new_but_a_failed_start_is_not() {
    for (facts, outages) in [
        ("0 B restarted-unexpectedly, 30 B service-running, 900 A node-removed B", 2),
        ("0 B restarted-unexpectedly, 30 B service-running, 900 B service-crashed", 2),
        ("0 B service-crashed, 60 B service-running, 900 B service-error, 900 B service-crashed", 2),
        ("0 B service-crashed, 60 B service-running, 900 B quorum-lost-here", 2),
        ("0 B restarted-unexpectedly, 30 B service-running, 90 B service-crashed", 1),
        ("0 B service-crashed, 60 B service-running, 99 B join-failed, 900 B service-crashed", 1),
        ("0 B service-crashed, 60 B service-running, 900 B service-crashed, 900 B form-failed", 1),
        ("0 B service-crashed, 60 B service-running, 61 B node-quarantined, 900 B service-crashed", 1),
    ] {
        let mut findings = dated(facts);
        findings.events.iter_mut().for_each(|it| it.id = (it.is(FactKind::ServiceRunning)).then_some(7036));
        assert_eq!(explain(&findings).left.iter().filter(|it| it.node == "B").count(), outages, "{facts}");
    }
}

#[test]
fn a_restart_just_before_a_failure_is_reported_without_a_logged_departure() {
    let tellings = |facts| {
        story(facts).causes.iter().filter(|it| it.claim.sentence.contains("A had been asked")).count()
    };
    assert_eq!(tellings("0 A restart-asked, 20 B csv-paused V, 70 C node-removed B"), 1);
    assert_eq!(tellings("0 A restart-asked, 10 A joined-here, 20 B csv-paused V"), 0);
    assert_eq!(tellings("0 A restart-asked, 900 B csv-paused V"), 0);
    assert_eq!(tellings("0 B csv-paused V, 20 A restart-asked"), 0);
}
