//! What a pair does by itself: it closes logs, sends them, retries, and resynchronises (facts: replication H8 to H15).
//!
//! Each pair has one timer. A cycle therefore costs the same however many VMs are replicated.

use std::collections::VecDeque;

use lab_kernel::{SimDuration, SimTime};
use lab_units::map::{Map, Set};
use lab_units::{BitsPerSec, Bytes, HostId, VmId};

use super::{
    Arrival, Contact, DAY, Disks, Failure, HOUR, Pair, PairId, Parcel, Phase, Preparation, Reach,
    RecoveryPoint, Statistics,
};
use crate::writes::{Amount, amount_in, amount_of, bytes_of, time_for};
use crate::{Bug, Moment, Replication, ResyncCause, Side, Subject, Transfer, VmEvent};

/// Facts: replication H10.
const TRANSFERS_PER_HOST: usize = 3;
/// Facts: replication A3.
const RETRY: SimDuration = SimDuration::from_secs(300);
/// The percentage of its size that compressed data has (facts: replication A2).
const COMPRESSED_PERCENT: Amount = 75;
/// How fast a resynchronisation compares blocks (facts: replication A2).
const COMPARE_RATE: BitsPerSec = BitsPerSec(Bytes::mib(23).0 * 8);
const ARRIVALS_KEPT: usize = 8;

/// The timers of all pairs, and their turns at sending.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Schedule {
    pub(super) next_id: PairId,
    timers: Set<(SimTime, PairId)>,
    waiting: VecDeque<PairId>,
    sending: Vec<(PairId, BitsPerSec)>,
}

impl Replication {
    pub fn report_contact(&mut self, id: PairId, contact: Contact) {
        if std::mem::replace(&mut self.pair_mut(id).contact, contact) != contact {
            self.reconsider(id);
        }
    }

    /// A running VM has ended with its host or its storage, so its open log is incomplete (facts: replication H13).
    pub fn report_crash(&mut self, vm: VmId) {
        let Some(&Pair { id, phase, .. }) = self.sending(vm).filter(|it| it.is_live()) else { return };
        match phase {
            Phase::Ready(_) | Phase::NeedsResync => (),
            Phase::InitialCopy => {
                (self.pair_mut(id).phase, self.pair_mut(id).parcel) = (Phase::Ready(Some(self.now)), None);
            }
            Phase::Replicating | Phase::Comparing(_) | Phase::SendingDifferences => {
                self.require_resync(id, ResyncCause::Crash);
            }
        }
        self.reconsider(id);
    }

    /// Makes the next [`Self::settle`] look at a pair.
    pub(super) fn reconsider(&mut self, id: PairId) {
        self.set_timer(id, Some(self.now));
    }

    pub(crate) fn reconsider_sender(&mut self, vm: VmId) {
        if let Some(id) = self.sending(vm).map(|it| it.id) {
            self.reconsider(id);
        }
    }

    /// Takes a pair off the schedule.
    pub(super) fn unschedule(&mut self, id: PairId) {
        self.set_timer(id, None);
        self.set_queued(id, false);
    }

    fn set_timer(&mut self, id: PairId, wake: Option<SimTime>) {
        if let Some(former) = std::mem::replace(&mut self.pair_mut(id).wake, wake) {
            self.schedule.timers.remove(&(former, id));
        }
        self.schedule.timers.extend(wake.map(|time| (time, id)));
    }

    fn set_queued(&mut self, id: PairId, is_queued: bool) {
        match (std::mem::replace(&mut self.pair_mut(id).is_queued, is_queued), is_queued) {
            (false, true) => self.schedule.waiting.push_back(id),
            (true, false) => {
                self.schedule.waiting.retain(|it| *it != id);
                self.schedule.sending.retain(|it| it.0 != id);
            }
            _ => (),
        }
    }

    pub(crate) fn advance_logs(&mut self, span: SimDuration) {
        for (id, rate) in &self.schedule.sending {
            if let Some(parcel) = self.pairs.get_mut(id).and_then(|it| it.parcel.as_mut()) {
                parcel.left = parcel.left.saturating_sub(amount_in(span, *rate));
            }
        }
    }

    pub(crate) fn log_transfers(&self) -> impl Iterator<Item = Transfer> {
        self.schedule.sending.iter().map(|(id, _)| &self.pairs[id]).map(|pair| Transfer {
            subject: Subject::Vm(pair.primary),
            from: pair.contact.from,
            to: pair.contact.to,
            demand: None,
            is_initial_copy: pair.is_in_initial_copy(),
        })
    }

    pub(crate) fn set_log_rates(&mut self, rate_of: &dyn Fn(Subject) -> BitsPerSec) {
        for (id, rate) in &mut self.schedule.sending {
            *rate = rate_of(Subject::Vm(self.pairs[id].primary));
        }
    }

    pub(crate) fn next_wake_of_pairs(&self) -> Option<SimTime> {
        let end = |(id, rate): &(PairId, BitsPerSec)| {
            Some(self.now + time_for(self.pairs[id].parcel?.left, *rate)?)
        };
        self.schedule.sending.iter().filter_map(end).chain(self.schedule.timers.first().map(|it| it.0)).min()
    }

    pub(crate) fn settle_pairs(&mut self) {
        loop {
            while let Some(&(_, id)) = self.schedule.timers.first().filter(|it| it.0 <= self.now) {
                self.step(id);
            }
            self.start_transfers();
            let has_arrived = |id: &PairId| self.pairs[id].parcel.is_some_and(|it| it.left == 0);
            let Some(id) = self.schedule.sending.iter().map(|it| it.0).find(has_arrived) else { return };
            self.set_queued(id, false);
            self.apply_parcel(id);
            self.step(id);
        }
    }

    fn start_transfers(&mut self) {
        let Schedule { waiting, sending, .. } = &mut self.schedule;
        let host_of = |id: &PairId| self.pairs[id].contact.from;
        let mut busy: Map<HostId, usize> = Map::new();
        sending.iter().for_each(|(id, _)| *busy.entry(host_of(id)).or_default() += 1);
        waiting.retain(|id| {
            let transfers = busy.entry(host_of(id)).or_default();
            let must_wait = *transfers >= TRANSFERS_PER_HOST;
            if !must_wait {
                *transfers += 1;
                sending.push((*id, BitsPerSec(0)));
            }
            must_wait
        });
    }

    /// Does everything that is due for a pair, and sets its timer to a later time.
    fn step(&mut self, id: PairId) {
        let (now, pair) = (self.now, &self.pairs[&id]);
        let (source, vm) = (self.source_moment(pair), pair.primary);
        if let Some((0, cause)) = pair.log_space(source) {
            self.require_resync(id, cause);
        }
        let is_sending = self.schedule.sending.iter().any(|it| it.0 == id);
        let retry = (self.bug != Some(Bug::NeverRetries)).then_some(now + RETRY);
        let write_rate = self.write_rate(vm);
        let pair = self.pair_mut(id);
        let events =
            [pair.follow_sender(now, is_sending), pair.begin_due_work(now, source), pair.fail(now, retry)];
        let overflow = pair.log_space(source).and_then(|(space, _)| Some(now + time_for(space, write_rate)?));
        let wake = overflow.into_iter().chain(pair.next_work(now)).min();
        let is_queued = pair.parcel.is_some() && pair.can_act() && pair.failure.is_none();
        events.into_iter().flatten().for_each(|event| self.log(vm, event));
        self.set_queued(id, is_queued);
        self.set_timer(id, wake);
    }

    pub(super) fn require_resync(&mut self, id: PairId, cause: ResyncCause) {
        let (now, pair) = (self.now, self.pair_mut(id));
        (pair.phase, pair.parcel, pair.failure, pair.next_cycle) = (Phase::NeedsResync, None, None, now);
        pair.preparation = None;
        self.log(self.pairs[&id].primary, VmEvent::ResyncRequired(cause));
    }

    fn apply_parcel(&mut self, id: PairId) {
        let (now, bug, source) = (self.now, self.bug, self.source_moment(&self.pairs[&id]));
        let pair = self.pair_mut(id);
        let Some(Parcel { moment, closed, size, .. }) = pair.parcel.take() else { return };
        let moment = match bug {
            Some(Bug::CopyRunsAhead) => Moment { time: moment.time + pair.settings.interval, ..moment },
            Some(Bug::CountsFromArrival) => source,
            _ => moment,
        };
        let event = match std::mem::replace(&mut pair.phase, Phase::Replicating) {
            Phase::Replicating => {
                pair.statistics = pair.statistics(now).with_cycle(bytes_of(size), now.since(closed));
                pair.preparation = pair.preparation.map(|_| Preparation::Done);
                pair.preparation.map(|_| VmEvent::Prepared)
            }
            phase => {
                pair.history.clear();
                (pair.statistics, pair.next_cycle) = (Statistics::since(now), now + pair.settings.interval);
                Some(if phase == Phase::InitialCopy {
                    VmEvent::InitialCopyEnded
                } else {
                    VmEvent::ResyncEnded
                })
            }
        };
        pair.record_arrival(moment, Arrival { shown: moment.time, time: now, bytes: bytes_of(size) });
        let vm = pair.primary;
        event.into_iter().for_each(|event| self.log(vm, event));
    }
}

impl Pair {
    fn can_act(&self) -> bool {
        self.is_live() && self.contact.is_sender_up && self.paused_at.is_none()
    }

    fn may_try(&self, now: SimTime) -> bool {
        self.can_act() && self.failure.is_none_or(|Failure(retry)| retry.is_some_and(|time| time <= now))
    }

    /// How much more the logs may hold, and what limits them (facts: replication H13).
    fn log_space(&self, source: Moment) -> Option<(Amount, ResyncCause)> {
        let logged = source.written.saturating_sub(self.latest.filter(|_| self.follows_source())?.written);
        let (limit, cause) = match Bytes(self.disks.size.0 / 2) {
            half if half.0 > 0 && half <= self.contact.room => (half, ResyncCause::LogTooLarge),
            _ => (self.contact.room, ResyncCause::VolumeFull),
        };
        Some(((amount_of(limit) + 1).saturating_sub(logged), cause))
    }

    /// A log that has not arrived whole is useless, so the next one includes it (facts: replication A1).
    pub(super) fn drop_log(&mut self, now: SimTime) {
        if self.phase == Phase::Replicating && self.parcel.take().is_some() {
            self.next_cycle = now;
        }
    }

    /// Reacts to a sender that stops, and to a receiver that answers again.
    fn follow_sender(&mut self, now: SimTime, is_sending: bool) -> Option<VmEvent> {
        let is_interrupted = is_sending && self.contact.suspends_transfer && self.paused_at.is_none();
        if is_interrupted {
            self.paused_at = Some(Side::Primary);
        }
        if !self.can_act() {
            self.drop_log(now);
            return is_interrupted.then_some(VmEvent::Suspended { by_shutdown: true });
        }
        let is_repaired = self.may_try(now) && self.reach() == Reach::Open;
        self.failure.take_if(|_| is_repaired).map(|_| VmEvent::Recovered)
    }

    fn begin_due_work(&mut self, now: SimTime, source: Moment) -> Option<VmEvent> {
        if !self.may_try(now) || self.due_time(now).is_none_or(|time| time > now) {
            return None;
        }
        let changed = source.written.abs_diff(self.latest.unwrap_or_default().written);
        let (phase, size, event) = match self.phase {
            Phase::Ready(_) => {
                let size = self.size_of_initial_copy(source);
                (Phase::InitialCopy, size, Some(VmEvent::InitialCopyStarted(bytes_of(size))))
            }
            Phase::NeedsResync => return Some(self.start_resync(now)),
            Phase::Comparing(_) => {
                let differing = changed.min(amount_of(self.disks.size));
                let event = VmEvent::ResyncCompared(bytes_of(differing));
                (Phase::SendingDifferences, self.size_on_wire(differing), Some(event))
            }
            Phase::Replicating | Phase::InitialCopy | Phase::SendingDifferences => {
                (self.phase, self.size_on_wire(changed), None)
            }
        };
        (self.phase, self.next_cycle) = (phase, now + self.settings.interval);
        self.parcel = Some(Parcel { moment: source, closed: now, size, left: size });
        event
    }

    fn size_on_wire(&self, data: Amount) -> Amount {
        if self.settings.is_compressed { data * COMPRESSED_PERCENT / 100 } else { data }
    }

    /// Only what the disks hold is sent (facts: replication H20).
    fn size_of_initial_copy(&self, source: Moment) -> Amount {
        let Disks { size, data, padding, .. } = self.disks;
        let sent_as_is = if self.settings.is_compressed { data } else { data + padding };
        let held = amount_of(sent_as_is) + source.written.saturating_sub(self.written_before);
        self.size_on_wire(held.min(amount_of(size)))
    }

    pub(super) fn start_resync(&mut self, now: SimTime) -> VmEvent {
        let takes = time_for(amount_of(self.disks.size), COMPARE_RATE).unwrap_or_default();
        self.phase = Phase::Comparing(now + takes.max(SimDuration::from_secs(1)));
        (self.parcel, self.failure, self.paused_at) = (None, None, None);
        VmEvent::ResyncStarted
    }

    /// Fails the work in hand if the receiver cannot take it. Only the first failure in a row is logged.
    fn fail(&mut self, now: SimTime, retry: Option<SimTime>) -> Option<VmEvent> {
        let has_work = self.parcel.is_some() || self.is_resynchronizing();
        if !has_work || !self.may_try(now) || self.reach() == Reach::Open {
            return None;
        }
        self.drop_log(now);
        self.statistics = self.statistics(now).with_error();
        let retry = retry.filter(|_| self.reach() == Reach::Unreachable);
        let is_news = self.failure.replace(Failure(retry)).is_none() || retry.is_none();
        is_news.then_some(VmEvent::SendFailed { is_retried: retry.is_some() })
    }

    fn next_work(&self, now: SimTime) -> Option<SimTime> {
        self.failure.map_or_else(|| self.due_time(now), |Failure(retry)| retry).filter(|_| self.can_act())
    }

    /// When the next piece of work begins; `None` while one is under way.
    fn due_time(&self, now: SimTime) -> Option<SimTime> {
        match self.phase {
            _ if self.parcel.is_some() || self.preparation == Some(Preparation::Done) => None,
            Phase::Ready(start) => start,
            Phase::Replicating => Some(self.next_cycle),
            Phase::NeedsResync if self.settings.resyncs_automatically && self.reach() == Reach::Open => {
                Some(self.next_resync_time(now.max(self.next_cycle)))
            }
            Phase::Comparing(until) if self.reach() == Reach::Open => Some(until),
            Phase::NeedsResync | Phase::Comparing(_) | Phase::InitialCopy | Phase::SendingDifferences => None,
        }
    }

    /// The first time in the window, from `earliest` on.
    fn next_resync_time(&self, earliest: SimTime) -> SimTime {
        let (opens, closes) = self.settings.resync_window;
        let is_inside = time_until(earliest, closes) <= time_until(earliest, opens);
        if is_inside { earliest } else { self.next_window(earliest) }
    }

    pub(super) fn next_window(&self, now: SimTime) -> SimTime {
        now + time_until(now, self.settings.resync_window.0)
    }

    /// Facts: replication H11.
    fn record_arrival(&mut self, moment: Moment, arrival: Arrival) {
        self.latest = Some(moment);
        if self.arrivals.len() == ARRIVALS_KEPT {
            self.arrivals.remove(0);
        }
        self.arrivals.push(arrival);
        let is_older =
            |point: &RecoveryPoint, hours: u32| moment.time.since(point.moment.time) >= HOUR * hours.into();
        if self.settings.history > 0 && self.history.last().is_none_or(|it| is_older(it, 1)) {
            let (hours, last) =
                (self.settings.snapshot_hours, self.history.iter().rfind(|it| it.is_application_consistent));
            let is_application_consistent = hours > 0 && last.is_none_or(|it| is_older(it, hours));
            self.history.push(RecoveryPoint { moment, is_application_consistent });
        }
        self.history.drain(..self.history.len().saturating_sub(self.settings.history as usize));
    }
}

/// The time until the clock next shows this time of day; a whole day if it does so now. A run begins at midnight.
fn time_until(now: SimTime, time_of_day: SimDuration) -> SimDuration {
    let day = DAY.as_nanos();
    SimDuration::from_nanos(day - (now.as_nanos() + day - time_of_day.as_nanos()) % day)
}
