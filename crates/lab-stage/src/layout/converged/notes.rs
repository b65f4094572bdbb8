//! The words beside bundles, and the signs where traffic is dropped.

use lab_text::counted;
use lab_view::mark::Mark;

use super::trunks::{self, Trunk};
use super::{bundle, bundles_of, symbols};
use crate::drawing::{Font, Item, NOTE_ON, Point, Rect};
use crate::layout::canvas::{Canvas, Depth, ink, note_font};
use crate::layout::plan::{EDGE, HostPlace, Plan, Side};
use crate::layout::{cables, tag};
use crate::scene::converged::{Block, Bundle, Converged};

const LINE: i32 = 13;
/// From the outer strand to the words.
const BESIDE: i32 = 10;
const MARK: i32 = 14;

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>, all: &Converged, trunks: &[Trunk<'_>]) {
    for place in plan.hosts.iter().filter(|_| plan.is_wired) {
        bundles_of(all, place).for_each(|bundle| describe_bundle(canvas, place, bundle, &all.blocks));
    }
    trunks.iter().for_each(|trunk| describe_trunk(canvas, plan, trunk));
    draw_blocks(canvas, plan, trunks, &all.blocks);
}

/// Where words may stand: left or right of some strands, at the edge of their host.
struct Spot {
    strands: (i32, i32),
    edge: i32,
    side: Side,
    /// Beyond these, the words would seem to be a neighbour's.
    bounds: (i32, i32),
    /// The traffic of tiles may pass behind the words.
    needs_backing: bool,
}

impl Spot {
    /// On the right, and on the left.
    fn places(&self, width: i32, lines: i32) -> [Rect; 2] {
        let y = if self.side == Side::Above { self.edge - 7 - lines * LINE } else { self.edge + 7 };
        [self.strands.1 + BESIDE, self.strands.0 - BESIDE - width]
            .map(|x| Rect::new(x, y, width, lines * LINE))
    }

    fn is_free(&self, canvas: &Canvas, rect: Rect) -> bool {
        self.bounds.0 <= rect.x
            && rect.right() <= self.bounds.1
            && canvas.is_clear(rect)
            && !canvas.has_wire(rect)
    }

    /// Writes the first wording that fits, after a mark. Its second line may be empty.
    fn write(&self, canvas: &mut Canvas, bundle: &Bundle, mark: Mark, wordings: &[[&str; 2]]) {
        let font = note_font(mark);
        let found = wordings.iter().find_map(|[first, second]| {
            let places = self.places(
                (MARK + font.width(first)).max(font.width(second)),
                if second.is_empty() { 1 } else { 2 },
            );
            Some((*first, *second, places.into_iter().find(|rect| self.is_free(canvas, *rect))?))
        });
        let Some((first, second, rect)) = found else { return };
        let mut item = Item {
            id: format!("{NOTE_ON}{}", bundle.label.object.key()),
            ..Item::decoration("d-cable-note")
        };
        if self.needs_backing {
            item.area(rect.grown(3, 2), 6, "d-remarks");
        }
        item.mark((rect.x, rect.y), mark);
        item.text((rect.x + MARK, rect.y + 10), first, font, ink(mark));
        let indent = MARK.min(rect.width - font.width(second));
        item.text((rect.x + indent, rect.y + LINE + 10), second, font, ink(mark));
        canvas.add(Depth::Front, item);
    }
}

fn describe_bundle(canvas: &mut Canvas, place: &HostPlace<'_>, bundle: &Bundle, blocks: &[Block]) {
    let Some((left, right, side)) = bundle::span(place, bundle) else { return };
    let bounds = (place.rect.x - 4, place.rect.right() + 10);
    let spot =
        Spot { strands: (left, right), edge: cables::edge(place, side), side, bounds, needs_backing: false };
    if bundle.is_open {
        return name_outer_members(canvas, &Spot { strands: (left - 4, right + 4), ..spot }, bundle);
    }
    let (speed, note) = (bundle.speed.as_str(), bundle.label.note.as_str());
    // The last two words are a rate and its unit.
    let (count, rate) = speed.split_at(speed.rmatch_indices(' ').nth(1).map_or(0, |(at, _)| at));
    let mut ports = blocks.iter().filter(|block| block.switch.is_some());
    let dropping =
        ports.find_map(|block| Some((&bundle.member(block.label.object)?.label.name, &block.label.name)));
    match (bundle.label.mark, dropping) {
        (Mark::Ok, Some((member, lack))) => {
            spot.write(canvas, bundle, Mark::Bad, &[[&format!("{member}:"), lack], [member, ""], ["", ""]])
        }
        (Mark::Ok, None) => spot.write(
            canvas,
            bundle,
            Mark::Ok,
            &[[speed, note], [count, rate.trim()], [count, ""], ["", ""]],
        ),
        (mark, _) => spot.write(canvas, bundle, mark, &[[speed, note], [note, ""], ["", note], ["", ""]]),
    }
}

/// The cables between them are in the order of the cards.
fn name_outer_members(canvas: &mut Canvas, spot: &Spot, bundle: &Bundle) {
    let outer = [bundle.members.last(), bundle.members.first().filter(|_| bundle.members.len() > 1)];
    for (at, label) in outer.into_iter().flatten().map(|member| &member.label).enumerate() {
        let rect = spot.places(Font::Strong.width(&label.name), 1)[at];
        if spot.is_free(canvas, rect) {
            let mut item =
                Item { id: format!("{NOTE_ON}{}", label.object.key()), ..Item::decoration("d-cable-note") };
            item.text((rect.x, rect.y + 10), &label.name, Font::Strong, ink(label.mark));
            canvas.add(Depth::Front, item);
        }
    }
}

fn describe_trunk(canvas: &mut Canvas, plan: &Plan<'_>, trunk: &Trunk<'_>) {
    let (worst, (left, right)) = (trunk.worst(), trunk.span());
    let speed = match trunk.bundles.iter().all(|bundle| bundle.speed == worst.speed) {
        true => format!("{} each", worst.speed),
        false => counted(trunk.bundles.len(), "team"),
    };
    let whose = match trunk.bundles.iter().filter(|bundle| bundle.label.note == worst.label.note).count() {
        1 => plan.host(worst.host).map(|place| place.host.label.name.clone()).unwrap_or_default(),
        count => counted(count, "team"),
    };
    let news = format!("{whose}: {}", worst.label.note);
    let spot = Spot {
        strands: (left - 3, right + 3),
        edge: trunk.foot.1,
        side: trunk.side,
        bounds: (EDGE, plan.size.0 - EDGE),
        needs_backing: true,
    };
    match worst.label.mark {
        Mark::Ok => spot.write(canvas, worst, Mark::Ok, &[[&speed, ""]]),
        mark => spot.write(canvas, worst, mark, &[[&format!("{speed}; {news}"), ""], [&news, ""]]),
    }
}

/// All signs before any words, so that the words hide none. Tiles with the same trouble share a tag.
fn draw_blocks(canvas: &mut Canvas, plan: &Plan<'_>, trunks: &[Trunk<'_>], blocks: &[Block]) {
    let placed: Vec<(&Block, Point)> =
        blocks.iter().filter_map(|it| Some((it, switch_joint(plan, trunks, it)?))).collect();
    for (block, joint) in &placed {
        draw_sign(canvas, block, *joint);
        draw_faulty_cable(canvas, plan, block, *joint);
    }
    for (at, (Block { label, host, switch, .. }, joint)) in placed.iter().enumerate() {
        let is_alike = |other: &&(&Block, Point)| other.1 == *joint && other.0.label.name == label.name;
        let Some(place) = plan.host(*host).filter(|_| !placed[..at].iter().any(|it| is_alike(&it))) else {
            continue;
        };
        if plan.is_wired && switch.is_some() {
            let long = if place.rect.width > Font::Strong.width(&label.note) + 40 {
                &label.note
            } else {
                &label.name
            };
            tag::draw(canvas, &[long, &label.name], Mark::Bad, &[*joint], Font::Strong.width(long) / 2 + 36);
        } else {
            let whose = match placed.iter().filter(is_alike).count() {
                1 => place.host.label.name.clone(),
                count => counted(count, if switch.is_some() { "port" } else { "host" }),
            };
            tag::draw(canvas, &[&format!("{whose}: {}", label.name)], Mark::Bad, &[*joint], plan.size.0);
        }
    }
}

/// Where the cable of a block meets its switch.
fn switch_joint(plan: &Plan<'_>, trunks: &[Trunk<'_>], block: &Block) -> Option<Point> {
    let (place, object) = (plan.host(block.host)?, block.label.object);
    let rail = plan.rail(place.host.cables.iter().find(|cable| cable.label.object == object)?.network)?;
    let port = place.ports.iter().find(|port| port.cable.label.object == object).map(|port| port.x);
    let x = trunks::strand_of(trunks, object).map(|(x, _)| x).or(port).unwrap_or(place.rect.centre().0);
    Some((x.max(plan.names_end), rail.y))
}

/// In red from its host to the port, so that it stands out from the other members.
fn draw_faulty_cable(canvas: &mut Canvas, plan: &Plan<'_>, block: &Block, joint: Point) {
    let Some(place) = plan.host(block.host).filter(|_| plan.is_wired && block.switch.is_some()) else {
        return;
    };
    for port in place.ports.iter().filter(|port| port.cable.label.object == block.label.object) {
        let mut item = Item::decoration("d-flow").prefixed("dropping").with_class(Mark::Bad.class(), true);
        let from = (port.x, cables::edge(place, port.side));
        item.line(from, joint, "d-glow");
        item.line(from, joint, "d-line");
        canvas.add(Depth::Flow, item);
    }
}

fn draw_sign(canvas: &mut Canvas, block: &Block, joint: Point) {
    let mut item = Item { spoken: block.label.spoken.clone(), ..Item::decoration("d-block") };
    let room = Rect::around(joint, symbols::NO_ENTRY_RADIUS);
    if block.switch.is_some() && canvas.is_clear(room) {
        item.solid(room, 0, "d-hit");
        symbols::draw_no_entry(&mut item, joint);
    }
    canvas.add(Depth::Front, item);
}
