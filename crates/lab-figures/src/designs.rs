//! What the figures' clusters have in common.

use lab_design::{Design, Network, Node, Settings, Vm, Volume};
use lab_units::{BitsPerSec, Bytes, HostId, NetworkId, WindowsVersion};
use lab_world::Command;
use lab_world::preset::WitnessKind;
use lab_world::state::NetworkRole;

use crate::controls::{Control, Style};

/// In the order of [`WindowsVersion::ALL`].
const VERSIONS: [(&str, &str); 8] = [
    ("2008", "2008"),
    ("2008r2", "2008 R2"),
    ("2012", "2012"),
    ("2012r2", "2012 R2"),
    ("2016", "2016"),
    ("2019", "2019"),
    ("2022", "2022"),
    ("2025", "2025"),
];

pub(crate) const HOST_MEMORY: Bytes = Bytes::gib(64);

/// The network that only the cluster uses.
pub(crate) const PRIVATE: usize = 1;

/// The value of the version control.
pub(crate) const fn version_value(version: WindowsVersion) -> u32 {
    version as u32
}

pub(crate) fn version(value: u32) -> WindowsVersion {
    WindowsVersion::ALL[value as usize]
}

/// Offers the versions that have Cluster Shared Volumes.
pub(crate) fn version_control() -> Control {
    Control::choice("version", "Windows Server", Style::List, &VERSIONS)
        .only(|it| lab_cluster::rules(version(it)).csv)
}

/// Hosts with two networks and one shared volume, and no VMs.
pub(crate) fn cluster(prefix: &str, hosts: u32, witness: WitnessKind, version: WindowsVersion) -> Design {
    let network = |name: &str, subnet: &str, role| Network {
        name: name.into(),
        subnet: subnet.into(),
        role,
        bandwidth: Some(BitsPerSec::giga(1)),
    };
    let node = |number| Node {
        name: format!("{prefix}{number}"),
        memory: HOST_MEMORY,
        reserve: lab_units::HOST_RESERVE,
        ..Node::default()
    };
    Design {
        name: "CLUSTER1".into(),
        version,
        witness,
        settings: Settings::default(),
        nodes: (1..=hosts).map(node).collect(),
        networks: vec![
            network("Public", "10.0.1.0/24", NetworkRole::ClusterAndClient),
            network("Cluster", "10.0.2.0/24", NetworkRole::ClusterOnly),
        ],
        volumes: vec![Volume { name: "Volume1".into(), size: Bytes::gib(500), ..Volume::default() }],
        vms: Vec::new(),
    }
}

pub(crate) fn vm(name: &str, memory: Bytes, owner: u32) -> Vm {
    Vm { name: name.into(), memory, owner, disk: Some(Bytes::gib(20)), ..Vm::default() }
}

/// The networks of [`cluster`].
pub(crate) const NETWORKS: [NetworkId; 2] = [NetworkId(0), NetworkId(1)];

/// Cuts every network between two groups of hosts.
pub(crate) fn cut(one: &[HostId], other: &[HostId]) -> [Command; 2] {
    NETWORKS.map(|network| Command::CutNetwork { network, between: Some((one.to_vec(), other.to_vec())) })
}
