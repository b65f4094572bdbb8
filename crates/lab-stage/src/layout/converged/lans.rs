//! The link between physical switches, and the row above them that names their subnets.

use lab_view::mark::Mark;

use super::{symbols, trunks};
use crate::drawing::{Item, Rect};
use crate::layout::canvas::{Canvas, Depth, ink, note_font};
use crate::layout::plan::{EDGE, Plan, Rail, Side};
use crate::layout::{cables, cards};
use crate::scene::converged::{Converged, Lan, Subnet};

const TITLE: &str = "Subnets:";
const CHIP: i32 = 16;
const BASELINE: i32 = 12;
const RADIUS: i32 = 5;
const PAD: i32 = 4;
/// From the cable of a card to the nearest of a host.
const APART: i32 = 24;

/// Linked switches are joined at their right ends.
pub(super) fn link_x(plan: &Plan<'_>) -> i32 {
    plan.size.0 - EDGE - 1
}

pub(super) fn draw_links(canvas: &mut Canvas, plan: &Plan<'_>, lan: &Lan) {
    let rails: Vec<Rail<'_>> = lan.switches.iter().filter_map(|switch| plan.rail(*switch)).collect();
    for pair in rails.windows(2) {
        let (x, [upper, lower]) = (link_x(plan), [0, 1].map(|at| &pair[at].network.label));
        let is_dead = upper.mark == Mark::Bad || lower.mark == Mark::Bad;
        let mut item = Item::decoration("d-switch").prefixed("link").with_class(cables::hue(pair[0]), true);
        item.spoken = format!("{} is linked to {}", upper.name, lower.name);
        item.line((x, pair[0].y), (x, pair[1].y), "d-line");
        symbols::draw_chain(&mut item, (x, (pair[0].y + pair[1].y) / 2));
        canvas.add_wire((x, pair[0].y), (x, pair[1].y), 8);
        canvas.add(Depth::Front, item.with_class(if is_dead { "is-dead" } else { Mark::Ok.class() }, true));
    }
    extend_cards(canvas, plan, lan, &rails);
}

/// As near to the card's middle as the strands allow: in line with one, it would seem to join that to every switch.
/// `None` without teams.
pub(super) fn card_tap(plan: &Plan<'_>, all: &Converged, card: Rect) -> Option<i32> {
    all.bundles.first()?;
    let ports = plan.hosts.iter().flat_map(|place| &place.ports).filter(|port| port.side == Side::Above);
    let taken: Vec<i32> =
        ports.map(|port| port.x).chain(trunks::of(plan, all).iter().map(|it| it.foot.0)).collect();
    let room = |x: i32| taken.iter().map(|other| (other - x).abs()).fold(APART, i32::min);
    ((card.x + 12).max(plan.names_end)..card.right() - 12)
        .min_by_key(|x| (-room(*x), (x - card.centre().0).abs()))
}

/// Users and witnesses reach all linked switches, so that they outlast any one of them.
fn extend_cards(canvas: &mut Canvas, plan: &Plan<'_>, lan: &Lan, rails: &[Rail<'_>]) {
    for card in cards::chosen(plan.scene, plan.rows.cards) {
        let object = card.label().object;
        let own = card.network().filter(|network| lan.switches.contains(network));
        let Some((own, place)) = own.zip(canvas.slots.get(&(object, object)).copied()) else { continue };
        for rail in rails.iter().filter(|rail| rail.network.label.object != own) {
            cables::draw_link(canvas, &cards::way_out(plan, object, place, *rail), *rail, card.is_lost());
        }
    }
}

/// All subnets in the fullest wording that fits, or else as many as fit, those in trouble first.
///
/// They share one titled strip. A name of its own beside a cable would seem to label it.
pub(super) fn draw_subnets(canvas: &mut Canvas, plan: &Plan<'_>, lan: &Lan) {
    let Some(rail) = plan.rail(lan.switches[0]).filter(|_| !lan.subnets.is_empty()) else { return };
    let (troubled, well): (Vec<&Subnet>, _) = lan.subnets.iter().partition(|it| it.label.mark != Mark::Ok);
    let (subnets, count) = ([troubled, well].concat(), lan.subnets.len());
    let mut tries = [(0, count), (1, count)].into_iter().chain((0..=count).rev().map(|shown| (2, shown)));
    let found = tries.find_map(|(form, shown)| {
        let named = subnets[..shown].iter().map(|it| (it.wordings[form].clone(), it.label.mark));
        let texts: Vec<_> =
            named.chain((shown < count).then(|| (format!("{} more", count - shown), Mark::Ok))).collect();
        Some((place_strip(canvas, plan, &texts, rail.caption_y)?, texts, shown))
    });
    let Some((strip, texts, shown)) = found else { return };
    let mut left = draw_strip(canvas, strip);
    for (at, (text, mark)) in texts.into_iter().enumerate() {
        let (label, place) = (&subnets[at].label, Rect::new(left, strip.y, chip_width(&text, mark), CHIP));
        left = place.right() + PAD;
        let mut item = Item::boxed(label, "d-chip", place, RADIUS);
        item.text((PAD, BASELINE), text, note_font(mark), ink(mark));
        if at == shown {
            item.spoken =
                subnets[shown..].iter().map(|it| it.label.spoken.as_str()).collect::<Vec<_>>().join("; ");
        }
        canvas.add(
            Depth::Front,
            if lan.switches.contains(&label.object) { item.prefixed("subnet") } else { item },
        );
    }
}

fn chip_width(text: &str, mark: Mark) -> i32 {
    note_font(mark).width(text) + 2 * PAD
}

fn place_strip(canvas: &Canvas, plan: &Plan<'_>, texts: &[(String, Mark)], y: i32) -> Option<Rect> {
    let chips: i32 = texts.iter().map(|(text, mark)| chip_width(text, *mark) + PAD).sum();
    let width = chip_width(TITLE, Mark::Ok) + chips - PAD;
    let mut tries =
        (EDGE + PAD..=plan.size.0 - EDGE - width).step_by(2).map(|x| Rect::new(x, y, width, CHIP));
    tries.find(|rect| canvas.is_clear(*rect))
}

/// Returns where the title ends.
fn draw_strip(canvas: &mut Canvas, strip: Rect) -> i32 {
    let mut item = Item::decoration("d-chip").prefixed("subnets").with_class(Mark::Ok.class(), true);
    item.solid(strip, RADIUS, "d-strip");
    item.text((strip.x + PAD, strip.y + BASELINE), TITLE, note_font(Mark::Ok), ink(Mark::Ok));
    canvas.add(Depth::Front, item);
    strip.x + chip_width(TITLE, Mark::Ok)
}
