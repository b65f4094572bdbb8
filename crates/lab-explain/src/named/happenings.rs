//! The entries of a timeline other than outages.

use lab_cluster::{ClusterEvent, Drain, StartMode};
use lab_kernel::Record;
use lab_session::Session;
use lab_view::events::{cluster_of, is_about, objects_of, sentence};
use lab_view::object::ObjectRef;
use lab_view::record::host_of_or_former;
use lab_view::text::span;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::upkeep::{Obstacle, UpkeepEvent};
use lab_world::{Command, Event, World};

use super::entry::{Entry, What, clock};
use super::faults::{lasts, parts_of, repair_of};
use super::{Thing, periods, run};
use crate::render::command_sentence;
use crate::{Impact, Service, disk_io};

pub(super) fn periods_of<'a>(session: &'a Session, thing: &Thing<'_>, impacts: &[Impact]) -> Vec<Entry<'a>> {
    let world = session.world();
    let periods = periods::of(session, thing);
    let periods = periods.iter().map(|it| {
        let what =
            if it.is_symptom() { What::Symptom } else { What::Period { end: it.end.map(|it| it.time) } };
        Entry { time: it.start.time, ..Entry::new(it.decisive, what, it.sentence(world)) }
    });
    let stalls = thing.vm.into_iter().flat_map(|vm| disk_io::pauses(session, vm).map(move |it| (vm, it)));
    // A pause that lasted too long is told as an outage.
    let stalls = stalls.filter(|&(vm, (time, length, _))| {
        let mut outages = impacts.iter().filter(|it| it.who == Service::Vm(vm));
        outages.all(|it| it.time(time, time + length, |_| true) * 2 < length)
    });
    let stalls = stalls.map(|(vm, (time, length, record))| {
        let end = Some(time + length).filter(|it| *it < session.now());
        let was = if end.is_some() { "was" } else { "has been" };
        let words = format!("The disk I/O of {} {was} paused for {}.", world.vms[vm].name, span(length));
        Entry { time, ..Entry::new(record, What::Period { end }, words) }
    });
    periods.chain(stalls).collect()
}

/// The failures that struck the thing, and the work on it that went wrong.
pub(super) fn events_of<'a>(session: &'a Session, thing: &Thing<'_>) -> Vec<Entry<'a>> {
    let (world, parts) = (session.world(), needs_of(session.world(), thing));
    let is_in_cluster =
        |it: &ObjectRef| thing.cluster.is_some() && (is_shared(it) || it.cluster(world) == thing.cluster);
    // What it uses today may have failed before it was made.
    let first = session.log().iter().find(|it| is_about(world, &it.event, thing.name)).map(|it| it.id);
    let entry = |record: &'a Record<Event>| {
        let event = &record.event;
        if !is_injected(record) {
            return is_setback(world, thing, event)
                .then(|| Entry::new(record, What::Event { repeats: Vec::new() }, sentence(world, event)));
        }
        let (is_named, target) = (is_about(world, event, thing.name), objects_of(world, event));
        let is_needed = target.iter().any(|it| parts.contains(it) || is_in_cluster(it))
            || thing.pool(world).is_some()
                && matches!(event, Event::FaultInjected(Fault { target: FaultTarget::Drive(_), .. }));
        (is_named || is_needed && first < Some(record.id))
            .then(|| fault_entry(session, record, !is_named && target.iter().all(is_shared)))
    };
    run(session).filter_map(entry).chain(forced_starts(session, thing)).collect()
}

/// No event says that a start was forced, and without it the cluster would seem to have recovered by itself.
fn forced_starts<'a>(session: &'a Session, thing: &Thing<'_>) -> impl Iterator<Item = Entry<'a>> {
    let world = session.world();
    session.journal()[..session.played()].iter().filter_map(move |order| {
        let command = order.command.inner();
        let Command::StartService { host, mode: StartMode::ForceQuorum } = *command else { return None };
        let is_own =
            thing.host == Some(host) || thing.cluster.is_some() && thing.cluster == world.cluster_of(host);
        let start = run(session)
            .find(|it| is_own && it.time == order.time && it.event == Event::ServiceStarted(host))?;
        Some(Entry::new(start, What::ForcedStart, command_sentence(world, command)?))
    })
}

fn is_shared(object: &ObjectRef) -> bool {
    matches!(object, ObjectRef::Network(_) | ObjectRef::Array(_))
}

fn fault_entry<'a>(session: &Session, record: &'a Record<Event>, is_shared: bool) -> Entry<'a> {
    let end = repair_of(session, record).map(|it| format!(" This lasted until {}.", clock(it.time)));
    let length = end.or_else(|| lasts(session, record).then(|| " This has not changed since.".to_owned()));
    let what = What::Fault { has_length: length.is_some(), is_shared };
    Entry::new(record, what, sentence(session.world(), &record.event) + &length.unwrap_or_default())
}

/// The components of an object: its own parts, the networks and arrays that a host shares with others, and the cables that lead to a volume.
fn needs_of(world: &World, thing: &Thing<'_>) -> Vec<ObjectRef> {
    let mut needs = parts_of(world, thing);
    // A VM may have been on another host at the time.
    needs.retain(|it| thing.vm.is_none() || !matches!(it, ObjectRef::StorageCable(_)));
    if let Some(host) = thing.host {
        let luns = world.luns.iter().filter(|(lun, _)| world.is_granted(host, *lun));
        needs.extend(luns.map(|(_, it)| ObjectRef::Array(it.array)));
        needs.extend(world.nics.ids_of(host).map(|it| ObjectRef::Network(world.nics[it].network)));
    }
    let users = world
        .hosts
        .ids()
        .filter(|host| thing.volume.is_some_and(|it| world.is_granted(*host, world.csvs[it].lun)));
    needs.extend(users.map(ObjectRef::StorageCable));
    needs
}

/// True for a failure that a command brought about.
fn is_injected(record: &Record<Event>) -> bool {
    match record.event {
        Event::FaultInjected(_) | Event::PowerCut(_) => true,
        Event::NetworkCut { .. }
        | Event::LunRevoked { .. }
        | Event::NicEnabled { enabled: false, .. }
        | Event::NicAdminStatus { enabled: false, .. } => record.cause.is_none(),
        _ => false,
    }
}

/// True for a failed drain or update of the thing, its quarantine or eviction, and a failed move of a VM.
fn is_setback(world: &World, thing: &Thing<'_>, event: &Event) -> bool {
    let host = match *event {
        // The drain has an event of its own.
        Event::Upkeep(UpkeepEvent::UpdateBlocked(_, Obstacle::NotDrained(_))) => return false,
        Event::Upkeep(UpkeepEvent::UpdateBlocked(host, _)) => Some(host),
        Event::Cluster { note: ClusterEvent::MoveFailed { group, .. }, .. } => {
            return thing.vm.is_some_and(|vm| world.vms[vm].group == Some(group));
        }
        Event::Cluster {
            note:
                ClusterEvent::NodeDrain { node, drain: Drain::Failed }
                | ClusterEvent::NodeQuarantined(node)
                | ClusterEvent::NodeEvicted(node),
            ..
        } => host_of_or_former(&world.about(cluster_of(world, event)), node),
        _ => return false,
    };
    let cluster = cluster_of(world, event).or_else(|| world.cluster_of(host?));
    host.is_some() && host == thing.host || cluster.is_some() && cluster == thing.cluster
}
