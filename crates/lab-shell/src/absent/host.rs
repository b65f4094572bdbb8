//! The missing parts of the Hyper-V, Storage, iSCSI, MPIO and network modules. A `*` in a name stands for any
//! text, and the first row that fits is the answer.

mod commands;

use super::{Absent, AbsentParameters, any_fits, parameter_reason, reason};

const PARAMETERS: &[AbsentParameters] = &[
    (
        "*-NetQos*",
        &["Interface*", "*Condition", "NetworkProfile", "NFS", "FCOE"],
        "The lab stores only the usual QoS settings, for a whole host. Omit this parameter.",
    ),
    ("Set-NetAdapter", &["MacAddress"], "The lab assigns these addresses itself. Omit this parameter."),
    (
        "*-VM*",
        &["ManagementOS"],
        "The lab does this only for VMs. Remove the host's adapter, and add it again with Add-VMNetworkAdapter.",
    ),
    ("*-VM*", &["*Pool*"], "The lab has no resource pools. Omit this parameter."),
    ("*-VM*", &["*IOPS", "QoS*"], "The lab has no storage policies. Omit this parameter."),
    (
        "Set-VMSwitch",
        &["SwitchType", "NetAdapter*", "AllowManagementOS"],
        "The lab cannot change the uplink of a switch. Use Remove-VMSwitch and New-VMSwitch.",
    ),
    (
        "*-VM*",
        &[
            "*Iov*",
            "*PacketDirect*",
            "*Vmmq*",
            "*Vrss*",
            "IPsec*",
            "Ieee*",
            "StormLimit",
            "VirtualSubnetId",
            "IsLegacy",
            "FixSpeed10G",
            "DynamicIPAddressLimit",
            "MandatoryFeatureId",
            "Extensions",
            "TestReplica*",
        ],
        "Virtual switches in the lab do not inspect packets. Omit this parameter.",
    ),
    (
        "*-VM*",
        &["*MacAddress*", "*Wwn*", "*Wwpn*", "WorldWide*"],
        "The lab assigns these addresses itself. Omit this parameter.",
    ),
    (
        "Set-VMNetworkAdapterVlan",
        &["Isolated", "Community", "Promiscuous", "PrimaryVlanId", "SecondaryVlanId*"],
        "The lab has no private VLANs. Use -Access or -Trunk.",
    ),
    (
        "*-VM*",
        &[
            "*Numa*",
            "*MappedIoSpace",
            "*Cache*",
            "Perfmon",
            "EnableHostResourceProtection",
            "*GuestState*",
            "Experimental",
            "Prerelease",
            "ResourceMetering*",
        ],
        "The lab does not model the hardware of a VM in that detail. Omit this parameter.",
    ),
    (
        "*-VM*",
        &[
            "SmartPagingFilePath",
            "SnapshotFile*",
            "VirtualMachinePath",
            "Vhds",
            "Retain*",
            "RemoveSource*",
            "AllowUnverifiedPaths",
        ],
        "The lab keeps a VM's files together. Move-VMStorage -DestinationStoragePath moves them.",
    ),
    (
        "Compare-VM",
        &["Path", "Copy", "Register", "GenerateNewId", "Vhd*", "IncludeStorage", "DestinationStoragePath"],
        "The lab checks compatibility only for a move on shared storage. Specify -Name and -DestinationHost.",
    ),
    (
        "*-VM*",
        &["VMSnapshot", "ParentOf", "ChildOf"],
        "Checkpoints in the lab have only a name and an order. Specify the VM and a name.",
    ),
    (
        "*-VM*Drive",
        &["*Controller*"],
        "The lab identifies a drive's location by number. Specify -ControllerNumber and -ControllerLocation.",
    ),
    (
        "*-VHD",
        &[
            "ParentPath",
            "SourceDisk",
            "DiskNumber",
            "VHDType",
            "ToMinimumSize",
            "*SectorSizeBytes",
            "BlockSizeBytes",
            "SupportPersistentReservations",
        ],
        "A virtual disk in the lab keeps the format that New-VHD gave it. Omit this parameter.",
    ),
    (
        "*-Partition",
        &["Offset", "Alignment", "GptType", "MbrType", "Is*", "NoDefaultDriveLetter"],
        "A disk in the lab has one basic partition, at its start. Omit this parameter.",
    ),
    (
        "New-Volume",
        &["StorageSubSystem*", "*CacheSize", "Interleave"],
        "A volume in the lab has the defaults of its pool. Omit this parameter.",
    ),
    (
        "*-Volume",
        &[
            "Compress",
            "DevDrive",
            "DisableHeatGathering",
            "IsDAX",
            "SetIntegrityStreams",
            "ShortFileNameSupport",
            "UseLargeFRS",
            "DedupMode",
        ],
        "Volumes in the lab have no file system structures. Omit this parameter.",
    ),
    (
        "*-Disk",
        &["Guid", "Signature", "PartitionStyle", "Sanitize"],
        "The lab sets up a disk only as a whole. Use Clear-Disk and Initialize-Disk.",
    ),
    (
        "*-NetIP*",
        &["*Lifetime", "*Origin", "PolicyStore", "SkipAsSource", "Type", "AddressState", "*Compartment*"],
        "The lab has only static addresses and no routers. Omit this parameter.",
    ),
    (
        "New-IscsiTargetPortal",
        &["AuthenticationType", "ChapUsername", "ChapSecret"],
        "Portals in the lab require no secret. Pass the secret to Connect-IscsiTarget.",
    ),
    (
        "*-IscsiTarget*",
        &["Initiator*", "Is*Digest", "ReportToPnP", "TargetPortalPortNumber"],
        "The lab uses port 3260 and the adapter on the portal's network. Omit this parameter.",
    ),
    (
        "*-IscsiServerTarget",
        &[
            "*Chap",
            "Enable*",
            "*Length",
            "*Count",
            "Enforce*",
            "TargetIqn",
            "Description",
            "ClusterGroupName",
        ],
        "The lab's target server sets only disks and initiators. Set-LabIscsiTarget sets a secret.",
    ),
    (
        "*-IscsiVirtualDisk*",
        &["Lun", "ParentPath", "*SizeBytes", "DoNotClearData", "Description", "ClusterGroupName"],
        "Such a disk has only a path and a size in the lab. Omit this parameter.",
    ),
    (
        "*-NetFirewall*",
        &[
            "Remote*",
            "LocalAddress",
            "Program",
            "Service",
            "Group",
            "Icmp*",
            "Interface*",
            "PolicyStore",
            "Direction",
            "Action",
            "Enabled",
        ],
        "The lab identifies a firewall rule only by its names and ports. Omit this parameter.",
    ),
    (
        "*-SmbShare",
        &["*Access", "Caching*", "Continuously*", "Description", "Encrypt*", "Special", "Temporary"],
        "A share in the lab has only a name and a path. Omit this parameter.",
    ),
    ("Export-VM", &["CaptureLiveState"], "An export in the lab holds no memory. Omit this parameter."),
    ("Import-VM", &["CompatibilityReport"], "The lab cannot repair an export. Specify -Path."),
    (
        "Restart-VM",
        &["For", "Type", "Timeout", "Delay"],
        "The lab only resets a VM and waits until it is running. Stop-VM shuts it down gracefully.",
    ),
];

/// The cmdlets of these modules.
const MODULES: &[&str] = &[
    "*-VM*",
    "*-VHD",
    "*-Disk",
    "*-Partition",
    "*-Volume",
    "*-Iscsi*",
    "*-Net*",
    "*-HostStorageCache",
    "*-InitiatorPort",
];

/// Parameters that many of them have.
const WIDESPREAD: &[Absent] = &[
    (&["AsJob", "ThrottleLimit"], "The lab does this in the foreground. Omit this parameter."),
    (&["*Credential"], "The lab has one administrator, who may do everything. Omit this parameter."),
    (&["Passthru"], "This cmdlet returns nothing here. Use its Get cmdlet afterwards."),
    (
        &[
            "InputObject",
            "VMMemory",
            "VMSwitch",
            "VMDvdDrive",
            "VMMigrationNetwork",
            "CompatibilityReport",
            "Disk",
            "Partition",
            "Iscsi*",
            "InitiatorPort",
        ],
        "The lab does not accept that object as a parameter. Specify its name or number.",
    ),
    (
        &[
            "Id",
            "*UniqueId",
            "ObjectId",
            "DiskId",
            "Path",
            "DiskPath",
            "FilePath",
            "FriendlyName",
            "SerialNumber",
            "InterfaceDescription",
            "DisplayName",
            "Storage*",
            "VirtualDisk",
            "DiskImage",
            "FileShare",
            "FileSystemLabel",
        ],
        "The lab cannot select by that parameter. Filter with Where-Object, and pipe the result to the cmdlet.",
    ),
];

pub(super) fn command(name: &str) -> Option<&'static str> {
    reason(commands::COMMANDS, name)
}

pub(super) fn parameter(cmdlet: &str, name: &str) -> Option<&'static str> {
    parameter_reason(PARAMETERS, cmdlet, name)
        .or_else(|| reason(WIDESPREAD, name).filter(|_| any_fits(MODULES, cmdlet)))
}
