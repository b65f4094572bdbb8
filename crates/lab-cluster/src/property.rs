//! The cluster's numeric common properties. Their ranges and defaults are in the table of settings (facts: membership §1, §5).

use lab_kernel::SimDuration;
use lab_units::{Bytes, WindowsVersion};

use crate::database::Database;
use crate::rules::rules;
use crate::settings::{Definition, OwnerKind, table};

/// A property that `(Get-Cluster).Name = value` sets. The order is that of the wire and of [`Properties`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Property {
    /// Milliseconds between two beats within a subnet.
    SameSubnetDelay,
    /// Missed beats that make a route within a subnet down.
    SameSubnetThreshold,
    /// Milliseconds between two beats across subnets.
    CrossSubnetDelay,
    /// Missed beats that make a route across subnets down.
    CrossSubnetThreshold,
    /// 2: always isolate; 1: only after a special heartbeat, which the lab treats as never.
    ResiliencyLevel,
    /// Seconds for which a node that is out of reach keeps its VMs; 0: none, as before 2016.
    ResiliencyDefaultPeriod,
    /// Ungraceful leaves within an hour that quarantine a node.
    QuarantineThreshold,
    /// Seconds of a quarantine; from [`FOR_EVER`] on it does not end by itself.
    QuarantineDuration,
    /// Minutes that Windows gives the cluster service to stop in order when the host shuts down.
    ShutdownTimeoutInMinutes,
    /// From this priority on a VM is live-migrated off a node that is drained, else saved. A parameter of the resource
    /// type Virtual Machine (facts: roles §4).
    MoveTypeThreshold,
    /// Live migrations each node takes part in at the same time, whatever its host is set to.
    MaximumParallelMigrations,
    /// Seconds for which a role waits for its node when the whole cluster starts.
    ClusterGroupWaitDelay,
    /// Minutes until a failed file share witness is tried again.
    WitnessRestartInterval,
    /// 1: groups that share an anti-affinity class name never run on one node (facts: roles §6).
    ClusterEnforcedAntiAffinity,
    /// From this priority on a role may take memory from lower ones (facts: roles §4).
    MinimumPreemptorPriority,
    /// From this priority on a role keeps its memory.
    MinimumNeverPreemptPriority,
    /// 0: never balance; 1: when a node joins; 2: also every 30 minutes (facts: roles §9).
    AutoBalancerMode,
    /// Balance above 80 % (1), above 70 % (2), or 5 % above the average (3).
    AutoBalancerLevel,
    /// Seconds for which a group waits for its provider (facts: roles §10).
    GroupDependencyTimeout,
    /// Milliseconds between two beats across sites.
    CrossSiteDelay,
    /// Missed beats that make a route across sites down.
    CrossSiteThreshold,
    /// 1 if shared volumes are spread over the nodes.
    CsvBalancer,
    /// With 0, a node that shuts down saves its VMs to move them.
    DrainOnShutdown,
}

/// A quarantine of this many seconds never ends by itself (facts: membership §5).
pub(crate) const FOR_EVER: u32 = 0x0fff_ffff;

/// The host properties that determine a new cluster's defaults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hardware {
    /// Hyper-V is installed on at least one host.
    pub hyper_v: bool,
    /// The memory of the largest host.
    pub memory: Bytes,
}

impl Hardware {
    /// Small hosts with Hyper-V.
    pub(crate) const SMALL: Self = Self { hyper_v: true, memory: Bytes::ZERO };
}

impl Property {
    pub const ALL: [Self; 23] = [
        Self::SameSubnetDelay,
        Self::SameSubnetThreshold,
        Self::CrossSubnetDelay,
        Self::CrossSubnetThreshold,
        Self::ResiliencyLevel,
        Self::ResiliencyDefaultPeriod,
        Self::QuarantineThreshold,
        Self::QuarantineDuration,
        Self::ShutdownTimeoutInMinutes,
        Self::MoveTypeThreshold,
        Self::MaximumParallelMigrations,
        Self::ClusterGroupWaitDelay,
        Self::WitnessRestartInterval,
        Self::ClusterEnforcedAntiAffinity,
        Self::MinimumPreemptorPriority,
        Self::MinimumNeverPreemptPriority,
        Self::AutoBalancerMode,
        Self::AutoBalancerLevel,
        Self::GroupDependencyTimeout,
        Self::CrossSiteDelay,
        Self::CrossSiteThreshold,
        Self::CsvBalancer,
        Self::DrainOnShutdown,
    ];

    /// The properties of the cluster itself, as opposed to a resource type.
    pub fn of_cluster() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|property| property.row().owner == OwnerKind::Cluster)
    }

    /// The property's name in Windows.
    pub fn name(self) -> &'static str {
        self.row().name
    }

    /// The first version that has it.
    pub fn since(self) -> WindowsVersion {
        self.row().since
    }

    /// The least and the greatest value that any version takes.
    pub fn bounds(self) -> (u32, u32) {
        self.row().numbers().bounds
    }

    /// The least and the greatest value in this version.
    pub fn bounds_in(self, version: WindowsVersion) -> (u32, u32) {
        self.row().numbers().bounds_in(version)
    }

    /// True if a cluster of this version can have this value.
    pub fn takes(self, version: WindowsVersion, value: u32) -> bool {
        let (low, high) = self.bounds_in(version);
        version >= self.since() && (low..=high).contains(&value)
    }

    fn row(self) -> &'static Definition {
        &table::PROPERTIES[self as usize]
    }
}

/// The values of all properties in one copy of the database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Properties([u32; Property::ALL.len()]);

impl Properties {
    /// The defaults of this version on small hosts with Hyper-V.
    pub fn of(version: WindowsVersion) -> Self {
        Self::on(version, Hardware::SMALL)
    }

    /// The defaults of this version on these hosts.
    pub fn on(version: WindowsVersion, hosts: Hardware) -> Self {
        Self(Property::ALL.map(|property| property.row().numbers().default_on(version, hosts)))
    }

    pub fn get(&self, property: Property) -> u32 {
        self.0[property as usize]
    }

    pub(crate) fn set(&mut self, property: Property, value: u32) {
        self.0[property as usize] = value;
    }

    /// Gives the properties that are new after `old` their defaults.
    pub(crate) fn raise(&mut self, old: WindowsVersion, new: WindowsVersion) {
        for property in Property::ALL.into_iter().filter(|property| property.since() > old) {
            self.set(property, Self::of(new).get(property));
        }
    }
}

impl Properties {
    /// How long a host that shuts down waits for its cluster service.
    pub fn shutdown_limit(&self) -> SimDuration {
        self.minutes(Property::ShutdownTimeoutInMinutes)
    }

    /// How long a file share witness that failed is left alone (facts: quorum §4).
    pub(crate) fn witness_restart(&self) -> SimDuration {
        self.minutes(Property::WitnessRestartInterval)
    }

    fn minutes(&self, property: Property) -> SimDuration {
        SimDuration::from_secs(60) * u64::from(self.get(property))
    }
}

/// The heartbeat settings that the service passes to the network driver from its copy of the database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Heartbeat {
    /// The time between two heartbeats.
    pub delay: SimDuration,
    /// Missed beats that make a route down.
    pub threshold: u32,
}

impl Heartbeat {
    /// The length of silence after which a route is down.
    pub fn window(self) -> SimDuration {
        self.delay * u64::from(self.threshold)
    }
}

impl Database {
    /// The thresholds to raise when a cluster created without Hyper-V gets its first VM. Only 2012 R2 does this, and
    /// only for thresholds that still have their default (facts: membership §1).
    pub(crate) fn thresholds_for_vms(&self) -> Vec<(Property, u32)> {
        if self.groups.values().any(|group| group.kind.has_vms()) {
            return Vec::new();
        }
        let (rules, set) = (rules(self.version), |property| self.properties.get(property));
        let (few, many) = (rules.missed_beats_without_hyper_v, rules.missed_beats);
        let both = [
            (Property::SameSubnetThreshold, few.same_subnet, many.same_subnet),
            (Property::CrossSubnetThreshold, few.cross_subnet, many.cross_subnet),
        ];
        let changes = both.into_iter().filter(|(property, few, many)| set(*property) == *few && few != many);
        changes.map(|(property, _, many)| (property, many)).collect()
    }

    /// The heartbeat within a subnet, or across subnets.
    pub fn heartbeat(&self, across: bool) -> Heartbeat {
        let (delay, threshold) = match across {
            false => (Property::SameSubnetDelay, Property::SameSubnetThreshold),
            true => (Property::CrossSubnetDelay, Property::CrossSubnetThreshold),
        };
        self.heartbeat_by(delay, threshold)
    }

    /// The heartbeats within a subnet, across subnets and across sites.
    #[must_use]
    pub fn heartbeats(&self) -> [Heartbeat; 3] {
        [
            self.heartbeat(false),
            self.heartbeat(true),
            self.heartbeat_by(Property::CrossSiteDelay, Property::CrossSiteThreshold),
        ]
    }

    fn heartbeat_by(&self, delay: Property, threshold: Property) -> Heartbeat {
        let delay = SimDuration::from_millis(self.properties.get(delay).into());
        Heartbeat { delay, threshold: self.properties.get(threshold) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The table of membership §1, row by row.
    #[test]
    fn property_defaults_match_the_version_and_are_in_range() {
        let value = |version, property| Properties::of(version).get(property);
        for version in WindowsVersion::ALL {
            for property in Property::ALL.into_iter().filter(|property| version >= property.since()) {
                assert!(property.takes(version, value(version, property)), "{version} {}", property.name());
            }
        }
        assert_eq!(value(WindowsVersion::Ws2008R2, Property::CrossSubnetThreshold), 5);
        assert_eq!(value(WindowsVersion::Ws2016, Property::SameSubnetThreshold), 10);
        assert_eq!(value(WindowsVersion::Ws2016, Property::CrossSubnetThreshold), 20);
        assert_eq!(value(WindowsVersion::Ws2019, Property::ResiliencyDefaultPeriod), 240);
        assert_eq!(value(WindowsVersion::Ws2022, Property::MaximumParallelMigrations), 1);
    }

    /// Facts: membership §1, the columns of 2012 R2 with Hyper-V and without.
    #[test]
    fn without_hyper_v_2012_r2_detects_a_lost_node_after_5_heartbeats() {
        let missed = |version, hyper_v| {
            let properties = Properties::on(version, Hardware { hyper_v, memory: Bytes::gib(8) });
            let of = |property| properties.get(property);
            (of(Property::SameSubnetThreshold), of(Property::CrossSubnetThreshold))
        };
        for (version, with, without) in [
            (WindowsVersion::Ws2008R2, (5, 5), (5, 5)),
            (WindowsVersion::Ws2012, (5, 5), (5, 5)),
            (WindowsVersion::Ws2012R2, (10, 20), (5, 5)),
            (WindowsVersion::Ws2016, (10, 20), (10, 20)),
            (WindowsVersion::Ws2019, (20, 20), (20, 20)),
            (WindowsVersion::Ws2025, (20, 20), (20, 20)),
        ] {
            assert_eq!((missed(version, true), missed(version, false)), (with, without), "{version}");
        }
    }

    /// Facts: membership §1, “2012 R2 raises thresholds once clustered Hyper-V VMs exist”.
    #[test]
    fn first_vm_raises_heartbeat_thresholds_only_in_2012_r2() {
        use crate::database::{Group, GroupKind};
        use lab_units::{GroupId, NodeId, VmId};
        let servers = |version| {
            let mut database = Database::new(version, &[NodeId(1), NodeId(2)], None, false);
            database.properties = Properties::on(version, Hardware { hyper_v: false, memory: Bytes::gib(8) });
            database
        };
        let raised = [(Property::SameSubnetThreshold, 10), (Property::CrossSubnetThreshold, 20)];
        let mut database = servers(WindowsVersion::Ws2012R2);
        assert_eq!(database.thresholds_for_vms(), raised);
        database.properties.set(Property::SameSubnetThreshold, 7);
        assert_eq!(database.thresholds_for_vms(), raised[1..], "an administrator has set the other");
        let vm = Group::new(GroupKind::Vm(VmId(1), Bytes::gib(1)), NodeId(1));
        database.groups.insert(GroupId(9), vm);
        assert_eq!(database.thresholds_for_vms(), []);
        assert_eq!(servers(WindowsVersion::Ws2012).thresholds_for_vms(), []);
        assert_eq!(servers(WindowsVersion::Ws2016).thresholds_for_vms(), []);
    }

    /// Facts: membership §1, ShutdownTimeoutInMinutes, with its examples.
    #[test]
    fn shutdown_timeout_is_100_minutes_per_64_gb_and_at_least_20() {
        let minutes = |gib, hyper_v| {
            let hosts = Hardware { hyper_v, memory: Bytes::gib(gib) };
            Properties::on(WindowsVersion::Ws2019, hosts).get(Property::ShutdownTimeoutInMinutes)
        };
        let table = [(8, 20), (48, 75), (128, 200), (512, 800), (2_048, 1_440)];
        table.into_iter().for_each(|(gib, expected)| assert_eq!(minutes(gib, true), expected, "{gib} GB"));
        assert_eq!(minutes(512, false), 20);
    }

    /// Facts: membership §1, the range of the thresholds.
    #[test]
    fn heartbeat_threshold_limit_rises_from_10_to_120_in_2012() {
        for property in [Property::SameSubnetThreshold, Property::CrossSubnetThreshold] {
            assert_eq!(property.bounds_in(WindowsVersion::Ws2008), (3, 10));
            assert_eq!(property.bounds_in(WindowsVersion::Ws2008R2), (3, 10));
            assert_eq!(property.bounds_in(WindowsVersion::Ws2012), (3, 120));
        }
    }

    #[test]
    fn out_of_range_or_unsupported_value_is_rejected() {
        assert!(Property::SameSubnetDelay.takes(WindowsVersion::Ws2008R2, 250));
        assert!(!Property::SameSubnetDelay.takes(WindowsVersion::Ws2008R2, 249));
        assert!(!Property::SameSubnetDelay.takes(WindowsVersion::Ws2008R2, 2_001));
        assert!(Property::CrossSubnetDelay.takes(WindowsVersion::Ws2022, 4_000));
        assert!(!Property::SameSubnetThreshold.takes(WindowsVersion::Ws2022, 121));
        assert!(!Property::ResiliencyLevel.takes(WindowsVersion::Ws2012R2, 2));
        assert!(!Property::ResiliencyLevel.takes(WindowsVersion::Ws2016, 3));
        assert!(Property::QuarantineThreshold.takes(WindowsVersion::Ws2016, 0));
        assert!(Property::QuarantineDuration.takes(WindowsVersion::Ws2016, u32::MAX));
        assert!(Property::ShutdownTimeoutInMinutes.takes(WindowsVersion::Ws2008R2, 0));
        assert!(!Property::ShutdownTimeoutInMinutes.takes(WindowsVersion::Ws2008, 20));
    }
}
