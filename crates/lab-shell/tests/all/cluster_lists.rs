//! Lists of groups and owners are as on Windows, or say that they differ.

use crate::gaps::run;

#[test]
fn cluster_exe_lists_groups_in_fixed_columns() {
    assert_eq!(run("(cluster group)[2]").0, ["Group                Node            Status"]);
    assert_eq!(run("cluster /list").1.len(), 1);
}

#[test]
fn owners_are_a_gap_only_where_other_resources_change() {
    let gaps = |rest| run(&format!("Set-ClusterOwnerNode -Resource {rest}")).1.len();
    assert_eq!(gaps("'Cluster Name' HV1"), 1);
    assert_eq!(gaps("'Cluster Name' HV2, HV1"), 0);
    assert_eq!(gaps("'Virtual Machine SQL1' HV1"), 0);
}
