//! One bar for each pass, or for each step of another kind of move.

use lab_stage::drawing::{Font, Rect};
use lab_view::moves::{Kind, Step, StepKind};

use super::{Picture, words};
use crate::sheet::{GAP, Sheet, scaled, span};

const ROW: (i32, i32) = (14, 28);
/// The room for a bar's figures.
const FIGURES: i32 = 104;

pub(super) const fn title(kind: Kind) -> &'static str {
    match kind {
        Kind::Live => "Each pass resends the pages that changed",
        Kind::Quick | Kind::Storage => "What each step copies",
    }
}

pub(super) fn draw(sheet: &mut Sheet, area: Rect, picture: &Picture<'_>) {
    let steps: Vec<&Step> = picture.shown.steps.iter().filter(|step| step.kind != StepKind::Setup).collect();
    let pinned = picture.pinned.map_or(&[][..], |pinned| &pinned.steps);
    let largest = steps.iter().copied().chain(pinned).map(|step| step.size.0).max().unwrap_or(0);
    let rows = visible_steps(&steps, (area.height / ROW.0).max(3) as usize, picture);
    let pitch = (area.height / rows.len().max(1) as i32).min(ROW.1);
    let labels =
        steps.iter().map(|step| Font::Strong.width(&words::label(step.kind))).max().unwrap_or(0) + GAP;
    let width_of = |bytes: lab_units::Bytes| scaled(area.width - labels - FIGURES, bytes.0, largest);
    for (y, step) in (area.y..).step_by(pitch as usize).zip(rows) {
        let baseline = y + pitch / 2 + 4;
        let Some(step) = step else {
            sheet.text((area.x, baseline), "…", Font::Note, "");
            continue;
        };
        if !sheet.tells_result() && step.from >= picture.now() {
            break;
        }
        let is_current = picture.step() == Some(step);
        let (ink, fill) = match step.kind.is_downtime() {
            true => ("ink-bad", "fill-bad"),
            false if is_current => ("ink-full", "page-sending"),
            false => ("", "page-arrived"),
        };
        let (font, label) = (if is_current { Font::Strong } else { Font::Note }, words::label(step.kind));
        sheet.text((area.x, baseline), &label, font, ink);
        let bar = Rect::new(area.x + labels, y + pitch / 6, width_of(step.size).max(2), pitch - pitch / 3);
        let copied = scaled(bar.width, picture.so_far(step, step.copied).0, step.size.0);
        sheet.rect(bar, 2, if picture.now() >= step.until && !is_current { fill } else { "f-ahead" });
        sheet.rect(Rect { width: copied, ..bar }, 2, fill);
        if let Some(other) = pinned.iter().find(|other| other.kind == step.kind) {
            sheet.rect(Rect::new(bar.x, bar.bottom() - 1, width_of(other.size).max(2), 3), 1, "f-pinned");
        }
        let figures = if step.size.0 > 0 {
            format!("{} · {}", step.size, span(step.took()))
        } else {
            span(step.took())
        };
        sheet.text((bar.right() + 6, baseline), &figures, font, ink);
    }
}

pub(super) fn describe(sheet: &mut Sheet, picture: &Picture<'_>) {
    let is_told =
        |step: &&Step| step.kind != StepKind::Setup && (sheet.tells_result() || step.from < picture.now());
    let row = |step: &Step| {
        let users = if step.kind.is_downtime() { "wait" } else { "are served" };
        vec![words::label(step.kind), step.size.to_string(), span(step.took()), users.to_owned()]
    };
    let rows = picture.shown.steps.iter().filter(is_told).map(row).collect();
    if let Some(step) = picture.step().filter(|it| it.size.0 > 0) {
        let sent = picture.so_far(step, step.copied);
        sheet.say(&format!("{}: {sent} of {} sent.", words::label(step.kind), step.size));
    }
    sheet.description.table(title(picture.shown.kind), &["Step", "To send", "Time", "Users"], rows);
}

/// At most this many rows. Steps in the middle give way to a `None`, but the one under way stays in view.
fn visible_steps<'a>(steps: &[&'a Step], most: usize, picture: &Picture<'_>) -> Vec<Option<&'a Step>> {
    let mut rows: Vec<Option<&Step>> = steps.iter().copied().map(Some).collect();
    if rows.len() > most {
        let current = steps.iter().position(|step| picture.step() == Some(step)).unwrap_or(0);
        let (last, before_gap) = (rows.len() - 1, most - 2);
        if (before_gap..last).contains(&current) {
            rows[before_gap - 1] = rows[current];
        }
        rows.splice(before_gap..last, [None]);
    }
    rows
}
