//! The key to the picture's symbols.

use super::{cables, cards, glyph};
use crate::drawing::{Item, Rect};
use crate::scene::{Ping, Vote};

/// Each symbol, centred on its origin and at most 24 units wide, with its meaning.
pub fn key() -> Vec<(Item, &'static str)> {
    let symbol = |draw: &dyn Fn(&mut Item)| {
        let mut item = Item::decoration("d-key");
        draw(&mut item);
        item
    };
    let vote = |vote| symbol(&|item| item.vote((0, 0), vote));
    let icon = |data: &'static str, class| symbol(&|item| item.path((0, 0), data, class));
    let pings = [Ping::Answered, Ping::Answered, Ping::Slow, Ping::Lost];
    let pages = |item: &mut Item| {
        for (at, class) in (0..).zip(["page-unsent", "page-arrived", "page-again"]) {
            item.area(Rect::new(at * 8 - 12, -4, 7, 7), 0, class);
        }
    };
    let mut key = vec![
        (
            symbol(&|item| cards::draw_pings(item, (10, 6), &pings)),
            "A ping each second: answered, slow, lost",
        ),
        (vote(Vote::Present), "A vote that counts"),
        (vote(Vote::Missing), "A vote that counts, but is missing"),
        (vote(Vote::Withdrawn), "No vote at the moment"),
        (icon(glyph::HEART, "beat-left"), "This cable carries heartbeats"),
        (symbol(&|item| cables::draw_break(item, (0, 0), 8)), "An unplugged or faulty cable"),
        (icon(glyph::SWITCH, "d-icon"), "A virtual switch"),
        (icon(glyph::LOCK, "d-icon"), "A disk that a node has reserved"),
        (icon(glyph::DVD, "d-icon"), "A DVD that ties a VM to its host"),
        (symbol(&pages), "Memory: to send, arrived, written again"),
    ];
    key.extend(super::converged::installed().map(|hooks| (hooks.key)()).unwrap_or_default());
    key.extend(super::sites::installed().map(|hooks| (hooks.key)()).unwrap_or_default());
    key
}
