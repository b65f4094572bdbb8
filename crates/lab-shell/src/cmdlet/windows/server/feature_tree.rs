//! Which roles and features come with which (facts: powershell §4).

use std::iter::successors;

/// Each parent with its parts. The lab does not list the role at the top of the file services.
const TREE: &[(&str, &[&str])] = &[
    ("FileAndStorage-Services", &["File-Services"]),
    ("File-Services", &["FS-Data-Deduplication", "FS-FileServer", "FS-iSCSITarget-Server", "FS-VSS-Agent"]),
    ("RSAT", &["RSAT-Feature-Tools", "RSAT-Role-Tools"]),
    ("RSAT-AD-Tools", &["RSAT-AD-PowerShell", "RSAT-ADDS"]),
    (
        "RSAT-Clustering",
        &[
            "RSAT-Clustering-AutomationServer",
            "RSAT-Clustering-CmdInterface",
            "RSAT-Clustering-Mgmt",
            "RSAT-Clustering-PowerShell",
        ],
    ),
    (
        "RSAT-Feature-Tools",
        &["RSAT-Clustering", "RSAT-Feature-Tools-BitLocker", "RSAT-Storage-Replica", "RSAT-System-Insights"],
    ),
    ("RSAT-Feature-Tools-BitLocker", &["RSAT-Feature-Tools-BitLocker-BdeAducExt"]),
    ("RSAT-Hyper-V-Tools", &["Hyper-V-PowerShell", "Hyper-V-Tools"]),
    ("RSAT-Role-Tools", &["RSAT-AD-Tools", "RSAT-File-Services", "RSAT-Hyper-V-Tools"]),
];

/// The feature, its parent, and so on up.
pub(super) fn lineage(name: &str) -> impl Iterator<Item = &str> {
    successors(Some(name), |name| TREE.iter().find(|(_, parts)| parts.contains(name)).map(|it| it.0))
}

/// Whether installing `named` installs `other`.
pub(super) fn brings(named: &str, other: &str) -> bool {
    let companion = match named {
        "File-Services" | "FS-Data-Deduplication" | "FS-iSCSITarget-Server" => "FS-FileServer",
        "RSAT-Clustering" | "RSAT-Clustering-Mgmt" => "RSAT-Clustering-PowerShell",
        "RSAT-Hyper-V-Tools" => "Hyper-V-PowerShell",
        _ => named,
    };
    companion == other || lineage(named).any(|it| it == other)
}

/// Whether Windows may install more with it than [`brings`] says.
pub(super) fn may_install_more(name: &str) -> bool {
    TREE.iter().any(|it| it.0 == name)
        || matches!(
            name,
            "BitLocker"
                | "FS-VSS-Agent"
                | "NetworkATC"
                | "RSAT-ADDS"
                | "RSAT-Feature-Tools-BitLocker-BdeAducExt"
                | "RSAT-File-Services"
                | "Storage-Replica"
                | "System-Insights"
        )
}
