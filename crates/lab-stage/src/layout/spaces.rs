//! Draws Storage Spaces Direct. The rest of the layout reaches this code only through [`Hooks`].
//!
//! It borrows the classes of other shapes, because the stage's style sheet is part of the page's first load.

mod bay;
mod cards;
mod key;
mod racks;
mod repair;
mod symbols;

use lab_view::mark::Mark;

use super::canvas::Canvas;
use super::plan::{EDGE, GROUP_PAD, HostPlace, Plan};
use crate::drawing::{Font, Rect};
use crate::scene::Scene;
use crate::scene::spaces::{Bay, Storage};

/// In a longer and a shorter form.
type News = (Mark, [String; 2]);

lab_units::late! { hooks {
    pool_height: fn(&Storage, (i32, i32)) -> i32 = row_height;
    bay_height: fn(&Scene, &Storage, Rect) -> i32 = bay::height;
    tile_line: fn(&Plan<'_>, &Storage, &HostPlace<'_>) -> Option<News> = bay::tile_line;
    draw_bay: fn(&mut Canvas, &Plan<'_>, &Storage, &HostPlace<'_>) = bay::draw;
    draw: fn(&mut Canvas, &Plan<'_>, &Storage) = draw_shared;
} }

fn scene_with_hooks(scene: &Scene) -> Option<(&Storage, &'static Hooks)> {
    Some((scene.spaces.as_ref()?, installed()?))
}

/// The height of the cards and the key, in a frame of this size.
pub(super) fn pool_height(scene: &Scene, frame: (i32, i32)) -> i32 {
    scene_with_hooks(scene).map_or(0, |(storage, hooks)| (hooks.pool_height)(storage, frame))
}

/// How much of a host's height its drives take.
pub(super) fn bay_height(scene: &Scene, host: Rect) -> i32 {
    scene_with_hooks(scene).map_or(0, |(storage, hooks)| (hooks.bay_height)(scene, storage, host))
}

/// What is wrong with a tile's drives, if they have no caption to say it.
pub(super) fn tile_line(plan: &Plan<'_>, place: &HostPlace<'_>) -> Option<News> {
    scene_with_hooks(plan.scene).and_then(|(storage, hooks)| (hooks.tile_line)(plan, storage, place))
}

pub(super) fn draw_bay(canvas: &mut Canvas, plan: &Plan<'_>, place: &HostPlace<'_>) {
    if let Some((storage, hooks)) = scene_with_hooks(plan.scene) {
        (hooks.draw_bay)(canvas, plan, storage, place);
    }
}

/// Draws all that lies outside the hosts.
pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>) {
    if let Some((storage, hooks)) = scene_with_hooks(plan.scene) {
        (hooks.draw)(canvas, plan, storage);
    }
}

fn row_height(storage: &Storage, (width, height): (i32, i32)) -> i32 {
    let width = width - 2 * (EDGE + GROUP_PAD);
    cards::height(storage, (width, height)) + key::height(storage, width)
}

fn draw_shared(canvas: &mut Canvas, plan: &Plan<'_>, storage: &Storage) {
    let row = plan.rows.pool.grown(-GROUP_PAD, 0);
    let for_key = key::height(storage, row.width);
    racks::draw(canvas, plan, storage);
    cards::draw(canvas, storage, Rect { height: row.height - for_key, ..row });
    key::draw(canvas, storage, Rect { y: row.bottom() - for_key, height: for_key, ..row });
    // Repair flows that cross teams are drawn with the teams.
    let streams = || plan.scene.converged.iter().flat_map(|all| &all.streams);
    let plain = storage.repairs.iter().filter(|it| streams().all(|stream| stream.label != it.label));
    plain.for_each(|it| repair::draw(canvas, plan, it));
}

fn bay_of<'a>(storage: &'a Storage, place: &HostPlace<'_>) -> Option<&'a Bay> {
    storage.bays.iter().find(|bay| bay.label.object == place.host.label.object)
}

/// As many of a text's clauses as fit, or the beginning of the first.
pub(super) fn fitting_clauses(font: Font, text: &str, room: i32) -> String {
    match text.rsplit_once(", ") {
        Some((start, _)) if font.width(text) > room => fitting_clauses(font, start, room),
        _ => font.fit(text, room),
    }
}
