//! Commands and parameters of Windows that the console lacks: why, and what does the same here. What is in no table of
//! this page is taken for a typing error.

pub(crate) mod cluster;
mod host;

use crate::value::same_name;

/// Commands with one reason.
struct Absent {
    names: &'static [&'static str],
    why: &'static str,
}

/// Parameters of a cmdlet with one reason.
struct WithoutParam {
    cmdlet: &'static str,
    names: &'static [&'static str],
    why: &'static str,
}

const fn absent(names: &'static [&'static str], why: &'static str) -> Absent {
    Absent { names, why }
}

const fn without(cmdlet: &'static str, names: &'static [&'static str], why: &'static str) -> WithoutParam {
    WithoutParam { cmdlet, names, why }
}

const COMMANDS: &[Absent] = &[
    // Programs.
    absent(
        &["iscsicpl", "iscsicpl.exe"],
        "It opens a window; Get-IscsiTarget and Connect-IscsiTarget do the same.",
    ),
    absent(
        &["iscsicli", "iscsicli.exe"],
        "The console starts no programs; Get-IscsiTarget and Connect-IscsiTarget do the same.",
    ),
    absent(
        &["diskpart", "diskpart.exe"],
        "The console starts no programs; Set-Disk, Initialize-Disk and New-Partition do the same.",
    ),
    absent(
        &["servermanagercmd", "servermanagercmd.exe"],
        "The console starts no programs; Install-WindowsFeature does the same.",
    ),
    // PowerShell itself.
    absent(
        &["Get-Date", "New-TimeSpan"],
        "The lab has no calendar; Get-LabEvent shows when something happened.",
    ),
    absent(
        &["Write-Verbose", "Write-Debug", "Write-Information", "Write-Progress"],
        "Write-Host writes a line.",
    ),
    absent(&["Read-Host"], "The console cannot prompt for input; put the answer into a variable."),
    absent(
        &[
            "Get-Content",
            "Set-Content",
            "Add-Content",
            "Out-File",
            "New-Item",
            "Copy-Item",
            "Remove-Item",
            "Test-Path",
            "Join-Path",
        ],
        "The console reads and writes no files.",
    ),
    absent(
        &["Export-Csv", "Import-Csv"],
        "The console reads and writes no files; ConvertTo-Csv shows the same text.",
    ),
    absent(&["Out-GridView"], "The console opens no windows; Format-Table shows the same."),
    absent(
        &["New-PSSession", "Get-PSSession", "Remove-PSSession"],
        "Invoke-Command -ComputerName runs something on hosts, and Enter-PSSession enters one.",
    ),
    // Network Load Balancing.
    absent(
        &["New-NlbCluster", "Add-NlbClusterNode", "Get-NlbCluster", "Get-NlbClusterNode"],
        "New-LabService -ComputerName balances a service over several machines; Get-LabService shows it.",
    ),
];

const PARAMETERS: &[WithoutParam] = &[];

/// Why the console lacks a command of Windows, and what does the same.
pub fn command(name: &str) -> Option<&'static str> {
    let is_it = |absent: &&Absent| absent.names.iter().any(|known| same_name(known, name));
    COMMANDS.iter().find(is_it).map(|absent| absent.why).or_else(|| host::command(name)).or_else(|| cluster::command(name))
}

/// Why a cmdlet lacks a parameter that it has in Windows.
pub fn parameter(cmdlet: &str, name: &str) -> Option<&'static str> {
    let is_it = |param: &&WithoutParam| {
        same_name(param.cmdlet, cmdlet) && param.names.iter().any(|known| same_name(known, name))
    };
    PARAMETERS.iter().find(is_it).map(|param| param.why).or_else(|| host::parameter(cmdlet, name)).or_else(|| cluster::parameter(cmdlet, name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cmdlet::{all, find};

    #[test]
    fn nothing_is_called_absent_that_is_there() {
        for name in COMMANDS.iter().flat_map(|absent| absent.names) {
            assert!(find(all(), name).is_none(), "{name}");
        }
        for param in PARAMETERS {
            let cmdlet = find(all(), param.cmdlet).expect("the cmdlet is there");
            for name in param.names {
                assert!(!cmdlet.signature.iter().any(|known| same_name(known.name, name)), "{name}");
            }
        }
    }

    #[test]
    fn what_is_named_as_a_substitute_is_there() {
        let reasons =
            COMMANDS.iter().map(|absent| absent.why).chain(PARAMETERS.iter().map(|param| param.why));
        for word in reasons.flat_map(str::split_whitespace) {
            let word = word.trim_end_matches([',', '.', ';']);
            let is_cmdlet = word.split_once('-').is_some_and(|(verb, noun)| {
                verb.starts_with(char::is_uppercase) && noun.starts_with(char::is_uppercase)
            });
            let is_subject = matches!(word, "Hyper-V" | "Cluster-Aware");
            assert!(!is_cmdlet || is_subject || find(all(), word).is_some(), "{word}");
        }
    }
}
