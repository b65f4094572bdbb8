//! Differences between versions of Windows on a host: Hyper-V, storage, hardware. The cluster service does not use
//! them.

use lab_kernel::SimDuration;
use lab_units::{Bytes, WindowsVersion};

/// One row of the table: how a host of one version behaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HostRules {
    pub version: WindowsVersion,
    pub build: u32,
    /// The version runs on 64-bit processors only (S2-06).
    pub only_64_bit: bool,
    /// Logical processors that Hyper-V uses at most.
    pub processors: u32,
    /// Memory that it uses at most.
    pub memory: Bytes,
    /// The largest virtual disk: a VHD, later a VHDX (facts: storage §8).
    pub virtual_disk: Bytes,
    /// The Standard edition has clustering (facts: versions).
    pub standard_clusters: bool,
    /// The free Hyper-V Server has clustering (facts: versions).
    pub hyper_v_server_clusters: bool,
    /// A node need not be in a domain (facts: versions).
    pub workgroup_clusters: bool,
    /// A cluster uses all adapters that the node has in one subnet, not only the first (facts: networks A5).
    pub several_adapters_per_subnet: bool,
    /// A virtual switch can team its adapters (facts: networks T4).
    pub embedded_teaming: bool,
    /// Such a team balances by HyperVPort, unless told otherwise (facts: networks T4).
    pub teams_by_port: bool,
    /// Windows has NIC Teaming (facts: networks T1).
    pub lbfo: bool,
    /// A team can balance by Dynamic, which is the default of LBFO (facts: networks T2).
    pub dynamic_teaming: bool,
    /// A virtual switch can be bound to an LBFO team (facts: networks T7).
    pub switch_on_lbfo: bool,
    /// A switch can be bound to an LBFO team only with `-AllowNetLbfoTeams`.
    pub may_force_switch_on_lbfo: bool,
    /// Virtual adapters have minimums and maximums (facts: networks B1).
    pub manages_bandwidth: bool,
    /// SMB can be limited by category (facts: networks B5).
    pub smb_limits: bool,
    /// The cluster limits live migration over SMB (facts: networks B6).
    pub limits_smb_migrations: bool,
    /// Two versions in a row may be mixed while the cluster is upgraded (facts: upgrade §1).
    pub takes_next_version: bool,
    /// A disk that only some nodes see can be a disk of the cluster (facts: storage §5).
    pub takes_partly_shared_disks: bool,
    /// VMs can use SMB shares, virtual Fibre Channel and live storage migration (facts: versions).
    pub smb_and_storage_migration: bool,
    /// Only equal steppings of a processor count as the same processor (S1-09).
    pub compares_steppings: bool,
    /// A VM can be made highly available while it runs (facts: roles §3).
    pub clusters_running_vms: bool,
    /// The refresh of a VM adds its pass-through disks to the cluster (facts: storage §7).
    pub refresh_adds_disks: bool,
    /// A node without a path to a CSV redirects I/O at block level, not at file system level (facts: storage §6).
    pub redirects_blocks: bool,
    /// The live migration transport can be chosen, and the default is compression (facts: migration §3).
    pub compresses_migrations: bool,
    /// A shared volume or a disk witness may be formatted with ReFS (facts: storage §6, quorum §4).
    pub refs_in_clusters: bool,
    /// A VM that loses its disks pauses instead of crashing (facts: membership §5).
    pub storage_resiliency: bool,
    /// Virtual disks may be VHDX files (facts: storage §8).
    pub vhdx: bool,
    /// Guests may share a VHDX file (facts: guest-clusters §3).
    pub shared_vhdx: bool,
    /// The version supports VHD Sets, as a host and as a guest (facts: guest-clusters §3).
    pub vhd_sets: bool,
    /// The cluster's performance filter swallows the heartbeats of guest clusters (facts: guest-clusters §2).
    pub filter_swallows_heartbeats: bool,
    /// The oldest and the newest configuration version that it runs; 0 before there were any (facts: versions).
    pub vm_versions: (u32, u32),
    /// VMs may be of generation 2 (facts: versions).
    pub generation_2: bool,
    /// The wizard proposes generation 2 (facts: versions).
    pub proposes_generation_2: bool,
    /// The memory of a VM can follow its demand; in 2008 R2 from Service Pack 1 on.
    pub dynamic_memory: bool,
    pub refs: bool,
    /// The nodes of a workgroup cluster live-migrate VMs, trusting each other by certificates (facts: versions).
    pub migrates_in_workgroup: bool,
    /// The most memory of a generation 1 VM (facts: versions).
    pub vm_memory: Bytes,
    /// The same for generation 2. The lab keeps the limit of 2016 for later versions (facts: versions).
    pub generation_2_memory: Bytes,
    /// The most virtual processors of a VM; generation 1 never has more than 64 (facts: versions).
    pub vm_processors: u32,
    /// The static memory of a running VM can be resized (facts: memory §2).
    pub resizes_running_memory: bool,
    /// Hyper-V checks free space each minute, and pauses VMs before a volume is full (facts: space §1).
    pub checks_free_space: bool,
    /// How long a guest's I/O waits for a blocked shared volume (facts: storage §6); sourced for 2019 only.
    pub csv_timeout: SimDuration,
    /// Credential Guard is on for members of a domain, which rules out CredSSP (facts: directory §2).
    pub credential_guard: bool,
}

const TB: u64 = 1_024;
/// The disk time-out that Windows sets.
const DISK_TIMEOUT: SimDuration = SimDuration::from_secs(60);

/// The limits of Hyper-V in 2008 are taken to be those of 2008 R2 (“Requirements and Limits for Virtual Machines and
/// Hyper-V in Windows Server 2008 R2”).
impl HostRules {
    pub const fn most_vm_memory(&self, generation: u32) -> Bytes {
        if generation == 2 { self.generation_2_memory } else { self.vm_memory }
    }
}

const WS2008: HostRules = HostRules {
    version: WindowsVersion::Ws2008,
    build: 6_002,
    only_64_bit: false,
    vm_versions: (0, 0),
    generation_2: false,
    proposes_generation_2: false,
    dynamic_memory: false,
    refs: false,
    migrates_in_workgroup: false,
    vm_memory: Bytes::gib(64),
    generation_2_memory: Bytes::gib(64),
    vm_processors: 4,
    resizes_running_memory: false,
    checks_free_space: true,
    csv_timeout: DISK_TIMEOUT,
    credential_guard: false,
    processors: 64,
    memory: Bytes::gib(TB),
    virtual_disk: Bytes::gib(2_040),
    standard_clusters: false,
    hyper_v_server_clusters: false,
    workgroup_clusters: false,
    several_adapters_per_subnet: false,
    embedded_teaming: false,
    teams_by_port: false,
    lbfo: false,
    dynamic_teaming: false,
    switch_on_lbfo: false,
    may_force_switch_on_lbfo: false,
    manages_bandwidth: false,
    smb_limits: false,
    limits_smb_migrations: false,
    takes_next_version: false,
    takes_partly_shared_disks: false,
    smb_and_storage_migration: false,
    compares_steppings: true,
    clusters_running_vms: false,
    refresh_adds_disks: false,
    redirects_blocks: false,
    compresses_migrations: false,
    refs_in_clusters: false,
    storage_resiliency: false,
    vhdx: false,
    shared_vhdx: false,
    vhd_sets: false,
    filter_swallows_heartbeats: false,
};

const WS2008R2: HostRules = HostRules {
    version: WindowsVersion::Ws2008R2,
    build: 7_601,
    dynamic_memory: true,
    only_64_bit: true,
    hyper_v_server_clusters: true,
    ..WS2008
};

/// Limits: “Hyper-V scalability in Windows Server 2012 and Windows Server 2012 R2”.
const WS2012: HostRules = HostRules {
    version: WindowsVersion::Ws2012,
    build: 9_200,
    lbfo: true,
    switch_on_lbfo: true,
    manages_bandwidth: true,
    refs: true,
    vm_memory: Bytes::gib(TB),
    generation_2_memory: Bytes::gib(TB),
    vm_processors: 64,
    processors: 320,
    memory: Bytes::gib(4 * TB),
    virtual_disk: Bytes::gib(64 * TB),
    standard_clusters: true,
    takes_partly_shared_disks: true,
    smb_and_storage_migration: true,
    compares_steppings: false,
    clusters_running_vms: true,
    refresh_adds_disks: true,
    redirects_blocks: true,
    vhdx: true,
    filter_swallows_heartbeats: true,
    ..WS2008R2
};

const WS2012R2: HostRules = HostRules {
    version: WindowsVersion::Ws2012R2,
    build: 9_600,
    dynamic_teaming: true,
    smb_limits: true,
    vm_versions: (5, 5),
    generation_2: true,
    takes_next_version: true,
    compresses_migrations: true,
    refs_in_clusters: true,
    shared_vhdx: true,
    filter_swallows_heartbeats: false,
    ..WS2012
};

/// The limits from here on are documented (facts: versions).
const WS2016: HostRules = HostRules {
    version: WindowsVersion::Ws2016,
    build: 14_393,
    vm_versions: (5, 8),
    vm_processors: 240,
    generation_2_memory: Bytes::gib(12 * TB),
    resizes_running_memory: true,
    checks_free_space: false,
    processors: 512,
    memory: Bytes::gib(24 * TB),
    workgroup_clusters: true,
    several_adapters_per_subnet: true,
    embedded_teaming: true,
    storage_resiliency: true,
    vhd_sets: true,
    ..WS2012R2
};

const WS2019: HostRules = HostRules {
    version: WindowsVersion::Ws2019,
    build: 17_763,
    teams_by_port: true,
    vm_versions: (5, 9),
    csv_timeout: SimDuration::from_secs(30),
    ..WS2016
};

const WS2022: HostRules = HostRules {
    version: WindowsVersion::Ws2022,
    build: 20_348,
    limits_smb_migrations: true,
    switch_on_lbfo: false,
    may_force_switch_on_lbfo: true,
    vm_processors: 1_024,
    csv_timeout: DISK_TIMEOUT,
    processors: 1_024,
    memory: Bytes::gib(4 * TB * TB),
    vm_versions: (8, 10),
    ..WS2019
};

const WS2025: HostRules = HostRules {
    version: WindowsVersion::Ws2025,
    build: 26_100,
    may_force_switch_on_lbfo: false,
    vm_processors: 2_048,
    credential_guard: true,
    processors: 2_048,
    vm_versions: (8, 12),
    proposes_generation_2: true,
    migrates_in_workgroup: true,
    ..WS2022
};

pub const fn host_rules(version: WindowsVersion) -> &'static HostRules {
    match version {
        WindowsVersion::Ws2008 => &WS2008,
        WindowsVersion::Ws2008R2 => &WS2008R2,
        WindowsVersion::Ws2012 => &WS2012,
        WindowsVersion::Ws2012R2 => &WS2012R2,
        WindowsVersion::Ws2016 => &WS2016,
        WindowsVersion::Ws2019 => &WS2019,
        WindowsVersion::Ws2022 => &WS2022,
        WindowsVersion::Ws2025 => &WS2025,
    }
}

/// True if a cluster may run on both versions while it is upgraded: one follows the other (facts: upgrade §1).
pub fn may_be_mixed(a: WindowsVersion, b: WindowsVersion) -> bool {
    let (older, newer) = (a.min(b), a.max(b));
    host_rules(older).takes_next_version && newer as u8 == older as u8 + 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_lookup_returns_the_requested_version() {
        for version in WindowsVersion::ALL {
            assert_eq!(host_rules(version).version, version);
        }
    }

    /// Facts: versions, limits.
    #[test]
    fn hosts_have_the_limits_of_their_version() {
        let limits = |version| {
            let HostRules { memory, processors, .. } = *host_rules(version);
            (memory.0 >> 40, processors)
        };
        assert_eq!(limits(WindowsVersion::Ws2008R2), (1, 64));
        assert_eq!(limits(WindowsVersion::Ws2012R2), (4, 320));
        assert_eq!(limits(WindowsVersion::Ws2019), (24, 512));
        assert_eq!(limits(WindowsVersion::Ws2022), (4_096, 1_024));
    }

    /// Facts: versions, limits.
    #[test]
    fn vms_have_the_limits_of_their_version() {
        let limits = |version| (host_rules(version).vm_memory.0 >> 30, host_rules(version).vm_processors);
        assert_eq!(limits(WindowsVersion::Ws2008R2), (64, 4));
        assert_eq!(limits(WindowsVersion::Ws2012R2), (1_024, 64));
        assert_eq!(limits(WindowsVersion::Ws2019), (1_024, 240));
        assert_eq!(limits(WindowsVersion::Ws2025), (1_024, 2_048));
    }

    /// Facts: upgrade §1, one version at a time from 2012 R2 on.
    #[test]
    fn only_adjacent_versions_can_mix_and_only_since_2012_r2() {
        let mixed: Vec<(WindowsVersion, WindowsVersion)> = WindowsVersion::ALL
            .into_iter()
            .flat_map(|a| WindowsVersion::ALL.into_iter().map(move |b| (a, b)))
            .filter(|(a, b)| a < b && may_be_mixed(*a, *b))
            .collect();
        let expected = [
            (WindowsVersion::Ws2012R2, WindowsVersion::Ws2016),
            (WindowsVersion::Ws2016, WindowsVersion::Ws2019),
            (WindowsVersion::Ws2019, WindowsVersion::Ws2022),
            (WindowsVersion::Ws2022, WindowsVersion::Ws2025),
        ];
        assert_eq!(mixed, expected);
    }

    /// Facts: versions, editions that cluster.
    #[test]
    fn clustering_support_depends_on_edition_and_version() {
        for version in WindowsVersion::ALL {
            assert_eq!(
                host_rules(version).hyper_v_server_clusters,
                version >= WindowsVersion::Ws2008R2,
                "{version}"
            );
            assert_eq!(host_rules(version).standard_clusters, version >= WindowsVersion::Ws2012, "{version}");
        }
    }
}
