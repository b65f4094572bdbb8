//! Differences between versions of Windows: one table, one column per rule. Every decision that depends on the version
//! reads it here. Rules that the cluster service does not know are in [`host`] and [`tools`].

use lab_kernel::SimDuration;
use lab_units::WindowsVersion;

pub mod host;
pub mod tools;

/// One row of the table: how a version behaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    pub version: WindowsVersion,
    /// The most nodes of a cluster (facts: membership §7).
    pub max_nodes: u32,
    /// Time between two heartbeats, within and across subnets (facts: membership §1).
    pub heartbeat_delay: SimDuration,
    /// Missed beats that make a route down between nodes with Hyper-V (facts: membership §1).
    pub missed_beats: MissedBeats,
    /// The same between nodes without Hyper-V (facts: membership §1).
    pub missed_beats_without_hyper_v: MissedBeats,
    /// The highest threshold of missed beats that can be set (facts: membership §1).
    pub most_missed_beats: u32,
    /// Votes of nodes that left are zeroed (facts: quorum R2–R4, R8).
    pub dynamic_quorum: bool,
    /// The witness votes only when it makes the total odd (facts: quorum R5, R6).
    pub dynamic_witness: bool,
    /// With an even number of votes and no witness one node loses its vote (facts: quorum R7).
    pub tie_breaker: bool,
    /// A cluster that was force-started wins over another partition (facts: quorum §6).
    pub force_resiliency: bool,
    /// A file share witness that is in the failed state is still tried when a node is lost (facts: quorum §4).
    pub tries_failed_share: bool,
    /// A witness in the cloud is possible (facts: quorum §4).
    pub cloud_witness: bool,
    /// Live migration exists (facts: migration §1).
    pub live_migration: bool,
    /// Cluster Shared Volumes exist (facts: storage §6).
    pub csv: bool,
    /// CSVs have to be enabled first (facts: storage §6).
    pub csv_needs_enabling: bool,
    /// CSV coordinators are spread evenly (facts: storage §6).
    pub csv_spread: bool,
    /// Each node's I/O mode for a CSV can be queried (facts: versions).
    pub csv_state: bool,
    /// A host's default limit on simultaneous live migrations (facts: migration §3). From 2022 on, the cluster's
    /// MaximumParallelMigrations overrides it.
    pub simultaneous_migrations: u32,
    /// The limit can be set per node (facts: migration §3), and further moves are queued (assumed). Earlier versions
    /// refuse them.
    pub queues_migrations: bool,
    /// A node that is shut down live-migrates its VMs first (facts: membership §6); before, they are saved.
    pub drain_on_shutdown: bool,
    /// A paused node can be drained (facts: membership §6).
    pub drain: bool,
    /// Roles have priorities (facts: roles §4).
    pub priorities: bool,
    /// Affinity rules exist (facts: roles §6).
    pub affinity_rules: bool,
    /// Placement considers the memory of the nodes (facts: roles §5). Earlier versions try another node after a start
    /// has failed.
    pub placed_by_memory: bool,
    /// When the whole cluster starts, a role waits for its node (facts: roles §5, ClusterGroupWaitDelay).
    pub waits_for_its_node: bool,
    /// How long an isolated node keeps its VMs (facts: membership §5); zero before 2016.
    pub resiliency_period: SimDuration,
    /// A cluster service that hangs too long crashes Windows (HangRecoveryAction 3). Later versions end only its
    /// process (action 6). Facts: membership §1.
    pub hang_stops_windows: bool,
    /// How long the driver waits for a hung cluster service: ClusSvcHangTimeout (facts: membership §1).
    pub hang_limit: SimDuration,
    /// The default of RestartPeriod (facts: roles §2).
    pub restart_period: SimDuration,
    /// The default of RetryPeriodOnFailure (facts: roles §2).
    pub retry_period: SimDuration,
    /// The longest arbitration: QuorumArbitrationTimeMax (facts: quorum §4).
    pub arbitration_max: SimDuration,
    /// Group sets give a start order (facts: roles §10).
    pub group_sets: bool,
    /// Nodes belong to sites, racks and chassis (facts: sites §1).
    pub fault_domains: bool,
    /// The cluster can watch a service inside a VM (facts: roles §8).
    pub vm_monitoring: bool,
    /// A VM leaves a host on which its network is disconnected (facts: roles §8).
    pub protected_network: bool,
    /// The cluster has the role User Manager Group (facts: roles §1).
    pub user_manager: bool,
    /// Cluster-Aware Updating exists (facts: versions).
    pub aware_updating: bool,
    /// The cluster service starts without a domain controller (facts: directory §1).
    pub starts_without_directory: bool,
    /// How long a failed shared volume is left alone by default (facts: storage §6).
    pub csv_retry: SimDuration,
    /// ClusterFunctionalLevel (facts: versions). The numbers of 2022 and 2025 are assumed.
    pub level: u32,
}

/// How many beats in a row may be missed before a route is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MissedBeats {
    pub same_subnet: u32,
    pub cross_subnet: u32,
}

const FIVE: MissedBeats = MissedBeats { same_subnet: 5, cross_subnet: 5 };
const TEN_OR_TWENTY: MissedBeats = MissedBeats { same_subnet: 10, cross_subnet: 20 };
const TWENTY: MissedBeats = MissedBeats { same_subnet: 20, cross_subnet: 20 };

const SECOND: SimDuration = SimDuration::from_secs(1);
const TEN_MINUTES: SimDuration = SimDuration::from_secs(600);

/// 2008: the first with SCSI-3 reservations; no CSV, no live migration.
const WS2008: Rules = Rules {
    version: WindowsVersion::Ws2008,
    max_nodes: 16,
    heartbeat_delay: SECOND,
    missed_beats: FIVE,
    missed_beats_without_hyper_v: FIVE,
    most_missed_beats: 10,
    dynamic_quorum: false,
    dynamic_witness: false,
    tie_breaker: false,
    force_resiliency: false,
    tries_failed_share: false,
    cloud_witness: false,
    live_migration: false,
    csv: false,
    csv_needs_enabling: false,
    csv_spread: false,
    csv_state: false,
    simultaneous_migrations: 0,
    queues_migrations: false,
    drain_on_shutdown: false,
    drain: false,
    priorities: false,
    affinity_rules: false,
    group_sets: false,
    fault_domains: false,
    vm_monitoring: false,
    protected_network: false,
    user_manager: false,
    aware_updating: false,
    starts_without_directory: false,
    csv_retry: SimDuration::from_secs(3_600),
    level: 5,
    placed_by_memory: false,
    waits_for_its_node: false,
    resiliency_period: SimDuration::ZERO,
    hang_stops_windows: true,
    hang_limit: SimDuration::from_secs(60),
    restart_period: SimDuration::from_secs(900),
    retry_period: SimDuration::from_secs(3_600),
    arbitration_max: SimDuration::from_secs(60),
};

const WS2008R2: Rules = Rules {
    version: WindowsVersion::Ws2008R2,
    level: 6,
    tries_failed_share: true,
    live_migration: true,
    csv: true,
    csv_needs_enabling: true,
    simultaneous_migrations: 1,
    arbitration_max: SimDuration::from_secs(20),
    ..WS2008
};

const WS2012: Rules = Rules {
    version: WindowsVersion::Ws2012,
    level: 7,
    vm_monitoring: true,
    aware_updating: true,
    starts_without_directory: true,
    max_nodes: 64,
    most_missed_beats: 120,
    dynamic_quorum: true,
    csv_needs_enabling: false,
    simultaneous_migrations: 2,
    queues_migrations: true,
    drain: true,
    priorities: true,
    placed_by_memory: true,
    waits_for_its_node: true,
    ..WS2008R2
};

const WS2012R2: Rules = Rules {
    version: WindowsVersion::Ws2012R2,
    level: 8,
    protected_network: true,
    missed_beats: TEN_OR_TWENTY,
    csv_spread: true,
    csv_state: true,
    dynamic_witness: true,
    tie_breaker: true,
    force_resiliency: true,
    drain_on_shutdown: true,
    ..WS2012
};

const WS2016: Rules = Rules {
    version: WindowsVersion::Ws2016,
    level: 9,
    group_sets: true,
    fault_domains: true,
    missed_beats_without_hyper_v: TEN_OR_TWENTY,
    cloud_witness: true,
    hang_stops_windows: false,
    resiliency_period: SimDuration::from_secs(240),
    ..WS2012R2
};

const WS2019: Rules = Rules {
    version: WindowsVersion::Ws2019,
    level: 10,
    missed_beats: TWENTY,
    missed_beats_without_hyper_v: TWENTY,
    ..WS2016
};

const WS2022: Rules = Rules {
    version: WindowsVersion::Ws2022,
    level: 11,
    affinity_rules: true,
    hang_limit: SimDuration::from_secs(135),
    restart_period: TEN_MINUTES,
    retry_period: TEN_MINUTES,
    csv_retry: TEN_MINUTES,
    ..WS2019
};

const WS2025: Rules = Rules {
    version: WindowsVersion::Ws2025,
    level: 12,
    user_manager: true,
    csv_retry: SimDuration::from_secs(900),
    ..WS2022
};

pub const fn rules(version: WindowsVersion) -> &'static Rules {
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

/// Durations that are the same in every version.
pub mod timing {
    use lab_kernel::SimDuration;

    /// Time between two regroup reports: ClusSvcRegroupTickInMilliseconds (facts: membership §1).
    pub const REGROUP_TICK: SimDuration = SimDuration::from_millis(300);
    /// How long a regroup after a loss waits so that the other side has noticed too. Assumed from the one log in
    /// the sources: routes down 07:54:34.1, verdict 07:54:38.4 (facts: membership §1).
    pub const REGROUP_QUIET: SimDuration = SimDuration::from_millis(4_200);
    /// How many regroups in a row may leave a joining node out before it has to pause (assumed).
    pub(crate) const JOIN_ATTEMPTS: u32 = 10;
    /// How long it pauses (assumed).
    pub(crate) const JOIN_PAUSE: SimDuration = SimDuration::from_secs(60);
    /// The longest opening stage: ClusSvcRegroupOpeningTimeout (facts: membership §1).
    pub const REGROUP_OPEN: SimDuration = SimDuration::from_secs(5);
    /// The longest later stage: ClusSvcRegroupStageTimeout (facts: membership §1).
    pub const REGROUP_STAGE: SimDuration = SimDuration::from_secs(5);
    /// How long an ungraceful leave counts towards a quarantine (facts: membership §5).
    pub const LEAVES_REMEMBERED: SimDuration = SimDuration::from_secs(3_600);
    /// Time between two defences of a reservation (facts: quorum §5; sourced for 2003 only).
    pub const DEFEND: SimDuration = SimDuration::from_secs(3);
    /// How long a challenger waits for a defence (facts: quorum §5; sourced for 2003 only).
    pub const CHALLENGE: SimDuration = SimDuration::from_secs(7);
    /// Time between two attempts at a disk that did not answer, or at forming a cluster; assumed. How soon a failed disk
    /// witness is tried again has no source; a share waits for WitnessRestartInterval (facts: quorum §4).
    pub(crate) const DISK_RETRY: SimDuration = SimDuration::from_secs(15);
    /// Time between two resyncs; assumed.
    pub const RESYNC: SimDuration = SimDuration::from_secs(10);
    /// How long a node collects changes of its routes before it tells the leader; assumed.
    pub(crate) const NETWORK_REPORT: SimDuration = SimDuration::from_secs(1);
    /// How long the leader waits for the other reports before it rates the networks; assumed.
    pub(crate) const NETWORK_SETTLE: SimDuration = SimDuration::from_secs(2);
    /// Time between two attempts to join; assumed.
    pub(crate) const JOIN_RETRY: SimDuration = SimDuration::from_secs(1);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rules_lookup_returns_the_requested_version() {
        for version in WindowsVersion::ALL {
            assert_eq!(rules(version).version, version);
        }
    }

    /// Facts: membership §1.
    #[test]
    fn failure_detection_time_depends_on_the_windows_version() {
        let detect =
            |version| rules(version).heartbeat_delay * u64::from(rules(version).missed_beats.same_subnet);
        assert_eq!(detect(WindowsVersion::Ws2008R2), SimDuration::from_secs(5));
        assert_eq!(detect(WindowsVersion::Ws2012R2), SimDuration::from_secs(10));
        assert_eq!(detect(WindowsVersion::Ws2016), SimDuration::from_secs(10));
        for version in [WindowsVersion::Ws2019, WindowsVersion::Ws2022, WindowsVersion::Ws2025] {
            assert_eq!(detect(version), SimDuration::from_secs(20), "{version}");
        }
    }

    /// Facts: membership §1, HangRecoveryAction: 3 up to 2012 R2, 6 from 2016 on.
    #[test]
    fn hung_service_crashes_windows_only_before_2016() {
        for version in WindowsVersion::ALL {
            assert_eq!(rules(version).hang_stops_windows, version <= WindowsVersion::Ws2012R2, "{version}");
        }
    }

    /// Facts: quorum §4, QuorumArbitrationTimeMax.
    #[test]
    fn the_longest_arbitration_is_60_seconds_in_2008_and_20_later() {
        for version in WindowsVersion::ALL {
            let seconds = if version == WindowsVersion::Ws2008 { 60 } else { 20 };
            assert_eq!(rules(version).arbitration_max, SimDuration::from_secs(seconds), "{version}");
        }
    }
}
