//! The chart of what is left to send: the rest of the present pass, on top of what has changed during it.

use lab_kernel::SimTime;
use lab_stage::drawing::{Font, Point, Rect};
use lab_units::Bytes;
use lab_view::moves::{Move, Step};

use super::Picture;
use crate::sheet::{LINE, Sheet, scaled, span};

pub(super) fn draw(sheet: &mut Sheet, area: Rect, picture: &Picture<'_>) {
    let moves = || [picture.shown].into_iter().chain(picture.pinned);
    let steps = || moves().flat_map(|moved| &moved.steps);
    let highest = steps().map(|step| step.size.max(remaining_after(step))).max().unwrap_or_default();
    let longest = moves().map(Move::took).max().unwrap_or_default();
    let plot = Rect::new(area.x, area.y + LINE, area.width, area.height - 2 * LINE);
    let point = |moved: &Move, time: SimTime, bytes: Bytes| -> Point {
        let x = scaled(plot.width, time.since(moved.started()).as_nanos(), longest.as_nanos());
        (plot.x + x, plot.bottom() - scaled(plot.height, bytes.0, highest.0))
    };

    let shown = picture.shown;
    for step in shown.steps.iter().filter(|step| step.size.0 > 0) {
        let corner = |time, bytes| point(shown, time, bytes);
        let outline = [
            (step.from, Bytes::ZERO),
            (step.from, step.size),
            (step.until, remaining_after(step)),
            (step.until, Bytes::ZERO),
        ];
        if sheet.tells_result() {
            sheet.line(&outline.map(|(time, bytes)| corner(time, bytes)), "f-ahead");
        }
        if picture.now() <= step.from {
            continue;
        }
        let (until, changed) = (picture.now().min(step.until), picture.so_far(step, step.changed));
        let left = step.size.saturating_sub(picture.so_far(step, step.copied)) + changed;
        let (origin, foot) = (corner(step.from, Bytes::ZERO), corner(until, Bytes::ZERO));
        let fill = if step.kind.is_downtime() { "fill-bad" } else { "f-waiting" };
        sheet.line(&[origin, corner(step.from, step.size), corner(until, left), foot], fill);
        sheet.line(&[origin, corner(until, changed), foot], "page-again");
    }
    if let Some(pinned) = picture.pinned {
        let steps = pinned.steps.iter().filter(|step| step.size.0 > 0);
        let corners = steps.flat_map(|step| [(step.from, step.size), (step.until, remaining_after(step))]);
        let line: Vec<Point> = corners.map(|(time, bytes)| point(pinned, time, bytes)).collect();
        if !line.is_empty() {
            sheet.line(&line, "f-pinned-line");
        }
        sheet.key((area.right() - 54, area.y + 10), "f-pinned", "pinned");
    } else if area.width >= 220 && shown.copy.is_some() {
        let next = sheet.key((area.right() - 156, area.y + 10), "f-waiting", "this pass");
        sheet.key((next, area.y + 10), "page-again", "changed");
    }
    sheet.line(&[(plot.x, plot.y), (plot.x, plot.bottom()), (plot.right(), plot.bottom())], "f-axis");
    sheet.text((plot.x, area.y + 10), &highest.to_string(), Font::Note, "");
    sheet.text((plot.x, area.bottom() - 1), "0 s", Font::Note, "");
    if sheet.tells_result() {
        sheet.text_before((plot.right(), area.bottom() - 1), &span(longest), Font::Note, "");
    }
}

fn remaining_after(step: &Step) -> Bytes {
    step.size.saturating_sub(step.copied) + step.changed
}
