//! The object types of Storage Spaces Direct (facts: s2d §9). A cmdlet attaches the views that depend on the version.

use super::Difference;
use super::SHORT_TEXT;
use super::{Column, View, list, plain, same, size, table, titled};
use crate::value::Value;

const NAME: Column = same("FriendlyName");
const STATUS: Column = same("OperationalStatus");
const HEALTH: Column = same("HealthStatus");
const SIZE: Column = size("Size", "Size");
const SERIAL: Column = same("SerialNumber");
const MEDIA: Column = same("MediaType");
const RESILIENCY: Column = same("ResiliencySettingName");
const REDUNDANCY: Column = titled("FaultDomainRedundancy", "PhysicalDiskRedundancy");
const FOOTPRINT: Column = size("FootprintOnPool", "FootprintOnPool");
const EFFICIENCY: Column = titled("StorageEfficiency", "AllocatedSize").shown(efficiency);
const LAYOUT_ALIASES: &[(&str, &str)] = &[("FaultDomainRedundancy", "PhysicalDiskRedundancy")];

pub(super) const ALL: &[View] = &[
    virtual_disk(&[NAME, RESILIENCY, REDUNDANCY, STATUS, HEALTH, SIZE, FOOTPRINT, EFFICIENCY]),
    table(
        "StorageTier",
        "a storage tier",
        &[NAME, same("TierClass"), MEDIA, RESILIENCY, REDUNDANCY, SIZE, FOOTPRINT, EFFICIENCY],
    )
    .aliases(LAYOUT_ALIASES),
    table(
        "StorageJob",
        "a storage job",
        &[
            same("Name"),
            same("IsBackgroundTask"),
            same("ElapsedTime"),
            same("JobState"),
            same("PercentComplete"),
            size("BytesProcessed", "BytesProcessed"),
            size("BytesTotal", "BytesTotal"),
        ],
    ),
    table(
        "ResiliencySetting",
        "a resiliency setting",
        &[
            same("Name"),
            titled("NumberOfDataCopies", "NumberOfDataCopiesDefault"),
            titled("FaultDomainRedundancy", "PhysicalDiskRedundancyDefault"),
            titled("Interleave", "InterleaveDefault"),
        ],
    ),
    table("StorageNode", "a storage node", &[same("Name"), STATUS]),
    table("StorageScaleUnit", "a node as a fault domain", &[same("Type"), NAME, STATUS, HEALTH]),
    table("StorageRack", "a rack as a fault domain", &[same("Type"), NAME, STATUS, HEALTH]),
    list(
        "StorageDiagnoseResult",
        "a fault of the Health Service",
        &[
            titled("Severity", "PerceivedSeverity"),
            same("Reason"),
            titled("Recommendation", "RecommendedActions"),
            titled("Location", "FaultingObjectLocation"),
            titled("Description", "FaultingObjectDescription"),
        ],
    )
    .differences(&[Difference::new(
        &["Reason", "RecommendedActions"],
        "A health fault is described in the lab's own words.",
        "A pattern for Windows' wording may not match it. Select faults by FaultType.",
    )]),
    list(
        "StorageNodeToPhysicalDisk",
        "a drive as one node sees it",
        &[same("DiskNumber"), HEALTH, STATUS, same("IsPhysicallyConnected"), same("StorageNodeObjectId")],
    ),
    plain("StorageHealthSetting", "a setting of the Health Service"),
    plain("StorageTierSupportedSize", "the possible sizes of a tier"),
    table("LabDrive", "a drive in a host", &[same("Host"), SERIAL, same("Media"), SIZE, same("Fault")]),
];

pub(crate) static ENABLED: View =
    table("ClusterStorageSpacesDirect", "Storage Spaces Direct", &[same("Node"), same("EnableReportName")]);
pub(crate) static DRIVE: View = drive(&[
    titled("Number", "DeviceId"),
    NAME,
    SERIAL,
    MEDIA,
    same("CanPool"),
    STATUS,
    HEALTH,
    same("Usage"),
    SIZE,
]);
pub(crate) static DRIVE_2019: View =
    drive(&[same("DeviceId"), NAME, SERIAL, MEDIA, same("CanPool"), STATUS, HEALTH, same("Usage"), SIZE]);
pub(crate) static DRIVE_2016: View =
    drive(&[NAME, SERIAL, same("CanPool"), STATUS, HEALTH, same("Usage"), SIZE]);
pub(crate) static POOL: View = table(
    "StoragePool",
    "a storage pool",
    &[
        NAME,
        STATUS,
        HEALTH,
        same("IsPrimordial"),
        same("IsReadOnly"),
        SIZE,
        size("AllocatedSize", "AllocatedSize"),
    ],
);
pub(crate) static VIRTUAL_DISK_2016: View =
    virtual_disk(&[NAME, RESILIENCY, STATUS, HEALTH, same("IsManualAttach"), SIZE]);

const fn drive(columns: &'static [Column]) -> View {
    table("PhysicalDisk", "a physical disk", columns).differences(&[SHORT_TEXT])
}

const fn virtual_disk(columns: &'static [Column]) -> View {
    table("VirtualDisk", "a virtual disk of Storage Spaces", columns)
        .differences(&[SHORT_TEXT])
        .aliases(LAYOUT_ALIASES)
}

fn efficiency(item: &Value, data: Value) -> Value {
    match (data, item.member("FootprintOnPool")) {
        (Value::Int(data), Value::Int(footprint @ 1..)) => {
            format!("{:.2}%", 100.0 * data as f64 / footprint as f64).into()
        }
        _ => Value::Null,
    }
}
