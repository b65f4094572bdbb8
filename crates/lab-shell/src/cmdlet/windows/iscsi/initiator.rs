//! iSCSI targets and sessions as the initiator of one host sees them.

use lab_units::TargetId;

use crate::cmdlet::event_log::computer;
use crate::cmdlet::prelude::*;

/// The initiator's name has the full DNS name of its host (facts: storage §1). Targets also accept the World's, which
/// leaves out the default domain.
pub(crate) fn initiator_name(world: &World, host: HostId) -> String {
    format!("iqn.1991-05.com.microsoft:{}", computer(world, host)).to_ascii_lowercase()
}

/// An id in a target's list, spelt so that it equals the name of its initiator.
pub(super) fn listed_id(world: &World, id: &Name) -> String {
    let is_named = |host: &HostId| world.ids_of_initiators(&[*host]).contains(id);
    let host = world.hosts.with_guests().ids().find(is_named);
    host.map_or_else(|| id.to_string(), |host| format!("Iqn:{}", initiator_name(world, host)))
}

/// Targets behind the portals that a host's initiator knows.
pub(super) fn known_targets(world: &World, host: HostId) -> Vec<TargetId> {
    let portals = &world.hosts[host].portals;
    world
        .targets
        .ids()
        .filter(|id| portals.contains(&world.targets[*id].array) && world.is_offered_to(*id, host))
        .collect()
}

/// The sessions at one target as the console shows them, each with its portal's network.
pub(super) fn session_objects(world: &World, host: HostId, target: TargetId) -> Vec<(NetworkId, Object)> {
    let Some(sessions) = world.hosts[host].sessions.get(&target) else { return Vec::new() };
    let offer = &world.targets[target];
    let object = |network: NetworkId, persistent: bool| {
        Object::new("IscsiSession")
            .with("AuthenticationType", if offer.secret.is_some() { "ONEWAYCHAP" } else { "NONE" })
            .with("InitiatorNodeAddress", initiator_name(world, host))
            .with("IsConnected", world.path_up(host, target, network))
            .with("IsPersistent", persistent)
            .with("NumberOfConnections", 1_i64)
            .with("SessionIdentifier", session_id(world, host, target, network))
            .with("TargetNodeAddress", offer.iqn.as_str())
            .with("PSComputerName", world.host_name(host).as_str())
    };
    sessions.iter().map(|(network, path)| (*network, object(*network, path.persistent))).collect()
}

/// The identifier of a session, which no other session in the lab has. It goes by the portal, so that it stays
/// when other sessions open.
pub(crate) fn session_id(world: &World, host: HostId, target: TargetId, network: NetworkId) -> String {
    let array = world.targets.get(target).map(|it| &world.arrays[it.array]);
    let earlier = array.map_or(0, |it| it.portals().take_while(|portal| *portal != network).count());
    numbered_id(host, target, earlier)
}

pub(super) fn numbered_id(host: HostId, target: TargetId, index: usize) -> String {
    let path = if index == 0 { String::new() } else { format!("-path-{index}") };
    format!("host-{}-target-{}{path}", host.0, target.0)
}
