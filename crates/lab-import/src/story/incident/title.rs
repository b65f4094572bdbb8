//! The title of an incident. It begins with the first cause, and the other sentences add what that would hide.

use super::grouping::returners;
use super::{Harm, Recurrence, harm_of, is_open};
use crate::story::node_causes::{GRACEFULLY, NOT_DRAINED, ON_PURPOSE};
use crate::story::nodes::short_file_name;
use crate::story::order::orderly_exit;
use crate::story::pauses::Pause;
use crate::story::quorum::last_to_leave;
use crate::story::roles::Stop;
use crate::story::targets::Stranding;
use crate::story::*;

/// `whole` also has the facts of the other incidents.
pub(super) fn of(
    timeline: &Timeline<'_>,
    whole: &Timeline<'_>,
    story: &Story,
    harm: Harm,
    recurrence: Option<&Recurrence>,
) -> String {
    let mut title = Title {
        timeline,
        causes: &story.causes,
        sentences: Vec::new(),
        names: BTreeSet::new(),
        told: Vec::new(),
    };
    let has_stopped = story.quorum_kept == Some(false);
    let mut is_detour_over = false;
    if let Some(first) = story.causes.first() {
        title.work_on_several().or_else(|| title.tell(first));
        title.lost_together(first);
        title.stranded_roles(first).or_else(|| title.missing_spares(first));
        title.second_cause(first, has_stopped);
        is_detour_over =
            title.stop_after_loss(first, has_stopped).is_none() && title.end_of_detour().is_some();
        title.other_faults(first);
        title.failed_drains(first, harm);
    } else if let Some(gravest) = timeline.all.iter().rev().max_by_key(|it| (harm_of(it), !it.is(View))) {
        title.say(gravest.signed().headline(), gravest.about.iter().chain([&gravest.writer]));
    }
    let quarantined = timeline.left.iter().filter(|it| it.quarantine.is_some()).map(|it| &it.node);
    title.name(quarantined, |who| format!("The cluster quarantined {who}."));
    if harm == Harm::Planned {
        title.stopped_roles();
        title
            .unexplained_stop(whole)
            .or_else(|| title.left_behind(whole))
            .or_else(|| title.unseen_exit(story));
    }
    title.sentences.extend(
        recurrence.map(|it| format!("It was logged {} times, {}.", it.count, it.first.period(it.last))),
    );
    title.worst_losses(has_stopped, is_detour_over);
    title.paused_at_loss();
    title.lost_volumes();
    if is_open(timeline, recurrence.is_some(), story, harm) {
        let is_one_thing = story.causes.len() == 1 && !timeline.pauses.iter().any(Pause::has_failed_drain);
        title
            .sentences
            .push(format!("{} may have lasted longer.", if is_one_thing { "It" } else { "The incident" }));
    }
    title.sentences.extend(own_clock(timeline));
    title.sentences.join(" ")
}

/// The list must not suggest an order among incidents on different clocks.
fn own_clock(timeline: &Timeline<'_>) -> Option<String> {
    let (first, last) = (timeline.all.first()?, timeline.all.last()?);
    let is_one_of_several = !timeline.files_on_other_clocks(first, last).is_empty();
    let file = short_file_name(timeline.findings, last.source.file);
    (is_one_of_several && !last.at.is_utc).then(|| format!("Times follow the clock of {file}."))
}

/// The methods that return `Some` have added a sentence.
struct Title<'a> {
    timeline: &'a Timeline<'a>,
    causes: &'a [Cause],
    sentences: Vec<String>,
    /// The nodes, roles and volumes that it has named.
    names: BTreeSet<String>,
    /// The causes whose headlines it has.
    told: Vec<&'a Cause>,
}

impl<'a> Title<'a> {
    fn say<'n>(&mut self, sentence: String, names: impl IntoIterator<Item = &'n String>) -> Option<()> {
        self.sentences.push(sentence);
        self.names.extend(names.into_iter().cloned());
        Some(())
    }

    /// Adds a sentence about these names, if there are any.
    fn name<'n>(
        &mut self,
        names: impl IntoIterator<Item = &'n String>,
        sentence: impl FnOnce(String) -> String,
    ) -> Option<()> {
        let names = distinct(names);
        self.say(sentence(few(names.iter())?), &names)
    }

    /// Adds the headline of a cause, once.
    fn tell(&mut self, cause: &'a Cause) -> Option<()> {
        self.told.iter().all(|it| it.claim.headline != cause.claim.headline).then_some(())?;
        self.told.push(cause);
        // The headline of a drive names the node that reported it, not its own.
        let is_of_drive = self.timeline.cited(&cause.claim).next().is_some_and(|it| it.is_of_drive());
        self.say(
            cause.claim.headline.clone(),
            cause.on.iter().filter(|_| !is_of_drive).chain(&cause.claim.names),
        )
    }

    fn unnamed_nodes(&self) -> Vec<&'a String> {
        self.timeline.nodes().filter(|it| !self.names.contains(*it)).collect()
    }

    /// One sentence for the orderly exits with which a story begins, if they are of several nodes.
    fn work_on_several(&mut self) -> Option<()> {
        let timeline = self.timeline;
        let stops = Vec::from_iter(self.causes.iter().map_while(|it| orderly_exit(timeline, it)));
        let mut work = Vec::from_iter(&self.causes[..stops.len()]);
        work.sort_by_key(|cause| cause.from);
        let mut seen = BTreeSet::new();
        let nodes = Vec::from_iter(work.iter().flat_map(|it| &it.on).filter(|it| seen.insert(*it)).cloned());
        let exits = Vec::from_iter(timeline.orderly().filter(|it| nodes.contains(&it.node)));
        let is_in_turn = exits.windows(2).all(|pair| !pair[0].covers(pair[1].at));
        // A cluster.log shows only the service, not the host.
        let is_restart = |cause: &&Cause| {
            let mut during = timeline.since(cause.from).take_while(|it| Some(it.at) <= cause.until);
            during.any(|it| it.is(RestartAsked) && cause.on.contains(&it.writer))
        };
        let how =
            if stops.iter().any(|it| it.is_clean_exit_inferred(timeline)) { ON_PURPOSE } else { GRACEFULLY };
        let who = (nodes.len() > 1).then(|| listed(&nodes, ""))?;
        let sentence = match is_in_turn {
            true if work.iter().all(is_restart) => format!("{who} were restarted in turn."),
            true => format!("{who} {how}, one at a time."),
            false => format!("{who} {how}."),
        };
        self.say(sentence, &nodes)
    }

    /// The other nodes that stopped with the first, or that nobody saw stop either.
    fn lost_together(&mut self, first: &Cause) -> Option<()> {
        let timeline = self.timeline;
        (first.root_cause.stops_node() && first.from.is_known()).then_some(())?;
        let is_start = |cause: &Cause| {
            timeline
                .left
                .iter()
                .any(|it| it.is_unnoticed(timeline) && cause.claim.facts.contains(&it.facts[0]))
        };
        let stops =
            self.causes.iter().filter(|it| it.root_cause.stops_node() && is_start(it) == is_start(first));
        let together = stops.filter(|it| is_start(first) || is_within(it.from, first.from, 5));
        let others = together.flat_map(|it| &it.on).filter(|node| !first.on.contains(node));
        if !is_start(first) {
            return self.name(others, |who| format!("The cluster lost {who} at the same time."));
        }
        self.name(others, |who| format!("So did {who}."));
        self.say("The outage began some time before that start.".to_owned(), [])
    }

    /// Two restarts in turn look harmless, unless the first node was left paused.
    fn stranded_roles(&mut self, first: &Cause) -> Option<()> {
        let stranding = Stranding::all(self.timeline).into_iter().next()?;
        self.say(stranding.sentence(stranding.exit.at < first.from), self.timeline.nodes())
    }

    /// The nodes that could not step in at the first failure.
    fn missing_spares(&mut self, first: &Cause) -> Option<()> {
        let (timeline, at) = (self.timeline, first.from);
        (!first.root_cause.is_of_work() && at.is_known()).then_some(())?;
        let is_out = |node: &&String| timeline.orderly().any(|it| it.node == **node && it.covers(at));
        let (out, mut paused): (Vec<_>, _) = self.unnamed_nodes().into_iter().partition(is_out);
        paused.retain(|node| timeline.is_paused(node, at));
        self.state(out, "out of the cluster at the time");
        self.state(paused, "paused at the time")
    }

    /// The same for the loss of a node that came after another failure.
    fn paused_at_loss(&mut self) -> Option<()> {
        let lost = self.timeline.lost().find(|it| self.names.contains(&it.node))?;
        let mut paused = self.unnamed_nodes();
        paused.retain(|node| self.timeline.is_paused(node, lost.at));
        self.state(paused, &format!("paused when {} was lost", lost.node))
    }

    fn state(&mut self, nodes: Vec<&String>, state: &str) -> Option<()> {
        self.say(in_state(nodes.iter().copied(), state)? + ".", nodes)
    }

    /// Planned work must not hide a failure. A lost witness tells why the loss of a node cost the quorum.
    fn second_cause(&mut self, first: &Cause, has_stopped: bool) -> Option<()> {
        let failure = self.causes.iter().find(|it| first.is_work() && !it.is_work() && first.from <= it.from);
        let witness = self.causes.iter().find(|it| has_stopped && it.root_cause == RootCause::WitnessLost);
        self.tell(failure.or(witness)?)
    }

    /// The exit of the last node does more harm than the failure before it.
    fn stop_after_loss(&mut self, first: &Cause, has_stopped: bool) -> Option<()> {
        let timeline = self.timeline;
        let last = last_to_leave(timeline).filter(|_| has_stopped && !first.is_work())?;
        if last.exit == Exit::ServiceEnded {
            let news = Some(&last.node).filter(|node| !first.on.contains(node));
            return self.name(news, |who| format!("The cluster stopped when the service of {who} ended."));
        }
        // The last node may have lost the quorum only because the others were stopped.
        timeline.orderly().find(|it| is_within(it.at, last.at, 5))?;
        let work = timeline.orderly().filter(|it| first.from < it.at && it.covers(last.at));
        self.name(work.map(|it| &it.node), |who| format!("Then {who} left, and the cluster stopped."))
    }

    /// Redirection hides a lost path, until the node that carries the I/O leaves.
    fn end_of_detour(&mut self) -> Option<()> {
        let timeline = self.timeline;
        let path =
            self.causes.iter().find(|it| !it.is_work()).filter(|it| timeline.cites(it, CsvRedirected))?;
        let loss = timeline.of_kinds([CsvLost, QuorumLostHere]).next()?;
        let mut carriers = timeline.orderly().filter(|it| !path.on.contains(&it.node));
        let exit = carriers.find(|it| path.from < it.at && is_within(it.at, loss.at, 30))?;
        self.name([&exit.node], |who| format!("All access was lost when {who} left."))
    }

    /// Roles that failed by themselves, and a network or a path that cost no node but may still need repair.
    fn other_faults(&mut self, first: &Cause) {
        let (timeline, causes) = (self.timeline, self.causes);
        let has_own_roles = timeline.lost().next().is_none() || first.root_cause == RootCause::RoleFailed;
        let later = causes
            .iter()
            .filter(|it| has_own_roles && it.root_cause == RootCause::RoleFailed && first.from < it.from);
        let other = |kind| {
            causes.iter().find(|it| it.root_cause == kind && it.on != first.on && timeline.left.is_empty())
        };
        let outage = [RootCause::NetworkDown, RootCause::NodeCutOff, RootCause::StoragePath]
            .into_iter()
            .find_map(other);
        let mut faults = Vec::from_iter(later.clone().min_by_key(|it| it.from).into_iter().chain(outage));
        faults.sort_by_key(|it| it.from);
        for fault in faults.into_iter().filter(|_| !first.is_work()) {
            if fault.root_cause == RootCause::RoleFailed {
                let roles = later.clone().flat_map(|it| &it.on).filter(|it| !first.on.contains(it));
                self.name(roles, |who| format!("Later {who} failed."));
            } else if self.tell(fault).is_some()
                && let Some(headline) = self.sentences.pop()
            {
                let order = if fault.from < first.from { "Earlier" } else { "Later" };
                let when = if is_within(fault.from, first.from, 5) { "Also," } else { order };
                self.sentences.push(format!("{when} {}", headline.replacen("The ", "the ", 1)));
            }
        }
    }

    /// A fault may have stopped the night's work. Beside worse harm, only a drain during which a node was lost is named.
    fn failed_drains(&mut self, first: &Cause, harm: Harm) -> Option<()> {
        let timeline = self.timeline;
        let is_told = |pause: &Pause<'_>| {
            self.told.iter().any(|it| it.is_work() && it.claim.facts.contains(&pause.start.index))
        };
        let failed = timeline
            .pauses
            .iter()
            .filter(|it| first.root_cause != RootCause::MoveFailed && it.has_failed_drain() && !is_told(it));
        let named = failed.filter(|it| harm < Harm::NodeLost || it.loss_in_failed_drain(timeline).is_some());
        self.name(Vec::from_iter(named.flat_map(|it| &it.start.about)), |who| {
            format!("Also, {who} {NOT_DRAINED}.")
        })
    }

    /// Planned work must not pass for work that nobody noticed. Nor must it be blamed for roles that went offline before it,
    /// or with the whole cluster.
    fn stopped_roles(&mut self) {
        let Timeline { left, stops, .. } = self.timeline;
        let end = last_to_leave(self.timeline)
            .filter(|last| left.iter().any(|it| it.at < last.at && it.misses(last.at)));
        self.sentences.extend(end.map(|last| format!("The whole cluster was stopped{}.", last.at.clause())));
        let work = self.causes.iter().map(|it| it.from).min();
        let is_earlier = |it: &Stop<'_>| work.is_some_and(|from| it.start.at.plus(EPISODE) < from);
        let later = BTreeSet::from_iter(stops.iter().filter(|it| !is_earlier(it)).map(|it| it.name));
        let earlier = stops.iter().map(|it| it.name).filter(|it| !later.contains(it));
        self.name(earlier, |who| format!("{who} had gone offline before."));
        self.name(later, |who| format!("{who} went offline."));
    }

    /// "Planned work" must not reassure anybody about a node that stayed out for no known reason.
    fn unexplained_stop(&mut self, whole: &Timeline<'_>) -> Option<()> {
        let timeline = self.timeline;
        // The pause or the return may belong to another incident.
        let explains = |stop: &Cause, it: &Entry<'_>| match it.says {
            NodePaused | NodeDraining => stop.on.iter().any(|node| it.is_about(node)),
            _ => {
                stop.from.plus(EPISODE) < it.at
                    && stop.on.iter().any(|node| returners(it).contains(&node.as_str()))
            }
        };
        let bare =
            self.causes.iter().filter(|it| it.until.is_none() && missing::is_unexplained_stop(timeline, it));
        let open = bare.filter(|stop| !whole.all.iter().any(|it| explains(stop, it)));
        self.name(open.flat_map(|it| &it.on), |who| {
            format!("The files do not show that {who} returned, or that the stop was planned.")
        })
    }

    /// The nodes that did not come back from work from which others did.
    fn left_behind(&mut self, whole: &Timeline<'_>) -> Option<()> {
        let left = &self.timeline.left;
        let last_return = left.iter().filter_map(|it| it.back).max()?;
        let is_gone = |exit: &&Absence| {
            exit.back.is_none()
                && exit.at < last_return
                && !whole.of_kinds(NodeEvicted).any(|it| it.is_about(&exit.node))
                && !whole
                    .since(exit.at.plus(30))
                    .any(|it| it.writer == exit.node || it.present.contains(&exit.node))
        };
        self.name(left.iter().filter(is_gone).map(|it| &it.node), |who| {
            format!("The files do not show that {who} returned.")
        })
    }

    /// A node that fails while the others are out leaves no line.
    fn unseen_exit(&mut self, story: &Story) -> Option<()> {
        let nodes = story.quorum_kept.is_none().then(|| absence::unseen(self.timeline))?;
        self.name(&nodes, |who| format!("The files do not show when {who} left."))
    }

    /// The loss of the storage or of a node. An earlier, lesser cause would read as its reason.
    fn worst_losses(&mut self, has_stopped: bool, is_detour_over: bool) {
        let (timeline, causes) = (self.timeline, self.causes);
        let takes_node = |cause: &&Cause| {
            !cause.is_work() && timeline.lost().any(|it| cause.claim.facts.contains(&it.facts[0]))
        };
        let takes_storage = |cause: &&Cause| match cause.root_cause {
            RootCause::StorageDown => true,
            RootCause::StoragePath if !is_detour_over && timeline.cites(cause, [CsvLost, DiskMissing]) => {
                true
            }
            RootCause::Planned if has_stopped => false,
            RootCause::StoragePath | RootCause::Planned => timeline.cited(&cause.claim).any(copies::is_loss),
            _ => false,
        };
        for loss in causes.iter().find(takes_node).into_iter().chain(causes.iter().find(takes_storage)) {
            self.tell(loss);
        }
        let lost =
            causes.iter().filter(|it| it.root_cause.stops_node()).filter(takes_node).flat_map(|it| &it.on);
        let others = Vec::from_iter(lost.filter(|it| Nodes::is_name(it) && !self.names.contains(*it)));
        self.name(others, |who| format!("The cluster also lost {who}."));
    }

    fn lost_volumes(&mut self) {
        let timeline = self.timeline;
        let lost = timeline.of_kinds(CsvLost).flat_map(|it| &it.about).filter(|it| !self.names.contains(*it));
        let folders = lost.map(|it| timeline.folder_of(it).to_owned());
        let others = Vec::from_iter(folders.filter(|it| !self.names.contains(it)));
        self.name(&others, |which| format!("Access to {which} was lost."));
    }
}
