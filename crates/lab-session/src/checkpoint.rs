//! Saved copies of the engine, so that going back in time needs only a short replay.
//!
//! Their number is limited. The checkpoint to drop is the one that leaves the smallest gap, relative to its distance
//! from the present. So checkpoints are dense near the present and sparse far from it. The spacing has a bound, because
//! a user can scrub to any moment. Checkpoints share the state that did not change between them.

use std::sync::Arc;

use lab_kernel::{Engine, Model, SimDuration, SimTime};

use crate::journal::Entry;

/// The work between two checkpoints. Replaying this much takes a few milliseconds.
const WORK_BETWEEN: u64 = 4_096;
/// The estimated cost of a command, in due entries.
const WORK_PER_COMMAND: u64 = 16;
/// So many commands in so little time are a burst, such as a script that creates thousands of VMs.
const BURST: (usize, SimDuration) = (1_024, SimDuration::from_secs(60));
/// A burst changes most of the lab all the time, so its checkpoints share little and take megabytes each.
const WORK_BETWEEN_IN_BURST: u64 = 128 * WORK_BETWEEN;

/// A checkpoint never changes, so copies of a history share it.
struct Checkpoint<M: Model> {
    engine: Arc<Engine<M>>,
    played: usize,
}

impl<M: Model> Clone for Checkpoint<M> {
    fn clone(&self) -> Self {
        Self { engine: self.engine.clone(), played: self.played }
    }
}

impl<M: Model> Checkpoint<M> {
    fn work(&self) -> u64 {
        work(&self.engine, self.played)
    }

    fn place(&self) -> (SimTime, usize) {
        (self.engine.now(), self.played)
    }
}

/// The checkpoints of one branch, in time order. The first is the origin and is never dropped.
#[derive(Clone)]
pub(crate) struct Checkpoints<M: Model> {
    kept: Vec<Checkpoint<M>>,
    limit: usize,
}

impl<M: Model> Checkpoints<M> {
    pub(crate) fn new(origin: Engine<M>, limit: usize) -> Self {
        Self { kept: vec![Checkpoint { engine: Arc::new(origin), played: 0 }], limit }
    }

    /// Limits the number of checkpoints from now on. The origin is always kept.
    pub(crate) fn set_limit(&mut self, limit: usize) {
        self.limit = limit;
        let now = self.kept.last().map_or(0, Checkpoint::work);
        self.thin(now);
    }

    pub(crate) fn origin(&self) -> SimTime {
        self.kept[0].engine.now()
    }

    pub(crate) fn events_at_origin(&self) -> usize {
        self.kept[0].engine.log().len()
    }

    #[cfg(test)]
    pub(crate) fn count(&self) -> usize {
        self.kept.len()
    }

    /// How many more due entries may be handled before [`Self::offer`] might keep the engine.
    pub(crate) fn work_left(&self, engine: &Engine<M>, past: &[Entry<M::Command>]) -> u64 {
        let played = past.len();
        let since = self.kept[self.last_at(engine.now(), played)].work();
        (since + checkpoint_spacing(past, engine.now()))
            .saturating_sub(work(engine, played))
            .clamp(1, WORK_BETWEEN)
    }

    /// Saves a copy of the engine if it has done enough work since the previous checkpoint.
    pub(crate) fn offer(&mut self, engine: &Engine<M>, past: &[Entry<M::Command>]) {
        let played = past.len();
        let last = self.last_at(engine.now(), played);
        let now = work(engine, played);
        if now < self.kept[last].work() + checkpoint_spacing(past, engine.now()) {
            return;
        }
        self.kept.insert(last + 1, Checkpoint { engine: Arc::new(engine.clone()), played });
        self.thin(now);
    }

    /// The engine at the last checkpoint up to `time`, and how many commands it has seen.
    pub(crate) fn before(&self, time: SimTime) -> (&Engine<M>, usize) {
        let found = &self.kept[self.last_at(time, usize::MAX)];
        (&found.engine, found.played)
    }

    /// The last checkpoint up to `time` that has seen at most `shared` commands.
    pub(crate) fn last_shared(&self, time: SimTime, shared: usize) -> (&Engine<M>, usize) {
        let fits = |kept: &&Checkpoint<M>| kept.engine.now() <= time && kept.played <= shared;
        let found = self.kept.iter().rev().find(fits).unwrap_or(&self.kept[0]);
        (&found.engine, found.played)
    }

    /// Drops the checkpoints that become invalid when the journal keeps only its first `shared` commands. These have
    /// seen more commands, or have seen exactly these and are later than `next`, the time of the next command.
    pub(crate) fn cut(&mut self, shared: usize, next: Option<SimTime>) {
        self.kept.retain(|kept| {
            let passed_by = next.is_some_and(|next| kept.played == shared && kept.engine.now() > next);
            kept.played <= shared && !passed_by
        });
    }

    /// The index of the last checkpoint at or before this position, or of the origin if there is none.
    fn last_at(&self, time: SimTime, played: usize) -> usize {
        self.kept.partition_point(|kept| kept.place() <= (time, played)).saturating_sub(1)
    }

    fn thin(&mut self, now: u64) {
        while self.kept.len() > self.limit.max(2) {
            let cheapest = (1..self.kept.len() - 1).min_by(|a, b| {
                let ((gap_a, far_a), (gap_b, far_b)) = (self.drop_cost(*a, now), self.drop_cost(*b, now));
                (gap_a * far_b).cmp(&(gap_b * far_a))
            });
            self.kept.remove(cheapest.expect("there are at least three"));
        }
    }

    /// The gap that this checkpoint would leave, and its distance from the present. The distance has an offset,
    /// so that in a long run a far gap is at most five times as long as a near one.
    fn drop_cost(&self, index: usize, now: u64) -> (u128, u128) {
        // A later checkpoint may count less work, if its run skipped more quiet rounds.
        let gap = self.kept[index + 1].work().saturating_sub(self.kept[index - 1].work());
        let (first, last) = (self.kept[0].work(), self.kept[self.kept.len() - 1].work());
        let far = self.kept[index].work().abs_diff(now) + WORK_BETWEEN + last.saturating_sub(first) / 4;
        (u128::from(gap), u128::from(far))
    }
}

/// The work between two checkpoints, after these commands.
fn checkpoint_spacing<C>(past: &[Entry<C>], now: SimTime) -> u64 {
    let is_burst = past.iter().nth_back(BURST.0).is_some_and(|entry| now.since(entry.time) < BURST.1);
    if is_burst { WORK_BETWEEN_IN_BURST } else { WORK_BETWEEN }
}

fn work<M: Model>(engine: &Engine<M>, played: usize) -> u64 {
    engine.steps() + played as u64 * WORK_PER_COMMAND
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checkpoints_are_sparse_only_during_a_burst() {
        let past = vec![Entry::new(SimTime::ZERO, ()); BURST.0 + 1];
        assert_eq!(checkpoint_spacing(&past, SimTime::ZERO), WORK_BETWEEN_IN_BURST);
        assert_eq!(checkpoint_spacing(&past[1..], SimTime::ZERO), WORK_BETWEEN);
        assert_eq!(checkpoint_spacing(&past, SimTime::ZERO + BURST.1), WORK_BETWEEN);
    }
}
