//! The symbols for teams and VLANs, and their entries in the key.

use crate::drawing::{Item, Point, Rect};

/// Two links of a chain, upright.
const CHAIN: &str = "M-2.5-1.5v-2a2.5 2.5 0 0 1 5 0v2M-2.5 1.5v2a2.5 2.5 0 0 0 5 0v-2M0-2.5v5";
const BAR: &str = "M-3 0h6";
pub(super) const NO_ENTRY_RADIUS: i32 = 6;

/// The jacket around the strands of a bundle.
pub(super) fn draw_sleeve(item: &mut Item, rect: Rect) {
    item.area(rect, 5, "d-body");
    item.area(rect.grown(-1, -1), 4, "gauge-free");
}

pub(super) fn draw_chain(item: &mut Item, at: Point) {
    item.area(Rect::around(at, 6).grown(0, 3), 6, "d-body");
    item.path(at, CHAIN, "d-icon");
}

pub(super) fn draw_no_entry(item: &mut Item, at: Point) {
    item.area(Rect::around(at, NO_ENTRY_RADIUS), NO_ENTRY_RADIUS, "d-break");
    item.path(at, BAR, "sign-missing");
}

pub(super) fn key() -> Vec<(Item, &'static str)> {
    let [mut team, mut link, mut subnet, mut dropped] = ["d-key"; 4].map(Item::decoration);
    draw_sleeve(&mut team, Rect::new(-8, -7, 16, 14));
    team.path((0, 0), "M-3-11v22M3-11v22", "d-line");
    link.path((0, 0), "M-11-9h22M-11 9h22", "d-line");
    draw_chain(&mut link, (0, 0));
    subnet.area(Rect::new(-10, -7, 20, 10), 4, "d-body");
    subnet.path((0, 0), "M-11 7h22", "d-line");
    draw_no_entry(&mut dropped, (0, 0));
    vec![
        (team, "A team; select it to see its members"),
        (link, "A link between physical switches"),
        (subnet, "A subnet on these switches, and its VLAN"),
        (dropped, "A switch port that drops a VLAN"),
    ]
}
