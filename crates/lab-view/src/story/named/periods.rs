//! What nodes and volumes themselves went through. Users may have felt none of it.

use lab_cluster::{ClusterEvent, GroupState, StopReason};
use lab_kernel::{EventId, Record};
use lab_session::Session;
use lab_units::map::Map;
use lab_units::{CsvId, HostId};
use lab_world::{Event, World};

use super::entry::clock;
use crate::explain::cluster_of;
use crate::record::host_of_or_former;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Condition {
    Paused(HostId),
    Out(HostId),
    Failed(CsvId),
}

/// A time in which a node or a volume was in one condition.
pub(super) struct Period<'a> {
    condition: Condition,
    pub(super) start: &'a Record<Event>,
    pub(super) end: Option<&'a Record<Event>>,
}

impl Period<'_> {
    pub(super) fn events(&self) -> impl Iterator<Item = EventId> {
        [self.start].into_iter().chain(self.end).map(|it| it.id)
    }

    /// It follows the time of the start.
    pub(super) fn sentence(&self, world: &World) -> String {
        let (name, state) = match self.condition {
            // The VM of a guest can be paused too.
            Condition::Paused(host) if world.vm_of(host).is_some() => {
                (&world.hosts[host].name, "paused as a node")
            }
            Condition::Paused(host) => (&world.hosts[host].name, "paused"),
            Condition::Out(host) => (&world.hosts[host].name, "out of the cluster"),
            Condition::Failed(csv) => (&world.csvs[csv].folder, "in the failed state"),
        };
        match self.end {
            Some(end) => format!("{name} was {state} until {}.", clock(end.time)),
            None => format!("{name} has been {state} since then."),
        }
    }
}

/// The periods of these nodes and volumes, in the order of their starts.
pub(super) fn of<'a>(session: &'a Session, hosts: &[HostId], volumes: &[CsvId]) -> Vec<Period<'a>> {
    let (mut periods, mut open) = (Vec::<Period<'a>>::new(), Map::new());
    for record in super::run(session).rev() {
        for (condition, holds) in changes(session.world(), &record.event).unwrap_or_default() {
            let is_wanted = match condition {
                Condition::Paused(host) | Condition::Out(host) => hosts.contains(&host),
                Condition::Failed(csv) => volumes.contains(&csv),
            };
            if holds && is_wanted && !open.contains_key(&condition) {
                open.insert(condition, periods.len());
                periods.push(Period { condition, start: record, end: None });
            } else if !holds && let Some(at) = open.remove(&condition) {
                periods[at].end = Some(record);
            }
        }
    }
    periods
}

/// The conditions that an event shows (true) or ends (false).
fn changes(world: &World, event: &Event) -> Option<Vec<(Condition, bool)>> {
    use Condition::{Failed, Out, Paused};
    let host_of = |node| host_of_or_former(&world.about(cluster_of(world, event)), node);
    Some(match *event {
        Event::ServiceStopped { host, reason: StopReason::Evicted } => {
            vec![(Paused(host), false), (Out(host), true)]
        }
        Event::ServiceStopped { host, .. } => vec![(Out(host), true)],
        Event::CsvFailed(csv) => vec![(Failed(csv), true)],
        Event::CsvResumed { csv, .. } => vec![(Failed(csv), false)],
        Event::Cluster { host, ref note } => vec![match *note {
            ClusterEvent::NodePaused { node, paused } => (Paused(host_of(node)?), paused),
            ClusterEvent::NodeEvicted(node) => (Paused(host_of(node)?), false),
            ClusterEvent::NodeRemoved(node) => (Out(host_of(node)?), true),
            ClusterEvent::ViewInstalled { .. } => (Out(host), false),
            ClusterEvent::GroupState { group, state: GroupState::Offline } => {
                (Failed(world.csvs.iter().find(|(_, it)| it.group == group)?.0), false)
            }
            _ => return None,
        }],
        _ => return None,
    })
}
