//! One design's run: when its users wait, and when its picture changes.

use lab_cluster::ClusterEvent;
use lab_design::Run;
use lab_kernel::{SimDuration, SimTime};
use lab_view::availability::{Reason, availability};
use lab_view::service::{Downtime, cause_word};
use lab_world::Event;
use lab_world::service::OutageCause;

use super::snapshot::{self, Snapshot};
use super::words::{describe_outage, describe_reason};

/// Changes that follow each other within this time share a chapter.
pub(super) const SHORTEST_CHAPTER: SimDuration = SimDuration::from_millis(200);

/// One run, seen by the users who lost the most.
pub(super) struct Lane {
    /// A phrase that can begin a sentence: `With a witness`.
    pub(super) name: String,
    pub(super) waits: Vec<Wait>,
    /// The last wait does not end by itself.
    pub(super) is_endless: bool,
    /// Commands that this design refused.
    pub(super) refused: usize,
    /// The first is from before the failure.
    pub(super) snapshots: Vec<Snapshot>,
    /// How long a host may be silent before the cluster removes it.
    pub(super) detection_time: SimDuration,
    /// The cluster has let the VMs of a silent host run on.
    pub(super) has_isolated: bool,
}

/// A time in which users get no answer, for one reason.
pub(super) struct Wait {
    pub(super) from: SimDuration,
    pub(super) until: SimDuration,
    pub(super) word: &'static str,
    /// The reason, worded to follow "because".
    pub(super) clause: String,
    /// The cluster delays the failover on purpose, in case the host comes back.
    pub(super) is_grace_period: bool,
    /// The share of the users who wait.
    pub(super) percent: u32,
}

impl Lane {
    pub(super) fn of(name: String, run: &Run) -> Self {
        let mut candidates = service_waits(run);
        if candidates.is_empty() {
            candidates = vm_waits(run);
        }
        let mut waits =
            candidates.into_iter().max_by_key(|waits| total(waits, SimDuration::MAX)).unwrap_or_default();
        let is_endless = waits.last().is_some_and(|wait| run.began + wait.until >= run.session.now());
        // A cause that lasts an instant is only a message on its way between two nodes.
        waits.dedup_by(|next, wait| {
            let is_same = next.from == wait.until
                && (next.word == wait.word || next.until.saturating_sub(next.from) < SHORTEST_CHAPTER);
            wait.until = if is_same { next.until } else { wait.until };
            is_same
        });
        let mut session = run.session.clone();
        let mut events = run.session.log().iter().filter(|record| record.time >= run.began);
        session.seek(run.began);
        Self {
            detection_time: session.world().detection_time(),
            has_isolated: events
                .any(|it| matches!(it.event, Event::Cluster { note: ClusterEvent::NodeIsolated(_), .. })),
            snapshots: snapshot::all(run, session),
            name,
            waits,
            is_endless,
            refused: run.attempts.iter().filter(|it| it.refusal.is_some()).count(),
        }
    }

    pub(super) fn wait_at(&self, time: SimDuration) -> Option<&Wait> {
        self.waits.iter().find(|wait| (wait.from..wait.until).contains(&time))
    }

    /// The times at which something changes for users.
    pub(super) fn changes_for_users(&self) -> impl Iterator<Item = SimDuration> {
        let count = (2 * self.waits.len()).saturating_sub(usize::from(self.is_endless));
        self.waits.iter().flat_map(|wait| [wait.from, wait.until]).take(count)
    }

    /// The times at which anything in the drawing changes.
    pub(super) fn changes(&self) -> impl Iterator<Item = SimDuration> {
        self.changes_for_users().chain(self.snapshots.iter().skip(1).map(|it| it.from))
    }

    pub(super) fn snapshot_at(&self, time: SimDuration) -> &Snapshot {
        &self.snapshots[self.snapshots[1..].partition_point(|it| it.from <= time)]
    }
}

/// How long users have waited by this time.
pub(super) fn total(waits: &[Wait], by: SimDuration) -> SimDuration {
    waits.iter().fold(SimDuration::ZERO, |sum, wait| sum + wait.until.min(by).saturating_sub(wait.from))
}

pub(super) fn since_began(run: &Run, time: SimTime) -> SimDuration {
    time.max(run.began).since(run.began)
}

fn service_waits(run: &Run) -> Vec<Vec<Wait>> {
    let session = &run.session;
    let of_service = |(id, service): (_, &lab_world::service::Service)| {
        let gaps = Downtime::read(id, session.log(), 0, session.now()).gaps.into_iter();
        let gaps = gaps.filter(|gap| gap.until > run.began && gap.outage.cause != OutageCause::Offline);
        let wait = |gap: lab_view::service::Gap| Wait {
            from: since_began(run, gap.from),
            until: since_began(run, gap.until),
            word: cause_word(gap.outage.cause),
            clause: describe_outage(service.spec.name.as_str(), gap.outage),
            is_grace_period: false,
            percent: gap.outage.percent,
        };
        gaps.map(wait).collect()
    };
    session.world().services.iter().map(of_service).collect()
}

fn vm_waits(run: &Run) -> Vec<Vec<Wait>> {
    let session = &run.session;
    let of_vm = |vm: lab_view::availability::AvailabilityView| {
        let spans = vm.spans.iter().filter(|span| span.cause.is_lost() && span.until > run.began);
        let wait = |span: &lab_view::availability::Span| Wait {
            from: since_began(run, span.from),
            until: since_began(run, span.until),
            word: span.cause.word(),
            clause: describe_reason(vm.name.as_str(), span.reason),
            is_grace_period: matches!(span.reason, Reason::NodeLost | Reason::Isolated),
            percent: 100,
        };
        spans.map(wait).collect()
    };
    availability(session.world(), session.log(), session.now()).into_iter().map(of_vm).collect()
}
