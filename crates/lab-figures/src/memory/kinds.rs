//! Live, quick and storage migration on one time axis.

use lab_stage::drawing::{Font, Rect};
use lab_view::moves::{Move, Outcome};

use super::{Picture, words};
use crate::sheet::{Sheet, scaled, span};

const LABELS: i32 = 58;
/// The room for a row's figures, beside its bar.
const FIGURES: i32 = 196;

/// With `is_chooser`, a click on a row shows that kind of move.
pub(super) fn draw(sheet: &mut Sheet, area: Rect, picture: &Picture<'_>, is_chooser: bool) {
    let longest =
        picture.kinds.iter().filter_map(|(_, moved)| moved.map(Move::took)).max().unwrap_or_default();
    // In a narrow panel the figures go under the bar.
    let is_narrow = area.width < 2 * FIGURES + LABELS;
    let pitch = (area.height / picture.kinds.len() as i32).min(if is_narrow { 44 } else { 30 });
    let room = area.width - LABELS - if is_narrow { 0 } else { FIGURES };
    for (y, (kind, moved)) in (area.y..).step_by(pitch as usize).zip(&picture.kinds) {
        let (is_shown, name) = (*kind == picture.shown.kind, words::kind_name(*kind));
        sheet.text(
            (area.x, y + 13),
            name,
            if is_shown { Font::Strong } else { Font::Note },
            if is_shown { "ink-full" } else { "" },
        );
        if is_chooser {
            let changes = vec![("kind", *kind as u32)];
            sheet.button(
                Rect { y, height: pitch, ..area },
                format!("Show the {} migration", name.to_ascii_lowercase()),
                is_shown,
                changes,
            );
        }
        let Some(moved) = moved else { continue };
        let x = |time: lab_kernel::SimTime| {
            area.x + LABELS + scaled(room, time.since(moved.started()).as_nanos(), longest.as_nanos())
        };
        for step in &moved.steps {
            let class = if step.kind.is_downtime() { "fill-bad" } else { "f-served" };
            let width = (x(step.until) - x(step.from)).max(if step.kind.is_downtime() { 2 } else { 0 });
            sheet.rect(Rect::new(x(step.from), y + 3, width, 12), 0, class);
        }
        if is_shown && picture.step().is_some() {
            sheet.rect(Rect::new(x(picture.now()) - 1, y, 2, 18), 0, "f-now");
        }
        let figures = describe_timing(moved);
        let at = if is_narrow { (area.x + LABELS, y + 29) } else { (x(moved.until()) + 8, y + 13) };
        sheet.text(at, &figures, Font::Note, "");
    }
}

pub(super) fn describe(sheet: &mut Sheet, picture: &Picture<'_>) {
    let known = picture.kinds.iter().filter(|_| sheet.tells_result());
    let rows = known
        .filter_map(|(kind, moved)| {
            Some(vec![words::kind_name(*kind).to_owned(), describe_timing((*moved)?)])
        })
        .collect();
    sheet.description.table("Migration types", &["Type", "Result"], rows);
}

fn describe_timing(moved: &Move) -> String {
    let (took, downtime) = (span(moved.took()), moved.downtime());
    match moved.outcome {
        Outcome::UnderWay => format!("{took} so far"),
        Outcome::Failed(_) => format!("failed after {took}"),
        Outcome::Arrived if downtime.is_zero() => format!("takes {took}, no downtime"),
        Outcome::Arrived => format!("takes {took}, users wait {}", span(downtime)),
    }
}
