//! Counted losses have the outcomes of simulated ones.

use lab_cluster::{MoveKind, Property};
use lab_kernel::Rng;
use lab_units::{GroupId, NetworkId, VmId};
use lab_world::preset::{GuestStorage, Protection};
use lab_world::upkeep::{Upkeep, VmChange};

use super::*;

const VERSIONS: [WindowsVersion; 5] = [
    WindowsVersion::Ws2008R2,
    WindowsVersion::Ws2012,
    WindowsVersion::Ws2012R2,
    WindowsVersion::Ws2016,
    WindowsVersion::Ws2022,
];

#[test]
fn healthy_presets_are_counted_unless_their_nodes_depend_on_more_than_votes() {
    let version = WindowsVersion::Ws2022;
    let two_sites = |protection| Preset::TwoSites { protection, link: Default::default(), version };
    let storage = GuestStorage::Iscsi;
    for (preset, is_counted) in [
        (Preset::TwoNodeCsv(STATIC), true),
        (Preset::Datacenter { nodes: 9, luns: 3, vms: 40, version }, true),
        (Preset::Spaces { nodes: 3, witness: FileShare, version, is_bare: false }, true),
        (Preset::GuestCluster { hosts: 3, nodes: 2, storage, witness: Disk, version }, true),
        (two_sites(Protection::HyperV), false),
        (two_sites(Protection::Synchronous), false),
    ] {
        let session = Session::new(Start { preset, seed: 1 });
        assert_eq!(compare_with_simulation(&session, "").1, is_counted, "{preset:?}");
    }
}

#[test]
fn counting_agrees_with_simulation_in_random_clusters() {
    let (clusters, mut counted) = (lab_effort::quick_or_long(30, 300), 0);
    for seed in 0..clusters {
        let session = random_cluster(&mut Rng::stream(seed, "explore/counting"));
        if session.world().database().is_some() {
            counted += u64::from(compare_with_simulation(&session, &format!("seed {seed}")).1);
        }
    }
    assert!(
        (clusters / 3..clusters * 14 / 15).contains(&counted),
        "both methods occur: {counted} were counted"
    );
}

fn random_cluster(rng: &mut Rng) -> Session {
    let (nodes, version) = ([2, 3, 3, 4, 4, 5, 9][rng.below(7) as usize], VERSIONS[rng.below(5) as usize]);
    let preset = match rng.below(5) {
        0 => Preset::Datacenter { nodes, luns: 2, vms: 6, version },
        kind => {
            let witness = [NoWitness, Disk, FileShare, DiskOnly][kind as usize - 1];
            Preset::Cluster { nodes, witness, version }
        }
    };
    let mut session = Session::new(Start { preset, seed: 1 });
    for _ in 0..rng.below(5) {
        // Some commands do not fit the version or the state of the cluster.
        _ = session.submit(random_command(rng, session.world(), nodes));
        session.advance_by(SimDuration::from_secs([0, 2, 12, 90, 90, 400][rng.below(6) as usize]));
    }
    session
}

fn random_command(rng: &mut Rng, world: &World, nodes: u32) -> Command {
    let host = HostId(rng.below(nodes));
    let (node, network) = (NodeId(host.0 + 1), NetworkId(rng.below(2)));
    let inject = |name, target| Command::Inject(Fault { name, target });
    let nic = FaultTarget::Nic(world.nic_on(host, network).expect("every node is on both networks"));
    match rng.below(17) {
        0 | 1 => Command::Cluster(Order::SetNodeWeight(node, 0)),
        2 => Command::Cluster(Order::SetLowerPriority(Some(node))),
        3 => Command::Cluster(Order::SetDynamicQuorum(false)),
        4 => Command::Cluster(Order::Pause { node, drain: rng.below(2) == 0 }),
        5 => Command::Cluster(Order::Move { group: GroupId(0), to: Some(node), kind: MoveKind::Quick }),
        6 => Command::Cluster(Order::SetProperty(Property::SameSubnetThreshold, 3 + rng.below(60))),
        7 => Command::Cluster(Order::StopWitness),
        8 => Command::CutPower(vec![host]),
        9 => Command::Restart(host),
        10 => inject("WitnessLost", FaultTarget::Witness(ClusterId::FIRST)),
        11 => inject("NetworkDown", FaultTarget::Network(network)),
        12 => inject(["NicSendLost", "NicReceiveLost"][rng.below(2) as usize], nic),
        13 => inject("StoragePathLost", FaultTarget::Host(host)),
        14 => inject("ClusterServiceKilled", FaultTarget::Host(host)),
        15 => Command::ShutDown(vec![host]),
        _ => Command::Upkeep(Upkeep::Vm(VmId(host.0), VmChange::Controller(true))),
    }
}
