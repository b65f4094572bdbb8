//! A few words on a line.

use lab_view::mark::Mark;

use super::canvas::{Canvas, Depth, ink};
use crate::drawing::{Font, Item, Point, Rect};

const STEP: i32 = 12;

/// Writes the first text for which there is room, at most `reach` beside one of the points. Only the last text may
/// hide a cable.
pub(super) fn draw(canvas: &mut Canvas, texts: &[&str], mark: Mark, points: &[Point], reach: i32) {
    let mut tries = texts.iter().map(|text| (*text, false)).chain(texts.last().map(|text| (*text, true)));
    let found = tries.find_map(|(text, may_hide)| {
        let is_free = |place: &Rect| canvas.is_clear(*place) && (may_hide || !canvas.has_wire(*place));
        Some((text, candidate_positions(Font::Strong.width(text) + 14, points, reach).find(is_free)?))
    });
    if let Some((text, place)) = found {
        let mut item = Item::decoration("d-tag").with_class(mark.class(), true);
        item.solid(place, 8, "d-body");
        item.text((place.x + 7, place.y + 12), text, Font::Strong, ink(mark));
        canvas.add(Depth::Front, item);
    }
}

/// The nearest first.
fn candidate_positions(width: i32, points: &[Point], reach: i32) -> impl Iterator<Item = Rect> {
    let shifts = (0..=reach / STEP).flat_map(|steps| [steps * STEP, -steps * STEP]);
    shifts
        .flat_map(move |by| points.iter().map(move |(x, y)| Rect::new(x + by - width / 2, y - 8, width, 16)))
}
