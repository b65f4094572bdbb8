//! The actions that repair what is broken now. An object also offers the repairs of its parts, and of what it needs.

use lab_cluster::{CORE_GROUP, GroupState, Order, StartMode, Witness};
use lab_units::{ClusterId, HostId, LunId, NetworkId, VmId};
use lab_view::cable::is_pulled_storage_cable;
use lab_view::cluster::witness_to_start;
use lab_view::command::of_fault_target;
use lab_view::hardware::{cable_name, cables_under, has_no_cable, switch_on};
use lab_view::repair_label::{clearing_label, repair_label};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::{InstanceState, Power, VmHome};
use lab_world::upkeep::{NameAction, NameState, Upkeep, VmChange};
use lab_world::{Command, World};

use super::failures::{STORAGE_CABLE_FAULT, has_disk};
use super::{Action, Group, safe_action};
use crate::state::object::ObjectRef;

/// An object checks no more of its waiting VMs than this, because a large cluster may have thousands.
const MAX_WAITING_VMS: usize = 32;

/// An action, and the object that it repairs.
pub(super) struct Repair {
    pub broken: ObjectRef,
    pub action: Action,
}

fn repair(broken: ObjectRef, label: impl Into<String>, command: Command) -> Repair {
    Repair { broken, action: safe_action(label, command).under(Group::Repair) }
}

/// A repair that the row under the picture offers too.
fn shared_repair(world: &World, broken: ObjectRef, command: Command) -> Option<Repair> {
    Some(repair(broken, repair_label(world, &command)?, command))
}

/// The repairs that an object offers. Causes come before their effects, which also come and go by themselves.
/// Each is addressed to the cluster of what it repairs: a guest cluster also offers those of the hosts under it.
pub(super) fn repairs(world: &World, object: ObjectRef) -> Vec<Repair> {
    let mut all: Vec<Repair> = world.faults.iter().filter_map(|fault| of_fault(world, *fault)).collect();
    all.extend(
        world.armed.iter().flat_map(|armed| &armed.faults).map(|fault| cancel_planned_fault(world, *fault)),
    );
    all.extend(world.networks.ids().filter_map(|network| repair_network(world, network)));
    all.extend(world.nics.iter().filter(|(_, nic)| !nic.enabled).filter_map(|(nic, _)| {
        shared_repair(world, ObjectRef::Cable(nic), Command::SetNicEnabled { nic, enabled: true })
    }));
    let luns = || world.luns.ids().filter(|lun| offers_repairs_of(world, object, ObjectRef::Lun(*lun)));
    let hosts = world
        .hosts
        .with_guests()
        .ids()
        .filter(|host| offers_repairs_of(world, object, ObjectRef::Host(*host)));
    all.extend(luns().filter_map(|lun| unmask_repair(world, lun)));
    let (guests, hosts): (Vec<_>, Vec<_>) = hosts.partition(|host| world.vm_of(*host).is_some());
    all.extend(hosts.into_iter().filter_map(|host| start_host(world, host)));
    all.extend(luns().filter_map(|lun| bring_online(world, lun, object)));
    all.extend(guests.into_iter().filter_map(|guest| start_host(world, guest)));
    all.extend(start_witness(world));
    all.extend(of_cluster_name(world));
    if matches!(object, ObjectRef::Cluster(_) | ObjectRef::Vm(_)) {
        all.extend(resume_vms(world, object));
    }
    let address = |Repair { broken, action }| {
        let command = broken.in_focus(world).address(action.command);
        Repair { broken, action: Action { command, ..action } }
    };
    all.into_iter().filter(|it| offers_repairs_of(world, object, it.broken)).map(address).collect()
}

/// Whether `object` offers the repairs of `broken`.
fn offers_repairs_of(world: &World, object: ObjectRef, broken: ObjectRef) -> bool {
    is_own(world, object, broken)
        || world.is_converged() && depends_on_link(world, object, broken)
        || matches!(object, ObjectRef::Vm(vm) if disconnects_vm(world, broken, vm))
        || match (object, broken) {
            (ObjectRef::Cluster(cluster), _) => is_used_by(world, cluster, broken),
            (ObjectRef::Site(_) | ObjectRef::Network(_), ObjectRef::SiteLink) => true,
            (_, ObjectRef::Site(site)) => object.site(world) == Some(site),
            (ObjectRef::Host(host), ObjectRef::Cable(nic)) => world.nics[nic].host == host,
            (ObjectRef::Host(host), ObjectRef::StorageCable(of)) => of == host,
            (ObjectRef::Cable(nic) | ObjectRef::Switch(nic), ObjectRef::Network(network))
            | (ObjectRef::Network(network), ObjectRef::Cable(nic)) => world.nics[nic].network == network,
            (ObjectRef::Lun(lun), ObjectRef::Array(array))
            | (ObjectRef::Array(array), ObjectRef::Lun(lun)) => {
                world.luns.get(lun).is_some_and(|lun| lun.array == array)
            }
            (ObjectRef::Vm(vm), ObjectRef::Host(host)) => world.vm_place(vm) == host,
            (ObjectRef::Vm(vm), ObjectRef::Lun(_) | ObjectRef::Array(_)) => holds_files(world, broken, vm),
            (ObjectRef::Service(service), ObjectRef::Lun(_) | ObjectRef::Array(_)) => {
                holds_guest(world, broken, world.members_of(&world.services[service]).into_iter())
            }
            (ObjectRef::Vm(vm), ObjectRef::Cable(nic)) => world.vms[vm].guest == Some(world.nics[nic].host),
            (ObjectRef::Service(service), ObjectRef::Host(host)) => {
                let members = world.members_of(&world.services[service]);
                members.into_iter().any(|member| member == host || world.host_under(member) == host)
            }
            _ => false,
        }
}

/// Whether a VM lacks its network, and `broken` is under one of its virtual switches.
fn disconnects_vm(world: &World, broken: ObjectRef, vm: VmId) -> bool {
    let is_uplink =
        |nic| switch_on(world, nic).is_some_and(|name| world.switches_of(vm).any(|it| it == name));
    let mut nics = world.nics.ids_of(world.vm_place(vm));
    world.is_cut_off(vm)
        && nics.any(|nic| is_uplink(nic) && offers_repairs_of(world, ObjectRef::Switch(nic), broken))
}

/// Whether a disk or an array has files of this VM.
fn holds_files(world: &World, storage: ObjectRef, vm: VmId) -> bool {
    let mut luns = world.vm_homes(vm).filter_map(|home| match home {
        VmHome::Csv(csv) => Some(world.csvs.get(csv)?.lun),
        VmHome::Lun(lun) => Some(lun),
        VmHome::Local(_) => None,
    });
    luns.any(|lun| {
        storage == ObjectRef::Lun(lun)
            || world.luns.get(lun).is_some_and(|it| storage == ObjectRef::Array(it.array))
    })
}

fn holds_guest(world: &World, storage: ObjectRef, machines: impl Iterator<Item = HostId>) -> bool {
    machines.filter_map(|it| world.vm_of(it)).any(|vm| holds_files(world, storage, vm))
}

/// Whether `broken` is a member or a physical switch under `object`.
fn depends_on_link(world: &World, object: ObjectRef, broken: ObjectRef) -> bool {
    match (object, broken) {
        (ObjectRef::Cable(nic), _) if !has_no_cable(world, nic) => false,
        (ObjectRef::Cable(nic) | ObjectRef::Switch(nic), _) => cables_under(world, nic)
            .into_iter()
            .any(|it| [ObjectRef::Cable(it), ObjectRef::Network(world.nics[it].network)].contains(&broken)),
        (ObjectRef::Network(subnet), ObjectRef::Network(switch)) => {
            world.is_carried(subnet)
                && !world.is_carried(switch)
                && world.lan_of(subnet) == world.lan_of(switch)
        }
        _ => false,
    }
}

/// Whether a repair of `broken` is one of `object` itself.
pub(super) fn is_own(world: &World, object: ObjectRef, broken: ObjectRef) -> bool {
    match (object, broken) {
        (ObjectRef::Switch(uplink), ObjectRef::Cable(nic)) => uplink == nic,
        (ObjectRef::Cable(nic), ObjectRef::StorageCable(host)) => {
            world.nics[nic].host == host && is_pulled_storage_cable(world, nic)
        }
        (ObjectRef::Cluster(cluster), ObjectRef::Witness(of)) => cluster == of,
        (ObjectRef::Lun(lun), ObjectRef::Witness(cluster)) => {
            world.lost_witnesses.get(&cluster) == Some(&Witness::Disk(lun))
        }
        _ => object == broken,
    }
}

fn is_used_by(world: &World, cluster: ClusterId, part: ObjectRef) -> bool {
    let mut nodes = world.clusters[cluster].nodes.values().copied();
    match part {
        ObjectRef::Lun(_) | ObjectRef::Array(_)
            if holds_guest(world, part, world.clusters[cluster].nodes.values().copied()) =>
        {
            true
        }
        ObjectRef::Network(network) => {
            nodes.any(|host| world.nics.ids_of(host).any(|nic| world.nics[nic].network == network))
        }
        ObjectRef::Array(array) => {
            let luns = || world.luns.iter().filter(|(_, lun)| lun.array == array);
            nodes.any(|host| luns().any(|(lun, _)| world.is_granted(host, lun)))
        }
        ObjectRef::Host(host) => nodes.any(|node| node == host || world.host_under(node) == host),
        ObjectRef::Site(site) => nodes.any(|node| ObjectRef::Host(node).site(world) == Some(site)),
        ObjectRef::SiteLink => nodes.any(|node| ObjectRef::Host(node).site(world).is_some()),
        _ => part.cluster(world) == Some(cluster),
    }
}

/// The object that a fault has broken, and its name.
fn target_of(world: &World, fault: Fault) -> (ObjectRef, String) {
    let object = match fault.target {
        FaultTarget::Nic(nic) if world.nics.contains(nic) => {
            return (ObjectRef::Cable(nic), cable_name(world, nic));
        }
        FaultTarget::Host(host) if fault.name == STORAGE_CABLE_FAULT => ObjectRef::StorageCable(host),
        FaultTarget::Drive(drive) => return (of_fault_target(world, fault.target), drive.serial_number()),
        FaultTarget::Witness(cluster) => ObjectRef::Witness(cluster),
        other => of_fault_target(world, other),
    };
    (object, object.name(world).map(ToString::to_string).unwrap_or_default())
}

/// Nothing makes a real drive fast again, so its repair is to retire it. The drive's own row can still clear the fault.
fn of_fault(world: &World, fault: Fault) -> Option<Repair> {
    let Fault { name: "DriveSlow", target: FaultTarget::Drive(id) } = fault else {
        return Some(clear(world, fault));
    };
    let drive = world.drives().find(|it| it.id == id && it.retired.is_none())?;
    let retire = Command::Spaces(Box::new(lab_world::spaces::Order::Retire(id, true)));
    Some(repair(ObjectRef::Host(drive.host), format!("Retire the slow drive {}", id.serial_number()), retire))
}

pub(super) fn clear(world: &World, fault: Fault) -> Repair {
    repair(target_of(world, fault).0, clearing_label(world, fault), Command::Clear(fault))
}

fn cancel_planned_fault(world: &World, fault: Fault) -> Repair {
    let (broken, name) = target_of(world, fault);
    repair(broken, format!("Cancel the planned failure {} of {name}", fault.name), Command::Clear(fault))
}

/// A network that a fault keeps down is repaired by clearing that fault, and damage that a carried subnet has from its
/// switches is repaired there.
fn repair_network(world: &World, id: NetworkId) -> Option<Repair> {
    let network = &world.networks[id];
    let has_fault = || world.faults.iter().any(|fault| fault.target == FaultTarget::Network(id));
    let switches =
        || world.networks_beside(id).filter(|it| !world.is_carried(*it)).map(|it| &world.networks[it]);
    let is_inherited = || {
        world.is_carried(id)
            && if network.down {
                switches().all(|it| it.down)
            } else {
                switches().any(|it| !it.cuts.is_empty())
            }
    };
    let is_broken = (network.down || !network.cuts.is_empty()) && !has_fault() && !is_inherited();
    is_broken.then(|| shared_repair(world, ObjectRef::Network(id), Command::MendNetwork(id)))?
}

/// The hosts that had this LUN as a disk, and may no longer see it.
pub(crate) fn masked_from(world: &World, lun: LunId) -> Vec<HostId> {
    let hosts = world.hosts.with_guests().ids();
    let masked = hosts.filter(|host| !world.is_granted(*host, lun) && has_disk(world, *host, lun));
    // No array masks a shared virtual disk. This is asked last, because it searches the files of all VMs.
    masked.filter(|_| lab_view::san::is_on_array(world, lun)).collect()
}

fn unmask_repair(world: &World, lun: LunId) -> Option<Repair> {
    let hosts = Some(masked_from(world, lun)).filter(|it| !it.is_empty())?;
    shared_repair(world, ObjectRef::Lun(lun), Command::GrantLun { lun, hosts })
}

/// The next step that brings a host back into its cluster.
fn start_host(world: &World, id: HostId) -> Option<Repair> {
    let (host, broken) = (&world.hosts[id], ObjectRef::Host(id));
    if host.power == Power::Off {
        return shared_repair(world, broken, Command::PowerOn(vec![id]));
    }
    let member = host.membership.as_ref()?;
    if world.database_of(member.cluster).is_some_and(|it| it.quarantined().contains(member.node)) {
        let release = Command::Cluster(Order::ClearQuarantine(member.node));
        return Some(repair(broken, format!("Release {} from quarantine", host.name), release));
    }
    let start = Command::StartService { host: id, mode: StartMode::Normal };
    member.service.is_none().then(|| shared_repair(world, broken, start))?
}

/// A failed disk stays failed until its next retry, although it answers again. What needs an offline shared volume
/// offers it too; the volume itself has that among its operations.
fn bring_online(world: &World, lun: LunId, object: ObjectRef) -> Option<Repair> {
    let world = &*world.about(Some(world.cluster_of_disk(lun)?));
    let group = world.group_of_disk(lun)?;
    let is_down = match world.group(group)?.state {
        GroupState::Offline => object != ObjectRef::Lun(lun) && world.csvs.values().any(|it| it.lun == lun),
        state => state == GroupState::Failed,
    };
    (is_down && world.node_hosts().any(|host| world.reaches_lun(host, lun))).then(|| {
        let label = format!("Bring {} online", world.luns[lun].name);
        repair(ObjectRef::Lun(lun), label, Command::Cluster(Order::Online(group)))
    })
}

fn start_witness(world: &World) -> Option<Repair> {
    let broken = match witness_to_start(world)? {
        Witness::Disk(lun) => ObjectRef::Lun(lun),
        Witness::FileShare | Witness::Cloud => ObjectRef::Witness(world.cluster_id()),
    };
    shared_repair(world, broken, Command::Cluster(Order::Online(CORE_GROUP)))
}

/// VMs that still wait for a disk that answers again, as they do after a full volume.
fn resume_vms(world: &World, object: ObjectRef) -> impl Iterator<Item = Repair> {
    let instances = world
        .hosts
        .iter()
        .flat_map(|(id, host)| host.instances.iter().map(move |(vm, it)| (id, *vm, it.state)));
    instances
        .filter(move |(_, vm, state)| {
            *state == InstanceState::Critical && offers_repairs_of(world, object, ObjectRef::Vm(*vm))
        })
        .take(MAX_WAITING_VMS)
        .filter(|(host, vm, _)| world.reaches_home(*host, world.vms[*vm].home))
        .map(|(_, vm, _)| {
            let resume = Command::Upkeep(Upkeep::Vm(vm, VmChange::Resume));
            repair(ObjectRef::Vm(vm), format!("Resume {}", world.vms[vm].name), resume)
        })
}

fn of_cluster_name(world: &World) -> Vec<Repair> {
    if world.cluster().is_none_or(|cluster| cluster.name_state == NameState::Online) {
        return Vec::new();
    }
    let broken = ObjectRef::Cluster(world.cluster_id());
    let offer = |action| shared_repair(world, broken, Command::Upkeep(Upkeep::Name(action)));
    [NameAction::Start, NameAction::Repair].into_iter().filter_map(offer).collect()
}
