//! Parameters that the lab takes and Windows does not (facts: powershell §3). They stay, because saved scripts may
//! rely on them.

use super::fits;

/// Patterns of cmdlets, their parameters, and what to write for Windows.
const PARAMETERS: &[(&str, &str, &str)] = &[
    (
        "*AffinityRule *-ClusterFaultDomain *-ClusterGroupSet* *ToSet *FromSet *-ClusterStorageSpacesDirect",
        "Cluster",
        "Use -CimSession.",
    ),
    ("Get-Cluster", "Cluster", "Use -Name."),
    ("Get-ClusterResourceDependency", "Name", "Use -Resource."),
    ("Remove-ClusterGroupSet Stop-ClusterResource", "Force", "Leave it out."),
    (
        "Remove-VMDvdDrive Set-VMDvdDrive Remove-VMHardDiskDrive Set-VMHardDiskDrive *onnect-VMNetworkAdapter",
        "VM",
        "Use -VMName, or pipe the device in.",
    ),
    ("Remove-VMHardDiskDrive", "DiskNumber Path", "Pipe the drive in from Get-VMHardDiskDrive."),
    ("Rename-VMNetworkAdapter", "SwitchName", "Pipe the adapter in from Get-VMNetworkAdapter."),
    ("Set-VMSwitch", "EnableIov", "Give it to New-VMSwitch."),
    ("*-VMSwitchTeamMember", "Name", "Use -VMSwitchName."),
    ("Get-IscsiConnection Get-IscsiSession", "NodeAddress SerialNumber", "Pipe the target or the disk in."),
    ("Get-IscsiConnection", "SessionIdentifier", "Pipe the session in."),
    ("Unregister-IscsiSession", "IsMultipathEnabled", "Leave it out."),
    ("*-MPIOSetting *-MSDSM* Set-SmbPathAcl", "CimSession ComputerName", "Use Invoke-Command."),
    (
        "Disable-NetAdapter Enable-NetAdapter Rename-NetAdapter Restart-NetAdapter",
        "InterfaceIndex",
        "Pipe the adapter in from Get-NetAdapter.",
    ),
    ("Format-Volume", "DiskNumber", "Pipe the partition in from Get-Partition."),
    ("Get-StorageFaultDomain", "FriendlyName", "Filter with Where-Object."),
    ("Get-StorageJob Get-StorageNode Get-VMGroup", "FriendlyName", "Use -Name."),
];

/// These change something, and on Windows have neither `-WhatIf` nor `-Confirm`.
const WITHOUT_WHAT_IF: &str = "
    New-Cluster Start-Cluster Set-ClusterLog Set-ClusterOwnerNode Set-ClusterParameter Set-ClusterQuorum
    Add-ClusterNode Resume-ClusterNode Start-ClusterNode Add-ClusterDisk Repair-ClusterNameAccount
    Move-ClusterGroup Start-ClusterGroup Stop-ClusterGroup Add-Cluster*Role Move-ClusterVirtualMachineRole
    Resume-ClusterResource Start-ClusterResource Stop-ClusterResource Test-ClusterResourceFailure
    Add-ClusterSharedVolume Move-ClusterSharedVolume Set-ClusterStorageSpacesDirect Stop-CauRun
    New-ClusterAffinityRule Set-ClusterAffinityRule *ToAffinityRule *FromAffinityRule
    New-ClusterGroupSet Set-ClusterGroupSet *-ClusterGroupSetDependency *ToSet *FromSet
    New-ClusterFaultDomain Set-ClusterFaultDomain *-ClusterVMMonitoredItem Update-ClusterVirtualMachineConfiguration
    *-VMResourceMetering Enable-WindowsOptionalFeature Start-WBBackup Remove-SmbBandwidthLimit *-WSManCredSSP
    Register-ScheduledTask S*-ScheduledTask *able-ScheduledTask *-ClusteredScheduledTask
    *register-IscsiSession Connect-IscsiTarget New-IscsiTargetPortal *-IscsiServerTarget *-IscsiVirtualDisk*
    Set-MPIOSetting Set-MSDSMGlobalDefaultLoadBalancePolicy
    Set-Disk Update-HostStorageCache New-Partition New-Volume Set-Volume Reset-PhysicalDisk Set-PhysicalDisk
    New-StorageFileServer Set-StorageHealthSetting *-StorageMaintenanceMode New-StoragePool Set-StoragePool
    Set-StorageSubSystem New-StorageTier";

/// On Windows these ask before they act (facts: powershell §1).
const ASKING: &str = "
    Clear-ClusterDiskReservation Clear-ClusterNode Remove-Cluster Remove-ClusterGroup Remove-ClusterNode
    Remove-ClusterResource Stop-Cluster Remove-VM Restart-VM Restore-VMSnapshot Update-VMVersion
    Disable-NetAdapter Disconnect-IscsiTarget Remove-SmbShare Grant-SmbShareAccess Revoke-SmbShareAccess
    Unregister-ScheduledTask";

/// What to write for Windows, if only the lab has this parameter.
pub(crate) fn parameter(cmdlet: &str, name: &str) -> Option<&'static str> {
    let has_name = |names: &str| names.split(' ').any(|it| it == name);
    PARAMETERS.iter().find(|(of, names, _)| has_name(names) && is_among(of, cmdlet)).map(|(.., hint)| *hint)
}

pub(crate) fn what_if(cmdlet: &str) -> bool {
    is_among(WITHOUT_WHAT_IF, cmdlet)
}

/// Whether only the lab lets this cmdlet act without a question.
pub(crate) fn acts_unasked(cmdlet: &str) -> bool {
    is_among(ASKING, cmdlet)
}

fn is_among(patterns: &str, cmdlet: &str) -> bool {
    patterns.split_whitespace().any(|pattern| fits(pattern, cmdlet))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_pattern_names_a_cmdlet_with_one_of_the_parameters() {
        for (patterns, names, _) in PARAMETERS {
            for pattern in patterns.split(' ') {
                let cmdlets = crate::cmdlet::all().iter().filter(|it| fits(pattern, it.name));
                let mut params = cmdlets.flat_map(|it| it.signature);
                assert!(
                    params
                        .any(|it| names.split(' ').any(|name| it.name == name || it.aliases.contains(&name))),
                    "{pattern} {names}"
                );
            }
        }
    }
}
