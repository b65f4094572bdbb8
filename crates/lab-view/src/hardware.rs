//! Cables and switches, the same in the tree, the details and the actions.

use lab_units::{Name, NetworkId, NicId};
use lab_world::World;
use lab_world::command::SwitchKind;

pub use crate::cable::cable_name;

/// The name of the virtual switch on an adapter.
pub fn switch_on(world: &World, nic: NicId) -> Option<&Name> {
    let switches = &world.hosts.get(world.nics.get(nic)?.host)?.switches;
    switches.iter().find(|switch| switch.kind == SwitchKind::External(nic)).map(|switch| &switch.name)
}

/// True for a virtual adapter of a host, and for the adapter of an LBFO team. A guest's adapter can be unplugged.
pub fn has_no_cable(world: &World, nic: NicId) -> bool {
    world.nics.get(nic).is_some_and(|it| !world.is_physical(nic) && world.vm_of(it.host).is_none())
}

/// True for a physical adapter that a team or a virtual switch has taken over.
pub fn is_member(world: &World, nic: NicId) -> bool {
    world.nics.get(nic).is_some_and(|it| !it.has_address() && world.is_physical(nic))
}

/// The physical adapters that an adapter, or the virtual switch on it, may use.
pub fn cables_under(world: &World, nic: NicId) -> Vec<NicId> {
    let bound =
        world.switch_with(nic).and_then(|it| world.switch_members(it).first().copied()).unwrap_or(nic);
    world.team_with(bound).map_or_else(|| vec![bound], |team| team.members.clone())
}

/// The members that are plugged into a physical switch.
pub fn members_on(world: &World, network: NetworkId) -> impl Iterator<Item = NicId> {
    world.nics.ids().filter(move |nic| world.nics[*nic].network == network && is_member(world, *nic))
}

/// True for a physical switch under teams in whose own subnet no node has an address, so that no cluster sees it.
pub fn is_only_switch(world: &World, network: NetworkId) -> bool {
    world.is_converged()
        && members_on(world, network).next().is_some()
        && !world
            .nics
            .values()
            .any(|it| it.network == network && it.has_address() && world.cluster_of(it.host).is_some())
}

/// The VLANs that the switch port of a physical adapter carries tagged: `all`, `none` or a list.
pub fn port_vlans(world: &World, nic: NicId) -> String {
    match world.adapter_options(nic).port_vlans {
        None => "all".to_owned(),
        Some(list) if list.is("0") => "none".to_owned(),
        Some(list) => list.to_string(),
    }
}
