//! The panel in a host that says what the others believe of it, and how many of its heartbeats they have missed.

use lab_view::mark::Mark;

use super::canvas::ink;
use super::glyph;
use crate::drawing::{Font, Item, Rect};
use crate::scene::{Host, Remark};

const LINE: i32 = 15;
const PAD: i32 = 6;
/// The panel's padding, and the gap above it.
const AROUND: i32 = 12;
/// A panel of one line.
pub(super) const LOWEST: i32 = LINE + AROUND;
/// The room that a cross or a heart needs, and the least that a stroke in its place does.
const BEAT_PITCH: i32 = 11;
const STROKE_PITCH: i32 = 4;

enum Line {
    Text(String, Font, Mark),
    /// Missed heartbeats, the threshold, and the words after them.
    Beats(u32, u32, String),
}

/// The height of the whole panel in a room of this width.
pub(super) fn height(host: &Host, width: i32) -> i32 {
    height_of(remark_lines(host, width - 2 * PAD, true).len())
}

fn height_of(lines: usize) -> i32 {
    if lines == 0 { 0 } else { lines as i32 * LINE + AROUND }
}

/// Draws the remarks along the bottom of the area, and returns the height used.
pub(super) fn draw(item: &mut Item, host: &Host, room: Rect, most: i32) -> i32 {
    let (left, width) = (room.x + PAD, room.width - 2 * PAD);
    let mut lines = remark_lines(host, width, height(host, room.width) <= most);
    lines.truncate(((most - AROUND) / LINE).max(0) as usize);
    let height = height_of(lines.len());
    let top = room.bottom() - height + 3;
    if height > 0 {
        item.solid(Rect { y: top, height: height - 4, ..room }, 6, "d-remarks");
    }
    for (y, line) in (1..).map(|row| top + row * LINE).zip(lines) {
        match line {
            Line::Text(text, font, mark) => _ = item.text((left, y), text, font, ink(mark)),
            Line::Beats(missed, threshold, words) => {
                let used = draw_beats(
                    item,
                    Rect::new(left, y - 4, width - Font::Note.width(&words), 0),
                    missed,
                    threshold,
                );
                item.text((left + used, y), words, Font::Note, ink(Mark::Bad));
            }
        }
    }
    height
}

/// `Cluster: isolated`. It keeps who says so, because a belief must not read as a fact.
pub(super) fn short_remark(remark: &Remark) -> String {
    let first = |text: &str, joint| text.split(joint).next().unwrap_or_default().to_owned();
    let who = if remark.who == "Cluster service" { "Service" } else { remark.who };
    format!("{}: {}", first(who, ' '), first(&remark.what, ','))
}

/// Without `is_full`, every remark has one line.
fn remark_lines(host: &Host, width: i32, is_full: bool) -> Vec<Line> {
    let mut lines = Vec::new();
    for remark in &host.remarks {
        let whole = format!("{}: {}", remark.who, remark.what);
        let text = if is_full || Font::Strong.width(&whole) <= width { whole } else { short_remark(remark) };
        let wrapped = Font::Strong.wrap(&text, width, if is_full { 4 } else { 1 });
        lines.extend(wrapped.into_iter().map(|line| Line::Text(line, Font::Strong, remark.mark)));
    }
    if let Some((missed, threshold)) = host.missed_beats {
        let words = format!("{missed} of {threshold} heartbeats missed");
        if Font::Note.width(&words) + threshold as i32 * STROKE_PITCH + 6 <= width {
            lines.push(Line::Beats(missed, threshold, words));
        } else if is_full {
            lines.push(Line::Beats(missed, threshold, String::new()));
            lines.extend(
                Font::Note.wrap(&words, width, 3).into_iter().map(|it| Line::Text(it, Font::Note, Mark::Bad)),
            );
        } else {
            let short = Font::Note.fit(&format!("{missed}/{threshold} beats missed"), width);
            lines.push(Line::Text(short, Font::Note, Mark::Bad));
        }
    }
    lines
}

/// A cross for each missed heartbeat and a heart for each that is left, or strokes if they are many. Returns the width.
fn draw_beats(item: &mut Item, room: Rect, missed: u32, threshold: u32) -> i32 {
    let (missed, threshold) = (missed as i32, (threshold as i32).max(1));
    let width = (room.width - 6).min(threshold * BEAT_PITCH);
    let x = |at: i32| room.x + at * width / threshold;
    if width == threshold * BEAT_PITCH {
        for at in 0..threshold {
            let (glyph, class) =
                if at < missed { (glyph::CROSS, "sign-missing") } else { (glyph::HEART, "beat-left") };
            item.path((x(at) + 5, room.y), glyph, class);
        }
    } else {
        item.bars((0..missed).map(|at| Rect::new(x(at), room.y - 5, 2, 10)), "fill-bad");
        item.bars((missed..threshold).map(|at| Rect::new(x(at), room.y - 1, 2, 2)), "fill-off");
    }
    width + 6
}
