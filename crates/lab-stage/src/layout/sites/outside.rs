//! The row above the rooms: witnesses in its middle, and users on the side of the site that serves them.

use lab_units::OrderBy;

use super::MARGIN;
use super::room::Pane;
use crate::drawing::{Font, Item, Point, Rect};
use crate::layout::cables::{hue, is_down};
use crate::layout::canvas::{Canvas, Depth};
use crate::layout::cards::{self, Card, NARROWEST_OF_EACH};
use crate::layout::flows::rounded_path;
use crate::layout::plan::{EDGE, PILL, Rail, Side, spread};
use crate::layout::{boundary, glyph};
use crate::scene::Scene;
use crate::scene::sites::Sites;

const WIDEST: i32 = 230;
const APART: i32 = 18;
/// Above the cards, for the title of the third place.
const TITLE: i32 = 17;
/// From the cards down to the level on which their cables turn.
const TURN: i32 = 9;

fn is_in_third_place(sites: &Sites, card: &Card<'_>) -> bool {
    matches!(card, Card::Remote(_)) && sites.hosted_witnesses.iter().all(|it| it.0 != card.label().object)
}

fn top(scene: &Scene, sites: &Sites) -> i32 {
    let has_third_place = scene.remotes.iter().any(|it| is_in_third_place(sites, &Card::Remote(it)));
    MARGIN + if has_third_place { TITLE } else { 0 }
}

/// Where the outlines of the rooms begin.
pub(super) fn height(scene: &Scene, sites: &Sites) -> i32 {
    let has_cards = !scene.user_groups.is_empty() || !scene.remotes.is_empty();
    top(scene, sites) + PILL / 2 + if has_cards { cards::HEIGHT + TURN + 4 } else { 0 }
}

/// Returns each card with its place.
pub(super) fn draw<'a>(
    canvas: &mut Canvas,
    scene: &'a Scene,
    sites: &Sites,
    panes: &[Pane<'_>],
    width: i32,
) -> Vec<(Card<'a>, Rect)> {
    let row = Rect::new(EDGE, top(scene, sites), width - 2 * EDGE, cards::HEIGHT);
    let placed = place_cards(cards::chosen(scene, row), sites, row);
    let mut third = placed.iter().filter(|(card, _)| is_in_third_place(sites, card)).map(|it| it.1);
    if let Some(first) = third.next() {
        let last = third.next_back().unwrap_or(first);
        let rect = Rect::between((first.x, first.y - TITLE + 3), (last.right(), last.bottom())).grown(4, 4);
        let title = if sites.link.is_some() { "Third place" } else { "Outside the site" };
        draw_place(canvas, rect, title, (first.x + 4, first.y - 5));
    }
    for (card, place) in &placed {
        canvas.add(Depth::Front, card.draw(*place));
        for pane in panes.iter().filter(|pane| pane.room.cards.contains(card.label())) {
            let Some(rail) = card.network().and_then(|network| pane.plan.rail(network)) else { continue };
            let way = way_in(*place, pane, rail);
            let mut cable = Item::decoration("d-link").with_class(hue(rail), true);
            cable.path((0, 0), rounded_path(&way), "d-line");
            way.last().into_iter().for_each(|joint| cable.path(*joint, glyph::DOT, "d-joint"));
            canvas.add(Depth::Cable, cable.with_class("is-dead", card.is_lost() || is_down(rail)));
        }
    }
    placed
}

/// The middle stays the middle while there is room, so that only the users move in a failover.
fn place_cards<'a>(cards: Vec<Card<'a>>, sites: &Sites, row: Rect) -> Vec<(Card<'a>, Rect)> {
    let side_of = |card: &Card<'_>| {
        let hosted = sites.hosted_witnesses.iter().find(|it| it.0 == card.label().object).map(|it| it.1);
        match hosted.or_else(|| sites.rooms.iter().position(|room| room.cards.contains(card.label()))) {
            _ if is_in_third_place(sites, card) => 1,
            None | Some(0) => 0,
            Some(_) => 2,
        }
    };
    let mut cards: Vec<(usize, Card<'a>)> = cards.into_iter().map(|card| (side_of(&card), card)).collect();
    cards.order_by(|it| it.0);
    let [left, middle, right] = [0, 1, 2].map(|side| cards.iter().filter(|it| it.0 == side).count());
    let balanced = middle + 2 * left.max(right).max(1);
    let count = if balanced as i32 * (NARROWEST_OF_EACH + 8) <= row.width { balanced } else { cards.len() };
    let skipped =
        if count == balanced { [0, (count - middle) / 2 - left, count - cards.len()] } else { [0; 3] };
    let slots: Vec<Rect> = spread(row, count, WIDEST).collect();
    cards.into_iter().enumerate().map(|(at, (side, card))| (card, slots[at + skipped[side]])).collect()
}

/// The dotted outline of a place that is no site.
pub(super) fn draw_place(canvas: &mut Canvas, rect: Rect, title: &str, at: Point) {
    let mut item = Item::decoration("d-site");
    item.area(rect, 12, "d-body");
    item.text(at, Font::Strong.fit(title, rect.right() - at.0), Font::Strong, "");
    canvas.add(Depth::Room, item);
}

/// From a card to a network in a room. A cable that would pass behind hosts follows the right wall.
pub(super) fn way_in(card: Rect, pane: &Pane<'_>, rail: Rail<'_>) -> Vec<Point> {
    let (turn, y, end) = (card.bottom() + TURN, pane.origin.1 + rail.y, pane.rect.right() - EDGE);
    let is_first_row = pane.rect.y < turn + PILL;
    let x = match Side::of(rail.network) {
        _ if !is_first_row => pane.rect.right() + super::LANE / 2,
        Side::Above => {
            // Two cables in one line would read as a direct connection to that host.
            let ports = boundary::cables_above(&pane.plan);
            let is_free = |x: &i32| ports.iter().all(|it| (pane.origin.0 + it.centre().0 - x).abs() >= APART);
            // The first place past the name plate is for a card from beside the room.
            let first = pane.plate_end() + if card.centre().0 < pane.rect.x { 0 } else { APART };
            let wanted = card.centre().0.max(first).min(end - 2 * EDGE);
            (wanted..end).find(is_free).unwrap_or(wanted)
        }
        Side::Inside | Side::Below => end - 4,
    };
    let start = x.clamp(card.x + 16, card.right() - 16);
    let mut way = vec![(start, card.bottom()), (start, turn), (x, turn), (x, y), (x.min(end), y)];
    way.dedup();
    way
}
