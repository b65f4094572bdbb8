//! Whole copies: they lose no page and no time, and they match the textbook where its assumptions hold.

mod rules;

use lab_kernel::{Digest, Digestible, Rng, SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes, Pages};

use super::method::CopyMethod;
use super::*;
use crate::guest::writer::PageSink;
use crate::guest::{DirtyMap, Memory, Pattern, Workload, Writer, Writes};

const MIB_PAGES: u64 = 256;

/// A guest of `mib` with a working set and writes in MiB and MiB per second.
fn guest(mib: u64, working_set_mib: u64, per_second_mib: u64, pattern: Pattern) -> (Memory, Writer) {
    let memory = Memory::new(Pages(mib * MIB_PAGES), Pages(mib * MIB_PAGES)).expect("all of it is held");
    let writes = Writes {
        base: 0,
        pages: working_set_mib * MIB_PAGES,
        per_second: per_second_mib * MIB_PAGES,
        pattern,
    };
    let workload = Workload::steady(&memory, writes).expect("the working set is held");
    let writer = Writer::new(1, "VM1", workload, SimTime::ZERO);
    (memory, writer)
}

/// Drives a migration as the World does: wake by wake at one bandwidth.
fn run(policy: Policy, memory: Memory, writer: &mut Writer, rate: BitsPerSec) -> (Precopy, Vec<Fact>) {
    let mut precopy = Precopy::new(policy, memory, writer.at());
    let mut facts = Vec::new();
    while let Some(sleep) = precopy.next_wake(rate) {
        let now = precopy.at() + sleep;
        facts.extend(precopy.advance(now, rate, writer));
    }
    (precopy, facts)
}

fn textbook_policy() -> Policy {
    Policy::hyper_v().without_costs()
}

fn tenths_of_mib_per_second(tenths: u64) -> BitsPerSec {
    BitsPerSec(tenths * 8 * (1 << 20) / 10)
}

fn live_passes(precopy: &Precopy) -> u64 {
    precopy.passes().iter().filter(|pass| pass.live).count() as u64
}

/// facts: migration §5, derived oracle table. A sequential walk writes min(D·t, W) distinct pages, which is the
/// table's model; tolerances are half a unit of the table's last digit plus the time of a page.
#[test]
fn page_level_copy_matches_the_derived_table() {
    #[rustfmt::skip]
    let table = [ // MiB, rate ·10, dirty, working set, rounds, total ·10 s, downtime ·100 s, sent MiB
        (  1_024,    115,   1,    64,  3,   951,   4,  1_094),
        (  1_024,  1_150,   1,    64,  1,    90,   8,  1_033),
        (  1_024,  1_150,  20,   256,  2,   107,  27,  1_233),
        (  4_096,  1_150,  20,   512,  3,   410,  13,  4_713),
        (  8_192,  1_150,  50, 1_024,  6,   869,  14,  9_991),
        ( 16_384,  1_150,  50, 1_024,  6, 1_581,  14, 18_183),
        ( 16_384, 11_500,  50, 1_024,  2,   149,   3, 17_127),
        ( 32_768, 11_500, 200, 2_048,  3,   306,   5, 35_234),
        (    512,  1_150, 130,   256, 10,   267, 223,  3_072),
    ];
    for (mib, rate, dirty, working_set, rounds, total, downtime, sent) in table {
        let (memory, mut writer) = guest(mib, working_set, dirty, Pattern::Sequential);
        let (precopy, _) = run(textbook_policy(), memory, &mut writer, tenths_of_mib_per_second(rate));
        let row = format!("{mib} MiB at {rate}/10, {dirty} into {working_set}");
        assert_eq!(live_passes(&precopy), rounds, "{row}");
        assert_near(precopy.total(), total * 100_000, 51_000, &row);
        assert_near(precopy.blackout(), downtime * 10_000, 5_100, &row);
        let off = precopy.transferred().0.abs_diff(Bytes::mib(sent).0);
        assert!(off <= Bytes::kib(520).0, "{row}: {} bytes", precopy.transferred().0);
    }
}

fn assert_near(span: SimDuration, micros: u64, tolerance: u64, row: &str) {
    let off = (span.as_nanos() / 1_000).abs_diff(micros);
    assert!(off <= tolerance, "{row}: {span} is not {micros} us");
}

/// Facts: migration §8, 4 GB over 1 GbE: passes and blackout at 119.5 MB/s with a handover of 50 ms, which is what
/// its blackouts imply. Its total times are not asserted: they do not follow from one rate.
#[test]
fn four_gigabytes_over_gigabit_take_the_calibrated_passes() {
    for (megabytes, passes, blackout_ms) in [(5, 2, 110), (30, 4, 190), (80, 10, 700), (118, 10, 28_800)] {
        let pages = 4_096 * MIB_PAGES;
        let memory = Memory::new(Pages(pages), Pages(pages)).expect("all of it is held");
        let per_second = megabytes * 1_000_000 / 4_096;
        let writes = Writes { base: 0, pages: pages * 9 / 10, per_second, pattern: Pattern::Sequential };
        let workload = Workload::steady(&memory, writes).expect("the working set is held");
        let mut writer = Writer::new(1, "VM1", workload, SimTime::ZERO);
        let mut policy = textbook_policy();
        policy.costs.handover = SimDuration::from_millis(50);
        let (precopy, _) = run(policy, memory, &mut writer, BitsPerSec(119_500_000 * 8));
        assert_eq!(live_passes(&precopy), passes, "{megabytes} MB/s");
        let off = precopy.blackout().as_millis().abs_diff(blackout_ms);
        assert!(off * 100 <= blackout_ms * 5, "{megabytes} MB/s: {}", precopy.blackout());
    }
}

/// Counts the writes to every page: a page's version.
#[derive(Clone)]
struct Versions(Vec<u32>);

impl PageSink for Versions {
    fn write(&mut self, page: u64) {
        self.0[page as usize] += 1;
    }
}

/// Follows every page of a small guest: what a step sends is taken to be the version *before* the step's writes,
/// the oldest it can be. At the switch every page on the target must be the last one written.
#[test]
fn target_has_the_latest_version_of_every_page_at_switchover() {
    let policies = [Policy::hyper_v(), Policy::xen(), Policy::vmware(), qemu_that_converges()];
    for (n, policy) in policies.into_iter().enumerate() {
        for pattern in [Pattern::Uniform, Pattern::Sequential, Pattern::HotCold] {
            // Below two writes per page and step the map takes the same single draws as the twin.
            for per_second_mib in [1, 20, 60] {
                follow_every_page(policy, guest(64, 40, per_second_mib, pattern), n as u64);
            }
        }
    }
}

/// All its pages leave before QEMU has measured a rate, so the copy ends without a sync but the last one.
#[test]
fn guest_copied_within_one_window_loses_no_writes() {
    for seed in 0..20 {
        follow_every_page(Policy::qemu(), guest(2, 2, 60, Pattern::Uniform), seed);
    }
}

/// QEMU's loop with a quota, a slow host and a throttled guest.
fn qemu_that_converges() -> Policy {
    let stop = StopRule::Qemu {
        downtime_limit: SimDuration::from_millis(300),
        auto_converge: Some(AutoConverge::DEFAULT),
        host: QemuHost::LOOPBACK,
    };
    Policy { stop, max_bandwidth: Some(BitsPerSec::mega(300)), ..Policy::qemu() }
}

fn follow_every_page(policy: Policy, (memory, mut writer): (Memory, Writer), seed: u64) {
    let writes = *writer.writes();
    let mut pages = Followed::new(&memory, &writer);
    let mut precopy = Precopy::new(policy, memory, SimTime::ZERO);
    let mut rng = Rng::stream(seed, "test/bandwidth");
    let mut rate = BitsPerSec::mega(500);
    while let Some(sleep) = precopy.next_wake(rate) {
        // Some sleeps end early and change the bandwidth, as a shared link does.
        let cut = rng.below(3) == 0;
        let now = precopy.at() + if cut { sleep / 2 } else { sleep };
        let mut goes_on = true;
        while goes_on {
            let before = precopy.clone();
            goes_on = precopy.step(now, rate, &mut writer, &mut Vec::new());
            pages.follow(&before, &precopy, &writer);
        }
        if cut {
            rate = BitsPerSec::mega(200 + u64::from(rng.below(600)));
        }
    }
    assert_eq!(precopy.phase(), Phase::Done);
    let stop = precopy.policy().stop;
    assert_eq!(pages.stale(), 0, "{writes:?} under {stop:?}");
}

/// Every page's version at both ends; `None` on the target: it never arrived.
struct Followed {
    twin: Writer,
    source: Versions,
    target: Vec<Option<u32>>,
}

impl Followed {
    fn new(memory: &Memory, writer: &Writer) -> Self {
        let pages = memory.pages().0 as usize;
        Self { twin: writer.clone(), source: Versions(vec![0; pages]), target: vec![None; pages] }
    }

    /// Repeats one step: first its sends, then its writes.
    fn follow(&mut self, before: &Precopy, after: &Precopy, writer: &Writer) {
        for page in sent_between(before, after) {
            self.target[page as usize] = Some(self.source.0[page as usize]);
        }
        match before.phase() {
            Phase::Setup => self.twin.skip_until(after.at()),
            Phase::Copying => {
                self.twin.write_until(after.at(), &mut self.source);
            }
            Phase::StopAndCopy | Phase::Handover | Phase::Done | Phase::GivenUp => {
                self.twin.advance_paused_to(after.at());
            }
        }
        self.twin.set_speed(writer.speed_permille());
    }

    fn stale(&self) -> usize {
        self.source.0.iter().zip(&self.target).filter(|(last, arrived)| Some(**last) != **arrived).count()
    }
}

/// The pages that left between two states no more than a pass apart.
fn sent_between(before: &Precopy, after: &Precopy) -> Vec<u64> {
    let (old, new) = match (&before.method, &after.method) {
        (CopyMethod::Rounds(old), CopyMethod::Rounds(new)) => (old, new),
        (CopyMethod::Qemu(old), CopyMethod::Qemu(new)) if before.phase() != Phase::Setup => {
            // A page sent and marked again within the step is left out: it has to be sent once more anyway.
            return old.dirty.iter().filter(|page| !new.dirty.contains(*page)).collect();
        }
        (CopyMethod::Qemu(_), CopyMethod::Qemu(_)) => return Vec::new(),
        (CopyMethod::Rounds(_), CopyMethod::Qemu(_)) | (CopyMethod::Qemu(_), CopyMethod::Rounds(_)) => {
            panic!("a migration does not change its method")
        }
    };
    let same_pass = old.pass.number == new.pass.number && before.phase() != Phase::Setup;
    let end = match (before.phase(), same_pass) {
        (Phase::Copying | Phase::StopAndCopy, true) => new.cursor,
        (Phase::Copying | Phase::StopAndCopy, false) => old.to_send.pages().0,
        (Phase::Setup | Phase::Handover | Phase::Done | Phase::GivenUp, _) => return Vec::new(),
    };
    let skips = before.phase() == Phase::Copying && matches!(before.policy().stop, StopRule::Xen { .. });
    let in_reach = |page: &u64| (old.cursor..end).contains(page);
    let sent = old.to_send.iter().filter(in_reach);
    sent.filter(|page| !(skips && old.written.contains(*page))).collect()
}

#[test]
fn bytes_sent_are_the_sum_of_the_passes() {
    let (memory, mut writer) = guest(256, 64, 20, Pattern::Uniform);
    let (precopy, facts) = run(Policy::hyper_v(), memory, &mut writer, BitsPerSec::giga(1));
    for pass in precopy.passes() {
        let data = pass.sent.0 - pass.zero.0;
        assert_eq!(pass.bytes, Bytes(data * 4_104 + pass.zero.0 * 9));
        assert_eq!(pass.sent, pass.to_send);
    }
    let sum: Bytes = precopy.passes().iter().map(|pass| pass.bytes).sum();
    assert_eq!(precopy.transferred(), sum);
    let Some(Fact::Resumed { transferred, total, .. }) = facts.last() else { panic!("{facts:?}") };
    assert_eq!((*transferred, *total), (sum, precopy.total()));
    let dirtied: Vec<_> = precopy.passes().iter().map(|pass| pass.dirtied).collect();
    let to_send: Vec<_> = precopy.passes().iter().map(|pass| pass.to_send).collect();
    assert_eq!(dirtied[..dirtied.len() - 1], to_send[1..]);
}

#[test]
fn one_long_advance_matches_many_short_advances() {
    let rate = BitsPerSec::giga(1);
    let (memory, mut writer) = guest(256, 64, 20, Pattern::Uniform);
    let mut at_once = Precopy::new(Policy::hyper_v(), memory.clone(), SimTime::ZERO);
    let mut other = writer.clone();
    let facts = at_once.advance(SimTime::ZERO + SimDuration::from_secs(60), rate, &mut other);
    let (by_wakes, same) = run(Policy::hyper_v(), memory, &mut writer, rate);
    assert_eq!(facts, same);
    assert_eq!(at_once, by_wakes);
    let digest = |precopy: &Precopy| {
        let mut digest = Digest::default();
        precopy.write(&mut digest);
        digest.finish()
    };
    assert_eq!(digest(&at_once), digest(&by_wakes));
}

/// Facts: qemu P4: a working set above the budget, written far faster than the link (W04).
#[test]
fn qemu_converges_where_round_based_copying_hits_the_pass_limit() {
    let pages = Pages(256 * MIB_PAGES);
    let memory = Memory::new(pages, Pages(22_816)).expect("a third is held");
    let writes = Writes { base: 0, pages: 2_700, per_second: 40_000, pattern: Pattern::Uniform };
    let workload = Workload::steady(&memory, writes).expect("the working set is held");
    let writer = Writer::new(1, "VM1", workload, SimTime::ZERO);
    let cap = Some(BitsPerSec(33_554_432 * 8));
    let link = BitsPerSec::giga(10);

    let stop = StopRule::HyperV { max_passes: 100, downtime_limit: SimDuration::from_millis(300) };
    let rounds = Policy { stop, max_bandwidth: cap, ..Policy::hyper_v() };
    let (rounds, _) = run(rounds, memory.clone(), &mut writer.clone(), link);
    assert!(matches!(rounds.reason(), Some(Reason::PassLimit { .. })), "{:?}", rounds.reason());

    let qemu = Policy { max_bandwidth: cap, ..Policy::qemu() };
    let (qemu, facts) = run(qemu, memory, &mut writer.clone(), link);
    let Some(Reason::WithinLimit { left, bandwidth, limit, .. }) = qemu.reason() else {
        panic!("{:?}", qemu.reason())
    };
    assert!(*left < threshold(*bandwidth, *limit));
    assert!(live_passes(&qemu) < 100);
    assert!(facts.windows(2).all(|pair| pair[0].at() <= pair[1].at()));
    // The last copy goes at the link's speed, not at the cap's.
    let last = qemu.passes().last().expect("it stopped");
    assert!(last.took < SimDuration::from_millis(10), "{}", last.took);
}

#[test]
fn qemu_cursor_resumes_from_its_last_position() {
    let (memory, mut writer) = guest(256, 64, 20, Pattern::Uniform);
    let policy = Policy { max_bandwidth: Some(BitsPerSec::mega(300)), ..Policy::qemu() };
    let (precopy, _) = run(policy, memory, &mut writer, BitsPerSec::giga(10));
    let passes = precopy.passes();
    assert!(passes.len() > 3, "{passes:?}");
    for pair in passes.windows(2) {
        let unsent = pair[0].to_send.0 - pair[0].sent.0;
        assert_eq!(pair[1].to_send.0, unsent + pair[0].dirtied.0, "what is left stays marked");
    }
    let cells = precopy.cells(64);
    assert_eq!(cells, [Cell::Arrived; 64]);
}

#[test]
fn qemu_resumes_copying_after_a_link_outage() {
    let (memory, mut writer) = guest(64, 16, 1, Pattern::Uniform);
    let mut precopy = Precopy::new(Policy::qemu(), memory, SimTime::ZERO);
    let minute = SimTime::ZERO + SimDuration::from_secs(60);
    precopy.advance(minute, BitsPerSec(0), &mut writer);
    assert_eq!((precopy.phase(), precopy.at(), precopy.transferred()), (Phase::Copying, minute, Bytes::ZERO));
    let wake = precopy.next_wake(BitsPerSec(0)).expect("it is not over");
    assert!(wake >= SimDuration::from_millis(50), "a dead link is not asked all the time: {wake}");
    precopy.advance(minute + SimDuration::from_secs(9), BitsPerSec::giga(1), &mut writer);
    assert_eq!(precopy.phase(), Phase::Done);
    assert!(precopy.total() > SimDuration::from_secs(60));
}

#[test]
fn zero_pages_cost_almost_nothing() {
    let pages = Pages(4_096 * MIB_PAGES);
    let memory = Memory::new(pages, Pages(512 * MIB_PAGES)).expect("an eighth is held");
    let mut writer = Writer::new(1, "VM1", Workload::idle(), SimTime::ZERO);
    let mut policy = Policy::hyper_v();
    policy.costs.setup = SimDuration::ZERO;
    policy.costs.handover = SimDuration::ZERO;
    let (precopy, _) = run(policy, memory, &mut writer, BitsPerSec::giga(1));
    let bytes = 512 * MIB_PAGES * 4_104 + 3_584 * MIB_PAGES * 9;
    assert_eq!(precopy.transferred(), Bytes(bytes));
    assert_eq!(precopy.total().as_nanos(), bytes * 8);
    assert_eq!(precopy.passes().len(), 2);
}

#[test]
fn dead_link_suspends_the_copy_without_losing_progress() {
    let (memory, mut writer) = guest(64, 16, 1, Pattern::Uniform);
    let mut precopy = Precopy::new(textbook_policy(), memory, SimTime::ZERO);
    let second = SimTime::ZERO + SimDuration::from_secs(1);
    precopy.advance(second, BitsPerSec(0), &mut writer);
    assert_eq!((precopy.phase(), precopy.at(), precopy.transferred()), (Phase::Copying, second, Bytes::ZERO));
    let wake = precopy.next_wake(BitsPerSec(0)).expect("it is not over");
    assert!(!wake.is_zero() && wake <= SimDuration::from_millis(100), "{wake}");
    precopy.advance(second + SimDuration::from_secs(9), BitsPerSec::giga(1), &mut writer);
    assert_eq!(precopy.phase(), Phase::Done);
}

#[test]
fn guest_that_outruns_the_copy_is_throttled_or_the_copy_is_cancelled() {
    let (memory, mut writer) = guest(512, 256, 130, Pattern::Uniform);
    let rate = tenths_of_mib_per_second(1_150);
    let (slowed, facts) = run(Policy::vmware(), memory.clone(), &mut writer, rate);
    assert_eq!(slowed.phase(), Phase::Done);
    assert!(slowed.blackout() <= SimDuration::from_millis(800), "{}", slowed.blackout());
    let slower = |fact: &&Fact| {
        matches!(fact, Fact::PassEnded { next: Next::AnotherPassSlower { permille: 500, .. }, .. })
    };
    assert!(facts.iter().filter(slower).count() >= 1);
    assert_eq!(writer.speed_permille(), 1_000, "it runs at full speed on the target");

    let stop = StopRule::Vmware {
        downtime_limit: SimDuration::from_millis(500),
        shrink_percent: 80,
        slow_guest: false,
        max_passes: 5,
    };
    let (refused, _) = run(Policy { stop, ..Policy::vmware() }, memory, &mut writer, rate);
    assert_eq!(refused.phase(), Phase::GivenUp);
    assert!(
        matches!(refused.reason(), Some(Reason::NotShrinking { passes: 5, .. })),
        "{:?}",
        refused.reason()
    );
}

#[test]
fn the_time_limit_ends_a_migration_that_does_not_converge() {
    let (memory, mut writer) = guest(512, 256, 130, Pattern::Uniform);
    let after = SimDuration::from_secs(20);
    let stop = StopRule::HyperV { max_passes: u32::MAX, downtime_limit: SimDuration::from_millis(300) };
    let policy = Policy { stop, give_up_after: Some(after), ..Policy::hyper_v() };
    let (precopy, facts) = run(policy, memory, &mut writer, tenths_of_mib_per_second(1_150));
    assert_eq!((precopy.phase(), precopy.total()), (Phase::GivenUp, after));
    assert!(matches!(facts.last(), Some(Fact::GaveUp { reason: Reason::TimeLimit { .. }, .. })));
}

#[test]
fn bandwidth_cap_applies_only_while_the_guest_runs() {
    let cap = BitsPerSec::mega(100);
    let (memory, mut writer) = guest(64, 8, 20, Pattern::Uniform);
    let policy = Policy { max_bandwidth: Some(cap), ..Policy::hyper_v() };
    let mut copying = Precopy::new(policy, memory.clone(), SimTime::ZERO);
    assert_eq!(copying.demand(), BitsPerSec(0));
    copying.advance(SimTime::ZERO + SimDuration::from_secs(3), BitsPerSec::giga(10), &mut writer.clone());
    assert_eq!(copying.demand(), cap);
    let (precopy, _) = run(policy, memory, &mut writer, BitsPerSec::giga(10));
    let rates: Vec<_> = precopy.passes().iter().map(|pass| (pass.live, pass.bandwidth <= cap)).collect();
    assert!(rates.iter().all(|(live, capped)| live == capped), "{rates:?}");
}

#[test]
fn the_xen_rule_stops_at_each_of_its_limits() {
    let (memory, mut writer) = guest(64, 32, 1, Pattern::Uniform);
    let (few, _) = run(Policy::xen(), memory.clone(), &mut writer, BitsPerSec::giga(1));
    assert!(matches!(few.reason(), Some(Reason::FewPages { .. })), "{:?}", few.reason());
    let (memory, mut writer) = guest(64, 48, 60, Pattern::Uniform);
    let (much, _) = run(Policy::xen(), memory.clone(), &mut writer, tenths_of_mib_per_second(400));
    let Some(Reason::SentTooMuch { sent, allowed }) = much.reason() else { panic!("{:?}", much.reason()) };
    assert!(sent > allowed);
    let (memory, mut writer) = guest(64, 2, 240, Pattern::Uniform);
    let (passes, _) = run(Policy::xen(), memory, &mut writer, BitsPerSec::giga(1));
    assert!(matches!(passes.reason(), Some(Reason::PassLimit { passes: 29, .. })), "{:?}", passes.reason());
    assert!(much.passes().iter().any(|pass| pass.skipped.0 > 0), "pages written again are passed over");
}

#[test]
fn page_grid_shows_copied_and_dirtied_pages() {
    let (memory, mut writer) = guest(64, 32, 1, Pattern::Sequential);
    let rate = tenths_of_mib_per_second(320);
    let mut precopy = Precopy::new(textbook_policy(), memory, SimTime::ZERO);
    assert_eq!(precopy.cells(4), [Cell::Untouched; 4]);
    precopy.advance(SimTime::ZERO + SimDuration::from_secs(1), rate, &mut writer);
    // Half of it is sent; the guest has walked over the first MiB of sixteen in the first cell.
    let stale = Cell::WrittenAgain { stale_permille: 62 };
    assert_eq!(precopy.cells(4), [stale, Cell::Arrived, Cell::InFlight, Cell::Untouched]);
    let live = precopy.live();
    assert_eq!((live.pass, live.cursor, live.pass_sent.0), (1, 32 * MIB_PAGES, 32 * MIB_PAGES));
    assert_eq!(live.dirtied, Pages(MIB_PAGES));
    assert_eq!(live.remaining, Bytes::mib(33));
    let off = live.bandwidth.0.abs_diff(rate.0);
    assert!(off * 4_104 <= live.bandwidth.0 * 8, "a window holds whole pages: {}", live.bandwidth);
    assert_eq!(live.threshold, Some(live.bandwidth.bytes_in_nanos(300_000_000)));
    precopy.advance(SimTime::ZERO + SimDuration::from_secs(10), rate, &mut writer);
    assert_eq!(precopy.cells(4), [Cell::Arrived; 4]);
    assert_eq!(precopy.live().remaining, Bytes::ZERO);
}

#[test]
fn cloning_large_guests_does_not_copy_their_dirty_maps() {
    let full = DirtyMap::full(Pages(16 * 1_024 * MIB_PAGES));
    let mut fork = full.clone();
    fork.clear(5);
    assert!(full.contains(5));
    assert_eq!(full.count().0, fork.count().0 + 1);
}
