//! A host that is too small for its VMs: a name, a vote, and the most telling line.

use lab_text::counted;
use lab_view::mark::Mark;

use super::canvas::{ink, note_font};
use super::host::PAD;
use super::plan::{HostPlace, Plan};
use super::{cables, remarks, spaces};
use crate::drawing::{Font, Item, Rect};
use crate::scene::{Scene, VmCounts};

const LOWEST: i32 = 34;
/// With two rows of the smallest drives.
const LOWEST_WITH_DRIVES: i32 = 56;

pub(super) fn lowest(scene: &Scene) -> i32 {
    if scene.spaces.is_some() { LOWEST_WITH_DRIVES } else { LOWEST }
}

pub(super) fn draw(item: &mut Item, plan: &Plan<'_>, place: &HostPlace<'_>) {
    let (host, rect) = (place.host, Rect { height: place.rect.height - plan.bay, ..place.rect });
    item.classes.push("is-tile");
    let (left, top) = (if rect.width < 80 { 4 } else { PAD }, (rect.height - LOWEST).min(8) / 2);
    let room = rect.width - 2 * left;
    item.name((left, top + 14), &host.label.name, room - host.vote.map_or(0, |_| 10));
    if let Some(vote) = host.vote {
        item.small_vote((rect.width - left - 4, top + 10), vote);
    }
    if rect.height >= LOWEST + 22 {
        draw_vm_squares(item, host.counts, Rect::new(left, top + 35, room, 6));
    }
    let (mark, texts) = line(plan, place);
    let font = if room < 64 { Font::Note } else { note_font(mark) };
    let whole = texts.iter().find(|text| font.width(text) <= room).cloned();
    if whole.is_some() || mark == Mark::Ok {
        item.text((left, top + 28), whole.unwrap_or_else(|| host.counts.all.to_string()), font, ink(mark));
    } else {
        item.mark((left, top + 18), mark);
        // A stump of a word says less than the count of its VMs.
        let text = if room < 64 { host.counts.all.to_string() } else { font.fit(&texts[1], room - 14) };
        item.text((left + 14, top + 28), text, font, ink(mark));
    }
}

/// A square for each VM, or in proportion if they are too many. The tile's line has the same in words.
fn draw_vm_squares(item: &mut Item, counts: VmCounts, row: Rect) {
    let pitch = row.height + 2;
    let squares = counts.all.min(((row.width + 2) / pitch) as u32);
    let share = |count: u32| (count * squares).div_ceil(counts.all.max(1));
    let (down, troubled) = (share(counts.down), (share(counts.down) + share(counts.moving)).min(squares));
    for (range, class) in
        [(0..down, "fill-bad"), (down..troubled, "fill-warn"), (troubled..squares, "gauge-free")]
    {
        item.bars(range.map(|at| Rect { x: row.x + at as i32 * pitch, width: row.height, ..row }), class);
    }
}

/// What a tile says, in a longer and a shorter form.
pub(super) fn line(plan: &Plan<'_>, place: &HostPlace<'_>) -> (Mark, [String; 2]) {
    let host = place.host;
    let (label, all) = (&host.label, counted(host.counts.all as usize, "VM"));
    let of_all = |count: u32, what: &str| [format!("{count} of {all} {what}"), format!("{count} {what}")];
    let remark = host.remarks.first().map(|remark| (remark.mark, remarks::short_remark(remark)));
    let missed = host
        .missed_beats
        .map(|(missed, of)| [format!("{missed}/{of} beats missed"), format!("{missed} missed")]);
    match (remark, missed.or_else(|| cables::cable_fault_labels(plan, host.cables.iter()))) {
        (Some((_, remark)), _) if label.mark != Mark::Ok => {
            (label.mark, [format!("{}; {remark}", label.note), label.note.clone()])
        }
        _ if label.mark != Mark::Ok => (label.mark, [label.note.clone(), label.note.clone()]),
        _ if host.counts.down > 0 => (Mark::Bad, of_all(host.counts.down, "down")),
        (Some((mark, remark)), _) => (mark, [remark, host.remarks[0].what.clone()]),
        (None, Some(trouble)) => (Mark::Bad, trouble),
        _ if host.counts.moving > 0 => (Mark::Moving, of_all(host.counts.moving, "moving")),
        _ => spaces::tile_line(plan, place)
            .unwrap_or_else(|| (Mark::Ok, [vm_names(place).unwrap_or_else(|| all.clone()), all])),
    }
}

/// The names of a host's VMs, if it has only one or two.
fn vm_names(place: &HostPlace<'_>) -> Option<String> {
    match (&place.host.vms[..], place.host.counts.all) {
        ([only], 1) => Some(only.label.name.clone()),
        ([first, second], 2) => Some(format!("{}, {}", first.label.name, second.label.name)),
        _ => None,
    }
}
