//! A live migration as a move.

use lab_kernel::{SimDuration, SimTime};
use lab_units::bytes::PAGE_BYTES;
use lab_units::{BitsPerSec, Bytes, MigrationId};
use lab_world::precopy::Reason;
use lab_world::state::{Migration, MigrationState};
use lab_world::transport::Transport;
use lab_world::{Bottleneck, World};

use super::{Kind, Move, Outcome, Step, StepKind};
use crate::migration::{failure_sentence, pass_rows};

/// The race between the network and the VM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemoryCopy {
    pub id: MigrationId,
    /// The memory that is sent in a second, counted before compression. Zero until the copy has begun.
    pub sends: Bytes,
    pub is_compressed: bool,
    /// The memory that the VM writes in a second.
    pub changes: Bytes,
    pub limit: RateLimit,
    /// The part of the pause in which the destination takes the VM over. It does not depend on the memory.
    pub handover: SimDuration,
    /// Why the passes ended.
    pub reason: Option<Reason>,
}

/// What keeps a copy from being faster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RateLimit {
    /// The network, which has this bandwidth.
    Network(BitsPerSec),
    /// What the transport can do on any network.
    Transport(Transport),
    /// The bandwidth limit for migrations.
    Setting,
    /// Other traffic, or a limit that it shares with that.
    Sharing,
    /// No data gets through.
    Cut,
}

pub fn of(world: &World, id: MigrationId, now: SimTime) -> Move {
    let migration = &world.migrations[id];
    let last_pass = migration.passes.iter().rev().find(|pass| pass.live).map(|pass| pass.bandwidth);
    let is_copying = migration.ended.is_none() && migration.paused.is_none();
    let rate = last_pass.filter(|_| !is_copying).unwrap_or(migration.rate);
    let copy = MemoryCopy {
        id,
        sends: Bytes(rate.bytes_per_sec() * PAGE_BYTES / u64::from(migration.policy.costs.page_bytes)),
        is_compressed: migration.transport == Transport::Compression,
        changes: Bytes(migration.work.per_second * PAGE_BYTES),
        limit: rate_limit(migration, rate),
        handover: migration.policy.costs.handover,
        reason: migration.reason,
    };
    Move {
        kind: Kind::Live,
        vm: migration.vm,
        name: crate::describe::value::Value::text(&migration.vm, world).into(),
        from: world.host_name(migration.from),
        to: world.host_name(migration.to),
        steps: migration_steps(migration, now),
        outcome: match migration.state {
            MigrationState::Running => Outcome::UnderWay,
            MigrationState::Completed => Outcome::Arrived,
            MigrationState::Failed(failure) => Outcome::Failed(failure_sentence(failure)),
        },
        copy: Some(copy),
    }
}

fn migration_steps(migration: &Migration, now: SimTime) -> Vec<Step> {
    let end = migration.ended.unwrap_or(now);
    let setup_ends = end.min(migration.started + migration.policy.costs.setup);
    let mut steps = vec![Step::new(StepKind::Setup, migration.started, setup_ends)];
    if setup_ends == end {
        return steps;
    }
    let live = migration.copy.as_ref().map(|copy| copy.live());
    let mut from = setup_ends;
    for pass in pass_rows(migration, live.as_ref(), now) {
        let (kind, until) = if pass.blackout {
            (StepKind::Pause, end)
        } else {
            (StepKind::Pass(pass.number), from + pass.took)
        };
        steps.push(Step { kind, from, until, size: pass.to_send, copied: pass.sent, changed: pass.written });
        from = until;
    }
    // A migration that fails keeps no figures of its unfinished pass.
    if from < end {
        let next = StepKind::Pass(migration.passes.len() as u32 + 1);
        let size = migration.passes.last().map_or(migration.memory, |pass| pass.left.bytes());
        steps.push(Step { size, ..Step::new(migration.paused.map_or(next, |_| StepKind::Pause), from, end) });
    }
    steps
}

fn rate_limit(migration: &Migration, rate: BitsPerSec) -> RateLimit {
    let reaches = |limit: BitsPerSec| rate.0 >= limit.0 / 100 * 95;
    let is_alone = matches!(
        migration.bottleneck,
        Some((_, Bottleneck::Port(_) | Bottleneck::OneStream | Bottleneck::Compression))
    );
    if migration.cut.is_some() {
        RateLimit::Cut
    } else if migration.policy.max_bandwidth.is_some_and(reaches) {
        RateLimit::Setting
    } else if reaches(migration.payload_rate()) {
        RateLimit::Network(migration.bandwidth)
    } else if reaches(migration.transport_limit) || is_alone {
        // A pass that began during the slow start of its connections reaches neither limit.
        RateLimit::Transport(migration.transport)
    } else {
        RateLimit::Sharing
    }
}
