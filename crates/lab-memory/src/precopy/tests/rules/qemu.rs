//! QEMU's loop. The tests are named after its points (facts: qemu P1–P15).

use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, Bytes, Pages};

use super::{COSTS, LINK, Migration, PAGE, ZERO_PAGE, at, full, ms};
use crate::guest::Memory;
use crate::precopy::{AutoConverge, Cell, Costs, Pass, Phase, Policy, QemuHost, StopRule, Wire};

const END_MARKER: u64 = 8;
/// The quota counts the section's header and footer too.
const CALL: u64 = END_MARKER + 10;
const PACKET_HEADER: u64 = 1_344;
const PACKET: u64 = PACKET_HEADER + 128 * PAGE;
const FAST_LINK: BitsPerSec = BitsPerSec(LINK.0 * 100);
const QEMU: Policy = Policy { costs: COSTS, ..Policy::qemu() };
const MULTIFD: QemuHost = QemuHost { wire: Wire::Multifd { channels: 3 }, ..QemuHost::NONE };

fn policy_on_host(host: QemuHost, limit: u64) -> Policy {
    Policy { stop: StopRule::Qemu { downtime_limit: ms(limit), auto_converge: None, host }, ..QEMU }
}

/// Caps the bandwidth at this many bytes per window.
fn with_quota(policy: Policy, bytes: u64) -> Policy {
    Policy { max_bandwidth: Some(BitsPerSec(bytes * 8 * 10)), ..policy }
}

fn zero_memory(pages: u64) -> Memory {
    Memory::new(Pages(pages), Pages(0)).expect("no page holds data")
}

fn sent_by(migration: &mut Migration, millis: u64) -> u64 {
    migration.until(millis);
    migration.copy.live().pass_sent.0
}

/// An iterate call sends 65 pages, and a window holds two calls. After 11 calls fewer than 300 pages are left.
#[test]
fn point_4_sync_occurs_when_pending_data_is_below_the_threshold() {
    let mut migration = Migration::new(QEMU, full(1_000)).writing(0..10, 1_000);
    migration.finish();
    let bytes = Bytes(715 * PAGE + 11 * END_MARKER);
    let first = Pass {
        number: 1,
        live: true,
        took: ms(715),
        to_send: Pages(1_000),
        sent: Pages(715),
        bytes,
        dirtied: Pages(10),
        left: Pages(295),
        bandwidth: BitsPerSec((130 * PAGE + 2 * CALL) * 8_000 / 130),
        sent_in_all: Pages(715),
        bytes_in_all: bytes,
        memory: Pages(1_000),
        ..Pass::default()
    };
    let last = Pass {
        number: 2,
        live: false,
        started: at(715),
        took: ms(295),
        to_send: Pages(295),
        sent: Pages(295),
        bytes: Bytes(295 * PAGE),
        dirtied: Pages(0),
        left: Pages(0),
        sent_in_all: Pages(1_010),
        bytes_in_all: bytes + Bytes(295 * PAGE),
        ..first
    };
    assert_eq!(migration.copy.passes(), [first, last]);
    assert_eq!(migration.copy.blackout(), ms(295));
}

#[test]
fn point_4_no_sync_occurs_at_exactly_the_threshold() {
    // With this page size, each window carries exactly two pages of memory.
    let costs = Costs { page_bytes: (2 * PAGE - CALL) as u32, ..COSTS };
    let mut migration = Migration::new(with_quota(Policy { costs, ..QEMU }, 100), full(10));
    migration.finish();
    assert_eq!(migration.copy.passes()[0].left, Pages(5));
}

#[test]
fn point_3_sync_above_the_threshold_starts_another_pass_at_the_cursor() {
    let mut migration = Migration::new(QEMU, full(1_000)).writing(0..100, 1_000);
    migration.until(720);
    let live = migration.copy.live();
    assert_eq!((live.phase, live.pass, live.pass_pages, live.cursor), (Phase::Copying, 2, Pages(385), 721));
    assert_eq!((live.dirtied, migration.copy.cells(10)[9]), (Pages(5), Cell::Untouched));
}

#[test]
fn point_1_dirty_log_records_writes_between_syncs() {
    let mut migration = Migration::new(QEMU, full(1_000)).writing(90..130, 1_000);
    migration.until(99);
    let live = migration.copy.live();
    assert_eq!((live.dirtied, live.remaining), (Pages(40), Pages(900 + 10).bytes()));
}

#[test]
fn point_10_the_last_sync_catches_the_writes_of_a_copy_shorter_than_a_window() {
    let mut migration = Migration::new(QEMU, full(20)).writing(0..5, 1_000);
    migration.finish();
    let sent: Vec<u64> = migration.copy.passes().iter().map(|pass| pass.sent.0).collect();
    assert_eq!((sent, migration.copy.total()), (vec![20, 5], ms(25)));
}

#[test]
fn point_7_send_iteration_ends_at_the_first_check_after_50_ms() {
    // The clock is checked after page 1, 65 and 129. Each call ends with a marker.
    for (page_micros, calls) in [(51_000, 130), (50_000, 2), (500, 2), (100, 1)] {
        let host = QemuHost { page: SimDuration::from_micros(page_micros), ..QemuHost::NONE };
        let mut migration = Migration::new(policy_on_host(host, 0), full(130)).over(FAST_LINK);
        migration.until(10_000);
        assert_eq!(migration.copy.transferred(), Bytes(130 * PAGE + calls * END_MARKER), "{page_micros} us");
    }
}

#[test]
fn point_6_a_window_ends_with_the_page_that_exceeds_its_quota() {
    let multifd = policy_on_host(MULTIFD, 0);
    for (policy, memory, quota, pages) in [
        (QEMU, full(1_000), 10 * PAGE, 11),
        (QEMU, full(1_000), PAGE, 2),
        (QEMU, zero_memory(1_000), 10 * ZERO_PAGE, 11),
        (multifd, zero_memory(1_000), 10 * ZERO_PAGE, 11),
        (multifd, full(1_000), PACKET - 1, 128),
        (multifd, full(1_000), 2 * PACKET, 384),
    ] {
        let mut migration = Migration::new(with_quota(policy, quota), memory).over(FAST_LINK);
        assert_eq!(sent_by(&mut migration, 99), pages, "{quota} bytes");
    }
    let mut migration = Migration::new(with_quota(QEMU, 65 * PAGE + CALL), full(1_000));
    assert_eq!(sent_by(&mut migration, 99), 66, "a call that only fills the quota is followed by another");
}

#[test]
fn point_2_send_loop_sleeps_slightly_past_the_end_of_the_window() {
    let host = QemuHost { timer_late: ms(2), ..QemuHost::NONE };
    let mut migration = Migration::new(with_quota(policy_on_host(host, 300), 10 * PAGE), full(1_000));
    assert_eq!((sent_by(&mut migration, 50), migration.next_wake()), (11, Some(ms(52))));
    assert_eq!(migration.copy.live().bandwidth, BitsPerSec(0), "the first window has not ended");
    assert_eq!([101, 102, 203, 204].map(|now| sent_by(&mut migration, now)), [11, 12, 22, 23]);
    assert_eq!(migration.copy.live().bandwidth, BitsPerSec((11 * PAGE + CALL) * 8_000 / 102));
}

#[test]
fn send_loop_is_at_most_one_page_ahead_of_simulated_time() {
    let mut migration = Migration::new(QEMU, full(1_000)).over(BitsPerSec(LINK.0 / 4));
    assert_eq!([10, 11, 12].map(|now| sent_by(&mut migration, now)), [3, 3, 4]);
}

#[test]
fn next_wake_is_the_earliest_end_of_iteration_quota_or_pages() {
    for (policy, pages, rate, now, wake) in [
        (QEMU, 1_000, LINK, 10, 55),
        (QEMU, 100_000, FAST_LINK, 10, 41),
        (with_quota(QEMU, 10 * PAGE), 1_000, LINK, 4, 7),
        (with_quota(policy_on_host(MULTIFD, 0), 2 * PACKET), 1_000, BitsPerSec(LINK.0 * 16), 4, 20),
        (QEMU, 20, LINK, 4, 16),
        (QEMU, 1_000, LINK, 950, 50),
        (QEMU, 1_000, BitsPerSec(0), 4, 100),
    ] {
        let mut migration = Migration::new(policy, full(pages)).over(rate);
        migration.until(now);
        assert_eq!(migration.next_wake(), Some(ms(wake)), "{pages} pages at {now} ms");
    }
}

#[test]
fn point_9_zero_page_cost_applies_to_every_wire_format() {
    for (host, framing) in [(QemuHost::NONE, 0), (MULTIFD, 3 * PACKET_HEADER)] {
        let mut migration = Migration::new(policy_on_host(host, 300), zero_memory(640));
        migration.finish();
        let first = migration.copy.passes()[0];
        let bytes = Bytes(640 * ZERO_PAGE + END_MARKER + framing);
        assert_eq!((first.zero, first.bytes, first.took), (Pages(640), bytes, ms(10)));
    }
}

#[test]
fn point_15_multifd_sends_packets_of_128_pages_and_a_sync_on_each_channel() {
    for (pages, packets) in [(256, 2), (300, 3)] {
        let mut migration = Migration::new(policy_on_host(MULTIFD, 300), full(pages)).over(FAST_LINK);
        migration.finish();
        let bytes: Vec<u64> = migration.copy.passes().iter().map(|pass| pass.bytes.0).collect();
        assert_eq!(bytes, [pages * PAGE + (packets + 3) * PACKET_HEADER + END_MARKER, 3 * PACKET_HEADER]);
    }
}

/// The guest rewrites its last segment in every pass. A limit of 1 ms lets a sync come only when all are sent.
#[test]
fn point_14_xbzrle_caches_pages_on_the_second_walk_and_then_sends_differences() {
    let passes = |wire| {
        let policy = policy_on_host(QemuHost { wire, ..QemuHost::NONE }, 1);
        let memory = Memory::with_layout(Pages(200), vec![0..180, 180..200]).expect("the ranges rise");
        let mut migration = Migration::new(policy, memory).writing(180..200, 2_000);
        migration.until(300);
        let passes = migration.copy.passes()[1..3].iter();
        passes
            .map(|pass| (pass.bytes.0 - END_MARKER, pass.took, pass.sent.0, pass.sent_in_all.0))
            .collect::<Vec<_>>()
    };
    assert_eq!(passes(Wire::Plain), [(20 * PAGE, ms(20), 20, 220), (20 * PAGE, ms(20), 20, 240)]);
    assert_eq!(passes(Wire::Xbzrle), [(20 * PAGE, ms(20), 20, 220), (20 * 16, ms(0), 20, 240)]);
}

#[test]
fn copy_rate_is_limited_by_the_slowest_of_source_link_and_target() {
    let none = QemuHost::NONE;
    for (host, took) in [
        (QemuHost { page: ms(2), ..none }, 40),
        (QemuHost { new_page: ms(2), known_page: ms(9), ..none }, 40),
        (QemuHost { new_page: ms(2), buffer_bytes: 5 * PAGE, ..none }, 30),
    ] {
        let mut migration = Migration::new(policy_on_host(host, 300), full(20));
        migration.until(1_000);
        assert_eq!(migration.copy.passes()[0].took, ms(took), "{host:?}");
    }
}

#[test]
fn point_13_auto_converge_throttles_after_two_nonconverging_seconds() {
    let auto_converge = Some(AutoConverge::DEFAULT);
    let stop = StopRule::Qemu { downtime_limit: ms(10), auto_converge, host: QemuHost::NONE };
    let mut migration = Migration::new(Policy { stop, ..QEMU }, full(200)).writing(0..200, 2_000);
    // Each pass takes 195 ms, and a period must be longer than a second.
    for (now, permille) in [(2_339, 1_000), (2_340, 800), (4_680, 700)] {
        migration.until(now);
        assert_eq!(migration.guest.speed_permille(), permille, "at {now} ms");
    }
}
