//! What stood in the way of a path or of a move. The World records most of it as it happens.

use lab_kernel::{EventId, Record, SimDuration};
use lab_session::Session;
use lab_units::{BitsPerSec, MigrationId, NetworkId, NicId, VmId};
use lab_view::events::{group_in, vm_in};
use lab_world::obstacle::Obstacle as Blocked;
use lab_world::sites::Holdup;
use lab_world::state::Migration;
use lab_world::{Bottleneck, Event, Slowdown, World};

use crate::action::{Suspect, suspect};
use crate::effect::Effect;
use crate::why::is_trouble;
use crate::{AT_ONCE, Cause, late};

/// A live migration that takes longer than this is slow.
const SLOW: SimDuration = SimDuration::from_secs(30);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    Path(Blocked),
    /// An adapter sends larger frames than the physical one under it takes. Sizes are in bytes.
    SmallFrames {
        nic: NicId,
        frame: u32,
        member: NicId,
        takes: u32,
    },
    /// What held a slow live migration to its lowest rate.
    SlowMove {
        migration: MigrationId,
        rate: BitsPerSec,
        bottleneck: Bottleneck,
    },
    /// What gives the disk of a VM less than it needs, or did so.
    SlowDisk {
        vm: VmId,
        slowdown: Slowdown,
        is_over: bool,
    },
    /// What keeps the writes of a VM from its second copy.
    Replication(VmId, Holdup),
}

impl Obstacle {
    /// False for what only slows something down, or leaves a VM without protection.
    pub(crate) const fn blocks(&self) -> bool {
        matches!(self, Self::Path(_) | Self::SmallFrames { .. })
    }
}

/// The obstacles behind an event and the steps that led to it.
pub(crate) fn behind(
    session: &Session,
    record: &Record<Event>,
    steps: impl IntoIterator<Item = EventId>,
) -> Vec<Obstacle> {
    let world = session.world();
    let mut all = Vec::from_iter(late::for_teams(world).and_then(|it| (it.small_frames)(session, record)));
    // In a lesson, finding the obstacle may be the task.
    let events = [record.id].into_iter().chain(steps).filter(|_| !session.is_frozen());
    add_paths(&mut all, events.flat_map(|it| world.obstacles_at(it)));
    all.extend(slow_move(session, record));
    all
}

/// Why the nodes do not reach each other now, in each subnet of this switch.
pub(crate) fn in_network(session: &Session, switch: NetworkId) -> Vec<Obstacle> {
    let (world, mut all) = (session.world(), Vec::new());
    for cluster in world.clusters.ids().filter(|_| !session.is_frozen()) {
        let networks = world.about(Some(cluster)).networks_by_subnet();
        let pairs =
            networks.iter().filter(|it| it.switches.contains(&switch)).flat_map(|it| it.adapters.windows(2));
        add_paths(&mut all, pairs.filter_map(|pair| world.obstacle_between(pair[0], pair[1])));
    }
    all
}

/// An adapter that differs from all its peers is one obstacle.
fn add_paths(all: &mut Vec<Obstacle>, paths: impl Iterator<Item = Blocked>) {
    let adapters = |it: Blocked| match it {
        Blocked::VlansDiffer([(one, _), (other, _)]) | Blocked::SeparateSwitches(one, other) => {
            vec![one, other]
        }
        _ => Vec::new(),
    };
    for path in paths {
        let is_same = |known: &Obstacle| matches!(*known, Obstacle::Path(known) if known == path || adapters(known).iter().any(|it| adapters(path).contains(it)));
        if !all.iter().any(is_same) {
            all.push(Obstacle::Path(path));
        }
    }
}

fn slow_move(session: &Session, record: &Record<Event>) -> Option<Obstacle> {
    let migration = migration_at(session.world(), record)?;
    let Migration { started, ended, bottleneck, .. } = session.world().migrations[migration];
    let (rate, bottleneck) = bottleneck?;
    (ended.unwrap_or(session.now()).since(started) > SLOW).then_some(Obstacle::SlowMove {
        migration,
        rate,
        bottleneck,
    })
}

/// The log leads from a failure back to the order that failed. An order is not the cause of its own failure.
pub(crate) fn drop_failed_orders(
    session: &Session,
    record: &Record<Event>,
    obstacles: &[Obstacle],
    causes: &mut Vec<Cause>,
) {
    let kind = |cause: &Cause| cause.command.and_then(|at| suspect(&session.journal()[at].command));
    if is_trouble(&record.event) && obstacles.iter().any(Obstacle::blocks) {
        causes.retain(|it| kind(it) == Some(Suspect::Failure) || it.is_setting(session));
    } else if Effect::Event(record).is_failed_move() {
        causes.retain(|it| kind(it) != Some(Suspect::Order));
    }
}

/// The migration during which, or right after which, an event reports on its VM.
pub(crate) fn migration_at(world: &World, record: &Record<Event>) -> Option<MigrationId> {
    let vm = match &record.event {
        Event::Cluster { note, .. } => world.vms_of(group_in(note)?).next(),
        event => vm_in(world, event),
    }?;
    let covers =
        |it: &Migration| it.started <= record.time && it.ended.is_none_or(|end| record.time <= end + AT_ONCE);
    world.migrations.iter().filter(|(_, it)| it.vm == vm && covers(it)).map(|(id, _)| id).max()
}
