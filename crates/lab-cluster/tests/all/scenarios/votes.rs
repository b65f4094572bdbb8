//! Changes of votes in two steps, and changes of the witness (facts: quorum §3, §4).

use lab_cluster::{
    ClusterEvent, Database, Group, GroupKind, GroupState, Input, Message, Order, Output, Phase, StartMode,
    Tag,
};
use lab_units::WindowsVersion::Ws2012R2;

use super::{DISK, SHARE};
use crate::bench::{DISK_GROUP, Rack, WITNESS_LUN, node, secs, set};

fn database(rack: &Rack) -> &Database {
    rack.service(1).database().expect("it is in a cluster")
}

#[test]
fn r10_vote_change_needs_a_majority_of_old_and_new_votes() {
    let mut rack = Rack::recording(Ws2012R2, 3, None);
    // Node 1 alone is a majority of the new table in the first change, and of the old table in the second.
    for (weight, voters) in [(0, set(&[1])), (1, set(&[1, 2, 3]))] {
        rack.order(1, Order::SetNodeWeight(node(3), weight));
        rack.input(node(1), Input::Message { from: node(2), message: Message::Stored(Tag::default()) });
        assert!(database(&rack).prior_votes.is_some(), "an old acknowledgement does not count");
        rack.run(secs(1));
        assert_eq!((database(&rack).votes.nodes, database(&rack).prior_votes), (voters, None));
    }
}

#[test]
fn r2_a_share_stores_a_change_of_votes_only_if_its_vote_is_needed() {
    for (lost, is_needed) in [(&[4][..], false), (&[3, 4], true)] {
        let mut rack = Rack::recording(Ws2012R2, 4, SHARE);
        lost.iter().for_each(|id| rack.crash(*id));
        rack.run_until(|out| matches!(out, Output::Note(ClusterEvent::VotesAdjusted { .. })));
        rack.run(secs(1));
        assert_eq!((rack.share.tag.change > 0, database(&rack).prior_votes), (is_needed, None));
    }
}

#[test]
fn r2_a_change_inherited_from_the_last_view_commits_with_the_share() {
    let mut database = Database::new(Ws2012R2, &[1, 2, 3, 4].map(node), SHARE, false);
    database.prior_votes = Some(database.votes);
    // Starting this disk raises the version beyond the one that the share has stored.
    database.groups.insert(DISK_GROUP, Group::new(GroupKind::Disk(WITNESS_LUN), node(1)));
    let mut rack = Rack::with(database);
    rack.crash(3);
    rack.crash(4);
    rack.run(secs(30));
    assert_eq!(rack.votes(1), (set(&[1, 2]), 1));
}

#[test]
fn r3_a_node_leaves_only_after_its_vote_is_handed_over() {
    let mut rack = Rack::recording(Ws2012R2, 2, None);
    rack.stop(1);
    assert_eq!(rack.phase(1), Phase::Leaving);
    rack.run(secs(5));
    assert_eq!((rack.phase(1), rack.up()), (Phase::Stopped, set(&[2])));
}

#[test]
fn r5_votes_do_not_change_while_a_new_leader_is_taking_the_witness() {
    let mut rack = Rack::recording(Ws2012R2, 2, DISK);
    let kind = lab_cluster::MoveKind::Quick;
    rack.order(1, Order::Move { group: lab_cluster::CORE_GROUP, to: Some(node(2)), kind });
    rack.run(secs(5));
    assert!(rack.service(2).owns_witness());
    assert_eq!(rack.count_events(|event| matches!(event, ClusterEvent::VotesAdjusted { .. })), 0);
}

fn add_witness_disk(rack: &mut Rack) {
    rack.order(1, Order::AddGroup(DISK_GROUP, Box::new(Group::new(GroupKind::Disk(WITNESS_LUN), node(1)))));
}

#[test]
fn quorum_4_a_witness_that_is_not_needed_is_replaced_at_once() {
    let mut rack = Rack::recording(Ws2012R2, 2, DISK);
    add_witness_disk(&mut rack);
    assert_eq!(
        rack.count_events(|event| *event == ClusterEvent::OrderIgnored),
        1,
        "the witness is not a data disk"
    );
    rack.order(1, Order::SetQuorum { witness: SHARE, disk_only: false });
    assert_eq!(database(&rack).witness, SHARE);
    rack.run(secs(1));
    assert_eq!((rack.disks[&WITNESS_LUN].holder, rack.share.lock), (None, Some(node(1))));
}

fn replacing_a_needed_witness() -> Rack {
    let mut rack = Rack::recording(Ws2012R2, 2, DISK);
    rack.crash(2);
    rack.run(secs(20));
    rack.order(1, Order::SetQuorum { witness: SHARE, disk_only: false });
    rack
}

#[test]
fn r6_a_witness_that_is_needed_gives_up_its_vote_before_it_is_replaced() {
    let mut rack = replacing_a_needed_witness();
    add_witness_disk(&mut rack);
    assert_eq!((database(&rack).witness, rack.votes(1)), (DISK, (set(&[1]), 0)));
    assert!(database(&rack).prior_votes.is_some(), "the disk has not stored the change yet");
    rack.run(secs(5));
    assert_eq!((database(&rack).witness, rack.group(1, DISK_GROUP).1), (SHARE, GroupState::Online));
}

#[test]
fn r6_pending_witness_change_is_stored_for_the_next_leader() {
    let mut rack = replacing_a_needed_witness();
    assert_eq!(database(&rack).tasks, [lab_cluster::Task::Quorum { witness: SHARE, disk_only: false }]);
    rack.run(secs(5));
    assert_eq!(database(&rack).tasks, []);
}

#[test]
fn quorum_4_a_disk_that_becomes_the_witness_leaves_available_storage() {
    let mut rack = Rack::recording(Ws2012R2, 2, SHARE);
    add_witness_disk(&mut rack);
    assert!(database(&rack).groups.get(&DISK_GROUP).is_some());
    rack.order(1, Order::SetQuorum { witness: DISK, disk_only: false });
    rack.run(secs(5));
    assert_eq!((database(&rack).witness, database(&rack).groups.get(&DISK_GROUP)), (DISK, None));
}

fn two_nodes_and_a_disk(disk_only: bool) -> Rack {
    let mut rack = Rack::with(Database::new(Ws2012R2, &[node(1), node(2)], DISK, disk_only));
    rack.run(secs(30));
    rack
}

#[test]
fn quorum_6_under_forced_quorum_only_a_removed_witness_loses_its_vote() {
    for (disk_only, witness, vote) in [(false, None, 0), (true, None, 0), (false, SHARE, 1)] {
        let mut rack = two_nodes_and_a_disk(disk_only);
        (1..=2).for_each(|id| rack.crash(id));
        rack.set_witness(false);
        rack.start(1, StartMode::ForceQuorum);
        rack.run(secs(60));
        rack.order(1, Order::SetQuorum { witness, disk_only: false });
        assert_eq!((rack.votes(1).1, database(&rack).votes.disk_only), (vote, false));
    }
}

#[test]
fn quorum_4_outdated_node_leads_with_the_disks_database_unless_evicted() {
    for (order, leads) in [(Order::SetDynamicQuorum(false), true), (Order::Evict(node(2)), false)] {
        let mut rack = two_nodes_and_a_disk(true);
        rack.crash(2);
        rack.run(secs(60));
        rack.order(1, order);
        rack.run(secs(30));
        assert_eq!(database(&rack).all_nodes().contains(node(2)), leads);
        rack.crash(1);
        rack.start(2, StartMode::Normal);
        rack.run(secs(60));
        assert_eq!(rack.is_up(2), leads);
    }
}

#[test]
fn q68_after_a_forced_start_new_weights_count_at_once() {
    let mut rack = two_nodes_and_a_disk(false);
    (1..=2).for_each(|id| rack.crash(id));
    rack.set_witness(false);
    rack.start(1, StartMode::ForceQuorum);
    rack.run(secs(60));
    for (weight, voters) in [(0, set(&[1])), (1, set(&[1, 2]))] {
        rack.order(1, Order::SetNodeWeight(node(2), weight));
        assert_eq!(database(&rack).votes.nodes, voters);
    }
}

#[test]
fn quorum_6_a_forced_start_drops_an_unfinished_change_of_votes() {
    let mut rack = Rack::recording(Ws2012R2, 3, None);
    (2..=3).for_each(|id| rack.crash(id));
    rack.order(1, Order::SetNodeWeight(node(3), 0));
    assert!(database(&rack).prior_votes.is_some());
    rack.crash(1);
    rack.start(1, StartMode::ForceQuorum);
    rack.run(secs(60));
    assert_eq!((database(&rack).votes.nodes, database(&rack).prior_votes), (set(&[1, 2, 3]), None));
}
