//! Finds the incidents in weeks of events.
//!
//! The gravest facts gather the lesser ones around them, so routine never chains two incidents together. An error that
//! repeats for days is an incident of its own, and is not taken for the cause of another.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::layers::{MOVES, ROLES, is_of_witness};
use super::pauses;
use super::sequel::Part;
use super::timeline::{BACK, EPISODE, Entry, KEPT_OUT, QUIET, Timeline, UNHEARD, WITNESS_AWAY, is_within};
use super::title;
use super::{Cause, Exit, Nodes, RootCause, Story, copies, lost_volume, mixed, roles, targets, tell};
use crate::Findings;
use crate::events::Time;

const DAY: i64 = 86_400;
/// Trouble with the same thing within this many seconds is one incident.
const NIGHT: i64 = DAY / 2;
/// A node or witness that is not seen to return counts as away for this long.
const AWAY_MAX: i64 = 7 * DAY;
/// An error is chronic if it comes in this many different hours, over more than a day.
const CHRONIC_HOURS: usize = 6;
/// Only the worst are listed, because each costs a story.
const INCIDENTS_MAX: usize = 200;

/// The worst that an incident did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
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
    fn of(says: &str) -> Option<Harm> {
        Some(match says {
            "resource-online" | "resource-stopping" | "resource-moved" | "role-arrived" | "address-lost"
            | "resource-offline" | "migration-started" | "voters" | "heartbeat-limit" => return None,
            "quorum-lost-here" | "form-failed" => Harm::QuorumLost,
            "csv-lost" | "disk-missing" | "disk-taken" => Harm::StorageLost,
            "node-removed"
            | "node-isolated"
            | "node-quarantined"
            | "connection-lost"
            | "restarted-unexpectedly"
            | "stop-error"
            | "service-crashed"
            | "service-stopped"
            | "service-error"
            | "join-failed"
            | "newer-data-elsewhere"
            | "service-disabled"
            | "host-stalled"
            | "cut-off" => Harm::NodeLost,
            "resource-failed" | "resource-hung" | "role-incomplete" | "role-given-up" | "monitor-ended" => {
                Harm::RoleFailed
            }
            "network-down"
            | "network-partitioned"
            | "interface-failed"
            | "link-down"
            | "witness-unhealthy"
            | "witness-not-won"
            | "storage-connection-lost"
            | "csv-paused"
            | "csv-redirected"
            | "csv-filtered"
            | "migration-failed"
            | "move-failed"
            | "drain-failed" => Harm::Degraded,
            "view"
            | "connected"
            | "node-joined"
            | "joined-here"
            | "cluster-formed"
            | "service-running"
            | "restart-asked"
            | "stop-asked"
            | "shutdown-in-order"
            | "node-left"
            | "node-evicted"
            | "node-paused"
            | "node-draining"
            | "node-drained"
            | "node-resumed"
            | "role-moving"
            | "role-taken"
            | "balancing"
            | "witness-won"
            | "link-up"
            | "network-back"
            | "csv-normal"
            | "storage-connection-back" => Harm::Planned,
            _ => Harm::Warning,
        })
    }
}

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Incident {
    /// Its first cause, in a sentence.
    pub title: String,
    pub harm: Harm,
    /// The first cause or trouble. The routine before it is among the facts too.
    pub from: Time,
    pub until: Time,
    /// Indices into [`Findings::events`], in order.
    pub facts: Vec<usize>,
    /// The same error, again and again for days.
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
        mixed::doubt(timeline).map(|doubt| Incident {
            title: mixed::TITLE.to_owned(),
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
        let mut story = tell(findings, &Nodes::of(findings), &self.facts);
        story.missing.extend((self.unlisted > 0).then(|| {
            format!(
                "Lesser incidents beyond the limit of {INCIDENTS_MAX}: {}. Export a shorter time.",
                self.unlisted
            )
        }));
        story
    }
}

/// The worst first, and of equally bad ones the latest.
pub fn incidents(findings: &Findings) -> Vec<Incident> {
    let nodes = Nodes::of(findings);
    let timeline = Timeline::new(findings, &nodes, 0..findings.events.len());
    if let Some(all) = Incident::of_several_clusters(&timeline) {
        return vec![all];
    }
    let (bursts, chronic) = bursts(&timeline);
    let mut groups = joined(&timeline, &nodes, bursts);
    add_recoveries(&timeline, &mut groups);
    groups.extend(chronic);
    // Alone it stays, because it may be the only sign of an outage.
    if groups.len() > 1 {
        groups.retain(|group| !group.is_first_start());
    }
    groups.sort_by_cached_key(|group| Reverse((group.harms().max(), group.last().index)));
    let unlisted = groups.len().saturating_sub(INCIDENTS_MAX);
    let mut all: Vec<_> =
        groups.iter().take(INCIDENTS_MAX).map(|it| it.incident(&timeline, &nodes, unlisted)).collect();
    all.sort_by_key(|it| {
        Reverse((it.harm > Harm::Warning && !it.is_chronic, it.harm, !it.is_chronic, it.from))
    });
    all
}

struct Group<'a> {
    /// In order; never empty.
    entries: Vec<&'a Entry<'a>>,
    is_chronic: bool,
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
            && self.first().is(&["service-running", "restart-asked"])
            && self.entries.iter().all(|it| match it.says {
                // Installing the features restarts a host before it has a service to stop.
                "restart-asked" => started.is_empty(),
                // The events and the cluster.log both report a start.
                "service-running" => is_within(*started.entry(&it.writer).or_insert(it.at), it.at, 2),
                _ => harm_of(it).is_none() || it.is(&["connected", "node-joined", "witness-won"]),
            })
            && !started.is_empty()
    }

    fn as_part(&self, timeline: &Timeline<'_>, nodes: &Nodes) -> Part<'_> {
        let facts = Vec::from_iter(self.entries.iter().map(|entry| entry.index));
        Part { entries: &self.entries, story: tell(timeline.findings, nodes, &facts) }
    }

    /// The facts that are neither routine nor the exit of a node that was asked to leave.
    fn troubles(&self) -> Vec<&'a Entry<'a>> {
        let (mut asked, mut troubles) = (BTreeSet::new(), Vec::new());
        for &entry in &self.entries {
            match entry.says {
                "restart-asked" => _ = asked.insert(&entry.writer),
                "shutdown-in-order" | "node-left" | "node-evicted" => asked.extend(&entry.about),
                "service-running" if !entry.is_sudden_start => _ = asked.remove(&entry.writer),
                "service-stopped" => (),
                _ if (entry.is_of_drive() || entry.is(UNHEARD)) && !asked.is_empty() => (),
                _ if !entry.gone.is_empty() && entry.gone.iter().all(|node| asked.contains(node)) => (),
                _ => troubles.extend((harm_of(entry) > Some(Harm::Planned)).then_some(entry)),
            }
        }
        troubles
    }

    fn incident(&self, timeline: &Timeline<'_>, nodes: &Nodes, unlisted: usize) -> Incident {
        let facts: Vec<_> = self.entries.iter().map(|entry| entry.index).collect();
        let story = tell(timeline.findings, nodes, &facts);
        let harm = self.harm(&story);
        // Planned work must not pass for work that nobody noticed.
        let stops = roles::stops(self.entries.iter().copied().filter(|_| harm == Harm::Planned));
        let gravest = self.entries.iter().rev().max_by_key(|it| (harm_of(it), it.says != "view"));
        let cause = story.causes.first().map(|it| it.claim.sentence.clone());
        let sentence = cause.or_else(|| gravest.map(|it| it.sentence())).unwrap_or_default();
        let pauses = pauses::all(self.entries.iter().copied());
        let lead = title::work_on_several(timeline, &story, &pauses)
            .unwrap_or_else(|| title::headline(&sentence))
            + &title::lost_together(timeline, &story).unwrap_or_default();
        let parts = [
            title::stranded_roles(timeline, &story)
                .or_else(|| title::missing_spares(timeline, &story, &pauses, &lead)),
            title::failure_after_work(&story).or_else(|| title::lost_witness(&story)),
            title::stop_after_loss(timeline, &story)
                .or_else(|| title::end_of_detour(timeline, &story, &self.entries)),
            title::later_roles(&story),
            title::other_fault(&story),
            title::failed_drains(&story, &pauses, &lead).filter(|_| harm < Harm::NodeLost),
            title::quarantined(&story),
            title::stop_after_work(timeline, &story).filter(|_| harm == Harm::Planned),
            Some(title::stopped_roles(&story, &stops)),
            title::unexplained_stop(timeline, &story)
                .or_else(|| title::left_behind(timeline, &story))
                .or_else(|| title::unseen_exit(timeline, &story))
                .filter(|_| harm == Harm::Planned),
            self.is_chronic.then(|| format!(" It was logged {} times.", facts.len())),
        ];
        let (first, until) = (self.first().at, self.last().at);
        let trouble = self.entries.iter().find(|it| harm_of(it) > Some(Harm::Planned)).map(|it| it.at);
        // A cluster stops its roles before its nodes leave.
        let starts = story.causes.iter().map(|it| it.from).chain(stops.iter().map(|it| it.start.at));
        let from = starts.chain(trouble).min().map_or(first, |it| it.max(first));
        let (mut title, is_chronic) = (lead, self.is_chronic);
        title.extend(parts.into_iter().flatten());
        title += &title::worst_loss(timeline, &story, &title);
        title += &title::lost_volumes(timeline, &self.entries, &title);
        if self.is_open(&story, harm) {
            title += if story.causes.len() == 1 && !pauses.iter().any(|it| it.has_failed_drain()) {
                " It may have lasted longer."
            } else {
                " The incident may have lasted longer."
            };
        }
        Incident { title, harm, from, until, facts, is_chronic, first, unlisted, doubt: None }
    }

    /// A network, a path or a drive complains only as it fails, so its last line must not pass for its repair. Nor must
    /// that of a quarantine.
    fn is_open(&self, story: &Story, harm: Harm) -> bool {
        let lasts = |it: &Cause| {
            it.trouble.is_of_storage()
                || matches!(
                    it.trouble,
                    RootCause::NetworkDown | RootCause::NodeCutOff | RootCause::WitnessLost
                )
        };
        let last =
            self.entries.iter().rfind(|it| it.says == "resource-online" || harm_of(it) > Some(Harm::Warning));
        let is_disk_back = harm == Harm::StorageLost && last.is_some_and(|it| it.says == "resource-online");
        let has_end = is_disk_back || self.entries.iter().any(|it| it.says == "connection-dropped");
        // The return of a lost node shows the end of what took it away.
        let has_lost_node = story.left.iter().any(|it| it.exit != Exit::InOrder);
        let mut faults =
            story.causes.iter().filter(|it| !has_lost_node || it.trouble == RootCause::StorageDown);
        story.left.iter().any(|it| it.quarantine.is_some() && it.back.is_none())
            || !self.is_chronic
                && !has_end
                && faults.any(|it| lasts(it) && it.until.is_none() && it.from.is_known())
    }

    /// The story knows better than single facts whether a node left gracefully, and whether others kept the quorum.
    fn harm(&self, story: &Story) -> Harm {
        let is_kept_out = (self.entries.iter().filter(|it| it.is(KEPT_OUT)))
            .any(|entry| story.causes.iter().any(|it| it.claim.facts.first() == Some(&entry.index)));
        let have_all_left_in_order =
            !story.left.is_empty() && story.left.iter().all(|it| it.exit == Exit::InOrder);
        let is_orderly = have_all_left_in_order && !is_kept_out;
        let is_drain = |cause: &Cause| {
            cause.trouble == RootCause::Planned && story.left.iter().all(|it| !cause.on.contains(&it.node))
        };
        let has_only_exits = story.causes.iter().filter(|it| !is_drain(it)).count() <= story.left.len();
        let is_witness = |it: &Cause| it.trouble == RootCause::WitnessLost;
        let mut failures = self.entries.iter().filter(|it| harm_of(it) == Some(Harm::RoleFailed));
        let is_only_witness = story.causes.iter().any(is_witness)
            && (story.causes.iter().all(is_witness) || failures.all(|it| is_of_witness(it)));
        // A node that the cluster refuses then tries in vain to form one of its own.
        let has_met_others = self.entries.iter().any(|it| it.id == Some(1570))
            && self.entries.iter().all(|it| it.says != "quorum-lost-here");
        // A node that is out of the cluster loses its volumes, although the storage works.
        let is_out = |entry: &Entry<'_>| {
            let mut left = story.left.iter().filter(|it| it.exit != Exit::InOrder && it.node == entry.writer);
            left.any(|it| it.covers(entry.at) || it.covers(entry.at.plus(30)))
        };
        let mut storage = self.entries.iter().filter(|it| harm_of(it) == Some(Harm::StorageLost));
        let is_storage_sound =
            story.causes.iter().all(|it| !it.trouble.is_of_storage()) && storage.all(|it| is_out(it));
        // A volume without an owner logs no loss of access.
        let has_lost_pool = story.quorum_kept == Some(true)
            && self.entries.iter().any(|it| it.says == "storage-error" && copies::is_loss(it) && !is_out(it));
        let weighed = self.harms().map(|harm| match harm {
            Harm::StorageLost if is_storage_sound => Harm::NodeLost,
            // The first node to start waits for the votes of the others.
            Harm::QuorumLost if is_orderly && self.entries.iter().all(|it| it.says != "quorum-lost-here") => {
                Harm::Planned
            }
            Harm::QuorumLost if story.quorum_kept == Some(true) => Harm::NodeLost,
            Harm::QuorumLost if story.quorum_kept.is_none() && has_met_others => Harm::NodeLost,
            Harm::Degraded | Harm::Warning if is_orderly && has_only_exits => Harm::Planned,
            Harm::NodeLost if is_orderly => Harm::Planned,
            Harm::NodeLost if story.quorum_kept == Some(false) && !have_all_left_in_order => Harm::QuorumLost,
            Harm::NodeLost | Harm::RoleFailed if has_lost_pool => Harm::StorageLost,
            Harm::RoleFailed if is_only_witness => Harm::Degraded,
            other => other,
        });
        weighed.max().unwrap_or(Harm::Planned)
    }
}

fn harm_of(entry: &Entry<'_>) -> Option<Harm> {
    let stated = Harm::of(entry.says).or(entry.is_stop.then_some(Harm::Planned));
    stated.max((!entry.gone.is_empty() || entry.is_sudden_start).then_some(Harm::NodeLost))
}

/// Facts that are close in time, and the chronic errors.
fn bursts<'a>(timeline: &'a Timeline<'a>) -> (Vec<Group<'a>>, Vec<Group<'a>>) {
    let mut chronic = chronic(timeline);
    let (mut is_taken, mut is_chronic) = (vec![false; timeline.all.len()], vec![false; timeline.all.len()]);
    chronic.iter().flat_map(|group| &group.entries).for_each(|entry| is_chronic[entry.index] = true);
    let mut bursts = Vec::new();
    for least in [Harm::NodeLost, Harm::Degraded, Harm::Warning, Harm::Planned] {
        let is_seed =
            |it: &&Entry<'_>| !is_taken[it.index] && !is_chronic[it.index] && harm_of(it) >= Some(least);
        let seeds: Vec<_> = timeline.all.iter().filter(is_seed).collect();
        for seeds in seeds.chunk_by(|a, b| is_within(a.at, b.at, QUIET)) {
            let is_close = |entry: &Entry<'_>| {
                let next = seeds.get(seeds.partition_point(|seed| seed.at.plus(EPISODE) < entry.at));
                least > Harm::Warning && next.is_some_and(|seed| seed.at.plus(-30) <= entry.at)
            };
            let end = seeds[seeds.len() - 1].at.plus(QUIET / 2);
            let near =
                timeline.since(seeds[0].at.plus(-QUIET)).take_while(|entry| entry.at.millis <= end.millis);
            let entries: Vec<_> =
                near.filter(|it| !is_taken[it.index] && (!is_chronic[it.index] || is_close(it))).collect();
            entries.iter().for_each(|entry| is_taken[entry.index] = true);
            bursts.push(Group { entries, is_chronic: false });
        }
    }
    chronic.retain(|group| group.entries.iter().any(|entry| !is_taken[entry.index]));
    bursts.sort_by_key(|burst| burst.first().index);
    (bursts, chronic)
}

/// One group for each thing that keeps failing.
fn chronic<'a>(timeline: &'a Timeline<'a>) -> Vec<Group<'a>> {
    let mut kinds: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let is_error =
        |it: &&Entry<'_>| harm_of(it).is_some_and(|harm| (Harm::Warning..Harm::NodeLost).contains(&harm));
    // A witness that keeps failing is the cause when the quorum goes.
    for entry in timeline.all.iter().filter(is_error).filter(|it| it.at.has_date() && !it.is(WITNESS_AWAY)) {
        kinds.entry((entry.says, &entry.about, entry.id)).or_default().push(entry);
    }
    let groups = kinds.into_values().map(|entries| Group { entries, is_chronic: true });
    let hours = |group: &Group<'_>| {
        group.entries.chunk_by(|a, b| a.at.millis / 3_600_000 == b.at.millis / 3_600_000).count()
    };
    groups.filter(|it| hours(it) >= CHRONIC_HOURS && !is_within(it.first().at, it.last().at, DAY)).collect()
}

/// Joins each burst to the earlier one that it continues.
fn joined<'a>(timeline: &'a Timeline<'a>, nodes: &Nodes, bursts: Vec<Group<'a>>) -> Vec<Group<'a>> {
    let mut groups: Vec<Group<'_>> = Vec::new();
    // The group in which each thing was last in trouble, and the one since which a node or the witness is away.
    let (mut troubled, mut away) = (BTreeMap::<&str, usize>::new(), BTreeMap::<&str, usize>::new());
    // The group that last named each thing, if only in routine work.
    let mut named = BTreeMap::<&str, usize>::new();
    // The planned work that has left a node paused. It is not over, so the next loss continues it.
    let mut paused = BTreeMap::<Option<&str>, usize>::new();
    let mut last_fault = None::<(usize, Time)>;
    // Each new group that names a thing of an earlier one, with that one.
    let mut parted = Vec::new();
    for burst in bursts {
        let troubles = burst.troubles();
        let (at, things) =
            (burst.first().at, BTreeSet::from_iter(burst.entries.iter().flat_map(|it| things(it))));
        // New trouble does not continue what is over merely because a role moves between the same nodes.
        let again = things
            .iter()
            .filter_map(|it| named.get(it))
            .filter(|it| troubles.is_empty() || away.values().any(|open| open == *it))
            .chain(victims(&troubles).into_iter().filter_map(|it| troubled.get(it)))
            .filter(|it| is_within(groups[**it].first().at, at, NIGHT));
        let returned =
            burst.entries.iter().take_while(|it| leavers(it).is_empty()).flat_map(|it| returners(it));
        let lacks_votes = burst.harms().any(|harm| harm == Harm::QuorumLost);
        let awaited = returned.chain(lacks_votes.then_some(WITNESS)).filter_map(|it| away.get(it));
        let still_out =
            away.values().filter(|it| lacks_votes && is_within(groups[**it].last().at, at, NIGHT));
        let awaited = awaited.chain(still_out).filter(|it| is_within(groups[**it].last().at, at, AWAY_MAX));
        let is_loss = troubles.iter().any(|it| harm_of(it) >= Some(Harm::NodeLost));
        // A node that takes a role without a resume was resumed before.
        if burst.entries.iter().all(|it| it.says != "node-resumed") {
            paused.retain(|node, _| burst.entries.iter().all(|it| pauses::taker(it) != *node));
        }
        // An orderly exit strands its roles just as well, if no other node can take them.
        let lacks_target = || {
            paused.len() + away.len() + 1 >= timeline.writers.len()
                || paused.keys().flatten().any(|node| targets::may_need(timeline, node, &troubles))
        };
        let needs_spare = is_loss
            || lacks_target()
                && troubles.iter().any(|it| it.is(ROLES) || it.is(MOVES))
                && burst
                    .entries
                    .iter()
                    .any(|it| it.is(&["shutdown-in-order", "service-stopped", "node-left"]));
        let unfinished =
            paused.values().filter(|it| needs_spare && is_within(groups[**it].last().at, at, AWAY_MAX));
        let own = std::cell::OnceCell::new();
        let again = BTreeSet::from_iter(again);
        let namesake = again.last().map(|it| **it);
        let again = again.into_iter().filter(|it| {
            !own.get_or_init(|| burst.as_part(timeline, nodes))
                .begins_anew(&groups[**it].as_part(timeline, nodes), timeline)
        });
        let path = || lost_volume::path_to_witness(timeline, &troubles).filter(|_| lacks_votes);
        let of_volume = lost_volume::behind(timeline, &troubles).or_else(path).and_then(|loss| {
            groups.iter().rposition(|group| group.entries.iter().any(|it| it.index == loss.index))
        });
        // A burst may end just after a new fault began. The warnings and the repair that follow belong to it too.
        let is_mild = troubles.iter().all(|it| harm_of(it) <= Some(Harm::Warning));
        let cut_short =
            last_fault.filter(|(_, time)| is_mild && is_within(*time, at, QUIET / 2)).map(|it| it.0);
        let place = again
            .take(1)
            .chain(awaited)
            .chain(unfinished)
            .chain(&of_volume)
            .chain(&cut_short)
            .min()
            .copied()
            .unwrap_or(groups.len());
        drop(own);
        parted.extend(namesake.filter(|_| place == groups.len()).map(|earlier| (earlier, place)));
        last_fault = troubles.iter().rfind(|it| harm_of(it) >= Some(Harm::Degraded)).map(|it| (place, it.at));
        if !burst.is_first_start() {
            named.extend(things.into_iter().map(|thing| (thing, place)));
        }
        troubled.extend(troubles.iter().flat_map(|it| self::things(it)).map(|thing| (thing, place)));
        if is_loss {
            paused.clear();
        }
        for entry in &burst.entries {
            match entry.says {
                "node-paused" if !is_loss => _ = paused.insert(entry.about.as_deref(), place),
                _ if let Some(node) = pauses::taker(entry) => _ = paused.remove(&Some(node)),
                "node-resumed" => _ = paused.remove(&entry.about.as_deref()),
                _ => (),
            }
            if troubles.is_empty() && entry.says == "service-running" {
                away.remove(entry.writer.as_str());
            }
            returners(entry).into_iter().for_each(|node| _ = away.remove(node));
            away.extend(leavers(entry).into_iter().map(|node| (node, place)));
        }
        match groups.get_mut(place) {
            Some(group) => group.entries.extend(burst.entries),
            None => groups.push(burst),
        }
    }
    rejoin(timeline, nodes, &parted, &mut groups);
    // Lines without a date belong to the only incident that has one.
    if groups.len() > 1 && groups.iter().filter(|group| group.first().at.has_date()).count() <= 1 {
        groups = vec![Group {
            entries: groups.into_iter().flat_map(|group| group.entries).collect(),
            is_chronic: false,
        }];
    }
    groups.iter_mut().for_each(|group| group.entries.sort_by_key(|entry| entry.index));
    groups
}

/// A second fault may look harmless until a third shows that the first had mattered too.
fn rejoin(timeline: &Timeline<'_>, nodes: &Nodes, parted: &[(usize, usize)], groups: &mut Vec<Group<'_>>) {
    for &(earlier, later) in parted.iter().rev() {
        let (old, new) = (&groups[earlier], &groups[later]);
        let has_grown = !is_within(new.first().at, new.last().at, QUIET);
        if has_grown && new.as_part(timeline, nodes).may_need(&old.as_part(timeline, nodes), timeline) {
            let entries = std::mem::take(&mut groups[later].entries);
            groups[earlier].entries.extend(entries);
            groups[earlier].entries.sort_by_key(|entry| entry.index);
        }
    }
    groups.retain(|group| !group.entries.is_empty());
}

/// A failed or stopped role may come online long after its last line.
fn add_recoveries<'a>(timeline: &'a Timeline<'a>, groups: &mut [Group<'a>]) {
    let (mut places, mut failed) = (vec![None; timeline.all.len()], BTreeMap::new());
    for (place, group) in groups.iter().enumerate() {
        group.entries.iter().for_each(|entry| places[entry.index] = Some(place));
    }
    for entry in timeline.all.iter().filter(|it| it.about.is_some()) {
        if entry.is(ROLES) || entry.is_stop {
            failed.insert(&entry.about, (places[entry.index], entry.at));
        } else if entry.says == "resource-online"
            && let Some((Some(place), at)) = failed.remove(&entry.about)
            && places[entry.index].is_none()
            && is_within(at, entry.at, NIGHT)
        {
            let entries = &mut groups[place].entries;
            entries.insert(entries.partition_point(|it| it.index < entry.index), entry);
        }
    }
}

const WITNESS: &str = "the witness";

/// The nodes that were lost, or else all that is in trouble: the loss of any node troubles the same volumes and roles.
fn victims<'a>(troubles: &[&'a Entry<'a>]) -> Vec<&'a str> {
    let lost: Vec<_> = troubles.iter().flat_map(|it| leavers(it)).collect();
    if lost.iter().all(|it| *it == WITNESS) {
        troubles.iter().flat_map(|it| things(it)).collect()
    } else {
        lost
    }
}

/// What a fact is about.
fn things<'a>(entry: &'a Entry<'a>) -> Vec<&'a str> {
    let is_of_host = entry.says.starts_with("storage-") || entry.is(&["restart-asked", "service-running"]);
    let named = [&entry.about, &entry.from, &entry.to]
        .into_iter()
        .flatten()
        .chain(is_of_host.then_some(&entry.writer));
    named
        .filter(|_| harm_of(entry).is_some())
        .map(String::as_str)
        .chain(leavers(entry))
        .chain(returners(entry))
        .collect()
}

fn leavers<'a>(entry: &'a Entry<'a>) -> Vec<&'a str> {
    match entry.says {
        "quorum-lost-here" | "service-stopped" | "service-crashed" | "join-failed" | "form-failed" => {
            entry.gone.iter().chain([&entry.writer]).map(String::as_str).collect()
        }
        "shutdown-in-order" => Vec::from_iter(entry.about.as_deref()),
        _ if entry.is(WITNESS_AWAY) => vec![WITNESS],
        _ => entry.gone.iter().map(String::as_str).collect(),
    }
}

pub(super) fn returners<'a>(entry: &'a Entry<'a>) -> Vec<&'a str> {
    match entry.says {
        "witness-won" => vec![WITNESS],
        _ if entry.is(BACK) || entry.says == "restarted-unexpectedly" => vec![&entry.writer],
        _ => entry.present.iter().filter(|_| entry.gone.is_empty()).map(String::as_str).collect(),
    }
}
