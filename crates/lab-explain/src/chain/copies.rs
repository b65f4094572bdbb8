//! Why a volume of Storage Spaces Direct lacks copies, is repaired or is offline.

use lab_cluster::{ClusterEvent, Witness};
use lab_kernel::EventId;
use lab_units::map::Set;
use lab_units::{LunId, Name, VmId};
use lab_world::Event;
use lab_world::service::ServiceEvent;
use lab_world::spaces::{CLAIM_DELAY, Detached, Event as Spaces, JobKind, PoolState, VolumeState};
use lab_world::state::VmHome;

use super::main_cause::Lookback;

/// The log chains the volumes that fail together, and gives a timer's event the cause that last set any timer.
pub(crate) fn main_cause(past: &Lookback<'_>) -> Option<EventId> {
    let newest = |fits: &dyn Fn(&Spaces) -> bool| Some(earlier_pool_states(past).find(|(_, it)| fits(it))?.0);
    match &past.record.event {
        Event::VmCritical { vm, host, critical: true } => {
            let stored = past.log.get(past.record.cause?.0 as usize)?;
            // An isolated node pauses its VMs whatever the volume does.
            volume_lost_by(past, *vm)
                .filter(|_| !matches!(stored.event, Event::ServiceStopped { host: its, .. } if its == *host))
        }
        Event::Service(id, ServiceEvent::Failed(..)) => {
            past.world.services.get(*id)?.spec.storage.iter().find_map(|lun| went_offline(past, *lun))
        }
        Event::Cluster { note: ClusterEvent::WitnessFailed(Witness::Disk(lun)), .. } => {
            went_offline(past, *lun)
        }
        Event::Cluster { note: ClusterEvent::GroupFailed { group, failure: Some(_) }, .. } => {
            went_offline(past, past.lun_of(*group)?)
        }
        Event::Spaces(event) => match &**event {
            Spaces::Retired(id, true) | Spaces::Rebound(id) | Spaces::Stalled(id)
                if past.record.cause.is_some() =>
            {
                newest(&|it| matches!(it, Spaces::Drives(_, ids, _) if ids.contains(id)))
            }
            // The pool takes new drives by itself, a little later, and a repair may have waited for them.
            Spaces::DrivesPooled(_) if past.record.cause.is_none() => {
                let mut lately = past.all_before().take_while(|it| past.now().since(it.time) <= CLAIM_DELAY);
                let added = lately.find(|it| {
                    past.now().since(it.time) == CLAIM_DELAY
                        && matches!(spaces_event(&it.event), Some(Spaces::DrivesAdded(..)))
                });
                Some(added?.id)
            }
            Spaces::JobStarted(..) if past.record.cause.is_none() => {
                let mut at_once = past.all_before().take_while(|it| it.time == past.now());
                Some(at_once.find(|it| matches!(spaces_event(&it.event), Some(Spaces::DrivesPooled(_))))?.id)
            }
            Spaces::JobEnded(name, ..) => {
                newest(&|it| matches!(it, Spaces::JobStarted(its, ..) if its == name))
            }
            Spaces::Volume(name, state) => {
                let (before, event) = earlier_pool_states(past).next()?;
                if state.is_online()
                    && matches!(event, Spaces::JobEnded(its, ..) if its == name)
                    && before.0 + 1 == past.record.id.0
                {
                    return Some(before);
                }
                let mut causes =
                    std::iter::successors(Some(past.record), |it| past.log.get(it.cause?.0 as usize));
                Some(causes.find(|it| !matches!(spaces_event(&it.event), Some(Spaces::Volume(..))))?.id)
            }
            _ => None,
        },
        _ => None,
    }
}

pub(crate) fn contributing_causes(past: &Lookback<'_>) -> Vec<EventId> {
    match &past.record.event {
        Event::VmStartFailed { vm, .. } => loss_of_volume(past, *vm).unwrap_or_default(),
        // A start that fails at once is counted from the order to start.
        Event::Cluster {
            note: ClusterEvent::GroupOwner { group, .. } | ClusterEvent::GroupState { group, .. },
            ..
        } => past.world.vms_of(*group).find_map(|vm| loss_of_volume(past, vm)).unwrap_or_default(),
        Event::Spaces(event) => match &**event {
            Spaces::Volume(name, VolumeState::NoRedundancy) => since_healthy(past, name),
            Spaces::Volume(
                _,
                VolumeState::Detached(Detached::Incomplete | Detached::MajorityDisksUnhealthy),
            )
            | Spaces::Pool(PoolState::NoQuorum, _) => still_absent(past),
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

fn loss_of_volume(past: &Lookback<'_>, vm: VmId) -> Option<Vec<EventId>> {
    let record = past.log.get(volume_lost_by(past, vm)?.0 as usize)?;
    Some([vec![record.id], contributing_causes(&Lookback { record, ..*past })].concat())
}

pub(crate) fn spaces_event(event: &Event) -> Option<&Spaces> {
    if let Event::Spaces(event) = event { Some(event) } else { None }
}

/// The newest first.
fn earlier_pool_states<'a>(past: &Lookback<'a>) -> impl Iterator<Item = (EventId, &'a Spaces)> {
    past.all_before().filter_map(|record| Some((record.id, spaces_event(&record.event)?)))
}

/// `None` if the volume was online at the time.
fn went_offline(past: &Lookback<'_>, lun: LunId) -> Option<EventId> {
    // A disk of a guest cluster is a file on a volume.
    let lun = match past.world.vhd_of(lun).map(|it| it.home) {
        Some(VmHome::Csv(csv)) => past.world.csvs.get(csv)?.lun,
        _ => lun,
    };
    let name = &past.world.virtual_disk(lun)?.name;
    earlier_pool_states(past).find_map(|(id, event)| match event {
        Spaces::Volume(its, state) if its == name => Some((!state.is_online()).then_some(id)),
        _ => None,
    })?
}

/// The first loss of a volume that the VM still lacks.
fn volume_lost_by(past: &Lookback<'_>, vm: VmId) -> Option<EventId> {
    past.volumes_under(vm).filter_map(|csv| went_offline(past, csv.lun)).min()
}

/// The losses of the drives that had not come back.
fn still_absent(past: &Lookback<'_>) -> Vec<EventId> {
    let (mut drives, mut hosts) = (Set::new(), Set::new());
    let absent = earlier_pool_states(past).filter(|(_, event)| match event {
        Spaces::Drives(_, ids, state) => {
            ids.iter().filter(|id| drives.insert(**id)).count() > 0 && !state.works()
        }
        Spaces::Maintenance(host, is_on) => hosts.insert(*host) && *is_on,
        _ => false,
    });
    absent.map(|(id, _)| id).collect()
}

/// A drive that is back counts until it is repaired (facts: s2d R11).
fn since_healthy(past: &Lookback<'_>, name: &Name) -> Vec<EventId> {
    let episode = earlier_pool_states(past)
        .take_while(|(_, it)| !matches!(it, Spaces::Volume(its, VolumeState::Ok) if its == name));
    let steps = episode.filter(|(_, event)| match event {
        Spaces::Drives(.., state) => !state.works(),
        Spaces::JobStarted(its, JobKind::Repair, _) => its == name,
        other => matches!(other, Spaces::Maintenance(_, true) | Spaces::Stalled(_)),
    });
    steps.map(|(id, _)| id).collect()
}
