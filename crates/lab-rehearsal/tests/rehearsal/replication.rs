//! The plan of a collected cluster knows its replication, or says that it does not.

use lab_planner::Report;
use lab_rehearsal::plan::Plan;

use crate::support::{COLLECTOR, files_of, lab_after, read, report_of};

fn collected(preset: &str) -> String {
    let mut lab = lab_after(&format!("Use-LabPreset {preset}"));
    files_of(&mut lab, &["Enter-PSSession HV1", COLLECTOR]).remove(0).1
}

fn plan(inventory: &str) -> Report {
    let findings = read(&[("ClusterInventory.json", inventory)]);
    report_of(&findings, &Plan::of(&findings)).expect("the file describes a cluster")
}

#[test]
fn a_stretch_cluster_loses_no_data_and_survives_a_loss_during_patching() {
    let report = plan(&collected("two-sites -Replication Synchronous"));
    assert_eq!(
        [2, 3].map(|index| report.answers[index].value.as_str()),
        ["No VM stays off", "No data is lost"]
    );
}

#[test]
fn hyper_v_replica_loses_about_one_interval() {
    let loss = plan(&collected("two-sites")).figures.site_loss.expect("the VM is replicated");
    assert!((300..310).contains(&(loss.lost.unwrap().span.as_millis() / 1_000)), "{loss:?}");
}

#[test]
fn only_a_file_that_shows_no_replication_means_that_everything_is_down() {
    let inventory = collected("two-node-csv");
    assert_eq!(plan(&inventory).answers[3].value, "Everything is down");
    assert_eq!(plan(&inventory.replace("ReplicationMode", "Other")).answers[3].value, "Not known");
}
