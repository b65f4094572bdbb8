//! Differences between versions of Windows in the tools around a cluster: what the console shows, which parameters it
//! has, and what wizards and agents accept. They change no decision of a cluster or a host.

use lab_units::WindowsVersion::{self, Ws2008, Ws2008R2, Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2022, Ws2025};

/// One row of the table: the tools of one version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ToolRules {
    /// The major and minor version of Windows.
    pub nt_version: (u32, u32),
    /// A shared volume shows the file system CSVFS, and every node may browse it (facts: storage §6).
    pub csvfs: bool,
    /// The first metric of a private and of a public network, and the step to the next; assumed.
    pub network_metrics: (u32, u32, u32),
    /// Every quorum model but Disk Only is shown as Majority (facts: powershell §1).
    pub one_majority_model: bool,
    /// A cluster has the property S2DEnabled.
    pub shows_s2d: bool,
    /// A cluster with VMs shows DatabaseReadWriteMode 1 (facts: powershell §2).
    pub majority_writes_with_vms: bool,
    /// A table of volumes has the columns FriendlyName and FileSystemType (facts: powershell §1).
    pub shows_file_system_type: bool,
    /// A node has the property Type.
    pub shows_node_type: bool,
    /// `Move-ClusterVirtualMachineRole` has `-MigrationType`.
    pub migration_type_parameter: bool,
    /// The resource type Virtual Machine has parameters for the networks of live migration.
    pub migration_network_parameters: bool,
    /// `Export-VM` takes a running VM (facts: hyper-v §4).
    pub live_export: bool,
    /// A checkpoint can be one without the guest's memory (facts: space §1).
    pub production_checkpoints: bool,
    /// The wizard for guest clusters offers this version.
    pub offered_as_guest: bool,
    /// A guest of this version has SMB Multichannel, but no Receive Side Scaling to speed it up.
    pub multichannel_without_rss: bool,
    /// CloudStack's agent runs on it.
    pub runs_cloud_agent: bool,
}

#[must_use]
pub fn tool_rules(version: WindowsVersion) -> ToolRules {
    ToolRules {
        nt_version: match version {
            Ws2008 => (6, 0),
            Ws2008R2 => (6, 1),
            Ws2012 => (6, 2),
            Ws2012R2 => (6, 3),
            Ws2016 | Ws2019 | Ws2022 | Ws2025 => (10, 0),
        },
        csvfs: version >= Ws2012,
        network_metrics: if version >= Ws2012 { (39_840, 79_840, 1) } else { (1_000, 10_000, 100) },
        one_majority_model: version >= Ws2016,
        shows_s2d: version >= Ws2016,
        majority_writes_with_vms: version == Ws2012R2,
        shows_file_system_type: version >= Ws2019,
        shows_node_type: version >= Ws2019,
        migration_type_parameter: version >= Ws2012,
        migration_network_parameters: version >= Ws2012,
        live_export: version >= Ws2012R2,
        production_checkpoints: version >= Ws2016,
        offered_as_guest: version >= Ws2008R2,
        multichannel_without_rss: version == Ws2012,
        runs_cloud_agent: version == Ws2012R2,
    }
}
