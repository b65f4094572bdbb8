//! Remote blocks, jobs and started programs leave their caller's state alone.

use super::wmi::check;

#[test]
fn a_block_changes_only_its_own_process() {
    check(&[
        (
            r#"$g = 1; $set = { cd C:\Temp; $env:E = 2; $global:g = 3 }; $get = { "$pwd,$env:E,$global:g" }"#,
            "",
        ),
        ("icm HV2 $set; $null = Start-Job $set | Wait-Job; & $get", r"C:\Users\Administrator,,1"),
        ("$s = New-PSSession HV2; icm -Session $s $set; icm -Session $s $get", r"C:\Temp,2,3"),
        (
            "icm HV2 { [Environment]::SetEnvironmentVariable('M', 4, 'Machine') }; icm HV2 { $env:M }; $env:M",
            "4",
        ),
    ]);
}

#[test]
fn a_started_program_acts_and_has_its_own_exit_code() {
    check(&[
        ("$LASTEXITCODE = 7; Start-Process net 'stop clussvc' -Wait; (gsv clussvc).Status", "Stopped"),
        ("(Start-Process net stop, clussvc -Wait -PassThru).ExitCode -ne 0; $LASTEXITCODE", "True|7"),
        ("Start-Process hostname -Wait -RedirectStandardOutput h.txt; gc h.txt", "HV1"),
        ("Start-Process msiexec", "ERROR: The lab cannot start 'msiexec'."),
    ]);
}
