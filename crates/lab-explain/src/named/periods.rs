//! What nodes and volumes themselves went through. Users may have felt none of it.

use lab_cluster::rules::timing::DEFEND;
use lab_cluster::{ClusterEvent, GroupState, InterfaceState, StopReason};
use lab_kernel::{EventId, Record};
use lab_session::Session;
use lab_units::map::{Map, Set};
use lab_units::{CsvId, HostId, NetworkId};
use lab_view::events::cluster_of;
use lab_view::record::host_of_or_former;
use lab_world::spaces::{Event as Spaces, VolumeState};
use lab_world::{Event, World};

use super::Thing;
use super::entry::clock;
use crate::chain::copies::spaces_event;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Condition {
    Paused(HostId),
    Out(HostId),
    CutOff(HostId, NetworkId),
    Failed(CsvId),
    InMaintenance(CsvId),
    /// The volume has no coordinator.
    Stalled(CsvId),
    Degraded(CsvId),
}

impl Condition {
    /// `event` has begun it. A cluster leaves out what almost any loss of a node does to its volumes.
    fn is_of(self, world: &World, thing: &Thing<'_>, event: &Event) -> bool {
        let is_in = |cluster| thing.cluster.is_some() && cluster == thing.cluster;
        match self {
            Self::Paused(host) | Self::Out(host) | Self::CutOff(host, _) => {
                // A volume of a pool has copies on every node.
                let pool = thing.pool(world).filter(|_| matches!(self, Self::Out(_)));
                thing.host.map_or_else(|| world.host_name(host).is(thing.name), |it| it == host)
                    || cluster_of(world, event).is_some_and(|it| Some(it) == thing.cluster.or(pool))
            }
            Self::Failed(csv) | Self::InMaintenance(csv) => {
                thing.volume == Some(csv) || is_in(world.csvs.get(csv).map(|it| it.cluster))
            }
            Self::Stalled(csv) | Self::Degraded(csv) => thing.volume == Some(csv),
        }
    }
}

/// A time in which a node or a volume was in one condition.
pub(super) struct Period<'a> {
    condition: Condition,
    pub(super) start: &'a Record<Event>,
    /// What to ask for the causes: the start, unless the volume failed right after it.
    pub(super) decisive: &'a Record<Event>,
    pub(super) end: Option<&'a Record<Event>>,
}

impl<'a> Period<'a> {
    fn note_failure(&mut self, failure: &'a Record<Event>) {
        if self.decisive.id == self.start.id && failure.time.since(self.start.time) <= DEFEND {
            self.decisive = failure;
        }
    }

    pub(super) fn events(&self) -> impl Iterator<Item = EventId> {
        [self.start].into_iter().chain(self.end).map(|it| it.id)
    }

    /// Most failures of a network or a node show on its interfaces too.
    pub(super) fn is_symptom(&self) -> bool {
        matches!(self.condition, Condition::CutOff(..))
    }

    /// It follows the time of the start.
    pub(super) fn sentence(&self, world: &World) -> String {
        let (name, state) = match self.condition {
            // The VM of a guest can be paused too.
            Condition::Paused(host) if world.vm_of(host).is_some() => {
                (world.host_name(host), "paused as a node")
            }
            Condition::Paused(host) => (world.host_name(host), "paused"),
            Condition::Out(host) => (world.host_name(host), "out of the cluster"),
            Condition::CutOff(host, network) => (
                format!("The interface of {} on {}", world.host_name(host), world.network_name(network))
                    .into(),
                "failed or unreachable",
            ),
            Condition::Failed(csv) => (world.csvs[csv].folder.clone(), "in the failed state"),
            Condition::InMaintenance(csv) => (world.csvs[csv].folder.clone(), "in maintenance"),
            Condition::Stalled(csv) => (world.csvs[csv].folder.clone(), "unable to serve I/O"),
            Condition::Degraded(csv) => {
                let rest = self.end.map_or("some are still missing".to_owned(), |it| {
                    format!("had all of them again at {}", clock(it.time))
                });
                return format!("{} lost some of its copies, and {rest}.", world.csvs[csv].folder);
            }
        };
        match self.end {
            Some(end) => format!("{name} was {state} until {}.", clock(end.time)),
            None => format!("{name} has been {state} since then."),
        }
    }
}

/// The periods of a node, a volume, or those of a cluster, in the order of their starts.
pub(super) fn of<'a>(session: &'a Session, thing: &Thing<'_>) -> Vec<Period<'a>> {
    let (mut periods, mut open) = (Vec::<Period<'a>>::new(), Map::new());
    let (mut stalled, mut detached) = (Set::new(), Set::new());
    // The pool logs a volume by name, which an earlier one may have had.
    let made = thing
        .volume
        .and_then(|csv| session.log().iter().find(|it| it.event == Event::CsvAdded(csv)))
        .map(|it| it.id);
    for record in super::run(session).rev().filter(|it| made < Some(it.id)) {
        if let Some((csv, state)) = state_in_pool(session.world(), &record.event) {
            _ = if state.is_online() { detached.remove(&csv) } else { detached.insert(csv) };
        }
        let mut changes = condition_changes(session.world(), &record.event).unwrap_or_default();
        // A coordinator in a saved VM gives the volume up only when it wakes.
        if let [(Condition::Failed(csv), true)] = changes[..]
            && detached.contains(&csv)
        {
            changes.insert(0, (Condition::Stalled(csv), true));
        }
        for (condition, holds) in changes {
            match condition {
                Condition::Stalled(csv) => _ = if holds { stalled.insert(csv) } else { stalled.remove(&csv) },
                // The other side of a split has it online.
                Condition::Failed(csv) if holds && !stalled.contains(&csv) => continue,
                Condition::Failed(csv) if holds => {
                    let stall = periods.iter_mut().rfind(|it| it.condition == Condition::Stalled(csv));
                    stall.into_iter().for_each(|it| it.note_failure(record));
                }
                _ => (),
            }
            if holds
                && !open.contains_key(&condition)
                && condition.is_of(session.world(), thing, &record.event)
            {
                open.insert(condition, periods.len());
                periods.push(Period { condition, start: record, decisive: record, end: None });
            } else if !holds && let Some(at) = open.remove(&condition) {
                periods[at].end = Some(record);
            }
        }
    }
    // A volume that only changes its owner passes through these states.
    let is_brief = |it: &Period<'_>| it.end.is_some_and(|end| end.time.since(it.start.time) <= DEFEND);
    periods
        .retain(|it| !matches!(it.condition, Condition::Failed(_) | Condition::Stalled(_)) || !is_brief(it));
    periods
}

/// The conditions that an event shows (true) or ends (false).
fn condition_changes(world: &World, event: &Event) -> Option<Vec<(Condition, bool)>> {
    use Condition::{CutOff, Degraded, Failed, InMaintenance, Out, Paused, Stalled};
    let host_of = |node| host_of_or_former(&world.about(cluster_of(world, event)), node);
    Some(match *event {
        Event::ServiceStopped { host, reason: StopReason::Evicted } => {
            vec![(Paused(host), false), (Out(host), true)]
        }
        Event::ServiceStopped { host, .. } => vec![(Out(host), true)],
        Event::CsvFailed(csv) => vec![(Failed(csv), true)],
        Event::CsvMaintained { csv, on } => vec![(InMaintenance(csv), on)],
        Event::CsvResumed { csv, .. } => vec![(Failed(csv), false), (Stalled(csv), false)],
        Event::CsvPaused(csv) | Event::CsvHandedOver(csv) => vec![(Stalled(csv), true)],
        _ if let Some((csv, state)) = state_in_pool(world, event).filter(|it| it.1.is_online()) => {
            vec![(Degraded(csv), state != VolumeState::Ok)]
        }
        Event::Cluster { note: ClusterEvent::NodeEvicted(node), .. } => {
            let host = host_of(node)?;
            world
                .networks
                .ids()
                .map(|it| CutOff(host, it))
                .chain([Paused(host)])
                .map(|it| (it, false))
                .collect()
        }
        Event::Cluster { host, ref note } => vec![match *note {
            ClusterEvent::NodePaused { node, paused } => (Paused(host_of(node)?), paused),
            ClusterEvent::NodeRemoved(node) => (Out(host_of(node)?), true),
            ClusterEvent::Interface { network, node, state } => (
                CutOff(host_of(node)?, network),
                matches!(state, InterfaceState::Failed | InterfaceState::Unreachable),
            ),
            ClusterEvent::ViewInstalled { .. } => (Out(host), false),
            ClusterEvent::GroupState {
                group,
                state: state @ (GroupState::Offline | GroupState::Online | GroupState::Failed),
            } => {
                (Failed(world.csvs.iter().find(|(_, it)| it.group == group)?.0), state == GroupState::Failed)
            }
            _ => return None,
        }],
        _ => return None,
    })
}

fn state_in_pool(world: &World, event: &Event) -> Option<(CsvId, VolumeState)> {
    let Spaces::Volume(name, state) = spaces_event(event)? else { return None };
    let (csv, _) =
        world.csvs.iter().find(|(_, it)| world.virtual_disk(it.lun).is_some_and(|it| it.name == *name))?;
    Some((csv, *state))
}
