//! The object types of the host cmdlets: Hyper-V, disks, the initiator, network adapters
//! (facts: powershell §1).

use lab_script::format::view::{Column, Difference, View, list, plain, same, table, titled};

use super::{SHORT_TEXT, UNKNOWN_ADDRESSES, is_blank, is_set, size};
use crate::cmdlet::windows::hyper_v::host::FIRST_AUTHENTICATION;
use crate::cmdlet::windows::hyper_v::moves::MISPLACED_DISK;
use crate::cmdlet::windows::hyper_v::processor::THREAD_COUNT;
use crate::cmdlet::windows::load::{HIGH_LOAD, MIGRATION_LOAD};
use crate::cmdlet::windows::network::adapter::OWN_MAC_ADDRESS;
use crate::cmdlet::windows::network::adapter_gaps::GUEST_NAMES;
use crate::cmdlet::windows::storage::volume::{FOREIGN_LETTER, WHOLE_DISK};

const HYPER_V: &str = "Microsoft.HyperV.PowerShell";

const UNREAD: &str = "Nothing in the lab reads or writes it.";

/// Facts: networks C4.
const ADAPTER: &[Column] = &[
    same("Name"),
    same("IsManagementOs"),
    same("VMName"),
    same("SwitchName"),
    same("MacAddress"),
    same("Status"),
    same("IPAddresses"),
];

pub(super) const ALL: &[View] = &[
    table("VMNetworkAdapter", "a network adapter of a VM", ADAPTER)
        .differences(&[
            Difference::new(
                &["StaticMacAddress", "PortMirroring"],
                "On Windows, a virtual adapter has no property StaticMacAddress or PortMirroring.",
                "Use MacAddress, DynamicMacAddressEnabled and PortMirroringMode.",
            ),
            UNKNOWN_ADDRESSES
                .when(|host, adapter, name| is_blank(host, adapter, name) && is_set(adapter, "Status")),
            SHORT_TEXT,
        ])
        .namespace(HYPER_V),
    list("VirtualHardDisk", "a virtual disk", &[])
        .differences(&[MISPLACED_DISK])
        .namespace("Microsoft.Vhd.PowerShell")
        .aliases(&[("Number", "DiskNumber")]),
    table(
        "DvdDrive",
        "a DVD drive of a VM",
        &[
            same("VMName"),
            same("ControllerType"),
            same("ControllerNumber"),
            same("ControllerLocation"),
            same("DvdMediaType"),
            same("Path"),
        ],
    )
    .differences(&[SHORT_TEXT])
    .namespace(HYPER_V),
    table(
        "VMScsiController",
        "a SCSI controller of a VM",
        &[same("VMName"), same("ControllerNumber"), same("Drives")],
    )
    .differences(&[SHORT_TEXT]),
    table(
        "VMFirmware",
        "the firmware of a VM",
        &[
            same("VMName"),
            same("SecureBoot"),
            same("SecureBootTemplate"),
            same("PreferredNetworkBootProtocol"),
            same("BootOrder"),
        ],
    )
    .differences(&[
        Difference::new(
            &["EnableSecureBoot"],
            "On Windows, firmware has no property EnableSecureBoot.",
            "Use SecureBoot.",
        ),
        SHORT_TEXT,
    ])
    .namespace(HYPER_V),
    table("VMBootSource", "an entry of a boot order", &[same("VMName"), same("BootType"), same("Device")])
        .differences(&[SHORT_TEXT]),
    table("VMBios", "the BIOS of a VM", &[same("VMName"), same("StartupOrder"), same("NumLockEnabled")])
        .differences(&[SHORT_TEXT]),
    plain("VMSecurity", "the security settings of a VM").differences(&[SHORT_TEXT]),
    table(
        "VMProcessor",
        "the processors of a VM",
        &[
            same("VMName"),
            same("Count"),
            same("CompatibilityForMigrationEnabled"),
            same("CompatibilityForOlderOperatingSystemsEnabled"),
        ],
    )
    .differences(&[THREAD_COUNT, SHORT_TEXT])
    .namespace(HYPER_V),
    table(
        "VMIntegrationComponent",
        "an integration service",
        &[
            same("VMName"),
            same("Name"),
            same("Enabled"),
            same("PrimaryStatusDescription"),
            same("SecondaryStatusDescription"),
        ],
    )
    .differences(&[SHORT_TEXT]),
    table(
        "VMNetworkAdapterVlanSetting",
        "the VLANs of an adapter",
        &[same("VMName"), same("VMNetworkAdapterName"), titled("Mode", "OperationMode"), same("VlanList")],
    )
    .differences(&[SHORT_TEXT]),
    list(
        "VMMigrationNetwork",
        "a migration network",
        &[same("Subnet"), same("Priority"), same("ComputerName")],
    )
    .differences(&[SHORT_TEXT]),
    list(
        "VMCompatibilityReport",
        "a compatibility report",
        &[same("VM"), same("OperationType"), same("Destination"), same("Incompatibilities")],
    )
    .differences(&[SHORT_TEXT]),
    list("VMCompatibilityError", "an incompatibility", &[same("Message"), same("Source")])
        .differences(&[SHORT_TEXT])
        .gaps(&[(&["MessageId"], "The lab provides the reason only as text, in Message.")]),
    table(
        "NetAdapter",
        "a network adapter",
        &[
            same("Name"),
            same("InterfaceDescription"),
            titled("ifIndex", "InterfaceIndex"),
            same("Status"),
            same("MacAddress"),
            same("LinkSpeed"),
        ],
    )
    .differences(&[GUEST_NAMES, OWN_MAC_ADDRESS, SHORT_TEXT])
    .aliases(&[
        ("ifIndex", "InterfaceIndex"),
        ("ifAlias", "Name"),
        ("SystemName", "PSComputerName"),
        ("ifDesc", "InterfaceDescription"),
        ("TransmitLinkSpeed", "Speed"),
        ("ReceiveLinkSpeed", "Speed"),
        ("DeviceID", "InterfaceGuid"),
        ("LinkLayerAddress", "MacAddress"),
    ])
    .gaps(&[(&["DriverVersion", "DriverName", "DriverDate", "FullDuplex"], UNREAD)]),
    list(
        "NetIPAddress",
        "an IP address",
        &[
            same("IPAddress"),
            same("InterfaceIndex"),
            same("InterfaceAlias"),
            same("AddressFamily"),
            same("Type"),
            same("PrefixLength"),
            same("PrefixOrigin"),
            same("SuffixOrigin"),
            same("AddressState"),
        ],
    )
    .differences(&[GUEST_NAMES])
    .aliases(&[("ifIndex", "InterfaceIndex"), ("IPv4Address", "IPAddress")]),
    list(
        "NetIPConfiguration",
        "an IP configuration",
        &[same("InterfaceAlias"), same("InterfaceIndex"), titled("IPv4Address", "IPAddress")],
    )
    .differences(&[GUEST_NAMES])
    .gaps(&[(&["IPv4DefaultGateway", "DNSServer"], "The lab has no routers or DNS clients.")]),
    plain("IscsiServerTarget", "a target of an iSCSI server"),
    plain("IscsiVirtualDisk", "a disk of an iSCSI server").differences(&[Difference::new(
        &["SerialNumber"],
        "In the lab, the SerialNumber of an iSCSI virtual disk is its path.",
        "On Windows, it is a GUID.",
    )]),
    plain("IscsiConnection", "a connection of an iSCSI session"),
    plain("MPIOSetting", "the timers of MPIO"),
    plain("MSDSMAutomaticClaimSettings", "the buses that MPIO claims"),
    plain("PartitionSupportedSize", "the sizes that a partition can have"),
    plain("Feature", "a feature that was installed"),
    list(
        "NetFirewallRule",
        "a firewall rule",
        &[
            same("Name"),
            same("DisplayName"),
            same("DisplayGroup"),
            same("Enabled"),
            same("Direction"),
            same("Action"),
        ],
    ),
    list("NetFirewallServiceFilter", "the service of a firewall rule", &[same("Service")]),
    table(
        "StorageFileServer",
        "a file server",
        &[same("FriendlyName"), same("HealthStatus"), same("OperationalStatus")],
    ),
    table(
        "SmbShareAccess",
        "a permission of a share",
        &[
            same("Name"),
            same("ScopeName"),
            same("AccountName"),
            same("AccessControlType"),
            same("AccessRight"),
        ],
    ),
    table("SmbShare", "a share", &[same("Name"), same("ScopeName"), same("Path")]),
    table("VMInternalNetworkAdapter", "a virtual adapter of a host", ADAPTER).differences(&[SHORT_TEXT]),
    plain("LunMapping", "a disk behind a target"),
    table(
        "VMSwitch",
        "a virtual switch",
        &[same("Name"), same("SwitchType"), same("NetAdapterInterfaceDescription")],
    )
    .differences(&[SHORT_TEXT])
    .namespace(HYPER_V)
    .gaps(&[(&["Extensions", "PacketDirectEnabled"], UNREAD)]),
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
    .differences(&[
        Difference::new(
            &["MacAddressMinimum", "MacAddressMaximum"],
            "All hosts of the lab share one pool of MAC addresses.",
            "On Windows, each host has its own pool of 256.",
        ),
        FIRST_AUTHENTICATION,
        SHORT_TEXT,
    ])
    .namespace(HYPER_V)
    .gaps(&[(&["MigrationNetworks"], "Set-LabMigrationNetwork chooses the networks.")]),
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
    .differences(&[
        Difference::new(
            &["ToString"],
            "In a string, the lab shows a VM as its name, whereas Windows shows its type.",
            "Write $($vm.Name).",
        ),
        HIGH_LOAD,
        MIGRATION_LOAD,
    ])
    .other_properties(
        "Automatic* Battery* CimSession ComPort* Enhanced* FloppyDrive Groups *Guest* *MappedIo* Key Lock* \
         Numa* ManagementVtl* RemoteFx* Smart* *Description *OperationalStatus VirtualMachine*",
    )
    .namespace(HYPER_V)
    .aliases(&[
        ("VMName", "Name"),
        ("VMId", "Id"),
        ("ConfigurationLocation", "Path"),
        ("ParentCheckpointName", "ParentSnapshotName"),
        ("ParentCheckpointId", "ParentSnapshotId"),
        ("CheckpointFileLocation", "SnapshotFileLocation"),
    ])
    .gaps(&[(
        &["IntegrationServicesVersion", "IntegrationServicesState"],
        "The lab has them from 2012 R2 on.",
    )]),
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
    .differences(&[SHORT_TEXT])
    .aliases(&[("DiskNumber", "Number"), ("DiskPath", "Path")])
    .gaps(&[(&["LogicalSectorSize", "PhysicalSectorSize", "FirmwareVersion", "Location"], UNREAD)]),
    table(
        "Partition",
        "a partition",
        &[same("PartitionNumber"), same("DriveLetter"), size("Size", "Size"), same("Type")],
    )
    .differences(&[SHORT_TEXT, FOREIGN_LETTER, WHOLE_DISK])
    .gaps(&[(&["Offset", "GptType", "MbrType", "Guid"], UNREAD)]),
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
    .differences(&[SHORT_TEXT, MISPLACED_DISK])
    .namespace(HYPER_V),
    table(
        "VMFibreChannelHba",
        "a virtual Fibre Channel adapter",
        &[same("VMName"), same("SanName"), same("WorldWidePortNameSetA"), same("WorldWidePortNameSetB")],
    )
    .differences(&[SHORT_TEXT]),
    table(
        "PhysicalDisk",
        "a physical disk",
        &[
            titled("Number", "DeviceId"),
            same("FriendlyName"),
            same("MediaType"),
            same("OperationalStatus"),
            same("HealthStatus"),
            size("Size", "Size"),
        ],
    )
    .differences(&[SHORT_TEXT]),
    table(
        "StoragePool",
        "a storage pool",
        &[
            same("FriendlyName"),
            same("OperationalStatus"),
            same("HealthStatus"),
            same("IsPrimordial"),
            same("IsReadOnly"),
        ],
    ),
    table(
        "StorageSubSystem",
        "a storage subsystem",
        &[same("FriendlyName"), same("HealthStatus"), same("OperationalStatus")],
    ),
    plain("VMHostSupportedVersion", "a configuration version").differences(&[SHORT_TEXT]),
    table(
        "VMSnapshot",
        "a checkpoint",
        &[
            same("VMName"),
            same("Name"),
            same("SnapshotType"),
            same("CreationTime"),
            same("ParentSnapshotName"),
        ],
    )
    .differences(&[SHORT_TEXT])
    .namespace(HYPER_V)
    .aliases(&[
        ("CheckpointType", "SnapshotType"),
        ("ParentCheckpointName", "ParentSnapshotName"),
        ("ParentCheckpointId", "ParentSnapshotId"),
    ]),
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
    )
    .differences(&[SHORT_TEXT])
    .namespace(HYPER_V),
];
