//! Puts the times of all files on as few timelines as the evidence allows.
//!
//! A time joins a timeline if the offset of its clock is known for its date: from events that both have, from a file of
//! the same kind, or from the head of a cluster.log. What cannot join begins a timeline of its own, and no story crosses
//! from one timeline to another.

mod daylight_saving;
mod matching;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use daylight_saving::{may_change_between, period};
pub(crate) use matching::OFFSET_MILLIS_MAX;
use matching::Reference;

use crate::events::{Fact, Time};
use crate::log::FileLog;

const MINUTE: i64 = 60_000;

/// What a file says about those of its times that have no zone.
#[derive(Clone, Debug, Default)]
pub(crate) struct FileClock {
    /// The file is a cluster.log without its header, so it may use UTC or local time. Other files use local time.
    pub(crate) is_unstated: bool,
    /// Local time minus UTC when the file was written.
    pub(crate) zone_minutes: Option<i64>,
    /// The numbers of the lines with events that were pasted into a cluster.log, in order.
    pub(crate) pasted_events: Vec<u32>,
}

/// The times of one file that share a clock. Those of a headless cluster.log sort first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Clock {
    is_local: bool,
    file: usize,
    is_pasted: bool,
}

impl Clock {
    fn of(files: &[FileClock], file: usize, line: u32) -> Clock {
        let is_pasted = files[file].pasted_events.binary_search(&line).is_ok();
        Clock { is_local: !files[file].is_unstated, file, is_pasted }
    }
}

/// By how much a clock is ahead of a timeline.
struct Offset {
    clock: Clock,
    minutes: i64,
    /// When that was so, by the clock. `None` for the clock that defines the timeline.
    at: Option<i64>,
    is_from_head: bool,
}

#[derive(Default)]
struct Timeline<'a> {
    is_utc: bool,
    offsets: Vec<Offset>,
    reference: Reference<'a>,
}

/// Facts that are on no timeline yet, by their clock and their period.
type Pending<'a> = BTreeMap<(Clock, i64), Vec<&'a Fact>>;

impl<'a> Timeline<'a> {
    /// The offset that is nearest in time counts. Of those, the clock's own does, and then one from matching events.
    fn offset(&self, clock: Clock, millis: i64) -> Option<i64> {
        let holds = |it: &&Offset| {
            it.clock.is_local == clock.is_local
                && it.at.is_none_or(|at| !may_change_between(at, millis, it.minutes))
        };
        let rank = |it: &Offset| {
            let distance = it.at.map_or(0, |at| period(at, None).abs_diff(period(millis, None)));
            (distance, it.clock != clock, it.is_from_head)
        };
        let ranked = BTreeSet::from_iter(self.offsets.iter().filter(holds).map(|it| (rank(it), it.minutes)));
        let mut ranked = ranked.into_iter();
        let (best, minutes) = ranked.next()?;
        // The nodes of a cluster may be in different zones.
        ranked.next().is_none_or(|rival| rival.0 != best).then_some(minutes)
    }

    /// Takes the facts that can join. Each may match others, so those with matches of their own go first.
    fn gather(&mut self, pending: &mut Pending<'a>) {
        for may_borrow in [false, true, true] {
            pending.retain(|&(clock, _), facts| {
                let at = facts[0].at.millis;
                let matched = self.reference.offset_of(facts);
                self.offsets.extend(matched.map(|minutes| Offset {
                    clock,
                    minutes,
                    at: Some(at),
                    is_from_head: false,
                }));
                let minutes = matched.or_else(|| self.offset(clock, at).filter(|_| may_borrow));
                minutes.inspect(|minutes| self.add(facts, *minutes)).is_none()
            });
        }
    }

    fn add(&mut self, facts: &[&'a Fact], minutes: i64) {
        facts.iter().for_each(|fact| self.reference.add(fact, fact.at.millis - minutes * MINUTE));
    }
}

/// Moves the times, and numbers the timelines of the facts. Returns the offsets in minutes that matching events gave,
/// by file.
pub(crate) fn align(
    files: &[FileClock],
    facts: &mut [Fact],
    logs: &mut [FileLog],
) -> BTreeMap<usize, BTreeSet<i64>> {
    let timelines = timelines(files, facts, logs);
    let mut matched = BTreeMap::<_, BTreeSet<_>>::new();
    for offset in timelines.iter().flat_map(|it| &it.offsets).filter(|it| it.at.is_some() && !it.is_from_head)
    {
        if offset.minutes != 0 && files[offset.clock.file].zone_minutes != Some(offset.minutes) {
            matched.entry(offset.clock.file).or_default().insert(offset.minutes);
        }
    }
    let timelines = Vec::from_iter(timelines.into_iter().map(|it| Timeline {
        is_utc: it.is_utc,
        offsets: it.offsets,
        ..Timeline::default()
    }));
    // Periods begin at whole hours, and a log has millions of lines.
    let mut by_hour = BTreeMap::new();
    let mut place = |clock: Clock, at: Time| {
        let find =
            || timelines.iter().enumerate().find_map(|it| Some((it.0, it.1.offset(clock, at.millis)?)));
        let hour = lacks_zone(at).then(|| at.millis.div_euclid(60 * MINUTE))?;
        let (number, minutes) = (*by_hour.entry((clock, hour)).or_insert_with(find))?;
        Some((number, Time { millis: at.millis - minutes * MINUTE, is_utc: timelines[number].is_utc }))
    };
    for (file, log) in logs.iter_mut().enumerate() {
        log.change_times(|line, at| place(Clock::of(files, file, line), at).map_or(at, |it| it.1));
    }
    for fact in facts.iter_mut() {
        let clock = Clock::of(files, fact.source.file, fact.source.line);
        (fact.timeline, fact.at) = place(clock, fact.at).unwrap_or((0, fact.at));
    }
    place_undated(facts);
    matched
}

fn timelines<'a>(files: &[FileClock], facts: &'a [Fact], logs: &[FileLog]) -> Vec<Timeline<'a>> {
    let mut pending = Pending::new();
    for fact in facts.iter().filter(|it| lacks_zone(it.at)) {
        let clock = Clock::of(files, fact.source.file, fact.source.line);
        pending.entry((clock, period(fact.at.millis, None))).or_default().push(fact);
    }
    let mut utc = Timeline { is_utc: true, offsets: stated_offsets(files, logs), ..Timeline::default() };
    // Local times can be compared with each other, so they are not divided only to show some of them in UTC.
    let is_convertible = |(&(clock, _), facts): (&(Clock, i64), &Vec<&Fact>)| {
        !clock.is_local || utc.offset(clock, facts[0].at.millis).is_some()
    };
    let mut all = Vec::new();
    if logs.iter().flat_map(FileLog::times).chain(facts.iter().map(|it| it.at)).any(|at| at.is_utc)
        || pending.iter().all(is_convertible)
    {
        utc.add(&Vec::from_iter(facts.iter().filter(|it| it.at.is_utc)), 0);
        utc.gather(&mut pending);
        all.push(utc);
    }
    while let Some(&(clock, _)) = pending.keys().next() {
        let mut timeline = Timeline::default();
        timeline.offsets.push(Offset { clock, minutes: 0, at: None, is_from_head: false });
        pending.extract_if(.., |key, _| key.0 == clock).for_each(|(_, facts)| timeline.add(&facts, 0));
        timeline.gather(&mut pending);
        all.push(timeline);
    }
    all
}

/// A head gives the offset of the moment of collection, which was after the last line.
fn stated_offsets(files: &[FileClock], logs: &[FileLog]) -> Vec<Offset> {
    let last = |log: &FileLog| log.times().filter(|at| at.has_date()).max();
    let offset = |(file, clock): (usize, &FileClock)| {
        let minutes = clock.zone_minutes?;
        let end = last(&logs[file]).or_else(|| logs.iter().filter_map(last).max())?;
        let at = Some(end.millis + if end.is_utc { minutes * MINUTE } else { 0 });
        Some(Offset {
            clock: Clock { is_local: true, file, is_pasted: false },
            minutes,
            at,
            is_from_head: true,
        })
    };
    files.iter().enumerate().filter_map(offset).collect()
}

/// A line without a date stays with the other lines of its file, or else with those of the first file that has dates.
fn place_undated(facts: &mut [Fact]) {
    let dated = facts.iter().filter(|it| it.at.has_date());
    let by_file = BTreeMap::from_iter(dated.map(|it| (it.source.file, it.timeline)));
    for fact in facts.iter_mut().filter(|it| !it.at.has_date()) {
        fact.timeline = *by_file.get(&fact.source.file).or(by_file.values().next()).unwrap_or(&0);
    }
}

fn lacks_zone(at: Time) -> bool {
    !at.is_utc && at.has_date()
}
