//! The facts with their writers, and the intervals in which nodes, votes and roles were away. All parts of a story query these.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

use super::nodes::UNNAMED;
use super::pauses::{self, Pause};
use super::quorum::{self, Loss};
use super::roles::{self, Stop};
use super::{Absence, Cause, Claim, Exit, Nodes, absence};
use crate::Findings;
use crate::clocks::OFFSET_MILLIS_MAX;
use crate::events::FactKind::{self, *};
use crate::events::Search;
use crate::events::{ABOUT_NODE, Kinds, OF_SERVICE};
use crate::events::{Fact, Time, node_with_id};
use crate::events::{Stated, thin_out};
use crate::inventory::{Datum, Inventory, Kind, Row};

pub(super) const BACK: &[FactKind] = &[JoinedHere, ClusterFormed];
/// A host writes these when it starts after a crash.
pub(super) const BOOT: &[FactKind] = &[RestartedUnexpectedly, StopError];
pub(super) const KEPT_OUT: &[FactKind] = &[CutOff, FormFailed, JoinFailed, NewerDataElsewhere];
/// With each of these, a service stops by itself.
pub(super) const FATAL: &[FactKind] =
    &[ServiceCrashed, QuorumLostHere, CutOff, JoinFailed, FormFailed, NodeQuarantined];
/// After one of these too, the writer's next start is no surprise.
const STOPS: &[FactKind] = &[RestartAsked, StopAsked, ServiceStopped, NodeEvicted];
pub(super) const UNHEARD: &[FactKind] = &[HeartbeatsMissed, RouteDown, AllRoutesDown];
pub(super) const WITNESS_AWAY: &[FactKind] = &[WitnessUnhealthy, WitnessNotWon];
/// Facts within this many seconds belong together. A node waits up to 90 s for quorum.
pub(super) const EPISODE: i64 = 120;
/// The reports of one failure lie up to this many seconds apart (assumed). Disks and shares miss a dead node before its
/// heartbeats run out, which takes 20 s from 2019 on.
pub(super) const DETECTION: i64 = 35;
pub(super) const HOUR: i64 = 3600;
/// A node, a witness or a path that is not seen to return counts as away for this long.
pub(super) const AWAY_MAX: i64 = 7 * 24 * HOUR;
/// A node leaves within this time after it was asked to (assumed).
pub(super) const SHUTDOWN: i64 = 600;
/// A story is told from at most this many facts, because its rules compare them with each other. It says if there were more.
pub(super) const FACTS_MAX: usize = 5000;
/// After this many quiet seconds, the same error counts as a new problem.
pub(super) const QUIET: i64 = 1800;

/// A fact with its index and its writer.
#[derive(Clone)]
pub(super) struct Entry<'a> {
    fact: &'a Fact,
    /// Its place in the timeline.
    pub(super) index: usize,
    /// Its place in [`Findings::events`].
    pub(super) event: usize,
    pub(super) writer: String,
    /// The nodes that the writer considers lost.
    pub(super) gone: Vec<String>,
    /// The nodes that the writer is connected to.
    pub(super) present: Vec<String>,
    /// A start of the service that is the only sign of its stop.
    pub(super) is_sudden_start: bool,
    /// A role or disk that was running is offline.
    pub(super) is_stop: bool,
}

impl Deref for Entry<'_> {
    type Target = Fact;
    fn deref(&self) -> &Fact {
        self.fact
    }
}

impl Stated for Entry<'_> {
    fn kind(&self) -> FactKind {
        self.says
    }
}

impl Entry<'_> {
    /// The fact with its writer, even if only the file name identifies that.
    pub(super) fn signed(&self) -> Fact {
        let on = Some(self.writer.clone()).filter(|writer| !writer.starts_with(UNNAMED));
        Fact { on, ..Fact::clone(self) }
    }

    pub(super) fn sentence(&self) -> String {
        self.signed().sentence()
    }

    /// The node to which it happened.
    pub(super) fn host(&self) -> &String {
        self.from.as_ref().filter(|_| self.is(DiskMissing)).unwrap_or(&self.writer)
    }

    pub(super) fn is_start_after_crash(&self) -> bool {
        self.is(BOOT) || self.is_sudden_start
    }

    pub(super) fn is_from(&self, node: &str, kinds: impl Kinds) -> bool {
        self.is(kinds) && self.writer == node
    }

    /// Whether both say the same of the same thing.
    pub(super) fn is_like(&self, other: &Entry<'_>) -> bool {
        (self.says, &self.about, &self.detail) == (other.says, &other.about, &other.detail)
    }

    pub(super) fn is_about(&self, name: &str) -> bool {
        self.about.as_ref().is_some_and(|about| about.eq_ignore_ascii_case(name))
    }

    pub(super) fn is_move(&self) -> bool {
        self.is_move_by_hand() || self.is(RoleMoving)
    }

    pub(super) fn moves_core_from(&self, node: &str) -> bool {
        self.is_move()
            && self.from.as_ref().is_some_and(|from| from.eq_ignore_ascii_case(node))
            && self.about.as_deref().is_some_and(Inventory::is_core_name)
    }

    /// Many lines do not name their adapter or volume.
    pub(super) fn may_share_subject(&self, other: &Entry<'_>) -> bool {
        self.about.is_none() || other.about.as_ref().is_none_or(|name| self.is_about(name))
    }

    /// Whether the writer says that it is a member again.
    pub(super) fn is_own_return(&self) -> bool {
        self.is(BACK) || self.is(NodeJoined) && self.present.contains(&self.writer)
    }

    /// Errors 32 and 33: the share answered, and somebody else holds the file.
    pub(super) fn is_witness_locked(&self) -> bool {
        self.is(WitnessNotWon) && matches!(self.code.as_deref(), Some("32" | "33"))
    }

    pub(super) fn is_move_by_hand(&self) -> bool {
        self.is(RoleTaken) && matches!(self.detail.as_deref(), Some("Manual" | "Drain" | "Failback"))
    }
}

/// Facts on one clock.
pub(super) struct Timeline<'a> {
    pub(super) findings: &'a Findings,
    pub(super) all: &'a [Entry<'a>],
    /// Of all files, also those that say nothing of these facts.
    pub(super) writers: &'a [String],
    pub(super) nodes: &'a Nodes,
    by_writer: BTreeMap<&'a str, Vec<&'a Entry<'a>>>,
    /// The intervals. Only the timeline of one incident has them.
    pub(super) losses: Vec<Loss>,
    pub(super) left: Vec<Absence>,
    pub(super) pauses: Vec<Pause<'a>>,
    pub(super) stops: Vec<Stop<'a>>,
}

/// `events` are indices into the events, in order.
pub(super) fn entries<'a>(findings: &'a Findings, nodes: &Nodes, events: &[usize]) -> Vec<Entry<'a>> {
    let mut states = BTreeMap::new();
    let entry = |(index, &event): (usize, &usize)| {
        let (fact, is_sudden_start) = (&findings.events[event], is_sudden_start(findings, nodes, event));
        let is_state = fact.is([ResourceOnline, ResourceStopping, ResourceOffline]);
        let before = is_state.then(|| states.insert(&fact.about, fact.says)).flatten();
        // A new role is offline too, but was never seen running.
        let is_stop = fact.is(ResourceOffline) && before.is_some_and(|it| it != ResourceOffline);
        let (gone, present) = gone_and_present(fact, nodes);
        Entry { fact, index, event, writer: nodes.writer(fact), gone, present, is_sudden_start, is_stop }
    };
    let mut all = Vec::from_iter(events.iter().enumerate().map(entry));
    drop_ids_beside_names(&mut all);
    for (node, sign) in Timeline::new(findings, nodes, &all).unreported_exits() {
        all[sign].gone.push(node);
    }
    all
}

/// One node must not leave twice, by its name and by its id.
fn drop_ids_beside_names(all: &mut [Entry<'_>]) {
    let named = all.iter().of(NodeRemoved).filter(|it| it.gone.iter().any(|node| !Nodes::is_id(node)));
    let times = BTreeSet::from_iter(named.map(|it| it.at.millis));
    for entry in all {
        if times.range(entry.at.plus(-15).millis..=entry.at.plus(15).millis).next().is_some() {
            entry.gone.retain(|node| !Nodes::is_id(node));
        }
    }
}

/// The facts of one incident, renumbered.
pub(super) fn excerpt<'a>(entries: &[&Entry<'a>]) -> Vec<Entry<'a>> {
    let mut kept = entries.to_vec();
    thin_out(&mut kept, FACTS_MAX);
    kept.into_iter().enumerate().map(|(index, it)| Entry { index, ..it.clone() }).collect()
}

impl<'a> Timeline<'a> {
    pub(super) fn new(findings: &'a Findings, nodes: &'a Nodes, all: &'a [Entry<'a>]) -> Self {
        let mut by_writer = BTreeMap::<_, Vec<_>>::new();
        all.iter().for_each(|it| by_writer.entry(it.writer.as_str()).or_default().push(it));
        let (losses, left, pauses, stops) = Default::default();
        Timeline { findings, all, writers: &nodes.writers, nodes, by_writer, losses, left, pauses, stops }
    }

    /// The timeline of an [`excerpt`], with its intervals.
    pub(super) fn of_incident(findings: &'a Findings, nodes: &'a Nodes, all: &'a [Entry<'a>]) -> Self {
        let mut timeline = Timeline::new(findings, nodes, all);
        (timeline.pauses, timeline.stops) = (pauses::all(all), roles::stops(all));
        timeline.losses = quorum::losses(&timeline);
        timeline.left = absence::all(&timeline);
        timeline
    }

    /// The absences that nobody had asked for.
    pub(super) fn lost(&self) -> impl Iterator<Item = &Absence> + Clone {
        self.left.iter().filter(|it| it.exit != Exit::InOrder)
    }

    pub(super) fn orderly(&self) -> impl Iterator<Item = &Absence> + Clone {
        self.left.iter().filter(|it| it.exit == Exit::InOrder)
    }

    /// The first exit of one of its nodes after a cause began.
    pub(super) fn exit_after(&self, cause: &Cause) -> Option<&Absence> {
        self.left.iter().find(|it| cause.on.contains(&it.node) && cause.from <= it.at)
    }

    pub(super) fn is_out(&self, node: &str, at: Time) -> bool {
        self.left.iter().any(|it| it.node == node && it.covers(at))
    }

    /// The pause of a node at that time. It may have ended in a log that is missing.
    pub(super) fn pause_of(&self, node: &str, at: Time) -> Option<&Pause<'a>> {
        self.pauses.iter().find(|it| it.start.is_about(node) && it.lasts_at(at))
    }

    /// Whether the files leave no doubt that the node was paused then.
    pub(super) fn is_paused(&self, node: &str, at: Time) -> bool {
        self.pause_of(node, at).is_some_and(|it| it.is_certain(self))
    }

    /// What a node wrote from that time on.
    pub(super) fn written_by(
        &self,
        node: &str,
        at: Time,
    ) -> impl Iterator<Item = &'a Entry<'a>> + Clone + use<'a, '_> {
        let own = self.by_writer.get(node).map_or(&[][..], Vec::as_slice);
        own[own.partition_point(|it| it.at.millis < at.millis)..].iter().copied()
    }

    /// A node that loses the quorum may stop before it removes anybody.
    fn unreported_exits(&self) -> Vec<(String, usize)> {
        let mut seen = BTreeSet::new();
        let losses =
            self.of_kinds(QuorumLostHere).filter(|it| seen.insert((&it.writer, it.at.millis / 1000)));
        losses.flat_map(|it| self.lost_voters(it)).collect()
    }

    /// Each with the fact that stands for its removal: a lost route, or else the loss itself if that node had crashed.
    fn lost_voters(&self, loss: &Entry<'_>) -> BTreeMap<String, usize> {
        let own = |seconds| self.around(loss.at, seconds, 2).filter(|it| it.writer == loss.writer);
        if !loss.at.is_known() || own(EPISODE).any(|it| !it.gone.is_empty()) {
            return BTreeMap::new();
        }
        let crashed = self.writers.iter().filter(|node| {
            self.start_after_silence(node, loss.at)
                .is_some_and(|start| self.around(start.at, 0, 30).any(|it| it.is_from(node, BOOT)))
        });
        let routes = own(30).of([RouteDown, AllRoutesDown]);
        let unheard = routes.filter_map(|it| Some((self.node_with_missed_heartbeats(it)?, it.index)));
        crashed
            .map(|node| (node.clone(), loss.index))
            .chain(unheard)
            .filter(|it| it.0 != loss.writer)
            .collect()
    }

    /// The node's next fact, if that is a start. A node that ran on would have logged the loss of the others first.
    pub(super) fn start_after_silence(&self, node: &str, at: Time) -> Option<&Entry<'a>> {
        let next = self.written_by(node, at.plus(-5)).next();
        next.filter(|it| at < it.at && (it.is(BOOT) || it.is(ServiceRunning)))
    }

    pub(super) fn canonical_name(&self, node: &str) -> String {
        self.nodes.canonical(node)
    }

    /// The node whose heartbeats were missed, if the files tell whose name or address the line gives.
    pub(super) fn node_with_missed_heartbeats(&self, entry: &Entry<'_>) -> Option<String> {
        let about = entry.about.as_deref()?;
        let interface = self.findings.inventory.of(Kind::Interface).find(|row| row.text("address") == about);
        let name = self.canonical_name(interface.map_or(about, |row| row.text("node")));
        // The lab's line always gives a name.
        let is_name = super::node_causes::after_missed_heartbeats(&entry.source.text).is_some();
        (is_name || self.nodes().any(|node| *node == name)).then_some(name)
    }

    /// Whether it tells of missed heartbeats that may be those of this node.
    pub(super) fn may_report_missed_heartbeats(&self, entry: &Entry<'_>, node: &str) -> bool {
        entry.is(UNHEARD)
            && (!Nodes::is_name(node) || self.node_with_missed_heartbeats(entry).is_none_or(|it| it == node))
    }

    /// Some events name a shared volume by its resource, and others by its folder.
    pub(super) fn folder_of<'b>(&'b self, volume: &'b str) -> &'b str {
        let row = self.findings.inventory.named(Kind::Volume, volume);
        row.and_then(|row| text(row, "path")?.rsplit('\\').next())
            .or_else(|| Inventory::virtual_disk_name(volume))
            .unwrap_or(volume)
    }

    pub(super) fn is_disk(&self, name: &str) -> bool {
        Inventory::is_disk_name(name) || self.findings.inventory.named(Kind::Volume, name).is_some()
    }

    /// Whether the cluster has just tried this disk of an array on its nodes in vain.
    pub(super) fn is_disk_given_up(&self, entry: &Entry<'_>) -> bool {
        let near = self.around(entry.at, 2, 2).of(RoleGivenUp);
        near.flat_map(|it| &it.about).any(|disk| {
            Inventory::virtual_disk_name(disk).is_none()
                && (entry.is_about(disk) || entry.source.text.contains(disk.as_str()))
        })
    }

    pub(super) fn are_all_nodes(&self, hosts: &[String]) -> bool {
        self.findings.inventory.lists_all_nodes() && self.nodes().all(|node| hosts.contains(node))
    }

    /// Whether the inventory has the node in this state.
    pub(super) fn is_listed_as(&self, node: &str, state: &str) -> bool {
        self.findings.inventory.named(Kind::Node, node).is_some_and(|it| text(it, "state") == Some(state))
    }

    /// Whether each node that the files name has written one of them.
    pub(super) fn has_all_logs(&self) -> bool {
        self.nodes().all(|node| self.writers.contains(node))
    }

    pub(super) fn name_of_id(&self, id: u32) -> String {
        self.nodes.canonical(&node_with_id(id))
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = &String> {
        self.nodes.all()
    }

    pub(super) fn of_kinds(&self, kinds: impl Kinds) -> impl DoubleEndedIterator<Item = &Entry<'a>> {
        self.all.iter().filter(move |entry| entry.is(kinds))
    }

    pub(super) fn has(&self, kinds: impl Kinds) -> bool {
        self.all.iter().has(kinds)
    }

    pub(super) fn cited(&self, claim: &Claim) -> impl Iterator<Item = &'a Entry<'a>> {
        let all = self.all;
        claim.facts.iter().map(move |fact| &all[*fact])
    }

    pub(super) fn cites(&self, cause: &Cause, kinds: impl Kinds) -> bool {
        self.cited(&cause.claim).has(kinds)
    }

    pub(super) fn since(&self, at: Time) -> std::slice::Iter<'a, Entry<'a>> {
        self.all[self.all.partition_point(|entry| entry.at.millis < at.millis)..].iter()
    }

    /// From `before` seconds earlier to `after` seconds later.
    pub(super) fn around(&self, at: Time, before: i64, after: i64) -> std::slice::Iter<'a, Entry<'a>> {
        let rest = self.since(at.plus(-before)).as_slice();
        rest[..rest.partition_point(|entry| entry.at.millis <= at.plus(after).millis)].iter()
    }

    /// Whether the files go on after the end of this incident.
    pub(super) fn has_later_events(&self) -> bool {
        self.all.last().zip(self.findings.events.last()).is_some_and(|(own, last)| own.at < last.at)
    }

    /// The files on other timelines that may have recorded the time between these facts.
    pub(super) fn files_on_other_clocks(&self, first: &Fact, last: &Fact) -> BTreeSet<usize> {
        let hours = first.at.millis - OFFSET_MILLIS_MAX..=last.at.millis + OFFSET_MILLIS_MAX;
        let others = self.findings.events.iter().filter(|it| it.timeline != first.timeline);
        others
            .filter(|it| it.at.has_date() && hours.contains(&it.at.millis))
            .map(|it| it.source.file)
            .collect()
    }
}

/// If all nodes crash at once, each cluster.log shows only a second start, and then a join.
fn is_sudden_start(findings: &Findings, nodes: &Nodes, index: usize) -> bool {
    let (events, start) = (&findings.events, &findings.events[index]);
    let is_of_log = || findings.files.get(start.source.file).is_some_and(|it| it.is_cluster_log());
    if start.says != ServiceRunning || !start.at.has_date() || !is_of_log() {
        return false;
    }
    let node = nodes.writer(start);
    let earlier = events[..index].iter().rev();
    let is_own = |it: &&Fact| it.source.file == start.source.file;
    let is_of_other =
        |it: &Fact| it.is(ABOUT_NODE) && it.about.as_ref().is_some_and(|name| nodes.canonical(name) != node);
    let is_stop = |it: &Fact| (STOPS.contains(&it.says) || FATAL.contains(&it.says)) && !is_of_other(it);
    let state = earlier.clone().filter(is_own).find(|it| it.is(OF_SERVICE) || is_stop(it));
    let was_running = state.is_some_and(|it| it.says == start.says && it.at.plus(30) < start.at);
    let Some(last) = earlier.clone().find(is_own).filter(|_| was_running) else { return false };
    let tells_more = |it: &Fact| {
        let is_exit = BOOT.contains(&it.says) || is_stop(it);
        is_exit && nodes.writer(it) == node || gone_and_present(it, nodes).0.contains(&node)
    };
    let later = |seconds| events[index..].iter().take_while(move |it| is_within(it.at, start.at, seconds));
    // The first node to start has too few votes, whatever had stopped it.
    let soon = later(30).filter(|it| it.says != FormFailed);
    !earlier.take_while(|it| last.at <= it.at).chain(soon).any(tells_more)
        && later(QUIET).any(|it| it.is(NodeJoined) || BACK.contains(&it.says))
}

fn gone_and_present(fact: &Fact, nodes: &Nodes) -> (Vec<String>, Vec<String>) {
    let names = fact.about.iter().flat_map(|names| names.split(',')).map(|name| nodes.canonical(name.trim()));
    let name = |id: u32| nodes.canonical(&node_with_id(id));
    match fact.says {
        NodeRemoved | NodeIsolated | ConnectionLost => (names.collect(), Vec::new()),
        Connected | NodeJoined => (Vec::new(), names.collect()),
        View => {
            let downers = fact.detail.iter().flat_map(|ids| ids.split(' ')).filter_map(|id| id.parse().ok());
            (downers.map(name).collect(), fact.members.iter().copied().map(name).collect())
        }
        _ => (Vec::new(), Vec::new()),
    }
}

pub(super) fn text<'a>(row: &'a Row, name: &str) -> Option<&'a str> {
    if let Datum::Text(text) = &row.field(name)?.value { Some(text) } else { None }
}

pub(super) fn distinct<'a>(names: impl IntoIterator<Item = &'a String>) -> Vec<String> {
    names.into_iter().collect::<std::collections::BTreeSet<_>>().into_iter().cloned().collect()
}

pub(super) fn is_within(a: Time, b: Time, seconds: i64) -> bool {
    (a.millis - b.millis).abs() <= seconds * 1000
}
