//! The failures of a thing and of its parts, and their repairs.

use lab_cluster::{ClusterEvent, InterfaceState};
use lab_kernel::Record;
use lab_session::Session;
use lab_units::LunId;
use lab_view::events::objects_of;
use lab_view::object::ObjectRef;
use lab_world::state::VmHome;
use lab_world::upkeep::UpkeepEvent;
use lab_world::{Event, World};

use super::{Thing, is_warning, run};
use crate::chain::root_cause;

/// The newest failure of a host's cables or drives, or of the storage under a VM or a volume.
pub(super) fn failure_of_part<'a>(session: &'a Session, thing: &Thing<'_>) -> Option<&'a Record<Event>> {
    let (world, parts) = (session.world(), parts_of(session.world(), thing));
    run(session)
        .filter(|it| is_failure(&it.event))
        .find(|it| objects_of(world, &it.event).iter().any(|object| parts.contains(object)))
}

pub(super) fn parts_of(world: &World, thing: &Thing<'_>) -> Vec<ObjectRef> {
    let storage = |lun: LunId| {
        world.luns.get(lun).into_iter().flat_map(move |it| [ObjectRef::Lun(lun), ObjectRef::Array(it.array)])
    };
    if let Some(host) = thing.host.filter(|it| world.vm_of(*it).is_none()) {
        let cables = world.nics.ids_of(host).map(ObjectRef::Cable);
        return cables.chain([ObjectRef::Host(host), ObjectRef::StorageCable(host)]).collect();
    }
    if let Some(id) = thing.vm {
        let lun = |home| match home {
            VmHome::Csv(csv) => world.csvs.get(csv).map(|it| it.lun),
            VmHome::Lun(lun) => Some(lun),
            VmHome::Local(_) => None,
        };
        let cable = ObjectRef::StorageCable(world.vm_place(id));
        return world.vm_homes(id).filter_map(lun).flat_map(|lun| storage(lun).chain([cable])).collect();
    }
    thing.volume.iter().flat_map(|it| storage(world.csvs[*it].lun)).collect()
}

pub(super) fn is_failure(event: &Event) -> bool {
    match event {
        Event::FaultInjected(_)
        | Event::NicEnabled { enabled: false, .. }
        | Event::NicAdminStatus { enabled: false, .. }
        | Event::CsvPaused(_) => true,
        Event::Upkeep(UpkeepEvent::Team(_)) => is_warning(event),
        Event::Cluster { note: ClusterEvent::Interface { state, .. }, .. } => {
            matches!(state, InterfaceState::Failed | InterfaceState::Unreachable)
        }
        _ => false,
    }
}

/// If an event follows from a repair, the failure that was repaired.
pub(super) fn failure_behind<'a>(session: &'a Session, record: &Record<Event>) -> Option<&'a Record<Event>> {
    let repair = root_cause(session.world(), session.log(), record.id)?;
    run(session).find(|it| repairs_failure(repair, it))
}

pub(super) fn repair_of<'a>(session: &'a Session, failure: &Record<Event>) -> Option<&'a Record<Event>> {
    next_change(session, failure).filter(|it| it.event != failure.event)
}

/// Whether an injected fault is still there.
pub(super) fn lasts(session: &Session, failure: &Record<Event>) -> bool {
    matches!(failure.event, Event::FaultInjected(fault) if session.world().faults.contains(&fault))
        && next_change(session, failure).is_none()
}

/// The repair of a fault, or the same fault again. A hang may have ended without an event of its own.
fn next_change<'a>(session: &'a Session, failure: &Record<Event>) -> Option<&'a Record<Event>> {
    session
        .log()
        .iter_from(failure.id.0 as usize + 1)
        .find(|it| it.event == failure.event || repairs_failure(it, failure))
}

fn repairs_failure(repair: &Record<Event>, failure: &Record<Event>) -> bool {
    let is_pair = match (&repair.event, &failure.event) {
        (Event::FaultCleared(fault), Event::FaultInjected(other)) => fault == other,
        (Event::NetworkMended(network), Event::NetworkCut { network: other, .. }) => network == other,
        (
            Event::NicAdminStatus { nic, enabled: true },
            Event::NicAdminStatus { nic: other, enabled: false },
        )
        | (
            Event::NicEnabled { nic, enabled: true },
            Event::NicEnabled { nic: other, enabled: false }
            | Event::NicAdminStatus { nic: other, enabled: false },
        ) => nic == other,
        (Event::LunGranted { lun, host }, other) => *other == Event::LunRevoked { lun: *lun, host: *host },
        (Event::CsvMaintained { csv, on: false }, other) => {
            *other == Event::CsvMaintained { csv: *csv, on: true }
        }
        // A forced start stops the service first.
        (Event::ServiceStarted(_), Event::ServiceStopped { .. })
            if repair.time == failure.time && failure.cause.is_none() =>
        {
            false
        }
        (
            Event::HostStarting(host),
            Event::PowerCut(other) | Event::StopError(other) | Event::HostOff(other),
        )
        | (Event::ServiceStarted(host), Event::ServiceStopped { host: other, .. }) => host == other,
        _ => false,
    };
    is_pair && failure.id < repair.id
}
