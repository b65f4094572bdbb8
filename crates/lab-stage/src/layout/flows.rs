//! Traffic as a line along the cables that carry it.

use std::fmt::Write;

use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use super::canvas::{Canvas, Depth};
use super::plan::{HostPlace, Plan, Port, Rail, Side};
use super::{cards, converged, tag};
use crate::drawing::{Item, Point, Rect};
use crate::scene::{Array, Flow, FlowKind, Stop};

/// From the edge of a box to the lane that runs inside it.
const LANE: i32 = 4;
const CLEAR_OF_GAUGE: i32 = 36;
const BEND: i32 = 8;

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>) {
    let legs_of = |at: usize, flow: &Flow| match converged::scene_with_hooks(plan.scene) {
        Some((all, hooks)) => (hooks.legs)(canvas, plan, all, at),
        None => flow.stops.windows(3).filter_map(|it| leg(canvas, plan, flow.kind, it)).collect(),
    };
    let flows: Vec<(&Flow, Vec<Leg>)> =
        plan.scene.flows.iter().enumerate().map(|(at, flow)| (flow, legs_of(at, flow))).collect();
    draw_along(canvas, &flows);
}

pub(super) fn draw_along(canvas: &mut Canvas, flows: &[(&Flow, Vec<Leg>)]) {
    for (flow, legs) in flows {
        canvas.add(Depth::Flow, draw_flow(canvas, flow, legs));
        for pair in legs.iter().flat_map(|leg| leg.points.windows(2)).filter(|pair| pair[0].0 == pair[1].0) {
            canvas.add_wire(pair[0], pair[1], 14);
        }
    }
    for (flow, legs) in flows.iter().filter(|(flow, _)| !flow.caption.is_empty()) {
        // Above an array that leaves its disk out, a caption would seem to mean another disk.
        if let [Stop::Vm { .. }, _, Stop::Disk { disk, array }] = flow.stops[..]
            && canvas.slots.contains_key(&(array, array))
            && !canvas.slots.contains_key(&(array, disk))
        {
            continue;
        }
        let mark =
            if flow.kind == FlowKind::Memory && flow.mark != Mark::Bad { Mark::Moving } else { flow.mark };
        let middles: Vec<Point> = legs.iter().map(|leg| leg.middle).collect();
        tag::draw(canvas, &caption_variants(&flow.caption), mark, &middles, 300);
    }
}

/// A caption, and ever shorter parts of it that keep its point.
fn caption_variants(caption: &str) -> [&str; 3] {
    fn first_clause(text: &str) -> &str {
        [", ", " at ", " through "]
            .into_iter()
            .fold(text, |text, joint| text.split(joint).next().unwrap_or(text))
    }
    match (caption.split_once(": "), caption.split_once(", ")) {
        (Some((_, news)), _) => [caption, first_clause(caption), first_clause(news)],
        (None, Some((_, news))) => [caption, news, first_clause(news)],
        (None, None) => [caption; 3],
    }
}

/// The way from one machine over a network to the next.
pub(super) struct Leg {
    pub points: Vec<Point>,
    /// The middle of its stretch on the network.
    pub middle: Point,
}

pub(super) fn leg(canvas: &Canvas, plan: &Plan<'_>, kind: FlowKind, stops: &[Stop]) -> Option<Leg> {
    let [from, Stop::Network(network), to] = *stops else { return None };
    let rail = plan.rail(network)?;
    let (mut points, back) =
        (way_out(canvas, plan, kind, from, (rail, None))?, way_out(canvas, plan, kind, to, (rail, None))?);
    let (on, off) = ((points.last()?.0, rail.y), (back.last()?.0, rail.y));
    points.extend([on, off].into_iter().chain(back.into_iter().rev()));
    points.dedup();
    Some(Leg { points, middle: ((on.0 + off.0) / 2, rail.y) })
}

/// From a stop to the place where its cable leaves for this network. Of several cables it takes the given one, or the first.
pub(super) fn way_out(
    canvas: &Canvas,
    plan: &Plan<'_>,
    kind: FlowKind,
    stop: Stop,
    (rail, cable): (Rail<'_>, Option<ObjectRef>),
) -> Option<Vec<Point>> {
    let slot = |owner: ObjectRef, object: ObjectRef| canvas.slots.get(&(owner, object)).copied();
    Some(match stop {
        Stop::Network(_) => return None,
        Stop::Card(object) => cards::way_out(plan, object, slot(object, object)?, rail),
        Stop::Host(host) => {
            let way = out_of_host(canvas, plan, plan.host(host)?, None, rail, cable);
            // A vote is not passed on, so its line ends at the host.
            if kind == FlowKind::Vote && plan.is_wired { vec![*way.last()?] } else { way }
        }
        Stop::Vm { vm, host } => {
            let pages = canvas.pages.get(&host).copied().filter(|_| kind == FlowKind::Memory);
            out_of_host(canvas, plan, plan.host(host)?, pages.or(slot(host, vm)), rail, cable)
        }
        Stop::Disk { disk, array } => {
            let Some(Array { networks, .. }) = plan.scene.arrays.iter().find(|it| it.label.object == array)
            else {
                // A volume of a pool has a card of its own.
                return slot(array, disk).map(|card| vec![(plan.tap(card, 0, 1), card.y)]);
            };
            let (rect, port) =
                (slot(array, array)?, networks.iter().position(|it| *it == rail.network.label.object)?);
            let (x, lane) = (plan.tap(rect, port, networks.len()), rect.y);
            match slot(array, disk) {
                Some(chip) => vec![(chip.centre().0, chip.y), (chip.centre().0, lane), (x, lane)],
                None => vec![(x, rect.y)],
            }
        }
    })
}

fn out_of_host(
    canvas: &Canvas,
    plan: &Plan<'_>,
    place: &HostPlace<'_>,
    from: Option<Rect>,
    rail: Rail<'_>,
    cable: Option<ObjectRef>,
) -> Vec<Point> {
    let rect = place.rect;
    let port = place.ports.iter().find(|port| {
        port.cable.network == rail.network.label.object
            && cable.is_none_or(|it| it == port.cable.label.object)
    });
    let Some(&Port { side, x, .. }) = port.filter(|_| plan.is_wired) else {
        // The gap beside a tile leads past all the others.
        let (x, y) = from.map_or((rect.right(), rect.centre().1), |from| (from.right(), from.centre().1));
        return vec![(x, y), (rect.right() + 3, y)];
    };
    let ways = match from {
        Some(from) => routes_from_vm(from, rect, side, x),
        None => return route_through_host(canvas, place, side, x),
    };
    let is_free = |pair: &[Point]| {
        let stretch = Rect::between(pair[0], pair[1]);
        let stretch = if stretch.width == 0 { stretch.grown(1, 0) } else { stretch.grown(0, 1) };
        canvas.is_clear_inside(stretch, rect)
    };
    ways.iter().find(|way| way.windows(2).all(is_free)).or(ways.last()).cloned().unwrap_or_default()
}

/// From a VM to a port of its host: the direct ways first, and last the one along the wall, which is always free.
fn routes_from_vm(from: Rect, host: Rect, side: Side, x: i32) -> Vec<Vec<Point>> {
    let (start, gap, lane, edge) = match side {
        Side::Above => (from.y, from.y - 3, host.y + LANE, host.y),
        Side::Inside | Side::Below => (from.bottom(), from.bottom() + 3, host.bottom() - LANE, host.bottom()),
    };
    let (middle, wall) = (from.centre().0, host.x + LANE);
    let turn_at = |y: i32| vec![(middle, start), (middle, y), (x, y), (x, edge)];
    let straight = (from.x + BEND..from.right() - BEND).contains(&x).then(|| vec![(x, start), (x, edge)]);
    let round = |y: i32| vec![(middle, start), (middle, gap), (wall, gap), (wall, y), (x, y), (x, edge)];
    let early = if side == Side::Above { lane } else { (edge - CLEAR_OF_GAUGE).max(gap) };
    let (beside, level) = (from.right() + 3, from.centre().1);
    let between_columns =
        vec![(from.right(), level), (beside, level), (beside, early), (x, early), (x, edge)];
    straight
        .into_iter()
        .chain([
            turn_at((start + edge) / 2),
            turn_at(gap),
            turn_at(lane),
            between_columns,
            round(early),
            round(lane),
        ])
        .collect()
}

/// Traffic that a host passes on turns inside it, at a point that all its ports share.
fn route_through_host(canvas: &Canvas, place: &HostPlace<'_>, side: Side, x: i32) -> Vec<Point> {
    let rect = place.rect;
    if side == Side::Above {
        return vec![(x, rect.y)];
    }
    let ports = || place.ports.iter().filter(|port| port.side == side).map(|port| port.x);
    let (first, last) = (ports().min().unwrap_or(x), ports().max().unwrap_or(x));
    let is_free =
        |y: &i32| canvas.is_clear_inside(Rect::between((first, *y), (last, rect.bottom())).grown(6, 6), rect);
    let y = Some(rect.bottom() - CLEAR_OF_GAUGE).filter(is_free).unwrap_or(rect.bottom() - LANE);
    vec![((first + last) / 2, y), (x, y), (x, rect.bottom())]
}

fn draw_flow(canvas: &Canvas, flow: &Flow, legs: &[Leg]) -> Item {
    let class = match flow.kind {
        FlowKind::Requests => "flow-requests",
        FlowKind::Disk => "flow-disk",
        FlowKind::Memory => "flow-memory",
        FlowKind::Vote => "flow-vote",
    };
    let mut item = Item::decoration("d-flow").with_class(class, true).with_class(flow.mark.class(), true);
    item.spoken.clone_from(&flow.spoken);
    // A line between two rows of VMs would not show whose it is. An expected VM keeps its own outline.
    let ends = flow.stops.iter().filter_map(|stop| match *stop {
        Stop::Vm { .. } if flow.kind == FlowKind::Memory && flow.stops.first() != Some(stop) => None,
        Stop::Vm { vm, host } => canvas.slots.get(&(host, vm)),
        Stop::Disk { disk, array } => canvas.slots.get(&(array, disk)),
        Stop::Card(_) | Stop::Host(_) | Stop::Network(_) => None,
    });
    ends.for_each(|slot| item.area(slot.grown(1, 1), 7, "d-end"));
    trace(&mut item, legs);
    item
}

pub(super) fn trace(item: &mut Item, legs: &[Leg]) {
    let data: String = legs.iter().map(|leg| rounded_path(&leg.points)).collect();
    item.path((0, 0), data.clone(), "d-glow");
    item.path((0, 0), data, "d-packets");
}

/// A path of level and upright stretches, with round corners.
pub(super) fn rounded_path(points: &[Point]) -> String {
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return String::new() };
    let mut data = format!("M{} {}", first.0, first.1);
    for corner in points.windows(3) {
        let (x, y) = corner[1];
        let towards = |(to_x, to_y): Point| {
            (x + ((to_x - x) / 2).clamp(-BEND, BEND), y + ((to_y - y) / 2).clamp(-BEND, BEND))
        };
        let (before, after) = (towards(corner[0]), towards(corner[2]));
        // Writing to a string cannot fail.
        let _ = write!(data, "L{} {}Q{x} {y} {} {}", before.0, before.1, after.0, after.1);
    }
    format!("{data}L{} {}", last.0, last.1)
}
