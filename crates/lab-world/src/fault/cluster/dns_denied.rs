//! The cluster may not write to its DNS zone (facts: directory §1).

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_ask, nothing_to_do};
use crate::upkeep::NameAction;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "DnsDenied",
    title: "Block the registration of its name",
    happened: "DNS refuses to register the names of {it}.",
    about: "The cluster name fails, and roles with their own name do not start. VMs are not affected.",
    strikes: FaultTargetKind::Cluster,
    momentary: false,
    admit: nothing_to_ask,
    inject,
    clear: nothing_to_do,
};

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Cluster(cluster) = target else { return };
    world.with_focus(Some(cluster), |world| world.act_on_name(NameAction::Start, cx));
}
