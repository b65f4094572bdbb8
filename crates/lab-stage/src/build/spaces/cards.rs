//! How the pool and each of its volumes are doing.

use lab_text::bytes;
use lab_units::OrderBy;
use lab_view::mark::pool::{lacks_copies, pool_mark};
use lab_view::mark::{HANDED_OVER, Mark, lun_mark_now};
use lab_view::object::ObjectRef;
use lab_world::spaces::{Spaces, Volume, Votes};

use crate::build::Lab;
use crate::build::words::label;
use crate::scene::spaces::Card;
use crate::scene::{Flow, Layer, Stop};

pub(super) fn pool(lab: &Lab<'_>, spaces: &Spaces) -> Option<Card> {
    let (pool, array) = (spaces.pool.as_ref()?, lab.world.arrays.ids().find(|id| lab.world.is_pool(*id))?);
    let Votes { present, total, needed } = spaces.votes();
    let votes = format!("{present} of {total} drive votes, {needed} needed");
    let (mark, state) = pool_mark(lab.world, spaces);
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
        spaces.volumes.iter().filter_map(|it| volume_card(lab, spaces, it, backlog)).collect();
    cards.order_by(|Card { label, .. }| {
        let is_it = |stop: &Stop| matches!(stop, Stop::Disk { disk, .. } if *disk == label.object);
        let is_wanted = lab.is_selected(label.object) || flows.iter().flat_map(|flow| &flow.stops).any(is_it);
        (!is_wanted, label.mark != Mark::Bad, label.mark == Mark::Ok)
    });
    cards
}

fn volume_card(lab: &Lab<'_>, spaces: &Spaces, volume: &Volume, backlog: &[u64]) -> Option<Card> {
    let lun = lab.world.lun_of_virtual_disk(&volume.name)?;
    let (mark, words) = lun_mark_now(lab.session, lun);
    let done_percent = (spaces.job(volume).filter(|_| mark == Mark::Moving && words != HANDED_OVER.1))
        .map(|job| (job.done.0 / (job.done.0 + job.left.0).div_ceil(100).max(1)) as u32);
    let mut note = words.to_owned();
    if let Some(percent) = done_percent {
        note += &format!(" {percent} %");
        note.extend(
            seconds_left(spaces, volume, backlog)
                .map(|seconds| format!(", {} left", approximate_duration(seconds))),
        );
    }
    let about = format!(
        "{}, {}{}",
        resiliency_label(volume),
        bytes(volume.size().0),
        if volume.is_thin { ", thin" } else { "" }
    );
    let label = label(ObjectRef::Lun(lun), volume.name.as_str(), mark, &note, &["volume", &note, &about]);
    Some(Card { label, about, done_percent })
}

fn resiliency_label(volume: &Volume) -> String {
    match &volume.tiers[..] {
        [fast, large] if !fast.resiliency.is_parity() && large.resiliency.is_parity() => {
            format!("{}mirror-accelerated parity", if large.resiliency.is_nested() { "nested " } else { "" })
        }
        tiers => tiers.iter().map(|tier| tier.resiliency.name()).collect::<Vec<_>>().join(" + "),
    }
}

/// A drive finishes all its volumes together, so a volume takes as long as the busiest drive that it waits for.
fn seconds_left(spaces: &Spaces, volume: &Volume, backlog: &[u64]) -> Option<u64> {
    let busy =
        spaces.drives.iter().zip(backlog).filter(|(drive, left)| **left > 0 && lacks_copies(drive, volume));
    busy.filter_map(|(drive, left)| left.checked_div(spaces.rate(drive))).max()
}

fn approximate_duration(seconds: u64) -> String {
    match seconds {
        ..90 => format!("{} s", seconds.max(1)),
        90..7_200 => format!("{} min", (seconds + 30) / 60),
        _ => format!("{} h", (seconds + 1_800) / 3_600),
    }
}
