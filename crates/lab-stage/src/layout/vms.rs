//! The VMs in a host: on two lines each if all fit, else on one, and the rest as a count.

use lab_units::OrderBy;
use lab_view::mark::Mark;

use super::canvas::{Canvas, Depth, ink, note_font};
use super::plan::{HostPlace, PILL, Plan};
use super::{glyph, host, rest};
use crate::drawing::{Font, Item, Rect};
use crate::scene::{Host, Label, Presence, Stop, Vm};

pub(super) const LOW_ROW: i32 = 24;
pub(super) const TALL_ROW: i32 = 38;
pub(super) const GAP: i32 = 6;
pub(super) const NARROWEST: i32 = 64;
const NARROWEST_WITH_NOTE: i32 = 104;
/// A room is divided into columns as soon as each is this wide.
const AMPLE: i32 = 170;
/// For `+12` beside a VM.
const SHORT_COUNT: i32 = 30;
const LENT_TO_ICON: i32 = 14;
/// A band's pill, and the gaps around the band.
const AROUND_BAND: i32 = PILL + 11;
/// Room that bands leave for other VMs and for remarks.
const BESIDE_BANDS: i32 = LOW_ROW + 8;

pub(super) fn has_room_for_bands(plan: &Plan<'_>, host: Rect) -> bool {
    let body = host::body(plan, host);
    body.width >= 130
        && body.height >= plan.scene.guest_groups.len() as i32 * (AROUND_BAND + LOW_ROW) + BESIDE_BANDS
}

/// The row of a guest group's VMs in a host.
pub(super) fn band(plan: &Plan<'_>, host: Rect, index: usize) -> Rect {
    let body = host::body(plan, host);
    let is_roomy =
        body.height >= plan.scene.guest_groups.len() as i32 * (AROUND_BAND + TALL_ROW) + 2 * BESIDE_BANDS;
    let height = if is_roomy { TALL_ROW } else { LOW_ROW };
    Rect { y: body.y + PILL + 3 + index as i32 * (AROUND_BAND + height), height, ..body }
}

fn band_count(plan: &Plan<'_>) -> usize {
    if plan.has_bands { plan.scene.guest_groups.len() } else { 0 }
}

fn bands_height(plan: &Plan<'_>) -> i32 {
    let row = plan.hosts.first().map_or(0, |first| band(plan, first.rect, 0).height);
    band_count(plan) as i32 * (AROUND_BAND + row)
}

/// The height of so many VMs on two lines each.
pub(super) fn height_for(count: i32, width: i32) -> i32 {
    let columns = ((width + GAP) / (NARROWEST_WITH_NOTE + GAP)).max(1);
    (count + columns - 1) / columns * (TALL_ROW + GAP)
}

/// Whether each of so many VMs gets a slot that is wide enough for a usual name.
pub(super) fn has_room_for_names(room: Rect, count: usize) -> bool {
    vm_slots(room, LOW_ROW, (room.width + GAP) / (NARROWEST_WITH_NOTE + GAP)).len() >= count
}

/// What the other parts of a host leave to its VMs.
pub(super) fn least_height(plan: &Plan<'_>, host: &Host) -> i32 {
    let in_bands = host.vms.iter().filter(|vm| plan.has_bands && vm.guest_group.is_some()).count();
    bands_height(plan) + if host.vms.len().max(host.counts.all as usize) > in_bands { LOW_ROW } else { 0 }
}

/// Draws the VMs from the top of the area.
pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>, place: &HostPlace<'_>, room: Rect) {
    let (host, mut shown) = (place.host, Vec::new());
    for at in 0..band_count(plan) {
        let members: Vec<&Vm> = host.vms.iter().filter(|vm| vm.guest_group == Some(at)).collect();
        let row = band(plan, place.rect, at);
        let columns = (members.len() as i32).min((row.width + GAP) / (NARROWEST + GAP));
        shown.extend(assign_slots(members, &vm_slots(row, row.height, columns)));
    }
    let rest = Rect { y: room.y + bands_height(plan), height: room.height - bands_height(plan), ..room };
    let others: Vec<&Vm> = host.vms.iter().filter(|vm| !plan.has_bands || vm.guest_group.is_none()).collect();
    let unnamed = host.counts.all as usize - resident_count(host.vms.iter()).min(host.counts.all as usize);
    let left_out = host.vms.len() - others.len() - shown.len() + unnamed;
    let (mut slots, mut tally) = arrange_slots(rest, others.len(), left_out > 0);
    // The icon of a DVD would leave no room for the name.
    if slots.len() == 1
        && slots[0].width < NARROWEST + glyph::VOTE
        && others[0].has_dvd
        && let Some(beside) = tally.as_mut().filter(|it| it.y == slots[0].y)
    {
        slots[0].width += LENT_TO_ICON;
        *beside = Rect { x: beside.x + LENT_TO_ICON, width: beside.width - LENT_TO_ICON, ..*beside };
    }
    if let Some(only) =
        tally.filter(|_| slots.is_empty() && others.first().is_some_and(|vm| needs_own_chip(plan, vm)))
    {
        slots.push(Rect { width: only.width - SHORT_COUNT, ..only });
        tally = Some(Rect { x: only.right() - SHORT_COUNT, width: SHORT_COUNT, ..only });
    }
    shown.extend(assign_slots(others, &slots));
    for (vm, slot) in &shown {
        canvas.slots.insert((host.label.object, vm.label.object), *slot);
        canvas.add(Depth::Vm, draw_vm(vm, *slot));
    }
    if let Some(slot) = tally {
        canvas.add(Depth::Front, draw_overflow_count(host, &shown, slot));
    }
}

/// Whether the VM is unhealthy, migrating, or at the end of a path. Such a VM is never replaced by a count.
fn needs_own_chip(plan: &Plan<'_>, vm: &Vm) -> bool {
    let is_it = |stop: &Stop| matches!(stop, Stop::Vm { vm: object, .. } if *object == vm.label.object);
    !matches!(vm.label.mark, Mark::Ok | Mark::Off)
        || plan.scene.flows.iter().flat_map(|flow| &flow.stops).any(is_it)
}

fn resident_count<'a>(vms: impl Iterator<Item = &'a Vm>) -> usize {
    vms.filter(|vm| vm.presence != Presence::Expected).count()
}

/// The most important VMs get the slots, in a fixed order, so that selecting one does not move it.
fn assign_slots<'a>(mut vms: Vec<&'a Vm>, slots: &[Rect]) -> Vec<(&'a Vm, Rect)> {
    vms.truncate(slots.len());
    vms.order_by(|vm| (vm.presence == Presence::Expected, vm.label.object));
    vms.into_iter().zip(slots.iter().copied()).collect()
}

/// Rows of this height. A wide room has more columns than were asked for.
fn vm_slots(room: Rect, height: i32, columns: i32) -> Vec<Rect> {
    let columns = columns.max((room.width + GAP) / (AMPLE + GAP)).max(1);
    let (width, rows) = ((room.width + GAP) / columns - GAP, ((room.height + GAP) / (height + GAP)).max(0));
    let slot = |at: i32| {
        Rect::new(
            room.x + at % columns * (width + GAP),
            room.y + at / columns * (height + GAP),
            width,
            height,
        )
    };
    (0..rows * columns).map(slot).collect()
}

/// The roomiest slots that hold all, and a slot for the count of the rest if there is a rest.
fn arrange_slots(room: Rect, count: usize, has_more: bool) -> (Vec<Rect>, Option<Rect>) {
    let columns = |narrowest: i32| ((room.width + GAP) / (narrowest + GAP)).max(1);
    let shapes = [(TALL_ROW, NARROWEST_WITH_NOTE), (LOW_ROW, NARROWEST)];
    let mut tries = shapes
        .into_iter()
        .flat_map(|(height, it)| (1..=columns(it)).map(move |at| vm_slots(room, height, at)));
    let needed = count + usize::from(has_more);
    let mut slots =
        tries.find(|it| it.len() >= needed).unwrap_or_else(|| vm_slots(room, LOW_ROW, columns(NARROWEST)));
    slots.truncate(needed);
    let tally = if has_more || slots.len() < count { slots.pop() } else { None };
    (slots, tally)
}

fn draw_vm(vm: &Vm, slot: Rect) -> Item {
    let mut item =
        Item::boxed(&vm.label, "d-chip", slot, 6).with_class("glides", vm.presence == Presence::Glides);
    let mut badge = (slot.width - 13, slot.height.min(26) / 2);
    if let Some(vote) = vm.vote {
        item.vote(badge, vote);
        badge.0 -= glyph::VOTE;
    }
    if vm.has_dvd {
        item.path(badge, glyph::DVD, "d-icon");
        badge.0 -= glyph::VOTE;
    }
    if let Some((name, mark)) = &vm.service {
        let width = Font::Strong.width(name) + 24;
        let x = badge.0 + 8 - width;
        if x >= Font::Name.width(&vm.label.name) + 26 {
            item.area(Rect::new(x, 3, width, 17), 4, "d-service");
            item.mark((x + 4, 5), *mark);
            item.text((x + 19, 16), name, Font::Strong, "ink-full");
            badge.0 -= width + 4;
        }
    }
    write_label(&mut item, &vm.label, slot, badge.0 + 8);
    if vm.presence == Presence::Expected {
        item.prefixed("expected").with_class("is-expected", true)
    } else {
        item
    }
}

/// The mark, name and note of a VM or disk. Its badges begin at `right`.
pub(super) fn write_label(item: &mut Item, label: &Label, slot: Rect, right: i32) {
    let indent = if slot.width < 90 { 18 } else { 22 };
    item.mark(((indent - 11) / 2, 6), label.mark);
    let end = indent + item.name((indent, 16), &label.name, right + 2 - indent);
    let note = note_font(label.mark).width(&label.note);
    if slot.height >= TALL_ROW {
        let left = if note <= slot.width - 27 { 22 } else { 7 };
        item.note((left, 31), label, slot.width - left - 5);
    } else if end + 10 + note <= right {
        item.note((right - 2 - note, 16), label, note);
    }
}

/// Stands for the VMs without a slot.
fn draw_overflow_count(host: &Host, shown: &[(&Vm, Rect)], slot: Rect) -> Item {
    let drawn = |mark| resident_count(shown.iter().map(|it| it.0).filter(|vm| vm.label.mark == mark)) as u32;
    let rest = host.counts.all.saturating_sub(resident_count(shown.iter().map(|it| it.0)) as u32);
    let (down, moving) = (
        host.counts.down.saturating_sub(drawn(Mark::Bad)),
        host.counts.moving.saturating_sub(drawn(Mark::Moving)),
    );
    let all = if shown.is_empty() { lab_text::counted(rest as usize, "VM") } else { format!("{rest} more") };
    let (mark, news) = match (down, moving) {
        (0, 0) => (Mark::Ok, all.clone()),
        (0, _) => (Mark::Moving, format!("{moving} moving")),
        _ => (Mark::Bad, format!("{down} down")),
    };
    let whole = Some(format!("{all}, {news}"))
        .filter(|it| mark != Mark::Ok && Font::Strong.width(it) <= slot.width - 4);
    let news = match mark {
        _ if slot.width == SHORT_COUNT => format!("+{rest}"),
        // Beside a VM that is down, "1 down" would read as the total.
        Mark::Bad if drawn(Mark::Bad) > 0 => format!("+{news}"),
        _ => news,
    };
    if rest == 0 {
        return Item::decoration("d-rest");
    }
    let present = host.vms.iter().filter(|vm| vm.presence != Presence::Expected);
    let labels: Vec<&Label> = present.map(|vm| &vm.label).collect();
    let is_shown = |label: &Label| shown.iter().any(|(vm, _)| vm.label.object == label.object);
    let (mut item, font) = (rest::item(&host.label, &labels, &is_shown, slot), note_font(mark));
    item.text((slot.x + 4, slot.y + 16), font.fit(&whole.unwrap_or(news), slot.width - 4), font, ink(mark));
    item
}
