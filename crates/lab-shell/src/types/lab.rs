//! The object types of the Lab cmdlets.

use super::{View, plain, same, size, table};
use crate::value::Value;

pub(super) const ALL: &[View] = &[
    table("LabArray", "an array", &[same("Name"), same("Kind"), size("Pool", "Pool"), same("Network")]),
    table("LabBranch", "a branch", &[same("Name"), same("Current"), same("Commands"), same("Horizon")]),
    View::new(
        "LabCause",
        "a cause",
        super::Shape::Wrapped,
        &[same("Time"), same("Computer"), same("Message").shown(with_rule)],
    ),
    table(
        "LabEvent",
        "an event",
        &[same("Number"), same("Time"), same("Computer"), same("Id"), same("Level"), same("Message")],
    ),
    table(
        "LabFault",
        "a failure",
        &[same("Name"), same("Strikes"), same("Active"), same("Waiting"), same("About")],
    ),
    table(
        "LabHost",
        "a host",
        &[
            same("Name"),
            same("Era"),
            same("Edition"),
            same("Processor"),
            same("Cores"),
            size("Memory", "Memory"),
        ],
    ),
    table(
        "LabScsiAnswer",
        "an answer to a SCSI command",
        &[same("Status"), same("Sense"), same("Keys"), same("Holder"), same("Type"), same("Generation")],
    ),
    table(
        "LabService",
        "a service",
        &[same("Name"), same("Design"), same("State"), same("RunsOn"), same("LostSeconds"), same("Causes")],
    ),
    table(
        "LabContrast",
        "the cost of a failure",
        &[same("Failure"), same("Service"), same("Seconds"), same("Clients"), same("Back"), same("Causes")],
    ),
    table(
        "LabCloud",
        "a cloud",
        &[
            same("Version"),
            same("State"),
            same("Zones"),
            same("Pods"),
            same("Clusters"),
            same("PrimaryStorage"),
        ],
    ),
    table(
        "LabCloudBelief",
        "a belief of the cloud",
        &[same("Name"), same("Believed"), same("Truth"), same("Agree"), same("AgeSeconds")],
    ),
    table(
        "LabCloudHost",
        "a host of the cloud",
        &[same("Name"), same("Id"), same("State"), same("ClusterName")],
    ),
    table(
        "LabCloudInstance",
        "an instance",
        &[
            same("Name"),
            same("InternalName"),
            same("Zone"),
            same("State"),
            same("HostName"),
            same("Offering"),
        ],
    ),
    table(
        "LabCloudLogLine",
        "a line of the log",
        &[same("Time"), same("Level"), same("Class"), same("Message")],
    ),
    table("LabCloudSetting", "a global setting", &[same("Name"), same("Value"), same("Description")]),
    table("LabInvariant", "an invariant", &[same("Name"), same("State"), same("About")]),
    table(
        "LabLun",
        "a LUN",
        &[same("Name"), same("Array"), size("Size", "Size"), same("Thin"), same("PersistentReservation")],
    ),
    table(
        "LabMigrationPass",
        "a pass of a migration",
        &[same("Number"), same("Pages"), size("Bytes", "Bytes"), same("Seconds"), same("DirtiedPages")],
    ),
    table(
        "LabNetwork",
        "a network",
        &[same("Name"), same("Subnet"), same("Bandwidth"), same("Latency"), same("LossPermille")],
    ),
    table(
        "LabMigration",
        "a migration",
        &[
            same("VMName"),
            same("SourceHost"),
            same("DestinationHost"),
            same("State"),
            same("TotalTimeSeconds"),
            same("BlackoutSeconds"),
            size("TransferredBytes", "TransferredBytes"),
        ],
    ),
    table(
        "LabWeakPoint",
        "a weak point",
        &[same("Failure"), same("Service"), same("DownSeconds"), same("Back")],
    ),
    table("LabPath", "a path", &[same("Host"), same("Lun"), same("Network"), same("State")]),
    table(
        "LabQuorumCell",
        "a combination of losses",
        &[same("Up"), same("Down"), same("Witness"), same("Verdict"), same("Orders"), same("Because")],
    ),
    table(
        "LabPoolQuorumCell",
        "a combination of losses",
        &[
            same("Up"),
            same("Down"),
            same("Witness"),
            same("Verdict"),
            same("Pool"),
            same("Volumes"),
            same("Orders"),
        ],
    ),
    table(
        "LabNodeTruth",
        "the truth about a node",
        &[
            same("Name"),
            same("PowerState"),
            same("ClusterService"),
            same("Quorate"),
            same("Members"),
            same("DynamicWeight"),
            same("OwnsWitness"),
        ],
    ),
    table(
        "LabSwitchPort",
        "a port of a switch",
        &[
            same("Host"),
            same("Adapter"),
            same("Switch"),
            same("Vlan"),
            same("Link"),
            same("Carries"),
            same("OutGbps"),
            same("InGbps"),
        ],
    ),
    table(
        "LabTraffic",
        "traffic",
        &[same("Name"), same("Kind"), same("From"), same("To"), same("Gbps"), same("Ports")],
    ),
    plain("LabArrayConsole", "the console of an array"),
    plain("LabArrayState", "the state of an array"),
    plain("LabAvailability", "the availability of a service"),
    plain("LabClient", "a client"),
    plain("LabClusterDisk", "a cluster disk"),
    plain("LabCommand", "a command"),
    plain("LabFabric", "a fabric"),
    plain("LabGuestDisk", "a disk of a guest"),
    plain("LabHba", "a host bus adapter"),
    plain("LabIscsiTarget", "an iSCSI target"),
    plain("LabLunState", "the state of a LUN"),
    plain("LabNic", "a network adapter"),
    plain("LabRoleTruth", "the truth about a role"),
    plain("LabVMDiskLoad", "the disk load of a virtual machine"),
    plain("LabWitnessShare", "the share of a witness"),
    plain("LabZone", "a zone"),
    View::new("LabPlacement", "a node in a choice", super::Shape::Wide, &[]),
];

/// A step of an explanation, with its rule below it.
fn with_rule(step: &Value, message: Value) -> Value {
    let rule = step.member("Rule");
    if rule.is_true() { format!("{message}\n  Rule: {rule}").into() } else { message }
}
