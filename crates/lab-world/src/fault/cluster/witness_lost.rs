//! The cluster's witness stops answering: the disk, the share or the blob.

use lab_cluster::Witness;
use lab_units::ClusterId;

use crate::fault::{FaultTarget, FaultTargetKind, Kind};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "WitnessLost",
    title: "Lose the witness",
    happened: "The witness of {it} was lost.",
    about: "The cluster keeps running without this vote, but survives fewer failures.",
    strikes: FaultTargetKind::Witness,
    momentary: false,
    admit,
    inject: |world, target, cx| {
        let FaultTarget::Witness(cluster) = target else { return };
        let witness = world.about(Some(cluster)).configured_witness();
        world.fault_part().lost_witnesses.extend(witness.map(|witness| (cluster, witness)));
        set_witness_up(world, cluster, witness, false, cx);
    },
    // Restore the witness that was lost, even if the cluster has a different one by now.
    clear: |world, target, cx| {
        let FaultTarget::Witness(cluster) = target else { return };
        let lost = world.fault_part().lost_witnesses.remove(&cluster);
        set_witness_up(world, cluster, lost, true, cx);
    },
};

fn admit(world: &World, target: FaultTarget) -> Result<(), Refusal> {
    match target {
        FaultTarget::Witness(cluster) if world.about(Some(cluster)).configured_witness().is_some() => Ok(()),
        FaultTarget::Witness(_) => Err(Refusal::NoWitness),
        FaultTarget::Cluster(_)
        | FaultTarget::Array(_)
        | FaultTarget::Host(_)
        | FaultTarget::Vm(_)
        | FaultTarget::Network(_)
        | FaultTarget::Nic(_)
        | FaultTarget::Site(_)
        | FaultTarget::SiteLink
        | FaultTarget::Drive(_) => Err(Refusal::Gone),
    }
}

fn set_witness_up(
    world: &mut World,
    cluster: ClusterId,
    witness: Option<Witness>,
    up: bool,
    cx: &mut Cx<'_>,
) {
    match witness {
        Some(Witness::Disk(lun)) => world.set_lun_up(lun, up),
        Some(Witness::FileShare | Witness::Cloud) => world.set_share_up(cluster, up),
        None => (),
    }
    world.on_storage_changed(cx);
}
