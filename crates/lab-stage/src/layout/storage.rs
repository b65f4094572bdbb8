//! Arrays with their disks.

use lab_text::counted;
use lab_units::OrderBy;
use lab_view::mark::Mark;

use super::canvas::{Canvas, Depth};
use super::plan::{EDGE, Plan, spread};
use super::vms::{GAP, LOW_ROW, TALL_ROW, write_label};
use super::{cables, glyph, rest};
use crate::drawing::{Font, Item, Rect};
use crate::scene::{Array, Disk, Label, Scene};

const PAD: i32 = 7;
const NARROWEST_DISK: i32 = 118;
const WIDEST_DISK: i32 = 216;
/// A narrower array has its name above one disk, and not beside its disks.
const NARROWEST_BESIDE: i32 = 270;
const NARROWEST_ARRAY: i32 = 104;
const MAX_ROWS: i32 = 3;
/// For the count of the disks that are left out.
const REST: i32 = 60;

pub(super) fn height(rows: i32) -> i32 {
    rows * (TALL_ROW + GAP) - GAP + 2 * PAD
}

pub(super) fn least_width(scene: &Scene) -> i32 {
    scene.arrays.len() as i32 * (NARROWEST_ARRAY + 8) + EDGE
}

pub(super) fn wanted_rows(scene: &Scene, width: i32) -> i32 {
    let share = (width - 2 * EDGE) / (scene.arrays.len() as i32).max(1);
    let rows = |array: &Array| {
        let columns = ((share - heading_width(array, share)) / (NARROWEST_DISK + GAP)).max(1);
        (array.disk_count as i32 + columns - 1) / columns
    };
    // More rows are worth their height only if they show every disk.
    scene
        .arrays
        .iter()
        .map(rows)
        .filter(|rows| *rows <= MAX_ROWS && share >= NARROWEST_BESIDE + 8)
        .max()
        .unwrap_or(1)
}

/// The width of the name, left of the disks.
fn heading_width(array: &Array, width: i32) -> i32 {
    let words = Font::Name.width(&array.label.name).max(Font::Strong.width(&array.label.note));
    (words + 22).min((width / 4).max(72)).min(width)
}

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>) {
    let arrays = &plan.scene.arrays;
    for (array, share) in arrays.iter().zip(spread(plan.rows.arrays, arrays.len(), i32::MAX)) {
        let left = heading_width(array, share.width);
        let width = share.width.min(left + array.disk_count.max(1) as i32 * (WIDEST_DISK + GAP) + 1);
        let rect = Rect { x: share.centre().0 - width / 2, width, ..share };
        let room = Rect::new(rect.x + left, rect.y + PAD, width - left - PAD, rect.height - 2 * PAD);
        if share.width >= NARROWEST_BESIDE {
            draw_array(canvas, array, rect, room)
        } else {
            draw_narrow_array(canvas, array, rect)
        }
        canvas.slots.insert((array.label.object, array.label.object), rect);
        for (at, rail) in array.networks.iter().enumerate().filter_map(|(at, it)| Some((at, plan.rail(*it)?)))
        {
            cables::draw_link(canvas, &[(plan.tap(rect, at, array.networks.len()), rect.y)], rail, false);
        }
    }
}

fn draw_array(canvas: &mut Canvas, array: &Array, rect: Rect, room: Rect) {
    let count = array.disk_count as usize;
    let mut item = Item::boxed(&array.label, "d-array", rect, 10);
    let words = room.x - rect.x - 14;
    item.name((10, 23), &array.label.name, words);
    item.note((10, 38), &array.label, words);
    let mut places = disk_slots(room, count);
    canvas.add(Depth::Machine, item);
    if places.len().min(array.disks.len()) < count {
        places = disk_slots(Rect { width: room.width - REST, ..room }, array.disks.len());
        canvas.add(Depth::Front, count_of_rest(array, places.len(), room));
    }
    let mut disks: Vec<&Disk> = array.disks.iter().take(places.len()).collect();
    disks.order_by(|disk| disk.label.object);
    for (disk, slot) in disks.into_iter().zip(places) {
        canvas.slots.insert((array.label.object, disk.label.object), slot);
        canvas.add(Depth::Front, draw_disk(disk, slot));
    }
}

fn count_of_rest(array: &Array, shown: usize, room: Rect) -> Item {
    let (count, width) = (array.disk_count as usize, room.width.min(REST - 4));
    let words = if shown == 0 { counted(count, "disk") } else { format!("{} more", count - shown) };
    let words = Font::Note.fit(&words, width);
    let labels: Vec<&Label> = array.disks.iter().map(|disk| &disk.label).collect();
    let is_shown = |label: &Label| labels.iter().take(shown).any(|it| it.object == label.object);
    let mut item =
        rest::item(&array.label, &labels, &is_shown, Rect { x: room.right() - width, width, ..room });
    item.text((room.right() - Font::Note.width(&words), room.y - PAD + 30), words, Font::Note, "");
    item
}

/// Draws the array's name, its number of disks, and its most important disk.
fn draw_narrow_array(canvas: &mut Canvas, array: &Array, rect: Rect) {
    let mut item = Item::boxed(&array.label, "d-array", rect, 10);
    let left = PAD + 8 + item.name((PAD + 2, 16), &array.label.name, rect.width - 2 * PAD - 2);
    let (count, room) = (counted(array.disk_count as usize, "disk"), rect.width - PAD - left);
    if array.label.mark == Mark::Ok {
        item.text((left, 16), Font::Note.fit(&count, room), Font::Note, "");
    } else {
        item.note((left, 16), &array.label, room);
    }
    canvas.add(Depth::Machine, item);
    if let Some(disk) = array.disks.first() {
        let slot = Rect::new(rect.x + PAD, rect.y + 22, rect.width - 2 * PAD, LOW_ROW);
        canvas.slots.insert((array.label.object, disk.label.object), slot);
        canvas.add(Depth::Front, draw_disk(disk, slot));
    }
}

/// At most `count` slots, as wide as the room allows.
fn disk_slots(room: Rect, count: usize) -> Vec<Rect> {
    let rows = (room.height + GAP) / (TALL_ROW + GAP);
    let columns = ((room.width + GAP) / (NARROWEST_DISK + GAP)).min((count as i32 + rows - 1) / rows).max(0);
    let pitch = ((room.width + GAP) / columns.max(1)).min(WIDEST_DISK + GAP);
    let slot = |at: i32| {
        Rect::new(
            room.x + at % columns * pitch,
            room.y + at / columns * (TALL_ROW + GAP),
            pitch - GAP,
            TALL_ROW,
        )
    };
    (0..rows * columns).take(count).map(slot).collect()
}

fn draw_disk(disk: &Disk, slot: Rect) -> Item {
    let mut item =
        Item::selectable(&disk.label, "d-chip", (slot.x, slot.y)).with_class("is-file", disk.is_file);
    item.solid(Rect { x: 0, y: 0, ..slot }, 6, if disk.is_file { "d-hit" } else { "d-body" });
    if disk.is_file {
        // A sheet of paper with a folded corner.
        let (width, height, fold) = (slot.width, slot.height, slot.height - 12);
        item.path((0, 0), format!("M{width} {fold}V0H0V{height}H{}l12-12h-12v12", width - 12), "d-body");
    }
    let mut badge = (slot.width - 13, 12);
    if let Some(vote) = disk.vote {
        item.vote(badge, vote);
        badge.0 -= glyph::VOTE;
    }
    if disk.is_reserved {
        item.path((badge.0 + 1, badge.1), glyph::LOCK, "d-icon");
        badge.0 -= 15;
    }
    write_label(&mut item, &disk.label, slot, badge.0 + 8);
    item
}
