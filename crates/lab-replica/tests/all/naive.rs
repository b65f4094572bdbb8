//! A second implementation of what the model only counts: every write, and the time at which it was confirmed.

use lab_kernel::{SimDuration, SimTime};
use lab_replica::{Event, Replication, Unsaved};
use lab_units::map::Map;
use lab_units::{BitsPerSec, Bytes, VmId};

pub(crate) const SECOND: SimDuration = SimDuration::from_secs(1);
pub(crate) const WRITE: Bytes = Bytes::kib(256);
pub(crate) const SEEDS: std::ops::Range<u64> = 0..150;

pub(crate) fn rate_of(writes_per_second: u32) -> BitsPerSec {
    BitsPerSec(WRITE.0 * 8 * u64::from(writes_per_second))
}

/// The time of each write of one guest.
#[derive(Clone, Default)]
pub(crate) struct WriteList(pub(crate) Vec<SimTime>);

impl WriteList {
    /// Adds writes that are spread evenly over the second from `start` on.
    pub(crate) fn write(&mut self, start: SimTime, count: u32) {
        self.0.extend((1..=u64::from(count)).map(|number| start + SECOND * number / count.into()));
    }

    pub(crate) fn count_until(&self, time: SimTime) -> usize {
        self.0.partition_point(|it| *it <= time)
    }

    /// How long it took to make the writes after the first `safe` ones. A second without any does not count.
    fn busy_time(&self, safe: usize, shown: SimTime) -> SimDuration {
        let spent = |index: usize| {
            let (end, before) = (self.0[index], if index == safe { shown } else { self.0[index - 1] });
            let into_its_second = (end.since(SimTime::ZERO).as_nanos() - 1) % SECOND.as_nanos() + 1;
            end.since(before).min(SimDuration::from_nanos(into_its_second))
        };
        (safe..self.0.len()).map(spent).fold(SimDuration::ZERO, |sum, it| sum + it)
    }

    /// Compares a result with the writes after the first `safe` ones. A moment may lie within a write, hence the margin.
    pub(crate) fn compare(&self, safe: usize, shown: SimTime, model: Unsaved) -> Result<(), String> {
        let bytes = WRITE * (self.0.len() - safe) as u64;
        let span = self.busy_time(safe, shown);
        let is_equal = bytes.0.abs_diff(model.bytes.0) <= WRITE.0 && (model.span == span || bytes <= WRITE);
        is_equal
            .then_some(())
            .ok_or_else(|| format!("naive list: {bytes} in {span}, but the model has {model:?}"))
    }
}

/// Settles the model at the current time. The transfers share the link equally.
pub(crate) fn settle(model: &mut Replication, link: BitsPerSec) -> Vec<Event> {
    let events = model.settle();
    let transfers = model.transfers();
    let share = BitsPerSec(link.0 / transfers.len().max(1) as u64);
    model.set_rates(&|subject| {
        let transfer = transfers.iter().find(|it| it.subject == subject);
        transfer.map_or(BitsPerSec(0), |it| it.demand.map_or(share, |demand| demand.min(share)))
    });
    events
}

pub(crate) fn set_writers(model: &mut Replication, writers: &[(VmId, u32)]) {
    model.set_write_rates(&Map::from_iter(writers.iter().map(|(vm, count)| (*vm, rate_of(*count)))));
}

pub(crate) fn check_invariants(model: &Replication) -> Result<(), String> {
    model.check_copies_behind().map_err(|error| format!("copy ahead: {error}"))?;
    model.check_lossless_failovers().map_err(|error| format!("lossless: {error}"))
}

/// Asserts that some run fails with a message that begins with this name of a check.
pub(crate) fn assert_found(check: &str, run: impl Fn(u64) -> Result<(), String>) {
    let errors: Vec<String> = SEEDS.filter_map(|seed| run(seed).err()).collect();
    assert!(errors.iter().any(|it| it.starts_with(check)), "{check} is not among {errors:?}");
}
