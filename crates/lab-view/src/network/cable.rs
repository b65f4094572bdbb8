//! What is wrong with the cable of an adapter.

use lab_units::{HostId, NicId};
use lab_world::World;
use lab_world::command::SwitchKind;
use lab_world::fault::FaultTarget;
use lab_world::state::NetworkRole;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CableFault {
    Unplugged,
    SendLost,
    ReceiveLost,
    BothLost,
    /// The cable's host has lost the storage on this network. Heartbeats and the traffic of VMs still pass.
    StorageLost,
    /// The cable is in, but the adapter is disabled in Windows.
    Disabled,
}

impl CableFault {
    /// A virtual adapter of a host has no cable, so it is never unplugged.
    pub fn of(world: &World, nic: NicId) -> Option<Self> {
        let has = |name| world.faults.iter().any(|it| it.target == FaultTarget::Nic(nic) && it.name == name);
        let is_pulled = is_pulled_storage_cable(world, nic);
        if !world.nics[nic].enabled || is_pulled && !carries_other_traffic(world, nic) {
            let is_plugged_in = world.nics[nic].is_disabled && !world.nics[nic].is_pulled;
            return world.has_cable(nic).then_some(if is_plugged_in {
                Self::Disabled
            } else {
                Self::Unplugged
            });
        }
        match (has("NicSendLost"), has("NicReceiveLost")) {
            (true, true) => Some(Self::BothLost),
            (true, false) => Some(Self::SendLost),
            (false, true) => Some(Self::ReceiveLost),
            (false, false) => is_pulled.then_some(Self::StorageLost),
        }
    }

    pub fn words(self) -> &'static str {
        match self {
            Self::Unplugged => "unplugged",
            Self::Disabled => "disabled",
            Self::SendLost => "does not send",
            Self::ReceiveLost => "does not receive",
            Self::BothLost => "neither sends nor receives",
            Self::StorageLost => "cut off from storage",
        }
    }

    pub fn still_sends(self) -> bool {
        match self {
            Self::ReceiveLost | Self::StorageLost => true,
            Self::Disabled | Self::Unplugged | Self::SendLost | Self::BothLost => false,
        }
    }
}

/// True for a host's adapter on a virtual switch, and for that of an LBFO team.
pub(crate) fn is_virtual_adapter(world: &World, id: NicId) -> bool {
    world.nics.contains(id) && !world.has_cable(id)
}

/// Whether a host has a cable of its own to arrays that are on no network.
pub fn has_storage_cable(world: &World, host: HostId) -> bool {
    world.vm_of(host).is_none()
        && world.arrays.iter().any(|(id, array)| array.is_direct() && !world.is_hidden_array(id))
}

/// Where the arrays are on a network, a host's storage cable is that of its adapter there.
pub fn is_pulled_storage_cable(world: &World, nic: NicId) -> bool {
    let nic = &world.nics[nic];
    world.storage_cut.contains(&nic.host)
        && world.arrays.values().any(|array| array.portals().any(|portal| portal == nic.network))
}

fn carries_other_traffic(world: &World, id: NicId) -> bool {
    let nic = &world.nics[id];
    let cluster = world.cluster_of(nic.host).and_then(|cluster| world.clusters.get(cluster));
    cluster.and_then(|it| it.networks.get(&nic.network)).is_some_and(|role| *role != NetworkRole::None)
        || world.team_with(id).is_some()
        || is_virtual_adapter(world, id)
        || world.hosts[nic.host].switches.iter().any(|switch| switch.kind == SwitchKind::External(id))
}

/// `Heartbeat of HV1`.
pub fn cable_name(world: &World, nic: NicId) -> String {
    let nic = &world.nics[nic];
    format!("{} of {}", nic.name, world.host_name(nic.host))
}
