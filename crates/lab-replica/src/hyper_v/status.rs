//! The state, health and statistics that each side of a pair reports (facts: replication H17, H18, V1).

use lab_kernel::{SimDuration, SimTime};
use lab_units::Bytes;

use super::{Failover, HOUR, Pair, Phase, Preparation};
use crate::Side;

/// The variants have Windows' names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    ReadyForInitialReplication,
    InitialReplicationInProgress,
    WaitingForInitialReplication,
    Replicating,
    PreparedForFailover,
    FailedOverWaitingCompletion,
    FailedOver,
    Suspended,
    Error,
    WaitingForStartResynchronize,
    Resynchronizing,
    ResynchronizeSuspended,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Health {
    Normal,
    Warning,
    Critical,
}

/// The cycles of one monitoring interval.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Statistics {
    pub start: SimTime,
    pub successful: u64,
    pub errors: u64,
    pub total_size: Bytes,
    pub largest_size: Bytes,
    /// From the closing of a log to its arrival.
    pub total_latency: SimDuration,
    pub longest_latency: SimDuration,
}

impl Statistics {
    pub(super) fn since(start: SimTime) -> Self {
        Self { start, ..Self::default() }
    }

    pub(super) fn with_cycle(self, size: Bytes, latency: SimDuration) -> Self {
        Self {
            successful: self.successful + 1,
            total_size: self.total_size + size,
            largest_size: self.largest_size.max(size),
            total_latency: self.total_latency + latency,
            longest_latency: self.longest_latency.max(latency),
            ..self
        }
    }

    pub(super) fn with_error(self) -> Self {
        Self { errors: self.errors + 1, ..self }
    }
}

impl Pair {
    /// The statistics restart at 09:00 and 21:00.
    pub fn statistics(&self, now: SimTime) -> Statistics {
        let (first, length) = ((HOUR * 9).as_nanos(), (HOUR * 12).as_nanos());
        let restart = now.as_nanos().checked_sub(first).map_or(0, |since| now.as_nanos() - since % length);
        let restart = SimTime::from_nanos(restart);
        if restart > self.statistics.start { Statistics::since(restart) } else { self.statistics }
    }

    fn expected_cycles(&self, now: SimTime) -> u64 {
        let elapsed = self.latest.map_or(0, |_| now.since(self.statistics(now).start).as_nanos());
        elapsed / self.settings.interval.as_nanos()
    }

    /// The cycle that is under way does not count as missed.
    pub fn missed_cycles(&self, now: SimTime) -> u64 {
        self.expected_cycles(now).saturating_sub(self.statistics(now).successful + 1)
    }

    /// The replica knows nothing of the primary's troubles.
    pub fn state(&self, side: Side) -> State {
        let is_primary = side == Side::Primary;
        match (self.failover, self.phase) {
            (Some(Failover { is_complete: true, .. }), _) if !is_primary => State::FailedOver,
            (Some(_), _) if !is_primary => State::FailedOverWaitingCompletion,
            (Some(Failover { is_primary_released: true, .. }), _) => State::WaitingForInitialReplication,
            _ if is_primary && self.preparation == Some(Preparation::Done) => State::PreparedForFailover,
            (Some(_), _) => State::Error,
            (_, Phase::Ready(_)) if is_primary => State::ReadyForInitialReplication,
            (_, Phase::Ready(_)) => State::WaitingForInitialReplication,
            (_, Phase::NeedsResync) if is_primary => State::WaitingForStartResynchronize,
            _ if self.paused_at.is_some() && self.is_resynchronizing() => State::ResynchronizeSuspended,
            _ if self.paused_at.is_some() => State::Suspended,
            _ if is_primary && self.failure.is_some() => State::Error,
            (_, Phase::InitialCopy) => State::InitialReplicationInProgress,
            (_, Phase::Comparing(_) | Phase::SendingDifferences) => State::Resynchronizing,
            (_, Phase::Replicating | Phase::NeedsResync) => State::Replicating,
        }
    }

    /// The health, with the reason if it is not normal.
    pub fn health(&self, side: Side, now: SimTime) -> (Health, Option<&'static str>) {
        let is_stale = self.arrivals.last().is_some_and(|it| now.since(it.time) > HOUR);
        let (health, reason) = match self.state(side) {
            State::Error => (Health::Critical, "The primary cannot send its changes."),
            State::WaitingForStartResynchronize | State::Resynchronizing | State::ResynchronizeSuspended => {
                (Health::Critical, "The replica must be resynchronized.")
            }
            State::Suspended if self.paused_at == Some(Side::Replica) => {
                (Health::Critical, "Replication is paused at the replica.")
            }
            State::Suspended => (Health::Warning, "Replication is paused at the primary."),
            State::ReadyForInitialReplication | State::WaitingForInitialReplication => {
                (Health::Warning, "The initial replication is not complete.")
            }
            State::FailedOver | State::FailedOverWaitingCompletion => {
                (Health::Warning, "The VM has failed over, and replication has not been reversed.")
            }
            State::Replicating if is_stale => {
                (Health::Warning, "The last replication was more than an hour ago.")
            }
            State::Replicating if self.missed_cycles(now) * 5 > self.expected_cycles(now) => {
                (Health::Warning, "More than 20% of the replication cycles were missed.")
            }
            State::Replicating | State::InitialReplicationInProgress | State::PreparedForFailover => {
                return (Health::Normal, None);
            }
        };
        (health, Some(reason))
    }
}
