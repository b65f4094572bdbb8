//! What holds machines together: a cluster or partition with its count of votes, a site, and a group of guests.

use lab_units::OrderBy;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use super::canvas::{Canvas, Depth, ink};
use super::plan::{EDGE, GROUP_PAD, HostPlace, PILL, Plan, Side, spread};
use super::vms;
use crate::drawing::{Font, Item, Rect};
use crate::scene::Boundary;

const VOTE_PITCH: i32 = 12;
const GAP: i32 = 8;
const NARROWEST_PILL: i32 = 84;

pub(super) fn draw(canvas: &mut Canvas, plan: &Plan<'_>) {
    let cables = cables_above(plan);
    for (at, group) in plan.scene.groups.iter().enumerate() {
        if let Some(boundary) = group.boundary.as_ref().filter(|_| plan.stretched != Some(at)) {
            draw_cluster(canvas, plan, boundary, outline(plan, at), &cables);
        }
    }
    if plan.is_wired {
        plan.hosts.chunk_by(|a, b| is_beside_in_site(plan, a, b)).for_each(|hosts| draw_site(canvas, hosts));
    }
    if plan.has_bands { draw_bands(canvas, plan) } else { draw_guest_pills(canvas, plan) }
}

/// The room that the pill of a cluster leaves to the cables of its hosts.
pub(super) fn cables_above(plan: &Plan<'_>) -> Vec<Rect> {
    let ports = plan.hosts.iter().flat_map(|place| &place.ports).filter(|port| port.side == Side::Above);
    // The cables of a team have a sleeve.
    let clearance = if plan.scene.converged.is_some() { 9 } else { 6 };
    ports.map(|port| Rect::around((port.x, 0), clearance)).collect()
}

/// The boundary of the group with this index.
pub(super) fn outline(plan: &Plan<'_>, group: usize) -> Rect {
    let (Rect { x, width, .. }, row) = (plan.groups[group], plan.rows.boundaries);
    if plan.groups.len() == 1 {
        Rect { x: EDGE, width: plan.size.0 - 2 * EDGE, ..row }
    } else {
        Rect { x, width, ..row }.grown(GROUP_PAD, 0)
    }
}

pub(super) fn draw_cluster(
    canvas: &mut Canvas,
    plan: &Plan<'_>,
    boundary: &Boundary,
    rect: Rect,
    cables: &[Rect],
) {
    let mut outline = Item::decoration("d-boundary").with_class(boundary.label.mark.class(), true);
    outline.area(rect, 14, "d-body");
    canvas.add(Depth::Boundary, outline);
    // The sides of a split have one name, and are told apart by their counts.
    let needs_name = plan.groups.len() == 1 || !plan.scene.guest_groups.is_empty();
    let room = Rect { y: rect.y - PILL / 2, height: PILL, ..rect };
    canvas.add(Depth::Front, draw_pill(boundary, needs_name, room, cables));
}

pub(super) fn is_beside_in_site(plan: &Plan<'_>, a: &HostPlace<'_>, b: &HostPlace<'_>) -> bool {
    a.host.site == b.host.site
        && plan.groups.iter().any(|group| group.contains(a.rect) && group.contains(b.rect))
}

fn draw_site(canvas: &mut Canvas, hosts: &[HostPlace<'_>]) {
    if let Some(site) = hosts.first().and_then(|first| first.host.site.as_ref()) {
        draw_domain(canvas, hosts, format!("Site {site}"), site);
    }
}

/// An outline around the hosts of a site or rack. Its name stands in for a title that is too long.
pub(super) fn draw_domain(canvas: &mut Canvas, hosts: &[HostPlace<'_>], title: String, name: &str) {
    let ([first, ..], [.., last]) = (hosts, hosts) else { return };
    let (left, top) = (first.rect.x, first.rect.y);
    let mut item = Item::decoration("d-site");
    item.area(
        Rect::between((left - 4, top - 21), (last.rect.right() + 4, last.rect.bottom() + 4)),
        12,
        "d-body",
    );
    let cable = first.ports.first().map_or(first.rect.right(), |port| port.x);
    let room = cable - left - 16;
    let title = if Font::Strong.width(&title) <= room { title } else { Font::Strong.fit_name(name, room) };
    item.text((left + 4, top - 6), title, Font::Strong, "");
    canvas.add(Depth::Boundary, item);
}

fn draw_bands(canvas: &mut Canvas, plan: &Plan<'_>) {
    for (at, group) in plan.scene.guest_groups.iter().enumerate() {
        let has_member = |place: &HostPlace<'_>| place.host.vms.iter().any(|vm| vm.guest_group == Some(at));
        let from = plan.hosts.iter().position(has_member).unwrap_or(0);
        let hosts =
            plan.hosts.get(from..=plan.hosts.iter().rposition(has_member).unwrap_or(0)).unwrap_or_default();
        let ([first, others @ ..], [.., last]) = (hosts, hosts) else { continue };
        let row = vms::band(plan, first.rect, at);
        let mut outline = Item::decoration("d-band").with_class(group.boundary.label.mark.class(), true);
        let corner = (last.rect.right() - 4, row.bottom() + 4);
        outline.area(Rect::between((first.rect.x + 4, row.y - 4 - PILL / 2), corner), 9, "d-body");
        if let Some(second) = others.first() {
            let title = band_title(&group.boundary, row.width - 2);
            outline.text((row.x + second.rect.x - first.rect.x + 2, row.y - 3), title, Font::Note, "");
        }
        canvas.add(Depth::Band, outline);
        let mut pill =
            draw_pill(&group.boundary, true, Rect { y: row.y - PILL - 3, height: PILL, ..row }, &[]);
        pill.origin.0 = row.x;
        canvas.add(Depth::Front, pill);
    }
}

/// Says what kind of group a band is, for which its pill has no room.
fn band_title(boundary: &Boundary, room: i32) -> String {
    let kind =
        if matches!(boundary.label.object, ObjectRef::Cluster(_)) { "guest cluster" } else { "service" };
    let named = format!("{kind} {}", boundary.label.name);
    if Font::Note.width(&named) <= room { named } else { kind.to_owned() }
}

/// Without bands, guest groups keep their counts in a row of their own. Those in trouble come first.
fn draw_guest_pills(canvas: &mut Canvas, plan: &Plan<'_>) {
    let mut groups: Vec<&Boundary> = plan.scene.guest_groups.iter().map(|group| &group.boundary).collect();
    groups.order_by(|group| group.label.mark == Mark::Ok);
    groups.truncate((plan.rows.guests.width / (2 * NARROWEST_PILL)).max(1) as usize);
    for (group, room) in groups.iter().zip(spread(plan.rows.guests, groups.len(), i32::MAX)) {
        canvas.add(Depth::Front, draw_pill(group, true, room, &[]));
    }
}

/// What a pill shows after its mark.
#[derive(Clone, Copy)]
struct Wording<'a> {
    name: &'a str,
    votes: usize,
    note: &'a str,
    verdict: &'a str,
}

#[derive(Clone, Copy)]
enum Part {
    Mark,
    Name,
    Votes,
    Note,
    Verdict,
}

impl<'a> Wording<'a> {
    /// The pieces from left to right, with their widths.
    fn pieces(self) -> Vec<(Part, &'a str, i32)> {
        let mut all = vec![
            (Part::Mark, "", 10),
            (Part::Name, self.name, Font::Name.width(self.name)),
            (Part::Votes, "", self.votes as i32 * VOTE_PITCH),
            (Part::Note, self.note, Font::Strong.width(self.note)),
            (Part::Verdict, self.verdict, Font::Strong.width(self.verdict)),
        ];
        all.retain(|piece| piece.2 > 0);
        all
    }

    fn width(self) -> i32 {
        GAP + self.pieces().iter().map(|piece| piece.2 + GAP - 1).sum::<i32>() + 4
    }
}

/// From the fullest to the shortest. The count and the verdict stay longest.
fn label_variants(boundary: &Boundary, needs_name: bool) -> [Wording<'_>; 8] {
    let Boundary { label, short_note, verdict, votes } = boundary;
    let votes = if votes.len() <= 9 { votes.len() } else { 0 };
    let full = Wording { name: &label.name, votes, note: &label.note, verdict };
    let least = Wording {
        name: if short_note.is_empty() { full.name } else { "" },
        votes: 0,
        note: short_note,
        verdict,
    };
    let long = Wording { name: if needs_name { full.name } else { least.name }, votes: 0, ..full };
    let count = label.note.split(", ").next().filter(|it| it.starts_with(short_note)).unwrap_or(short_note);
    // A count says more than a verdict, unless quorum is lost.
    let verdict = if label.mark == Mark::Bad { full.verdict } else { "" };
    [
        full,
        Wording { votes: 0, ..full },
        long,
        Wording { note: count, ..long },
        Wording { note: count, verdict, ..long },
        Wording { note: short_note, verdict, ..long },
        least,
        Wording { verdict: "", ..least },
    ]
}

/// The place of this width nearest to the middle of the room that avoids the cables.
fn place_between(room: Rect, width: i32, cables: &[Rect]) -> Option<Rect> {
    let places = (room.x..=room.right() - width).map(|x| Rect { x, width, ..room });
    let is_free = |place: &Rect| cables.iter().all(|it| it.right() <= place.x || place.right() <= it.x);
    places.filter(is_free).min_by_key(|place| (place.centre().0 - room.centre().0).abs())
}

/// A pill is one piece. It lies between two cables if that leaves out nothing important, and otherwise in front of them.
fn draw_pill(boundary: &Boundary, needs_name: bool, room: Rect, cables: &[Rect]) -> Item {
    let (all, mark) = (label_variants(boundary, needs_name), boundary.label.mark);
    let says_enough = |it: &&Wording<'_>| {
        (!needs_name || !it.name.is_empty())
            && (mark == Mark::Ok || (it.note, it.verdict) == (all[0].note, all[0].verdict))
    };
    let placed = |wording: &Wording<'_>, cables: &[Rect]| place_between(room, wording.width(), cables);
    let (wording, place) = (all.iter().filter(says_enough).find_map(|it| Some((*it, placed(it, cables)?))))
        .or_else(|| all.iter().find_map(|it| Some((*it, placed(it, &[])?))))
        .unwrap_or((all[7], room));
    let (mut item, mut x) = (Item::boxed(&boundary.label, "d-pill", place, PILL / 2), GAP);
    for (part, text, width) in wording.pieces() {
        let (at, room) = ((x, 16), place.width - 5 - x);
        match part {
            Part::Mark => item.mark((x, 6), mark),
            Part::Name => _ = item.name(at, text, room),
            Part::Votes => (0..)
                .zip(&boundary.votes)
                .for_each(|(index, vote)| item.small_vote((x + 6 + index * VOTE_PITCH, PILL / 2), *vote)),
            Part::Note => _ = item.text(at, Font::Strong.fit(text, room), Font::Strong, "ink-full"),
            Part::Verdict => _ = item.text(at, text, Font::Strong, ink(mark)),
        }
        x += width + GAP - 1;
    }
    item
}
