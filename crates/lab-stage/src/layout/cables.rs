//! Networks as lines across the frame, and the cables to them.

use lab_text::counted;
use lab_view::hosts::Purpose;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use super::canvas::{Canvas, Depth, ink};
use super::plan::{EDGE, HostPlace, Plan, Port, Rail, Side};
use super::{glyph, tag};
use crate::drawing::{Font, Item, NOTE_ON, Point, Rect};
use crate::scene::{Cable, CableState, HostGroup, Label};

/// Half the size that a finger needs.
pub(super) const REACH: i32 = 12;
/// How the note of a network begins that is cut between some of its hosts.
const CUT: &str = "cut";
const MARK_RADIUS: i32 = 8;
/// How far the note on a cable may reach past the sides of its host.
const OVERHANG: i32 = 10;

pub(super) fn hue(rail: Rail<'_>) -> &'static str {
    match rail.network.purpose {
        Purpose::Client => "net-client",
        Purpose::Heartbeat => "net-heartbeat",
        Purpose::Migration => "net-migration",
        Purpose::Storage => "net-storage",
        Purpose::Management => "net-management",
    }
}

pub(super) fn is_down(rail: Rail<'_>) -> bool {
    rail.network.label.mark == Mark::Bad
}

pub(super) fn draw_networks(canvas: &mut Canvas, plan: &Plan<'_>) {
    for rail in &plan.rows.rails {
        let (label, y, right) = (&rail.network.label, rail.y, plan.size.0 - EDGE);
        let mut item = Item::selectable(label, "d-rail", (0, 0)).with_class(hue(*rail), true);
        item.area(Rect::new(EDGE, y - REACH, right - EDGE, 2 * REACH), 4, "d-hit");
        let name = Font::Strong.fit_name(&label.name, plan.names_end - EDGE - 22);
        let left = EDGE + 14 + item.text((EDGE + 8, y + 4), name, Font::Strong, "ink-hue");
        item.line((left, y), (right, y), "d-line");
        let is_direct = matches!(label.object, ObjectRef::Array(_));
        let item = if is_direct { item.unselectable() } else { item };
        canvas.add(Depth::Network, item.with_class("is-dead", is_down(*rail)));
    }
    if !plan.is_wired {
        draw_trunks(canvas, plan);
    }
}

/// Tiles share one cable for each group and network.
fn draw_trunks(canvas: &mut Canvas, plan: &Plan<'_>) {
    for (group, rect) in plan.scene.groups.iter().zip(&plan.groups) {
        let is_used =
            |rail: &&Rail<'_>| {
                group.hosts.iter().flat_map(|host| &host.cables).any(|cable| {
                    cable.network == rail.network.label.object && plan.member_name(cable).is_none()
                })
            };
        let used = plan.rows.rails.iter().filter(is_used);
        let (above, below): (Vec<&Rail<'_>>, _) =
            used.partition(|rail| Side::of(rail.network) == Side::Above);
        for (rails, side) in [(above, Side::Above), (below, Side::Below)] {
            let y = bracket(*rect, side);
            // Where teams carry everything, there is no room under the tiles, and nothing to lead to.
            if plan.scene.converged.is_some()
                && side == Side::Below
                && plan.rows.rails.iter().all(|it| it.y < y)
            {
                continue;
            }
            let mut bracket = Item::decoration("d-trunk");
            bracket.line((rect.x, y), (rect.right(), y), "d-line");
            canvas.add(Depth::Cable, bracket);
            for (at, rail) in rails.iter().enumerate() {
                let x = plan.tap(*rect, at, rails.len());
                // A narrow first group lies wholly above the names.
                if x >= plan.names_end {
                    draw_link(canvas, &[(x, y)], **rail, false);
                }
            }
        }
    }
}

/// The height of the line that gathers the cables of a group of tiles.
pub(super) fn bracket(group: Rect, side: Side) -> i32 {
    if side == Side::Above { group.y - 5 } else { group.bottom() + 8 }
}

/// A cable that cannot be pulled. It follows the points, and then runs straight to its network.
pub(super) fn draw_link(canvas: &mut Canvas, points: &[Point], rail: Rail<'_>, is_dead: bool) {
    let Some(&(x, y)) = points.last() else { return };
    let mut item = Item::decoration("d-link")
        .with_class(hue(rail), true)
        .with_class("is-dead", is_dead || is_down(rail));
    points.windows(2).for_each(|pair| item.line(pair[0], pair[1], "d-line"));
    item.line((x, y), (x, rail.y), "d-line");
    item.path((x, rail.y), glyph::DOT, "d-joint");
    canvas.add_wire((x, y), (x, rail.y), 4);
    canvas.add(Depth::Cable, item);
}

pub(super) fn draw_cables(canvas: &mut Canvas, plan: &Plan<'_>, place: &HostPlace<'_>) {
    for &Port { cable, side, x } in &place.ports {
        let Some(rail) = plan.rail(cable.network).filter(|_| plan.member_name(cable).is_none()) else {
            continue;
        };
        let item = Item::selectable(&cable.label, "d-cable", (0, 0))
            .with_class(hue(rail), true)
            .with_class("is-dead", cable.state != CableState::Up || is_down(rail));
        let port = (x, edge(place, side));
        if !plan.is_wired {
            canvas.add(Depth::Front, tile_port(item, cable, port));
            continue;
        }
        draw_cable(canvas, item, cable, [port, mark_of(port, side), (x, rail.y)]);
        if let Some(switch) = &cable.switch {
            canvas.add(Depth::Front, virtual_switch(switch, port, side).with_class(hue(rail), true));
        }
    }
}

pub(super) fn edge(place: &HostPlace<'_>, side: Side) -> i32 {
    if side == Side::Above { place.rect.y } else { place.rect.bottom() }
}

/// Where a cable shows its heartbeat or its break.
pub(super) fn mark_of((x, y): Point, side: Side) -> Point {
    (x, if side == Side::Above { y - 15 } else { y + 13 })
}

pub(super) fn draw_cable(
    canvas: &mut Canvas,
    mut item: Item,
    cable: &Cable,
    [port, mark, joint]: [Point; 3],
) {
    item.area(Rect::around(mark, REACH), 4, "d-hit");
    item.line(port, joint, "d-reach");
    item.line(port, joint, "d-line");
    item.path(joint, glyph::DOT, "d-joint");
    canvas.add_wire(port, joint, 4);
    if cable.state == CableState::Broken {
        // In front of a flow that is blocked here.
        let mut cross = Item::decoration("d-cross");
        cross.solid(Rect::around(mark, MARK_RADIUS), MARK_RADIUS, "d-break");
        cross.path(mark, glyph::CROSS, "sign-missing");
        canvas.add(Depth::Front, cross);
    } else if cable.has_beats {
        item.path(mark, glyph::HEART, "d-beat");
    }
    canvas.add(Depth::Cable, item);
}

/// A cross that claims no room, because it lies on the edge of a tile.
pub(super) fn draw_break(item: &mut Item, at: Point, radius: i32) {
    item.area(Rect::around(at, radius), radius, "d-break");
    item.path(at, glyph::CROSS, "sign-missing");
}

fn tile_port(mut item: Item, cable: &Cable, at: Point) -> Item {
    item.area(Rect::around(at, REACH), 4, "d-hit");
    if cable.state == CableState::Broken {
        draw_break(&mut item, at, 6);
    } else {
        item.area(Rect::around(at, 4), 2, "d-joint");
    }
    item
}

fn virtual_switch(label: &Label, port: Point, side: Side) -> Item {
    let mut item = Item::selectable(label, "d-switch", port);
    // The click target lies inside the host, so that it does not cover the cable's target.
    item.area(
        Rect::new(-REACH, if side == Side::Above { -6 } else { 6 - 2 * REACH }, 2 * REACH, 2 * REACH),
        4,
        "d-hit",
    );
    item.area(Rect::new(-9, -6, 18, 12), 3, "d-body");
    item.path((0, 0), glyph::SWITCH, "d-icon");
    item
}

/// Says in words what is broken, wherever there is room.
pub(super) fn draw_notes(canvas: &mut Canvas, plan: &Plan<'_>) {
    for rail in plan.rows.rails.iter().filter(|rail| !rail.network.label.note.is_empty()) {
        let Label { name, note, mark, .. } = &rail.network.label;
        let named = format!("{name}: {note}");
        match gap_between_partitions(plan).filter(|_| note.starts_with(CUT)) {
            Some(x) => tag::draw(canvas, &[&named, note, CUT], Mark::Bad, &[(x, rail.y)], 12),
            None => tag::draw(canvas, &[&named, note], *mark, &[(plan.size.0 / 2, rail.y)], 240),
        }
    }
    for place in plan.hosts.iter().filter(|_| plan.is_wired) {
        for side in [Side::Above, Side::Below] {
            draw_cable_note(canvas, plan, place, side);
        }
    }
}

fn gap_between_partitions(plan: &Plan<'_>) -> Option<i32> {
    let cluster = |group: &HostGroup| Some(group.boundary.as_ref()?.label.object);
    let is_split = |pair: &[HostGroup]| cluster(&pair[0]).is_some() && cluster(&pair[0]) == cluster(&pair[1]);
    let left = plan.scene.groups.windows(2).position(is_split)?;
    Some((plan.groups[left].right() + plan.groups[left + 1].x) / 2)
}

/// What is wrong with these cables, with its subject and without: `iSCSI unplugged`, `unplugged`.
pub(super) fn cable_fault_labels<'a>(
    plan: &Plan<'_>,
    cables: impl Iterator<Item = &'a Cable>,
) -> Option<[String; 2]> {
    let broken: Vec<&Cable> = cables.filter(|it| it.state == CableState::Broken).collect();
    let first = broken.first()?;
    let note =
        if broken.iter().all(|it| it.label.note == first.label.note) { &first.label.note } else { "broken" };
    let subject = match plan.rail(first.network).filter(|_| broken.len() == 1) {
        Some(rail) => plan.member_name(first).unwrap_or(&rail.network.label.name).to_owned(),
        None => counted(broken.len(), "cable"),
    };
    // The note alone would say that the host is unplugged, while its team goes on.
    let short = plan.member_name(first).map_or(note.to_owned(), |_| "NIC fault".to_owned());
    Some([format!("{subject} {note}"), short])
}

fn draw_cable_note(canvas: &mut Canvas, plan: &Plan<'_>, place: &HostPlace<'_>, side: Side) {
    let ports =
        || place.ports.iter().filter(|port| port.side == side && plan.member_name(port.cable).is_none());
    let (Some(left), Some(right)) = (ports().next(), ports().next_back()) else { return };
    let Some([full, note]) = cable_fault_labels(plan, ports().map(|port| port.cable)) else { return };
    let y = mark_of((0, edge(place, side)), side).1 + 4;
    let after = |text| (text, (right.x + REACH + 3, y));
    let before = |text| (text, (left.x - REACH - 3 - Font::Strong.width(text), y));
    // Without its subject, the note must stand right beside a broken cable.
    let is_broken = |port: &Port<'_>| port.cable.state == CableState::Broken;
    let short =
        [is_broken(right).then(|| after(note.as_str())), is_broken(left).then(|| before(note.as_str()))];
    let is_free = |(text, at): &(&str, Point)| {
        let bounds = Font::Strong.bounds(*at, text);
        // A note that reaches under or over another host seems to be about that one.
        let is_own = place.rect.x - OVERHANG <= bounds.x && bounds.right() <= place.rect.right() + OVERHANG;
        is_own && canvas.is_clear(bounds) && !canvas.has_wire(bounds)
    };
    let mut places = [after(&full), before(&full)].into_iter().chain(short.into_iter().flatten());
    if let Some((text, at)) = places.find(is_free) {
        let mut item = Item::decoration("d-cable-note");
        if let Some(port) = ports().find(|port| is_broken(port)) {
            item.id = format!("{NOTE_ON}{}", port.cable.label.object.key());
        }
        item.text(at, text, Font::Strong, ink(Mark::Bad));
        canvas.add(Depth::Front, item);
    }
}
