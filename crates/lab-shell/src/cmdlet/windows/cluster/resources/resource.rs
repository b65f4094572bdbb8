//! Resources: what a group is made of.

use lab_cluster::policy::Scope;
use lab_cluster::{Database, Group, GroupKind, Setting, VmFailure, Wanted, Witness};
use lab_view::vm::{VmState, vm_state};
use lab_world::admin::Key;
use lab_world::upkeep::NameState;

use super::service_resources::{ServicePart, name_resource, name_type, part_state};
use super::{management_resources, pool_resource};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::address::{
    address_name, addresses_of, has_failed_address, usable_addresses,
};
use crate::cmdlet::windows::cluster::common::{AVAILABLE_STORAGE, database, without};
use crate::cmdlet::windows::cluster::{object_ref, stored_settings};
use crate::cmdlet::windows::guid::{GuidKind, cluster_guid};
use crate::lab::Handle;
use crate::types::enums;

pub(crate) const RESOURCE: Param = Param::new("Name", Kind::Text, "The resource.")
    .at(0)
    .required()
    .alias(&["InputObject"])
    .from_pipe(Pipe::Either);

/// The resource behind the name of the cluster.
pub(crate) const CLUSTER_NAME: &str = "Cluster Name";

#[derive(Clone)]
pub(crate) struct Resource {
    pub(crate) name: Name,
    pub(crate) state: &'static str,
    pub(crate) owner_group: Name,
    pub(crate) owner: NodeId,
    pub(crate) kind: &'static str,
    /// The group whose owners it has.
    pub(crate) group: GroupId,
    pub(crate) in_maintenance: bool,
    /// Which of its group's addresses it is, counted from 0.
    pub(crate) index: usize,
}

impl Resource {
    /// Where its description and parameters are stored.
    pub(crate) fn key(&self, world: &World) -> Key {
        match self.kind {
            "Physical Disk" if let Ok(lun) = find::cluster_disk(world, self.name.as_str()) => Key::Disk(lun),
            "Generic Service" | "File Server" | "Scale Out File Server" => {
                Key::Resource(self.group, "".into())
            }
            _ => Key::Resource(self.group, self.name.clone()),
        }
    }

    pub(super) fn is_witness(&self, world: &World) -> bool {
        self.group == lab_cluster::CORE_GROUP
            && world.database().and_then(|it| witness_name(world, it)).is_some_and(|name| name == self.name)
    }

    fn id(&self, world: &World) -> String {
        if let Key::Disk(lun) = self.key(world) {
            return cluster_guid(world, GuidKind::Disk, lun.0);
        }
        let parts = [self.group.0, resource_vm(world, self).map_or(0, |vm| vm.0)];
        let parts = parts.into_iter().chain(self.kind.bytes().map(u32::from)).chain(1..=self.index as u32);
        cluster_guid(
            world,
            GuidKind::Resource,
            parts.fold(0, |sum: u32, part| sum.wrapping_mul(65_599).wrapping_add(part)),
        )
    }
}

/// The two resources of a VM.
const VM_KINDS: [&str; 2] = ["Virtual Machine", "Virtual Machine Configuration"];

/// The VM that a resource is, or is the configuration of.
pub(super) fn resource_vm(world: &World, resource: &Resource) -> Option<VmId> {
    world.vms_of(resource.group).find(|vm| is_resource_of(world, *vm, resource.name.as_str()))
}

pub(crate) fn is_resource_of(world: &World, vm: VmId, resource: &str) -> bool {
    VM_KINDS.iter().any(|kind| Name::from(format!("{kind} {}", world.vms[vm].name)).is(resource))
}

/// The states of a VM's resources. The configuration of a VM that was shut down stays online, as an administrator's recorded output
/// shows. Taking the whole role offline saves the VM, and takes the configuration offline too.
fn vm_states(world: &World, group: &Group, vm: VmId) -> [&'static str; 2] {
    let of_group = state_word(group.state);
    let is_off_alone = group.is_partly_off() && group.kind.wants_off(vm);
    let is_shut_down = group.state == GroupState::Offline && vm_state(world, vm) == VmState::Off;
    [if is_off_alone { "Offline" } else { of_group }, if is_shut_down { "Online" } else { of_group }]
}

/// All resources, by name. Disks of Cluster Shared Volumes are not among them, as in Windows.
pub(crate) fn resources(world: &World, database: &Database) -> Vec<Resource> {
    let mut all: Vec<Resource> =
        database.groups.iter().flat_map(|(id, group)| of_group(world, *id, group)).collect();
    all.extend(witness(world, database));
    all.extend(pool_resource::resource(world, database));
    all.extend(crate::cmdlet::windows::cluster::roles::built_in::user_manager_resource(database));
    all.extend(management_resources::resources(world, database));
    for disk in all.iter_mut().filter(|resource| resource.kind == "Physical Disk") {
        disk.in_maintenance = matches!(disk.key(world), Key::Disk(lun) if world.is_disk_maintained(lun));
    }
    lab_script::ops::sort_by_key(&mut all, |resource| resource.name.as_str().to_lowercase());
    all
}

/// The resources that follow from the kind of a group.
pub(crate) fn of_group(world: &World, id: GroupId, group: &Group) -> Vec<Resource> {
    let made = |name: String, kind, owner_group: Name| Resource {
        name: name.into(),
        state: state_word(group.state),
        owner_group,
        owner: group.owner,
        kind,
        group: id,
        in_maintenance: false,
        index: 0,
    };
    let own = world.group_name(id);
    let addresses = |state| {
        let usable = usable_addresses(world, id);
        let address = |(index, address)| Resource {
            state: if usable.contains(&address) { state } else { "Offline" },
            index,
            ..made(address_name(id, index, address), "IP Address", own.clone())
        };
        addresses_of(world, id).into_iter().enumerate().map(address).collect::<Vec<_>>()
    };
    match group.kind {
        GroupKind::Core => {
            let name = made(CLUSTER_NAME.into(), "Network Name", own.clone());
            let state = if has_failed_address(world, id) { "Failed" } else { state_word(group.state) };
            [addresses(state), vec![Resource { state: name_state(world), ..name }]].concat()
        }
        GroupKind::Service(_) => {
            let state = |part| part_state(world, id, group, part);
            let part = |part, name, kind| Resource { state: state(part), ..made(name, kind, own.clone()) };
            let mut all = addresses(state(ServicePart::Address));
            all.push(part(ServicePart::Name, name_resource(world, id), name_type(world, id)));
            all.push(part(
                ServicePart::Service,
                own.to_string(),
                crate::cmdlet::windows::cluster::common::service_types(world, id).1,
            ));
            all.extend(
                group.kind.luns().map(|lun| part(ServicePart::Disk, disk_name(world, lun), "Physical Disk")),
            );
            all
        }
        GroupKind::Disk(lun) => {
            vec![made(disk_name(world, lun), "Physical Disk", AVAILABLE_STORAGE.into())]
        }
        GroupKind::Csv(..) => Vec::new(),
        GroupKind::Vm(..) | GroupKind::WithDisks { .. } => {
            let disk = |lun| made(disk_name(world, lun), "Physical Disk", own.clone());
            let vms = group.kind.vms().filter_map(|id| Some((id, world.vms.get(id)?)));
            let vms = vms.flat_map(|(id, vm)| {
                let states = VM_KINDS.into_iter().zip(vm_states(world, group, id));
                states.map(|(kind, state)| Resource {
                    state,
                    ..made(format!("{kind} {}", vm.name), kind, own.clone())
                })
            });
            group.kind.luns().map(disk).chain(vms).collect()
        }
    }
}

/// The resource of the configured witness, in Cluster Group.
pub(crate) fn witness(world: &World, database: &Database) -> Option<Resource> {
    let (id, core) = database.core()?;
    let name = witness_name(world, database)?;
    let kind = match database.witness? {
        Witness::Disk(_) => "Physical Disk",
        Witness::FileShare => "File Share Witness",
        Witness::Cloud => "Cloud Witness",
    };
    let state = match lab_view::cluster::witness_resource_state(world, database) {
        GroupState::Offline => "Offline",
        GroupState::Online => "Online",
        _ => "Failed",
    };
    let owner_group = world.group_name(id);
    Some(Resource {
        name,
        state,
        owner_group,
        owner: core.owner,
        kind,
        group: id,
        in_maintenance: false,
        index: 0,
    })
}

pub(crate) fn witness_name(world: &World, database: &Database) -> Option<Name> {
    Some(match database.witness? {
        Witness::Disk(lun) => disk_name(world, lun).into(),
        Witness::FileShare => "File Share Witness".into(),
        Witness::Cloud => "Cloud Witness".into(),
    })
}

fn disk_name(world: &World, lun: LunId) -> String {
    find::disk_name(world, lun).to_string()
}

/// A resource's state. Unlike a group's, it distinguishes OnlinePending from OfflinePending.
pub(crate) fn state_word(state: GroupState) -> &'static str {
    match state {
        GroupState::Online | GroupState::Moving => "Online",
        GroupState::Offline => "Offline",
        GroupState::OnlinePending => "OnlinePending",
        GroupState::OfflinePending => "OfflinePending",
        GroupState::Failed => "Failed",
    }
}

/// The resource with that name; the disk of a Cluster Shared Volume, which no list shows, is found, too.
pub(crate) fn find_resource(
    world: &World,
    database: &Database,
    given: &str,
) -> Result<Resource, ErrorRecord> {
    if let Some(resource) = find_vm_resource(world, database, given) {
        return Ok(resource);
    }
    let mut all = with_volumes(world, database);
    let names = all.iter().enumerate().map(|(at, resource)| (at, resource.name.clone()));
    let at = find::pick("resource", given, names, "")?;
    Ok(all.swap_remove(at))
}

/// Looks only in the group of the VM that the name mentions, so that a loop over all resources is not quadratic.
fn find_vm_resource(world: &World, database: &Database, given: &str) -> Option<Resource> {
    VM_KINDS.iter().find_map(|kind| {
        let vm = find::newest_vm(world, given.get(kind.len() + 1..)?)?;
        let id = world.vms[vm].group?;
        let resources = of_group(world, id, database.groups.get(&id)?);
        resources.into_iter().find(|it| it.kind == *kind && it.name.is(given))
    })
}

/// The resources, and the shared volumes, which Windows lists apart.
pub(crate) fn with_volumes(world: &World, database: &Database) -> Vec<Resource> {
    let mut all = resources(world, database);
    let volumes = database.groups.iter().filter_map(|(id, group)| match group.kind {
        GroupKind::Csv(csv, lun) => Some(Resource {
            name: disk_name(world, lun).into(),
            state: state_word(group.state),
            owner_group: world.group_name(*id),
            owner: group.owner,
            kind: "Physical Disk",
            group: *id,
            in_maintenance: world.csvs.get(csv).is_some_and(|csv| csv.maintenance),
            index: 0,
        }),
        GroupKind::Core
        | GroupKind::Disk(_)
        | GroupKind::Service(_)
        | GroupKind::Vm(..)
        | GroupKind::WithDisks { .. } => None,
    });
    all.extend(volumes);
    all
}

pub(crate) fn emit_resource(run: &mut Invocation<'_>, name: &str) -> Result<(), ErrorRecord> {
    let object = resource_object(run.world(), &find_resource(run.world(), database(run)?, name)?);
    run.emit(object);
    Ok(())
}

pub(crate) fn resource_object(world: &World, resource: &Resource) -> Object {
    let is_core = resource.group == lab_cluster::CORE_GROUP
        && resource.kind != pool_resource::KIND
        && !management_resources::KINDS.contains(&resource.kind);
    let policy = world.group(resource.group).map(|group| group.policy.clone()).unwrap_or_default();
    let stays_online = resource.kind == "Virtual Machine Configuration" && resource.state == "Online";
    let is_wanted = world.group(resource.group).is_some_and(|it| it.wanted == Wanted::Online || stays_online)
        && !(resource.is_witness(world) && world.is_witness_stopped());
    // Maintenance or a backup locks the resource, which sets flag 1 of StatusInformation.
    let is_backed_up =
        resource_vm(world, resource).is_some_and(|vm| world.hold_on(vm) == Some(VmFailure::Locked));
    let object = without("ClusterResource", "Group Node Status")
        .with("Name", resource.name.as_str())
        .with("State", enums::RESOURCE_STATE.value(resource.state))
        .with("OwnerGroup", object_ref::group(resource.owner_group.as_str()))
        .with("ResourceType", object_ref::resource_type(world, resource.kind))
        .with("OwnerNode", object_ref::node(world, resource.owner))
        .with("Cluster", object_ref::cluster(world))
        .with("IsCoreResource", is_core)
        .with("IsStorageClassResource", resource.kind == "Physical Disk")
        .with("IsNetworkClassResource", matches!(resource.kind, "IP Address" | "Network Name"))
        .with("Id", resource.id(world))
        .with("PersistentState", u32::from(is_wanted))
        .with("StatusInformation", u32::from(resource.in_maintenance || is_backed_up))
        .with("MaintenanceMode", resource.in_maintenance);
    let object = stored_settings::add_to(object, world, "ClusterResource", &resource.key(world));
    Setting::of(Scope::Resource)
        .fold(object, |object, setting| object.with(setting.name(), policy.get(setting)))
        .live(Handle::ClusterResource(resource.name.to_string()))
}

pub(crate) fn name_state(world: &World) -> &'static str {
    match world.cluster().map(|cluster| cluster.name_state) {
        Some(_) if has_failed_address(world, lab_cluster::CORE_GROUP) => "Offline",
        Some(NameState::Online) => "Online",
        Some(NameState::Failed(_)) => "Failed",
        Some(NameState::Offline) | None => "Offline",
    }
}

pub(crate) fn group_of_resource(world: &World, name: &str) -> Result<GroupId, ErrorRecord> {
    Ok(pool_resource::find_with_group(
        world,
        crate::cmdlet::windows::cluster::common::answering_database(world)?,
        name,
    )?
    .group)
}
