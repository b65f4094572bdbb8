//! Events in words, and the chain of causes behind each. "Why?" follows that chain through the log.

mod about;
mod cloud;
mod context;
mod contributing_causes;
pub(crate) mod copies;
mod decision;
mod delay;
mod disk;
mod kind;
mod main_cause;
mod membership;
mod objects;
mod role;
mod subject;
mod upkeep;
mod votes;

use lab_kernel::{EventId, Log, Record, SimTime};
use lab_units::Name;
use lab_units::map::Set;
use lab_world::event::Level;
use lab_world::fault::Moment;
use lab_world::{Event, World};

use crate::describe::Description;
use crate::record::described;

pub use crate::describe::decision::wait_words;
pub(crate) use about::newest_in;
pub use about::{cluster_of, concerns_cluster, is_about};
pub use objects::objects_of;
pub(crate) use subject::{group_in, vm_in};

use contributing_causes::contributing_causes;
use main_cause::main_cause;
pub(crate) use main_cause::{Lookback, cluster_event_of};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventView {
    pub id: EventId,
    pub time: SimTime,
    /// The host that reports it, or the lab.
    pub who: Name,
    pub level: Level,
    /// Its event id in Windows; `None` if only the lab has this event.
    pub number: Option<u32>,
    pub source: &'static str,
    pub name: &'static str,
    pub sentence: String,
    /// The event it follows from.
    pub cause: Option<EventId>,
}

/// One step of a causal chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub event: EventView,
    /// The citation of the rule behind it.
    pub rule: Option<&'static str>,
    /// The part of that rule that applied, in words.
    pub rule_text: Option<String>,
    /// Explains the delay between the cause and this step.
    pub waited: Option<String>,
    /// Whether the step is in the main chain, or in a contributing cause of the step before.
    pub further: Further,
}

/// The place of a step in an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Further {
    /// In the main chain.
    Not,
    /// A contributing cause.
    First,
    /// A cause of that contributing cause.
    Next,
}

pub fn view(world: &World, record: &Record<Event>) -> EventView {
    described(world, &record.event, |description| row(record, description))
}

fn row(record: &Record<Event>, description: Description<'_>) -> EventView {
    let (filing, sentence) = (record.event.filing(), description.sentence());
    let entry = description.entry;
    EventView {
        id: record.id,
        time: record.time,
        who: entry.who,
        level: filing.level,
        number: filing.id,
        source: filing.source,
        name: entry.name,
        sentence,
        cause: record.cause,
    }
}

/// The newest `limit` events, newest first.
pub fn newest(world: &World, log: &Log<Record<Event>>, limit: usize) -> Vec<EventView> {
    log.iter().rev().take(limit).map(|record| view(world, record)).collect()
}

/// Follows an event back to its root cause. After each step come its contributing causes, and their own causes unless
/// those are already listed.
pub fn chain(world: &World, log: &Log<Record<Event>>, id: EventId) -> Vec<Step> {
    let mut listed = Set::new();
    let main = follow_causes(world, log, id, &mut listed);
    let mut steps = Vec::new();
    for record in main {
        let cause = main_cause(world, log, record);
        steps.push(step(world, log, record, Further::Not));
        for other in contributing_causes(
            &Lookback { world: &world.about(cluster_of(world, &record.event)), log, record },
            cause,
        ) {
            for (nth, record) in follow_causes(world, log, other, &mut listed).into_iter().enumerate() {
                let place = if nth == 0 { Further::First } else { Further::Next };
                steps.push(step(world, log, record, place));
            }
        }
    }
    steps
}

/// The first event in the main chain of causes; the event itself if it has no cause.
pub(crate) fn root_cause<'a>(
    world: &World,
    log: &'a Log<Record<Event>>,
    id: EventId,
) -> Option<&'a Record<Event>> {
    follow_causes(world, log, id, &mut Set::new()).pop()
}

/// Whether an event belongs to the hidden start of a lesson. Only what Windows would have logged stays as evidence.
pub fn is_hidden(log: &Log<Record<Event>>, record: &Record<Event>) -> bool {
    (record.id.0 as usize) < log.sealed() && record.event.filing().id.is_none()
}

/// Whether an event is a warning or an error, and more than the missed heartbeats of a node that has left in order.
pub(crate) fn is_bad_news(log: &Log<Record<Event>>, record: &Record<Event>) -> bool {
    let Event::RouteDown { peer, .. } = record.event else {
        return record.event.filing().level > Level::Information;
    };
    let mut earlier = (0..record.id.0 as usize).rev().filter_map(|at| log.get(at));
    let has_left = earlier.find_map(|it| match it.event {
        Event::Cluster { host, note: lab_cluster::ClusterEvent::Leaving(_) } if host == peer => Some(true),
        Event::ServiceStarted(host) if host == peer => Some(false),
        _ => None,
    });
    has_left != Some(true)
}

/// Follows causes back until an event has none, or its cause is already listed.
fn follow_causes<'a>(
    world: &World,
    log: &'a Log<Record<Event>>,
    id: EventId,
    listed: &mut Set<EventId>,
) -> Vec<&'a Record<Event>> {
    let mut causes = Vec::new();
    let mut next = Some(id);
    while let Some(record) = next.and_then(|id| log.get(id.0 as usize)) {
        if is_hidden(log, record) || !listed.insert(record.id) {
            break;
        }
        causes.push(record);
        // Causes are always earlier, so the walk ends.
        next = main_cause(world, log, record).filter(|cause| *cause < record.id);
    }
    causes
}

fn step(world: &World, log: &Log<Record<Event>>, record: &Record<Event>, further: Further) -> Step {
    let world = &world.about(cluster_of(world, &record.event));
    let past = Lookback { world, log, record };
    let cause = main_cause(world, log, record).and_then(|id| log.get(id.0 as usize));
    let description = context::describe(&past, cause);
    Step {
        rule: description.citation(),
        rule_text: description.rule_text(),
        event: row(record, description),
        waited: cause.and_then(|cause| delay::delay_sentence(&past, cause)),
        further,
    }
}

pub fn sentence(world: &World, event: &Event) -> String {
    described(world, event, |description| description.sentence())
}

/// A moment of a migration, as it stands before "of a migration".
pub(crate) fn moment_words(moment: Moment) -> String {
    match moment {
        Moment::Setup => "the set-up".to_owned(),
        Moment::Pass(number) => format!("pass {number}"),
        Moment::StopAndCopy => "the last copy".to_owned(),
        Moment::Handover => "the handover".to_owned(),
        Moment::Announcement => "the final announcement".to_owned(),
    }
}
