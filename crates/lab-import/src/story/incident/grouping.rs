//! Decides which facts belong to one incident.
//!
//! The gravest facts gather the lesser ones around them, so routine never chains two incidents together. An error that
//! repeats for days is listed once, by its latest occurrence, and is not taken for the cause of another incident.

use std::cell::LazyCell;

use super::sequel::Part;
use super::{Group, Harm, Recurrence, harm_of};
use crate::events::OF_STORAGE_PATH;
use crate::story::*;

const DAY: i64 = 86_400;
/// Trouble with the same thing within this many seconds is one incident.
const NIGHT: i64 = DAY / 2;

/// An error is chronic if it comes in this many different hours, over more than a day.
const CHRONIC_HOURS: usize = 6;
/// Of the earlier troubles of one thing, only the last ones are compared with a new one.
const NAMESAKES_MAX: usize = 3;
/// These only end a fault. A host also logs them at every start.
const RECOVERIES: &[FactKind] = &[LinkUp, NetworkBack, CsvNormal, StorageConnectionBack, WitnessWon];

pub(super) fn all<'a>(timeline: &'a Timeline<'a>) -> Vec<Group<'a>> {
    let chronic = recurring_errors(timeline);
    let mut is_chronic = vec![false; timeline.all.len()];
    chronic.iter().flatten().for_each(|entry| is_chronic[entry.index] = true);
    let mut groups = join_bursts(timeline, bursts(timeline, &is_chronic));
    let is_news = |it: &&Entry<'_>| harm_of(it).is_some() && !it.is(RECOVERIES) && !is_chronic[it.index];
    groups.retain(|group| group.entries.iter().any(is_news));
    // Lines without a date belong to the only incident that has one.
    if groups.len() > 1 && groups.iter().filter(|group| group.first().at.has_date()).count() <= 1 {
        let entries = groups.into_iter().flat_map(|group| group.entries).collect();
        groups = vec![Group { entries, recurrence: None }];
    }
    groups.iter_mut().for_each(|group| group.entries.sort_by_key(|entry| entry.index));
    add_recoveries(timeline, &mut groups);
    let told = BTreeSet::from_iter(groups.iter().flat_map(|group| &group.entries).map(|entry| entry.index));
    groups.extend(chronic.iter().filter_map(|errors| latest_occurrence(timeline, errors, &told)));
    groups
}

impl<'a> Group<'a> {
    fn lacks_votes(&self) -> bool {
        self.harms().any(|harm| harm == Harm::QuorumLost)
    }

    /// The facts that are neither routine nor the exit of a node that was asked to leave.
    fn troubles(&self) -> Vec<&'a Entry<'a>> {
        let (mut asked, mut troubles) = (BTreeSet::new(), Vec::new());
        for &entry in &self.entries {
            match entry.says {
                RestartAsked => _ = asked.insert(&entry.writer),
                ShutdownInOrder | NodeLeft | NodeEvicted => asked.extend(&entry.about),
                ServiceRunning if !entry.is_sudden_start => _ = asked.remove(&entry.writer),
                ServiceStopped => (),
                _ if (entry.is_of_drive() || entry.is(UNHEARD)) && !asked.is_empty() => (),
                _ if !entry.gone.is_empty() && entry.gone.iter().all(|node| asked.contains(node)) => (),
                _ => troubles.extend((harm_of(entry) > Some(Harm::Planned)).then_some(entry)),
            }
        }
        troubles
    }
}

/// Facts that are close in time.
fn bursts<'a>(timeline: &'a Timeline<'a>, is_chronic: &[bool]) -> Vec<Group<'a>> {
    // A witness that keeps failing is the cause when the quorum goes.
    let is_ignored = |it: &Entry<'_>| is_chronic[it.index] && !it.is(WITNESS_AWAY);
    let mut is_taken = vec![false; timeline.all.len()];
    let mut bursts = Vec::new();
    for least in [Harm::NodeLost, Harm::Degraded, Harm::Warning, Harm::Planned] {
        let is_seed = |it: &&Entry<'_>| !is_taken[it.index] && !is_ignored(it) && harm_of(it) >= Some(least);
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
                near.filter(|it| !is_taken[it.index] && (!is_ignored(it) || is_close(it))).collect();
            entries.iter().for_each(|entry| is_taken[entry.index] = true);
            bursts.push(Group { entries, recurrence: None });
        }
    }
    bursts.sort_by_key(|burst| burst.first().index);
    bursts
}

/// The errors of each thing that keeps failing.
fn recurring_errors<'a>(timeline: &'a Timeline<'a>) -> Vec<Vec<&'a Entry<'a>>> {
    let mut kinds: BTreeMap<_, Vec<_>> = BTreeMap::new();
    let is_error =
        |it: &&Entry<'_>| harm_of(it).is_some_and(|harm| (Harm::Warning..Harm::NodeLost).contains(&harm));
    for entry in timeline.all.iter().filter(is_error).filter(|it| it.at.has_date()) {
        kinds.entry((entry.says, &entry.about, entry.id)).or_default().push(entry);
    }
    let is_chronic = |errors: &Vec<&Entry<'_>>| {
        let hours = errors.chunk_by(|a, b| a.at.millis / 3_600_000 == b.at.millis / 3_600_000).count();
        hours >= CHRONIC_HOURS && !is_within(errors[0].at, errors[errors.len() - 1].at, DAY)
    };
    kinds.into_values().filter(is_chronic).collect()
}

/// The first night of the last run of a chronic error, with its recoveries. Other incidents have `told` some errors.
fn latest_occurrence<'a>(
    timeline: &'a Timeline<'a>,
    errors: &[&'a Entry<'a>],
    told: &BTreeSet<usize>,
) -> Option<Group<'a>> {
    let untold = Vec::from_iter(errors.iter().filter(|it| !told.contains(&it.index)));
    let run = untold.chunk_by(|a, b| is_within(a.at, b.at, NIGHT)).next_back()?;
    let start = *run[0];
    let night = timeline.all[start.index..].iter().take_while(|it| is_within(start.at, it.at, NIGHT));
    let is_own = |it: &&Entry<'_>| {
        run.binary_search_by_key(&it.index, |error| error.index).is_ok()
            || it.is(RECOVERIES) && it.writer == start.writer && it.about == start.about
    };
    let recurrence = Recurrence { count: errors.len(), first: errors.first()?.at, last: errors.last()?.at };
    Some(Group { entries: night.filter(is_own).collect(), recurrence: Some(recurrence) })
}

/// Joins each burst to the earlier one that it continues.
fn join_bursts<'a>(timeline: &'a Timeline<'a>, bursts: Vec<Group<'a>>) -> Vec<Group<'a>> {
    let mut so_far = SoFar::default();
    // Each new group that names a thing of an earlier one, with that one.
    let mut parted = Vec::new();
    for burst in bursts {
        let (troubles, next) = (burst.troubles(), so_far.groups.len());
        so_far.note_unseen_resumes(&burst);
        let place = so_far.continued_by(timeline, &burst, &troubles).unwrap_or(next);
        if place == next {
            parted.extend(
                so_far.groups_with_same_subjects(&burst, &troubles, 1).last().map(|earlier| (*earlier, next)),
            );
        }
        so_far.add(burst, &troubles, place);
    }
    rejoin(timeline, &parted, &mut so_far.groups);
    so_far.groups
}

/// The groups up to some time, and what they have left open. The numbers are indices into `groups`.
#[derive(Default)]
struct SoFar<'a> {
    groups: Vec<Group<'a>>,
    /// The groups in which each thing was in trouble, the latest last.
    troubled: BTreeMap<&'a str, Vec<usize>>,
    /// The group since which a node or the witness is away.
    away: BTreeMap<&'a str, usize>,
    /// Nobody waits for these to come back, but their votes may be missed.
    evicted: BTreeSet<&'a str>,
    /// The group that last named each thing, if only in routine work.
    named: BTreeMap<&'a str, usize>,
    /// The planned work that has left a node paused.
    paused: BTreeMap<Option<&'a str>, usize>,
    last_fault: Option<(usize, Time)>,
    /// The group of each fact.
    places: BTreeMap<usize, usize>,
}

impl<'a> SoFar<'a> {
    /// A node that takes a role without a resume was resumed before.
    fn note_unseen_resumes(&mut self, burst: &Group<'a>) {
        if burst.entries.iter().all(|it| it.says != NodeResumed) {
            self.paused.retain(|node, _| burst.entries.iter().all(|it| pauses::taker(it) != *node));
        }
    }

    /// The earliest group that has a claim to the burst.
    fn continued_by(
        &self,
        timeline: &'a Timeline<'a>,
        burst: &Group<'a>,
        troubles: &Burst<'a>,
    ) -> Option<usize> {
        let namesakes = self.groups_with_same_subjects(burst, troubles, 1);
        let own = LazyCell::new(|| Part::of(timeline, burst));
        let part = |place: &usize| Part::of(timeline, &self.groups[*place]);
        let earlier = [
            self.with_lost_path(timeline, troubles)
                .or_else(|| namesakes.iter().copied().find(|it| !own.starts_new_incident(&part(it)))),
            self.awaiting(burst),
            self.unfinished_work(timeline, burst, troubles),
            self.with_lost_volume(timeline, burst, troubles),
            self.cut_short(burst, troubles),
        ];
        // A fault may come back after another one has troubled the same things.
        let older = &self.groups_with_same_subjects(burst, troubles, NAMESAKES_MAX) - &namesakes;
        earlier.into_iter().flatten().min().or_else(|| older.into_iter().find(|it| own.repeats(&part(it))))
    }

    /// The groups of this night that are about the same things. Of each thing, only the last `depth` troubles count.
    fn groups_with_same_subjects(
        &self,
        burst: &Group<'a>,
        troubles: &Burst<'a>,
        depth: usize,
    ) -> BTreeSet<usize> {
        let named = burst.entries.iter().flat_map(|it| subjects_of(it)).filter_map(|it| self.named.get(it));
        // New trouble does not continue what is over merely because a role moves between the same nodes.
        let is_open =
            |place| self.away.iter().any(|(node, open)| open == place && !self.evicted.contains(node));
        let named = named.filter(|it| troubles.is_empty() || is_open(*it));
        let troubled = victims(troubles).into_iter().filter_map(|it| self.troubled.get(it));
        let all = named.chain(troubled.flat_map(|it| it.iter().rev().take(depth))).copied();
        all.filter(|it| is_within(self.groups[*it].first().at, burst.first().at, NIGHT)).collect()
    }

    /// The group that lost a node or the witness, if this burst brings it back or lacks its vote.
    fn awaiting(&self, burst: &Group<'a>) -> Option<usize> {
        let returned =
            burst.entries.iter().take_while(|it| departing_nodes(it).is_empty()).flat_map(|it| returners(it));
        let returned = returned.filter(|it| !self.evicted.contains(it));
        let lacks_votes = burst.lacks_votes();
        let awaited = returned.chain(lacks_votes.then_some(WITNESS)).filter_map(|it| self.away.get(it));
        let still_out = self.away.values().filter(|it| lacks_votes && self.ended_within(**it, burst, NIGHT));
        awaited.chain(still_out).copied().filter(|it| self.ended_within(*it, burst, AWAY_MAX)).min()
    }

    /// Work that has left a node paused is not over, so the next loss continues it.
    fn unfinished_work(
        &self,
        timeline: &Timeline<'_>,
        burst: &Group<'a>,
        troubles: &Burst<'a>,
    ) -> Option<usize> {
        let work =
            self.paused.values().copied().filter(|it| self.ended_within(*it, burst, AWAY_MAX)).min()?;
        let lacks_target = self.paused.len() + self.away.len() + 1 >= timeline.writers.len()
            || self.paused.keys().flatten().any(|node| targets::may_need(timeline, node, troubles));
        // An orderly exit strands its roles just as well, if no other node can take them.
        let strands_roles = lacks_target
            && troubles.iter().any(|it| it.is(ROLES) || it.is(MOVES))
            && burst.entries.iter().has([ShutdownInOrder, ServiceStopped, NodeLeft]);
        (has_loss(troubles) || strands_roles).then_some(work)
    }

    fn with_lost_volume(
        &self,
        timeline: &'a Timeline<'a>,
        burst: &Group<'a>,
        troubles: &Burst<'a>,
    ) -> Option<usize> {
        let miss = troubles.iter().find(|it| it.is(WITNESS_AWAY) && rules::needs_array(it));
        let path = || layers::lost_path_behind(timeline, miss.filter(|_| burst.lacks_votes())?);
        self.place_of(layers::lost_volume_behind(timeline, troubles).or_else(path)?)
    }

    /// A host without its path loses the volumes when the node that carried its I/O leaves in order.
    fn with_lost_path(&self, timeline: &'a Timeline<'a>, troubles: &Burst<'a>) -> Option<usize> {
        let loss = troubles.iter().first_of([CsvLost, DiskMissing])?;
        timeline.around(loss.at, DETECTION, 0).first_of([ShutdownInOrder, ServiceStopped, NodeLeft])?;
        self.place_of(layers::lost_path_behind(timeline, loss)?)
    }

    fn place_of(&self, entry: &Entry<'_>) -> Option<usize> {
        self.places.get(&entry.index).copied()
    }

    /// A burst may end just after a new fault began. The warnings and the repair that follow belong to it too, and so
    /// does a network that only goes on flapping.
    fn cut_short(&self, burst: &Group<'a>, troubles: &Burst<'a>) -> Option<usize> {
        let (place, time) = self.last_fault?;
        let is_mild = troubles.iter().all(|it| harm_of(it) <= Some(Harm::Warning));
        let first = troubles.first().filter(|it| it.is(NETWORK) && !has_loss(troubles));
        let last_lines = self.groups[place].entries.iter().rev();
        let mut just_before = last_lines.take_while(|it| is_within(it.at, burst.first().at, EPISODE));
        let goes_on = first.is_some_and(|new| just_before.any(|old| old.is_like(new)));
        (is_mild && is_within(time, burst.first().at, QUIET / 2) || goes_on).then_some(place)
    }

    fn ended_within(&self, place: usize, burst: &Group<'a>, seconds: i64) -> bool {
        is_within(self.groups[place].last().at, burst.first().at, seconds)
    }

    fn note_return(&mut self, node: &str) {
        self.away.remove(node);
        self.evicted.remove(node);
    }

    fn add(&mut self, burst: Group<'a>, troubles: &Burst<'a>, place: usize) {
        self.last_fault =
            troubles.iter().rfind(|it| harm_of(it) >= Some(Harm::Degraded)).map(|it| (place, it.at));
        if !burst.is_first_start() {
            self.named
                .extend(burst.entries.iter().flat_map(|it| subjects_of(it)).map(|thing| (thing, place)));
        }
        for thing in troubles.iter().flat_map(|it| subjects_of(it)) {
            let places = self.troubled.entry(thing).or_default();
            places.extend((places.last() != Some(&place)).then_some(place));
        }
        for entry in &burst.entries {
            self.places.insert(entry.index, place);
            match entry.says {
                NodePaused => _ = self.paused.insert(entry.about.as_deref(), place),
                _ if let Some(node) = pauses::taker(entry) => _ = self.paused.remove(&Some(node)),
                _ if entry.is(pauses::ENDS) => _ = self.paused.remove(&entry.about.as_deref()),
                ServiceRunning if troubles.is_empty() => self.note_return(&entry.writer),
                _ => (),
            }
            returners(entry).into_iter().for_each(|node| self.note_return(node));
            self.evicted.extend(entry.about.as_deref().filter(|_| entry.is(NodeEvicted)));
            self.away.extend(departing_nodes(entry).into_iter().map(|node| (node, place)));
        }
        if has_loss(troubles) {
            self.paused.clear();
        }
        match self.groups.get_mut(place) {
            Some(group) => group.entries.extend(burst.entries),
            None => self.groups.push(burst),
        }
    }
}

fn has_loss(troubles: &Burst<'_>) -> bool {
    troubles.iter().any(|it| harm_of(it) >= Some(Harm::NodeLost))
}

/// A second fault may look harmless until a third shows that the first had mattered too.
fn rejoin(timeline: &Timeline<'_>, parted: &[(usize, usize)], groups: &mut Vec<Group<'_>>) {
    for &(earlier, later) in parted.iter().rev() {
        let (old, new) = (&groups[earlier], &groups[later]);
        let has_grown = !is_within(new.first().at, new.last().at, QUIET);
        if has_grown && Part::of(timeline, new).may_need(&Part::of(timeline, old)) {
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
        } else if entry.is(ResourceOnline)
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
    let lost: Vec<_> = troubles.iter().flat_map(|it| departing_nodes(it)).collect();
    if lost.iter().all(|it| *it == WITNESS) {
        troubles.iter().flat_map(|it| subjects_of(it)).collect()
    } else {
        lost
    }
}

/// What a fact is about.
fn subjects_of<'a>(entry: &'a Entry<'a>) -> Vec<&'a str> {
    let is_of_host = entry.is(OF_STORAGE_PATH) || entry.is([RestartAsked, ServiceRunning]);
    let named = [&entry.about, &entry.from, &entry.to]
        .into_iter()
        .flatten()
        .chain(is_of_host.then_some(&entry.writer));
    named
        .filter(|_| harm_of(entry).is_some())
        .map(String::as_str)
        .chain(departing_nodes(entry))
        .chain(returners(entry))
        .collect()
}

fn departing_nodes<'a>(entry: &'a Entry<'a>) -> Vec<&'a str> {
    match entry.says {
        QuorumLostHere | ServiceStopped | ServiceCrashed | JoinFailed | FormFailed => {
            entry.gone.iter().chain([&entry.writer]).map(String::as_str).collect()
        }
        ShutdownInOrder => Vec::from_iter(entry.about.as_deref()),
        _ if entry.is(WITNESS_AWAY) => vec![WITNESS],
        _ => entry.gone.iter().map(String::as_str).collect(),
    }
}

pub(super) fn returners<'a>(entry: &'a Entry<'a>) -> Vec<&'a str> {
    match entry.says {
        WitnessWon => vec![WITNESS],
        _ if entry.is(BACK) || entry.is(RestartedUnexpectedly) => vec![&entry.writer],
        _ => entry.present.iter().filter(|_| entry.gone.is_empty()).map(String::as_str).collect(),
    }
}
