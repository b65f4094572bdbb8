//! The object types of the Lab cmdlets.

use super::{View, same, table};

pub(super) const ALL: &[View] = &[
    table(
        "LabEvent",
        "an event",
        &[same("Number"), same("Time"), same("Computer"), same("Id"), same("Level"), same("Message")],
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
    table("LabCloudSetting", "a global setting", &[same("Name"), same("Value"), same("Description")]),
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
];
