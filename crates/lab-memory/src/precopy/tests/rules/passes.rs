//! The phases of a copy, and the passes as Hyper-V, Xen and VMware make them (facts: migration §1, §5).

use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, Bytes, Pages};

use super::{COSTS, LINK, Migration, PAGE, ZERO_PAGE, at, full, ms};
use crate::guest::Memory;
use crate::precopy::{Cell, Costs, Fact, Pass, Phase, Policy, Precopy, Reason};

const HYPER_V: Policy = Policy { costs: COSTS, ..Policy::hyper_v() };
const XEN: Policy = Policy { costs: COSTS, ..Policy::xen() };

/// Setup ends at 2 s. Passes of 1,000 and 500 pages follow, then 250 pages with the guest stopped, and the handover.
fn halving_migration(policy: Policy) -> Migration {
    let costs = Costs { setup: ms(2_000), handover: ms(300), ..COSTS };
    Migration::new(Policy { costs, ..policy }, full(1_000)).writing(0..1_000, 500)
}

#[test]
fn migration_5_each_pass_sends_what_the_guest_wrote_during_the_one_before() {
    let pass = |number, started, sent, left, in_all| Pass {
        number,
        live: number < 3,
        started: at(started),
        took: ms(sent),
        to_send: Pages(sent),
        sent: Pages(sent),
        bytes: Bytes(sent * PAGE),
        dirtied: Pages(left),
        left: Pages(left),
        bandwidth: LINK,
        sent_in_all: Pages(in_all),
        bytes_in_all: Bytes(in_all * PAGE),
        memory: Pages(1_000),
        ..Pass::default()
    };
    let mut migration = halving_migration(HYPER_V);
    let facts = migration.finish();
    let passes =
        [pass(1, 2_000, 1_000, 500, 1_000), pass(2, 3_000, 500, 250, 1_500), pass(3, 3_500, 250, 0, 1_750)];
    assert_eq!(migration.copy.passes(), passes);
    assert!(matches!(migration.copy.reason(), Some(Reason::WithinLimit { .. })));
    let (blackout, total, transferred) = (ms(550), ms(4_050), Bytes(1_750 * PAGE));
    assert_eq!(facts.last(), Some(&Fact::Resumed { at: at(4_050), blackout, total, transferred }));
    assert_eq!(halving_migration(HYPER_V).until(60_000), facts, "one long advance does the same");
}

#[test]
fn migration_1_each_phase_has_its_demand_and_its_next_wake_up() {
    let (none, all) = (BitsPerSec(0), BitsPerSec(u64::MAX));
    let mut migration = halving_migration(Policy { max_bandwidth: Some(LINK), ..HYPER_V });
    for (now, phase, demand, wake) in [
        (1_500, Phase::Setup, none, Some(500)),
        (2_030, Phase::Copying, LINK, Some(70)),
        (3_720, Phase::StopAndCopy, all, Some(30)),
        (3_800, Phase::Handover, none, Some(250)),
        (4_050, Phase::Done, none, None),
    ] {
        migration.until(now);
        let copy = &migration.copy;
        assert_eq!((copy.phase(), copy.demand(), migration.next_wake()), (phase, demand, wake.map(ms)));
        assert_eq!((copy.at(), migration.guest.at(), copy.is_over()), (at(now), at(now), wake.is_none()));
    }
}

#[test]
fn the_times_of_a_copy_count_from_its_start() {
    let mut migration = halving_migration(HYPER_V);
    migration.copy = Precopy::new(*migration.copy.policy(), full(1_000), at(7_000));
    assert_eq!(migration.finish()[0], Fact::CopyBegan { at: at(9_000) });
    assert_eq!((migration.copy.started(), migration.copy.total()), (at(7_000), ms(4_050)));
}

#[test]
fn link_outage_prolongs_the_handover_only_if_they_overlap() {
    for (now, blackout) in [(3_600, 550), (3_800, 590)] {
        let mut migration = halving_migration(HYPER_V);
        migration.until(now);
        migration.copy.extend_handover(ms(40));
        migration.finish();
        assert_eq!(migration.copy.blackout(), ms(blackout));
    }
}

#[test]
fn the_time_limit_applies_only_while_the_guest_runs() {
    let limited = |millis| halving_migration(Policy { give_up_after: Some(ms(millis)), ..HYPER_V });
    // By then 750 pages are unsent, and the guest has written 125 of the pages that were sent.
    let reason = Reason::TimeLimit { after: ms(2_250), left: Pages(875).bytes() };
    let mut migration = limited(2_250);
    migration.until(2_210);
    assert_eq!(migration.next_wake(), Some(ms(40)));
    assert_eq!(migration.until(9_000), [Fact::GaveUp { at: at(2_250), reason }]);
    assert_eq!((migration.copy.phase(), migration.copy.reason()), (Phase::GivenUp, Some(&reason)));
    let mut migration = limited(3_600);
    migration.finish();
    assert_eq!(migration.copy.phase(), Phase::Done);
}

#[test]
fn throttling_ends_when_the_migration_ends() {
    let policy = Policy { costs: COSTS, ..Policy::vmware() };
    let mut migration = Migration::new(policy, full(1_000)).writing(0..1_000, 2_000);
    for (now, permille) in [(999, 1_000), (1_000, 500), (2_000, 250), (3_500, 1_000)] {
        migration.until(now);
        assert_eq!(migration.guest.speed_permille(), permille, "at {now} ms");
    }
}

#[test]
fn bandwidth_cap_slows_every_pass_except_the_last() {
    let mut migration =
        halving_migration(Policy { max_bandwidth: Some(LINK), ..HYPER_V }).over(BitsPerSec(LINK.0 * 10));
    for (now, pass_ends_in) in [(2_950, 50), (3_510, 15)] {
        migration.until(now);
        assert_eq!(migration.next_wake(), Some(ms(pass_ends_in)));
    }
    migration.finish();
    let took: Vec<SimDuration> = migration.copy.passes().iter().map(|pass| pass.took).collect();
    assert_eq!(took, [1_000, 500, 25].map(ms));
}

#[test]
fn zero_pages_are_sent_at_a_different_cost_than_data_pages() {
    // 64 zero pages take a millisecond.
    let memory = Memory::with_layout(Pages(342), vec![128..148, 212..214]).expect("the ranges rise");
    let mut migration = Migration::new(HYPER_V, memory);
    for (now, sent, remaining) in [(1, 64, 278), (12, 138, 204), (26, 278, 64)] {
        migration.until(now);
        let live = migration.copy.live();
        assert_eq!((live.pass_sent, live.remaining), (Pages(sent), Pages(remaining).bytes()));
        assert_eq!(migration.next_wake(), Some(ms(27 - now)));
    }
    migration.finish();
    let [first, last] = migration.copy.passes() else { panic!("{:?}", migration.copy.passes()) };
    assert_eq!(
        (first.zero, first.bytes, first.took),
        (Pages(320), Bytes(22 * PAGE + 320 * ZERO_PAGE), ms(27))
    );
    assert_eq!((last.took, last.bandwidth), (ms(0), LINK), "an empty pass keeps the measured rate");
}

#[test]
fn time_spent_on_a_partial_page_is_carried_over() {
    let mut migration = Migration::new(HYPER_V, full(5)).over(BitsPerSec(LINK.0 / 4));
    for now in 1..20 {
        migration.until(now);
        assert_eq!(
            (migration.copy.live().pass_sent, migration.next_wake()),
            (Pages(now / 4), Some(ms(20 - now)))
        );
    }
}

#[test]
fn bandwidth_is_measured_every_100_ms() {
    let mut migration = Migration::new(HYPER_V, full(1_000));
    migration.until(99);
    assert_eq!(migration.copy.live().bandwidth, BitsPerSec(0));
    migration.until(150);
    assert_eq!(migration.copy.live().bandwidth, LINK);
    migration.rate = BitsPerSec(0);
    migration.until(200);
    assert_eq!(
        (migration.copy.live().bandwidth, migration.next_wake()),
        (BitsPerSec(LINK.0 / 2), Some(ms(100)))
    );
}

#[test]
fn unsent_page_that_is_written_again_is_counted_once() {
    let mut migration = Migration::new(HYPER_V, full(1_000)).writing(90..130, 1_000);
    migration.until(100);
    assert_eq!(migration.copy.live().remaining, Pages(900 + 10).bytes());
    assert_eq!(migration.copy.cells(4)[3], Cell::Untouched);
}

#[test]
fn migration_5_xen_skips_pages_that_were_written_again_and_ends_its_pass_early() {
    for (policy, skipped) in [(XEN, 30), (HYPER_V, 0)] {
        let mut migration = Migration::new(policy, full(190)).writing(150..180, 1_000);
        migration.finish();
        let first = migration.copy.passes()[0];
        assert_eq!((first.skipped, first.sent), (Pages(skipped), Pages(190 - skipped)));
        assert_eq!((first.took, first.left), (ms(190 - skipped), Pages(30)));
    }
}
