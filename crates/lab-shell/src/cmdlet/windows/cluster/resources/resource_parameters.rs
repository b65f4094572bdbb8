//! The parameters of resources and resource types: their values, and the commands that set them.

use lab_cluster::policy::Scope;
use lab_cluster::settings::Definition;
use lab_cluster::{CORE_GROUP, Database, Order, Property, Setting};
use lab_world::MigrationList;
use lab_world::admin::{Admin, CLUSTER_ADDRESS, FURTHER_ADDRESSES, Key};
use lab_world::service::Service;

use super::resource::{Resource, resource_vm};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::address::{
    addresses_of, check_unclaimed, further_addresses, network_holding, replace_address, set_further_addresses,
};
use crate::cmdlet::windows::cluster::disks::cluster_disk::disk_id;
use crate::cmdlet::windows::cluster::network::{first_switch, name_of, networks};
use crate::cmdlet::windows::cluster::stored_settings::{self, write_text};
use crate::cmdlet::windows::guid::{GuidKind, cluster_guid, guid, vm_number};
use crate::cmdlet::windows::hyper_v::disks::vm_folder::VmFolders;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::lab::to_u32;

const FOLLOWS: &str = "In the lab, the value is derived from the object that the resource represents.";
const WITNESS: &str = "Set-ClusterQuorum chooses the witness.";
const SUBNET: &str =
    "In the lab, the address is static and determines the network and mask. Set Address instead.";
/// The mask of an address behind a load balancer. It changes nothing in the lab.
const SINGLE_ADDRESS: &str = "255.255.255.255";

/// Parameters that no rule of the lab reads, by type of resource (facts: powershell §2).
const DEFAULTS: &[(&str, &str, u32)] = &[
    ("File Share Witness", "ArbitrationDelay", 6),
    ("Physical Disk", "DiskArbInterval", 3),
    ("Physical Disk", "DiskReload", 0),
    ("Virtual Machine", "ShutdownAction", 0),
];

pub(crate) struct Parameter {
    pub(crate) name: &'static str,
    pub(crate) value: Value,
    destination: Destination,
}

/// Where a new value goes.
enum Destination {
    Type(Property),
    Role(GroupId, Setting),
    Stored(Key, &'static Definition),
    Text(Key),
    Address(GroupId, usize),
    FurtherAddresses(GroupId),
    /// With the mask of the address's network.
    Mask(Key, String),
    ClusterName,
    Migration(MigrationList),
    /// The parameter is read-only, for this reason.
    Fixed(&'static str),
}

impl Parameter {
    pub(super) fn is_read_only(&self) -> bool {
        matches!(self.destination, Destination::Fixed(_))
    }

    /// The command that sets it; none for a fixed parameter that has this value already.
    pub(crate) fn set(&self, run: &Invocation<'_>, value: &Value) -> Result<Option<Command>, ErrorRecord> {
        let command = self.command(run.world(), value)?;
        if let Destination::Address(group, _) | Destination::FurtherAddresses(group) = self.destination {
            value.to_string().split(';').try_for_each(|it| check_unclaimed(run, Some(group), it))?;
        }
        Ok(command)
    }

    fn command(&self, world: &World, value: &Value) -> Result<Option<Command>, ErrorRecord> {
        let text = value.to_string();
        Ok(Some(match &self.destination {
            Destination::Type(property) => {
                Command::Cluster(Order::SetProperty(*property, to_u32(self.name, value)?))
            }
            Destination::Role(group, setting) => {
                Command::Cluster(Order::SetGroup(*group, *setting, to_u32(self.name, value)?))
            }
            Destination::Stored(key, row) => stored_settings::write(row, key.clone(), value)?,
            Destination::Text(key) => write_text(key.clone(), self.name, &text)?,
            Destination::Address(group, index) => replace_address(world, *group, *index, &text)?,
            Destination::FurtherAddresses(group) => set_further_addresses(world, *group, &text)?,
            Destination::Mask(..) if self.value.to_string() == text => return Ok(None),
            Destination::Mask(key, _) if text == SINGLE_ADDRESS => write_text(key.clone(), self.name, &text)?,
            Destination::Mask(key, own) if text == *own => write_text(key.clone(), self.name, &text)?,
            Destination::Mask(..) => {
                return Err(not_modelled(format!("The lab cannot change SubnetMask to {text}."), SUBNET));
            }
            Destination::ClusterName => Command::Admin(Admin::RenameCluster(text.into())),
            Destination::Migration(list) => {
                Command::SetMigrationList { list: *list, networks: networks_in(world, &text)? }
            }
            Destination::Fixed(_) if same_name(&self.value.to_string(), &text) => return Ok(None),
            Destination::Fixed(why) => {
                return Err(not_modelled(format!("The lab cannot change {}.", self.name), why));
            }
        }))
    }
}

pub(super) fn type_parameters(world: &World, database: &Database, kind: &str) -> Vec<Parameter> {
    if !same_name(kind, "Virtual Machine") {
        return Vec::new();
    }
    let ids = |list: &[NetworkId]| {
        let firsts = list.iter().filter(|id| first_switch(world, **id) == **id);
        firsts.map(|id| cluster_guid(world, GuidKind::Network, id.0)).collect::<Vec<_>>().join(";")
    };
    let threshold = Some(Property::MoveTypeThreshold).filter(|it| database.version >= it.since());
    let mut all = Vec::from_iter(
        threshold.map(|it| parameter(it.name(), database.properties.get(it), Destination::Type(it))),
    );
    if let Some(cluster) =
        world.cluster().filter(|_| lab_cluster::tool_rules(database.version).migration_network_parameters)
    {
        let lists = [
            (MigrationList::Order, &cluster.migration.order),
            (MigrationList::Excluded, &cluster.migration.excluded),
        ];
        all.extend(lists.map(|(list, networks)| {
            parameter(list.parameter(), ids(networks), Destination::Migration(list))
        }));
    }
    all
}

pub(crate) fn resource_parameters(
    world: &World,
    database: &Database,
    folders: &VmFolders<'_>,
    resource: &Resource,
) -> Vec<Parameter> {
    let key = resource.key(world);
    let share = || world.witness_path().map(|path| path.to_string());
    let mut all = match (resource.kind, &key) {
        (_, Key::Disk(lun)) => disk_parameters(world, *lun, resource),
        ("Virtual Machine" | "Virtual Machine Configuration", _) => {
            vm_parameters(world, database, folders, resource)
        }
        ("IP Address", _) => address_parameters(world, resource),
        ("Network Name" | "Distributed Network Name", _) => name_parameters(world, resource.group),
        ("File Share Witness", _) => vec![parameter("SharePath", share(), Destination::Fixed(WITNESS))],
        ("Cloud Witness", _) => vec![parameter("AccountName", share(), Destination::Fixed(WITNESS))],
        ("Generic Service", _) => {
            let name = world.service_of(resource.group).map(|(_, service)| service_name(world, service));
            vec![parameter("ServiceName", name, Destination::Text(key.clone()))]
        }
        _ => Vec::new(),
    };
    // Only the lab has this one: it is how a role gets its first address.
    if matches!(resource.kind, "Generic Service" | "File Server") {
        all.push(parameter(
            "Address",
            world.written(&key, "Address").unwrap_or_default(),
            Destination::Address(resource.group, 0),
        ));
    }
    if matches!(resource.kind, "Generic Service" | "File Server") || resource.name.is(CLUSTER_ADDRESS) {
        all.push(parameter(
            FURTHER_ADDRESSES,
            further_addresses(world, resource.group),
            Destination::FurtherAddresses(resource.group),
        ));
    }
    all.extend(stored_settings::for_type(world, resource.kind).map(|it| {
        parameter(it.name, stored_settings::read(it, world, &key), Destination::Stored(key.clone(), it))
    }));
    for (_, name, value) in DEFAULTS.iter().filter(|(kind, ..)| *kind == resource.kind) {
        all.push(parameter(name, *value, Destination::Fixed("The lab uses the Windows default.")));
    }
    all
}

/// A service's name in Windows, which need not be the name of its role.
pub(crate) fn service_name(world: &World, service: &Service) -> String {
    let given =
        service.group.and_then(|group| world.written(&Key::Resource(group, "".into()), "ServiceName"));
    given.unwrap_or(service.spec.name.as_str()).to_owned()
}

fn parameter(name: &'static str, value: impl Into<Value>, destination: Destination) -> Parameter {
    Parameter { name, value: value.into(), destination }
}

fn disk_parameters(world: &World, lun: LunId, resource: &Resource) -> Vec<Parameter> {
    let is_gpt = world.luns[lun].table.as_ref().is_some_and(|table| table.gpt);
    let (id, is_mbr) = (disk_id(world, lun), world.luns[lun].table.is_some() && !is_gpt);
    // The signature is that of Get-Disk: the first eight digits of the identifier.
    let signature = u32::from_str_radix(&id[1..9], 16).ok().filter(|_| is_mbr);
    vec![
        parameter("DiskIdType", u32::from(is_gpt), Destination::Fixed(FOLLOWS)),
        parameter("DiskSignature", signature.unwrap_or(0), Destination::Fixed(FOLLOWS)),
        parameter("DiskIdGuid", if is_mbr { "" } else { &id }, Destination::Fixed(FOLLOWS)),
        parameter(
            "MaintenanceMode",
            u32::from(resource.in_maintenance),
            Destination::Fixed("Suspend-ClusterResource starts maintenance mode."),
        ),
    ]
}

fn vm_parameters(
    world: &World,
    database: &Database,
    folders: &VmFolders<'_>,
    resource: &Resource,
) -> Vec<Parameter> {
    let Some(vm) = resource_vm(world, resource) else { return Vec::new() };
    let id =
        parameter("VmID", guid(world.seed, GuidKind::Vm, vm_number(world, vm)), Destination::Fixed(FOLLOWS));
    if resource.kind != "Virtual Machine" {
        return vec![
            id,
            parameter(
                "VmStoreRootPath",
                folders.path(vm),
                Destination::Fixed("Move-VMStorage moves the files."),
            ),
        ];
    }
    let policy = &database.groups[&resource.group].policy;
    let settings = Setting::of(Scope::VmParameter).filter(|it| database.version >= it.since());
    settings
        .map(|it| parameter(it.name(), policy.get(it), Destination::Role(resource.group, it)))
        .chain([id])
        .collect()
}

fn address_parameters(world: &World, resource: &Resource) -> Vec<Parameter> {
    let address = addresses_of(world, resource.group).get(resource.index).copied();
    let network = address.and_then(|address| network_holding(world, address));
    let (key, mask) = (resource.key(world), network.as_ref().map(|it| it.subnet.mask().to_string()));
    let single = world.written(&key, "SubnetMask").filter(|it| *it == SINGLE_ADDRESS).map(str::to_owned);
    vec![
        parameter(
            "Network",
            network.as_ref().map(|it| name_of(world, it).to_string()),
            Destination::Fixed(SUBNET),
        ),
        parameter(
            "Address",
            address.map(|it| it.to_string()),
            Destination::Address(resource.group, resource.index),
        ),
        parameter("SubnetMask", single.or(mask.clone()), Destination::Mask(key, mask.unwrap_or_default())),
        parameter("EnableDhcp", 0_u32, Destination::Fixed(SUBNET)),
    ]
}

fn name_parameters(world: &World, group: GroupId) -> Vec<Parameter> {
    let (name, destination): (_, fn() -> Destination) = match world.cluster().filter(|_| group == CORE_GROUP)
    {
        Some(cluster) => (cluster.name.clone(), || Destination::ClusterName),
        None => (world.group_name(group), || {
            Destination::Fixed("A role uses its group's name. Set the Name of the group instead.")
        }),
    };
    vec![
        parameter("Name", name.as_str(), destination()),
        parameter("DnsName", name.as_str(), destination()),
        parameter("DnsSuffix", world.domain_name(), Destination::Fixed("The lab has one domain.")),
    ]
}

/// Parses network identifiers that are separated by semicolons.
fn networks_in(world: &World, list: &str) -> Result<Vec<NetworkId>, ErrorRecord> {
    let known = || {
        networks(world).into_iter().map(|(id, _)| (id, cluster_guid(world, GuidKind::Network, id.0).into()))
    };
    let given = list.split(';').map(str::trim).filter(|id| !id.is_empty());
    given.map(|id| find::pick("network identifier", id, known(), "")).collect()
}
