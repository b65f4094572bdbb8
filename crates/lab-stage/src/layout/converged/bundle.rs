//! A team between its host and its switches: strands in one sleeve, which spread into cables when it opens.

use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use super::{bundles_of, loose, symbols};
use crate::drawing::{IS_OPEN, Item, Point, Rect};
use crate::layout::cables::{self, REACH};
use crate::layout::canvas::{Canvas, Depth};
use crate::layout::glyph;
use crate::layout::plan::{HostPlace, Plan, Port, Rail, Side};
use crate::scene::converged::{Bundle, Converged, Member};

/// From the outer strands to the edge of the sleeve.
const JACKET: i32 = 5;
/// From the end of the sleeve to the nearest switch.
const STRIPPED: i32 = 10;
/// What `2 × 10 Gbps` needs beyond the usual gap between two bundles.
const WORDS: i32 = 64;

pub(super) fn tie(plan: &mut Plan<'_>, all: &Converged) {
    for place in &mut plan.hosts {
        if plan.is_wired {
            bundles_of(all, place).for_each(|bundle| leave_room_for_words(place, bundle));
            for side in [Side::Above, Side::Below] {
                loose::spread(place, all, side, plan.names_end);
            }
        }
        for bundle in bundles_of(all, place).filter(|bundle| !bundle.is_open) {
            let Some((left, right, _)) = span(place, bundle) else { continue };
            let ports =
                place.ports.iter_mut().filter(|port| bundle.member(port.cable.label.object).is_some());
            ports.zip(strands((left + right) / 2, bundle.members.len())).for_each(|(port, x)| port.x = x);
        }
    }
}

/// Moves the ports after a bundle to the right, if the words of the last one still fit.
fn leave_room_for_words(place: &mut HostPlace<'_>, bundle: &Bundle) {
    let Some((_, right, side)) = span(place, bundle) else { return };
    let is_later = |port: &Port<'_>| port.side == side && port.x > right;
    if place.ports.iter().all(|port| !is_later(port) || port.x + 2 * WORDS <= place.rect.right()) {
        place.ports.iter_mut().filter(|port| is_later(port)).for_each(|port| port.x += WORDS);
    }
}

/// Where so many strands run, around this middle.
pub(super) fn strands(middle: i32, count: usize) -> impl Iterator<Item = i32> {
    let (count, pitch) = (count as i32, if count <= 4 { 6 } else { 4 });
    (0..count).map(move |at| middle - (count - 1) * pitch / 2 + at * pitch)
}

fn ports<'a>(
    place: &'a HostPlace<'_>,
    bundle: &'a Bundle,
) -> impl Iterator<Item = (&'a Port<'a>, &'a Member)> {
    place.ports.iter().filter_map(|port| Some((port, bundle.member(port.cable.label.object)?)))
}

/// The bundle's first and last port, and their side of the host.
pub(super) fn span(place: &HostPlace<'_>, bundle: &Bundle) -> Option<(i32, i32, Side)> {
    let (first, last) = (ports(place, bundle).next()?.0, ports(place, bundle).last()?.0);
    Some((first.x, last.x, first.side))
}

/// Around the strands from `left` to `right`, which leave `edge` for these switches.
pub(super) fn sleeve(left: i32, right: i32, edge: i32, switches: impl Iterator<Item = i32>) -> Rect {
    let nearest = switches.min_by_key(|y| (y - edge).abs()).unwrap_or(edge);
    Rect::between((left, edge), (right, nearest + STRIPPED * (edge - nearest).signum())).grown(JACKET, 0)
}

/// What opens and closes a bundle, without its shapes.
pub(super) fn handle(bundle: &Bundle, rail: Rail<'_>) -> Item {
    let item = Item::selectable(&bundle.label, "d-switch", (0, 0)).with_class("d-bundle", true);
    item.with_class(cables::hue(rail), true).with_class(IS_OPEN, bundle.is_open)
}

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>, place: &HostPlace<'_>, bundle: &Bundle) {
    let rails = || bundle.members.iter().filter_map(|member| plan.rail(member.switch));
    let Some(((left, right, side), rail)) = span(place, bundle).zip(rails().next()) else { return };
    let foot = ((left + right) / 2, cables::edge(place, side));
    let collar = Rect::between((left, foot.1), (right, foot.1)).grown(9, 6);
    let mut item = handle(bundle, rail);
    if bundle.is_open {
        let inwards = if side == Side::Above { 1 } else { -1 };
        // The click target lies inside the host, so that it does not cover the cables' targets.
        item.area(collar.grown(3, 6).moved((0, 5 * inwards)), 4, "d-hit");
        draw_collar(&mut item, bundle, collar.moved((0, -inwards)));
    } else {
        let sleeve = sleeve(left, right, foot.1, rails().map(|rail| rail.y));
        item.area(sleeve.grown(REACH - JACKET, 6), 4, "d-hit");
        symbols::draw_sleeve(&mut item, sleeve);
        canvas.add_wire((sleeve.x, sleeve.y), (sleeve.right(), sleeve.bottom()), 2);
        let mut front = Item::decoration("d-switch")
            .prefixed(&item.id)
            .with_class(cables::hue(rail), true)
            .with_class(bundle.label.mark.class(), true);
        draw_collar(&mut front, bundle, collar);
        draw_sign(&mut front, place, bundle, cables::mark_of(foot, side));
        canvas.add(Depth::Front, front);
    }
    // The same depth in both states: an element that moves in the document loses the keyboard's focus.
    canvas.add(Depth::Band, item);
    for (port, member) in ports(place, bundle) {
        let Some(rail) = plan.rail(member.switch) else { continue };
        if bundle.is_open {
            draw_member(canvas, member, port, foot.1, rail);
        } else {
            draw_strand(canvas, member.label.object, (port.x, foot.1), rail, member.label.mark != Mark::Ok);
        }
    }
}

fn draw_collar(item: &mut Item, bundle: &Bundle, rect: Rect) {
    item.area(if bundle.has_virtual_switch { rect } else { rect.grown(0, -2) }, 3, "d-body");
    if bundle.has_virtual_switch {
        item.path(rect.centre(), glyph::SWITCH, "d-icon");
    }
}

/// Like a single cable, a closed bundle shows its break or its heartbeat.
fn draw_sign(item: &mut Item, place: &HostPlace<'_>, bundle: &Bundle, at: Point) {
    if bundle.label.mark == Mark::Bad {
        cables::draw_break(item, at, 8);
    } else if ports(place, bundle).any(|(port, _)| port.cable.has_beats) {
        item.path(at, glyph::HEART, "d-beat");
    }
}

/// The strand is named after an object, so that it keeps its id when another bundle opens.
pub(super) fn draw_strand(canvas: &mut Canvas, of: ObjectRef, from: Point, rail: Rail<'_>, is_dead: bool) {
    let mut item = Item::decoration("d-strand")
        .prefixed(&of.key())
        .with_class(cables::hue(rail), true)
        .with_class("is-dead", is_dead);
    item.line(from, (from.0, rail.y), "d-line");
    item.path((from.0, rail.y), glyph::DOT, "d-joint");
    canvas.add_wire(from, (from.0, rail.y), 4);
    canvas.add(Depth::Band, item);
}

/// The member's main item is its card, so this item is highlighted to show that it is selected too.
fn draw_member(canvas: &mut Canvas, member: &Member, port: &Port<'_>, edge: i32, rail: Rail<'_>) {
    let item = Item::selectable(&port.cable.label, "d-cable", (0, 0))
        .prefixed("member")
        .with_class(cables::hue(rail), true)
        .with_class("is-dead", member.label.mark != Mark::Ok)
        .with_class("is-lit", member.is_selected);
    let from = (port.x, edge);
    cables::draw_cable(canvas, item, port.cable, [from, cables::mark_of(from, port.side), (port.x, rail.y)]);
}
