//! A network's switch fails, which disconnects every host on it.

use crate::fault::{FaultTarget, FaultTargetKind, Kind};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "NetworkDown",
    title: "Switch the network off",
    happened: "The network {it} went down.",
    about: "If its network is down, a live migration waits, and is cancelled when TCP times out. The VM keeps running.",
    strikes: FaultTargetKind::Network,
    momentary: false,
    admit,
    inject: |world, target, cx| {
        if let FaultTarget::Network(network) = target {
            world.cut_network(network, None, cx);
        }
    },
    clear,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Network(network) = target else { return Err(Refusal::Gone) };
    world.admit_cut_network(network, None)
}

/// The network may have been repaired already.
fn clear(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    if let FaultTarget::Network(network) = target
        && world.admit_mend_network(network).is_ok()
    {
        world.repair_network(network, cx);
    }
}
