//! The rules of Hyper-V Replica and Storage Replica.

use super::{Rule, rule};

const OVERVIEWS: &str = "The overviews of Hyper-V Replica and Storage Replica, windowsserverdocs";
const SETUP: &str = "The pages on setting up Hyper-V Replica, windowsserverdocs";
const FAILOVER: &str = "The page on failing over a replicated VM, windowsserverdocs";
const BLOG: &str = "Posts on Hyper-V Replica in Microsoft’s Virtualization blog";
const STORAGE: &str = "The pages on Storage Replica, windowsserverdocs";
const POWERSHELL: &str = "windows-powershell-docs, 2025";

pub(super) const RULES: &[Rule] = &[
    rule(
        "replication §3",
        "Hyper-V Replica needs 2012 or later, and Storage Replica 2016 or later. Extended replication and other intervals than five minutes need 2012 R2.",
        OVERVIEWS,
    ),
    rule(
        "replication §4",
        "A partnership replicates the volume of one replication group to that of another.",
        STORAGE,
    ),
    rule(
        "replication K2",
        "A failover loses the writes that were confirmed after the moment that the surviving copy shows.",
        OVERVIEWS,
    ),
    rule("replication K6", "A copy never shows a later moment than its source.", OVERVIEWS),
    rule(
        "replication H2",
        "A host receives replicas only if it is enabled as a receiver and can authenticate the sender.",
        SETUP,
    ),
    rule(
        "replication H3",
        "A receiver accepts either any server, into a default folder, or only the servers in its list.",
        POWERSHELL,
    ),
    rule("replication H4", "A cluster sends and receives replicas through its Replica Broker role.", SETUP),
    rule(
        "replication H5",
        "A replica has the name of its primary, and cannot start before a failover.",
        BLOG,
    ),
    rule("replication H6", "Replication begins with a full copy of the disks.", SETUP),
    rule("replication H7", "Every virtual disk is replicated unless it is excluded.", BLOG),
    rule("replication H8", "A primary sends its log every 30, 300 or 900 seconds.", OVERVIEWS),
    rule(
        "replication H11",
        "A replica keeps the latest state, and optionally hourly recovery points.",
        SETUP,
    ),
    rule("replication H12", "While replication is suspended, writes are logged but not sent.", POWERSHELL),
    rule(
        "replication H13",
        "If the log is incomplete or larger than half the disks, a resynchronization is required.",
        BLOG,
    ),
    rule(
        "replication H14",
        "A resynchronization starts by hand, or automatically between 18:30 and 06:00.",
        BLOG,
    ),
    rule("replication H15", "During a resynchronization, only an unplanned failover is possible.", BLOG),
    rule("replication H19", "A VM sends to one replica. That replica can send to a third host.", BLOG),
    rule(
        "replication F1",
        "A test failover runs a separate VM while replication continues. There is one test at a time.",
        FAILOVER,
    ),
    rule(
        "replication F2",
        "A planned failover starts with the primary shut down, and loses nothing.",
        FAILOVER,
    ),
    rule("replication F3", "An unplanned failover is started by hand, at the replica.", FAILOVER),
    rule("replication F5", "A failover can be cancelled until it is completed.", FAILOVER),
    rule(
        "replication F6",
        "After an unplanned failover, the former primary must become a replica before replication can be reversed.",
        FAILOVER,
    ),
    rule(
        "replication S1",
        "Storage Replica needs its feature on both servers, and the Datacenter edition. From 2019, Standard replicates one volume of up to 2 TB.",
        STORAGE,
    ),
    rule(
        "replication S2",
        "Each side needs a data volume and a separate log volume, both on GPT disks.",
        STORAGE,
    ),
    rule("replication S4", "A synchronous write is confirmed only when both sides hold it.", STORAGE),
    rule(
        "replication S6",
        "The direction cannot change before the destination has a complete copy.",
        STORAGE,
    ),
    rule(
        "replication S7",
        "After an interruption, the source replays its log, or copies the changed blocks if the log has wrapped.",
        STORAGE,
    ),
    rule(
        "replication S11",
        "A replicated volume is released only when its partnership and its group are removed.",
        STORAGE,
    ),
    rule(
        "replication X1",
        "In a stretch cluster, the source is a Cluster Shared Volume or the disk of a role.",
        STORAGE,
    ),
    rule(
        "replication X4",
        "An asynchronously replicated volume does not fail over automatically. In 2016 it cannot be moved to the other site either.",
        "“Known issues with Storage Replica”, windowsserverdocs; azure-stack-docs; the sources disagree",
    ),
    rule(
        "replication A3",
        "Replication recovers from a network failure by itself. After any other failure, it must be resumed.",
        BLOG,
    ),
    rule(
        "replication V1",
        "Each step of replication is possible only in certain states, and on one side.",
        POWERSHELL,
    ),
    rule(
        "replication T1",
        "The error 0x00002EFD means that no receiver answers on that port.",
        "“Hyper-V Replica troubleshooting guide”, SupportArticles-docs",
    ),
    rule("replication T7", "The data partitions of a partnership must be exactly equal in size.", STORAGE),
];
