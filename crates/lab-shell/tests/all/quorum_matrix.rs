//! `Get-LabQuorumMatrix` in a cluster that is not at rest, or not whole.

use crate::maintenance::assert_says;
use crate::why_witness::SHARE_IN_A_VM;

#[test]
fn quorum_4_the_matrix_counts_no_vote_of_a_witness_that_the_survivors_cannot_reach() {
    let without_path =
        "Use-LabPreset two-node-csv -Era 2022; Invoke-LabFault StoragePathLost HV2; Wait-Lab 2m";
    for lab in [SHARE_IN_A_VM, without_path] {
        assert_says(
            &format!("{lab}; (Get-LabQuorumMatrix)[1, 2].Because"),
            "1 of 3 votes left, 2 needed, and no survivor reaches the witness. 2 of 3 votes left, 2 needed.",
        );
    }
}

#[test]
fn the_matrix_leaves_out_a_guest_that_does_not_go_on_by_itself() {
    for (trouble, up) in [
        ("Invoke-LabFault GuestHung G1", "[G2]"),
        ("Stop-ClusterGroup G1", "[G2]"),
        ("Invoke-LabFault VmPaused G1; Save-VM G1 -ComputerName N1", "[G2]"),
        ("Invoke-LabFault VmPaused G1", "[G1 G2]"),
        ("Move-ClusterVirtualMachineRole G1 N2 -MigrationType Quick -Wait 0", "[G1 G2]"),
    ] {
        let lab = format!("Use-LabPreset three-designs -Era 2022; $null = {trouble}; Wait-Lab 2s");
        assert_says(&format!("{lab}; \"[$((Get-LabQuorumMatrix -Cluster G2)[0].Up)]\""), up);
    }
}

#[test]
fn s2d_p3_a_node_that_returns_during_a_trial_does_not_hide_the_loss_of_the_pool() {
    let lab = "Use-LabPreset s2d -Era 2019; Restart-Computer N2 -Force; Wait-Lab 30s";
    let row =
        "$row = (Get-LabQuorumMatrix)[1]; \"[$($row.Down) $($row.Verdict) $($row.Pool) $($row.Volumes)]\"";
    assert_says(&format!("{lab}; {row}"), "[N1 Alive Dead Dead]");
}
