//! The chart of what is left to send: the rest of the present pass, on top of what has changed during it.

use lab_charts::Style;
use lab_charts::inset::{Amounts, GUTTER, Time, TimeLabels};
use lab_kernel::SimTime;
use lab_stage::drawing::Rect;
use lab_units::Bytes;
use lab_view::moves::{Move, Step};

use super::Picture;
use crate::sheet::{LINE, Sheet};

pub(super) fn draw(sheet: &mut Sheet, area: Rect, picture: &Picture<'_>) {
    let moves = || [picture.shown].into_iter().chain(picture.pinned);
    let sizes = moves().flat_map(|moved| &moved.steps).map(|step| step.size.max(remaining_after(step)).0);
    let time = Time {
        end_ns: moves().map(|moved| moved.took().as_nanos()).max().unwrap_or_default(),
        labels: if sheet.tells_result() { TimeLabels::Spans } else { TimeLabels::Hidden },
        margins: (GUTTER - 4, 16),
    };
    let mut chart = Amounts { time, most_bytes: sizes.max().unwrap_or_default(), ..Amounts::default() };
    let point =
        |moved: &Move, (time, bytes): (SimTime, Bytes)| (time.since(moved.started()).as_nanos(), bytes.0);
    let shown = picture.shown;
    let corners = |all: &[(SimTime, Bytes)]| Vec::from_iter(all.iter().map(|it| point(shown, *it)));
    for step in shown.steps.iter().filter(|step| step.size.0 > 0) {
        let (origin, top) = ((step.from, Bytes::ZERO), (step.from, step.size));
        if sheet.tells_result() {
            let outline = [origin, top, (step.until, remaining_after(step)), (step.until, Bytes::ZERO)];
            chart.lines.push((Style::Ahead, corners(&outline)));
        }
        if picture.now() > step.from {
            let (until, changed) = (picture.now().min(step.until), picture.so_far(step, step.changed));
            let left = step.size.saturating_sub(picture.so_far(step, step.copied)) + changed;
            let (fill, foot) =
                (if step.kind.is_downtime() { Style::Down } else { Style::Unsent }, (until, Bytes::ZERO));
            chart.areas.push((fill, corners(&[origin, top, (until, left), foot])));
            chart.areas.push((Style::Changed, corners(&[origin, (until, changed), foot])));
        }
    }
    if let Some(pinned) = picture.pinned {
        let steps = pinned.steps.iter().filter(|step| step.size.0 > 0);
        let corners = steps.flat_map(|step| [(step.from, step.size), (step.until, remaining_after(step))]);
        chart.lines.push((Style::Pinned, corners.map(|it| point(pinned, it)).collect()));
        sheet.key((area.right() - 54, area.y + 10), "f-pinned", "pinned");
    } else if area.width >= 220 && shown.copy.is_some() {
        let next = sheet.key((area.right() - 156, area.y + 10), "f-waiting", "this pass");
        sheet.key((next, area.y + 10), "page-again", "changed");
    }
    sheet.chart(Rect { y: area.y + LINE - 3, height: area.height - LINE + 6, ..area }, chart);
}

fn remaining_after(step: &Step) -> Bytes {
    step.size.saturating_sub(step.copied) + step.changed
}
