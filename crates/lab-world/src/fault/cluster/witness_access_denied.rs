//! The cluster's computer object loses its rights on the witness share (facts: changes §2).

use lab_cluster::Witness;

use crate::fault::{FaultTarget, FaultTargetKind, Kind};
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "WitnessAccessDenied",
    title: "Take away its rights on the witness",
    happened: "{it} lost its rights on the witness share.",
    about: "The file server answers, but it refuses the cluster, which loses the vote of its witness.",
    strikes: FaultTargetKind::Cluster,
    momentary: false,
    admit,
    inject: check_witness,
    clear: check_witness,
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    let FaultTarget::Cluster(cluster) = target else { return Err(Refusal::Gone) };
    match world.about(Some(cluster)).configured_witness() {
        Some(Witness::FileShare) => Ok(()),
        _ => Err(UpkeepRefusal::NoShareWitness(world.clusters[cluster].name.clone()).into()),
    }
}

fn check_witness(world: &mut World, _: FaultTarget, cx: &mut Cx<'_>) {
    world.on_storage_changed(cx);
}
