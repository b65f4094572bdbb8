//! Each stop rule on both sides of each of its limits (facts: migration §1, §5).

use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, Pages};

use super::{LINK, ms};
use crate::precopy::decide::after_pass;
use crate::precopy::{Next, Pass, Policy, Reason, StopRule};

/// A pass that sent 1,000 pages, the whole memory.
fn pass(number: u32, left: u64) -> Pass {
    let all = Pages(1_000);
    Pass {
        number,
        left: Pages(left),
        to_send: all,
        sent: all,
        memory: all,
        bandwidth: LINK,
        ..Pass::default()
    }
}

fn stop_within_limit(left: u64, limit: u64) -> Next {
    let (downtime, limit) = (ms(left), ms(limit));
    Next::StopAndCopy(Reason::WithinLimit { left: Pages(left).bytes(), bandwidth: LINK, downtime, limit })
}

fn continue_over_limit(left: u64, limit: u64) -> Next {
    let (downtime, limit) = (ms(left), ms(limit));
    Next::AnotherPass(Reason::OverLimit { left: Pages(left).bytes(), bandwidth: LINK, downtime, limit })
}

fn out_of_passes(passes: u32, left: u64) -> Next {
    Next::StopAndCopy(Reason::PassLimit { passes, left: Pages(left).bytes(), downtime: ms(left) })
}

#[test]
fn migration_1_hyper_v_stops_at_300_ms_or_after_10_passes() {
    let next = |number, left| after_pass(&pass(number, left), &Policy::hyper_v());
    assert_eq!([next(1, 300), next(10, 300)], [stop_within_limit(300, 300); 2]);
    assert_eq!(next(9, 301), continue_over_limit(301, 300));
    assert_eq!(next(10, 301), out_of_passes(10, 301));
}

#[test]
fn migration_5_qemu_stops_only_below_its_limit_and_counts_no_passes() {
    let next = |left| after_pass(&pass(u32::MAX, left), &Policy::qemu());
    assert_eq!(
        [299, 300, 301].map(next),
        [stop_within_limit(299, 300), continue_over_limit(300, 300), continue_over_limit(301, 300)]
    );
}

#[test]
fn without_a_measured_rate_the_guest_stops_only_if_nothing_is_left() {
    let unmeasured = |left| Pass { bandwidth: BitsPerSec(0), ..pass(1, left) };
    assert_eq!(unmeasured(1).estimated_downtime(), SimDuration::MAX);
    for policy in [Policy::hyper_v(), Policy::qemu(), Policy::vmware()] {
        let stops = |left| matches!(after_pass(&unmeasured(left), &policy), Next::StopAndCopy(_));
        assert_eq!([0, 1].map(stops), [true, false], "{policy:?}");
    }
}

#[test]
fn migration_5_xen_stops_at_its_pass_page_or_traffic_limit() {
    let next = |number, skipped, in_all| {
        let (sent, skipped, sent_in_all) = (Pages(30), Pages(skipped), Pages(in_all));
        after_pass(&Pass { sent, skipped, sent_in_all, ..pass(number, 7) }, &Policy::xen())
    };
    let (few, allowed) = (Pages(50), Pages(3_000));
    let no_limit = Reason::NoLimitReached { passes: 28, pages: few, sent: allowed };
    assert_eq!(next(28, 20, 3_000), Next::AnotherPass(no_limit));
    assert_eq!(next(28, 20, 3_001), Next::StopAndCopy(Reason::SentTooMuch { sent: Pages(3_001), allowed }));
    assert_eq!(next(28, 19, 3_001), Next::StopAndCopy(Reason::FewPages { pages: Pages(49), few }));
    assert_eq!(next(29, 19, 3_001), out_of_passes(29, 7));
}

#[test]
fn vmware_throttles_a_nonconverging_guest_before_giving_up() {
    let next = |number, left, slow_guest| {
        let stop =
            StopRule::Vmware { downtime_limit: ms(500), shrink_percent: 80, slow_guest, max_passes: 5 };
        after_pass(&pass(number, left), &Policy { stop, ..Policy::vmware() })
    };
    let outrun =
        |passes| Reason::NotShrinking { sent: Pages(1_000).bytes(), left: Pages(801).bytes(), passes };
    assert_eq!(next(5, 500, true), stop_within_limit(500, 500));
    assert_eq!(next(4, 800, true), continue_over_limit(800, 500));
    assert_eq!(next(4, 801, true), Next::AnotherPassSlower { permille: 500, reason: outrun(4) });
    assert_eq!(next(4, 801, false), continue_over_limit(801, 500));
    assert_eq!(next(5, 801, true), Next::GiveUp(outrun(5)));
}
