//! Copies on their way over a network. Each stretch is drawn once, because two rows of dots would blur into a line.

use lab_units::OrderBy;
use lab_view::object::ObjectRef;

use crate::drawing::{Item, Point};
use crate::layout::canvas::{Canvas, Depth};
use crate::layout::plan::{Plan, Side};
use crate::layout::tag;
use crate::scene::spaces::Repair;

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>, Repair { label, from, to }: &Repair) {
    let Some(rail) = plan.rail(label.object).map(|rail| rail.y) else { return };
    let ends = |hosts: &[ObjectRef]| -> Vec<Point> {
        hosts.iter().filter_map(|host| repair_endpoint(plan, *host, label.object)).collect()
    };
    let (sources, mut targets) = (ends(from), ends(to));
    targets.order_by(|(x, y)| (*x, -(y - rail).abs()));
    targets.dedup_by_key(|(x, _)| *x);
    let Some(&(middle, _)) = targets.get(targets.len() / 2) else { return };
    let (left, right) = sources
        .iter()
        .chain(&targets)
        .fold((middle, middle), |(left, right), (x, _)| (left.min(*x), right.max(*x)));
    let mut data =
        format!("M{} {rail}H{middle}M{right} {rail}H{middle}", left.max(plan.names_end).min(middle));
    data.extend(targets.iter().map(|(x, y)| format!("M{x} {rail}V{y}")));
    let senders = sources.iter().filter(|source| plan.is_wired && !targets.contains(source));
    data.extend(senders.map(|(x, y)| format!("M{x} {y}V{rail}")));
    targets.iter().for_each(|target| canvas.add_wire(*target, (target.0, rail), 14));

    let mut item = Item::decoration("d-flow").prefixed("repair").with_class("net-migration", true);
    item.spoken.clone_from(&label.spoken);
    item.path((0, 0), data.clone(), "d-glow");
    item.path((0, 0), data, "d-packets");
    canvas.add(Depth::Flow, item);
    let captions = [&label.note, label.note.split(", ").next().unwrap_or_default(), &label.name];
    // Above the line, the caption leaves the traffic in sight.
    let y = if plan.is_wired && rail > plan.rows.hosts.y { plan.rows.hosts.bottom() + 15 } else { rail };
    tag::draw(canvas, &captions, label.mark, &[(middle, y)], 300);
}

/// A host's port, or the gap beside a tile, which leads past all the others.
fn repair_endpoint(plan: &Plan<'_>, host: ObjectRef, network: ObjectRef) -> Option<Point> {
    let place = plan.host(host)?;
    if !plan.is_wired {
        return Some((place.rect.right() + 3, place.rect.bottom() - plan.bay / 2));
    }
    let port = place.ports.iter().find(|port| port.cable.network == network)?;
    Some((port.x, if port.side == Side::Above { place.rect.y } else { place.rect.bottom() }))
}
