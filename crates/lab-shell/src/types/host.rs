//! What the cmdlets of one host yield: Hyper-V, disks, the initiator, network adapters (facts: powershell §1).

use super::{Column, View, list, plain, same, size, table, titled};

const UNREAD: &str = "Nothing in the lab reads or writes it.";

pub(super) const ALL: &[View] = &[
    table(
        "VMNetworkAdapter",
        "a network adapter of a VM",
        &[same("Name"), same("VMName"), same("SwitchName"), same("IPAddresses")],
    ),
    plain("VirtualHardDisk", "a virtual disk"),
    table(
        "VMSwitch",
        "a virtual switch",
        &[same("Name"), same("SwitchType"), same("NetAdapterInterfaceDescription")],
    )
    .gaps(&[
        (&["BandwidthReservationMode", "IovEnabled", "Extensions", "PacketDirectEnabled"], UNREAD),
        (&["Notes"], "Nothing in the lab has notes."),
    ]),
    table(
        "VMHost",
        "a Hyper-V host",
        &[
            same("Name"),
            same("LogicalProcessorCount"),
            titled("MemoryCapacity(M)", "MemoryCapacity").shown(super::megabytes),
            same("VirtualMachinePath"),
        ],
    )
    .gaps(&[
        (
            &["UseAnyNetworkForMigration", "MigrationNetworks"],
            "Set-LabMigrationNetwork chooses the networks.",
        ),
        (&["MaximumStorageMigrations", "NumaSpanningEnabled", "EnableEnhancedSessionMode"], UNREAD),
    ]),
    table(
        "VirtualMachine",
        "a virtual machine",
        &[
            same("Name"),
            same("State"),
            titled("CPUUsage(%)", "CPUUsage"),
            titled("MemoryAssigned(M)", "MemoryAssigned").shown(super::megabytes),
            same("Uptime"),
            same("Status"),
            same("Version"),
        ],
    )
    .aliases(&[("VMName", "Name"), ("VMId", "Id"), ("ConfigurationLocation", "Path")])
    .gaps(&[
        (&["HardDrives", "DVDDrives"], "Get-VMHardDiskDrive lists its disks."),
        (&["NetworkAdapters"], "A VM of the lab has one adapter, on the switch that New-VM was given."),
        (&["MemoryStatus"], "Compare MemoryDemand with MemoryAssigned."),
        (&["ReplicationState", "ReplicationHealth", "ReplicationMode"], "Replicas are not modelled."),
        (&["Notes"], "Nothing in the lab has notes."),
        (
            &["AutomaticStartAction", "AutomaticStopAction", "AutomaticStartDelay"],
            "No rule of the lab reads it.",
        ),
        (
            &["CheckpointFileLocation", "CheckpointType"],
            "A checkpoint of the lab lies beside its disk and holds no memory.",
        ),
        (&["IntegrationServicesVersion", "IntegrationServicesState"], UNREAD),
    ]),
    list(
        "IscsiTargetPortal",
        "a target portal",
        &[same("TargetPortalAddress"), same("TargetPortalPortNumber"), same("PSComputerName")],
    ),
    table("IscsiTarget", "an iSCSI target", &[same("IsConnected"), same("NodeAddress")])
        .aliases(&[("TargetNodeAddress", "NodeAddress")]),
    list(
        "IscsiSession",
        "an iSCSI session",
        &[
            same("AuthenticationType"),
            same("InitiatorNodeAddress"),
            same("IsConnected"),
            same("IsPersistent"),
            same("NumberOfConnections"),
            same("SessionIdentifier"),
            same("TargetNodeAddress"),
        ],
    )
    .gaps(&[(
        &["InitiatorPortalAddress", "InitiatorSideIdentifier", "IsDataDigest", "IsHeaderDigest"],
        UNREAD,
    )]),
    plain("InitiatorPort", "an initiator port"),
    table(
        "Disk",
        "a disk",
        &[
            same("Number"),
            titled("Friendly Name", "FriendlyName"),
            titled("Serial Number", "SerialNumber"),
            same("HealthStatus"),
            same("OperationalStatus"),
            size("Total Size", "Size"),
            titled("Partition Style", "PartitionStyle"),
        ],
    )
    .aliases(&[("DiskNumber", "Number"), ("DiskPath", "Path")])
    .gaps(&[
        (&["AllocatedSize", "LargestFreeExtent"], "A disk of the lab has one partition over all of it."),
        (&["LogicalSectorSize", "PhysicalSectorSize", "FirmwareVersion", "Signature", "Location"], UNREAD),
    ]),
    table(
        "Partition",
        "a partition",
        &[same("PartitionNumber"), same("DriveLetter"), size("Size", "Size"), same("Type")],
    )
    .gaps(&[(&["Offset", "GptType", "MbrType", "AccessPaths", "Guid"], UNREAD)]),
    table(
        "NetAdapterBinding",
        "a binding of a network adapter",
        &[same("Name"), same("DisplayName"), same("ComponentID"), same("Enabled")],
    ),
    table(
        "HardDiskDrive",
        "a disk of a virtual machine",
        &[
            same("VMName"),
            same("ControllerType"),
            same("ControllerNumber"),
            same("ControllerLocation"),
            same("DiskNumber"),
            same("Path"),
        ],
    )
    .gaps(&[
        (&["SupportPersistentReservations"], "Guests share LUNs, not disk files."),
        (&["PoolName"], UNREAD),
    ]),
    table(
        "VMFibreChannelHba",
        "a virtual Fibre Channel adapter",
        &[same("VMName"), same("SanName"), same("WorldWidePortNameSetA"), same("WorldWidePortNameSetB")],
    ),
    plain("VMHostSupportedVersion", "a configuration version"),
    table("VMSnapshot", "a checkpoint", &[same("VMName"), same("Name"), size("FileSize", "FileSize")]),
    table(
        "VMMemory",
        "the memory of a VM",
        &[
            same("VMName"),
            same("DynamicMemoryEnabled"),
            titled("Minimum(M)", "Minimum").shown(super::megabytes),
            titled("Startup(M)", "Startup").shown(super::megabytes),
            titled("Maximum(M)", "Maximum").shown(super::megabytes),
        ],
    ),
];
