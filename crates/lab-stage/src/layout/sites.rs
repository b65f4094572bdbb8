//! Draws a lab with sites. The rest of the layout reaches this code only through [`Hooks`].
//!
//! Each room is laid out like a small lab of its own. The rooms stand side by side, or below each other in a narrow
//! frame. Like `spaces`, this code borrows the classes of other shapes, because the style sheet is in the first load.

mod between;
mod copies;
mod outside;
mod room;

use self::room::Pane;
use super::MAX_ZOOM_PERCENT;
use super::canvas::Canvas;
use super::plan::Plan;
use crate::drawing::{Drawing, Item, Rect};
use crate::scene::Scene;
use crate::scene::sites::{Room, Sites};

/// A frame beyond this size enlarges the drawing.
const COMFORTABLE_FRAME: (i32, i32) = (900, 540);
const MARGIN: i32 = 4;
/// Between the two sites: beside each other, and below each other.
const LINK_GAP: (i32, i32) = (116, 68);
const GAP: i32 = 12;
/// Right of stacked rooms, for the cables that pass them.
const LANE: i32 = 10;
const MIN_ZOOM_PERCENT: i32 = 75;
const NARROWEST_SITE: i32 = 250;
const NARROWEST_OUTSIDE: i32 = 170;
/// The hosts and arrays of a room get this height before a second disk is shown.
const COMFORTABLE_PLAN: i32 = 320;
/// What stacked rooms get beyond their least height, so that their hosts show VMs.
const FOR_VMS: i32 = 16;

lab_units::late! { pub(super) hooks {
    draw: fn(&Scene, (i32, i32)) -> Drawing = draw;
    key: fn() -> Vec<(Item, &'static str)> = key;
} }

fn key() -> Vec<(Item, &'static str)> {
    [room::key(), between::key(), copies::key()].concat()
}

fn draw(scene: &Scene, (width, height): (i32, i32)) -> Drawing {
    let Some(sites) = scene.sites.as_deref() else { return Drawing::default() };

    let wanted = COMFORTABLE_FRAME.0.max(host_count(scene).min(7) * super::COMFORTABLE_HOST + LINK_GAP.0);
    let zoom = (width * 100 / wanted).min(height * 100 / COMFORTABLE_FRAME.1).clamp(100, MAX_ZOOM_PERCENT);
    let frame = (width * 100 / zoom, height * 100 / zoom);
    let drawing = draw_rooms(scene, sites, frame).finish(zoom);
    let drawing = if drawing.size == frame || zoom == 100 {
        drawing
    } else {
        draw_rooms(scene, sites, (width, height)).finish(100)
    };
    // The copies lie at the bottom, and matter most. So a low, wide frame shrinks the drawing before it scrolls.
    let zoom = height * 100 / drawing.size.1.max(1);
    if (MIN_ZOOM_PERCENT..100).contains(&zoom) && width >= COMFORTABLE_FRAME.0 {
        return draw_rooms(scene, sites, (width * 100 / zoom, height * 100 / zoom)).finish(zoom);
    }
    drawing
}

fn host_count(scene: &Scene) -> i32 {
    scene.groups.iter().map(|group| group.hosts.len() as i32).sum()
}

fn draw_rooms(scene: &Scene, sites: &Sites, (width, height): (i32, i32)) -> Canvas {
    let parts: Vec<Scene> = (0..sites.rooms.len()).map(|at| room::scene_of(scene, sites, at)).collect();
    let top = outside::height(scene, sites);
    let area = Rect::new(MARGIN, top, width.max(NARROWEST_SITE) - 2 * MARGIN, height - top - MARGIN);
    let mut panes = side_by_side(sites, &parts, area).unwrap_or_else(|| stacked(sites, &parts, area));
    let right = panes.iter().map(|pane| pane.rect.right()).fold(area.right(), i32::max) + MARGIN;
    let bottom = panes.iter().map(|pane| pane.rect.bottom()).fold(area.bottom(), i32::max) + MARGIN;
    let mut canvas = Canvas::new((right, bottom));

    between::find_stretch_cluster(&mut panes);
    let insides: Vec<Canvas> = panes.iter_mut().map(|pane| super::draw_plan(&mut pane.plan)).collect();
    let cards = outside::draw(&mut canvas, scene, sites, &panes, right);
    let flows = between::routes(scene, &panes, &insides, &cards);
    between::draw_stretch_cluster(&mut canvas, &panes);
    for (at, (pane, inside)) in panes.iter().zip(insides).enumerate() {
        room::draw(&mut canvas, sites, pane, inside);
        copies::draw(&mut canvas, sites, at, pane.foot);
        if let Some(next) = panes.get(at + 1) {
            between::draw(&mut canvas, sites.link.as_ref().filter(|_| at == 0), [pane, next]);
        }
    }
    super::flows::draw_along(&mut canvas, &flows);
    canvas
}

/// `None` if the rooms would be too narrow.
fn side_by_side<'a>(sites: &'a Sites, parts: &'a [Scene], area: Rect) -> Option<Vec<Pane<'a>>> {
    let gap_after = |at: usize| if at == 0 && sites.link.is_some() { LINK_GAP.0 } else { GAP };
    let least = |room: &Room| if room.label.is_some() { NARROWEST_SITE } else { NARROWEST_OUTSIDE };
    let spare = area.width
        - (0..parts.len() - 1).map(gap_after).sum::<i32>()
        - sites.rooms.iter().map(least).sum::<i32>();
    if spare < 0 {
        return None;
    }
    // The least width holds two hosts, so nearly all that is spare goes to further ones.
    let weight = |part: &Scene| 1 + 4 * (host_count(part) - 2).clamp(0, 4);
    let weights: i32 = parts.iter().map(weight).sum();
    let width = |at: usize| least(&sites.rooms[at]) + spare * weight(&parts[at]) / weights;
    let foot = copies::height(sites, area.height - room::HEADING - COMFORTABLE_PLAN);
    let foot = foot.max(sites.link.as_ref().map_or(0, |_| between::LINK_HEIGHT));
    let plans = |height: i32| (0..parts.len()).map(move |at| Plan::new(&parts[at], (width(at), height)));
    let height = plans(area.height - room::HEADING - foot).map(|plan| plan.size.1).max()?;
    let arrays = plans(height).map(|plan| plan.rows.arrays).find(|row| row.height > 0);
    let mut x = area.x;
    let pane = |(at, mut plan): (usize, Plan<'a>)| {
        // A room without arrays leaves their row empty, so that its networks continue those of its neighbour.
        if let Some(row) = arrays.filter(|_| parts[at].arrays.is_empty()) {
            plan = Plan::new(&parts[at], (width(at), row.y));
            plan.size.1 = height;
        }
        // Networks that continue from the left are named there.
        let is_named = |network| at > 0 && parts[at - 1].networks.contains(network);
        if parts[at].converged.is_none() && parts[at].networks.iter().all(is_named) {
            plan.names_end = 0;
        }
        let pane = Pane::new(&sites.rooms[at], plan, (x, area.y), foot);
        x = pane.rect.right() + gap_after(at);
        pane
    };
    Some(plans(height).enumerate().map(pane).collect())
}

fn stacked<'a>(sites: &'a Sites, parts: &'a [Scene], area: Rect) -> Vec<Pane<'a>> {
    let (width, mut y) = (area.width - LANE, area.y);
    let pane = |at: usize| {
        let has_copies = sites.disks.iter().take(1).flatten().any(|copy| copy.room == at);
        let foot = if has_copies { copies::height(sites, 0) } else { 0 };
        let least = Plan::new(&parts[at], (width, 0)).size.1;
        let plan = Plan::new(&parts[at], (width, least + FOR_VMS));
        let mut pane = Pane { is_stacked: true, ..Pane::new(&sites.rooms[at], plan, (area.x, y), foot) };
        // Both copies then lie beside the link, and are visible together.
        if at > 0 {
            (pane.foot.y, pane.origin.1) = (pane.origin.1 + 4, pane.origin.1 + foot);
        }
        y = pane.rect.bottom() + if at == 0 && sites.link.is_some() { LINK_GAP.1 } else { 2 * GAP };
        pane
    };
    (0..parts.len()).map(pane).collect()
}
