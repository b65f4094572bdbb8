//! Every setting of clusters, roles, VMs and hosts, one row each.
//!
//! The cluster service holds the values of [`Property`] and [`Setting`] in its database, because it replicates them. The
//! World's store holds those of [`STORED`].
//!
//! The cmdlets take their ranges and defaults from these rows. The console uses them to warn about a setting that is only
//! stored, and the model card lists them.

use lab_kernel::SimDuration;
use lab_units::Bytes;
use lab_units::WindowsVersion::{self, Ws2008, Ws2008R2, Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2022};

use super::OwnerKind::{
    self, Cluster, FaultDomain, Group, Host, Network, Node, Resource, ResourceOfType, Switch, Vm, VmAdapter,
    VmIntegration, VmMemory, VmProcessor, VmResourceType, Volume,
};
use super::{Definition, Effect, Numbers, Values};
use crate::policy::{Setting, UNSET};
use crate::property::{Hardware, Property};
use crate::rules::{MissedBeats, rules};

pub fn all() -> impl Iterator<Item = &'static Definition> {
    PROPERTIES.iter().chain(&ROLE_SETTINGS).chain(STORED)
}

/// In the order of [`Property`], from the property pages of the Failover Cluster API (facts: membership §1, §5; roles §4,
/// §5; quorum §4; migration §3). The greatest MaximumParallelMigrations is assumed: that of a host.
pub(crate) static PROPERTIES: [Definition; Property::ALL.len()] = [
    number(Cluster, "SameSubnetDelay", Ws2008, (250, 2_000), |version, _| heartbeat_delay_millis(version)),
    number(Cluster, "SameSubnetThreshold", Ws2008, (3, 120), |version, hosts| {
        missed_beats(version, hosts).same_subnet
    })
    .limited(most_missed_beats),
    number(Cluster, "CrossSubnetDelay", Ws2008, (250, 4_000), |version, _| heartbeat_delay_millis(version)),
    number(Cluster, "CrossSubnetThreshold", Ws2008, (3, 120), |version, hosts| {
        missed_beats(version, hosts).cross_subnet
    })
    .limited(most_missed_beats),
    number(Cluster, "ResiliencyLevel", Ws2016, (1, 2), |_, _| 2),
    number(Cluster, "ResiliencyDefaultPeriod", Ws2016, (0, u32::MAX), |version, _| {
        whole_seconds(rules(version).resiliency_period)
    }),
    number(Cluster, "QuarantineThreshold", Ws2016, (0, u32::MAX), |_, _| 3),
    number(Cluster, "QuarantineDuration", Ws2016, (0, u32::MAX), |_, _| 7_200),
    number(Cluster, "ShutdownTimeoutInMinutes", Ws2008R2, (0, 1_440), |_, hosts| shutdown_minutes(hosts)),
    number(VmResourceType, "MoveTypeThreshold", Ws2012, (0, u32::MAX), |_, _| 2_000),
    number(Cluster, "MaximumParallelMigrations", Ws2022, (1, 1_000), |_, _| 1),
    number(Cluster, "ClusterGroupWaitDelay", Ws2012, (0, 3_600), |_, _| 120),
    number(Cluster, "WitnessRestartInterval", Ws2008, (5, 1_440), |_, _| 15),
    number(Cluster, "ClusterEnforcedAntiAffinity", Ws2012, (0, 1), |_, _| 0),
    number(Cluster, "MinimumPreemptorPriority", Ws2012, (0, 4_999), |_, _| 1),
    number(Cluster, "MinimumNeverPreemptPriority", Ws2012, (0, 4_999), |_, _| 3_000),
    number(Cluster, "AutoBalancerMode", Ws2016, (0, 2), |_, _| 2),
    number(Cluster, "AutoBalancerLevel", Ws2016, (1, 3), |_, _| 1),
    number(Cluster, "GroupDependencyTimeout", Ws2016, (0, u32::MAX), |_, _| 600),
    number(Cluster, "CrossSiteDelay", Ws2016, (250, 4_000), |_, _| 1_000),
    number(Cluster, "CrossSiteThreshold", Ws2016, (3, 120), |_, _| 20),
    number(Cluster, "CsvBalancer", Ws2012R2, (0, 1), |_, _| 1),
    number(Cluster, "DrainOnShutdown", Ws2012R2, (0, 1), |_, _| 1),
];

/// In the order of [`Setting`] (facts: roles §2, §7, §8, §10, §11; membership §6).
pub(crate) static ROLE_SETTINGS: [Definition; Setting::ALL.len()] = [
    number(Group, "FailoverThreshold", Ws2008, (0, UNSET), |_, _| UNSET),
    number(Group, "FailoverPeriod", Ws2008, (0, 1_193), |_, _| 6),
    number(Group, "AutoFailbackType", Ws2008, (0, 1), |_, _| 0),
    number(Group, "FailbackWindowStart", Ws2008, (0, 23), |_, _| UNSET),
    number(Group, "FailbackWindowEnd", Ws2008, (0, 23), |_, _| UNSET),
    number(Group, "ColdStartSetting", Ws2016, (0, 2), |_, _| 0),
    number(Resource, "RestartAction", Ws2008, (0, 2), |_, _| 2),
    number(Resource, "RestartThreshold", Ws2008, (0, UNSET), |_, _| 1),
    number(Resource, "RestartPeriod", Ws2008, (0, UNSET), |version, _| {
        whole_seconds(rules(version).restart_period) * 1_000
    }),
    number(Resource, "RestartDelay", Ws2008, (0, UNSET), |_, _| 500),
    number(Resource, "RetryPeriodOnFailure", Ws2008, (0, UNSET), |version, _| {
        whole_seconds(rules(version).retry_period) * 1_000
    }),
    number(Resource, "PendingTimeout", Ws2008, (10, UNSET), |_, _| 180_000),
    number(Resource, "DeadlockTimeout", Ws2008, (10, UNSET), |_, _| 300_000),
    number(Resource, "LooksAlivePollInterval", Ws2008, (10, UNSET), |_, _| UNSET),
    number(Resource, "IsAlivePollInterval", Ws2008, (10, UNSET), |_, _| UNSET),
    number(VM_RESOURCE, "CheckHeartbeat", Ws2008R2, (0, 1), |_, _| 1),
    number(VM_RESOURCE, "OfflineAction", Ws2008, (0, 3), |_, _| 1),
    number(VM_RESOURCE, "DefaultMoveType", Ws2012, (0, 4), |_, _| UNSET),
];

/// Declares a constant for each named row, and [`STORED`] with all rows.
macro_rules! stored {
    ($($constant:ident = $named:expr;)* [$($row:expr,)*]) => {
        $(#[doc = "A row that code refers to."] pub const $constant: Definition = $named;)*
        /// The rows whose values are in the World's store.
        pub static STORED: &[Definition] = &[$($row,)* $($constant,)*];
    };
}

// The defaults of the stored-only rows are those that Windows commonly shows; they are assumed.
stored! {
    // Facts: hyper-v §1, §2.
    PROCESSOR_COUNT = number(VmProcessor, "Count", Ws2008, (1, 2_048), |_, _| 1);
    AUTOMATIC_START_ACTION = choice(Vm, "AutomaticStartAction", &["Nothing", "StartIfRunning", "Start"], "StartIfRunning");
    AUTOMATIC_START_DELAY = number(Vm, "AutomaticStartDelay", Ws2008, (0, i32::MAX as u32), |_, _| 0);
    AUTOMATIC_STOP_ACTION = choice(Vm, "AutomaticStopAction", &["TurnOff", "Save", "ShutDown"], "Save");
    // Facts: membership §5.
    CRITICAL_ERROR_ACTION = choice(Vm, "AutomaticCriticalErrorAction", &["None", "Pause"], "Pause");
    CRITICAL_ERROR_TIMEOUT = number(Vm, "AutomaticCriticalErrorActionTimeout", Ws2008, (0, 1_440), |_, _| 30);
    // Facts: hyper-v §7.
    HEARTBEAT_SERVICE = flag(VmIntegration, "Heartbeat", true);
    SHUTDOWN_SERVICE = flag(VmIntegration, "Shutdown", true);

    VM_NOTES = text(Vm, "Notes").label();
    CHECKPOINT_TYPE = choice(Vm, "CheckpointType", CHECKPOINT_TYPES, "Production").gap();
    AUTOMATIC_CHECKPOINTS = flag(Vm, "AutomaticCheckpointsEnabled", false).gap();
    LOCK_ON_DISCONNECT = choice(Vm, "LockOnDisconnect", ON_OFF, "Off").stored_only();
    CHECKPOINT_FOLDER = text(Vm, "SnapshotFileLocation").stored_only();
    PAGING_FOLDER = text(Vm, "SmartPagingFilePath").stored_only();
    GUEST_CACHE_TYPES = flag(Vm, "GuestControlledCacheTypes", false).stored_only();

    SECURE_BOOT = choice(Vm, "EnableSecureBoot", ON_OFF, "On").stored_only();
    SECURE_BOOT_TEMPLATE = choice(Vm, "SecureBootTemplate", BOOT_TEMPLATES, "MicrosoftWindows").stored_only();
    BOOT_PROTOCOL = choice(Vm, "PreferredNetworkBootProtocol", &["IPv4", "IPv6"], "IPv4").stored_only();
    CONSOLE_MODE = choice(Vm, "ConsoleMode", &["Default", "COM1", "COM2", "None"], "Default").stored_only();
    PAUSE_AFTER_BOOT_FAILURE = choice(Vm, "PauseAfterBootFailure", ON_OFF, "Off").stored_only();
    BOOT_ORDER = text(Vm, "BootOrder").stored_only();
    STARTUP_ORDER = text(Vm, "StartupOrder").stored_only();
    NUM_LOCK = flag(Vm, "EnableNumLock", false).stored_only();
    // One value for each disk.
    MAXIMUM_IOPS = number(Vm, "MaximumIOPS", Ws2008, (0, 1_000_000_000), |_, _| 0).gap();
    MINIMUM_IOPS = number(Vm, "MinimumIOPS", Ws2008, (0, 1_000_000_000), |_, _| 0).gap();

    MEMORY_BUFFER = number(VmMemory, "Buffer", Ws2008, (5, 2_000), |_, _| 20).gap();
    MEMORY_PRIORITY = number(VmMemory, "Priority", Ws2008, (0, 100), |_, _| 50).gap();

    PROCESSOR_RESERVE = number(VmProcessor, "Reserve", Ws2008, (0, 100), |_, _| 0).gap();
    PROCESSOR_MAXIMUM = number(VmProcessor, "Maximum", Ws2008, (0, 100), |_, _| 100).gap();
    PROCESSOR_WEIGHT = number(VmProcessor, "RelativeWeight", Ws2008, (1, 10_000), |_, _| 100).gap();
    THREADS_PER_CORE = number(VmProcessor, "HwThreadCountPerCore", Ws2008, (0, 8), |_, _| 0).stored_only();
    NESTED_VIRTUALIZATION = flag(VmProcessor, "ExposeVirtualizationExtensions", false).stored_only();
    LIMITED_CPUID = flag(VmProcessor, "CompatibilityForOlderOperatingSystemsEnabled", false).stored_only();
    RESOURCE_PROTECTION = flag(VmProcessor, "EnableHostResourceProtection", false).stored_only();

    VLAN = text(VmAdapter, "Vlan");
    STATIC_MAC_ADDRESS = text(VmAdapter, "StaticMacAddress").stored_only();
    MAC_ADDRESS_SPOOFING = choice(VmAdapter, "MacAddressSpoofing", ON_OFF, "Off").stored_only();
    DHCP_GUARD = choice(VmAdapter, "DhcpGuard", ON_OFF, "Off").stored_only();
    ROUTER_GUARD = choice(VmAdapter, "RouterGuard", ON_OFF, "Off").stored_only();
    ALLOW_TEAMING = choice(VmAdapter, "AllowTeaming", ON_OFF, "Off").stored_only();
    DEVICE_NAMING = choice(VmAdapter, "DeviceNaming", ON_OFF, "Off").stored_only();
    PORT_MIRRORING = choice(VmAdapter, "PortMirroring", &["None", "Destination", "Source"], "None").stored_only();
    VMQ_WEIGHT = number(VmAdapter, "VmqWeight", Ws2008, (0, 100), |_, _| 100).stored_only();
    IOV_WEIGHT = number(VmAdapter, "IovWeight", Ws2008, (0, 100), |_, _| 0).stored_only();
    PRIORITY_TAG = choice(VmAdapter, "IeeePriorityTag", ON_OFF, "Off").stored_only();

    ANY_MIGRATION_NETWORK = flag(Host, "UseAnyNetworkForMigration", true).gap();
    // One value for each subnet: its priority.
    MIGRATION_NETWORK = number(Host, "MigrationNetwork", Ws2008, (0, u32::MAX), |_, _| 0).stored_only();
    STORAGE_MIGRATIONS = number(Host, "MaximumStorageMigrations", Ws2008, (1, 1_000), |_, _| 2).gap();
    NUMA_SPANNING = flag(Host, "NumaSpanningEnabled", true).gap();
    ENHANCED_SESSIONS = flag(Host, "EnableEnhancedSessionMode", false).stored_only();
    // The timers of MPIO have the names of the parameters of Set-MPIOSetting.
    PATH_VERIFICATION = choice(Host, "NewPathVerificationState", &["Disabled", "Enabled"], "Disabled").gap();
    PATH_VERIFICATION_PERIOD = number(Host, "NewPathVerificationPeriod", Ws2008, (0, i32::MAX as u32), |_, _| 30).gap();
    PDO_REMOVE_PERIOD = number(Host, "NewPDORemovePeriod", Ws2008, (0, i32::MAX as u32), |_, _| 20);
    PATH_RETRY_COUNT = number(Host, "NewRetryCount", Ws2008, (0, i32::MAX as u32), |_, _| 3).gap();
    PATH_RETRY_INTERVAL = number(Host, "NewRetryInterval", Ws2008, (0, i32::MAX as u32), |_, _| 1).gap();
    CUSTOM_PATH_RECOVERY = choice(Host, "CustomPathRecovery", &["Disabled", "Enabled"], "Disabled").gap();
    PATH_RECOVERY_INTERVAL = number(Host, "NewPathRecoveryInterval", Ws2008, (0, i32::MAX as u32), |_, _| 40).gap();
    DISK_TIMEOUT = number(Host, "NewDiskTimeout", Ws2008, (0, i32::MAX as u32), |_, _| 60).gap();
    // Facts: networks B6.
    SMB_LIMIT_SET = number(Cluster, "SetSMBBandwidthLimit", Ws2022, (0, 1), |_, _| 1);
    SMB_LIMIT_FACTOR = number(Cluster, "SMBBandwidthLimitFactor", Ws2022, (1, 10_000), |_, _| 2_500);
    // Facts: networks C9. One value for each adapter, policy, class or priority.
    ADAPTER_RDMA = flag(Host, "NetAdapterRdma", false).gap();
    ADAPTER_QOS = text(Host, "NetAdapterQos").stored_only();
    ADAPTER_VMQ = text(Host, "NetAdapterVmq").stored_only();
    ADAPTER_PROPERTY = text(Host, "NetAdapterAdvancedProperty").stored_only();
    QOS_POLICY = text(Host, "NetQosPolicy").stored_only();
    QOS_CLASS = text(Host, "NetQosTrafficClass").gap();
    QOS_FLOW_CONTROL = text(Host, "NetQosFlowControl").stored_only();
    QOS_WILLING = text(Host, "NetQosDcbxSetting").stored_only();
    HOST_PRIORITY_TAG = Definition { owner: Host, ..PRIORITY_TAG };
    HOST_VMQ_WEIGHT = Definition { owner: Host, ..VMQ_WEIGHT };
    SWITCH_IOV = flag(Switch, "EnableIov", false).stored_only();
    SWITCH_NOTES = text(Switch, "Notes").label();
    ALLOCATION_UNIT = number(Volume, "AllocationUnitSize", Ws2008, (512, 0x20_0000), |_, _| 4_096).stored_only();

    [
        text(Cluster, "Description").label(),
        number(Cluster, "BlockCacheSize", Ws2012R2, (0, u32::MAX), block_cache_size).gap(),
        number(Cluster, "ClusterLogLevel", Ws2008, (0, 5), |_, _| 3).stored_only(),
        number(Cluster, "ClusterLogSize", Ws2008, (8, 2_048), log_size).stored_only(),
        number(Cluster, "RouteHistoryLength", Ws2012, (0, 200), route_history_length).stored_only(),
        number(Cluster, "SecurityLevel", Ws2008, (0, 2), |_, _| 1).gap(),
        number(Cluster, "NetftIPSecEnabled", Ws2012R2, (0, 1), |_, _| 1).stored_only(),
        text(Node, "Description").label(),
        text(Group, "Description").label(),
        text(Network, "Description").label(),
        text(Resource, "Description").label(),
        text(FaultDomain, "Description").label(),
        text(FaultDomain, "Location").label(),
        number(NETWORK_NAME, "HostRecordTTL", Ws2008, (0, u32::MAX), |_, _| 1_200).gap(),
        number(NETWORK_NAME, "RegisterAllProvidersIP", Ws2008, (0, 1), |_, _| 0).gap(),
        number(NETWORK_NAME, "PublishPTRRecords", Ws2008, (0, 1), |_, _| 0).stored_only(),
        number(IP_ADDRESS, "EnableNetBIOS", Ws2008, (0, 2), netbios_default).stored_only(),
        number(IP_ADDRESS, "ProbePort", Ws2012, (0, 65_535), |_, _| 0).stored_only(),
        number(IP_ADDRESS, "OverrideAddressMatch", Ws2008, (0, 1), |_, _| 0).stored_only(),
        number(PHYSICAL_DISK, "DiskRunChkDsk", Ws2008, (0, 7), |_, _| 0).gap(),
        number(PHYSICAL_DISK, "DiskRecoveryAction", Ws2016, (0, 1), |_, _| 0).gap(),
        number(PHYSICAL_DISK, "EnableBlockCache", Ws2012R2, (0, 1), |_, _| 1).stored_only(),
        text(ResourceOfType("Generic Service"), "StartupParameters").stored_only(),
        flag(VmIntegration, "Guest Service Interface", false).stored_only(),
        flag(VmIntegration, "Key-Value Pair Exchange", true).gap(),
        flag(VmIntegration, "Time Synchronization", true).gap(),
        flag(VmIntegration, "VSS", true).gap(),
    ]
}

const VM_RESOURCE: OwnerKind = ResourceOfType("Virtual Machine");
const NETWORK_NAME: OwnerKind = ResourceOfType("Network Name");
const IP_ADDRESS: OwnerKind = ResourceOfType("IP Address");
const PHYSICAL_DISK: OwnerKind = ResourceOfType("Physical Disk");

const ON_OFF: &[&str] = &["On", "Off"];
const BOOT_TEMPLATES: &[&str] =
    &["MicrosoftWindows", "MicrosoftUEFICertificateAuthority", "OpenSourceShieldedVM"];
const CHECKPOINT_TYPES: &[&str] = &["Disabled", "Production", "ProductionOnly", "Standard"];

fn missed_beats(version: WindowsVersion, hosts: Hardware) -> MissedBeats {
    if hosts.hyper_v { rules(version).missed_beats } else { rules(version).missed_beats_without_hyper_v }
}

fn most_missed_beats(version: WindowsVersion) -> u32 {
    rules(version).most_missed_beats
}

/// With Hyper-V 100 minutes for each 64 GB of memory; 20 at least (facts: membership §1).
fn shutdown_minutes(hosts: Hardware) -> u32 {
    let by_memory = if hosts.hyper_v { hosts.memory.0 / Bytes::gib(1).0 * 100 / 64 } else { 0 };
    u32::try_from(by_memory).unwrap_or(u32::MAX).clamp(20, 1_440)
}

fn heartbeat_delay_millis(version: WindowsVersion) -> u32 {
    u32::try_from(rules(version).heartbeat_delay.as_millis()).expect("a delay is a second or so")
}

fn whole_seconds(span: SimDuration) -> u32 {
    u32::try_from(span.as_millis() / 1_000).expect("a period is some minutes")
}

fn block_cache_size(version: WindowsVersion, _: Hardware) -> u32 {
    if version >= Ws2019 { 1_024 } else { 0 }
}

fn log_size(version: WindowsVersion, _: Hardware) -> u32 {
    match version {
        _ if version >= Ws2019 => 1_536,
        _ if version >= Ws2012 => 300,
        _ => 100,
    }
}

fn route_history_length(version: WindowsVersion, _: Hardware) -> u32 {
    if version >= Ws2016 { 40 } else { 10 }
}

fn netbios_default(version: WindowsVersion, _: Hardware) -> u32 {
    if version >= Ws2016 { 0 } else { 2 }
}

const fn number(
    owner: OwnerKind,
    name: &'static str,
    since: WindowsVersion,
    bounds: (u32, u32),
    default: fn(WindowsVersion, Hardware) -> u32,
) -> Definition {
    let values = Values::Number(Numbers { bounds, limit: |_| u32::MAX, default });
    Definition { since, values, ..text(owner, name) }
}

const fn text(owner: OwnerKind, name: &'static str) -> Definition {
    Definition { owner, name, since: Ws2008, values: Values::Text, effect: Effect::Simulated }
}

const fn flag(owner: OwnerKind, name: &'static str, default: bool) -> Definition {
    Definition { values: Values::Flag(default), ..text(owner, name) }
}

const fn choice(
    owner: OwnerKind,
    name: &'static str,
    words: &'static [&'static str],
    default: &'static str,
) -> Definition {
    Definition { values: Values::Choice(words, default), ..text(owner, name) }
}

impl Definition {
    const fn stored_only(self) -> Self {
        Self { effect: Effect::StoredOnly, ..self }
    }

    const fn gap(self) -> Self {
        Self { effect: Effect::Gap, ..self }
    }

    const fn label(self) -> Self {
        Self { effect: Effect::Label, ..self }
    }

    /// A number whose greatest value depends on the version.
    const fn limited(self, limit: fn(WindowsVersion) -> u32) -> Self {
        let Values::Number(numbers) = self.values else { panic!("only a number has a limit") };
        Self { values: Values::Number(Numbers { limit, ..numbers }), ..self }
    }
}
