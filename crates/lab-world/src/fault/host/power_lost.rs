//! A host loses its power: everything in its memory is gone, and the others get no notice.

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "HostPowerLost",
    title: "Cut the power",
    happened: "{it} lost power.",
    about: "The other nodes notice when its heartbeats stop, and restart its VMs.",
    strikes: FaultTargetKind::Host,
    momentary: true,
    admit,
    inject,
    clear: nothing_to_do,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Host(host) = target else { return Err(Refusal::Gone) };
    world.admit_cut_power(&[host])
}

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    if let FaultTarget::Host(host) = target {
        world.cut_power(&[host], cx);
        world.record_guest_power_loss(host, cx);
    }
}
