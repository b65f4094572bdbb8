//! Small clusters of varied shape.

use lab_design::{Design, Network, Node, Settings, Vm, Volume};
use lab_kernel::Rng;
use lab_units::{Bytes, WindowsVersion};
use lab_world::preset::WitnessKind;
use lab_world::state::NetworkRole;

use super::pick;

const NETWORKS: [(&str, NetworkRole); 2] =
    [("Management", NetworkRole::ClusterAndClient), ("Heartbeat", NetworkRole::ClusterOnly)];
const VMS: [&str; 6] = ["SQL1", "WEB1", "FILES1", "MAIL1", "ERP1", "PRINT1"];

pub(super) fn random(rng: &mut Rng) -> Design {
    let (count, prefix) = (2 + rng.below(4), pick(rng, &["HV", "HOST", "NODE", "SRV-0"]));
    let node =
        |number| Node { name: format!("{prefix}{number}"), memory: Bytes::gib(128), ..Node::default() };
    let network = |(number, (name, role)): (u32, (&str, _))| Network {
        name: name.into(),
        subnet: format!("10.0.{number}.0/24"),
        role,
        bandwidth: None,
    };
    let volumes = 1 + rng.below(2);
    let vm = |(place, name): (u32, &str)| Vm {
        name: name.into(),
        memory: Bytes::gib(1),
        owner: place % count,
        volume: place % volumes,
        ..Vm::default()
    };
    Design {
        name: pick(rng, &["HVC1", "PROD1", "PLANT1"]).into(),
        version: pick(
            rng,
            &[WindowsVersion::Ws2016, WindowsVersion::Ws2019, WindowsVersion::Ws2022, WindowsVersion::Ws2025],
        ),
        witness: pick(
            rng,
            &[WitnessKind::None, WitnessKind::Disk, WitnessKind::FileShare, WitnessKind::Cloud],
        ),
        settings: Settings {
            share: Some(r"\\FS1\Witness".into()),
            core_owner: Some(rng.below(count)),
            ..Settings::default()
        },
        nodes: (1..=count).map(node).collect(),
        networks: (1..=1 + rng.below(2)).zip(NETWORKS).map(network).collect(),
        volumes: (1..=volumes)
            .map(|number| Volume {
                name: format!("Cluster Disk {number}"),
                size: Bytes::gib(2_048),
                owner: rng.below(count),
                ..Volume::default()
            })
            .collect(),
        vms: (0..count + rng.below(2)).zip(VMS).map(vm).collect(),
    }
}
