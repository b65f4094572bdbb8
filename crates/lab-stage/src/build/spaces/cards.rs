//! How the pool and each of its volumes are doing.

use lab_text::bytes;
use lab_units::OrderBy;
use lab_view::mark::{Mark, lun_mark};
use lab_view::object::ObjectRef;
use lab_view::storage::{LunState, is_pool_stopped, lun_state};
use lab_world::spaces::{Detached, Drive, Job, JobKind, PoolState, Spaces, Volume, VolumeState, Votes};

use crate::build::Lab;
use crate::build::words::label;
use crate::scene::spaces::Card;
use crate::scene::{Flow, Layer, Stop};

pub(super) fn pool(lab: &Lab<'_>, spaces: &Spaces) -> Option<Card> {
    let (pool, array) = (spaces.pool.as_ref()?, lab.world.arrays.ids().find(|id| lab.world.is_pool(*id))?);
    let Votes { present, total, needed } = spaces.votes();
    let votes = format!("{present} of {total} drive votes, {needed} needed");
    let (mark, state) = match spaces.pool_state() {
        _ if is_pool_stopped(lab.world) => (Mark::Off, "offline"),
        PoolState::Ok => (Mark::Ok, "healthy"),
        PoolState::Degraded => (Mark::Warn, "degraded"),
        PoolState::ReadOnly => (Mark::Warn, "read-only"),
        PoolState::NoQuorum => (Mark::Bad, "no quorum"),
    };
    let free = format!("{} free", bytes(spaces.free_on_drives().0));
    let (note, about) = match (lab.shows(Layer::Votes), mark) {
        (false, _) | (_, Mark::Off) => (state, free),
        (true, Mark::Ok) => (votes.as_str(), free),
        (true, _) => (votes.as_str(), format!("{state}, {free}")),
    };
    let label = label(ObjectRef::Array(array), "Pool", mark, note, &[pool.name.as_str(), note, &about]);
    Some(Card { label, about, done_percent: None })
}

/// The shared volumes, the most important first.
pub(super) fn volumes(lab: &Lab<'_>, spaces: &Spaces, backlog: &[u64], flows: &[Flow]) -> Vec<Card> {
    let mut cards: Vec<Card> =
        spaces.volumes.iter().filter_map(|it| volume(lab, spaces, it, backlog)).collect();
    cards.order_by(|Card { label, .. }| {
        let is_it = |stop: &Stop| matches!(stop, Stop::Disk { disk, .. } if *disk == label.object);
        let is_wanted = lab.is_selected(label.object) || flows.iter().flat_map(|flow| &flow.stops).any(is_it);
        (!is_wanted, label.mark != Mark::Bad, label.mark == Mark::Ok)
    });
    cards
}

fn volume(lab: &Lab<'_>, spaces: &Spaces, volume: &Volume, backlog: &[u64]) -> Option<Card> {
    let lun = lab.world.lun_of_virtual_disk(&volume.name)?;
    let (state, access) = (spaces.volume_state(volume), lun_state(lab.world, lun));
    let is_served = matches!(access, LunState::Online | LunState::Redirected);
    let is_stopped = access == LunState::Offline && state != VolumeState::Detached(Detached::ByPolicy);
    let job = spaces.job(volume).filter(|_| state.is_online() && is_served);
    let (mark, words) = match job {
        Some(job) if job.is_suspended => (Mark::Warn, "repair suspended, no drive to copy to"),
        Some(Job { kind: JobKind::Repair, .. }) => (Mark::Moving, "repairing"),
        Some(Job { kind: JobKind::Rebalance, .. }) => (Mark::Moving, "rebalancing"),
        None if state.is_online() && !is_served || is_stopped => lun_mark(access),
        None => state_words(spaces, volume, state),
    };
    let done_percent = job
        .filter(|job| !job.is_suspended)
        .map(|job| (job.done.0 / (job.done.0 + job.left.0).div_ceil(100).max(1)) as u32);
    let mut note = words.to_owned();
    if let Some(percent) = done_percent {
        note += &format!(" {percent} %");
        note.extend(
            seconds_left(spaces, volume, backlog).map(|seconds| format!(", {} left", roughly(seconds))),
        );
    }
    let about = format!(
        "{}, {}{}",
        resiliency(volume),
        bytes(volume.size().0),
        if volume.is_thin { ", thin" } else { "" }
    );
    let label = label(ObjectRef::Lun(lun), volume.name.as_str(), mark, &note, &["volume", &note, &about]);
    Some(Card { label, about, done_percent })
}

fn state_words(spaces: &Spaces, volume: &Volume, state: VolumeState) -> (Mark, &'static str) {
    match state {
        VolumeState::Ok => (Mark::Ok, "healthy"),
        VolumeState::Reduced { .. } => (Mark::Warn, "copies missing, still online"),
        VolumeState::Detached(Detached::MajorityDisksUnhealthy) => {
            (Mark::Bad, "offline, the pool has no quorum")
        }
        _ if spaces.has_lost_data(volume) => (Mark::Bad, "offline, data lost"),
        VolumeState::NoRedundancy => (Mark::Bad, "offline, its copies are out of date"),
        VolumeState::Detached(Detached::Incomplete) => (Mark::Bad, "offline, too many copies missing"),
        VolumeState::Detached(Detached::ByPolicy) if volume.is_scanning => {
            (Mark::Bad, "offline, being scanned")
        }
        VolumeState::Detached(Detached::ByPolicy) if volume.needs_scan => {
            (Mark::Bad, "offline, needs a scan")
        }
        VolumeState::Detached(Detached::ByPolicy) => (Mark::Off, "taken offline"),
    }
}

fn resiliency(volume: &Volume) -> String {
    match &volume.tiers[..] {
        [fast, large] if !fast.resiliency.is_parity() && large.resiliency.is_parity() => {
            format!("{}mirror-accelerated parity", if large.resiliency.is_nested() { "nested " } else { "" })
        }
        tiers => tiers.iter().map(|tier| tier.resiliency.name()).collect::<Vec<_>>().join(" + "),
    }
}

/// A drive finishes all its volumes together, so a volume takes as long as the busiest drive that it waits for.
fn seconds_left(spaces: &Spaces, volume: &Volume, backlog: &[u64]) -> Option<u64> {
    let is_awaited = |drive: &Drive| {
        volume.tiers.iter().map(|tier| tier.run(drive.id)).any(|run| run.stale + run.unwritten > 0)
    };
    let busy = spaces.drives.iter().zip(backlog).filter(|(drive, left)| **left > 0 && is_awaited(drive));
    busy.filter_map(|(drive, left)| left.checked_div(spaces.rate(drive))).max()
}

fn roughly(seconds: u64) -> String {
    match seconds {
        ..90 => format!("{} s", seconds.max(1)),
        90..7_200 => format!("{} min", (seconds + 30) / 60),
        _ => format!("{} h", (seconds + 1_800) / 3_600),
    }
}
