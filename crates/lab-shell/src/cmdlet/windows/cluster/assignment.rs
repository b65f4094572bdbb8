//! Assignments to names, descriptions and other properties that are only stored.

use lab_world::admin::{Admin, Key};

use super::common::{answering_database, find_group_row};
use super::network::{find_network, network_name, networks};
use super::resources::resource::find_resource;
use super::stored_settings;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::lab::Handle;

/// `None` if the property is neither the name nor a stored setting.
pub(crate) fn assignment_command(
    world: &World,
    thing: &Handle,
    property: &str,
    value: &Value,
) -> Result<Option<Command>, ErrorRecord> {
    if same_name(property, "Name") {
        return rename(world, thing, value.to_string().into());
    }
    let setting = |kind| stored_settings::for_type(world, kind).find(|it| same_name(it.name, property));
    let (setting, key) = match thing {
        Handle::Cluster if let Some(it) = setting("Cluster") => (it, Key::Cluster),
        Handle::ClusterNode(name) if let Some(it) = setting("ClusterNode") => {
            (it, Key::Node(find::node(world, name)?))
        }
        Handle::ClusterGroup(name) if let Some(it) = setting("ClusterGroup") => {
            (it, Key::Group(find::group(world, name)?))
        }
        Handle::ClusterNetwork(name) if let Some(it) = setting("ClusterNetwork") => {
            (it, Key::Network(find_network(world, name)?))
        }
        Handle::ClusterResource(name) if let Some(it) = setting("ClusterResource") => {
            (it, find_resource(world, answering_database(world)?, name)?.key(world))
        }
        _ => return Ok(None),
    };
    answering_database(world)?;
    stored_settings::write(setting, key, value).map(Some)
}

/// Which of these properties a type of object has.
pub(crate) fn settable_properties(kind: &str) -> impl Iterator<Item = &'static str> {
    stored_settings::names(kind)
        .chain(matches!(kind, "Cluster" | "ClusterGroup" | "ClusterNetwork").then_some("Name"))
}

fn rename(world: &World, thing: &Handle, name: Name) -> Result<Option<Command>, ErrorRecord> {
    let database = answering_database(world)?;
    let fixed = |old| {
        not_modelled(
            format!("The lab cannot rename {old}."),
            "It can rename only the cluster, roles, networks and disks.",
        )
    };
    let change = match thing {
        Handle::Cluster => Admin::RenameCluster(name),
        Handle::ClusterGroup(old) => match find_group_row(world, database, old)? {
            row if matches!(row.kind, "Cluster" | "AvailableStorage") => return Err(fixed(old)),
            row => Admin::RenameGroup(row.groups[0], name),
        },
        Handle::ClusterNetwork(old) => {
            rename_network(world, find_network(world, old)?, name).map_err(|refusal| error_of(&refusal))?
        }
        Handle::ClusterResource(old) if find::cluster_disk(world, old).is_err() => return Err(fixed(old)),
        Handle::ClusterResource(_)
        | Handle::ClusterNode(_)
        | Handle::ClusterSharedVolume(_)
        | Handle::At(..) => return Ok(None),
    };
    Ok(Some(Command::Admin(change)))
}

fn rename_network(world: &World, network: NetworkId, name: Name) -> Result<Admin, Refusal> {
    if !name.is_usable() {
        return Err(Refusal::NameUnusable);
    }
    if networks(world).iter().any(|(id, _)| *id != network && network_name(world, *id).is(name.as_str())) {
        return Err(Refusal::NameTaken(name));
    }
    Ok(Admin::Write(Key::Network(network), "Name".into(), name))
}
