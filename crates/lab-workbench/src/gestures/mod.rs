//! Every gesture: its label, its commands, and the sentence that explains its result.

pub(crate) mod cluster;
pub(crate) mod hardware;
pub(crate) mod removal;
pub(crate) mod sites;
pub(crate) mod storage;
pub(crate) mod vms;
pub(crate) mod windows;

use lab_units::HostId;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::{Command, World};

pub(crate) fn on_host(host: HostId, edit: HostEdit) -> Command {
    Command::Upkeep(Upkeep::Edit(Edit::Host(host, edit)))
}

fn host_names(world: &World, hosts: &[HostId]) -> String {
    lab_text::abridged_list(hosts.iter().map(|host| world.host_name(*host)))
}
