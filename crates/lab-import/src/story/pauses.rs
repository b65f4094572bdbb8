//! Paused nodes. Such a node stays a member, but takes no roles (facts: membership), and from 2022 on a drain also
//! takes its drives out of service (facts: s2d M2).

use super::node_causes::NOT_DRAINED;
use super::*;
use crate::events::ABOUT_NODE;

pub(super) struct Pause<'a> {
    pub(super) start: &'a Entry<'a>,
    pub(super) node: &'a str,
    drained: Option<&'a Entry<'a>>,
    /// The first report of a failed drain. A second drain may have succeeded.
    failed: Option<&'a Entry<'a>>,
    /// Its resume or eviction, or else the next role that it took.
    end: Option<&'a Entry<'a>>,
}

/// A node that is evicted and added again is no longer paused.
pub(super) const ENDS: &[FactKind] = &[NodeResumed, NodeEvicted];
const STILL_PAUSED: &str = "was drained, and was still paused at the storage fault";

pub(super) fn all<'a>(entries: &'a [Entry<'a>]) -> Vec<Pause<'a>> {
    let mut pauses: Vec<Pause<'a>> = Vec::new();
    // A drain that fails at once may be logged before its pause.
    let mut early: Option<&Entry<'_>> = None;
    for entry in entries {
        let about = entry.about.as_deref().filter(|_| entry.is(ABOUT_NODE) || entry.is(DrainFailed));
        let Some(node) = about.or(entry.to.as_deref()) else { continue };

        let is_open = |it: &Pause<'_>| it.end.is_none() || entry.is(NodeResumed) && it.ended_unseen();
        match (entry.says, pauses.iter_mut().rfind(|it| it.node == node).filter(|it| is_open(it))) {
            (NodeDrained, Some(open)) => open.drained = Some(entry),
            (DrainFailed, Some(open)) => _ = open.failed.get_or_insert(entry),
            (DrainFailed, None) => early = Some(entry),
            (says, Some(open)) if ENDS.contains(&says) => open.end = Some(entry),
            // The resume is in the log of only one node, which may be missing.
            (_, Some(open))
                if open.drained.or(open.failed).is_some_and(|it| it.at < entry.at)
                    && taker(entry).is_some() =>
            {
                open.end = Some(entry)
            }
            (NodePaused | NodeDraining, None) => {
                let failed = early.filter(|it| it.is_about(node) && entry.at <= it.at.plus(1));
                pauses.push(Pause { start: entry, node, drained: None, failed, end: None })
            }
            _ => (),
        }
    }
    pauses
}

/// The node to which a role moves. A paused one still takes the core groups, and disks that nobody else can.
pub(super) fn taker<'a>(entry: &'a Entry<'a>) -> Option<&'a str> {
    let is_role = |name: &String| !Inventory::is_built_in_name(name) && !Inventory::is_disk_name(name);
    let moves = entry.is([RoleMoving, RoleTaken]) && entry.from != entry.to;
    entry.to.as_deref().filter(|_| moves && entry.about.as_ref().is_some_and(is_role))
}

/// The question that a pause without an end leaves open, if the log of a node is missing.
pub(super) fn unseen_resume(timeline: &Timeline<'_>) -> Option<String> {
    let node = timeline.pauses.iter().find(|it| !timeline.has_all_logs() && !it.is_certain(timeline))?.node;
    Some(format!(
        "Whether and when {node} was resumed. That may be only in the log of a node that is missing here."
    ))
}

impl Pause<'_> {
    pub(super) fn lasts_at(&self, at: Time) -> bool {
        self.start.at <= at && self.end.is_none_or(|end| at <= end.at)
    }

    /// Whether it cannot have ended earlier, in a log that is missing.
    pub(super) fn is_certain(&self, timeline: &Timeline<'_>) -> bool {
        self.has_logged_end()
            || self.end.is_none() && (timeline.has_all_logs() || self.is_in_inventory(timeline))
    }

    /// Whether the inventory shows the node as paused, and no later incident has another pause or a resume.
    fn is_in_inventory(&self, timeline: &Timeline<'_>) -> bool {
        let end = timeline.all.last().map_or(self.start.at, |it| it.at);
        let later = timeline.findings.events.iter().rev().take_while(|it| end < it.at);
        let changes = later.of([NodePaused, NodeResumed]);
        timeline.is_listed_as(self.node, "Paused")
            && !changes.flat_map(|it| &it.about).any(|node| self.start.is_about(node))
    }

    fn has_logged_end(&self) -> bool {
        self.end.is_some() && !self.ended_unseen()
    }

    pub(super) fn is_drained(&self) -> bool {
        self.drained.is_some()
    }

    /// The logged resume after a complete drain.
    pub(super) fn end_of_drain(&self) -> Option<Time> {
        self.end.filter(|it| self.is_drained() && it.is(NodeResumed)).map(|it| it.at)
    }

    pub(super) fn has_failed_drain(&self) -> bool {
        self.failed.is_some() && self.drained.is_none()
    }

    /// The loss of another node during a drain that failed. The move to a dead node fails before that node is removed.
    pub(super) fn loss_in_failed_drain<'l>(&self, timeline: &'l Timeline<'l>) -> Option<&'l Absence> {
        let failed = self.failed.filter(|_| self.has_failed_drain())?;
        let mut lost = timeline.lost().filter(|it| !self.start.is_about(&it.node));
        lost.find(|it| self.lasts_at(it.at) && it.at <= failed.at.plus(DETECTION))
    }

    pub(super) fn covers(&self, absence: &Absence) -> bool {
        self.start.is_about(&absence.node) && self.lasts_at(absence.at)
    }

    /// Only a role that the node took shows the end, which may have come long before.
    fn ended_unseen(&self) -> bool {
        self.end.is_some_and(|it| !it.is(ENDS))
    }

    /// Whether it lasted until this exit. A node that took over the roles of the lost one had been resumed.
    fn overlaps(&self, exit: &Absence) -> bool {
        let takes_over = |end: &Entry<'_>| end.from.as_ref() == Some(&exit.node) && exit.covers(end.at);
        self.lasts_at(exit.at) && !(self.ended_unseen() && self.end.is_some_and(takes_over))
    }

    /// A drain that failed leaves its node paused too. That matters only if the other node is lost afterwards.
    fn has_drain_at(&self, exit: &Absence) -> bool {
        self.is_drained() || exit.exit != Exit::InOrder && self.failed.is_some_and(|it| it.at < exit.at)
    }

    fn facts(&self) -> impl Iterator<Item = usize> {
        [Some(self.start), self.drained.or(self.failed), self.end]
            .into_iter()
            .flatten()
            .map(|entry| entry.index)
    }

    pub(super) fn claim(&self, timeline: &Timeline<'_>) -> Claim {
        // The cluster also calls a drain complete once the roles of a lost node have failed over, or have left it
        // just after its return.
        let end = |drained: &Entry<'_>| {
            let mut losses = timeline.lost().filter(|it| self.covers(it));
            if losses.any(|it| it.at <= drained.at && !it.misses(drained.at)) {
                ", and was lost before its drain was complete".to_owned()
            } else {
                format!(", and its drain was complete{}", drained.at.clause())
            }
        };
        let drained = self
            .drained
            .map(end)
            .or(self.failed.map(|it| format!(", and its drain failed{}", it.at.clause())))
            .unwrap_or_default();
        let how = |end: &Entry<'_>| match end.says {
            NodeResumed => "was resumed",
            NodeEvicted => "was evicted",
            _ => "took a role again",
        };
        let ended = self.end.map(|it| format!(" It {}{}.", how(it), it.at.clause())).unwrap_or_default();
        let sentence = format!("{} was paused{}{drained}.{ended}", self.node, self.start.at.clause());
        Claim::new(Shown, sentence, self.facts())
    }

    /// For a night in which nothing else happened. It lasts until the roles are back.
    pub(super) fn drain(&self, timeline: &Timeline<'_>) -> Option<Cause> {
        let refilled = |end: &Entry<'_>| {
            let last = timeline.around(end.at, 0, QUIET / 6).rfind(|it| it.to.as_deref() == Some(self.node));
            last.map_or(end.at, |it| it.at)
        };
        let cause = self.new_cause(Shown, format!("{} was drained.", self.node));
        self.drained.map(|_| Cause { until: self.end.map(refilled), ..cause })
    }

    /// If another node left before this one's own exit, the drain matters more than that exit.
    pub(super) fn before(&self, own: &Absence, timeline: &Timeline<'_>) -> Option<Claim> {
        let other = timeline.left.iter().find(|it| self.overlaps(it)).filter(|it| it.node != own.node)?;
        // Nodes that are stopped together leave within seconds.
        let margin = if other.exit == Exit::InOrder { 5 } else { 0 };
        (self.has_drain_at(other) && self.covers(own) && other.at.plus(margin) < own.at)
            .then(|| self.overlap(other))
    }

    /// The same if the storage failed before that exit, which it returns. A drain can take the drives of a node away
    /// (facts: s2d M2).
    pub(super) fn precede_storage_fault<'t>(
        &self,
        timeline: &'t Timeline<'t>,
        causes: &mut [Cause],
    ) -> Option<&'t Absence> {
        let [work, fault, ..] = causes else { return None };
        let is_own = work.is_work() && work.on == [self.node] && self.lasts_at(work.from);
        self.drained.filter(|it| is_own && it.at <= fault.from && fault.root_cause.is_storage_cause())?;
        let exit = timeline
            .left
            .iter()
            .find(|it| self.covers(it))
            .filter(|it| fault.from.plus(EPISODE / 2) < it.at)?;
        let claim = Claim::new(work.claim.confidence, format!("{} {STILL_PAUSED}.", self.node), []);
        work.claim = Claim {
            facts: work.claim.facts.clone(),
            ..claim.and(&format!("It left only{}.", exit.at.clause()))
        };
        Some(exit)
    }

    /// A drain is a cause if another node left meanwhile. One that leads to its own node's exit is part of that cause.
    pub(super) fn cause(&self, timeline: &Timeline<'_>) -> Option<Cause> {
        if timeline.left.iter().any(|it| self.covers(it)) {
            return None;
        }
        if let Some(lost) = self.loss_in_failed_drain(timeline) {
            let sentence = format!("{} {NOT_DRAINED}; {} was lost during that drain.", self.node, lost.node);
            let cause = self.new_cause(Shown, sentence);
            return Some(Cause { claim: cause.claim.naming([&lost.node]), ..cause });
        }
        let other = timeline.left.iter().find(|it| self.has_drain_at(it) && self.overlaps(it));
        other.map(|it| self.with_claim(self.overlap(it))).or_else(|| self.cause_of_lost_volume(timeline))
    }

    /// The pause may also be a cause if a drive took a volume down meanwhile (facts: s2d M2).
    fn cause_of_lost_volume(&self, timeline: &Timeline<'_>) -> Option<Cause> {
        let drained = self.drained?;
        let loss =
            timeline.of_kinds(CsvLost).next().filter(|it| drained.at <= it.at && self.lasts_at(it.at))?;
        timeline.around(loss.at, EPISODE, 1).any(|it| it.is_of_drive()).then(|| {
            self.new_cause(Likely, format!("{} {STILL_PAUSED}.", self.node))
                .and("From 2022 on, a drain takes a node's drives out of use.")
        })
    }

    /// Without a line about its end, the pause may have ended in a log that is missing.
    fn overlap(&self, other: &Absence) -> Claim {
        let state = match self.drained.or(self.failed).filter(|it| it.at <= other.at) {
            Some(_) if self.is_drained() => "was drained, and was still paused",
            Some(_) => &format!("{NOT_DRAINED}, and was still paused"),
            None => "was being drained",
        };
        let sentence = format!("{} {state} when {} left.", self.node, other.node);
        Claim::new(Confidence::shown_if(self.has_logged_end()), sentence, self.facts()).naming([&other.node])
    }

    pub(super) fn new_cause(&self, confidence: Confidence, sentence: String) -> Cause {
        self.with_claim(Claim::new(confidence, sentence, self.facts()))
    }

    fn with_claim(&self, claim: Claim) -> Cause {
        let cause = Cause::new(RootCause::Planned, vec![self.node.to_owned()], self.start.at, claim);
        Cause { until: self.end.map(|it| it.at), ..cause }
    }
}
