//! Cmdlets with several targets, of which one fails.

use crate::spaces::{check, lab};

const TWO_NODES: &str = "Use-LabPreset two-node-csv -Era 2022; Enter-PSSession HV1";

#[test]
fn an_error_on_one_target_does_not_stop_the_others() {
    let lab = &mut lab(&format!(
        "{TWO_NODES}; New-VM FAR -ComputerName HV2; $ErrorActionPreference = 'SilentlyContinue'"
    ));
    check(lab, "(Set-VMProcessor SQL1, TEST1 -Count 4 -Passthru).VMName; $Error.Count", "TEST1 1");
    check(lab, "(Restart-VM TEST1, WEB1 -Passthru).Name", "WEB1");
    check(lab, "(Get-VM FAR, WEB1).Name; @(Get-VM FAR).Count", "WEB1 0");
    check(lab, "(Get-Disk 9, 1).Number", "1");
    check(lab, "Stop-LabHost HV2 -TurnOff; (Get-Partition -CimSession HV2, HV1).DiskNumber", "1 2");
}

#[test]
fn error_action_stop_leaves_the_other_targets_alone() {
    let lab = &mut lab(TWO_NODES);
    check(
        lab,
        "try { Set-VMProcessor SQL1, TEST1 -Count 4 -EA Stop } catch { (Get-VM TEST1).ProcessorCount }",
        "1",
    );
    check(
        lab,
        "try { Stop-Computer TYPO, HV2 -EA Stop } catch { Wait-Lab 1m; (Get-ClusterNode HV2).State }",
        "Up",
    );
}

#[test]
fn what_two_patterns_match_is_removed_once() {
    let lab = &mut lab(&format!("{TWO_NODES}; New-NetLbfoTeam T Management; New-VM A"));
    check(lab, "Remove-NetLbfoTeam T, T*; Remove-VM A, A; @(Get-NetLbfoTeam; Get-VM A*).Count", "0");
}
