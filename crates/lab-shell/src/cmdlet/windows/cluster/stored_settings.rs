//! The properties and parameters of a cluster's objects that are in the World's store.

use lab_cluster::settings::{Definition, OwnerKind, Values};
use lab_units::WindowsVersion;
use lab_world::admin::{Admin, Key};

use crate::cmdlet::prelude::*;
use crate::lab::{invalid_value, to_u32};
use crate::settings::script_value;

/// The longest text that is stored, in characters. It has to fit into a link.
const MAX_TEXT_CHARS: usize = 1_024;

/// The settings of a type of object or resource, in any version.
fn rows(kind: &str) -> impl Iterator<Item = &'static Definition> {
    table::STORED.iter().filter(move |row| match row.owner {
        OwnerKind::Cluster => kind == "Cluster",
        OwnerKind::Node => kind == "ClusterNode",
        OwnerKind::Group => kind == "ClusterGroup",
        OwnerKind::Network => kind == "ClusterNetwork",
        OwnerKind::Resource => kind == "ClusterResource",
        OwnerKind::FaultDomain => kind == "ClusterFaultDomain",
        OwnerKind::ResourceOfType(name) => kind == name,
        _ => false,
    })
}

/// The settings of a type of object or resource, in the version of the cluster.
pub(crate) fn for_type(world: &World, kind: &str) -> impl Iterator<Item = &'static Definition> {
    let version = version(world);
    rows(kind).filter(move |row| version >= row.since)
}

/// The names of the stored settings, in any version.
pub(super) fn names(kind: &str) -> impl Iterator<Item = &'static str> {
    rows(kind).map(|row| row.name)
}

/// An object with the settings of its type.
pub(super) fn add_to(object: Object, world: &World, kind: &str, key: &Key) -> Object {
    let version = version(world);
    rows(kind)
        .fold(object, |object, row| object.with_if(version >= row.since, row.name, read(row, world, key)))
}

pub(crate) fn write_text(key: Key, name: &str, text: &str) -> Result<Command, ErrorRecord> {
    if text.chars().count() > MAX_TEXT_CHARS || text.contains(char::is_control) {
        let message = format!("{name} takes one line of at most {MAX_TEXT_CHARS} characters.");
        return Err(ErrorRecord::refusal(Category::InvalidArgument, "PropertyValueUnfit", message));
    }
    Ok(Command::Admin(Admin::Write(key, name.into(), text.into())))
}

pub(super) fn read(row: &Definition, world: &World, key: &Key) -> Value {
    script_value(row.read(world.written(key, row.name), version(world)))
}

/// The command that stores a value, if it fits.
pub(crate) fn write(row: &Definition, key: Key, value: &Value) -> Result<Command, ErrorRecord> {
    let Values::Number(numbers) = row.values else {
        return write_text(key, row.name, &value.to_string());
    };
    let (number, (low, high)) = (to_u32(row.name, value)?, numbers.bounds);
    if !(low..=high).contains(&number) {
        return Err(
            invalid_value(row.name, &value.to_string()).hint(format!("The valid range is {low} to {high}."))
        );
    }
    write_text(key, row.name, &number.to_string())
}

fn version(world: &World) -> WindowsVersion {
    world.database().map_or(WindowsVersion::Ws2008, |database| database.version)
}
