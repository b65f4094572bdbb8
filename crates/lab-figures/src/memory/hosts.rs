//! The source and the destination of a move, each with its pages.

use lab_stage::drawing::{Font, Rect};
use lab_view::moves::{Kind, Outcome, StepKind};
use lab_world::precopy::Cell;

use super::Picture;
use crate::sheet::{LINE, PAD, Sheet, scaled};

/// From one square to the next.
const PITCH: i32 = 13;
const FULL: u16 = 1_000;

/// A run of neighbouring pages. Each field is a share of it, in permille.
#[derive(Clone, Copy)]
struct Square {
    /// To be sent in this pass.
    waiting: u16,
    /// Changed during this pass, and so to be sent in the next.
    changed: u16,
    /// Up to date on the destination.
    arrived: u16,
}

pub(super) fn draw(sheet: &mut Sheet, [source, destination]: [Rect; 2], picture: &Picture<'_>) {
    let has_two_rows_of_keys = source.width < 240;
    let keys_height = if has_two_rows_of_keys { 2 * LINE } else { LINE };
    let grid = |card: Rect| {
        Rect::new(card.x + PAD, card.y + 28, card.width - 2 * PAD + 2, card.height - 36 - keys_height)
    };
    let (across, down) = ((grid(source).width / PITCH).max(1), (grid(source).height / PITCH).max(1));
    let squares = memory_squares(picture, (across * down) as u32);
    let paint = |sheet: &mut Sheet, card: Rect, class, share: fn(&Square) -> u16| {
        let grid = grid(card);
        let left = grid.x + (grid.width - across * PITCH) / 2;
        let rect = |(index, square): (i32, &Square)| {
            let height = ((PITCH - 2) * i32::from(share(square)) + 999) / 1_000;
            Rect::new(
                left + index % across * PITCH,
                grid.y + index / across * PITCH + PITCH - 2 - height,
                PITCH - 2,
                height,
            )
        };
        sheet.rects((0..).zip(&squares).map(rect), class);
    };
    for (card, (name, note)) in [source, destination].into_iter().zip(headings(picture)) {
        sheet.rect(card.grown(-1, -1), 10, "f-card");
        let name = Font::Name.fit_name(&name, card.width / 2);
        let end = sheet.text((card.x + PAD, card.y + 20), &name, Font::Name, "") + 6;
        sheet.text((end, card.y + 20), &Font::Note.fit(&note, card.right() - 4 - end), Font::Note, "");
        sheet.say(&format!("{name}: {note}."));
        paint(sheet, card, "f-empty", |_| FULL);
    }
    paint(sheet, source, "page-unsent", |it| (it.waiting + it.changed).min(FULL));
    paint(sheet, source, "page-again", |it| it.changed);
    paint(sheet, destination, "page-arrived", |it| it.arrived);

    let first = (source.x + PAD, source.bottom() - 8 - keys_height + LINE);
    let next = sheet.key(first, "page-unsent", "to send now");
    if picture.shown.kind == Kind::Live {
        let at = if has_two_rows_of_keys { (first.0, first.1 + LINE) } else { (next, first.1) };
        sheet.key(at, "page-again", "changed: send again");
    }
    sheet.key((destination.x + PAD, first.1), "page-arrived", "arrived");
}

/// The name of each side, and what the VM does there.
fn headings(picture: &Picture<'_>) -> [(String, String); 2] {
    let moved = picture.shown;
    let runs = format!("{} runs here", moved.name);
    let (old, new) = match (picture.step().map(|step| step.kind), moved.outcome) {
        (Some(StepKind::CopyFiles), _) => ("in use", "being filled"),
        (None, Outcome::Failed(_)) if moved.kind == Kind::Storage => ("in use", "discarded"),
        (None, _) if moved.kind == Kind::Storage => ("deleted", "in use"),
        (Some(StepKind::Setup | StepKind::Pass(_)), _) => (runs.as_str(), "receiving"),
        (Some(StepKind::Pause), _) => ("VM paused", "receiving"),
        (Some(StepKind::Save), _) => ("saving the VM", "waiting"),
        (Some(StepKind::Stop), _) => ("stopping the VM", "waiting"),
        (Some(StepKind::Restore), _) => ("VM has left", "restoring the VM"),
        (Some(StepKind::Start), _) => ("VM has left", "starting the VM"),
        (None, Outcome::Failed(_)) => ("move failed", "copy discarded"),
        (None, _) => ("VM has left", "VM has arrived"),
    };
    let names = match moved.kind {
        Kind::Storage => ["Old files".to_owned(), "New files".to_owned()],
        Kind::Live | Kind::Quick => [moved.from.to_string(), moved.to.to_string()],
    };
    let [from, to] = names;
    [(from, old.to_owned()), (to, new.to_owned())]
}

fn memory_squares(picture: &Picture<'_>, count: u32) -> Vec<Square> {
    let migrations = &picture.session.world().migrations;
    if let Some(copy) = picture.shown.copy.and_then(|it| migrations.get(it.id)?.copy.as_ref()) {
        return copy.cells(count).into_iter().zip(copy.written_cells(count)).map(square).collect();
    }
    let progress = picture
        .step()
        .map_or(0, |step| scaled(count as i32, picture.so_far(step, step.copied).0, step.size.0));
    // How many squares have left the source, and how many have reached the destination.
    let (sent, arrived) = match (picture.step().map(|step| step.kind), picture.shown.outcome) {
        (Some(StepKind::CopyFiles), _) => (progress, progress),
        (Some(StepKind::Save), _) => (progress, 0),
        (Some(StepKind::Restore | StepKind::Start), _) => (i32::MAX, progress),
        (None, Outcome::Arrived) => (i32::MAX, i32::MAX),
        _ => (0, 0),
    };
    let share = |is_so| if is_so { FULL } else { 0 };
    (0..count as i32)
        .map(|index| Square { waiting: share(index >= sent), changed: 0, arrived: share(index < arrived) })
        .collect()
}

fn square((cell, changed): (Cell, u16)) -> Square {
    let stale = match cell {
        Cell::Untouched => FULL,
        Cell::InFlight => FULL / 2,
        Cell::Arrived => 0,
        Cell::WrittenAgain { stale_permille } => stale_permille,
    };
    Square { waiting: stale.saturating_sub(changed), changed, arrived: FULL - stale }
}
