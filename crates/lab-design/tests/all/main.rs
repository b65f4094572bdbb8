//! Builds designs, and checks how the labs behave.

mod rates;
mod storage;

use lab_cluster::{MoveKind, Order};
use lab_design::{Design, Network, Node, Settings, Vm, Volume};
use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_units::{BitsPerSec, Bytes, HostId, NodeId, VmId, WindowsVersion};
use lab_world::Command;
use lab_world::preset::{Preset, WitnessKind};
use lab_world::state::{Migration, NetworkRole};

/// Hosts of 256 GB on two networks of 25 Gbps, and VMs of 8 GB that are spread over them and over two volumes.
fn design(hosts: u32, vms: u32, settings: Settings) -> Design {
    let node = |index| Node { name: format!("HV{index}"), memory: Bytes::gib(256), ..Node::default() };
    let network = |name: &str, subnet: &str, role| Network {
        name: name.into(),
        subnet: subnet.into(),
        role,
        bandwidth: Some(BitsPerSec::giga(25)),
    };
    let volume =
        |index| Volume { name: format!("Data{index}"), size: Bytes::gib(4_096), ..Volume::default() };
    let vm = |index| Vm {
        name: format!("VM{index}"),
        memory: Bytes::gib(8),
        disk: Some(Bytes::gib(20)),
        owner: index % hosts,
        volume: index % 2,
        ..Vm::default()
    };
    Design {
        name: "CLUSTER1".into(),
        version: WindowsVersion::Ws2022,
        witness: WitnessKind::Cloud,
        settings,
        nodes: (0..hosts).map(node).collect(),
        networks: vec![
            network("Public", "10.0.1.0/24", NetworkRole::ClusterAndClient),
            network("Cluster", "10.0.2.0/24", NetworkRole::ClusterOnly),
        ],
        volumes: (0..2).map(volume).collect(),
        vms: (0..vms).map(vm).collect(),
    }
}

#[track_caller]
fn build(design: Design) -> Session {
    let mut building = design.begin(Start { preset: Preset::Empty, seed: 1 });
    let lab = building.finish().expect("the design can be built");
    assert_eq!(building.refused(), [""; 0]);
    lab
}

#[track_caller]
fn submit_and_wait(lab: &mut Session, command: Command, seconds: u64) {
    lab.submit(command).expect("the lab accepts the command");
    lab.advance_by(SimDuration::from_secs(seconds));
}

/// Moves the first VM to the second host, and waits for an hour.
fn move_first_vm(lab: &mut Session, kind: MoveKind) {
    let group = lab.world().vms[VmId(0)].group.expect("the VM is a role");
    submit_and_wait(lab, Command::Cluster(Order::Move { group, to: Some(NodeId(2)), kind }), 3_600);
    assert_eq!(lab.world().running_on(VmId(0)), [HostId(1)]);
}

fn last_migration(lab: &Session) -> &Migration {
    lab.world().migrations.values().last().expect("a VM has migrated")
}
