//! What each kind of volume would cost and survive. Every answer is tried on a copy of the pool.

use lab_units::{Bytes, HostId};
use lab_world::World;
use lab_world::spaces::{
    DriveFault, DriveId, Order, PoolState, Resiliency, Spaces, TierSpec, Volume, VolumeSpec,
};

/// A name, and its tiers with their percentages.
pub(super) type Kind = (&'static str, &'static [(Resiliency, u64)]);

pub(super) const KINDS: [Kind; 6] = [
    ("Three-way mirror", &[(Resiliency::ThreeWayMirror, 100)]),
    ("Two-way mirror", &[(Resiliency::TwoWayMirror, 100)]),
    ("Dual parity", &[(Resiliency::DualParity, 100)]),
    ("Parity, 20 % mirror", &[(Resiliency::ThreeWayMirror, 20), (Resiliency::DualParity, 80)]),
    ("Nested mirror", &[(Resiliency::NestedMirror, 100)]),
    ("Nested parity, 20 % mirror", &[(Resiliency::NestedMirror, 20), (Resiliency::NestedParity, 80)]),
];

/// How many nodes, and how many drives of other nodes, are lost at once.
pub const LOSSES: [(&str, usize, usize); 4] =
    [("Two drives", 0, 2), ("A node", 1, 0), ("A node and a drive", 1, 1), ("Two nodes", 2, 0)];
pub const SURVIVES: &str = "online";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Designs {
    pub rows: Vec<Row>,
    pub chosen: &'static str,
    pub note: String,
    /// The pool, and the kind of volume by which a chart counts its free space.
    pub pool: Option<(Spaces, TierSpec)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: &'static str,
    pub efficiency_percent: u64,
    /// For each of [`LOSSES`].
    pub outcomes: [&'static str; 4],
}

/// With the templates that the console needs to name two tiers.
pub(super) fn tiers(spaces: &Spaces, (_, parts): Kind, size: Bytes) -> Vec<TierSpec> {
    let tier = |&(resiliency, percent): &(Resiliency, u64)| {
        let mut templates = spaces.pool.iter().flat_map(|pool| &pool.templates);
        let template =
            templates.find(|it| parts.len() > 1 && it.resiliency == resiliency).map(|it| it.name.clone());
        let size =
            if percent == 100 { size } else { Bytes::gib((((size.0 >> 30) * percent + 50) / 100).max(1)) };
        TierSpec {
            size,
            resiliency: template.is_none().then_some(resiliency),
            template,
            ..TierSpec::default()
        }
    };
    parts.iter().map(tier).collect()
}

pub(super) fn is_possible(spaces: &Spaces, kind: Kind) -> bool {
    let fits = |tier: &TierSpec| {
        (kind.1.len() == 1 || tier.template.is_some()) && spaces.empty_tier(tier, &[]).is_ok()
    };
    tiers(spaces, kind, Bytes::ZERO).iter().all(fits)
}

impl Designs {
    pub(super) fn of(world: &World, spaces: &Spaces, rest: &TierSpec) -> Designs {
        let rows = KINDS
            .into_iter()
            .filter(|kind| is_possible(spaces, *kind))
            .filter_map(|kind| row(world, spaces, kind));
        Designs { rows: rows.collect(), pool: Some((spaces.clone(), rest.clone())), ..Designs::default() }
    }
}

/// What a new volume takes, and whether the pool could repair it.
pub(super) fn cost(spaces: &Spaces, volume: &Volume) -> String {
    let mut broken = spaces.clone();
    spaces
        .holders(&volume.tiers[0])
        .take(1)
        .for_each(|(drive, _)| broken.set_fault(drive.id, DriveFault::Failed, true));
    broken.settle();
    let job = broken.volume(volume.name.as_str()).and_then(|it| broken.job(it));
    let repair = if job.is_some_and(|it| !it.is_suspended) {
        "If a drive fails, the repair begins at once."
    } else {
        "If a drive fails, the repair waits for a new drive. Fewer columns or a smaller size may help."
    };
    format!(
        "The volume uses {} of the pool and leaves {}. {repair}",
        lab_text::bytes(volume.footprint().0),
        lab_text::bytes(spaces.capacity().free().0)
    )
}

fn row(world: &World, spaces: &Spaces, kind: Kind) -> Option<Row> {
    // Alone in the pool, and large enough to use every drive.
    let mut trial = spaces.clone();
    trial.volumes.clear();
    let tiers = tiers(spaces, kind, Bytes(trial.largest(&TierSpec::default(), &[]).ok()?.0 / 4));
    trial
        .obey(&Order::AddVolume(VolumeSpec { tiers, ..VolumeSpec::new("Trial".into(), Bytes::ZERO) }))
        .ok()?;
    let (data, footprint) = (trial.volumes[0].size().0, trial.volumes[0].footprint().0);
    let outcomes = LOSSES.map(|(_, nodes, drives)| worst_outcome(world, &trial, nodes, drives));
    Some(Row { name: kind.0, efficiency_percent: (data * 100 + footprint / 2) / footprint, outcomes })
}

/// Tries each node together with its neighbour, which also pairs nodes of different racks.
fn worst_outcome(world: &World, trial: &Spaces, nodes: usize, drives: usize) -> &'static str {
    let hosts: Vec<HostId> = trial.nodes.iter().map(|node| node.host).collect();
    let drive_in = |host: &HostId| {
        trial.holders(&trial.volumes[0].tiers[0]).find(|it| it.0.host == *host).map(|it| it.0.id)
    };
    let mut outcomes = hosts.iter().zip(hosts.iter().cycle().skip(1)).map(|(first, second)| {
        let pair = [*first, *second];
        let pulled: Vec<_> = pair[nodes..nodes + drives].iter().filter_map(drive_in).collect();
        outcome(world, trial.clone(), &pair[..nodes], &pulled)
    });
    outcomes.find(|it| *it != SURVIVES).unwrap_or(SURVIVES)
}

/// Facts: s2d P1.
fn outcome(world: &World, mut trial: Spaces, down: &[HostId], pulled: &[DriveId]) -> &'static str {
    trial.nodes.iter_mut().for_each(|node| node.is_up &= !down.contains(&node.host));
    pulled.iter().for_each(|drive| trial.set_fault(*drive, DriveFault::Pulled, true));
    match (has_quorum_without(world, down), trial.pool_state() != PoolState::NoQuorum) {
        (false, false) => "both quorums lost",
        (false, true) => "cluster quorum lost",
        (true, false) => "pool quorum lost",
        _ if trial.volume_state(&trial.volumes[0]).is_online() => SURVIVES,
        _ => "too few copies",
    }
}

/// Dynamic quorum cannot help with nodes that fail at the same moment.
fn has_quorum_without(world: &World, down: &[HostId]) -> bool {
    let lost = down.iter().filter_map(|host| world.node_of(*host)).collect();
    lab_view::cluster::votes(world).is_some_and(|votes| votes.survives(lost))
}
