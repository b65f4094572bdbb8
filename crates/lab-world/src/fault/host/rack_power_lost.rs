//! All nodes in the rack of a host lose their power at once (facts: s2d V4).

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do};
use crate::refusal::Refusal;
use crate::state::Power;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "RackPowerLost",
    title: "Cut the power of its rack",
    happened: "The rack of {it} lost power.",
    about: "Volumes survive this only if racks were defined before the pool was created.",
    strikes: FaultTargetKind::Host,
    momentary: true,
    admit,
    inject,
    clear: nothing_to_do,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Host(host) = target else { return Err(Refusal::Gone) };
    world.admit_cut_power(&[host])?;
    world.rack_of(host).map(drop).ok_or_else(|| Refusal::InNoRack(world.host_name(host)))
}

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Host(host) = target else { return };
    let is_beside =
        |other: &_| world.rack_of(*other) == world.rack_of(host) && world.hosts[*other].power != Power::Off;
    let hosts: Vec<_> = world.about(world.cluster_of(host)).node_hosts().filter(is_beside).collect();
    world.cut_power(&hosts, cx);
}
