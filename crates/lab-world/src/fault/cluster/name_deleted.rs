//! The cluster's computer object is deleted (facts: directory §1).

use crate::fault::{FaultTarget, FaultTargetKind, Kind, in_domain, nothing_to_do};
use crate::world::{Cx, World};

pub(crate) const KIND: Kind = Kind {
    name: "NameDeleted",
    title: "Delete its computer object",
    happened: "The computer object of {it} was deleted.",
    about: "Roles keep running, but the cluster name, live migrations and a file share witness fail. Restore the object, then repair the name.",
    strikes: FaultTargetKind::Cluster,
    momentary: false,
    admit: in_domain,
    inject,
    clear: nothing_to_do,
};

fn inject(world: &mut World, target: FaultTarget, cx: &mut Cx<'_>) {
    let FaultTarget::Cluster(cluster) = target else { return };
    world.delete_account(cluster, cx);
}
