use lab_cluster::GroupState;
use lab_kernel::{EventId, SimDuration, SimTime};
use lab_units::HostId;

use super::{Cause, Reason, Span};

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
    pub(super) fn reason(&self) -> Option<Reason> {
        self.0.last().filter(|span| span.until == SimTime::MAX).map(|span| span.reason)
    }

    pub(super) fn cause(&self) -> Option<Cause> {
        self.reason().map(Reason::cause)
    }

    pub(super) fn last(&self) -> Option<&Span> {
        self.0.last()
    }

    pub(super) fn begin(&mut self, reason: Reason, at: Moment) {
        if self.reason() != Some(reason) {
            self.add(reason, at, SimTime::MAX);
        }
    }

    /// Begins a span whose end is known.
    pub(super) fn add(&mut self, reason: Reason, at: Moment, until: SimTime) {
        // A span that replaces another in its first instant inherits the event, because that event is the one about the
        // VM.
        let replaced = self.0.last().filter(|span| span.from == at.time && span.until == SimTime::MAX);
        let event = replaced.map_or(at.event, |span| span.event);
        self.end(at.time);
        self.0.push(Span { cause: reason.cause(), reason, event, from: at.time, until });
    }

    pub(super) fn end(&mut self, time: SimTime) {
        if let Some(span) = self.0.last_mut() {
            span.until = span.until.min(time);
        }
    }

    /// A live migration serves no users while the VM waits for its disk.
    pub(super) fn drop_migration_since(&mut self, time: SimTime) {
        let is_migration = |span: &Span| matches!(span.reason, Reason::Copying | Reason::LastCopy);
        while self.0.pop_if(|span| is_migration(span) && time <= span.from).is_some() {}
        if self.0.last().is_some_and(is_migration) {
            self.end(time);
        }
    }

    /// Changes the reason of the open span, from its start.
    pub(super) fn correct(&mut self, reason: Reason) {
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
    pub(super) began: SimTime,
    /// What Hyper-V and the cluster do with the VM.
    pub(super) state: Timeline,
    /// Boots and network cuts count only while the VM runs.
    pub(super) boots: Timeline,
    pub(super) cuts: Timeline,
    /// The host on which it last started. A stale copy that ends on another host causes no downtime.
    pub(super) on: Option<HostId>,
    /// The host on which it last stopped.
    pub(super) last: Option<HostId>,
    /// Windows inside it began to shut down while the VM went on running.
    pub(super) shutdown: Option<Moment>,
}

impl Account {
    pub(super) fn new(began: SimTime) -> Self {
        Self {
            began,
            state: Timeline::default(),
            boots: Timeline::default(),
            cuts: Timeline::default(),
            on: None,
            last: None,
            shutdown: None,
        }
    }

    pub(super) fn was_on(&self, host: HostId) -> bool {
        self.last == Some(host)
    }

    pub(super) fn has_span_after(&self, time: SimTime) -> bool {
        [&self.state, &self.boots, &self.cuts]
            .into_iter()
            .filter_map(Timeline::last)
            .any(|it| it.until > time)
    }

    /// True if the VM does not run, or is paused.
    pub(super) fn is_down(&self) -> bool {
        self.state.reason().is_some_and(|reason| reason != Reason::Copying)
    }

    /// The order covers the time spent saving. If the VM was down already, nobody waits for it any longer, but missing
    /// storage stays the reason while it lasts.
    pub(super) fn on_stopped_on_order(&mut self, reason: Reason, at: Moment) {
        if self.is_leaving() {
            self.state.correct(reason);
        } else if !self.runs() && !matches!(self.state.reason(), Some(Reason::Ordered | Reason::NoDisk)) {
            self.state.begin(reason, at);
        }
    }

    /// The cluster has changed the state of its role by itself.
    pub(super) fn on_role_state(&mut self, state: GroupState, at: Moment) {
        use Reason::{Failed, Isolated, NodeLost, NotPlaced, Unnoticed};
        let waits = matches!(
            self.state.cause(),
            Some(Cause::Detection | Cause::Waiting | Cause::QuorumLost | Cause::NoCluster)
        );
        match (state, self.state.reason()) {
            (GroupState::OnlinePending, _) if waits => self.state.begin(Reason::Restart, at),
            (GroupState::Failed, _) if self.is_leaving() && self.on.is_none() => self.state.begin(Failed, at),
            (GroupState::Failed, Some(Unnoticed)) => self.state.begin(Failed, at),
            (GroupState::Offline, _) if self.is_leaving() => self.state.correct(Reason::NodeStopped),
            (GroupState::Offline, Some(NodeLost | Isolated | Unnoticed | NotPlaced | Failed)) => {
                self.state.begin(Reason::LeftOffline, at)
            }
            _ => (),
        }
    }

    /// True even if its guest does not answer.
    pub(super) fn runs(&self) -> bool {
        matches!(self.state.reason(), None | Some(Reason::Copying | Reason::Hung | Reason::Paused))
    }

    /// True if it was stopped in an orderly way, and only later events will show whether for a move.
    pub(super) fn is_leaving(&self) -> bool {
        matches!(self.state.reason(), Some(Reason::SavedToMove | Reason::StoppedToMove))
    }

    /// Why its users are not served at `now`.
    pub(super) fn reason_at(&self, now: SimTime) -> Option<Reason> {
        let stopped = self.state.reason().filter(|_| self.is_down());
        stopped.or(self.boots.reason_at(now)).or(self.cuts.reason())
    }

    /// The most severe reason for each moment.
    pub(super) fn spans_at(&self, now: SimTime) -> Vec<Span> {
        let is_copy = |span: &Span| span.reason == Reason::Copying;
        let stops = self.state.spans_at(now).filter(|span| !is_copy(span)).collect();
        let spans = fill_gaps(stops, self.boots.spans_at(now));
        let spans = fill_gaps(spans, self.cuts.spans_at(now));
        fill_gaps(spans, self.state.spans_at(now).filter(is_copy))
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
