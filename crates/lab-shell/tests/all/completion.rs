//! What Tab offers, where that takes a look at the lab.

use lab_session::Session;
use lab_shell::Shell;

use crate::support::{empty_lab, two_nodes};

fn console() -> (Shell, Session) {
    let (mut shell, mut session) = (Shell::new(), empty_lab());
    let script = r"Use-LabPreset two-node-csv -Era 2022; Enter-PSSession HV1; $vms = Get-VM; $list = [Collections.ArrayList](1, 2)
        mkdir 'C:\Scripts\My reports'; 1 > C:\Scripts\patch.ps1";
    assert_eq!(shell.run(script, &mut session).error, None);
    (shell, session)
}

#[test]
fn first_candidate_completes_the_line() {
    let (shell, session) = console();
    // `¦` marks the cursor.
    for line in [
        "Get-ClusterNode | Where-Object Stat¦e",
        "Get-ClusterNode | Where-Object State -eq Pa¦used",
        "Get-ClusterGroup | ? State -eq Online | sort Name |\n Select-Object Name, OwnerN¦ode",
        "Get-VM SQL1 | Get-VMNetworkAdapter | Format-Table SwitchN¦ame",
        "Get-ClusterGroup | group OwnerNode | Sort-Object Cou¦nt",
        "Get-ClusterGroup | % { $_.OwnerNode.NodeW¦eight",
        "Get-VM | select @{ n = 'GB'; e = { \"Has $($_.MemoryAs¦signed",
        "(Get-Cluster).SameSubnetT¦hreshold",
        "$vms[0].ProcessorC¦ount",
        "$vms | % { $_.NetworkAdapters | ft MacA¦ddress",
        "foreach ($node in Get-ClusterNode -Cluster $name) {\n  $node.DrainS¦tatus",
        "$role = Get-ClusterGroup SQL1\n$role.Prio¦rity",
        "Stop-ClusterResource 'Cluster N¦ame'",
        r"Get-Content C:\Scr¦ipts\",
        r"Get-ChildItem 'C:\Scripts\M¦y reports\'",
        r"dir C:\ClusterStorage\V¦olume1\",
        r"C:\Scripts\p¦atch.ps1",
    ] {
        let typed = line.split('¦').next().unwrap();
        let found = shell.complete(typed, typed.len(), &session);
        let first = found.candidates.first().map_or("", |it| &it.text);
        assert_eq!([&typed[..found.span.start], first].concat(), line.replace('¦', ""));
    }
}

#[test]
fn completion_offers_only_vms_for_a_migration() {
    let ((shell, session), line) = (console(), "Move-ClusterVirtualMachineRole -Name ");
    let offered = shell.complete(line, line.len(), &session).candidates;
    assert_eq!(offered.iter().map(|it| it.text.as_str()).collect::<Vec<_>>(), ["SQL1", "WEB1", "TEST1"]);
}

#[test]
fn tab_completion_never_runs_a_slow_or_state_changing_cmdlet() {
    let (mut shell, mut session) = console();
    for line in [
        "(Stop-VM SQL1 -Passthru).",
        r"(Remove-Item C:\Scripts\patch.ps1).",
        "($list.Clear()).",
        "(Get-LabQuorumMatrix).",
        "$a = $a; $a.",
    ] {
        assert_eq!(shell.complete(line, line.len(), &session).candidates, [], "{line}");
    }
    let line = "Get-VM ($list.Clear()) | ? { $list.Clear() } | ft St";
    assert!(!shell.complete(line, line.len(), &session).candidates.is_empty());
    assert_eq!(
        shell.run(r"$list.Count; Test-Path C:\Scripts\patch.ps1", &mut session).lines(),
        ["2", "True"]
    );
}

#[test]
fn lab_object_names_are_offered_for_matching_parameters() {
    let session = two_nodes();
    let offered = |text: &str| {
        let completion = Shell::new().complete(text, text.len(), &session);
        completion.candidates.into_iter().map(|candidate| candidate.text).collect::<Vec<_>>()
    };
    assert_eq!(offered("Stop-LabHost h"), ["HV1", "HV2"]);
    assert_eq!(offered("Invoke-LabFault Guest"), ["GuestCrash", "GuestHung"]);
    assert_eq!(offered("Invoke-LabFault GuestCrash -Target W"), ["WEB1", "Witness"]);
    assert_eq!(offered("Disable-LabNetwork "), ["Public", "iSCSI", "Heartbeat", "Management"]);
    assert_eq!(offered("Get-ClusterGroup c"), ["'Cluster Group'", "'Cluster Disk 2'"]);
    assert_eq!(offered("Move-ClusterSharedVolume "), ["'Cluster Disk 2'"]);
    assert_eq!(
        offered("Use-LabPreset "),
        [
            "empty",
            "two-node-csv",
            "cluster",
            "datacenter",
            "guest-cluster",
            "three-designs",
            "cloud",
            "classroom",
            "s2d",
            "two-sites"
        ]
    );
    assert_eq!(offered("Switch-LabBranch "), ["main"]);
    assert_eq!(offered("Install-WindowsFeature F"), ["Failover-Clustering"]);
}
