//! What a finished run shows: the data at risk at each moment, and the cost of the fire.
//!
//! All times are counted from the beginning of the actions.

use lab_design::Run;
use lab_kernel::{SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes};
use lab_view::availability::{Cause, availability};
use lab_view::recovery::{CopyKind, Recovery, SecondCopy, recovery};
use lab_world::World;
use lab_world::sites::{State, Status, Unsaved};

use super::setup::{Setup, VM, WINDOW};

pub(super) struct History {
    pub(super) setup: Setup,
    /// The whole window as it would pass without a fire. Between two samples, amounts change at constant rates.
    pub(super) samples: Vec<Sample>,
    /// What the VM achieves, which may be less than it wants.
    pub(super) write_rate: BitsPerSec,
    /// The wait for the second site, and not the link, limits that rate.
    pub(super) is_limited_by_latency: bool,
    /// The time that replication adds to each write.
    pub(super) write_delay: SimDuration,
    pub(super) fire: Option<Fire>,
}

#[derive(Clone, Copy)]
pub(super) struct Sample {
    pub(super) time: SimDuration,
    pub(super) phase: Phase,
    pub(super) at_risk: Unsaved,
    /// The moment that the second copy shows; `None` if no failover could use it.
    pub(super) shown: Option<SimDuration>,
    pub(super) in_transit: Option<Transit>,
}

/// Writes that have left the main site.
#[derive(Clone, Copy)]
pub(super) struct Transit {
    /// The time of the last of them.
    pub(super) reaches: SimDuration,
    pub(super) size: Bytes,
    pub(super) arrived: Bytes,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    FirstLog,
    FirstTransfer,
    Cycles,
    /// A log takes longer than the interval.
    LateCycles,
    Resynchronization,
    Mirroring,
    Streaming,
    LateStream,
    BlockCopy,
    Unprotected,
}

pub(super) struct Fire {
    /// The last state of the main site.
    pub(super) last: Sample,
    /// `None` if the second site had no usable copy.
    pub(super) failover: Option<Failover>,
}

#[derive(Clone, Copy)]
pub(super) struct Failover {
    pub(super) lost: Unsaved,
    pub(super) restarted: SimDuration,
    pub(super) served: SimDuration,
}

fn recovery_at(world: &World, now: SimTime) -> Recovery {
    recovery(world, now, VM).expect("the preset has sites and the VM")
}

impl Sample {
    /// Only for a moment before the fire.
    fn of(world: &World, now: SimTime, began: SimTime) -> Self {
        let since = |time: SimTime| time.max(began).since(began);
        let Recovery { at_risk, copy, .. } = recovery_at(world, now);
        let shown = copy.as_ref().and_then(|it| it.shows).map(since);
        let (phase, in_transit) = match copy {
            None => (Phase::Unprotected, None),
            Some(SecondCopy {
                kind: CopyKind::Replica { state, interval, in_transit, arrivals, .. },
                ..
            }) => {
                let phase = match arrivals.last().filter(|it| it.shown > began) {
                    _ if state != State::Replicating => Phase::Resynchronization,
                    None if in_transit.is_none() => Phase::FirstLog,
                    None => Phase::FirstTransfer,
                    Some(log) if log.time.since(log.shown) > interval => Phase::LateCycles,
                    Some(_) => Phase::Cycles,
                };
                let log = in_transit.map(|it| Transit {
                    reaches: since(it.reaches),
                    size: it.size,
                    arrived: it.arrived,
                });
                (phase, log)
            }
            Some(SecondCopy { kind: CopyKind::Volume { status, remaining, .. }, .. }) => match status {
                Status::Continuous => (Phase::Mirroring, None),
                _ if shown.is_none() => (Phase::BlockCopy, None),
                _ if remaining > Bytes::ZERO => (Phase::LateStream, None),
                _ => {
                    let on_wire = Transit { reaches: since(now), size: at_risk.bytes, arrived: Bytes::ZERO };
                    (Phase::Streaming, Some(on_wire))
                }
            },
        };
        Self { time: since(now), phase, at_risk, shown, in_transit }
    }
}

impl History {
    pub(super) fn of(setup: Setup, run: &Run) -> Self {
        let (began, end) = (run.began, run.began + WINDOW);
        let mut session = run.session.clone();
        session.seek(began);
        let write_rate = recovery_at(session.world(), began).write_rate;
        let partnership = session.world().replication().and_then(|it| it.partnership_under(VM));

        let mut lab = session.fork();
        let (mut samples, mut last) = (vec![Sample::of(lab.model(), began, began)], None);
        while lab.now() < end {
            let wake = lab.model().replication().and_then(|it| it.next_wake());
            let stops = [wake, setup.fire.map(|it| began + it)].into_iter().flatten();
            let next = stops.filter(|it| *it > lab.now()).fold(end, SimTime::min);
            // The data at risk peaks just before a log arrives.
            for time in [SimTime::from_nanos(next.as_nanos() - 1), next] {
                lab.advance_to(time, u64::MAX);
                samples.push(Sample::of(lab.model(), time, began));
            }
            last = last.or(samples.last().copied().filter(|it| Some(it.time) == setup.fire));
        }
        Self {
            setup,
            samples,
            write_rate,
            is_limited_by_latency: partnership.is_some_and(|it| it.write_limit() == write_rate),
            write_delay: partnership.map_or(SimDuration::ZERO, |it| it.write_latency()),
            fire: last.map(|last| Fire { last, failover: Failover::of(run) }),
        }
    }

    /// The most that a fire could destroy while the second copy is usable.
    pub(super) fn worst_risk(&self) -> Unsaved {
        let risks = self.samples.iter().filter(|it| it.shown.is_some()).map(|it| it.at_risk);
        risks.max_by_key(|it| it.bytes).unwrap_or_default()
    }

    pub(super) fn is_slowed(&self) -> bool {
        self.write_rate < self.setup.write_rate
    }
}

impl Fire {
    /// How long users have waited by this time.
    pub(super) fn downtime(&self, now: SimDuration) -> SimDuration {
        self.failover.map_or(now, |it| it.served.min(now)).saturating_sub(self.last.time)
    }
}

impl Failover {
    fn of(run: &Run) -> Option<Self> {
        let (world, now) = (run.session.world(), run.session.now());
        let lost = recovery_at(world, now).loss?.lost;
        let spans = availability(world, run.session.log(), now).pop()?.spans;
        let restart = spans.iter().rfind(|it| it.cause == Cause::Restart)?;
        let served = spans.last()?.until.since(run.began);
        Some(Self { lost, restarted: restart.from.since(run.began), served })
    }
}

/// The moment on screen.
pub(super) struct Moment<'a> {
    pub(super) history: &'a History,
    pub(super) now: SimDuration,
    /// After the fire, the last one before it.
    pub(super) sample: Sample,
    /// `None` until it has broken out.
    pub(super) fire: Option<&'a Fire>,
}

impl<'a> Moment<'a> {
    pub(super) fn of(history: &'a History, run: &Run) -> Self {
        let now = run.session.now().since(run.began);
        let fire = history.fire.as_ref().filter(|it| it.last.time <= now);
        let live = || Sample::of(run.session.world(), run.session.now(), run.began);
        Self { history, now, sample: fire.map_or_else(live, |it| it.last), fire }
    }

    pub(super) fn is_served(&self) -> bool {
        self.fire.is_none_or(|fire| fire.failover.is_some_and(|it| it.served <= self.now))
    }
}
