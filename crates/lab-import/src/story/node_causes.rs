//! Finds why a node left. Only its own log proves that, because from outside a dead node looks like one that is cut
//! off.

use super::nodes::UNNAMED;
use super::quorum::Loss;
use super::*;

/// With these a node says itself why it is out.
const OWN_WORDS: &[FactKind] = &[FormFailed, JoinFailed, NewerDataElsewhere, ServiceError, ServiceDisabled];

const OF_ROLES: &[FactKind] = &[
    RoleTaken,
    RoleMoving,
    RoleArrived,
    RoleIncomplete,
    RoleGivenUp,
    ResourceFailed,
    ResourceHung,
    ResourceRestarted,
    ResourceOnline,
    ResourceStopping,
    ResourceOffline,
    ResourceMoved,
    ResourceError,
];

/// The words for an orderly exit that a line states, and for one that is concluded.
pub(super) const GRACEFULLY: &str = "left the cluster gracefully";
pub(super) const ON_PURPOSE: &str = "left the cluster, probably on purpose";
pub(super) const NOT_DRAINED: &str = "could not be drained";

pub(super) fn all(timeline: &Timeline<'_>) -> Vec<Cause> {
    let mut causes: Vec<Cause> = Vec::new();
    for absence in &timeline.left {
        let loss = timeline.losses.iter().find(|loss| loss.node == absence.node && loss.at == absence.at);
        let first = &timeline.all[absence.facts[0]];
        let noticed = timeline
            .around(first.at, EPISODE, 0)
            .find(|entry| loss.is_some() && entry.writer == absence.node && !entry.gone.is_empty());
        let diagnosis = Diagnosis { timeline, absence, first, noticed: noticed.unwrap_or(first).at };
        let Some(cause) = diagnosis.cause(loss) else { continue };
        match causes.iter_mut().find(|old| {
            old.root_cause == cause.root_cause && old.on == cause.on && is_within(old.from, cause.from, 15)
        }) {
            Some(old) => old.until = old.until.max(cause.until),
            None => causes.push(cause),
        }
        causes.extend(diagnosis.failed_return());
    }
    add_later_crashes(timeline, &mut causes);
    causes
}

/// A node that is already out can crash without the others noticing.
fn add_later_crashes(timeline: &Timeline<'_>, causes: &mut Vec<Cause>) {
    for boot in timeline.of_kinds(RestartedUnexpectedly) {
        let on = vec![boot.writer.clone()];
        let is_reported = |old: &Cause| {
            old.root_cause == RootCause::PowerLost
                && old.on == on
                && old.from <= boot.at
                && old.until.is_none_or(|until| boot.at <= until.plus(EPISODE))
        };
        if causes.len() < STATEMENTS_MAX && !causes.iter().any(is_reported) {
            let sentence = format!("{} restarted without a clean shutdown.", boot.writer);
            let claim = Claim::new(Shown, sentence, [boot.index]);
            causes
                .push(Cause { until: Some(boot.at), ..Cause::new(RootCause::PowerLost, on, boot.at, claim) });
        }
    }
}

/// Addresses come and go with their roles, so one counts only if a route of the cluster began at it. No role has a
/// link-local address, and its adapter's routes go down at once, whichever address they use.
fn was_route_lost_with_address(route: &Entry<'_>, lost: &Entry<'_>) -> bool {
    let is_link_local = lost.about.as_ref().is_some_and(|it| it.starts_with("fe80:"));
    let is_at_once = route.writer == lost.writer && (lost.at..=lost.at.plus(1)).contains(&route.at);
    route.detail == lost.about || route.about == lost.about || is_link_local && is_at_once
}

struct Diagnosis<'a> {
    timeline: &'a Timeline<'a>,
    absence: &'a Absence,
    /// The first report of the exit.
    first: &'a Entry<'a>,
    /// When the first node missed another.
    noticed: Time,
}

impl<'a> Diagnosis<'a> {
    /// The facts from `before` seconds before the exit was noticed to `after` seconds after.
    fn near(&self, before: i64, after: i64) -> std::slice::Iter<'a, Entry<'a>> {
        self.timeline.around(self.noticed, before, after)
    }

    fn cause(&self, loss: Option<&Loss>) -> Option<Cause> {
        let (exit, first) = (self.absence.exit, self.first);
        let unplugged = self.diagnose_link_loss().or_else(|| self.diagnose_address_loss(&self.absence.node));
        unplugged.filter(|_| exit != Exit::InOrder).or_else(|| match exit {
            Exit::InOrder if first.is(NodeEvicted) => Some(self.diagnose_eviction()),
            Exit::InOrder if self.absence.is_drained_by_quarantine(self.timeline) => None,
            Exit::InOrder => Some(self.diagnose_shutdown()),
            Exit::Crashed => Some(self.diagnose_crash()),
            Exit::QuorumLost => self.diagnose_partition(loss?),
            Exit::ServiceEnded => self.in_own_words(first).or_else(|| Some(self.diagnose_service_end())),
            Exit::Unexplained | Exit::Silent | Exit::Isolated => {
                let named = self.in_own_words(first).or_else(|| self.diagnose_faulty_reporter());
                named.or_else(|| Some(self.diagnose_silence()))
            }
        })
    }

    /// Neither planned work nor a crash explains why a node stays out once it runs again.
    fn failed_return(&self) -> Option<Cause> {
        let Absence {
            node, at, back, exit: exit @ (Exit::InOrder | Exit::Crashed), quarantine: None, ..
        } = self.absence
        else {
            return None;
        };
        let later = self.timeline.since(at.plus(1));
        // In a System log, the return after a crash is only the start of the host.
        let is_out = |at: Time, back| at.plus(EPISODE) < back || *exit == Exit::Crashed && back <= at;
        let out = later
            .take_while(|it| back.is_none_or(|back| it.at <= back.plus(10)))
            .filter(|it| back.is_none_or(|back| is_out(it.at, back)));
        let refusals = out.filter(|it| it.is_from(node, KEPT_OUT));
        // A node that cannot reach the others also fails to form a cluster. After a crash it may only wait for their votes.
        let cut_off = refusals.clone().filter(|it| matches!(it.id, Some(1553 | 1572)));
        let others = refusals.filter(|it| *exit == Exit::InOrder && !self.lacks_crashed_node(it));
        cut_off.chain(others).find_map(|it| {
            let cause = self.in_own_words(it)?;
            Some(Cause { from: it.at, claim: Claim { facts: vec![it.index], ..cause.claim }, ..cause })
        })
    }

    /// Whether the node cannot form the cluster while another is down, whose crash only its next start shows.
    fn lacks_crashed_node(&self, refusal: &Entry<'_>) -> bool {
        let is_down = |other: &Absence| {
            other.is_unnoticed(self.timeline)
                && self.timeline.start_after_silence(&other.node, refusal.at).is_some()
        };
        (refusal.is(NewerDataElsewhere) || refusal.id == Some(5398)) && self.timeline.left.iter().any(is_down)
    }

    fn in_own_words(&self, first: &Entry<'_>) -> Option<Cause> {
        let root_cause = match first.id {
            // These say only that nobody answered.
            Some(1652 | 1653) => return None,
            Some(1553 | 1572) => RootCause::NodeCutOff,
            Some(1573) => RootCause::WitnessLost,
            _ => RootCause::ServiceEnded,
        };
        (first.is(OWN_WORDS) || first.id == Some(1553) && first.index != self.first.index).then(|| Cause {
            claim: Claim::of(Shown, first, self.absence.facts.clone()),
            ..self.new_cause(root_cause, Shown, String::new(), &[])
        })
    }

    /// A node that only one other has missed may be healthy, and that other one at fault.
    fn diagnose_faulty_reporter(&self) -> Option<Cause> {
        let reporter = &self.first.writer;
        let is_alone = self.absence.facts.iter().all(|it| self.timeline.all[*it].writer == *reporter);
        let keeps_others = self.near(0, 30).any(|it| !it.gone.is_empty() && it.present.len() > 1);
        let cause = self.diagnose_address_loss(reporter).filter(|_| is_alone && !keeps_others);
        cause.filter(|it| is_within(it.from, self.noticed, 30))
    }

    fn diagnose_address_loss(&self, node: &str) -> Option<Cause> {
        let routes = |lost: &Entry<'_>| self.timeline.around(lost.at, 1, 30).of(RouteDown);
        let mut losses = self.near(EPISODE, 1).filter(|it| it.is_from(node, AddressLost));
        let (lost, route) = losses.find_map(|lost| {
            Some((lost, routes(lost).find(|route| was_route_lost_with_address(route, lost))?))
        })?;
        let sentence =
            format!("{node} lost its own network adapter with the address {}.", lost.about.as_ref()?);
        let cause = self
            .new_cause(RootCause::NodeCutOff, Likely, sentence, &[lost, route])
            .and("The fault is on this host: a driver, an update or a changed setting.");
        Some(Cause { on: vec![node.to_owned()], ..cause })
    }

    fn new_cause(
        &self,
        root_cause: RootCause,
        confidence: Confidence,
        sentence: String,
        proof: &[&Entry<'_>],
    ) -> Cause {
        let facts = proof.iter().map(|entry| entry.index).chain(self.absence.facts.iter().copied());
        let from = proof.iter().map(|entry| entry.at).fold(self.noticed, Time::min);
        let claim = Claim::new(confidence, sentence, facts);
        Cause {
            until: self.absence.back,
            ..Cause::new(root_cause, vec![self.absence.node.clone()], from, claim)
        }
    }

    /// Whether this node misses the heartbeats of one that should still send them.
    fn misses_heartbeats_of_peer(&self, entry: &Entry<'_>) -> bool {
        let has_left = |node: String| {
            self.timeline
                .left
                .iter()
                .any(|it| it.node == node && it.exit == Exit::InOrder && it.covers(entry.at))
        };
        entry.is_from(&self.absence.node, UNHEARD)
            && !self.timeline.node_with_missed_heartbeats(entry).is_some_and(has_left)
    }

    /// A node fails some seconds before any log mentions it.
    fn backdated(&self, mut cause: Cause) -> Cause {
        let kept_running = matches!(cause.root_cause, RootCause::NodeCutOff | RootCause::NetworkDown);
        let is_sign = |it: &&Entry<'_>| {
            self.timeline.may_report_missed_heartbeats(it, &self.absence.node)
                || kept_running && self.misses_heartbeats_of_peer(it)
        };
        let Some(first) = self.near(30, 1).find(is_sign) else {
            return cause;
        };
        let logged =
            self.timeline.of_kinds(HeartbeatLimit).find_map(|it| it.code.as_ref()?.parse::<u8>().ok());
        let configured = self.configured_silence();
        // The settings may have changed since, or be those of another route. Where they agree, they are more exact.
        let stated = stated_silence(&first.source.text)
            .filter(|(seconds, rounding)| configured.is_none_or(|it| (it - seconds).abs() > *rounding))
            .map(|(seconds, _)| seconds);
        let limit = stated.or(logged.map(i64::from)).or(configured).unwrap_or(10);
        let missed = match first.says {
            HeartbeatsMissed if first.source.text.contains("two consecutive") => 2,
            HeartbeatsMissed => limit * 2 / 5,
            _ => limit,
        };
        cause.from = first.at.plus(-missed);
        cause.claim.facts.insert(0, first.index);
        if stated.is_some() {
            cause.claim.sentence += &format!(" The log shows {limit} s without heartbeats.");
        } else if logged.is_some() {
            cause.claim.sentence += &format!(" The log gives a limit of {limit} missed heartbeats.");
        } else if first.at.is_known() && missed > 2 {
            cause.claim.sentence += &match configured {
                Some(_) => format!(
                    " The failure is estimated to have happened {missed} s earlier, based on SameSubnetDelay and SameSubnetThreshold."
                ),
                None => {
                    " The time of the failure is estimated, assuming a limit of ten missed heartbeats, one per second.".to_owned()
                }
            };
        }
        cause
    }

    /// For how many seconds the cluster's settings let a node be silent.
    fn configured_silence(&self) -> Option<i64> {
        self.timeline.findings.inventory.of(Kind::Cluster).find_map(|cluster| {
            let number = |name| cluster.full_text(name)?.parse::<u16>().ok().map(i64::from);
            Some(number("SameSubnetDelay")? * number("SameSubnetThreshold")? / 1000)
        })
    }

    fn is_node(&self, name: Option<&str>) -> bool {
        name.is_some_and(|name| name.eq_ignore_ascii_case(&self.absence.node))
    }

    /// The pause, the moves and the requests that led to an orderly exit.
    fn steps_of_shutdown(&self) -> Vec<&Entry<'_>> {
        let node = &self.absence.node;
        let before = self.near(HOUR / 2, 0);
        // What precedes the last start of its service belongs to an earlier exit.
        let start =
            self.timeline.of_kinds(ServiceRunning).rfind(|it| it.at < self.noticed && it.writer == *node);
        let pause = self.timeline.pauses.iter().find(|it| it.covers(self.absence)).map(|it| it.start);
        // A node that still takes roles is not being emptied yet.
        let arrival =
            before.clone().rfind(|it| it.is_move() && self.is_node(it.to.as_deref()) && it.from != it.to);
        // A role that moves when the membership changes had not been handed over.
        let is_seen_late = self.first.is(NodeLeft);
        // Nobody hands roles to a node that is stopped with it.
        let is_stopped_too = |to: &String| {
            self.timeline
                .left
                .iter()
                .any(|it| it.node == *to && it.exit == Exit::InOrder && is_within(it.at, self.absence.at, 5))
        };
        // The cluster balances its volumes as other nodes come and go, and a resume takes roles back.
        let is_of_earlier_work = |moved: &Entry<'_>| {
            let mut changes = self.timeline.left.iter().flat_map(|it| it.back.into_iter().chain([it.at]));
            let mut just_before = self.timeline.around(moved.at, EPISODE, 0);
            pause.is_none()
                && moved.at.plus(EPISODE) < self.absence.at
                && (changes.any(|at| is_within(at, moved.at, 5))
                    || just_before.any(|it| it.is(NodeResumed) && it.about == moved.to))
        };
        let is_handover = |it: &Entry<'_>| {
            it.is_move()
                && (pause.is_some() || !it.to.as_ref().is_some_and(is_stopped_too))
                && self.is_node(it.from.as_deref())
                && it.detail.as_deref() != Some("Failback")
                && !(is_seen_late && it.at == self.noticed)
                && pause.or(arrival).is_none_or(|earliest| earliest.at <= it.at)
                && !roles::follows_failure(self.timeline, it)
                && !is_of_earlier_work(it)
        };
        let steps = before.filter(|it| is_handover(it) || it.is_from(node, [RestartAsked, StopAsked]));
        pause.into_iter().chain(steps).filter(|it| start.is_none_or(|start| start.index < it.index)).collect()
    }

    /// Whether this node failed to move a role after its last handover. An earlier failure may have been tried again.
    fn ends_with_failed_move(&self, steps: &[&Entry<'_>]) -> bool {
        let Some(last) = steps.iter().rfind(|it| it.is_move()) else { return false };
        let mut later = self.timeline.all[last.index..].iter().take_while(|it| it.at <= self.absence.at);
        later.any(|it| it.is_from(&self.absence.node, MOVES))
    }

    fn diagnose_eviction(&self) -> Cause {
        let sentence = format!("{} was evicted from the cluster.", self.absence.node);
        self.new_cause(RootCause::Planned, Shown, sentence, &[])
    }

    fn diagnose_shutdown(&self) -> Cause {
        let (node, steps) = (&self.absence.node, self.steps_of_shutdown());
        let refilled = self.absence.back.and_then(|back| {
            // Roles that arrive after the loss of another node, the quorum or a disk are failing over.
            let losses = [NodeRemoved, NodeIsolated, QuorumLostHere, CsvLost, DiskMissing];
            // Roles that it never had come from the drain of the next node, and after its resume so do its own.
            let own = distinct(steps.iter().filter(|step| step.is_move()).flat_map(|step| &step.about));
            let is_next_drain = |it: &Entry<'_>| {
                let is_resumed = || {
                    self.timeline.pauses.iter().any(|own| own.covers(self.absence) && !own.lasts_at(it.at))
                };
                it.is([NodePaused, NodeDraining]) && (own.is_empty() || is_resumed())
            };
            // A failover may be logged just before the removal that it follows.
            let lost = self.timeline.lost().find(|it| back < it.at);
            let is_loss = |it: &Entry<'_>| it.is(losses) || lost.is_some_and(|lost| lost.at <= it.at.plus(1));
            let calm =
                self.timeline.around(back, 0, HOUR).take_while(|it| !is_loss(it) && !is_next_drain(it));
            calm.filter(|entry| entry.is_move() && self.is_node(entry.to.as_deref()))
                .filter(|entry| {
                    own.is_empty() || entry.about.as_ref().is_some_and(|it| own.binary_search(it).is_ok())
                })
                .last()
        });
        let is_concluded = self.absence.is_clean_exit_inferred(self.timeline);
        let first = match steps.first() {
            _ if self.timeline.pauses.iter().any(|it| it.covers(self.absence) && it.has_failed_drain()) => {
                &format!(" {NOT_DRAINED}, and later")
            }
            _ if self.ends_with_failed_move(&steps) => " handed over only some roles, and",
            _ if steps.iter().any(|step| step.is_move()) => " handed over roles and",
            Some(step) if step.is(StopAsked) => " was told to stop its cluster service, and",
            Some(step) if step.is([NodePaused, NodeDraining]) => " was paused, and later",
            _ => "",
        };
        let (how, doubt) = match is_concluded {
            true => (ON_PURPOSE, "No node reports it as lost, but no log entry shows a request to stop it."),
            false => (GRACEFULLY, ""),
        };
        let drain = self.timeline.pauses.iter().find_map(|it| it.before(self.absence, self.timeline));
        let sentence = if drain.is_some() && !is_concluded {
            format!("Later {node} {how}.")
        } else {
            format!("{node}{first} {how}.")
        };
        let mut cause = self.new_cause(RootCause::Planned, Shown, sentence, &steps).and(doubt);
        drain.into_iter().for_each(|drain| cause.claim.prepend_headline(drain));
        cause.claim.confidence = cause.claim.confidence.max(Confidence::shown_if(!is_concluded));
        Cause { until: refilled.map(|entry| entry.at).or(cause.until), ..cause }
    }

    fn diagnose_crash(&self) -> Cause {
        let node = &self.absence.node;
        // If it kept logging after it was missed, someone reset a host that was already in trouble.
        let next = self.timeline.since(self.noticed).find(|entry| entry.writer == *node);
        let boot = next
            .and_then(|next| self.timeline.around(next.at, 0, 30).find(|entry| entry.is_from(node, BOOT)));
        let is_undated = self.first.is(QuorumLostHere);
        let takeover = self.takeover_at_start();
        let when = if is_undated {
            "It had stopped logging when the quorum was lost."
        } else if let Some(Entry { writer, .. }) = takeover {
            &format!("It had stopped logging when {writer} started and took the cluster over.")
        } else if self.absence.is_unnoticed(self.timeline) && self.noticed.is_known() {
            "The time shown is when it started again; it may have stopped long before."
        } else {
            ""
        };
        let sentence = if self.first.is_sudden_start {
            format!(
                "{node} probably crashed or lost power: it restarted, and no recognised log entry shows a shutdown."
            )
        } else {
            format!("{node} crashed, froze or lost power: it restarted without a clean shutdown.")
        };
        let confidence = Confidence::shown_if(boot.is_some() && !is_undated && takeover.is_none());
        let proof = Vec::from_iter(takeover.into_iter().chain(boot));
        self.backdated(self.new_cause(RootCause::PowerLost, confidence, sentence, &proof).and(when))
    }

    /// Nobody sees the last node crash. But the next one to start takes the core group, while this one stays silent.
    fn takeover_at_start(&self) -> Option<&Entry<'_>> {
        let earlier = self.timeline.all[..self.first.index].iter().rev();
        let before_boot = earlier.skip_while(|it| self.noticed < it.at.plus(30));
        let silence = Vec::from_iter(before_boot.take_while(|it| it.writer != self.absence.node));
        let has_just_started = |taker: &Entry<'_>| {
            silence.iter().any(|it| {
                it.is_from(&taker.writer, ServiceRunning) && it.at <= taker.at && taker.at < it.at.plus(60)
            })
        };
        let takeover = silence.iter().copied().find(|it| it.moves_core_from(&self.absence.node));
        takeover.filter(|it| self.absence.is_unnoticed(self.timeline) && has_just_started(it))
    }

    fn diagnose_service_end(&self) -> Cause {
        let node = &self.absence.node;
        if let Some(end) = self.absence.late_service_end(self.timeline) {
            let sentence = format!("{node} stopped answering while the host kept running.");
            return self
                .new_cause(RootCause::ServiceEnded, Likely, sentence, &[end])
                .and(&format!("Its cluster service ended{}.", end.at.clause()));
        }
        // A service also ends when it is cut off, and the line about its quorum may be missing.
        let had_trouble = self.near(30, 0).any(|entry| {
            self.timeline.may_report_missed_heartbeats(entry, node) && entry.at < self.noticed
                || entry.writer == *node
                    && (!entry.gone.is_empty() || self.misses_heartbeats_of_peer(entry) || entry.is(CutOff))
        });
        let end = self.near(0, 3).find(|entry| entry.is_from(node, ServiceCrashed));
        let sentence =
            format!("The cluster service of {node} ended unexpectedly while the host kept running.");
        let confidence = Confidence::shown_if(end.is_some() && !had_trouble);
        self.new_cause(RootCause::ServiceEnded, confidence, sentence, end.as_slice())
    }

    fn diagnose_link_loss(&self) -> Option<Cause> {
        let node = &self.absence.node;
        let before = || self.near(60, 1);
        let last = before().rfind(|entry| entry.is_from(node, LinkDown))?;
        let links: Vec<_> = self.timeline.around(last.at, 15, 5).of(LinkDown).collect();
        // Link losses on several hosts point to the network. Those of a starting host mean nothing.
        if links.iter().any(|link| link.writer != *node)
            || before().any(|entry| entry.is_from(node, RestartedUnexpectedly))
        {
            return None;
        }
        let adapters = listed(&distinct(links.iter().flat_map(|link| &link.about)), "an adapter");
        let sentence =
            format!("{node} kept running, but was cut off: it lost the network link on {adapters}.");
        let confidence = Confidence::shown_if(self.absence.exit != Exit::Crashed);
        let mut ends = self.timeline.since(last.at).filter(|it| it.is_from(node, LinkUp));
        let recovery = ends.find(|end| links.iter().any(|it| it.may_share_subject(end)));
        // Missed heartbeats and the wait for the witness would have ended by then.
        if recovery.is_some_and(|it| it.at.plus(DETECTION) < self.noticed) {
            return None;
        }
        Some(Cause {
            until: recovery.map(|entry| entry.at),
            ..self.new_cause(RootCause::NodeCutOff, confidence, sentence, &links)
        })
    }

    /// Returns `None` if the node only went down with the others.
    fn diagnose_partition(&self, loss: &Loss) -> Option<Cause> {
        let timeline = self.timeline;
        let node = &self.absence.node;
        let losers = distinct(
            timeline
                .losses
                .iter()
                .filter(|other| is_within(other.at, loss.at, EPISODE))
                .map(|other| &other.node),
        );
        let is_mutual = loss.unheard.iter().any(|other| {
            losers.contains(other)
                && self.near(15, 15).any(|entry| entry.writer == *other && entry.gone.contains(node))
        });
        // Event 1572 on two nodes: both run again, and still get no heartbeats through.
        let is_deaf = |node: &&String| {
            self.timeline.around(loss.at, 0, EPISODE).any(|it| it.writer == **node && it.id == Some(1572))
        };
        if loss.others_kept() != Some(true) && !is_mutual && losers.iter().filter(is_deaf).count() < 2 {
            return None;
        }
        let locked = self
            .timeline
            .around(loss.at, EPISODE, 1)
            .find(|entry| entry.writer == *node && entry.is_witness_locked());
        let others = listed(&loss.unheard, "the others");
        // If two nodes both keep their links, neither can be singled out as cut off.
        let is_pair = loss.unheard.len() == 1 && self.timeline.nodes().count() <= 2;
        // The node that lost its adapter may be the one that reaches the witness first.
        if is_pair && let Some(cause) = self.diagnose_address_loss(&loss.unheard[0]) {
            return Some(cause);
        }
        if locked.is_none()
            && let Some(cause) = self.diagnose_silent_partner(loss)
        {
            return Some(cause);
        }
        let mut cause = if losers.len() > 1 || is_pair {
            let witness = if locked.is_some() { "Both sides reached the witness." } else { "" };
            let is_beside = |it: &&Loss| is_within(it.at, loss.at, 5) && it.unheard == loss.unheard;
            let beside = timeline.losses.iter().filter(is_beside).filter(|it| !it.unheard.is_empty());
            let side = listed(&distinct(beside.map(|it| &it.node).chain([node])), "");
            let split = format!(
                "The network was split: {side} could not reach {others}, though both sides were running."
            );
            let (sentence, witness) = self.total_split(loss, &losers).map_or((split, witness), |it| (it, ""));
            let network =
                self.only_network().filter(|_| loss.unheard.len() + 1 >= self.timeline.nodes().count());
            let confidence = Confidence::shown_if(locked.is_some() && network.is_none());
            let cause =
                self.new_cause(RootCause::NetworkDown, confidence, sentence, locked.as_slice()).and(witness);
            Cause { on: network.unwrap_or_else(|| distinct(losers.iter().chain(&loss.unheard))), ..cause }
        } else {
            let sentence = format!("{node} kept running, but was cut off from {others}.");
            self.new_cause(RootCause::NodeCutOff, Likely, sentence, &[])
        };
        let recovery =
            self.timeline.since(loss.at).find(|entry| entry.is_from(node, [Connected, JoinedHere]));
        cause.until = recovery.map(|entry| entry.at).or(cause.until);
        // The witness may be missed before the heartbeats are.
        let sign = self.near(30, 0).find(|it| it.is(WitnessUnhealthy) && losers.contains(&it.writer));
        cause.from = sign.map_or(cause.from, |it| it.at);
        cause.claim.names = distinct(losers.iter().chain(&loss.unheard));
        Some(self.backdated(cause))
    }

    /// In a split, two nodes miss each other together. Here the other one noticed nothing until this one had stopped.
    fn diagnose_silent_partner(&self, loss: &Loss) -> Option<Cause> {
        let had_left = |node: &String| {
            self.timeline
                .left
                .iter()
                .any(|it| it.node == *node && it.at.plus(DETECTION) < loss.at && it.covers(loss.at))
        };
        let (node, known) = (&self.absence.node, distinct(self.timeline.nodes().chain(&loss.unheard)));
        let [other] = Vec::from_iter(known.iter().filter(|it| *it != node && !had_left(it)))[..] else {
            return None;
        };
        let own = self.timeline.around(loss.at, DETECTION, 0).find(|it| it.is_from(node, UNHEARD))?;
        let next = self.timeline.around(loss.at, DETECTION, HOUR).find(|it| it.writer == *other)?;
        let sentence = format!(
            "{other} fell silent, and noticed the loss of {node} only after {node} had lost the quorum."
        );
        let doubt = format!(
            "{other} may have frozen, its VM may have been paused or saved, or the network failed in one direction. If the clock of {other} is ahead, it was an ordinary network split."
        );
        let cause = self.new_cause(RootCause::NodeLost, Likely, sentence, &[own, next]).and(&doubt);
        (next.is(UNHEARD) && loss.at.plus(3) < next.at).then(|| Cause {
            on: vec![other.clone()],
            claim: cause.claim.naming([node]),
            ..cause
        })
    }

    /// The node that gives up first is no more to blame than the others.
    fn total_split(&self, loss: &Loss, losers: &[String]) -> Option<String> {
        let silences = self.timeline.around(loss.at, DETECTION, DETECTION).of(UNHEARD);
        let pairs = silences
            .filter_map(|it| Some(distinct([&it.writer, &self.timeline.node_with_missed_heartbeats(it)?])));
        let apart =
            BTreeSet::from_iter(pairs.filter(|it| it.len() == 2 && it.iter().all(|it| losers.contains(it))));
        let what = match losers.len() {
            count if count < 3.max(self.timeline.nodes().count()) => return None,
            count if apart.len() == count * (count - 1) / 2 => "any other of them",
            _ if loss.unheard.is_empty() => "a majority",
            _ => return None,
        };
        let who = if self.timeline.are_all_nodes(losers) { "all nodes".into() } else { listed(losers, "") };
        Some(format!("The network failed: {who} were running, but none could reach {what}."))
    }

    /// When the last network fails, no cluster remains to log its name.
    fn only_network(&self) -> Option<Vec<String>> {
        let networks = self.timeline.findings.inventory.of(Kind::Network);
        let used = networks.filter(|row| text(row, "role") != Some("None"));
        let names: Vec<_> = used.filter_map(|row| text(row, "name")).map(str::to_owned).collect();
        (names.len() == 1).then_some(names)
    }

    /// A cluster.log shows a crash only as a gap. It must have lines on both sides: an excerpt may begin anywhere.
    fn start_after_gap(&self) -> Option<&Entry<'_>> {
        let (findings, start) =
            (self.timeline.findings, self.timeline.start_after_silence(&self.absence.node, self.noticed)?);
        let first = *self.timeline.nodes.file_starts.get(&start.source.file)?;
        (findings.files.get(start.source.file)?.is_cluster_log() && first < self.noticed).then_some(start)
    }

    /// A node misses its networks at once. The others wait for its heartbeats, and then perhaps for the witness.
    fn earlier_cut(&self) -> Option<&Entry<'_>> {
        let (node, before) = (&self.absence.node, self.near(EPISODE, 0).rev());
        let is_return =
            |it: &Entry<'_>| it.present.contains(node) || it.writer == *node && it.is_own_return();
        before.take_while(|it| !is_return(it)).find(|it| it.is_from(node, CutOff))
    }

    /// A closed connection and a new view do not say that the exit was a failure.
    fn is_reported_lost(&self) -> bool {
        let mut facts = self.absence.cited(self.timeline);
        self.absence.exit != Exit::Unexplained
            || facts.any(|it| !it.is([View, ConnectionLost, Connected, NodeJoined]))
    }

    fn diagnose_silence(&self) -> Cause {
        const FROZEN: &str = "It shows no restart and noticed its removal only later, so it may have frozen, or its VM was paused or saved.";
        let node = &self.absence.node;
        let last_order = self
            .near(SHUTDOWN, 0)
            .rfind(|entry| entry.is_from(node, [RestartAsked, StopAsked, ServiceRunning, JoinedHere]));
        if let Some(asked) = last_order.filter(|it| it.is([RestartAsked, StopAsked])) {
            return self
                .new_cause(RootCause::Planned, Likely, asked.sentence(), &[asked])
                .and("It left soon after.");
        }
        let own = || self.near(25, 30).filter(|entry| entry.writer == *node);
        let guess = |root_cause, what: &str, why: &str, proof: Option<&Entry<'_>>| {
            let sentence = format!("{node} {what}.");
            self.backdated(self.new_cause(root_cause, Likely, sentence, proof.as_slice()).and(why))
        };
        if let Some([takeover, waking]) = quorum::takeover(self.timeline, self.absence) {
            let sentence = format!("{node} fell silent before {} took over.", takeover.writer);
            return self.new_cause(RootCause::NodeLost, Likely, sentence, &[takeover, waking]).and(FROZEN);
        }
        if let Some(waking) = self.waking() {
            return guess(RootCause::NodeLost, "fell silent", FROZEN, Some(waking));
        }
        let complaint = own().find(|it| !it.gone.is_empty() || it.is([JoinFailed, CutOff]));
        if let Some(alive) = complaint.or_else(|| self.earlier_cut()) {
            return guess(RootCause::NodeCutOff, "ran, but got no answer from the others", "", Some(alive));
        }
        if let Some(stop) = own().first_of(ServiceStopped) {
            let sentence =
                format!("The cluster service of {node} stopped, and the files show no request for it.");
            return self.new_cause(RootCause::ServiceEnded, Likely, sentence, &[stop]);
        }
        let start = self.start_after_gap();
        let (what, why) = if start.is_some() {
            (
                "fell silent",
                "Its own log resumes only with a new start, so the host or its cluster service had probably stopped.",
            )
        } else if self.is_reported_lost() {
            ("fell silent", "It may have crashed, frozen, lost power or lost its network.")
        } else {
            ("left the cluster", "It may have been shut down, crashed, lost power or lost its network.")
        };
        let mut cause =
            guess(if start.is_some() { RootCause::PowerLost } else { RootCause::NodeLost }, what, why, start);
        if let Some(pause) = self.earlier_volume_pause() {
            cause.claim.sentence += " A volume was paused first, which may be an early sign or the cause: \
                after event 5120 a node writes a live dump, and that can stall it.";
            cause.claim.facts.push(pause.index);
        }
        cause
    }

    /// An event 5120 that the node itself may have logged just before it was missed (facts: import §3).
    fn earlier_volume_pause(&self) -> Option<&Entry<'_>> {
        // A survivor usually reports a lost connection, not a timeout.
        let may_be_own = |it: &Entry<'_>| {
            it.writer == self.absence.node
                || it.writer.starts_with(UNNAMED) && it.code.as_deref() == Some("c00000b5")
        };
        self.near(DETECTION, 0)
            .find(|it| it.id == Some(5120) && it.index < self.first.index && may_be_own(it))
    }

    /// A late event 1006 that ends the node's silence. One that ran on would have missed the others first.
    fn waking(&self) -> Option<&Entry<'_>> {
        // The node may resume between the missed heartbeats and the new view.
        let missed =
            self.near(25, 0).find(|it| self.timeline.may_report_missed_heartbeats(it, &self.absence.node));
        let missed = missed.map_or(self.noticed, |it| it.at);
        let later = self.timeline.since(self.noticed.plus(-25));
        let mut late = later
            .filter(|it| it.writer == self.absence.node)
            .skip_while(|it| it.at.plus(4) < missed && it.is((OF_ROLES, [WitnessWon])))
            .take(2)
            .take_while(|it| missed.plus(5) < it.at && it.is([CutOff, ServiceStopped]));
        late.find(|it| it.id == Some(1006) && self.earlier_cut().is_none_or(|cut| cut.at >= it.at))
    }
}

/// The rest of the lab's line about missed heartbeats, from the peer's name on. Earlier releases used the second wording.
pub(super) fn after_missed_heartbeats(line: &str) -> Option<&str> {
    let wordings = [" received no heartbeat from ", " heard nothing from "];
    wordings.into_iter().find_map(|words| Some(line.split_once(words)?.1))
}

/// The seconds in the lab's "received no heartbeat from N1 on Public for 20 s.", and by how many they may be rounded.
pub(super) fn stated_silence(line: &str) -> Option<(i64, i64)> {
    let (_, span) = after_missed_heartbeats(line)?.rsplit_once(" for ")?;
    let (number, unit) = span.split_once(' ')?;
    let (whole, tenth) = number.split_once('.').unwrap_or((number, "0"));
    let tenths = i64::from(whole.parse::<u16>().ok()?) * 10 + i64::from(tenth.chars().next()?.to_digit(10)?);
    match unit {
        "s." => Some((tenths / 10, 0)),
        "min." => Some((tenths * 6, 3)),
        _ => None,
    }
}
