//! Reservations and keys on data disks (facts: storage §3, §5, §6).

use lab_cluster::{
    ClusterEvent, DiskCommand, DiskReply, Group, GroupKind, GroupState, Input, Message, MoveKind, Order,
    Output, StartMode, key_of,
};
use lab_units::WindowsVersion::Ws2012R2;
use lab_units::scsi::{ScsiStatus, Sense};
use lab_units::{CsvId, NodeSet};

use crate::bench::{DISK_GROUP, DISK_LUN, Rack, node, secs, set, vm_with_disk};

const DISK: GroupKind = GroupKind::Disk(DISK_LUN);
const CSV: GroupKind = GroupKind::Csv(CsvId(1), DISK_LUN);

/// Three nodes, of which the second is about to take the disk.
fn rack_adding_disk(kind: GroupKind) -> Rack {
    let mut rack = Rack::recording(Ws2012R2, 3, None);
    rack.order(1, Order::AddGroup(DISK_GROUP, Box::new(Group::new(kind, node(2)))));
    rack
}

fn rack_with_online_disk(kind: GroupKind) -> Rack {
    let mut rack = rack_adding_disk(kind);
    rack.run(secs(4));
    rack
}

/// The registered nodes and the holder.
fn keys_and_holder(rack: &Rack) -> (NodeSet, Option<u32>) {
    let disk = &rack.disks[&DISK_LUN];
    (disk.keys.keys().copied().collect(), disk.holder.map(|(holder, _)| holder.0))
}

#[test]
fn storage_6_a_lost_node_is_fenced_before_the_owner_reports_its_groups() {
    let mut rack = rack_with_online_disk(CSV);
    assert_eq!(keys_and_holder(&rack), (set(&[1, 2, 3]), Some(2)));
    rack.crash(3);
    rack.run_until(|out| matches!(out, Output::Send { message: Message::Hosting { .. }, .. }));
    assert_eq!(keys_and_holder(&rack), (set(&[1, 2]), Some(2)));
}

#[test]
fn storage_6_a_member_registers_once_and_retries_only_after_a_failure() {
    let mut rack = rack_adding_disk(CSV);
    rack.disks.get_mut(&DISK_LUN).expect("the disk").no_path.insert(node(3));
    rack.run(secs(1));
    rack.disks.get_mut(&DISK_LUN).expect("the disk").no_path.clear();
    rack.run(secs(20));
    assert_eq!(keys_and_holder(&rack).0, set(&[1, 2, 3]));
    rack.order(1, Order::SetPriority(DISK_GROUP, 1));
    rack.run(secs(1));
    assert_eq!(
        rack.count_outputs(|out| matches!(out, Output::Disk { command: DiskCommand::Register(_), .. })),
        4
    );
}

#[test]
fn storage_5_an_offline_or_removed_disk_is_released() {
    for (kind, order, left) in [
        (DISK, Order::Offline(DISK_GROUP), set(&[])),
        (CSV, Order::Offline(DISK_GROUP), set(&[1, 2, 3])),
        (DISK, Order::RemoveGroup(DISK_GROUP), set(&[])),
        (CSV, Order::RemoveGroup(DISK_GROUP), set(&[])),
    ] {
        let mut rack = rack_with_online_disk(kind);
        rack.order(1, order);
        rack.run(secs(1));
        assert_eq!(keys_and_holder(&rack), (left, None));
    }
}

#[test]
fn storage_3_the_last_owner_keeps_its_reservation_when_it_leaves() {
    let mut rack = rack_with_online_disk(DISK);
    for id in [3, 1, 2] {
        rack.stop(id);
        rack.run(secs(3));
    }
    assert_eq!((rack.up(), keys_and_holder(&rack)), (set(&[]), (set(&[2]), Some(2))));
}

#[test]
fn storage_3_the_owner_keeps_checking_its_disk() {
    let mut rack = rack_with_online_disk(DISK);
    assert!(rack.service(2).can_skip_defence());
    rack.disks.get_mut(&DISK_LUN).expect("the disk").seize();
    rack.run_until(|out| matches!(out, Output::Disk { .. }));
    assert!(!rack.service(2).can_skip_defence());
    rack.run_until(|out| *out == Output::Note(ClusterEvent::ReservationLost(DISK_LUN)));
}

#[test]
fn storage_3_a_node_without_disks_stops_its_timer() {
    let mut rack = rack_with_online_disk(DISK);
    rack.order(1, Order::Offline(DISK_GROUP));
    rack.outputs = Some(Vec::new());
    rack.run(secs(10));
    assert_eq!(rack.count_outputs(|out| matches!(out, Output::After(_, lab_cluster::Timer::Defend(_)))), 0);
}

#[test]
fn storage_3_a_mount_is_repeated_after_a_unit_attention_and_fails_on_a_conflict() {
    let attention = ScsiStatus::CheckCondition(Sense::REGISTRATIONS_PREEMPTED);
    for (status, failures) in [(attention, 0), (ScsiStatus::ReservationConflict, 1)] {
        let mut rack = rack_adding_disk(DISK);
        rack.run_until(|out| matches!(out, Output::Disk { command: DiskCommand::Mount, .. }));
        rack.input(
            node(2),
            Input::Disk { lun: DISK_LUN, command: DiskCommand::Mount, reply: DiskReply::Status(status) },
        );
        rack.run(secs(2));
        assert_eq!(rack.count_events(|event| matches!(event, ClusterEvent::GroupFailed { .. })), failures);
        assert_eq!(rack.group(1, DISK_GROUP).1, GroupState::Online);
    }
}

#[test]
fn storage_7_a_pass_through_disk_follows_a_live_migration() {
    let mut rack = rack_with_online_disk(vm_with_disk(2).kind);
    rack.order(1, Order::Move { group: DISK_GROUP, to: Some(node(3)), kind: MoveKind::Live });
    rack.run(secs(7));
    assert_eq!(keys_and_holder(&rack), (set(&[2, 3]), Some(2)));
    rack.run(secs(7));
    assert_eq!(keys_and_holder(&rack), (set(&[3]), Some(3)));
    assert_eq!(rack.count_events(|event| matches!(event, ClusterEvent::ReservationLost(_))), 0);
}

#[test]
fn storage_3_the_owner_leaves_another_member_registered_only_on_a_csv() {
    for (kind, is_kept) in [(DISK, false), (CSV, true)] {
        let mut rack = rack_with_online_disk(kind);
        rack.disks.get_mut(&DISK_LUN).expect("the disk").keys.insert(node(3), key_of(node(3)));
        rack.run(secs(4));
        assert_eq!(keys_and_holder(&rack).0.contains(node(3)), is_kept);
    }
}

#[test]
fn storage_6_a_node_that_rejoins_registers_again() {
    let mut rack = rack_with_online_disk(CSV);
    rack.crash(3);
    rack.run(secs(20));
    rack.start(3, StartMode::Normal);
    rack.run(secs(15));
    assert_eq!(keys_and_holder(&rack), (set(&[1, 2, 3]), Some(2)));
}
