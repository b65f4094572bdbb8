//! What joins the rooms: the link, the networks and the cluster that span them, and the traffic between them.

use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use super::room::{Pane, machine_at};
use super::{LANE, outside};
use crate::drawing::{Font, Item, Point, Rect};
use crate::layout::boundary;
use crate::layout::cables::{draw_break, hue, is_down};
use crate::layout::canvas::{Canvas, Depth, ink, note_font};
use crate::layout::cards::Card;
use crate::layout::flows::{self, Leg};
use crate::layout::plan::EDGE;
use crate::scene::sites::Link;
use crate::scene::{Flow, Scene, Stop};

/// The link with its words, between rooms that stand side by side.
pub(super) const LINK_HEIGHT: i32 = 68;
/// The link with its words, between stacked rooms.
const LINK_WIDTH: i32 = 130;
const THICKNESS: i32 = 14;

/// Marks a cluster whose hosts adjoin across the first two rooms, at the same height.
pub(super) fn find_stretch_cluster(panes: &mut [Pane<'_>]) {
    if let [left, right, ..] = panes
        && let ([.., last], [first, ..]) = (&left.plan.scene.groups[..], &right.plan.scene.groups[..])
        && last.boundary.is_some()
        && last.boundary == first.boundary
        && !left.is_stacked
        && left.plan.rows.boundaries.y == right.plan.rows.boundaries.y
    {
        (left.plan.stretched, right.plan.stretched) = (Some(left.plan.groups.len() - 1), Some(0));
    }
}

pub(super) fn draw_stretch_cluster(canvas: &mut Canvas, panes: &[Pane<'_>]) {
    let half = |pane: &Pane<'_>| Some(boundary::outline(&pane.plan, pane.plan.stretched?).moved(pane.origin));
    if let [left, right, ..] = panes
        && let (Some(a), Some(b)) = (half(left), half(right))
        && let Some(cluster) = &right.plan.scene.groups[0].boundary
    {
        let rect = Rect::between((a.x, a.y), (b.right(), a.bottom().max(b.bottom())));
        let cables = [left, right].map(|pane| {
            boundary::cables_above(&pane.plan).into_iter().map(|it| it.moved((pane.origin.0, 0)))
        });
        boundary::draw_cluster(
            canvas,
            &left.plan,
            cluster,
            rect,
            &Vec::from_iter(cables.into_iter().flatten()),
        );
    }
}

/// Draws the gap between two neighbouring rooms.
pub(super) fn draw(canvas: &mut Canvas, link: Option<&Link>, [first, second]: [&Pane<'_>; 2]) {
    let is_cut = link.is_some_and(|link| link.label.mark == Mark::Bad);
    let up_to_name = if second.plan.names_end == 0 { 14 } else { 4 };
    let (left, right) = (first.rect.right() - EDGE, second.rect.x + EDGE + up_to_name);
    for rail in first.plan.rows.rails.iter().filter(|_| !first.is_stacked) {
        let network @ ObjectRef::Network(_) = rail.network.label.object else { continue };
        let Some(to) = second.rail_y(network) else { continue };
        let (from, middle) = (first.origin.1 + rail.y, (first.rect.right() + second.rect.x) / 2);
        let mut item = Item::decoration("d-link").with_class(hue(*rail), true);
        let mut way = vec![(left, from), (middle, from), (middle, to), (right, to)];
        way.dedup();
        item.path((0, 0), flows::rounded_path(&way), "d-line");
        if is_cut {
            draw_break(&mut item, (middle, (from + to) / 2), 7);
        }
        canvas.add(Depth::Cable, item.with_class("is-dead", is_cut || is_down(*rail)));
    }
    link.into_iter().for_each(|link| draw_link(canvas, link, [first, second]));
}

fn draw_link(canvas: &mut Canvas, link: &Link, [first, second]: [&Pane<'_>; 2]) {
    let (label, a, b) = (&link.label, first.rect, second.rect);
    let gap = match first.is_stacked {
        true => Rect::between((second.plate_end().min(a.right() - LINK_WIDTH), a.bottom()), (a.right(), b.y)),
        false => Rect::between((a.right(), first.foot.y), (b.x, first.foot.y + LINK_HEIGHT - 4)),
    };
    let (x, y) = (if first.is_stacked { gap.x + 2 * EDGE } else { gap.centre().0 }, gap.y + 39);
    let mut ends =
        if first.is_stacked { [(x, gap.y), (x, gap.bottom())] } else { [(gap.x, y), (gap.right(), y)] };
    let pipe = Rect::between(ends[0], ends[1]);
    let pipe = if first.is_stacked { pipe.grown(THICKNESS / 2, 0) } else { pipe.grown(0, THICKNESS / 2) };
    let mut item = Item::selectable(label, "d-card", (0, 0));
    item.area(gap, 4, "d-hit");
    item.area(pipe, 0, "d-body");
    if label.mark == Mark::Ok && link.sender.is_none() {
        item.area(pipe.grown(-3, -3), 2, "gauge-free");
    }
    let lines = [
        (&label.name, Font::Name, "", 12),
        (&link.capacity, Font::Note, "", 27),
        (&label.note, note_font(label.mark), ink(label.mark), 60),
    ];
    for (row, (text, font, class, down)) in (1..).zip(lines) {
        let room = if first.is_stacked { a.right() - x - THICKNESS } else { gap.width - 4 };
        let text = font.fit(text, room);
        let at = match first.is_stacked {
            true => (x + THICKNESS, gap.y + 3 + row * 16),
            false => (x - font.width(&text) / 2, gap.y + down),
        };
        item.text(at, text, font, class);
    }
    if label.mark == Mark::Bad {
        draw_break(&mut item, pipe.centre(), 9);
    }
    canvas.add(Depth::Machine, item);
    if let Some(sender) = link.sender {
        ends.rotate_left(sender);
        let mut packets = Item::decoration("d-flow").prefixed("link").with_class("flow-memory", true);
        packets.path((0, 0), flows::rounded_path(&ends), "d-packets");
        canvas.add(Depth::Flow, packets);
    }
}

/// Each flow with those of its legs that leave a room.
pub(super) fn routes<'a>(
    scene: &'a Scene,
    panes: &[Pane<'_>],
    insides: &[Canvas],
    cards: &[(Card<'_>, Rect)],
) -> Vec<(&'a Flow, Vec<Leg>)> {
    let leg = |flow: &Flow, stops: &[Stop]| {
        let [from, Stop::Network(network), to] = *stops else { return None };
        // From a stop in a room to its network.
        let way_out = |stop: Stop| {
            let machine = machine_at(&stop)?;
            let at = panes.iter().position(|pane| pane.room.members.contains(&machine))?;
            let (pane, rail) = (&panes[at], panes[at].plan.rail(network)?);
            let mut way = flows::way_out(&insides[at], &pane.plan, flow.kind, stop, (rail, None))?;
            way.push((way.last()?.0, rail.y));
            let way: Vec<Point> = way.iter().map(|(x, y)| (x + pane.origin.0, y + pane.origin.1)).collect();
            Some((pane, rail, way))
        };
        let (pane, rail, back) = way_out(to)?;
        let off = *back.last()?;
        let mut points = if let Stop::Card(object) = from {
            outside::way_in(cards.iter().find(|it| it.0.label().object == object)?.1, pane, rail)
        } else {
            let (start, _, mut way) = way_out(from).filter(|it| it.0.rect != pane.rect)?;
            let x = start.rect.right().min(pane.rect.right()) + LANE / 2;
            way.extend([(x, way.last()?.1), (x, off.1)]);
            way
        };
        let middle = ((points.last()?.0 + off.0) / 2, off.1);
        points.extend(back.into_iter().rev());
        points.dedup();
        Some(Leg { points, middle })
    };
    scene
        .flows
        .iter()
        .map(|flow| (flow, flow.stops.windows(3).filter_map(|it| leg(flow, it)).collect()))
        .collect()
}

pub(super) fn key() -> Vec<(Item, &'static str)> {
    let mut link = Item::decoration("d-key");
    link.area(Rect::new(-12, -6, 24, 12), 2, "d-body");
    link.bars([-9, 2].into_iter().map(|x| Rect::new(x, -3, 7, 6)), "page-sending");
    vec![(link, "The link between the sites, with writes in transit")]
}
