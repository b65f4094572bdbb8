//! The parts of FailoverClusters, Cluster-Aware Updating and the system that the console lacks. A `*` matches
//! any text.

use super::{Absent, AbsentParameters, parameter_reason, reason};

const COMMANDS: &[Absent] = &[
    (&["*-ClusterSet*"], "The lab does not join clusters into cluster sets; -Cluster selects one cluster."),
    (
        &["*-ClusterStorageSpacesDirectDisk", "*-ClusterS2DDisk", "*-ClusterStorageNode"],
        "In the lab, the pool claims drives itself. Use Get-PhysicalDisk.",
    ),
    (
        &["*-ClusterPerf*"],
        "The lab records no performance history. Get-Counter, Get-Volume and Get-LabVMDiskLoad show current values.",
    ),
    (
        &["*-AccelNet*", "Get-VMAdaptersConnectedToEnabledIntentSwitch"],
        "Adapters in the lab do not support accelerated networking. New-LabNetwork sets the bandwidth.",
    ),
    (
        &["*-WorkgroupCluster*"],
        "The lab needs no credentials. After Remove-Computer, New-Cluster creates a workgroup cluster.",
    ),
    (
        &["Grant-ClusterAccess", "Block-ClusterAccess", "Remove-ClusterAccess", "Get-ClusterCredential"],
        "The lab has one administrator, who has full access. Get-ClusterAccess shows the accounts of a new cluster.",
    ),
    (
        &["*-ClusterCheckpoint"],
        "The lab does not copy registry keys between nodes. Set-ClusterParameter stores settings with a resource.",
    ),
    (
        &["*-ClusterExcludedAdapter"],
        "The lab excludes whole networks: set Role to 0 on a network from Get-ClusterNetwork.",
    ),
    (
        &["*-ClusterFaultDomainXML"],
        "The lab has no XML format for fault domains. Use Get-ClusterFaultDomain and Set-ClusterFaultDomain instead.",
    ),
    (
        &["Set-ClusterResourceDependency", "Remove-ClusterResourceDependency"],
        "In the lab, the disks and files of a role determine its dependencies. Add-ClusterGroupSetDependency orders whole roles.",
    ),
    (
        &["Get-ClusterResourceDependencyReport"],
        "The lab cannot generate this report. Get-ClusterResourceDependency shows the same as text.",
    ),
    (
        &["Add-ClusterGroup", "Move-ClusterResource"],
        "The lab creates a role together with its resources: use Add-ClusterVirtualMachineRole, Add-ClusterFileServerRole, Add-ClusterGenericServiceRole or Add-ClusterServerRole.",
    ),
    (
        &["Add-ClusterResourceType", "Remove-ClusterResourceType"],
        "The lab cannot load resource DLLs. Get-ClusterResourceType lists the available types.",
    ),
    (
        &["Add-ClusterGenericApplicationRole", "Add-ClusterGenericScriptRole", "Add-ClusterPrintServerRole"],
        "The lab does not run applications. Add-ClusterGenericServiceRole creates a role that fails over in the same way.",
    ),
    (
        &["Add-ClusteriSCSITargetServerRole"],
        "An iSCSI target is not clustered in the lab. New-LabArray creates an iSCSI array.",
    ),
    (
        &["Get-ClusterDiagnosticInfo"],
        "The lab creates no diagnostic archive. Get-ClusterLog, Get-WinEvent and Test-Cluster show the same information.",
    ),
    (
        &["New-ClusterNameAccount"],
        "In the lab, New-Cluster creates the computer object, and Repair-ClusterNameAccount repairs it.",
    ),
    (
        &["Reset-ClusterVMMonitoredState"],
        "In the lab, a VM is healthy again once the cluster has restarted it. Remove-ClusterVMMonitoredItem ends the monitoring.",
    ),
    (&["Update-ClusterIPResource"], "The lab has no DHCP leases. Set-ClusterParameter changes the Address."),
    (
        &["Repair-ClusterSharedVolume"],
        "The lab has no chkdsk. Suspend-ClusterResource puts a volume into maintenance.",
    ),
    (
        &["*-CauPlugin", "*-ClusterlessCauRun", "Get-CauDeviceInfoForFeatureUpdates"],
        "The lab has no update catalogue. Invoke-CauRun starts a run.",
    ),
    (
        &["Export-CauReport", "Save-CauDebugTrace"],
        "The lab keeps only the result for each node, which Get-CauReport shows.",
    ),
    (
        &["Test-CauSetup"],
        "In the lab, an updating run needs only a reachable cluster. Get-ClusterNode shows its nodes.",
    ),
    (
        &["Suspend-Service", "Resume-Service", "New-Service", "Remove-Service"],
        "Services in the lab only start and stop. New-LabService creates one.",
    ),
    (
        &["Clear-EventLog", "Limit-EventLog", "wevtutil*"],
        "The lab's event logs cannot be changed. Get-WinEvent reads them.",
    ),
    (
        &["Set-WmiInstance", "Set-CimInstance", "Remove-WmiObject"],
        "WMI properties are read-only in the lab. Use the cmdlet for that setting.",
    ),
];

const PARAMETERS: &[AbsentParameters] = &[
    (
        "Add-Cluster*Role",
        &["IgnoreNetwork"],
        "A role in the lab has only the addresses that -StaticAddress gives it. Omit this parameter.",
    ),
    (
        "Add-ClusterGenericServiceRole",
        &["CheckpointKey"],
        "The lab does not copy registry keys between nodes. Omit this parameter.",
    ),
    (
        "New-ClusterAvailabilitySet",
        &["UpdateDomains", "FaultDomains"],
        "In the lab, each node counts as one domain of an availability set. Omit this parameter.",
    ),
    (
        "*-ClusterVMMonitoredItem",
        &["EventLog", "EventSource", "EventId", "OverrideServiceRecoveryActions"],
        "Guests in the lab are monitored only by their services. Use -Service.",
    ),
    (
        "*-ClusterVMMonitoredItem",
        &["VMId", "Wait"],
        "The lab finds the VM by name and responds immediately. Use -VirtualMachine.",
    ),
    (
        "Invoke-*Method",
        &["Class*", "Query", "Path", "Namespace"],
        "The lab calls only instance methods. Pipe an instance to the cmdlet.",
    ),
    (
        "Start-Cluster*",
        &["ChooseBestNode"],
        "The lab starts a role on its current node. Move-ClusterGroup without -Node chooses a node.",
    ),
    (
        "*-ClusterNode",
        &["IgnoreStorageConnectivityLoss"],
        "The lab evicts a node without that check. Omit this parameter.",
    ),
    ("Clear-ClusterNode", &["Wait"], "The lab cleans up a node immediately. Omit this parameter."),
    (
        "Suspend-ClusterNode",
        &["RetryDrainOnFailure", "AvoidPlacement"],
        "The lab tries a drain once; -ForceDrain moves the remaining roles.",
    ),
    (
        "*-Cluster",
        &["S2D", "Pool"],
        "Enable-ClusterS2D creates the pool, and Test-Cluster -Include checks its drives.",
    ),
    ("Get-ClusterLog", &["Health"], "The Health Service in the lab keeps no log. Use Get-HealthFault."),
    (
        "Get-ClusterResourceDependency",
        &["Guid"],
        "The lab always shows dependencies by name. Omit this parameter.",
    ),
    (
        "*-ClusterFaultDomain",
        &["Id", "Flags", "NewName"],
        "The lab identifies a fault domain only by its name. Create another with New-ClusterFaultDomain.",
    ),
    (
        "Remove-Cluster*",
        &["PassThru"],
        "The lab cannot return an object that it has removed. Get the object first.",
    ),
    ("*-ClusterResource", &["VolumeName"], "A disk in the lab has one volume. Use -Name."),
    (
        "Set-ClusterParameter",
        &["Create", "Delete"],
        "Resources in the lab have fixed parameters. Get-ClusterParameter lists them.",
    ),
    (
        "Repair-ClusterNameAccount",
        &["Credentials", "Domain"],
        "The lab has one domain and no user accounts. Omit this parameter.",
    ),
    ("*-Cluster*", &["AsJob", "ThrottleLimit"], "Run the command with Start-Job, or omit this parameter."),
    ("*-Cau*", &["Credential"], "The lab has no user accounts. Omit this parameter."),
    ("Get-CauReport", &["StartDate", "EndDate", "Report"], "The lab keeps only the last run. Use -Last."),
    (
        "Get-CauRun",
        &["ShowClusterNodeState", "WaitForStart"],
        "In the lab, a run starts immediately and always lists its nodes. Omit this parameter.",
    ),
    (
        "*-Cau*",
        &[
            "ClearCorruptReports",
            "ConfigurationName",
            "ForceRecovery",
            "ForceSelfUpdate",
            "OsRollingUpgrade",
            "PreUpdateScript",
            "PostUpdateScript",
            "SkipUpdateChecks",
        ],
        "The lab has one update and no plug-ins or scripts. Omit this parameter.",
    ),
    (
        "*-Cau*",
        &[
            "AttemptSoftReboot",
            "ForcePause*",
            "RebootMode",
            "ResumeNode",
            "SiteAwareUpdatingOrder",
            "Suspend*",
            "WarnAfter",
        ],
        "In the lab, an updating run always drains, restarts and resumes nodes in the same way. For a different sequence, use Suspend-ClusterNode, Restart-Computer and Resume-ClusterNode.",
    ),
    (
        "Add-CauClusterRole",
        &["VirtualComputerObjectName"],
        "The role has no computer object in the lab. Omit this parameter.",
    ),
    ("Get-WinEvent", &["Path"], "The lab does not store events in files. Use -LogName."),
    (
        "Get-EventLog",
        &["List", "UserName"],
        "The lab has only a few logs, and records no users. Get-WinEvent -ListLog * lists the logs.",
    ),
    (
        "*-Service",
        &["DependentServices", "RequiredServices", "Include", "Exclude", "Description", "NoWait"],
        "Services in the lab have only a name, a state and a start type. Filter with -Name or Where-Object.",
    ),
    (
        "Test-*Connection",
        &["TraceRoute", "Hops", "TimeToLive", "TimeoutSeconds"],
        "Networks in the lab have no routers, and an echo takes a second. Omit this parameter.",
    ),
];

/// Parameters of resources.
const PRIVATE: &[Absent] = &[
    (
        &[
            "MigrationState",
            "MigrationProgress",
            "MigrationFailureReason",
            "VmState",
            "StartMemory",
            "VirtualNumaCount",
            "Dependent*",
            "VmPhysicalDisks",
        ],
        "Get-VM shows the state, memory and disks of a VM.",
    ),
    (
        &[
            "Aliases",
            "RemapPipeNames",
            "ResourceData",
            "ADAware",
            "CPUReservation",
            "ProbeFailureThreshold",
            "UseNetworkName",
            "MaxIoLatency",
            "Csv*",
            "Snapshot*",
            "VirtualDisk*",
            "Pool*",
        ],
        "Nothing in the simulation depends on it.",
    ),
    (
        &["EndpointInfo", "ContainerName"],
        "The lab identifies a witness only by its name. Set-ClusterQuorum chooses it.",
    ),
    (
        &["DiskPath", "DiskUniqueIds", "DiskVolumeInfo", "DiskGuid"],
        "The lab identifies a disk by DiskIdGuid.",
    ),
    (&["Dhcp*", "Lease*"], "The lab has no DHCP, so Address is static."),
    (
        &["StatusDNS", "StatusKerberos", "StatusNetBIOS", "ObjectGUID", "CreatingDC", "LastDNSUpdateTime"],
        "The State of the resource and Get-ADComputer show the status of the name.",
    ),
];

pub(super) fn command(name: &str) -> Option<&'static str> {
    reason(COMMANDS, name)
}

pub(super) fn parameter(cmdlet: &str, name: &str) -> Option<&'static str> {
    parameter_reason(PARAMETERS, cmdlet, name)
}

/// The reason that resources lack a parameter that they have in Windows.
pub(crate) fn private_parameter(name: &str) -> Option<&'static str> {
    reason(PRIVATE, name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cmdlet::all;
    use lab_script::cmdlet::find;

    #[test]
    fn absent_patterns_match_no_existing_cmdlet() {
        for cmdlet in all() {
            assert_eq!(command(cmdlet.name), None, "{}", cmdlet.name);
        }
    }

    #[test]
    fn every_substitute_exists() {
        let reasons =
            COMMANDS.iter().chain(PRIVATE).map(|row| row.1).chain(PARAMETERS.iter().map(|row| row.2));
        for word in reasons.flat_map(|why| why.split([' ', ',', '.', ';'])) {
            let is_cmdlet = word.starts_with(char::is_uppercase) && word.contains('-');
            assert!(!is_cmdlet || find(all(), word).is_some(), "{word}");
        }
    }
}
