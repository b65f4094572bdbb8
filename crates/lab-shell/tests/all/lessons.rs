//! The scripts of the format `lesson 1` keep their results.

use lab_shell::convert_lesson_script;

use crate::support::Console;

const ON_A_HOST: &str = "Use-LabPreset two-node-csv -Era 2022; Enter-PSSession HV1";

/// Compares the output of a script as it is, and as a lesson in the first format.
#[track_caller]
fn check(start: &str, script: &str, today: &str, converted: &str) {
    let output = |script: &str| {
        Console::after(&format!("$LabAccessPreference = 'Direct'; {start}")).run(script).join(", ")
    };
    assert_eq!([output(script), output(&convert_lesson_script(script))], [today, converted]);
}

#[test]
fn in_old_lessons_the_system_disk_is_listed_only_on_request() {
    check(ON_A_HOST, "(Get-Disk).Number; (Get-Disk 0).Number", "0, 1, 2, 0", "1, 2, 0");
    check(ON_A_HOST, "(Get-Partition).DiskNumber", "0, 0, 0, 1, 2", "1, 2");
    let volumes = "(Invoke-Command HV1 { Get-Volume }).DiskNumber; (Get-Volume C).DiskNumber";
    check(ON_A_HOST, volumes, "0, 1, 2, 0", "1, 2, 0");
}

#[test]
fn in_old_lessons_a_plain_switch_has_no_virtual_adapter() {
    check(ON_A_HOST, "(Get-NetAdapter).Count", "5", "4");
    let holder = "(Get-NetIPAddress | Where-Object IPAddress -eq 10.0.1.11).InterfaceAlias";
    check(ON_A_HOST, holder, "vEthernet (Public Virtual Network)", "Public");
    let holder = "(Get-NetIPConfiguration).InterfaceAlias -like '*Public*'";
    check(ON_A_HOST, holder, "vEthernet (Public Virtual Network)", "Public");
}

#[test]
fn in_old_lessons_vms_are_listed_oldest_first() {
    check(
        ON_A_HOST,
        "$null = New-VM APP1; (Get-VM).Name",
        "APP1, SQL1, TEST1, WEB1",
        "SQL1, WEB1, TEST1, APP1",
    );
}

#[test]
fn in_old_lessons_a_node_has_one_primordial_pool() {
    check(
        "Use-LabPreset s2d; Enter-PSSession N1",
        "(Get-StoragePool).IsPrimordial",
        "True, True, False",
        "True, False",
    );
}

#[test]
fn in_old_lessons_installing_mpio_claims_iscsi_disks() {
    let script =
        "$null = Install-WindowsFeature Multipath-IO 3>$null; (Get-MSDSMAutomaticClaimSettings).iSCSI";
    check("New-LabHost HV1; Enter-PSSession HV1", script, "False", "True");
}

#[test]
fn in_old_lessons_storage_tests_are_canceled_without_a_lun() {
    let script = "(Test-Cluster HV1, HV2 3>$null).Results.Result -contains 'Canceled'";
    check(
        "Use-LabPreset classroom -Servers HV1, HV2; icm HV1, HV2 { Install-WindowsFeature Failover-Clustering }",
        script,
        "False",
        "True",
    );
}
