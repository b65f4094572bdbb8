//! Faults with the same first symptom, and the commands of Windows that tell them apart.

use crate::support::Console;

const START: &str =
    r"Use-LabPreset two-node-csv -Era 2022; Set-ClusterQuorum -FileShareWitness \\FS1\Witness";

/// What went wrong, a command, and words that its output has after this cause alone among those of its symptom.
type Cause = (&'static str, &'static str, &'static str);

const HV2_SYSTEM: &str = "Get-WinEvent System -ComputerName HV2 | ForEach-Object { \"Event $($_.Id).\" }";
const MESSAGES: &str = "'HV1', 'HV2' | ForEach-Object { Get-WinEvent System, *Hyper-V* -ComputerName $_ } | ForEach-Object Message";
const CLUSTER_LOG: &str = "(Get-ClusterLog).Content";
const DIRECTION: &str = "$it = Get-NetAdapterStatistics Heartbeat -CimSession HV2; \"Sent minus received: $([Math]::Sign($it.SentBytes - $it.ReceivedBytes))\"";

/// Each command's words must appear after its own cause, and after none of the others. `then` provokes the symptom.
#[track_caller]
fn assert_told_apart(then: &str, causes: &[Cause]) {
    let mut labs = Vec::from_iter(causes.iter().map(|(cause, ..)| {
        let mut console = Console::after(&format!("{START}; {cause}"));
        console.shell.set_blind(true);
        console.run(&format!("Wait-Lab 8m; {then}"));
        console
    }));
    for (at, (cause, command, words)) in causes.iter().enumerate() {
        let shows = |console: &mut Console| console.run(command).iter().any(|line| line.contains(words));
        let showing =
            Vec::from_iter((0..).zip(&mut labs).filter_map(|(at, lab): (usize, _)| shows(lab).then_some(at)));
        assert_eq!(showing, [at], "{cause}");
    }
}

#[test]
fn a_node_drops_out() {
    let port = "Test-NetConnection HV2 -Port 3343 -WarningAction Ignore | ForEach-Object { \"$($_.PingSucceeded) $($_.TcpTestSucceeded)\" }";
    let crash_alone = "$ids = (Get-WinEvent System -ComputerName HV2).Id; (7031 -in $ids) -and (4870 -notin $ids) -and (1135 -notin $ids)";
    assert_told_apart(
        "",
        &[
            ("Invoke-LabFault HostPowerLost HV2; Wait-Lab 1m; Start-LabHost HV2", HV2_SYSTEM, "Event 41."),
            ("Invoke-LabFault NodeHung HV2", HV2_SYSTEM, "Event 4870."),
            ("Invoke-LabFault ClusterServiceKilled HV2", crash_alone, "True"),
            ("Invoke-LabFault ClusterPortBlocked HV2", port, "True False"),
        ],
    );
}

#[test]
fn a_network_has_trouble() {
    let status = "(Get-NetAdapter Heartbeat -CimSession HV1).Status";
    assert_told_apart(
        "",
        &[
            ("Invoke-LabFault NicReceiveLost HV2/Heartbeat", DIRECTION, "received: 1"),
            ("Invoke-LabFault NicSendLost HV2/Heartbeat", DIRECTION, "received: -1"),
            ("Disable-LabNic HV2 Heartbeat", HV2_SYSTEM, "Event 27."),
            ("Invoke-LabFault NetworkDown Heartbeat", status, "Disconnected"),
        ],
    );
}

#[test]
fn the_witness_fails() {
    assert_told_apart(
        "",
        &[
            ("Invoke-LabFault WitnessLost", CLUSTER_LOG, "returned 53."),
            ("Invoke-LabFault WitnessAccessDenied CLUSTER1", CLUSTER_LOG, "returned 5."),
            ("Invoke-LabFault NameDeleted CLUSTER1", CLUSTER_LOG, "returned 1326."),
        ],
    );
}

#[test]
fn the_cluster_name_fails() {
    let deleted = "Get-ADObject -Filter 'isDeleted -eq $true' -IncludeDeletedObjects";
    assert_told_apart(
        "",
        &[
            ("Invoke-LabFault NameDeleted CLUSTER1", deleted, "CLUSTER1"),
            ("Invoke-LabFault DnsDenied CLUSTER1", MESSAGES, "secure DNS Zone was denied"),
            ("Invoke-LabFault DuplicateAddress CLUSTER1", MESSAGES, "duplicate IP address"),
            (
                "Invoke-LabFault DirectoryDown CLUSTER1",
                "Invoke-Command HV1 { nltest /sc_query:lab }",
                "NO_LOGON_SERVERS",
            ),
        ],
    );
}

#[test]
fn storage_stalls() {
    let portals = "\"$(Invoke-Command HV1, HV2 { Test-Connection 10.0.2.1 -Count 1 -Quiet }) $((Get-NetAdapter iSCSI -CimSession HV1).Status)\"";
    let full_pool = r"New-LabLun ARRAY1 -Name Thin -Size 1TB -Thin; Grant-LabLun Thin -To HV1, HV2
        New-LabIscsiTarget ARRAY1 -Lun Thin -AllowMultipleConnections
        'HV1', 'HV2' | % { Connect-IscsiTarget iqn.2009-10.lab.wolfpack:array1-thin -IsPersistent $true -CimSession $_ }
        Invoke-Command HV1 { Set-Disk 3 -IsOffline $false; Initialize-Disk 3; New-Partition 3 -UseMaximumSize -DriveLetter T | Format-Volume }
        Add-ClusterDisk Thin | Add-ClusterSharedVolume
        New-VM APP1 512MB -Path C:\ClusterStorage\Volume2 -NoVHD -ComputerName HV1
        Add-ClusterVirtualMachineRole APP1; Start-ClusterGroup APP1
        Set-LabVMDiskLoad APP1 80Mbps; Invoke-LabFault PoolFull ARRAY1";
    assert_told_apart(
        "",
        &[
            ("Invoke-LabFault StoragePathLost HV2", portals, "True False Up"),
            ("Invoke-LabFault ArrayDown ARRAY1", portals, "False False Up"),
            ("Invoke-LabFault NetworkDown iSCSI", portals, "False False Disconnected"),
            (full_pool, MESSAGES, "provisioning permanent resource exhaustion"),
        ],
    );
}

#[test]
fn a_vm_does_not_move() {
    assert_told_apart(
        "Move-ClusterVirtualMachineRole SQL1 -Node HV2",
        &[
            ("Invoke-LabFault LogonRightRemoved HV2", MESSAGES, "0x80070569"),
            ("Invoke-LabFault DiskAccessDenied SQL1", MESSAGES, "SQL1.vhd'. Access is denied. (0x80070005)"),
            ("Invoke-LabFault DirectoryDown CLUSTER1", MESSAGES, "0x8007051F"),
            ("Invoke-LabFault NameDeleted CLUSTER1", MESSAGES, "0x8007052E"),
            (
                "Invoke-LabFault BackupRunning SQL1",
                "Invoke-Command HV1 { vssadmin list writers }",
                "Waiting for completion",
            ),
            (
                "Get-VMSwitch -ComputerName HV2 | Rename-VMSwitch -NewName Other",
                MESSAGES,
                "switch 'Public Virtual Network'",
            ),
        ],
    );
}

#[test]
fn a_vm_restarts() {
    assert_told_apart(
        "",
        &[
            ("Invoke-LabFault GuestCrash SQL1", MESSAGES, "has encountered a fatal error"),
            ("Invoke-LabFault GuestHung SQL1", CLUSTER_LOG, "LostCommunication"),
            ("Invoke-LabFault ResourceDeadlock SQL1", MESSAGES, "exceed its time-out threshold"),
        ],
    );
}
