//! The VMs that each host shows by name, and the counts of all.

use lab_cluster::{Criterion, Occasion, VmFailure};
use lab_units::map::{Map, Set};
use lab_units::{HostId, OrderBy, VmId};
use lab_view::mark::vm::guest_trouble;
use lab_view::mark::{Mark, fault};
use lab_view::object::ObjectRef;
use lab_view::vm::VmState;
use lab_world::state::Purpose;

use super::guests::Guests;
use super::vm_status::{DiskAccess, VmStatus};
use super::votes::vote_of;
use super::words::{label, vote_words};
use super::{Lab, guests, moves};
use crate::scene::{Flow, MAX_NAMED, Presence, Stop, Vm, VmCounts};

#[derive(Default)]
pub(super) struct HostedVms {
    pub(super) named: Vec<Vm>,
    pub(super) counts: VmCounts,
}

/// Who is named first where there is no room for all.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Selected,
    /// A flow begins or ends at it.
    InFlow,
    /// The VM is migrating or blocking a drain.
    Involved,
    Troubled,
    Guest,
    Running,
    Off,
}

pub(super) fn by_host(lab: &Lab<'_>, guests: &Guests, flows: &[Flow]) -> Map<HostId, HostedVms> {
    let in_flows = flows.iter().flat_map(|flow| &flow.stops).filter_map(|stop| match stop {
        Stop::Vm { vm: ObjectRef::Vm(vm), .. } => Some(*vm),
        _ => None,
    });
    let in_flows: Set<VmId> = in_flows.collect();
    let left_behind: Set<VmId> =
        lab.history.not_drained.keys().flat_map(|group| lab.world.vms_of(*group)).collect();

    let mut hosts: Vec<(VmCounts, Vec<(Importance, VmId)>)> = Vec::new();
    hosts.resize_with(lab.world.hosts.next_id().0 as usize, Default::default);
    for vm in lab.vms.iter() {
        let destination = lab.moves.destination(vm.id);
        let importance = match vm.mark {
            _ if lab.is_selected(ObjectRef::Vm(vm.id)) => Importance::Selected,
            _ if in_flows.contains(&vm.id) => Importance::InFlow,
            _ if destination.is_some() || left_behind.contains(&vm.id) => Importance::Involved,
            Mark::Bad | Mark::Warn | Mark::Moving => Importance::Troubled,
            Mark::Ok if fault::of_vm(lab.session, vm.id).is_some() => Importance::Troubled,
            _ if guests.group_of(vm.id).is_some() => Importance::Guest,
            Mark::Ok => Importance::Running,
            Mark::Off => Importance::Off,
        };
        let (counts, ranked) = &mut hosts[vm.host.0 as usize];
        counts.all += 1;
        counts.moving += u32::from(destination.is_some() || moves::is_restored_by_move(vm));
        counts.down += u32::from(vm.mark == Mark::Bad);
        ranked.push((importance, vm.id));
        if let Some(destination) = destination {
            hosts[destination.0 as usize].1.push((importance, vm.id));
        }
    }

    let hosted = |(host, (counts, mut ranked)): (HostId, (VmCounts, Vec<(Importance, VmId)>))| {
        ranked.order_by(|it| *it);
        let first = ranked.iter().take(MAX_NAMED).filter_map(|(_, id)| lab.vms.get(*id));
        let named = first.map(|status| {
            let group = guests.group_of(status.id);
            if status.host == host {
                resident_vm(lab, status, group)
            } else {
                Vm { guest_group: group.map(|(index, _)| index), ..incoming_vm(lab, status, host) }
            }
        });
        (host, HostedVms { named: named.collect(), counts })
    };
    (0..).map(HostId).zip(hosts).map(hosted).collect()
}

fn resident_vm(lab: &Lab<'_>, status: &VmStatus, guest_group: Option<(usize, &str)>) -> Vm {
    let (world, vm) = (lab.world, &lab.world.vms[status.id]);
    let runs_well = status.state == VmState::Running && status.mark == Mark::Ok;
    let (mark, state) =
        guest_trouble(world, status.id).filter(|_| runs_well).unwrap_or((status.mark, status.word));
    // A slow disk matters less than a guest that is of no use.
    let news = activity_note(lab, status).filter(|(its, _)| *its != Mark::Ok || mark == Mark::Ok);
    let (mark, news) = news.map_or((mark, None), |(mark, news)| (mark, Some(news)));
    let duty = guests::service_role_text(world, status.id)
        .or_else(|| lab.instance_names.get(&status.id).map(|it| it.to_string()));
    let memory = lab_text::bytes(vm.assigned.0);
    let note = match (&news, mark) {
        (Some(news), _) => news,
        (None, Mark::Ok) => duty.as_ref().unwrap_or(&memory),
        (None, _) => state,
    };
    let vote = vm.guest.and_then(|guest| vote_of(lab, guest));
    let spoken: [&str; _] = [
        &format!("VM on {}", world.hosts[status.host].name),
        state,
        news.as_deref().filter(|news| *news != state).unwrap_or_default(),
        duty.as_deref().unwrap_or_default(),
        &memory,
        if vm.dvd { "a host DVD is attached" } else { "" },
        &guest_group.map(|(_, name)| format!("in {name}")).unwrap_or_default(),
        vote_words(vote),
    ];
    let glides = lab.moves.destination(status.id).is_some()
        || status.mark != Mark::Bad && lab.history.arrivals.get(&status.id) == Some(&true);
    Vm {
        label: label(ObjectRef::Vm(status.id), vm.name.as_str(), mark, note, &spoken),
        presence: if glides { Presence::Glides } else { Presence::Here },
        has_dvd: vm.dvd,
        service: vm.guest.and_then(|guest| guests::owned_service(world, guest)),
        vote,
        guest_group: guest_group.map(|(index, _)| index),
    }
}

fn incoming_vm(lab: &Lab<'_>, status: &VmStatus, host: HostId) -> Vm {
    let name = lab.world.vms[status.id].name.as_str();
    let spoken =
        format!("VM expected on {}, from {}", lab.world.hosts[host].name, lab.world.hosts[status.host].name);
    Vm {
        label: label(ObjectRef::Vm(status.id), name, Mark::Moving, "expected here", &[&spoken]),
        presence: Presence::Expected,
        has_dvd: false,
        service: None,
        vote: None,
        guest_group: None,
    }
}

/// What a VM that is not down is busy with, or held up by.
fn activity_note(lab: &Lab<'_>, status: &VmStatus) -> Option<(Mark, String)> {
    let transfer = lab.world.transfers.get(&status.id).map(|transfer| transfer.purpose);
    let fault = fault::of_vm(lab.session, status.id).filter(|_| !status.is_idle());
    let fault = fault.map(|(mark, words)| (mark, words.to_owned()));
    let (mark, words) = match (status.state, lab.moves.destination(status.id)) {
        _ if status.mark == Mark::Bad => return None,
        (VmState::Blackout, _) => (Mark::Moving, "paused to move"),
        (VmState::Saving, _) => (Mark::Moving, "saving to disk"),
        (_, Some(to)) => return Some((Mark::Moving, format!("moving to {}", lab.world.hosts[to].name))),
        _ if transfer == Some(Purpose::Restore) => (Mark::Moving, "restoring"),
        _ if transfer == Some(Purpose::CopyFiles) => (Mark::Moving, "moving its files"),
        _ if status.mark != Mark::Ok => return fault,
        _ if lab.moves.is_queued(status.id) => (Mark::Moving, "waits to move"),
        _ if is_left_behind(lab, status) => {
            let why = drain_obstacle(lab, status).map(|obstacle| format!(": {obstacle}"));
            return Some((Mark::Warn, format!("not moved{}", why.unwrap_or_default())));
        }
        _ if fault.is_some() => return fault,
        _ => match status.disk {
            DiskAccess::Redirected => (Mark::Ok, "I/O redirected"),
            DiskAccess::Starved => (Mark::Ok, "slow disk"),
            DiskAccess::Normal | DiskAccess::WaitingSince(_) => return None,
        },
    };
    Some((mark, words.to_owned()))
}

fn is_left_behind(lab: &Lab<'_>, status: &VmStatus) -> bool {
    lab.world.vms[status.id].group.is_some_and(|group| lab.history.not_drained.contains_key(&group))
        && lab.history.failed_drains.contains(&status.host)
}

/// Why the failed drain of its host has left a VM behind. `None` if it had nowhere to go, and now has.
fn drain_obstacle(lab: &Lab<'_>, status: &VmStatus) -> Option<&'static str> {
    let group = lab.world.vms[status.id].group?;
    let failure = lab.history.not_drained.get(&group)?;
    Some(match failure {
        Some(VmFailure::LocalMedia) => "DVD",
        Some(VmFailure::NoMemory) => "no room",
        Some(VmFailure::Processor | VmFailure::TooManyProcessors) => "CPU",
        Some(VmFailure::NoSwitch) => "no switch",
        Some(VmFailure::NoSanPort) => "no SAN",
        Some(VmFailure::Locked) => "backup",
        Some(VmFailure::Version) => "version",
        Some(VmFailure::NotConverging) => "too busy",
        Some(VmFailure::Cancelled) => "cancelled",
        Some(VmFailure::NoStorage | VmFailure::StaleConfiguration | VmFailure::VolumePaths) => "its disk",
        Some(
            VmFailure::NoNetwork
            | VmFailure::PortBlocked
            | VmFailure::NoMicrosoftClient
            | VmFailure::ProtectedNetwork,
        ) => "network",
        Some(_) => "error",
        None => {
            let placement = lab.quorum_of(status.host)?.world.leading()?.placement(group, Occasion::Leave);
            match placement.filter(|it| it.node().is_none())?.decided_by() {
                Some(Criterion::Room | Criterion::RoomByPreemption) => "no room",
                _ => "no host",
            }
        }
    })
}
