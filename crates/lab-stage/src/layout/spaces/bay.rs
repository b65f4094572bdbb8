//! The drives at the bottom of a host: boxes of cells with serial numbers where they fit, and else one symbol each.

use lab_view::mark::Mark;

use super::symbols::{BADGE, HUE, draw_badge, draw_cells, draw_small_bolt};
use super::{News, bay_of, fitting_clauses};
use crate::drawing::{Font, Item, Rect};
use crate::layout::canvas::{Canvas, Depth, fill, ink, note_font};
use crate::layout::host::{PAD, WIDE};
use crate::layout::plan::{HostPlace, Plan};
use crate::layout::remarks;
use crate::scene::Scene;
use crate::scene::spaces::{Badge, Bay, Drive, Space, Storage};

/// What a host keeps for its heading, a row of VMs and a remark, and what a tile keeps for its two lines.
const ABOVE_IN_HOST: i32 = 86;
const ABOVE_IN_TILE: i32 = 36;
/// A host that would leave its drives less becomes a tile.
const LOWEST_IN_HOST: i32 = 56;
/// Where guests run matters more than the cells of drives, so these shrink to a row of symbols first.
const LOWEST_UNDER_GUESTS: i32 = 20;
const HIGHEST: i32 = 136;
const LINE: i32 = 15;
const GAP: i32 = 4;
/// The least width and height, with the gap, of a drive with its serial number and of one with cells.
const LABELLED: (i32, i32) = (36, 44);
const BOXED: (i32, i32) = (24, 24);
/// The least size of a bay with a line of words above its drives.
const CAPTIONED: (i32, i32) = (96, 66);
/// On a smaller drive, the tick of a vote would hide its badge.
const VOTED: i32 = 32;
const WIDEST: i32 = 96;

pub(super) fn height(scene: &Scene, storage: &Storage, host: Rect) -> i32 {
    let second_line = if host.width < WIDE { LINE + 1 } else { 0 };
    match host.height - ABOVE_IN_HOST - second_line {
        _ if storage.bays.is_empty() => 0,
        // A few drives leave the room to the VMs and to the pages of a migration.
        spare if spare >= LOWEST_IN_HOST && storage.bays.iter().all(|bay| bay.drives.len() <= 4) => {
            spare.min(HIGHEST).min(host.height / 2)
        }
        spare if spare >= LOWEST_IN_HOST => spare.min(HIGHEST).min(host.height * 3 / 5),
        spare if !scene.guest_groups.is_empty() && spare + remarks::LOWEST >= LOWEST_UNDER_GUESTS => {
            spare.max(LOWEST_UNDER_GUESTS)
        }
        _ => host.height - ABOVE_IN_TILE,
    }
}

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>, storage: &Storage, place: &HostPlace<'_>) {
    let Some(bay) = bay_of(storage, place) else { return };
    let (host, pad) = (place.rect, if place.rect.width < 80 { 4 } else { PAD });
    let mut room = Rect::new(host.x + pad, host.bottom() - plan.bay, host.width - 2 * pad, plan.bay - 7);
    if has_caption(plan, host) {
        let (mut caption, font) = (Item::decoration("d-bay"), note_font(bay.label.mark));
        let note = fitting_clauses(font, &bay.label.note, room.width);
        let note = if note.ends_with('…') { font.fit(&bay.short_note, room.width) } else { note };
        caption.text((room.x, room.y + 9), note, font, ink(bay.label.mark));
        canvas.add(Depth::Front, caption);
        room = Rect { y: room.y + LINE + 2, height: room.height - LINE - 2, ..room };
    }
    let count = bay.drives.len() as i32;
    let labelled = slots(room, count, LABELLED, GAP);
    let has_labels = labelled.is_some();
    match labelled.or_else(|| slots(room, count, BOXED, GAP)) {
        Some(slots) => bay
            .drives
            .iter()
            .zip(slots)
            .for_each(|(drive, slot)| canvas.add(Depth::Front, draw_drive(drive, slot, has_labels))),
        None => canvas.add(Depth::Front, draw_drive_overview(bay, room)),
    }
}

pub(super) fn tile_line(plan: &Plan<'_>, storage: &Storage, place: &HostPlace<'_>) -> Option<News> {
    let Bay { label, short_note, .. } = bay_of(storage, place)?;
    let is_news = !matches!(label.mark, Mark::Ok | Mark::Off) && !has_caption(plan, place.rect);
    is_news.then(|| (label.mark, [label.note.clone(), short_note.clone()]))
}

fn has_caption(plan: &Plan<'_>, host: Rect) -> bool {
    plan.bay >= CAPTIONED.1 && host.width >= CAPTIONED.0
}

/// The grid with the largest upright slots, if any has slots of the least size.
fn slots(room: Rect, count: i32, least: (i32, i32), gap: i32) -> Option<Vec<Rect>> {
    let grid = |rows: i32| {
        let columns = (count + rows - 1) / rows;
        (columns, ((room.width + gap) / columns).min(WIDEST), (room.height + gap) / rows)
    };
    let fitting =
        (1..=count).rev().map(grid).filter(|(_, across, down)| *across >= least.0 && *down >= least.1);
    let (columns, across, down) =
        fitting.max_by_key(|(_, across, down)| (across * least.1).min(down * least.0))?;
    let slot = |at: i32| {
        Rect::new(room.x + at % columns * across, room.y + at / columns * down, across - gap, down - gap)
    };
    Some((0..count).map(slot).collect())
}

fn draw_drive(drive: &Drive, slot: Rect, has_label: bool) -> Item {
    let place = Rect { height: slot.height - if has_label { LINE } else { 0 }, ..slot };
    let (body, name) = (Rect { x: 0, y: 0, ..place }, drive.label.name.as_str());
    let mut item = Item::boxed(&drive.label, "d-chip", place, 5).with_class(HUE, true);
    item.id = format!("drive-{name}");
    let cells = drive_cells(drive, body.grown(-3, -3));
    draw_cells(&mut item, &cells);
    if let Some(badge) = drive.badge {
        if !cells.is_empty() {
            item.area(Rect::around(body.centre(), 9), 9, "d-remarks");
        }
        draw_badge(&mut item, body.centre(), badge);
    }
    match drive.vote {
        Some(vote) if body.width.min(body.height) >= VOTED => item.vote((body.width - 7, 6), vote),
        Some(vote) => item.small_vote((body.width - 3, 2), vote),
        None => (),
    }
    if has_label {
        let name = if Font::Note.width(name) <= slot.width {
            name
        } else {
            name.trim_start_matches(char::is_alphabetic)
        };
        item.text(((slot.width - Font::Note.width(name)) / 2, slot.height - 3), name, Font::Note, "");
    }
    item
}

/// A drive fills from below.
fn drive_cells(drive: &Drive, room: Rect) -> Vec<(Rect, Space)> {
    let pitch = ((room.width.min(room.height) + 1) / 4).clamp(7, 13);
    let gap = if pitch > 9 { 2 } else { 1 };
    let (columns, rows) = ((room.width + gap) / pitch, (room.height + gap) / pitch);
    let left = room.x + (room.width + gap - columns * pitch) / 2;
    let top = room.y + (room.height + gap - rows * pitch) / 2;
    let cell = |at: i32| {
        Rect::new(
            left + at % columns * pitch,
            top + (rows - 1 - at / columns) * pitch,
            pitch - gap,
            pitch - gap,
        )
    };
    let shares = Space::ALL.into_iter().zip(shares(drive.bytes, (columns * rows) as u64));
    (0..)
        .map(cell)
        .zip(shares.flat_map(|(space, count)| std::iter::repeat_n(space, count as usize)))
        .collect()
}

/// Divides cells among the kinds of space. A restart leaves only a few percent of the copies stale, which would be one
/// cell from the start of the repair to its end. So stale copies get the square root of their share.
fn shares([online, offline, stale, missing, awaited, free]: [u64; 6], cells: u64) -> [u64; 6] {
    let current = online + offline;
    let (held, size) = (current + stale + missing, current + stale + missing + awaited + free);
    if size == 0 {
        return [0; 6];
    }
    let kinds = [online, offline, stale, missing, awaited].iter().filter(|bytes| **bytes > 0).count() as u64;
    let used = (((held + awaited) * cells + size / 2) / size).max(kinds).min(cells);
    let awaited = (awaited * cells).div_ceil(size).min(used.saturating_sub(kinds.saturating_sub(1)));
    let filled = used - awaited;
    if missing > 0 {
        return [0, 0, 0, filled, awaited, cells - used];
    }
    let most = filled.saturating_sub(u64::from(online > 0) + u64::from(offline > 0));
    let stale = (0..most).find(|count| count * count * held >= filled * filled * stale).unwrap_or(most);
    let intact = filled - stale;
    let offline =
        (offline * intact).div_ceil(current.max(1)).min(intact.saturating_sub(u64::from(online > 0)));
    [intact - offline, offline, stale, 0, awaited, cells - used]
}

/// All drives as one item, each with its worst news, or else with how full it is.
fn draw_drive_overview(bay: &Bay, room: Rect) -> Item {
    let mut item = Item::selectable(&bay.label, "d-chip", (0, 0)).prefixed("drives").with_class(HUE, true);
    item.solid(room, 2, "d-hit");
    let (count, mut cells) = (bay.drives.len() as i32, Vec::new());
    let slots = slots(room, count, (8, 8), 2).or_else(|| slots(room, count, (2, 2), 1));
    for (drive, slot) in bay.drives.iter().zip(slots.unwrap_or_default()) {
        let worst = [Space::Missing, Space::Stale, Space::Awaited, Space::Offline]
            .into_iter()
            .find(|it| drive.bytes_of(*it) > 0);
        match (drive.badge, worst) {
            (Some(badge), _) if slot.width.min(slot.height) >= BADGE - 3 => {
                item.area(slot, 2, "page-absent");
                draw_badge(&mut item, slot.centre(), badge);
            }
            _ if drive.label.mark == Mark::Bad => cells.push((slot, Space::Missing)),
            (_, Some(space)) => cells.push((slot, space)),
            (Some(Badge::Cache), None) => draw_small_bolt(&mut item, slot.centre()),
            (Some(_), None) => {
                item.area(Rect { y: slot.centre().1 - 1, height: 2, ..slot }, 0, fill(drive.label.mark))
            }
            (None, None) => {
                let height = shares(drive.bytes, slot.height as u64)[Space::Current as usize] as i32;
                cells.push((slot, Space::Free));
                cells.push((Rect { y: slot.bottom() - height, height, ..slot }, Space::Current));
            }
        }
    }
    draw_cells(&mut item, &cells);
    item
}

#[cfg(test)]
mod tests {
    use super::shares;

    #[test]
    fn cells_show_exactly_the_kinds_of_data_on_the_drive() {
        let amounts = [0, 1, 1 << 30, 1 << 46];
        for (at, cells) in (1..1_024).flat_map(|at| [(at, 4), (at, 24), (at, 90)]) {
            let [current, offline, stale, awaited, free] =
                [0, 2, 4, 6, 8].map(|shift| amounts[(at >> shift) % 4]);
            let bytes = [current, offline, stale, 0, awaited, free];
            let shares = shares(bytes, cells);
            assert_eq!(shares.iter().sum::<u64>(), cells);
            assert!((0..5).all(|kind| (bytes[kind] > 0) == (shares[kind] > 0)), "{bytes:?}: {shares:?}");
        }
    }
}
