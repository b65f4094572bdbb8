//! Each test is named after its row of the facts about Storage Spaces Direct.

use lab_kernel::SimDuration;
use lab_spaces::DriveFault::{Failed, Pulled, Slow};
use lab_spaces::Media::{Hdd, Nvme, Ssd};
use lab_spaces::Resiliency::*;
use lab_spaces::*;
use lab_units::{Bytes, HostId};

use crate::lab::{Lab, drives, node, tier, volume};

const MINUTE: u64 = 60;
const HOUR: u64 = 3_600;

fn mirrored_lab(nodes: u32) -> Lab {
    Lab::new(nodes).with(ThreeWayMirror, 100)
}

/// The drives 0 and 1 are the cache of node 0.
fn lab_with_cache(nodes: u32) -> Lab {
    Lab::of(nodes, &[drives(0..nodes, 2, Nvme, 100), drives(0..nodes, 6, Hdd, 1024)])
}

fn permille(lab: &Lab) -> u64 {
    let volume = &lab.0.volumes[0];
    (volume.size().0 * 2_000 / volume.footprint().0).div_ceil(2)
}

#[test]
fn d7_capacity_drives_rebind_when_their_cache_drive_fails() {
    let mut lab = lab_with_cache(3).with(ThreeWayMirror, 100);
    lab.fault(0, Failed, true);
    assert_eq!(lab.0.drives.iter().filter(|it| lab.0.drive_state(it) == DriveState::WithoutCache).count(), 3);
    lab.wait(HOUR);
    assert_eq!(lab.0.drives.iter().filter(|it| it.cache == Some(DriveId(1))).count(), 6);
    assert_eq!(lab.state(), VolumeState::Ok);
}

#[test]
fn v1_the_performance_history_is_repaired_without_a_new_drive() {
    let mut lab = Lab::enabled(
        lab_units::WindowsVersion::Ws2025,
        (0..3).map(node).collect(),
        &[drives(0..3, 4, Ssd, 1024)],
    );
    lab.fault(0, Failed, true);
    lab.wait(HOUR);
    assert_eq!(lab.state(), VolumeState::Ok);
}

#[test]
fn v3_tenfold_capacity_does_not_increase_simulation_steps() {
    let [small, large] = [1, 10].map(|times| {
        let mut lab =
            Lab::of(16, &[drives(0..16, 24, Ssd, 1024 * times)]).with(ThreeWayMirror, 65_536 * times);
        lab.fault(0, Failed, true);
        let wakes = lab.wait(4 * MINUTE);
        assert_eq!(lab.state(), VolumeState::Ok);
        wakes
    });
    assert!(large <= small, "{large} against {small}");
}

#[test]
fn v7_capacity_without_room_for_its_copies_is_stranded() {
    for (nodes, usable, stranded) in [(3, 10_240, 5_120), (4, 15_360, 0)] {
        let lab = Lab::of(nodes, &[drives(0..nodes, 10, Ssd, 1024), drives(0..1, 5, Ssd, 1024)]);
        assert_eq!(lab.0.largest(&tier(ThreeWayMirror, 1), &[]), Ok(Bytes::gib(usable)));
        assert_eq!(lab.0.stranded(&tier(ThreeWayMirror, 1)), Some(Bytes::gib(stranded)));
    }
}

#[test]
fn v8_the_reserve_is_a_drive_for_each_node_up_to_four() {
    assert_eq!(
        [2, 4, 5].map(|nodes| Lab::new(nodes).0.capacity().reserve),
        [2_048, 4_096, 4_096].map(Bytes::gib)
    );
}

#[test]
fn v9_thin_volume_fills_the_pool_and_an_absent_node_misses_the_writes() {
    let mut lab = Lab::new(2);
    lab.obey(Order::AddVolume(VolumeSpec { is_thin: true, ..volume(&[tier(TwoWayMirror, 9_000)]) }));
    lab.power(1, false);
    lab.0.fill(0, Bytes::gib(5_000));
    lab.power(1, true);
    assert_eq!((lab.0.thin_room(), lab.0.pool_state()), (Some(Bytes::ZERO), PoolState::Ok));
    assert_eq!(lab.state().operational_status(), ["Degraded", "InService"]);
}

#[test]
fn r9_dual_parity_gains_efficiency_with_the_fault_domains() {
    let table = [
        (Hdd, 4..=6, 500),
        (Hdd, 7..=11, 667),
        (Hdd, 12..=16, 727),
        (Ssd, 4..=6, 500),
        (Ssd, 7..=8, 667),
        (Ssd, 9..=15, 750),
        (Ssd, 16..=16, 800),
    ];
    for (media, range, expected) in table {
        for nodes in range {
            let lab = Lab::of(nodes, &[drives(0..nodes, 4, media, 1024)]).with(DualParity, 600);
            assert_eq!(permille(&lab), expected, "{nodes} nodes with {media:?}");
        }
    }
}

#[test]
fn r10_nested_parity_gains_efficiency_with_up_to_seven_drives() {
    let table = [
        (4, [357, 341, 326]),
        (5, [377, 357, 339]),
        (6, [391, 368, 347]),
        (7, [400, 375, 353]),
        (8, [400, 375, 353]),
    ];
    for (count, expected) in table {
        let found = [150, 300, 450].map(|mirror| {
            let mut lab = Lab::of(2, &[drives(0..2, count, Ssd, 1024)]);
            lab.obey(Order::AddVolume(volume(&[
                tier(NestedMirror, mirror),
                tier(NestedParity, 1_500 - mirror),
            ])));
            permille(&lab)
        });
        assert_eq!(found, expected, "{count} drives");
    }
}

#[test]
fn r11_a_stale_copy_counts_as_lost() {
    let mut lab = Lab::new(2).with(TwoWayMirror, 100);
    lab.power(0, false);
    lab.write();
    lab.power(0, true);
    lab.power(1, false);
    lab.wait(HOUR);
    assert_eq!(lab.state(), VolumeState::NoRedundancy);
}

#[test]
fn r12_the_last_node_survives_a_lost_cache_drive_only_once_it_is_flushed() {
    for (setting, minutes, survives) in [(0, 60, false), (1, 29, false), (1, 30, true)] {
        let mut lab = lab_with_cache(2).with(NestedMirror, 100);
        lab.obey(Order::Set(Setting::FlushCacheOnNodeDown, setting));
        lab.power(1, false);
        lab.wait(minutes * MINUTE);
        lab.fault(0, Failed, true);
        assert_eq!(lab.state().is_online(), survives, "setting {setting}, {minutes} min");
    }
}

#[test]
fn p2_voting_drives_depend_on_the_number_of_fault_domains() {
    let voters = |nodes| Lab::new(nodes).0.voters().map(|it| it.host.0.to_string()).collect::<String>();
    assert_eq!([2, 3, 4, 5, 6].map(voters), ["000111", "001122", "00112233", "01234", "02345"]);
}

#[test]
fn p3_pool_keeps_quorum_with_half_of_the_votes() {
    for (nodes, state) in [(3, PoolState::NoQuorum), (4, PoolState::Degraded), (5, PoolState::Degraded)] {
        let mut lab = Lab::new(nodes);
        (0..2).for_each(|node| lab.power(node, false));
        assert_eq!(lab.0.pool_state(), state);
    }
}

#[test]
fn p3_four_nodes_need_a_witness_to_survive_the_loss_of_two() {
    for (nodes, survives) in [(4, false), (5, true), (6, true)] {
        let mut lab = Lab::new(nodes);
        lab.0.has_witness = false;
        lab.power(2, false);
        lab.wait(HOUR);
        assert_ne!(lab.0.pool_state(), PoolState::NoQuorum);
        lab.power(3, false);
        assert_eq!(lab.0.pool_state() != PoolState::NoQuorum, survives, "{nodes} nodes");
    }
}

#[test]
fn p3_three_nodes_without_a_witness_survive_a_node_and_a_drive() {
    let mut lab = mirrored_lab(3);
    lab.0.has_witness = false;
    lab.power(2, false);
    lab.fault(0, Pulled, true);
    assert_eq!(lab.0.votes(), Votes { present: 3, total: 6, needed: 3 });
}

/// Rack 0 has the first nodes.
fn in_racks(racks: u32, each: u32) -> Lab {
    let nodes = (0..racks * each).map(|it| Node { rack: Some(format!("R{}", it / each).into()), ..node(it) });
    let drives = [drives(0..racks * each, 4, Ssd, 1024)];
    Lab::enabled(lab_units::WindowsVersion::Ws2022, nodes.collect(), &drives)
}

fn votes_by_node(lab: &Lab) -> Vec<usize> {
    lab.0.nodes.iter().map(|node| lab.0.voters().filter(|it| it.host == node.host).count()).collect()
}

#[test]
fn p6_three_racks_survive_a_rack_and_later_a_drive_in_each_node_of_another() {
    for (first, second) in (0..4).flat_map(|first| (4..8).map(move |second| (first, second))) {
        let mut lab = in_racks(3, 2);
        (4..6).for_each(|node| lab.power(node, false));
        lab.wait(10 * MINUTE);
        assert_eq!(lab.0.votes(), Votes { present: 6, total: 6, needed: 3 });
        [first, second].into_iter().for_each(|drive| lab.fault(drive, Failed, true));
        assert!(lab.state().is_online(), "drives {first} and {second}");
    }
}

#[test]
fn p6_the_votes_spread_again_when_a_rack_returns() {
    let mut lab = in_racks(3, 2);
    (4..6).for_each(|node| lab.power(node, false));
    lab.wait(5 * MINUTE);
    assert_eq!(votes_by_node(&lab), [2, 1, 2, 1, 0, 0]);
    (4..6).for_each(|node| lab.power(node, true));
    lab.wait(5 * MINUTE);
    assert_eq!(votes_by_node(&lab), [1; 6]);
}

#[test]
fn p6_three_single_node_racks_behave_like_three_nodes() {
    let mut lab = in_racks(3, 1);
    for node in [2, 1] {
        lab.power(node, false);
        lab.wait(HOUR);
    }
    assert_eq!(lab.0.votes(), Votes { present: 2, total: 6, needed: 3 });
}

#[test]
fn p4_reassigned_votes_do_not_move_to_a_new_node() {
    let mut lab = Lab::new(8);
    for node in 5..8 {
        lab.power(node, false);
        assert_eq!(lab.0.votes().present, 4);
        lab.wait(5 * MINUTE);
    }
    lab.obey(drives(8..9, 4, Ssd, 1024));
    lab.change_nodes(|nodes| nodes.push(node(8)));
    lab.wait(MINUTE);
    assert_eq!((lab.0.domain_count(), lab.0.votes().present), (9, 5));
}

#[test]
fn s6_new_pool_does_not_inherit_read_only_state() {
    let mut lab = Lab::new(2);
    lab.obey(Order::Set(Setting::ReadOnly, 1));
    assert_eq!(lab.0.pool_state(), PoolState::ReadOnly);
    lab.obey(Order::RemovePool);
    lab.obey(Order::AddPool("New".into(), (0..8).map(DriveId).collect()));
    assert_eq!(lab.0.pool_state(), PoolState::Ok);
}

#[test]
fn j1_missing_drive_is_retired_after_15_minutes_or_repeated_losses() {
    let mut lab = mirrored_lab(3);
    for stays_retired in [0, 0, 0, 1] {
        lab.fault(0, Pulled, true);
        lab.wait(15 * MINUTE - 1);
        assert_eq!(lab.retired(), 0);
        lab.wait(1);
        assert_eq!(lab.retired(), 1);
        lab.fault(0, Pulled, false);
        assert_eq!(lab.retired(), stays_retired);
    }
    lab.wait(6 * HOUR);
    assert_eq!(lab.retired(), 0);
}

#[test]
fn j2_drive_is_not_retired_if_its_node_or_two_other_drives_are_missing() {
    for (pulled, retired) in [(0, 0), (2, 2), (3, 0)] {
        let mut lab = mirrored_lab(4);
        lab.power(3, false);
        (0..pulled).for_each(|drive| lab.fault(drive, Pulled, true));
        lab.wait(24 * HOUR);
        assert_eq!(lab.retired(), retired);
    }
}

#[test]
fn j3_a_repair_without_a_target_waits_for_a_new_drive() {
    let mut lab = Lab::new(2).with(TwoWayMirror, 4_000);
    lab.fault(0, Failed, true);
    assert!(lab.0.job(&lab.0.volumes[0]).unwrap().is_suspended);
    lab.obey(drives(0..1, 1, Ssd, 1024));
    lab.wait(2 * HOUR);
    assert_eq!(lab.state(), VolumeState::Ok);
}

#[test]
fn j3_a_node_without_a_target_does_not_hold_up_the_repair_in_another() {
    let mut lab = mirrored_lab(3);
    lab.fault(0, Failed, true);
    lab.power(0, false);
    lab.fault(4, Failed, true);
    lab.wait(HOUR);
    assert_eq!([0, 4].map(|drive| lab.0.holds_data(DriveId(drive))), [true, false]);
}

#[test]
fn m3_a_drain_is_possible_at_the_instant_when_the_resync_ends() {
    let mut lab = mirrored_lab(3);
    lab.power(0, false);
    lab.write();
    lab.power(0, true);
    assert_eq!(lab.0.check_drain().unwrap_err().code(), "SpaceDegraded");
    // Each drive fetches 256 MB, at 200 MB a second.
    let end = lab.0.now + SimDuration::from_millis(1_280);
    assert_eq!((lab.0.next_wake(), lab.0.at(end).check_drain()), (Some(end), Ok(())));
}

#[test]
fn m5_drives_of_a_readded_node_rejoin_the_pool() {
    let mut lab = mirrored_lab(4);
    lab.obey(Order::EmptyNode(HostId(3)));
    lab.wait(HOUR);
    assert_eq!(lab.0.domain_count(), 3);
    lab.change_nodes(|nodes| nodes.truncate(3));
    lab.change_nodes(|nodes| nodes.push(node(3)));
    lab.wait(HOUR);
    assert!(lab.0.holds_data(DriveId(15)));
}

#[test]
fn m6_the_drives_of_a_drained_and_evicted_node_are_lost_until_it_rejoins() {
    let mut lab = mirrored_lab(4);
    lab.change_nodes(|nodes| nodes[3].is_drained = true);
    lab.change_nodes(|nodes| nodes.truncate(3));
    assert_eq!(lab.0.drive_state(&lab.0.drives[15]), DriveState::Lost);
    lab.change_nodes(|nodes| nodes.push(node(3)));
    assert_eq!(lab.state(), VolumeState::Ok);
}

#[test]
fn m8_the_pool_keeps_its_quorum_while_drives_are_removed() {
    let mut lab = Lab::new(2);
    (0..8).for_each(|drive| lab.obey(Order::Retire(DriveId(drive), true)));
    (0..7).for_each(|drive| lab.obey(Order::RemoveDrive(DriveId(drive))));
    assert!(lab.0.obey(&Order::RemoveDrive(DriveId(7))).is_err());
}

#[test]
fn t7_a_slow_drive_stalls_only_if_it_holds_data() {
    let mut lab = Lab::new(3);
    lab.fault(0, Slow, true);
    assert_eq!(lab.wait(HOUR), 0);
    assert!(lab.with(ThreeWayMirror, 100).wait(HOUR) > 5);
}

/// The slabs of the last volume, by drive.
fn slab_counts(lab: &Lab) -> Vec<u64> {
    lab.0.volumes.last().expect("there is a volume").tiers[0].runs.iter().map(|run| run.slabs).collect()
}

#[test]
fn r1_to_r7_each_resiliency_has_its_efficiency() {
    for (resiliency, name, permille) in [
        (TwoWayMirror, "two-way mirror", 500),
        (ThreeWayMirror, "three-way mirror", 333),
        (SingleParity, "single parity", 666),
        (DualParity, "dual parity", 500),
        (NestedMirror, "nested mirror", 250),
        (NestedParity, "nested parity", 375),
    ] {
        assert_eq!(
            (resiliency.name(), resiliency.layout(4, 4, true).efficiency_permille()),
            (name, permille)
        );
        assert_eq!(
            (resiliency.is_parity(), resiliency.is_nested()),
            (name.contains("parity"), name.contains("nested"))
        );
    }
}

#[test]
fn v3_a_new_volume_gets_no_slabs_on_a_node_that_is_down() {
    let mut lab = Lab::new(4);
    lab.power(0, false);
    assert_eq!(slab_counts(&lab.with(ThreeWayMirror, 100)), [[0; 4], [100; 4], [100; 4], [100; 4]].concat());
}

#[test]
fn v7_large_nodes_get_one_copy_each_and_the_small_ones_share_the_rest() {
    let sizes = [(0..1, 16_384), (1..2, 8_192), (2..3, 1_024), (3..4, 512)];
    let lab = Lab::of(4, &sizes.map(|(hosts, gib)| drives(hosts, 4, Ssd, gib))).with(ThreeWayMirror, 300);
    let by_node: Vec<u64> = slab_counts(&lab).chunks(4).map(|node| node.iter().sum()).collect();
    assert_eq!(by_node, [1_200, 1_200, 801, 399], "rounding favours the larger node");
}

#[test]
fn v11_scoped_volume_uses_only_active_drives_of_its_nodes() {
    let mut lab = Lab::new(6);
    lab.obey(Order::Retire(DriveId(4), true));
    let hosts = [1, 2, 3].map(HostId).to_vec();
    lab.obey(Order::AddVolume(VolumeSpec { hosts, ..volume(&[tier(ThreeWayMirror, 100)]) }));
    let used: Vec<_> =
        (0..).zip(slab_counts(&lab)).filter(|(_, slabs)| *slabs > 0).map(|(drive, _)| drive).collect();
    assert_eq!(used, Vec::from_iter(5..16));
}

#[test]
fn j3_repair_allocates_its_space_when_it_begins() {
    let mut lab = mirrored_lab(3);
    let free = |lab: &Lab| lab.0.free_slabs().iter().sum::<u64>();
    let (before, moving) = (free(&lab), slab_counts(&lab)[0]);
    lab.obey(Order::Retire(DriveId(0), true));
    while free(&lab) == before && slab_counts(&lab)[0] > 0 {
        lab.wait(1);
    }
    assert_eq!(free(&lab), before - moving);
}

#[test]
fn p2_voter_selection_skips_a_missing_drive() {
    let mut lab = Lab::new(3);
    lab.fault(0, Pulled, true);
    lab.obey(drives(3..4, 4, Ssd, 1024));
    lab.change_nodes(|nodes| nodes.push(node(3)));
    lab.wait(MINUTE);
    assert_eq!(lab.0.votes(), Votes { present: 8, total: 8, needed: 4 });
}

#[test]
fn p4_a_lost_vote_stays_in_its_node_if_it_can() {
    let mut lab = Lab::new(3);
    lab.fault(0, Pulled, true);
    lab.wait(5 * MINUTE);
    assert_eq!(lab.0.voters().map(|it| it.id.0).collect::<Vec<_>>(), [2, 1, 4, 5, 8, 9]);
}
