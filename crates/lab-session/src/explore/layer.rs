//! What a matrix asks about. With Storage Spaces Direct, each layer needs the one before it (facts: s2d P1).

use lab_kernel::Digest;
use lab_world::World;
use lab_world::spaces::{PoolState, Spaces, Volume};

use super::Step;

const POOL_RULE: &str = "s2d P3";
const VOLUME_RULE: &str = "s2d R11";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    Cluster,
    Pool,
    /// The volumes survive if all of them stay online.
    Volumes,
}

impl Layer {
    pub const fn name(self) -> &'static str {
        ["Cluster", "Pool", "Volumes"][self as usize]
    }

    /// The storage layers of the cluster in focus.
    pub(super) fn of_storage(world: &World) -> &'static [Self] {
        match own_spaces(world).map(|spaces| active_volumes(spaces).count()) {
            None => &[],
            Some(0) => &[Self::Pool],
            Some(_) => &[Self::Pool, Self::Volumes],
        }
    }

    /// Turns the cluster's verdict on a loss into this layer's.
    pub(super) fn judge(self, world: &World, step: Step) -> Step {
        let Some(spaces) = own_spaces(world).filter(|_| step.alive && self != Self::Cluster) else {
            return step;
        };
        let (votes, alive) = (spaces.votes(), spaces.pool_state() != PoolState::NoQuorum);
        if self == Self::Pool || !alive {
            return Step { held: votes.present, total: votes.total, alive, rule: POOL_RULE, ..step };
        }
        let held = active_volumes(spaces).filter(|it| spaces.volume_state(it).is_online()).count() as u32;
        let total = active_volumes(spaces).count() as u32;
        Step { held, total, alive: held == total, rule: VOLUME_RULE, ..step }
    }
}

impl Step {
    /// The layer that decided. For the pool, `held` and `total` count drive votes; for the volumes, volumes.
    pub fn layer(&self) -> Layer {
        match self.rule {
            POOL_RULE => Layer::Pool,
            VOLUME_RULE => Layer::Volumes,
            _ => Layer::Cluster,
        }
    }
}

/// Adds what decides how the pool and the volumes take further losses.
pub(super) fn add_storage(world: &World, digest: &mut Digest) {
    let Some(spaces) = own_spaces(world) else { return };
    spaces.voters().for_each(|drive| digest.u32(drive.id.0));
    for volume in active_volumes(spaces) {
        digest.bool(volume.needs_scan);
        for (drive, run) in volume.tiers.iter().flat_map(|tier| spaces.holders(tier)) {
            digest.bool(run.stale == 0 && spaces.works(drive));
        }
    }
    digest.u32(spaces.votes().present);
    digest.u32(spaces.votes().needed);
}

fn own_spaces(world: &World) -> Option<&Spaces> {
    world.spaces().filter(|it| it.pool.is_some() && world.spaces_cluster() == Some(world.cluster_id()))
}

fn active_volumes(spaces: &Spaces) -> impl Iterator<Item = &Volume> {
    spaces.volumes.iter().filter(|it| !it.is_history() && !it.is_stopped)
}
