//! The enumerations of FailoverClusters and Hyper-V, from numbers and from other programs' words.

use super::record::{is_one_of, key};

/// PowerShell's word, then its number and other spellings.
pub(super) type Enumeration = &'static [(&'static str, &'static str)];

pub(super) const NODE: Enumeration = &[
    ("Up", "0 aktiv actif activo"),
    ("Down", "1 inaktiv ausgefallen inactif inactivo"),
    ("Paused", "2 angehalten suspendu enpause"),
    ("Joining", "3"),
    ("Isolated", "isoliert"),
    ("Quarantined", "inquarantäne"),
    ("Unknown", "-1"),
];
pub(super) const GROUP: Enumeration = &[
    ("Online", "0 enligne running wirdausgeführt"),
    ("Offline", "1 horsligne horsconnexion off stopped beendet"),
    ("Failed", "2 fehler fehlgeschlagen échec"),
    ("PartialOnline", "3 partiallyonline teilweiseonline partiellementenligne"),
    ("Pending", "4 ausstehend"),
    ("Unknown", "-1"),
];
pub(super) const RESOURCE: Enumeration = &[
    ("Inherited", "0"),
    ("Initializing", "1"),
    ("Online", "2 enligne"),
    ("Offline", "3 horsligne horsconnexion"),
    ("Failed", "4 fehler fehlgeschlagen échec"),
    ("Pending", "128"),
    ("OnlinePending", "129"),
    ("OfflinePending", "130"),
    ("Unknown", "-1"),
];
pub(super) const NETWORK: Enumeration = &[
    ("Unavailable", "0"),
    ("Down", "1 inaktiv"),
    ("Partitioned", "2 partitioniert"),
    ("Up", "3 aktiv"),
    ("Unknown", "-1"),
];
pub(super) const INTERFACE: Enumeration =
    &[("Unavailable", "0"), ("Failed", "1"), ("Unreachable", "2"), ("Up", "3 aktiv")];
pub(super) const NETWORK_ROLE: Enumeration =
    &[("None", "0"), ("Cluster", "1 clusteronly"), ("ClusterAndClient", "3")];
/// The numbers are those of CLUSGROUP_TYPE in clusapi.h.
pub(super) const GROUP_TYPE: Enumeration = &[
    ("Cluster", "1"),
    ("AvailableStorage", "2"),
    ("Temporary", "3"),
    ("ClusterSharedVolume", "4"),
    ("ClusterStoragePool", "5"),
    ("FileServer", "100"),
    ("DhcpServer", "102"),
    ("Dtc", "103"),
    ("GenericApplication", "107"),
    ("GenericService", "108"),
    ("GenericScript", "109"),
    ("VirtualMachine", "111"),
    ("ScaleoutFileServer", "114"),
    ("VMReplicaBroker", "115"),
    ("TaskScheduler", "116"),
    ("ClusterUpdateAgent", "117"),
    ("ScaleoutCluster", "118"),
    ("StorageReplica", "119"),
    ("VMReplicaCoordinator", "120"),
    ("CrossClusterOrchestrator", "121"),
    ("InfrastructureFileServer", "122"),
    ("CoreSddc", "123"),
    ("UserManager", "124"),
    ("KeyValueStoreManager", "125"),
    ("Unknown", "9999"),
];
/// How a node reaches a shared volume.
pub(super) const ACCESS: Enumeration = &[
    ("Direct", "directio"),
    ("Redirected", "filesystemredirected blockredirected"),
    ("Unavailable", "paused"),
];
pub(super) const VM: Enumeration = &[
    ("Running", "2 poweredon wirdausgeführt läuft exécution"),
    ("Off", "3 poweroff poweredoff stopped aus désactivé"),
    ("Stopping", "4"),
    ("Saved", "6 suspended gespeichert enregistré"),
    ("Paused", "9 angehalten"),
    ("Starting", "10"),
];
pub(super) const REPLICATION_MODE: Enumeration =
    &[("None", "0"), ("Primary", "1"), ("Replica", "2"), ("TestReplica", "3"), ("ExtendedReplica", "4")];
pub(super) const STORAGE_REPLICA: Enumeration = &[("None", ""), ("Synchronous", "1"), ("Asynchronous", "2")];
pub(super) const QUORUM: Enumeration = &[("Majority", "1"), ("DiskOnly", "2")];
pub(super) const RESILIENCY: Enumeration = &[("IsolateOnSpecialHeartbeat", "1"), ("AlwaysIsolate", "2")];
pub(super) const PRIORITY: Enumeration =
    &[("3000", "high hoch"), ("2000", "medium mittel"), ("1000", "low niedrig"), ("0", "noautostart")];
pub(super) const TRUTH: Enumeration = &[
    ("True", "1 yes y wahr ja vrai oui verdadero allow"),
    ("False", "0 no n falsch nein faux non falso prevent"),
];

/// `Failed (Insufficient Resources)` is `Failed`.
pub(super) fn bare(text: &str) -> &str {
    text.split('(').next().unwrap_or(text).trim()
}

pub(super) fn canonical(members: Enumeration, text: &str) -> Option<&'static str> {
    if let Some((word, _)) = members.iter().find(|(word, _)| word.eq_ignore_ascii_case(text)) {
        return Some(word);
    }
    let spelling =
        if text.starts_with('-') { text.to_owned() } else { key(bare(text).trim_end_matches(".0")) };
    members
        .iter()
        .find(|(word, others)| word.eq_ignore_ascii_case(&spelling) || is_one_of(&spelling, others))
        .map(|known| known.0)
}

/// StatusInformation is a sum of flags.
pub(super) fn node_status(text: &str) -> Option<String> {
    let names = ["Isolated", "Quarantined", "DrainInProgress", "DrainCompleted", "DrainFailed"];
    match text.parse::<i64>() {
        Err(_) => Some(text.to_owned()),
        Ok(0) => Some("Normal".to_owned()),
        Ok(sum @ 1..32) => Some(
            (0..5).filter(|bit| (sum >> bit) & 1 == 1).map(|bit| names[bit]).collect::<Vec<_>>().join(", "),
        ),
        Ok(_) => None,
    }
}
