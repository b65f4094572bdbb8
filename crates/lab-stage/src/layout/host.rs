//! A host: its heading, its VMs, what the others believe of it, and its memory.

use lab_view::mark::Mark;

use super::canvas::{Canvas, Depth, note_font};
use super::plan::{HostPlace, Plan};
use super::{cables, glyph, memory, remarks, tile, vms};
use crate::drawing::{Font, Item, Rect};
use crate::scene::{Gauge, Host, Label, MemoryCopy};

/// A host with a heading and one row of VMs.
pub(super) const LOWEST: i32 = 66;
pub(super) const PAD: i32 = 9;
/// A host this wide has room for any state beside a short name.
pub(super) const WIDE: i32 = 190;
const HEADING: i32 = 28;
const TALL_HEADING: i32 = 44;
const GAUGE: i32 = 20;
/// A gauge this wide says what it measures.
const NAMED_GAUGE: i32 = 220;

/// A narrow host has its state under its name, unless it is low too and the words of the moment fit beside it.
pub(super) fn needs_tall_heading(place: &HostPlace<'_>) -> bool {
    let (label, rect) = (&place.host.label, place.rect);
    rect.width < WIDE && (rect.height >= 130 || heading_width(label) > rect.width)
}

fn heading_width(label: &Label) -> i32 {
    Font::Name.width(&label.name) + Font::Strong.width(&label.note) + 2 * PAD + glyph::VOTE + 28
}

/// The height that shows so many VMs on two lines each, above the pages of a migration.
pub(super) fn height_for(vm_count: i32, width: i32) -> i32 {
    let heading = if width < WIDE { TALL_HEADING } else { HEADING };
    heading + vms::height_for(vm_count, width - 2 * PAD) + 2 * memory::LOWEST + 6
}

/// The room under the heading.
pub(super) fn body(plan: &Plan<'_>, host: Rect) -> Rect {
    let heading = if plan.has_tall_headings { TALL_HEADING } else { HEADING };
    Rect::new(host.x + PAD, host.y + heading, host.width - 2 * PAD, host.height - heading - 6 - plan.bay)
}

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>, place: &HostPlace<'_>) {
    let (host, rect, room) = (place.host, place.rect, body(plan, place.rect));
    let mut item = Item::boxed(&host.label, "d-host", rect, 10).with_class("is-dark", !host.has_power);
    if let Some([trouble, _]) =
        cables::cable_fault_labels(plan, host.cables.iter()).filter(|_| place.ports.is_empty())
    {
        cables::draw_break(&mut item, (rect.width - 12, rect.height), 6);
        item.spoken = format!("{}, {trouble}", item.spoken);
    }
    if is_tile(plan, place) {
        tile::draw(&mut item, plan, place);
        return canvas.add(Depth::Machine, item);
    }
    let label = label_with_remark(plan, place);
    draw_heading(&mut item, plan, host, label.as_ref().unwrap_or(&host.label), rect.width);
    let copy = plan.scene.copy.as_ref().filter(|copy| [copy.from, copy.to].contains(&host.label.object));
    let pages = copy.and_then(|copy| Some((copy, pages_height(plan, copy)?)));
    let for_pages = pages.map_or(0, |(_, height)| height);
    let above_pages = Rect { height: room.height - for_pages, ..room };
    let spare = above_pages.height - vms::least_height(plan, host);
    // Above drives, a gauge that does not say "Memory" would be read as theirs.
    let shows_names = |height| vms::has_room_for_names(Rect { height, ..room }, host.vms.len());
    let would_crowd_vms = shows_names(room.height) && !shows_names(room.height - GAUGE);
    let wants_gauge = pages.is_none() && !would_crowd_vms && (plan.bay == 0 || room.width >= NAMED_GAUGE);
    let for_footer = draw_footer(&mut item, host, above_pages.moved((-rect.x, -rect.y)), spare, wants_gauge);
    canvas.add(Depth::Machine, item);
    vms::draw(canvas, plan, place, Rect { height: above_pages.height - for_footer, ..room });
    if let Some((copy, height)) = pages {
        memory::draw(canvas, copy, host.label.object, Rect { y: above_pages.bottom(), height, ..room });
    }
}

/// A tile has room for a remark where a small host with its VMs has none.
pub(super) fn is_tile(plan: &Plan<'_>, place: &HostPlace<'_>) -> bool {
    let room = body(plan, place.rect);
    room.width < vms::NARROWEST
        || room.height < vms::least_height(plan, place.host).max(vms::LOW_ROW)
        || is_too_low_for_remarks(plan, place) && label_with_remark(plan, place).is_none()
}

fn is_too_low_for_remarks(plan: &Plan<'_>, place: &HostPlace<'_>) -> bool {
    let room = body(plan, place.rect);
    remarks::height(place.host, room.width) > 0
        && (!plan.has_bands || plan.scene.guest_groups.is_empty())
        && room.height < vms::least_height(plan, place.host) + remarks::LOWEST
}

/// A low but wide host keeps its VMs, and has the line of a tile beside its name.
fn label_with_remark(plan: &Plan<'_>, place: &HostPlace<'_>) -> Option<Label> {
    let (mark, [note, _]) = is_too_low_for_remarks(plan, place).then(|| tile::line(plan, place))?;
    Some(Label { mark, note, ..place.host.label.clone() }).filter(|it| heading_width(it) <= place.rect.width)
}

/// The same on both hosts, so that their pages correspond. `None` if either has no room.
fn pages_height(plan: &Plan<'_>, copy: &MemoryCopy) -> Option<i32> {
    let spare = |host| {
        let place = plan.host(host).filter(|place| !is_tile(plan, place))?;
        let room = body(plan, place.rect);
        let for_remarks = remarks::height(place.host, room.width).min(remarks::LOWEST);
        Some(room.height - vms::least_height(plan, place.host).max(vms::LOW_ROW) - for_remarks)
    };
    let spare = spare(copy.from)?.min(spare(copy.to)?);
    // The VMs keep a second row, if that leaves the pages large enough to follow.
    (spare >= memory::LOWEST)
        .then(|| (spare - vms::LOW_ROW - vms::GAP).clamp(memory::LOWEST, memory::HIGHEST))
}

/// Draws the remarks, and the gauge if there is room for both. Returns their height.
fn draw_footer(item: &mut Item, host: &Host, room: Rect, spare: i32, wants_gauge: bool) -> i32 {
    let has_room = spare >= vms::LOW_ROW / 2 + remarks::height(host, room.width) + GAUGE;
    let gauge = host.memory.as_ref().filter(|_| wants_gauge && has_room);
    gauge.into_iter().for_each(|gauge| draw_gauge(item, gauge, room));
    let for_gauge = gauge.map_or(0, |_| GAUGE);
    for_gauge + remarks::draw(item, host, Rect { height: room.height - for_gauge, ..room }, spare - for_gauge)
}

pub(super) fn draw_empty_row(canvas: &mut Canvas, plan: &Plan<'_>) {
    const WORDS: &str = "No hosts yet";
    if plan.hosts.is_empty() {
        let (mut item, (x, y)) = (Item::decoration("d-empty"), plan.rows.hosts.centre());
        item.text((x - Font::Note.width(WORDS) / 2, y), WORDS, Font::Note, "");
        canvas.add(Depth::Machine, item);
    }
}

fn draw_heading(item: &mut Item, plan: &Plan<'_>, host: &Host, label: &Label, width: i32) {
    let right = width - PAD - host.vote.map_or(0, |_| glyph::VOTE);
    if let Some(vote) = host.vote {
        item.vote((width - PAD - 8, 15), vote);
    }
    let (mut x, mut y, mut end) = (PAD, 36, width - PAD);
    if !plan.has_tall_headings {
        let note = note_font(label.mark).width(&label.note).min(width / 2) + 24;
        (x, y, end) = (x + 10 + item.name((PAD + 2, 20), &label.name, right - PAD - note), 20, right);
    } else {
        item.name((PAD, 20), &label.name, right - PAD);
    }
    if label.mark != Mark::Ok {
        item.mark((x, y - 10), label.mark);
        x += 15;
    }
    x += item.note((x, y), label, end - x) + 6;
    if let Some(site) = host.site.as_ref().filter(|_| !plan.is_wired) {
        item.text((x, y), Font::Note.fit(&format!("· {site}"), end - x), Font::Note, "");
    }
}

/// Along the bottom of the room.
fn draw_gauge(item: &mut Item, gauge: &Gauge, room: Rect) {
    // The words keep to the left, out of the way of traffic.
    let words = if room.width >= NAMED_GAUGE {
        format!("Memory: {}", gauge.words)
    } else {
        Font::Note.fit(&gauge.words, room.width)
    };
    let left = item.text((room.x, room.bottom() - 4), words, Font::Note, "") + 8;
    let bar = Rect::new(room.x + left, room.bottom() - 11, room.width - left, 6);
    if bar.width >= 12 {
        item.area(bar, 3, "gauge-free");
        item.area(
            Rect { width: bar.width * gauge.used_percent.min(100) as i32 / 100, ..bar },
            3,
            "gauge-used",
        );
    }
}
