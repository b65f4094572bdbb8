//! The downtime in each of several runs, and the chapters in which its cause changes.

use lab_design::Run;
use lab_kernel::{SimDuration, SimTime};
use lab_stage::drawing::Rect;
use lab_view::availability::{Cause, Reason, availability};
use lab_view::mark::Mark;
use lab_view::service::{Downtime, cause_clause, cause_word};
use lab_world::service::OutageCause;

use super::LEAD;
use crate::Reading;
use crate::chapters::Chapter;
use crate::sheet::{Sheet, span};

/// Changes that follow each other within this time share a chapter.
const SHORTEST_CHAPTER: SimDuration = SimDuration::from_millis(200);
const MOST_CHAPTERS: usize = 12;

pub(super) struct Comparison {
    /// The sentence before the failure.
    failure: String,
    pub(super) lanes: Vec<Lane>,
    /// Shortly after the last change. Times are counted from the beginning of the actions.
    pub(super) end: SimDuration,
}

/// One run, seen by the users who lost the most.
pub(super) struct Lane {
    /// A phrase that can begin a sentence: `With a witness`.
    pub(super) name: String,
    pub(super) waits: Vec<Wait>,
    /// The last wait does not end by itself.
    pub(super) is_endless: bool,
    /// Commands that this design refused.
    refused: usize,
}

/// A time in which users get no answer, for one reason.
pub(super) struct Wait {
    pub(super) from: SimDuration,
    pub(super) until: SimDuration,
    pub(super) word: &'static str,
    /// The reason, worded to follow "because".
    clause: String,
    /// The cluster delays the failover on purpose, in case the host comes back.
    is_grace_period: bool,
    /// The share of the users who wait.
    pub(super) percent: u32,
}

impl Lane {
    fn of(name: String, run: &Run) -> Self {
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
        Self {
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
    fn changes(&self) -> impl Iterator<Item = SimDuration> {
        let count = (2 * self.waits.len()).saturating_sub(usize::from(self.is_endless));
        self.waits.iter().flat_map(|wait| [wait.from, wait.until]).take(count)
    }

    fn users(&self) -> &'static str {
        if self.waits.iter().all(|wait| wait.percent < 100) { "some users" } else { "users" }
    }

    fn sentence_at(&self, time: SimDuration) -> String {
        match self.wait_at(time) {
            Some(wait) => format!("{}, {} wait because {}.", self.name, self.users(), wait.clause),
            None => format!("{}, users are served again.", self.name),
        }
    }

    /// Explains why a newer version can take minutes where an older one takes seconds.
    fn grace_period_note(&self) -> &'static str {
        let longest = self.waits.iter().max_by_key(|wait| wait.until.saturating_sub(wait.from));
        if longest.is_some_and(|wait| wait.is_grace_period) {
            ", mostly because this version gives a lost host time to come back before restarting its VMs"
        } else {
            ""
        }
    }

    fn result(&self) -> String {
        let result = match self.waits.last() {
            None => "users never waited".to_owned(),
            Some(last) if self.is_endless => {
                format!("{} are still waiting, because {}", self.users(), last.clause)
            }
            Some(_) => {
                let downtime = span(total(&self.waits, SimDuration::MAX));
                format!("{} waited {downtime}{}", self.users(), self.grace_period_note())
            }
        };
        let refused = match self.refused {
            0 => String::new(),
            count => format!(" ({} could not be repeated)", lab_text::counted(count, "command")),
        };
        format!("{}, {result}{refused}.", self.name)
    }
}

/// How long users have waited by this time.
pub(super) fn total(waits: &[Wait], by: SimDuration) -> SimDuration {
    waits.iter().fold(SimDuration::ZERO, |sum, wait| sum + wait.until.min(by).saturating_sub(wait.from))
}

fn since_began(run: &Run, time: SimTime) -> SimDuration {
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
            clause: format!("{} is down: {}", service.spec.name, cause_clause(gap.outage.cause)),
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

fn describe_reason(vm: &str, reason: Reason) -> String {
    match (reason, reason.cause()) {
        (Reason::NodeLost | Reason::Isolated, _) => {
            "the cluster is waiting for the host to come back".to_owned()
        }
        (_, Cause::Detection) => "the cluster has not noticed the failure yet".to_owned(),
        (_, Cause::Waiting) => format!("no host is allowed to start {vm}"),
        (_, Cause::Restart) => format!("{vm} is starting"),
        (_, Cause::Boot) => format!("Windows is booting in {vm}"),
        (_, Cause::QuorumLost) => "the cluster has lost quorum".to_owned(),
        (_, Cause::NoCluster) => format!("there is no cluster to restart {vm}"),
        (_, Cause::Storage | Cause::Stalled) => format!("the disk of {vm} is not responding"),
        (_, Cause::Unreachable) => format!("{vm} has lost its network"),
        (_, Cause::Blackout | Cause::Brownout) => format!("{vm} is paused"),
        (_, Cause::Planned | Cause::Ordered) => format!("{vm} has been stopped"),
    }
}

impl Comparison {
    pub(super) fn new(failure: String, names: impl IntoIterator<Item = String>, runs: &[Run]) -> Self {
        let lanes: Vec<Lane> = names.into_iter().zip(runs).map(|(name, run)| Lane::of(name, run)).collect();
        let last = lanes.iter().flat_map(Lane::changes).max().unwrap_or(LEAD);
        let watched = runs.iter().map(|run| since_began(run, run.session.now())).min().unwrap_or(last);
        Self { failure, lanes, end: (last + (last / 8).max(SimDuration::from_secs(20))).min(watched) }
    }
}

impl Reading for Comparison {
    fn chapters(&self) -> Vec<Chapter> {
        let mut starts: Vec<SimDuration> = self.lanes.iter().flat_map(Lane::changes).collect();
        lab_units::OrderBy::order_by(&mut starts[..], |time| *time);
        starts.dedup_by(|next, start| next.saturating_sub(*start) < SHORTEST_CHAPTER);
        starts.truncate(MOST_CHAPTERS);
        let ends = starts.iter().copied().skip(1).chain([self.end]);

        let until = starts.first().copied().unwrap_or(self.end);
        let before = Chapter {
            label: "Before".into(),
            sentence: self.failure.clone(),
            mark: Mark::Ok,
            from: SimDuration::ZERO,
            until,
        };
        let during = starts.iter().copied().zip(ends).map(|(from, until)| {
            let settled = (from + SHORTEST_CHAPTER).min(until).saturating_sub(SimDuration::from_nanos(1));
            let changed: Vec<&Lane> = self
                .lanes
                .iter()
                .filter(|lane| lane.changes().any(|time| (from..=settled).contains(&time)))
                .collect();
            let wait = changed.iter().find_map(|lane| lane.wait_at(settled));
            Chapter {
                label: wait.map_or("Served", |wait| wait.word).to_owned(),
                sentence: changed
                    .iter()
                    .take(2)
                    .map(|lane| lane.sentence_at(settled))
                    .collect::<Vec<_>>()
                    .join(" "),
                mark: if wait.is_some() { Mark::Bad } else { Mark::Ok },
                from,
                until,
            }
        });
        let sentence = self.lanes.iter().map(Lane::result).collect::<Vec<_>>().join(" ");
        let result =
            Chapter { label: "Result".into(), sentence, mark: Mark::Ok, from: self.end, until: self.end };
        [before].into_iter().chain(during).chain([result]).collect()
    }

    fn draw(&self, sheet: &mut Sheet, area: Rect, runs: &[Run], _: Option<&dyn Reading>) {
        super::draw::draw(sheet, area, self, runs);
    }

    fn run_names(&self) -> Vec<String> {
        self.lanes.iter().map(|lane| lane.name.clone()).collect()
    }
}
