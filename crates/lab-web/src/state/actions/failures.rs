//! The actions that break something.

use lab_units::{HostId, LunId, NicId, VmId};
use lab_view::hardware::{cable_name, cables_under, has_no_cable, members_on, switch_on};
use lab_view::service::contrast::Failure;
use lab_view::storage::{LunPurpose, lun_purpose};
use lab_world::command::VmAction;
use lab_world::fault::{self, Fault, FaultTarget, FaultTargetKind};
use lab_world::service::Service;
use lab_world::{Command, World};

use super::{Action, Group, safe_action};
use crate::state::object::ObjectRef;

/// This fault has its own action, Cut power.
pub(crate) const POWER_LOSS_FAULT: &str = "HostPowerLost";
pub(super) const STORAGE_CABLE_FAULT: &str = "StoragePathLost";
const SWITCH_FAULT: &str = "NetworkDown";

/// The faults that are in sight. All others are folded.
const COMMON: [&str; 5] = ["ArrayDown", "GuestCrash", "WitnessLost", fault::SITE_LOST, fault::SITE_LINK_LOST];

pub(super) fn breaks(label: impl Into<String>, command: Command) -> Action {
    Action { breaks: true, ..safe_action(label, command).under(Group::Break) }
}

/// The failures of an object that exists, the most obvious one first.
pub(super) fn failures(world: &World, object: ObjectRef) -> Vec<Action> {
    let mut actions = match object {
        ObjectRef::Host(host) => of_host(world, host),
        ObjectRef::Vm(vm) => of_vm(world, vm),
        ObjectRef::Service(service) => of_service(world, &world.services[service]),
        ObjectRef::Cable(nic) => vec![unplug_action(world, nic)],
        ObjectRef::Switch(nic) if switch_on(world, nic).is_none() && !has_no_cable(world, nic) => Vec::new(),
        ObjectRef::Switch(nic) => {
            cables_under(world, nic).into_iter().map(|it| unplug_action(world, it)).collect()
        }
        ObjectRef::StorageCable(host) => {
            let fault = Fault { name: STORAGE_CABLE_FAULT, target: FaultTarget::Host(host) };
            vec![breaks(
                format!("{} of {}", fault.kind().title, world.host_name(host)),
                Command::Inject(fault),
            )]
        }
        ObjectRef::Network(network) if members_on(world, network).next().is_some() => {
            let fault = Fault { name: SWITCH_FAULT, target: FaultTarget::Network(network) };
            vec![breaks(format!("Cut power to {}", world.networks[network].name), Command::Inject(fault))]
        }
        ObjectRef::Network(network) => {
            let cut = Command::CutNetwork { network, between: None };
            vec![breaks(format!("Cut {}", world.networks[network].name), cut)]
        }
        ObjectRef::Lun(lun) => Vec::from_iter(pull_disk(world, lun)),
        ObjectRef::Cluster(_)
        | ObjectRef::Witness(_)
        | ObjectRef::Array(_)
        | ObjectRef::Site(_)
        | ObjectRef::SiteLink => Vec::new(),
    };
    actions.extend(catalogue_actions(world, object));
    if let ObjectRef::Vm(vm) = object {
        // These actions come last, because a migration adds one.
        actions.extend(source_and_destination(world, vm).into_iter().map(|host| cut_power(world, host)));
    }
    actions
}

fn cut_power(world: &World, host: HostId) -> Action {
    breaks(format!("Cut power to {}", world.host_name(host)), Command::CutPower(vec![host]))
}

fn unplug_action(world: &World, nic: NicId) -> Action {
    let verb = if has_no_cable(world, nic) { "Disable" } else { "Unplug" };
    breaks(format!("{verb} {}", cable_name(world, nic)), Command::SetNicEnabled { nic, enabled: false })
}

fn of_host(world: &World, host: HostId) -> Vec<Action> {
    // A host outside a cluster is usually being set up, and those actions need the room.
    let is_outside = world.cluster_of(host).is_none();
    let cables = world
        .nics
        .ids_of(host)
        .map(|nic| unplug_action(world, nic).folded_if(is_outside || has_no_cable(world, nic)));
    [cut_power(world, host)].into_iter().chain(cables).collect()
}

fn of_vm(world: &World, id: VmId) -> Vec<Action> {
    let vm = &world.vms[id];
    let patch =
        vm.guest.map(|guest| breaks(format!("Patch and restart {}", vm.name), Command::Restart(guest)));
    let turn_off = breaks(format!("Turn off {}", vm.name), Command::Vm { vm: id, action: VmAction::TurnOff });
    patch.into_iter().chain([turn_off]).collect()
}

/// The host of a VM, and its destination during a migration.
fn source_and_destination(world: &World, vm: VmId) -> Vec<HostId> {
    let from = world.vm_instance(vm).map(|(host, _)| host);
    let to = world.migration_of(vm).map(|migration| world.migrations[migration].to);
    from.into_iter().chain(to).collect()
}

fn of_service(world: &World, service: &Service) -> Vec<Action> {
    let kinds = [Failure::PowerCut, Failure::GuestCrash, Failure::PatchRestart, Failure::ServiceCrash];
    kinds.into_iter().filter_map(|failure| service_failure(world, service, failure)).collect()
}

/// A failure of the VM in which a service is active, or was last active.
pub(crate) fn service_failure(world: &World, service: &Service, failure: Failure) -> Option<Action> {
    let owner = service.group.and_then(|group| world.owner_of(group));
    let guest = world.serving(service).pop().or(owner).or_else(|| world.members_of(service).pop())?;
    let (vm, host) = (world.host_name(guest), world.host_name(world.host_under(guest)));
    let label = match failure {
        Failure::GuestCrash => format!("Crash Windows in {vm}"),
        Failure::PatchRestart => format!("Patch and restart {vm}"),
        Failure::PowerCut => format!("Cut power to {host}"),
        Failure::Drain => format!("Drain {host}"),
        Failure::ServiceCrash => format!("Crash {} in {vm}", service.spec.name),
    };
    Some(breaks(label, failure.against(world, guest)?))
}

/// Masks a LUN from the hosts that have it as a disk. A witness disk has a fault of its own, and a shared virtual disk
/// is a file that no array can mask.
fn pull_disk(world: &World, lun: LunId) -> Option<Action> {
    let unit = &world.luns[lun];
    let hosts: Vec<HostId> =
        unit.granted.iter().copied().filter(|host| has_disk(world, *host, lun)).collect();
    let can_be_masked = !hosts.is_empty()
        && !is_witness(world, lun)
        && world.vhd_of(lun).is_none()
        && !world.is_virtual_disk(lun);
    can_be_masked
        .then(|| breaks(format!("Pull {} from its hosts", unit.name), Command::RevokeLun { lun, hosts }))
}

/// Windows keeps a disk in its list when the array masks it.
pub(super) fn has_disk(world: &World, host: HostId, lun: LunId) -> bool {
    world.hosts.get(host).is_some_and(|host| host.disks.values().any(|disk| disk.lun == lun))
}

fn is_witness(world: &World, lun: LunId) -> bool {
    lun_purpose(world, lun) == LunPurpose::Witness
}

/// The faults of [`fault::ALL`] that strike this object.
fn catalogue_actions(world: &World, object: ObjectRef) -> impl Iterator<Item = Action> {
    let has_service = matches!(object, ObjectRef::Vm(vm) if world.vms[vm].guest.is_some() || !world.vms[vm].config.monitored.is_empty());
    let kinds = fault::ALL
        .iter()
        .filter(move |kind| kind.name != POWER_LOSS_FAULT && fault_applies(world, object, kind.name));
    kinds.filter(move |kind| has_service || kind.name != "ServiceCrash").filter_map(move |kind| {
        let fault = Fault { name: kind.name, target: fault_target(world, object, kind.strikes)? };
        let group = if fault::TROUBLE.contains(&kind.name) { Group::Trouble } else { Group::Break };
        Some(breaks(kind.title, Command::Inject(fault)).under(group).folded_if(!COMMON.contains(&kind.name)))
    })
}

/// Some faults make sense only with Storage Spaces Direct, and others only without it.
fn fault_applies(world: &World, object: ObjectRef, fault: &str) -> bool {
    let has_spaces = || world.spaces_cluster().is_some_and(|it| object.cluster(world) == Some(it));
    match (fault, object) {
        (_, ObjectRef::Array(array)) => !world.is_pool(array),
        ("RackPowerLost", ObjectRef::Host(host)) => has_spaces() && world.rack_of(host).is_some(),
        // A switch under teams has an action of its own, and a carried subnet has no power to lose.
        (SWITCH_FAULT, ObjectRef::Network(id)) => {
            !world.is_carried(id) && members_on(world, id).next().is_none()
        }
        (fault::DIRTY_LOG_FULL, _) => has_spaces(),
        (fault::WITNESS_ACCESS_DENIED, _) => {
            world.about(object.cluster(world)).configured_witness() == Some(lab_cluster::Witness::FileShare)
        }
        (STORAGE_CABLE_FAULT, _) => !has_spaces() || world.arrays.ids().any(|it| !world.is_hidden_array(it)),
        _ => true,
    }
}

/// The object as a target of this kind, if it is one.
fn fault_target(world: &World, object: ObjectRef, kind: FaultTargetKind) -> Option<FaultTarget> {
    Some(match (kind, object) {
        (FaultTargetKind::Host, ObjectRef::Host(id)) => FaultTarget::Host(id),
        (FaultTargetKind::Vm, ObjectRef::Vm(id)) => FaultTarget::Vm(id),
        (FaultTargetKind::Array, ObjectRef::Array(id)) => FaultTarget::Array(id),
        (FaultTargetKind::Network, ObjectRef::Network(id)) => FaultTarget::Network(id),
        (FaultTargetKind::Site, ObjectRef::Site(id)) => FaultTarget::Site(id),
        (FaultTargetKind::SiteLink, ObjectRef::SiteLink) => FaultTarget::SiteLink,
        (FaultTargetKind::Nic, ObjectRef::Cable(id)) => FaultTarget::Nic(id),
        (FaultTargetKind::Cluster, ObjectRef::Cluster(id)) => FaultTarget::Cluster(id),
        (FaultTargetKind::Witness, ObjectRef::Cluster(id) | ObjectRef::Witness(id)) => {
            FaultTarget::Witness(id)
        }
        (FaultTargetKind::Witness, ObjectRef::Lun(lun)) if is_witness(world, lun) => {
            FaultTarget::Witness(world.cluster_of_disk(lun)?)
        }
        (
            FaultTargetKind::Host
            | FaultTargetKind::Vm
            | FaultTargetKind::Array
            | FaultTargetKind::Witness
            | FaultTargetKind::Cluster
            | FaultTargetKind::Network
            | FaultTargetKind::Drive
            | FaultTargetKind::Site
            | FaultTargetKind::SiteLink
            | FaultTargetKind::Nic,
            _,
        ) => return None,
    })
}
