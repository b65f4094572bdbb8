//! The drives of a host, and the copies on each.

use lab_text::{bytes, counted};
use lab_units::HostId;
use lab_view::mark::Mark;
use lab_view::mark::pool::drive_health;
use lab_view::object::ObjectRef;
use lab_view::storage::is_pool_stopped;
use lab_world::spaces::{self as model, DriveFault, Media, SLAB, Spaces, Usage};

use crate::build::Lab;
use crate::build::words::label;
use crate::scene::spaces::{Badge, Bay, Drive, Space};
use crate::scene::{Layer, Vote};

/// `online` says of each volume whether it serves.
pub(super) fn bay(lab: &Lab<'_>, spaces: &Spaces, host: HostId, online: &[bool]) -> Option<Bay> {
    spaces.drives_of(host).next()?;
    let is_stopped = is_pool_stopped(lab.world);
    let drives: Vec<Drive> =
        spaces.drives_of(host).map(|it| build_drive(lab, spaces, it, is_stopped, online)).collect();
    let (news, stock) = (drive_alerts(&drives), describe_drive_counts(spaces, host));
    let (mark, short_note) = news
        .first()
        .map_or((Mark::Ok, counted(drives.len(), "drive")), |(mark, _, short)| (*mark, short.clone()));
    let news = news.into_iter().map(|it| it.1).collect::<Vec<_>>().join(", ");
    let name = format!("Drives of {}", lab.world.host_name(host));
    let rack = spaces.node(host).and_then(|node| node.rack.as_ref()).or_else(|| lab.world.rack_of(host));
    Some(Bay {
        label: label(
            ObjectRef::Host(host),
            &name,
            mark,
            if news.is_empty() { &stock } else { &news },
            &[&stock, &news],
        ),
        short_note,
        rack: rack.map(ToString::to_string),
        drives,
    })
}

/// `2 × NVMe + 4 × HDD`.
fn describe_drive_counts(spaces: &Spaces, host: HostId) -> String {
    let of_media = |media: Media| {
        let count = spaces.drives_of(host).filter(|drive| drive.spec.media == media).count();
        (count > 0).then(|| format!("{count} × {}", media.name()))
    };
    Media::ALL.into_iter().filter_map(of_media).collect::<Vec<_>>().join(" + ")
}

/// The most important first, each in a longer and a shorter form.
fn drive_alerts(drives: &[Drive]) -> Vec<(Mark, String, String)> {
    let with = |badge: Badge| {
        let all: Vec<&Drive> = drives.iter().filter(|drive| drive.badge == Some(badge)).collect();
        let first = &all.first()?.label;
        Some((
            first.mark,
            match all.len() {
                1 => format!("{} {}", first.name, badge.words()),
                count if count == drives.len() => format!("drives {}", badge.words()),
                count => format!("{} {}", counted(count, "drive"), badge.words()),
            },
            if badge == Badge::Maintenance {
                "maintenance".to_owned()
            } else {
                format!("{} {}", all.len(), badge.words())
            },
        ))
    };
    let amount = |space: Space, mark| {
        let sum: u64 = drives.iter().map(|drive| drive.bytes_of(space)).sum();
        (sum > 0).then(|| (mark, format!("{} {}", bytes(sum), space.words()), space.words().to_owned()))
    };
    let all = [
        with(Badge::Failed),
        with(Badge::Pulled),
        with(Badge::Maintenance).or_else(|| amount(Space::Missing, Mark::Bad)),
        amount(Space::Stale, Mark::Warn),
        with(Badge::Retired),
        amount(Space::Awaited, Mark::Moving),
        with(Badge::Slow),
        with(Badge::Unpooled),
        amount(Space::Offline, Mark::Off),
    ];
    all.into_iter().flatten().collect()
}

/// A drive of a stopped pool does not answer either, but nothing on it is lost unless it is broken.
fn build_drive(
    lab: &Lab<'_>,
    spaces: &Spaces,
    drive: &model::Drive,
    is_stopped: bool,
    online: &[bool],
) -> Drive {
    let held = bytes_by_kind(spaces, drive, is_stopped && !drive.is_broken() || spaces.works(drive), online);
    let badges = || Badge::ALL.into_iter().filter(|badge| has_badge(drive, *badge));
    let (mark, state) = drive_health(spaces, drive, is_stopped);
    let is_voter =
        lab.shows(Layer::Votes) && !is_stopped && spaces.voters().any(|voter| voter.id == drive.id);
    let (vote, voting) = match (is_voter, spaces.works(drive)) {
        (false, _) => (None, ""),
        (true, true) => (Some(Vote::Present), "has a vote in the pool"),
        (true, false) => (Some(Vote::Missing), "its vote in the pool is missing"),
    };
    let kind = format!(
        "{} {} in {}",
        bytes(drive.spec.size.0),
        drive.spec.media.name(),
        lab.world.host_name(drive.host)
    );
    let amounts = Space::ALL.into_iter().zip(held).filter(|(_, amount)| *amount > 0);
    let amounts: Vec<String> =
        amounts.map(|(space, amount)| format!("{} {}", bytes(amount), space.words())).collect();
    let note = badges().map(Badge::words).collect::<Vec<_>>().join(", ");
    let trouble = if mark == Mark::Ok || note.contains(state) { "" } else { state };
    let spoken = [&kind, &note, trouble, &amounts.join(", "), voting];
    Drive {
        label: label(ObjectRef::Host(drive.host), &drive.id.serial_number(), mark, &note, &spoken),
        badge: badges().next(),
        bytes: held,
        vote,
    }
}

fn has_badge(drive: &model::Drive, badge: Badge) -> bool {
    match badge {
        Badge::Failed => drive.has(DriveFault::Failed),
        Badge::Pulled => drive.has(DriveFault::Pulled),
        Badge::Retired => drive.retired.is_some(),
        Badge::Maintenance => drive.is_in_maintenance,
        Badge::Slow => drive.has(DriveFault::Slow),
        Badge::Unpooled => !drive.is_pooled(),
        Badge::Cache => drive.usage == Usage::Cache,
    }
}

/// In the order of [`Space::ALL`].
fn bytes_by_kind(spaces: &Spaces, drive: &model::Drive, is_intact: bool, online: &[bool]) -> [u64; 6] {
    let (mut used, mut stale, mut missing, mut awaited, mut offline) = (0, 0, 0, 0, 0);
    for (volume, is_online) in spaces.volumes.iter().zip(online) {
        for run in volume.tiers.iter().map(|tier| tier.run(drive.id)) {
            let size = (run.slabs + run.arriving) * SLAB.0;
            used += size;
            offline += if *is_online { 0 } else { size.saturating_sub(run.unwritten + run.stale) };
            awaited += run.unwritten;
            // A new drive holds no old data.
            match drive.is_replacement {
                false => stale += run.stale,
                true if spaces.has_lost_data(volume) => missing += run.stale,
                true => awaited += run.stale,
            }
        }
    }
    let free = drive.spec.size.0.saturating_sub(used);
    if drive.usage != Usage::Capacity || drive.retired.is_some() && used == 0 {
        [0; 6]
    } else if is_intact {
        [used.saturating_sub(offline + stale + missing + awaited), offline, stale, missing, awaited, free]
    } else {
        [0, 0, 0, used, 0, free]
    }
}
