//! A witness that the leader cannot reach (facts: roles §1, §2), or that was taken offline (facts: quorum §4).

use lab_cluster::{ClusterEvent, GroupState, Order, Witness};
use lab_units::WindowsVersion;

use super::{DISK, SHARE};
use crate::bench::{Rack, WITNESS_LUN, node, secs, set};

fn lose_path(rack: &mut Rack, id: u32) {
    rack.disks.get_mut(&WITNESS_LUN).expect("the witness disk").no_path.insert(node(id));
}

/// Q45: four nodes and a disk, two fail at once. The leader has no path to the disk; the lead and the witness went to
/// a node that has.
#[test]
fn leader_that_cannot_reach_the_witness_hands_it_over() {
    let mut rack = Rack::running(WindowsVersion::Ws2016, 4, DISK, 1);
    lose_path(&mut rack, 1);
    rack.run(secs(60));
    assert_eq!(rack.up(), set(&[1, 2, 3, 4]));
    assert!(rack.service(2).owns_witness() && rack.service(1).leader() == Some(node(2)));
    assert_eq!(rack.votes(3), (set(&[1, 2, 3, 4]), 1));
    rack.crash(3);
    rack.crash(4);
    rack.run(secs(60));
    assert_eq!(rack.up(), set(&[1, 2]));
}

/// The witness's vote is needed when the leader loses its path: another node takes it, and nobody stops.
#[test]
fn a_witness_that_is_needed_is_taken_by_a_member_that_reaches_it() {
    let mut rack = Rack::running(WindowsVersion::Ws2008R2, 4, DISK, 1);
    rack.crash(3);
    rack.crash(4);
    rack.run(secs(60));
    assert!(rack.service(1).owns_witness());
    lose_path(&mut rack, 1);
    rack.run(secs(60));
    assert_eq!(rack.up(), set(&[1, 2]));
    assert!(rack.service(2).owns_witness());
    assert_eq!(rack.count_events(|event| matches!(event, ClusterEvent::QuorumLost { .. })), 0);
}

/// Q6: only the disk counts, and its owner loses the path to it.
#[test]
fn disk_only_witness_is_taken_by_a_member_that_reaches_it() {
    let mut rack = Rack::running(WindowsVersion::Ws2008R2, 3, DISK, 1);
    rack.order(1, Order::SetQuorum { witness: DISK, disk_only: true });
    rack.run(secs(10));
    lose_path(&mut rack, 1);
    lose_path(&mut rack, 2);
    rack.run(secs(60));
    assert_eq!(rack.up(), set(&[1, 2, 3]));
    assert!(rack.service(3).owns_witness());
}

/// Two of three nodes form the cluster with the disk's vote. The last owner of the core group cannot reach the disk.
#[test]
fn coordinator_without_a_path_yields_to_a_node_with_one() {
    let mut rack = Rack::running(WindowsVersion::Ws2008R2, 3, DISK, 1);
    for id in [1, 2, 3] {
        rack.crash(id);
    }
    rack.run(secs(30));
    lose_path(&mut rack, 1);
    lose_path(&mut rack, 3);
    rack.start(1, lab_cluster::StartMode::Normal);
    rack.start(2, lab_cluster::StartMode::Normal);
    rack.run(secs(60));
    assert_eq!(rack.up(), set(&[1, 2]));
}

/// FailoverThreshold: while the witness is down, no node gets the core group twice. Each node logs the outage once.
#[test]
fn each_node_tries_a_failed_witness_only_once() {
    for (witness, nodes) in [(DISK, 3), (SHARE, 4)] {
        let mut rack = Rack::running(WindowsVersion::Ws2012R2, nodes, witness, 1);
        fail_witness(&mut rack, witness);
        rack.run(secs(200));
        let leader = rack.service(1).leader();
        let moves = rack.count_events(
            |event| matches!(event, ClusterEvent::GroupOwner { group, .. } if *group == lab_cluster::CORE_GROUP),
        );
        rack.run(secs(3_600));
        assert_eq!(rack.service(1).leader(), leader);
        let later = rack.count_events(
            |event| matches!(event, ClusterEvent::GroupOwner { group, .. } if *group == lab_cluster::CORE_GROUP),
        );
        assert_eq!(later, moves);
        assert_eq!(
            rack.count_events(|event| matches!(event, ClusterEvent::WitnessFailed(_))),
            nodes as usize
        );
        assert_eq!(rack.group(1, lab_cluster::CORE_GROUP).1, GroupState::Online);
    }
}

fn fail_witness(rack: &mut Rack, witness: Option<Witness>) {
    match witness {
        Some(Witness::Disk(lun)) => rack.disks.get_mut(&lun).expect("the witness disk").online = false,
        Some(Witness::FileShare | Witness::Cloud) | None => rack.share.online = false,
    }
}

/// A cluster that cannot form says so once (1561, 1573).
#[test]
fn nodes_that_wait_for_a_dead_witness_do_not_fill_the_log() {
    let mut rack = Rack::running(WindowsVersion::Ws2008R2, 2, DISK, 1);
    rack.crash(1);
    rack.crash(2);
    rack.run(secs(30));
    fail_witness(&mut rack, DISK);
    rack.start(1, lab_cluster::StartMode::Normal);
    rack.run(secs(3_600));
    assert!(!rack.is_up(1));
    assert_eq!(rack.count_events(|event| matches!(event, ClusterEvent::WitnessFailed(_))), 1);
}

fn with_stopped_witness(nodes: u32) -> Rack {
    let mut rack = Rack::running(WindowsVersion::Ws2008R2, nodes, DISK, 0);
    rack.order(1, Order::StopWitness);
    rack.run(secs(10));
    assert_eq!((rack.up().len(), rack.service(1).owns_witness()), (nodes, false));
    rack
}

#[test]
fn offline_witness_does_not_give_half_the_nodes_quorum() {
    let mut rack = with_stopped_witness(4);
    rack.crash(3);
    rack.crash(4);
    rack.run(secs(60));
    assert_eq!(rack.up(), set(&[]));
}

#[test]
fn cluster_stops_when_it_needs_an_offline_witness_and_takes_it_on_restart() {
    let mut rack = with_stopped_witness(2);
    rack.order(1, Order::SetNodeWeight(node(2), 0));
    rack.run(secs(5));
    assert!(!rack.is_up(1));
    rack.run(secs(300));
    assert_eq!(rack.up(), set(&[1, 2]));
}
