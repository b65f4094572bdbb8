//! The cost of an imported cluster, from its files to its lab.

use std::hint::black_box;

use lab_import::Reader;
use lab_rehearsal::plan::Plan;
use lab_session::{Session, Start};
use lab_units::WindowsVersion;
use lab_world::preset::Preset;

use super::Stopwatch;

const NODES: u32 = 64;
const VMS: u32 = 8_000;

pub(super) fn over_preset(stopwatch: &Stopwatch) -> f64 {
    let nodes: String = (1..=NODES).map(|id| format!("N{id},{id},Up,1\n")).collect();
    let roles: String =
        (0..VMS).map(|vm| format!("VM{vm},N{},Online,VirtualMachine\n", vm % NODES + 1)).collect();
    // The preset has four networks and a disk witness too.
    let networks: String =
        (1..=4).map(|id| format!("Net{id},Up,ClusterAndClient,10.0.{id}.0,255.255.255.0\n")).collect();
    let files = [
        format!("Name,Id,State,NodeWeight\n{nodes}"),
        format!("Name,OwnerNode,State,GroupType\n{roles}"),
        format!("Name,State,Role,Address,AddressMask\n{networks}"),
        "Cluster,QuorumResource,QuorumType\nCLUSTER1,Cluster Disk 1,NodeAndDiskMajority\n".to_owned(),
    ];
    let preset = Preset::Datacenter { nodes: NODES, luns: 1, vms: VMS, version: WindowsVersion::Ws2022 };
    stopwatch.ratio(
        || drop(black_box(import(&files))),
        || drop(black_box(Session::new(Start { preset, seed: 1 }))),
    )
}

fn import(files: &[String]) -> Session {
    let mut reader = Reader::default();
    for text in files {
        reader.open("export.csv");
        reader.feed(text.as_bytes());
    }
    let mut building = Plan::of(&reader.finish()).begin();
    let lab = building.finish().expect("the files describe a cluster");
    assert!(building.refused().is_empty() && lab.world().vms.len() == VMS as usize, "the lab has everything");
    lab
}
