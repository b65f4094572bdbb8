//! Decides which cause comes first, and what planned work had to do with a failure (facts: import §5).

use super::copies::Overlap;
use super::layers::is_bridged;
use super::quorum::last_to_leave;
use super::targets::{Stranding, has_failure_at};
use super::*;

pub(super) fn arrange(
    timeline: &Timeline<'_>,
    strandings: &[Stranding<'_>],
    mut causes: Vec<Cause>,
) -> Vec<Cause> {
    let stranded = strandings.first().map(|it| it.exit.at);
    let known = causes.clone();
    let night = Night::new(timeline, &known, stranded);
    causes.sort_by_cached_key(|it| (night.is_aside(it), it.from));
    let mut unlinked = 0..0;
    if let Some(why) = causes.first().and_then(|it| copies::why_drive_is_secondary(timeline, it, known.len()))
    {
        causes[0].claim.note(&why);
        causes.rotate_left(1);
    }
    // The work whose sentence already says when its node left.
    let mut dated = put_failed_drain_first(timeline, &mut causes);
    if let Some((from, to)) = Overlap::find(timeline, &causes).and_then(|it| it.blame(&mut causes)) {
        causes[to..=from].rotate_right(1);
    } else if stranded.is_none() {
        // A fault comes before planned work, unless the files link that work to the harm.
        let at = causes.iter().take_while(|it| it.is_work()).count();
        let fault = causes.get(at).filter(|it| at > 0 && it.from.is_known());
        if fault.is_some_and(|fault| !did_work_contribute(timeline, &causes[..at], fault)) {
            causes[..=at].rotate_right(1);
            unlinked = 1..at + 1;
        }
        dated = dated.or_else(|| {
            timeline.pauses.iter().find_map(|it| it.precede_storage_fault(timeline, &mut causes))
        });
    }
    let drain = copies::recent_drain(timeline, &causes);
    let Some(first) = drain.as_ref().or(causes.first()).cloned() else { return causes };
    for (place, work) in causes.iter_mut().enumerate().filter(|it| it.1.is_work()) {
        let is_unlinked = unlinked.contains(&place) && work.from <= first.from;
        let links = night.links(work, &first, is_unlinked);
        for link in links.iter().filter(|it| !matches!(it, Link::LeftLater(exit) if Some(*exit) == dated)) {
            work.is_unrelated |= link.rules_out(work, &first)
                && !work.claim.facts.iter().any(|it| first.claim.facts.contains(it));
            work.claim.note(&link.sentence(work));
        }
    }
    causes.splice(..0, drain);
    for stranding in strandings {
        if let Some(own) = copies::cause_of(stranding.exit, &causes) {
            causes[own].claim.note(&stranding.sentence(false));
            causes[own].is_unrelated = false;
        }
    }
    causes
}

/// A drain that failed comes before the exit that followed it, although that work began with the drain. Returns that exit.
fn put_failed_drain_first<'a>(timeline: &'a Timeline<'a>, causes: &mut [Cause]) -> Option<&'a Absence> {
    let [work, failure, ..] = causes else { return None };
    (work.is_work() && failure.root_cause == RootCause::MoveFailed).then_some(())?;
    let exit = timeline.exit_after(work).filter(|it| failure.from.plus(EPISODE) < it.at)?;
    work.claim.note(&format!("It left{}, after the failed move.", exit.at.clause()));
    std::mem::swap(work, failure);
    Some(exit)
}

/// What planned work had to do with the faults.
enum Link<'a> {
    Unknown,
    /// The work may still have mattered: the logs do not always show a pause, or a repair of the storage.
    BackBefore {
        is_paused: bool,
    },
    /// Its node was still a member when the first fault began.
    LeftLater(&'a Absence),
    StoppedCluster,
    /// The work began after the last harm, while these nodes were still lost. It stays listed, because a replay needs it.
    Later(Vec<&'a String>),
}

impl Link<'_> {
    fn rules_out(&self, work: &Cause, first: &Cause) -> bool {
        match self {
            Link::Unknown | Link::Later(_) => true,
            // Work that began with the first cause, as in a stop of the cluster, shares its blame.
            Link::BackBefore { is_paused } => !is_paused && (!first.is_work() || work.from < first.from),
            Link::LeftLater(_) | Link::StoppedCluster => false,
        }
    }

    fn sentence(&self, work: &Cause) -> String {
        match self {
            Link::Unknown => "The files do not show whether that work contributed to the failure.".to_owned(),
            Link::BackBefore { is_paused } => {
                let verb = if work.on.len() > 1 { "were" } else { "was" };
                let but = if *is_paused { ", but still paused" } else { "" };
                format!("{} {verb} back before the failure began{but}.", listed(&work.on, "It"))
            }
            Link::LeftLater(exit) => format!(
                "That work began before the failure, but {} left only{}.",
                exit.node,
                exit.at.clause()
            ),
            Link::StoppedCluster => "Probably no node ran after that, so every role stopped.".to_owned(),
            Link::Later(lost) => {
                let but =
                    few(lost.iter().copied()).map(|who| format!(", but the cluster was still without {who}"));
                format!("This began after the failure and did not cause it{}.", but.unwrap_or_default())
            }
        }
    }
}

/// The causes of an incident, and the times by which each is judged.
struct Night<'a> {
    timeline: &'a Timeline<'a>,
    causes: &'a [Cause],
    /// The first exit that left roles without a node.
    stranded: Option<Time>,
    /// The first loss of a node or a volume. The incident is named after it, so the first cause must be a cause of that.
    worst: Option<Time>,
    /// The same, or else the first role or drain that was given up.
    harm: Option<Time>,
    /// For how many seconds after its end planned work may still do harm. A node that is back takes roles at once, and an
    /// updating run drains the next one just then.
    settling: i64,
}

impl<'a> Night<'a> {
    fn new(timeline: &'a Timeline<'a>, causes: &'a [Cause], stranded: Option<Time>) -> Self {
        let worst = timeline.of_kinds(CsvLost).map(|it| it.at).chain(timeline.lost().map(|it| it.at)).min();
        let harm =
            worst.or(timeline.of_kinds([RoleGivenUp, DrainFailed]).map(|it| it.at).chain(stranded).min());
        let settling = if causes.iter().all(|it| it.root_cause.is_of_work()) { 0 } else { EPISODE };
        Night { timeline, causes, stranded, worst, harm, settling }
    }

    fn first_of(&self, kind: RootCause) -> Option<Time> {
        self.causes.iter().filter(|it| it.root_cause == kind).map(|it| it.from).min()
    }

    fn faults(&self) -> impl Iterator<Item = &Cause> {
        self.causes.iter().filter(|it| !it.is_work())
    }

    /// Causes come by time, but those that did not bring the harm about come last.
    fn is_aside(&self, cause: &Cause) -> bool {
        let Night { timeline, worst, harm, .. } = *self;
        let failed_role = self.first_of(RootCause::RoleFailed);
        let precedes_harm =
            |at: Time, margin| harm.or(failed_role).is_some_and(|harm| at.plus(margin) < harm);
        let margin = if cause.is_work() { self.time_to_settle(cause) } else { QUIET / 6 };
        cause.until.is_some_and(|until| precedes_harm(until, margin))
            || match cause.root_cause {
                // Work shares the blame for a lost node only if the quorum or a volume went too.
                RootCause::Planned => {
                    self.faults().any(|fault| timeline.lost().any(|it| fault.on.contains(&it.node)))
                        && timeline.losses.iter().all(|it| it.others_kept() == Some(true))
                        && !timeline.has(CsvLost)
                }
                // A failed move leaves nothing broken, unless its node stays half drained.
                RootCause::MoveFailed => worst.is_some_and(|worst| {
                    timeline.cited(&cause.claim).all(|it| precedes_harm(it.at, margin))
                        && (!timeline.nodes().any(|node| timeline.is_paused(node, worst))
                            || timeline.of_kinds(NodeDrained).any(|it| cause.from < it.at && it.at < worst))
                }),
                // Redirection bridged a lost path until the disks were lost.
                RootCause::StoragePath => {
                    let outage = self.first_of(RootCause::StorageDown);
                    outage.is_some_and(|at| cause.from < at && harm.is_none_or(|harm| at <= harm))
                        && timeline.cites(cause, CsvRedirected)
                }
                // A witness matters only to the quorum.
                RootCause::WitnessLost if timeline.losses.is_empty() && !timeline.has(KEPT_OUT) => {
                    precedes_harm(cause.from, margin)
                        || failed_role.is_some_and(|at| is_within(at, cause.from, DETECTION))
                }
                // A role takes no node down, unless a resource hangs for 20 minutes: the cluster then stops the host.
                RootCause::RoleFailed if !timeline.cites(cause, ResourceHung) => {
                    // A role may be the first to notice the loss of its storage.
                    let is_victim = self.faults().any(|it| it.root_cause.is_storage_cause())
                        && timeline.cited(&cause.claim).any(reasons::blames_storage);
                    timeline
                        .lost()
                        .next()
                        .is_some_and(|it| Some(it.at) == harm && cause.from.plus(QUIET / 3) < it.at)
                        || worst.is_some() && (is_victim || is_internal_failure(timeline, cause))
                        || harm.is_some_and(|harm| is_back_before(timeline, cause, harm.plus(-EPISODE)))
                }
                _ => false,
            }
    }

    /// Work has settled once that on the next node is under way, unless it has left its own node paused.
    fn time_to_settle(&self, work: &Cause) -> i64 {
        let has_settled = self.harm.is_some_and(|at| {
            let mut turns = self
                .causes
                .iter()
                .filter(|it| it.is_work() && it.from <= at && it.until.is_none_or(|until| at <= until));
            turns.any(|next| work.from.plus(EPISODE / 2) < next.from)
                && work.on.iter().all(|node| self.timeline.pause_of(node, at).is_none())
        });
        if has_settled { 0 } else { self.settling }
    }

    fn links(&self, work: &Cause, first: &Cause, is_unlinked: bool) -> Vec<Link<'a>> {
        let unknown = (is_unlinked || self.is_between_faults(work, first)).then_some(Link::Unknown);
        [unknown, self.link_to_first_fault(work), self.link_after_harm(work)].into_iter().flatten().collect()
    }

    /// Work that began between two faults is no cause if no node was lost, and nothing came to harm from then on.
    fn is_between_faults(&self, work: &Cause, first: &Cause) -> bool {
        let timeline = self.timeline;
        let mut harms = timeline.since(work.from).filter(|it| is_harm(it) || copies::is_loss(it));
        !first.is_work()
            && first.from.is_known()
            && first.from < work.from
            && self.faults().any(|it| work.from <= it.from)
            && timeline.lost().next().is_none()
            && last_to_leave(timeline).is_none()
            && harms.all(|it| is_bridged(timeline, it))
    }

    fn link_to_first_fault(&self, work: &Cause) -> Option<Link<'a>> {
        let fault = self.faults().map(|it| it.from).min().filter(|it| it.is_known())?;
        let fault = Some(self.stranded.map_or(fault, |it| it.min(fault))).filter(|it| work.from <= *it)?;
        let exit = orderly_exit(self.timeline, work).filter(|it| it.misses(fault));
        if work.until.is_some_and(|until| until.is_known() && until.plus(self.settling) < fault)
            || work.on.len() == 1 && exit.is_some_and(|it| it.at < fault)
        {
            return Some(Link::BackBefore {
                is_paused: work.on.iter().any(|node| self.timeline.is_paused(node, fault)),
            });
        }
        exit.filter(|it| work.from.plus(1) < fault && fault < it.at).map(Link::LeftLater)
    }

    fn link_after_harm(&self, work: &Cause) -> Option<Link<'a>> {
        let (timeline, fault) = (self.timeline, self.faults().map(|it| it.from).max()?);
        harm_times(timeline).chain([fault]).max().filter(|last| last.is_known() && *last < work.from)?;
        let mut exits = timeline.left.iter().filter(|it| work.claim.facts.contains(&it.facts[0]));
        if last_to_leave(timeline).is_some_and(|stop| exits.any(|it| is_within(it.at, stop.at, 5))) {
            return Some(Link::StoppedCluster);
        }
        let lost = timeline.lost().filter(|it| !work.on.contains(&it.node) && it.covers(work.from));
        Some(Link::Later(lost.map(|it| &it.node).collect()))
    }
}

/// Whether the work did harm of its own, or had taken away a vote or a copy that was then missed (facts: s2d M2).
fn did_work_contribute(timeline: &Timeline<'_>, work: &[Cause], fault: &Cause) -> bool {
    let near_exits = |seconds| timeline.orderly().filter(move |it| is_within(it.at, fault.from, seconds));
    // A node that is lost takes its vote and its copies along, however recent its restart.
    let is_lost_again = |it: &Absence| {
        fault.root_cause.stops_node()
            && fault.on.contains(&it.node)
            && it.at < fault.from
            && !it.covers(fault.from)
    };
    let is_out = timeline.orderly().any(|it| !it.misses(fault.from) && !is_lost_again(it));
    let is_paused = timeline.pauses.iter().any(|it| it.lasts_at(fault.from));
    let has_lost_copies = timeline.all.iter().any(copies::is_loss);
    let first_harm = harm_times(timeline).next();
    let lacks_spare = timeline.has([QuorumLostHere, FormFailed, NewerDataElsewhere, CsvLost]);
    first_harm.is_some_and(|it| it.plus(DETECTION) < fault.from)
        || last_to_leave(timeline).is_some_and(|it| it.exit == Exit::InOrder && it.at <= fault.from)
        || !lacks_spare && timeline.orderly().any(|it| has_failure_at(timeline, it))
        || match fault.root_cause {
            RootCause::MoveFailed => true,
            RootCause::RoleFailed if is_internal_failure(timeline, fault) => false,
            RootCause::RoleFailed => near_exits(60).any(|exit| {
                let start = copies::cause_of(exit, work).map_or(exit.at, |own| work[own].from);
                owner_at(timeline, &fault.on, start).is_none_or(|it| reasons::may_be(&it, &exit.node))
            }),
            // A witness matters only to the quorum, so it explains no other harm.
            RootCause::WitnessLost if !timeline.has(QuorumLostHere) => first_harm.is_some(),
            RootCause::StoragePath | RootCause::StorageDown => {
                let mut near = timeline.around(fault.from, EPISODE, 5);
                // The node that left may have carried the I/O of the others.
                timeline.has(CsvLost) && near_exits(DETECTION).next().is_some()
                    || has_lost_copies && (is_out || near.any(|it| it.is_of_drive()))
            }
            _ => is_out && lacks_spare || is_paused && has_lost_copies,
        }
}

fn is_internal_failure(timeline: &Timeline<'_>, failure: &Cause) -> bool {
    timeline.cited(&failure.claim).any(|it| reasons::is_own_fault(timeline, it))
}

/// The node on which a role ran at that time, if its next or its last move shows that.
fn owner_at(timeline: &Timeline<'_>, role: &[String], at: Time) -> Option<String> {
    let moves =
        || timeline.all.iter().filter(|it| it.to.is_some() && role.iter().any(|name| it.is_about(name)));
    let owner = match moves().find(|it| at <= it.at) {
        Some(next) => &next.from,
        None => &moves().next_back()?.to,
    };
    owner.as_ref().map(|it| timeline.canonical_name(it))
}

/// The shutdown or stop of a node that this cause stands for.
pub(super) fn orderly_exit<'a>(timeline: &'a Timeline<'a>, cause: &Cause) -> Option<&'a Absence> {
    let next = timeline.exit_after(cause)?;
    let is_stop = next.exit == Exit::InOrder && timeline.all[next.facts[0]].says != NodeEvicted;
    let is_during = cause.until.is_none_or(|until| next.at <= until);
    // An exit that took a volume down, or a drain that overlaps another exit, has a headline of its own.
    let is_blamed = timeline.cited(&cause.claim).any(copies::is_loss)
        || timeline.pauses.iter().any(|it| it.before(next, timeline).is_some());
    (cause.is_work() && is_stop && is_during && !is_blamed).then_some(next)
}

/// Whether a move, a role, a volume or the quorum failed.
fn is_harm(entry: &Entry<'_>) -> bool {
    entry.is(MOVES) || entry.is(ROLES) && !is_of_witness(entry) || entry.is([CsvLost, QuorumLostHere])
}

fn harm_times(timeline: &Timeline<'_>) -> impl DoubleEndedIterator<Item = Time> {
    timeline.all.iter().filter(|it| is_harm(it)).map(|it| it.at)
}

/// Whether the role of a failure was online again by then.
fn is_back_before(timeline: &Timeline<'_>, failure: &Cause, time: Time) -> bool {
    let last = timeline.cited(&failure.claim).map(|it| it.at).max().unwrap_or(failure.from);
    let mut later = timeline.since(last).take_while(|it| it.at < time);
    later.any(|it| it.is(ResourceOnline) && failure.on.iter().any(|role| it.is_about(role)))
}
