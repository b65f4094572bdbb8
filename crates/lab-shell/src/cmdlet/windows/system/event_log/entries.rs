//! What one machine has logged: those events of the lab that have a number in Windows.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use lab_cluster::{CORE_GROUP, ClusterEvent, Database, Witness};
use lab_kernel::{EventId, Record, SimTime};
use lab_units::{ClusterId, NodeSet, event_log as source};
use lab_view::contacts::Contacts;
use lab_view::events::{cluster_of, is_hidden};
use lab_world::Event;
use lab_world::event::{Level, VmStop};
use lab_world::guest_os::GuestEvent;
use lab_world::upkeep::UpkeepEvent;

use crate::cmdlet::prelude::*;

const SYSTEM: &str = "System";
const OPERATIONAL: &str = "Microsoft-Windows-FailoverClustering/Operational";
const VMMS_LOG: &str = "Microsoft-Windows-Hyper-V-VMMS-Admin";
const HA_LOG: &str = "Microsoft-Windows-Hyper-V-High-Availability-Admin";
const SPACES_LOG: &str = "Microsoft-Windows-StorageSpaces-Driver/Operational";
pub(super) const LOGS: &[&str] = &[SYSTEM, OPERATIONAL, HA_LOG, VMMS_LOG, SPACES_LOG];

const CLUSTERING: &str = "Microsoft-Windows-FailoverClustering";
pub(super) const VMMS: &str = "Microsoft-Windows-Hyper-V-VMMS";
const HA: &str = "Microsoft-Windows-Hyper-V-High-Availability";
const EVENT_LOG: &str = "EventLog";
pub(super) const SERVICES: &str = "Service Control Manager";
const POWER: &str = "Microsoft-Windows-Kernel-Power";
const SPACES: &str = "Microsoft-Windows-StorageSpaces-Driver";
pub(super) const PROVIDERS: &[&str] =
    &[CLUSTERING, VMMS, HA, EVENT_LOG, POWER, "User32", SERVICES, SPACES, source::LBFO];

/// Events that only these logs number, because the lab's own log has no need to.
const ROUTINE: &[u32] = &[41, 1_074, 1_201, 1_204, 1_641, 6_005, 6_006, 6_008, 7_036];

/// The pool's resource fails with it (facts: s2d P5).
const POOL_FAILED: u32 = 102;

/// The logs or providers that this lab writes to.
pub(super) fn in_use(world: &World, all: &[&'static str]) -> Vec<&'static str> {
    all.iter()
        .copied()
        .filter(|name| world.spaces().is_some() || !name.starts_with(SPACES))
        .filter(|name| world.is_converged() || *name != source::LBFO)
        .collect()
}

pub(super) fn is_logged(id: u32) -> bool {
    ROUTINE.contains(&id) || lab_world::event::is_logged(id)
}

pub(super) struct Entry {
    /// Counts from 1 in each log.
    pub(super) index: u32,
    pub(super) log: &'static str,
    pub(super) provider: &'static str,
    pub(super) id: u32,
    level: Level,
    pub(super) time: SimTime,
    pub(super) event: Event,
    /// The last witness that failed to answer. The event for its resource does not say which one that is.
    pub(super) failed_witness: Option<Witness>,
}

impl Entry {
    pub(super) fn level(&self) -> (u32, &'static str) {
        match self.level {
            Level::Critical => (1, "Critical"),
            Level::Error => (2, "Error"),
            Level::Warning => (3, "Warning"),
            Level::Information => (4, "Information"),
        }
    }

    pub(super) fn service_state(&self) -> &'static str {
        if matches!(self.event, Event::ServiceStarted(_)) { "running" } else { "stopped" }
    }

    pub(super) fn message(&self, world: &World) -> String {
        match self.id {
            41 => "The system has restarted without a clean shutdown.".into(),
            7_036 => format!("The Cluster Service service entered the {} state.", self.service_state()),
            6_008 => "The previous shutdown was unexpected.".into(),
            _ => lab_view::events::sentence(world, &self.event),
        }
    }
}

/// The events of a machine, newest first.
pub(super) fn entries(session: &Session, host: HostId) -> Vec<Entry> {
    let world = session.world();
    let cluster = world.cluster_of(host);
    let owners = Owners::of(session, cluster);
    let (mut all, mut counts, mut has_crashed) = (Vec::new(), [0; LOGS.len()], false);
    let (mut is_off_after, is_boot) = (power_watch(session, host), boot_watch(session, host));
    let guest = first_use(session, host);
    let mut failed_witness = None;
    for record in records(session) {
        if let Event::Cluster { note: ClusterEvent::WitnessFailed(witness), .. } = record.event {
            failed_witness = Some(witness);
        }
        has_crashed |=
            is_crash_of(&record.event, host) || guest.is_some_and(|it| crashes_before_first_use(&record, it));
        if is_off_after(&record.event, record.time) && record.event != Event::HostOff(host) {
            continue;
        }
        let mut add = |id, level, log, provider| {
            let count = &mut counts[LOGS.iter().position(|known| *known == log).unwrap_or_default()];
            *count += 1;
            all.push(Entry {
                index: *count,
                log,
                provider,
                id,
                level,
                time: record.time,
                event: record.event.clone(),
                failed_witness,
            });
        };
        if matches!(record.event, Event::ServiceStarted(it) | Event::ServiceStopped { host: it, .. } if it == host)
        {
            add(7_036, Level::Information, SYSTEM, SERVICES);
        }
        match record.event {
            _ if is_boot(&record) => {
                if std::mem::take(&mut has_crashed) {
                    add(41, Level::Critical, SYSTEM, POWER);
                    add(6_008, Level::Error, SYSTEM, EVENT_LOG);
                }
                add(6_005, Level::Information, SYSTEM, EVENT_LOG);
            }
            Event::HostShuttingDown(it) if it == host => add(1_074, Level::Information, SYSTEM, "User32"),
            Event::HostOff(it) if it == host => add(6_006, Level::Information, SYSTEM, EVENT_LOG),
            // Assumed: every node that runs logs them (facts: s2d L1, L2).
            Event::Spaces(_) if cluster.is_some() && cluster == world.spaces_cluster() => {
                let filing = record.event.filing();
                filing.id.into_iter().for_each(|id| add(id, filing.level, SPACES_LOG, SPACES));
                if filing.id == Some(POOL_FAILED) {
                    add(1_069, Level::Error, SYSTEM, CLUSTERING);
                }
            }
            _ if let Some((id, group)) = role_change(world, &record.event) => {
                let is_owner =
                    |owner| cluster.is_some_and(|it| world.clusters[it].nodes.get(&owner) == Some(&host));
                // The old owner logs a move too, unless the cluster has lost it (facts: events §4).
                let has_left = owners.giver(record.id, record.time, group).is_some_and(is_owner);
                if cluster_of(world, &record.event) == cluster
                    && (has_left || owners.after(record.id, group).is_some_and(is_owner))
                {
                    add(id, Level::Information, OPERATIONAL, CLUSTERING);
                }
            }
            _ if let Some((id, log, provider)) = event_identity(&record.event)
                && is_writer(world, host, &record.event) =>
            {
                add(id, record.event.filing().level, log, provider);
            }
            _ => (),
        }
    }
    all.reverse();
    all
}

/// The events that the user may see, and before a loss of quorum the removals that only Windows logs.
fn records(session: &Session) -> impl Iterator<Item = Cow<'_, Record<Event>>> {
    let (log, mut contacts) = (session.log(), Contacts::default());
    log.iter().flat_map(move |record| {
        let removals = contacts.removed_at(session.world(), &record.event).iter().filter_map(|node| {
            let Event::Cluster { host, .. } = record.event else { return None };
            let event = Event::Cluster { host, note: ClusterEvent::NodeRemoved(node) };
            Some(Cow::Owned(Record { event, ..*record }))
        });
        removals.chain([Cow::Borrowed(record)]).filter(|_| !is_hidden(log, record))
    })
}

fn is_crash_of(event: &Event, host: HostId) -> bool {
    matches!(*event, Event::PowerCut(it) | Event::StopError(it) | Event::Guest(it, GuestEvent::Halted) if it == host)
}

/// The VM of a guest, and since when its Windows is simulated. Before that, only the events of the VM tell of it.
fn first_use(session: &Session, host: HostId) -> Option<(VmId, SimTime)> {
    let vm = session.world().vm_of(host)?;
    Some((vm, session.log().iter().find(|it| it.event == Event::Guest(host, GuestEvent::Deployed))?.time))
}

/// Returns a predicate for whether an event marks a start of Windows.
pub(crate) fn boot_watch(session: &Session, host: HostId) -> impl Fn(&Record<Event>) -> bool {
    let guest = first_use(session, host);
    move |record| match (&record.event, guest) {
        (Event::HostStarted(it), _) => *it == host && guest.is_none_or(|(_, used)| record.time != used),
        (Event::VmStarted { vm, restored: false, .. }, Some((its, used))) => {
            *vm == its && record.time <= used
        }
        _ => false,
    }
}

fn crashes_before_first_use(record: &Record<Event>, (its, used): (VmId, SimTime)) -> bool {
    let Event::VmStopped { vm, why, .. } = record.event else { return false };
    vm == its && record.time <= used && !matches!(why, VmStop::ShutDown | VmStop::Saved | VmStop::MovedAway)
}

/// Given the events in order, it tells whether Windows is down or stands still after each.
pub(crate) fn power_watch(session: &Session, host: HostId) -> impl FnMut(&Event, SimTime) -> bool {
    let cuts = session.log().iter().filter(|it| it.event == Event::PowerCut(host));
    let (cuts, mut is_off) = (BTreeSet::from_iter(cuts.map(|it| it.time)), false);
    let mut is_paused = false;
    move |event, time| {
        match *event {
            Event::Guest(it, GuestEvent::Paused) if it == host => is_paused = true,
            Event::Guest(it, GuestEvent::Resumed(_)) | Event::HostStarted(it) if it == host => {
                is_paused = false
            }
            _ => (),
        }
        is_off &= *event != Event::HostStarted(host);
        is_off |= *event == Event::HostOff(host) || is_crash_of(event, host);
        // Hosts that lose their power together are recorded one by one, but none sees another go.
        is_off |= matches!(event, Event::PowerCut(_)) && cuts.contains(&time);
        is_off || is_paused
    }
}

/// The id, log and provider of an event that the lab numbers.
fn event_identity(event: &Event) -> Option<(u32, &'static str, &'static str)> {
    let filing = event.filing();
    let id = filing.id?;
    Some(match filing.source {
        // Assumed: informational events go to the operational log, except for redirected access.
        source::CLUSTER if filing.level == Level::Information && id != 5_121 => (id, OPERATIONAL, CLUSTERING),
        source::CLUSTER => (id, SYSTEM, CLUSTERING),
        // Facts: networks L1.
        source::LBFO => (id, SYSTEM, source::LBFO),
        source::VMMS => (id, VMMS_LOG, VMMS),
        source::HIGH_AVAILABILITY => (id, HA_LOG, HA),
        _ => return None,
    })
}

/// A role has come online, gone offline or moved (facts: events §4).
fn role_change(world: &World, event: &Event) -> Option<(u32, GroupId)> {
    let Event::Cluster { note, .. } = event else { return None };
    let (id, group) = match *note {
        ClusterEvent::GroupState { group, state: GroupState::Online } => (1_201, group),
        ClusterEvent::GroupState { group, state: GroupState::Offline } => (1_204, group),
        ClusterEvent::GroupOwner { group, .. } => (1_641, group),
        _ => return None,
    };
    (group == CORE_GROUP || world.has_vms(group) || world.service_of(group).is_some()).then_some((id, group))
}

/// Which node of one cluster owned each group when. The lab's log names the leader instead.
struct Owners<'w> {
    /// The old and the new owner in each move, by the group and the number of the event.
    moves: BTreeMap<(GroupId, u32), (NodeId, NodeId)>,
    /// The members by time, because Cluster Group changes hands just before the new view is logged.
    views: BTreeMap<SimTime, NodeSet>,
    latest: Option<&'w Database>,
}

impl<'w> Owners<'w> {
    fn of(session: &'w Session, cluster: Option<ClusterId>) -> Self {
        let world = session.world();
        let nodes = cluster.into_iter().flat_map(|cluster| world.clusters[cluster].nodes.values());
        let copies = nodes.filter_map(|host| world.hosts[*host].stored_database());
        let latest = copies.max_by_key(|database| database.tag);
        let mut owners = Owners { moves: BTreeMap::new(), views: BTreeMap::new(), latest };
        // The moves of Cluster Group since the last view, which is what completes them.
        let mut open = Vec::new();
        for record in session.log().iter() {
            let Event::Cluster { note, host } = &record.event else { continue };
            let is_ours = || cluster_of(world, &record.event) == cluster;
            match *note {
                ClusterEvent::GroupOwner { group, from, to, .. } if is_ours() => {
                    owners.moves.insert((group, record.id.0), (from, to));
                    open.extend((group == CORE_GROUP).then_some(record.id));
                }
                ClusterEvent::ViewInstalled { members, .. } if is_ours() => {
                    owners.views.insert(record.time, members);
                    // The last one has led to this view. An earlier one went unheard if the view parts its nodes.
                    open.pop();
                    owners.take_back(&open, |from, to| members.contains(from) != members.contains(to));
                    open.clear();
                }
                ClusterEvent::QuorumLost { .. } if is_ours() => {
                    let loser = world.node_of(*host);
                    owners.take_back(&open, |from, _| Some(from) == loser);
                }
                _ => (),
            }
        }
        owners.take_back(&open, |_, _| true);
        owners
    }

    /// An owner that is cut off can give Cluster Group away. Only it knows of that move.
    fn take_back(&mut self, moves: &[EventId], is_unheard: impl Fn(NodeId, NodeId) -> bool) {
        for event in moves {
            if let Some((from, to)) = self.moves.get_mut(&(CORE_GROUP, event.0))
                && is_unheard(*from, *to)
            {
                *to = *from;
            }
        }
    }

    /// The old owner in a move, if it is still a member.
    fn giver(&self, event: EventId, time: SimTime, group: GroupId) -> Option<NodeId> {
        let (from, _) = *self.moves.get(&(group, event.0))?;
        self.views.range(..=time).next_back()?.1.contains(from).then_some(from)
    }

    /// The owner right after an event.
    fn after(&self, event: EventId, group: GroupId) -> Option<NodeId> {
        Some(match self.moves.range((group, event.0)..=(group, u32::MAX)).next() {
            // A move logs the new state just before the new owner.
            Some(((_, moved), (_, to))) if *moved <= event.0 + 1 => *to,
            Some((_, (from, _))) => *from,
            None => self.latest?.groups.get(&group)?.owner,
        })
    }
}

/// An event that the lab ties to no machine is shown on every node of its cluster.
pub(crate) fn is_writer(world: &World, host: HostId, event: &Event) -> bool {
    if let Event::Upkeep(UpkeepEvent::Team(team)) = event {
        return team.host == host;
    }
    let who = lab_view::record::entry(world, event).who;
    match world.hosts.with_guests().iter().find(|(_, machine)| machine.name == who) {
        Some((writer, _)) => writer == host,
        // The event does not say where the VM was made.
        None if let Event::VmCreated(vm) = event => {
            world.vms.get(*vm).is_some_and(|vm| vm.registered == host)
        }
        None => world.cluster_of(host) == cluster_of(world, event).or(Some(ClusterId::FIRST)),
    }
}
