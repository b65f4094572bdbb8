//! Events in words, and what each of them is about.

mod about;
pub mod kind;
mod objects;

use lab_cluster::ClusterEvent;
use lab_kernel::{EventId, Log, Record, SimTime};
use lab_units::{GroupId, Name, VmId};
use lab_world::event::Level;
use lab_world::fault::Moment;
use lab_world::{Event, World};

use self::kind::Kind;
use crate::describe::Description;
use crate::record::described;

pub use crate::describe::decision::wait_words;
pub use about::{cluster_of, concerns_cluster, is_about, newest_in};
pub use objects::objects_of;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventView {
    pub id: EventId,
    pub time: SimTime,
    /// The host that reports it, or the lab.
    pub who: Name,
    pub level: Level,
    /// The Windows event id; `None` if only the lab has this event.
    pub number: Option<u32>,
    pub source: &'static str,
    pub name: &'static str,
    pub sentence: String,
    /// The event it follows from.
    pub cause: Option<EventId>,
}

pub fn view(world: &World, record: &Record<Event>) -> EventView {
    described(world, &record.event, |description| row(record, description))
}

pub fn row(record: &Record<Event>, description: Description<'_>) -> EventView {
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

/// Whether an event belongs to the hidden start of a lesson. Only what Windows would have logged stays as evidence.
pub fn is_hidden(log: &Log<Record<Event>>, record: &Record<Event>) -> bool {
    (record.id.0 as usize) < log.sealed() && record.event.filing().id.is_none()
}

/// Whether an event is a warning or an error, and more than the missed heartbeats of a node that has left in order.
pub fn is_bad_news(log: &Log<Record<Event>>, record: &Record<Event>) -> bool {
    let Event::RouteDown { peer, .. } = record.event else {
        return record.event.filing().level > Level::Information;
    };
    let mut earlier = (0..record.id.0 as usize).rev().filter_map(|at| log.get(at));
    let has_left = earlier.find_map(|it| match it.event {
        Event::Cluster { host, note: ClusterEvent::Leaving(_) } if host == peer => Some(true),
        Event::ServiceStarted(host) if host == peer => Some(false),
        _ => None,
    });
    has_left != Some(true)
}

pub fn sentence(world: &World, event: &Event) -> String {
    described(world, event, |description| description.sentence())
}

/// A moment of a migration, as it stands before "of a migration".
pub fn moment_words(moment: Moment) -> String {
    match moment {
        Moment::Setup => "the set-up".to_owned(),
        Moment::Pass(number) => format!("pass {number}"),
        Moment::StopAndCopy => "the last copy".to_owned(),
        Moment::Handover => "the handover".to_owned(),
        Moment::Announcement => "the final announcement".to_owned(),
    }
}

/// The VM whose state or migration an event reports.
pub fn vm_in(world: &World, event: &Event) -> Option<VmId> {
    match Kind::of(event) {
        Kind::VmStarts(vm) | Kind::VmStalled(vm) | Kind::MigrationStarts(vm, ..) | Kind::Vm(vm) => Some(vm),
        Kind::Migration(id) => Some(world.migrations.get(id)?.vm),
        _ => None,
    }
}

/// The group that an event names.
pub fn group_in(event: &ClusterEvent) -> Option<GroupId> {
    match event {
        ClusterEvent::GroupOwner { group, .. }
        | ClusterEvent::GroupState { group, .. }
        | ClusterEvent::GroupFailed { group, .. }
        | ClusterEvent::MoveFailed { group, .. }
        | ClusterEvent::DrainMoveFailed { group, .. }
        | ClusterEvent::VmMonitored(group)
        | ClusterEvent::AwaitsNode { group, .. }
        | ClusterEvent::LeftFailed(group)
        | ClusterEvent::NoNodeLeft(group)
        | ClusterEvent::Role(group, _)
        | ClusterEvent::AntiAffinityConflict(group) => Some(*group),
        _ => None,
    }
}

pub fn cluster_event_of(event: &Event) -> Option<&ClusterEvent> {
    if let Event::Cluster { note, .. } = event { Some(note) } else { None }
}
