//! The presets with guests, on the hosts of the preset `cluster`.

use lab_units::{HostId, WindowsVersion};

use super::blocks::SWITCH;
use super::{Clustering, GuestStorage, Tier, WitnessKind};
use crate::service::ServiceKind;

/// Hosts of `three-designs`: the third has room for a member that must avoid the other.
pub(super) const HOSTS_OF_DESIGNS: u32 = 3;

fn tier(
    service: &str,
    prefix: &str,
    count: u32,
    hosts: std::ops::Range<u32>,
    version: WindowsVersion,
) -> Tier {
    Tier {
        service: service.into(),
        kind: ServiceKind::Generic,
        prefix: prefix.into(),
        count,
        version,
        hosts: hosts.map(HostId).collect(),
        folder: r"C:\ClusterStorage\Volume1".into(),
        switch: SWITCH.into(),
        apart: count > 1,
        clustering: None,
    }
}

/// `guest-cluster`: the cluster GUEST1 of the VMs G1 and up, with the service APP1 on G2.
pub(super) fn guest_cluster(
    hosts: u32,
    nodes: u32,
    storage: GuestStorage,
    witness: WitnessKind,
    version: WindowsVersion,
) -> Tier {
    let clustering = Some(Clustering { name: "GUEST1".into(), storage, witness, heartbeats: 1 });
    Tier { clustering, ..tier("APP1", "G", nodes, 0..hosts, version) }
}

/// `three-designs`: one service in a single VM, one in a guest cluster, one load-balanced. Each is active on N2.
pub(super) fn three_designs(version: WindowsVersion) -> Vec<Tier> {
    let clustered = guest_cluster(2, 2, GuestStorage::usual(version), WitnessKind::Disk, version);
    vec![
        tier("SINGLE", "VM", 1, 1..2, version),
        Tier { service: "CLUSTERED".into(), ..clustered },
        tier("BALANCED", "WEB", 2, 0..2, version),
    ]
}
