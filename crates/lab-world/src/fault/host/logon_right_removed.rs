//! A group policy takes the right to log on as a service away from the VMs of a host (facts: changes §4).

use crate::command::Feature;
use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_do};
use crate::refusal::Refusal;
use crate::world::World;

pub(crate) const KIND: Kind = Kind {
    name: "LogonRightRemoved",
    title: "Take the logon right from its VMs",
    happened: "A group policy took the logon right from the VMs of {it}.",
    about: "VMs that run on the host keep running, but none can start there or move there.",
    strikes: FaultTargetKind::Host,
    momentary: false,
    admit,
    inject: nothing_to_do,
    clear: nothing_to_do,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Host(host) = target else { return Err(Refusal::Gone) };
    world.admit_has_feature(host, Feature::HyperV).map(drop)
}
