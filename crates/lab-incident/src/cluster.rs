//! Draws a small cluster with these traits.

use lab_design::{Design, Network, Node, Settings, Vm, Volume};
use lab_kernel::Rng;
use lab_units::Bytes;
use lab_world::preset::WitnessKind;
use lab_world::state::NetworkRole;

use crate::pick::{choose, shuffled};
use crate::traits::Traits;

const CLUSTERS: [&str; 6] = ["HVC1", "PROD1", "PLANT1", "HQ-CL1", "VMCL01", "EAST1"];
const HOSTS: [&str; 6] = ["HV", "HOST", "NODE", "SRV-0", "HV-0", "VH"];
const PUBLIC_NETWORKS: [&str; 3] = ["Management", "Public", "LAN"];
const PRIVATE_NETWORKS: [&str; 3] = ["Heartbeat", "Cluster", "Private"];

/// The name of each VM, and what its users call it.
pub(crate) const VMS: [(&str, &str); 10] = [
    ("SQL1", "the order database"),
    ("WEB1", "the web shop"),
    ("FILES1", "the file server"),
    ("MAIL1", "the mail server"),
    ("ERP1", "the warehouse system"),
    ("PRINT1", "the label printing system"),
    ("PBX1", "the telephone system"),
    ("MES1", "the production planning system"),
    ("RDS1", "the remote desktop"),
    ("PAY1", "the payment gateway"),
];

pub(crate) fn draw(traits: Traits, rng: &mut Rng) -> Design {
    let (count, prefix, volumes) = (traits.nodes as u32, choose(rng, &HOSTS), 1 + rng.below(2));
    let memory = Bytes::gib(*choose(rng, &[128, 192, 256]));
    let node = |number| Node { name: format!("{prefix}{number}"), memory, ..Node::default() };
    let network = |number: u32, name: &str, role| Network {
        name: name.into(),
        subnet: format!("10.0.{number}.0/24"),
        role,
        bandwidth: None,
    };
    let names = shuffled(rng, VMS.to_vec());
    let vm = |(place, (name, _)): (u32, (&str, _))| Vm {
        name: name.into(),
        memory: Bytes::gib(2 << (place % 3)),
        disk: Some(Bytes::gib(100)),
        owner: place % count,
        volume: place % volumes,
        ..Vm::default()
    };
    Design {
        name: (*choose(rng, &CLUSTERS)).into(),
        version: traits.version,
        witness: traits.witness,
        settings: Settings {
            storage: traits.storage,
            share: Some(
                if traits.witness == WitnessKind::Cloud { "clusterwitness" } else { r"\\NAS1\Witness" }
                    .into(),
            ),
            core_owner: Some(rng.below(count)),
            ..Settings::default()
        },
        nodes: (1..=count).map(node).collect(),
        networks: vec![
            network(1, choose(rng, &PUBLIC_NETWORKS), NetworkRole::ClusterAndClient),
            network(2, choose(rng, &PRIVATE_NETWORKS), NetworkRole::ClusterOnly),
        ],
        volumes: (1..=volumes)
            .map(|number| Volume {
                name: format!("Cluster Disk {number}"),
                size: Bytes::gib(2_048),
                owner: rng.below(count),
                ..Volume::default()
            })
            .collect(),
        vms: (0..count + 1 + rng.below(2)).zip(names).map(vm).collect(),
    }
}
