//! Finds the incidents in weeks of events, and gives each its title and its harm.

mod grouping;
mod sequel;
mod title;

use std::cell::LazyCell;
use std::cmp::Reverse;

use super::layers::is_bridged;
use super::*;

/// Only the worst incidents are listed, because building each story takes time.
const INCIDENTS_MAX: usize = 200;
const CLUSTER_ADDRESS: &str = "Cluster IP Address";

/// The worst that an incident did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Harm {
    Planned,
    Warning,
    /// A network, a path, a move or the witness failed, and the rest carried on.
    Degraded,
    RoleFailed,
    NodeLost,
    StorageLost,
    QuorumLost,
}

impl Harm {
    pub fn words(self) -> &'static str {
        ["Planned work", "Warning", "Degraded", "Role failed", "Node lost", "Storage lost", "Quorum lost"]
            [self as usize]
    }

    /// What one fact suggests. Routine suggests nothing.
    fn of(says: FactKind) -> Option<Harm> {
        Some(match says {
            ResourceOnline | ResourceStopping | ResourceMoved | RoleArrived | AddressLost
            | ResourceOffline | MigrationStarted | Voters | HeartbeatLimit => return None,
            QuorumLostHere | FormFailed => Harm::QuorumLost,
            CsvLost | DiskMissing | DiskTaken => Harm::StorageLost,
            NodeRemoved
            | NodeIsolated
            | NodeQuarantined
            | ConnectionLost
            | RestartedUnexpectedly
            | StopError
            | ServiceCrashed
            | ServiceStopped
            | ServiceError
            | JoinFailed
            | NewerDataElsewhere
            | ServiceDisabled
            | HostStalled
            | CutOff => Harm::NodeLost,
            ResourceFailed | ResourceHung | RoleIncomplete | RoleGivenUp | MonitorEnded => Harm::RoleFailed,
            NetworkDown
            | NetworkPartitioned
            | InterfaceFailed
            | LinkDown
            | WitnessUnhealthy
            | WitnessNotWon
            | StorageConnectionLost
            | CsvPaused
            | CsvRedirected
            | CsvFiltered
            | MigrationFailed
            | MoveFailed
            | DrainFailed => Harm::Degraded,
            View
            | Connected
            | NodeJoined
            | JoinedHere
            | ClusterFormed
            | ServiceRunning
            | RestartAsked
            | StopAsked
            | ShutdownInOrder
            | NodeLeft
            | NodeEvicted
            | NodePaused
            | NodeDraining
            | NodeDrained
            | NodeResumed
            | RoleMoving
            | RoleTaken
            | Balancing
            | WitnessWon
            | LinkUp
            | NetworkBack
            | CsvNormal
            | StorageConnectionBack => Harm::Planned,
            _ => Harm::Warning,
        })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Incident {
    /// Its first cause, in a sentence.
    pub title: String,
    pub harm: Harm,
    /// The first cause or trouble. The routine before it is among the facts too.
    pub from: Time,
    pub until: Time,
    /// Indices into [`Findings::events`], in order.
    pub facts: Vec<usize>,
    /// The same error came again and again for days, and this is its latest occurrence.
    pub is_chronic: bool,
    /// The time of the first fact.
    pub(crate) first: Time,
    /// Lesser incidents of the same files that are not listed.
    unlisted: usize,
    /// Why its facts seem to come from several clusters.
    doubt: Option<String>,
}

impl Incident {
    /// Stands for all events of mixed logs. An empty list would say that nothing went wrong.
    fn of_several_clusters(timeline: &Timeline<'_>) -> Option<Incident> {
        let (first, until) = (timeline.all.first()?.at, timeline.all.last()?.at);
        nodes::several_clusters_warning(timeline).map(|doubt| Incident {
            title: "The logs seem to come from several clusters, so no cause is given.".to_owned(),
            harm: Harm::Warning,
            from: first,
            until,
            facts: Vec::from_iter(0..timeline.all.len()),
            is_chronic: false,
            first,
            unlisted: 0,
            doubt: Some(doubt),
        })
    }

    pub fn story(&self, findings: &Findings) -> Story {
        if let Some(doubt) = &self.doubt {
            return Story { missing: vec![doubt.clone()], ..Story::default() };
        }
        let mut story = tell(findings, &self.facts);
        story.missing.extend((self.unlisted > 0).then(|| {
            format!(
                "Minor incidents beyond the limit of {INCIDENTS_MAX} are left out: {}. Export a shorter period.",
                self.unlisted
            )
        }));
        story
    }
}

/// The worst first, and of equally bad ones the latest.
pub fn incidents(findings: &Findings) -> Vec<Incident> {
    let nodes = Nodes::of(findings);
    let entries = timeline::entries(findings, &nodes, &Vec::from_iter(0..findings.events.len()));
    let timeline = Timeline::new(findings, &nodes, &entries);
    if let Some(all) = Incident::of_several_clusters(&timeline) {
        return vec![all];
    }
    let by_timeline = facts_by_timeline(findings);
    let mut all = Vec::new();
    if by_timeline.len() == 1 {
        all = incidents_of(&timeline);
    } else {
        for (number, facts) in by_timeline {
            let nodes = Nodes::on_timeline(findings, number);
            all.extend(incidents_of(&Timeline::new(
                findings,
                &nodes,
                &timeline::entries(findings, &nodes, &facts),
            )));
        }
    }
    all.sort_by_key(|it| {
        Reverse((it.harm > Harm::Warning && !it.is_chronic, it.harm, !it.is_chronic, it.from))
    });
    all
}

fn incidents_of(timeline: &Timeline<'_>) -> Vec<Incident> {
    let mut groups = grouping::all(timeline);
    // Alone it stays, because it may be the only sign of an outage.
    if groups.len() > 1 {
        groups.retain(|group| !group.is_first_start());
    }
    groups.sort_by_cached_key(|group| Reverse((group.harms().max(), group.last().index)));
    let unlisted = groups.len().saturating_sub(INCIDENTS_MAX);
    groups.iter().take(INCIDENTS_MAX).map(|it| it.incident(timeline, unlisted)).collect()
}

struct Group<'a> {
    /// In order; never empty.
    entries: Vec<&'a Entry<'a>>,
    /// Set if the entries are only the latest occurrence of a chronic error.
    recurrence: Option<Recurrence>,
}

struct Recurrence {
    count: usize,
    first: Time,
    last: Time,
}

impl<'a> Group<'a> {
    fn first(&self) -> &'a Entry<'a> {
        self.entries[0]
    }

    fn last(&self) -> &'a Entry<'a> {
        self.entries[self.entries.len() - 1]
    }

    fn harms(&self) -> impl Iterator<Item = Harm> {
        self.entries.iter().filter_map(|entry| harm_of(entry))
    }

    /// Whether the logs begin with it, and it is only one start of the cluster.
    fn is_first_start(&self) -> bool {
        let mut started = BTreeMap::new();
        self.first().index == 0
            && self
                .entries
                .iter()
                .find(|it| harm_of(it).is_some())
                .is_some_and(|it| it.is([ServiceRunning, RestartAsked]))
            && self.entries.iter().all(|it| match it.says {
                // Installing the features restarts a host before it has a service to stop.
                RestartAsked => started.is_empty(),
                // The events and the cluster.log both report a start.
                ServiceRunning => is_within(*started.entry(&it.writer).or_insert(it.at), it.at, 2),
                _ => harm_of(it).is_none() || it.is([Connected, NodeJoined, WitnessWon]),
            })
            && !started.is_empty()
    }

    fn incident(&self, whole: &Timeline<'_>, unlisted: usize) -> Incident {
        let own = timeline::excerpt(&self.entries);
        let timeline = &Timeline::of_incident(whole.findings, whole.nodes, &own);
        let story = Story::outline(timeline);
        let harm = assess_harm(timeline, &story);
        let (first, until) = (self.first().at, self.last().at);
        let trouble = own.iter().find(|it| harm_of(it) > Some(Harm::Planned)).map(|it| it.at);
        // A cluster stops its roles before its nodes leave.
        let stops = timeline.stops.iter().filter(|_| harm == Harm::Planned).map(|it| it.start.at);
        let starts = story.causes.iter().map(|it| it.from).chain(stops).chain(trouble);
        let from = starts.min().map_or(first, |it| it.max(first));
        let title = title::of(timeline, whole, &story, harm, self.recurrence.as_ref());
        let (facts, is_chronic) =
            (self.entries.iter().map(|it| it.event).collect(), self.recurrence.is_some());
        Incident { title, harm, from, until, facts, is_chronic, first, unlisted, doubt: None }
    }
}

/// A network, a path or a drive complains only as it fails, so its last line must not pass for its repair. Nor must
/// that of a quarantine.
fn is_open(timeline: &Timeline<'_>, is_chronic: bool, story: &Story, harm: Harm) -> bool {
    let lasts = |it: &Cause| {
        it.root_cause.is_storage_cause()
            || matches!(
                it.root_cause,
                RootCause::NetworkDown | RootCause::NodeCutOff | RootCause::WitnessLost
            )
    };
    let last = timeline.all.iter().rfind(|it| it.is(ResourceOnline) || harm_of(it) > Some(Harm::Warning));
    let is_disk_back = harm == Harm::StorageLost && last.is_some_and(|it| it.is(ResourceOnline));
    let has_end = is_disk_back || timeline.has(ConnectionDropped);
    // The return of a lost node shows the end of what took it away.
    let has_lost_node = timeline.left.iter().any(|it| it.exit != Exit::InOrder);
    let mut faults =
        story.causes.iter().filter(|it| !has_lost_node || it.root_cause == RootCause::StorageDown);
    timeline.left.iter().any(|it| it.quarantine.is_some() && it.back.is_none())
        || !is_chronic && !has_end && faults.any(|it| lasts(it) && it.until.is_none() && it.from.is_known())
}

/// Whether other nodes run, and only one lacks votes, because its heartbeats do not get through.
fn is_one_node_kept_out(timeline: &Timeline<'_>) -> bool {
    let mut complaints = timeline.all.iter().filter(|it| harm_of(it) == Some(Harm::QuorumLost));
    timeline.all.iter().find(|it| it.id == Some(1572)).is_some_and(|cut_off| {
        complaints.all(|it| it.is_from(&cut_off.writer, FormFailed))
            && timeline.left.iter().any(|it| {
                it.node != cut_off.writer && it.back.is_some_and(|back| back <= cut_off.at.plus(EPISODE))
            })
    })
}

/// Whether shared volumes only changed their owner, and nothing but the witness failed beside them.
fn are_failures_bridged(timeline: &Timeline<'_>) -> bool {
    let is_failure = |it: &Entry<'_>| matches!(harm_of(it), Some(Harm::RoleFailed | Harm::StorageLost));
    let mut failures = timeline.all.iter().filter(|it| is_failure(it) && !is_of_witness(it)).peekable();
    failures.peek().is_some() && failures.all(|it| is_bridged(timeline, it))
}

/// The story knows better than single facts whether a node left gracefully, and whether others kept the quorum.
fn assess_harm(timeline: &Timeline<'_>, story: &Story) -> Harm {
    let is_kept_out = (timeline.of_kinds(KEPT_OUT))
        .any(|entry| story.causes.iter().any(|it| it.claim.facts.first() == Some(&entry.index)));
    let have_all_left_in_order =
        !timeline.left.is_empty() && timeline.left.iter().all(|it| it.exit == Exit::InOrder);
    let is_orderly = have_all_left_in_order && !is_kept_out;
    let is_drain =
        |cause: &Cause| cause.is_work() && timeline.left.iter().all(|it| !cause.on.contains(&it.node));
    let has_only_exits = story.causes.iter().filter(|it| !is_drain(it)).count() <= timeline.left.len();
    let is_witness = |it: &Cause| it.root_cause == RootCause::WitnessLost;
    let failures = || timeline.all.iter().filter(|it| harm_of(it) == Some(Harm::RoleFailed));
    let is_only_witness = story.causes.iter().any(is_witness)
        && (story.causes.iter().all(is_witness) || failures().all(|it| is_of_witness(it)));
    // No client of a role needs the cluster's own address.
    let is_only_address = story.causes.iter().any(|it| it.root_cause == RootCause::NetworkDown)
        && failures()
            .all(|it| is_of_witness(it) || it.about.iter().any(|name| name.starts_with(CLUSTER_ADDRESS)));
    // A node that the cluster refuses then tries in vain to form one of its own.
    let has_met_others = timeline.all.iter().any(|it| it.id == Some(1570))
        && timeline.all.iter().all(|it| it.says != QuorumLostHere);
    // A node that is out of the cluster loses its volumes, although the storage works.
    let is_out = |entry: &Entry<'_>| {
        let mut left = timeline.lost().filter(|it| it.node == entry.writer);
        left.any(|it| it.covers(entry.at) || it.covers(entry.at.plus(30)))
    };
    let mut storage = timeline.all.iter().filter(|it| harm_of(it) == Some(Harm::StorageLost));
    let is_storage_sound =
        story.causes.iter().all(|it| !it.root_cause.is_storage_cause()) && storage.all(is_out);
    // A volume without an owner logs no loss of access.
    let has_lost_pool = story.quorum_kept == Some(true)
        && timeline.all.iter().any(|it| it.is(StorageError) && copies::is_loss(it) && !is_out(it));
    let is_only_detour = LazyCell::new(|| !has_lost_pool && are_failures_bridged(timeline));
    let weighed = timeline.all.iter().filter_map(harm_of).map(|harm| match harm {
        Harm::StorageLost | Harm::RoleFailed if *is_only_detour => Harm::Degraded,
        Harm::StorageLost if is_storage_sound => Harm::NodeLost,
        // The first node to start waits for the votes of the others.
        Harm::QuorumLost if is_orderly && timeline.all.iter().all(|it| it.says != QuorumLostHere) => {
            Harm::Planned
        }
        Harm::QuorumLost if have_all_left_in_order && is_one_node_kept_out(timeline) => Harm::NodeLost,
        Harm::QuorumLost if story.quorum_kept == Some(true) => Harm::NodeLost,
        Harm::QuorumLost if story.quorum_kept.is_none() && has_met_others => Harm::NodeLost,
        Harm::Degraded | Harm::Warning if is_orderly && has_only_exits => Harm::Planned,
        Harm::NodeLost if is_orderly => Harm::Planned,
        Harm::NodeLost if story.quorum_kept == Some(false) && !have_all_left_in_order => Harm::QuorumLost,
        Harm::NodeLost | Harm::RoleFailed if has_lost_pool => Harm::StorageLost,
        Harm::RoleFailed if is_only_witness || is_only_address => Harm::Degraded,
        other => other,
    });
    weighed.max().unwrap_or(Harm::Planned)
}

fn harm_of(entry: &Entry<'_>) -> Option<Harm> {
    let stated = Harm::of(entry.says).or(entry.is_stop.then_some(Harm::Planned));
    stated.max((!entry.gone.is_empty() || entry.is_sudden_start).then_some(Harm::NodeLost))
}
