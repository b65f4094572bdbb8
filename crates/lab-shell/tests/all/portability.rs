//! What a script may do in the lab, but not with the same result on Windows.

use crate::maintenance::assert_says;

#[test]
fn a_list_where_windows_takes_one_value_is_a_gap() {
    assert_says("Install-WindowsFeature Multipath-IO -ComputerName N1, N2", "a list for -ComputerName");
    assert_says("Get-PhysicalDisk -SerialNumber WP0001, WP0002", "a list for -SerialNumber");
}

#[test]
fn a_file_is_told_that_dates_have_no_zone() {
    for line in ["(Get-Date).ToString('o')", "Get-Date -Format HH:mmK", "'{0:o}' -f (Get-Date)"] {
        assert_says(&format!("Set-Content a.ps1 \"{line}\"; ./a.ps1"), "no time zone");
    }
}

#[test]
fn a_file_is_told_where_windows_powershell_reads_json_differently() {
    let file = |line: &str| format!("Set-Content a.ps1 {{ {line} }}.ToString(); ./a.ps1");
    assert_says(&file(r#"'["2026-01-05T00:06:11"]' | ConvertFrom-Json"#), "Reading an ISO date");
    assert_says(&file("'[1, 2]' | ConvertFrom-Json | Measure-Object"), "5.1 pipes the array whole");
}

#[test]
fn an_assignment_to_a_call_fails_only_if_it_runs() {
    assert_says("if ($false) { 'a'.Trim() = 1 }; 'r' + 'an'", "ran");
    assert_says("'a'.Trim() = 1", "does not model the assignment to a call");
}

#[test]
fn a_job_as_text_is_its_type() {
    assert_says("(Start-Job { 1 }).ToString()", "System.Management.Automation.PSRemotingJob");
    assert_says("$j = 1..3 | % { Start-Job { 1 } }; 'at ' + $j.IndexOf((Get-Job)[2])", "at 2");
}
