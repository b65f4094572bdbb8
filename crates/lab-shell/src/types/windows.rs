//! The object types of the cluster cmdlets (facts: powershell §1, §2).

use lab_script::format::view::{Column, Difference, View, list, plain, same, table, titled};

use super::{CORE_PRIORITY, SHORT_TEXT, is_blank, is_set, size, text};
use crate::cmdlet::windows::cluster::network::METRIC_ORDER;
use crate::cmdlet::windows::cluster::resources::service_resources::ROLE_NAME;
use crate::cmdlet::windows::server::install_feature::MORE_FEATURES;

const STATE: Column = titled("State", "State").shown(super::state);

const CLUSTERS: &str = "Microsoft.FailoverClusters.PowerShell";

/// The reason for most gaps.
const UNREAD: &str = "Nothing in the lab reads or writes it.";

pub(crate) const CLUSTER_NETWORK: View =
    table("ClusterNetwork", "a cluster network", &[same("Name"), same("State")]).differences(&[Difference::new(&["Subnet"], "On Windows, a cluster network has no property Subnet.", "Use Address and AddressMask."), METRIC_ORDER]).other_properties("").namespace(CLUSTERS).gaps(&[(
        &["Metric", "AutoMetric"],
        "Metrics are derived from the Role and the adapters. Set-LabMigrationNetwork orders the live migration networks.",
    )]);

const OLDER_COLUMNS: [Column; 8] = volume_columns("FileSystemLabel", "FileSystem");
const VOLUME: View = table("Volume", "a volume", &OLDER_COLUMNS)
    .differences(&[SHORT_TEXT, crate::cmdlet::windows::storage::volume::FOREIGN_LETTER])
    .aliases(&[("FileSystemType", "FileSystem")])
    .gaps(&[
        (&["DedupMode"], UNREAD),
        (&["Size", "SizeRemaining"], "The VM of this guest has no virtual disk."),
    ]);
static NEWER_VOLUME: View = View { columns: &volume_columns("FriendlyName", "FileSystemType"), ..VOLUME };

pub(crate) fn volume_view(version: lab_units::WindowsVersion) -> &'static View {
    if lab_cluster::tool_rules(version).shows_file_system_type { &NEWER_VOLUME } else { &VOLUME }
}

const fn volume_columns(label: &'static str, file_system: &'static str) -> [Column; 8] {
    [
        same("DriveLetter"),
        titled(label, "FileSystemLabel"),
        same(file_system),
        same("DriveType"),
        same("HealthStatus"),
        same("OperationalStatus"),
        size("SizeRemaining", "SizeRemaining"),
        size("Size", "Size"),
    ]
}

pub(super) const ALL: &[View] = &[
    table(
        "ClusterAffinityRule",
        "an affinity rule",
        &[same("Name"), same("RuleType"), same("Groups"), same("Enabled")],
    ),
    table("ClusterTest", "a validation test", &[same("Category"), same("DisplayName")]),
    table(
        "ClusterTestReport",
        "a validation report",
        &[same("Mode"), same("LastWriteTime"), same("Length"), same("Name")],
    ),
    plain("ClusterStorageSpacesDirect", "the state of Storage Spaces Direct"),
    table("CauUpdateInfo", "an update that a node lacks", &[same("NodeName"), same("UpdateTitle")]),
    plain("ClusterTestResult", "a result of a validation test"),
    table(
        "ClusterLogFile",
        "a cluster log",
        &[same("Mode"), same("LastWriteTime"), same("Length"), same("Name")],
    ),
    table(
        "ClusterParameter",
        "a parameter of the cluster",
        &[titled("Object", "ClusterObject"), same("Name"), same("Value"), titled("Type", "ParameterType")],
    )
    .differences(&[
        Difference::new(
            &["Object", "Type"],
            "On Windows, a cluster parameter has no property Object or Type.",
            "Use ClusterObject and ParameterType.",
        ),
        Difference::new(
            &["IsReadOnly"],
            "A parameter that the lab cannot change counts as read-only.",
            "Windows may let you set it.",
        )
        .when(|_, parameter, name| is_set(parameter, name)),
        SHORT_TEXT,
    ])
    .other_properties("")
    .namespace(CLUSTERS),
    table("ClusterResourceType", "a resource type", &[same("Name")])
        .namespace(CLUSTERS)
        .gaps(&[(&["DllName", "IsAlivePollInterval", "LooksAlivePollInterval"], UNREAD)]),
    table("Cluster", "the cluster", &[same("Name")])
        .other_properties(
            "Accelerated* *Cache* ClusSvc* ClusterEnforced* ClusterLog* Csv* Detect* Disable* Enable* Grace* \
         Ignore* Log* Maximum* Message* Minimum* *Netft* Placement* Prevent* QuorumArbitration* QuorumLog* \
         *Rdma* Recent* Rollout* Root* Route* S2D* Security* *SharedVolume* *SMB* *Wpr* *Delay *Interval \
         *Period *Threshold *Timeout*",
        )
        .namespace(CLUSTERS)
        .gaps(&[
            (
                &[
                    "ClusSvcRegroupPruningTimeout",
                    "RequestReplyTimeout",
                    "DatabaseReadWriteMode",
                    "WitnessDatabaseWriteTimeout",
                ],
                "Nothing in the simulation depends on it.",
            ),
            (
                &["BackupInProgress", "DumpPolicy"],
                "The log is always complete, and Get-WBJob shows a backup.",
            ),
            (&["DefaultNetworkRole"], "A new network's role depends on the traffic that it carries."),
            (&["SharedVolumeBlockCacheSizeInMB"], "Reads from shared volumes are not cached."),
            (
                &["ClusterUpgradeVersion"],
                "ClusterFunctionalLevel and the BuildNumber of a node show the versions.",
            ),
            (&["AutoAssignNodeSite"], "Set-ClusterFaultDomain puts a node into a site."),
            (&["SecurityLevelForStorage", "PlumbAllCrossSubnetRoutes"], UNREAD),
        ]),
    table("ClusterNode", "a cluster node", &[same("Name"), NODE_ID, same("State"), same("Type")])
        .numerals(&["ID"])
        .differences(&[Difference::new(
            &["FaultDomain"],
            "In the lab, a node is in no site until you put it in one.",
            "Windows may list a default site.",
        )
        .when(is_blank)])
        .other_properties(
            "Detected* DrainError* Failback* Hyperthreading* NodeLowestVersion UniqueID Upgrade*",
        )
        .namespace(CLUSTERS)
        .aliases(&[("NodeName", "Name")])
        .gaps(&[
            (
                &["CSDVersion", "NodeHighestVersion"],
                "ClusterFunctionalLevel and the BuildNumber of a node show the versions.",
            ),
            (&["Site"], "Get-ClusterFaultDomain shows where the nodes are."),
            (&["NeedsPreventQuorum"], UNREAD),
            (&["DrainTarget"], "Show-LabWhy shows where a drained role went."),
        ]),
    table("ClusterGroup", "a cluster group", &[same("Name"), same("OwnerNode"), same("State")])
        .differences(&[CORE_PRIORITY.when(|_, group, _| is_set(group, "IsCoreGroup"))])
        .other_properties("CCFEpoch* ColdStartSetting LockedFromMoving PlacementOptions")
        .namespace(CLUSTERS)
        .gaps(&[
            (
                &["GroupStartDelay", "DefaultOwner", "ResiliencyPeriod"],
                "Nothing in the simulation depends on it.",
            ),
            (&["FaultDomain", "UpdateDomain"], "Get-ClusterFaultDomain shows where the nodes are."),
        ]),
    table(
        "ClusterResource",
        "a cluster resource",
        &[same("Name"), STATE, same("OwnerGroup"), same("ResourceType")],
    )
    .differences(&[ROLE_NAME])
    .other_properties("*Timeout *Interval LastOperation* ResourceSpecific*")
    .namespace(CLUSTERS)
    .gaps(&[
        (&["SeparateMonitor", "MonitorProcessId"], "Each resource is monitored separately."),
        (&["Characteristics", "EmbeddedFailureAction"], UNREAD),
    ]),
    CLUSTER_NETWORK,
    table(
        "ClusterNetworkInterface",
        "a cluster network interface",
        &[same("Name"), same("Node"), same("Network"), same("State")],
    )
    .differences(&[Difference::new(
        &["Adapter"],
        "The lab does not model the manufacturers of network adapters.",
        "Adapter holds the name instead.",
    )
    .when(|_, interface, name| text(interface, "Name").ends_with(&text(interface, name)))])
    .other_properties("")
    .namespace(CLUSTERS),
    table(
        "ClusterQuorumSettings",
        "the quorum settings",
        &[same("Cluster"), same("QuorumResource"), same("QuorumType")],
    )
    .differences(&[SHORT_TEXT])
    .other_properties(""),
    list(
        "ClusterAvailableDisk",
        "an available disk",
        &[
            same("Cluster"),
            same("Id"),
            same("Name"),
            same("Number"),
            same("ScsiAddress"),
            same("Size"),
            same("Partitions"),
        ],
    ),
    table(
        "ClusterSharedVolume",
        "a Cluster Shared Volume",
        &[same("Name"), STATE, titled("Node", "OwnerNode")],
    )
    .differences(&[
        Difference::new(&["Node"], "On Windows, a shared volume has no property Node.", "Use OwnerNode."),
        Difference::new(
            &["MaintenanceMode"],
            "On Windows, a shared volume has no property MaintenanceMode.",
            "Read it from SharedVolumeInfo.",
        ),
    ])
    .other_properties("")
    .namespace(CLUSTERS),
    plain("ClusterSharedVolumeInfo", "the information about a shared volume")
        .differences(&[
            Difference::new(
                &["Size", "FreeSpace"],
                "On Windows, SharedVolumeInfo has no Size or FreeSpace.",
                "Read them from its Partition.",
            ),
            SHORT_TEXT,
        ])
        .gaps(&[(&["VolumeOffset"], UNREAD)]),
    plain("ClusterSharedVolumePartition", "the partition of a shared volume"),
    list(
        "ClusterSharedVolumeState",
        "the state of a shared volume",
        &[
            same("BlockRedirectedIOReason"),
            same("FileSystemRedirectedIOReason"),
            same("Name"),
            same("Node"),
            same("StateInfo"),
            same("VolumeFriendlyName"),
            same("VolumeName"),
        ],
    ),
    table("ClusterOwnerNodeList", "a list of owners", &[same("ClusterObject"), same("OwnerNodes")])
        .differences(&[SHORT_TEXT])
        .other_properties("")
        .namespace(CLUSTERS),
    plain("ClusterResourceDependency", "the dependency of a resource"),
    plain("DirectoryInfo", "a folder").gaps(&[(
        &["FullName", "LastWriteTime", "Length", "Parent", "CreationTime"],
        "The lab keeps only the names of folders.",
    )]),
    table(
        "FeatureOperationResult",
        "the result of an installation",
        &[
            same("Success"),
            titled("Restart Needed", "RestartNeeded"),
            titled("Exit Code", "ExitCode"),
            titled("Feature Result", "FeatureResult"),
        ],
    )
    .differences(&[MORE_FEATURES])
    .other_properties(""),
    table(
        "WindowsFeature",
        "a role or feature",
        &[
            titled("Display Name", "DisplayName").shown(|item, title| {
                format!("[{}] {title}", if item.member("Installed").is_true() { "X" } else { " " }).into()
            }),
            same("Name"),
            titled("Install State", "InstallState"),
        ],
    )
    .other_properties(
        "AdditionalInfo BestPractices* Description EventQuery Notification Post* Server* SystemService",
    )
    .gaps(&[(&["Path", "SubFeatures", "DependsOn", "Parent", "Depth"], UNREAD)]),
    VOLUME,
    table(
        "ClusterGroupSet",
        "a group set",
        &[
            same("Name"),
            same("GroupNames"),
            same("ProviderNames"),
            same("StartupDelayTrigger"),
            same("StartupDelay"),
            same("IsGlobal"),
        ],
    ),
    table(
        "ClusterFaultDomain",
        "a fault domain",
        &[same("Name"), same("Type"), same("ParentName"), same("ChildrenNames")],
    ),
    plain("ClusterVMMonitoredItem", "a monitored service"),
    table("CauNodeResult", "a node of an updating run", &[same("Node"), same("Status"), same("Since")]),
    plain("ImageObject", "the running Windows"),
    plain("OptionalFeature", "a feature"),
    plain("ClusterAccessRule", "an access rule"),
    table(
        "PSSession",
        "a session",
        &[same("Id"), same("Name"), same("ComputerName"), same("State"), same("Availability")],
    )
    .namespace("System.Management.Automation.Runspaces"),
    list("CimSession", "a session", &[same("Id"), same("Name"), same("ComputerName")])
        .namespace("Microsoft.Management.Infrastructure"),
    list(
        "IdentifyResponse",
        "a WinRM response",
        &[same("wsmid"), same("ProtocolVersion"), same("ProductVendor"), same("ProductVersion")],
    ),
    plain("CauClusterResult", "the result of an updating run"),
    plain("CauParameter", "a setting of the self-updating role"),
    table("DnsRecord", "a DNS record", &[same("Name"), same("Type"), same("IPAddress"), same("NameHost")])
        .aliases(&[("IP4Address", "IPAddress"), ("Address", "IPAddress"), ("QueryType", "Type")]),
];

/// The ID is text, as on Windows. Its column is aligned like a number.
const NODE_ID: lab_script::format::view::Column =
    same("ID").shown(|_, id| crate::value::number::to_int(&id).map_or(id, Into::into));
