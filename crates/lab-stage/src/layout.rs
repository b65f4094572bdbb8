//! Lays a scene out in a frame. A request travels down: users, their network, hosts, storage.
//!
//! `plan` divides the frame. The other modules each draw one kind of thing into its place, with as much detail as fits.

mod boundary;
mod cables;
mod canvas;
mod cards;
pub(crate) mod converged;
mod flows;
mod glyph;
mod host;
mod key;
mod memory;
mod plan;
mod remarks;
mod rest;
pub(crate) mod sites;
pub(crate) mod spaces;
mod storage;
mod tag;
mod tile;
mod vms;

use self::canvas::Canvas;
pub use self::key::key;
use self::plan::Plan;
use crate::drawing::Drawing;
use crate::scene::Scene;

/// A frame beyond this size enlarges the drawing.
const COMFORTABLE_FRAME: (i32, i32) = (820, 520);
/// Enlarging stops before a host in a row gets narrower than this.
const COMFORTABLE_HOST: i32 = 170;
const MAX_ZOOM_PERCENT: i32 = 150;

/// Draws a scene into a frame of this width and height in CSS pixels.
pub fn draw(scene: &Scene, (width, height): (i32, i32)) -> Drawing {
    if let Some(hooks) = sites::installed().filter(|_| scene.sites.is_some()) {
        return (hooks.draw)(scene, (width, height));
    }
    let hosts = scene.groups.iter().map(|group| group.hosts.len() as i32).sum::<i32>();
    let wanted = COMFORTABLE_FRAME.0.max(hosts.min(7) * COMFORTABLE_HOST);
    let mut zoom_percent =
        (width * 100 / wanted).min(height * 100 / COMFORTABLE_FRAME.1).clamp(100, MAX_ZOOM_PERCENT);
    let frame = (width * 100 / zoom_percent, height * 100 / zoom_percent);
    let mut plan = Plan::new(scene, frame);
    if plan.size != frame && zoom_percent > 100 {
        (plan, zoom_percent) = (Plan::new(scene, (width, height)), 100);
    }
    draw_plan(&mut plan).finish(zoom_percent)
}

fn draw_plan(plan: &mut Plan<'_>) -> Canvas {
    let teams = converged::scene_with_hooks(plan.scene);
    if let Some((all, hooks)) = teams {
        (hooks.tie)(plan, all);
    }
    let (mut canvas, plan) = (Canvas::new(plan.size), &*plan);
    cards::draw(&mut canvas, plan);
    cables::draw_networks(&mut canvas, plan);
    boundary::draw(&mut canvas, plan);
    for place in &plan.hosts {
        host::draw(&mut canvas, plan, place);
        spaces::draw_bay(&mut canvas, plan, place);
        cables::draw_cables(&mut canvas, plan, place);
        if let Some((all, hooks)) = teams {
            (hooks.draw_bundles)(&mut canvas, plan, all, place);
        }
    }
    host::draw_empty_row(&mut canvas, plan);
    storage::draw(&mut canvas, plan);
    spaces::draw(&mut canvas, plan);
    // Teams use the remaining space.
    if let Some((all, hooks)) = teams {
        (hooks.draw_shared)(&mut canvas, plan, all);
    }
    cables::draw_notes(&mut canvas, plan);
    flows::draw(&mut canvas, plan);
    canvas
}
