//! The key under the cards. Beside the usual cells, it names only what some drive shows.

use super::symbols::{BADGE, HUE, draw_badge, draw_cells};
use crate::drawing::{Font, Item, Point, Rect};
use crate::layout::canvas::{Canvas, Depth};
use crate::scene::Vote;
use crate::scene::spaces::{Badge, Space, Storage};

const LINE: i32 = 16;
const GAP: i32 = 9;

#[derive(Clone, Copy)]
enum Symbol {
    Cell(Space),
    Badge(Badge),
    Vote,
}

impl Symbol {
    fn words(self) -> &'static str {
        match self {
            Symbol::Cell(space) => space.words(),
            Symbol::Badge(badge) => badge.words(),
            Symbol::Vote => "drive vote",
        }
    }
}

pub(super) fn height(storage: &Storage, width: i32) -> i32 {
    legend_entries(storage, width).last().map_or(0, |(_, (_, y))| y + LINE + 4)
}

pub(super) fn draw(canvas: &mut Canvas, storage: &Storage, room: Rect) {
    let mut item = Item { origin: (room.x, room.y), ..Item::decoration("d-key").with_class(HUE, true) };
    for (symbol, (x, y)) in legend_entries(storage, room.width) {
        let middle = (x + BADGE / 2, y + 7);
        match symbol {
            Symbol::Cell(space) => draw_cells(&mut item, &[(Rect::around(middle, 5), space)]),
            Symbol::Badge(badge) => draw_badge(&mut item, middle, badge),
            Symbol::Vote => item.vote((middle.0 - 1, middle.1), Vote::Present),
        }
        item.text(
            (x + BADGE + 4, y + 11),
            Font::Note.fit(symbol.words(), room.width - BADGE),
            Font::Note,
            "",
        );
    }
    canvas.add(Depth::Front, item);
}

/// Each symbol with its place, in lines of this width.
fn legend_entries(storage: &Storage, width: i32) -> Vec<(Symbol, Point)> {
    let drives = || storage.bays.iter().flat_map(|bay| &bay.drives);
    let is_shown = |symbol: &Symbol| {
        drives().any(|drive| match *symbol {
            Symbol::Cell(space @ (Space::Awaited | Space::Offline)) => drive.bytes_of(space) > 0,
            Symbol::Cell(_) => storage.pool.is_some(),
            Symbol::Badge(badge) => drive.badge == Some(badge),
            Symbol::Vote => drive.vote.is_some(),
        })
    };
    let all =
        Space::ALL.map(Symbol::Cell).into_iter().chain([Symbol::Vote]).chain(Badge::ALL.map(Symbol::Badge));
    let mut next = (0, 0);
    let place = |symbol: Symbol| {
        let length = BADGE + 4 + Font::Note.width(symbol.words());
        let at = if next.0 > 0 && next.0 + length > width { (0, next.1 + LINE) } else { next };
        next = (at.0 + length + GAP, at.1);
        (symbol, at)
    };
    all.filter(is_shown).map(place).collect()
}
