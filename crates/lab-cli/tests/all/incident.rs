//! `wolfpack incident`.

use serde_json::{Value, json};

use crate::program::{script, wolfpack};
use crate::text;

/// The last line that the command prints.
#[track_caller]
fn last_line(words: &[&str]) -> String {
    let output = wolfpack(&[&["incident"], words].concat());
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    text(&output.stdout).lines().last().unwrap_or_default().to_owned()
}

#[track_caller]
fn json_of(words: &[&str]) -> Value {
    serde_json::from_str(&last_line(&[words, &["--json"]].concat())).expect("it is JSON")
}

/// Saves the reference repair of this incident.
fn solution_file(name: &str, incident: &[&str]) -> String {
    script(name, json_of(&[&["show"], incident].concat())["Solution"].as_str().expect("it is a script"))
}

fn reached(results: &Value) -> Value {
    json!(["Diagnosed", "Restored", "Lasts", "Harm"].map(|key| &results[key]))
}

#[test]
fn the_solution_of_the_trainers_copy_reaches_every_result_from_a_seed_and_from_its_link() {
    let file = solution_file("incident-4711.ps1", &["4711"]);
    let results = json_of(&["play", "4711", &file]);
    assert_eq!(reached(&results), json!([true, true, true, []]));
    assert_eq!(results["AffectedSeconds"].as_u64().map(|it| it + 900), results["ParSeconds"].as_u64());
    assert_eq!(json_of(&["play", &last_line(&["link", "4711"]), &file]), results);
}

#[test]
fn a_script_cannot_read_the_truth() {
    let output = wolfpack(&["incident", "play", "1", &script("incident-peek.ps1", "Get-LabFault"), "--json"]);
    assert!(text(&output.stderr).contains("Get-LabFault is not available"), "{}", text(&output.stderr));
    let results: Value = serde_json::from_slice(&output.stdout).expect("it is JSON");
    assert_eq!(reached(&results), json!([false, false, false, []]));
}

#[test]
fn a_drill_plants_its_cause_in_a_described_cluster() {
    let drill = ["7", "--hosts", "3", "--vms", "6x8GB", "--cause", "cluster-port"];
    let target = json_of(&[&["show"], &drill[..]].concat())["Target"].take();
    assert!(["HV1", "HV2", "HV3"].map(Value::from).contains(&target), "{target}");
    let file = solution_file("incident-drill.ps1", &drill);
    assert_eq!(
        reached(&json_of(&[&["play", "7", &file], &drill[1..]].concat())),
        json!([true, true, true, []])
    );
}

#[test]
fn a_seed_out_of_range_is_refused_with_the_range() {
    for seed in ["0", "4294967296"] {
        let output = wolfpack(&["incident", "show", seed]);
        assert_eq!(output.status.code(), Some(2));
        assert!(text(&output.stderr).contains("from 1 to 4294967295"), "{}", text(&output.stderr));
    }
}

#[test]
fn the_example_cause_of_the_manual_passes_its_test() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/scripts/node-paused.cause.md");
    let line = last_line(&["test", file]);
    assert!(line.contains("ok (fair on 6 of 6 clusters"), "{line}");
}
