use super::*;
use crate::events::Fact;

/// Facts as "second writer word name", with commas between them.
fn story(facts: &'static str) -> Story {
    let events = facts.split(',').map(|fact| {
        let words: Vec<_> = fact.split_whitespace().collect();
        let at = Time::default().plus(1000 + words[0].parse::<i64>().unwrap());
        Fact {
            at,
            on: Some(words[1].into()),
            says: words[2],
            about: words.get(3).map(|&name| name.into()),
            ..Fact::default()
        }
    });
    explain(&Findings { events: events.collect(), ..Findings::default() })
}

fn check(facts: &'static str, expected: &str) {
    let story = story(facts);
    let causes: Vec<_> = story
        .causes
        .iter()
        .map(|cause| format!("{:?} {:?} {}", cause.claim.sure, cause.trouble, cause.on.join("+")))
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
fn whole_cluster_falls() {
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
fn repeated_losses_are_one_trouble() {
    check(
        "0 A node-removed B, 200 A node-removed B, 400 A node-removed B, 401 A node-quarantined B",
        "Likely Flapping B; kept",
    );
}

#[test]
fn lowest_layer_that_complains_is_the_cause() {
    check("0 A network-partitioned N, 3 A csv-paused V", "Shown NetworkDown N; kept");
    check("0 A storage-connection-lost, 5 A csv-redirected V", "Shown StoragePath A; kept");
    check("0 A csv-lost V, 1 B csv-lost V, 5 A role-given-up R", "Likely StorageDown V; kept");
    check("0 A resource-failed R, 60 B resource-failed R, 61 B role-given-up R", "Shown RoleFailed R; kept");
    check("0 A switch-missing R, 1 A drain-move-failed R, 2 A drain-failed A", "Shown MoveFailed R; kept");
}

#[test]
fn trouble_that_was_long_over_is_not_the_first_cause() {
    check(
        "0 A link-down, 5 A link-up, 9000 A node-removed B",
        "Likely NodeLost B, Likely NodeCutOff A; kept",
    );
}
