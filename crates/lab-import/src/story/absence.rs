//! Finds which nodes were out of the cluster, and when.
//!
//! Each side of a split reports the other as removed. Reports from the side that lost quorum are ignored.

use super::quorum::Loss;
use super::timeline::FATAL;
use super::*;

/// Beside one of these, a service may have stopped by itself.
const ALARMS: &[FactKind] = &[ServiceError, ServiceDisabled, ComponentError];
/// A service that runs this many seconds without a complaint is assumed to have joined. It outlasts an isolation.
const SETTLED: i64 = 300;

/// How a node left, from the least informative account to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Exit {
    /// The others removed it.
    Unexplained,
    /// The others missed its heartbeats.
    Silent,
    /// Its VMs kept running.
    Isolated,
    /// The host restarted without a shutdown.
    Crashed,
    /// Its cluster service ended.
    ServiceEnded,
    /// The node had too few votes.
    QuorumLost,
    /// The node shut down cleanly.
    InOrder,
}

/// One period in which a node was out of the cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Absence {
    pub node: String,
    /// When it left.
    pub at: Time,
    /// When it was back, if the files say.
    pub back: Option<Time>,
    pub exit: Exit,
    /// Set if the node was quarantined, with the end time if the files give it.
    pub quarantine: Option<Option<Time>>,
    /// Indices into the events; never empty.
    pub facts: Vec<usize>,
}

impl Absence {
    /// Whether it ended over a minute before this time, or began over a minute after it. Lines can be logged that late.
    pub(super) fn misses(&self, at: Time) -> bool {
        at.plus(60) < self.at || self.back.is_some_and(|back| back.plus(60) < at)
    }

    fn new(node: &str, entry: &Entry<'_>, exit: Exit) -> Self {
        let facts = vec![entry.index];
        Self { node: node.to_owned(), at: entry.at, back: None, exit, quarantine: None, facts }
    }

    pub(super) fn cited<'a>(&self, timeline: &'a Timeline<'a>) -> impl Iterator<Item = &'a Entry<'a>> {
        self.facts.iter().map(|fact| &timeline.all[*fact])
    }

    /// How it left, in a few words.
    pub fn how(&self) -> String {
        let words = match (self.quarantine, self.exit) {
            (Some(Some(until)), _) => {
                let until = until.spoken();
                return format!(
                    "quarantined until {}",
                    until.split_once(' ').map_or(&*until, |parts| parts.1)
                );
            }
            (Some(None), _) => "quarantined",
            (None, Exit::Unexplained) => "not in this log",
            (None, Exit::Silent) => "heartbeats missed",
            (None, Exit::Isolated) => "isolated",
            (None, Exit::Crashed) => "stopped without a shutdown",
            (None, Exit::ServiceEnded) => "cluster service ended",
            (None, Exit::QuorumLost) => "quorum lost",
            (None, Exit::InOrder) => "shut down cleanly",
        };
        words.to_owned()
    }

    pub(super) fn covers(&self, at: Time) -> bool {
        self.at <= at && self.back.is_none_or(|back| at <= back)
    }

    /// Whether only its next start shows that it had stopped. `at` is then the time of that start.
    pub(super) fn is_unnoticed(&self, timeline: &Timeline<'_>) -> bool {
        timeline.all[self.facts[0]].is_start_after_crash()
    }

    /// Whether the exit counts as orderly only because nobody complained.
    pub(super) fn is_clean_exit_inferred(&self, timeline: &Timeline<'_>) -> bool {
        let is_proof = |it: &Entry<'_>| {
            it.is([ShutdownInOrder, NodeEvicted]) || it.is(ServiceStopped) && was_asked(timeline, it)
        };
        self.exit == Exit::InOrder && !self.cited(timeline).any(is_proof)
    }

    /// Such a drain results from the node's earlier failures, and is not planned work.
    pub(super) fn is_drained_by_quarantine(&self, timeline: &Timeline<'_>) -> bool {
        let before = timeline.left.iter().rfind(|it| it.node == self.node && it.at < self.at);
        self.exit == Exit::InOrder
            && self.quarantine.is_some()
            && before.is_some_and(|it| it.quarantine.is_some())
    }

    /// A quarantine that begins after the exit is not its reason.
    fn why(&self, timeline: &Timeline<'_>) -> String {
        match self.cited(timeline).first_of(NodeQuarantined) {
            None => self.reason(timeline).to_owned(),
            Some(_) if self.is_drained_by_quarantine(timeline) => ": its drain had finished".to_owned(),
            Some(it) if is_within(it.at, self.at, 2) => format!(": it was {}", self.how()),
            Some(it) => format!("{}. Then{} it was {}", self.reason(timeline), it.at.clause(), self.how()),
        }
    }

    fn reason(&self, timeline: &Timeline<'_>) -> &'static str {
        let first = &timeline.all[self.facts[0]];
        match self.exit {
            Exit::Unexplained | Exit::Silent | Exit::Isolated if first.is(ServiceStopped) => {
                ": its cluster service stopped"
            }
            Exit::Unexplained => "",
            Exit::Silent => ": its heartbeats did not arrive",
            Exit::Isolated => ": it was isolated",
            Exit::Crashed => ": it stopped without a shutdown",
            Exit::ServiceEnded if self.late_service_end(timeline).is_some() => ": it did not answer",
            Exit::ServiceEnded => ": its cluster service ended",
            Exit::QuorumLost => ": it lost the quorum",
            Exit::InOrder if first.is(NodeEvicted) => ": it was evicted",
            Exit::InOrder if self.is_clean_exit_inferred(timeline) => "",
            Exit::InOrder => ": it left gracefully",
        }
    }

    fn boot<'a>(&self, timeline: &'a Timeline<'a>) -> Option<&'a Entry<'a>> {
        self.cited(timeline).find(|entry| entry.is_start_after_crash())
    }

    /// The next start of a service that was stopped on purpose. The System log shows no more of a return than this.
    fn restart<'a>(&self, timeline: &'a Timeline<'a>) -> Option<&'a Entry<'a>> {
        let last = &timeline.all[*self.facts.last()?];
        let is_stop = self.exit == Exit::InOrder || self.exit == Exit::Unexplained && last.is(ServiceStopped);
        if !is_stop || last.is(KEPT_OUT) {
            return None;
        }
        timeline.all[last.index..].iter().find(|it| it.is_from(&self.node, ServiceRunning))
    }

    /// Whether the System log, which has no joins, shows that the service started and kept running until this entry.
    fn has_run_until(&self, timeline: &Timeline<'_>, entry: &Entry<'_>) -> bool {
        let is_own = |it: &&Entry<'_>| it.writer == self.node;
        let is_kept_out = |it: &Entry<'_>| it.is(KEPT_OUT) || it.is([NodeQuarantined, ConnectFailed]);
        let since = timeline.all[self.facts[0]..entry.index].iter().rev().filter(is_own);
        let mut run = since.take_while(|it| !is_kept_out(it) && !it.is([ServiceCrashed, ServiceStopped]));
        let start = run.find(|it| it.is(ServiceRunning) && it.id == Some(7036));
        start.is_some_and(|it| it.at.plus(SETTLED) < entry.at)
            && entry.says != NodeQuarantined
            && !timeline.around(entry.at, 2, 2).filter(is_own).any(is_kept_out)
    }

    /// What the System log shows in place of a join: the next start of the service, and the first role that it took.
    fn signs_of_return<'a>(&self, timeline: &'a Timeline<'a>) -> Vec<&'a Entry<'a>> {
        let mut later = timeline.since(self.at.plus(1)).filter(|_| self.back.is_none());
        let start = later.find(|it| it.is_from(&self.node, ServiceRunning));
        let role = later.find(|it| it.is(RoleMoving) && it.to.as_ref() == Some(&self.node));
        start.into_iter().chain(role).collect()
    }

    /// The end of a service that the others had given up well before.
    pub(super) fn late_service_end<'a>(&self, timeline: &'a Timeline<'a>) -> Option<&'a Entry<'a>> {
        let own = self.cited(timeline).find(|it| it.writer == self.node);
        own.filter(|it| it.is([ServiceCrashed, ServiceStopped]) && self.at.plus(15) < it.at)
    }

    pub(super) fn claim(&self, timeline: &Timeline<'_>) -> Claim {
        let (node, at, boot) = (&self.node, self.at.clause(), self.boot(timeline));
        let signs = self.signs_of_return(timeline);
        let last = &timeline.all[self.facts[self.facts.len() - 1]];
        let next = timeline.left.iter().find(|it| it.node == *node && self.at < it.at);
        let back = match self.back {
            Some(back) if next.is_some_and(|it| it.is_drained_by_quarantine(timeline)) => {
                format!("It joined{}, but only to be drained", back.clause())
            }
            Some(back) if boot.is_some_and(|it| it.at == back) => {
                format!("The host was running again{}", back.clause())
            }
            Some(back) if self.restart(timeline).is_some_and(|it| it.at == back) => {
                format!("Its cluster service started again{}", back.clause())
            }
            Some(back) => format!("It was back{}", back.clause()),
            None => match &signs.iter().map(|it| it.at.clause()).collect::<Vec<_>>()[..] {
                [] if timeline.has_later_events() => {
                    "The files show no return during this incident".to_owned()
                }
                [] => "The files do not show its return".to_owned(),
                [start] if last.is(NodeQuarantined) && signs[0].at <= last.at => {
                    format!("Its cluster service started again{start}, but the quarantine kept it out")
                }
                [start] => {
                    format!("Its cluster service started again{start}; no log entry shows when it joined")
                }
                [start, role, ..] => {
                    format!("Its cluster service started again{start}, and it took a role{role}")
                }
            },
        };
        let sentence = if self.is_unnoticed(timeline) {
            format!("{node} had stopped without a shutdown. {back}.")
        } else {
            format!("{node} was out of the cluster{at}{}. {back}.", self.why(timeline))
        };
        let first = &timeline.all[self.facts[0]];
        let is_concluded = first.is(QuorumLostHere) && first.writer != *node || first.is_sudden_start;
        let is_confirmed = self.exit > Exit::Silent || self.back.is_some() || self.quarantine.is_some();
        let facts = self.facts.iter().copied().chain(signs.iter().map(|it| it.index));
        Claim::new(Confidence::shown_if(is_confirmed && !is_concluded), sentence, facts)
    }
}

pub(super) fn all(timeline: &Timeline<'_>) -> Vec<Absence> {
    let mut tracker = Tracker { timeline, left: Vec::new() };
    for entry in timeline.all {
        if tracker.left.len() >= STATEMENTS_MAX {
            break;
        }
        tracker.on_entry(entry);
    }
    for absence in &mut tracker.left {
        absence.back = absence.back.or(absence.boot(timeline).map(|boot| boot.at));
        if let Some(start) = absence.restart(timeline).filter(|_| absence.back.is_none()) {
            absence.back = Some(start.at);
            absence.facts.push(start.index);
        }
    }
    tracker.left.sort_by_key(|absence| absence.at);
    end_overlaps(timeline, &mut tracker.left);
    tracker.left
}

/// A node that leaves again was back before that, although its next stop was taken for a part of the earlier absence.
fn end_overlaps(timeline: &Timeline<'_>, left: &mut [Absence]) {
    for index in 0..left.len() {
        let (absence, later) = left[index..].split_first_mut().expect("the index is in range");
        let next = later.iter().find(|it| it.node == absence.node).map(|it| it.at);
        let Some(next) = next.filter(|next| absence.back.is_some_and(|back| *next < back)) else { continue };
        let mut between = timeline.since(absence.at).take_while(|it| it.at < next);
        if let Some(start) =
            between.find(|it| it.index > absence.facts[0] && it.is_from(&absence.node, ServiceRunning))
        {
            absence.back = Some(start.at);
            absence.facts.retain(|fact| *fact < start.index);
            absence.facts.push(start.index);
        }
    }
}

/// The writer's facts of the last half hour, the latest first.
fn history<'a>(timeline: &'a Timeline<'a>, entry: &'a Entry<'a>) -> impl Iterator<Item = &'a Entry<'a>> {
    timeline
        .around(entry.at, QUIET, 0)
        .rev()
        .filter(|old| old.index < entry.index && old.writer == entry.writer)
}

/// A service that has lost the quorum also says that it is stopping.
fn was_asked(timeline: &Timeline<'_>, stop: &Entry<'_>) -> bool {
    let has =
        |kinds: &[FactKind]| history(timeline, stop).take_while(|old| old.says != ServiceRunning).has(kinds);
    // Events with the same time come in any order.
    let mut beside = timeline.around(stop.at, 0, 0);
    let is_eviction = |it: &Entry<'_>| it.is(NodeEvicted) && it.is_about(&stop.writer);
    beside.any(|it| it.is_from(&stop.writer, RestartAsked) || is_eviction(it))
        || has(&[RestartAsked])
        || has(&[StopAsked]) && !has(&[QuorumLostHere, ServiceError])
}

struct Tracker<'a> {
    timeline: &'a Timeline<'a>,
    left: Vec<Absence>,
}

impl Tracker<'_> {
    fn on_entry(&mut self, entry: &Entry<'_>) {
        let (timeline, writer) = (self.timeline, &entry.writer);
        let mut named = entry.about.iter().map(|node| timeline.canonical_name(node));
        match entry.says {
            QuorumLostHere => self.record_exit(writer, entry, Exit::QuorumLost),
            ServiceCrashed | ServiceError => self.record_exit(writer, entry, Exit::ServiceEnded),
            _ if entry.is(BOOT) => self.record_exit(writer, entry, Exit::Crashed),
            _ if entry.is_sudden_start
                && self.open_absence(writer).is_none_or(|it| it.is_unnoticed(timeline)) =>
            {
                self.record_exit(writer, entry, Exit::Crashed)
            }
            NodeLeft | NodeEvicted => named.for_each(|node| self.on_departure(node, entry)),
            ServiceStopped if was_asked(timeline, entry) || self.is_quiet(entry) => {
                self.record_exit(writer, entry, Exit::InOrder)
            }
            ServiceStopped | ServiceDisabled | JoinFailed | FormFailed => {
                self.record_exit(writer, entry, Exit::Unexplained)
            }
            Connected if self.has_started_again(entry) => self.record_return(writer, entry),
            ShutdownInOrder => named.for_each(|node| self.record_exit(&node, entry, Exit::InOrder)),
            _ if entry.is_own_return() => self.record_return(writer, entry),
            NodeQuarantined => {
                self.record_exit(named.next().as_ref().unwrap_or(writer), entry, Exit::Unexplained)
            }
            _ => (),
        }
        let is_minority = |loss: &Loss| {
            loss.node == *writer
                && loss.others_kept() == Some(true)
                && entry.at <= loss.at.plus(2)
                && is_within(loss.at, entry.at, EPISODE)
        };
        if !entry.gone.is_empty() && !timeline.losses.iter().any(is_minority) {
            entry.gone.iter().for_each(|node| self.on_removal(node, entry));
        }
        entry.present.iter().filter(|node| *node != writer).for_each(|node| self.record_return(node, entry));
    }

    fn open_absence(&self, node: &str) -> Option<&Absence> {
        self.left.iter().rfind(|it| it.node == node).filter(|it| it.back.is_none())
    }

    /// A service that fails says so, or the others report its node as lost. That takes the events of every node.
    fn is_quiet(&self, stop: &Entry<'_>) -> bool {
        let timeline = self.timeline;
        let is_alarm = |it: &Entry<'_>| !it.gone.is_empty() || it.is(FATAL) || it.is(ALARMS);
        self.open_absence(&stop.writer).is_none_or(|it| it.exit == Exit::InOrder)
            && timeline.are_all_nodes(timeline.writers)
            && !timeline.around(stop.at, EPISODE, EPISODE).any(is_alarm)
    }

    /// This tells nothing new of a node that is already out: a dead node can be evicted too.
    fn on_departure(&mut self, node: String, entry: &Entry<'_>) {
        let is_known = |it: &Absence| {
            entry.is(NodeEvicted) || it.quarantine.is_some() || is_within(it.at, entry.at, EPISODE)
        };
        if !self.open_absence(&node).is_some_and(is_known) {
            self.left.push(Absence::new(&node, entry, Exit::InOrder));
        } else if let Some(stop) = self.left.iter_mut().rfind(|it| it.node == node)
            && entry.is(NodeEvicted)
            && self.timeline.all[stop.facts[0]].says == ServiceStopped
            && stop.exit == Exit::InOrder
            && is_within(stop.at, entry.at, 2)
        {
            // The stop of its service may be logged just before the eviction that it follows from.
            stop.facts.insert(0, entry.index);
        }
    }

    /// Whether the writer is out after an orderly stop, and its service has started since, without being kept out.
    fn has_started_again(&self, entry: &Entry<'_>) -> bool {
        self.open_absence(&entry.writer).filter(|it| it.exit == Exit::InOrder).is_some_and(|absence| {
            let refusal = absence.cited(self.timeline).of(NodeQuarantined).last();
            let mut since =
                self.timeline.all[refusal.map_or(absence.facts[0], |it| it.index)..entry.index].iter();
            since.any(|old| old.is_from(&entry.writer, ServiceRunning))
        })
    }

    fn on_removal(&mut self, node: &str, entry: &Entry<'_>) {
        // A node that is leaving or quarantined loses its connections to all remaining nodes.
        let is_leaving = |it: &Absence| it.exit == Exit::InOrder && is_within(it.at, entry.at, 30);
        let mut own = self.left.iter().filter(|it| it.node == entry.writer && it.covers(entry.at));
        if own.any(|it| is_leaving(it) || it.quarantine.is_some()) {
            return;
        }
        let mut before = self.timeline.around(entry.at, 30, 0).rev();
        let exit = match entry.says {
            NodeIsolated => Exit::Isolated,
            _ if before.any(|old| self.timeline.may_report_missed_heartbeats(old, node)) => Exit::Silent,
            _ => Exit::Unexplained,
        };
        self.record_exit(node, entry, exit);
    }

    fn record_exit(&mut self, node: &str, entry: &Entry<'_>, exit: Exit) {
        let quarantine = (entry.is(NodeQuarantined)).then_some(entry.until);
        // If the same writer removes it again or starts again, it must have been back in between.
        let repeats = |old: &Entry<'_>| {
            (!entry.gone.is_empty()
                || entry.is_start_after_crash()
                    && (old.id == entry.id || !is_within(old.at, entry.at, EPISODE)))
                && old.is_from(&entry.writer, entry.says)
                && !is_within(old.at, entry.at, 15)
        };
        let has_run = node == entry.writer && exit == Exit::InOrder && self.has_started_again(entry);
        let is_lost_anew = |absence: &Absence| {
            (exit == Exit::Crashed || entry.is([NodeRemoved, NodeIsolated]))
                && absence.restart(self.timeline).is_some_and(|start| start.at.plus(30) < entry.at)
        };
        let is_stopped_anew = |absence: &Absence| {
            let start = || absence.boot(self.timeline).or_else(|| absence.restart(self.timeline));
            exit == Exit::InOrder && start().is_some_and(|start| start.at.plus(30) < entry.at)
        };
        let is_again = |absence: &Absence| {
            has_run
                || is_stopped_anew(absence)
                || is_lost_anew(absence)
                || absence.has_run_until(self.timeline, entry)
                || absence.cited(self.timeline).any(repeats)
        };
        let is_late_report =
            |back| entry.at == back || exit == Exit::Crashed && is_within(back, entry.at, 30);
        let last = self.left.iter_mut().rfind(|absence| absence.node == node);
        let Some(absence) =
            last.filter(|absence| absence.back.is_none_or(is_late_report) && !is_again(absence))
        else {
            self.left.push(Absence { quarantine, ..Absence::new(node, entry, exit) });
            return;
        };
        absence.quarantine = quarantine.or(absence.quarantine);
        let is_first_hand = absence.exit >= Exit::Crashed && !is_within(absence.at, entry.at, 2);
        let is_better = exit > absence.exit
            && !is_first_hand
            && (exit == Exit::Crashed || is_within(absence.at, entry.at, EPISODE));
        if is_better {
            absence.exit = exit;
        }
        // A lost connection only announces the end of a membership.
        let is_first_view = entry.is(View) && absence.cited(self.timeline).all(|it| it.is(ConnectionLost));
        if is_better && exit == Exit::QuorumLost || is_first_view {
            absence.at = entry.at;
        }
        if is_better || quarantine.is_some() || absence.facts.len() < 8 {
            absence.facts.push(entry.index);
        }
    }

    fn record_return(&mut self, node: &str, entry: &Entry<'_>) {
        let Some(absence) = self.left.iter_mut().rfind(|absence| absence.node == node) else { return };
        let is_own = entry.writer == node;
        let last = self.timeline.all[absence.facts[absence.facts.len() - 1]].says;
        let is_better = last == Connected && entry.is(View) || is_own && matches!(last, Connected | View);
        if absence.back.map_or(is_own || !is_within(absence.at, entry.at, 2), |back| {
            is_better && is_within(back, entry.at, 30)
        }) {
            absence.back = Some(entry.at);
            absence.facts.push(entry.index);
        }
    }
}

/// Nodes that may have left without a line about it: they gave no events, and are down
/// in the list of nodes, or had roles and are no longer on it.
pub(super) fn unseen(timeline: &Timeline<'_>) -> Vec<String> {
    let rows = || timeline.findings.inventory.of(Kind::Node);
    let down = rows().filter(|row| text(row, "state") == Some("Down")).map(|row| row.text("name"));
    let has_all_logs = timeline.are_all_nodes(timeline.writers);
    let owners = timeline.all.iter().filter(|_| has_all_logs).filter_map(|it| it.from.as_deref());
    let names = Vec::from_iter(down.chain(owners).map(|node| timeline.canonical_name(node)));
    let mut nodes = distinct(&names);
    nodes.retain(|node| !timeline.writers.contains(node) && timeline.left.iter().all(|it| it.node != *node));
    nodes
}
