//! The copies of disks in a room. Each has a strip of its recent writes, with the newest on the right.

use lab_view::mark::Mark;

use crate::drawing::{Font, Item, Rect};
use crate::layout::canvas::{Canvas, Depth, ink, note_font};
use crate::layout::plan::spread;
use crate::scene::sites::{DiskCopy, STRIP, Sites, Writes};

const PAD: i32 = 9;
const GAP: i32 = 6;
/// A card without the line on lost data.
const CARD: i32 = 60;
const LINE: i32 = 16;
const CELL_PITCH: i32 = 10;
/// A few milliseconds of writes stay visible.
const THINNEST: i32 = 3;

fn class_of(writes: Writes) -> &'static str {
    match writes {
        Writes::Safe => "page-arrived",
        Writes::InTransit => "page-sending",
        Writes::AtRisk => "page-again",
        Writes::Lost => "fill-bad",
        Writes::Absent => "page-absent",
    }
}

fn card_height(sites: &Sites) -> i32 {
    CARD + if sites.disks.iter().flatten().any(|copy| copy.loss.is_some()) { LINE } else { 0 }
}

fn total_height(sites: &Sites) -> i32 {
    if sites.rooms.iter().any(|room| !room.total.is_empty()) { LINE } else { 0 }
}

/// The height of as many disks as fit into `spare`, and of at least one.
pub(super) fn height(sites: &Sites, spare: i32) -> i32 {
    let pitch = card_height(sites) + GAP;
    ((spare - total_height(sites)) / pitch).max(1).min(sites.disks.len() as i32) * pitch + total_height(sites)
}

pub(super) fn draw(canvas: &mut Canvas, sites: &Sites, room: usize, foot: Rect) {
    let height = card_height(sites);
    let rows = (foot.height - total_height(sites)).max(0) / (height + GAP);
    for (row, disk) in (0..rows).zip(&sites.disks) {
        let here: Vec<&DiskCopy> = disk.iter().filter(|copy| copy.room == room).collect();
        let row = Rect { y: foot.y + row * (height + GAP), height, ..foot };
        for (copy, place) in here.iter().zip(spread(row, here.len(), i32::MAX)) {
            canvas.add(Depth::Front, draw_copy(copy, place));
        }
    }
    if rows > 0 {
        let mut total = Item::decoration("d-total");
        total.spoken.clone_from(&sites.rooms[room].total);
        let words = Font::Strong.fit(&total.spoken, foot.width - PAD);
        total.text((foot.x + PAD, foot.bottom() - 7), words, Font::Strong, "");
        canvas.add(Depth::Front, total);
    }
}

fn draw_copy(copy: &DiskCopy, place: Rect) -> Item {
    let (label, room) = (&copy.label, place.width - 2 * PAD);
    let mut item = Item::boxed(label, "d-array", place, 10).prefixed("copy");
    let has_room = Font::Name.width(&label.name) + 8 + Font::Strong.width(&copy.moment) <= room;
    let moment = if has_room { copy.moment.as_str() } else { "" };
    let left = PAD + room - Font::Strong.width(moment);
    item.name((PAD, 18), &label.name, left - PAD - 8);
    item.text((left, 18), moment, Font::Strong, "ink-full");
    draw_strip(&mut item, copy, Rect::new(PAD, 25, room, 12));
    let loss = copy.loss.as_ref().map(|(writes, words)| {
        (Some(*writes), words, if *writes == Writes::Lost { Mark::Bad } else { Mark::Ok })
    });
    for (row, (writes, words, mark)) in
        (0..).zip(loss.into_iter().chain([(copy.subject, &label.note, label.mark)]))
    {
        let (y, indent) = (52 + row * LINE, writes.map_or(0, |_| 14));
        writes.into_iter().for_each(|it| item.area(Rect::new(PAD, y - 9, 9, 9), 1, class_of(it)));
        item.text((PAD + indent, y), note_font(mark).fit(words, room - indent), note_font(mark), ink(mark));
    }
    item
}

/// A row of cells, each of which is filled as far as its writes reach.
fn draw_strip(item: &mut Item, copy: &DiskCopy, rect: Rect) {
    let width = (rect.width + 2) / CELL_PITCH * CELL_PITCH - 2;
    let mut columns = vec![Writes::Absent; width.max(0) as usize];
    for (range, writes) in &copy.strip {
        let [from, to] = [range.start, range.end].map(|at| at * width / STRIP);
        let from = if *writes == Writes::Lost { from.min(to - THINNEST) } else { from };
        columns.iter_mut().take(to.max(0) as usize).skip(from.max(0) as usize).for_each(|it| *it = *writes);
    }
    if copy.subject == Some(Writes::AtRisk) && columns.last() == Some(&Writes::Safe) {
        columns.iter_mut().rev().take(THINNEST as usize).for_each(|it| *it = Writes::AtRisk);
    }
    let mut bars = Vec::new();
    for (cell, columns) in (0..).zip(columns.chunks(CELL_PITCH as usize)) {
        let mut x = rect.x + cell * CELL_PITCH;
        for run in columns[..columns.len().min(CELL_PITCH as usize - 2)].chunk_by(|a, b| a == b) {
            bars.push((run[0], Rect { x, width: run.len() as i32, ..rect }));
            x += run.len() as i32;
        }
    }
    for writes in [Writes::Absent, Writes::Safe, Writes::InTransit, Writes::AtRisk, Writes::Lost] {
        item.bars(bars.iter().filter(|bar| bar.0 == writes).map(|bar| bar.1), class_of(writes));
    }
}

pub(super) fn key() -> Vec<(Item, &'static str)> {
    let mut item = Item::decoration("d-key");
    for (at, writes) in (0..).zip([Writes::Safe, Writes::InTransit, Writes::AtRisk, Writes::Lost]) {
        item.area(Rect::new(at * 6 - 12, -5, 5, 10), 0, class_of(writes));
    }
    vec![(item, "Recent writes, newest last: in both copies, in transit, at risk, lost")]
}
