//! A network goes down and comes back again and again.

use lab_kernel::{SimDuration, SimTime};
use lab_units::NetworkId;

use crate::due::Due;
use crate::fault::{FaultTarget, FaultTargetKind, Kind};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

/// The length of each down and up phase. Assumed: longer than the heartbeat timeout up to 2016, and
/// shorter than a service restart.
const HALF: SimDuration = SimDuration::from_secs(15);

pub(crate) const KIND: Kind = Kind {
    name: "NetworkFlapping",
    title: "Make the network unstable",
    happened: "The network {it} became unstable.",
    about: "The network goes down and up every 15 s. The cluster survives with a second network, or with the threshold of 20 heartbeats in 2019 and later.",
    strikes: FaultTargetKind::Network,
    momentary: false,
    admit,
    inject,
    clear,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Network(network) = target else { return Err(Refusal::Gone) };
    world.admit_cut_network(network, None)
}

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    if let FaultTarget::Network(network) = target {
        world.fault_part().flaps.insert(network, cx.now());
        world.on_flap(network, cx.now(), cx);
    }
}

/// The network may have been repaired already.
fn clear(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Network(network) = target else { return };
    world.fault_part().flaps.remove(&network);
    if world.admit_mend_network(network).is_ok() {
        world.repair_network(network, cx);
    }
}

impl World {
    /// Takes the network up or down, unless the flapping that began at `since` has ended.
    pub(crate) fn on_flap(&mut self, network: NetworkId, since: SimTime, cx: &mut Cx<'_>) {
        if self.flaps.get(&network) != Some(&since)
            || !self.has_fault(KIND.name, FaultTarget::Network(network))
        {
            return;
        }
        if self.networks[network].down {
            self.repair_network(network, cx);
        } else {
            self.cut_network(network, None, cx);
        }
        cx.after(HALF, Due::Flap { network, since });
    }
}
