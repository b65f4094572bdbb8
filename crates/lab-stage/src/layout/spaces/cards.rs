//! A card for each volume that fits, one for the rest, and one for the pool.

use lab_text::counted;
use lab_units::OrderBy;
use lab_view::mark::Mark;

use super::fitting_clauses;
use crate::drawing::{Font, Item, Rect};
use crate::layout::canvas::{Canvas, Depth, ink, note_font};
use crate::layout::plan::spread;
use crate::scene::Label;
use crate::scene::spaces::{Card, Storage};

const HEIGHT: i32 = 46;
/// On a narrow card, the resiliency has a line of its own.
const LINE: i32 = 14;
const GAP: i32 = 6;
const PAD: i32 = 8;
const NARROWEST: i32 = 148;
const NARROWEST_LOW: i32 = 220;
/// A lower frame needs its height for the hosts.
const FRAME_FOR_TWO_ROWS: i32 = 540;

/// Cards get narrow only if that shows them all in one row.
fn column_count(storage: &Storage, width: i32) -> i32 {
    let all = storage.volumes.len() as i32 + 1;
    if all * NARROWEST <= width { all } else { (width / NARROWEST_LOW).max(2) }
}

fn row_pitch(storage: &Storage, width: i32) -> i32 {
    let in_a_row = column_count(storage, width).min(storage.volumes.len() as i32 + 1);
    HEIGHT + GAP + if width < in_a_row * NARROWEST_LOW { LINE } else { 0 }
}

pub(super) fn height(storage: &Storage, (width, frame): (i32, i32)) -> i32 {
    let has_room = frame >= FRAME_FOR_TWO_ROWS && (width >= 2 * NARROWEST_LOW || storage.bays.len() <= 8);
    let rows = if has_room && storage.volumes.len() as i32 >= column_count(storage, width) { 2 } else { 1 };
    if storage.pool.is_some() { rows * row_pitch(storage, width) } else { 0 }
}

pub(super) fn draw(canvas: &mut Canvas, storage: &Storage, room: Rect) {
    let Some(pool) = &storage.pool else { return };
    let (pitch, count) = (row_pitch(storage, room.width), storage.volumes.len());
    let rows = (room.height / pitch).max(1) as usize;
    let columns = (count + 1).div_ceil(rows).min(column_count(storage, room.width) as usize);
    let row = |at: usize| Rect { y: room.y + at as i32 * pitch, height: pitch - GAP, ..room };
    let mut places = (0..rows).flat_map(|at| spread(row(at), columns, i32::MAX));
    let (shown, rest) =
        storage.volumes.split_at(if count < rows * columns { count } else { rows * columns - 2 });
    // In a fixed order, so that selecting a volume does not move it.
    let mut shown: Vec<&Card> = shown.iter().collect();
    shown.order_by(|volume| volume.label.object);
    for (volume, place) in shown.iter().zip(&mut places) {
        canvas.slots.insert((pool.label.object, volume.label.object), place);
        canvas.add(Depth::Front, draw_card(volume, place));
    }
    if !rest.is_empty()
        && let Some(place) = places.next()
    {
        let noun = if shown.is_empty() { "volume" } else { "more volume" };
        canvas.add(Depth::Front, draw_card(&overflow_card(rest, noun, pool), place).prefixed("volumes"));
    }
    places.take(1).for_each(|place| canvas.add(Depth::Front, draw_card(pool, place)));
}

/// Stands for the volumes without a card, and selects their pool.
fn overflow_card(volumes: &[Card], noun: &str, pool: &Card) -> Card {
    let states = [
        (Mark::Bad, "offline"),
        (Mark::Warn, "degraded"),
        (Mark::Moving, "copying"),
        (Mark::Off, "taken offline"),
        (Mark::Ok, "healthy"),
    ];
    let count = |mark: Mark| volumes.iter().filter(|volume| volume.label.mark == mark).count();
    let present = || states.into_iter().filter(|(mark, _)| count(*mark) > 0);
    let is_unlike_pair = volumes.len() == 2 && present().count() == 2;
    let clause = |(mark, words)| match volumes.iter().find(|volume| volume.label.mark == mark) {
        Some(volume) if is_unlike_pair => format!("{} {words}", volume.label.name),
        _ => format!("{} {words}", count(mark)),
    };
    let mut parts: Vec<String> = present().map(clause).collect();
    let all = parts.join(", ");
    // Two names need a line each.
    let about = parts.pop_if(|_| is_unlike_pair).unwrap_or_default();
    let note = parts.join(", ");
    let (name, mark) = (counted(volumes.len(), noun), present().next().map_or(Mark::Ok, |worst| worst.0));
    Card {
        label: Label { object: pool.label.object, spoken: format!("{name}, {all}"), name, mark, note },
        about,
        done_percent: volumes.iter().filter_map(|volume| volume.done_percent).min(),
    }
}

fn draw_card(Card { label, about, done_percent }: &Card, place: Rect) -> Item {
    let mut item = Item::boxed(label, "d-card", place, 10);
    let (room, font) = (place.width - 2 * PAD, note_font(label.mark));
    let top = if done_percent.is_some() { 17 } else { 19 };
    item.mark((PAD, top - 10), label.mark);
    let end = 24 + item.name((PAD + 16, top), &label.name, room - 16);
    let below = if place.height > HEIGHT && !about.is_empty() { LINE } else { 0 };
    let indent = if below > 0 { 0 } else { end };
    item.text((PAD + indent, top + below), fitting_clauses(Font::Note, about, room - indent), Font::Note, "");
    // The bar shows that a job runs, so its name gives way to its figures.
    let brief =
        label.note.split_once(' ').filter(|_| label.note.contains('%') && font.width(&label.note) > room);
    let note = fitting_clauses(font, brief.map_or(&label.note, |(_, figures)| figures), room);
    item.text((PAD, top + below + 15), note, font, ink(label.mark));
    if let Some(percent) = done_percent {
        let bar = Rect::new(PAD, place.height - 9, room, 4);
        item.area(bar, 2, "gauge-free");
        item.area(Rect { width: room * *percent as i32 / 100, ..bar }, 2, "page-again");
    }
    item
}
