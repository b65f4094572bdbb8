//! Traffic over the members of teams. Each stretch is drawn once, because two rows of dots would blur into a line.

use super::{lans, trunks};
use crate::drawing::{Item, Point};
use crate::layout::canvas::{Canvas, Depth};
use crate::layout::flows::{self, Leg};
use crate::layout::plan::{Plan, Side};
use crate::layout::tag;
use crate::scene::converged::{Converged, Crossing, End, Stream};
use crate::scene::{FlowKind, Stop};

/// From a machine to a switch.
struct Branch {
    way: Vec<Point>,
    /// Where the branch meets the switch.
    joint: Point,
}

impl Branch {
    fn points(&self) -> impl DoubleEndedIterator<Item = Point> {
        self.way.iter().copied().chain([self.joint])
    }
}

pub(super) fn legs(canvas: &Canvas, plan: &Plan<'_>, all: &Converged, index: usize) -> Vec<Leg> {
    let flow = &plan.scene.flows[index];
    let of = |(at, stops)| match all.crossings.iter().find(|(place, _)| *place == (index, at)) {
        Some((_, crossing)) => crossing_legs(canvas, plan, all, flow.kind, crossing),
        None => Vec::from_iter(flows::leg(canvas, plan, flow.kind, stops)),
    };
    flow.stops.windows(3).enumerate().flat_map(of).collect()
}

pub(super) fn draw_stream(canvas: &mut Canvas, plan: &Plan<'_>, all: &Converged, stream: &Stream) {
    let (label, legs) = (&stream.label, crossing_legs(canvas, plan, all, FlowKind::Disk, &stream.crossing));
    let (prefix, hue) =
        if stream.is_repair { ("repair", "net-migration") } else { ("test", "net-management") };
    let mut item = Item::decoration("d-flow")
        .prefixed(prefix)
        .with_class(hue, true)
        .with_class(label.mark.class(), true);
    item.spoken.clone_from(&label.spoken);
    flows::trace(&mut item, &legs);
    canvas.add(Depth::Flow, item);
    let note = label.note.as_str();
    let shorter = note.split_once(", ").map(|it| it.0).or(note.split_once(" traffic ").map(|it| it.1));
    let middles: Vec<Point> = legs.iter().map(|leg| leg.middle).collect();
    tag::draw(canvas, &[note, shorter.unwrap_or(note), &label.name], label.mark, &middles, 300);
}

fn crossing_legs(
    canvas: &Canvas,
    plan: &Plan<'_>,
    all: &Converged,
    kind: FlowKind,
    crossing: &Crossing,
) -> Vec<Leg> {
    let mut from = branches(canvas, plan, all, kind, &crossing.from);
    let arrives = |end: &End| !end.is_dropped;
    if !crossing.from.is_empty() && !crossing.from.iter().any(arrives) {
        return from.iter().map(|it| Leg { points: it.points().collect(), middle: it.joint }).collect();
    }
    let mut to = branches(canvas, plan, all, kind, &crossing.to);
    if !crossing.to.iter().any(arrives) {
        to.iter_mut().for_each(|branch| branch.way.clear());
    }
    add_links(plan, &mut from, &mut to);
    add_links(plan, &mut to, &mut from);
    let on_rail = |y: i32| {
        let [from, to] =
            [&from, &to].map(|side| side.iter().filter(|it| it.joint.1 == y).collect::<Vec<_>>());
        along_switch(&from, &to)
    };
    plan.rows.rails.iter().flat_map(|rail| on_rail(rail.y)).collect()
}

fn branches(canvas: &Canvas, plan: &Plan<'_>, all: &Converged, kind: FlowKind, ends: &[End]) -> Vec<Branch> {
    // A line to each of many tiles would fill all the gaps between them.
    let is_crowd = ends.iter().any(|end| matches!(end.stop, Stop::Host(_)) && end.stop != ends[0].stop);
    let trunks = if is_crowd { trunks::of(plan, all) } else { Vec::new() };
    let branch = |end: &End| {
        let rail = plan.rail(end.switch)?;
        // The pages of a migration lie under the VMs, so upwards its line begins at the VM, like any other.
        let kind = if Side::of(rail.network) == Side::Above { FlowKind::Disk } else { kind };
        let mut way = match end.cable.and_then(|cable| trunks::strand_of(&trunks, cable)) {
            Some(foot) => vec![foot],
            None => flows::way_out(canvas, plan, kind, end.stop, (rail, end.cable))?,
        };
        // Inside a host, one line leads to all members.
        if plan.is_wired && ends.iter().find(|first| first.stop == end.stop) != Some(end) {
            way = vec![*way.last()?];
        }
        Some(Branch { joint: (way.last()?.0, rail.y), way })
    };
    let mut found: Vec<Branch> = Vec::new();
    for mut new in ends.iter().filter_map(branch) {
        // A tile has one way to all its switches, so a second branch only goes on from the first.
        if let Some(known) = found.iter_mut().find(|known| known.way == new.way) {
            let length = |it: &Branch| it.way.last().map(|(_, y)| (y - it.joint.1).abs());
            if length(&new) < length(known) {
                std::mem::swap(&mut new.joint, &mut known.joint);
            }
            new.way = vec![known.joint];
        }
        if found.iter().all(|known| known.joint != new.joint) {
            found.push(new);
        }
    }
    found
}

/// Gives each of `these` a partner on its own switch: the link to a switch of `those`, or else the clients.
fn add_links(plan: &Plan<'_>, these: &mut Vec<Branch>, those: &mut Vec<Branch>) {
    let (x, other) = (lans::link_x(plan), those.first().map(|branch| branch.joint.1));
    for y in these.iter().map(|branch| branch.joint.1).collect::<Vec<_>>() {
        match other {
            _ if those.iter().any(|branch| branch.joint.1 == y) => (),
            Some(other) => {
                those.push(Branch { way: vec![(x, other)], joint: (x, y) });
                these.push(Branch { way: Vec::new(), joint: (x, other) });
            }
            None => those.push(Branch { way: Vec::new(), joint: (plan.names_end - 4, y) }),
        }
    }
}

/// One line, or a tree that spreads from its only source or gathers at its middle target.
fn along_switch(from: &[&Branch], to: &[&Branch]) -> Vec<Leg> {
    let joints = || from.iter().chain(to).map(|branch| branch.joint);
    let Some((left, right)) = joints().min().zip(joints().max()) else { return Vec::new() };
    let leg = |mut points: Vec<Point>| {
        points.dedup();
        Leg { points, middle: ((left.0 + right.0) / 2, left.1) }
    };
    let level = match (from, to) {
        ([], _) | (_, []) => return Vec::new(),
        ([from], [to]) => return vec![leg(from.points().chain(to.points().rev()).collect())],
        ([from], _) => [left, right].map(|end| vec![from.joint, end]),
        _ => [left, right].map(|end| vec![end, to[to.len() / 2].joint]),
    };
    let senders = from.iter().filter(|it| to.iter().all(|other| other.joint != it.joint));
    let upright =
        senders.map(|it| it.points().collect()).chain(to.iter().map(|it| it.points().rev().collect()));
    level.into_iter().chain(upright).map(leg).filter(|leg| leg.points.len() > 1).collect()
}
