//! An outline around the hosts of each rack.

use super::bay_of;
use crate::drawing::{Font, Item, Rect};
use crate::layout::canvas::{Canvas, Depth};
use crate::layout::plan::{HostPlace, Plan};
use crate::layout::{boundary, host};
use crate::scene::spaces::Storage;

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>, storage: &Storage) {
    let rack_of = |place: &HostPlace<'_>| bay_of(storage, place)?.rack.as_deref();
    let is_beside = |a: &HostPlace<'_>, b: &HostPlace<'_>| {
        rack_of(a) == rack_of(b) && a.rect.y == b.rect.y && boundary::is_beside_in_site(plan, a, b)
    };
    for hosts in plan.hosts.chunk_by(is_beside) {
        let Some(rack) = rack_of(&hosts[0]) else { continue };
        let title =
            if rack.to_ascii_lowercase().contains("rack") { rack.to_owned() } else { format!("Rack {rack}") };
        if plan.is_wired && hosts[0].host.site.is_none() {
            boundary::draw_domain(canvas, hosts, title, rack);
        } else {
            draw_tight(canvas, plan, hosts, [&title, rack]);
        }
    }
}

/// With no room above the hosts, the title goes into the first heading that has room for it.
fn draw_tight(canvas: &mut Canvas, plan: &Plan<'_>, hosts: &[HostPlace<'_>], titles: [&str; 2]) {
    let (first, last) = (hosts[0].rect, hosts[hosts.len() - 1].rect);
    let mut item = Item::decoration("d-site");
    item.area(Rect { width: last.right() - first.x, ..first }.grown(2, 3), 12, "d-body");
    let mut tries = titles.into_iter().flat_map(|title| hosts.iter().map(move |place| (title, place)));
    let found = tries.find_map(|(title, place)| {
        let (host, (indent, baseline)) =
            (place.rect, if host::is_tile(plan, place) { (20, 15) } else { (30, 20) });
        let at = (host.right() - indent - Font::Note.width(title), host.y + baseline);
        let bounds = Font::Note.bounds(at, title).grown(2, 0);
        (host.contains(bounds) && canvas.is_clear_inside(bounds, host)).then_some((at, title))
    });
    if let Some((at, title)) = found {
        item.text(at, title, Font::Note, "");
    }
    canvas.add(Depth::Band, item);
}
