//! The IP addresses that a cluster was given. The console's cmdlets keep them in the same place.

use std::net::Ipv4Addr;

use lab_cluster::CORE_GROUP;
use lab_world::admin::{Admin, FIRST_ADDRESS, FURTHER_ADDRESSES, Key};
use lab_world::{Command, World};

fn address_resource_key() -> Key {
    Key::addresses_of(CORE_GROUP)
}

/// Empty if the cluster has chosen its address itself.
pub fn static_addresses(world: &World) -> Vec<&str> {
    let Some(first) = world.written(&address_resource_key(), FIRST_ADDRESS) else { return Vec::new() };
    let further = world.written(&address_resource_key(), FURTHER_ADDRESSES).unwrap_or_default();
    [first].into_iter().chain(further.split_terminator(';')).collect()
}

/// The address, if this is a command that gives one.
pub fn given_by(command: &Command) -> Option<&str> {
    let Command::Admin(Admin::Write(key, name, value)) = command.inner() else { return None };
    (*key == address_resource_key() && name.is(FIRST_ADDRESS) && !value.is("")).then_some(value.as_str())
}

pub(crate) fn set_address_command(world: &World, address: Ipv4Addr) -> Command {
    let write =
        Admin::Write(address_resource_key(), FIRST_ADDRESS.into(), address.to_string().as_str().into());
    world.address(Command::Admin(write))
}
