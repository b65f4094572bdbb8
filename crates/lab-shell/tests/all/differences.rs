//! Where a script could get another answer than on Windows, it gets the same or the user is told.

use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_world::preset::Preset;

fn output(script: &str) -> String {
    let (mut shell, mut session) = (Shell::new(), Session::new(Start { preset: Preset::Empty, seed: 1 }));
    shell.run("Use-LabPreset two-node-csv -Era 2022 -Seed 1; Enter-PSSession HV1", &mut session);
    shell.run(script, &mut session).lines().join("|")
}

#[test]
fn a_whole_object_of_windows_brings_one_warning() {
    for (script, count) in [
        ("Get-VM | fl *; Get-ClusterNode | select *", 1),
        ("Get-VM | Export-Csv a.csv", 1),
        ("Get-ClusterNode | ConvertTo-Json", 1),
        ("Get-VM | ConvertTo-Html", 1),
        ("Get-VM | ConvertTo-Html -Property Name", 0),
        ("Get-VM | select Name | ConvertTo-Csv", 0),
        ("Get-VM | Format-Wide", 0),
        ("Get-LabLun | fl *", 0),
    ] {
        assert_eq!(output(script).matches("Windows may have more").count(), count, "{script}");
    }
}

#[test]
fn a_blank_answer_is_a_gap() {
    for script in [
        "Get-VM | ft Name | Export-Csv a.csv",
        r"Test-Path HKLM:\SOFTWARE\Micro*",
        "Resolve-DnsName $env:USERDNSDOMAIN -ErrorAction Ignore",
    ] {
        assert!(output(script).contains("Gap in the lab"), "{script}");
    }
}

#[test]
fn a_job_returns_copies() {
    let script = "$node = Start-Job { Get-ClusterNode HV2 } | Wait-Job | Receive-Job
        (Suspend-ClusterNode HV2).State; $node.State";
    assert_eq!(output(script), "Paused|Up");
}

#[test]
fn a_service_says_that_it_has_the_state_already() {
    let script = "$it = gwmi Win32_Service -ComputerName HV2 | ? Name -eq ClusSvc
        $it.StartService(), $it.StopService(), $it.StopService(), $it.StartService() | % ReturnValue";
    assert_eq!(output(script), "10|0|5|0");
}
