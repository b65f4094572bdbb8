use lab_kernel::{EventId, SimDuration, SimTime};
use lab_units::VmId;
use lab_world::downtime::VmChange;

use super::{Reason, Span};

/// The event that is being read, and its time.
#[derive(Clone, Copy, Debug)]
pub(super) struct Moment {
    pub(super) time: SimTime,
    pub(super) event: EventId,
}

/// Spans in order and without overlaps. An open one ends at [`SimTime::MAX`].
#[derive(Clone, Debug, Default)]
pub(super) struct Timeline(Vec<Span>);

impl Timeline {
    /// The reason of the open span.
    fn reason(&self) -> Option<Reason> {
        self.0.last().filter(|span| span.until == SimTime::MAX).map(|span| span.reason)
    }

    /// Begins an open span, or ends the current one.
    pub(super) fn set(&mut self, reason: Option<Reason>, at: Moment) {
        match reason {
            Some(reason) => self.add(reason, at, SimTime::MAX),
            None => self.end(at.time),
        }
    }

    /// Begins a span whose end is known.
    fn add(&mut self, reason: Reason, at: Moment, until: SimTime) {
        // A span that replaces another in its first instant inherits the event, because that event is the one about the
        // VM. A live migration is not the reason for the failure that ends it.
        let replaced = self.0.last().filter(|span| span.from == at.time && span.until == SimTime::MAX);
        let replaced = replaced.filter(|span| !matches!(span.reason, Reason::Copying | Reason::LastCopy));
        let event = replaced.map_or(at.event, |span| span.event);
        self.end(at.time);
        self.0.push(Span { cause: reason.cause(), reason, event, from: at.time, until });
    }

    fn end(&mut self, time: SimTime) {
        if let Some(span) = self.0.last_mut() {
            span.until = span.until.min(time);
        }
    }

    /// Changes the reason of the open span, from its start.
    fn correct(&mut self, reason: Reason) {
        if let Some(span) = self.0.last_mut().filter(|span| span.until == SimTime::MAX) {
            (span.cause, span.reason) = (reason.cause(), reason);
        }
    }

    fn reason_at(&self, now: SimTime) -> Option<Reason> {
        self.0.last().filter(|span| now < span.until).map(|span| span.reason)
    }

    pub(super) fn spans_at(&self, now: SimTime) -> impl Iterator<Item = Span> {
        self.0
            .iter()
            .map(move |span| Span { until: span.until.min(now), ..*span })
            .filter(|it| it.from < it.until)
    }
}

#[derive(Clone, Debug)]
pub(super) struct Account {
    pub(super) original: VmId,
    pub(super) began: SimTime,
    /// Since when the users have used their present copy.
    pub(super) moved: SimTime,
    /// What Hyper-V and the cluster do with the VM.
    state: Timeline,
    /// Boots, network cuts and stalls count only while the VM runs.
    boots: Timeline,
    cuts: Timeline,
    stalls: Timeline,
    /// The VM has failed over to this copy, which has not started since.
    pub(super) awaits_takeover: bool,
}

impl Account {
    pub(super) fn new(original: VmId, began: SimTime) -> Self {
        let [state, boots, cuts, stalls] = Default::default();
        Self { original, began, moved: began, state, boots, cuts, stalls, awaits_takeover: false }
    }

    pub(super) fn add(&mut self, change: VmChange, at: Moment) {
        match change {
            VmChange::FirstStart => (),
            VmChange::Reason(reason) => {
                self.awaits_takeover &= reason.is_some();
                self.state.set(reason, at);
            }
            VmChange::Corrected(reason) => self.state.correct(reason),
            VmChange::Boots { until } => self.boots.add(Reason::Boot, at, until),
            VmChange::BootEnds => self.boots.end(at.time),
            VmChange::CutOff(is_cut_off) => self.cuts.set(is_cut_off.then_some(Reason::Unreachable), at),
            VmChange::Stall { is_stalled, since } => {
                self.stalls.set(is_stalled.then_some(Reason::Stalled), Moment { time: since, ..at })
            }
        }
    }

    pub(super) fn await_takeover(&mut self, reason: Reason, at: Moment) {
        self.awaits_takeover = true;
        self.state.set(Some(reason), at);
    }

    /// Takes on the present state of another copy.
    pub(super) fn continue_as(&mut self, copy: &Self, at: Moment) {
        (self.awaits_takeover, self.moved) = (copy.awaits_takeover, at.time);
        self.state.set(copy.state.reason(), at);
        self.cuts.set(copy.cuts.reason(), at);
        self.stalls.set(copy.stalls.reason(), at);
        self.boots.end(at.time);
        if let Some(boot) = copy.boots.0.last().filter(|it| at.time < it.until) {
            self.boots.add(Reason::Boot, Moment { event: boot.event, ..at }, boot.until);
        }
    }

    /// The last stop on request has turned out to be the first step of a planned failover.
    pub(super) fn count_stop_as_planned(&mut self) {
        if let Some(span) = self.state.0.iter_mut().rfind(|it| it.reason == Reason::Ordered) {
            (span.cause, span.reason) = (Reason::StoppedToMove.cause(), Reason::StoppedToMove);
        }
    }

    /// True even while its guest boots, or its users cannot reach it.
    pub(super) fn is_running(&self) -> bool {
        self.state.reason().is_none_or(|reason| reason == Reason::Copying)
    }

    pub(super) fn has_span_after(&self, time: SimTime) -> bool {
        [&self.state, &self.boots, &self.cuts]
            .into_iter()
            .filter_map(|it| it.0.last())
            .any(|it| it.until > time)
    }

    /// Why the VM is down at `now`. A VM that only stalls is not.
    pub(super) fn reason_at(&self, now: SimTime) -> Option<Reason> {
        let stopped = self.state.reason().filter(|reason| *reason != Reason::Copying);
        stopped.or(self.boots.reason_at(now)).or(self.cuts.reason())
    }

    /// The most severe reason for each moment.
    pub(super) fn spans_at(&self, now: SimTime) -> Vec<Span> {
        let spans = self.add_boots_and_network_outages(self.stops_at(now).collect(), now);
        let spans = fill_gaps(spans, self.stalls.spans_at(now));
        fill_gaps(spans, self.state.spans_at(now).filter(|span| span.reason == Reason::Copying))
    }

    /// The spans in which it was down. A stall is part of them only if the VM gave up on its disk in the end.
    pub(super) fn outages_at(&self, now: SimTime) -> Vec<Span> {
        let mut stops: Vec<Span> = Vec::new();
        let lost_disk = self.state.0.iter().filter(|span| span.reason == Reason::NoDisk);
        let timed_out = lost_disk.filter_map(|stop| {
            let stall = self.stalls.0.iter().find(|stall| stall.until == stop.from)?;
            Some(Span { from: stall.from, until: stop.from, ..*stop })
        });
        for span in fill_gaps(self.stops_at(now).collect(), timed_out) {
            match stops
                .last_mut()
                .filter(|it| (it.event, it.reason, it.until) == (span.event, span.reason, span.from))
            {
                Some(last) => last.until = span.until,
                None => stops.push(span),
            }
        }
        self.add_boots_and_network_outages(stops, now)
    }

    fn stops_at(&self, now: SimTime) -> impl Iterator<Item = Span> {
        self.state.spans_at(now).filter(|span| span.reason != Reason::Copying)
    }

    fn add_boots_and_network_outages(&self, stops: Vec<Span>, now: SimTime) -> Vec<Span> {
        fill_gaps(fill_gaps(stops, self.boots.spans_at(now)), self.cuts.spans_at(now))
    }
}

/// Adds the parts of `below` that `above` does not cover.
fn fill_gaps(above: Vec<Span>, below: impl Iterator<Item = Span>) -> Vec<Span> {
    let mut below = below.peekable();
    if below.peek().is_none() {
        return above;
    }
    let (mut all, mut above) = (Vec::new(), above.into_iter().peekable());
    let add_up_to = |all: &mut Vec<Span>, span: Span, until: SimTime| {
        let from = all.last().map_or(span.from, |last| last.until.max(span.from));
        all.extend((from < until).then_some(Span { from, until, ..span }));
    };
    for span in below {
        while let Some(cover) = above.next_if(|cover| cover.from < span.until) {
            add_up_to(&mut all, span, cover.from);
            all.push(cover);
        }
        add_up_to(&mut all, span, span.until);
    }
    all.extend(above);
    all
}

pub(super) fn total<'a>(spans: impl Iterator<Item = &'a Span>) -> SimDuration {
    spans.fold(SimDuration::ZERO, |sum, span| sum + span.until.since(span.from))
}
