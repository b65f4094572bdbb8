//! The commands that nodes send to the witness, and their handling of each reply (facts: quorum §4, §5, §6).

use lab_cluster::{
    CORE_GROUP, ClusterEvent, DiskCommand, DiskReply, Input, Message, Order, Output, ShareCommand, StartMode,
    Timer, Witness, WitnessHealth,
};
use lab_kernel::SimDuration;
use lab_units::WindowsVersion::{Ws2008R2, Ws2012R2};
use lab_units::scsi::{ScsiStatus, Sense};

use super::{DISK, SHARE};
use crate::bench::{Rack, WITNESS_LUN, node, secs, set};

const MOMENT: SimDuration = SimDuration::from_millis(20);
const ATTENTION: Sense = Sense::REGISTRATIONS_PREEMPTED;
const MEDIUM_ERROR: Sense = Sense { key: 3, ..ATTENTION };

fn is_write(out: &Output) -> bool {
    matches!(
        out,
        Output::Disk { command: DiskCommand::WriteDatabase(_), .. } | Output::Share(ShareCommand::Write(_))
    )
}

fn is_read(out: &Output) -> bool {
    matches!(out, Output::Disk { command: DiskCommand::ReadDatabase, .. })
}

fn is_claim(out: &Output) -> bool {
    matches!(out, Output::Disk { command: DiskCommand::Register(_), .. } | Output::Share(ShareCommand::Claim))
}

fn count_logged(rack: &Rack, event: &ClusterEvent) -> usize {
    rack.count_events(|other| other == event)
}

fn count_witness_failures(rack: &Rack) -> usize {
    rack.count_events(|event| matches!(event, ClusterEvent::WitnessFailed(_)))
}

/// Answers a command ahead of the disk.
fn send_disk_reply(rack: &mut Rack, id: u32, to: Output, status: ScsiStatus) {
    let Output::Disk { lun, command } = to else { panic!("{to:?} is not a disk command") };
    rack.input(node(id), Input::Disk { lun, command, reply: DiskReply::Status(status) });
}

/// Node 2 has lost the leader and is about to arbitrate.
fn rack_after_crash(witness: Option<Witness>) -> Rack {
    let mut rack = Rack::recording(Ws2008R2, 2, witness);
    rack.crash(1);
    rack
}

#[test]
fn quorum_5_a_challenger_waits_7_seconds_and_loses_to_a_live_holder() {
    for witness in [DISK, SHARE] {
        let mut rack = Rack::recording(Ws2008R2, 2, witness);
        rack.cut(&[1], &[2]);
        rack.run_until(|out| *out == Output::Note(ClusterEvent::WitnessChallenged));
        let begun = rack.now;
        assert!(rack.service(2).is_taking_witness() && !rack.service(2).can_skip_defence());
        rack.input(node(2), Input::Timer(Timer::Arbitrate(0))); // stale
        rack.run_until(|out| matches!(out, Output::Note(ClusterEvent::WitnessLost(_))));
        assert_eq!(rack.now.since(begun).as_millis() / 1_000, 7);
        rack.run(secs(60));
        assert_eq!(
            count_logged(&rack, &ClusterEvent::WitnessChallenged),
            2,
            "once more after the restart, then never"
        );
        assert_eq!(rack.up(), set(&[1]));
        assert!(!rack.service(1).is_taking_witness());
    }
}

#[test]
fn quorum_5_a_majority_of_nodes_takes_the_disk_without_a_challenge() {
    let mut rack = Rack::recording(Ws2012R2, 3, DISK);
    rack.crash(1);
    rack.run(secs(20));
    assert!(rack.service(2).owns_witness());
    assert_eq!((count_logged(&rack, &ClusterEvent::WitnessChallenged), rack.count_outputs(is_read)), (0, 0));
}

#[test]
fn quorum_5_the_holder_checks_the_witness_every_3_seconds() {
    let is_check = |out: &Output| matches!(out, Output::Disk { .. } | Output::Share(_));
    for witness in [DISK, SHARE] {
        let mut rack = Rack::recording(Ws2008R2, 2, witness);
        rack.run(secs(30));
        assert_eq!(rack.count_outputs(is_check), 10);
        assert!(rack.service(1).can_skip_defence() && rack.service(2).can_skip_defence());
        rack.latency = secs(2);
        rack.run_until(is_check);
        assert!(!rack.service(1).can_skip_defence());
        rack.run(secs(3) + MOMENT);
        assert_eq!(rack.count_outputs(is_check), 11, "no check is sent while one is open");
    }
}

#[test]
fn quorum_4_the_witness_stores_a_view_before_it_is_installed() {
    for witness in [DISK, SHARE] {
        let mut rack = rack_after_crash(witness);
        rack.run_until(|out| matches!(out, Output::Note(ClusterEvent::ViewInstalled { .. })));
        let stored = rack.disks[&WITNESS_LUN].copy.as_ref().map_or(rack.share.tag, |copy| copy.tag);
        assert_eq!(Some(stored.epoch), rack.service(2).view_epoch());
    }
}

#[test]
fn quorum_4_the_holder_of_a_share_keeps_its_lock_through_a_regroup() {
    let mut rack = Rack::recording(Ws2008R2, 2, SHARE);
    rack.crash(2);
    rack.run(secs(15));
    assert_eq!((rack.service(1).members(), rack.count_outputs(is_claim)), (set(&[1]), 0));
}

#[test]
fn quorum_4_database_changes_are_written_only_to_a_disk_witness() {
    for (witness, writes) in [(DISK, 2), (SHARE, 0)] {
        let mut rack = Rack::recording(Ws2008R2, 2, witness);
        assert!(witness == DISK || Some(rack.share.tag.epoch) == rack.service(1).view_epoch());
        (1..=3).for_each(|priority| rack.order(1, Order::SetPriority(CORE_GROUP, priority)));
        rack.run(MOMENT);
        assert_eq!(rack.count_outputs(is_write), writes);
    }
}

#[test]
fn storage_3_a_unit_attention_repeats_the_command_and_other_errors_fail_the_witness() {
    for command in [is_read, is_write] {
        for (status, sent, failed) in [
            (ScsiStatus::CheckCondition(ATTENTION), 2, 0),
            (ScsiStatus::CheckCondition(MEDIUM_ERROR), 1, 1),
            (ScsiStatus::ReservationConflict, 1, 1),
        ] {
            let mut rack = rack_after_crash(DISK);
            let out = rack.run_until(command);
            send_disk_reply(&mut rack, 2, out, status);
            assert_eq!(
                (rack.count_outputs(command), count_witness_failures(&rack)),
                (sent, failed),
                "{status:?}"
            );
        }
    }
}

#[test]
fn quorum_5_late_reply_does_not_lose_the_witness() {
    for command in [is_read, is_write] {
        let mut rack = rack_after_crash(DISK);
        let out = rack.run_until(command);
        rack.run(secs(1));
        send_disk_reply(&mut rack, 2, out, ScsiStatus::CheckCondition(MEDIUM_ERROR));
        assert!(rack.service(2).owns_witness());
    }
}

#[test]
fn quorum_5_write_conflict_reports_a_lost_reservation() {
    let mut rack = Rack::recording(Ws2008R2, 2, DISK);
    rack.disks.get_mut(&WITNESS_LUN).expect("the witness disk").intruder = true;
    rack.order(1, Order::SetPriority(CORE_GROUP, 1));
    rack.run(MOMENT);
    assert_eq!(
        (count_logged(&rack, &ClusterEvent::ReservationLost(WITNESS_LUN)), count_witness_failures(&rack)),
        (1, 0)
    );
    assert!(rack.has_stopped(1));
}

#[test]
fn quorum_5_an_interrupted_arbitration_leaves_the_disk_with_its_former_holder() {
    for (lost, coordinator, other, holds) in [([3, 4], 1, 2, true), ([1, 2], 3, 4, false)] {
        let mut rack = Rack::recording(Ws2008R2, 4, DISK);
        lost.into_iter().for_each(|id| rack.crash(id));
        rack.run_until(is_claim);
        rack.input(node(coordinator), Input::Message { from: node(other), message: Message::Goodbye });
        let service = rack.service(coordinator);
        assert_eq!((service.owns_witness(), service.is_taking_witness()), (holds, false));
    }
}

#[test]
fn quorum_4_only_the_holder_releases_the_witness_when_it_leaves() {
    let is_release = |out: &Output| {
        matches!(
            out,
            Output::Disk { command: DiskCommand::Unregister(_), .. } | Output::Share(ShareCommand::Release)
        )
    };
    for witness in [DISK, SHARE] {
        let mut rack = Rack::recording(Ws2012R2, 3, witness);
        for (id, releases) in [(3, 0), (1, 1)] {
            rack.stop(id);
            rack.run(secs(5));
            assert_eq!(rack.count_outputs(is_release), releases);
        }
    }
}

#[test]
fn quorum_4_a_lock_that_may_have_survived_an_outage_is_released() {
    let mut rack = Rack::recording(Ws2008R2, 2, SHARE);
    rack.set_witness(false);
    rack.run(secs(10));
    assert_eq!(rack.service(1).leader(), Some(node(2)));
    assert_eq!(rack.count_outputs(|out| *out == Output::Share(ShareCommand::Release)), 1);
}

#[test]
fn quorum_4_a_failed_share_is_restarted_once_and_then_left_for_15_minutes() {
    let mut rack = Rack::recording(Ws2012R2, 1, SHARE);
    rack.set_witness(false);
    for millis in [500, 900_000] {
        let retry = rack.run_until(|out| matches!(out, Output::After(_, Timer::WitnessRetry(_))));
        assert!(matches!(retry, Output::After(span, _) if span.as_millis() == millis), "{retry:?}");
    }
    assert_eq!((count_witness_failures(&rack), count_logged(&rack, &ClusterEvent::WitnessNeeded)), (1, 0));
    rack.set_witness(true);
    rack.input(node(1), Input::Timer(Timer::WitnessRetry(0))); // stale
    rack.run(secs(5));
    assert_eq!(rack.service(1).witness_health(), Some(WitnessHealth::Failed));
    rack.order(1, Order::Online(CORE_GROUP));
    rack.run(MOMENT);
    assert_eq!(rack.service(1).witness_health(), Some(WitnessHealth::Online));
    rack.set_witness(false);
    rack.run(secs(5));
    assert_eq!(count_witness_failures(&rack), 2, "a new outage is logged again");
}

#[test]
fn quorum_4_an_outage_is_logged_once_in_each_view() {
    let mut rack = Rack::recording(Ws2012R2, 3, DISK);
    rack.set_witness(false);
    rack.run(secs(70));
    assert_eq!(count_witness_failures(&rack), 3);
    rack.stop(1);
    rack.run(secs(5));
    assert_eq!(
        count_witness_failures(&rack),
        4,
        "one new view, because the core group has used up its failovers"
    );
}

#[test]
fn quorum_4_leader_keeps_its_role_after_a_first_witness_failure() {
    let mut rack = Rack::recording(Ws2012R2, 3, DISK);
    rack.set_witness(false);
    rack.run(secs(4));
    rack.stop(3);
    rack.run_until(|out| matches!(out, Output::Note(ClusterEvent::ViewInstalled { .. })));
    rack.run(MOMENT);
    assert_eq!(rack.service(2).leader(), Some(node(1)));
}

#[test]
fn quorum_4_event_1573_is_logged_only_by_a_node_that_forms_the_cluster() {
    let mut rack = rack_after_crash(DISK);
    rack.set_witness(false);
    rack.run_until(|out| matches!(out, Output::Stopped(_)));
    assert_eq!(count_logged(&rack, &ClusterEvent::WitnessNeeded), 0);
    rack.run(secs(60));
    assert_eq!(count_logged(&rack, &ClusterEvent::WitnessNeeded), 1);
}

#[test]
fn quorum_6_a_forced_view_becomes_normal_only_if_the_witness_gives_it_a_majority() {
    for (nodes, online, stays_forced) in [(2, true, false), (2, false, true), (4, true, true)] {
        let mut rack = Rack::recording(Ws2008R2, nodes, DISK);
        (1..=nodes).for_each(|id| rack.crash(id));
        rack.set_witness(online);
        rack.start(2, StartMode::ForceQuorum);
        rack.run(secs(25));
        assert_eq!((rack.is_up(2), rack.service(2).is_forced()), (true, stays_forced));
        let views = rack.count_events(|event| matches!(event, ClusterEvent::ViewInstalled { .. }));
        assert_eq!(views, if stays_forced { 1 } else { 2 });
        assert_eq!(count_logged(&rack, &ClusterEvent::WitnessChallenged), usize::from(online));
    }
}

#[test]
fn quorum_4_outdated_node_continues_from_the_epoch_on_the_witness_disk() {
    let mut rack = rack_after_crash(DISK);
    rack.run(secs(30));
    let missed = rack.service(2).view_epoch();
    rack.crash(2);
    rack.start(1, StartMode::Normal);
    rack.run_until(is_read);
    rack.run(MOMENT);
    assert!(rack.service(1).database().map(|database| database.promised) > missed);
    rack.run(secs(15));
    assert!(rack.service(1).view_epoch() > missed);
}

#[test]
fn quorum_4_a_share_refuses_a_survivor_only_if_it_holds_a_later_version() {
    for (share_is_ahead, up) in [(false, set(&[2])), (true, set(&[]))] {
        let mut rack = Rack::recording(Ws2008R2, 2, SHARE);
        rack.order(1, Order::SetPriority(CORE_GROUP, 1)); // the share does not store this change
        rack.run(MOMENT);
        rack.share.tag.epoch += u64::from(share_is_ahead);
        rack.crash(1);
        rack.run(secs(20));
        assert_eq!(rack.up(), up);
    }
}

#[test]
fn quorum_4_share_holder_reads_an_unknown_version_before_forming() {
    let mut rack = Rack::recording(Ws2008R2, 2, SHARE);
    (1..=2).for_each(|id| rack.crash(id));
    rack.start(2, StartMode::ForceQuorum);
    rack.run_until(is_claim);
    rack.latency = secs(2); // delays the first write beyond the regroup that ends the forced view
    rack.run(secs(30));
    assert_eq!((rack.count_outputs(is_claim), rack.is_up(2), rack.service(2).is_forced()), (2, true, false));
}
