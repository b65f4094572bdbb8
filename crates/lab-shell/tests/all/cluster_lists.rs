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

#[test]
fn a_restart_policy_warns_only_where_other_resources_change() {
    let said = |name| run(&format!("(Get-ClusterResource '{name}').RestartThreshold = 7")).0.concat();
    assert!(said("Cluster Name").contains("share their RestartThreshold"));
    assert_eq!(said("Virtual Machine SQL1"), "");
}

#[test]
fn wmi_lists_preferred_owners_in_their_order() {
    let script = r"Set-ClusterOwnerNode HV2, HV1 -Group SQL1
        (gcim MSCluster_ResourceGroupToPreferredNode -Namespace root\MSCluster).PartComponent.Name";
    assert_eq!(run(script).0, ["HV2", "HV1"]);
}
