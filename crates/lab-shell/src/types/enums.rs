//! Enumerations of Windows, with their numbers (facts: membership §2, §3; roles §1; storage §6; powershell §3).

use crate::value::{Object, Value, Words};

/// For scripts that name the type.
pub(crate) static ALL: &[&Words] = &[
    &NODE_STATE,
    &DRAIN_STATUS,
    &NODE_INFORMATION,
    &NODE_TYPE,
    &RESILIENCY_LEVEL,
    &MIGRATION_TYPE,
    &GROUP_STATE,
    &GROUP_TYPE,
    &RESOURCE_STATE,
    &NETWORK_ROLE,
    &NETWORK_STATE,
    &INTERFACE_STATE,
    &VOLUME_STATE,
    &VOLUME_FAULT,
    &FILE_SYSTEM_REASON,
    &BLOCK_REASON,
    &VM_STATE,
    &SWITCH_TYPE,
    &SWITCH_ALGORITHM,
    &SWITCH_BANDWIDTH_MODE,
    &CONTROLLER_TYPE,
    &REPLICATION_STATE,
    &REPLICATION_HEALTH,
    &REPLICATION_MODE,
    &START_ACTION,
    &STOP_ACTION,
    &CHECKPOINT_TYPE,
    &DISK_TYPE,
    &DISK_FORMAT,
    &MIGRATION_AUTHENTICATION,
    &MIGRATION_PERFORMANCE,
    &DVD_MEDIA,
    &ON_OFF,
    &CRITICAL_ERROR_ACTION,
    &BOOT_PROTOCOL,
    &CONSOLE_MODE,
    &SNAPSHOT_TYPE,
    &PORT_MIRRORING,
    &VLAN_MODE,
    &OPERATION_TYPE,
    &ACCESS_POINT,
];

pub(crate) static NODE_STATE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterNodeState",
    words: &[("Unknown", -1), ("Up", 0), ("Down", 1), ("Paused", 2), ("Joining", 3)],
};

pub(crate) static DRAIN_STATUS: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterNodeDrainStatus",
    words: &[("NotInitiated", 0), ("InProgress", 1), ("Completed", 2), ("Failed", 3)],
};

pub(crate) static NODE_INFORMATION: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterNodeStatusInformation",
    words: &[
        ("Normal", 0),
        ("Isolated", 1),
        ("Quarantined", 2),
        ("DrainInProgress", 4),
        ("DrainCompleted", 8),
        ("DrainFailed", 16),
    ],
};

pub(crate) static NODE_TYPE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.NodeType",
    words: &[("Node", 0), ("StorageNode", 1)],
};

pub(crate) static RESILIENCY_LEVEL: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ResiliencyLevel",
    words: &[("IsolateOnSpecialHeartbeat", 1), ("AlwaysIsolate", 2)],
};

/// In the order in which the help of `Move-ClusterVirtualMachineRole` lists them.
static MIGRATION_TYPE: Words = Words {
    name: "Microsoft.FailoverClusters.NativeHelp.NativeGroupHelp+VmMigrationType",
    words: &[("TurnOff", 0), ("Quick", 1), ("Shutdown", 2), ("ShutdownForce", 3), ("Live", 4)],
};

pub(crate) static GROUP_STATE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterGroupState",
    words: &[
        ("Unknown", -1),
        ("Online", 0),
        ("Offline", 1),
        ("Failed", 2),
        ("PartialOnline", 3),
        ("Pending", 4),
    ],
};

pub(crate) static GROUP_TYPE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.GroupType",
    words: &[
        ("Cluster", 1),
        ("AvailableStorage", 2),
        ("ClusterSharedVolume", 4),
        ("FileServer", 100),
        ("GenericService", 108),
        ("VirtualMachine", 111),
        ("ScaleoutFileServer", 114),
        ("ClusterUpdateAgent", 117),
        ("UserManager", 124),
    ],
};

pub(crate) static RESOURCE_STATE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterResourceState",
    words: &[
        ("Unknown", -1),
        ("Inherited", 0),
        ("Initializing", 1),
        ("Online", 2),
        ("Offline", 3),
        ("Failed", 4),
        ("Pending", 128),
        ("OnlinePending", 129),
        ("OfflinePending", 130),
    ],
};

pub(crate) static NETWORK_ROLE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterNetworkRole",
    words: &[("None", 0), ("Cluster", 1), ("Client", 2), ("ClusterAndClient", 3)],
};

pub(crate) static NETWORK_STATE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterNetworkState",
    words: &[("Unknown", -1), ("Unavailable", 0), ("Down", 1), ("Partitioned", 2), ("Up", 3)],
};

pub(crate) static INTERFACE_STATE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterNetworkInterfaceState",
    words: &[("Unknown", -1), ("Unavailable", 0), ("Failed", 1), ("Unreachable", 2), ("Up", 3)],
};

pub(crate) static VOLUME_STATE: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterSharedVolumeStateInfo",
    words: &[
        ("Unavailable", 0),
        ("Paused", 1),
        ("Direct", 2),
        ("FileSystemRedirected", 3),
        ("BlockRedirected", 4),
    ],
};

pub(crate) static VOLUME_FAULT: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.ClusterSharedVolumeFaultState",
    words: &[("NoFaults", 0), ("NoDirectIO", 1), ("NoAccess", 2), ("InMaintenance", 4)],
};

/// The reasons that a file is not read directly from a shared volume.
pub(crate) static FILE_SYSTEM_REASON: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.FileSystemRedirectedIOReason",
    words: &[
        ("NotFileSystemRedirected", 0),
        ("UserRequest", 1),
        ("IncompatibleFileSystemFilter", 2),
        ("IncompatibleVolumeFilter", 4),
        ("FileSystemTiering", 8),
        ("BitLockerInitializing", 16),
        ("FileSystemReFs", 32),
    ],
};

/// The reasons that a block is not read directly from a shared volume.
pub(crate) static BLOCK_REASON: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.BlockRedirectedIOReason",
    words: &[
        ("NotBlockRedirected", 0),
        ("NoDiskConnectivity", 1),
        ("StorageSpaceNotAttached", 2),
        ("VolumeReplicationEnabled", 4),
    ],
};

pub(crate) static VM_STATE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMState",
    words: &[
        ("Other", 1),
        ("Running", 2),
        ("Off", 3),
        ("Stopping", 4),
        ("Saved", 6),
        ("Paused", 9),
        ("Starting", 10),
        ("Reset", 11),
        ("Saving", 32_773),
        ("Pausing", 32_776),
        ("Resuming", 32_777),
        ("PausedCritical", 32_785),
    ],
};

pub(crate) static REPLICATION_STATE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMReplicationState",
    words: &[
        ("Disabled", 0),
        ("ReadyForInitialReplication", 1),
        ("InitialReplicationInProgress", 2),
        ("WaitingForInitialReplication", 3),
        ("Replicating", 4),
        ("PreparedForFailover", 5),
        ("FailedOverWaitingCompletion", 6),
        ("FailedOver", 7),
        ("Suspended", 8),
        ("Error", 9),
        ("WaitingForStartResynchronize", 10),
        ("Resynchronizing", 11),
        ("ResynchronizeSuspended", 12),
    ],
};

pub(crate) static REPLICATION_HEALTH: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMReplicationHealthState",
    words: &[("NotApplicable", 0), ("Normal", 1), ("Warning", 2), ("Critical", 3)],
};

pub(crate) static REPLICATION_MODE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMReplicationMode",
    words: &[("None", 0), ("Primary", 1), ("Replica", 2), ("TestReplica", 3), ("ExtendedReplica", 4)],
};

pub(crate) static SWITCH_TYPE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMSwitchType",
    words: &[("Private", 0), ("Internal", 1), ("External", 2)],
};

pub(crate) static CONTROLLER_TYPE: Words =
    Words { name: "Microsoft.HyperV.PowerShell.ControllerType", words: &[("IDE", 0), ("SCSI", 1)] };

static START_ACTION: Words = Words {
    name: "Microsoft.HyperV.PowerShell.StartAction",
    words: &[("Nothing", 2), ("StartIfRunning", 3), ("Start", 4)],
};

/// The numbers of this and the next are assumed.
static SWITCH_ALGORITHM: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMSwitchLoadBalancingAlgorithm",
    words: &[("HyperVPort", 4), ("Dynamic", 5)],
};

static SWITCH_BANDWIDTH_MODE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMSwitchBandwidthMode",
    words: &[("Default", 0), ("Weight", 1), ("Absolute", 2), ("None", 3)],
};

static STOP_ACTION: Words = Words {
    name: "Microsoft.HyperV.PowerShell.StopAction",
    words: &[("TurnOff", 2), ("Save", 3), ("ShutDown", 4)],
};

static CHECKPOINT_TYPE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.CheckpointType",
    words: &[("Disabled", 2), ("Production", 3), ("ProductionOnly", 4), ("Standard", 5)],
};

static DISK_TYPE: Words = Words {
    name: "Microsoft.Vhd.PowerShell.VhdType",
    words: &[("Fixed", 2), ("Dynamic", 3), ("Differencing", 4)],
};

static DISK_FORMAT: Words =
    Words { name: "Microsoft.Vhd.PowerShell.VhdFormat", words: &[("VHD", 2), ("VHDX", 3), ("VHDSet", 4)] };

static MIGRATION_AUTHENTICATION: Words = Words {
    name: "Microsoft.HyperV.PowerShell.MigrationAuthenticationType",
    words: &[("CredSSP", 0), ("Kerberos", 1)],
};

static MIGRATION_PERFORMANCE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMMigrationPerformance",
    words: &[("TCPIP", 0), ("Compression", 1), ("SMB", 2)],
};

static DVD_MEDIA: Words = Words {
    name: "Microsoft.HyperV.PowerShell.DvdMediaType",
    words: &[("None", 0), ("ISO", 1), ("PassThrough", 2)],
};

static ON_OFF: Words =
    Words { name: "Microsoft.HyperV.PowerShell.OnOffState", words: &[("On", 0), ("Off", 1)] };

static CRITICAL_ERROR_ACTION: Words =
    Words { name: "Microsoft.HyperV.PowerShell.CriticalErrorAction", words: &[("None", 0), ("Pause", 1)] };

static BOOT_PROTOCOL: Words =
    Words { name: "Microsoft.HyperV.PowerShell.IPProtocolPreference", words: &[("IPv4", 0), ("IPv6", 1)] };

static CONSOLE_MODE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.ConsoleModeType",
    words: &[("Default", 0), ("COM1", 1), ("COM2", 2), ("None", 3)],
};

static SNAPSHOT_TYPE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.SnapshotType",
    words: &[
        ("Standard", 0),
        ("Recovery", 1),
        ("Planned", 2),
        ("Missing", 5),
        ("Replica", 6),
        ("AppConsistentReplica", 7),
        ("SyncedReplica", 8),
    ],
};

static PORT_MIRRORING: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMNetworkAdapterPortMirroringMode",
    words: &[("None", 0), ("Destination", 1), ("Source", 2)],
};

static VLAN_MODE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.VMNetworkAdapterVlanMode",
    words: &[("Untagged", 0), ("Access", 1), ("Trunk", 2), ("Private", 3)],
};

static OPERATION_TYPE: Words = Words {
    name: "Microsoft.HyperV.PowerShell.OperationType",
    words: &[("MoveVirtualMachine", 0), ("ImportVirtualMachine", 1), ("MoveVirtualMachineAndStorage", 2)],
};

static ACCESS_POINT: Words = Words {
    name: "Microsoft.FailoverClusters.PowerShell.AdminAccessPoint",
    words: &[("None", 0), ("ActiveDirectoryAndDns", 1), ("Dns", 2), ("ActiveDirectory", 3)],
};

/// Settings that the lab keeps as words, by type and property.
static SETTINGS: &[(&str, &str, &Words)] = &[
    ("VirtualMachine", "AutomaticStartAction", &START_ACTION),
    ("VirtualMachine", "AutomaticStopAction", &STOP_ACTION),
    ("VirtualMachine", "CheckpointType", &CHECKPOINT_TYPE),
    ("VirtualHardDisk", "VhdType", &DISK_TYPE),
    ("VirtualHardDisk", "VhdFormat", &DISK_FORMAT),
    ("VMHost", "VirtualMachineMigrationAuthenticationType", &MIGRATION_AUTHENTICATION),
    ("VMHost", "VirtualMachineMigrationPerformanceOption", &MIGRATION_PERFORMANCE),
    ("VMScsiController", "ControllerType", &CONTROLLER_TYPE),
];

/// The same for those that were released as text.
static FORMER_TEXTS: &[(&str, &str, &Words)] = &[
    ("Cluster", "AdministrativeAccessPoint", &ACCESS_POINT),
    ("DvdDrive", "DvdMediaType", &DVD_MEDIA),
    ("VirtualMachine", "AutomaticCriticalErrorAction", &CRITICAL_ERROR_ACTION),
    ("VirtualMachine", "LockOnDisconnect", &ON_OFF),
    ("VMCompatibilityReport", "OperationType", &OPERATION_TYPE),
    ("VMFirmware", "ConsoleMode", &CONSOLE_MODE),
    ("VMFirmware", "PauseAfterBootFailure", &ON_OFF),
    ("VMFirmware", "PreferredNetworkBootProtocol", &BOOT_PROTOCOL),
    ("VMFirmware", "SecureBoot", &ON_OFF),
    ("VMInternalNetworkAdapter", "IeeePriorityTag", &ON_OFF),
    ("VMNetworkAdapter", "AllowTeaming", &ON_OFF),
    ("VMNetworkAdapter", "DeviceNaming", &ON_OFF),
    ("VMNetworkAdapter", "DhcpGuard", &ON_OFF),
    ("VMNetworkAdapter", "IeeePriorityTag", &ON_OFF),
    ("VMNetworkAdapter", "MacAddressSpoofing", &ON_OFF),
    ("VMNetworkAdapter", "RouterGuard", &ON_OFF),
    ("VMNetworkAdapter", "PortMirroring", &PORT_MIRRORING),
    ("VMNetworkAdapter", "PortMirroringMode", &PORT_MIRRORING),
    ("VMNetworkAdapterVlanSetting", "OperationMode", &VLAN_MODE),
    ("VMSnapshot", "SnapshotType", &SNAPSHOT_TYPE),
];

/// Makes enumerations of those settings, as Windows has them.
pub(crate) fn type_settings(object: &mut Object) {
    retype(object, SETTINGS, Words::value);
    retype(object, FORMER_TEXTS, Words::former_text);
}

fn retype(
    object: &mut Object,
    table: &[(&str, &'static str, &'static Words)],
    make: fn(&'static Words, &str) -> Value,
) {
    for (of, name, words) in table {
        if *of == object.type_name()
            && let Some(value) = object.get(name).and_then(Value::as_str).map(|word| make(words, word))
        {
            object.set((*name).into(), value);
        }
    }
}

/// Properties that are text here, each with a word that may be the zero of an enumeration on Windows.
pub(crate) const MAYBE_ZERO: [(&str, &str); 9] = [
    ("AccessControlType", "Allow"),
    ("AccessRight", "Full"),
    ("AdministrativeMode", "Active"),
    ("AvailabilityType", "NonClustered"),
    ("ExitCode", "Success"),
    ("FailureReason", "NoFailure"),
    ("InstallState", "Available"),
    ("RestartNeeded", "No"),
    ("Template", "None"),
];
