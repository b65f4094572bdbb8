//! The objects of services, event logs, pings and WMI.

use super::{View, plain, same, table, titled};
use crate::cmdlet::windows::system::event_log::record::SHORT_MESSAGE;
use crate::value::Value;
use crate::value::number::parse_number;

const UNKNOWN_VALUES: &str = "The lab does not know the values of this event; read its Message.";

pub(super) const ALL: &[View] = &[
    table("ServiceController", "a service", &[same("Status"), same("Name"), same("DisplayName")])
        .namespace("System.ServiceProcess")
        .aliases(&[("ServiceName", "Name")])
        .gaps(&[(
            &["DependentServices", "RequiredServices", "ServicesDependedOn"],
            "Services in the lab do not depend on each other.",
        )]),
    table(
        "EventLogRecord",
        "an event",
        &[same("TimeCreated"), same("Id"), same("LevelDisplayName"), same("Message")],
    )
    .differences(&[SHORT_MESSAGE])
    .aliases(&[("ContainerLog", "LogName")])
    .gaps(&[
        (&["Properties"], UNKNOWN_VALUES),
        (&["UserId", "TaskDisplayName", "ProcessId"], "The Message holds all that the lab logs."),
    ]),
    table("EventProperty", "an event's property", &[same("Value")]).gaps(&[(
        &["Value"],
        "The lab knows only some values of this event; read the others by their index.",
    )]),
    table(
        "PSDriveInfo",
        "a drive",
        &[
            same("Name"),
            titled("Used (GB)", "Used").shown(gigabytes),
            titled("Free (GB)", "Free").shown(gigabytes),
            same("Provider").shown(|_, provider| provider.member("Name")),
            same("Root"),
        ],
    ),
    plain("ProviderInfo", "the provider of a drive"),
    plain("ProviderMetadata", "an event source"),
    table("ADComputer", "a computer object", &[same("Name"), same("DNSHostName"), same("Enabled")]),
    table("ADObject", "an object of the directory", &[same("Name"), same("ObjectClass"), same("Deleted")]),
    table(
        "NetAdapterStatistics",
        "the counters of an adapter",
        &[
            same("Name"),
            same("ReceivedBytes"),
            same("ReceivedUnicastPackets"),
            same("SentBytes"),
            same("SentUnicastPackets"),
        ],
    ),
    plain("ADDomain", "the domain"),
    plain("ADDomainController", "a domain controller"),
    table("PerformanceCounterSampleSet", "a set of samples", &[same("Timestamp"), same("CounterSamples")]),
    table("PerformanceCounterSample", "a sample", &[same("Path"), same("InstanceName"), same("CookedValue")]),
    table(
        "EventLogEntry",
        "an event",
        &[
            same("Index"),
            titled("Time", "TimeGenerated"),
            same("EntryType"),
            same("Source"),
            titled("InstanceID", "InstanceId"),
            same("Message"),
        ],
    )
    .differences(&[SHORT_MESSAGE])
    .aliases(&[("EventID", "InstanceId"), ("TimeWritten", "TimeGenerated")])
    .gaps(&[(&["ReplacementStrings"], UNKNOWN_VALUES)]),
    table(
        "WindowsUpdate",
        "an update",
        &[same("ComputerName"), same("Status"), same("KB"), same("Size"), same("Title")],
    ),
    table(
        "WindowsUpdateJob",
        "an update",
        &[same("X"), same("ComputerName"), same("Result"), same("KB"), same("Size"), same("Title")],
    ),
    plain("WBPolicy", "a backup policy"),
    plain("WBVolume", "a volume to back up"),
    plain("WBBackupTarget", "the target of a backup"),
    plain("WBJob", "a backup"),
    plain("EventLogConfiguration", "an event log"),
    table(
        "Win32_PingStatus",
        "an echo",
        &[
            same("Source"),
            titled("Destination", "Address"),
            same("IPV4Address"),
            titled("Bytes", "BufferSize"),
            titled("Time(ms)", "ResponseTime"),
        ],
    )
    .aliases(&[
        ("Destination", "Address"),
        ("Latency", "ResponseTime"),
        ("ProtocolAddress", "IPV4Address"),
    ]),
    table("PingAddress", "an address", &[same("IPAddressToString")]),
    plain("TestNetConnectionResult", "a connection test"),
    table(
        "Win32_OperatingSystem",
        "an operating system",
        &[same("SystemDirectory"), same("BuildNumber"), same("Version"), same("PSComputerName")],
    ),
    table(
        "Win32_ComputerSystem",
        "a computer",
        &[same("Name"), same("Domain"), same("TotalPhysicalMemory"), same("Model"), same("Manufacturer")],
    ),
    table("Win32_Processor", "a processor", &[same("DeviceID"), same("Name"), same("NumberOfCores")])
        .gaps(&[(&["MaxClockSpeed"], "Processors in the lab have cores, but no speed.")]),
    table(
        "Win32_LogicalDisk",
        "a drive",
        &[same("DeviceID"), same("DriveType"), same("VolumeName"), same("Size"), same("FreeSpace")],
    ),
    table(
        "Win32_DiskDrive",
        "a disk drive",
        &[same("DeviceID"), same("Caption"), same("Partitions"), same("Size")],
    ),
    table("CimClass", "a WMI class", &[same("CimClassName")]),
    plain("Win32_PhysicalMemory", "a memory module"),
    table("Win32_Service", "a service", &[same("Name"), same("StartMode"), same("State")]),
    table(
        "Win32_QuickFixEngineering",
        "an update",
        &[same("Source"), same("Description"), same("HotFixID"), same("InstalledBy"), same("InstalledOn")],
    ),
];

/// A `[decimal]` keeps both places, and is aligned as a number.
fn gigabytes(_: &Value, value: Value) -> Value {
    let Value::Int(bytes) = value else { return value };
    parse_number(&format!("{:.2}d", bytes as f64 / f64::from(1 << 30)))
        .expect("these are the digits of a decimal")
}
