//! Another computer takes the cluster's IP address (facts: changes §3).

use lab_cluster::VmFailure;

use crate::fault::{FaultTarget, FaultTargetKind, Kind, nothing_to_ask};
use crate::upkeep::{NameAction, NameState};
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "DuplicateAddress",
    title: "Give its address to another computer",
    happened: "Another computer took the address of {it}.",
    about: "The cluster's address and name fail, although the address answers pings. VMs are not affected.",
    strikes: FaultTargetKind::Cluster,
    momentary: false,
    admit: nothing_to_ask,
    inject: |world, target, cx| restart_name(world, target, NameState::Online, cx),
    clear: |world, target, cx| {
        restart_name(world, target, NameState::Failed(VmFailure::DuplicateAddress), cx)
    },
};

/// Starts the name again, if it is in this state.
fn restart_name(world: &mut World, target: FaultTarget, state: NameState, cx: &mut Cx<'_>) {
    let FaultTarget::Cluster(cluster) = target else { return };
    if world.clusters.get(cluster).is_some_and(|it| it.name_state == state) {
        world.with_focus(Some(cluster), |world| world.act_on_name(NameAction::Start, cx));
    }
}
